/* What is wrong by the model of this moment, as findings. Only what a host
 * that is live says now begins or ends an alarm about figures; old figures
 * prove nothing either way. */
#include <stdio.h>
#include <string.h>

#include "core/alarms/alarm_priv.h"
#include "core/base/headroom.h"
#include "core/base/words.h"
#include "core/model/crash.h"
#include "core/model/debtindex.h"
#include "core/model/devreach.h"
#include "core/model/hoststate.h"
#include "core/protect/autostart_fault.h"
#include "core/protect/health.h"
#include "core/protect/space.h"
#include "core/model/lost.h"
#include "core/model/model_twin.h"
#include "core/model/notice.h"
#include "core/model/pacemaker.h"
#include "core/model/pausestate.h"
#include "core/model/removal.h"
#include "core/model/room.h"
#include "core/model/slow.h"
#include "core/model/hourly.h"
#include "core/model/storestate.h"
#include "core/base/utf8.h"
#include "core/model/wanted.h"
#include "core/protect/store_use.h"

/* --- Limits ------------------------------------------------------------------ */

/* A limit of its own keeps the distance that the general one has to its
 * clear. */
enum { GAP = 5 };

struct limit {
	int64_t limit, clear; /* per mille; limit 0: none */
};

static struct limit
choose_limit(int own, int general, int general_clear)
{
	int gap = general > general_clear ? general - general_clear : GAP;
	int limit = own >= 0 ? own : general;
	int clear = limit > gap ? limit - gap : 0;

	return (struct limit){ limit * INT64_C(10), clear * INT64_C(10) };
}

/* Between the two limits everything stays as it is; what is not told yet has to
 * stay above. */
static enum alarm_truth
compare(const struct alarm *x, struct limit l, int64_t value)
{
	if (l.limit <= 0)
		return TRUTH_NO;
	if (value < 0)
		return TRUTH_UNKNOWN;
	if (value >= l.limit)
		return TRUTH_YES;
	return x != NULL && x->state == ALARM_ACTIVE && x->on &&
	    value >= l.clear ? TRUTH_YES : TRUTH_NO;
}

/* --- Hosts ------------------------------------------------------------------- */

/* vm and why may be NULL. */
static void
note(struct alarms *a, enum alarm_kind kind, const struct host *h,
    const struct vm *vm, const char *why)
{
	alarms_note(a, &(struct finding){ kind, h, vm, .why = why });
}

static void
note_figure(struct alarms *a, enum alarm_kind kind, const struct host *h,
    const struct vm *vm, struct limit l, int64_t value)
{
	const struct alarm *x = alarms_live(a, kind, h->id,
	    vm != NULL ? vm->id : MODEL_NONE);

	alarms_note(a, &(struct finding){ kind, h, vm, .value = value,
	    .limit = l.limit, .truth = compare(x, l, value) });
}

static int64_t
memory_pm(const struct model *m, const struct host *h)
{
	const struct obs_host *o = &h->facts;

	if (h->health != HOST_LIVE || o->mem_kb <= 0 || o->free_kb < 0 ||
	    o->free_kb > o->mem_kb)
		return OBS_UNKNOWN;
	return (o->mem_kb - o->free_kb - room_reclaimable_kb(m, h)) * 1000 /
	    o->mem_kb;
}

static int64_t
cpu_pm(const struct host *h)
{
	if (h->health != HOST_LIVE || h->cpu_pm < 0 || h->facts.cpus <= 0)
		return OBS_UNKNOWN;
	return h->cpu_pm / h->facts.cpus;
}

enum { FORGOTTEN_MS = 86400000 };

static void
judge_host(struct alarms *a, const struct model *m, const struct host *h)
{
	const struct conf_alarms *c = &a->conf->alarms;
	const struct conf_host *own = &a->conf->hosts[h->id];
	bool down = h->health != HOST_LIVE && h->health != HOST_REFUSED &&
	    h->trouble_since.ns != MONO_NEVER.ns && c->host_down_ms > 0 &&
	    !host_rests(h);

	if (down)
		alarms_note(a, &(struct finding){ ALARM_HOST_DOWN, h,
		    .since = h->seen ? h->last : h->trouble_since,
		    .why = hoststate_reason(m, h), .is_off = hostoff_is(m, h) });
	if (h->health == HOST_REFUSED)
		note(a, ALARM_HOST_REFUSED, h, NULL, NULL);
	if (host_kept_empty(h) && model_wall_ms(m) - h->kept_ms >= FORGOTTEN_MS)
		note(a, ALARM_MAINTENANCE, h, NULL, NULL);
	note_figure(a, ALARM_HOST_MEMORY, h, NULL,
	    choose_limit(own->memory_alarm, c->host_memory,
	    c->host_memory_clear), memory_pm(m, h));
	note_figure(a, ALARM_HOST_CPU, h, NULL, choose_limit(own->cpu_alarm,
	    c->host_cpu, c->host_cpu_clear), cpu_pm(h));
}

/* --- VMs ---------------------------------------------------------------------- */

enum { WATCHED_PRIORITY = 3 };

static bool
is_ignored(const struct vm *vm)
{
	return vm->conf != NULL && vm->conf->watch == TRI_NO;
}

static bool
is_watched(const struct vm *vm)
{
	if (vm->conf == NULL || vm->conf->watch == TRI_NO)
		return false;
	return vm->conf->watch == TRI_YES || vm->conf->home != NULL ||
	    vm->conf->priority <= WATCHED_PRIORITY;
}

/* Of all its vCPUs. */
static int64_t
vm_cpu_pm(const struct host *h, const struct vm *vm)
{
	const struct vm_copy *c = vm_main(vm);

	if (c == NULL || h->health != HOST_LIVE || c->cpu_pm < 0 ||
	    c->vcpus <= 0)
		return OBS_UNKNOWN;
	return c->cpu_pm / c->vcpus;
}

static void
judge_vm_cpu(struct alarms *a, const struct host *h, const struct vm *vm)
{
	const struct conf_alarms *c = &a->conf->alarms;
	int own = vm->conf != NULL ? vm->conf->cpu_alarm : -1;

	if (vm->ncopies == 0 || is_ignored(vm) || (own < 0 ? c->vm_cpu : own) == 0)
		return;
	note_figure(a, ALARM_VM_CPU, h, vm, choose_limit(own, c->vm_cpu,
	    c->vm_cpu_clear), vm_cpu_pm(h, vm));
}

/* A snapshot or a path failover holds a disk up for some seconds. The limit is
 * that of a SCSI command in Linux. */
enum { STALL_MS = 30000 };

static bool
has_stall(const struct load_vm *v, int64_t ms)
{
	for (size_t i = 0; v != NULL && i < v->ndisks; i++)
		if (v->disks[i].stalled_ms >= ms)
			return true;
	return false;
}

/* By the host's disks, which costs less than a verdict on each VM. */
static void
judge_stalls(struct alarms *a, const struct model *m, const struct host *h)
{
	const struct load_host *l = load_of_host(m, h->id);

	for (size_t i = 0; l != NULL && i < l->nvms; i++) {
		const struct vm *vm = has_stall(&l->vms[i], STALL_MS) ?
		    model_vm(m, l->vms[i].vm) : NULL;
		struct slow s;

		if (vm == NULL || is_ignored(vm))
			continue;
		s = slow_of(m, vm);
		if (s.kind == SLOW_STALLED)
			note(a, ALARM_VM_STALLED, h, vm, s.what);
	}
}

/* A stall ends only when its host reports that. After a reconnection, the host
 * counts it from 0 again. */
static void
keep_unknown_stalls(struct alarms *a, const struct model *m)
{
	for (size_t i = alarms_position(a, ALARM_VM_STALLED, 0); i < a->nlive &&
	     a->live[i]->kind == ALARM_VM_STALLED; i++) {
		const struct vm *vm = model_vm(m, a->live[i]->vm);
		enum slow_unknown why;

		if (vm == NULL || a->live[i]->seen || is_ignored(vm))
			continue;
		why = slow_of(m, vm).unknown;
		if (why == SLOW_HOST_SILENT || why == SLOW_MEASURING ||
		    has_stall(load_of_vm(m, vm), 1))
			alarms_note(a, &(struct finding){ ALARM_VM_STALLED,
			    model_host(m, vm->host), vm, .truth = TRUTH_UNKNOWN });
	}
}

static void
judge_copies(struct alarms *a, const struct model *m, const struct host *h,
    const struct vm *vm)
{
	char where[400];

	model_places(where, sizeof where, m, vm);
	note(a, vm->conflict == CONFLICT_UUID ? ALARM_VM_TWICE : ALARM_VM_MAYBE,
	    h, vm, where);
}

/* Of most VMs there is nothing to say, and there may be many: only what is true
 * is noted, the rest ends by not being seen. */
static void
judge_vm(struct alarms *a, const struct model *m, const struct vm *vm)
{
	const struct host *h;
	struct crash crash;

	if (vm->host >= model_nhosts(m))
		return;
	h = model_host(m, vm->host);
	if (vm->conflict == CONFLICT_UUID || vm->conflict == CONFLICT_MAYBE)
		judge_copies(a, m, h, vm);
	else if (vm->conflict == CONFLICT_NAME)
		note(a, ALARM_VM_NAME, h, vm, NULL);
	if (vm_has_crashed(vm) && !is_ignored(vm) && crash_of(&crash, m, vm))
		note(a, ALARM_VM_CRASHED, model_host(m, crash.host), vm, NULL);
	if (vm->state == VM_GONE && is_watched(vm) && !vm->end.shut_down)
		alarms_note(a, &(struct finding){ ALARM_VM_MISSING, h, vm,
		    .since = vm->gone_since });
	if (pausestate_is_overdue(m, vm))
		note(a, ALARM_VM_PAUSED, h, vm, NULL);
	judge_vm_cpu(a, h, vm);
}

static void
judge_autostart(struct alarms *a, const struct model *m, uint32_t cluster,
    const char *name)
{
	const struct vm *vm = model_find_vm(m, cluster, &(struct uuid){ { 0 } },
	    name);
	struct remedy r;
	enum autostart_fault f;

	if (vm == NULL || (vm->host == MODEL_NONE && !vm->defined) ||
	    (f = autostart_fault_of(&r, m, vm)) == AUTOSTART_FINE)
		return;
	alarms_note(a, &(struct finding){ .kind = ALARM_VM_AUTOSTART,
	    .level = NOTE_WARNING, .vm = vm,
	    .host = model_host(m, vm->host != MODEL_NONE ? vm->host : vm->def_host),
	    .item = autostart_fault_infos[f].name,
	    .why = autostart_fault_infos[f].text });
}

/* It stands for all autostart entries of that VM; NULL: it has none. */
static const struct setup_fact *
first_boot_entry(const struct model *m, uint32_t cluster, const char *name)
{
	const struct setup_fact *f = NULL;

	for (uint32_t i = 0; f == NULL && i < model_nhosts(m); i++)
		if (model_host(m, i)->cluster == cluster)
			f = hostsetup_next(model_setup(m, i), "boot", name, NULL);
	return f;
}

static void
judge_unlinked(struct alarms *a, const struct model *m)
{
	for (const struct notice *n = NULL;
	    (n = notice_next(m, NOTICE_UNLINKED, n)) != NULL;)
		if (first_boot_entry(m, n->cluster, n->name) == NULL)
			judge_autostart(a, m, n->cluster, n->name);
}

/* By the hosts' entries, which are few, and not by all VMs. */
static void
judge_boot(struct alarms *a, const struct model *m, const struct host *h,
    const char *kind)
{
	const struct uuid any = { { 0 } };
	const struct setup_fact *f = NULL;

	while ((f = hostsetup_next(model_setup(m, h->id), kind, NULL, f)) != NULL) {
		const struct vm *vm = model_vm_alike(m, h->cluster, &any, f->key);

		if (f == first_boot_entry(m, h->cluster, f->key))
			judge_autostart(a, m, h->cluster, f->key);
		if (vm != NULL && vm->ncopies > 0 && vm_copy_on(vm, h->id) == NULL &&
		    model_outdated_twin(m, vm) == MODEL_NONE)
			note(a, ALARM_VM_AUTOSTART, model_host(m, vm->host), vm, h->name);
	}
}

struct health_judge {
	struct alarms *alarms;
	const struct host *host;
	const struct model *m;
};

/* Whether the fault is that of a pool in which guests' writes are about to fail. */
static bool
is_pool_at_its_end(const struct health_judge *j, const struct health_item *item)
{
	const struct pool *p = space_pool_of_fault(j->m, j->host->id, item);

	return p != NULL && p->kind->sparse && j->host->ncopies > 0 &&
	    p->size_kb > 0 && p->free_kb >= 0 &&
	    p->free_kb <= p->size_kb / 100 * (100 - HEADROOM_RELIEF);
}

static void
judge_fault(void *arg, const struct health_fault *f)
{
	const struct health_judge *j = arg;

	alarms_note(j->alarms, &(struct finding){ f->level == NOTE_ALARM ?
	    ALARM_HEALTH : ALARM_DEGRADED, j->host, .item = f->item, .why = f->text,
	    .health = &f->about, .is_urgent = is_pool_at_its_end(j, &f->about),
	    .truth = j->host->health == HOST_LIVE ? TRUTH_YES : TRUTH_UNKNOWN });
}

/* A finding stays until its check has run again, and passed. */
static void
keep_unknown_rows(struct alarms *a, const struct model *m, const struct host *h,
    const char *of)
{
	for (struct health_row r = { NULL }; health_next(&r, m, h->id, of);)
		for (enum alarm_kind k = ALARM_HEALTH; k <= ALARM_DEGRADED &&
		    strcmp(r.word, "unknown") == 0; k++)
			alarms_note(a, &(struct finding){ .kind = k, .host = h,
			    .item = r.fact->key, .truth = TRUTH_UNKNOWN });
}

/* Appends the VMs that wait for a guard. Their own alarms take minutes. */
static void
put_waiting(struct buf *out, const struct model *m, uint32_t cluster)
{
	struct words_list vms = { 0 };

	FOR_EACH_VM (vm, m)
		if (vm->cluster == cluster && wanted_is_missing(m, vm))
			words_list_add(&vms, vm->name);
	if (vms.n == 0)
		return;
	buf_puts(out, ", and ");
	words_put(out, &vms);
	buf_puts(out, vms.n == 1 ? " is down" : " are down");
}

/* On the cluster's first host. A hold hides nothing else that is wrong. */
static void
judge_guard(struct alarms *a, const struct model *m, const struct host *h)
{
	const struct conf_cluster *c = &a->conf->clusters[h->cluster];
	const struct notice *hold = notice_find(m, NOTICE_HOLD, h->cluster, "");
	const char *unarmed = notice_unarmed(m, h->cluster);
	char why[2 * NOTICE_TEXT];

	if (unarmed != NULL && remedy_lacks_guard(m, h->cluster) &&
	    pacemaker_guard_elsewhere(m, h->cluster) != NULL) {
		snprintf(why, sizeof why, "HA not armed: guard runs on %s, but its "
		    "state does not reach %s",
		    pacemaker_guard_elsewhere(m, h->cluster)->name,
		    a->conf->hosts[conf_self(a->conf)].name);
		note(a, ALARM_HA_UNARMED, h, NULL, why);
	} else if (unarmed != NULL) {
		/* Pacemaker would have started one: VMs may be waiting. */
		bool stuck = c->ha == HA_ON_HOSTS &&
		    notice_find(m, NOTICE_GUARD, h->cluster, "") == NULL;
		struct buf text = BUF_INIT(BUF_UNLIMITED);

		buf_printf(&text, "HA not armed: %s", unarmed);
		if (stuck && hoststate_are_all_live(m, h->cluster))
			put_waiting(&text, m, h->cluster);
		alarms_note(a, &(struct finding){ ALARM_HA_UNARMED, h, .why = text.p,
		    .level = stuck ? NOTE_ALARM : NOTE_WARNING });
		buf_free(&text);
	}
	if (hold != NULL) {
		snprintf(why, sizeof why, "HA of %s is on hold, by %s", c->name,
		    hold->text);
		note(a, ALARM_HA_HOLD, h, NULL, why);
	}
}

static void
judge_stores(struct alarms *a, const struct model *m, const struct host *h)
{
	const struct confstore_list all = confstore_all(a->conf);
	char why[NOTICE_TEXT];

	for (size_t i = 0; i < all.n; i++)
		if (storestate_warning(why, m, h->cluster, all.v[i]) != NULL ||
		    hourly_warning(why, m, h->cluster, all.v[i]) != NULL)
			alarms_note(a, &(struct finding){ ALARM_STORE, h, .why = why,
			    .item = all.v[i] });
}

/* The item is the list of stores for the remedy. */
static void
judge_idle_stores(struct alarms *a, const struct model *m, const struct host *h)
{
	char why[NOTICE_TEXT];

	if (!notice_is_followed(m) || h != store_use_host(m))
		return;
	for (size_t i = 0; i < a->conf->nstores; i++) {
		const char *store = a->conf->stores[i].name;
		struct buf names = BUF_INIT(BUF_UNLIMITED);

		if (!store_use_is_idle(m, store))
			continue;
		store_use_put_list(&names, a->conf, store);
		snprintf(why, sizeof why, STORE_USE_IDLE, store);
		alarms_note(a, &(struct finding){ ALARM_IDLE_STORE, h, .why = why,
		    .item = names.p });
		buf_free(&names);
	}
}

static void
judge_removals(struct alarms *a, const struct model *m, const struct host *h)
{
	for (const struct notice *n = NULL;
	    (n = notice_next(m, NOTICE_REMOVAL, n)) != NULL;) {
		int64_t at_s;
		const char *subject = removal_read(&at_s, n->name);
		char why[NOTICE_TEXT], when[40];
		struct tm tm;

		if (n->cluster != h->cluster || subject == NULL ||
		    removal_is_acked(m, n))
			continue;
		tm = alarm_local_time(m, at_s * 1000);
		strftime(when, sizeof when, "%a %F %H:%M", &tm);
		snprintf(why, sizeof why, "backups of %s were marked to be deleted or "
		    "released on %s, outside the routine pruning", subject, when);
		alarms_note(a, &(struct finding){ ALARM_REMOVAL, h, .why = why,
		    .item = n->name, .unrelated = true });
	}
}

static void
judge_unfinished(struct alarms *a, const struct model *m, const struct host *h,
    enum notice_kind kind)
{
	char why[NOTICE_TEXT];

	for (const struct notice *n = NULL;
	    (n = notice_next(m, kind, n)) != NULL;) {
		if (n->cluster != h->cluster ||
		    (kind == NOTICE_LOST_JOBS && alarms_have_settled(a, n)))
			continue;
		utf8_clean(why, sizeof why, n->text, strcspn(n->text, "\n"));
		alarms_note(a, &(struct finding){ ALARM_UNFINISHED, h, .why = why,
		    .item = n->name });
	}
}

static void
judge_mixed_disks(struct alarms *a, const struct model *m)
{
	const struct hostdebt *x;
	char why[2 * NOTICE_TEXT];

	for (size_t at = 0; (x = debtindex_next(m, &at)) != NULL;) {
		const struct vm *vm = debtindex_vm(m, x);

		if (!debtindex_runs_mixed(m, x) ||
		    notice_find(m, NOTICE_INCIDENT_ACK, x->cluster, x->d.id) != NULL)
			continue;
		snprintf(why, sizeof why, "%.64s runs on disks that the job to %.80s "
		    "has changed only in part. Kill it, then %s it; or keep them with "
		    "xendeck acknowledge job-unfinished %.64s", vm->name, x->d.title,
		    x->d.rest[0] != '\0' ? "repair" : "rewind", vm->name);
		alarms_note(a, &(struct finding){ ALARM_UNFINISHED,
		    model_host(m, vm->host), vm, why, .item = x->d.id,
		    .is_urgent = true });
	}
}

/* On the host where the VM ran last, else on the cluster's first. */
static void
judge_left_down(struct alarms *a, const struct model *m, const struct host *first)
{
	struct notice n = { NOTICE_LEFT_DOWN, first->cluster, .name = "" };

	while (notice_step(m, &n)) {
		const struct vm *vm = model_find_vm(m, n.cluster,
		    &(struct uuid){ { 0 } }, n.name);
		const struct host *h = vm != NULL && vm->host < model_nhosts(m) ?
		    model_host(m, vm->host) : first;
		struct wanted w;

		if (wanted_read(&w, a->conf, notice_find(m, NOTICE_WANTED,
		    n.cluster, n.name)) && w.host != MODEL_NONE)
			h = model_host(m, w.host);
		if (vm == NULL || vm->state != VM_RUNNING || model_vm_stale(m, vm))
			alarms_note(a, &(struct finding){ ALARM_HA_TROUBLE, h,
			    .why = n.text, .item = n.name });
	}
}

static void
judge_ha(struct alarms *a, const struct model *m, const struct host *h)
{
	const struct notice *n = notice_find(m, NOTICE_TROUBLE, h->cluster, h->name);

	if (h->id == 0 || model_host(m, h->id - 1)->cluster != h->cluster) {
		judge_guard(a, m, h);
		judge_left_down(a, m, h);
		judge_unfinished(a, m, h, NOTICE_UNFINISHED);
		judge_unfinished(a, m, h, NOTICE_LOST_JOBS);
		judge_stores(a, m, h);
		judge_idle_stores(a, m, h);
		judge_removals(a, m, h);
	}
	if (n != NULL)
		alarms_note(a, &(struct finding){ ALARM_HA_TROUBLE, h, .why = n->text,
		    .blocker = blocker_of(m, h) });
}

/* --- Those that are missing ----------------------------------------------------- */

/* The model gives a VM that vanished some time to come back, then makes it
 * dormant or forgets it: only then it is missing. It may come back as another
 * one to the model. On a host that is silent it may be all the time, so that is
 * only a warning. */
static void
judge_missing(const struct model *m, struct alarm *x)
{
	const struct vm *same = model_vm(m, x->vm);
	const struct vm *vm = model_vm_alike(m, x->cluster, &x->uuid, x->name);

	x->seen = vm == NULL || vm->ncopies == 0;
	x->wait = same != NULL && same->state == VM_GONE;
	x->level = hoststate_are_all_live(m, x->cluster) ? NOTE_ALARM :
	    NOTE_WARNING;
}

/* A host that is off for maintenance is expected back, and a VM that a failover
 * can start is part of its host's alarm. */
static void
judge_lost(struct alarms *a, const struct model *m, const struct vm *vm)
{
	const struct host *h = model_host(m, vm->host);
	const struct hostcopy *c = lost_replica(m, vm);
	char ways[LOST_TEXT];

	if (host_rests(h) || is_ignored(vm) || (vm->ncopies > 0 && c != NULL &&
	    devreach_of(m, vm, c->host, NULL) == DEVREACH_REPLICA))
		return;
	note(a, ALARM_VM_LOST, h, vm, lost_ways(ways, m, vm));
}

void
alarms_judge(struct alarms *a, const struct model *m)
{
	const struct vm *lost;

	alarms_judge_incidents(a, m);
	for (uint32_t i = 0; i < model_nhosts(m); i++) {
		judge_host(a, m, model_host(m, i));
		judge_ha(a, m, model_host(m, i));
		judge_stalls(a, m, model_host(m, i));
		keep_unknown_rows(a, m, model_host(m, i), HEALTH_OF_HOST);
		keep_unknown_rows(a, m, model_host(m, i), HEALTH_OF_SHARES);
		health_faults(m, i, judge_fault,
		    &(struct health_judge){ a, model_host(m, i), m });
		judge_boot(a, m, model_host(m, i), "boot");
		judge_boot(a, m, model_host(m, i), "saved");
	}
	keep_unknown_stalls(a, m);
	judge_unlinked(a, m);
	judge_mixed_disks(a, m);
	for (size_t i = 0; i < model_nvms(m); i++)
		judge_vm(a, m, model_vm_at(m, i));
	for (size_t at = 0; (lost = lost_next(m, &at)) != NULL;)
		judge_lost(a, m, lost);
	alarms_judge_gaps(a, m);
	alarms_judge_surges(a, m);
	alarms_judge_differences(a, m);
	alarms_judge_services(a, m);
	for (size_t i = 0; i < a->nlive; i++)
		if (a->live[i]->kind == ALARM_VM_MISSING)
			judge_missing(m, a->live[i]);
}

int64_t
alarms_hold_ms(const struct alarms *a, enum alarm_kind kind)
{
	const struct conf_alarms *c = &a->conf->alarms;
	int64_t hold = c->min_duration_ms > 0 ? alarm_infos[kind].hold_s * 1000 : 0;

	if (alarm_infos[kind].hold_s == ALARM_AT_ONCE)
		return 0;
	if (kind == ALARM_HOST_DOWN)
		return c->host_down_ms;
	if (kind == ALARM_HOST_MEMORY)
		hold = c->host_memory_for_ms;
	else if (kind == ALARM_HOST_CPU)
		hold = c->host_cpu_for_ms;
	else if (kind == ALARM_VM_CPU)
		hold = c->vm_cpu_for_ms;
	return hold > c->min_duration_ms ? hold : c->min_duration_ms;
}
