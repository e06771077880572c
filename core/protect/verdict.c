/* The verdict on a VM: whether it runs as it should, and which gaps are alarms.
 */
#include "core/protect/verdict.h"

#include "core/base/window.h"
#include "core/model/bootentry.h"
#include "core/model/crash.h"
#include "core/model/lost.h"
#include "core/model/pausestate.h"
#include "core/model/slowboot.h"
#include "core/model/vmrule.h"
#include "core/model/wanted.h"
#include "core/protect/hostfault.h"
#include "core/protect/poolfault.h"
#include "core/protect/replicaduty.h"
#include "core/protect/snapshottie.h"
#include "core/protect/verdict_priv.h"

/* Whether a job has stopped the VM to start it again, and a host is
 * unreachable. That start waits for the host, or for a proof. */
static bool
is_held_up(const struct model *m, const struct vm *vm)
{
	if (vm->state != VM_DORMANT ||
	    notice_find(m, NOTICE_STOPPED, vm->cluster, vm->name) == NULL ||
	    wanted_is_stopped_as(m, vm, NOTICE_BY_OPERATOR) ||
	    wanted_is_stopped_as(m, vm, NOTICE_PREEMPTED))
		return false;
	FOR_EACH_HOST (h, m)
		if (h->cluster == vm->cluster && host_troubled(h) &&
		    !notice_host_is_down(m, h))
			return true;
	return false;
}

bool
verdict_should_run(const struct model *m, const struct vm *vm)
{
	if (vmrule_is_disposable(model_conf(m), vm))
		return vm_runs(vm) && !model_vm_stale(m, vm);
	if (vm_runs(vm) || wanted_is_missing(m, vm) || is_held_up(m, vm) ||
	    bootentry_has_failed(m, vm) || crash_lingers(m, vm))
		return true;
	return notice_find(m, NOTICE_STOPPED, vm->cluster, vm->name) == NULL &&
	    (vm->cut_off ||
		(vm->conf != NULL && vm->conf->autostart == TRI_YES));
}

/* Without guard, only a VM's entry for xendomains may show that it was meant to
 * start with its host. */
static bool
starts_at_boot(const struct model *m, const struct vm *vm)
{
	return vm->defined &&
	    hostsetup_get(model_setup(m, vm->def_host), "boot", vm->name) !=
	    NULL;
}

uint32_t
verdict_failed_pool(const struct model *m, const struct vm *vm)
{
	return verdict_should_run(m, vm) || starts_at_boot(m, vm) ?
	    poolfault_host(m, vm) :
	    MODEL_NONE;
}

void
verdict_run(struct gap *g, const struct model *m, const struct vm *vm)
{
	uint32_t host;

	gap_init(g, vm);
	if (vm->ncopies > 0 && model_vm_stale(m, vm))
		gap_open(g, GAP_STRANDED, vm->host, NULL, m);
	else if (lost_is(m, vm))
		gap_open(g, GAP_LOST, vm->host, NULL, m);
	else if ((host = verdict_failed_pool(m, vm)) != MODEL_NONE)
		gap_open(g, GAP_POOL_FAILED, host, NULL, m);
	else if (vm_has_crashed(vm))
		gap_open(g, GAP_CRASHED, vm->host, NULL, m);
	else if (!vm_runs(vm) && verdict_should_run(m, vm) &&
	    !crash_is_passing(m, vm))
		gap_open(g, GAP_DOWN, vm->host, NULL, m);
	else if (hostfault_hits(m, vm, HOSTFAULT_UPLINK))
		gap_open(g, GAP_NO_UPLINK, vm->host, NULL, m);
	if (g->kind == GAP_NO_UPLINK)
		g->remedy = hostfault_remedy(m, model_host(m, vm->host), vm,
		    HOSTFAULT_UPLINK);
	else if (g->kind != GAP_NONE)
		g->remedy = remedy_for_down(m, vm);
}

void
verdict_of(struct vm_verdict *v, const struct model *m, const struct vm *vm)
{
	v->should_run = verdict_should_run(m, vm);
	verdict_run(&v->run, m, vm);
	verdict_backup(&v->backup, m, vm);
	verdict_failover(&v->failover, &v->refuge, m, vm);
}

const struct gap *
verdict_worst(const struct vm_verdict *v)
{
	if (v->failover.level == GAP_IS_PROBLEM ||
	    v->failover.level > v->backup.level)
		return &v->failover;
	return &v->backup;
}

/* --- Alarms --- */

static void
judge_snapshot(struct gap *g, const struct model *m)
{
	const char *volume =
	    notice_is_followed(m) ? snapshottie_volume(m, g->vm) : NULL;

	if (volume != NULL &&
	    snapshottie_age_ms(m, g->vm, volume) >= WINDOW_DAY_MS &&
	    gap_open(g, GAP_OLD_SNAPSHOT, MODEL_NONE, NULL, m))
		g->remedy.item = volume;
}

static bool
waits_for_a_boot(const struct model *m, const struct vm *vm)
{
	FOR_EACH_HOST (h, m)
		if (slowboot_is_awaited(m, h) && slowboot_had_vm(m, h, vm))
			return true;
	return false;
}

/* Guard has its own alarm for a VM that it leaves down, and the alarm of a host
 * that may be booting names the VMs that wait for it. */
static bool
is_down_unreported(struct gap *g, const struct model *m, const struct vm *vm)
{
	if (!notice_is_followed(m) ||
	    (vm->conf != NULL && vm->conf->watch == TRI_NO))
		return false;
	verdict_run(g, m, vm);
	if (g->kind == GAP_NONE && pausestate_is_abandoned(m, vm) &&
	    gap_open(g, GAP_DOWN, vm->host, NULL, m))
		g->remedy = (struct remedy){ REMEDY_UNPAUSE, .vm = vm };
	return gap_infos[g->kind].alarm == GAP_ALARM_DOWN &&
	    notice_find(m, NOTICE_LEFT_DOWN, vm->cluster, vm->name) == NULL &&
	    (g->kind != GAP_DOWN || !waits_for_a_boot(m, vm));
}

bool
verdict_calls_for_alarm(const struct gap *g)
{
	return g->level == GAP_IS_PROBLEM ||
	    (g->away != NULL && host_kept_empty(g->away));
}

bool
verdict_alarm(struct gap *g, enum gap_alarm alarm, const struct model *m,
    const struct vm *vm)
{
	gap_init(g, vm);
	switch (alarm) {
	case GAP_ALARM_BACKUP: verdict_backup_jobs(g, m); break;
	case GAP_ALARM_REPLICA: replicaduty_judge(g, m, MODEL_NONE); break;
	case GAP_ALARM_SNAPSHOT: judge_snapshot(g, m); break;
	case GAP_ALARM_DOWN: return is_down_unreported(g, m, vm);
	case GAP_ALARM_PROTECTION:
	case GAP_ALARM_OTHER: break;
	}
	return verdict_calls_for_alarm(g);
}
