/* Runs the console: terminal, signals, backends and the app in one loop. Keys
 * come first in every turn; what they ask for is done before the next one is looked at
 * (console_do.c). */
#include "tui/console/console.h"

#include <langinfo.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "core/base/mem.h"
#include "tui/console/app_forecast.h"
#include "tui/console/app_stats.h"
#include "tui/console/console_int.h"
#include "tui/widgets/histfile.h"

enum {
	BELL_MS = 1000, /* a guest rings no oftener */
	TURN_KEYS = 64, /* keys handled before a frame may be drawn */
	REST_MS = 50,   /* for which observations may wait to be read together, */
	IDLE_MS = 3000, /* from so long after the last key on */
};

/* --- Its beginning --------------------------------------------------------------- */

static void
out_of_memory(void)
{
	static const char text[] = "xendeck: out of memory\n";
	ssize_t ignored;

	term_rescue();
	ignored = write(STDERR_FILENO, text, sizeof text - 1);
	(void)ignored;
	_exit(1);
}

static void
join_loops(struct console *c)
{
	const struct loop *l = c->o->loop;
	size_t n = l != NULL ? l->nbackends : 0;

	if (c->loop.nbackends != n + 1)
		c->loop.backends = x_reallocarray(c->loop.backends, n + 1,
		    sizeof(struct backend *));
	for (size_t i = 0; i < n; i++)
		c->loop.backends[i] = l->backends[i];
	c->loop.backends[n] = &c->signals.base;
	c->loop.nbackends = n + 1;
}

static void
set_up_app(struct console *c)
{
	const struct console_opts *o = c->o;

	app_init(&c->app, o->model != NULL ? o->model :
	    player_model(o->player), o->nouns);
	c->alarms = alarms_new(model_conf(c->app.model));
	c->app.alarms = o->model != NULL ? c->alarms :
	    player_alarms(o->player);
	travel_init(&c->travel, &c->app, o->model, o->player);
	c->travel.alarms = c->alarms;
	c->travel.tape = o->tape;
	c->travel.no_tape = o->no_tape;
	c->app.title = o->title;
	if (o->wiring != NULL && o->model != NULL)
		c->app.prospects = &c->foresight.prospects;
	c->app.vmcon.source = o->consoles;
	c->app.vncs.source = o->screens;
	c->app.no_work = o->work == NULL ? o->no_work : NULL;
	c->app.jobs = o->work != NULL ? work_jobs(o->work) : NULL;
	c->app.probes = o->work != NULL ? work_probes(o->work) : NULL;
	if (o->work != NULL)
		c->app.operator = work_operator(o->work);
	c->app.demo = o->demo;
	c->app.read_only = o->read_only;
	c->app.mouse = c->app.mouse && !o->no_mouse;
	c->app.ascii = o->ascii ||
	    strcmp(nl_langinfo(CODESET), "UTF-8") != 0;
	c->app.reader.refresh_ms = o->reader_refresh_ms;
	if (o->reader)
		reader_set(&c->app, true);
	canvas_init(&c->canvas, 0, 0);
	c->app.now = loop_now();
	histfile_load(o->history_path, &c->app.history);
	keep_open(&c->keep, o->state_path, o->state_writes, &c->app);
	folding_open(&c->folding, &c->app);
	if (!o->vm_alone)
		c->lasthour = (struct lasthour){ o->model, &c->app.ui,
			.wiring = o->wiring };
}

/* It begins with the console of a VM, and ends with it. */
static void
come_to_vm(struct console *c)
{
	c->app.vmcon_alone = true;
	app_ready(&c->app, loop_now(), loop_wall_ms());
	app_vmconsole(&c->app, c->o->vm);
	if (c->o->vm_log)
		vmcon_retry(&c->app.vmcon, true);
}

static int
begin(struct console *c, struct err *e)
{
	const struct console_opts *o = c->o;
	struct term_opts topts = {
		.in = STDIN_FILENO,
		.out = STDOUT_FILENO,
		.conf = o->conf,
		.theme = o->theme,
	};

	if (signals_open(&c->signals, e) != 0)
		return -1;
	c->term = term_open(&topts, e);
	if (c->term == NULL) {
		signals_close(&c->signals);
		return -1;
	}
	mem_set_oom_hook(out_of_memory);
	atexit(term_rescue);
	if (o->wiring != NULL && o->model != NULL)
		foresight_open(&c->foresight, o->wiring, o->model);
	if (o->wiring != NULL)
		c->planner = wiring_beside(o->wiring);
	if (o->session != NULL)
		c->reporter = wiring_beside(o->wiring);
	admitting_open(&c->admitting, o->wiring, &c->app);
	set_up_app(c);
	c->history_in = (struct historyin){ o->model, c->alarms, .wiring = o->wiring };
	if (o->wiring != NULL && o->model != NULL)
		historyin_open(&c->history_in);
	join_loops(c);
	term_set_mouse(c->term, c->app.mouse);
	console_resize(c);
	if (o->vm_alone)
		come_to_vm(c);
	if (o->work != NULL)
		console_work_listen(c);
	console_settings_open(c);
	if (o->greeting != NULL)
		app_say(&c->app, STYLE_STATUS, "%s", o->greeting);
	return 0;
}

/* --- One turn -------------------------------------------------------------------- */

static void
handle_signals(struct console *c)
{
	int end = signals_took_end(&c->signals);

	if (end != 0)
		c->end = 128 + end + 1;
	if (signals_took_stop(&c->signals))
		console_suspend(c);
	if (signals_took_continue(&c->signals)) {
		term_enter(c->term); /* who knows what happened to it */
		console_resize(c);
	}
	if (signals_took_resize(&c->signals))
		console_resize(c);
}

static void
handle_keys(struct console *c, struct mono now, int64_t wall_ms)
{
	uint32_t key = KEYC_NONE;

	for (int i = 0; i < TURN_KEYS && c->end == 0 &&
	     !admitting_holds(&c->admitting, now) &&
	     (key = term_key(c->term, now)) != KEYC_NONE; i++) {
		if (i == 0)
			app_ready(&c->app, now, wall_ms);
		c->last_key = now;
		if (key == KEYC_MOUSE)
			app_mouse(&c->app, term_mouse(c->term));
		else if (key == KEYC_PASTE)
			app_paste(&c->app, term_pasted(c->term));
		else
			app_key(&c->app, key);
		console_do(c, now, wall_ms);
		term_set_literal(c->term, c->app.ui.guest_keys);
		c->dirty = true;
	}
	c->dirty |= term_wants_frame(c->term);
}

/* The console of a VM, after the keys that are for it. */
static void
serve_guest(struct console *c, struct mono now, struct mono *deadline)
{
	if (c->app.vmcon.state == VMCON_CLOSED)
		return;
	vmcon_turn(&c->app.vmcon, c->o->model, now, deadline);
	if (c->o->vm_alone && vmcon_refused(&c->app.vmcon, &c->why) != 0)
		c->end = (int)c->why.kind + 1;
	app_vmconsole_follow(&c->app);
	term_set_literal(c->term, c->app.ui.guest_keys);
	if (vmcon_rang(&c->app.vmcon) &&
	    mono_diff_ms(now, c->rang) >= BELL_MS) {
		c->rang = now;
		term_bell(c->term);
		c->dirty = true;
	}
}

/* What is done now was agreed to by a key before. */
static void
admit(struct console *c, struct mono now, int64_t wall_ms)
{
	const struct admission *found = admitting_take(&c->admitting, now);

	if (found == NULL)
		return;
	memset(&c->app.fx, 0, sizeof c->app.fx);
	app_admission_came(&c->app, found);
	console_do(c, now, wall_ms);
	c->dirty = true;
}

static void
foresee(struct console *c, struct mono now, struct mono *deadline)
{
	uint64_t changes = c->foresight.changes;

	if (app_forecast_follow(&c->app)) {
		console_work_plan(c);
		c->dirty = true;
	}
	if (c->app.prospects == NULL)
		return;
	foresight_turn(&c->foresight, now, deadline);
	c->dirty |= changes != c->shown_prospects;
	c->shown_prospects = changes;
}

static void
take_timeline(void *arg, const struct timeline *t)
{
	struct console *c = arg;

	app_stats_came(&c->app, t);
	c->dirty = true;
}

static void
read_stats(struct console *c, struct mono now, int64_t wall_ms)
{
	const struct timeline_want *want = app_stats_want(&c->app, now, wall_ms);
	struct timeline *none;

	if (want == NULL)
		return;
	if (c->o->wiring != NULL && c->o->model != NULL) {
		timelines_start(&c->timelines, c->o->wiring, want, 1,
		    &(struct timeline_sink){ take_timeline, c });
		return;
	}
	none = timeline_new(want, want->to);
	err_set(&none->err, ERR_FAILED, "A recording has no statistics.");
	take_timeline(c, none);
	x_free(none);
}

/* Whether nobody waits for what hosts send but the next frame, whose time is
 * set already. That ends a rest, as does every other deadline. */
static bool
may_rest(const struct console *c, struct mono now)
{
	const struct app *a = &c->app;
	const struct model *m = c->o->model;

	if (a->model != m || model_generation(m) == c->shown_generation ||
	    mono_diff_ms(now, c->last_key) < IDLE_MS || a->probing > 0 ||
	    a->vmcon.state != VMCON_CLOSED || a->vncs.n > 0 ||
	    (a->jobs != NULL && jobs_running(a->jobs) > 0))
		return false;
	for (uint32_t i = 0; i < model_nhosts(m); i++)
		if (model_host(m, i)->link == LINK_CONNECTING)
			return false;
	return true;
}

static void
turn(struct console *c)
{
	struct mono now = loop_now(), deadline;
	int64_t wall_ms = loop_wall_ms();
	short revents;

	/* The clock in the header moves with the wall clock's seconds. */
	deadline = mono_add_ms(now, 1000 - wall_ms % 1000);
	handle_signals(c);
	admit(c, now, wall_ms);
	handle_keys(c, now, wall_ms);
	if (c->end == 0)
		console_settings_turn(c, now);
	if (c->end != 0)
		return;
	travel_turn(&c->travel, now, wall_ms, &deadline);
	console_work_turn(c, &deadline);
	admitting_turn(&c->admitting, now, &deadline);
	console_work_alarms(c, now, wall_ms, &deadline);
	foresee(c, now, &deadline);
	read_stats(c, now, wall_ms);
	c->dirty |= lasthour_turn(&c->lasthour, now, wall_ms, &deadline);
	folding_follow(&c->folding, &c->app);
	serve_guest(c, now, &deadline);
	c->dirty |= app_vnc_turn(&c->app, c->o->model);
	if (!admitting_holds(&c->admitting, now) &&
	    console_due(c, now, wall_ms, &deadline))
		console_show(c, now, wall_ms);
	if (c->app.ui.msg[0] != '\0')
		mono_lower(&deadline, c->app.ui.msg_until);
	term_deadline(c->term, &deadline);
	join_loops(c); /* the history's writer starts on demand */
	c->loop.rest_ms = may_rest(c, now) ? REST_MS : 0;
	revents = loop_turn(&c->loop, term_fd(c->term), term_events(c->term),
	    deadline);
	if (!term_serve(c->term, revents, loop_now()))
		c->end = 128 + SIGHUP + 1;
}

/* --- Its end --------------------------------------------------------------------- */

static void
end_keeping(struct console *c)
{
	struct err e = { 0 };

	if (keep_save(&c->keep, &c->app, false, &e) != 0)
		fprintf(stderr, "xendeck: %s\n", e.msg);
	keep_close(&c->keep);
	if (c->o->history_path != NULL && c->o->state_writes &&
	    c->app.history_ran > 0 && histfile_save(c->o->history_path,
	    &c->app.history, c->app.history_ran, &e) != 0)
		fprintf(stderr, "xendeck: %s\n", e.msg);
}

/* Who has waited for jobs wants to know how they ended. */
static void
tell_waited(const struct console *c)
{
	for (size_t i = 0; c->app.ui.leaving && i < jobs_count(c->app.jobs);
	    i++) {
		const struct job *job = jobs_at(c->app.jobs, i);

		if (job->ended_ms >= c->app.ui.leaving_ms)
			fprintf(stderr, "xendeck: %s: %s%s%s\n",
			    job_state_name(job->state), job->title,
			    job->outcome != NULL ? ": " : "",
			    job->outcome != NULL ? job->outcome : "");
	}
}

static void
tell_unwritten(struct console *c)
{
	char *kept = editing_close(&c->editing);

	if (kept != NULL)
		fprintf(stderr, "xendeck: the definition that you edited was "
		    "not written; it is in %s\n", kept);
	x_free(kept);
}

/* As soon as the terminal is the shell's again, what went wrong can be told there. */
static void
leave(struct console *c)
{
	if (c->o->work != NULL)
		work_listen(c->o->work, NULL);
	guarding_close(&c->guarding);
	term_close(c->term);
	signals_close(&c->signals);
	mem_set_oom_hook(NULL);
	tell_unwritten(c);
	tell_waited(c);
	end_keeping(c);
	if (c->app.prospects != NULL)
		foresight_close(&c->foresight);
	timelines_stop(&c->timelines);
	lasthour_close(&c->lasthour);
	folding_close(&c->folding);
	earlier_free(&c->earlier);
	historyin_close(&c->history_in);
	travel_free(&c->travel);
	app_free(&c->app);
	alarms_free(c->alarms);
	canvas_free(&c->canvas);
	x_free(c->loop.backends);
	loop_free(&c->loop);
}

int
console_run(const struct console_opts *o, struct err *e)
{
	struct console c = { .o = o, .last_frame = { INT64_MIN / 2 } };

	if (begin(&c, e) != 0)
		return ERR_FAILED;
	while (c.end == 0)
		turn(&c);
	leave(&c);
	if (c.why.kind != ERR_NONE)
		*e = c.why;
	return c.end - 1;
}
