/* A schedule in which guard acts alone. Hosts die or are isolated with their
 * guests running, fence devices fail, and guard is killed. */
#include <string.h>

#include "backends/sim/simworld.h"
#include "core/base/mem.h"
#include "core/guard/guard.h"
#include "tests/lib/jobworld.h"

enum { PLAY_MS = 5 * 60 * 1000, END_MS = 2 * 60 * 60 * 1000 };

struct jobworld_guard {
	struct guard *guard;
	struct model *journal; /* keeps the notices across crashes */
	struct arena names;
	struct notice *keys; /* of all that it has got */
	size_t nkeys, keys_cap;
};

void
jobworld_guard_configure(struct jobworld *w)
{
	struct conf_cluster *c = &w->conf.clusters[0];
	struct conf_vm *all = conf_add_vm(&w->conf);
	size_t nhosts = w->conf.nhosts;

	x_replace(&all->match, "*");
	all->autostart = w->wanting ? TRI_AUTO : TRI_YES;
	all->move = MOVES_NEVER;
	c->on_host_down = ON_AUTO;
	c->boot_grace_ms = w->wanting ? 300000 : (int)below(w, 120000);
	c->fence_interval_ms = 60000;
	c->restart_limit = w->wanting ? 2 : 100;
	c->power_on_after_fence = below(w, 2) == 0;
	for (size_t i = 1; i <= nhosts; i++) {
		w->conf.nhosts = i;
		x_replace(&conf_add_fence(&w->conf)->agent, "fence_ipmilan");
	}
}

static uint64_t
apply(void *arg, const struct plan *plan)
{
	struct jobworld *w = arg;
	struct plan p;
	uint64_t id;

	say(w, "GUARD %s", plan->title);
	plan_copy(&p, plan);
	for (struct step *s = p.steps; s < p.steps + p.n; s++) {
		bool cuts =
		    s->req.op == REQ_FENCE && strcmp(s->req.arg, "off") == 0;

		w->fences += cuts;
		jobworld_expect(w,
		    !cuts || !w->promising || s->req.host == w->victim,
		    "the healthy host %u is fenced", s->req.host);
		if (w->unfenced && s->nafter > 0 &&
		    p.steps[s->after[0]].req.op == REQ_FENCE)
			s->nafter = 0;
	}
	id = jobs_add(w->d->jobs, &p, "guard", w->now, desk_wall(w->now));
	plan_free(&p);
	return id;
}

static void
ask(void *arg, uint32_t host, const char *lines)
{
	struct jobworld *w = arg;

	asking_ask(&w->d->asking, host, lines, w->now);
}

static void
ask_power(void *arg, uint32_t host)
{
	struct jobworld *w = arg;

	asking_power(&w->d->asking, w->d->m, host, w->now);
}

static void
notice(void *arg, const struct notice *n)
{
	struct jobworld *w = arg;
	struct jobworld_guard *g = w->guard;

	say(w, "NOTICE %d %s: %s", (int)n->kind, n->name, n->text);
	if (notice_find(g->journal, n->kind, 0, n->name) == NULL) {
		g->keys =
		    x_grow(g->keys, g->nkeys, &g->keys_cap, sizeof *g->keys);
		g->keys[g->nkeys++] = (struct notice){ .kind = n->kind,
			.name = arena_strdup(&g->names, n->name) };
	}
	notice_apply(g->journal, n);
	notice_apply(w->d->m, n);
}

static void
on_write(void *arg, const struct job_effect *e)
{
	struct jobworld *w = arg;
	const struct request *r = &e->job->steps[e->step].plan.req;

	for (uint32_t i = 0; i < w->conf.nhosts; i++)
		if (e->record == RECORD_INTENT && r->name != NULL &&
		    (r->flags & REQUEST_SWORN) != 0)
			model_swear(w->d->m, i, r->name, e->job->made_ms);
	jobs_notices_of(e, w->d->m, &(struct notice_sink){ notice, w });
}

static void
recall(struct jobworld *w, enum notice_kind kind, const char *name)
{
	const struct notice *n = notice_find(w->guard->journal, kind, 0, name);

	if (n != NULL)
		notice_apply(w->d->m, n);
}

static void
start_guard(struct jobworld *w)
{
	const struct guard_io io = { w->d->m, w->d->jobs, &w->d->asking.probes,
		NULL, apply, ask, ask_power, NULL, notice, w, .quiet = false };

	w->guard->guard = guard_new(0, &io);
	notice_follow(w->d->m);
	for (size_t i = 0; i < w->guard->nkeys; i++)
		recall(w, w->guard->keys[i].kind, w->guard->keys[i].name);
}

void
jobworld_guard_restart(struct jobworld *w)
{
	guard_free(w->guard->guard);
	desk_crash(w->d);
	start_guard(w);
}

static void
fault(struct jobworld *w)
{
	uint32_t host = below(w, (uint32_t)w->sim->nhosts), what = below(w, 12);
	uint32_t vm = below(w, (uint32_t)w->sim->nvms);
	struct simhost *h = &w->sim->hosts[host];

	say(w, "FAULT %u on host %u", what, host);
	if (what < 3) {
		h->isolated = what > 0;
		jobworld_control(w, host, CONTROL_SIM_BREAK);
	} else if (what == 3) {
		jobworld_control(w, host, CONTROL_SIM_DIE);
	} else if (what == 4) {
		h->fence_fails = true;
	} else if (what == 5) {
		h->next_run = below(w, 2) == 0 ? SIMRUN_LOST : SIMRUN_MUTE;
	} else if (what == 6) {
		simworld_crash(w->sim, host, vm, NULL);
	} else {
		h->isolated = h->fence_fails = false;
		jobworld_control(w, host, CONTROL_SIM_HEAL);
	}
}

void
jobworld_guard_turn(struct jobworld *w, int64_t ms)
{
	jobworld_turn(w, ms);
	guard_turn(w->guard->guard, asking_count(&w->d->asking) > 0);
}

/* NULL: all run. */
static const char *
find_down(const struct jobworld *w)
{
	for (uint32_t vm = 0; vm < w->sim->nvms; vm++) {
		uint32_t at = simworld_where(w->sim, vm);

		if (at == SIM_NONE ||
		    !simdom_runs(simdom_of(&w->sim->hosts[at], vm, SIM_PLAIN)))
			return w->sim->vms[vm].name;
	}
	return NULL;
}

/* Only host 0, which has room for all, gets its power back. */
static void
end_faults(struct jobworld *w)
{
	for (uint32_t i = 0; i < w->sim->nhosts; i++) {
		struct simhost *h = &w->sim->hosts[i];

		h->isolated = h->fence_fails = false;
		if (i == 0 || h->power != SIM_POWER_OFF)
			jobworld_control(w, i, CONTROL_SIM_HEAL);
	}
}

static void
play_faults(struct jobworld *w)
{
	while (w->now.ns / 1000000 < PLAY_MS) {
		if (below(w, 40) == 0)
			fault(w);
		if (below(w, jobs_running(w->d->jobs) > 0 ? 60 : 1000) == 0)
			jobworld_guard_restart(w);
		jobworld_guard_turn(w, 200 + below(w, 600));
	}
	while (!w->unfenced &&
	    (find_down(w) != NULL || jobs_running(w->d->jobs) > 0)) {
		jobworld_expect(w, w->now.ns / 1000000 < END_MS,
		    "%s stays down",
		    find_down(w) != NULL ? find_down(w) :
					   "a job hangs, but nothing");
		end_faults(w);
		jobworld_guard_turn(w, 1000);
	}
}

void
jobworld_guard_play(struct jobworld *w)
{
	struct jobworld_guard g = { .journal = model_new(&w->conf) };

	w->guard = &g;
	w->d->on_write = on_write;
	w->d->arg = w;
	start_guard(w);
	if (w->promising)
		jobworld_promise_play(w);
	else if (w->wanting)
		jobworld_wanted_play(w);
	else
		play_faults(w);
	arena_free(&g.names);
	x_free(g.keys);
	guard_free(g.guard);
	model_free(g.journal);
	w->guard = NULL;
}
