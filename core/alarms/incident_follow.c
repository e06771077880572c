/* What has become of an incident's VMs and hosts, by the model. It claims that
 * no write was lost only if the VM provably has the same disks. */
#include <stdio.h>
#include <string.h>

#include "core/alarms/incident_priv.h"
#include "core/base/str.h"
#include "core/model/devreach.h"
#include "core/model/hostoff.h"
#include "core/model/lost.h"
#include "core/model/mirror.h"
#include "core/model/promoted.h"
#include "core/model/replication.h"
#include "core/model/unread.h"
#include "core/model/wanted.h"
#include "core/protect/poolfault.h"

enum {
	START_MS = 90000,   /* for guard or xendomains to start a VM */
	ON_CRASH_MS = 5000, /* for xl */
	MOVE_MS = 150000,   /* for guard to move one off a fault */
	SKEW_MS = 10000,
};

const struct vm *
incident_model_vm(const struct model *m, uint32_t cluster, const char *name)
{
	const struct vm *vm =
	    model_find_vm(m, cluster, &(struct uuid){ { 0 } }, name);
	const struct vm *other = NULL;

	/* A VM without a UUID is a new one to the model at each start. */
	while (vm != NULL && (other = model_vm_named(m, vm, other)) != NULL)
		if (other->ncopies > 0 && !model_vm_stale(m, other))
			return other;
	return vm != NULL ? vm : lost_find(m, cluster, name);
}

/* This process may not have missed a failed host yet. */
static bool
is_back(const struct incident *i, const struct host *h)
{
	if (i->kind == INCIDENT_FAILURE && i->host == h->id &&
	    i->back_ms == 0 && h->last_wall_ms <= i->found_ms)
		return false;
	return h->health == HOST_LIVE;
}

/* --- A VM that runs again --- */

/* DRBD without fencing may have stopped copying long before. */
static bool
has_same_disks(const struct model *m, const struct vm *vm, const char *from)
{
	uint32_t host = conf_find_host(model_conf(m), from);
	struct mirror mirror;

	if (host == vm->host)
		return true;
	if (mirror_of(&mirror, m, vm) != MIRROR_NONE)
		return mirror.fenced;
	return host != CONF_NO_HOST &&
	    devreach_is_shared(m, vm, host, vm->host);
}

static void
note_running(struct incident_vm *v, const struct incident *i,
    const struct vm *vm, const struct model *m)
{
	const struct vm_copy *c = vm_main(vm);
	int64_t up_ms = model_uptime_s(m, c, model_now(m)) * 1000;

	if (up_ms < 0 || model_wall_ms(m) - up_ms < i->failed_ms)
		up_ms = mono_diff_ms(model_now(m), c->first);
	v->fate = FATE_RUNNING;
	v->to = model_host(m, vm->host)->name;
	v->since_ms = model_wall_ms(m) - up_ms;
	v->loss = i->kind != INCIDENT_POOL && has_same_disks(m, vm, v->from) ?
	    LOSS_NONE :
	    LOSS_UNKNOWN;
}

/* Without a last report, a failure is dated after its failover has begun. */
bool
incident_precedes(const struct incident *i, const struct notice *n,
    const struct model *m)
{
	const struct notice *proof =
	    notice_find(m, NOTICE_DOWN, i->cluster, i->subject);
	int64_t ms = notice_at_ms(n);

	if (ms >= i->failed_ms)
		return true;
	return i->kind == INCIDENT_FAILURE &&
	    (ms >= i->found_ms - START_MS ||
		(proof != NULL && ms >= notice_at_ms(proof)));
}

/* A reboot is dated early, perhaps before the failover that brought the VM. */
static bool
is_after_failure(const struct notice *n, const struct incident_vm *v,
    const struct incident *i, const struct model *m)
{
	if (i->kind != INCIDENT_FAILURE && span_number(n->text) != 0 &&
	    strcmp(v->from, v->to) == 0)
		return notice_at_ms(n) >= i->found_ms;
	return incident_precedes(i, n, m);
}

/* The notices of another process's job may arrive after the VM. */
static void
follow_loss(struct incident_vm *v, const struct incident *i, struct arena *mem,
    const struct model *m)
{
	const struct notice *n =
	    notice_find(m, NOTICE_PROMOTED, i->cluster, v->name);
	char name[NOTICE_KEY];

	if (n != NULL && v->loss != LOSS_WRITES &&
	    is_after_failure(n, v, i, m) &&
	    notice_at_ms(n) <= v->since_ms + SKEW_MS) {
		v->replica_ms =
		    strcmp(v->from, v->to) != 0 ? span_number(n->text) : 0;
		v->loss = v->replica_ms != 0 ? LOSS_WRITES : LOSS_UNKNOWN;
		if (str_same(str_after(n->text, PROMOTED_BY_MOVE), v->from))
			v->loss = LOSS_NONE;
	}
	n = notice_find(m, NOTICE_REWOUND, i->cluster, v->name);
	if (n != NULL && v->loss == LOSS_WRITES &&
	    v->replica_ms < notice_at_ms(n) && notice_at_ms(n) < i->found_ms)
		snprintf(v->undone, sizeof v->undone, "%s", n->text);
	replication_name(name, v->from, v->name);
	n = notice_find(m, NOTICE_KEPT, i->cluster, name);
	if (n != NULL && v->loss != LOSS_NONE && v->kept[0] == '\0' &&
	    notice_at_ms(n) >= i->found_ms)
		v->kept = arena_strdup(mem, n->text);
}

/* --- A VM that does not --- */

static bool
knows_definitions(const struct model *m, const struct incident *i,
    const char *from)
{
	FOR_EACH_HOST (h, m)
		if (h->cluster == i->cluster && !unread_is_none(m, h->id) &&
		    (!notice_is_down(m, h) || strcmp(h->name, from) == 0))
			return false;
	return true;
}

static bool
is_given_up(const struct incident_vm *v, const struct incident *i,
    const struct vm *vm, const struct model *m)
{
	const struct notice *stop = notice_find(m, NOTICE_STOPPED, i->cluster,
	    vm != NULL ? vm->name : v->name);

	/* The way to its replica begins with a kill. */
	if (i->kind == INCIDENT_POOL && stop != NULL &&
	    notice_since_ms(m, notice_at_ms(stop)) < START_MS)
		return false;
	if (stop != NULL && strcmp(stop->text, NOTICE_BY_OPERATOR) == 0)
		return vm == NULL || !vm_has_crashed(vm);
	if (lost_was_deleted(m, i->cluster, v->name, i->failed_ms))
		return true;
	return vm == NULL && knows_definitions(m, i, v->from) &&
	    notice_find(m, NOTICE_WANTED, i->cluster, v->name) == NULL;
}

static int64_t
patience_ms(const struct incident *i, const struct vm *vm,
    const struct model *m)
{
	if (i->kind == INCIDENT_CRASH)
		return vm != NULL && vm->conf != NULL &&
			vm->conf->autostart == TRI_YES ?
		    START_MS :
		    ON_CRASH_MS;
	if (i->kind == INCIDENT_POOL)
		return 0;
	if (i->kind == INCIDENT_FAILURE &&
	    model_conf(m)->clusters[i->cluster].on_host_down != ON_AUTO)
		return 0;
	return START_MS;
}

static void
follow_wait(struct incident_vm *v, const struct incident *i,
    const struct vm *vm, struct arena *mem, const struct model *m)
{
	const struct notice *job =
	    notice_find(m, NOTICE_STARTING, i->cluster, v->name);
	const struct notice *left =
	    notice_find(m, NOTICE_LEFT_DOWN, i->cluster, v->name);
	char why[INCIDENT_TEXT], ways[LOST_TEXT];

	v->to = job != NULL ? arena_strdup(mem, job->text) : "";
	v->fate = job != NULL ? FATE_STARTING : FATE_WAITING;
	if (job != NULL ||
	    (left == NULL &&
		notice_since_ms(m, i->found_ms) < patience_ms(i, vm, m)))
		return;
	if (vm != NULL && lost_is(m, vm) && lost_replica(m, vm) == NULL)
		snprintf(why, sizeof why,
		    "%.64s is down, as its disks are %s %.64s. %s", v->name,
		    hostoff_is(m, model_host(m, vm->host)) ? "on" : "gone from",
		    v->from, lost_ways(ways, m, vm));
	else if (vm != NULL && poolfault_host(m, vm) != MODEL_NONE)
		snprintf(why, sizeof why,
		    "%s is down, as its pool on %s is missing or has failed%s",
		    v->name, model_host(m, poolfault_host(m, vm))->name,
		    vm->ncopies > 0 ? "" :
				      ". If it is only inactive, first run "
				      "vgchange -ay or zpool import there");
	else if (left != NULL)
		snprintf(why, sizeof why, "%s", left->text);
	else
		snprintf(why, sizeof why, "%s is down", v->name);
	v->fate = FATE_DOWN;
	v->why = arena_strdup(mem, why);
}

/* By the name that it had, or has been given since. */
static const struct vm *
find_vm(const struct incident_vm *v, const struct incident *i,
    const struct model *m)
{
	struct notice n = { NOTICE_RENAMED, i->cluster, .name = "" };

	while (notice_step(m, &n))
		if (strcmp(n.text, v->name) == 0 &&
		    notice_at_ms(&n) >= i->failed_ms)
			return incident_model_vm(m, i->cluster, n.name);
	return incident_model_vm(m, i->cluster, v->name);
}

/* A host's domains are known before its health. */
static bool
lacks_pool(const struct incident *i, const struct vm *vm, const struct model *m)
{
	return i->kind == INCIDENT_POOL &&
	    (!model_has_fresh_defs(m, vm->host) ||
		poolfault_host(m, vm) != MODEL_NONE);
}

/* A VM that runs or reboots, in an incident that has not stopped it. */
static void
follow_spared(struct incident_vm *v, const struct incident *i,
    const struct vm *vm, struct arena *mem, const struct model *m)
{
	const struct host *h = model_host(m, vm->host);
	const struct host *sick = incident_sick_host(i, m);
	char why[INCIDENT_TEXT];

	if (model_has_fresh_defs(m, h->id) && vm->ncopies > 0 &&
	    vm->state != VM_MIGRATING &&
	    (h != sick || i->kind == INCIDENT_DISK) &&
	    !hostfault_hits(m, vm, incident_fault(i->kind))) {
		note_running(v, i, vm, m);
		v->since_ms = model_wall_ms(m);
		if (sick == NULL || sick->health == HOST_LIVE)
			v->loss = LOSS_NONE;
	} else if (vm->state == VM_MIGRATING ||
	    (model_conf(m)->clusters[i->cluster].on_host_down == ON_AUTO &&
		notice_since_ms(m, i->found_ms) < MOVE_MS)) {
		v->fate = FATE_WAITING;
	} else {
		snprintf(why, sizeof why, "%s still runs on %s, %s", v->name,
		    h->name,
		    i->kind == INCIDENT_UPLINK ? "cut off from its network" :
						 "without a local disk");
		v->fate = FATE_DOWN;
		v->why = arena_strdup(mem, why);
	}
}

static void
follow_vm(struct incident_vm *v, const struct incident *i, struct arena *mem,
    const struct model *m)
{
	const struct vm *vm = find_vm(v, i, m);

	if (vm != NULL && incident_spares_vms(i) && vm_runs(vm) &&
	    !model_vm_stale(m, vm))
		follow_spared(v, i, vm, mem, m);
	else if (vm != NULL && vm->state == VM_RUNNING &&
	    is_back(i, model_host(m, vm->host)) && !lacks_pool(i, vm, m))
		note_running(v, i, vm, m);
	else if (is_given_up(v, i, vm, m))
		v->fate = FATE_STOPPED;
	else
		follow_wait(v, i, vm, mem, m);
}

/* --- The whole incident --- */

bool
incident_has_host(const struct incident *i, const struct host *h)
{
	return i->kind == INCIDENT_POWER_CUT ? h->cluster == i->cluster :
					       h->id == i->host;
}

bool
incident_awaits(const struct incident *i, const struct host *h,
    const struct model *m)
{
	const struct notice *seen =
	    notice_find(m, NOTICE_BOOT, h->cluster, h->name);

	if (!incident_has_host(i, h) || i->back_ms != 0 || i->over_ms != 0)
		return false;
	return i->kind != INCIDENT_POWER_CUT || seen == NULL ||
	    notice_at_ms(seen) < i->found_ms;
}

const struct host *
incident_absentee(const struct incident *i, const struct model *m)
{
	FOR_EACH_HOST (h, m)
		if (incident_has_host(i, h) && !is_back(i, h) &&
		    (i->kind != INCIDENT_POWER_CUT || !host_rests(h)))
			return h;
	return NULL;
}

const struct host *
incident_sick_host(const struct incident *i, const struct model *m)
{
	uint32_t host = conf_find_host(model_conf(m), i->subject);

	if (!incident_spares_vms(i) || host == CONF_NO_HOST ||
	    hostfault_is_over(m, model_host(m, host), incident_fault(i->kind)))
		return NULL;
	return model_host(m, host);
}

void
incident_follow(struct incident *i, struct arena *mem, const struct model *m)
{
	memset(i->fates, 0, sizeof i->fates);
	for (size_t k = 0; k < i->nvms; k++) {
		struct incident_vm *v = &i->vms[k];

		if (v->fate != FATE_RUNNING && i->over_ms == 0)
			follow_vm(v, i, mem, m);
		if (v->fate == FATE_RUNNING)
			follow_loss(v, i, mem, m);
		/* A host was alive while it sent a replica. */
		if (i->failed_ms < v->replica_ms && v->replica_ms < i->found_ms)
			i->failed_ms = v->replica_ms;
		i->fates[v->fate]++;
	}
	i->repaired = i->over_ms != 0 ||
	    (i->fates[FATE_RUNNING] + i->fates[FATE_STOPPED] == i->nvms &&
		incident_absentee(i, m) == NULL &&
		incident_sick_host(i, m) == NULL);
}
