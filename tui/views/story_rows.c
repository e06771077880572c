/* The words for each row of a plan's job. A row has a meter only while its step
 * reports progress. Otherwise it names the step, and how long it has run. */
#include "tui/views/story_rows.h"

#include <stdio.h>

#include "core/base/str.h"
#include "core/base/units.h"
#include "core/commands/preview.h"
#include "tui/term/text.h"

enum { NOTE_MAX = PREVIEW_WORDS + 100 };

static const enum tick_state ticks[STEP_STATES] = {
	[STEP_WAITING] = TICK_WAITING,
	[STEP_RUNNING] = TICK_RUNNING,
	[STEP_DONE] = TICK_DONE,
	[STEP_FAILED] = TICK_FAILED,
	[STEP_UNKNOWN] = TICK_UNKNOWN,
	[STEP_SKIPPED] = TICK_SKIPPED,
};

/* A failed or unknown step gets the bare verb, which claims no result. */
static const struct verb_forms {
	const char *bare, *future, *present, *past;
} verbs[REQ_OPS] = {
	[REQ_START] = { "start on", "will start on", "starts on",
	    "started on" },
	[REQ_MIGRATE] = { "migrate to", "will migrate to", "migrates to",
	    "migrated to" },
	[REQ_SHUTDOWN] = { "stop on", "will stop on", "stops on",
	    "stopped on" },
};

struct tick
story_rows_fenced(const char *host, bool confirmed)
{
	return (struct tick){ TICK_DONE, host, "is off",
		.note = confirmed ? "confirmed by an operator" :
				    "verified by its fence device" };
}

static void
describe(char out[PREVIEW_WORDS], const struct job_row *row, bool restarted,
    const struct conf *conf)
{
	const struct request *r = &row->aim->plan.req;
	const struct verb_forms *forms = &verbs[r->op];
	uint32_t host = r->op == REQ_MIGRATE ? r->to : r->host;
	const char *verb = forms->bare;

	if (verb == NULL || host >= conf->nhosts) {
		preview_words(out, &row->aim->plan, conf);
		return;
	}
	if (row->state == STEP_WAITING)
		verb = forms->future;
	else if (row->state == STEP_RUNNING)
		verb = forms->present;
	else if (row->state == STEP_DONE)
		verb = restarted ? "restarted on" : forms->past;
	snprintf(out, PREVIEW_WORDS, "%s %s", verb, conf->hosts[host].name);
}

/* Returns the progress for its meter, or 0. */
static int
note_running(char out[NOTE_MAX], const struct job_step *s, bool is_aim,
    const struct frame *f)
{
	char step[PREVIEW_WORDS] = "", time[TEXT_MAX];
	char rate[UNITS_TEXT];
	int pm = s->state == STEP_RUNNING ? s->progress_pm : 0;

	if (s->plan.req.op == REQ_READY)
		snprintf(step, sizeof step, "not ready yet");
	else if (!is_aim)
		preview_words(step, &s->plan, model_conf(f->model));
	else if (pm >= 1000)
		snprintf(step, sizeof step, "copies the last changes");
	else if (s->round > 1)
		snprintf(step, sizeof step, "round %d", s->round);
	else if (s->kb_s > 0)
		snprintf(step, sizeof step, "%s/s",
		    units_memory(rate, s->kb_s));
	if (pm > 0 && pm < 1000) {
		snprintf(out, NOTE_MAX, "%2d %%  %s", pm / 10, step);
		return pm;
	}
	text_uptime(time,
	    s->began_ms > 0 ? (f->wall_ms - s->began_ms) / 1000 : 0);
	snprintf(out, NOTE_MAX, "%s  %s", time, step);
	return 0;
}

static void
add_row(struct checklist *l, const struct job_row *row,
    const struct incident_vm *hit, const struct frame *f)
{
	char text[PREVIEW_WORDS], note[NOTE_MAX] = "", time[TEXT_MAX];
	struct tick t = { ticks[row->state], row->name, text, .note = note };
	bool restarted = hit != NULL && hit->fate == FATE_RUNNING;

	describe(text, row, restarted, model_conf(f->model));
	if (row->state == STEP_DONE && restarted) {
		incident_vm_loss(note, hit, f->model);
		t.warns = hit->loss != LOSS_NONE;
	} else if (row->state == STEP_DONE) {
		text_when(time, row->ended_ms, f->wall_ms);
		snprintf(note, sizeof note, "at %s", time);
	} else if (step_over(row->at)) {
		t.note = row->at->outcome;
		t.warns = row->state != STEP_SKIPPED;
	} else if (row->state == STEP_UNKNOWN) {
		t.note = "its host is unreachable";
		t.warns = true;
	} else if (row->at->awaits != NULL) {
		t.note = row->at->awaits;
	} else if (row->state == STEP_RUNNING) {
		t.progress_pm =
		    note_running(note, row->at, row->at == row->aim, f);
	}
	checklist_add(l, t);
}

void
story_rows_list(struct checklist *l, const struct job_rows *rows,
    const struct incident *incident, const struct frame *f)
{
	for (size_t i = 0; i < rows->n; i++) {
		const struct job_row *row = &rows->v[i];
		const struct request *r = &row->aim->plan.req;
		bool confirmed = row->is_host && str_same(r->arg, "confirm");

		if (row->state == STEP_DONE &&
		    (confirmed || request_proves_off(r)))
			checklist_add(l,
			    story_rows_fenced(row->name, confirmed));
		else if (incident != NULL && r->op == REQ_START)
			add_row(l, row, incident_vm(incident, row->name), f);
		else
			add_row(l, row, NULL, f);
	}
}
