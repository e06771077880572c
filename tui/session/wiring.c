/* See wiring.h. Nothing here decides anything; what only observes is in
 * wiring_observe.c, so that the wall screen links nothing else. */
#include "tui/session/wiring.h"

#include <errno.h>
#include <fcntl.h>
#include <libgen.h>
#include <linux/magic.h>
#include <stdio.h>
#include <string.h>
#include <sys/vfs.h>
#include <unistd.h>

#include "backends/repository/borgversion.h"
#include "backends/repository/fileaccess.h"
#include "backends/guest/consremote.h"
#include "backends/guest/vnctunnel.h"
#include "backends/guestedit/appliance.h"
#include "backends/journal/local_state.h"
#include "backends/hosts/bugreport.h"
#include "backends/hosts/hostupdate.h"
#include "backends/hosts/peering.h"
#include "backends/hosts/servercall.h"
#include "backends/journal/journal.h"
#include "backends/observe/remote.h"
#include "backends/os/groupdir.h"
#include "backends/replay/recording.h"
#include "backends/replay/tape.h"
#include "backends/run/runlocal.h"
#include "backends/sim/simcons.h"
#include "backends/sim/simpair.h"
#include "backends/sim/simpast.h"
#include "backends/source/ovmf.h"
#include "backends/ssh/trust.h"
#include "backends/step/tool.h"
#include "backends/task/taskexec.h"
#include "backends/wire/wire.h"
#include "core/base/mem.h"
#include "core/commands/taskstep.h"
#include "core/model/notice.h"
#include "tui/term/zone.h"

int
wiring_control(void *arg, uint32_t host, enum backend_control what,
    struct mono now)
{
	struct wiring *w = arg;

	for (size_t i = 0; i < w->loop.nbackends; i++) {
		struct backend *b = w->backends[i];

		if (b->ops->control != NULL &&
		    b->ops->control(b, host, what, now) == 0)
			return 0;
	}
	return -1;
}

void
wiring_set_terms(struct wiring *w, const struct wiring_terms *t)
{
	struct observer_terms terms = { .brief = t->brief,
		.patience_ms = t->patience_ms, .calm_ms = t->calm_ms };

	snprintf(terms.logins, sizeof terms.logins, "%s",
	    t->logins != NULL ? t->logins : "");
	for (size_t i = 0; i < w->loop.nbackends; i++)
		remote_set_terms(w->backends[i], terms);
}

bool
wiring_is_connected(const struct wiring *w, uint32_t host)
{
	for (size_t i = 0; i < w->loop.nbackends; i++)
		if (remote_is_connected(w->backends[i], host))
			return true;
	return false;
}

const char *
wiring_awaited(const struct wiring *w, uint32_t host, struct mono *since)
{
	const char *step = NULL;

	for (size_t i = 0; step == NULL && i < w->loop.nbackends; i++)
		step = remote_awaited(w->backends[i], host, since);
	return step;
}

int
wiring_ask(void *arg, uint32_t host, enum backend_ask what, struct mono now)
{
	struct wiring *w = arg;

	for (size_t i = 0; i < w->loop.nbackends; i++) {
		struct backend *b = w->backends[i];

		if (b->ops->ask != NULL && b->ops->ask(b, host, what, now) == 0)
			return 0;
	}
	return -1;
}

struct vmconsole *
wiring_vmconsole(void *arg, const struct vmconsole_want *want,
    const struct vmconsole_sink *sink)
{
	struct wiring *w = arg;

	for (size_t i = 0; i < w->loop.nbackends; i++) {
		struct backend *b = w->backends[i];
		struct vmconsole *c = simcons_open(b, want, sink);

		if (c == NULL)
			c = consremote_open(b, w->conf, want, sink);
		if (c != NULL)
			return c;
	}
	return NULL;
}

/* Those that were there first have the hosts. */
struct vnctunnels *
wiring_vncs(struct wiring *w)
{
	struct vnctunnels *all = vnctunnels_new(w->conf, w->backends,
	    w->loop.nbackends);

	wiring_add(w, vnctunnels_backend(all));
	return all;
}

struct vnc *
wiring_vnc(void *arg, const struct vnc_want *want, struct err *err)
{
	return vnctunnels_open(arg, want, loop_now(), err);
}

/* --- Recordings ----------------------------------------------------------- */

struct recorder {
	FILE *f;
	char *path;
	struct wire_writer *writer;
	struct buf line;
	struct mono start;
};

static int
put_line(struct recorder *r, struct err *err)
{
	/* Line by line on to the disk's cache: what led to a crash is what the
	 * recording is for. */
	if (fwrite(r->line.p, 1, r->line.len, r->f) != r->line.len ||
	    fflush(r->f) != 0)
		return err_set(err, ERR_FAILED,
		    "%s: the recording cannot be written: %s", r->path,
		    strerror(errno));
	buf_clear(&r->line);
	return 0;
}

/* Not stdout itself: that may rewrite what is no ASCII, and a recording is for
 * programs. */
static FILE *
open_file(const char *path)
{
	int fd;

	if (strcmp(path, "-") != 0)
		fd = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
	else
		fd = dup(STDOUT_FILENO);
	return fd >= 0 ? fdopen(fd, "w") : NULL;
}

struct recorder *
recorder_open(const char *path, const struct conf *conf, struct mono start,
    int64_t wall_ms, struct err *err)
{
	struct recorder *r = x_calloc(1, sizeof *r);

	r->path = x_strdup(path);
	r->start = start;
	buf_init(&r->line, WIRE_LINE_MAX + 1);
	r->f = open_file(path);
	if (r->f == NULL) {
		err_set(err, ERR_FAILED,
		    errno == EEXIST ?
		    "%s: the file already exists; choose another name" :
		    "%s: the recording cannot be created: %s", path,
		    strerror(errno));
		goto fail;
	}
	r->writer = wire_writer_new(conf);
	if (wire_write_head(r->writer, &r->line, wall_ms) != 0) {
		err_set(err, ERR_FAILED, "%s: too many hosts to record", path);
		goto fail;
	}
	if (put_line(r, err) != 0)
		goto fail;
	return r;
fail:
	recorder_close(r, NULL);
	return NULL;
}

int
recorder_add(struct recorder *r, const struct event *e, struct err *err)
{
	/* An event too large for a line is left out; it cannot be read back. */
	if (wire_write_event(r->writer, &r->line, e, r->start) != 0) {
		buf_clear(&r->line);
		return 0;
	}
	return put_line(r, err);
}

int
recorder_close(struct recorder *r, struct err *err)
{
	int rc = 0;

	if (r->f != NULL && fclose(r->f) != 0)
		rc = err_set(err, ERR_FAILED,
		    "%s: the recording may be incomplete: %s",
		    strcmp(r->path, "-") == 0 ? "standard output" : r->path,
		    strerror(errno));
	wire_writer_free(r->writer);
	buf_free(&r->line);
	x_free(r->path);
	x_free(r);
	return rc;
}

struct reel *
wiring_open_reel(const char *path, struct conf *conf, struct err *err)
{
	return recording_open(path, conf, err);
}

/* --- What this session has seen -------------------------------------------- */

struct tape *
wiring_tape_open(const struct conf *conf, struct err *err)
{
	return tape_open(conf, loop_now(), loop_wall_ms(), err);
}

void
wiring_tape_free(struct tape *t)
{
	tape_free(t);
}

void
wiring_tape_add(struct tape *t, const struct event *e)
{
	tape_add(t, e);
}

void
wiring_tape_sync(struct tape *t, struct mono now)
{
	tape_sync(t, now);
}

struct reel *
wiring_tape_reel(struct tape *t)
{
	return tape_reel(t);
}

struct mono
wiring_tape_time(const struct tape *t, struct mono at)
{
	return tape_time(t, at);
}

const char *
wiring_tape_failure(const struct tape *t)
{
	return tape_err(t)->kind != ERR_NONE ? tape_err(t)->msg : NULL;
}

/* --- The journal ----------------------------------------------------------- */

int
wiring_history(const struct conf *conf, const struct ledger_filter *f,
    struct ledger_job **v, size_t *n, struct err *err)
{
	char *path;
	int rc;

	if (conf->sim.demo && !conf->sim.sandbox) {
		simpast_jobs(conf, f, loop_wall_ms(), v, n);
		return 0;
	}
	path = wiring_journal_path(conf, err);
	rc = path != NULL ? journal_read(path, f, v, n, err) : -1;
	x_free(path);
	return rc;
}

void
wiring_demo_replicas(struct wiring *w)
{
	for (size_t i = 0; w->conf->sim.pair && i < w->loop.nbackends; i++)
		simpair_stock_early(w->backends[i]);
}

void
wiring_demo_past(struct model *m)
{
	notice_follow(m);
	simpast_notices(m, loop_wall_ms());
}

void
wiring_history_free(struct ledger_job *v, size_t n)
{
	journal_read_free(v, n);
}

int
wiring_known(const struct conf *conf, uint32_t host, const char *name,
    struct known_def *k)
{
	char *path = wiring_journal_path(conf, NULL);
	struct journal_known j = { NULL, NULL, NULL, 0 };
	int rc = path != NULL ? journal_read_definition(path,
	    conf->clusters[conf->hosts[host].cluster].name,
	    conf->hosts[host].name, name, &j, NULL) : 0;

	x_free(path);
	*k = (struct known_def){ j.text, j.host, j.path, j.seen_ms };
	return rc == 1 ? 0 : -1;
}

void
wiring_known_free(struct known_def *k)
{
	x_free(k->text);
	x_free(k->host);
	x_free(k->path);
	*k = (struct known_def){ NULL, NULL, NULL, 0 };
}

struct recalled {
	struct model *m;
	uint32_t host;
};

static void
take_last(void *arg, const struct lastreport *last)
{
	const struct recalled *r = arg;

	lastreport_recall(r->m, r->host, last);
}

void
wiring_recall(const struct conf *conf, uint32_t host, struct model *m)
{
	char *path = wiring_journal_path(conf, NULL);

	if (path != NULL)
		journal_read_heard(path, conf->clusters[conf->hosts[host].
		    cluster].name, conf->hosts[host].name, take_last,
		    &(struct recalled){ m, host }, NULL);
	x_free(path);
}

void
wiring_defined(const struct conf *conf, uint32_t host,
    void (*fn)(void *arg, const char *name), void *arg)
{
	char *path = wiring_journal_path(conf, NULL);

	if (path != NULL)
		journal_read_defined(path, conf->clusters[conf->hosts[host].
		    cluster].name, conf->hosts[host].name, fn, arg, NULL);
	x_free(path);
}

static void
take_maintained(void *arg, const struct maintenance_record *r)
{
	model_maintain(arg, r);
}

static void
take_notice(void *arg, const char *key, int64_t until_ms, const char *text)
{
	struct notice n;

	if (notice_read(&n, model_conf(arg), key, until_ms, text))
		notice_apply(arg, &n);
}

int
wiring_maintenance(const struct conf *conf, struct model *m, struct err *err)
{
	char *path = wiring_journal_path(conf, NULL);
	int rc = path != NULL ? journal_read_maintenance(path, take_maintained,
	    m, err) : 0;

	notice_follow(m);
	if (path != NULL && rc == 0)
		rc = journal_read_ready(path, take_notice, m, err);

	x_free(path);
	return rc;
}

static void
take_guard_notice(void *arg, const char *key, int64_t until_ms, const char *text)
{
	struct notice n;

	if (notice_read(&n, model_conf(arg), key, until_ms, text) &&
	    (n.kind == NOTICE_GUARD || n.kind == NOTICE_FORECAST ||
	    n.kind == NOTICE_STAY_DOWN || n.kind == NOTICE_TROUBLE))
		notice_apply(arg, &n);
}

void
wiring_read_ready(const struct conf *conf, void (*take)(void *arg,
    const char *key, int64_t until_ms, const char *text), void *arg)
{
	char *path = wiring_journal_path(conf, NULL);

	if (path != NULL)
		journal_read_ready(path, take, arg, NULL);
	x_free(path);
}

void
wiring_hear_guard(const struct conf *conf, struct model *m)
{
	wiring_read_ready(conf, take_guard_notice, m);
}

/* --- Host keys ------------------------------------------------------------- */

enum key_result
key_fetch(struct key_offer *k, const struct conf_host *host, struct err *err)
{
	enum trust_state state = TRUST_BUSY;
	struct pollset ps = { 0 };
	struct trust_key found;

	*k = (struct key_offer){ .trust = trust_open(host, loop_now()) };
	while (state == TRUST_BUSY) {
		struct mono now = loop_now(), deadline = MONO_NEVER;

		pollset_clear(&ps);
		trust_prepoll(k->trust, &ps, now, &deadline);
		loop_poll(&ps, now, deadline);
		state = trust_postpoll(k->trust, &ps, loop_now());
	}
	pollset_free(&ps);
	if (state == TRUST_FAILED) {
		*err = *trust_err(k->trust);
		return KEY_FAILED;
	}
	found = trust_key(k->trust);
	k->fingerprint = found.fingerprint;
	k->type = found.type;
	k->name = found.name;
	k->file = found.file;
	return state == TRUST_KNOWN ? KEY_KNOWN : KEY_NEW;
}

int
key_store(const struct key_offer *k, struct err *err)
{
	return trust_add(k->trust, err);
}

void
key_free(struct key_offer *k)
{
	trust_free(k->trust);
}

bool
wiring_journal_is_remote(const struct conf *conf)
{
	char *path = wiring_journal_path(conf, NULL), *slash;
	struct statfs fs = { 0 };

	while (path != NULL && statfs(path, &fs) != 0 &&
	    (slash = strrchr(path, '/')) != NULL)
		*slash = '\0';
	x_free(path);
	return fs.f_type == NFS_SUPER_MAGIC || fs.f_type == CIFS_SUPER_MAGIC ||
	    fs.f_type == SMB2_SUPER_MAGIC;
}

int
wiring_check_libguestfs(struct err *err)
{
	return appliance_check(err);
}

int
wiring_check_borg(struct err *err)
{
	return borgversion_check(err);
}

bool
wiring_has_tool(const char *name)
{
	return tool_exists(name);
}

void
wiring_share_file(int fd, const char *path)
{
	groupdir_share_file(fd, path);
}

int
wiring_is_with_guard(const struct conf *conf, struct err *err)
{
	if (conf_ha_cluster(conf) == CONF_NO_CLUSTER || conf_self(conf) == CONF_NO_HOST)
		return 0;
	return local_state_admit(err);
}

/* That may be done from any host. */
static bool
sets_up_hosts(const struct plan *p)
{
	return p->n > 0 && taskstep_of(&p->steps->req)->attended;
}

/* So may this, as the switch may have lost its power a moment ago. */
static bool
stops_hosts(const struct plan *p)
{
	enum request_op op = p->n > 0 ? p->steps->req.op : REQ_NONE;

	return op == REQ_HALT_TIMER || op == REQ_HALT_GUESTS || op == REQ_HALT_OFF;
}

int
wiring_note_decision(const struct conf *conf, const struct plan *p, struct err *err)
{
	if (conf_self(conf) == CONF_NO_HOST || (p != NULL && sets_up_hosts(p)))
		return 0;
	return local_state_begin_term(err);
}

int
wiring_check_access(const struct conf *conf, const struct plan *p, bool stores,
    struct err *err)
{
	char *journal = wiring_journal_path(conf, NULL);
	int rc = journal != NULL ?
	    fileaccess_check_plan(p, conf, dirname(journal), stores, err) : 0;

	x_free(journal);
	if (rc != 0 || sets_up_hosts(p) || stops_hosts(p))
		return rc;
	return wiring_is_with_guard(conf, err);
}

int
wiring_task(const struct conf *conf, char *const *argv, struct err *err)
{
	char *journal = wiring_journal_path(conf, err);
	int code;

	zone_leave();
	code = journal != NULL ? taskexec_run(conf, dirname(journal), argv) : -1;
	x_free(journal);
	return code;
}

int
wiring_identify_firmware(char *name, const char *path, struct err *err)
{
	return ovmf_identify_file(name, path, err);
}

void
wiring_bug_report(FILE *out, const struct conf *conf, const char *const *options)
{
	bugreport_write(out, conf, options);
}

int
wiring_survey(struct member *x, struct arena *mem, const struct conf *conf,
    struct err *err)
{
	int rc = servercall_survey(&x->server, mem, HOSTEXEC_AT(conf, x->host),
	    NULL, err);

	x->is_this_machine = rc == 0 &&
	    hostupdate_is_own_boot(server_fact(&x->server, "machine", "boot"));
	return rc;
}

int
wiring_try_login(enum peer_login *out, const struct conf *conf, uint32_t from,
    uint32_t to, struct err *err)
{
	struct arena mem = { 0 };
	int rc = peering_try(out, &mem, HOSTEXEC_AT(conf, from),
	    conf->hosts[to].name, err);

	arena_free(&mem);
	return rc;
}

void
wiring_begin_logins(char **sockets)
{
	runlocal_begin_logins(sockets);
}

void
wiring_end_logins(char **sockets)
{
	runlocal_end_logins(sockets);
}

void
wiring_stay_local(struct wiring *w)
{
	for (size_t i = w->loop.nbackends; i-- > 0;)
		if (strcmp(w->backends[i]->ops->name, "remote") == 0)
			wiring_end(w, w->backends[i]);
}
