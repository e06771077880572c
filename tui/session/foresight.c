/* A forked child looks at the model as it is at that moment, and sends its figures
 * as they lie in memory: it is the same program. */
#include "tui/session/foresight.h"

#include <string.h>

#include "core/base/mem.h"
#include "tui/term/loop.h"
#include "tui/term/output.h"

enum {
	REST_MS = 5000, /* between two looks, */
	REST_TIMES = 20, /* and so many times as long as one takes */
};

void
foresight_open(struct foresight *f, struct wiring *w, struct model *m)
{
	*f = (struct foresight){ .beside = wiring_beside(w), .model = m,
		.next = loop_now(), .anew = true };
	prospects_init(&f->prospects, model_conf(m));
}

void
foresight_close(struct foresight *f)
{
	prospects_free(&f->prospects);
}

void
foresight_suppose(struct foresight *f, const struct supposed *s)
{
	f->supposed = *s;
	f->anew = true;
}

static void
look(void *arg, int fd)
{
	struct foresight *f = arg;
	struct prospects *p = &f->prospects;

	prospects_look(p, f->model, &f->supposed, f->quick);
	output_write_all(fd, p->hosts, p->nhosts * sizeof *p->hosts);
	output_write_all(fd, p->clusters, p->nclusters * sizeof *p->clusters);
	output_write_all(fd, p->vms, p->nvms * sizeof *p->vms);
}

static void
take(void *arg, const void *data, size_t n, bool ok)
{
	struct foresight *f = arg;
	struct prospects *p = &f->prospects;
	size_t hosts = p->nhosts * sizeof *p->hosts;
	size_t clusters = p->nclusters * sizeof *p->clusters;
	struct mono now = loop_now();
	int64_t rest = REST_TIMES * mono_diff_ms(now, f->began);

	f->busy = false;
	f->next = mono_add_ms(now, rest > REST_MS ? rest : REST_MS);
	if (!ok || n < hosts + clusters || n == 0)
		return;
	memcpy(p->hosts, data, hosts);
	memcpy(p->clusters, (const char *)data + hosts, clusters);
	p->nvms = p->vms_cap = (n - hosts - clusters) / sizeof *p->vms;
	x_free(p->vms);
	p->vms = x_copyarray((const char *)data + hosts + clusters, p->nvms,
	    sizeof *p->vms);
	prospects_note(p, f->model);
	f->changes++;
}

void
foresight_turn(struct foresight *f, struct mono now, struct mono *deadline)
{
	bool at_once = f->anew || f->quick;

	if (f->busy || (!at_once &&
	    model_generation(f->model) == f->generation))
		return;
	if (!at_once && !mono_reached(f->next, now)) {
		mono_lower(deadline, f->next);
		return;
	}
	f->generation = model_generation(f->model);
	f->quick = f->anew;
	f->anew = false;
	f->began = now;
	f->next = mono_add_ms(now, REST_MS);
	f->busy = wiring_beside_start(f->beside, look, f, take, f, NULL) == 0;
}
