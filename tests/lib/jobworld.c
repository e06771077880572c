/* See jobworld.h. Here is how a schedule goes from its beginning to its end. */
#include "tests/lib/jobworld.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

#include <cmocka.h>

#include "backends/sim/sim.h"
#include "backends/config/simgen.h"
#include "core/validate/conf_check.h"
#include "core/base/mem.h"

enum {
	PLAY_MS = 8 * 60 * 1000,     /* in which things go wrong */
	END_MS = 4 * 60 * 60 * 1000, /* by when all must have ended */
	REFRESH_MS = 2000,
};

void
jobworld_expect(const struct jobworld *w, bool holds, const char *fmt, ...)
{
	char text[1024];
	va_list ap;

	if (holds)
		return;
	va_start(ap, fmt);
	vsnprintf(text, sizeof text, fmt, ap);
	va_end(ap);
	print_error("JOBS_WORLD_SEED=%llu at %lld s: %s\n",
	    (unsigned long long)w->seed, (long long)(w->now.ns / 1000000000),
	    text);
	fail();
}

void
jobworld_turn(struct jobworld *w, int64_t ms)
{
	w->now = mono_add_ms(w->now, ms);
	w->b->ops->postpoll(w->b, NULL, w->now, desk_wall(w->now));
	for (size_t i = 0; i < w->ndesks; i++) {
		w->d = &w->desks[i];
		desk_turn(w->d, w->now);
		jobworld_check_outcomes(w);
		desk_effects(w->d);
	}
	jobworld_check_single(w);
}

static size_t
running(const struct jobworld *w)
{
	size_t n = 0;

	for (size_t i = 0; i < w->ndesks; i++)
		n += jobs_running(w->desks[i].jobs);
	return n;
}

static void
make_conf(struct conf *c, struct prng *r, uint64_t seed)
{
	struct conf_generate g = { 1, 2 + (int)prng_below(r, 3),
		3 + (int)prng_below(r, 5) };

	conf_init(c);
	c->sim.seed = seed;
	simgen_add(c, &g, NULL, 0);
	for (size_t i = 0; i < c->sim.nhosts; i++)
		c->sim.hosts[i].latency_ms = (int)prng_below(r, 200);
	for (size_t i = 0; i < c->sim.nvms; i++)
		c->sim.vms[i].mem_kb = 512 * 1024;
	conf_complete(c);
	c->refresh_ms = REFRESH_MS;
}

static void
open_world(struct jobworld *w, uint64_t seed)
{
	struct event_sink sink;

	w->seed = seed;
	prng_init(&w->rng, seed);
	make_conf(&w->conf, &w->rng, seed);
	/* As on real hosts: not all definitions name a UUID. */
	for (size_t i = 0; !w->bare && i < w->conf.sim.nvms; i++)
		w->conf.sim.vms[i].new_uuid = prng_hash(seed, i) % 2 == 0;
	/* Those that arrive keep others from coming back for half a minute. */
	for (size_t i = 0; w->restless && i < w->conf.sim.nvms; i++)
		w->conf.sim.vms[i].mem_kb = 6 << 20;
	for (size_t i = 0; (w->tidy || w->dark) && i < w->conf.sim.nvms; i++) {
		struct conf_vm *v = conf_add_vm(&w->conf);

		x_replace(&v->match, w->conf.sim.vms[i].name);
		x_replace(&v->home,
		    w->conf.hosts[jobworld_any_host(w, 0)].name);
	}
	if (w->guarded)
		jobworld_guard_configure(w);
	w->ndesks = w->ndesks > 1 ? w->ndesks : 1;
	for (size_t i = 0; i < w->ndesks; i++) {
		desk_init(&w->desks[i], i == 0 ? "c" : "d", &w->conf, &w->rng);
		w->desks[i].verbose = w->verbose;
	}
	sink = desk_sink(&w->desks[0]);
	w->b = sim_new(&w->conf, &sink, w->now);
	w->sim = sim_world(w->b);
	for (size_t i = 0; i < w->ndesks; i++)
		desk_open(&w->desks[i], w->b, i > 0, w->now);
	w->d = &w->desks[0];
	for (int i = 0; i < 10; i++)
		jobworld_turn(w, 500);
}

static void
close_world(struct jobworld *w)
{
	for (size_t i = 0; i < w->ndesks; i++)
		desk_free(&w->desks[i]);
	w->b->ops->free(w->b);
	x_free(w->seen);
	x_free(w->saved);
	conf_free(&w->conf);
}

/* A command that hangs keeps others off its VM until somebody ends it. */
static void
end_hung(struct jobworld *w)
{
	struct simprocs *s = simprocs_of(w->b);

	for (size_t i = 0; i < s->n; i++)
		if (s->v[i]->hangs)
			simprocs_term(s, s->v[i]);
	for (int i = 0; i < 30; i++)
		jobworld_turn(w, 2000);
}

/* What broken migrations left is cleared away by repairing it. */
static void
converge(struct jobworld *w)
{
	enum { ROUNDS = 6 };
	int n = 0;

	end_hung(w);
	while (jobworld_repair(w)) {
		w->mended++;
		jobworld_expect(w, ++n <= ROUNDS, "repair does not converge");
		while (running(w) > 0)
			jobworld_turn(w, 2000);
		for (int i = 0; i < 30; i++)
			jobworld_turn(w, 2000);
	}
}

/* In this order, for one seed is to be one schedule. */
static void
let_happen(struct jobworld *w)
{
	if (w->ndesks > 1)
		w->d = &w->desks[below(w, (uint32_t)w->ndesks)];
	if (w->ndesks > 1 && below(w, 25) == 0)
		jobworld_race(w);
	if (below(w, 25) == 0)
		jobworld_act(w);
	if (!w->calm && below(w, 40) == 0)
		jobworld_fault(w);
	if (w->restless && below(w, 40) == 0)
		jobworld_reboot_guest(w);
	if (w->odd && below(w, 25) == 0)
		jobworld_oddity(w);
	if (w->tidy && below(w, 100) == 0)
		jobworld_reboot_host(w);
	if (w->dark && below(w, 50) == 0)
		jobworld_cut_power(w);
	if (w->dark && below(w, 8) == 0)
		jobworld_swear(w);
	if (w->tidy || w->dark)
		jobworld_restore(w);
	if ((w->restless || w->tidy) && below(w, 4) == 0)
		jobworld_start_missing(w);
}

void
jobworld_play(struct jobworld *w, uint64_t seed)
{
	open_world(w, seed);
	if (w->guarded) {
		jobworld_guard_play(w);
		close_world(w);
		return;
	}
	while (w->now.ns / 1000000 < PLAY_MS) {
		let_happen(w);
		jobworld_turn(w, 50 + below(w, 700));
	}
	jobworld_heal(w);
	while (running(w) > 0 && w->now.ns / 1000000 < PLAY_MS + END_MS)
		jobworld_turn(w, 2000);
	jobworld_expect(w, running(w) == 0, "%zu jobs have not ended",
	    running(w));
	for (int i = 0; i < 60; i++) /* the truth about unknown ones */
		jobworld_turn(w, 2000);
	if (!w->bare)
		converge(w);
	close_world(w);
}
