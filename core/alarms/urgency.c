/* Judges an alarm's urgency. It is "Act now" if a VM or a service stays down,
 * or data is at risk, until a person acts. It is "Today" if a VM lacks a
 * backup or a failover that it was promised, if a stopped VM is lost, or if
 * backups were removed. */
#include "core/alarms/urgency.h"

#include "core/alarms/alarm_advice.h"
#include "core/alarms/alarm_priv.h"
#include "core/alarms/incident_priv.h"
#include "core/model/slowboot.h"
#include "core/model/wanted.h"

/* Whoever puts HA on hold or repairs a host gets that long. */
enum { REPAIR_MS = 20 * 3600000 };

const char *
urgency_lead(enum urgency u)
{
	static const char *const leads[URGENCIES] = {
		[URGENCY_NONE] = "",
		[URGENCY_NO_HURRY] = "No hurry: ",
		[URGENCY_TODAY] = "Today: ",
		[URGENCY_STAND_BY] = "Stand by: ",
		[URGENCY_ACT_NOW] = "Act now: ",
	};

	return leads[u];
}

static enum urgency
of_work_since(int64_t wall_ms, const struct model *m)
{
	return notice_since_ms(m, wall_ms) < URGENCY_PATIENCE_MS ?
	    URGENCY_STAND_BY :
	    URGENCY_ACT_NOW;
}

static bool
runs(const struct incident *i, const char *name, const struct model *m)
{
	const struct vm *vm = incident_model_vm(m, i->cluster, name);

	return vm != NULL && vm_runs(vm);
}

/* A mirror without its local disk runs on its peer's. */
static enum urgency
of_incident(const struct incident *i, const struct model *m)
{
	for (const struct incident_vm *v = i->vms; v < i->vms + i->nvms; v++)
		if (v->undone[0] != '\0' ||
		    (v->fate == FATE_DOWN &&
			(i->kind != INCIDENT_DISK || !runs(i, v->name, m))))
			return URGENCY_ACT_NOW;
	if (i->repaired || i->kind == INCIDENT_DISK)
		return URGENCY_NO_HURRY;
	return incident_is_under_way(i) ? of_work_since(i->found_ms, m) :
					  URGENCY_NO_HURRY;
}

static bool
guard_fails_over(const struct model *m, uint32_t cluster)
{
	return model_conf(m)->clusters[cluster].on_host_down == ON_AUTO &&
	    notice_find(m, NOTICE_GUARD, cluster, "") != NULL &&
	    notice_find(m, NOTICE_HOLD, cluster, "") == NULL;
}

static bool
has_guard_given_up(const struct host *h, const struct model *m)
{
	const struct notice *trouble =
	    notice_find(m, NOTICE_TROUBLE, h->cluster, h->name);

	FOR_EACH_VM (vm, m)
		if (vm_copy_on(vm, h->id) != NULL &&
		    notice_find(m, NOTICE_LEFT_DOWN, h->cluster, vm->name) !=
			NULL)
			return true;
	return h->trouble != LINK_UNEXPLAINED ||
	    (trouble != NULL && !blocker_passes(blocker_of(m, h)));
}

/* Whether a VM should run on that host, which nobody sees. */
static bool
hides_vms(const struct host *h, const struct model *m)
{
	struct notice n = { NOTICE_WANTED, h->cluster, .name = "" };
	struct wanted w;

	while (h->ncopies == 0 && !h->seen && notice_step(m, &n))
		if (wanted_read(&w, model_conf(m), &n) && w.host == h->id &&
		    w.state == WANTED_RUNNING)
			return true;
	return h->ncopies > 0;
}

static enum urgency
of_refusal(const struct host *h, const struct model *m)
{
	return hides_vms(h, m) ? URGENCY_ACT_NOW : URGENCY_NO_HURRY;
}

static enum urgency
of_lost_host(const struct host *h, const struct alarm *x, const struct model *m)
{
	enum remedy_id remedy = remedy_for_stranded(m, h).id;

	if (h->health == HOST_REFUSED)
		return of_refusal(h, m);
	if (conf_is_server(model_conf(m), h->id) ||
	    remedy_lacks_guard(m, h->cluster))
		return URGENCY_ACT_NOW;
	if (slowboot_delays_vms(m, h))
		return has_guard_given_up(h, m) ? URGENCY_ACT_NOW :
						  URGENCY_STAND_BY;
	if (h->ncopies == 0 && (h->seen || notice_host_is_down(m, h)))
		return URGENCY_NO_HURRY;
	if (remedy == REMEDY_FAILOVER && guard_fails_over(m, h->cluster) &&
	    !has_guard_given_up(h, m))
		return of_work_since(x->since_wall_ms, m);
	return URGENCY_ACT_NOW;
}

/* By the VMs that are down and the data that is at risk. */
static enum urgency
of_outage(const struct alarms *a, const struct alarm *x, const struct model *m)
{
	const struct incident *i = alarms_incident_of(a, x);
	const struct host *lost = alarm_lost_host(x, m);

	if (i != NULL &&
	    (x->kind == ALARM_INCIDENT || lost != NULL ||
		alarm_down_vm(x) != NULL))
		return of_incident(i, m);
	if (lost != NULL)
		return of_lost_host(lost, x, m);
	if (alarm_can_await_host(x, m))
		return URGENCY_NO_HURRY;
	if (alarm_down_vm(x) != NULL || x->is_urgent)
		return URGENCY_ACT_NOW;
	if (x->kind == ALARM_HOST_REFUSED)
		return of_refusal(model_host(m, x->host), m);
	if (alarm_infos[x->kind].urgency == URGENT_NEVER)
		return URGENCY_NO_HURRY;
	return x->level == NOTE_ALARM ? URGENCY_ACT_NOW : URGENCY_NO_HURRY;
}

/* Whether it stands for gaps in the failover that have no alarm of their own.
 */
static bool
ends_failover(const struct alarm *x, const struct model *m)
{
	enum alarm_urgency urgency = alarm_infos[x->kind].urgency;
	const struct host *updated = alarm_updated_host(x, m);

	if (urgency == URGENT_AFTER_REPAIR)
		return !alarm_is_past(x) &&
		    notice_since_ms(m, x->since_wall_ms) >= REPAIR_MS;
	if (urgency == URGENT_FOR_FAILOVER)
		return alarm_lost_host(x, m) == NULL;
	if (updated != NULL)
		return host_kept_empty(updated);
	return x->kind == ALARM_DEGRADED && x->health.kind == HEALTH_DRBD;
}

enum vmgap_loss
urgency_loss(const struct alarms *a, const struct alarm *x,
    const struct model *m)
{
	if (x->gap != GAP_NONE)
		return gap_infos[x->gap].urgency == GAP_NO_HURRY ?
		    VMGAP_NOTHING :
		    x->loss;
	return alarms_without_failover(a, x->cluster) > 0 &&
		ends_failover(x, m) && of_outage(a, x, m) == URGENCY_NO_HURRY ?
	    VMGAP_FAILOVER :
	    VMGAP_NOTHING;
}

enum urgency
urgency_of(const struct alarms *a, const struct alarm *x, const struct model *m)
{
	enum urgency u = of_outage(a, x, m);

	if (u == URGENCY_NO_HURRY &&
	    (alarm_down_vm(x) != NULL || x->kind == ALARM_REMOVAL ||
		urgency_loss(a, x, m) != VMGAP_NOTHING))
		return URGENCY_TODAY;
	return u;
}
