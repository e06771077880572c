/* The alarms for gaps in the verdict on a VM. */
#include "core/alarms/alarm_priv.h"
#include "core/protect/verdict.h"

const enum alarm_kind alarm_of_gap[GAP_ALARM_OTHER] = {
	[GAP_ALARM_BACKUP] = ALARM_BACKUP,
	[GAP_ALARM_REPLICA] = ALARM_REPLICA,
	[GAP_ALARM_SNAPSHOT] = ALARM_SNAPSHOT,
	[GAP_ALARM_DOWN] = ALARM_VM_DOWN,
	[GAP_ALARM_PROTECTION] = ALARM_PROTECTION,
};

static void
judge(struct alarms *a, enum gap_alarm alarm, const struct vm *vm,
    const struct model *m)
{
	char why[NOTICE_TEXT];
	struct gap g;
	bool is_problem = verdict_alarm(&g, alarm, m, vm);

	if (!is_problem &&
	    (alarm != GAP_ALARM_PROTECTION || !verdict_is_under_way(&g, m, vm)))
		return;
	alarms_note(a,
	    &(struct finding){ alarm_of_gap[alarm], TRUTH_YES,
		alarm == GAP_ALARM_DOWN ? NOTE_ALARM : NOTE_WARNING,
		model_host(m, vm->host), vm, gap_text(why, &g, m),
		.since = a->now, .value = -1, .limit = -1,
		.patience_ms = is_problem ? 0 : VERDICT_STUCK_MS,
		.unrelated = g.away == NULL && !model_vm_stale(m, vm) });
}

/* The costly ones must last for minutes anyway. So they are judged less often
 * as there are more VMs: every 10 s for 10,000. */
void
alarms_judge_gaps(struct alarms *a, const struct model *m)
{
	bool all = mono_reached(a->gaps_due, a->now);
	enum gap_alarm end = all ? GAP_ALARM_OTHER : GAP_ALARM_DOWN;

	FOR_EACH_VM (vm, m)
		for (enum gap_alarm k = 0;
		     k < end && vm->host < model_nhosts(m); k++)
			judge(a, k, vm, m);
	if (all)
		a->gaps_due = mono_add_ms(a->now, (int64_t)model_nvms(m));
	for (size_t k = 0; !all && k < a->nlive; k++)
		if (a->live[k]->kind == ALARM_VM_DOWN ||
		    a->live[k]->kind == ALARM_PROTECTION)
			a->live[k]->seen = a->live[k]->on;
}
