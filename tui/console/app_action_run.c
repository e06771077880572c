/* The end of an action's box: a job begins, or its commands are only shown, or nothing
 * is done. The app itself runs nothing: what it leaves in fx.plan, the console gives to
 * the jobs (tui/console/console_work.c). */
#include "tui/console/app_action_run.h"

#include <string.h>

#include "core/commands/preview.h"
#include "tui/console/app_cmd.h"
#include "tui/console/app_form.h"
#include "tui/console/app_way_out.h"

static void
close_box(struct app *a)
{
	lineedit_free(&a->ui.line);
	act_close(&a->ui.act);
}

void
app_carry_out(struct app *a, struct plan *p)
{
	plan_free(&a->acted);
	a->acted = *p;
	plan_init(p);
	a->fx.plan = &a->acted;
}

void
app_action_run(struct app *a)
{
	struct act *x = &a->ui.act, *then = x->then;

	x->then = NULL;
	if (x->order.built.installs[0] != '\0') {
		strcpy(a->installing, x->order.built.installs);
		a->awaiting = true;
	}
	if (x->order.plan.mark.set)
		app_maintain_agreed(a, &x->order.plan);
	else
		app_carry_out(a, &x->order.plan);
	if (app_layer(a)->view == VIEW_FORM)
		app_form_close(a);
	if (x->order.planning != NULL)
		app_home(a);
	if (x->order.planning != NULL && x->order.n > 0)
		cmd_jobs(a);
	close_box(a);
	if (then != NULL)
		app_way_out_wait(a, then);
}

void
app_job_watch(struct app *a, uint64_t job)
{
	app_home(a);
	app_push(a, VIEW_JOB, (struct row_id){ .kind = ROW_CLUSTER,
	    .id = (uint32_t)job, .host = MODEL_NONE });
}

/* Of several VMs also which it cannot be done to. */
void
app_action_dry(struct app *a)
{
	const struct act *x = &a->ui.act;
	struct buf text = BUF_INIT(APP_OUTPUT_MAX);
	char title[300];

	if (x->order.refusals != NULL)
		buf_printf(&text, "%s\n\n", x->order.refusals);
	order_warnings(&text, &x->order, a->model);
	if (x->order.built.explains)
		buf_printf(&text, "%s\n", x->order.built.preview);
	if (x->verbose) {
		buf_puts(&text, x->commands);
		plan_scripts(&text, &x->order.plan, model_conf(a->model));
	} else {
		preview_plan(&text, &x->order.plan, model_conf(a->model), a->w - 2);
	}
	act_title(title, sizeof title, x, a->model);
	close_box(a);
	app_output(a, title, &text, true);
	buf_free(&text);
}

bool
app_action_leave(struct app *a)
{
	if (a->ui.act.stage == ACT_NONE)
		return false;
	if (a->ui.act.stage == ACT_WAITING)
		app_say(a, STYLE_STATUS, "\"%.100s\" continues. Nothing else was done.",
		    a->ui.act.way.text);
	else
		app_say(a, STYLE_STATUS, "Nothing %swas done.",
		    a->ui.act.job != 0 ? "else " : "");
	close_box(a);
	return true;
}
