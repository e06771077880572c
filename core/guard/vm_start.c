/* Decides which VMs guard starts, and raises its alarms about those that stay
 * down. wanted_state.c keeps the records that this decides from. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "core/actions/action.h"
#include "core/actions/cutmove.h"
#include "core/actions/repair.h"
#include "core/base/bisect.h"
#include "core/base/mem.h"
#include "core/guard/guard_priv.h"
#include "core/guard/lone_boot.h"
#include "core/model/crash.h"
#include "core/model/current.h"
#include "core/model/devreach.h"
#include "core/model/hostoff.h"
#include "core/model/lost.h"
#include "core/model/slowboot.h"
#include "core/model/vmrule.h"
#include "core/model/wanted.h"
#include "core/protect/poolfault.h"
#include "core/protect/remedy.h"

enum { PATIENCE_MS = 60000 }; /* an ordinary restart is no alarm */

/* By name, as a VM without a UUID is a new one to the model at each start. */
struct guard_vm *
guard_vm_of(struct guard *g, const char *name)
{
	size_t at;

	BISECT(at, g->nvms, strcmp(g->vms[at].name, name) < 0);
	if (at < g->nvms && strcmp(g->vms[at].name, name) == 0)
		return &g->vms[at];
	g->vms = x_grow(g->vms, g->nvms, &g->vms_cap, sizeof *g->vms);
	memmove(&g->vms[at + 1], &g->vms[at],
	    (g->nvms++ - at) * sizeof *g->vms);
	g->vms[at] = (struct guard_vm){ .name = x_strdup(name) };
	return &g->vms[at];
}

bool
guard_has_rule(const struct vm *vm, enum tristate autostart)
{
	return vm->conf != NULL && vm->conf->autostart == autostart;
}

bool
guard_has_job(const struct guard *g, const struct vm *vm)
{
	size_t step;

	return jobs_of_vm(g->io.jobs, g->cluster, &vm->uuid, vm->name, &step) !=
	    NULL;
}

bool
guard_awaits_hosts(const struct guard *g)
{
	for (uint32_t i = g->first; i < g->end; i++)
		if (model_host(g->m, i)->health == HOST_WAITING)
			return true;
	return false;
}

/* --- What is due --- */

/* For a VM that does not run. */
enum verdict {
	NOT_WANTED,
	DUE,         /* guard starts it */
	UNEXPLAINED, /* it may have been stopped on purpose */
	/* It should run, but only an operator starts it. */
	LEFT_CRASHED,
	LEFT_PAUSED,
	LEFT_LINGERING,
	LEFT_BY_JOB,
	LEFT_BY_MIGRATION,
	LEFT_BY_AUTOSTART,
	LEFT_BY_ON_HOST_DOWN,
	LEFT_BY_LIMIT,
};

static bool
has_ended(const struct guard *g, const struct host *h)
{
	return g->conf->on_host_down == ON_AUTO && !host_kept_empty(h) &&
	    h->health != HOST_LIVE && g->proofs[h->id] != PROOF_MISSING;
}

static bool
is_stopped(const struct guard *g, const struct vm *vm)
{
	const struct notice *n =
	    notice_find(g->m, NOTICE_STOPPED, g->cluster, vm->name);

	for (uint32_t i = g->first; n != NULL && i < g->end; i++) {
		const struct host *h = model_host(g->m, i);

		if (h->seen && strcmp(wanted_boot_id(h), n->text) == 0)
			return !has_ended(g, h);
	}
	return n != NULL && strcmp(n->text, NOTICE_BY_OPERATOR) == 0;
}

static long
starts_of(const struct guard *g, const char *name)
{
	const struct notice *n =
	    notice_find(g->m, NOTICE_RESTARTS, g->cluster, name);

	return n != NULL ? strtol(n->text, NULL, 10) : 0;
}

void
guard_count_start(struct guard *g, const char *name)
{
	const struct notice *was =
	    notice_find(g->m, NOTICE_RESTARTS, g->cluster, name);
	char count[24];
	struct notice n;

	snprintf(count, sizeof count, "%ld", starts_of(g, name) + 1);
	n = notice_now(g->m, NOTICE_RESTARTS, g->cluster, name, count);
	if (was != NULL)
		n.until_ms = was->until_ms;
	g->io.notice(g->io.arg, &n);
}

static enum verdict
judge_by_limit(const struct guard *g, const struct vm *vm)
{
	long starts = starts_of(g, vm->name);

	return starts > 0 && starts >= g->conf->restart_limit ? LEFT_BY_LIMIT :
								DUE;
}

static enum verdict
judge(const struct guard *g, const struct vm *vm)
{
	struct wanted w;
	bool recorded = wanted_find(&w, g->m, vm);

	if (is_stopped(g, vm) || vmrule_is_disposable(model_conf(g->m), vm))
		return NOT_WANTED;
	if (wanted_is_stopped_as(g->m, vm, NOTICE_INTERRUPTED))
		return LEFT_BY_JOB;
	if (recorded && w.state == WANTED_RUNNING)
		return UNEXPLAINED;
	if (guard_has_rule(vm, TRI_YES) ||
	    (recorded && w.state == WANTED_HALTED))
		return judge_by_limit(g, vm);
	if (!recorded && !wanted_is_stopped_as(g->m, vm, NOTICE_PREEMPTED))
		return NOT_WANTED;
	if (recorded && w.state == WANTED_CRASHED)
		return LEFT_CRASHED;
	if (guard_has_rule(vm, TRI_NO))
		return LEFT_BY_AUTOSTART;
	if (g->conf->on_host_down != ON_AUTO)
		return LEFT_BY_ON_HOST_DOWN;
	return judge_by_limit(g, vm);
}

bool
guard_wants(const struct guard *g, const struct vm *vm)
{
	return vm->state == VM_DORMANT && vm->defined && judge(g, vm) == DUE &&
	    !guard_has_job(g, vm) && !guard_alone_can_settle(g, vm);
}

/* --- Alarms --- */

bool
guard_is_overdue(const struct guard *g, struct guard_vm *s)
{
	if (s->down.ns == 0)
		s->down = g->now;
	return mono_diff_ms(g->now, s->down) >= PATIENCE_MS ||
	    notice_find(g->m, NOTICE_LEFT_DOWN, g->cluster, s->name) != NULL;
}

/* Whether a migration has left it without a running domain. */
static bool
is_half_moved(const struct guard *g, const struct vm *vm)
{
	char text[NOTICE_TEXT];
	struct cutmove cut;

	if (cutmove_of(&cut, g->m, vm) && cut.cure != CUTMOVE_KEEP &&
	    (cut.lost == MODEL_NONE ||
		hostoff_is(g->m, model_host(g->m, cut.lost))))
		return true;
	if (vm->state != VM_MIGRATING)
		return false;
	for (size_t i = 0; i < vm->ncopies; i++)
		if ((vm->copies[i].flags & (DOM_PAUSED | DOM_SHUTDOWN)) == 0)
			return false;
	return wanted_find(&(struct wanted){ 0 }, g->m, vm) &&
	    repair_needed(text, sizeof text, vm, g->m);
}

/* The remedy as a clause. One that is too long would lose its end. */
static void
advise(char out[NOTICE_TEXT], const struct guard *g, const struct vm *vm)
{
	struct remedy r = remedy_for_down(g->m, vm);
	char text[REMEDY_TEXT];

	if (is_half_moved(g, vm) && !model_vm_stale(g->m, vm))
		r = (struct remedy){ REMEDY_REPAIR, .vm = vm };
	else if (vm->state == VM_PAUSED && r.id == REMEDY_KILL)
		r.id = REMEDY_UNPAUSE;
	remedy_clause(text, &r, g->m);
	guard_say(out, "%s",
	    text[0] != '\0' && strlen(text) < NOTICE_TEXT * 2 / 5 ?
		text :
		"see xendeck status");
}

static void
say_down(char out[NOTICE_TEXT], const struct guard *g, const struct vm *vm,
    const char *why)
{
	char way[NOTICE_TEXT] = "";

	advise(way, g, vm);
	guard_say(out, "%s is down: %.200s; %s", vm->name, why, way);
}

/* Of a VM that guard would start. */
static void
explain_wait(char out[NOTICE_TEXT], const struct guard *g, const struct vm *vm,
    const struct guard_vm *s)
{
	char way[NOTICE_TEXT] = "";

	if (guard_is_halted(g))
		guard_say(out,
		    "%s is down: the cluster was stopped; run xendeck cluster "
		    "start",
		    vm->name);
	else if (notice_find(g->m, NOTICE_HOLD, g->cluster, "") != NULL)
		guard_say(out,
		    "%s is down: HA is on hold; run xendeck ha resume",
		    vm->name);
	else if (g->blocked[0] != '\0')
		say_down(out, g, vm, g->blocked);
	else if (guard_alone_can_settle(g, vm))
		guard_say(out,
		    "%s is down: guard has not marked its disks as current "
		    "yet; see xendeck history",
		    vm->name);
	if (s->failure == NULL) {
		say_down(out, g, vm, "guard has not started it yet");
	} else if (s->refusal != NULL) {
		guard_say(out, "cannot start %s: %s", vm->name, s->refusal);
	} else {
		advise(way, g, vm);
		guard_say(out, "cannot start %s: %.200s; %s", vm->name,
		    s->failure, way);
	}
}

static void
explain_unknown(char out[NOTICE_TEXT], const struct guard *g,
    const struct vm *vm, bool overdue)
{
	const struct notice *n =
	    notice_find(g->m, NOTICE_UNEXPLAINED, g->cluster, vm->name);

	if (n != NULL) {
		char way[NOTICE_TEXT] = "";

		advise(way, g, vm);
		guard_say(out,
		    "%s is down, and it is unknown whether it crashed: %.150s; "
		    "%s, or stop it to keep it off",
		    vm->name, n->text, way);
	} else if (overdue) {
		say_down(out, g, vm, "its host may be shutting down");
	}
}

static void
explain_crash(char out[NOTICE_TEXT], const struct guard *g, const struct vm *vm)
{
	struct crash c;

	say_down(out, g, vm,
	    crash_of(&c, g->m, vm) && c.in_reboot ? "its reboot failed" :
						    "it crashed");
}

/* The next listing may show a missing pool, which changes the advice for a VM
 * with a replica. */
static bool
has_clear_failure(const struct guard *g, const struct vm *vm,
    const struct guard_vm *s)
{
	return s->failure != NULL && vm->ncopies == 0 &&
	    (s->refusal != NULL || lost_replica(g->m, vm) == NULL ||
		poolfault_host(g->m, vm) != MODEL_NONE);
}

/* Leaves out empty for as long as it is no alarm. */
static void
explain(char out[NOTICE_TEXT], struct guard *g, const struct vm *vm,
    enum verdict verdict)
{
	struct guard_vm *s = guard_vm_of(g, vm->name);
	bool overdue = guard_is_overdue(g, s);
	char way[NOTICE_TEXT] = "";

	switch (verdict) {
	case NOT_WANTED: break;
	case DUE:
		if (overdue || has_clear_failure(g, vm, s))
			explain_wait(out, g, vm, s);
		break;
	case UNEXPLAINED: explain_unknown(out, g, vm, overdue); break;
	case LEFT_CRASHED: explain_crash(out, g, vm); break;
	case LEFT_PAUSED:
		advise(way, g, vm);
		if (overdue)
			guard_say(out,
			    "%s is paused, and guard has not seen it run; %s",
			    vm->name, way);
		break;
	case LEFT_LINGERING:
		say_down(out, g, vm,
		    vm_main(vm)->reason == REASON_SUSPEND ?
			"it stays suspended" :
			"it has shut down, and xl has not removed its domain");
		break;
	case LEFT_BY_JOB:
		say_down(out, g, vm, "a job stopped it, and then ended early");
		break;
	case LEFT_BY_MIGRATION:
		if (overdue)
			say_down(out, g, vm, "its migration has broken off");
		break;
	case LEFT_BY_AUTOSTART:
		if (overdue)
			say_down(out, g, vm, "it has autostart = \"no\"");
		break;
	case LEFT_BY_ON_HOST_DOWN:
		if (overdue)
			say_down(out, g, vm, "on_host_down is not \"auto\"");
		break;
	case LEFT_BY_LIMIT:
		advise(way, g, vm);
		guard_say(out,
		    "%s stays down after %ld starts in an hour "
		    "(restart_limit); %s",
		    vm->name, starts_of(g, vm->name), way);
		break;
	}
}

static bool
should_clear(const struct guard *g, const struct vm *vm)
{
	enum { DUMP_MS = 30000 }; /* xl may be handling the crash itself */

	return vm->state == VM_CRASHED && guard_has_rule(vm, TRI_YES) &&
	    mono_diff_ms(g->now, vm->since) >= DUMP_MS && !guard_has_job(g, vm);
}

/* A start whose job was lost looks like a pause, so an operator decides. */
static bool
is_half_started(const struct guard *g, const struct vm *vm)
{
	return vm->state == VM_PAUSED && !model_vm_stale(g->m, vm) &&
	    !vm_main(vm)->ran && guard_has_rule(vm, TRI_YES) &&
	    !is_stopped(g, vm) &&
	    !wanted_find(&(struct wanted){ 0 }, g->m, vm) &&
	    !guard_has_job(g, vm);
}

/* The operator has agreed to that. */
static bool
waits_for_maintenance(const struct guard *g, const struct vm *vm)
{
	for (size_t i = 0; i < model_naway(g->m); i++) {
		const struct away *a = model_away(g->m, i);

		if (a->cluster == g->cluster && a->now == MODEL_NONE &&
		    strcmp(a->name, vm->name) == 0 &&
		    host_kept_empty(model_host(g->m, a->host)))
			return true;
	}
	return false;
}

/* Whether its host may still be booting. That host's alarm then names it. */
static bool
waits_for_boot(const struct guard *g, const struct vm *vm)
{
	if (notice_find(g->m, NOTICE_LEFT_DOWN, g->cluster, vm->name) != NULL)
		return false;
	for (uint32_t i = g->first; i < g->end; i++)
		if (g->hosts[i].awaited &&
		    slowboot_had_vm(g->m, model_host(g->m, i), vm))
			return true;
	return false;
}

/* Whether a VM on an unreachable host runs is unknown, which is an alarm about
 * the host. */
static enum verdict
judge_for_alarm(const struct guard *g, const struct vm *vm)
{
	if (vm->ncopies == 0)
		return waits_for_maintenance(g, vm) || waits_for_boot(g, vm) ||
			g->halting ?
		    NOT_WANTED :
		    judge(g, vm);
	if (is_half_moved(g, vm))
		return LEFT_BY_MIGRATION;
	if (is_half_started(g, vm))
		return LEFT_PAUSED;
	if (crash_lingers(g->m, vm) && !guard_has_job(g, vm) && !g->halting)
		return LEFT_LINGERING;
	if (should_clear(g, vm))
		return judge_by_limit(g, vm);
	if (!notice_is_down(g->m, model_host(g->m, vm->host)) ||
	    wanted_is_stopped_as(g->m, vm, NOTICE_BY_OPERATOR) || g->halting)
		return NOT_WANTED;
	return g->conf->on_host_down == ON_AUTO ? DUE : LEFT_BY_ON_HOST_DOWN;
}

static void
report(struct guard *g, const struct vm *vm)
{
	enum verdict verdict = judge_for_alarm(g, vm);
	char why[NOTICE_TEXT] = "";

	if (verdict == NOT_WANTED)
		return;
	explain(why, g, vm, verdict);
	if (why[0] != '\0' && lost_is(g->m, vm) &&
	    lost_has_way_back(g->m, vm) &&
	    (lost_replica(g->m, vm) == NULL ||
		(guard_vm_of(g, vm->name)->refusal != NULL &&
		    lost_has_newer_backup(g->m, vm))))
		snprintf(why, sizeof why, "%.64s is down. %.320s", vm->name,
		    lost_ways((char[LOST_TEXT]){ 0 }, g->m, vm));
	guard_report_down(g, vm->name, why);
}

void
guard_report_down(struct guard *g, const char *name, const char *why)
{
	struct guard_vm *s = guard_vm_of(g, name);
	const struct notice *was =
	    notice_find(g->m, NOTICE_LEFT_DOWN, g->cluster, name);

	/* A new guard keeps the last one's alarm until it knows better. */
	if (was != NULL && guard_awaits_hosts(g))
		why = was->text;
	if (!s->reported) /* else a namesake has the alarm */
		guard_publish(g, NOTICE_LEFT_DOWN, name,
		    why[0] != '\0' ? why : NULL);
	s->reported = true;
}

static void
end_turn(struct guard *g)
{
	for (struct guard_vm *s = g->vms; s < g->vms + g->nvms; s++) {
		if (!s->reported) {
			guard_publish(g, NOTICE_LEFT_DOWN, s->name, NULL);
			x_replace(&s->failure, NULL);
			s->down = MONO_ZERO;
		}
		s->reported = s->seen = false;
	}
}

/* Whether its migration has lost a host that is back already. The plan that
 * starts the waiting VMs settles that. */
static bool
awaits_settling(const struct guard *g, const struct vm *vm)
{
	struct cutmove cut;

	return g->conf->on_host_down == ON_AUTO && cutmove_of(&cut, g->m, vm) &&
	    cut.lost == MODEL_NONE && !guard_has_job(g, vm);
}

bool
guard_watch_vms(struct guard *g)
{
	bool waiting = false;

	FOR_EACH_VM (vm, g->m) {
		if (vm->cluster != g->cluster)
			continue;
		if (vm->state == VM_RUNNING && vm->ncopies == 1)
			devreach_note(g->m, vm, vm->host,
			    &(struct notice_sink){ g->io.notice, g->io.arg });
		guard_follow_vm(g, vm);
		report(g, vm);
		waiting |= guard_wants(g, vm) || awaits_settling(g, vm);
	}
	guard_follow_undefined(g);
	if (g->nvms > 0)
		end_turn(g);
	return waiting;
}

/* --- Domains that must go --- */

void
guard_clear_crashed(struct guard *g, struct plan *p)
{
	FOR_EACH_VM (vm, g->m) {
		struct action a;
		struct err err;

		if (vm->cluster != g->cluster || !should_clear(g, vm) ||
		    judge_by_limit(g, vm) != DUE)
			continue;
		action_init(&a, ACTION_KILL, vm->id);
		action_plan(p, &a, g->m, &err);
	}
}

/* After an hour people may rely on the VM again, so an operator decides. False:
 * it is too early to tell whether the VM runs. */
static bool
stop_late(struct guard *g, struct plan *p, const struct notice *due)
{
	enum { HOUR_MS = 3600000 };
	const char *name = due->name;
	const struct vm *vm =
	    model_find_vm(g->m, g->cluster, &(struct uuid){ { 0 } }, name);
	char text[NOTICE_TEXT] = "";
	struct notice alarm;
	struct action a;
	struct err err;

	if (vm != NULL && guard_has_job(g, vm))
		return false;
	if (vm == NULL || vm->ncopies == 0 || model_vm_stale(g->m, vm))
		return true;
	action_init(&a, ACTION_SHUTDOWN, vm->id);
	if (notice_since_ms(g->m, notice_at_ms(due)) < HOUR_MS &&
	    action_plan(p, &a, g->m, &err) == 0)
		guard_say(text,
		    "guard shuts %s down: it was stopped on purpose, which "
		    "only an absent host knew. To keep it, run xendeck start "
		    "%s",
		    name, name);
	guard_say(text,
	    "%s runs, but was stopped on purpose, which only an absent host "
	    "knew; run xendeck stop %s",
	    name, name);
	alarm = notice_now(g->m, NOTICE_LOST_JOBS, g->cluster, name, text);
	g->io.notice(g->io.arg, &alarm);
	return true;
}

void
guard_stop_late(struct guard *g, struct plan *p)
{
	struct notice n = { NOTICE_STOP_DUE, g->cluster, .name = "" };

	while (notice_step(g->m, &n))
		if (stop_late(g, p, &n))
			guard_keep(g, NOTICE_STOP_DUE, n.name, NULL);
}
