/* A plan that creates a VM checks its definition first, so the plan itself
 * says what it adds to a cluster. */
#include "core/planner/plannedvm.h"

#include <string.h>

#include "core/base/globs.h"
#include "core/base/mem.h"
#include "core/planner/settle.h"
#include "core/xen/defread.h"

/* Whether the model lacks the VM that it starts. */
static bool
is_new(const struct request *start, const struct model *m)
{
	const struct vm *vm =
	    model_vm_alike(m, start->cluster, &start->uuid, start->name);

	return vm == NULL || (!vm->defined && vm->ncopies == 0);
}

/* The definition of the VM that step i starts, if that is new. */
static const char *
new_text(const struct plan *p, size_t i, const struct model *m)
{
	if (p->steps[i].req.op != REQ_START || !is_new(&p->steps[i].req, m))
		return NULL;
	while (i-- > 0)
		if (p->steps[i].req.op == REQ_DEF_CHECK)
			return p->steps[i].req.body;
	return NULL;
}

bool
plannedvm_any(const struct plan *p, const struct model *m)
{
	for (size_t i = 0; i < p->n; i++)
		if (new_text(p, i, m) != NULL)
			return true;
	return false;
}

/* What planned VMs take from a host. */
struct load {
	int64_t kb;
	int32_t vcpus;
};

/* The patterns of all groups that have the VM. */
static void
put_fellows(struct buf *out, const struct conf *conf, uint32_t cluster,
    const char *vm)
{
	for (const struct conf_group *g = NULL;
	     (g = conf_next_group(conf, cluster, vm, g)) != NULL;)
		buf_printf(out, "%s ", g->vms);
}

/* With `loads`, which is by host, a VM that shares no group with `more` is only
 * added to that. */
static void
make_fleet(struct fleet *f, struct load *loads,
    const struct fleet_plannedvm *more, const struct plan *p,
    const struct model *m, uint32_t cluster)
{
	struct arena a = { NULL };
	struct buf fellows = BUF_INIT(BUF_UNLIMITED);
	struct fleet_plannedvm *v = NULL;
	size_t n = 0, cap = 0;

	if (more != NULL)
		put_fellows(&fellows, model_conf(m), cluster, more->name);
	for (size_t i = p->n; plan_previous_start(p, &i) != NULL;) {
		const struct request *r = &p->steps[i].req;
		const char *text;
		struct def d;

		if (r->cluster != cluster || !is_new(r, m))
			continue;
		if (loads != NULL && p->steps[i].vcpus > 0 &&
		    (fellows.len == 0 || !globs_match(fellows.p, r->name))) {
			loads[r->host].kb += r->value;
			loads[r->host].vcpus += p->steps[i].vcpus;
			continue;
		}
		if ((text = new_text(p, i, m)) != NULL &&
		    def_read(&d, &a, text, strlen(text)) &&
		    strcmp(d.name, r->name) == 0)
			*X_APPEND(v, n, cap) =
			    (struct fleet_plannedvm){ d.name, d.type, r->value,
				    d.vcpus, d.priority, r->host };
	}
	if (more != NULL)
		*X_APPEND(v, n, cap) = *more;
	fleet_with_plannedvms(f, m, cluster, v, n);
	x_free(v);
	buf_free(&fellows);
	arena_free(&a);
}

void
plannedvm_fleet(struct fleet *f, const struct fleet_plannedvm *more,
    const struct plan *p, const struct model *m, uint32_t cluster)
{
	make_fleet(f, NULL, more, p, m, cluster);
}

void
plannedvm_init(struct plannedvm *c, const struct fleet_plannedvm *vm,
    const struct plan *p, const struct model *m, uint32_t cluster)
{
	struct load *loads = x_calloc(model_nhosts(m), sizeof *loads);

	make_fleet(&c->fleet, loads, vm, p, m, cluster);
	seats_init(&c->seats, &c->fleet);
	for (uint32_t i = 0; i < c->fleet.nhosts; i++) {
		c->seats.free_kb[i] -= loads[c->fleet.hosts[i].id].kb;
		c->seats.free_vcpus[i] -= loads[c->fleet.hosts[i].id].vcpus;
	}
	x_free(loads);
	for (c->vm = 0; c->fleet.vms[c->vm].id != MODEL_NONE ||
	     c->fleet.vms[c->vm].at != FLEET_NONE;)
		c->vm++;
}

void
plannedvm_free(struct plannedvm *c)
{
	seats_free(&c->seats);
	fleet_free(&c->fleet);
}

enum seat_no
plannedvm_judge(const struct plannedvm *c, uint32_t host)
{
	for (uint32_t i = 0; i < c->fleet.nhosts; i++)
		if (c->fleet.hosts[i].id == host)
			return seats_judge(&c->seats, c->vm, i);
	return SEAT_CLOSED;
}

uint32_t
plannedvm_choose(struct plannedvm *c, const bool *usable)
{
	uint32_t best;

	for (uint32_t i = 0; i < c->fleet.nhosts; i++)
		if (!usable[c->fleet.hosts[i].id])
			seats_drain(&c->seats, i);
	best = settle_host(&c->seats, c->vm);
	return best != FLEET_NONE ? c->fleet.hosts[best].id : MODEL_NONE;
}
