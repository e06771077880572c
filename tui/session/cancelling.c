/* Puts a request to cancel a job into words, and obeys it. */
#include "tui/session/cancelling.h"

#include <stdio.h>
#include <string.h>

#include "core/base/buf.h"
#include "tui/term/text.h"

/* Returns out: "14:05". A postponement is shorter than a day. */
static const char *
postponed_until(char out[TEXT_MAX], const struct job *job, int64_t from_ms)
{
	text_clock(out, from_ms + cancel_postponement_ms(job));
	out[strlen("14:05")] = '\0';
	return out;
}

void
cancelling_effects(char out[CANCELLING_TEXT], const struct job *job,
    const struct model *m)
{
	struct buf all = BUF_INIT(BUF_UNLIMITED);
	char off[256], until[TEXT_MAX];
	size_t n = job_left_off(off, sizeof off, job, m);

	if (cancel_holds_ha(job, m))
		buf_printf(&all, " HA goes on hold until you run ha resume.");
	if (cancel_needs_word(job))
		buf_printf(&all, " The remaining VMs stay down.");
	if (cancel_follows_harm(job))
		buf_printf(&all, " What it has destroyed does not come back.");
	if (cancel_postponement_ms(job) > 0)
		buf_printf(&all, " Guard postpones it until %s.",
		    postponed_until(until, job, model_wall_ms(m)));
	if (n > 0) /* names last: a small screen cuts off the end */
		buf_printf(&all, " Then off until you start %s: %s.",
		    n == 1 ? "it" : "them", off);
	snprintf(out, CANCELLING_TEXT, "%s", all.len > 0 ? all.p + 1 : "");
	buf_free(&all);
}

bool
cancelling_obey(char out[CANCELLING_TEXT], struct jobs *jobs,
    const struct job *job, const struct model *m, const struct notice_sink *to)
{
	const struct notice *request;
	char until[TEXT_MAX];

	if (job_over(job) || (request = cancel_find(job, m)) == NULL)
		return false;
	if (job->cancelling) {
		cancel_answer(job, m, to);
		return false;
	}
	jobs_cancel_for(jobs, job->id, request->text);
	if (cancel_postponement_ms(job) > 0)
		snprintf(out, CANCELLING_TEXT,
		    "%.100s is cancelling \"%.300s\"; guard postpones it until "
		    "%s",
		    request->text, job->title,
		    postponed_until(until, job, cancel_requested_ms(request)));
	else
		snprintf(out, CANCELLING_TEXT,
		    "%.100s is cancelling \"%.300s\"", request->text,
		    job->title);
	return true;
}
