/* The status of the hosts, of HA between them, and of their pools. */
#include "core/config/confmanual.h"
#include "core/doctor/status_priv.h"
#include "core/ha/deviceowner.h"
#include "core/ha/mains.h"
#include "core/model/bootentry.h"
#include "core/model/hostoff.h"
#include "core/model/lost.h"
#include "core/model/pacemaker.h"
#include "core/pools/marks.h"
#include "core/protect/health.h"
#include "core/protect/poolfault.h"
#include "core/protect/space.h"

void
status_judge_hosts(struct status *s)
{
	struct status_group awaited = { .n = 0 }, refused = awaited,
			    silent = awaited, off = awaited, resting = awaited,
			    no_xen = awaited, no_report = awaited;
	size_t n = model_nhosts(s->m);

	FOR_EACH_HOST (h, s->m) {
		const struct remedy r = remedy_for_host(s->m, h);

		if (host_rests(h) ||
		    (host_kept_empty(h) && h->health == HOST_LIVE))
			status_join(&resting, h->name, r);
		else if (h->health == HOST_WAITING)
			status_join(&awaited, h->name, r);
		else if (h->health == HOST_REFUSED)
			status_join(&refused, h->name, r);
		else if (h->trouble != LINK_UNEXPLAINED && !hostoff_is(s->m, h))
			status_join(h->trouble == LINK_NO_XEN ? &no_xen :
								&no_report,
			    h->name, r);
		else if (h->health != HOST_LIVE)
			status_join(hostoff_is(s->m, h) ? &off : &silent,
			    h->name, r);
	}
	status_add_group(s, GRADE_PROBLEM, "unreachable", "unreachable",
	    &silent);
	/* Scripts know these two as unreachable. */
	status_add_group(s, GRADE_PROBLEM, "unreachable", "booted without Xen",
	    &no_xen);
	status_add_group(s, GRADE_PROBLEM, "unreachable",
	    "up, but without a list of VMs", &no_report);
	status_add_group(s, GRADE_PROBLEM, "off", "powered off", &off);
	status_add_group(s, GRADE_PROBLEM, "refused", "cannot log in",
	    &refused);
	status_add_group(s, GRADE_UNKNOWN, "awaited", "no answer yet",
	    &awaited);
	status_add_group(s, GRADE_HINT, "maintenance", "in maintenance",
	    &resting);
	if (!status_has_line(s))
		status_add_ok(s, n, "%zu of %zu reachable", n, n);
}

/* --- HA --- */

static bool
can_fail_over(const struct conf *conf, uint32_t cluster)
{
	return conf_cluster_size(conf, cluster) > 1 &&
	    conf->clusters[cluster].role == ROLE_XEN;
}

static bool
has_pacemaker_fault(const struct model *m, uint32_t host)
{
	for (struct health_row r = { NULL };
	     health_next(&r, m, host, HEALTH_OF_PACEMAKER);)
		if (r.level != NOTE_INFO)
			return true;
	return false;
}

static void
judge_pacemaker(struct status *s, uint32_t cluster, const char *name)
{
	const struct remedy show = STATUS_REMEDY(SHOW_PACEMAKER);
	uint32_t via = pacemaker_host(s->m, cluster);

	if (via == MODEL_NONE)
		status_add(s, GRADE_UNKNOWN, "pacemaker", name, show,
		    "%s: Pacemaker does not answer", name);
	else if (has_pacemaker_fault(s->m, via))
		status_add(s, GRADE_PROBLEM, "pacemaker", name, show,
		    "%s: Pacemaker reports a fault", name);
	else
		status_add_ok(s, 1, "%s: Pacemaker fails over", name);
}

/* With HA, a missing guard has its own line. */
static void
judge_autostart(struct status *s)
{
	struct status_group vms = { .n = 0 };

	FOR_EACH_VM (vm, s->m)
		if (vm->conf != NULL && vm->conf->autostart == TRI_YES &&
		    !pacemaker_is_declared(s->m, vm->cluster) &&
		    notice_unarmed(s->m, vm->cluster) == NULL &&
		    notice_find(s->m, NOTICE_GUARD, vm->cluster, "") == NULL)
			status_join(&vms, vm->name, STATUS_REMEDY(RUN_GUARD));
	status_add_group(s, GRADE_PROBLEM, "no-autostart",
	    "no guard is active, so these VMs would not autostart", &vms);
}

static void
judge_boots(struct status *s)
{
	struct status_group hosts = { .n = 0 };

	FOR_EACH_HOST (h, s->m)
		if (hostoff_is(s->m, h) && bootentry_would_double(s->m, h))
			status_join(&hosts, h->name,
			    (struct remedy){ REMEDY_REPAIR_HOST, .host = h });
	status_add_group(s, GRADE_PROBLEM, "second-copy",
	    "a second copy of a VM may start at the next boot of", &hosts);
}

static void
judge_mains(struct status *s)
{
	const struct conf *conf = model_conf(s->m);
	struct status_group hosts = { .n = 0 };

	FOR_EACH_HOST (h, s->m)
		if (conf->clusters[h->cluster].on_host_down == ON_AUTO &&
		    mains_loss_needs_operator(&conf->hosts[h->id]))
			status_join(&hosts, h->name,
			    (struct remedy){ REMEDY_ADD_PDU, .host = h });
	status_add_group(s, GRADE_HINT, "no-pdu",
	    "no PDU or plug, so failover is manual after a power loss of",
	    &hosts);
}

static void
judge_agents(struct status *s)
{
	struct status_group hosts = { .n = 0 };

	FOR_EACH_HOST (h, s->m)
		if (mains_powerless_device(&model_conf(s->m)->hosts[h->id]) !=
		    NULL)
			status_join(&hosts, h->name, STATUS_REMEDY(DOCTOR));
	status_add_group(s, GRADE_HINT, "powerless-fence",
	    "the fence agent cuts no power, so a failover is unsafe for",
	    &hosts);
}

static void
judge_devices(struct status *s)
{
	struct status_group hosts = { .n = 0 }, untried = { .n = 0 };

	FOR_EACH_HOST (h, s->m)
		if (deviceowner_of(s->m, h) == DEVICE_UNVERIFIED)
			status_join(&hosts, h->name,
			    (struct remedy){ REMEDY_VERIFY_DEVICE, .host = h });
		else if (deviceowner_is_only_identified(s->m, h))
			status_join(&untried, h->name, STATUS_REMEDY(DOCTOR));
	status_add_group(s, GRADE_PROBLEM, "unverified-fence",
	    "unverified fence device of", &hosts);
	status_add_group(s, GRADE_HINT, "untried-fence",
	    "never switched: the identified fence device of", &untried);
}

/* The host without which guard has none to fail over to; or NULL. */
static const struct host *
missing_peer(const struct model *m, uint32_t cluster)
{
	const struct host *missing = NULL;
	size_t available = 0;

	FOR_EACH_HOST (h, m) {
		if (h->cluster != cluster)
			continue;
		if (h->health == HOST_LIVE && !host_kept_empty(h))
			available++;
		else if (missing == NULL || host_kept_empty(missing))
			missing = h;
	}
	return available == 1 &&
		notice_find(m, NOTICE_GUARD, cluster, "") != NULL ?
	    missing :
	    NULL;
}

static void
add_unarmed(struct status *s, uint32_t cluster, const char *name,
    const char *text)
{
	const struct host *h = missing_peer(s->m, cluster);

	status_add(s,
	    h != NULL && host_kept_empty(h) ? GRADE_HINT : GRADE_PROBLEM,
	    "ha-unarmed", name,
	    h != NULL ? remedy_for_host(s->m, h) :
			remedy_for_unarmed(s->m, cluster),
	    "%s: %s", name, text);
}

static void
add_manual_hosts(struct status *s)
{
	struct status_group hosts = { .n = 0 };

	FOR_EACH_HOST (h, s->m)
		if (confmanual_host(model_conf(s->m), h->id))
			status_join(&hosts, h->name, STATUS_REMEDY(NONE));
	status_add_group(s, GRADE_OK, "", "manual, you confirm a failover of",
	    &hosts);
}

void
status_judge_ha(struct status *s)
{
	const struct conf *conf = model_conf(s->m);
	struct status_group armed = { .n = 0 }, manual = armed;

	for (uint32_t i = 0; i < conf->nclusters; i++) {
		const char *name = conf->clusters[i].name;
		char text[NOTICE_TEXT];
		enum ha_state state = notice_ha(text, s->m, i);

		if (pacemaker_is_bypassed(s->m, i))
			status_add(s, GRADE_PROBLEM, "ha-bypassed", name,
			    STATUS_REMEDY(ENABLE_HA),
			    "%s: the hosts run HA, but this machine's commands "
			    "bypass their guard",
			    name);
		else if (state == HA_UNARMED)
			add_unarmed(s, i, name, text);
		else if (state == HA_HOLD)
			status_add(s, GRADE_PROBLEM, "ha-hold", name,
			    STATUS_REMEDY(RESUME_HA), "%s: %s", name, text);
		else if (state == HA_ARMED)
			status_join(&armed, name, STATUS_REMEDY(NONE));
		else if (conf->clusters[i].ha == HA_BY_PACEMAKER)
			judge_pacemaker(s, i, name);
		else if (text[0] != '\0')
			add_manual_hosts(s);
		else if (can_fail_over(conf, i))
			status_join(&manual, name, STATUS_REMEDY(ENABLE_HA));
	}
	if (s->has_old_ha)
		status_add(s, GRADE_PROBLEM, "old-ha", "",
		    STATUS_REMEDY(UPGRADE_HA),
		    "an older xendeck set HA up, so it needs an upgrade");
	judge_autostart(s);
	judge_agents(s);
	judge_devices(s);
	judge_boots(s);
	judge_mains(s);
	status_add_group(s, GRADE_HINT, "manual", "failover is manual",
	    &manual);
	status_add_group(s, GRADE_OK, "", "armed", &armed);
	if (!status_has_line(s))
		status_skip(s, "failover needs a second host");
}

/* --- Pools --- */

static int
used_percent(const struct pool *p)
{
	return p->size_kb > p->free_kb && p->free_kb >= 0 ?
	    (int)(100.0 * (double)(p->size_kb - p->free_kb) /
		(double)p->size_kb) :
	    0;
}

/* A full volume group stops no VM, and that of a thin pool is full by design.
 */
static void
judge_space(struct status *s, const struct inventory *inv)
{
	const struct pool *fullest = NULL;
	char advice[SPACE_ADVICE];
	size_t n = 0;

	for (size_t i = 0; i < inv->npools; i++) {
		const struct pool *p = &inv->pools[i];
		const struct host *h = model_host(s->m, p->host);

		if (!pool_is_first(s->m, p) || pool_is_mirror(p))
			continue;
		n++;
		if (!p->kind->sparse)
			continue;
		if (p->free_kb < 0) {
			status_add(s, GRADE_HINT, "pool-inactive", h->name,
			    (struct remedy){ REMEDY_REPAIR_POOL, .host = h },
			    "%s on %s is not active, so its use is unknown",
			    p->name, h->name);
			continue;
		}
		if (fullest == NULL || used_percent(p) > used_percent(fullest))
			fullest = p;
		if (marks_room_kb(p) <= 0)
			status_add(s, GRADE_PROBLEM, "pool-full", h->name,
			    (struct remedy){ REMEDY_FREE_POOL, .host = h },
			    "%s on %s is %d %% full%s%s", p->name, h->name,
			    used_percent(p),
			    pool_lacks_metadata(p) ?
				", and short of metadata space" :
				"",
			    space_advice(advice, s->m, p));
	}
	if (status_has_line(s))
		return;
	if (n == 0)
		status_skip(s, "no host has a pool");
	else if (fullest == NULL)
		status_add_ok(s, n, "each pool reserves its volumes' space");
	else
		status_add_ok(s, n, "at most %d %% full (%s on %s)",
		    used_percent(fullest), fullest->name,
		    model_host(s->m, fullest->host)->name);
}

static void
judge_faults(struct status *s)
{
	bool *named =
	    arena_array(&s->mem, model_nhosts(s->m) + 1, sizeof *named);
	struct status_group hosts = { .n = 0 };

	FOR_EACH_VM (vm, s->m) {
		uint32_t host = poolfault_host(s->m, vm);

		if (host != MODEL_NONE)
			named[host] = true;
	}
	FOR_EACH_HOST (h, s->m)
		if (named[h->id] || poolfault_is_on(s->m, h->id))
			status_join(&hosts, h->name,
			    (struct remedy){ REMEDY_REPAIR_POOL, .host = h });
	status_add_group(s, GRADE_PROBLEM, "pool-failed",
	    "a pool is missing or has failed on", &hosts);
}

/* One line for each host, as a sick share may hold many folders. */
static void
judge_folders(struct status *s, const struct inventory *inv)
{
	for (const struct unlisted *u = inv->unlisted;
	     u < inv->unlisted + inv->nunlisted; u++) {
		const char *host = model_host(s->m, u->host)->name;

		if (u == inv->unlisted || u[-1].host != u->host)
			status_add(s, GRADE_UNKNOWN, "no-listing", host,
			    STATUS_REMEDY(SHOW_HEALTH),
			    "no listing of %s on %s: %s", u->folder, host,
			    u->why);
	}
}

void
status_judge_pools(struct status *s)
{
	const struct inventory *inv = inventory_of(s->m);
	struct status_group unlisted = { .n = 0 }, hidden = unlisted;
	struct status_group late = unlisted;

	FOR_EACH_HOST (h, s->m) {
		if (!notice_host_is_down(s->m, h) &&
		    (!inv->known || h->health != HOST_LIVE ||
			inv->host_error[h->id] != NULL))
			status_join(&unlisted, h->name,
			    STATUS_REMEDY(SHOW_VOLUMES));
		if (h->health == HOST_LIVE &&
		    hostsetup_get(model_setup(s->m, h->id), "late", NULL) !=
			NULL)
			status_join(&late, h->name, STATUS_REMEDY(SHOW_HEALTH));
		if (health_hides_disks(s->m, h->id))
			status_join(&hidden, h->name,
			    STATUS_REMEDY(SHOW_HEALTH));
	}
	status_add_group(s, GRADE_UNKNOWN, "no-listing", "no listing from",
	    &unlisted);
	status_add_group(s, GRADE_UNKNOWN, "no-health",
	    "no answer to a health query on", &late);
	judge_folders(s, inv);
	judge_faults(s);
	judge_space(s, inv);
	status_add_group(s, GRADE_HINT, "hidden-disks",
	    "a RAID controller hides the disks of", &hidden);
}
