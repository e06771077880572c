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

static void
keep(struct alarms *a, enum alarm_kind kind)
{
	for (size_t k = alarms_position(a, kind, 0);
	     k < a->nlive && a->live[k]->kind == kind; k++)
		a->live[k]->seen = a->live[k]->on;
}

/* Gaps are judged less often as there are more VMs: at each look for 250, and
 * every 10 s for 10,000. */
void
alarms_judge_gaps(struct alarms *a, const struct model *m)
{
	if (!mono_reached(a->gaps_due, a->now)) {
		for (enum gap_alarm k = 0; k < GAP_ALARM_OTHER; k++)
			keep(a, alarm_of_gap[k]);
		return;
	}
	a->gaps_due = mono_add_ms(a->now, (int64_t)model_nvms(m));
	FOR_EACH_VM (vm, m)
		for (enum gap_alarm k = 0;
		     k < GAP_ALARM_OTHER && vm->host < model_nhosts(m); k++)
			judge(a, k, vm, m);
}
