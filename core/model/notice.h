#ifndef CORE_NOTICE_H
#define CORE_NOTICE_H

#include "core/base/span.h"
#include "core/model/model.h"

/* Small facts that guard, consoles and walls share through the journal, beside
 * alarm acknowledgements. Each expires. noticekind.c has their traits. */

enum notice_kind {
	NOTICE_GUARD,   /* of the cluster: why HA is not armed, or "" */
	NOTICE_HOLD,    /* of the cluster: who put HA on hold */
	NOTICE_TROUBLE, /* of a host: what guard cannot resolve */
	NOTICE_FENCED,  /* of a host: the fence action that proved it off */
	NOTICE_STOPPED, /* of a VM: a text below, or its host's boot id */
	NOTICE_DOWN,    /* of a host: why it runs no VM; see notice_is_down */
	NOTICE_DISTRUSTED,  /* of a host: its device said off while it ran */
	NOTICE_UNFENCEABLE, /* of a lost host: no device can prove it off */
	NOTICE_PINGED,      /* of "WITNESS\tADDRESS": that ping has worked */
	NOTICE_FORECAST,  /* of a host: what guard would do if it failed now */
	NOTICE_STAY_DOWN, /* of a host: how many of its VMs that leaves down */
	NOTICE_UNEXPLAINED, /* of a VM: why it is unknown whether it crashed */
	NOTICE_LEFT_DOWN,   /* of a VM: why guard does not start it */
	NOTICE_LOST_JOBS,   /* what a move of guard has left undone */
	NOTICE_RAN,         /* of a VM with disks: the host where it ran last */
	NOTICE_OUTDATED,    /* of "HOST/VM": the host that took the VM over */
	NOTICE_UNFINISHED,  /* of a token: core/commands/unfinished.h */
	NOTICE_DISKS,       /* of a host: its lines in the last inventory */
	NOTICE_REPLICA,     /* of "HOST/VM": core/model/replication.h */
	NOTICE_COPY,        /* of "HOST\tVM": core/model/copyindex.h */
	NOTICE_STARTED,     /* of a VM with disks: where a job let it run */
	NOTICE_PENDING,     /* of "HOST\tVM": core/model/defpending.h */
	NOTICE_BACKUP,      /* the last good one; see backupstate.h */
	NOTICE_BACKUP_BEGUN, /* a job has the first one */
	/* Of a VM: the last such job, with its error or "". */
	NOTICE_BACKUP_TRIED,
	NOTICE_BACKUP_VERIFIED,
	NOTICE_BACKUP_TESTED,
	NOTICE_REPLICATED,      /* of "HOST/VM": the source of its replica */
	NOTICE_REPLICA_TRIED,   /* of the same: the last round's error, or "" */
	NOTICE_REPLICA_FAILING, /* of the same: the first such error in a row */
	NOTICE_REPLICA_TOOK,    /* of the same: the last good round's seconds */
	NOTICE_SNAPSHOT,        /* of its volume's name: it was taken */
	NOTICE_GUARD_FILE,      /* of the cluster: guard's configuration */
	NOTICE_POWERED,         /* of a host: switched on; its life in ms */
	NOTICE_AWAITED,         /* of a host: it may boot until that date */
	NOTICE_VERDICT,         /* of a VM: that of its last restore test */
	NOTICE_DELETED,         /* of a VM that had backups */
	NOTICE_RENAMED,         /* of a VM: its former name */
	NOTICE_FULL,     /* of "HOST/POOL": core/protect/poolforecast.h */
	NOTICE_WANTED,   /* of a VM: core/model/wanted.h */
	NOTICE_RESTARTS, /* of a VM: how often guard has started it */
	NOTICE_STOP_DUE, /* of a VM: another journal had it stopped */
	NOTICE_HALT,     /* of a host: its boot ID; dated at the deadline */
	NOTICE_DECIDED,  /* core/model/decision.h */
	/* Of a VM: the last repair or comparison, with its error or "". */
	NOTICE_MIRROR_TRIED,
	NOTICE_MIRROR_VERIFIED,
	NOTICE_REPLICA_TESTED,     /* of "HOST/VM": why its last test failed */
	NOTICE_BACKUP_LOCKED,      /* the attempt of that time met a lock */
	NOTICE_BACKUP_NO_SNAPSHOT, /* or disks that can have no snapshot */
	NOTICE_BACKUP_DAMAGED,     /* the evidence that calls for a repair */
	NOTICE_BACKUP_PAUSED,      /* of a VM: another job needs its claim */
	NOTICE_NOT_HOURLY,         /* of a VM: core/model/hourly.h */
	NOTICE_HOURLY_ROOM,        /* of a store: likewise */
	NOTICE_BACKUP_MISSING,     /* the backups that have vanished */
	NOTICE_STORE,              /* core/model/storestate.h */
	NOTICE_STORE_ROOM,         /* likewise */
	NOTICE_SHEET,              /* of the cluster: core/restore/sheet.h */
	NOTICE_POOL,               /* of a host: core/model/poolfill.h */
	/* See core/alarms/incident.h. */
	NOTICE_INCIDENT,       /* of its ID */
	NOTICE_INCIDENT_VM,    /* of "ID/VM" */
	NOTICE_INCIDENT_ACK,   /* of its ID: who has acknowledged it */
	NOTICE_INCIDENT_CAUSE, /* of its ID: why a reboot failed */
	NOTICE_BOOT,      /* of a host: its boot ID, when guard last saw it */
	NOTICE_STARTING,  /* of a VM: where a job is about to start it */
	NOTICE_PROMOTED,  /* of a VM: the time of that replica, in ms */
	NOTICE_KEPT,      /* of "HOST/VM": the label of its lost writes */
	NOTICE_ABANDONED, /* of a host: a job starts its VM elsewhere */
	NOTICE_ABSENT,    /* of a host: it was away in the last minutes */
	NOTICE_SENT,      /* of an alarm: core/monitor/episode.h */
	NOTICE_SENDER,    /* of the cluster: the host that guard runs on */
	NOTICE_REPORT,    /* of the cluster: the last weekly report, in ms */
	NOTICE_OUTLIVED,  /* of "HOST/BOOT_ID": HOST, off in that peer's boot */
	NOTICE_UNLINKED, /* of a VM: the autostart entry that a job took away */
	NOTICE_REWOUND,  /* of a VM: "restore" or "rollback", its last one */
	NOTICE_REWOUND_TO, /* of a VM: the time of that point, by utc_text */
	NOTICE_UNDONE,     /* the same or "", once a replica has undone that */
	NOTICE_VERIFIED,   /* of a host: its devices are its own; see below */
	NOTICE_SAVED, /* of a VM: the file that its last stop has saved it to */
	NOTICE_MOVING,    /* of "HOST/VM": a move fills it, in that boot */
	NOTICE_SURGE,     /* of a VM: core/model/surgestate.h */
	NOTICE_SURGE_ACK, /* likewise */
	NOTICE_PARKED,    /* of a deleted VM's backups: see jobs_name.c */
	NOTICE_BLOCKER,   /* of a host: core/model/blocker.h */
	NOTICE_VM_PAUSED, /* of a VM: core/model/pausestate.h */
	/* Of a VM: core/model/difference.h. */
	NOTICE_DIFFERENCE,
	NOTICE_DIFFERENCE_LATEST,
	NOTICE_DIFFERENCE_ACK,
	NOTICE_REMOVAL, /* core/model/removal.h */
	NOTICE_REMOVAL_ACK,
	NOTICE_SILENCE,  /* of a VM: who has silenced its alarms */
	NOTICE_MIGRATED, /* of a VM: core/model/uptime.h */
	/* See core/jobs/cancel.h. */
	NOTICE_CANCEL,     /* of a job's key: who wants it cancelled */
	NOTICE_CANCELLING, /* of the same: what the job still waits for */
	NOTICE_BACKUPS_POSTPONED,     /* of a VM: by whom */
	NOTICE_ROUNDS_POSTPONED,      /* likewise */
	NOTICE_TESTS_POSTPONED,       /* of the cluster: by whom */
	NOTICE_COMPARISONS_POSTPONED, /* likewise */
	NOTICE_KINDS,
};

/* The texts of NOTICE_STOPPED. With a boot ID, it holds until that host reboots
 * or is down. */
#define NOTICE_BY_OPERATOR "operator"
#define NOTICE_PREEMPTED   "preempted"
#define NOTICE_INTERRUPTED "interrupted" /* a job did not start it again */

/* The verdict of a step that leads to NOTICE_BACKUP_NO_SNAPSHOT. */
#define NOTICE_NO_SNAPSHOT "no-snapshot"

/* The text of a NOTICE_HOLD that ends when the hosts are back. */
#define NOTICE_BY_HALT "cluster stop"

/* The text of NOTICE_VERIFIED if the devices have switched their host. */
#define NOTICE_SWITCHED "switched"

/* The texts of NOTICE_DOWN. */
#define NOTICE_OFF       "off"
#define NOTICE_CONFIRMED "confirmed"
#define NOTICE_EMPTY     "maintenance"

/* The life of a notice that stays until it is withdrawn. */
#define NOTICE_LASTING_MS (INT64_C(20) * 365 * 86400000)
/* As long as there are statistics under the former name. */
#define NOTICE_RENAMED_MS (INT64_C(370) * 86400000)
/* As long as a host may stay away. */
#define NOTICE_DECIDED_MS (INT64_C(370) * 86400000)

enum {
	NOTICE_RENEWED_MS = 30000,  /* then others take guard for dead */
	NOTICE_POWERED_MS = 300000, /* if it has no text */
	NOTICE_AWAITED_MS = 300000, /* for the fence after that deadline */
	NOTICE_ABSENT_MS = 300000,
	NOTICE_MOVING_MS = 300000,
	NOTICE_PAUSED_MS = 300000,
	NOTICE_STARTING_MS = 900000,
	NOTICE_POOL_MS = 3600000,
	NOTICE_RESTARTS_MS = 3600000,
	NOTICE_LOST_MS = 86400000,
	NOTICE_BEGUN_MS = 2 * 86400000,
};

enum { NOTICE_KEY = 400, NOTICE_TEXT = 400 };

struct notice {
	enum notice_kind kind;
	uint32_t cluster;
	const char *name; /* of the host or VM; "" for the cluster */
	const char *text;
	int64_t until_ms; /* wall clock; 0 withdraws it */
};

struct notice_sink {
	void (*put)(void *arg, const struct notice *n);
	void *arg;
};

/* One that begins now, with the life of its kind. It borrows the texts. */
struct notice notice_now(const struct model *m, enum notice_kind kind,
    uint32_t cluster, const char *name, const char *text);
/* When it began, by the wall clock. Its kind must have a fixed life. */
int64_t notice_at_ms(const struct notice *n);

void notice_key(char out[NOTICE_KEY], const struct conf *conf,
    const struct notice *n);
/* From a journal row, whose texts it borrows. False: the row is no notice about
 * a cluster of this configuration. */
bool notice_read(struct notice *n, const struct conf *conf, const char *key,
    int64_t until_ms, const char *text);

/* For other machines, which get only the notices that raise alarms: none that
 * permits or forbids an action. False: it is not one of those. */
bool
notice_to_span(struct span *s, const struct conf *conf, const struct notice *n);
bool notice_from_span(struct notice *n, const struct conf *conf,
    const struct span *s);

/* Declares that the model gets the journal's notices, as a replay does not. */
void notice_follow(struct model *m);
bool notice_is_followed(const struct model *m);
void notice_apply(struct model *m, const struct notice *n);
/* NULL if there is none or it has expired. */
const struct notice *notice_find(const struct model *m, enum notice_kind kind,
    uint32_t cluster, const char *name);
/* Whether it came in the last seconds, while the hosts were being observed, so
 * that their reports may not show its news yet. n may be NULL. */
bool notice_is_recent(const struct model *m, const struct notice *n);
/* The notice of that kind after another one, or the first for NULL. */
const struct notice *notice_next(const struct model *m, enum notice_kind kind,
    const struct notice *after);
/* Moves n, whose name is "" at first, to a copy of the next one of its kind and
 * cluster. Notices may be written between the calls. False after the last. */
bool notice_step(const struct model *m, struct notice *n);

/* Writes a lasting notice if that changes it. A text of NULL withdraws it. */
void notice_keep(const struct model *m, struct notice n,
    const struct notice_sink *to);

/* The time since that moment by the wall clock. INT64_MAX if it lies in the
 * future, by more than two clocks may differ: the age is then unknown. */
int64_t notice_since_ms(const struct model *m, int64_t wall_ms);
/* The age of a lasting notice about a VM; INT64_MAX if there is none, or it is
 * unknown. */
int64_t notice_age_ms(const struct model *m, enum notice_kind kind,
    const struct vm *vm);

/* When the host was proven off, by the wall clock; 0 if it never was or has
 * answered since. */
int64_t notice_fenced_ms(const struct model *m, const struct host *h);

/* Whether the journal has proof that this unreachable host runs no VM: it was
 * verified off, confirmed down or empty in maintenance, and not seen since. */
bool notice_is_down(const struct model *m, const struct host *h);
/* The same, for one of the texts of NOTICE_DOWN. */
bool
notice_is_down_as(const struct model *m, const struct host *h, const char *why);
/* Whether the host is known to be down, by any of these proofs, and so uses no
 * storage. Starting one of its VMs elsewhere takes a new proof. */
bool notice_host_is_down(const struct model *m, const struct host *h);
/* Whether it was just switched on, and has not answered since. */
bool notice_is_booting(const struct model *m, const struct host *h);
/* Withdraws such proofs that the model contradicts, and the NOTICE_OUTLIVED
 * that rest on them. */
void notice_review_down(const struct model *m, const struct notice_sink *to);

/* Why guard would not fail the cluster over, a hold aside. NULL if it would, or
 * is not meant to. */
const char *notice_unarmed(const struct model *m, uint32_t cluster);

/* In ascending order of concern. */
enum ha_state { HA_UNUSED, HA_ARMED, HA_HOLD, HA_UNARMED };

/* Also as text: "HA not armed: guard is not running". For CONF_NO_CLUSTER, the
 * worst of all clusters. */
enum ha_state
notice_ha(char out[NOTICE_TEXT], const struct model *m, uint32_t cluster);

#endif
