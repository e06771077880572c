/* Definitions: the VMs that hosts could start. A VM that is defined somewhere
 * in its cluster and runs nowhere is dormant, and keeps a row.
 *
 * Many hosts report the same definitions at the same moment, so they are only
 * stored when they come, and worked through once per turn. */
#include <string.h>

#include "core/base/mem.h"
#include "core/model/current.h"
#include "core/model/defpending.h"
#include "core/model/model_priv.h"

void
model_apply_defs(struct model *m, struct host_node *h, const struct defs *d)
{
	if (h->defs_are_fresh && defs_equal(h->defs, d))
		return;
	model_mention_defs(m, h, nameindex_remove);
	defs_unref(h->defs);
	h->defs = defs_ref(d);
	model_mention_defs(m, h, nameindex_add);
	h->defs_are_fresh = true;
	model_take_copies(m, h);
	model_take_debts(m, h);
	m->stale_defs[h->pub.cluster] = true;
	m->generation++;
}

void
model_recall_defs(struct model *m, uint32_t host, const struct def_file *files,
    size_t n)
{
	struct host_node *h = &m->hosts[host];
	const struct defs *defs;

	if (n == 0 || h->defs != NULL)
		return;
	defs = defs_read(NULL, files, n, NULL);
	model_apply_defs(m, h, defs);
	h->defs_are_fresh = false;
	defs_unref(defs);
}

bool
model_has_fresh_defs(const struct model *m, uint32_t host)
{
	return host < m->nhosts && m->hosts[host].defs_are_fresh &&
	    m->hosts[host].pub.health == HOST_LIVE;
}

const struct defs *
model_defs(const struct model *m, uint32_t host)
{
	return host < m->nhosts ? m->hosts[host].defs : NULL;
}

bool
model_keeps_dormant(const struct model *m, const struct vm_node *v)
{
	const struct vm_node *w =
	    vmindex_by_name(&m->vms, v->vm.cluster, v->vm.name);

	if (!v->vm.defined)
		return false;
	for (; w != NULL; w = vmindex_next_by_name(w))
		if (w != v && (w->vm.ncopies > 0 ||
		    uuid_cmp(&w->vm.uuid, &v->vm.uuid) > 0))
			return false;
	return true;
}

/* Whose definition counts most. */
static int
rank(const struct model *m, const struct vm *vm, uint32_t host)
{
	const struct def *d = vm->pinned ?
	    defs_find(model_defs(m, host), &vm->uuid, vm->name) : NULL;

	if (current_successor(m, vm, host) != MODEL_NONE)
		return -2;
	if (defpending_is(m, vm, host))
		return -1;
	if (d != NULL && d->pci_host != NULL &&
	    strcmp(d->pci_host, model_host(m, host)->name) == 0)
		return 3;
	return host == vm->home ? 2 : host == vm->host;
}

/* One is quoted; which definitions differ is for whoever edits them. */
static void
define(const struct model *m, struct vm *vm, const struct def *d, uint32_t host)
{
	if (vm->defined && rank(m, vm, host) <= rank(m, vm, vm->def_host))
		return;
	vm->defined = true;
	vm->pinned = d->pinned;
	vm->is_isolated = d->is_isolated;
	vm->def_mem_kb = d->mem_kb;
	vm->def_maxmem_kb = d->maxmem_kb;
	vm->def_vcpus = d->vcpus;
	vm->def_type = d->type;
	vm->def_host = host;
	x_replace(&vm->def_path, d->path);
	x_replace(&vm->def_description, d->description);
	vm->def_priority = d->priority;
}

static void
apply_def(struct model *m, const struct host_node *h, const struct def *d)
{
	uint32_t cluster = h->pub.cluster;
	struct vm_node *v = vmindex_by_uuid(&m->vms, cluster, &d->uuid);

	if (v != NULL) {
		model_name_if_unnamed(m, v, d->name);
		define(m, &v->vm, d, h->pub.id);
		return;
	}
	v = vmindex_by_name(&m->vms, cluster, d->name);
	if (v == NULL) {
		v = model_add_vm(m, h->pub.id, &d->uuid, d->name);
		if (v->vm.home != MODEL_NONE)
			v->vm.host = v->vm.home;
	}
	for (; v != NULL; v = vmindex_next_by_name(v)) {
		define(m, &v->vm, d, h->pub.id);
		v->vm.new_uuid |= uuid_is_nil(&d->uuid);
	}
}

/* A stopped VM is renamed in its definitions. */
static void
follow_name(struct model *m, struct vm_node *v)
{
	const struct def *d = !v->vm.defined || v->vm.ncopies > 0 ? NULL :
	    defs_find(model_defs(m, v->vm.def_host), &v->vm.uuid, NULL);

	if (d != NULL)
		model_name_stopped(m, v, d->name);
}

static void
settle_cluster(struct model *m, uint32_t cluster)
{
	const struct def *stranded;
	uint32_t source;

	for (size_t i = 0; i < m->vms.n; i++)
		if (m->vms.all[i]->vm.cluster == cluster)
			m->vms.all[i]->vm.defined =
			    m->vms.all[i]->vm.new_uuid =
			    m->vms.all[i]->vm.pinned = false;
	for (size_t i = 0; i < m->nhosts; i++) {
		const struct host_node *h = &m->hosts[i];

		if (h->pub.cluster != cluster || h->defs == NULL)
			continue;
		for (size_t k = 0; k < h->defs->n; k++)
			apply_def(m, h, h->defs->v[k]);
	}
	for (size_t at = 0; (stranded = model_next_stranded(m, cluster, &at,
	    &source)) != NULL;)
		apply_def(m, &m->hosts[source], stranded);
	for (size_t i = 0; i < m->vms.n; i++)
		if (m->vms.all[i]->vm.cluster == cluster)
			follow_name(m, m->vms.all[i]);
	for (size_t i = m->vms.n; i-- > 0;) {
		struct vm_node *v = m->vms.all[i];

		if (v->vm.cluster == cluster && v->vm.state == VM_DORMANT &&
		    !model_keeps_dormant(m, v))
			model_remove_vm(m, v);
		else if (v->vm.cluster == cluster && v->vm.state == VM_DORMANT &&
		    current_holder(m, &v->vm) != MODEL_NONE)
			v->vm.host = current_holder(m, &v->vm);
	}
	m->generation++;
	m->shape++;
}

bool
model_settle_defs(struct model *m)
{
	bool changed = false;

	for (uint32_t c = 0; c < m->conf->nclusters; c++) {
		if (!m->stale_defs[c])
			continue;
		settle_cluster(m, c);
		m->stale_defs[c] = false; /* what it did itself is settled */
		changed = true;
	}
	return changed;
}

const struct hostsetup *
model_setup(const struct model *m, uint32_t host)
{
	static const struct hostsetup none;
	const struct defs *d = model_defs(m, host);

	return d != NULL ? &d->setup : &none;
}

int
vm_priority(const struct vm *vm)
{
	enum { USUAL = 5 };

	return vm->conf != NULL && (vm->conf->priority != USUAL ||
	    vm->def_priority == 0) ? vm->conf->priority : vm->def_priority;
}

const char *
vm_description(const struct vm *vm)
{
	return vm->conf != NULL && vm->conf->description != NULL ?
	    vm->conf->description : vm->def_description;
}
