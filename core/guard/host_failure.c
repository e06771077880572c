/* Decides whether guard may fail a host over. One function, obstacle(), answers
 * that for a host that has failed and for one that still runs, so the status
 * cannot promise more than guard does. The facts behind it are in the journal.
 */
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "core/config/confmanual.h"
#include "core/guard/guard_priv.h"
#include "core/ha/deviceowner.h"
#include "core/ha/fencing.h"
#include "core/model/bootentry.h"
#include "core/model/pacemaker.h"
#include "core/model/slowboot.h"
#include "core/protect/health.h"
#include "core/protect/hostfault.h"
#include "core/protect/remedy.h"
#include "core/validate/conf_fence.h"

/* Returns the clause that advises a failover of the host. */
static const char *
advise(char out[REMEDY_TEXT], const struct guard *g, const struct host *h)
{
	struct remedy r = remedy_for_unproven(g->m, h);

	if (guard_device_says(g, h, PROBE_CANNOT))
		r.id = REMEDY_FAILOVER_BY_HAND;
	return remedy_clause(out, &r, g->m);
}

enum {
	FRESH_MS = 30000, /* an older ping proves nothing */
	COPIED_MS =
	    4000, /* a host's first report takes to the other journals */
};

void
guard_say(char out[NOTICE_TEXT], const char *fmt, ...)
{
	va_list ap;

	if (out[0] != '\0')
		return;
	va_start(ap, fmt);
	vsnprintf(out, NOTICE_TEXT, fmt, ap);
	va_end(ap);
}

static bool
was_lost_empty(const struct host *h)
{
	return h->health != HOST_LIVE && h->seen && h->ncopies == 0;
}

/* Wall clock: until then, the host's last fence counts against max_fences. */
static int64_t
fence_expiry_ms(const struct guard *g, uint32_t host)
{
	const struct notice *n = notice_find(g->m, NOTICE_FENCED, g->cluster,
	    model_host(g->m, host)->name);

	if (n == NULL || strcmp(n->text, "off") != 0)
		return INT64_MIN;
	return notice_at_ms(n) + g->conf->fence_interval_ms;
}

/* The fence of an empty host waits until another failover needs it. Neither of
 * the two may then count against the other. */
static bool
is_rate_limited(const struct guard *g, const struct host *h, int64_t at_ms)
{
	int count = 0;

	/* If it died, Pacemaker would fence it, whatever guard may do. */
	if (g->conf->ha == HA_ON_HOSTS && h->health == HOST_LIVE)
		return false;
	for (uint32_t i = g->first; i < g->end; i++) {
		bool recent = fence_expiry_ms(g, i) > at_ms;

		if (recent && i == h->id)
			return true;
		count += recent ||
		    (g->proofs[i] == PROOF_FENCE && !was_lost_empty(h) &&
			!was_lost_empty(model_host(g->m, i)));
	}
	return count >= g->conf->max_fences;
}

/* A time of day, since a countdown would make a new notice at every turn.
 * Fences that are only about to happen have no expiry yet. */
static void
say_rate_limit(char why[NOTICE_TEXT], const struct guard *g,
    const struct host *h)
{
	int64_t end_ms = INT64_MAX;
	char until[32] = "for now";
	char way[REMEDY_TEXT];
	struct tm tm;

	for (uint32_t i = g->first; i < g->end; i++) {
		int64_t ms = fence_expiry_ms(g, i);

		if (ms < end_ms && !is_rate_limited(g, h, ms))
			end_ms = ms;
	}
	if (end_ms != INT64_MAX &&
	    gmtime_r(&(time_t){ end_ms / 1000 }, &tm) != NULL)
		strftime(until, sizeof until, "until %H:%M:%S UTC", &tm);
	guard_say(why,
	    "%s, a recent fence keeps guard from fencing %s (max_fences); "
	    "wait, or if it hangs, %s",
	    until, h->name, advise(way, g, h));
}

/* Returns whether something forbids a fence even if the host is dead. */
static bool
obstacle(char why[NOTICE_TEXT], const struct guard *g, const struct host *h,
    const struct testimony *t)
{
	const char *hazard = bootentry_hazard(g->m, h);
	const char *fault = fencing_obstacle(g->m, h);

	if (confmanual_host(model_conf(g->m), h->id) && hazard == NULL)
		return false;
	if (!guard_has_device(g, h) &&
	    !confmanual_host(model_conf(g->m), h->id))
		guard_say(why, "%s has no fence device", h->name);
	else if (g->hosts[h->id].twin != NULL)
		guard_say(why, "%s and %s have the same fence device", h->name,
		    g->hosts[h->id].twin->name);
	else if (guard_is_distrusted(g, h))
		guard_say(why,
		    "the fence device of %s reports off, but the host runs",
		    h->name);
	else if (fault != NULL)
		guard_say(why, "%s %s", h->name, fault);
	else if (guard_has_device(g, h) && !deviceowner_may_cut(g->m, h))
		guard_say(why,
		    "the fence device of %s is unverified, so it may not cut "
		    "the power",
		    h->name);
	else if (hazard != NULL)
		guard_say(why, "%s %s; see xendeck doctor", h->name, hazard);
	else if (!t->works)
		guard_say(why, "no other host can ping %s: %s", h->name,
		    t->failure != NULL ? t->failure->text : "not tested yet");
	else if (is_rate_limited(g, h, model_wall_ms(g->m)))
		say_rate_limit(why, g, h);
	return why[0] != '\0';
}

static bool
has_quorum(unsigned live, unsigned voters)
{
	return live > 0 && 2 * live >= voters;
}

/* Whether the other journals may lack its first report. An older record of a
 * ping shows that an earlier guard has heard the host. */
static bool
is_new_host(const struct guard *g, const struct host *h)
{
	const struct notice *n = NULL;

	if (mono_diff_ms(g->now, h->since) >= COPIED_MS)
		return false;
	while ((n = notice_next(g->m, NOTICE_PINGED, n)) != NULL)
		if (strcmp(n->text, h->name) == 0 &&
		    notice_at_ms(n) + COPIED_MS < model_wall_ms(g->m))
			return false;
	return true;
}

/* Pacemaker may choose any host for the next guard. Unlike guard, it needs a
 * majority, unless the hosts are a pair. */
static void
judge_successors(char why[NOTICE_TEXT], const struct guard *g)
{
	unsigned all = g->end - g->first;
	struct err err;

	if (all > 2 && 2 * (g->live - 1) <= all)
		guard_say(why,
		    "Pacemaker would lose quorum with one more host");
	for (uint32_t i = g->first; i < g->end; i++) {
		const struct host *h = model_host(g->m, i);

		if (h->health != HOST_LIVE)
			continue;
		if (health_check_space(g->m, i, &err) != 0 ||
		    pacemaker_check_armed(g->m, i, &err) != 0)
			guard_say(why, "%s", err.msg);
		if (hostfault_is_on(g->m, h, HOSTFAULT_UPLINK))
			guard_say(why,
			    "%s has lost an uplink; check its cables", h->name);
		guard_say(why, "%s", g->hosts[i].unsynced);
		if (is_new_host(g, h))
			guard_say(why,
			    "copying guard's state to the other hosts; wait "
			    "about a minute");
	}
}

/* Of a reachable host. remedy_for_unarmed() finds the other faults itself. */
static enum blocker
blocker_of_live(const struct guard *g, const struct host *h,
    const struct testimony *t)
{
	const struct probe_answer *p = guard_power_of(g, h);

	if (g->hosts[h->id].unsynced[0] != '\0')
		return BLOCKER_SYNC;
	if (confmanual_host(model_conf(g->m), h->id) || !guard_has_device(g, h))
		return BLOCKER_NONE;
	if (g->hosts[h->id].twin != NULL || guard_is_distrusted(g, h) ||
	    (g->live > 1 && fencing_obstacle(g->m, h) != NULL) ||
	    deviceowner_switching_of(g->m, h) == SWITCHING_FAILS ||
	    (p != NULL && p->said != PROBE_NO &&
		(p->said == PROBE_CANNOT || p->text[0] != '\0')))
		return BLOCKER_DEVICE;
	if (!deviceowner_may_cut(g->m, h))
		return BLOCKER_UNVERIFIED;
	if (g->live > 1 && !t->works && t->failure != NULL)
		return BLOCKER_PING;
	return is_rate_limited(g, h, model_wall_ms(g->m)) ? BLOCKER_LIMIT :
							    BLOCKER_NONE;
}

/* Sets why this reachable host would not be failed over if it died now. */
static void
judge_live(struct guard *g, const struct host *h)
{
	struct guard_host *s = &g->hosts[h->id];
	const struct probe_answer *p = guard_power_of(g, h);
	struct testimony t = guard_hear_witnesses(g, h, h->since);

	if ((guard_has_device(g, h) || g->conf->ha == HA_ON_HOSTS) &&
	    g->live < 2)
		guard_say(s->unfit, "no other host can take over from %s",
		    h->name);
	if (g->conf->ha == HA_ON_HOSTS)
		judge_successors(s->unfit, g);
	obstacle(s->unfit, g, h, &t);
	s->blocker = blocker_of_live(g, h, &t);
	if (!has_quorum(g->live - 1, g->voters))
		guard_say(s->unfit, "guard would lose quorum with %s", h->name);
	if (confmanual_host(model_conf(g->m), h->id))
		return;
	if (deviceowner_switching_of(g->m, h) == SWITCHING_FAILS)
		guard_say(s->unfit,
		    "the fence device of %s failed to switch it in its last "
		    "test; see xendeck health",
		    h->name);
	if (p == NULL || p->said == PROBE_NO)
		guard_say(s->unfit, "checking the fence devices");
	else if (p->said == PROBE_CANNOT ||
	    (p->text[0] != '\0' &&
		conf_fence_needs_all(&model_conf(g->m)->hosts[h->id])))
		guard_say(s->unfit, "cannot fence %s: %s", h->name, p->text);
	else if (p->text[0] != '\0')
		guard_say(s->trouble, "a fence device of %s fails: %s", h->name,
		    p->text);
	if (guard_is_distrusted(g, h) ||
	    (p != NULL &&
		(p->said == PROBE_NO || p->said == PROBE_CANNOT ||
		    p->text[0] != '\0')))
		mono_lower(&s->ask_again, mono_add_ms(s->asked, GUARD_OFF_MS));
}

/* Pacemaker has usually powered it off before this guard began. */
static bool
awaits_device(const struct guard *g, const struct host *h)
{
	return g->conf->ha == HA_ON_HOSTS && guard_has_device(g, h) &&
	    guard_power_of(g, h) == NULL;
}

static bool
pacemaker_says(const struct guard *g, const struct host *h,
    enum pacemaker_view view)
{
	return g->conf->ha == HA_ON_HOSTS &&
	    pacemaker_view_of(g->m, h->id) == view;
}

static void
say_booting(char why[NOTICE_TEXT], const struct guard *g, const struct host *h)
{
	struct buf cost = BUF_INIT(NOTICE_TEXT);
	char way[REMEDY_TEXT];

	slowboot_put_cost(&cost, g->m, h);
	guard_say(why,
	    "it may be booting (boot_grace); if it hangs, %s, which %s",
	    advise(way, g, h), cost.p);
	buf_free(&cost);
	g->hosts[h->id].blocker = BLOCKER_BOOT;
	g->hosts[h->id].awaited = !g->halting &&
	    (guard_is_halted(g) ||
		notice_find(g->m, NOTICE_HOLD, g->cluster, "") == NULL);
}

static void
await_boot(char why[NOTICE_TEXT], const struct guard *g, const struct host *h)
{
	enum { WAKING_MS = 180000 };

	say_booting(why, g, h);
	g->hosts[h->id].waking = mono_add_ms(g->now, WAKING_MS);
}

/* At the end of its boot, a host answers pings and joins Corosync before guard
 * has logged in. That is no reason to call the operator. */
static bool
is_waking(const struct guard *g, const struct host *h)
{
	const struct guard_host *s = &g->hosts[h->id];

	return slowboot_is_awaited(g->m, h) &&
	    !mono_reached(s->waking, g->now) && !mono_reached(s->grace, g->now);
}

/* During boot_grace, guard still acts as soon as the host is proven off. */
static void
say_waiting(char why[NOTICE_TEXT], const struct guard *g, const struct host *h)
{
	g->hosts[h->id].blocker = BLOCKER_PROOF;
	if (awaits_device(g, h))
		guard_say(why, "waiting for its fence device to answer");
	else if (guard_is_off(g, h))
		guard_say(why,
		    "it is off; waiting for another host to ping it");
	else if (pacemaker_says(g, h, PACEMAKER_FENCING))
		guard_say(why,
		    "waiting for Pacemaker to power it off; if that fails and "
		    "it hangs, use xendeck failover");
	else
		await_boot(why, g, h);
}

/* Returns whether an unreachable host that has power must keep it. */
static bool
objection(char why[NOTICE_TEXT], const struct guard *g, const struct host *h,
    const struct testimony *t)
{
	char way[REMEDY_TEXT];

	if (h->trouble == LINK_NO_XEN)
		guard_say(why, "it has booted without Xen; %s",
		    advise(way, g, h));
	else if (h->health == HOST_REFUSED)
		guard_say(why, "it runs, but the login fails");
	else if (host_kept_empty(h) && h->ncopies == 0)
		guard_say(why, "it is in maintenance");
	else if (is_waking(g, h) &&
	    (t->reply || pacemaker_says(g, h, PACEMAKER_MEMBER)))
		say_booting(why, g, h);
	else if (t->reply)
		guard_say(why,
		    "other hosts still reach it or its guests; if it hangs, %s",
		    advise(way, g, h));
	else if (obstacle(why, g, h, t))
		return true;
	else if (pacemaker_says(g, h, PACEMAKER_MEMBER) && !guard_is_off(g, h))
		guard_say(why, "it is still a member of Corosync%s",
		    h->trouble == LINK_UNEXPLAINED ?
			"; check its network and SSH" :
			"");
	else if (confmanual_host(model_conf(g->m), h->id))
		guard_say(why, "it has no fence device; %s", advise(way, g, h));
	else if (g->conf->ha == HA_ON_HOSTS &&
	    guard_device_says(g, h, PROBE_CANNOT))
		guard_say(why, "its fence device fails; %s", advise(way, g, h));
	else if (!mono_reached(g->hosts[h->id].grace, g->now))
		say_waiting(why, g, h);
	else if (!t->unreachable)
		guard_say(why, "no other host confirms that it is down");
	return why[0] != '\0';
}

static enum proof
block(struct guard *g, const struct host *h, const char *why)
{
	if (notice_fenced_ms(g->m, h) == 0 && !host_rests(h))
		guard_say(g->hosts[h->id].trouble, "%s is not fenced: %s",
		    h->name, why);
	guard_say(g->blocked, "%s blocks every failover: %s", h->name, why);
	return PROOF_MISSING;
}

/* Of a host that its device reports off. Where a boot could start a second
 * copy, only the operator records that proof, with `failover` or `fence`. */
static enum proof
judge_off(struct guard *g, const struct host *h)
{
	struct guard_host *s = &g->hosts[h->id];
	const char *hazard = bootentry_hazard(g->m, h);
	char why[NOTICE_TEXT] = "", way[REMEDY_TEXT];

	if (notice_is_down(g->m, h)) {
		s->noted = guard_power_of(g, h)->at;
		return PROOF_VERIFY;
	}
	if (hazard != NULL) {
		guard_say(why, "it is off, but it %s; %s", hazard,
		    advise(way, g, h));
		return block(g, h, why);
	}
	/* Not twice from one answer: `fence on` may have come between. */
	if (mono_before(s->noted, guard_power_of(g, h)->at))
		guard_keep(g, NOTICE_DOWN, h->name, NOTICE_OFF);
	s->noted = guard_power_of(g, h)->at;
	return PROOF_VERIFY;
}

/* The journal's proof stands where the device cannot renew it. */
static bool
stays_down(const struct guard *g, const struct host *h)
{
	return notice_is_down(g->m, h) &&
	    (!guard_has_device(g, h) || guard_is_distrusted(g, h) ||
		fencing_obstacle(g->m, h) != NULL ||
		guard_device_says(g, h, PROBE_CANNOT) ||
		(guard_device_says(g, h, PROBE_MAYBE) &&
		    !guard_device_shows_life(g, h)));
}

static enum proof
judge_suspect(struct guard *g, const struct host *h)
{
	struct testimony t = guard_hear_witnesses(g, h, h->trouble_since);
	struct mono fresh = mono_add_ms(g->now, -FRESH_MS);
	bool overdue = mono_before(h->trouble_since, fresh);
	char why[NOTICE_TEXT] = "";

	if (t.heard && guard_is_off(g, h))
		return judge_off(g, h);
	if (t.heard && !t.own_reply && stays_down(g, h))
		return PROOF_NEEDLESS;
	/* Just fenced: the device has not been asked since. */
	if (notice_is_down(g->m, h) && guard_device_shows_life(g, h) &&
	    notice_fenced_ms(g->m, h) != 0)
		return PROOF_VERIFY;
	if (g->conf->on_host_down != ON_AUTO || !g->quorate ||
	    h->trouble_since.ns == MONO_NEVER.ns ||
	    mono_diff_ms(g->now, h->seen ? h->last : h->trouble_since) <
		g->conf->fence_delay_ms)
		return PROOF_MISSING;
	if (overdue)
		t = guard_hear_witnesses(g, h, fresh);
	else if (t.incomplete || awaits_device(g, h))
		return PROOF_MISSING;
	return objection(why, g, h, &t) ? block(g, h, why) : PROOF_FENCE;
}

/* Publishes when the wait for a boot ends. That notice outlasts the wait for as
 * long as guard then fences the host. */
static void
note_boot_wait(const struct guard *g, const struct host *h)
{
	enum { DRIFT_MS = 30000 };
	const struct guard_host *s = &g->hosts[h->id];
	const struct notice *was =
	    notice_find(g->m, NOTICE_AWAITED, g->cluster, h->name);
	struct notice n =
	    notice_now(g->m, NOTICE_AWAITED, g->cluster, h->name, "");

	if (s->awaited) {
		n.until_ms += mono_diff_ms(s->grace, g->now);
		if (was == NULL || llabs(n.until_ms - was->until_ms) > DRIFT_MS)
			g->io.notice(g->io.arg, &n);
	} else if (g->proofs[h->id] != PROOF_FENCE) {
		guard_keep(g, NOTICE_AWAITED, h->name, NULL);
	}
}

/* While one fence is bound to fail no VM can start, so no other host loses its
 * power. The failing one is still tried. */
static void
check_devices(struct guard *g)
{
	char why[NOTICE_TEXT] = "", way[REMEDY_TEXT];

	for (uint32_t i = g->first; i < g->end; i++) {
		const struct host *h = model_host(g->m, i);

		if (g->proofs[i] == PROOF_FENCE &&
		    guard_device_says(g, h, PROBE_CANNOT))
			guard_say(why,
			    "cannot fence %s, which is unreachable; %s",
			    h->name, advise(way, g, h));
	}
	guard_say(g->blocked, "%s", why);
	for (uint32_t i = g->first; why[0] != '\0' && i < g->end; i++) {
		const struct host *h = model_host(g->m, i);

		if (g->proofs[i] == PROOF_FENCE &&
		    !guard_device_says(g, h, PROBE_CANNOT))
			g->proofs[i] = block(g, h, why);
	}
}

static void
count_votes(struct guard *g)
{
	g->live = g->voters = 0;
	for (uint32_t i = g->first; i < g->end; i++) {
		const struct host *h = model_host(g->m, i);

		g->live += h->health == HOST_LIVE;
		g->voters +=
		    !guard_is_off(g, h) && !host_rests(h) && !stays_down(g, h);
	}
	g->quorate = has_quorum(g->live, g->voters);
	if (!g->quorate)
		guard_say(g->blocked, "no quorum, guard reaches %u of %u hosts",
		    g->live, g->end - g->first);
}

/* A slow health query delays a host's first definitions. A failover that lacks
 * only them is no alarm, and must not wait for its next regular try. */
static void
expect_defs(struct guard *g, const struct host *h)
{
	enum { EXPECTED_MS = 60000, SOON_MS = 1000 };

	if (h->health == HOST_LIVE && model_defs(g->m, h->id) == NULL &&
	    mono_diff_ms(g->now, h->since) < EXPECTED_MS) {
		mono_lower(&g->recover_again, mono_add_ms(g->now, SOON_MS));
		g->expects_defs = true;
	}
}

void
guard_judge_hosts(struct guard *g)
{
	g->blocked[0] = g->unarmed[0] = '\0';
	g->expects_defs = false;
	notice_review_down(g->m,
	    &(struct notice_sink){ g->io.notice, g->io.arg });
	for (uint32_t i = g->first; i < g->end; i++) {
		g->hosts[i].trouble[0] = g->hosts[i].unfit[0] = '\0';
		g->hosts[i].awaited = false;
		g->hosts[i].blocker = BLOCKER_NONE;
		g->proofs[i] = PROOF_NEEDLESS;
		guard_follow_host(g, model_host(g->m, i));
		expect_defs(g, model_host(g->m, i));
	}
	guard_follow_faults(g);
	count_votes(g);
	for (uint32_t i = g->first; i < g->end; i++) {
		const struct host *h = model_host(g->m, i);

		if (h->health != HOST_LIVE && !guard_rests_empty(g, h))
			g->proofs[i] = judge_suspect(g, h);
		note_boot_wait(g, h);
	}
	check_devices(g);
	for (uint32_t i = g->first; i < g->end; i++)
		if (g->proofs[i] == PROOF_MISSING)
			guard_say(g->blocked, "%s is unreachable",
			    model_host(g->m, i)->name);
	guard_say(g->unarmed, "%s", g->blocked);
	for (uint32_t i = g->first; i < g->end; i++) {
		if (model_host(g->m, i)->health == HOST_LIVE)
			judge_live(g, model_host(g->m, i));
		guard_say(g->unarmed, "%s", g->hosts[i].unfit);
	}
}
