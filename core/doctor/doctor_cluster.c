/* Doctor's checks across hosts: guard, spare capacity, pools and alarms. */
#include <string.h>

#include "core/alarms/alarm_advice.h"
#include "core/config/confstore.h"
#include "core/doctor/doctor.h"
#include "core/doctor/doctor_fix.h"
#include "core/doctor/doctor_nics.h"
#include "core/model/inventory.h"
#include "core/model/notice.h"
#include "core/model/pacemaker.h"
#include "core/planner/fleet_model.h"
#include "core/planner/survive.h"
#include "core/protect/own_relay.h"

static void
check_guard(struct doctor *d, uint32_t cluster, const char *name)
{
	const struct remedy resume = { REMEDY_RESUME_CLUSTER, .item = name };
	char text[NOTICE_TEXT];
	enum ha_state state = notice_ha(text, d->m, cluster);

	if (state != HA_UNUSED)
		findings_pass(&d->found, TOPIC_GUARD);
	if (state == HA_HOLD || state == HA_UNARMED)
		doctor_fix_add(d, TOPIC_GUARD, GRADE_PROBLEM,
		    state == HA_HOLD ? resume :
				       remedy_for_unarmed(d->m, cluster),
		    name, "%s: %s", name, text);
}

/* Of the stores that rules name: the location of one that is not remote, with
 * "" for the journal's directory; or NULL. */
static const char *
local_store(const struct conf *conf)
{
	for (size_t i = 0; i < conf->nbackups; i++) {
		const struct confstore_list l =
		    confstore_of(conf, &conf->backups[i]);

		for (size_t k = 0; k < l.n; k++) {
			const char *location = confstore_location(conf, l.v[k]);

			if (location == NULL || location[0] == '/')
				return location != NULL ? location : "";
		}
	}
	return NULL;
}

static void
check_on_hosts(struct doctor *d, uint32_t cluster, const char *name)
{
	static const struct fault no_store = { TOPIC_BACKUPS, GRADE_PROBLEM,
		"Run `xendeck config set storage.backup_store "
		"ssh://USER@SERVER/PATH`." };
	static const struct fault folder = { TOPIC_BACKUPS, GRADE_HINT,
		"Mount it from another machine on every host, or use ssh://." };
	static const struct fault one_device = { TOPIC_FENCING, GRADE_HINT,
		"If it is a BMC, add a PDU or a smart plug with `xendeck fence "
		"add %s --agent AGENT`." };
	const struct conf *conf = model_conf(d->m);
	const char *local = local_store(conf);

	if (conf->nbackups > 0)
		findings_check(&d->found, local != NULL,
		    local != NULL && local[0] == '\0' ? &no_store : &folder,
		    name, "Backups need a store that outlives a host.");
	for (const struct conf_host *h = conf->hosts;
	     h < conf->hosts + conf->nhosts; h++)
		findings_check(&d->found,
		    h->cluster == cluster && h->nfences == 1, &one_device,
		    h->name,
		    "If the fence device of %s loses power too, the failover "
		    "needs an operator.",
		    h->name);
}

static bool
is_complete(const struct model *m, uint32_t cluster)
{
	for (uint32_t i = 0; i < model_nhosts(m); i++)
		if (model_host(m, i)->cluster == cluster &&
		    !model_host(m, i)->seen)
			return false;
	return true;
}

static void
check_capacity(struct doctor *d, uint32_t cluster, const char *name)
{
	static const struct fault full = {
		TOPIC_CAPACITY, GRADE_PROBLEM,
		"Run `xendeck forecast --cluster %s`. Replicate local disks, "
		"add memory, mark VMs expendable, or lower tolerate_failures."
	};
	struct fleet f = { .hosts = NULL };
	struct survival s;

	fleet_for_failover(&f, d->m, cluster);
	if (f.failures > 0) {
		survive_any(&s, &f, f.failures);
		findings_check(&d->found, s.verdict != SURVIVE_YES, &full, name,
		    "Cluster %s is not N+%u: some VMs could not restart.", name,
		    f.failures);
	}
	fleet_free(&f);
}

void
doctor_cluster(struct doctor *d, uint32_t cluster)
{
	const char *name = model_conf(d->m)->clusters[cluster].name;

	check_guard(d, cluster, name);
	doctor_nics(d, cluster);
	if (pacemaker_has_guard(d->m, cluster))
		check_on_hosts(d, cluster, name);
	if (is_complete(d->m, cluster))
		check_capacity(d, cluster, name);
}

void
doctor_pool(struct doctor *d, const struct conf_pool *pool)
{
	static const struct fault missing = { TOPIC_STORAGE, GRADE_PROBLEM,
		"Compare the \"pools\" setting with `xendeck volume list`." };
	const struct inventory *inv = inventory_of(d->m);
	const char *name = pool->name != NULL ? pool->name : pool->location;
	bool found = false;

	for (size_t i = 0; i < inv->npools; i++)
		found |= strcmp(inv->pools[i].name, name) == 0;
	findings_check(&d->found, !found, &missing, name,
	    "No host reports the pool %s.", name);
}

/* Other topics cover these, and one poll says little about load. */
static bool
is_ignored(enum alarm_kind k)
{
	return k == ALARM_HOST_DOWN || k == ALARM_HOST_REFUSED ||
	    k == ALARM_VM_AUTOSTART || k == ALARM_HA_UNARMED ||
	    k == ALARM_BACKUP || k == ALARM_HOST_CPU ||
	    k == ALARM_HOST_MEMORY || k == ALARM_VM_CPU;
}

void
doctor_alarms(struct doctor *d, const struct alarms *alarms)
{
	static const struct fault mute = { TOPIC_ALARMS, GRADE_HINT,
		"Run `xendeck notify add --mail ADDRESS`." };
	static const struct fault too_many = { TOPIC_ALARMS, GRADE_PROBLEM,
		"Mend the others, and run `xendeck doctor` again." };
	const size_t untold = alarms_count(alarms).untold;
	const struct alarm *v[ALARMS_LIVE_MAX];
	size_t n = alarms_list(alarms, v, ALARMS_LIVE_MAX);
	char text[600];

	findings_check(&d->found, !conf_notifies(model_conf(d->m)), &mute,
	    "actions", "No alarm reaches a person.");
	for (size_t i = 0; i < n; i++) {
		alarm_sentence(v[i], text, sizeof text);
		if (!is_ignored(v[i]->kind))
			doctor_fix_add(d, TOPIC_ALARMS, GRADE_PROBLEM,
			    alarm_remedy(alarms, v[i], d->m), v[i]->name, "%s",
			    text);
	}
	findings_check(&d->found, untold > 0, &too_many, "alarms",
	    "Further alarms are not listed: %zu.", untold);
	if (own_relay_warning(text, model_conf(d->m), d->m))
		doctor_fix_add(d, TOPIC_ALARMS, GRADE_HINT,
		    (struct remedy){ .id = REMEDY_ADD_OUTSIDE_RECEIVER },
		    "actions", "%s", text);
}
