/* DRBD's fence-peer handler: it polls the peer, and core/ha/fencepeer.c
 * decides. The kernel starts a handler for each resource at once. So a probe
 * runs in one child at a time, and leaves notes for all of them. A fence device
 * that hangs then delays nothing else. */
#include "backends/fence/drbd_handler.h"

#include <stdlib.h>
#include <sys/wait.h>
#include <syslog.h>
#include <unistd.h>

#include "backends/fence/drbd_sides.h"
#include "backends/fence/peer_probe.h"
#include "backends/fence/peer_routes.h"
#include "backends/os/argvcopy.h"
#include "backends/step/files.h"
#include "backends/step/tool.h"
#include "core/base/str.h"

extern const char outdate_sh[];

enum {
	EAGER_MS = 15000, /* then it polls and probes less often */
	EAGER_PAUSE_MS = 250,
	PAUSE_MS = 1000,
	PAUSES_PER_PROBE = 5,
};

struct handler {
	const struct conf *conf;
	const char *journal, *resource;
	struct peer_routes peer;
	const char *peer_name;
	int64_t began_ms;
};

static bool
is_eager(const struct handler *h)
{
	return tool_now_ms() - h->began_ms < EAGER_MS;
}

static int64_t
pause_ms(const struct handler *h)
{
	return is_eager(h) ? EAGER_PAUSE_MS : PAUSE_MS;
}

/* --- Notes: when a probe began, and its result --- */

static void
write_note(const char *name, const char *kind, int64_t asked_ms, int result)
{
	char path[PATH_MAX], text[48];
	struct err err;

	snprintf(text, sizeof text, "%lld %d\n", (long long)asked_ms, result);
	if (files_write(drbd_sides_path(path, name, kind), text, strlen(text),
		&err) != 0)
		syslog(LOG_ERR, "%s", err.msg);
}

/* 0 unless the probe began after this handler. */
static int
read_note(const struct handler *h, const char *name, const char *kind)
{
	struct buf text = BUF_INIT(TOOL_CAUSE);
	char path[PATH_MAX], *rest;
	int result = 0;

	if (files_read(&text, drbd_sides_path(path, name, kind), NULL) == 0 &&
	    text.len > 0 && strtoll(text.p, &rest, 10) >= h->began_ms)
		result = (int)strtol(rest, NULL, 10);
	buf_free(&text);
	return result;
}

/* --- Probes --- */

static bool
awaits_outdate(const struct handler *h, const struct fencepeer_side *s)
{
	return s->up_to_date && !s->connected &&
	    ((s->primary && s->frozen) || str_same(s->name, h->resource));
}

static void
outdate_peer(const struct handler *h, const struct drbd_sides *l,
    int64_t asked_ms)
{
	char **words =
	    argvcopy_new(TOOL_ARGV("sh", "-c", outdate_sh, "xendeck-outdate"));
	struct buf out = BUF_INIT(TOOL_OUTPUT_MAX);
	struct err err = { 0 };

	for (size_t i = 0; i < l->n; i++)
		if (awaits_outdate(h, &l->v[i]))
			words = argvcopy_add(words, l->v[i].name);
	buf_puts(&out, "");
	if (peer_routes_run(&h->peer, (const char *const *)words, &out, &err) !=
	    0)
		syslog(LOG_WARNING, "%s", err.msg);
	for (size_t i = 0; i < l->n; i++)
		if (awaits_outdate(h, &l->v[i]))
			write_note(l->v[i].name, "peer", asked_ms,
			    (int)fencepeer_read_peer(out.p, l->v[i].name));
	buf_free(&out);
	argvcopy_free(words);
}

static void
ask_power(const struct handler *h, const struct drbd_sides *l, int64_t asked_ms)
{
	struct err report = { 0 };
	enum fence_power power =
	    peer_probe_power(h->conf, h->peer.host, &report);

	if (power != POWER_OFF)
		syslog(LOG_INFO, "%s", report.msg);
	else if (peer_probe_notes(h->conf, h->journal, h->peer.host)
		     .distrusted ||
	    peer_routes_ping(&h->peer))
		syslog(LOG_WARNING,
		    "the fence device of %s may be that of another host",
		    h->peer_name);
	else
		drbd_sides_note_off(l);
	write_note(h->peer_name, "power", asked_ms, (int)power);
}

/* Unless it runs already. The child keeps the lock. */
static void
start_probe(const struct handler *h, const char *lock_kind,
    void (*probe)(const struct handler *, const struct drbd_sides *, int64_t))
{
	char path[PATH_MAX];
	int lock;

	files_make_directories(drbd_sides_path(path, h->peer_name, lock_kind),
	    NULL);
	if ((lock = files_try_lock(path, FILES_EXCLUSIVE, NULL)) < 0)
		return;
	if (fork() == 0) {
		int64_t asked_ms = tool_now_ms();
		struct drbd_sides sides;

		drbd_sides_list(&sides, h->conf, h->peer.host, NULL);
		probe(h, &sides, asked_ms);
		tool_sleep(PAUSES_PER_PROBE * pause_ms(h), NULL);
		_exit(0);
	}
	close(lock);
}

/* --- The loop --- */

/* The notes are read in the reverse order of their writing. */
static void
read_peer(struct fencepeer_poll *p, const struct handler *h)
{
	p->power_asked = read_note(h, h->peer_name, "power") != POWER_UNASKED;
	p->was_off = drbd_sides_was_off(h->resource);
	p->peer = (enum fencepeer_peer)read_note(h, h->resource, "peer");
	p->answers = p->was_off && p->peer == PEER_UNASKED &&
	    peer_probe_ping(h->peer.v[0]);
	p->waited_ms = tool_now_ms() - h->began_ms;
}

static enum fencepeer_verdict
await_verdict(const struct handler *h, struct fencepeer_poll *p)
{
	for (;;) {
		enum fencepeer_verdict verdict = FENCEPEER_WAIT;

		read_peer(p, h);
		if (drbd_sides_read(&p->own, h->resource, NULL) == 0)
			verdict = fencepeer_decide(p);
		else if (p->promoting)
			verdict = FENCEPEER_NO_CHANGE;
		if (verdict != FENCEPEER_WAIT)
			return verdict;
		start_probe(h, "login-lock", outdate_peer);
		start_probe(h, "power-lock", ask_power);
		tool_sleep(pause_ms(h), NULL);
		while (waitpid(-1, NULL, WNOHANG) > 0)
			continue;
	}
}

static const char *
reason_of(enum fencepeer_verdict verdict, const struct fencepeer_poll *p)
{
	switch (verdict) {
	case FENCEPEER_INCONSISTENT: return "the peer has no usable data";
	case FENCEPEER_OUTDATED: return "the peer is marked as outdated";
	case FENCEPEER_YIELD: return "the peer is Primary";
	case FENCEPEER_OFF: return "the peer is proven off";
	case FENCEPEER_WAIT:
	case FENCEPEER_NO_CHANGE: break;
	}
	if (p->own.connected)
		return "the link is back";
	return p->own.up_to_date ? "the peer is neither outdated nor off" :
				   "this side is not UpToDate";
}

enum fencepeer_verdict
drbd_handler_run(const struct conf *conf, const char *journal,
    const char *resource)
{
	struct handler h = { conf, journal, resource,
		.began_ms = tool_now_ms() };
	uint32_t peer = drbd_sides_peer(conf, resource);
	struct fencepeer_poll p = { .peer = PEER_UNASKED };
	enum fencepeer_verdict verdict;
	struct err err;

	openlog("xendeck-fence-peer", LOG_PID, LOG_DAEMON);
	if (peer == CONF_NO_HOST) {
		syslog(LOG_ERR, "%s: no host has the address of its peer",
		    resource);
		return FENCEPEER_NO_CHANGE;
	}
	if (drbd_sides_read(&p.own, resource, &err) != 0) {
		syslog(LOG_ERR, "%s: %s", resource, err.msg);
		return FENCEPEER_WAIT;
	}
	p.promoting = !p.own.primary;
	p.was_diskless = drbd_sides_was_diskless(resource);
	h.peer_name = conf->hosts[peer].name;
	peer_routes_find(&h.peer, conf, peer);
	verdict = await_verdict(&h, &p);
	syslog(LOG_NOTICE, "%s: %s", resource, reason_of(verdict, &p));
	return verdict;
}
