/* Chooses doctor's probes for VMs. Most VMs have equal needs: the
 * same bridges and boot files, and disks that the storage listing accounts for.
 * So a host is asked about one of them, and about the rest only if that one
 * fails. */
#include "core/doctor/doctor_sample.h"

#include "core/actions/migrate_audit.h"
#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/model/defdiff.h"
#include "core/model/mentions.h"
#include "core/pools/dependants.h"
#include "core/pools/diskmove.h"
#include "core/pools/vmdisk.h"
#include "core/xen/needs.h"

bool
doctor_is_candidate(const struct model *m, const struct vm *vm,
    const struct host *h)
{
	if (h->cluster != vm->cluster || h->health != HOST_LIVE)
		return false;
	return vm->ncopies > 0 ? !model_vm_stale(m, vm) : h->id == vm->def_host;
}

/* Whether it is an LV without a snapshot that all hosts of its group list. */
static bool
is_plainly_shared(const struct model *m, const struct volume *v)
{
	const struct pool *p = pool_of_volume(m, v);
	size_t hosts = 0;

	if (!p->kind->driver->groups || pool_access(p) != POOL_DIRECT ||
	    v->id[0] == '\0' || v->origin[0] != '\0' ||
	    dependants_next(m, v, NULL) != NULL)
		return false;
	FOR_EACH_KIN (o, inventory_of(m), MODEL_NONE, v->name)
		hosts += str_same(o->id, v->id) && str_same(o->path, v->path);
	return hosts == pool_count_hosts(m, p);
}

/* False if a disk needs a probe of its own. */
static bool
put_disks(struct buf *key, bool *is_local, const struct model *m,
    const struct vm *vm)
{
	size_t local = 0;

	for (size_t i = 0; i < vm->detail.ndisks; i++) {
		const struct obs_disk *d = &vm->detail.disks[i];
		const struct volume *v = vmdisk_volume(m, vm->host, d, NULL);

		if (v == NULL || d->script != NULL ||
		    !str_same(d->target, v->path))
			return false;
		if (diskmove_is_local(m, d, vm->host, MODEL_NONE))
			local++;
		else if (d->readonly || !is_plainly_shared(m, v))
			return false;
		buf_printf(key, "disk %zu %s %s\n", local,
		    pool_of_volume(m, v)->directory, pool_of_volume(m, v)->id);
	}
	*is_local = local > 0;
	return vm->detail.ndisks > 0 &&
	    (local == 0 || local == vm->detail.ndisks);
}

static void
put_nics(struct buf *key, const char *kind, const struct obs_nic *v, size_t n)
{
	for (size_t i = 0; i < n; i++)
		buf_printf(key, "%s %s\t%s\n", kind,
		    v[i].bridge != NULL ? v[i].bridge : "",
		    v[i].script != NULL ? v[i].script : "");
}

/* They fill in what the NICs of that host's VMs leave open. */
static void
put_defaults(struct buf *key, const struct hostsetup *setup)
{
	const struct setup_fact *f = NULL;

	while ((f = hostsetup_next(setup, "xl.conf", NULL, f)) != NULL)
		buf_printf(key, "default %s\t%s\n", f->key, f->value);
}

struct doctor_needs
doctor_needs_of(const struct doctor *d, const struct vm *vm)
{
	const struct def *def = def_of_vm(d->m, vm, vm->host);
	struct doctor_needs n = { .known = mentions_of_vm(d->m, vm) };
	struct buf key = BUF_INIT(DEFS_FILE_MAX);

	if (def == NULL || vm->ncopies != 1 ||
	    vm->detail.domid != vm_main(vm)->domid)
		return n;
	put_defaults(&key, model_setup(d->m, vm->host));
	put_nics(&key, "attached", vm->detail.nics, vm->detail.nnics);
	put_nics(&key, "defined", def->nics, def->nnics);
	for (size_t i = 0; i < def->nneeds; i++)
		buf_printf(&key, "need %d %s\n", (int)def->needs[i].kind,
		    def->needs[i].path);
	if (put_disks(&key, &n.is_local, d->m, vm) && !key.overflowed) {
		n.key = x_strdup(key.p);
		n.fit = nameindex_find(&d->fit, n.key);
	}
	buf_free(&key);
	return n;
}

bool
doctor_needs_are_met(const struct doctor_needs *n, const struct host *h)
{
	return !hostfilter_passes(&n->known, h->id) &&
	    nameindex_has(n->fit, h->id);
}

static bool
passes(const struct doctor *d, const struct vm *vm, const struct host *h)
{
	struct migrate_targets t;
	bool ok = true;

	migrate_audit(&t, d->m, d->probes, vm, h->id);
	for (size_t i = 0; i < t.here.n; i++) {
		const struct migrate_reason *r = &t.here.v[i];

		if (r->weight == MIGRATE_BLOCKS || r->weight == MIGRATE_UNASKED)
			ok &= str_same(r->code, "local");
	}
	migrate_targets_free(&t);
	return ok;
}

/* Of a host that does not know the VM, and that `settled` lacks for that key.
 */
static bool
is_to_ask(struct nameindex *settled, const struct doctor *d,
    const struct vm *vm, const char *key, const struct host *h)
{
	const bool is_sample = settled == &d->sampled;

	if (!is_sample && !passes(d, vm, h))
		return true;
	nameindex_add(settled, key, h->id);
	return is_sample;
}

/* It notes samples and their results. */
static void
ask_strangers(struct buf *lines, struct doctor *d, enum doctor_round round,
    const struct vm *vm, const struct doctor_needs *n)
{
	struct nameindex *settled =
	    round == DOCTOR_ASK_SAMPLES ? &d->sampled : &d->fit;
	struct nameindex_ids hosts = nameindex_find(settled, n->key);

	FOR_EACH_HOST (h, d->m) {
		if (nameindex_has(hosts, h->id) ||
		    hostfilter_passes(&n->known, h->id) ||
		    !doctor_is_candidate(d->m, vm, h))
			continue;
		if (is_to_ask(settled, d, vm, n->key, h))
			migrate_audit_ask(lines, d->m, vm, h->id);
		hosts = nameindex_find(settled, n->key);
	}
}

/* Asks each host that knows the VM, or each that does not. */
static void
ask_each(struct buf *lines, const struct model *m, const struct vm *vm,
    bool knows)
{
	const struct hostfilter known = mentions_of_vm(m, vm);

	FOR_EACH_HOST (h, m)
		if (hostfilter_passes(&known, h->id) == knows &&
		    doctor_is_candidate(m, vm, h))
			migrate_audit_ask(lines, m, vm, h->id);
}

void
doctor_ask_vm(struct buf *lines, struct doctor *d, enum doctor_round round,
    const struct vm *vm)
{
	struct doctor_needs n;

	if (round == DOCTOR_ASK_KNOWN) {
		ask_each(lines, d->m, vm, true);
		return;
	}
	n = doctor_needs_of(d, vm);
	if (n.key != NULL)
		ask_strangers(lines, d, round, vm, &n);
	else if (round == DOCTOR_ASK_SAMPLES)
		ask_each(lines, d->m, vm, false);
	x_free(n.key);
}

void
doctor_free(struct doctor *d)
{
	nameindex_free(&d->sampled);
	nameindex_free(&d->fit);
	findings_free(&d->found);
}
