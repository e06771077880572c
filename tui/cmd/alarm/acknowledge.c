/* acknowledge: records that an operator knows of incidents and alarms. */
#include <stdio.h>

#include "core/alarms/alarm.h"
#include "tui/cli/verb.h"
#include "tui/console/app_alarms.h"
#include "tui/session/work.h"

static int
run_in(struct session *s, const struct verb_call *call)
{
	struct buf out = BUF_INIT(BUF_UNLIMITED);
	char name[ALARM_RECORD];
	struct alarms *a = verb_alarms_now(s);
	struct err err = { 0 };
	struct work *w = NULL;
	struct alarm_record r;

	snprintf(name, sizeof name, "%s%s%s",
	    call->args.n > 0 ? call->args.v[0] : "",
	    call->args.n > 1 ? " " : "",
	    call->args.n > 1 ? call->args.v[1] : "");
	if (wiring_is_with_guard(&s->conf, &err) != 0 ||
	    (w = work_open(s, s->reads_journal, NULL, &err)) == NULL)
		goto out;
	if (alarms_ack_named(a, name, work_operator(w), &out, &err) != 0)
		goto out;
	while (alarms_take_record(a, &r))
		work_keep_alarm(w, &r);
	if (work_await_noted(w, &err) == 0)
		fputs(out.p, stdout);
out:
	work_close(w);
	alarms_free(a);
	buf_free(&out);
	return err.kind != ERR_NONE ? verb_fail(&err) : 0;
}

static int
run(const struct verb_ctx *ctx, const struct verb_call *call)
{
	return session_verb(ctx, call, run_in);
}

const struct verb verb_acknowledge = {
	.name = "acknowledge",
	.also = ALSO("incident acknowledge"),
	.title = "Acknowledge incidents",
	.operands = { { "NAME", .type = IS_OPTIONAL },
	    { "VM", .type = IS_VM | IS_OPTIONAL } },
	.help = "acknowledge incidents, so that they are no longer shown",
	.details = "NAME limits it to the incidents of one host, VM or "
		   "cluster. If NAME is a kind of alarm, such as "
		   "job-unfinished, those alarms send no more reminders. "
		   "VM limits that to one VM, and is needed to keep its "
		   "half-changed disks. Acknowledging a surge or a "
		   "difference lets pruning delete the backups from before it. "
		   "Of several surges of a VM, it takes only the oldest.",
	.callings = "ack, dismiss, clear alarms, acknowledge alarms",
	.examples = "acknowledge\n"
		    "acknowledge job-unfinished\n"
		    "acknowledge surge db1\n"
		    "acknowledge difference db1",
	.run = run,
	.subjects = FOR_CLUSTER,
	.rare = true,
	.open = app_acknowledge,
};
