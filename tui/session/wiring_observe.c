/* The half of the wiring that only looks: backends that observe, and reading the
 * configuration. The wall screen is linked with this half alone: it has no way
 * to ask anything of a host. See wiring.h. */
#include <assert.h>
#include <inttypes.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "backends/os/beside.h"
#include "backends/config/confread.h"
#include "backends/journal/journal.h"
#include "backends/journal/journal_follow.h"
#include "backends/observe/remote.h"
#include "backends/sim/sim.h"
#include "backends/sim/simpair.h"
#include "core/base/cksum.h"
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

static size_t
count_simulated(const struct conf *conf)
{
	size_t n = 0;

	for (size_t i = 0; i < conf->nhosts; i++)
		n += conf->hosts[i].transport == TRANSPORT_SIM;
	return n;
}

void
wiring_open(struct wiring *w, const struct conf *conf,
    const struct event_sink *sink)
{
	struct mono now = loop_now();

	*w = (struct wiring){ .conf = conf };
	wiring_add(w, remote_new(conf, sink, (uint64_t)now.ns ^ (uint64_t)getpid()));
	if (conf->sim.sandbox)
		wiring_add(w, sim_resume(conf, sink, now, loop_wall_ms()));
	else if (count_simulated(conf) > 0)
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
	return journal_path_of(conf, err);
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

/* Below the user's own state folder, also for root. */
static char *
state_path(const char *name, const char *rest, struct err *err)
{
	const char *xdg = getenv("XDG_STATE_HOME"), *home = getenv("HOME");

	if (xdg != NULL && xdg[0] == '/')
		return x_asprintf("%s/xendeck/%s%s", xdg, name, rest);
	if (home != NULL && home[0] == '/')
		return x_asprintf("%s/.local/state/xendeck/%s%s", home, name, rest);
	err_set(err, ERR_CONF, "a simulation needs a folder; set HOME or "
	    "XDG_STATE_HOME");
	return NULL;
}

char *
wiring_sandbox_path(const char *rest, struct err *err)
{
	return state_path("sandbox", rest, err);
}

/* Each simulation has a journal of its own, by the name of its file. */
static int
place_journal(struct conf *conf, struct err *err)
{
	struct cksum_state file = { 0 };
	char real[PATH_MAX], name[32];

	if (conf->sim.sandbox) {
		conf->sim_journal = wiring_sandbox_path("/journal.db", err);
	} else if (conf->journal != NULL || conf->nhosts == 0 ||
	    count_simulated(conf) < conf->nhosts ||
	    getenv("XENDECK_SIM_SHARED") != NULL) {
		return 0;
	} else {
		if (conf->file != NULL && realpath(conf->file, real) != NULL)
			cksum_add(&file, real, strlen(real));
		snprintf(name, sizeof name, "simulations/%08" PRIx32, file.crc);
		conf->sim_journal = state_path(name, "/journal.db", err);
	}
	return conf->sim_journal != NULL || conf->file == NULL ? 0 : -1;
}

static int
load_conf(const struct conf_source *from, struct conf *conf)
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

static int
load_sandbox(struct conf_source from, struct conf *conf, struct err *err)
{
	char *file = wiring_sandbox_path("/" WIRING_SANDBOX_CONF, err);
	int rc;

	if (file == NULL)
		return ERR_CONF;
	from.path = file;
	from.demo = from.pair = false;
	conf->simulated = conf->sim.demo = conf->sim.pair = conf->sim.sandbox = true;
	rc = load_conf(&from, conf);
	x_free(file);
	return rc;
}

int
wiring_load_conf(const struct conf_source *from, struct conf *conf)
{
	struct err err = { 0 };
	int rc = from->sandbox ? load_sandbox(*from, conf, &err) :
	    load_conf(from, conf);

	if (rc == 0 && place_journal(conf, &err) != 0)
		rc = ERR_CONF;
	if (err.kind != ERR_NONE && rc != 0)
		fprintf(stderr, "xendeck: %s\n", err.msg);
	return rc;
}
