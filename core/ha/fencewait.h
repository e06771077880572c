#ifndef CORE_FENCEWAIT_H
#define CORE_FENCEWAIT_H

#include "core/base/mono.h"

/* When a host that Corosync has lost may lose its power. The caller polls, and
 * does what fencewait_next() returns. */

enum {
	FENCEWAIT_PAUSE_MS = 1000, /* before each FENCEWAIT_POLL */
	FENCEWAIT_TEXT = 256,
	FENCEWAIT_TURNS = 13, /* the longest wait with a fast device */
};

enum fence_power { POWER_UNASKED, POWER_UNKNOWN, POWER_ON, POWER_OFF };

/* The device is asked first, so that the other facts are fresh. */
struct fence_poll {
	enum fence_power power;
	int64_t power_ms; /* how long that answer took */
	bool held;        /* read together with the device */
	bool answers;     /* the target replies to a ping */
	bool alone;       /* it does not, nor does anything on its networks */
	bool isolated;    /* there is a gateway, and it does not reply */
	bool member;
	struct mono lost; /* when Corosync's membership last changed */
};

enum fencewait_step {
	FENCEWAIT_POLL, /* without the device */
	FENCEWAIT_ASK,  /* poll with the device */
	/* These end the wait. */
	FENCEWAIT_CUT,
	FENCEWAIT_IS_OFF,
	FENCEWAIT_IS_MEMBER,
	FENCEWAIT_BLOCKED,
};

/* Of this host. A majority has no rival, and so takes no turns. */
enum fence_order { FENCE_MAJORITY, FENCE_FIRST, FENCE_SECOND };

/* Set the first three members, and zero the rest. */
struct fencewait {
	int64_t token_ms; /* the least wait; 0 if the caller has waited */
	enum fence_order order;
	struct mono began;

	struct fence_poll last;
	bool polled;
	bool had_outage;
	bool counting;    /* the device works, and nothing has changed since */
	bool confirmed;   /* by its second answer */
	struct mono due;  /* of the next question to the device, or the cut */
	int64_t power_ms; /* of the answer that began the count */
	struct mono cut_by;     /* for FENCEWAIT_CUT; may be MONO_NEVER */
	struct mono retry_from; /* a cut that lasts until then lacked time */
};

enum fencewait_step fencewait_next(struct fencewait *w,
    const struct fence_poll *p, struct mono now);
/* Writes the facts of that poll and the step that followed, as the rest of a
 * sentence about the target. Returns out. */
const char *
fencewait_describe(char out[FENCEWAIT_TEXT], const struct fencewait *w,
    const struct fence_poll *p, enum fencewait_step step);
/* Whether the cut is only seconds away. The peer's turn is over by then. */
bool fencewait_is_near(const struct fencewait *w, struct mono now);
/* After a cut that has left the power on: whether to go on with FENCEWAIT_ASK.
 */
bool fencewait_resume(struct fencewait *w, struct mono now);

/* The token_ms for a pair whose Corosync has that token. Its short consensus
 * saves about one token, which only a host that is off may gain from. */
int64_t fencewait_pair_token_ms(int64_t corosync_ms);
/* The same while only one of its hosts may have that short consensus. */
int64_t fencewait_skewed_token_ms(int64_t corosync_ms);
/* The time that one host gets to cut the other's power. */
int64_t fencewait_turn_ms(int64_t token_ms);

#endif
