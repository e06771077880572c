/* Commands about jobs: looking at them, cancelling, and leaving while some are
 * under way. */
#include <stdio.h>

#include "core/jobs/otherjobs.h"
#include "tui/console/app_action_run.h"
#include "tui/console/app_cmd.h"
#include "tui/console/app_rows.h"
#include "tui/views/menu.h"
#include "tui/views/jobsview.h"

static const struct job *
selected(struct app *a)
{
	struct frame f = app_frame(a);

	if (app_layer(a)->view == VIEW_JOB)
		return jobs_shown(&f, app_layer(a)->about.id);
	return jobs_shown(&f, app_rows_settle(a));
}

void
cmd_jobs(struct app *a)
{
	app_push(a, VIEW_JOBS, a->ui.sel);
	app_layer(a)->list.fold = FOLD_ALL;
}

void
cmd_job_open(struct app *a)
{
	const struct job *job = selected(a);

	if (job != NULL)
		app_push(a, VIEW_JOB, (struct row_id){ .kind = ROW_CLUSTER,
		    .id = (uint32_t)job->id, .host = MODEL_NONE });
	else
		app_rows_toggle(a);
}

/* Only the process that runs a job can change it. */
static bool
refuse_foreign(struct app *a, const struct job *job)
{
	if (job == NULL || job_over(job) || job->id < OTHERJOBS_ID)
		return false;
	app_say(a, STYLE_WARN, "Guard or another xendeck runs this job, so this "
	    "console can only watch it.");
	return true;
}

void
cmd_job_cancel(struct app *a)
{
	const struct job *job = selected(a);
	char off[256];
	size_t n;

	if (refuse_foreign(a, job))
		return;
	if (job == NULL || job_over(job) || job->cancelling) {
		app_say(a, STYLE_STATUS, "There is nothing to cancel.");
		return;
	}
	a->ui.menu = MENU_CANCEL;
	a->ui.menu_at = CANCEL_NOT;
	a->ui.menu_job = job->id;
	n = job_left_off(off, sizeof off, job, a->model);
	if (n > 0) /* names last: a small screen cuts off the end */
		app_say(a, STYLE_WARN, "Then off until you start %s: %s.",
		    n == 1 ? "it" : "them", off);
}

void
app_cancel_choose(struct app *a, size_t i)
{
	const struct job *job = a->jobs != NULL ?
	    jobs_find(a->jobs, a->ui.menu_job) : NULL;

	if (i == CANCEL_NOT)
		return;
	if (job == NULL || job_over(job)) {
		app_say(a, STYLE_STATUS, "It has already finished.");
		return;
	}
	a->fx.cancel = job->id;
	app_say(a, STYLE_STATUS, "No more steps will start; running steps are "
	    "stopped where that is safe.");
}

void
cmd_job_go_on(struct app *a)
{
	const struct job *job = selected(a);

	if (refuse_foreign(a, job))
		return;
	if (job == NULL || job_over(job))
		app_say(a, STYLE_STATUS, "There is nothing to continue.");
	else
		a->fx.go_on = job->id;
}

void
cmd_job_pause(struct app *a)
{
	const struct job *job = selected(a);

	if (refuse_foreign(a, job))
		return;
	if (job == NULL || job->cancelling || (job->state != JOB_RUNNING &&
	    job->state != JOB_PAUSED)) {
		app_say(a, STYLE_STATUS, "There is nothing to pause.");
		return;
	}
	a->fx.pause = job->id;
	a->fx.paused = job->state == JOB_RUNNING;
	app_say(a, STYLE_STATUS, "%s", a->fx.paused ?
	    "Paused: running steps continue, no new steps start." :
	    "Job resumed.");
}

/* --- Leaving ----------------------------------------------------------------------- */

/* What is in the way: n jobs, and the tunnels to VMs' screens, which end with
 * the console. */
static void
say_what_ends(struct app *a, size_t n)
{
	const struct job *first = NULL;
	size_t screens = a->vncs.n;
	char jobs[300] = "", open[80] = "";

	for (size_t i = 0; n == 1 && first == NULL; i++)
		if (jobs_is_running(a->jobs, i))
			first = jobs_at(a->jobs, i);
	if (first != NULL)
		snprintf(jobs, sizeof jobs, "In progress: %.200s",
		    first->title);
	else if (n > 0)
		snprintf(jobs, sizeof jobs, "%zu jobs are in progress", n);
	if (screens > 0)
		snprintf(open, sizeof open, "%s%zu screen%s open and end%s with "
		    "this console", n > 0 ? "; " : "", screens, screens == 1 ?
		    " is" : "s are", screens == 1 ? "s" : "");
	app_say(a, STYLE_WARN, "%s%s.", jobs, open);
}

/* Who asks twice means it: nothing may hold an operator. */
void
cmd_quit(struct app *a)
{
	size_t n = a->jobs != NULL ? jobs_running(a->jobs) : 0;

	if (n == 0 && a->vncs.n == 0) {
		a->fx.quit = true;
	} else if (a->ui.menu == MENU_LEAVE) {
		app_leave_choose(a, LEAVE_NOW);
	} else {
		app_action_leave(a);
		app_line_close(a);
		a->ui.menu = MENU_LEAVE;
		a->ui.menu_at = LEAVE_NOT;
		a->ui.menu_jobs = n > 0;
		say_what_ends(a, n);
	}
}

void
app_leave_choose(struct app *a, size_t i)
{
	a->ui.menu = MENU_NONE;
	if (!a->ui.menu_jobs) {
		a->fx.quit = i != LEAVE_NOT;
		return;
	}
	a->ui.leaving = i == LEAVE_LATER || i == LEAVE_CANCEL;
	a->ui.leaving_ms = a->wall_ms;
	a->fx.cancel_all = i == LEAVE_CANCEL;
	a->fx.quit = i == LEAVE_NOW;
	if (a->ui.leaving)
		app_say(a, STYLE_STATUS, "Quitting after the last job; press "
		    "any key to stay.");
}
