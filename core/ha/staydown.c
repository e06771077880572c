/* Judges a failover by the state that it leaves, not by its steps. A VM that
 * runs nowhere counts against it, unless something shows that it was stopped,
 * or that it was not the dead host's. */
#include "core/ha/staydown.h"

#include <string.h>

#include "core/base/mem.h"
#include "core/base/words.h"
#include "core/commands/unfinished.h"
#include "core/config/poolkind.h"
#include "core/model/current.h"
#include "core/model/defdiff.h"
#include "core/model/devreach.h"
#include "core/model/diskid.h"
#include "core/model/lastreport.h"
#include "core/model/libvirt.h"
#include "core/model/lost.h"
#include "core/model/mirror.h"
#include "core/model/replication.h"
#include "core/model/thinhealth.h"
#include "core/model/wanted.h"
#include "core/protect/remedy.h"
#include "core/protect/verdict.h"

enum { CHECKED_MAX = 100 }; /* remedies whose planner is asked */

static const struct host *
dead_host(const struct replan *r, const struct model *m, size_t i)
{
	return model_host(m, r->fleet.hosts[r->want.hosts[i]].id);
}

/* Whether a reachable host runs it, or is rebooting it. */
static bool
runs(const struct model *m, const struct vm *vm)
{
	for (size_t i = 0; i < vm->ncopies; i++) {
		const struct vm_copy *c = &vm->copies[i];

		if (model_host(m, c->host)->health == HOST_LIVE &&
		    c->role != COPY_INCOMING &&
		    (c->flags & (DOM_PAUSED | DOM_DYING)) == 0 &&
		    ((c->flags & DOM_SHUTDOWN) == 0 ||
			c->reason == REASON_REBOOT))
			return true;
	}
	return vm->ncopies == 0 && vm_runs(vm) && !model_vm_stale(m, vm) &&
	    !vm->end.shut_down;
}

/* A VM without a UUID goes on as a namesake with each start. NULL: the model
 * has forgotten it. */
static const struct vm *
find_now(const struct replan *r, const struct model *m,
    const struct fleet_vm *x)
{
	const struct uuid any = { { 0 } };
	const struct vm *vm = model_vm(m, x->id);

	if (vm == NULL)
		vm = model_find_vm(m, r->cluster, &any, x->name);
	for (const struct vm *later = NULL;
	     vm != NULL && (later = model_vm_named(m, vm, later)) != NULL;)
		if (later->new_uuid && runs(m, later))
			return later;
	return vm;
}

/* --- Known to have run --- */

/* Whether it is one end of a migration, and no reachable host has the other. */
static bool
is_half_moved(const struct model *m, const struct vm *vm)
{
	size_t nlive = 0;
	bool is_end = false;

	for (size_t i = 0; i < vm->ncopies; i++) {
		const struct vm_copy *c = &vm->copies[i];

		if (model_host(m, c->host)->health != HOST_LIVE)
			continue;
		nlive++;
		is_end = c->role != COPY_PLAIN || vm->ncopies > 1;
	}
	return nlive == 1 && is_end;
}

/* The dead host without which a job cannot release the VM's disks; or NULL. */
static const struct host *
find_awaited(const struct replan *r, const struct model *m, const struct vm *vm)
{
	for (const struct notice *n = NULL;
	     (n = notice_next(m, NOTICE_UNFINISHED, n)) != NULL;)
		for (size_t i = 0; i < r->want.nhosts; i++)
			if (unfinished_is_of(n, vm->cluster, vm->name) &&
			    unfinished_needs_host(n,
				dead_host(r, m, i)->name) &&
			    unfinished_check_vm(m, vm->cluster, vm->name,
				NULL) != 0)
				return dead_host(r, m, i);
	return NULL;
}

/* Whether a record says that it should run, and that it was on a dead host. */
static bool
is_owed(const struct replan *r, const struct model *m, const struct vm *vm)
{
	if (vm->ncopies > 0)
		return is_half_moved(m, vm);
	if (find_awaited(r, m, vm) != NULL)
		return !wanted_is_stopped_as(m, vm, NOTICE_BY_OPERATOR);
	for (size_t i = 0; i < r->want.nhosts; i++)
		if (devreach_origin(m, vm) == dead_host(r, m, i)->id)
			return verdict_should_run(m, vm);
	return false;
}

/* By the fleet's VM: those of the dead hosts that should run, and those that
 * the plan starts or stops for them. To be freed. */
static bool *
find_planned(const struct replan *r)
{
	bool *v = x_calloc(r->fleet.nvms + 1, sizeof *v);

	for (size_t i = 0; i < r->fleet.nvms; i++) {
		const struct fleet_vm *x = &r->fleet.vms[i];

		v[i] = x->wanted && x->at != FLEET_NONE &&
		    reorg_names_host(&r->want, x->at);
	}
	for (size_t i = 0; i < r->reorg.n; i++)
		v[r->reorg.v[i].vm] |= r->reorg.v[i].kind != MOVE_STOP;
	for (size_t i = 0; i < r->reorg.nleft; i++)
		v[r->reorg.left[i].vm] = true;
	return v;
}

/* --- In doubt --- */

/* Whether no other host can have used that disk. */
static bool
is_private(const struct model *m, uint32_t host, const struct obs_disk *d)
{
	struct diskid id;

	diskid_of(&id, m, host, d);
	if (id.real[0] == '/' && strncmp(id.real, "/dev/", 5) != 0)
		return id.nfs == NULL && id.cluster_fs == NULL;
	return pooldriver_of(id.name)->exclusive ||
	    thinhealth_count(m, host, id.name).all > 0;
}

static bool
could_run_on(const struct model *m, const struct vm *vm, uint32_t host)
{
	uint32_t origin = devreach_origin(m, vm);
	const struct def *d;

	if (origin < model_nhosts(m))
		return devreach_is_shared(m, vm, origin, host);
	if (def_of_vm(m, vm, host) != NULL ||
	    devreach_is_shared(m, vm, vm->def_host, host))
		return true;
	d = def_of_vm(m, vm, vm->def_host);
	for (size_t i = 0; d != NULL && i < d->ndisks; i++)
		if (!d->disks[i].readonly && d->disks[i].target != NULL &&
		    is_private(m, vm->def_host, &d->disks[i]))
			return false;
	return d != NULL;
}

/* Whether its mirror shows that the host had no Primary: by that side's last
 * role, or as the survivor has gone on without it. */
static bool
was_secondary(const struct model *m, const struct vm *vm, uint32_t host)
{
	char path[DISK_PATH_MAX];
	struct mirror_side survivor;
	size_t at = 0;

	return mirror_last_role(m, vm, host) == MIRROR_SECONDARY ||
	    (devreach_origin(m, vm) != host &&
		mirror_next_disk(path, mirror_def(m, vm), &at) &&
		mirror_peer_side(&survivor, m, host, path) && survivor.fresh &&
		survivor.peer_disk == MIRROR_OUTDATED);
}

/* Its replica or its mirror would have shown that it ran. */
static bool
may_have_run(const struct model *m, const struct vm *vm, const struct host *h)
{
	struct replica replica;

	return vm->ncopies == 0 && !lastreport_is_complete(m, h) &&
	    notice_find(m, NOTICE_STOPPED, vm->cluster, vm->name) == NULL &&
	    !was_secondary(m, vm, h->id) &&
	    !replication_newest(&replica, m, vm) && !libvirt_manages(m, vm) &&
	    could_run_on(m, vm, h->id);
}

static bool
is_in_doubt(const struct replan *r, const struct model *m, const struct vm *vm)
{
	for (size_t i = 0; i < r->want.nhosts; i++)
		if (may_have_run(m, vm, dead_host(r, m, i)))
			return true;
	return false;
}

static bool
is_skipped(const struct replan *r, const struct fleet_vm *x)
{
	const struct replan_edit *e = replan_edit_of(r, x->id);

	return e != NULL && e->host == MODEL_NONE;
}

static void
put_doubts(struct buf *out, const struct replan *r, const char *const *names,
    size_t n)
{
	char hosts[400];

	goal_names(hosts, sizeof hosts, &r->goal);
	buf_puts(out, "it is unknown whether ");
	for (size_t i = 0; i < n; i++)
		buf_printf(out, "%s%s", words_between(i, n), names[i]);
	buf_printf(out,
	    " ran on %s, so the failover does not start %s. Make sure "
	    "that the host is off, and start %s: "
	    "xendeck start %s --confirm-down %s\n",
	    hosts, n > 1 ? "them" : "it",
	    n > 1 ? "each that should run, as in" : "it if it should run",
	    names[0], names[0]);
}

/* Whether a start may work. A lost VM gets its own line after the job. */
static bool
has_survivor(const struct model *m, const struct vm *vm)
{
	FOR_EACH_HOST (h, m)
		if (h->cluster == vm->cluster && h->health == HOST_LIVE &&
		    (def_of_vm(m, vm, h->id) != NULL ||
			devreach_is_shared(m, vm, vm->def_host, h->id)))
			return !lost_is(m, vm);
	return false;
}

static bool
find_doubts(struct buf *out, const struct replan *r, const struct model *m,
    const bool *planned)
{
	const char **names = x_calloc(r->fleet.nvms + 1, sizeof *names);
	size_t n = 0;

	for (size_t i = 0; i < r->fleet.nvms; i++) {
		const struct fleet_vm *x = &r->fleet.vms[i];
		const struct vm *vm = find_now(r, m, x);

		if (vm != NULL && !planned[i] && !is_skipped(r, x) &&
		    is_in_doubt(r, m, vm) && !is_owed(r, m, vm) &&
		    has_survivor(m, vm))
			names[n++] = vm->name;
	}
	if (n > 0)
		put_doubts(out, r, names, n);
	x_free(names);
	return n > 0;
}

bool
staydown_put_doubts(struct buf *out, const struct replan *r,
    const struct model *m)
{
	bool *planned = find_planned(r);
	bool any = find_doubts(out, r, m, planned);

	x_free(planned);
	return any;
}

/* --- The report --- */

struct report {
	struct buf *out;
	const struct replan *r;
	const struct plan *p;
	const struct model *m;
	size_t ndown;
};

/* The hosts may not have reported the plan's promotions yet. */
static bool
is_lost(const struct report *x, const struct vm *vm)
{
	if (vm->cluster != x->r->cluster || !lost_is(x->m, vm))
		return false;
	for (size_t i = 0; i < x->p->n; i++)
		if (x->p->steps[i].req.op == REQ_START &&
		    strcmp(x->p->steps[i].req.name, vm->name) == 0)
			return false;
	return true;
}

/* Appends the planner's reason; false if it had a place for the VM. */
static bool
put_reason(const struct report *x, const struct fleet_vm *planned)
{
	const struct replan *r = x->r;
	char why[400];

	if (is_skipped(r, planned)) {
		buf_puts(x->out, ": you skipped it");
		return false;
	}
	for (size_t i = 0; i < r->reorg.nleft; i++)
		if (&r->fleet.vms[r->reorg.left[i].vm] == planned) {
			reorg_left_why(why, sizeof why, &r->reorg.left[i],
			    &r->fleet);
			buf_printf(x->out, ": %s", why);
			return true;
		}
	return false;
}

static void
put_way_on(const struct report *x, const struct vm *vm, bool has_reason)
{
	struct remedy way = remedy_for_down(x->m, vm);
	bool repeats =
	    way.id == REMEDY_FAILOVER || way.id == REMEDY_FAILOVER_BY_HAND;
	const struct host *awaited = find_awaited(x->r, x->m, vm);
	char text[REMEDY_TEXT];

	if (awaited != NULL) {
		buf_printf(x->out,
		    ". An unfinished job holds its disks. Next: bring %s "
		    "back, and run: xendeck volume repair",
		    awaited->name);
		return;
	}
	if (is_half_moved(x->m, vm))
		way = (struct remedy){ REMEDY_REPAIR, .vm = vm };
	else if (repeats && has_reason)
		buf_puts(x->out, ". Correct that first");
	if (x->ndown < CHECKED_MAX)
		remedy_text(text, &way, "xendeck ", x->m);
	else
		remedy_sentence(text, &way, "xendeck ", x->m);
	buf_printf(x->out, ". Next: %s", text);
}

static void
put_down(const struct report *x, const struct fleet_vm *planned,
    const struct vm *vm)
{
	bool has_reason;

	if (vm != NULL && is_lost(x, vm))
		return;
	buf_printf(x->out, "%s is not running",
	    vm != NULL ? vm->name : planned->name);
	has_reason = put_reason(x, planned);
	if (vm != NULL)
		put_way_on(x, vm, has_reason);
	buf_puts(x->out, "\n");
}

static void
judge(struct report *x, const struct fleet_vm *planned, bool is_due)
{
	const struct vm *vm = find_now(x->r, x->m, planned);

	if (vm != NULL && runs(x->m, vm))
		return;
	if (is_skipped(x->r, planned)) {
		if (planned->at != FLEET_NONE &&
		    reorg_names_host(&x->r->want, planned->at))
			put_down(x, planned, vm);
	} else if (is_due || (vm != NULL && is_owed(x->r, x->m, vm))) {
		put_down(x, planned, vm);
		x->ndown++;
	}
}

static void
put_lost(struct report *x)
{
	char ways[LOST_TEXT];
	const struct vm *vm;

	for (size_t at = 0; (vm = lost_next(x->m, &at)) != NULL;) {
		if (!is_lost(x, vm))
			continue;
		buf_printf(x->out, "%s is lost. %s\n", vm->name,
		    lost_ways(ways, x->m, vm));
		x->ndown +=
		    is_in_doubt(x->r, x->m, vm) && lost_has_way_back(x->m, vm);
	}
}

bool
staydown_report(struct buf *out, const struct replan *r, const struct plan *p,
    const struct model *m)
{
	struct report x = { out, r, p, m, 0 };
	bool *planned = find_planned(r), has_doubts;

	for (size_t i = 0; i < r->fleet.nvms; i++)
		judge(&x, &r->fleet.vms[i], planned[i]);
	put_lost(&x);
	has_doubts = find_doubts(out, r, m, planned);
	x_free(planned);
	return has_doubts || x.ndown > 0;
}
