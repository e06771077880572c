#ifndef CORE_REMEDY_H
#define CORE_REMEDY_H

#include "core/base/err.h"
#include "core/model/blocker.h"
#include "core/model/notice.h"

/* What to do about a problem. remedy_table.c has the words of each. */

enum remedy_kind {
	REMEDY_IS_NONE,
	REMEDY_IS_COMMAND, /* it runs as printed, and ends or changes the
			      problem */
	REMEDY_IS_REPORT,  /* a command that only shows more */
	REMEDY_IS_MANUAL,  /* a person must act or decide; a command may follow
			    */
	REMEDY_KINDS,
};

/* For JSON: "", "command", "report" and "person". */
extern const char *const remedy_kinds[REMEDY_KINDS];

enum remedy_id {
	REMEDY_NONE,

	/* VMs */
	REMEDY_START,
	REMEDY_START_ALL,
	REMEDY_START_CRASHED,
	REMEDY_RESTORE_SAVED,
	REMEDY_STOP_AND_START,
	REMEDY_KILL,
	REMEDY_KILL_COPY,
	REMEDY_KILL_TO_RESTORE,
	REMEDY_PAUSE_COPY,
	REMEDY_UNPAUSE,
	REMEDY_DELETE,
	REMEDY_PURGE,
	REMEDY_MIGRATE,
	REMEDY_EDIT,
	REMEDY_REPAIR,
	REMEDY_DISABLE_AUTOSTART,
	REMEDY_ENABLE_AUTOSTART,
	REMEDY_GUARD_AUTOSTART,
	REMEDY_SHOW_VM,
	REMEDY_LEAVE_OUTDATED,
	REMEDY_REVIVE_VM,
	REMEDY_END_DOUBT,
	REMEDY_READ_DEFINITION,
	REMEDY_END_STALL,
	REMEDY_REPAIR_SERVICE,

	/* Slow VMs */
	REMEDY_FIND_STALL,
	REMEDY_RESUME_DEVICE,
	REMEDY_LIFT_CAP,
	REMEDY_RELIEVE_DOM0,
	REMEDY_RELIEVE_POOL,
	REMEDY_CHECK_POOL,
	REMEDY_AWAIT_JOB,
	REMEDY_FIND_IN_DOM0,
	REMEDY_UNPIN,
	REMEDY_RAISE_WEIGHT,
	REMEDY_FIND_PROCESS,
	REMEDY_ADD_VCPUS,
	REMEDY_RELIEVE_UPLINK,
	REMEDY_FIND_DROPS,
	REMEDY_ADD_MEMORY,

	/* Copies of disks */
	REMEDY_CHOOSE,
	REMEDY_CHOOSE_REPLICA,
	REMEDY_CHOOSE_TO_RESTORE,
	REMEDY_CHOOSE_REJECTED,
	REMEDY_TAKE_REJECTED,
	REMEDY_CHOOSE_SIDE,
	REMEDY_CHOOSE_ONLY,
	REMEDY_CHOOSE_ALL,
	REMEDY_CHOOSE_LAST,
	REMEDY_GIVE_UP_PEER,
	REMEDY_GIVE_UP_DISK,
	REMEDY_CHOOSE_BY_HAND,
	REMEDY_LEAVE_POOL,
	REMEDY_ALL_LEAVE_POOL,
	REMEDY_REPLICATE,
	REMEDY_REPLICATE_TO,
	REMEDY_REPLICATE_PLAIN,
	REMEDY_COMPLETE_REPLICA,
	REMEDY_DELETE_REPLICA,
	REMEDY_VERIFY,
	REMEDY_TEST_REPLICA,
	REMEDY_SET_CLOCK,
	REMEDY_ADD_REPLICA,
	REMEDY_MOVE_FOR_REPLICA,
	REMEDY_END_ROUNDS,
	REMEDY_END_COPIES,
	REMEDY_COPY_DEFINITION,
	REMEDY_CATCH_UP,
	REMEDY_SET_MAX_LOSS,
	REMEDY_ANSWER_CONTROLLER,
	REMEDY_MIRROR,
	REMEDY_END_MIRROR,
	REMEDY_RECONNECT,
	REMEDY_RECONNECT_OR_FENCE,
	REMEDY_RECONNECT_OR_CONFIRM,
	REMEDY_REPLACE_DISK,
	REMEDY_DELETE_SNAPSHOT,
	REMEDY_END_SNAPSHOTS,
	REMEDY_READ_COPY,
	REMEDY_REPAIR_MIRROR,
	REMEDY_REFILL_PLAIN,
	REMEDY_FENCE_MIRROR,

	/* Backups */
	REMEDY_SCHEDULE,
	REMEDY_BACK_UP,
	REMEDY_BACK_UP_TO,
	REMEDY_BACK_UP_STOPPED,
	REMEDY_STOP_MODE,
	REMEDY_TEST_BACKUP,
	REMEDY_VERIFY_BACKUPS,
	REMEDY_REPAIR_BACKUPS,
	REMEDY_FIND_BACKUPS,
	REMEDY_RESTORE,
	REMEDY_RESTORE_COPY,
	REMEDY_REWIND,
	REMEDY_REWIND_AGAIN,
	REMEDY_LIST_POINTS,
	REMEDY_ACCEPT_SURGE,
	REMEDY_OTHER_VERSION,
	REMEDY_ACCEPT_DIFFERENCE,
	REMEDY_ACCEPT_REMOVAL,
	REMEDY_EXCLUDE,
	REMEDY_EDIT_EXCLUDE,
	REMEDY_ADD_STORE,
	REMEDY_FREE_STORE,
	REMEDY_REPAIR_STORE,
	REMEDY_MAKE_SHEET,
	REMEDY_ENCRYPT_STORE,
	REMEDY_USE_STORE,
	REMEDY_INHERIT_RULE,
	REMEDY_RESTRICT_STORE,
	REMEDY_PROTECT_ALL,
	REMEDY_SHOW_GAPS,

	/* Hosts */
	REMEDY_SHOW_HOST,
	REMEDY_CHECK_HOST,
	REMEDY_CHECK_LOGIN,
	REMEDY_CORRECT_LOGIN,
	REMEDY_REJOIN,
	REMEDY_REPAIR_XL,
	REMEDY_ADD_PEER,
	REMEDY_COMPLETE_HOST,
	REMEDY_END_AUTOSTARTS,
	REMEDY_REVIVE_HOST,
	REMEDY_BOOT_XEN,
	REMEDY_RENEW_LOGINS,
	REMEDY_FAILOVER,
	REMEDY_FAILOVER_BY_HAND,
	REMEDY_CONFIRM_PEER,
	REMEDY_MAKE_ROOM,
	REMEDY_EVACUATE,
	REMEDY_EVACUATE_DISKS,
	REMEDY_FAIL_BACK,
	REMEDY_POWER_ON,
	REMEDY_REPAIR_HOST,
	REMEDY_END_MAINTENANCE,
	REMEDY_OPEN_SURVIVOR,
	REMEDY_FREE_MEMORY,
	REMEDY_RAISE_OVERCOMMIT,
	REMEDY_RELAX_RULES,
	REMEDY_SHOW_BROKEN_RULES,
	REMEDY_BALANCE,
	REMEDY_ADD_BRIDGE,
	REMEDY_REPAIR_UPLINK,
	REMEDY_LEAVE_HOST,
	REMEDY_REPAIR_POOL,
	REMEDY_FREE_POOL,
	REMEDY_REPAIR_VOLUMES,
	REMEDY_DELETE_VOLUME,
	REMEDY_SHOW_VOLUMES,
	REMEDY_SHOW_HEALTH,
	REMEDY_DOCTOR,

	/* Health items */
	REMEDY_REPAIR_PART,
	REMEDY_REPAIR_QUERY,
	REMEDY_REPAIR_DRBD,
	REMEDY_EXTEND_THIN,
	REMEDY_EXTEND_METADATA,
	REMEDY_REPAIR_THIN,
	REMEDY_REPAIR_ZFS,
	REMEDY_EXTEND_SNAPSHOT,
	REMEDY_EMPTY_HOST,
	REMEDY_EMPTY_WITH_DISKS,
	REMEDY_SAVE_AND_SWAP,
	REMEDY_SWAP_DISK,
	REMEDY_REPAIR_RAID,
	REMEDY_REPAIR_SAN,
	REMEDY_REPAIR_SHARE,
	REMEDY_FREE_DISK,
	REMEDY_REBOOT_BY_HAND,
	REMEDY_SET_TIME,
	REMEDY_SHARE_FILE,
	REMEDY_LOG_IN_AS_ROOT,

	/* HA and alarms */
	REMEDY_ADD_FENCE,
	REMEDY_ADD_PDU,
	REMEDY_AUTOMATE,
	REMEDY_ENABLE_HA,
	REMEDY_UPGRADE_HA,
	REMEDY_RESUME_HA,
	REMEDY_RESUME_CLUSTER,
	REMEDY_RUN_GUARD,
	REMEDY_RESTART_GUARD,
	REMEDY_REPAIR_HA,
	REMEDY_UNDO_DRIFT,
	REMEDY_REPAIR_PACEMAKER,
	REMEDY_FENCE_FOR_PACEMAKER,
	REMEDY_MANAGE,
	REMEDY_SHARE_DISKS,
	REMEDY_CHECK_DEVICE,
	REMEDY_VERIFY_DEVICE,
	REMEDY_ALLOW_PING,
	REMEDY_AWAIT_LIMIT,
	REMEDY_SYNC_HOSTS,
	REMEDY_SHOW_GUARD,
	REMEDY_SHOW_PACEMAKER,
	REMEDY_ACKNOWLEDGE,
	REMEDY_REPEAT_JOBS,
	REMEDY_SHOW_ALARMS,
	REMEDY_SHOW_HISTORY,
	REMEDY_ADD_RECEIVER,
	REMEDY_ADD_OUTSIDE_RECEIVER,
	REMEDY_TEST_RECEIVERS,
	REMEDY_EXEMPT,
	REMEDY_IDS,
};

/* The texts are patterns of phrase.h. */
struct remedy_info {
	enum remedy_kind kind;
	const char *words;
	const char *note; /* the person's task, or a command's price; or NULL */
	const char *form; /* the console's words, if they differ; or NULL */
	bool confirms_down; /* it repeats what the operator has confirmed */
	bool confirms_host; /* and also its host, and any that no device proves
			     */
	bool revives;       /* it brings VMs back from a replica or a backup */
	bool names_cluster; /* it needs --cluster if there are several */
	bool plans_quickly; /* in a time that does not grow with the cluster */
};

extern const struct remedy_info remedy_infos[REMEDY_IDS];

/* It needs the arguments that its patterns name, and borrows them. */
struct remedy {
	enum remedy_id id;
	const struct vm *vm;
	const struct host *host;
	const char *item;
};

/* Whether it changes something, by a command or by a person's hands. */
bool remedy_is_step(enum remedy_id id);

/* A stand-in for a VM that the model may lack. It keeps its name in copy. */
struct vm remedy_named_vm(char copy[OBS_NAME_MAX + 1], uint32_t cluster,
    const char *name);

/* How often a list has asked each planner. Starts zeroed. */
struct remedy_checks {
	size_t count[REMEDY_IDS];
};

enum { REMEDY_TEXT = 1200 };

/* These return out, which is "" if there is nothing to say. */

/* Quoted for a shell, without "xendeck ". */
const char *remedy_command(char out[REMEDY_TEXT], const struct remedy *r,
    const struct model *m);
/* The same for the console's Enter: a form asks for what is missing. */
const char *remedy_form(char out[REMEDY_TEXT], const struct remedy *r,
    const struct model *m);
/* Without a full stop. */
const char *remedy_note(char out[REMEDY_TEXT], const struct remedy *r,
    const struct model *m);
/* "Make sure that beta is off", which must precede a command that confirms it.
 */
const char *remedy_caution(char out[REMEDY_TEXT], const struct remedy *r,
    const struct model *m);
/* The task that replaces the command, if its planner refuses it now. */
const char *remedy_obstacle(char out[REMEDY_TEXT], const struct remedy *r,
    const struct model *m);

/* The same for a row of a list. Most planners read all VMs or all settings, so
 * a large cluster gets only the first few checks of each such remedy. */
const char *remedy_row_obstacle(char out[REMEDY_TEXT], const struct remedy *r,
    struct remedy_checks *done, const struct model *m);
/* All of these, to follow "Next: ". The prompt is "xendeck " or ":". */
const char *remedy_text(char out[REMEDY_TEXT], const struct remedy *r,
    const char *prompt, const struct model *m);
/* The same as a sentence of its own, without a full stop. It asks no planner,
 * so that errors can use it. */
const char *remedy_sentence(char out[REMEDY_TEXT], const struct remedy *r,
    const char *prompt, const struct model *m);
/* The same for the shell, to follow a semicolon. It omits the ages of copies.
 */
const char *remedy_clause(char out[REMEDY_TEXT], const struct remedy *r,
    const struct model *m);

/* Sets ERR_REFUSED, with the remedy as the last clause of the text; returns -1.
 */
int remedy_refuse(struct err *err, struct remedy r, const struct model *m,
    const char *fmt, ...) __attribute__((format(printf, 4, 5)));

/* Whether it is a failover that leaves VMs down, as they need their backups. */
bool remedy_skips_vms(const struct remedy *r, const struct model *m);

const char *remedy_kind_name(const struct remedy *r);

/* Whether a failover needs the operator's word that this host is off. */
bool remedy_needs_confirmation(const struct model *m, const struct host *h);
/* Returns r, unless it asks for a replica that the VM's disks rule out. Local
 * disks must then move first, and shared ones end their replication. */
struct remedy remedy_for_disks(const struct model *m, struct remedy r);
/* Whether Pacemaker should run the cluster's guard, and does not. */
bool remedy_lacks_guard(const struct model *m, uint32_t cluster);

/* For a host that is not live, or is in maintenance: how it comes back. */
struct remedy remedy_for_host(const struct model *m, const struct host *h);
/* For a host that is not live: how it is proven off. */
struct remedy remedy_for_unproven(const struct model *m, const struct host *h);
/* For a VM's copy on that host: how it gets a round. */
struct remedy remedy_for_replica(const struct model *m, const struct vm *vm,
    const struct host *h);
/* For the VMs of a host that is not live: how they run again. */
struct remedy remedy_for_stranded(const struct model *m, const struct host *h);
/* For a VM that is stopped, crashed, stranded or lost: how it runs again. */
struct remedy remedy_for_down(const struct model *m, const struct vm *vm);
/* For a stopped VM whose volume is gone from a sound pool. */
struct remedy remedy_for_lost_disk(const struct model *m, const struct vm *vm);

/* For a VM with that NOTICE_UNDONE: how it goes back again. */
struct remedy remedy_for_undone(const struct vm *vm, const struct notice *n);

/* Whether the VM should run, but has lost its pool on one host, and has its
 * newest replica on the other. */
bool remedy_leaves_pool(const struct model *m, const struct vm *vm,
    uint32_t from, uint32_t to);

/* For a cluster that lacks its guard because of a host; else REMEDY_NONE. */
struct remedy remedy_for_no_guard(const struct model *m, uint32_t cluster);
/* For a fault of Pacemaker or Corosync that this host reports. */
struct remedy remedy_for_pacemaker(const struct model *m, const struct host *h);
/* For a host whose system disk is full or read-only. */
struct remedy
remedy_for_system_disk(const struct model *m, const struct host *h);
/* For a reachable host with that blocker. */
struct remedy remedy_for_blocker(enum blocker b, const struct host *h);
/* For a cluster whose HA is not armed. */
struct remedy remedy_for_unarmed(const struct model *m, uint32_t cluster);

#endif
