/* The table of all kinds of alarm. Scripts rely on their names. */
#include "core/alarms/alarm.h"

const struct alarm_info alarm_infos[ALARM_NKINDS] = {
	[ALARM_VM_TWICE] = { "vm-twice", "RUNS TWICE", "%N RUNS TWICE: on %W",
	    "Two domains write to the same disks, and each second makes it "
	    "worse. Pause one at once. Then check which of them has the right "
	    "data, and kill the other. Check its file systems before it is "
	    "used again.",
	    NOTE_ALARM, REMEDY_PAUSE_COPY, .hold_s = ALARM_AT_ONCE },
	[ALARM_INCIDENT] = { "incident", "INCIDENT", "%W",
	    "It stays listed until you acknowledge it.", NOTE_ALARM,
	    REMEDY_CHECK_HOST, URGENT_AFTER_REPAIR, .hold_s = ALARM_AT_ONCE,
	    .only_informs = true },
	[ALARM_VM_CRASHED] = { "vm-crashed", "CRASHED", "%N crashed on %P",
	    "Its console may show why it crashed. It cannot start while its "
	    "old domain still holds memory.",
	    NOTE_ALARM, REMEDY_REVIVE_VM, URGENT_AS_DOWN,
	    .hold_s = ALARM_AT_ONCE },
	[ALARM_VM_MISSING] = { "vm-missing", "MISSING", "%N is gone from %P%W",
	    "If it was shut down on purpose, acknowledge this. It cannot start "
	    "for as long as it may run on an unreachable host.",
	    NOTE_ALARM, REMEDY_REVIVE_VM, URGENT_AS_DOWN,
	    .hold_s = ALARM_AT_ONCE },
	/* A rename or a deletion looks like that until its last step. */
	[ALARM_VM_LOST] = { "vm-lost", "LOST", "%N is lost. %W",
	    "Its disks went with a host that is off, removed or reinstalled. "
	    "Its actions menu begins with the ways back. If you no longer need "
	    "it, delete it.",
	    NOTE_ALARM, REMEDY_REVIVE_VM, URGENT_AS_DOWN, .hold_s = 60 },
	/* Routine work opens this gap for a while. */
	[ALARM_VM_DOWN] = { "vm-down", "DOWN", "%N: %W",
	    "If it should stay down, stop it.", NOTE_ALARM, REMEDY_REVIVE_VM,
	    URGENT_AS_DOWN, .hold_s = 180, .only_informs = true },
	[ALARM_VM_PAUSED] = { "vm-paused", "PAUSED",
	    "%N has been paused on %P for over an hour",
	    "If it should stay paused, acknowledge this.", NOTE_ALARM,
	    REMEDY_REVIVE_VM, .urgency = URGENT_AS_DOWN, .only_informs = true },
	[ALARM_VM_STALLED] = { "vm-disk-stalled", "DISK HANGS",
	    "%N: its disk %W on %P does not answer",
	    "The guest's reads and writes hang. A reboot does not help: repair "
	    "the storage below the disk.",
	    NOTE_ALARM, REMEDY_FIND_STALL, .only_informs = true },
	[ALARM_HOST_DOWN] = { "host-down", "NO ANSWER", "%N %W",
	    "Its VMs may still run. Check by other means, such as its "
	    "management board, whether it is up.",
	    NOTE_ALARM, REMEDY_CHECK_HOST, .urgency = URGENT_AFTER_REPAIR },
	[ALARM_HOST_REFUSED] = { "host-refused", "REFUSED",
	    "%N needs attention: %W",
	    "There is no automatic retry. Fix the cause, then reconnect from "
	    "the host's actions menu.",
	    NOTE_ALARM, REMEDY_CORRECT_LOGIN, .hold_s = ALARM_AT_ONCE },
	[ALARM_VM_MAYBE] = { "vm-maybe-twice", "TWICE?",
	    "%N MAY RUN TWICE: on %W, one of which is unreachable",
	    "Check by other means, such as its management board, whether the "
	    "unreachable host is still up. If it is, cut its power, or kill "
	    "the reachable domain.",
	    NOTE_ALARM, .remedy = REMEDY_END_DOUBT },
	[ALARM_HOST_MEMORY] = { "host-memory", "MEMORY",
	    "%N: %W of its memory in use",
	    "It may have no memory for more VMs.", NOTE_WARNING, REMEDY_BALANCE,
	    .has_percent = true },
	/* One poll cannot tell a busy moment from an overload. */
	[ALARM_HOST_CPU] = { "host-cpu", "CPU", "%N: %W of its CPUs busy",
	    "Its VMs compete for CPU time.", NOTE_WARNING, REMEDY_BALANCE,
	    .has_percent = true, .is_hint = true },
	[ALARM_VM_CPU] = { "vm-cpu", "VM CPU", "%N: %W of its vCPUs busy",
	    "It may need more vCPUs, or have a runaway process: check its "
	    "console.",
	    NOTE_WARNING, REMEDY_SHOW_VM, .has_percent = true,
	    .is_hint = true },
	[ALARM_VM_NAME] = { "vm-same-name", "SAME NAME",
	    "%N: another running VM in the cluster has this name",
	    "Commands that use the name may hit the wrong VM. Rename one of "
	    "them.",
	    NOTE_WARNING, .remedy = REMEDY_DOCTOR },
	/* Entries are polled only every 10 s. */
	[ALARM_VM_AUTOSTART] = { "vm-autostart", "AUTOSTART",
	    "%N runs on %P, and %W starts a second copy at boot",
	    "Two copies destroy its disks, so act before that host reboots. If "
	    "the host is off, boot it without Xen and remove the entry from "
	    "/etc/xen/auto.",
	    NOTE_ALARM, REMEDY_DISABLE_AUTOSTART, .hold_s = 15 },
	[ALARM_HA_UNARMED] = { "ha-not-armed", "NO HA", "%W",
	    "A host that fails now may not be failed over.", NOTE_WARNING,
	    REMEDY_CHECK_HOST, URGENT_FOR_FAILOVER, .may_follow = true },
	[ALARM_HA_TROUBLE] = { "ha-blocked", "HA BLOCKED", "%W",
	    "Guard keeps trying until the cause is removed.", NOTE_ALARM,
	    REMEDY_REVIVE_VM, .urgency = URGENT_NEVER },
	[ALARM_HA_HOLD] = { "ha-on-hold", "HA ON HOLD", "%W",
	    "Guard fences, restarts and backs up nothing during a hold.",
	    NOTE_WARNING, REMEDY_RESUME_HA, .urgency = URGENT_AFTER_REPAIR },
	[ALARM_BACKUP] = { "backup", "BACKUP", "%N: %W",
	    "The alarm ends when the job that failed or is overdue succeeds.",
	    NOTE_WARNING, REMEDY_BACK_UP, .may_follow = true },
	[ALARM_STORE] = { "backup-space", "BACKUP SPACE", "%W",
	    "Backups fail once the store is full. Each backup and each pruning "
	    "measures its space again.",
	    NOTE_WARNING, .remedy = REMEDY_FREE_STORE },
	[ALARM_IDLE_STORE] = { "unused-store", "UNUSED STORE", "%W",
	    "The alarm ends when a rule names the store, or it has a backup.",
	    NOTE_WARNING, REMEDY_USE_STORE, .only_informs = true },
	[ALARM_REPLICA] = { "replica", "REPLICA", "%N: %W",
	    "A failover would lose more than planned.", NOTE_WARNING,
	    REMEDY_REPLICATE, .may_follow = true },
	[ALARM_UNFINISHED] = { "job-unfinished", "UNFINISHED JOB", "%W",
	    "A job has broken off, and could not clean up.", NOTE_ALARM,
	    REMEDY_REPAIR_VOLUMES, .urgency = URGENT_NEVER },
	[ALARM_MONITORING] = { "monitoring", "MONITORING", "%W",
	    "Check guard, its receivers and the history database. Guard "
	    "buffers its records while the database is down.",
	    NOTE_WARNING, .remedy = REMEDY_SHOW_GUARD },
	/* Its retries were the delay. */
	[ALARM_SERVICE] = { "service", "SERVICE", "%N: %W",
	    "Acknowledge the alarm to stop its escalation.", NOTE_ALARM,
	    REMEDY_REPAIR_SERVICE, .hold_s = ALARM_AT_ONCE },
	[ALARM_HEALTH] = { "health-critical", "HEALTH", "%N: %W",
	    "Nothing repairs this by itself. The host's details show every "
	    "item.",
	    NOTE_ALARM, .remedy = REMEDY_REPAIR_PART },
	[ALARM_DEGRADED] = { "health-warning", "DEGRADED", "%N: %W",
	    "Wait for a rebuild to end, or replace the failed part: one more "
	    "fault may stop VMs. Extend a pool that fills up.",
	    NOTE_WARNING, .remedy = REMEDY_REPAIR_PART },
	[ALARM_SNAPSHOT] = { "snapshot", "SNAPSHOT", "%N: %W",
	    "The snapshot ties the VM to its host.", NOTE_WARNING,
	    .remedy = REMEDY_END_SNAPSHOTS },
	/* Routine work opens these gaps for a while. */
	[ALARM_PROTECTION] = { "protection", "UNPROTECTED", "%N: %W",
	    "It would not survive all that it was set up for.", NOTE_WARNING,
	    REMEDY_END_STALL, .hold_s = 180, .may_follow = true,
	    .only_informs = true },
	[ALARM_MAINTENANCE] = { "maintenance", "MAINTENANCE",
	    "%N has been in maintenance for more than a day, and takes no VM",
	    "No VM can fail over to it.", NOTE_WARNING, REMEDY_END_MAINTENANCE,
	    .urgency = URGENT_FOR_FAILOVER, .only_informs = true },
	[ALARM_SURGE] = { "surge", "SURGE", "%N: %W",
	    "Ransomware looks like this, and so does an upgrade. Acknowledging "
	    "it lets pruning delete the last backup from before.",
	    NOTE_WARNING, REMEDY_REWIND, .hold_s = ALARM_AT_ONCE,
	    .only_informs = true, .is_hint = true },
	[ALARM_DIFFERENCE] = { "difference", "DATA DIFFERS", "%N: %W",
	    "Two copies of a disk differed without a write, so one is damaged. "
	    "Both are kept. Acknowledging it lets pruning delete the backups "
	    "from before.",
	    NOTE_WARNING, REMEDY_ACCEPT_DIFFERENCE, .hold_s = ALARM_AT_ONCE,
	    .only_informs = true },
	[ALARM_REMOVAL] = { "backup-deleted", "BACKUP DELETED", "%W",
	    "An intruder would do that too. A store's server can bring the "
	    "backups back for 14 days, if it keeps dated copies.",
	    NOTE_WARNING, REMEDY_ACCEPT_REMOVAL, .hold_s = ALARM_AT_ONCE,
	    .only_informs = true },
};
