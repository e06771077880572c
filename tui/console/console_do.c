/* What keys ask the outside for, done: app.fx has it after each of them. */
#include <stdio.h>

#include "core/base/quote.h"
#include "tui/console/command_words.h"
#include "tui/console/console_int.h"
#include "tui/session/hop.h"
#include "tui/term/lend.h"

void
console_resize(struct console *c)
{
	int w, h;

	term_measure(c->term, &w, &h);
	canvas_resize(&c->canvas, w, h);
	app_resize(&c->app, c->canvas.w, c->canvas.h);
	c->dirty = true;
}

static void
control(struct console *c, struct mono now)
{
	const struct effects *fx = &c->app.fx;
	const char *name = model_host(c->app.model, fx->host)->name;

	if (c->app.ui.time.mode == TIME_REPLAY)
		app_say(&c->app, STYLE_WARN, "This is a recording: nothing "
		    "here reaches %s.", name);
	else if (c->app.ui.time.mode == TIME_PAST)
		app_say(&c->app, STYLE_WARN, "You are viewing the past: "
		    "nothing here reaches %s. z goes back to now.", name);
	else if (c->o->control == NULL || c->o->control(c->o->control_arg,
	    fx->host, fx->what, now) != 0)
		app_say(&c->app, STYLE_WARN, "%s: that cannot be done here.",
		    name);
	else if (fx->what == CONTROL_RECONNECT)
		app_say(&c->app, STYLE_STATUS, "%s: reconnecting.", name);
	else
		app_say(&c->app, STYLE_STATUS, "Simulated %s on %s.",
		    fx->what == CONTROL_SIM_DIE ? "a power loss" :
		    fx->what == CONTROL_SIM_BREAK ? "a link failure" :
		    fx->what == CONTROL_SIM_SLOW ? "a slow link" : "a recovery",
		    name);
	guide_fault(&c->guide, &c->app);
}

static void
ask(struct console *c, struct mono now)
{
	const struct effects *fx = &c->app.fx;

	if (c->app.ui.time.mode != TIME_NOW || c->o->ask == NULL ||
	    c->o->ask(c->o->control_arg, fx->host, fx->ask_what, now) != 0)
		app_ask_refused(&c->app);
}

static void
save(struct console *c)
{
	struct err e = { 0 };

	if (keep_save(&c->keep, &c->app, true, &e) != 0)
		app_say(&c->app, STYLE_WARN, "%s", e.msg);
	else
		app_say(&c->app, STYLE_STATUS, "Saved in %s.", c->keep.path);
}

/* --- The terminal is another program's ------------------------------------------- */

void
console_suspend(struct console *c)
{
	term_leave(c->term);
	signals_stop();
	term_enter(c->term);
	console_resize(c);
}

/* One turn without the terminal. */
static void
behind(void *arg)
{
	enum { TURN_MS = 100 };
	struct console *c = arg;
	struct mono now = loop_now(), deadline = mono_add_ms(now, TURN_MS);

	travel_turn(&c->travel, now, loop_wall_ms(), &deadline);
	console_work_turn(c, &deadline);
	console_work_alarms(c, now, loop_wall_ms(), &deadline);
	app_vnc_turn(&c->app, c->o->model);
	loop_turn(&c->loop, -1, 0, deadline);
}

/* The terminal is the editor's, everything else goes on behind it. */
static void
edit(struct console *c)
{
	const struct editing_want *want = &c->app.editing;
	enum editing_result result;
	struct err say = { 0 };
	struct buf told = BUF_INIT(2 * DEFS_FILE_MAX);

	term_leave(c->term);
	result = editing_run(&c->editing, &told, c->o->model, want, behind, c, &say);
	term_enter(c->term);
	console_resize(c);
	if (result == EDITING_ABORTED || result == EDITING_INVALID)
		buf_printf(&told, "It %s written: %s.\n",
		    result == EDITING_ABORTED ? "is not" : "cannot be", say.msg);
	if (told.len > 0)
		app_edited(&c->app, want->vm, &told,
		    result == EDITING_PLANNED && !want->dry);
	else
		command_say(&c->app, &say);
	buf_free(&told);
}

static void
write_edited(struct console *c)
{
	struct err err;

	if (!c->editing.open || c->editing.plan.n == 0)
		return;
	if (wiring_is_with_guard(model_conf(c->app.model), &err) != 0)
		app_say(&c->app, STYLE_WARN, "%s", err.msg);
	else
		c->editing.job = work_add(c->o->work, &c->editing.plan);
}

/* What it said last can be read before the screen comes back, unless all went
 * well. The address in it is what the guest tells: so it is shown. */
void
console_lend(struct console *c, const char *const *words)
{
	static const char script[] = "\"$@\"; s=$?\n"
	    "[ $s -eq 0 ] || {\n"
	    "	printf '\\nxendeck: %s exited with %s: Enter goes back ' \"$1\" "
	    "$s\n"
	    "	read -r s\n"
	    "}\n";
	const char *argv[WORDS_MAX + 5] = { "/bin/sh", "-c", script, "xendeck" };
	struct buf line = BUF_INIT(QUOTE_MAX);

	for (size_t i = 0; words[i] != NULL; i++)
		argv[i + 4] = words[i];
	quote_argv(&line, words);
	term_leave(c->term);
	printf("xendeck: %s\n", line.p != NULL ? line.p : "");
	fflush(stdout);
	if (lend_terminal(argv, behind, c) < 0)
		app_say(&c->app, STYLE_WARN, "Cannot start a process for %s.",
		    words[0]);
	term_enter(c->term);
	console_resize(c);
	buf_free(&line);
}

static void
log_in(struct console *c, const struct conf_host *host)
{
	struct words argv = { .v = NULL };

	hop_shell(&argv, host);
	console_lend(c, (const char *const *)argv.v);
	words_free(&argv);
}

/* --- All of it ------------------------------------------------------------------- */

void
console_do(struct console *c, struct mono now, int64_t wall_ms)
{
	const struct effects *fx = &c->app.fx;

	if (c->o->work != NULL)
		console_work_do(c);
	if (fx->quit)
		c->end = 1;
	if (fx->supposed && c->app.prospects != NULL)
		foresight_suppose(&c->foresight, &c->app.ui.supposed);
	console_work_plan(c);
	if (fx->control)
		control(c, now);
	if (fx->ask)
		ask(c, now);
	if (fx->theme[0] != '\0' && term_theme(c->term, fx->theme) != 0)
		app_say(&c->app, STYLE_WARN, "There is no theme \"%s\".",
		    fx->theme);
	if (fx->save)
		save(c);
	if (fx->time != WISH_NONE)
		travel_do(&c->travel, now, wall_ms);
	if (fx->repaint)
		console_resize(c);
	if (fx->copy != NULL)
		term_copy(c->term, fx->copy);
	term_set_mouse(c->term, c->app.mouse);
	if (fx->suspend)
		console_suspend(c);
	if (fx->write && c->o->work != NULL)
		write_edited(c);
	if (fx->discard)
		editing_drop(&c->editing);
	if (fx->edit && c->o->work != NULL && c->o->model != NULL)
		edit(c);
	if (fx->lend != NULL)
		console_lend(c, fx->lend->argv);
	if (fx->login)
		log_in(c, &model_conf(c->app.model)->hosts[fx->host]);
	if (fx->report != NULL)
		console_report(c);
}
