/* What was done, out of the journal: asked for by a key or a command, shown when
 * it comes. */
#include <stdio.h>
#include <string.h>

#include "core/jobs/jobs.h"
#include "tui/call/history_query.h"
#include "tui/console/app_cmd.h"
#include "tui/console/app_sheet.h"
#include "tui/console/command.h"
#include "tui/console/command_row.h"
#include "tui/console/command_verb.h"
#include "tui/console/command_words.h"
#include "tui/views/report.h"

/* Takes the call over. */
static void
ask(struct app *a, struct verb_call *call)
{
	struct ledger_filter filter;
	struct err err;

	if (a->jobs == NULL) {
		app_say(a, STYLE_WARN, "There is no journal here%s%s",
		    a->no_work != NULL ? ": " : ".",
		    a->no_work != NULL ? a->no_work : "");
	} else if (command_check_output(call, &err) != 0 ||
	    history_query(&filter, call, a->wall_ms, &err) != 0) {
		command_say(a, &err);
	} else {
		verb_call_free(&a->past_call);
		a->past_call = *call;
		a->past_filter = filter;
		if (!verb_call_flag(call, "-n") && filter.since_ms == 0) /* a screen scrolls */
			a->past_filter.limit = APP_HISTORY_JOBS;
		a->fx.history = true;
		app_say(a, STYLE_STATUS, "Reading the journal ...");
		return;
	}
	verb_call_free(call);
}

static void
want(struct app *a, const char *word, const char *key)
{
	struct verb_call call = { .verb = noun_command(a->nouns, "history") };

	if (word[0] != '\0')
		words_append(&call.args, word);
	if (key[0] != '\0') {
		words_append(&call.options, "--job");
		words_append(&call.options, key);
	}
	ask(a, &call);
}

static const char *
name_of(const struct app *a, struct row_id id)
{
	const struct vm *vm;

	switch (id.kind) {
	case ROW_HOST:
	case ROW_DOM0:
		return model_host(a->model, id.id)->name;
	case ROW_VM:
		vm = model_vm(a->model, id.id);
		return vm != NULL && vm->name != NULL ? vm->name : "";
	case ROW_CLUSTER:
	case ROW_SERVICE:
	case ROW_DORMANT:
		break;
	}
	return "";
}

/* Of the VM or host that is selected or open; of the open job; else of all. */
void
cmd_history(struct app *a)
{
	const struct layer *l = app_layer(a);
	const struct job *job = l->view == VIEW_JOB && a->jobs != NULL ?
	    jobs_find(a->jobs, l->about.id) : NULL;
	struct command_row row;

	command_row(a, &row);
	if (l->view == VIEW_ALARMS)
		command_verb(a, "alarm history --since 7d");
	else if (job != NULL)
		want(a, "", job->key);
	else if (l->view == VIEW_LIST)
		want(a, row.about.vm != NULL ? row.about.vm : "",
		    row.about.job != NULL ? row.about.job : "");
	else if (l->view == VIEW_DETAIL || l->view == VIEW_FORECAST)
		want(a, name_of(a, command_row_id(a)), "");
	else if (app_home_top(a) && a->rows.n > 0)
		want(a, name_of(a, a->ui.sel), "");
	else
		want(a, "", "");
}

void
app_history(struct app *a, const char *args)
{
	struct verb_call call;

	if (command_read(a, &call, noun_command(a->nouns, "history"), args))
		ask(a, &call);
}

/* Jobs are called by their keys while a list of them is read: those come first. */
size_t
app_history_complete(const struct app *a, const char *args, size_t n,
    struct words *out)
{
	const struct listing *t = &a->ui.list.table;
	bool shown = a->ui.layer[a->ui.nlayers - 1].view == VIEW_LIST;

	for (size_t i = 0; shown && i < t->n; i++)
		if (t->rows[i].about.job != NULL)
			words_offer(out, args, n, t->rows[i].about.job);
	if (n > 0 || out->n == 0)
		name_offer(a->model, args, n, true, out);
	return 0;
}

static void
show_job(struct app *a, const struct ledger_job *job)
{
	char title[200];
	struct buf out = BUF_INIT(APP_OUTPUT_MAX);

	report_job(&out, job, a->wall_ms);
	snprintf(title, sizeof title, "history %s", a->past_filter.key);
	app_output(a, title, &out, true);
	buf_free(&out);
}

/* In the shell's order, with the cursor on the newest. */
static void
show_jobs(struct app *a, const struct ledger_job *v, size_t n)
{
	struct verb_call call = { .verb = noun_command(a->nouns, "history") };
	struct listing *t = &a->ui.list.table;

	if (a->past_filter.word != NULL)
		words_append(&call.args, a->past_filter.word);
	app_list_open(a, &call);
	report_jobs_table(t, v, n);
	a->ui.list.row = n - 1;
	if (n == a->past_filter.limit)
		snprintf(t->note, sizeof t->note, "Only the newest %zu jobs are "
		    "shown. For older ones, use :history -n or --since.", n);
	if (a->past_filter.routine != LEDGER_ALL)
		snprintf(t->summary, sizeof t->summary, "no routine; see --routine");
}

void
app_history_came(struct app *a, const struct ledger_job *v, size_t n,
    const char *error)
{
	const struct ledger_filter *f = &a->past_filter;

	a->ui.msg[0] = '\0';
	if (error != NULL)
		app_say(a, STYLE_WARN, "%s", error);
	else if (n == 0 && (a->past_call.options.n > 0 || f->key != NULL))
		app_say(a, STYLE_WARN, "The journal has no job that matches.");
	else if (n == 0)
		app_say(a, STYLE_WARN, "The journal has no record of anything "
		    "done%s%s", f->word != NULL ? " to " : "",
		    f->word != NULL ? f->word : "");
	else if (f->key != NULL)
		show_job(a, v);
	else
		show_jobs(a, v, n);
	reader_touch(a, true);
}

/* A refusal is shown nowhere else, so routine news must not replace it. */
void
app_job_told(struct app *a, enum note_level level, const char *text)
{
	bool shows_refusal = a->ui.msg[0] != '\0' && !a->ui.msg_is_news &&
	    a->ui.msg_style == STYLE_WARN;

	if (level < NOTE_WARNING && shows_refusal)
		return;
	app_say(a, level == NOTE_ALARM ? STYLE_ALARM :
	    level == NOTE_WARNING ? STYLE_WARN : STYLE_STATUS, "%s", text);
	a->ui.msg_is_news = true;
}
