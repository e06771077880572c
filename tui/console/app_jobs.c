/* Commands about jobs: looking at them, cancelling, and leaving while some are
 * under way. */
#include <ctype.h>
#include <stdio.h>
#include <string.h>

#include "core/base/str.h"
#include "core/commands/stepcodec.h"
#include "core/jobs/otherjobs.h"
#include "tui/console/app_action_run.h"
#include "tui/console/app_cmd.h"
#include "tui/console/app_rows.h"
#include "tui/session/cancelling.h"
#include "tui/term/input.h"
#include "tui/views/menu.h"
#include "tui/views/jobsview.h"
#include "tui/views/view.h"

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

/* --- Cancelling -------------------------------------------------------------------- */

static const struct job *
to_be_cancelled(struct app *a)
{
	struct frame f = app_frame(a);
	const struct job *job = jobs_shown(&f, a->ui.menu_job);

	return job != NULL && cancel_is_possible(job) ? job : NULL;
}

static void
say_effects(struct app *a)
{
	const struct job *job = to_be_cancelled(a);
	char effects[CANCELLING_TEXT] = "";

	if (job != NULL)
		cancelling_effects(effects, job, a->model);
	if (effects[0] != '\0')
		app_say(a, STYLE_WARN, "%s", effects);
}

void
cmd_job_cancel(struct app *a)
{
	const struct job *job = selected(a);

	if (job == NULL || !cancel_is_possible(job)) {
		app_say(a, STYLE_STATUS, "There is nothing to cancel.");
		return;
	}
	if (job->cancelling) {
		const char *why = cancel_awaited(job, a->model);

		app_say(a, STYLE_STATUS, "It is being cancelled%s%s.",
		    why != NULL ? ", but " : "", why != NULL ? why : "");
		return;
	}
	a->ui.menu = cancel_needs_word(job) ? MENU_CANCEL_WORD : MENU_CANCEL;
	a->ui.menu_at = CANCEL_NOT;
	a->ui.menu_job = job->id;
	a->ui.menu_typed[0] = '\0';
	say_effects(a);
}

static bool
is_host(const struct app *a, uint32_t host, const char *name)
{
	return host < model_nhosts(a->model) &&
	    str_same(model_host(a->model, host)->name, name);
}

/* Whether the word is the job's key, or a VM or host of one of its steps. */
static bool
is_named(const struct app *a, const struct job *job, const char *word)
{
	char vm[TASK_VALUE];

	for (size_t i = 0; i < job->nsteps; i++) {
		const struct request *r = &job->steps[i].plan.req;

		if (str_same(r->name, word) || is_host(a, r->host, word) ||
		    is_host(a, r->to, word) ||
		    (r->op == REQ_TASK &&
			(str_same(STEP_NAME(vm, r->body, about), word) ||
			    str_same(STEP_NAME(vm, r->body, subject), word))))
			return true;
	}
	return str_same(job->key, word);
}

/* Returns how many running jobs the word names, and sets the ID of one. */
static size_t
find_running(uint64_t *id, const struct app *a, const char *word)
{
	const size_t own = a->jobs != NULL ? jobs_count(a->jobs) : 0;
	const size_t others = a->others != NULL ? a->others->n : 0;
	size_t n = 0;

	for (size_t i = 0; i < own + others; i++) {
		const struct job *job =
		    i < own ? jobs_at(a->jobs, i) : a->others->v[i - own];

		if (cancel_is_possible(job) && is_named(a, job, word)) {
			*id = job->id;
			n++;
		}
	}
	return n;
}

void
app_job_cancel(struct app *a, const char *args)
{
	char key[KEYMAP_NAME], word[OBS_NAME_MAX + 1];
	uint64_t id = 0;
	size_t n;

	if (args[0] == '\0' && (ui_context(&a->ui) & (CTX_JOBS | CTX_JOB)) != 0) {
		cmd_job_cancel(a);
		return;
	}
	snprintf(word, sizeof word, "%.*s",
	    args[0] != '-' ? (int)strcspn(args, " ") : 0, args);
	n = word[0] != '\0' ? find_running(&id, a, word) : 0;
	if (n == 0 && word[0] != '\0') {
		app_say(a, STYLE_WARN, "No job of %s is running.", word);
		return;
	}
	if (n == 1) {
		app_job_watch(a, id);
		cmd_job_cancel(a);
		return;
	}
	cmd_jobs(a);
	app_say(a, STYLE_STATUS, "Select the job, and press %s to cancel it.",
	    keymap_first(key, &a->keys, "cancel-job"));
}

bool
app_cancel_word_key(struct app *a, uint32_t key)
{
	char *text = a->ui.menu_typed;
	size_t n = strlen(text);

	if (ui_context(&a->ui) != CTX_MENU || a->ui.menu != MENU_CANCEL_WORD)
		return false;
	if (key == KEYC_BACKSPACE)
		n -= n > 0;
	else if (key >= 0x7f || !isalpha((int)key))
		return false;
	else if (n + 1 < sizeof a->ui.menu_typed)
		text[n++] = (char)key;
	text[n] = '\0';
	say_effects(a);
	reader_touch(a, true);
	return true;
}

void
app_cancel_choose(struct app *a, size_t i)
{
	const struct job *job = to_be_cancelled(a);
	char effects[CANCELLING_TEXT];

	if (job == NULL) {
		app_say(a, STYLE_STATUS, "It has already finished.");
		return;
	}
	if (cancel_needs_word(job) && strcmp(a->ui.menu_typed, CANCEL_WORD) != 0) {
		app_say(a, STYLE_WARN, "The word was not \"" CANCEL_WORD "\", so "
		    "the job goes on.");
		return;
	}
	if (!cancel_needs_word(job) && i == CANCEL_NOT)
		return;
	a->fx.cancel = job->id;
	cancelling_effects(effects, job, a->model);
	if (effects[0] != '\0')
		app_say(a, STYLE_STATUS, "Cancelling. %s", effects);
	else
		app_say(a, STYLE_STATUS, "No more steps will start; running steps "
		    "are stopped where that is safe.");
}

/* --- Pausing ----------------------------------------------------------------------- */

/* Only the process that runs a job can pause it, or end its wait. */
static bool
refuse_foreign(struct app *a, const struct job *job)
{
	if (job == NULL || job_over(job) || job->id < OTHERJOBS_ID)
		return false;
	app_say(a, STYLE_WARN, "Guard or another xendeck runs this job, so this "
	    "console can only cancel it.");
	return true;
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
