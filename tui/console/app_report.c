/* Shows what a shell command prints. console_report.c runs it. */
#include "tui/console/app_report.h"

#include <stdio.h>
#include <string.h>

#include "core/base/answer.h"
#include "core/base/mem.h"
#include "tui/console/app_action.h"
#include "tui/console/app_cmd.h"
#include "tui/console/command_words.h"

void
app_report(struct app *a, const struct verb *v, const char *args)
{
	struct err err = { 0 };
	struct verb_call call;
	int rc;

	if ((a->ui.time.mode != TIME_NOW && !app_can_act(a)) ||
	    !command_read(a, &call, v, args))
		return;
	rc = verb_call_operands(&call, &err);
	verb_call_free(&call);
	if (rc != 0) {
		command_say(a, &err);
		return;
	}
	if (v->spawn == SPAWN_TERMINAL && a->demo) {
		app_say(a, STYLE_WARN,
		    "%s needs real hosts; these are simulated.", v->name);
		return;
	}
	snprintf(a->report, sizeof a->report, "%s%s%s", v->name,
	    args[0] != '\0' ? " " : "", args);
	a->report_wraps = v->wraps;
	a->fx.report = v;
}

void
app_report_started(struct app *a)
{
	struct buf text = BUF_INIT(APP_OUTPUT_MAX);

	buf_puts(&text, "Running ...");
	app_output(a, a->report, &text, true);
	buf_free(&text);
}

/* Column titles have no small letters. */
static bool
is_table(const char *text)
{
	return text[strcspn(text, "abcdefghijklmnopqrstuvwxyz\n")] == '\n';
}

void
app_report_came(struct app *a, const char *text, size_t n)
{
	struct buf clean = BUF_INIT(APP_OUTPUT_MAX);

	if (a->ui.output_title == NULL ||
	    strcmp(a->ui.output_title, a->report) != 0)
		return;
	answer_clean(&clean, text, n);
	x_replace(&a->ui.output, clean.len > 0 ? clean.p : "No output.");
	a->ui.output_wraps = !is_table(a->ui.output) || a->report_wraps;
	buf_free(&clean);
	reader_touch(a, true);
}
