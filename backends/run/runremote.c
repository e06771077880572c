/* Runs on real hosts: each start, attach, cancel or bundle of forgettings is a
 * task with a channel of its own on the host's link (runcall.c). It is bound to
 * the connection on which it was accepted: when that breaks, nothing was run if
 * nothing was sent, and else nobody knows until the host is asked again.
 *
 * A task that is over stays for a while if its shell does, and the host's next
 * task takes that shell over.
 *
 * A start that was refused by the server without a word is sent again on the
 * same connection: the host runs an id once, and cannot have been rebooted
 * under a living connection. Channels of a transport that dies are gone without
 * a callback; remote_connection tells. */
#include "backends/run/runremote.h"

#include <pwd.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "backends/observe/remote.h"
#include "backends/run/runcall.h"
#include "backends/run/runorder.h"
#include "core/base/mem.h"
#include "core/base/utf8.h"

enum {
	CHANNELS = 4,    /* per host, of MaxSessions' 10 */
	AGAIN_MS = 1000, /* after a refusal; so many times: */
	AGAIN_MAX = 8,
	YIELD_MS = 30000, /* that a forgetting waits for the host's commands */
	IDLE_MS = 10000,  /* that a shell waits for another order */
};

enum phase {
	TASK_WAITING,
	TASK_OPEN,
	TASK_OVER,
};

struct task {
	struct task *next;
	struct runremote *owner;
	enum phase phase;
	uint32_t host;
	uint64_t connection;   /* that it was accepted on */
	struct runorder *order;
	struct runcall *call;  /* its channel points to it */
	bool unwanted;         /* cancelled before it was its turn */
	unsigned refusals;
	bool may_have_run;     /* in spite of those */
	struct mono due;       /* waiting: not before; over: until its shell ends */
	struct mono added;
};

struct runremote {
	struct runner base;
	struct backend *remote;
	const struct conf *conf;
	struct run_sink sink;
	struct runscript_places at;
	struct task *first;
	char who[128];
	struct mono now;       /* of the last call */
};

static struct runremote *
self(struct runner *r)
{
	return (struct runremote *)(void *)r;
}

/* --- News ----------------------------------------------------------------- */

static void
tell(const struct task *t, struct run_news n)
{
	n.id = t->order->id;
	n.host = t->host;
	if (runorder_follows(t->order))
		t->owner->sink.news(t->owner->sink.arg, &n);
}

/* The task goes with the next tick: it may be its own call that speaks. */
static void
over(struct task *t, enum run_what what, int status, const char *why)
{
	char text[RUNNEWS_TEXT_MAX + 128];

	t->phase = TASK_OVER;
	t->due = mono_add_ms(t->owner->now, IDLE_MS);
	if (why != NULL)
		snprintf(text, sizeof text, "%s%s: %s",
		    what == RUN_GUARDED ? "nothing was run on " : "",
		    t->owner->conf->hosts[t->host].name, why);
	tell(t, (struct run_news){ .what = what, .status = status,
	    .why = why != NULL ? text : NULL });
}

static void
on_news(void *arg, enum run_what what, int status, const char *why)
{
	struct task *t = arg;

	if (what == RUN_STARTED)
		tell(t, (struct run_news){ .what = what, .status = status });
	else
		over(t, what, status, why);
}

static void
on_output(void *arg, const char *p, size_t n)
{
	tell(arg, (struct run_news){ .what = RUN_OUTPUT, .status = -1,
	    .text = p, .n = n });
}

static void
on_refused(void *arg, bool may_have_run, const char *why)
{
	struct task *t = arg;

	t->may_have_run |= may_have_run || t->order->kind != RUNORDER_START;
	if (++t->refusals > AGAIN_MAX) {
		over(t, t->may_have_run ? RUN_UNHEARD : RUN_GUARDED, -1, why);
		return;
	}
	t->phase = TASK_WAITING;
	t->due = mono_add_ms(t->owner->now, AGAIN_MS);
}

/* --- Tasks ---------------------------------------------------------------- */

static void
free_task(struct task *t)
{
	runcall_free(t->call);
	x_free(t->call);
	runorder_free(t->order);
	x_free(t);
}

/* Takes the order; -1: there is none. */
static int
add_task(struct runremote *r, uint32_t host, struct runorder *order)
{
	static const struct runcall_cb cb = { on_news, on_output, on_refused };
	struct task *t, **at = &r->first;

	if (order == NULL)
		return -1;
	t = x_calloc(1, sizeof *t);
	t->owner = r;
	t->host = host;
	t->connection = remote_connection(r->remote, host);
	t->order = order;
	t->due = MONO_ZERO;
	t->added = r->now;
	t->call = x_calloc(1, sizeof *t->call);
	runcall_init(t->call, order, &cb, t);
	while (*at != NULL) /* in the order in which they were wanted */
		at = &(*at)->next;
	*at = t;
	return 0;
}

static bool
never_sent(const struct task *t)
{
	return t->order->kind == RUNORDER_START && t->phase == TASK_WAITING &&
	    !t->may_have_run;
}

static struct task *
find_follower(struct runremote *r, uint32_t host, const char *id)
{
	for (struct task *t = r->first; t != NULL; t = t->next)
		if (t->phase != TASK_OVER && t->host == host &&
		    runorder_follows(t->order) && strcmp(t->order->id, id) == 0)
			return t;
	return NULL;
}

/* --- Asked for ------------------------------------------------------------ */

static bool
can_ask(const struct runremote *r, uint32_t host, const char *id)
{
	return run_is_id(id) && remote_connection(r->remote, host) != 0;
}

static int
runremote_start(struct runner *base, const struct run *run, struct mono now)
{
	struct runremote *r = self(base);

	r->now = now;
	if (!can_ask(r, run->host, run->id) ||
	    find_follower(r, run->host, run->id) != NULL)
		return -1;
	return add_task(r, run->host, runorder_start(&r->at,
	    r->conf->hosts[run->host].sudo, run, r->who));
}

static int
runremote_attach(struct runner *base, uint32_t host, const char *id,
    const char *boot_id, struct mono now)
{
	struct runremote *r = self(base);

	r->now = now;
	if (!can_ask(r, host, id) || find_follower(r, host, id) != NULL)
		return -1;
	return add_task(r, host, runorder_attach(&r->at,
	    r->conf->hosts[host].sudo, id, boot_id));
}

static int
runremote_cancel(struct runner *base, uint32_t host, const char *id)
{
	struct runremote *r = self(base);
	struct task *t = find_follower(r, host, id);

	if (!can_ask(r, host, id))
		return -1;
	if (t != NULL && never_sent(t)) {
		t->unwanted = true;
		return 0;
	}
	return add_task(r, host, runorder_cancel(&r->at,
	    r->conf->hosts[host].sudo, id));
}

static void
runremote_forget(struct runner *base, uint32_t host, const char *id)
{
	struct runremote *r = self(base);

	if (!can_ask(r, host, id))
		return;
	for (struct task *t = r->first; t != NULL; t = t->next)
		if (t->phase == TASK_WAITING && t->host == host &&
		    runorder_forget_also(t->order, id))
			return;
	add_task(r, host, runorder_forget(&r->at, r->conf->hosts[host].sudo,
	    id));
}

/* --- Turns ---------------------------------------------------------------- */

/* Of its kind: a cancel must not wait behind what it is to end, and a record
 * that is not needed any more keeps nobody waiting. */
static bool
has_place(const struct runremote *r, const struct task *t)
{
	bool follows = runorder_follows(t->order);
	size_t n = 0;

	for (const struct task *o = r->first; o != NULL; o = o->next)
		n += o->phase == TASK_OPEN && o->host == t->host &&
		    runorder_follows(o->order) == follows;
	return n < (follows ? CHANNELS : 1);
}

/* A forgetting costs a login shell, which would slow the host's commands down.
 * While it waits, later ones join it. */
static bool
yields(const struct task *t, struct mono now)
{
	if (t->order->kind != RUNORDER_FORGET ||
	    mono_diff_ms(now, t->added) >= YIELD_MS)
		return false;
	for (const struct task *o = t->owner->first; o != NULL; o = o->next)
		if (o->phase != TASK_OVER && o->host == t->host &&
		    o->order->kind == RUNORDER_START)
			return true;
	return false;
}

static bool
is_connected(const struct task *t)
{
	return remote_connection(t->owner->remote, t->host) == t->connection;
}

static void
on_lost(struct task *t)
{
	runcall_lose(t->call);
	if (t->phase == TASK_OVER)
		return;
	if (never_sent(t))
		over(t, RUN_GUARDED, -1,
		    "the connection broke before it started");
	else
		over(t, RUN_UNHEARD, -1, "the connection broke");
}

/* Takes over an idle shell, or ends it to make way for a new one: idle shells
 * never add to the most channels that a host has open. */
static bool
reuse_shell(struct task *t, struct mono now)
{
	for (struct task *o = t->owner->first; o != NULL; o = o->next) {
		struct runcall *call = o->call;

		if (o->host != t->host || o->connection != t->connection ||
		    !runcall_is_idle(call))
			continue;
		if (!runcall_reuse(call, t->order, t, now)) {
			runcall_close(call);
			return false;
		}
		o->call = t->call;
		t->call = call;
		return true;
	}
	return false;
}

static void
turn_waiting(struct task *t, struct mono now, struct mono *deadline)
{
	struct runremote *r = t->owner;

	if (t->unwanted && never_sent(t))
		over(t, RUN_GUARDED, -1,
		    "it was cancelled before it started");
	else if (!mono_reached(t->due, now))
		mono_lower(deadline, t->due);
	else if (yields(t, now))
		mono_lower(deadline, mono_add_ms(now, AGAIN_MS));
	else if (has_place(r, t)) {
		t->phase = TASK_OPEN;
		if (!reuse_shell(t, now))
			runcall_begin(t->call,
			    remote_transport(r->remote, t->host), now);
		mono_lower(deadline, now); /* the transport has to be asked */
	}
}

static void
turn_task(struct task *t, struct mono now, struct mono *deadline)
{
	if (!is_connected(t))
		on_lost(t);
	else if (t->phase == TASK_OPEN)
		runcall_tick(t->call, now, deadline);
	else if (t->phase == TASK_WAITING)
		turn_waiting(t, now, deadline);
	else if (mono_reached(t->due, now))
		runcall_close(t->call);
	else if (runcall_is_idle(t->call))
		mono_lower(deadline, t->due);
}

static void
runremote_tick(struct runner *base, struct mono now, struct mono *deadline)
{
	struct runremote *r = self(base);

	r->now = now;
	for (struct task *t = r->first; t != NULL; t = t->next)
		turn_task(t, now, deadline);
	for (struct task **at = &r->first; *at != NULL;) {
		struct task *t = *at;

		if (t->phase == TASK_OVER && !runcall_is_idle(t->call)) {
			*at = t->next;
			free_task(t);
		} else
			at = &t->next;
	}
}

static bool
runremote_busy(struct runner *base)
{
	for (const struct task *t = self(base)->first; t != NULL; t = t->next)
		if (t->phase != TASK_OVER)
			return true;
	return false;
}

static void
runremote_free(struct runner *base)
{
	struct runremote *r = self(base);

	while (r->first != NULL) {
		struct task *t = r->first;

		r->first = t->next;
		if (!is_connected(t))
			runcall_lose(t->call);
		free_task(t);
	}
	x_free(r);
}

static const struct runner_ops runremote_ops = {
	.name = "remote",
	.start = runremote_start,
	.attach = runremote_attach,
	.cancel = runremote_cancel,
	.forget = runremote_forget,
	.tick = runremote_tick,
	.busy = runremote_busy,
	.free = runremote_free,
};

/* What others on the host read when they want the same VM. */
static void
name_us(char *out, size_t size)
{
	char host[128] = "?", text[128];
	struct passwd *pw = getpwuid(getuid());
	int n;

	if (gethostname(host, sizeof host) != 0)
		host[0] = '?';
	host[sizeof host - 1] = '\0';
	n = snprintf(text, sizeof text, "%s@%.80s (pid %d)",
	    pw != NULL ? pw->pw_name : "?", host, (int)getpid());
	utf8_clean(out, size, text, n < (int)sizeof text ? (size_t)n :
	    sizeof text - 1);
}

struct runner *
runremote_new_at(struct backend *remote, const struct conf *conf,
    const struct run_sink *sink, const struct runscript_places *at)
{
	struct runremote *r = x_calloc(1, sizeof *r);

	r->base.ops = &runremote_ops;
	r->remote = remote;
	r->conf = conf;
	r->sink = *sink;
	r->at = *at;
	name_us(r->who, sizeof r->who);
	return &r->base;
}
