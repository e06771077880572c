#ifndef CORE_GAP_H
#define CORE_GAP_H

#include "core/model/notice.h"
#include "core/protect/remedy.h"

/* One reason why a VM is not safe. gap_table.c gives each kind its sentence,
 * its remedy and its alarm. */

enum gap_kind {
	GAP_NONE,

	/* It does not run */
	GAP_DOWN,
	GAP_CRASHED,
	GAP_STRANDED,
	GAP_LOST,
	GAP_POOL_FAILED,
	GAP_NO_UPLINK,

	/* Backups */
	GAP_NO_SCHEDULE,
	GAP_ISOLATED, /* also of its failover */
	GAP_STORE_MISSING,
	GAP_STORE_LOST,
	GAP_STORE_FAILED,
	GAP_STORE_CHANGED,
	GAP_NO_BACKUP,
	GAP_FIRST_BACKUP,
	GAP_BACKUP_FAILED,
	GAP_BACKUP_DAMAGED,
	GAP_BACKUP_MISSING,
	GAP_BACKUP_OVERDUE,
	GAP_COPY_OVERDUE,
	GAP_TEST_FAILED,
	GAP_TEST_OVERDUE,
	GAP_VERIFY_UNKNOWN,
	GAP_TEST_UNKNOWN,
	GAP_READ_ONLY_DISK,
	GAP_ATTACHED_DISK,
	GAP_BOOT_FILE,
	GAP_UNSTARTABLE,
	GAP_STORE_AT_HOME,
	GAP_STORE_BESIDE,

	/* Failover */
	GAP_LEFT_DOWN,
	GAP_UNSEEN_HOST,
	GAP_LIBVIRT,
	GAP_NO_PEER,
	GAP_UNREAD,
	GAP_MOVING,
	GAP_NO_MEMORY,
	GAP_PINNED,
	GAP_INCOMPLETE,
	GAP_SNAPSHOT,
	GAP_OLD_SNAPSHOT,
	GAP_TIED,
	GAP_NO_BRIDGE,
	GAP_LOCAL_DISKS,
	GAP_NO_FENCE,
	GAP_MANUAL,
	GAP_HA_UNARMED,
	GAP_NO_GUARD,
	GAP_PACEMAKER_REPLICA,
	GAP_UNMANAGED,

	/* Replicas */
	GAP_FIRST_REPLICA,
	GAP_NO_REPLICA,
	GAP_NO_ROUNDS,
	GAP_NO_MAX_LOSS,
	GAP_UNANSWERED,
	GAP_CONTROLLER,
	GAP_NO_TARGET,
	GAP_REPLICA_LATE,
	GAP_REPLICA_TOO_OLD,
	GAP_REPLICA_TEST,
	GAP_REWOUND,
	GAP_ROUND_FAILED,
	GAP_ROUND_MISSED,
	GAP_CLOCK,
	GAP_OUTDATED,
	GAP_OUTDATED_POOL,
	GAP_OUTDATED_COPY,
	GAP_RUNS_OUTDATED,
	GAP_SPLIT,
	GAP_IN_DOUBT,

	/* Mirrors */
	GAP_MIRROR_PARTIAL,
	GAP_MIRROR_UNKNOWN,
	GAP_MIRROR_RESYNC,
	GAP_MIRROR_ALONE,
	GAP_MIRROR_BROKEN,
	GAP_MIRROR_FULL,
	GAP_MIRROR_DIFFERS,
	GAP_MIRROR_UNFENCED,
	GAP_MIRROR_UNDEFINED,
	GAP_KINDS,
};

/* In ascending order of concern. */
enum gap_level {
	GAP_IS_CLOSED,
	GAP_IS_UNASKED, /* no setting promises that protection */
	GAP_IS_PASSING, /* routine work has opened it, and will close it */
	GAP_IS_PROBLEM,
};

enum gap_alarm {
	GAP_ALARM_BACKUP,
	GAP_ALARM_REPLICA,
	GAP_ALARM_SNAPSHOT,
	/* These two must last for some minutes. */
	GAP_ALARM_DOWN,
	GAP_ALARM_PROTECTION, /* also if one of the first three is silent */
	GAP_ALARM_OTHER,      /* that of a host, of HA, or of the VM's state */
};

/* It follows the consequence for the VM. */
enum gap_urgency {
	GAP_TODAY, /* the VM lacks a backup or failover that it was promised */
	GAP_NO_HURRY, /* it still has both, as far as is known */
	GAP_ACT_NOW,  /* it is down, or its data goes unless somebody acts */
};

struct gap_info {
	const char *name;     /* for scripts: "no-replica" */
	const char *word;     /* at most 11 columns */
	const char *sentence; /* a pattern of phrase.h */
	enum remedy_id remedy;
	enum gap_alarm alarm;
	enum gap_urgency urgency;
	/* It is one of the stages of a copy that is not made. These follow each
	 * other, and so share an alarm. Any other gap has its own. */
	bool is_stage;
	bool is_evident; /* the description of its protection implies it */
	bool needs_host; /* the absence of its host explains it */
	bool is_fault;   /* but maintenance does not excuse it */
};

extern const struct gap_info gap_infos[GAP_KINDS];

/* For a caller that needs more than the worst gap. */
struct gap_search {
	enum gap_kind only; /* opens no gap with another alarm; or GAP_NONE */
	bool opened[GAP_KINDS]; /* all that the judge has tried to open */
};

/* Whether they are equal, or stages of one fault. */
bool gap_shares_alarm(enum gap_kind a, enum gap_kind b);

/* Its pointers hold until the model changes. */
struct gap {
	enum gap_kind kind;
	enum gap_level level;
	const struct vm *vm;
	const struct host *host; /* or NULL */
	/* That host, if the gap only follows from its outage or maintenance. */
	const struct host *away;
	struct remedy remedy;
	char why[NOTICE_TEXT];     /* from a failed job or check; or "" */
	struct gap_search *search; /* or NULL */
};

/* For the judges. The first of the worst gaps stays: gap_open returns whether
 * this is it. It is a problem with the table's remedy, unless its host is away.
 * The host may be MODEL_NONE, and why NULL. */
void gap_init(struct gap *g, const struct vm *vm);
bool gap_open(struct gap *g, enum gap_kind kind, uint32_t host, const char *why,
    const struct model *m);
/* The same for one that is passing if routine work explains it. */
bool gap_expect(struct gap *g, enum gap_kind kind, uint32_t host,
    bool is_routine, const struct model *m);

/* Passes on the worst gap that the judge opens, and then each other one that
 * has an alarm of its own. For these, it asks the judge again. */
void gap_for_each(const struct vm *vm, void (*judge)(void *arg, struct gap *g),
    void (*take)(void *arg, const struct gap *g), void *arg);

/* A clause about the VM, or "". Returns out. */
const char *
gap_text(char out[NOTICE_TEXT], const struct gap *g, const struct model *m);

#endif
