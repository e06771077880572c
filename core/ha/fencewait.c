/* The wait begins when the fence device answers, and not when Corosync loses
 * the host. So it begins after an outage, however long that was, and at the
 * same time on both sides of a split. Any change in the network restarts it. */
#include "core/ha/fencewait.h"

enum {
	LEAST_TURN_MS = 15000,
	RETRY_MS = 2000,
	SLOW_MS = 2000,
	JITTER_MS = 5000, /* between two answers of a device */
};

/* Powers of two, so that the hosts of a pair never get the same sum. */
enum { TURNS_YIELDING = 1, TURNS_MAY_REJOIN = 2, TURNS_ISOLATED = 4 };

int64_t
fencewait_turn_ms(int64_t token_ms)
{
	return token_ms > LEAST_TURN_MS ? token_ms : LEAST_TURN_MS;
}

/* Corosync rejoins within about one token: knet needs two pongs, a quarter of
 * that apart, and then the rings merge (corosync.conf(5)). */
static int64_t
wait_ms(const struct fencewait *w, const struct fence_poll *p)
{
	int turns = 0;

	if (p->answers || w->had_outage)
		turns += TURNS_MAY_REJOIN;
	if (p->isolated)
		turns += TURNS_ISOLATED;
	if (turns == 0 && w->token_ms == 0)
		return 0;
	if (w->yields)
		turns += TURNS_YIELDING;
	return w->token_ms + turns * fencewait_turn_ms(w->token_ms);
}

/* The hosts of a pair have every other turn. A device that answers slowly
 * could move the cut into the peer's turn. */
static int64_t
until_own_turn_ms(const struct fencewait *w, const struct fence_poll *p,
    struct mono now)
{
	int64_t turn_ms = fencewait_turn_ms(w->token_ms);
	int64_t cut_ms = mono_diff_ms(now, w->began) + p->power_ms;
	int64_t late_ms = (cut_ms - wait_ms(w, p)) % (2 * turn_ms);

	if (p->power_ms < SLOW_MS || w->had_outage || late_ms <= turn_ms / 2)
		return 0;
	return 2 * turn_ms - late_ms;
}

static void
follow_network(struct fencewait *w, const struct fence_poll *p, struct mono now)
{
	if (!w->polled || p->answers != w->last.answers ||
	    p->isolated != w->last.isolated ||
	    p->unplugged != w->last.unplugged) {
		w->counting = w->confirmed = false;
		w->due = now;
	}
	if (p->power == POWER_UNKNOWN || (w->last.isolated && !p->isolated))
		w->had_outage = true;
	w->last = *p;
	w->polled = true;
}

/* Pacemaker tries again, and acts on a manual confirmation only in between. */
static enum fencewait_step
block(struct fencewait *w, struct mono now)
{
	w->counting = w->confirmed = false;
	w->due = mono_add_ms(now, RETRY_MS);
	if (mono_diff_ms(now, w->began) >= w->token_ms)
		return FENCEWAIT_BLOCKED;
	return FENCEWAIT_POLL;
}

enum fencewait_step
fencewait_next(struct fencewait *w, const struct fence_poll *p, struct mono now)
{
	if (p->member)
		return FENCEWAIT_IS_MEMBER;
	follow_network(w, p, now);
	if (w->confirmed && p->held)
		return block(w, now);
	if (w->confirmed)
		return mono_reached(w->due, now) ? FENCEWAIT_CUT :
						   FENCEWAIT_POLL;
	if (p->power == POWER_UNASKED)
		return mono_reached(w->due, now) ? FENCEWAIT_ASK :
						   FENCEWAIT_POLL;
	if (p->power == POWER_OFF && !p->answers)
		return FENCEWAIT_IS_OFF;
	if (p->power != POWER_ON || p->held || p->unplugged)
		return block(w, now);
	/* Agents retry, so a late answer may hide an outage. */
	if (w->counting && p->power_ms <= w->power_ms + JITTER_MS) {
		w->confirmed = true;
		w->due = mono_add_ms(now, until_own_turn_ms(w, p, now));
		return mono_reached(w->due, now) ? FENCEWAIT_CUT :
						   FENCEWAIT_POLL;
	}
	if (wait_ms(w, p) == 0)
		return FENCEWAIT_CUT;
	w->counting = true;
	w->power_ms = p->power_ms;
	w->due = mono_add_ms(now, wait_ms(w, p));
	return FENCEWAIT_POLL;
}
