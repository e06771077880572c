/* The half of the wiring that only looks: backends that observe, and reading the
 * configuration. The wall screen is linked with this half alone: it has no way
 * to ask anything of a host. See wiring.h. */
#include <assert.h>
#include <stdio.h>
#include <unistd.h>

#include "backends/os/beside.h"
#include "backends/config/confread.h"
#include "backends/journal/journal.h"
#include "backends/journal/journal_follow.h"
#include "backends/observe/remote.h"
#include "backends/sim/sim.h"
#include "backends/sim/simpair.h"
#include "core/base/mem.h"
#include "core/model/notice.h"
#include "tui/session/wiring.h"

void
wiring_add(struct wiring *w, struct backend *b)
{
	if (b == NULL)
		return;
	assert(w->loop.nbackends < WIRING_BACKENDS);
	w->backends[w->loop.nbackends++] = b;
	w->loop.backends = w->backends;
}

void
wiring_drop(struct wiring *w, struct backend *b)
{
	size_t n = 0;

	for (size_t i = 0; i < w->loop.nbackends; i++)
		if (w->backends[i] != b)
			w->backends[n++] = w->backends[i];
	w->loop.nbackends = n;
}

void
wiring_end(struct wiring *w, struct backend *b)
{
	if (b == NULL)
		return;
	wiring_drop(w, b);
	b->ops->free(b);
}

static bool
has_simulated(const struct conf *conf)
{
	for (size_t i = 0; i < conf->nhosts; i++)
		if (conf->hosts[i].transport == TRANSPORT_SIM)
			return true;
	return false;
}

void
wiring_open(struct wiring *w, const struct conf *conf,
    const struct event_sink *sink)
{
	struct mono now = loop_now();

	*w = (struct wiring){ .conf = conf };
	wiring_add(w, remote_new(conf, sink, (uint64_t)now.ns ^ (uint64_t)getpid()));
	if (has_simulated(conf))
		wiring_add(w, sim_new(conf, sink, now));
}

void
wiring_close(struct wiring *w)
{
	/* Those that came later may use the ones before them. */
	for (size_t i = w->loop.nbackends; i-- > 0;)
		w->backends[i]->ops->free(w->backends[i]);
	loop_free(&w->loop);
	*w = (struct wiring){ 0 };
}

/* --- The journal, for who never acts -------------------------------------- */

char *
wiring_journal_path(const struct conf *conf, struct err *err)
{
	return conf->journal != NULL ? x_strdup(conf->journal) :
	    journal_default_path(err);
}

void
wiring_onlook(struct wiring *w, const struct onlooker *o)
{
	wiring_add(w, journal_follow_new(w->conf, NULL, ONLOOK_MS, o));
}

void
wiring_onlook_pair(struct wiring *w, struct model *m)
{
	for (size_t i = 0; i < w->loop.nbackends; i++)
		simpair_record_early(w->backends[i]);
	notice_follow(m);
	simpair_notices(m, loop_wall_ms());
	simpair_note_pools(m, loop_wall_ms());
}

/* --- Beside the loop ------------------------------------------------------ */

struct beside *
wiring_beside(struct wiring *w)
{
	struct beside *b = beside_new();

	wiring_add(w, beside_backend(b));
	return b;
}

int
wiring_beside_start(struct beside *b, void (*fn)(void *arg, int fd),
    void *fn_arg, void (*done)(void *arg, const void *data, size_t n, bool ok),
    void *done_arg, struct err *err)
{
	return beside_start(b, fn, fn_arg, done, done_arg, err);
}

void
wiring_beside_stop(struct beside *b)
{
	beside_stop(b);
}

/* --- Configuration -------------------------------------------------------- */

char *
wiring_conf_path(void)
{
	return confread_default_path();
}

int
wiring_read_conf(const char *path, char **used, struct conf *conf,
    struct conf_errors *errs)
{
	*used = NULL;
	if (path == NULL)
		return confread_default(used, conf, errs);
	*used = x_strdup(path);
	return confread_file(path, conf, errs);
}

int
wiring_load_conf(const struct conf_source *from, struct conf *conf)
{
	struct conf_errors errs;
	char *used = NULL;
	struct buf out;
	int rc;

	if (from->pair)
		return simpair_conf(conf) == 0 ? 0 : ERR_FAILED;
	if (from->demo)
		return sim_demo_conf(conf) == 0 ? 0 : ERR_FAILED;
	conf_errors_init(&errs);
	errs.check = from->check;
	if (from->settings != NULL && (used = x_strdup(from->path)) != NULL)
		rc = confread_printed(used, from->settings, conf, &errs);
	else
		rc = wiring_read_conf(from->path, &used, conf, &errs);
	if (rc != 0 && used == NULL && from->optional) {
		rc = 0;
	} else if (rc != 0 && from->report != NULL) {
		from->report(&errs);
	} else if (rc != 0) {
		buf_init(&out, 1 << 20);
		conf_errors_put(&errs, &out);
		fputs(out.p != NULL ? out.p : "", stderr);
		buf_free(&out);
	}
	conf_errors_free(&errs);
	if (rc == 0)
		x_replace(&conf->file, used);
	x_free(used);
	return rc == 0 ? 0 : ERR_CONF;
}
