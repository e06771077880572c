/* Collects what guard knows of each host: it asks fence devices and witnesses,
 * and keeps their answers in the journal. host_failure.c decides from these
 * facts. */
#include <string.h>

#include "core/guard/guard_priv.h"
#include "core/ha/deviceowner.h"
#include "core/ha/fencing.h"
#include "core/validate/conf_fence.h"

enum {
	SUSPECT_MS = 10000, /* between questions about an unreachable host */
	SPACING_MS = 2000,
};

void
guard_keep(const struct guard *g, enum notice_kind kind, const char *name,
    const char *text)
{
	notice_keep(g->m, (struct notice){ kind, g->cluster, name, text, 0 },
	    &(struct notice_sink){ g->io.notice, g->io.arg });
}

bool
guard_ran_during(const struct host *h, const struct probe_answer *p,
    int64_t took_ms)
{
	return mono_before(mono_add_ms(h->since, took_ms), p->at) &&
	    mono_before(mono_add_ms(p->at, SPACING_MS), h->last);
}

bool
guard_has_device(const struct guard *g, const struct host *h)
{
	return model_conf(g->m)->hosts[h->id].nfences > 0;
}

bool
guard_is_distrusted(const struct guard *g, const struct host *h)
{
	return g->hosts[h->id].twin != NULL ||
	    notice_find(g->m, NOTICE_DISTRUSTED, g->cluster, h->name) != NULL;
}

const struct probe_answer *
guard_power_of(const struct guard *g, const struct host *h)
{
	return probes_find(g->io.probes, h->id, PROBE_POWER, "-");
}

bool
guard_device_says(const struct guard *g, const struct host *h,
    enum probe_said said)
{
	const struct probe_answer *p = guard_power_of(g, h);

	return p != NULL && p->said == said && !guard_is_distrusted(g, h) &&
	    deviceowner_of(g->m, h) < DEVICE_FOREIGN;
}

/* PROBE_MAYBE contradicts only a proof that came from the device: since then,
 * something has cleared the slot or switched the outlet on. */
bool
guard_device_shows_life(const struct guard *g, const struct host *h)
{
	const struct notice *n =
	    notice_find(g->m, NOTICE_DOWN, g->cluster, h->name);

	return guard_device_says(g, h, PROBE_YES) ||
	    (guard_device_says(g, h, PROBE_MAYBE) && n != NULL &&
		strcmp(n->text, NOTICE_OFF) == 0);
}

bool
guard_is_off(const struct guard *g, const struct host *h)
{
	return guard_device_says(g, h, PROBE_NO) &&
	    (h->health == HOST_DOWN || h->health == HOST_STALE) &&
	    (!h->seen || mono_before(h->last, guard_power_of(g, h)->at)) &&
	    !guard_hear_witnesses(g, h, h->trouble_since).own_reply;
}

bool
guard_rests_empty(const struct guard *g, const struct host *h)
{
	return host_rests_empty(h) || notice_is_down_as(g->m, h, NOTICE_EMPTY);
}

static void
ask_power(struct guard *g, const struct host *h)
{
	struct guard_host *s = &g->hosts[h->id];
	bool live = h->health == HOST_LIVE;

	if (!mono_reached(s->ask_again, g->now) || !guard_has_device(g, h))
		return;
	if (live && (g->drafting || !mono_reached(g->check_again, g->now)))
		return;
	if (fencing_obstacle(g->m, h) != NULL)
		return;
	/* Many devices take one session at a time, and the fence needs it. */
	if (g->fencing)
		return;
	g->io.ask_power(g->io.arg, h->id);
	s->asked = g->now;
	s->ask_again = mono_add_ms(g->now,
	    live                                  ? g->conf->fence_check_ms :
		guard_device_says(g, h, PROBE_NO) ? GUARD_OFF_MS :
						    SUSPECT_MS);
	/* The demo opens only once it is armed. */
	if (!model_conf(g->m)->sim.pair)
		g->check_again = mono_add_ms(g->now, SPACING_MS);
}

static void
ask_pings(struct guard *g, const struct host *h)
{
	struct guard_host *s = &g->hosts[h->id];
	bool live = h->health == HOST_LIVE;
	bool down = notice_is_down(g->m, h);
	int64_t every_ms = down ? GUARD_OFF_MS : SUSPECT_MS;

	if ((!guard_has_device(g, h) && !down && g->conf->ha != HA_ON_HOSTS) ||
	    (live && g->drafting) || guard_rests_empty(g, h))
		return;
	if (live && guard_hear_witnesses(g, h, h->since).works)
		every_ms = g->conf->fence_check_ms;
	if (s->pinged.ns != 0 && mono_diff_ms(g->now, s->pinged) < every_ms)
		return;
	if (guard_ask_witnesses(g, h))
		s->pinged = g->now;
}

static void
learn_from_live(const struct guard *g, const struct host *h)
{
	const struct conf_host *c = &model_conf(g->m)->hosts[h->id];
	const struct probe_answer *p = guard_power_of(g, h);
	enum deviceowner owner = deviceowner_of(g->m, h);
	const char *proof =
	    deviceowner_switching_of(g->m, h) == SWITCHING_WORKS ?
	    NOTICE_SWITCHED :
	    "";

	guard_learn_pings(g, h);
	if (owner != DEVICE_UNASKED)
		guard_keep(g, NOTICE_VERIFIED, h->name,
		    owner == DEVICE_VERIFIED ? proof : NULL);
	/* A host may boot before its sbd daemon clears the old message. */
	if (p != NULL && p->said != PROBE_CANNOT && guard_ran_during(h, p, 0) &&
	    (p->said != PROBE_NO || conf_fence_count_sbd(c) < c->nfences))
		guard_keep(g, NOTICE_DISTRUSTED, h->name,
		    p->said == PROBE_NO ? NOTICE_OFF : NULL);
	if (host_kept_empty(h) && h->ncopies == 0 &&
	    h->last_wall_ms >= h->kept_ms)
		guard_keep(g, NOTICE_DOWN, h->name, NOTICE_EMPTY);
}

/* Of a host for which notice_is_down() holds. */
static struct mono
proven_at(const struct guard *g, const struct host *h)
{
	const struct notice *n =
	    notice_find(g->m, NOTICE_DOWN, g->cluster, h->name);

	return mono_add_ms(g->now, notice_at_ms(n) - model_wall_ms(g->m));
}

/* Only the report of guard's own host says that a device is another host's. */
static bool
knows_devices(const struct guard *g)
{
	uint32_t self = conf_self(model_conf(g->m));

	return self == CONF_NO_HOST || model_has_fresh_defs(g->m, self);
}

/* Returns whether a ping or the device has shown life since the proof. */
static bool
outlives_proof(const struct guard *g, const struct host *h)
{
	struct mono proven = proven_at(g, h);

	return guard_hear_witnesses(g, h, proven).own_reply ||
	    (knows_devices(g) && guard_device_shows_life(g, h) &&
		mono_before(proven, guard_power_of(g, h)->at));
}

static void
learn_from_unreachable(struct guard *g, const struct host *h)
{
	if (host_rests_empty(h))
		guard_keep(g, NOTICE_DOWN, h->name, NOTICE_EMPTY);
	else if (notice_is_down(g->m, h) && !guard_rests_empty(g, h) &&
	    outlives_proof(g, h))
		guard_keep(g, NOTICE_DOWN, h->name, NULL);
	/* A reboot ends sshd first and the network last, unlike a crash. */
	if (guard_hear_witnesses(g, h, h->trouble_since).own_reply)
		g->hosts[h->id].grace =
		    mono_add_ms(g->now, g->conf->boot_grace_ms);
}

/* systemd takes SSH and the network away together, so no ping shows its reboot.
 * But xendomains has shut all guests down just before. Where Pacemaker runs
 * guard, it powers a crashed host off, so one that stays on has left in order.
 */
static bool
was_shutting_down(const struct guard *g, const struct host *h)
{
	enum { LAST_GUEST_MS = 120000 };

	if (g->conf->ha == HA_ON_HOSTS)
		return true;
	for (size_t i = 0; h->ncopies == 0 && i < model_nvms(g->m); i++) {
		const struct vm_end *end = &model_vm_at(g->m, i)->end;

		if (end->host == h->id && end->shut_down && !end->left &&
		    mono_diff_ms(h->last, end->gone) < LAST_GUEST_MS)
			return true;
	}
	return false;
}

/* Tells those who give advice whether a failover needs a confirmation. */
static void
note_unfenceable(const struct guard *g, const struct host *h)
{
	bool is_unfenceable = h->health != HOST_LIVE &&
	    guard_has_device(g, h) &&
	    (guard_is_distrusted(g, h) || fencing_obstacle(g->m, h) != NULL ||
		(guard_device_says(g, h, PROBE_YES) &&
		    !deviceowner_may_cut(g->m, h)) ||
		guard_device_says(g, h, PROBE_CANNOT));

	guard_keep(g, NOTICE_UNFENCEABLE, h->name, is_unfenceable ? "" : NULL);
}

void
guard_follow_host(struct guard *g, const struct host *h)
{
	struct guard_host *s = &g->hosts[h->id];
	int64_t fenced_ms = notice_fenced_ms(g->m, h);
	bool live = h->health == HOST_LIVE;
	bool fenced = fenced_ms > s->fenced_ms;

	if (fenced || live != s->was_live)
		s->ask_again = g->now;
	/* After a fence the witnesses are busy starting its VMs. */
	if (live != s->was_live ||
	    (fenced && guard_hear_witnesses(g, h, h->trouble_since).reply))
		s->pinged = MONO_ZERO;
	if (fenced)
		s->fenced_ms = fenced_ms;
	s->owed_power &= !live;
	if (live && fenced_ms == 0)
		s->grace = g->now;
	else if (fenced || guard_is_off(g, h) || !g->quorate ||
	    (g->conf->ha == HA_ON_HOSTS && s->grace.ns == 0) ||
	    (s->was_live && !live && was_shutting_down(g, h)))
		s->grace = mono_add_ms(g->now, g->conf->boot_grace_ms);
	s->was_live = live;
	if (h->health == HOST_WAITING)
		return;
	if (live)
		learn_from_live(g, h);
	else
		learn_from_unreachable(g, h);
	note_unfenceable(g, h);
	ask_power(g, h);
	ask_pings(g, h);
}
