/* The wait lets a fault pass. It begins when the fence device answers, so after
 * an outage, however long that was. Any change in the network restarts it.
 *
 * The turns keep a split pair from cutting each other's power. They count from
 * the change of membership, which both sides see, and no wait moves them. */
#include "core/ha/fencewait.h"

#include <stdio.h>

enum {
	LEAST_TURN_MS = 20000,
	RETRY_MS = 2000,
	NEAR_MS = 6000,
	MOST_BLOCKED_MS = 12000,
	QUERIES_MS = 4000, /* what the two queries add to the shortest wait */
	JITTER_MS = 5000,  /* between two answers of a device */
};

enum { TURNS_MAY_REJOIN = 2, TURNS_ISOLATED = 3 };

/* The last round of a cycle has long turns, for a slow device. */
enum { SHORT_ROUNDS = 3, LONG_TURN = 4 };

struct turn {
	struct mono from, begin_by, cut_by;
	bool is_short;
};

int64_t
fencewait_pair_token_ms(int64_t corosync_ms)
{
	return 2 * corosync_ms;
}

/* The hosts then differ in `lost` by up to 1.2 tokens more. The gap between two
 * turns is 0.4 of a turn, so three tokens widen it by as much. */
int64_t
fencewait_skewed_token_ms(int64_t corosync_ms)
{
	return LEAST_TURN_MS + 3 * corosync_ms;
}

int64_t
fencewait_turn_ms(int64_t token_ms)
{
	return token_ms > LEAST_TURN_MS ? token_ms : LEAST_TURN_MS;
}

/* That host's first turn in which a cut can still begin at t, or later. The gap
 * after cut_by lets the power drop, and covers the sides' difference in `lost`.
 */
static struct turn
next_turn(const struct fencewait *w, bool of_first, struct mono t)
{
	int64_t turn_ms = fencewait_turn_ms(w->token_ms);
	int64_t cycle_ms = 2 * (SHORT_ROUNDS + LONG_TURN) * turn_ms;
	struct mono end = mono_add_ms(w->last.lost, w->token_ms + QUERIES_MS);

	if (w->order == FENCE_MAJORITY)
		return (struct turn){ t, MONO_NEVER, MONO_NEVER, false };
	end =
	    mono_add_ms(end, (mono_diff_ms(t, end) / cycle_ms - 1) * cycle_ms);
	for (int i = 0;; i++) {
		bool is_long = i / 2 % (SHORT_ROUNDS + 1) == SHORT_ROUNDS;
		struct turn turn = { .from = end, .is_short = !is_long };

		end = mono_add_ms(end, is_long ? LONG_TURN * turn_ms : turn_ms);
		turn.begin_by = mono_add_ms(end, -turn_ms / 2);
		turn.cut_by = mono_add_ms(end, -turn_ms * 2 / 5);
		if ((i % 2 == 0) == of_first && mono_before(t, turn.begin_by))
			return turn;
	}
}

/* If the device is slow, the peer's is likely to need a long turn too. */
static struct mono
end_of_peers_turn(const struct fencewait *w, struct mono t)
{
	bool is_slow = w->power_ms >= fencewait_turn_ms(w->token_ms) / 5;
	struct turn turn = { .cut_by = t };

	do
		turn = next_turn(w, w->order != FENCE_FIRST, turn.cut_by);
	while (is_slow && turn.is_short);
	return turn.cut_by;
}

/* Corosync rejoins within about one token: knet needs two pongs, a quarter of
 * that apart, and then the rings merge (corosync.conf(5)). An isolated host
 * outwaits its peer, and then leaves it a turn. */
static struct mono
end_of_wait(const struct fencewait *w, struct mono now)
{
	int64_t turn_ms = fencewait_turn_ms(w->token_ms);
	struct mono end = mono_add_ms(now, w->token_ms);

	if (w->last.isolated && w->order != FENCE_MAJORITY) {
		end = mono_add_ms(end, TURNS_ISOLATED * turn_ms);
		return end_of_peers_turn(w, end);
	}
	if (w->last.answers || w->had_outage)
		return mono_add_ms(end, TURNS_MAY_REJOIN * turn_ms);
	return end;
}

static enum fencewait_step
await_turn(struct fencewait *w, struct mono now)
{
	struct turn turn = next_turn(w, w->order == FENCE_FIRST, now);

	w->cut_by = turn.cut_by;
	w->retry_from = turn.is_short ? turn.begin_by : MONO_NEVER;
	return mono_reached(turn.from, now) ? FENCEWAIT_CUT : FENCEWAIT_POLL;
}

static void
follow_network(struct fencewait *w, const struct fence_poll *p, struct mono now)
{
	if (!w->polled || p->answers != w->last.answers ||
	    p->isolated != w->last.isolated || p->alone != w->last.alone) {
		w->counting = w->confirmed = false;
		w->due = now;
	}
	if (p->power == POWER_UNKNOWN || p->alone ||
	    (w->last.isolated && !p->isolated))
		w->had_outage = true;
	w->last = *p;
	w->polled = true;
}

/* Pacemaker tries again, and acts on a manual confirmation only in between. */
static enum fencewait_step
block(struct fencewait *w, struct mono now)
{
	int64_t ms = mono_diff_ms(now, w->began);

	w->counting = w->confirmed = false;
	w->due = mono_add_ms(now, RETRY_MS);
	if (ms >= w->token_ms || ms >= MOST_BLOCKED_MS)
		return FENCEWAIT_BLOCKED;
	return FENCEWAIT_POLL;
}

enum fencewait_step
fencewait_next(struct fencewait *w, const struct fence_poll *p, struct mono now)
{
	if (p->member)
		return FENCEWAIT_IS_MEMBER;
	follow_network(w, p, now);
	if (w->confirmed)
		return await_turn(w, now);
	if (p->power == POWER_UNASKED)
		return mono_reached(w->due, now) ? FENCEWAIT_ASK :
						   FENCEWAIT_POLL;
	if (p->power == POWER_OFF && !p->answers)
		return FENCEWAIT_IS_OFF;
	if (p->power != POWER_ON || p->held || p->alone)
		return block(w, now);
	/* Agents retry, so a late answer may hide an outage. */
	if (w->counting && p->power_ms <= w->power_ms + JITTER_MS) {
		w->confirmed = true;
		return await_turn(w, now);
	}
	w->counting = true;
	w->power_ms = p->power_ms;
	w->due = end_of_wait(w, now);
	w->cut_by = w->retry_from = MONO_NEVER;
	return mono_reached(w->due, now) ? FENCEWAIT_CUT : FENCEWAIT_POLL;
}

static const char *
describe_step(const struct fencewait *w, enum fencewait_step step)
{
	switch (step) {
	case FENCEWAIT_POLL:
	case FENCEWAIT_ASK: break;
	case FENCEWAIT_CUT: return "cutting its power";
	case FENCEWAIT_IS_OFF: return "it is off already";
	case FENCEWAIT_IS_MEMBER: return "it keeps its power";
	case FENCEWAIT_BLOCKED: return "giving up";
	}
	if (w->confirmed)
		return "waiting for this host's turn";
	return w->counting ? "waiting for it to rejoin" :
			     "no cut is allowed yet";
}

const char *
fencewait_describe(char out[FENCEWAIT_TEXT], const struct fencewait *w,
    const struct fence_poll *p, enum fencewait_step step)
{
	char wait[64] = "";

	if (step == FENCEWAIT_POLL && w->counting && !w->confirmed)
		snprintf(wait, sizeof wait,
		    ", until %lld s after this call began",
		    (long long)mono_diff_ms(w->due, w->began) / 1000);
	snprintf(out, FENCEWAIT_TEXT, "%s, and answers %s%s%s: %s%s",
	    p->member ? "is in Corosync" : "has left Corosync",
	    p->answers ? "pings" : "no ping",
	    p->alone ? "; no third machine answers" : "",
	    p->isolated ? "; the gateway does not answer" : "",
	    describe_step(w, step), wait);
	return out;
}

bool
fencewait_is_near(const struct fencewait *w, struct mono now)
{
	struct mono soon = mono_add_ms(now, NEAR_MS);

	return w->counting && mono_reached(w->due, soon) &&
	    mono_reached(next_turn(w, w->order == FENCE_FIRST, now).from, soon);
}

/* A new wait could span the long turn, in every cycle. */
bool
fencewait_resume(struct fencewait *w, struct mono now)
{
	w->confirmed = false;
	return mono_reached(w->retry_from, now);
}
