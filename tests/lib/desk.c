/* See desk.h. */
#include "tests/lib/desk.h"

#include <stdarg.h>
#include <stdio.h>

#include "backends/sim/sim.h"
#include "backends/sim/simlocal.h"
#include "backends/sim/simrun.h"
#include "core/base/mem.h"
#include "tests/lib/dump.h"

static const int64_t wall0 = INT64_C(1700000000000);

int64_t
desk_wall(struct mono now)
{
	return wall0 + now.ns / 1000000;
}

void
desk_say(const struct desk *d, const char *fmt, ...)
{
	va_list ap;

	if (!d->verbose)
		return;
	va_start(ap, fmt);
	fprintf(stderr, "%8.1f %s ", (double)(d->now.ns / 1000000) / 1000.0,
	    d->name);
	vfprintf(stderr, fmt, ap);
	fprintf(stderr, "\n");
	va_end(ap);
}

/* --- What comes --------------------------------------------------------------- */

static void
on_event(void *arg, const struct event *ev)
{
	struct desk *d = arg;

	model_apply(d->m, ev);
}

static void
on_news(void *arg, const struct run_news *n)
{
	struct desk *d = arg;

	if (n->what != RUN_OUTPUT)
		desk_say(d, "  news %s %s %d %s", n->id, run_what_name(n->what),
		    n->status, n->why != NULL ? n->why : "");
	if (!asking_news(&d->asking, n, d->now))
		jobs_news(d->jobs, n, d->now, desk_wall(d->now));
}

/* --- Links of its own ----------------------------------------------------------- */

static void
hear_nothing(void *arg, struct simproc *p)
{
	(void)arg;
	(void)p;
}

static int64_t
next_link(void *arg)
{
	const struct desk *d = arg;

	return simlinks_next(d->links);
}

static void
run_links(void *arg)
{
	struct desk *d = arg;
	const struct simworld *w = sim_world(d->b);

	for (uint32_t i = 0; i < w->nhosts; i++)
		simlinks_check(d->links, i);
	simlinks_run(d->links, w->now);
}

static void
forget_backend(void *arg)
{
	((struct desk *)arg)->b = NULL;
}

/* --- A console ------------------------------------------------------------------ */

static void
open_console(struct desk *d)
{
	struct run_sink sink = { on_news, d };
	
	snprintf(d->key, sizeof d->key, "%s%d", d->name, ++d->consoles);
	d->jobs = jobs_new(d->conf, d->key);
	d->runners = (struct runners){ { simrun_beside(d->b, d->links, &sink),
		simlocal_new(d->b, &sink) }, 2 };
	asking_init(&d->asking, &d->runners, d->key);
}

void
desk_init(struct desk *d, const char *name, const struct conf *conf,
    struct prng *rng)
{
	*d = (struct desk){ .name = name, .conf = conf, .rng = rng };
	d->sink = (struct event_sink){ on_event, d };
	d->m = model_new(conf);
	d->journal = deskjournal_new();
}

struct event_sink
desk_sink(struct desk *d)
{
	return d->sink;
}

void
desk_open(struct desk *d, struct backend *b, bool beside, struct mono start)
{
	d->b = b;
	d->now = start;
	d->links = sim_links(b);
	if (beside) {
		d->own_links = true;
		d->links = simlinks_new(sim_world(b), d->conf, &d->sink, start);
		simlinks_set_wall(d->links, desk_wall(start));
		d->ear = (struct simproc_ear){ hear_nothing, next_link,
			run_links, forget_backend, d };
		simprocs_listen(simprocs_of(b), &d->ear);
	}
	open_console(d);
}

void
desk_free(struct desk *d)
{
	runners_free(&d->runners);
	asking_free(&d->asking);
	jobs_free(d->jobs);
	model_free(d->m);
	if (d->own_links) {
		simprocs_leave(simprocs_of(d->b), &d->ear);
		simlinks_free(d->links);
	}
	deskjournal_free(d->journal);
}

void
desk_crash(struct desk *d)
{
	desk_say(d, "CONSOLE %d dies", d->consoles);
	deskjournal_crash(d->journal, prng_below(d->rng,
	    1 + (uint32_t)deskjournal_pending(d->journal)));
	runners_free(&d->runners);
	asking_free(&d->asking);
	jobs_free(d->jobs);
	model_free(d->m);
	d->m = model_new(d->conf);
	open_console(d);
	for (uint32_t i = 0; i < sim_world(d->b)->nhosts; i++)
		simlinks_hang_up(d->links, i);
	deskjournal_adopt(d->journal, d->jobs, d->now, desk_wall(d->now));
}

/* --- Its turns ------------------------------------------------------------------ */

void
desk_turn(struct desk *d, struct mono now)
{
	struct mono next = MONO_NEVER;
	int64_t wall_ms = desk_wall(now);

	d->now = now;
	model_tick(d->m, now, wall_ms, &next);
	runners_tick(&d->runners, now, &next);
	asking_turn(&d->asking, now, &next);
	deskjournal_turn(d->journal, d->jobs, now,
	    mono_before(now, d->full_until) ? "disk full" : NULL);
	jobs_turn(d->jobs, d->m, now, wall_ms, &next);
}

static const char *
try_effect(struct desk *d, const struct job_effect *f)
{
	int rc = 0;

	if (f->type == JOB_START)
		rc = runners_start(&d->runners, &f->run, d->now);
	else if (f->type == JOB_ATTACH)
		rc = runners_attach(&d->runners, &f->run, d->now);
	else if (f->type == JOB_CANCEL)
		rc = runners_cancel(&d->runners, &f->run);
	else if (f->type == JOB_FORGET)
		runners_forget(&d->runners, &f->run);
	return rc == 0 ? NULL : "not connected";
}

void
desk_effects(struct desk *d)
{
	static const char *const names[] = {
		[JOB_START] = "start", [JOB_ATTACH] = "attach",
		[JOB_CANCEL] = "cancel", [JOB_FORGET] = "forget",
	};
	struct job_effect f;
	const char *why;

	while (jobs_take(d->jobs, &f)) {
		if (f.type == JOB_WRITE) {
			deskjournal_take(d->journal, &f, mono_add_ms(d->now,
			    !d->is_prompt && prng_below(d->rng, 4) == 0 ?
			    prng_below(d->rng, 3000) : 0));
			if (d->on_write != NULL)
				d->on_write(d->arg, &f);
			continue;
		}
		if (f.type == JOB_TELL) {
			desk_say(d, "  TELL %s", f.text);
			continue;
		}
		if (f.type == JOB_LOOK) {
			desk_say(d, "  look at host %u", f.host);
			simlinks_look(d->links, sim_host(d->b, f.host));
			continue;
		}
		why = try_effect(d, &f);
		desk_say(d, "  %s %s host %u: %s", names[f.type], f.run.id,
		    f.run.host, why != NULL ? why : "ok");
		if (why != NULL)
			jobs_not_started(d->jobs, &f, why, d->now);
	}
}
