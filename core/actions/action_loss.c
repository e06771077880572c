/* What is lost or interrupted, in one sentence that names the VM and the host:
 * shown before anything is done, and so written for whoever is about to press
 * the wrong key. */
#include <stdio.h>
#include <string.h>

#include "core/actions/action_priv.h"
#include "core/actions/placement.h"
#include "core/actions/repay.h"
#include "core/commands/unfinished.h"
#include "core/actions/migrate.h"
#include "core/model/bootentry.h"
#include "core/model/current.h"
#include "core/model/debtindex.h"
#include "core/model/defdiff.h"
#include "core/model/driverdom.h"
#include "core/model/hostneeds.h"
#include "core/model/nextstart.h"
#include "core/model/wanted.h"
#include "core/protect/fallback.h"

static const char *
where(const struct action *a, const struct vm *vm, const struct model *m)
{
	uint32_t host = a->host != MODEL_NONE ? a->host : vm->host;

	return host < model_nhosts(m) ? model_host(m, host)->name :
	    "its host";
}

static const char *
target(const struct action *a, const struct model *m)
{
	return a->to < model_nhosts(m) ? model_host(m, a->to)->name :
	    "another host";
}

/* A letter that ends everything at once, of Linux's sysrq.rst. */
static bool
is_deadly(const struct action *a)
{
	return a->arg != NULL && a->arg[0] != '\0' && a->arg[1] == '\0' &&
	    strchr("bcoei", a->arg[0]) != NULL;
}

static bool
is_reset(const struct action *a)
{
	return a->arg != NULL && (strcmp(a->arg, "reset") == 0 ||
	    strcmp(a->arg, "init") == 0 || strcmp(a->arg, "nmi") == 0);
}

/* Of those that need more than a fixed sentence; NULL. */
static const char *
special(const struct action *a)
{
	if (a->kind == ACTION_START && a->sworn)
		return "Starts %s without proof that it runs nowhere else. If "
		    "it does, its disks are destroyed.";
	if (a->kind == ACTION_SHUTDOWN && a->hard)
		return "Shuts %s on %s down, and destroys it on timeout: "
		    "unwritten data is then lost.";
	if (a->kind == ACTION_TRIGGER && is_reset(a))
		return "Resets or interrupts %s on %s at once: unwritten data "
		    "may be lost.";
	if (a->kind == ACTION_SYSRQ && is_deadly(a))
		return "Kills processes or all of %s on %s at once: unwritten "
		    "data is lost.";
	return NULL;
}

#define UNTIL_STOPPED " This changes only the running VM; set changes it for good."

/* First the VM, then the host. */
static const char *const sentences[ACTION_COUNT] = {
	[ACTION_START] = "Starts %s.",
	[ACTION_SHUTDOWN] = "Shuts %s on %s down; its users are cut off.",
	[ACTION_REBOOT] = "Reboots %s on %s; its users are cut off "
	    "meanwhile.",
	[ACTION_KILL] = "Destroys %s on %s at once, as if its power was cut: "
	    "unwritten data is lost.",
	[ACTION_PAUSE] = "Halts %s on %s until it is unpaused; its users "
	    "wait.",
	[ACTION_UNPAUSE] = "Unpauses %s on %s.",
	[ACTION_SAVE] = "Writes the memory of %s to a file on %s and stops it; "
	    "its users are cut off.",
	[ACTION_RESTORE] = "Restores %s from a saved state on %s. If its disks "
	    "were written to since, they are destroyed.",
	[ACTION_RENAME] = "Renames %s on %s, and in its definitions.",
	[ACTION_MEMORY] = "Sets the memory of %s on %s." UNTIL_STOPPED,
	[ACTION_VCPUS] = "Sets how many vCPUs %s on %s uses." UNTIL_STOPPED,
	[ACTION_PIN] = "Sets on which processors %s on %s may run, until it "
	    "stops.",
	[ACTION_SCHED] = "Sets the share of the processors that %s on %s "
	    "gets, until it stops.",
	[ACTION_DISK_ATTACH] = "Attaches a disk to %s on %s." UNTIL_STOPPED,
	[ACTION_DISK_DETACH] = "Detaches a disk from %s on %s: anything that "
	    "uses it fails." UNTIL_STOPPED,
	[ACTION_NIC_ATTACH] = "Attaches a network interface to %s on %s."
	    UNTIL_STOPPED,
	[ACTION_NIC_DETACH] = "Detaches a network interface from %s on %s: its "
	    "connections break." UNTIL_STOPPED,
	[ACTION_CD_INSERT] = "Inserts a CD into %s on %s.",
	[ACTION_CD_EJECT] = "Ejects the CD from %s on %s.",
	[ACTION_TRIGGER] = "Sends a trigger to %s on %s.",
	[ACTION_SYSRQ] = "Sends a SysRq key to %s on %s.",
	[ACTION_DUMP_CORE] = "Writes the memory of %s to a file on %s; it is "
	    "paused meanwhile.",
	[ACTION_MIGRATE] = "Migrates %s live from %s to %s; it pauses briefly "
	    "at the end.",
	[ACTION_MOVE] = "Shuts %s on %s down and starts it on %s; its users "
	    "are cut off meanwhile.",
	[ACTION_REPAIR] = "Cleans up the failed migration of %s on %s; at most "
	    "one copy keeps running.",
};

/* The sentence with its %s filled in turn: no format comes from outside. */
static void
fill(char *out, size_t size, const char *s, const char *const v[3])
{
	size_t n = 0, k = 0;

	while (*s != '\0' && n + 1 < size) {
		if (s[0] == '%' && s[1] == 's' && k < 3) {
			int len = snprintf(out + n, size - n, "%s", v[k++]);

			n += (size_t)len < size - n ? (size_t)len :
			    size - n - 1;
			s += 2;
			continue;
		}
		out[n++] = *s++;
	}
	if (size > 0)
		out[n] = '\0';
}

/* A setting that takes something away is more than a setting. */
static bool
takes(const struct action *a, const struct vm_copy *c)
{
	if (a->kind == ACTION_MEMORY)
		return a->value >= 0 && a->value < c->mem_kb;
	if (a->kind == ACTION_VCPUS)
		return a->value >= 0 && a->value < c->vcpus;
	return a->kind == ACTION_SCHED && a->cap > 0;
}

enum action_danger
action_danger_now(const struct action *a, const struct model *m)
{
	enum action_danger danger = action_infos[a->kind].danger;
	const struct vm *vm = model_vm(m, a->vm);

	return danger == DANGER_NONE && vm != NULL && vm->ncopies > 0 &&
	    takes(a, vm_main(vm)) ? DANGER_ASK : danger;
}

bool
action_interrupts(const struct action *a, const struct model *m)
{
	return a->sworn || (a->kind != ACTION_MIGRATE &&
	    action_danger_now(a, m) != DANGER_NONE);
}

void
action_loss(char *out, size_t size, const struct action *a,
    const struct model *m)
{
	const struct vm *vm = model_vm(m, a->vm);
	const char *s = special(a);

	if (vm == NULL) {
		snprintf(out, size, "The VM no longer exists.");
		return;
	}
	if (a->kind == ACTION_RENAME && vm->ncopies == 0)
		s = "Renames %s in its definitions.";
	if (migrate_start_moves_disks(a, m, a->host))
		s = "Starts %s on %s, once its disks are copied there; nothing is "
		    "lost.";
	if (a->kind == ACTION_MOVE && vm->ncopies == 0)
		s = migrate_starts_stopped(a, m) ?
		    "Moves %s from %s to %s, and starts it there; nothing is lost." :
		    "Moves %s from %s to %s; it stays stopped.";
	if (a->kind == ACTION_REBOOT && a->cold)
		s = "Shuts %s on %s down and starts it with its pending changes; "
		    "its users are cut off meanwhile.";
	if (a->kind == ACTION_SHUTDOWN && bootentry_has_failed(m, vm))
		s = "%s is down. That will no longer count as a problem.";
	if (a->kind == ACTION_SHUTDOWN && vm->crashed)
		s = "%s is down. It will be shown as stopped, not as crashed.";
	if (a->kind == ACTION_SHUTDOWN && wanted_is_missing(m, vm))
		s = "%s is down. Guard will no longer start it or report that.";
	for (const struct notice *n = NULL; a->kind == ACTION_REPAIR &&
	    (n = notice_next(m, NOTICE_UNFINISHED, n)) != NULL;)
		if (unfinished_is_of(n, vm->cluster, vm->name))
			s = "Recovers %s from an unfinished storage job; only "
			    "temporary data is removed.";
	if (a->kind == ACTION_REPAIR && debtindex_open(m, vm) != NULL)
		s = repay_starts(vm, m) ?
		    "Finishes or undoes the interrupted job on %s, and starts it." :
		    "Finishes or undoes the interrupted job on %s.";
	fill(out, size, s != NULL ? s : sentences[a->kind],
	    (const char *const[]){ vm->name, where(a, vm, m), target(a, m) });
}

/* A start that may fork the history of the VM's disks. */
static bool
warn_of_fork(char *out, size_t size, const struct action *a, const struct vm *vm,
    const struct model *m)
{
	uint32_t absent = current_absent_peer(m, vm);
	uint32_t holder = current_holder(m, vm);

	if ((a->kind != ACTION_START && a->kind != ACTION_RESTORE) ||
	    holder == MODEL_NONE)
		return false;
	if (a->other_disk && current_successor(m, vm, a->host) != MODEL_NONE)
		snprintf(out, size, "The disks of %s on %s are outdated, and what it "
		    "wrote on %s is given up.", vm->name,
		    model_host(m, a->host)->name, model_host(m, holder)->name);
	else if (absent != MODEL_NONE)
		snprintf(out, size, "%s %s and may have a newer copy of %s.",
		    model_host(m, absent)->name, current_why_absent(m, absent), vm->name);
	else
		return false;
	return true;
}

static void
warn_of_drivers(char *out, size_t size, const struct action *a,
    const struct vm *vm, const struct model *m)
{
	struct err why = { 0 };

	if (action_reboots_cold(a, m, &why))
		snprintf(out, size, "%s reports no PV drivers, so it is shut down "
		    "cleanly and started from its definition.", vm->name);
	else
		snprintf(out, size, "%.60s reports no PV drivers, so this will "
		    "probably fail. A shutdown and start is not possible: %.230s.",
		    vm->name, why.msg);
}

/* xl has the last word on what a start needs, so this is no refusal. */
static bool
warn_of_needs(char *out, size_t size, const struct vm *vm, const struct model *m)
{
	struct err why;
	uint32_t other = fallback_host(m, vm, &why);

	if (other == MODEL_NONE ||
	    fallback_check_needs(m, vm, fallback_own_host(m, vm), NULL) == 0)
		return false;
	snprintf(out, size, "%.200s, so this will probably fail; %.60s can start it "
	    "(--on %.60s).", why.msg, model_host(m, other)->name,
	    model_host(m, other)->name);
	return true;
}

/* The definition is only a hint here: the job asks about the running domain. */
static bool
warn_of_reboot(char *out, size_t size, const struct action *a,
    const struct vm *vm, const struct model *m)
{
	const struct def *d;
	struct err why = { 0 };

	if (a->kind != ACTION_REBOOT || a->cold || vm->ncopies != 1)
		return false;
	d = def_of_vm(m, vm, vm->host);
	if (action_reboot_leaves_off(a, m) && action_reboots_cold(a, m, &why))
		snprintf(out, size, "The on_reboot of %s would leave it off, so it "
		    "is shut down and started from its definition.", vm->name);
	else if (action_reboot_leaves_off(a, m))
		snprintf(out, size, "The on_reboot of %.60s leaves it off, so the "
		    "job will probably refuse. A shutdown and start is not "
		    "possible: %.200s.", vm->name, why.msg);
	else if (host_lacks_monitor(model_host(m, vm->host), vm->name))
		snprintf(out, size, "%s has no xl monitor process, so it will stay "
		    "down; then kill it and start it.", vm->name);
	else if (d != NULL && hostneeds_check(m, d, vm->host, &why) != 0)
		snprintf(out, size, "%.60s would not start from its definition: "
		    "%.200s. The job first checks the files that it was started "
		    "with.", vm->name, why.msg);
	else
		return false;
	return true;
}

static bool
warn_of_clients(char *out, size_t size, const struct action *a,
    const struct vm *vm, const struct model *m)
{
	char clients[DRIVERDOM_TEXT];

	if ((a->kind != ACTION_SHUTDOWN && a->kind != ACTION_KILL &&
	    a->kind != ACTION_SAVE) || !driverdom_say_clients(clients, m, vm))
		return false;
	snprintf(out, size, "%s. A guest that keeps running loses those devices "
	    "until its next start.", clients);
	return true;
}

bool
action_warning(char *out, size_t size, const struct action *a,
    const struct model *m)
{
	const struct vm *vm = model_vm(m, a->vm);
	uint32_t to = a->kind == ACTION_START || a->kind == ACTION_RESTORE ?
	    a->host : a->to;

	if (vm == NULL)
		return false;
	if (warn_of_fork(out, size, a, vm, m))
		return true;
	if (a->kind == ACTION_START && a->host == MODEL_NONE &&
	    a->to == fallback_own_host(m, vm) && warn_of_needs(out, size, vm, m))
		return true;
	if (a->kind == ACTION_MEMORY && vm->ncopies > 0 && a->value > 0 &&
	    a->value < vm_main(vm)->mem_kb / 2) {
		snprintf(out, size, "%s loses more than half of its memory, and may "
		    "kill processes.", vm->name);
		return true;
	}
	if (action_reboot_lacks_drivers(a, m)) {
		warn_of_drivers(out, size, a, vm, m);
		return true;
	}
	if (warn_of_reboot(out, size, a, vm, m) ||
	    warn_of_clients(out, size, a, vm, m))
		return true;
	return to != MODEL_NONE && placement_objects(out, size, m, vm, to, NULL);
}

static void
warn_of_pending(struct buf *out, const struct vm *vm, bool cold,
    const struct model *m)
{
	struct buf pending = BUF_INIT(ACTION_WARNINGS_MAX);

	nextstart_put(&pending, vm, m);
	if (pending.len > 0)
		buf_printf(out, "Pending for %s: %s. %s applies that.\n", vm->name,
		    pending.p, cold ? "This reboot" : "Only reboot --cold");
	else if (!cold && nextstart_may_boot_otherwise(vm, m))
		buf_printf(out, "The definition of %s has changed since it started. "
		    "A new boot order needs reboot --cold.\n", vm->name);
	buf_free(&pending);
}

void
action_warnings(struct buf *out, const struct action *a, const struct model *m)
{
	const struct vm *vm = model_vm(m, a->vm);
	char text[400];

	if (action_warning(text, sizeof text, a, m))
		buf_printf(out, "%s\n", text);
	if (a->kind == ACTION_REBOOT && !a->cold && vm != NULL)
		warn_of_pending(out, vm, action_reboots_cold(a, m, NULL), m);
	if (a->kind == ACTION_RENAME && vm != NULL && a->arg != NULL)
		action_rename_warn(out, vm, a->arg, m);
}
