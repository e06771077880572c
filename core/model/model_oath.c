/* A host is dead, somebody swears it, and its VMs are started elsewhere. What it said of
 * them last would else stand against each of them for as long as it is dead: they may run
 * twice, so nothing could be done to them, and no plan would count on them. That it had
 * them is not forgotten, for whoever starts one of them once more. */
#include <string.h>

#include "core/base/mem.h"
#include "core/model/current.h"
#include "core/model/hostoff.h"
#include "core/model/model_priv.h"

void
model_free_oaths(struct host *h)
{
	for (size_t i = 0; i < h->nsworn; i++)
		x_free(h->sworn[i].name);
	x_free(h->sworn);
	h->sworn = NULL;
	h->nsworn = 0;
}

/* One that is paused may be destroyed yet, and has never run. */
static bool
runs(const struct model *m, const struct vm *vm)
{
	for (size_t i = 0; i < vm->ncopies; i++) {
		const struct vm_copy *c = &vm->copies[i];

		if ((c->flags & (DOM_PAUSED | DOM_SHUTDOWN | DOM_DYING)) == 0 &&
		    m->hosts[c->host].pub.health == HOST_LIVE)
			return true;
	}
	return false;
}

/* Whose definition has no UUID gets another one with each start. */
static bool
runs_elsewhere(const struct model *m, const struct vm *vm)
{
	const struct vm_node *v =
	    vmindex_by_name(&m->vms, vm->cluster, vm->name);

	while (v != NULL && !runs(m, &v->vm))
		v = vmindex_next_by_name(v);
	return v != NULL || runs(m, vm);
}

void
model_take_from(struct model *m, struct host_node *node, struct vm_node *v)
{
	struct host *h = &node->pub;
	int64_t mem_kb = vm_copy_on(&v->vm, h->id)->mem_kb;

	h->sworn = x_reallocarray(h->sworn, h->nsworn + 1, sizeof *h->sworn);
	h->sworn[h->nsworn++] = (struct sworn_vm){ v->vm.uuid,
		x_strdup(v->vm.name), mem_kb > 0 ? mem_kb : 0 };
	model_unseat(m, node, v);
	model_resolve(m, v);
}

static const struct vm_copy *
find_sworn(const struct vm *vm)
{
	for (size_t i = 0; i < vm->ncopies; i++)
		if (vm->copies[i].sworn)
			return &vm->copies[i];
	return NULL;
}

void
model_settle_oaths(struct model *m)
{
	bool left = false;

	for (size_t i = 0; m->sworn && i < m->vms.n; i++) {
		struct vm_node *v = m->vms.all[i];
		const struct vm_copy *c = find_sworn(&v->vm);

		if (c == NULL)
			continue;
		if (!runs_elsewhere(m, &v->vm)) {
			left = true;
			continue;
		}
		for (; c != NULL; c = find_sworn(&v->vm))
			model_take_from(m, &m->hosts[c->host], v);
	}
	m->sworn = left;
}

/* Whether its domain on a live host runs on its current disks. */
static bool
has_gone_on(const struct model *m, const struct vm *vm)
{
	for (size_t i = 0; i < vm->ncopies; i++)
		if (m->hosts[vm->copies[i].host].pub.health == HOST_LIVE &&
		    current_successor(m, vm, vm->copies[i].host) != MODEL_NONE)
			return false;
	return runs(m, vm);
}

void
model_settle_off(struct model *m)
{
	for (struct host_node *h = m->hosts; h < m->hosts + m->nhosts; h++)
		for (size_t i = 0; hostoff_is(m, &h->pub) && i < h->nseats;)
			if (has_gone_on(m, &h->seats[i].vm->vm))
				model_take_from(m, h, h->seats[i].vm);
			else
				i++;
}

bool
model_may_swear(const struct model *m, uint32_t host, const char *name,
    int64_t wall_ms)
{
	const struct host *h = &m->hosts[host].pub;
	const struct vm_node *v = vmindex_by_name(&m->vms, h->cluster, name);
	struct mono sworn = mono_add_ms(m->now, wall_ms < m->wall_ms ?
	    wall_ms - m->wall_ms : 0);

	if (h->health == HOST_LIVE || mono_before(sworn, h->last))
		return false;
	while (v != NULL && vm_copy_on(&v->vm, host) == NULL)
		v = vmindex_next_by_name(v);
	return v != NULL;
}

bool
model_swear(struct model *m, uint32_t host, const char *name, int64_t wall_ms)
{
	struct vm_node *v = vmindex_by_name(&m->vms, m->hosts[host].pub.cluster,
	    name);

	if (!model_may_swear(m, host, name, wall_ms))
		return false;
	for (; v != NULL; v = vmindex_next_by_name(v)) {
		for (size_t i = 0; i < v->vm.ncopies; i++)
			v->vm.copies[i].sworn |= v->vm.copies[i].host == host;
		model_resolve(m, v);
	}
	m->sworn = true;
	m->generation++;
	model_settle_oaths(m);
	return true;
}
