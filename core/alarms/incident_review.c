/* Records incidents. Like guard it compares states, so a process that has just
 * started finds the same incidents as one that saw them happen. */
#include "core/alarms/incident_review.h"

#include <stdlib.h>
#include <string.h>

#include "core/alarms/incident_priv.h"
#include "core/base/mem.h"
#include "core/model/crash.h"
#include "core/model/hostoff.h"
#include "core/model/lost.h"
#include "core/model/vmrule.h"
#include "core/model/wanted.h"
#include "core/protect/verdict.h"

enum {
	RENEW_MS = 30000, /* of NOTICE_BOOT and NOTICE_ABSENT */
	TOGETHER_MS =
	    45000,          /* hosts that were last seen so close fell as one */
	REPORTS_MS = 20000, /* until a host that is back has shown its faults */
	STEADY_MS = 60000,  /* a link that flaps is one incident */
	AGAIN_MS = 3600000, /* later crashes and failures join an incident */
	LIST_MS = 86400000, /* after its end and its acknowledgement */
	REPAIRED_MAX = 100, /* whatever their age, as the clock may be wrong */
};

static const struct notice *
host_notice(const struct model *m, enum notice_kind kind, const struct host *h)
{
	return notice_find(m, kind, h->cluster, h->name);
}

static void
renew(const struct incident_review *r, enum notice_kind kind,
    const struct host *h, const char *text)
{
	const struct notice *was = host_notice(r->model, kind, h);
	const struct notice n =
	    notice_now(r->model, kind, h->cluster, h->name, text);

	if (was == NULL || strcmp(was->text, text) != 0 ||
	    llabs(n.until_ms - was->until_ms) >= RENEW_MS)
		r->to.put(r->to.arg, &n);
}

/* When a guard last saw the host; 0 if none has. */
static int64_t
seen_ms(const struct model *m, const struct host *h)
{
	const struct notice *n = host_notice(m, NOTICE_BOOT, h);

	return n != NULL ? notice_at_ms(n) : 0;
}

/* The incident that waits for this host to come back; or NULL. */
static struct incident *
awaiting(const struct incident_review *r, const struct host *h)
{
	for (size_t k = 0; k < r->all.n; k++) {
		struct incident *i = &r->all.v[k];

		if (incident_awaits(i, h, r->model))
			return i;
	}
	return NULL;
}

/* --- The VMs that went with a host --- */

/* Whether the VM's domain on another host is older than the failure, as when an
 * end of its migration has died, or the last report is older than that move. */
static bool
has_outlived(const struct vm *vm, const struct incident *i,
    const struct host *h, const struct model *m)
{
	const int64_t failed_ms = notice_since_ms(m, i->failed_ms);

	for (size_t k = 0; vm != NULL && k < vm->ncopies; k++) {
		const struct vm_copy *c = &vm->copies[k];
		bool is_old =
		    mono_diff_ms(model_now(m), c->first) >= failed_ms ||
		    model_uptime_s(m, c, model_now(m)) > failed_ms / 1000 + 1;

		if (is_old && c->host != h->id && c->role == COPY_PLAIN &&
		    model_host(m, c->host)->health == HOST_LIVE)
			return true;
	}
	return false;
}

static void
add_vm(struct incident_review *r, struct incident *i, const char *name,
    const struct host *h)
{
	const struct vm *vm = incident_model_vm(r->model, r->cluster, name);

	if (notice_find(r->model, NOTICE_STOPPED, r->cluster, name) == NULL &&
	    (vm == NULL || !vmrule_is_disposable(model_conf(r->model), vm)))
		incident_add_vm(i, &r->all.mem, name, h->name);
}

/* By a report or a record that has the VM on the host. Without a date for the
 * failure, even a domain of its failover would seem older. */
static void
add_last_seen(struct incident_review *r, struct incident *i, const char *name,
    const struct host *h)
{
	const struct vm *vm = incident_model_vm(r->model, r->cluster, name);

	if (i->failed_ms == i->found_ms || !has_outlived(vm, i, h, r->model))
		add_vm(r, i, name, h);
}

/* Not if it was down before, or has started since. */
static bool
went_with(const struct model *m, const struct notice *n, const struct host *h)
{
	struct wanted w;

	if (!wanted_read(&w, model_conf(m), n) || w.host != h->id ||
	    (h->health == HOST_LIVE && !wanted_host_is_new(&w, m)))
		return false;
	return w.state == WANTED_RUNNING ||
	    (w.state == WANTED_LOST &&
		notice_find(m, NOTICE_LEFT_DOWN, n->cluster, n->name) == NULL);
}

static void
add_wanted(struct incident_review *r, struct incident *i, const struct host *h)
{
	struct notice n = { NOTICE_WANTED, r->cluster, .name = "" };

	while (notice_step(r->model, &n))
		if (went_with(r->model, &n, h))
			add_last_seen(r, i, n.name, h);
}

static void
add_last_reported(struct incident_review *r, struct incident *i,
    const struct host *h)
{
	for (size_t k = 0; k < h->nsworn; k++)
		add_last_seen(r, i, h->sworn[k].name, h);
	if (h->ncopies == 0)
		return;
	FOR_EACH_VM (vm, r->model) {
		const struct vm_copy *c = vm_copy_on(vm, h->id);

		if (c != NULL && c->role == COPY_PLAIN && vm_runs(vm))
			add_last_seen(r, i, vm->name, h);
	}
}

/* The jobs' record of the VMs that have left their newer disks on the host. No
 * report of the host need have shown them. */
static void
add_promoted(struct incident_review *r, struct incident *i,
    const struct host *h)
{
	struct notice n = { NOTICE_PROMOTED, r->cluster, .name = "" };

	while (notice_step(r->model, &n)) {
		const char *from = strchr(n.text, ' ');
		const struct vm *vm;

		if (from == NULL || strcmp(from + 1, h->name) != 0 ||
		    !incident_precedes(i, &n, r->model))
			continue;
		vm = incident_model_vm(r->model, r->cluster, n.name);
		if (vm != NULL && vm_runs(vm))
			add_vm(r, i, n.name, h);
	}
}

/* --- Hosts --- */

/* A confirmation for single VMs leaves no proof about their host. */
static bool
has_failed(const struct model *m, const struct host *h)
{
	const struct notice *n = host_notice(m, NOTICE_ABANDONED, h);

	return hostoff_is(m, h) ||
	    (n != NULL && h->health != HOST_LIVE &&
		h->last_wall_ms < notice_at_ms(n));
}

/* Moves the newest incident into the host's last one, if that is recent and
 * nobody has acknowledged it. A VM that is hit again starts afresh. */
static void
merge_relapse(struct incident_review *r, const struct host *h)
{
	const struct incidents earlier = { r->all.v, .n = r->all.n - 1 };
	const struct incident fresh = r->all.v[earlier.n];
	struct incident *i =
	    incidents_last(&earlier, fresh.kind, r->cluster, h->name);

	if (i == NULL || i->acked_by != NULL || host_kept_empty(h) ||
	    notice_since_ms(r->model, i->back_ms) > AGAIN_MS)
		return;
	i->count = i->count > 1 ? i->count + 1 : 2;
	i->confirmed = fresh.confirmed;
	i->failed_ms = fresh.failed_ms;
	i->found_ms = fresh.found_ms;
	i->back_ms = i->over_ms = 0;
	for (size_t k = 0; k < fresh.nvms; k++)
		*incident_add_vm(i, &r->all.mem, fresh.vms[k].name, "") =
		    fresh.vms[k];
	x_free(fresh.vms);
	r->all.n--;
}

static void
find_failure(struct incident_review *r, const struct host *h)
{
	const struct model *m = r->model;
	struct incident *i = awaiting(r, h);
	bool is_new = i == NULL;

	if (!has_failed(m, h) || host_notice(m, NOTICE_HALT, h) != NULL)
		return;
	if (is_new) {
		int64_t ms = h->last_wall_ms;

		if (!h->seen || h->recalled)
			ms = ms > seen_ms(m, h) ? ms : seen_ms(m, h);
		i = incidents_add(&r->all, m, INCIDENT_FAILURE, r->cluster,
		    h->name);
		i->confirmed = !notice_is_down_as(m, h, NOTICE_OFF);
		if (ms > 0 && ms < i->found_ms)
			i->failed_ms = ms;
	}
	add_last_reported(r, i, h);
	add_promoted(r, i, h);
	if (r->alarms != NULL)
		add_wanted(r, i, h);
	if (is_new && (r->alarms != NULL || r->only_failures))
		merge_relapse(r, h);
}

static bool
has_rebooted(const struct model *m, const struct host *h)
{
	const struct notice *n = host_notice(m, NOTICE_BOOT, h);

	return n != NULL && h->health == HOST_LIVE &&
	    strcmp(n->text, wanted_boot_id(h)) != 0;
}

static bool
fell_with_all(const struct model *m, const struct host *first)
{
	unsigned fallen = 0;

	FOR_EACH_HOST (h, m) {
		if (h->cluster != first->cluster || host_rests(h))
			continue;
		if ((h->health == HOST_LIVE && !has_rebooted(m, h)) ||
		    llabs(seen_ms(m, h) - seen_ms(m, first)) > TOGETHER_MS)
			return false;
		fallen++;
	}
	return fallen > 1;
}

static void
find_reboot(struct incident_review *r, const struct host *h)
{
	const struct model *m = r->model;
	struct incident *i;

	if (!has_rebooted(m, h) || awaiting(r, h) != NULL ||
	    host_notice(m, NOTICE_HALT, h) != NULL)
		return;
	if (fell_with_all(m, h))
		i = incidents_add(&r->all, m, INCIDENT_POWER_CUT, r->cluster,
		    model_conf(m)->clusters[r->cluster].name);
	else
		i = incidents_add(&r->all, m, INCIDENT_REBOOT, r->cluster,
		    h->name);
	i->failed_ms = seen_ms(m, h);
	FOR_EACH_HOST (other, m)
		if (incident_has_host(i, other))
			add_wanted(r, i, other);
	if (i->kind == INCIDENT_REBOOT && i->nvms > 0)
		merge_relapse(r, h);
}

static void
watch_hosts(struct incident_review *r)
{
	FOR_EACH_HOST (h, r->model)
		if (h->cluster == r->cluster)
			find_reboot(r, h);
	FOR_EACH_HOST (h, r->model) {
		if (h->cluster != r->cluster)
			continue;
		if (h->health == HOST_DOWN || host_kept_empty(h) ||
		    has_rebooted(r->model, h))
			renew(r, NOTICE_ABSENT, h, "");
		if (h->health == HOST_LIVE)
			renew(r, NOTICE_BOOT, h, wanted_boot_id(h));
	}
}

/* --- Crashes --- */

/* Guard may learn of it, and start the VM, before its host reports it. */
static bool
has_crashed(struct crash *c, const struct incident_review *r,
    const struct vm *vm)
{
	struct wanted w;

	if (vm_has_crashed(vm))
		return crash_of(c, r->model, vm);
	if (r->alarms == NULL || vm->ncopies > 0 ||
	    !wanted_find(&w, r->model, vm))
		return false;
	*c = (struct crash){ .host = w.host };
	return w.state == WANTED_CRASHED && w.host != MODEL_NONE &&
	    notice_find(r->model, NOTICE_STOPPED, r->cluster, vm->name) == NULL;
}

static void
note_cause(struct incident *i, struct arena *mem, const struct crash *c)
{
	char cause[CRASH_CAUSE];

	if (c->in_reboot && i->cause == NULL)
		i->cause = arena_strdup(mem, crash_cause(cause, c));
}

static void
find_crash(struct incident_review *r, const struct vm *vm)
{
	const struct model *m = r->model;
	struct incident *i;
	struct crash c;

	if (!has_crashed(&c, r, vm) ||
	    model_host(m, c.host)->health != HOST_LIVE ||
	    incident_model_vm(m, r->cluster, vm->name) != vm)
		return;
	i = incidents_last(&r->all, INCIDENT_CRASH, r->cluster, vm->name);
	if (i != NULL && i->over_ms == 0)
		note_cause(i, &r->all.mem, &c);
	if (i != NULL && (i->over_ms == 0 || i->failed_ms == c.at_ms))
		return;
	if (i == NULL || i->acked_by != NULL ||
	    notice_since_ms(m, i->back_ms) > AGAIN_MS)
		i = incidents_add(&r->all, m, INCIDENT_CRASH, r->cluster,
		    vm->name);
	i->count++;
	i->found_ms = model_wall_ms(m);
	i->failed_ms = c.at_ms != 0 ? c.at_ms : i->found_ms;
	i->over_ms = 0;
	i->cause = NULL;
	note_cause(i, &r->all.mem, &c);
	i->nvms = 0;
	incident_add_vm(i, &r->all.mem, vm->name, model_host(m, c.host)->name);
}

/* --- Pools, disks and uplinks --- */

static bool
is_down_in_incident(const struct incident_review *r, const char *name)
{
	for (size_t k = 0; k < r->all.n; k++) {
		const struct incident *i = &r->all.v[k];
		const struct incident_vm *v = incident_vm(i, name);

		if (i->cluster == r->cluster && i->over_ms == 0 && v != NULL &&
		    v->fate != FATE_RUNNING && !incident_spares_vms(i))
			return true;
	}
	return false;
}

static struct incident *
open_for(struct incident_review *r, enum incident_kind kind,
    const struct host *h)
{
	struct incident *i = incidents_last(&r->all, kind, r->cluster, h->name);

	if (i != NULL && i->over_ms == 0)
		return i;
	return incidents_add(&r->all, r->model, kind, r->cluster, h->name);
}

static void
find_lost_pool(struct incident_review *r, const struct vm *vm)
{
	const struct model *m = r->model;
	const struct host *h;
	uint32_t host;

	if ((host = verdict_failed_pool(m, vm)) == MODEL_NONE ||
	    is_down_in_incident(r, vm->name))
		return;
	h = model_host(m, host);
	add_vm(r, open_for(r, INCIDENT_POOL, h), vm->name, h);
}

/* The fault may hit a VM again before the all-clear. */
static void
find_fault(struct incident_review *r, const struct vm *vm,
    enum incident_kind kind)
{
	const struct host *h;
	struct incident_vm *v;

	if (!hostfault_hits(r->model, vm, incident_fault(kind)))
		return;
	if (r->alarms != NULL &&
	    alarms_doubt_uplink(r->alarms, r->model, vm->host))
		return;
	h = model_host(r->model, vm->host);
	v = incident_add_vm(open_for(r, kind, h), &r->all.mem, vm->name,
	    h->name);
	v->fate = FATE_WAITING;
}

static void
find_all(struct incident_review *r)
{
	if (r->alarms != NULL)
		watch_hosts(r);
	FOR_EACH_HOST (h, r->model)
		if (h->cluster == r->cluster)
			find_failure(r, h);
	if (r->only_failures)
		return;
	FOR_EACH_VM (vm, r->model)
		if (vm->cluster == r->cluster &&
		    (vm->conf == NULL || vm->conf->watch != TRI_NO)) {
			find_crash(r, vm);
			find_lost_pool(r, vm);
			find_fault(r, vm, INCIDENT_UPLINK);
			find_fault(r, vm, INCIDENT_DISK);
		}
}

/* --- The end --- */

/* The all-clear waits for the replicas, but not for ever: what is still wrong
 * then raises its own alarm. */
static bool
is_all_clear(const struct incident_review *r, const struct incident *i)
{
	int64_t back_ms = notice_since_ms(r->model, i->back_ms);

	if (!i->repaired || (incident_spares_vms(i) && back_ms < STEADY_MS))
		return false;
	if (i->kind == INCIDENT_CRASH || back_ms >= INCIDENT_AFTERMATH_MS)
		return true;
	if (i->count > 1)
		return false; /* its host may fail yet again */
	for (size_t k = 0; k < i->nvms; k++)
		if (i->vms[k].loss == LOSS_WRITES && i->vms[k].kept[0] == '\0')
			return false;
	if (r->alarms == NULL)
		return true;
	FOR_EACH_HOST (h, r->model)
		if (incident_has_host(i, h) && h->health == HOST_LIVE &&
		    mono_diff_ms(model_now(r->model), h->since) < REPORTS_MS)
			return false;
	return back_ms >= REPORTS_MS && !alarms_follow_from(r->alarms, i);
}

bool
incident_is_history(const struct incident *i, const struct model *m)
{
	return i->over_ms != 0 && i->acked_by != NULL &&
	    notice_since_ms(m, i->over_ms) > LIST_MS &&
	    notice_since_ms(m, i->acked_ms) > LIST_MS;
}

static bool
is_ours(const struct incident_review *r, const struct incident *i)
{
	if (i->cluster != r->cluster || i->nvms == 0)
		return false;
	return !r->only_failures ||
	    (i->kind == INCIDENT_FAILURE && i->back_ms == 0 &&
		incident_absentee(i, r->model) != NULL);
}

static void
save_all(struct incident_review *r)
{
	const struct model *m = r->model;
	size_t repaired = 0;

	for (size_t k = 0; k < r->all.n; k++) {
		struct incident *i = &r->all.v[k];

		if (!is_ours(r, i))
			continue;
		if (i->over_ms != 0 && ++repaired > REPAIRED_MAX) {
			incident_forget(i, m, &r->to);
			continue;
		}
		incident_follow(i, &r->all.mem, m);
		if (i->over_ms == 0 && incident_sick_host(i, m) != NULL)
			i->back_ms = 0;
		else if (i->back_ms == 0 && incident_absentee(i, m) == NULL)
			i->back_ms = model_wall_ms(m);
		if (i->over_ms == 0 && is_all_clear(r, i))
			i->over_ms = model_wall_ms(m);
		incident_save(i, m, &r->to);
	}
}

void
incident_review(struct incident_review *r)
{
	FOR_EACH_HOST (h, r->model)
		if (h->cluster == r->cluster && h->health == HOST_WAITING)
			return;
	incidents_read(&r->all, r->model);
	if (!r->opens_none)
		find_all(r);
	save_all(r);
	incidents_free(&r->all);
}
