/* Chooses the remedy of an alarm or an incident, and says what an incident
 * means for the cluster. */
#include "core/alarms/alarm_advice.h"

#include <string.h>

#include "core/alarms/alarm_priv.h"
#include "core/alarms/incident_priv.h"
#include "core/alarms/urgency.h"
#include "core/base/words.h"
#include "core/commands/unfinished.h"
#include "core/model/hostoff.h"
#include "core/model/load.h"
#include "core/model/slowboot.h"
#include "core/model/updatemark.h"
#include "core/model/wanted.h"
#include "core/protect/autostart_fault.h"
#include "core/protect/poolfault.h"
#include "core/protect/remedy_fence.h"
#include "core/protect/verdict.h"

static struct remedy
for_down(const struct model *m, uint32_t cluster, const char *name)
{
	const struct vm *vm = incident_model_vm(m, cluster, name);
	struct wanted w;

	if (vm == NULL &&
	    wanted_read(&w, model_conf(m),
		notice_find(m, NOTICE_WANTED, cluster, name)) &&
	    w.host != MODEL_NONE && hostoff_is(m, model_host(m, w.host)))
		return remedy_for_host(m, model_host(m, w.host));
	if (vm == NULL)
		return (struct remedy){ REMEDY_REVIVE_VM, .item = name };
	if (vm->ncopies == 0 || vm->state == VM_CRASHED ||
	    vm->state == VM_SHUTDOWN || model_vm_stale(m, vm) ||
	    poolfault_host(m, vm) != MODEL_NONE)
		return remedy_for_down(m, vm);
	if (vm->state == VM_PAUSED)
		return (struct remedy){ REMEDY_UNPAUSE, .vm = vm };
	return (struct remedy){ vm->state == VM_MIGRATING ? REMEDY_REPAIR :
							    REMEDY_SHOW_VM,
		.vm = vm };
}

static struct remedy
for_sick(const struct incident *i, const struct host *h, const struct model *m)
{
	enum hostfault fault = incident_fault(i->kind);

	for (size_t k = 0; k < i->nvms; k++) {
		const struct vm *vm =
		    incident_model_vm(m, i->cluster, i->vms[k].name);

		if (i->vms[k].fate == FATE_DOWN && vm != NULL &&
		    hostfault_hits(m, vm, fault))
			return hostfault_remedy(m, h, vm, fault);
	}
	return hostfault_remedy(m, h, NULL, fault);
}

static struct remedy
for_all_down(const struct incident *i, const char *first, const struct model *m)
{
	struct remedy r = for_down(m, i->cluster, first);

	if (r.id == REMEDY_START && i->fates[FATE_DOWN] > 1)
		r.id = REMEDY_START_ALL;
	return r;
}

static bool
is_stuck(const struct incident *i, const struct model *m)
{
	return notice_since_ms(m, i->found_ms) >= URGENCY_PATIENCE_MS;
}

/* For the first of its VMs that has the data which a rewind had rejected.
 * Whoever acknowledges the incident accepts that data. */
static struct remedy
for_undone(const struct incident *i, const struct model *m)
{
	for (size_t k = 0; i->acked_by == NULL && k < i->nvms; k++) {
		const char *name = i->vms[k].name;
		const struct notice *n =
		    notice_find(m, NOTICE_UNDONE, i->cluster, name);
		const struct vm *vm = n != NULL && incident_precedes(i, n, m) ?
		    incident_model_vm(m, i->cluster, name) :
		    NULL;

		/* The snapshot has stayed on the old disks. */
		if (vm != NULL && strcmp(i->vms[k].undone, "rollback") == 0)
			return (struct remedy){ REMEDY_LIST_POINTS, .vm = vm };
		if (vm != NULL)
			return remedy_for_undone(vm, n);
	}
	return (struct remedy){ .id = REMEDY_NONE };
}

struct remedy
incident_remedy(const struct incident *i, const struct model *m)
{
	const struct host *absent = incident_absentee(i, m);
	const struct host *sick = incident_sick_host(i, m);
	const struct remedy again = for_undone(i, m);

	if (again.id != REMEDY_NONE && i->fates[FATE_DOWN] == 0)
		return again;
	if (i->repaired)
		return (struct remedy){
			i->acked_by == NULL ? REMEDY_ACKNOWLEDGE : REMEDY_NONE,
			.item = i->subject
		};
	if (sick != NULL)
		return for_sick(i, sick, m);
	for (size_t k = 0; k < i->nvms; k++)
		if (i->vms[k].fate == FATE_DOWN)
			return for_all_down(i, i->vms[k].name, m);
	for (size_t k = 0; is_stuck(i, m) && k < i->nvms; k++)
		if (i->vms[k].fate == FATE_WAITING ||
		    i->vms[k].fate == FATE_STARTING)
			return for_down(m, i->cluster, i->vms[k].name);
	if (absent == NULL || incident_is_under_way(i))
		return (struct remedy){ .id = REMEDY_SHOW_HISTORY };
	return remedy_for_host(m, absent);
}

/* A repair needs the hosts that the job's record names. */
static struct remedy
for_unfinished(const struct notice *job, const struct host *h,
    const struct model *m)
{
	FOR_EACH_HOST (other, m)
		if (other->health != HOST_LIVE &&
		    unfinished_needs_host(job, other->name))
			return remedy_for_host(m, other);
	return (struct remedy){ REMEDY_REPAIR_VOLUMES, .host = h };
}

const struct host *
alarm_lost_host(const struct alarm *x, const struct model *m)
{
	const struct host *h = NULL;

	if (x->kind == ALARM_HA_UNARMED)
		h = remedy_for_no_guard(m, x->cluster).host;
	else if (x->kind == ALARM_HOST_DOWN ||
	    (x->kind == ALARM_HA_TROUBLE && x->item == NULL))
		h = model_host(m, x->host);
	return h != NULL && h->health != HOST_LIVE ? h : NULL;
}

const struct host *
alarm_updated_host(const struct alarm *x, const struct model *m)
{
	uint32_t host;

	if (x->kind != ALARM_UNFINISHED || x->item == NULL ||
	    notice_find(m, NOTICE_LOST_JOBS, x->cluster, x->item) == NULL)
		return NULL;
	host = conf_find_host(model_conf(m), x->item);
	return host != CONF_NO_HOST ? model_host(m, host) : NULL;
}

/* Even an empty host holds up the next guard, until it is proven off. */
static struct remedy
for_lost_host(const struct host *h, const struct model *m)
{
	if (!notice_host_is_down(m, h) &&
	    (h->ncopies > 0 || slowboot_delays_vms(m, h) ||
		remedy_lacks_guard(m, h->cluster)))
		return remedy_for_stranded(m, h);
	return remedy_for_host(m, h);
}

/* The remedy in the kind's row. One about a VM needs that VM. */
static struct remedy
of_kind(const struct alarm *x, const struct model *m)
{
	const char *down = alarm_down_vm(x);
	const struct remedy r = { alarm_infos[x->kind].remedy,
		model_vm(m, x->vm),
		x->host != MODEL_NONE ? model_host(m, x->host) : NULL,
		down != NULL ? down : x->name };

	if (x->vm != MODEL_NONE && r.vm == NULL && down == NULL)
		return (struct remedy){ .id = REMEDY_NONE };
	return r;
}

static struct remedy
for_host(const struct alarm *x, const struct host *h, const struct model *m)
{
	const struct host *updated = alarm_updated_host(x, m);
	const struct notice *job;

	if (x->health.name != NULL)
		return healthitem_remedy(m, h, &x->health);
	if (x->kind == ALARM_HA_UNARMED)
		return remedy_for_unarmed(m, x->cluster);
	if (alarm_lost_host(x, m) != NULL)
		return for_lost_host(h, m);
	if (x->kind == ALARM_HOST_DOWN || x->kind == ALARM_HOST_REFUSED ||
	    x->kind == ALARM_MAINTENANCE)
		return remedy_for_host(m, h);
	if (x->kind == ALARM_IDLE_STORE && x->item != NULL)
		return (struct remedy){ REMEDY_USE_STORE, .host = h,
			.item = x->item };
	if (x->kind == ALARM_HA_TROUBLE)
		return remedy_for_blocker(x->blocker, h);
	if (updated != NULL && updated->health != HOST_LIVE)
		return remedy_for_host(m, updated);
	if (updated != NULL || alarm_is_about_lost_jobs(x))
		return (struct remedy){ .id = REMEDY_REPEAT_JOBS };
	if (x->kind == ALARM_UNFINISHED &&
	    (job = notice_find(m, NOTICE_UNFINISHED, x->cluster, x->item)) !=
		NULL)
		return for_unfinished(job, h, m);
	return of_kind(x, m);
}

/* Returns false if the gap is no problem now. */
static bool
for_gap(struct remedy *r, const struct alarm *x, const struct vm *vm,
    const struct model *m)
{
	struct vmgaps all;

	vmgaps_of(&all, m, vm);
	for (const struct vmgap *g = all.v; g < all.v + all.n; g++)
		if (alarm_of_gap[g->alarm] == x->kind &&
		    strcmp(g->item, x->item != NULL ? x->item : "") == 0) {
			*r = g->gap.remedy;
			return r->id != REMEDY_NONE;
		}
	return false;
}

static struct remedy
for_stall(const struct alarm *x, const struct vm *vm, const struct model *m)
{
	const struct load_vm *l = load_of_vm(m, vm);

	for (size_t i = 0; l != NULL && i < l->ndisks; i++)
		if (l->disks[i].suspended != NULL)
			return (struct remedy){ REMEDY_RESUME_DEVICE, vm,
				model_host(m, x->host), l->disks[i].suspended };
	return of_kind(x, m);
}

static struct remedy
choose(const struct alarms *a, const struct alarm *x, const struct model *m)
{
	const struct incident *i = alarms_incident_of(a, x);
	const struct vm *vm = model_vm(m, x->vm);
	struct remedy r;

	if (x->gap != GAP_NONE && vm != NULL && for_gap(&r, x, vm, m))
		return r;
	if (x->kind == ALARM_SURGE && vm != NULL)
		return alarm_surge_remedy(x, vm, m);
	if (x->kind == ALARM_DIFFERENCE && vm != NULL)
		return alarm_difference_remedy(x, vm, m);
	if (x->kind == ALARM_VM_STALLED && vm != NULL)
		return for_stall(x, vm, m);
	if (x->kind == ALARM_VM_AUTOSTART && x->item != NULL && vm != NULL) {
		autostart_fault_of(&r, m, vm);
		return r;
	}
	if (x->kind == ALARM_UNFINISHED && vm != NULL)
		return (struct remedy){ REMEDY_KILL_TO_RESTORE, .vm = vm };
	if (alarm_down_vm(x) != NULL)
		return for_down(m, x->cluster, alarm_down_vm(x));
	if (i != NULL && !alarm_is_about_lost_jobs(x))
		return incident_remedy(i, m);
	if (x->vm == MODEL_NONE && x->service == NULL)
		return for_host(x, model_host(m, x->host), m);
	return of_kind(x, m);
}

/* A report is enough only while nobody has to act. */
struct remedy
alarm_remedy(const struct alarms *a, const struct alarm *x,
    const struct model *m)
{
	struct remedy r = { .id = REMEDY_NONE };
	enum urgency u;

	if (x->state == ALARM_ENDED || !x->on ||
	    remedy_is_step((r = choose(a, x, m)).id) || alarm_is_past(x))
		return remedy_fence_first(m, r);
	u = urgency_of(a, x, m);
	if (u != URGENCY_TODAY && u != URGENCY_ACT_NOW)
		return r;
	if (r.id == REMEDY_SHOW_HOST)
		return (struct remedy){ REMEDY_CHECK_HOST, .host = r.host };
	return of_kind(x, m);
}

/* --- What an incident means --- */

static void
put_followers(struct buf *out, const struct incident *i, const struct alarms *a)
{
	size_t n[ALARM_NKINDS] = { 0 };

	for (size_t k = 0; k < a->nlive; k++) {
		const struct alarm *x = a->live[k];

		if (!x->on || !alarm_follows(x, i))
			continue;
		n[x->kind]++;
		if (alarm_is_about_lost_jobs(x))
			buf_printf(out, "Some work has broken off, as %s.\n",
			    x->why);
	}
	if (n[ALARM_HA_UNARMED] > 0)
		buf_puts(out, "For now, HA cannot handle a further failure.\n");
	if (n[ALARM_REPLICA] > 0)
		buf_puts(out,
		    "Replication to the failed host waits for the repair.\n");
	if (n[ALARM_BACKUP] > 0)
		buf_printf(out,
		    "Backups of %zu VM%s fail or are overdue until the "
		    "repair.\n",
		    n[ALARM_BACKUP], words_plural(n[ALARM_BACKUP]));
}

/* These VMs get no message of their own, and whoever reinstalls the host must
 * know of them. */
static void
put_stopped_vms(struct buf *out, const struct incident *i,
    const struct alarms *a)
{
	struct words_list vms = { 0 };

	for (size_t k = 0; k < a->nlive; k++) {
		const struct alarm *x = a->live[k];

		if (x->kind == ALARM_VM_LOST && x->on && alarm_follows(x, i) &&
		    incident_vm(i, x->name) == NULL)
			words_list_add(&vms, x->name);
	}
	if (vms.n == 0)
		return;
	buf_printf(out, "%s also has the disks of the stopped VM%s ",
	    i->subject, words_plural(vms.n));
	words_put(out, &vms);
	buf_puts(out, ". Before you replace its disks, see xendeck alarms.\n");
}

static bool
has_vms_elsewhere(const struct incident *i, const struct model *m)
{
	for (size_t k = 0; i->host != MODEL_NONE && k < i->nvms; k++) {
		const struct vm *vm =
		    incident_model_vm(m, i->cluster, i->vms[k].name);

		if (vm != NULL && vm_is_up(vm) && vm->host != i->host)
			return true;
	}
	return false;
}

static void
put_failback(struct buf *out, const struct host *h, const struct model *m)
{
	const struct remedy r = { REMEDY_FAIL_BACK, .host = h };
	char text[REMEDY_TEXT];

	if (h->health == HOST_LIVE && !host_kept_empty(h) &&
	    remedy_obstacle(text, &r, m)[0] == '\0')
		buf_printf(out, "To move its VMs back, %s.\n",
		    remedy_clause(text, &r, m));
}

void
alarm_put_updates(struct buf *out, uint32_t cluster, const struct model *m)
{
	struct words_list hosts = { 0 };

	FOR_EACH_HOST (h, m)
		if (h->cluster == cluster && updatemark_is_unfinished(h, m))
			words_list_add(&hosts, h->name);
	if (hosts.n == 0)
		return;
	buf_puts(out, "An update is unfinished on ");
	words_put(out, &hosts);
	buf_puts(out,
	    ". Unless it still runs, repeat its command with --if-needed.\n");
}

static void
put_all_clear(struct buf *out, const struct incident *i, const struct alarms *a,
    const struct model *m)
{
	size_t others = 0, down = 0;

	for (size_t k = 0; k < a->nlive; k++) {
		const struct alarm *x = a->live[k];

		others += x->cluster == i->cluster &&
		    x->state == ALARM_ACTIVE && x->on &&
		    x->kind != ALARM_INCIDENT && !alarm_is_about_lost_jobs(x);
	}
	for (size_t k = 0; k < a->incidents.n; k++)
		others += a->incidents.v[k].cluster == i->cluster &&
		    a->incidents.v[k].over_ms == 0;
	/* A VM that waits for its start has no alarm yet. */
	FOR_EACH_VM (vm, m)
		down += vm->cluster == i->cluster && wanted_is_missing(m, vm);
	if (others == 0 && down > 0)
		buf_puts(out,
		    "The incident is over, but not every VM has started yet: "
		    "see xendeck status.\n");
	else if (others == 0)
		buf_puts(out,
		    "The incident is over, and no other alarm is active.\n");
	else
		buf_printf(out,
		    "The incident is over, but %zu other alarm%s active: see "
		    "xendeck alarms.\n",
		    others, others == 1 ? " is" : "s are");
	alarm_put_updates(out, i->cluster, m);
	if (i->host != MODEL_NONE && i->count > 1)
		buf_printf(out,
		    "%s keeps failing: find the cause before you rely on it.\n",
		    i->subject);
	else if (has_vms_elsewhere(i, m))
		put_failback(out, model_host(m, i->host), m);
	if (i->kind == INCIDENT_CRASH &&
	    incident_model_vm(m, i->cluster, i->subject) != NULL)
		buf_printf(out,
		    "xendeck console %s --log may show why it crashed.\n",
		    i->subject);
}

void
incident_report(struct buf *out, const struct incident *i,
    const struct alarms *a, const struct model *m)
{
	incident_summary(out, i, m);
	if (i->over_ms != 0) {
		put_all_clear(out, i, a, m);
	} else {
		put_followers(out, i, a);
		put_stopped_vms(out, i, a);
	}
	if (i->nvms > 1) {
		buf_puts(out, "\n");
		incident_list_vms(out, i, i->nvms, m);
	}
}
