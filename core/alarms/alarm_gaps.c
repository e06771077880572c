/* The alarms for gaps in the verdict on a VM. Each gap has its own. */
#include <stdio.h>
#include <string.h>

#include "core/alarms/alarm_priv.h"
#include "core/base/mem.h"
#include "core/protect/verdict.h"

const enum alarm_kind alarm_of_gap[GAP_ALARM_OTHER] = {
	[GAP_ALARM_BACKUP] = ALARM_BACKUP,
	[GAP_ALARM_REPLICA] = ALARM_REPLICA,
	[GAP_ALARM_SNAPSHOT] = ALARM_SNAPSHOT,
	[GAP_ALARM_DOWN] = ALARM_VM_DOWN,
	[GAP_ALARM_PROTECTION] = ALARM_PROTECTION,
};

/* One fault may hit several of a VM's stores, so the text names its own. */
static const char *
describe(char out[NOTICE_TEXT], const struct vmgap *x, const struct model *m)
{
	char text[NOTICE_TEXT];

	gap_text(out, &x->gap, m);
	if (x->store == NULL || strstr(out, x->store) != NULL)
		return out;
	memcpy(text, out, sizeof text);
	snprintf(out, NOTICE_TEXT, "in store %.40s: %.*s", x->store,
	    NOTICE_TEXT - 52, text);
	return out;
}

static void
note_gap(struct alarms *a, const struct vmgap *x, const struct model *m)
{
	const struct vm *vm = x->gap.vm;
	char why[NOTICE_TEXT];

	alarms_note(a,
	    &(struct finding){ alarm_of_gap[x->alarm], model_host(m, vm->host),
		vm, describe(why, x, m),
		.item = x->item[0] != '\0' ? x->item : NULL, .gap = x,
		.is_urgent = gap_infos[x->gap.kind].urgency == GAP_ACT_NOW &&
		    !x->is_routine,
		.patience_ms = x->is_routine ? VERDICT_STUCK_MS : 0,
		.unrelated = x->gap.away == NULL && !model_vm_stale(m, vm) });
}

/* A finding stays until its check has run again, and passed. */
static void
keep_unchecked(struct alarms *a, enum alarm_kind kind, const struct vm *vm)
{
	for (size_t k = alarms_position(a, kind, vm->id); k < a->nlive &&
	     a->live[k]->kind == kind && a->live[k]->vm == vm->id;
	     k++) {
		struct alarm *x = a->live[k];

		if (!x->seen && x->of_failover && x->state == ALARM_ACTIVE) {
			x->seen = x->on;
			x->unrelated = false;
		}
	}
}

static void
judge(struct alarms *a, const struct vm *vm, const struct model *m)
{
	struct vmgaps all;

	vmgaps_of(&all, m, vm);
	a->without_failover[vm->cluster] += all.lacks_failover;
	for (size_t i = 0; i < all.n; i++)
		note_gap(a, &all.v[i], m);
	for (enum gap_alarm k = 0; all.is_unchecked && k < GAP_ALARM_OTHER; k++)
		keep_unchecked(a, alarm_of_gap[k], vm);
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
	x_free(a->without_failover);
	a->nclusters = model_conf(m)->nclusters;
	a->without_failover = x_calloc(a->nclusters, sizeof(size_t));
	FOR_EACH_VM (vm, m)
		if (vm->host < model_nhosts(m))
			judge(a, vm, m);
}

size_t
alarms_without_failover(const struct alarms *a, uint32_t cluster)
{
	return cluster < a->nclusters ? a->without_failover[cluster] : 0;
}
