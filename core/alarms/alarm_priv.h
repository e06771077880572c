#ifndef CORE_ALARM_PRIV_H
#define CORE_ALARM_PRIV_H

/* What the alarms' own files share; nobody else includes this. */

#include "core/alarms/alarm.h"
#include "core/alarms/alarm_hold.h"
#include "core/protect/gap.h"

struct alarm_kept {
	struct alarm_record r;
	struct mono heard;
	bool met; /* there was such an alarm */
};

struct alarms {
	const struct conf *conf;
	struct alarm **live; /* pending and active, by kind and subject */
	size_t nlive, live_cap;
	struct alarm *ended[ALARMS_ENDED_MAX]; /* a ring */
	uint64_t nended;
	uint64_t last_id;
	size_t untold;
	bool looked;
	uint64_t model_generation; /* at the last look, */
	struct mono look;          /* which was then */
	struct mono awake;         /* since then there were no long gaps */
	struct alarm_kept *kept;   /* what the journal has */
	size_t nkept, kept_cap;
	struct alarm_record *new;  /* what it is to have */
	size_t nnew, new_cap;
	struct incidents incidents;
	struct mono gaps_due;      /* the costly ones */
	size_t *without_failover;  /* VMs, by cluster */
	size_t nclusters;
	/* Of the update under way. */
	struct mono now;
	int64_t wall_ms;
};

enum alarm_truth {
	TRUTH_YES,
	TRUTH_NO,
	TRUTH_UNKNOWN, /* nothing new: what is told goes on */
};

/* What is known of one possible alarm at this moment. With zeros, it has just
 * become true, at the level of its kind. */
struct finding {
	enum alarm_kind kind;
	const struct host *host;
	const struct vm *vm; /* or NULL */
	const char *why;     /* or NULL */
	const struct service *service; /* or NULL; with one, host may be NULL */
	const char *item;    /* NULL unless a subject has several of the kind */
	enum alarm_truth truth;
	enum note_level level;
	struct mono since;
	int64_t value, limit; /* of a kind that has a percentage */
	const struct health_item *health; /* of that item; or NULL */
	const struct incident *incident; /* of ALARM_INCIDENT */
	bool unrelated;
	int64_t patience_ms; /* it is routine work for so long */
	const struct vmgap *gap; /* or NULL */
	bool is_urgent;
	bool is_off;
	enum blocker blocker;
	int64_t seen_ms;
};

/* Where in live the first of that subject is, or would have to be put. */
size_t alarms_position(const struct alarms *a, enum alarm_kind kind,
    uint32_t subject);
/* Moves that live one to those that ended. */
void alarms_end(struct alarms *a, size_t i, struct mono when);

/* NULL when that alarm is neither pending nor active. */
struct alarm *alarms_live(const struct alarms *a, enum alarm_kind kind,
    uint32_t host, uint32_t vm);
void alarms_note(struct alarms *a, const struct finding *f);

/* alarm_keep.c: what was done about that one is to be kept; is it known from
 * before; it has ended. */
void alarms_keep_ack(struct alarms *a, const struct alarm *x);
void alarms_keep_unack(struct alarms *a, const struct alarm *x);
void alarms_keep_silence(struct alarms *a, const struct alarm *x);
void alarms_recall(struct alarms *a, struct alarm *x);
void alarms_keep_end(struct alarms *a, const struct alarm *x);
/* Forgets what came to no alarm in time. */
void alarms_drop_unmet(struct alarms *a);

/* alarm_judge.c: finds all that is wrong. */
void alarms_judge(struct alarms *a, const struct model *m);
/* alarm_gaps.c */
extern const enum alarm_kind alarm_of_gap[GAP_ALARM_OTHER];
void alarms_judge_gaps(struct alarms *a, const struct model *m);
/* alarm_cause.c */
void alarms_judge_incidents(struct alarms *a, const struct model *m);
/* Whether it is about a stopped VM whose disks will return with its host. */
bool alarm_can_await_host(const struct alarm *x, const struct model *m);
void alarms_find_cause(const struct alarms *a, struct alarm *x,
    const struct model *m);
/* alarm_hold.c. These look at the alarms of x's kind and VM. */
/* Whether none is earlier. */
bool alarm_hold_is_oldest(const struct alarms *a, const struct alarm *x);
/* Returns the oldest that is not acknowledged; or NULL. */
const struct alarm *alarm_hold_first_open(const struct alarms *a,
    const struct alarm *x);
/* Returns the date for the journal's acknowledgement, which covers none that is
 * unacknowledged, and so no later one either; 0 if it covers none. */
int64_t alarm_hold_acked_ms(const struct alarms *a, const struct alarm *x);
/* alarm_surge.c */
void alarms_judge_surges(struct alarms *a, const struct model *m);
/* Says what its acknowledgement has released. */
void alarm_surge_put_acked(struct buf *done, const struct alarms *a,
    const struct alarm *x);
struct remedy alarm_surge_remedy(const struct alarm *x, const struct vm *vm,
    const struct model *m);
/* alarm_difference.c */
void alarms_judge_differences(struct alarms *a, const struct model *m);
struct remedy alarm_difference_remedy(const struct alarm *x,
    const struct vm *vm, const struct model *m);
/* alarm_services.c */
void alarms_judge_services(struct alarms *a, const struct model *m);

/* alarm_cause.c: whether it names the jobs that a move of guard has broken off. */
bool alarm_is_about_lost_jobs(const struct alarm *x);
/* Whether that notice belongs to an incident which is over. */
bool alarms_have_settled(const struct alarms *a, const struct notice *lost_jobs);

#endif
