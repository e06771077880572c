/* jobs_wanted.c records what these steps mean, and core/guard/cluster_stop.c
 * ends a stop. */
#include "core/ha/halt.h"

#include <stdio.h>
#include <string.h>

#include "core/actions/action.h"
#include "core/base/mem.h"
#include "core/model/wanted.h"
#include "core/planner/reorg_plan.h"
#include "core/planner/replan.h"
#include "core/pools/replicate.h"
#include "core/protect/replicaduty.h"

static bool
is_reached(const struct model *m, uint32_t cluster, uint32_t host)
{
	return model_host(m, host)->cluster == cluster &&
	    model_host(m, host)->link == LINK_LIVE;
}

/* HALT_NO_STAGE unless it runs on a reachable host of the cluster. */
static int
stage_of(const struct model *m, uint32_t cluster, const struct vm *vm)
{
	if (vm->ncopies == 0 || !vm_runs(vm) || vm->state == VM_CRASHED ||
	    !is_reached(m, cluster, vm->host))
		return HALT_NO_STAGE;
	return startorder_of(m, vm);
}

int
halt_next_stage(const struct model *m, uint32_t cluster, int below)
{
	int next = HALT_NO_STAGE;

	for (size_t i = 0; i < model_nvms(m); i++) {
		int stage = stage_of(m, cluster, model_vm_at(m, i));

		if (stage < below && stage > next)
			next = stage;
	}
	return next;
}

size_t
halt_running(struct buf *names, const struct model *m, uint32_t cluster,
    int stage)
{
	size_t n = 0;

	FOR_EACH_VM (vm, m) {
		if (stage_of(m, cluster, vm) < stage)
			continue;
		if (names != NULL)
			buf_printf(names, "%s%s", n > 0 ? ", " : "", vm->name);
		n++;
	}
	return n;
}

/* The boot ID keeps a job that is resumed later from stopping the host again.
 * The pointer holds until the next step. */
static struct request *
add(struct plan *p, enum request_op op, const struct host *h)
{
	struct request r;
	uint32_t step;

	request_init(&r, op);
	r.host = h->id;
	r.cluster = h->cluster;
	r.boot_id = x_strdup(h->facts.boot_id);
	step = plan_add(p, &r, NULL);
	return &p->steps[step].req;
}

void
halt_plan_timers(struct plan *p, const struct model *m, uint32_t cluster,
    int64_t seconds, bool powers_off)
{
	for (uint32_t i = 0; i < model_nhosts(m); i++) {
		struct request *r;

		if (!is_reached(m, cluster, i))
			continue;
		r = add(p, REQ_HALT_TIMER, model_host(m, i));
		r->value = seconds;
		r->arg = powers_off ? NULL : x_strdup("patience");
	}
}

/* A paused domain may be a second copy, or have outdated disks. */
static bool
may_unpause(const struct model *m, const struct vm *vm)
{
	struct action a;
	struct plan p;
	struct err err;
	bool may;

	action_init(&a, ACTION_UNPAUSE, vm->id);
	plan_init(&p);
	may = action_plan(&p, &a, m, &err) == 0;
	plan_free(&p);
	return may;
}

/* *list may be NULL. */
static void
append(char **list, const char *between, const char *word)
{
	char *longer = *list != NULL ?
	    x_asprintf("%s%s%s", *list, between, word) :
	    x_strdup(word);

	x_free(*list);
	*list = longer;
}

/* The names go into arg and the domain IDs into arg2. A paused guest hears no
 * request, so those are in body too. */
static void
list_guests(struct request *r, const struct model *m, int first, int last)
{
	FOR_EACH_VM (vm, m) {
		const struct vm_copy *c = vm_copy_on(vm, r->host);
		int stage = stage_of(m, r->cluster, vm);
		char domid[16];

		if (c == NULL || stage < first || stage > last)
			continue;
		snprintf(domid, sizeof domid, "%u", c->domid);
		append(&r->arg, ", ", vm->name);
		append(&r->arg2, " ", domid);
		if (vm->state == VM_PAUSED && may_unpause(m, vm))
			append(&r->body, " ", domid);
	}
}

void
halt_plan_stage(struct plan *p, const struct model *m, uint32_t cluster,
    int first, int last)
{
	for (uint32_t i = 0; i < model_nhosts(m); i++) {
		struct request *r;

		if (!is_reached(m, cluster, i))
			continue;
		r = add(p, REQ_HALT_GUESTS, model_host(m, i));
		list_guests(r, m, first, last);
		if (r->arg2 == NULL)
			plan_cut(p, p->n - 1);
	}
}

void
halt_plan_off(struct plan *p, const struct model *m, uint32_t cluster,
    bool destroys)
{
	for (uint32_t i = 0; i < model_nhosts(m); i++) {
		struct request *r;

		if (!is_reached(m, cluster, i))
			continue;
		r = add(p, REQ_HALT_OFF, model_host(m, i));
		if (destroys)
			list_guests(r, m, HALT_NO_STAGE, HALT_ALL_STAGES);
	}
}

/* --- The last round --- */

static bool
is_halted(const struct model *m, uint32_t cluster, const struct vm *vm)
{
	struct wanted w;

	return vm->cluster == cluster && vm->ncopies == 0 &&
	    wanted_find(&w, m, vm) && w.state == WANTED_HALTED &&
	    !wanted_is_stopped_as(m, vm, NOTICE_BY_OPERATOR);
}

void
halt_put_stopped(struct buf *names, const struct model *m, uint32_t cluster)
{
	FOR_EACH_VM (vm, m)
		if (is_halted(m, cluster, vm))
			buf_printf(names, "%s%s", names->len > 0 ? ", " : "",
			    vm->name);
}

static bool
needs_round(const struct model *m, uint32_t cluster, const struct vm *vm,
    uint32_t to)
{
	return is_reached(m, cluster, to) && is_halted(m, cluster, vm) &&
	    replicaduty_wants(m, vm, to) && replicaduty_time_ms(m, vm, to) != 0;
}

bool
halt_has_replicas(const struct model *m, uint32_t cluster)
{
	for (size_t i = 0; i < model_nvms(m); i++)
		for (uint32_t to = 0; to < model_nhosts(m); to++)
			if (needs_round(m, cluster, model_vm_at(m, i), to))
				return true;
	return false;
}

/* A VM's rounds run one after the other. */
static void
add_rounds(struct plan *p, struct buf *refused, const struct model *m,
    uint32_t cluster, const struct vm *vm)
{
	size_t first = p->n;

	for (uint32_t to = 0; to < model_nhosts(m); to++) {
		uint32_t next = (uint32_t)p->n;
		struct err err;

		if (needs_round(m, cluster, vm, to) &&
		    replicate_plan(p, &(struct replicate){ vm, .to = to }, m,
			&err) != 0)
			buf_printf(refused, "no last round for %s: %s\n",
			    vm->name, err.msg);
		if (next > first && p->n > next)
			plan_behind(p, next, next - 1);
	}
}

void
halt_plan_rounds(struct plan *p, struct buf *refused, const struct model *m,
    uint32_t cluster)
{
	for (size_t i = 0; i < model_nvms(m); i++)
		add_rounds(p, refused, m, cluster, model_vm_at(m, i));
}

/* --- Starting again --- */

void
halt_plan_cancel(struct plan *p, const struct model *m, uint32_t cluster)
{
	const struct notice *hold = notice_find(m, NOTICE_HOLD, cluster, "");
	const struct host *last = NULL;
	size_t first = p->n;
	bool all = true;

	FOR_EACH_HOST (h, m) {
		if (h->cluster != cluster)
			continue;
		if (wanted_is_halting(m, h))
			add(p, REQ_HALT_CANCEL, h);
		all &= h->health == HOST_LIVE || host_kept_empty(h);
		last = h;
	}
	/* Otherwise guard first waits for the hosts that are switched on. */
	if (last != NULL && (all || p->n > first) && hold != NULL &&
	    strcmp(hold->text, NOTICE_BY_HALT) == 0)
		x_replace(&add(p, REQ_UNHOLD, last)->boot_id, NULL);
	plan_chain(p, first);
}

int
halt_plan_starts(struct plan *p, struct buf *left, const struct model *m,
    uint32_t cluster, struct err *err)
{
	struct replan r = { .failover = true };
	size_t first = p->n;
	int rc = replan_begin(&r, &(struct goal){ .kind = REORG_START },
	    model_conf(m)->clusters[cluster].name, m, err);

	if (rc == 0) {
		for (size_t i = 0; i < r.fleet.nvms; i++)
			if (r.fleet.vms[i].at == FLEET_NONE)
				r.fleet.vms[i].wanted = is_halted(m, cluster,
				    model_vm(m, r.fleet.vms[i].id));
		r.want.still = true;
		replan_solve(&r);
		rc =
		    reorg_plan(p, &r.reorg, &r.fleet, m, NULL, NULL, NULL, err);
		plan_require(p, first);
	}
	for (size_t i = 0; rc == 0 && i < r.reorg.nleft; i++) {
		char why[NOTICE_TEXT];

		reorg_left_why(why, sizeof why, &r.reorg.left[i], &r.fleet);
		buf_printf(left, "cannot start %s: %s\n",
		    r.fleet.vms[r.reorg.left[i].vm].name, why);
	}
	replan_free(&r);
	return rc;
}
