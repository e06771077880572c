/* Between the console and its jobs, plans and alarms. They go on whatever is shown, and
 * while another program has the terminal. */
#include "core/base/mem.h"
#include "core/planner/reorg_pack.h"
#include "tui/console/app_action_run.h"
#include "tui/console/app_cmd.h"
#include "tui/console/app_sheet.h"
#include "tui/console/console_int.h"
#include "tui/session/preflight.h"
#include "tui/term/output.h"
#include "tui/views/jobsview.h"
#include "tui/views/view.h"
#include "tui/session/passphrase.h"

enum { PLAN_BYTES = 256 * 1024 * 1024 };

/* --- What jobs and the journal say ----------------------------------------------- */

static void
take_rows(void *arg, uint32_t query, const struct ledger_job *v, size_t n,
    const char *error)
{
	struct console *c = arg;

	if (query == c->past)
		vmpast_add(&c->app.past, v, n, model_conf(c->app.model));
	if (query == c->earlier.query)
		earlier_take_jobs(&c->earlier, v, n, work_jobs(c->o->work), error);
	if (query != c->query)
		return;
	app_history_came(&c->app, v, n, error);
	c->dirty = true;
}

static void
offer_sheet(struct app *a, const struct job *job)
{
	for (size_t i = 0; i < job->nsteps; i++)
		if (passphrase_outdates_sheet(&job->steps[i].plan.req,
		    model_conf(a->model)))
			app_say(a, STYLE_STATUS,
			    "Done. Now print the passphrase with :backup sheet");
}

static void
take_word(void *arg, enum note_level level, const struct job *job,
    size_t step, const char *text)
{
	struct console *c = arg;

	(void)step;
	app_job_told(&c->app, level, text);
	if (job != NULL && job->state == JOB_DONE) {
		app_offer_installer(&c->app, job);
		offer_sheet(&c->app, job);
	}
	c->dirty = true;
	if (level >= NOTE_WARNING && model_conf(c->app.model)->alarms.bell)
		term_bell(c->term);
}

static void
take_alarm(void *arg, const struct alarm_record *r)
{
	struct console *c = arg;

	alarms_heard(c->alarms, r, loop_now(), loop_wall_ms());
	c->dirty = true;
}

void
console_work_listen(struct console *c)
{
	work_listen(c->o->work, &(struct work_sink){ .tell = take_word,
	    .rows = take_rows, .alarm = take_alarm, .arg = c });
	c->past = work_query(c->o->work, &(struct ledger_filter){ .limit =
	    APP_HISTORY_JOBS });
	earlier_init(&c->earlier, model_conf(c->app.model), loop_wall_ms());
	c->app.earlier = &c->earlier;
	work_watch_outside(c->o->work);
}

/* --- What keys want of them ------------------------------------------------------ */

static void
begin(struct console *c, const struct plan *p)
{
	char key[KEYMAP_NAME];
	struct err err;
	uint64_t id;

	if (wiring_check_access(model_conf(c->app.model), p, false, &err) != 0) {
		app_say(&c->app, STYLE_WARN, "%s", err.msg);
		return;
	}
	id = work_add(c->o->work, p);
	if (c->app.ui.act.stage == ACT_WAITING) {
		c->app.ui.act.job = id;
		return;
	}
	if (p->goal != NULL && app_layer(&c->app)->view == VIEW_JOBS) {
		app_job_watch(&c->app, id);
		return;
	}
	if ((ui_context(&c->app.ui) & (CTX_JOBS | CTX_JOB)) != 0)
		app_say(&c->app, STYLE_STATUS, "%s: started.", p->title);
	else
		app_say(&c->app, STYLE_STATUS, "%s: started; tab %s shows the progress.",
		    p->title, keymap_first(key, &c->app.keys, "tab-jobs"));
}

static void
read_inventory(struct console *c)
{
	if (c->app.fx.inventory.parts != 0)
		work_inventory(c->o->work, &c->app.fx.inventory);
	c->app.fx.inventory.parts = 0;
	if (c->app.ui.act.stage == ACT_NONE &&
	    app_layer(&c->app)->view != VIEW_FORM &&
	    !(sheet_is_browser(&c->app.ui.list.call) && c->app.ui.list.waits))
		work_drop_source(c->o->work);
}

static void
request_cancel(struct console *c, uint64_t id)
{
	const struct frame f = app_frame(&c->app);
	const struct job *job = jobs_shown(&f, id);
	struct err err;

	if (job != NULL && work_request_cancel(c->o->work, job, &err) != 0)
		app_say(&c->app, STYLE_WARN, "%s", err.msg);
}

void
console_work_do(struct console *c)
{
	const struct effects *fx = &c->app.fx;
	const struct jobs *jobs = work_jobs(c->o->work);
	struct err err;

	if (fx->plan != NULL)
		begin(c, fx->plan);
	if (fx->maintain && wiring_is_with_guard(model_conf(c->app.model), &err) != 0)
		app_say(&c->app, STYLE_WARN, "%s", err.msg);
	else if (fx->maintain)
		work_maintain(c->o->work, fx->host, fx->empty, fx->why);
	read_inventory(c);
	if (fx->probe)
		order_ask(&c->app.ui.act.order, c->o->work, c->app.model);
	if (fx->history)
		c->query = work_query(c->o->work, &c->app.past_filter);
	if (fx->cancel != 0)
		request_cancel(c, fx->cancel);
	if (fx->pause != 0)
		work_pause(c->o->work, fx->pause, fx->paused);
	if (fx->go_on != 0)
		app_say(&c->app, STYLE_STATUS, work_go_on(c->o->work,
		    fx->go_on) > 0 ? "Continuing as if they were ready." :
		    "No step is waiting for a VM to be ready.");
	for (size_t i = 0; fx->cancel_all && i < jobs_count(jobs); i++)
		work_cancel(c->o->work, jobs_at(jobs, i)->id);
}

/* --- Plans, worked out beside the loop ------------------------------------------- */

/* In a child: the plan of a large cluster takes a while. */
static void
work_out(void *arg, int fd)
{
	struct console *c = arg;
	struct replan *r = &c->app.ui.planning.r;
	struct buf out = BUF_INIT(PLAN_BYTES);

	replan_solve(r);
	if (reorg_pack(&out, &r->reorg) == 0)
		output_write_all(fd, out.p, out.len);
}

static void
worked_out(void *arg, const void *data, size_t n, bool ok)
{
	struct console *c = arg;
	struct reorg r;

	ok = ok && reorg_unpack(&r, data, n);
	app_plan_came(&c->app, ok ? &r : NULL);
	console_work_plan(c);
	c->dirty = true;
}

static void
solve(struct console *c)
{
	if (c->planner == NULL || wiring_beside_start(c->planner, work_out, c,
	    worked_out, c, NULL) != 0)
		app_plan_came(&c->app, NULL);
}

/* What the plan on the screen needs, of a key or not. */
void
console_work_plan(struct console *c)
{
	struct effects *fx = &c->app.fx;
	const struct replan *r = &c->app.ui.planning.r;

	if (fx->solve)
		solve(c);
	if (fx->ask_moves && c->o->work != NULL)
		preflight_ask_moves(c->o->work, &r->reorg, &r->fleet,
		    c->app.model);
	fx->solve = fx->ask_moves = false;
}

/* --- Each turn ------------------------------------------------------------------- */

/* The journal has it, or cannot; the steps that follow are no key's effect. */
static void
maintained(struct console *c)
{
	c->app.fx.plan = NULL;
	app_maintained(&c->app, c->app.no_work);
	if (c->app.fx.plan != NULL)
		begin(c, c->app.fx.plan);
	c->dirty = true;
}

/* Home shows a plan until it has seen its end. */
static bool
shows_jobs(const struct app *a)
{
	const struct frame f = app_frame(a);

	return (ui_context(&a->ui) & (CTX_JOBS | CTX_JOB)) != 0 ||
	    jobs_open_plan(&f) != NULL;
}

/* Each time that the jobs are opened, and only then. */
static void
read_earlier(struct console *c)
{
	enum view_id view = app_layer(&c->app)->view;
	bool jobs = view == VIEW_JOBS || (view == VIEW_JOB && c->shows_jobs);

	if (jobs && !c->shows_jobs) {
		earlier_ask_jobs(&c->earlier, c->o->work);
		earlier_ask_alarms(&c->earlier, c->o->wiring);
	}
	c->shows_jobs = jobs;
	if (c->shown_earlier == c->earlier.changes)
		return;
	c->shown_earlier = c->earlier.changes;
	reader_touch(&c->app, false);
	c->dirty = true;
}

/* Jobs go on whatever is shown. */
void
console_work_turn(struct console *c, struct mono *deadline)
{
	enum err_kind kind;
	char text[400];

	if (c->o->work == NULL)
		return;
	work_follow_others(c->o->work, shows_jobs(&c->app));
	read_earlier(c);
	work_turn(c->o->work, deadline);
	c->app.others = work_others(c->o->work);
	c->app.no_work = work_failure(c->o->work);
	c->app.probing = work_probing(c->o->work);
	poolread_turn(&c->poolread, &c->app, c->o->work);
	if (c->app.maintaining.waits && (work_noted(c->o->work) ||
	    c->app.no_work != NULL))
		maintained(c);
	if (app_plan_follow(&c->app)) {
		console_work_plan(c);
		c->dirty = true;
	}
	/* A plan that needs no question is no key's effect. */
	c->app.fx.plan = NULL;
	c->app.fx.probe = false;
	if (app_action_follow(&c->app) || app_sheet_follow(&c->app)) {
		if (c->app.fx.plan != NULL)
			begin(c, c->app.fx.plan);
		read_inventory(c);
		if (c->app.fx.probe)
			order_ask(&c->app.ui.act.order, c->o->work, c->app.model);
		mono_lower(deadline, loop_now());
		c->dirty = true;
	}
	if (editing_turn(&c->editing, c->app.jobs, c->o->model, &kind, text,
	    sizeof text)) {
		app_say(&c->app, kind == ERR_NONE ? STYLE_STATUS : STYLE_WARN,
		    "%s", text);
		c->dirty = true;
	}
	if (c->app.ui.leaving && jobs_running(c->app.jobs) == 0)
		c->end = 1;
}

void
console_work_alarms(struct console *c, struct mono now, int64_t wall_ms,
    struct mono *deadline)
{
	struct alarms *shown = c->app.alarms;
	struct alarm_record r;
	bool news;

	while (alarms_take_record(c->alarms, &r))
		if (c->o->work != NULL)
			work_keep_alarm(c->o->work, &r);
	/* A recording's are its player's. */
	if (c->o->model == NULL || !alarms_update(c->alarms, c->o->model, now,
	    wall_ms, deadline))
		return;
	c->dirty = true;
	c->app.now = now;
	c->app.alarms = c->alarms; /* also while the past is shown */
	news = app_alarm_news(&c->app);
	c->app.alarms = shown;
	if (news && model_conf(c->o->model)->alarms.bell)
		term_bell(c->term);
}
