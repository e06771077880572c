/* The console's side of what runs on simulated hosts, and what a host does with
 * the messages that reach it (simpost.c). */
#include "backends/sim/simrun.h"

#include <stdio.h>
#include <string.h>

#include "backends/sim/simpost.h"
#include "backends/sim/simproc.h"
#include "core/base/mem.h"

/* A run that the console wants to hear of. */
struct follow {
	char *id;
	uint32_t host;
	uint32_t session;
	size_t sent;  /* of its output */
	bool unheard; /* will not be heard of, for all that the link is up */
	int64_t due;  /* when that is noticed */
};

struct simrun {
	struct runner base;
	struct run_sink sink;
	struct backend *b;      /* NULL: it is gone */
	struct simworld *w;
	struct simlinks *l;
	struct simprocs *procs;
	struct simproc_ear ear;
	uint32_t console;       /* simprocs_listen's */
	struct simpost post;
	struct follow *follows;
	size_t nfollows, follows_cap;
};

static struct simrun *
self(struct runner *r)
{
	return (struct simrun *)(void *)r;
}

/* --- What the console wants to hear of --------------------------------------- */

static struct follow *
find_follow(struct simrun *r, uint32_t host, const char *id)
{
	for (size_t i = 0; i < r->nfollows; i++)
		if (r->follows[i].host == host &&
		    strcmp(r->follows[i].id, id) == 0)
			return &r->follows[i];
	return NULL;
}

static void
drop_follow(struct simrun *r, struct follow *f)
{
	x_free(f->id);
	*f = r->follows[--r->nfollows];
}

/* From its beginning. */
static void
follow(struct simrun *r, uint32_t host, const char *id)
{
	struct follow *f = find_follow(r, host, id);

	simpost_drop_news(&r->post, host, id);
	if (f == NULL) {
		f = X_APPEND(r->follows, r->nfollows, r->follows_cap);
		*f = (struct follow){ .id = x_strdup(id), .host = host };
	}
	f->session = simlinks_session(r->l, host);
	f->sent = 0;
	f->unheard = false;
}

/* --- What a host does with messages ----------------------------------------- */

static struct simmsg *
tell(struct simrun *r, uint32_t host, const char *id, enum run_what what)
{
	struct simmsg *m = simpost_send(&r->post, SIMMSG_NEWS, host, id,
	    r->w->now);

	m->what = what;
	return m;
}

/* What is new since the console heard of it last. */
static void
tell_progress(struct simrun *r, struct follow *f, const struct simproc *p)
{
	struct simmsg *m;

	if (p->out.len > f->sent) {
		m = tell(r, p->host, p->id, RUN_OUTPUT);
		m->n = p->out.len - f->sent;
		m->text = x_strndup(p->out.p + f->sent, m->n);
		f->sent = p->out.len;
	}
	if (p->state == SIMPROC_OVER) {
		m = tell(r, p->host, p->id, RUN_ENDED);
		m->status = p->status;
	}
}

static void
lose_touch(struct simrun *r, struct follow *f)
{
	f->unheard = true;
	f->due = r->w->now + SIMLINK_DETECT_MS;
}

static void
changed(void *arg, struct simproc *p)
{
	struct simrun *r = arg;
	struct follow *f = find_follow(r, p->host, p->id);

	if (f == NULL || f->unheard)
		return;
	if (p->mute && p->state == SIMPROC_OVER) {
		p->mute = false;
		lose_touch(r, f);
		return;
	}
	tell_progress(r, f, p);
}

static void
host_attach(struct simrun *r, const struct simmsg *m)
{
	const struct simproc *p = simprocs_find(r->procs, m->host, m->id);
	struct follow *f = find_follow(r, m->host, m->id);
	char boot[UUID_STR];

	simworld_boot_id(&r->w->hosts[m->host], boot);
	if (p == NULL)
		simprocs_bar(r->procs, m->host, m->id);
	if (f == NULL)
		return;
	if (p == NULL || p->state == SIMPROC_NEVER) {
		tell(r, m->host, m->id, m->boot_id != NULL &&
		    strcmp(m->boot_id, boot) == 0 ? RUN_ABSENT : RUN_GONE);
		return;
	}
	f->sent = 0;
	tell(r, m->host, m->id, RUN_STARTED);
	tell_progress(r, f, p);
}

static void
host_start(struct simrun *r, const struct simmsg *m)
{
	struct simhost *h = &r->w->hosts[m->host];
	struct follow *f = find_follow(r, m->host, m->id);
	struct simproc *p;
	char why[160];

	if (h->next_run == SIMRUN_LOST) {
		h->next_run = SIMRUN_WELL;
		if (f != NULL)
			lose_touch(r, f);
		return;
	}
	if (simprocs_find(r->procs, m->host, m->id) != NULL)
		return; /* whoever asks for it will hear of it */
	p = simprocs_begin(r->procs, m->host, &m->run, why, sizeof why);
	if (p != NULL) {
		p->console = r->console;
		tell(r, m->host, m->id, RUN_STARTED);
		return;
	}
	tell(r, m->host, m->id, RUN_GUARDED)->text = x_strdup(why);
}

static void
at_host(struct simrun *r, const struct simmsg *m)
{
	struct simproc *p;

	switch (m->type) {
	case SIMMSG_START:
		host_start(r, m);
		break;
	case SIMMSG_ATTACH:
		host_attach(r, m);
		break;
	case SIMMSG_CANCEL:
		p = simprocs_find(r->procs, m->host, m->id);
		if (p != NULL)
			simprocs_term(r->procs, p);
		break;
	case SIMMSG_FORGET:
		simprocs_forget(r->procs, m->host, m->id);
		break;
	case SIMMSG_NEWS:
		break;
	}
}

/* --- What the console does with them ---------------------------------------- */

static void
at_console(struct simrun *r, const struct simmsg *m)
{
	struct follow *f = find_follow(r, m->host, m->id);
	struct run_news n = {
		.what = m->what,
		.id = m->id,
		.host = r->w->hosts[m->host].conf_host,
		.status = m->status,
	};

	if (f == NULL || f->unheard)
		return;
	if (m->what == RUN_OUTPUT) {
		n.text = m->text;
		n.n = m->n;
	} else {
		n.why = m->text;
		if (m->what != RUN_STARTED)
			drop_follow(r, f);
	}
	r->sink.news(r->sink.arg, &n);
}

static void
unheard(struct simrun *r, struct follow *f)
{
	char *id = f->id, why[128];
	const struct simhost *h = &r->w->hosts[f->host];
	struct run_news n = {
		.what = RUN_UNHEARD,
		.id = id,
		.host = h->conf_host,
		.why = why,
	};

	snprintf(why, sizeof why, "the link to %s broke", h->conf->name);
	f->id = NULL;
	drop_follow(r, f);
	r->sink.news(r->sink.arg, &n);
	x_free(id);
}

/* --- Turns ------------------------------------------------------------------ */

static struct follow *
next_unheard(struct simrun *r)
{
	for (size_t i = 0; i < r->nfollows; i++) {
		struct follow *f = &r->follows[i];

		if (f->session != simlinks_session(r->l, f->host) ||
		    (f->unheard && f->due <= r->w->now))
			return f;
	}
	return NULL;
}

static void
run_part(void *arg)
{
	struct simrun *r = arg;
	struct follow *f;
	struct simmsg *m;

	while ((f = next_unheard(r)) != NULL)
		unheard(r, f);
	while ((m = simpost_take(&r->post)) != NULL) {
		if (m->type == SIMMSG_NEWS)
			at_console(r, m);
		else
			at_host(r, m);
		simmsg_free(m);
	}
}

static int64_t
next_due(void *arg)
{
	const struct simrun *r = arg;
	int64_t t = simpost_next(&r->post);

	for (size_t i = 0; i < r->nfollows; i++)
		if (r->follows[i].unheard && r->follows[i].due < t)
			t = r->follows[i].due;
	return t;
}

/* --- The runner ------------------------------------------------------------- */

static uint32_t
connected_host(const struct simrun *r, uint32_t conf_host)
{
	uint32_t host = r->b == NULL ? SIM_NONE : sim_host(r->b, conf_host);

	return host == SIM_NONE || simlinks_session(r->l, host) == 0 ?
	    SIM_NONE : host;
}

static int
op_start(struct runner *base, const struct run *run, struct mono now)
{
	struct simrun *r = self(base);
	uint32_t host = connected_host(r, run->host);

	if (host == SIM_NONE || (run->there != NULL &&
	    connected_host(r, run->to) == SIM_NONE))
		return -1;
	simpost_send_run(&r->post, host, run, sim_now(r->b, now));
	follow(r, host, run->id);
	return 0;
}

static int
op_attach(struct runner *base, uint32_t conf_host, const char *id,
    const char *boot_id, struct mono now)
{
	struct simrun *r = self(base);
	uint32_t host = connected_host(r, conf_host);
	struct simmsg *m;

	if (host == SIM_NONE)
		return -1;
	m = simpost_send(&r->post, SIMMSG_ATTACH, host, id,
	    sim_now(r->b, now));
	m->boot_id = x_strdup(boot_id);
	follow(r, host, id);
	return 0;
}

static int
op_cancel(struct runner *base, uint32_t conf_host, const char *id)
{
	struct simrun *r = self(base);
	uint32_t host = connected_host(r, conf_host);

	if (host == SIM_NONE)
		return -1;
	simpost_send(&r->post, SIMMSG_CANCEL, host, id, r->w->now);
	return 0;
}

static void
op_forget(struct runner *base, uint32_t conf_host, const char *id)
{
	struct simrun *r = self(base);
	uint32_t host = connected_host(r, conf_host);

	if (host != SIM_NONE)
		simpost_send(&r->post, SIMMSG_FORGET, host, id, r->w->now);
}

/* All happens in the backend's own turns. */
static void
op_tick(struct runner *base, struct mono now, struct mono *deadline)
{
	(void)base;
	(void)now;
	(void)deadline;
}

/* Nobody is there to look when its hosts have ended with it. */
static bool
op_busy(struct runner *base)
{
	(void)base;
	return false;
}

static void
gone(void *arg)
{
	struct simrun *r = arg;

	r->b = NULL;
}

static void
op_free(struct runner *base)
{
	struct simrun *r = self(base);

	if (r->b != NULL)
		simprocs_leave(r->procs, &r->ear);
	simpost_free(&r->post);
	while (r->nfollows > 0)
		drop_follow(r, &r->follows[r->nfollows - 1]);
	x_free(r->follows);
	x_free(r);
}

struct runner *
simrun_new(struct backend *sim, const struct run_sink *sink)
{
	return simrun_beside(sim, sim_links(sim), sink);
}

struct runner *
simrun_beside(struct backend *sim, struct simlinks *links,
    const struct run_sink *sink)
{
	static const struct runner_ops ops = {
		.name = "sim",
		.start = op_start,
		.attach = op_attach,
		.cancel = op_cancel,
		.forget = op_forget,
		.tick = op_tick,
		.busy = op_busy,
		.free = op_free,
	};
	struct simrun *r = x_calloc(1, sizeof *r);

	r->base.ops = &ops;
	r->sink = *sink;
	r->b = sim;
	r->w = sim_world(sim);
	r->l = links;
	r->procs = simprocs_of(sim);
	simpost_init(&r->post, r->w, links);
	r->ear = (struct simproc_ear){ changed, next_due, run_part, gone, r };
	r->console = simprocs_listen(r->procs, &r->ear);
	return &r->base;
}
