/* Chooses the remedy for HA that is not armed. `ha enable` is the one cure for
 * any drift of the Pacemaker and Corosync that it has set up. */
#include "core/config/confmanual.h"
#include "core/model/bootentry.h"
#include "core/model/pacemaker.h"
#include "core/protect/health.h"
#include "core/protect/hostfault.h"
#include "core/protect/remedy.h"

static const struct remedy none = { .id = REMEDY_NONE };

/* One that is not live, preferably one without a proof; or NULL. */
static const struct host *
absent_host(const struct model *m, uint32_t cluster)
{
	const struct host *found = NULL;

	FOR_EACH_HOST (h, m)
		if (h->cluster == cluster && h->health != HOST_LIVE &&
		    (found == NULL || notice_host_is_down(m, found)))
			found = h;
	return found;
}

/* `ha enable` needs every host. */
struct remedy
remedy_for_pacemaker(const struct model *m, const struct host *h)
{
	const struct host *absent = absent_host(m, h->cluster);
	const char *undo = pacemaker_undo(m, h->id);
	struct remedy r;

	if (!pacemaker_has_guard(m, h->cluster))
		return (struct remedy){ REMEDY_REPAIR_PACEMAKER, .host = h };
	if (absent == NULL)
		return (struct remedy){ REMEDY_REPAIR_HA, .host = h };
	if (undo != NULL && h->health == HOST_LIVE)
		return (struct remedy){ REMEDY_UNDO_DRIFT, .host = h,
			.item = undo };
	r = remedy_for_host(m, absent);
	if (!remedy_is_step(r.id))
		r.id = REMEDY_CHECK_HOST;
	return r;
}

struct remedy
remedy_for_system_disk(const struct model *m, const struct host *h)
{
	return (struct remedy){ health_check_writable(m, h->id, NULL) != 0 ?
		    REMEDY_REBOOT_BY_HAND :
		    REMEDY_FREE_DISK,
		.host = h };
}

struct remedy
remedy_for_blocker(enum blocker b, const struct host *h)
{
	static const enum remedy_id ids[BLOCKERS] = {
		[BLOCKER_NONE] = REMEDY_DOCTOR,
		[BLOCKER_BOOT] = REMEDY_SHOW_HOST,
		[BLOCKER_PROOF] = REMEDY_SHOW_HOST,
		[BLOCKER_DEVICE] = REMEDY_CHECK_DEVICE,
		[BLOCKER_UNVERIFIED] = REMEDY_VERIFY_DEVICE,
		[BLOCKER_PING] = REMEDY_ALLOW_PING,
		[BLOCKER_LIMIT] = REMEDY_AWAIT_LIMIT,
		[BLOCKER_SYNC] = REMEDY_SYNC_HOSTS,
	};

	return (struct remedy){ ids[b], .host = h };
}

struct remedy
remedy_for_no_guard(const struct model *m, uint32_t cluster)
{
	if (!remedy_lacks_guard(m, cluster))
		return none;
	if (pacemaker_guard_elsewhere(m, cluster) != NULL)
		return (struct remedy){ REMEDY_CHECK_LOGIN,
			.host = model_host(m, conf_self(model_conf(m))) };
	FOR_EACH_HOST (h, m)
		if (h->cluster == cluster && h->health != HOST_WAITING &&
		    remedy_needs_confirmation(m, h))
			return remedy_for_stranded(m, h);
	return none;
}

/* For what is wrong with a reachable host; or REMEDY_NONE. */
static struct remedy
for_unfit(const struct model *m, const struct host *h)
{
	const struct conf *conf = model_conf(m);
	const struct remedy r = remedy_for_blocker(blocker_of(m, h), h);

	if (pacemaker_has_guard(m, h->cluster)) {
		if (health_check_space(m, h->id, NULL) != 0)
			return remedy_for_system_disk(m, h);
		if (hostfault_is_on(m, h, HOSTFAULT_UPLINK))
			return (struct remedy){ REMEDY_REPAIR_UPLINK,
				.host = h };
		if (pacemaker_check_armed(m, h->id, NULL) != 0)
			return remedy_for_pacemaker(m, h);
	}
	if (conf->hosts[h->id].nfences == 0 && !confmanual_host(conf, h->id))
		return (struct remedy){ REMEDY_ADD_FENCE, .host = h };
	if (remedy_is_step(r.id))
		return r;
	if (model_defs(m, h->id) != NULL && bootentry_hazard(m, h) != NULL)
		return (struct remedy){ REMEDY_END_AUTOSTARTS, .host = h };
	return none;
}

/* Whether a failover has been done, and a further one would start no guard. */
static bool
is_held_by_drift(const struct model *m, const struct host *lost)
{
	if (lost->health == HOST_LIVE || !notice_host_is_down(m, lost) ||
	    pacemaker_view_of(m, lost->id) == PACEMAKER_FENCING)
		return false;
	FOR_EACH_HOST (h, m)
		if (h->cluster == lost->cluster && h->health == HOST_LIVE &&
		    pacemaker_undo(m, h->id) != NULL)
			return true;
	return false;
}

struct remedy
remedy_for_unarmed(const struct model *m, uint32_t cluster)
{
	const struct host *absent = absent_host(m, cluster);
	struct remedy r = remedy_for_no_guard(m, cluster);
	bool is_ours = pacemaker_has_guard(m, cluster);

	if (r.id != REMEDY_NONE && !is_held_by_drift(m, r.host))
		return r;
	if (!is_ours && notice_find(m, NOTICE_GUARD, cluster, "") == NULL)
		return (struct remedy){ .id = REMEDY_RUN_GUARD };
	if (absent != NULL && !notice_host_is_down(m, absent))
		return remedy_for_host(m, absent);
	FOR_EACH_HOST (h, m)
		if (h->cluster == cluster && h->health == HOST_LIVE &&
		    (r = for_unfit(m, h)).id != REMEDY_NONE)
			return r;
	if (absent != NULL)
		return remedy_for_host(m, absent);
	return (struct remedy){ .id = is_ours ? REMEDY_REPAIR_HA :
						REMEDY_RESTART_GUARD };
}
