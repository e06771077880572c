/* How a running VM differs from its definition. */
#include "core/model/nextstart.h"

#include <stdlib.h>

#include "core/base/units.h"
#include "core/model/defdiff.h"

static const char *
comma(const struct buf *out)
{
	return out->len > 0 ? ", " : "";
}

/* Only higher ones, as Xen's limits can exceed the definition's. Until the
 * details come, the memory's limit is that of the last mem-set. */
static void
put_maxima(struct buf *out, const struct def *d, const struct vm_copy *c,
    const struct vm *vm)
{
	char size[UNITS_TEXT];

	if (vm->detail.type != VM_TYPE_UNKNOWN && c->maxmem_kb > 0 &&
	    d->maxmem_kb > d->mem_kb &&
	    d->maxmem_kb - NEXTSTART_OVERHEAD_KB > c->maxmem_kb)
		buf_printf(out, "%smemory up to %s", comma(out),
		    units_memory_exact(size, d->maxmem_kb));
	if (c->vcpus_max > 0 && d->vcpus_max > d->vcpus &&
	    d->vcpus_max > c->vcpus_max)
		buf_printf(out, "%svCPUs up to %d", comma(out), d->vcpus_max);
}

/* When the definition was written; not above 0 if that is unknown. */
static int64_t
written_s(const struct model *m, const struct vm_copy *c, const struct def *d)
{
	const struct defs *all = model_defs(m, c->host);

	for (size_t i = 0; i < all->n; i++)
		if (all->v[i] == d)
			return all->mtime_s[i];
	return OBS_UNKNOWN;
}

bool
nextstart_may_boot_otherwise(const struct vm *vm, const struct model *m)
{
	const struct vm_copy *c = vm_main(vm);
	const struct def *d = c != NULL ? def_of_vm(m, vm, c->host) : NULL;

	return d != NULL && d->type == VM_TYPE_HVM && c->start_s > 0 &&
	    written_s(m, c, d) > c->start_s;
}

bool
nextstart_is_unedited(const struct vm *vm, const struct model *m)
{
	const struct vm_copy *c = vm_main(vm);
	const struct def *d = c != NULL ? def_of_vm(m, vm, c->host) : NULL;

	return d != NULL && written_s(m, c, d) > 0 &&
	    written_s(m, c, d) <= c->start_s;
}

void
nextstart_put(struct buf *out, const struct vm *vm, const struct model *m)
{
	const struct vm_copy *c = vm_main(vm);
	const struct def *d = c != NULL ? def_of_vm(m, vm, c->host) : NULL;
	char now[UNITS_TEXT], then[UNITS_TEXT];

	if (d == NULL || !vm_runs(vm))
		return;
	if (d->mem_kb > 0 && c->mem_kb > 0 &&
	    llabs(d->mem_kb - c->mem_kb) > NEXTSTART_OVERHEAD_KB)
		buf_printf(out, "memory %s -> %s",
		    units_memory_exact(now, c->mem_kb),
		    units_memory_exact(then, d->mem_kb));
	if (d->vcpus > 0 && c->vcpus > 0 && d->vcpus != c->vcpus)
		buf_printf(out, "%svCPUs %d -> %d", comma(out), c->vcpus,
		    d->vcpus);
	put_maxima(out, d, c, vm);
	if (vm->detail.ndisks > 0 && d->ndisks != vm->detail.ndisks)
		buf_printf(out, "%sdisks %zu -> %zu", comma(out),
		    vm->detail.ndisks, d->ndisks);
	if (vm->detail.nnics > 0 && d->nnics != vm->detail.nnics)
		buf_printf(out, "%snetwork interfaces %zu -> %zu", comma(out),
		    vm->detail.nnics, d->nnics);
	if (out->len > 0)
		buf_puts(out, " at the next start");
}
