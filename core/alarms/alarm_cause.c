/* Which alarms only follow from an incident or from an absent host. Each cause
 * has an alarm of its own or a time limit, so no fault stays silent for ever.
 */
#include "core/alarms/alarm_priv.h"
#include "core/alarms/incident_priv.h"
#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/model/hostoff.h"
#include "core/model/lost.h"
#include "core/model/mirror.h"
#include "core/protect/poolfault.h"
#include "core/protect/verdict.h"

/* A fence, or a move of guard, takes less. */
enum { TAKEOVER_MS = 90000 };
enum { HOUR_MS = 3600000 };

static bool
is_in_aftermath(const struct incident *i, const struct model *m)
{
	return i->over_ms == 0 &&
	    notice_since_ms(m, i->back_ms) < INCIDENT_AFTERMATH_MS;
}

void
alarms_judge_incidents(struct alarms *a, const struct model *m)
{
	char title[INCIDENT_TEXT];

	incidents_read(&a->incidents, m);
	for (size_t k = 0; k < a->incidents.n; k++) {
		const struct incident *i = &a->incidents.v[k];
		uint32_t host = conf_find_host(a->conf, i->vms->from);
		struct finding f = { ALARM_INCIDENT,
			.level = i->repaired ? NOTE_WARNING : NOTE_ALARM,
			.why = incident_title(title, i, m), .item = i->id,
			.incident = i };

		FOR_EACH_HOST (h, m)
			if (h->cluster == i->cluster &&
			    (f.host == NULL || h->id == host))
				f.host = h;
		if (f.host != NULL &&
		    (i->acked_by == NULL || !i->repaired ||
			is_in_aftermath(i, m)))
			alarms_note(a, &f);
	}
}

/* --- Jobs that went with guard's host --- */

bool
alarm_is_about_lost_jobs(const struct alarm *x)
{
	return x->kind == ALARM_UNFINISHED && str_same(x->item, "");
}

static bool
took_host_down(const struct incident *i)
{
	return i->host != MODEL_NONE || i->kind == INCIDENT_POWER_CUT;
}

bool
alarms_have_settled(const struct alarms *a, const struct notice *lost_jobs)
{
	int64_t at_ms = notice_at_ms(lost_jobs);

	for (size_t k = 0; lost_jobs->name[0] == '\0' && k < a->incidents.n;
	     k++) {
		const struct incident *i = &a->incidents.v[k];

		if (i->cluster == lost_jobs->cluster && took_host_down(i) &&
		    i->failed_ms <= at_ms + TAKEOVER_MS && at_ms <= i->over_ms)
			return true;
	}
	return false;
}

/* --- Symptoms --- */

static bool
is_about_peer(const struct alarm *x)
{
	if (x->kind == ALARM_HEALTH)
		return x->health.kind == HEALTH_NODE ||
		    x->health.kind == HEALTH_QUORUM;
	return x->health.needs_peer;
}

bool
alarm_may_follow(const struct alarm *x)
{
	return alarm_infos[x->kind].may_follow || is_about_peer(x) ||
	    x->health.kind == HEALTH_UPLINK;
}

static bool
is_young(const struct alarms *a, const struct alarm *x)
{
	return mono_diff_ms(a->now, x->since) < TAKEOVER_MS;
}

static bool
is_away(const struct host *h)
{
	return (h->health != HOST_LIVE && h->health != HOST_WAITING) ||
	    host_kept_empty(h);
}

/* Whether the other hosts are too few for HA. */
static bool
lacks_hosts(const struct model *m, uint32_t cluster)
{
	unsigned present = 0;

	FOR_EACH_HOST (h, m)
		present += h->cluster == cluster && !is_away(h);
	return present <
	    (model_conf(m)->clusters[cluster].ha == HA_ON_HOSTS ? 3 : 2);
}

static bool
is_mirror_with(const struct alarm *x, const struct host *h,
    const struct model *m)
{
	struct mirror_side s = { 0 };
	uint32_t peer = MODEL_NONE;

	while (mirror_next_side(&s, m, x->host))
		if (str_same(s.name, x->health.name))
			peer = mirror_peer(m, x->host, s.path);
	return peer == MODEL_NONE || peer == h->id;
}

/* A Corosync link has one row for all peers, and any may be the other end of a
 * cable. */
static bool
needs_host(const struct alarms *a, const struct alarm *x, const struct host *h,
    const struct model *m)
{
	if (x->item == NULL || x->gap != GAP_NONE)
		return !x->unrelated;
	if (x->host == h->id || is_young(a, x))
		return true;
	if (x->health.kind == HEALTH_QUORUM)
		return h->health != HOST_LIVE;
	if (x->health.kind == HEALTH_DRBD)
		return is_mirror_with(x, h, m);
	return x->health.kind == HEALTH_COROSYNC_LINK ||
	    x->health.kind == HEALTH_UPLINK || x->health.host == h->id;
}

/* Whether this host, which is away or just back, explains the alarm. */
static bool
is_symptom(const struct alarms *a, const struct alarm *x, const struct host *h,
    const struct model *m)
{
	if (x->kind == ALARM_HA_TROUBLE)
		return x->item == NULL && x->host == h->id && is_young(a, x);
	if (x->kind != ALARM_HA_UNARMED)
		return alarm_may_follow(x) &&
		    (x->kind != ALARM_HEALTH || is_about_peer(x)) &&
		    (!is_away(h) || needs_host(a, x, h, m));
	if (notice_find(m, NOTICE_GUARD, x->cluster, "") == NULL)
		return is_young(a, x);
	return is_young(a, x) ||
	    (!notice_is_down(m, h) && !host_kept_empty(h)) ||
	    lacks_hosts(m, x->cluster);
}

const char *
alarm_down_vm(const struct alarm *x)
{
	if (alarm_infos[x->kind].urgency == URGENT_AS_DOWN)
		return x->name;
	return x->kind == ALARM_HA_TROUBLE ? x->item : NULL;
}

/* A stand-in may have run until its host failed, unless guard would know. */
static bool
was_stopped(const struct model *m, const struct vm *vm)
{
	if (vm->ncopies > 0 || verdict_should_run(m, vm))
		return false;
	return !lost_is_stand_in(vm) ||
	    notice_find(m, NOTICE_STOPPED, vm->cluster, vm->name) != NULL ||
	    notice_find(m, NOTICE_GUARD, vm->cluster, "") != NULL;
}

bool
alarm_can_await_host(const struct alarm *x, const struct model *m)
{
	const struct vm *vm = model_vm(m, x->vm);

	return x->kind == ALARM_VM_LOST && vm != NULL && was_stopped(m, vm) &&
	    hostoff_is(m, model_host(m, x->host));
}

static bool
follows_uplink(const struct alarm *x, const struct incident *i,
    const struct model *m)
{
	if (i->back_ms != 0 && !is_in_aftermath(i, m))
		return false;
	if (x->kind == ALARM_HA_UNARMED)
		return notice_find(m, NOTICE_GUARD, x->cluster, "") != NULL;
	return x->health.kind == HEALTH_COROSYNC_LINK ||
	    (x->health.kind == HEALTH_UPLINK &&
		str_same(model_host(m, x->host)->name, i->subject));
}

/* No message may bury the one that says how to start its VMs. Once they run,
 * the pool still needs a repair, and its alarms stand for themselves. */
static bool
follows_pool(const struct alarm *x, const struct incident *i,
    const struct model *m)
{
	uint32_t host = conf_find_host(model_conf(m), i->subject);
	const struct vm *vm = model_vm(m, x->vm);

	if (i->repaired || host == CONF_NO_HOST || x->is_urgent)
		return false;
	if (i->acked_by != NULL && x->since_wall_ms > i->acked_ms)
		return false; /* no reminder would mention it */
	if (x->kind == ALARM_HEALTH || x->kind == ALARM_DEGRADED)
		return x->host == host &&
		    poolfault_is_item(m, host, &x->health);
	if (vm == NULL || !alarm_may_follow(x))
		return false;
	return poolfault_host(m, vm) == host ||
	    (x->kind != ALARM_BACKUP && poolfault_hits_copy(m, vm, host));
}

static bool
follows_incident(const struct alarms *a, const struct alarm *x,
    const struct incident *i, const struct model *m)
{
	const char *name = alarm_down_vm(x);
	bool awaits = i->back_ms == 0 && !i->repaired;

	if (i->cluster != x->cluster || i->over_ms != 0)
		return false;
	if (incident_spares_vms(i))
		return i->kind == INCIDENT_UPLINK && follows_uplink(x, i, m);
	if (alarm_is_about_lost_jobs(x))
		return took_host_down(i);
	if (awaits && x->host == i->host && alarm_can_await_host(x, m))
		return true;
	if (name != NULL) {
		const struct incident_vm *v = incident_vm(i, name);

		return v != NULL && v->fate != FATE_RUNNING;
	}
	if (i->kind == INCIDENT_POOL)
		return follows_pool(x, i, m);
	if (!awaits && !is_in_aftermath(i, m))
		return false;
	if (awaits && x->kind == ALARM_HOST_DOWN)
		return incident_awaits(i, model_host(m, x->host), m);
	if (awaits && x->kind == ALARM_HA_TROUBLE && x->host == i->host)
		return true;
	FOR_EACH_HOST (h, m)
		if ((awaits ? incident_awaits(i, h, m) :
			      incident_has_host(i, h)) &&
		    is_symptom(a, x, h, m))
			return true;
	return false;
}

static bool
follows_absence(const struct alarms *a, const struct alarm *x,
    const struct model *m)
{
	/* An unreachable host's own message is repeated, and names the backups.
	 */
	bool outlasts_maintenance = x->kind == ALARM_BACKUP &&
	    mono_diff_ms(a->now, x->since) / HOUR_MS >= 24;

	if (!alarm_may_follow(x) && x->kind != ALARM_HA_TROUBLE)
		return false;
	FOR_EACH_HOST (h, m) {
		bool absent = is_away(h) ?
		    host_kept_empty(h) || a->conf->alarms.host_down_ms > 0 :
		    notice_find(m, NOTICE_ABSENT, h->cluster, h->name) != NULL;

		if (outlasts_maintenance && host_kept_empty(h))
			continue;
		if (h->cluster == x->cluster && absent &&
		    is_symptom(a, x, h, m))
			return true;
	}
	return false;
}

void
alarms_find_cause(const struct alarms *a, struct alarm *x,
    const struct model *m)
{
	const char *id = NULL;

	for (size_t k = 0; id == NULL && k < a->incidents.n; k++)
		if (follows_incident(a, x, &a->incidents.v[k], m))
			id = a->incidents.v[k].id;
	x_replace(&x->incident, id);
	if (id != NULL)
		x->cause = CAUSE_INCIDENT;
	else
		x->cause = follows_absence(a, x, m) ? CAUSE_ABSENCE : CAUSE_OWN;
}

static bool
has_lasted(const struct alarms *a, uint32_t host, const char *item)
{
	enum { REPORTS_MS = 25000 };

	for (size_t k = 0; k < a->nlive; k++)
		if (a->live[k]->host == host &&
		    str_same(a->live[k]->item, item))
			return mono_diff_ms(a->now, a->live[k]->since) >=
			    REPORTS_MS;
	return false;
}

bool
alarms_doubt_uplink(const struct alarms *a, const struct model *m,
    uint32_t host)
{
	for (struct health_row r = { NULL };
	     health_next(&r, m, host, HEALTH_OF_HOST);)
		if (r.level == NOTE_WARNING && r.about.kind == HEALTH_UPLINK &&
		    !has_lasted(a, host, r.fact->key))
			return true;
	return false;
}

/* --- For views --- */

bool
alarm_is_folded(const struct alarm *x)
{
	if (x->of_crash)
		return true;
	return x->cause != CAUSE_OWN && x->kind != ALARM_HOST_DOWN &&
	    alarm_down_vm(x) == NULL;
}

const struct incidents *
alarms_incidents(const struct alarms *a)
{
	return &a->incidents;
}

const struct incident *
alarms_incident_of(const struct alarms *a, const struct alarm *x)
{
	return incidents_find(&a->incidents, x->cluster,
	    x->kind == ALARM_INCIDENT ? x->item : x->incident);
}

bool
alarm_follows(const struct alarm *x, const struct incident *i)
{
	return x->cluster == i->cluster && str_same(x->incident, i->id);
}

bool
alarms_follow_from(const struct alarms *a, const struct incident *i)
{
	for (size_t k = 0; k < a->nlive; k++)
		if (alarm_follows(a->live[k], i) && !a->live[k]->wait &&
		    !alarm_is_about_lost_jobs(a->live[k]))
			return true;
	return false;
}

bool
alarms_backups_wait(const struct alarms *a, const struct incident *i)
{
	for (size_t k = 0; k < a->nlive; k++)
		if (a->live[k]->kind == ALARM_BACKUP &&
		    alarm_follows(a->live[k], i) &&
		    mono_diff_ms(a->now, a->live[k]->since) >= HOUR_MS)
			return true;
	return false;
}
