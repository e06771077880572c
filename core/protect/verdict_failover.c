/* The verdict on a VM's failover: where it would restart, or why nowhere. */
#include "core/config/confmanual.h"
#include "core/model/controller.h"
#include "core/model/crmrules.h"
#include "core/model/defdiff.h"
#include "core/model/devreach.h"
#include "core/model/hostneeds.h"
#include "core/model/libvirt.h"
#include "core/model/lost.h"
#include "core/model/pacemaker.h"
#include "core/model/vmrule.h"
#include "core/protect/drbdside.h"
#include "core/protect/mirrorfault.h"
#include "core/protect/replicaduty.h"
#include "core/protect/snapshottie.h"
#include "core/protect/verdict_priv.h"

/* What the other hosts of its cluster offer to a VM. A host may be MODEL_NONE.
 */
struct peers {
	size_t count, live;
	uint32_t able;       /* one with its disks or a replica */
	uint32_t incomplete; /* one with DEVREACH_INCOMPLETE */
	uint32_t
	    last; /* if none is able, `reach` and `why` are about this one */
	enum devreach reach;
	struct err why;
};

static bool
is_available(const struct host *h)
{
	return h->health == HOST_LIVE && !host_kept_empty(h);
}

/* Of all hosts but its own and `except`, which may be MODEL_NONE. */
static void
survey(struct peers *p, const struct model *m, const struct vm *vm,
    uint32_t except)
{
	bool has_drbd = drbdside_any(m, vm->host);
	struct devreach_scan scan;

	*p = (struct peers){
		.able = MODEL_NONE, .incomplete = MODEL_NONE, .last = MODEL_NONE
	};
	devreach_scan_begin(&scan, m, vm, false);
	FOR_EACH_HOST (h, m) {
		if (h->id == vm->host || h->id == except ||
		    h->cluster != vm->cluster)
			continue;
		p->count++;
		if (!is_available(h))
			continue;
		p->live++;
		if (has_drbd &&
		    drbdside_check(m, h->id, mirror_def(m, vm), NULL, NULL) !=
			0)
			continue;
		p->last = h->id;
		if (devreach_scan_rules_out(&scan, h->id))
			continue;
		p->reach = devreach_scan_of(&scan, h->id, NULL);
		if (p->reach == DEVREACH_INCOMPLETE)
			p->incomplete = h->id;
		if (p->reach <= DEVREACH_REPLICA) {
			p->able = h->id;
			return;
		}
	}
	if (p->last != MODEL_NONE)
		p->reach = devreach_of(m, vm, p->last, &p->why);
}

/* One that is not available, and offers at least that reach; or MODEL_NONE. */
static uint32_t
absent_peer(const struct model *m, const struct vm *vm, enum devreach reach)
{
	FOR_EACH_HOST (h, m)
		if (h->id != vm->host && h->cluster == vm->cluster &&
		    !is_available(h) &&
		    devreach_of(m, vm, h->id, NULL) <= reach)
			return h->id;
	return MODEL_NONE;
}

/* The same by the journal, for a process that has no record from that host. */
static uint32_t
absent_replica(const struct model *m, const struct vm *vm)
{
	FOR_EACH_HOST (h, m)
		if (h->id != vm->host && h->cluster == vm->cluster &&
		    !is_available(h) && replicaduty_time_ms(m, vm, h->id) != 0)
			return h->id;
	return MODEL_NONE;
}

/* The planner's host counts while it is still able. */
static uint32_t
refuge_of(const struct peers *peers, const struct model *m, const struct vm *vm)
{
	uint32_t to = vm->refuge.to;

	if (!vm->refuge.known || vm->refuge.from != vm->host)
		return peers->able;
	if (to == MODEL_NONE ||
	    (model_host(m, to)->health == HOST_LIVE &&
		devreach_of(m, vm, to, NULL) <= DEVREACH_REPLICA))
		return to;
	return peers->able;
}

bool
verdict_is_only_refuge(const struct model *m, const struct vm *vm,
    uint32_t host)
{
	struct peers others;

	survey(&others, m, vm, host);
	return others.able == MODEL_NONE;
}

/* --- No host would take it --- */

/* A round brings a replica's volumes and boot files, but nothing else. */
static void
explain_incomplete(struct gap *g, uint32_t host, const struct model *m)
{
	const struct def *d = hostneeds_def(m, g->vm, host);
	struct replica r;
	bool round_helps = replication_find(&r, m, g->vm, host);
	bool needs_edit = false;
	struct hostneed n;
	struct err why;

	FOR_EACH_NEED (&n, m, d, host)
		if (n.need.kind != NEED_CD && !needs_is_carried(&n.need) &&
		    hostneeds_judge(&n, host, NULL) == NEED_MISSING) {
			round_helps = false;
			needs_edit |= !needs_is_file(&n.need);
		}
	devreach_of(m, g->vm, host, &why);
	gap_open(g, GAP_INCOMPLETE, host, why.msg, m);
	if (why.reason == BECAUSE_POOL_UNUSABLE)
		g->remedy.id = REMEDY_REPAIR_POOL;
	else if (round_helps)
		g->remedy.id = REMEDY_REPLICATE_TO;
	else if (needs_edit)
		g->remedy.id = REMEDY_EDIT;
}

static void
explain_no_disks(struct gap *g, const struct peers *peers,
    const struct mirror *mirror, const struct model *m)
{
	const struct vm *vm = g->vm;
	uint32_t absent = absent_peer(m, vm, DEVREACH_REPLICA);

	if (mirror->state == MIRROR_PARTIAL)
		gap_open(g, GAP_MIRROR_PARTIAL, MODEL_NONE, mirror->why, m);
	else if (mirror->state != MIRROR_NONE)
		gap_open(g, GAP_MIRROR_UNKNOWN, mirror->peer,
		    peers->why.msg[0] != '\0' ?
			peers->why.msg :
			"the host of its mirror is not available",
		    m);
	else if (vmrule_replica(model_conf(m), vm) == NULL)
		gap_open(g, GAP_LOCAL_DISKS, absent, NULL, m);
	else
		replicaduty_judge(g, m, MODEL_NONE);
	if (g->kind != GAP_NONE)
		return;
	if (absent == MODEL_NONE)
		absent = absent_replica(m, vm);
	if (absent != MODEL_NONE)
		gap_open(g, GAP_NO_PEER, absent, NULL, m);
	else
		gap_expect(g, GAP_FIRST_REPLICA, MODEL_NONE,
		    replicaduty_is_unreported(m, vm), m);
}

/* Another host has its disks, so the planner knows what is in the way. */
static void
explain_no_place(struct gap *g, uint32_t able, const struct model *m)
{
	const struct vm *vm = g->vm;
	const struct conf_vm *rule = vm->conf;
	uint32_t absent = absent_peer(m, vm, DEVREACH_REPLICA);

	if (replicaduty_judge_rewind(g, m, able))
		return;
	if (vm->refuge.obstacle == REFUGE_HOSTS && rule != NULL &&
	    (rule->allowed_hosts != NULL || rule->forbidden_hosts != NULL))
		gap_open(g, GAP_PINNED, absent,
		    "its rules allow no other host that could run it", m);
	else if (vm->refuge.obstacle == REFUGE_GROUP)
		gap_open(g, GAP_PINNED, absent,
		    "a hard group keeps it off the other hosts", m);
	else if (gap_open(g, GAP_NO_MEMORY, absent, NULL, m) &&
	    vm->refuge.obstacle == REFUGE_VCPUS &&
	    g->remedy.id == REMEDY_FREE_MEMORY)
		g->remedy.id = REMEDY_RAISE_OVERCOMMIT;
}

static void
explain_no_host(struct gap *g, const struct peers *peers,
    const struct mirror *mirror, const struct model *m)
{
	const struct vm *vm = g->vm;
	const char *snapshot = snapshottie_volume(m, vm);

	if (peers->live == 0)
		gap_open(g, GAP_NO_PEER, absent_peer(m, vm, DEVREACH_TIED),
		    NULL, m);
	else if (replicaduty_is_moving(m, vm))
		gap_expect(g, GAP_MOVING, MODEL_NONE, true, m);
	else if (peers->able != MODEL_NONE && model_defs(m, vm->host) == NULL)
		gap_open(g, GAP_UNREAD, MODEL_NONE, NULL, m);
	else if (peers->able != MODEL_NONE)
		explain_no_place(g, peers->able, m);
	else if (peers->incomplete != MODEL_NONE)
		explain_incomplete(g, peers->incomplete, m);
	else if (snapshot != NULL &&
	    gap_open(g, GAP_SNAPSHOT, MODEL_NONE, NULL, m))
		g->remedy.item = snapshot;
	else if (peers->reach == DEVREACH_TIED)
		gap_open(g, GAP_TIED, peers->last, peers->why.msg, m);
	else if (peers->reach == DEVREACH_NO_BRIDGE)
		gap_open(g, GAP_NO_BRIDGE, peers->last, peers->why.msg, m);
	else
		explain_no_disks(g, peers, mirror, m);
}

static void
explain_mirror(struct gap *g, struct verdict_refuge *r,
    const struct mirror *mirror, const struct model *m)
{
	if (mirror->state == MIRROR_RESYNC && mirror->resync_percent >= 0) {
		r->resync_percent = mirror->resync_percent;
		gap_open(g, GAP_MIRROR_RESYNC, mirror->peer, mirror->why, m);
	} else if (mirror->state == MIRROR_UNKNOWN) {
		gap_open(g, GAP_MIRROR_UNKNOWN, mirror->peer, mirror->why, m);
	} else if (mirror->state == MIRROR_ALONE) {
		gap_open(g, GAP_MIRROR_ALONE, mirror->peer, mirror->why, m);
	} else {
		gap_open(g, GAP_MIRROR_BROKEN, mirror->peer, mirror->why, m);
	}
	if (g->kind == GAP_MIRROR_RESYNC)
		g->level = GAP_IS_PASSING;
}

/* --- A host would --- */

/* As guard decides it, once the host has been unreachable for fence_delay. */
static void
judge_replica(struct gap *g, const struct verdict_refuge *r,
    const struct model *m)
{
	const struct vm *vm = g->vm;
	const struct conf_replica *rule = vmrule_replica(model_conf(m), vm);
	int64_t delay_ms = model_conf(m)->clusters[vm->cluster].fence_delay_ms;
	const enum tristate controller = controller_of(m, vm, r->host);

	if (rule == NULL)
		gap_open(g, GAP_NO_ROUNDS, r->host, NULL, m);
	else if (rule->max_loss_ms == 0)
		gap_open(g, GAP_NO_MAX_LOSS, r->host, NULL, m);
	else if (controller == TRI_YES)
		gap_open(g, GAP_CONTROLLER, r->host, NULL, m);
	else if (r->loss_ms > rule->max_loss_ms - delay_ms)
		gap_expect(g, GAP_REPLICA_TOO_OLD, r->host,
		    replicaduty_is_catching_up(m, vm, r->host), m);
	if (rule != NULL && rule->max_loss_ms > 0 && controller == TRI_AUTO)
		gap_open(g, GAP_UNANSWERED, r->host, NULL, m);
}

static void
judge_guard(struct gap *g, const struct model *m)
{
	const struct vm *vm = g->vm;
	char text[NOTICE_TEXT];
	enum ha_state state = notice_ha(text, m, vm->cluster);
	bool is_guarded =
	    model_conf(m)->clusters[vm->cluster].on_host_down == ON_AUTO;

	if (model_conf(m)->hosts[vm->host].nfences == 0 &&
	    !(is_guarded && confmanual_host(model_conf(m), vm->host)))
		gap_open(g, GAP_NO_FENCE, vm->host, NULL, m);
	else if (!is_guarded)
		gap_open(g, GAP_MANUAL, MODEL_NONE, NULL, m);
	else if (state == HA_UNUSED && text[0] == '\0')
		gap_open(g, GAP_NO_GUARD, MODEL_NONE, NULL, m);
	else if (state > HA_ARMED &&
	    gap_open(g, GAP_HA_UNARMED, MODEL_NONE, text, m))
		g->remedy = state == HA_HOLD ?
		    (struct remedy){ REMEDY_RESUME_HA, .vm = vm } :
		    remedy_for_unarmed(m, vm->cluster);
}

static void
judge_refuge(struct gap *g, struct verdict_refuge *r, const struct model *m)
{
	struct replica replica;
	struct gap test;

	if (replication_find(&replica, m, g->vm, r->host) &&
	    devreach_of(m, g->vm, r->host, NULL) == DEVREACH_REPLICA) {
		r->from_replica = true;
		r->loss_ms = replication_loss_ms(m, &replica);
		judge_replica(g, r, m);
	}
	judge_guard(g, m);
	if (r->from_replica)
		replicaduty_judge_rewind(g, m, r->host);
	if (g->kind != GAP_NONE || confmanual_host(model_conf(m), g->vm->host))
		r->way = FAILOVER_MANUAL;
	else
		r->way = FAILOVER_AUTOMATIC;
	gap_init(&test, g->vm);
	test.search = g->search;
	if (r->from_replica && replicaduty_judge_test(&test, m, r->host))
		*g = test;
}

static void
judge_pacemaker(struct gap *g, struct verdict_refuge *r, const struct model *m)
{
	uint32_t via = pacemaker_host(m, g->vm->cluster);
	const char *resource =
	    via != MODEL_NONE ? pacemaker_managed(m, via, g->vm->name) : NULL;

	if (devreach_of(m, g->vm, r->host, NULL) == DEVREACH_REPLICA)
		gap_open(g, GAP_PACEMAKER_REPLICA, r->host, NULL, m);
	else if (resource == NULL)
		gap_open(g, GAP_UNMANAGED, MODEL_NONE,
		    "Pacemaker does not manage it", m);
	else if (crmrules_are_outdated(m, via, g->vm, resource))
		gap_open(g, GAP_UNMANAGED, MODEL_NONE,
		    "Pacemaker lacks its present rules or fence devices", m);
	else
		r->way = FAILOVER_BY_PACEMAKER;
}

/* Of a mirror that is in sync. */
static void
judge_mirror(struct gap *g, struct verdict_refuge *r,
    const struct mirror *mirror, const struct model *m)
{
	const struct vm *vm = g->vm;
	bool is_ours = model_conf(m)->clusters[vm->cluster].ha == HA_ON_HOSTS;
	const char *differs = mirrorfault_of_verify(m, vm);

	if (mirror_lacks_space(m, vm, r->host)) {
		gap_open(g, GAP_MIRROR_FULL, r->host, NULL, m);
	} else if (differs != NULL) {
		gap_open(g, GAP_MIRROR_DIFFERS, r->host, differs, m);
	} else if (mirror->lacks_fencing) {
		r->unfenced = true;
		if (gap_open(g, GAP_MIRROR_UNFENCED, r->host, NULL, m) &&
		    is_ours)
			g->remedy.id = REMEDY_MIRROR;
	} else if (mirror->fenced && def_of_vm(m, vm, r->host) == NULL) {
		gap_open(g, GAP_MIRROR_UNDEFINED, r->host, NULL, m);
	} else {
		r->lossless = mirror->state == MIRROR_LOSSLESS;
	}
}

/* --- The result --- */

static void
open_down(struct gap *g, enum gap_kind kind, const struct model *m)
{
	gap_open(g, kind, g->vm->host, NULL, m);
	g->remedy = remedy_for_down(m, g->vm);
}

static void
open_isolated(struct gap *g, const struct model *m)
{
	if (gap_open(g, GAP_ISOLATED, MODEL_NONE, NULL, m))
		g->remedy.id = REMEDY_ADD_REPLICA;
}

static void
judge_stopped(struct gap *g, struct verdict_refuge *r, const struct model *m)
{
	const struct vm *vm = g->vm;

	if ((vm->cut_off ||
		notice_find(m, NOTICE_LEFT_DOWN, vm->cluster, vm->name) !=
		    NULL) &&
	    verdict_should_run(m, vm))
		open_down(g, GAP_LEFT_DOWN, m);
	FOR_EACH_HOST (h, m)
		if (h->cluster == vm->cluster && !h->seen &&
		    !conf_is_server(model_conf(m), h->id) &&
		    !notice_host_is_down(m, h))
			gap_open(g, GAP_UNSEEN_HOST, h->id, NULL, m);
	if (g->kind == GAP_NONE)
		r->way = FAILOVER_STOPPED;
}

static void
judge_running(struct gap *g, struct verdict_refuge *r, const struct model *m)
{
	const struct vm *vm = g->vm;
	struct mirror mirror = { .state = MIRROR_NONE };
	struct peers peers;

	survey(&peers, m, vm, MODEL_NONE);
	if (peers.count == 0)
		r->way = FAILOVER_ONE_HOST;
	else if (vmrule_is_disposable(model_conf(m), vm))
		open_isolated(g, m);
	else if (model_host(m, vm->host)->health == HOST_DOWN)
		open_down(g, GAP_STRANDED, m);
	else if (libvirt_manages(m, vm))
		gap_open(g, GAP_LIBVIRT, MODEL_NONE, NULL, m);
	else if (mirror_of(&mirror, m, vm) >= MIRROR_UNKNOWN)
		explain_mirror(g, r, &mirror, m);
	else if ((r->host = refuge_of(&peers, m, vm)) == MODEL_NONE)
		explain_no_host(g, &peers, &mirror, m);
	else if (pacemaker_is_declared(m, vm->cluster))
		judge_pacemaker(g, r, m);
	else
		judge_refuge(g, r, m);
	if (r->host != MODEL_NONE && mirror.state != MIRROR_NONE)
		judge_mirror(g, r, &mirror, m);
}

enum gap_kind
verdict_excuse(const struct model *m, const struct vm *vm)
{
	struct verdict_refuge r;
	struct mirror mirror;
	struct peers peers;
	struct gap g;

	gap_init(&g, vm);
	survey(&peers, m, vm, MODEL_NONE);
	if (mirror_of(&mirror, m, vm) >= MIRROR_UNKNOWN)
		explain_mirror(&g, &r, &mirror, m);
	else
		explain_no_host(&g, &peers, &mirror, m);
	return g.level == GAP_IS_PASSING ? g.kind : GAP_NONE;
}

static bool
has_ha(const struct conf_cluster *c)
{
	return c->on_host_down == ON_AUTO || c->ha == HA_BY_PACEMAKER;
}

bool
verdict_expects_failover(const struct model *m, const struct vm *vm)
{
	if (vmrule_is_disposable(model_conf(m), vm))
		return false;
	return has_ha(&model_conf(m)->clusters[vm->cluster]) ||
	    vmrule_replica(model_conf(m), vm) != NULL;
}

static bool
is_exempt(const struct conf *conf, const struct vm *vm)
{
	const struct conf_replica *rule =
	    conf_match_replica(conf, vm->cluster, vm->name);

	return rule != NULL && conf_is_exemption(conf, rule);
}

/* With HA, every VM is expected back, unless its own settings rule that out.
 * Without HA, a replica must at least be able to start. */
static bool
is_promised(const struct gap *g, const struct verdict_refuge *r,
    const struct model *m)
{
	const struct conf_cluster *c = &model_conf(m)->clusters[g->vm->cluster];

	if (g->kind == GAP_LOST)
		return !vmrule_is_disposable(model_conf(m), g->vm);
	if (!verdict_expects_failover(m, g->vm) || g->kind == GAP_NO_MAX_LOSS ||
	    g->kind == GAP_CONTROLLER ||
	    (g->kind == GAP_MIRROR_UNFENCED && c->ha == HA_BY_XENDECK))
		return false;
	if (!has_ha(c))
		return r->host == MODEL_NONE || g->kind == GAP_REPLICA_TEST;
	return !is_exempt(model_conf(m), g->vm) ||
	    (g->remedy.id != REMEDY_EXEMPT &&
		replicaduty_is_needless(g->vm, m));
}

void
verdict_failover_gaps(struct gap *g, struct verdict_refuge *r,
    const struct model *m)
{
	const struct vm *vm = g->vm;

	*r =
	    (struct verdict_refuge){ .host = MODEL_NONE, .resync_percent = -1 };
	if (lost_is(m, vm))
		open_down(g, GAP_LOST, m);
	else if (vm->ncopies == 0)
		judge_stopped(g, r, m);
	else
		judge_running(g, r, m);
	if (g->kind != GAP_NONE && !is_promised(g, r, m))
		g->level = GAP_IS_UNASKED;
}

void
verdict_failover(struct gap *g, struct verdict_refuge *r, const struct model *m,
    const struct vm *vm)
{
	gap_init(g, vm);
	verdict_failover_gaps(g, r, m);
}
