#ifndef CORE_ALARM_H
#define CORE_ALARM_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <time.h>

#include "core/alarms/incident.h"
#include "core/base/err.h"
#include "core/model/blocker.h"
#include "core/model/model.h"
#include "core/model/services.h"
#include "core/protect/healthitem.h"
#include "core/protect/vmgaps.h"

/* What is wrong, as episodes: each has a beginning, perhaps an end, and what an
 * operator did about it. They are worked out from what the model shows; the
 * model knows nothing of them. Ids are never used again. */

/* In the order in which they matter when there is no room for all. */
enum alarm_kind {
	ALARM_VM_TWICE,     /* two live domains claim its UUID */
	ALARM_INCIDENT,     /* until it is repaired and acknowledged */
	ALARM_VM_CRASHED,
	ALARM_VM_MISSING,   /* it ran, was watched, and is nowhere any more */
	ALARM_VM_LOST,      /* core/model/lost.h */
	ALARM_VM_DOWN,      /* it should run, and guard does not say why not */
	ALARM_VM_PAUSED,    /* core/model/pausestate.h */
	ALARM_VM_STALLED,   /* a disk of it does not answer */
	ALARM_HOST_DOWN,    /* no figures, for whatever reason, for too long */
	ALARM_HOST_REFUSED, /* its link waits for the operator */
	ALARM_VM_MAYBE,     /* may run twice: one of the hosts is silent */
	ALARM_HOST_MEMORY,  /* over its limit */
	ALARM_HOST_CPU,
	ALARM_VM_CPU,       /* of its vCPUs */
	ALARM_VM_NAME,      /* another VM of the cluster runs by its name */
	ALARM_VM_AUTOSTART, /* another host starts it at boot */
	ALARM_HA_UNARMED,   /* raised on the cluster's first host */
	ALARM_HA_TROUBLE,   /* guard cannot resolve something on the host */
	ALARM_HA_HOLD,      /* raised on the cluster's first host */
	ALARM_BACKUP,       /* failed or overdue */
	ALARM_STORE,        /* short of space; on the cluster's first host */
	ALARM_IDLE_STORE,   /* core/protect/store_use.h */
	ALARM_REPLICA,      /* failed or late */
	ALARM_UNFINISHED,   /* a storage job; on its cluster's first host */
	ALARM_MONITORING,   /* stale results, or database trouble */
	ALARM_SERVICE,      /* a check fails */
	ALARM_HEALTH,       /* storage, a bond or Pacemaker has failed */
	ALARM_DEGRADED,     /* or has lost its redundancy */
	ALARM_SNAPSHOT,     /* an old one ties its VM to a host */
	ALARM_PROTECTION,   /* a VM has lost what was set up for it */
	ALARM_MAINTENANCE,  /* has lasted for a day */
	ALARM_SURGE,        /* core/model/surgestate.h */
	ALARM_DIFFERENCE,   /* core/model/difference.h */
	ALARM_REMOVAL,      /* core/model/removal.h; on the cluster's first host */
	ALARM_NKINDS,
};

/* When a kind is worth getting up for; urgency.c has the exceptions. */
enum alarm_urgency {
	URGENT_BY_LEVEL,     /* "Act now" at NOTE_ALARM */
	URGENT_AS_DOWN,      /* "Act now", as its VM is down */
	URGENT_NEVER,        /* it has stopped no VM */
	URGENT_FOR_FAILOVER, /* by level, but "Today" if VMs lack a failover */
	URGENT_AFTER_REPAIR, /* likewise, once a repair has had its time */
};

enum { ALARM_AT_ONCE = -1 };

/* A row of alarm_table.c. */
struct alarm_info {
	const char *name;      /* for scripts: "host-down" */
	const char *word;      /* in few big words: "RUNS TWICE" */
	const char *sentence;  /* a pattern of phrase.h, with %N, %P and %W */
	const char *meaning;   /* for the console, without commands */
	enum note_level level; /* unless its finding has another */
	enum remedy_id remedy; /* where no better one is known */
	enum alarm_urgency urgency;
	int hold_s;       /* it must last so long, and for min_duration */
	bool has_percent; /* its figure is %W */
	bool may_follow;  /* an absent host can cause it */
	bool is_hint;     /* `status` does not count it as a problem */
	bool only_informs; /* no action restarts or moves a VM for it */
};

extern const struct alarm_info alarm_infos[ALARM_NKINDS];

enum alarm_cause {
	CAUSE_OWN,
	CAUSE_INCIDENT,
	CAUSE_ABSENCE, /* a host is unreachable, in maintenance, or just back */
};

enum alarm_state {
	ALARM_PENDING, /* not long enough to be told */
	ALARM_ACTIVE,
	ALARM_ENDED,
};

enum { ALARM_BY = 64, ALARM_RECORD = 400 };

/* What was done about an alarm, for a journal: "acked/host-down/prod/beta",
 * "silenced/...". It holds for a day at most, and no longer than the trouble. */
#define ALARM_KEPT_MS INT64_C(86400000)

#define ALARM_TAKEN_BACK 1    /* though the trouble goes on */

struct alarm_record {
	char what[ALARM_RECORD];
	int64_t until_ms;     /* wall clock; 0: it is over; or that: */
	char by[ALARM_BY];    /* of those that are heard */
};

struct alarm {
	uint64_t id;          /* in the order in which they were raised */
	enum alarm_kind kind;
	enum alarm_state state;
	enum note_level level; /* NOTE_WARNING or NOTE_ALARM */
	uint32_t cluster;
	uint32_t host;        /* it is about, or where the VM is or was */
	uint32_t vm;          /* MODEL_NONE: it is about a host */
	struct uuid uuid;     /* the VM's */
	/* ALARM_SERVICE: which. Of another machine, host is MODEL_NONE too. */
	const struct service *service;
	char *item;           /* of a health alarm: "drbd r0"; else NULL */
	struct health_item health; /* that item, parsed; else zeros */
	enum blocker blocker; /* of ALARM_HA_TROUBLE */
	/* Of a gap, as in struct vmgap; else GAP_NONE and zeros. */
	enum gap_kind gap;
	enum vmgap_loss loss;
	int64_t good_ms;
	bool of_failover;
	int64_t seen_ms;      /* of a surge or difference: its ack's date */
	bool is_urgent;       /* data goes unless somebody acts, at any level */
	enum alarm_cause cause;
	char *incident;       /* the ID of CAUSE_INCIDENT; else NULL */
	bool of_crash;        /* an incident that vm-crashed speaks for */
	bool unrelated;       /* to any host that is away, as its judge knows */
	char *name;           /* of the host or VM, as it was last called */
	char *place;          /* of the VM's host; NULL: about a host */
	char *why;            /* the host's reason; of a VM that runs twice where;
	                       * or NULL */
	enum link_trouble trouble; /* of the host */
	bool is_off;          /* of ALARM_HOST_DOWN: `why` is then the proof */
	struct mono since;    /* when the trouble began, before it was told */
	int64_t since_wall_ms;
	struct mono ended;    /* MONO_NEVER while it goes on */
	/* Per mille, or copies of a VM; -1: there is no figure to it. */
	int64_t last, worst, limit;
	unsigned merged;      /* how often it ended too shortly to count */
	bool acked;
	char acked_by[ALARM_BY];
	int64_t acked_wall_ms;
	bool silenced;
	bool by_vm_silence;         /* core/alarms/silence.h */
	struct mono silenced_until; /* MONO_NEVER: until it ends */
	/* The alarms' own: whether it is true right now, else since when it is
	 * not; whether the look under way has come by it; whether it may not be
	 * told yet, however long it lasts. */
	bool on, seen, wait;
	struct mono off;
	int64_t noted_ack_ms; /* of its incident, at the last look */
};

enum {
	ALARMS_LIVE_MAX = 2000, /* further ones of no worse kind are only
	                         * counted */
	ALARMS_ENDED_MAX = 200, /* the oldest are forgotten first */
};

struct alarm_counts {
	size_t active;
	size_t loud[NOTE_ALARM + 1]; /* by level; neither of these two: */
	size_t acked, silenced;
	size_t folded[NOTE_ALARM + 1]; /* else they would be loud */
	size_t untold; /* for which there was no room */
};

struct alarms;

/* conf must outlive them. */
struct alarms *alarms_new(const struct conf *conf);
void alarms_free(struct alarms *a);

/* Looks at the model, if it changed and the last look is long enough ago, and
 * lets time pass. *next is lowered to when it is worth calling again. Returns
 * whether anything was raised or ended. */
bool alarms_update(struct alarms *a, const struct model *m, struct mono now,
    int64_t wall_ms, struct mono *next);

/* How long a condition must last before it raises an alarm. */
int64_t alarms_hold_ms(const struct alarms *a, enum alarm_kind kind);

struct alarm_counts alarms_count(const struct alarms *a);

/* How many running VMs lack the failover that they were promised. */
size_t alarms_without_failover(const struct alarms *a, uint32_t cluster);

/* Of one kind: those that go on and are loud, and those that somebody knows
 * of. */
struct alarm_kind_counts {
	size_t loud[NOTE_ALARM + 1], known, folded[NOTE_ALARM + 1];
};

struct alarm_kind_counts alarms_count_kind(const struct alarms *a,
    enum alarm_kind kind);

/* Those that go on by level, those that nobody took care of first, the newest
 * first, and below an incident its followers;
 * then those that ended, the last one first. Pointers hold until the
 * next update. Returns how many were put into v. */
size_t alarms_list(const struct alarms *a, const struct alarm *v[],
    size_t most);
/* NULL when it is forgotten. */
const struct alarm *alarms_find(const struct alarms *a, uint64_t id);
/* The worst that goes on about a host (vm MODEL_NONE) or VM, or NULL. */
const struct alarm *alarms_about(const struct alarms *a, uint32_t host,
    uint32_t vm);

/* The worst that goes on of those that `is` says yes to, or NULL. */
const struct alarm *alarms_worst(const struct alarms *a,
    bool (*is)(const void *arg, const struct alarm *x), const void *arg);

/* The worst of those that were raised since the last call with this *seen and
 * are loud, or NULL. Begin with 0. */
const struct alarm *alarms_news(const struct alarms *a, uint64_t *seen);

/* The id of the newest one, and how many of those after it are loud. */
uint64_t alarms_last(const struct alarms *a);
size_t alarms_count_since(const struct alarms *a, uint64_t id);

/* Neither acknowledged nor silenced nor folded, and going on. */
bool alarm_is_loud(const struct alarm *x);
/* A repaired incident. alarms_count_kind leaves it out. */
bool alarm_is_past(const struct alarm *x);
/* It only follows from something else. A host or VM that is down is never
 * folded. */
bool alarm_is_folded(const struct alarm *x);
/* Whether an absent host can cause an alarm like this. */
bool alarm_may_follow(const struct alarm *x);
/* The VM of which the alarm says that it is down; or NULL. */
const char *alarm_down_vm(const struct alarm *x);
bool alarm_follows(const struct alarm *x, const struct incident *i);
/* Whether any alarm does, even a pending one. */
bool alarms_follow_from(const struct alarms *a, const struct incident *i);
/* Whether the alarm of a backup has done so for an hour. */
bool alarms_backups_wait(const struct alarms *a, const struct incident *i);

/* They hold until the next update. */
const struct incidents *alarms_incidents(const struct alarms *a);
/* The one that the alarm is, or follows from; or NULL. */
const struct incident *alarms_incident_of(const struct alarms *a,
    const struct alarm *x);

/* Somebody knows. A VM that is missing is taken to be stopped on purpose: its
 * alarm ends. False when there is nothing to acknowledge. */
bool alarms_ack(struct alarms *a, uint64_t id, const char *by, struct mono now,
    int64_t wall_ms);
/* All but surges and differences: acknowledging those gives up backups. */
size_t alarms_ack_all(struct alarms *a, const char *by, struct mono now,
    int64_t wall_ms);
/* The incidents of that host, VM or cluster, all for "", or else the alarms of
 * that kind; with "KIND NAME", only those of that subject.
 * Writes at least one line to the empty `done`. */
int alarms_ack_named(struct alarms *a, const char *name, const char *by,
    struct buf *done, struct err *err);
/* Gives an active alarm what an earlier process knew of it: when it began, and
 * who acknowledged it when; ack_ms may be 0. */
void alarms_resume(struct alarms *a, uint64_t id, int64_t since_wall_ms,
    int64_t ack_ms, const char *by);
/* Nobody does after all; false: nobody did. */
bool alarms_unack(struct alarms *a, uint64_t id, struct mono now,
    int64_t wall_ms);
/* Until a moment, or MONO_NEVER: until it ends. */
bool alarms_silence(struct alarms *a, uint64_t id, struct mono until);

/* The next record to be kept, of what was done here; false: there is none. */
bool alarms_take_record(struct alarms *a, struct alarm_record *r);
/* That a VM will have that trouble by what was just done to it on purpose: whoever hears
 * of it is not alarmed. */
void alarm_record_meant(struct alarm_record *r, enum alarm_kind kind,
    const char *cluster, const struct uuid *uuid, const char *name,
    int64_t wall_ms);
/* As a journal has it. */
void alarm_record_read(struct alarm_record *r, const char *what,
    int64_t until_ms, const char *by);
/* One that is kept, from before or from another console. */
void alarms_heard(struct alarms *a, const struct alarm_record *r,
    struct mono now, int64_t wall_ms);

const char *alarm_kind_name(enum alarm_kind k); /* "host-down" */
/* By the first n bytes; ALARM_NKINDS if there is none. */
enum alarm_kind alarm_kind_named(const char *name, size_t n);
const char *alarm_state_name(const struct alarm *x); /* "acked", "active" */
bool alarm_has_percent(enum alarm_kind k);

/* What is wrong: "alpha does not answer", with the figure. */
void alarm_sentence(const struct alarm *x, char *out, size_t size);
const char *alarm_word(enum alarm_kind k);

/* That moment by the wall clock, in the time zone of the messages. */
struct tm alarm_local_time(const struct model *m, int64_t wall_ms);

#endif
