/* See known.h. It comes as the host's own word, which it once was: all that
 * judges hosts by their silence goes on to do so. */
#include "tui/session/known.h"

#include <stdio.h>
#include <string.h>

#include "core/xen/defs.h"
#include "core/base/mem.h"
#include "core/base/utf8.h"
#include "core/base/words.h"
#include "core/model/current.h"
#include "core/model/hostoff.h"
#include "core/model/lastreport.h"
#include "core/model/mirror.h"
#include "core/model/replication.h"
#include "core/model/wanted.h"
#include "tui/term/loop.h"
#include "tui/term/text.h"

static bool
is_silent(const struct session *s, uint32_t host)
{
	const struct host *h = model_host(s->model, host);

	return h->health != HOST_LIVE && !h->seen &&
	    model_defs(s->model, host) == NULL;
}

static void
tell_model(struct session *s, uint32_t host, const struct def_file *files,
    size_t n)
{
	struct mono next = MONO_NEVER;

	/* Not by the session's sinks: nobody has heard it now. */
	model_recall_defs(s->model, host, files, n);
	model_tick(s->model, loop_now(), loop_wall_ms(), &next);
}

/* All at once: what a host has said once is not asked for again. */
static size_t
recall_host(struct session *s, uint32_t host, const char *const *names, size_t n,
    int64_t *seen_ms)
{
	struct known_def *known = x_calloc(n + 1, sizeof *known);
	struct def_file *files = x_calloc(n + 1, sizeof *files);
	size_t found = 0, ndefs;

	for (size_t i = 0; i < n; i++) {
		const char *slash = strchr(names[i], '/');
		struct known_def *k = &known[found];

		/* A journal that cannot be read knows nothing. */
		if (wiring_known(&s->conf, host, slash != NULL ? slash + 1 :
		    names[i], k) != 0)
			continue;
		files[found++] = (struct def_file){ k->path, k->text,
			strlen(k->text), -1 };
		if (seen_ms != NULL && k->seen_ms > *seen_ms)
			*seen_ms = k->seen_ms;
	}
	/* Its set-up has no name. It shows whether its DRBD was connected, and
	 * what it starts at boot. */
	ndefs = found;
	if ((found > 0 || hostoff_is(s->model, model_host(s->model, host))) &&
	    wiring_known(&s->conf, host, "", &known[found]) == 0) {
		files[found] = (struct def_file){ known[found].path, known[found].text,
			strlen(known[found].text), -1 };
		found++;
	}
	if (found > 0)
		tell_model(s, host, files, found);
	for (size_t i = 0; i < found; i++)
		wiring_known_free(&known[i]);
	x_free(known);
	x_free(files);
	return ndefs;
}

/* Of all that a VM had on silent hosts, each is told: who has the newest is for the
 * model to say. */
bool
known_recall(struct session *s, const char *const *names, size_t n, int64_t *seen_ms)
{
	size_t found = 0;

	if (seen_ms != NULL)
		*seen_ms = 0;
	for (uint32_t h = 0; s->reel == NULL && h < s->conf.nhosts; h++)
		if (is_silent(s, h))
			found += recall_host(s, h, names, n, seen_ms);
	return found > 0;
}

void
known_recall_hosts(struct session *s)
{
	struct mono next = MONO_NEVER;

	if (s->frozen)
		return;
	if (s->reel != NULL) /* it has its own time, and what is known in it */
		return;
	for (uint32_t h = 0; h < s->conf.nhosts; h++)
		if (model_host(s->model, h)->health != HOST_LIVE &&
		    !model_host(s->model, h)->seen &&
		    (s->conf.sim.sandbox ||
		    s->conf.hosts[h].transport != TRANSPORT_SIM))
			wiring_recall(&s->conf, h, s->model);
	model_tick(s->model, loop_now(), loop_wall_ms(), &next);
}

/* --- What it may have run ---------------------------------------------------------- */

struct idle {
	const struct session *s;
	uint32_t cluster;
	char **names;
	size_t n, cap;
	bool known; /* the journal has the host's definitions */
};

static void
add_idle(void *arg, const char *name)
{
	struct idle *x = arg;
	const struct uuid any = { { 0 } };
	const struct vm *vm = model_find_vm(x->s->model, x->cluster, &any, name);
	char clean[OBS_NAME_MAX + 1];

	x->known = true;
	if (name[0] == '\0' || (vm != NULL && vm->ncopies > 0))
		return;
	x->names = x_grow(x->names, x->n, &x->cap, sizeof *x->names);
	utf8_clean(clean, sizeof clean, name, strlen(name));
	x->names[x->n++] = x_strdup(clean);
}

static void
free_idle(struct idle *x)
{
	while (x->n > 0)
		x_free(x->names[--x->n]);
	x_free(x->names);
}

void
known_recall_idle(struct session *s)
{
	for (uint32_t h = 0; s->reel == NULL && h < s->conf.nhosts; h++) {
		struct idle x = { .s = s, .cluster = s->conf.hosts[h].cluster };

		if (!is_silent(s, h))
			continue;
		wiring_defined(&s->conf, h, add_idle, &x);
		recall_host(s, h, (const char *const *)x.names, x.n, NULL);
		free_idle(&x);
	}
}

/* Those whose disks are not known to be on another host. */
static void
add_defined_elsewhere(struct idle *x)
{
	const struct model *m = x->s->model;

	FOR_EACH_VM (vm, m)
		if (vm->cluster == x->cluster && current_holder(m, vm) == MODEL_NONE)
			add_idle(x, vm->name);
}

static void
tell_idle(const struct session *s, uint32_t host)
{
	struct idle x = { .s = s, .cluster = s->conf.hosts[host].cluster };

	wiring_defined(&s->conf, host, add_idle, &x);
	if (x.n > 0)
		fprintf(stderr, "xendeck: %s defined ", s->conf.hosts[host].name);
	if (!x.known) {
		add_defined_elsewhere(&x);
		if (x.n > 0)
			fputs("xendeck: the other hosts define ", stderr);
	}
	for (size_t i = 0; i < x.n; i++)
		fprintf(stderr, "%s%s", words_between(i, x.n), x.names[i]);
	if (x.n > 0)
		fprintf(stderr, ", which run%s nowhere now: make sure that the "
		    "host is off, and start each that ran there, "
		    "xendeck start %s --confirm-down %s\n",
		    x.n > 1 ? "" : "s",
		    x.names[0], x.names[0]);
	free_idle(&x);
}

/* They may have been started since their last round, or since their stop. */
static void
tell_stopped(const struct model *m, uint32_t host)
{
	struct replica r;

	FOR_EACH_VM (vm, m) {
		bool has_replica = vm->ncopies == 0 &&
		    current_holder(m, vm) == host && replication_newest(&r, m, vm);

		if (has_replica || (vm->ncopies == 0 &&
		    mirror_last_role(m, vm, host) == MIRROR_PRIMARY &&
		    wanted_is_stopped_as(m, vm, NOTICE_BY_OPERATOR)))
			fprintf(stderr, "xendeck: %s was stopped when last seen; to "
			    "start its %s, make sure that its host is off, and run: "
			    "xendeck start %s --confirm-down %s\n", vm->name,
			    has_replica ? "replica" : "mirror", vm->name, vm->name);
	}
}

static void
tell_backed_up(const struct model *m, const struct host *h)
{
	struct notice n = { NOTICE_BACKUP, h->cluster, .name = "" };

	if (notice_step(m, &n))
		fprintf(stderr, "xendeck: if the disks of %s are lost, make sure "
		    "that it is off, and run: xendeck "
		    "backup restore --all --start --confirm-down %s\n", h->name,
		    h->name);
}

void
known_tell(const struct session *s, uint32_t host)
{
	const struct host *h = model_host(s->model, host);
	char age[TEXT_MAX];

	if (!h->seen || h->recalled)
		tell_stopped(s->model, host);
	if (h->recalled && !lastreport_is_complete(s->model, h)) {
		text_age(age, mono_diff_ms(model_now(s->model), h->last));
		fprintf(stderr, "xendeck: %s was last seen %s ago: what was "
		    "started or moved there since is unknown\n", h->name, age);
	}
}

void
known_tell_ways(const struct session *s, uint32_t host)
{
	const struct host *h = model_host(s->model, host);

	known_tell(s, host);
	if (h->seen)
		return;
	tell_idle(s, host);
	if (h->ncopies == 0)
		tell_backed_up(s->model, h);
}
