/* Judges an alarm's urgency. It is "Act now" if a VM or a service stays down,
 * or data is at risk, until a person acts. */
#include "core/alarms/urgency.h"

#include "core/alarms/alarm_advice.h"
#include "core/alarms/incident_priv.h"

/* Work that takes longer is stuck. */
enum { PATIENCE_MS = 300000 };

const char *
urgency_lead(enum urgency u)
{
	static const char *const leads[URGENCIES] = {
		[URGENCY_NONE] = "",
		[URGENCY_NO_HURRY] = "No hurry: ",
		[URGENCY_STAND_BY] = "Stand by: ",
		[URGENCY_ACT_NOW] = "Act now: ",
	};

	return leads[u];
}

static enum urgency
of_work_since(int64_t wall_ms, const struct model *m)
{
	return notice_since_ms(m, wall_ms) < PATIENCE_MS ? URGENCY_STAND_BY :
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

static enum urgency
of_lost_host(const struct host *h, const struct alarm *x, const struct model *m)
{
	enum remedy_id remedy = remedy_for_stranded(m, h).id;

	if (h->health == HOST_REFUSED)
		return URGENCY_NO_HURRY;
	if (conf_is_server(model_conf(m), h->id) ||
	    remedy_lacks_guard(m, h->cluster))
		return URGENCY_ACT_NOW;
	if (h->ncopies == 0 && (h->seen || notice_host_is_down(m, h)))
		return URGENCY_NO_HURRY;
	if (remedy == REMEDY_FAILOVER && guard_fails_over(m, h->cluster))
		return of_work_since(x->since_wall_ms, m);
	return URGENCY_ACT_NOW;
}

enum urgency
urgency_of(const struct alarms *a, const struct alarm *x, const struct model *m)
{
	const struct incident *i = alarms_incident_of(a, x);
	const struct host *lost = alarm_lost_host(x, m);

	if (i != NULL &&
	    (x->kind == ALARM_INCIDENT || lost != NULL ||
		alarm_down_vm(x) != NULL))
		return of_incident(i, m);
	if (lost != NULL)
		return of_lost_host(lost, x, m);
	if (alarm_down_vm(x) != NULL)
		return URGENCY_ACT_NOW;
	/* These have stopped no VM. */
	if (x->kind == ALARM_HOST_REFUSED || x->kind == ALARM_HA_TROUBLE ||
	    x->kind == ALARM_UNFINISHED)
		return URGENCY_NO_HURRY;
	return x->level == NOTE_ALARM ? URGENCY_ACT_NOW : URGENCY_NO_HURRY;
}
