#ifndef CORE_SIZING_H
#define CORE_SIZING_H

#include "core/base/err.h"
#include "core/model/model.h"
#include "core/xen/defs.h"

/* Amounts of memory and vCPUs for a VM of that cluster. -1 (ERR_USAGE) for one
 * that cannot be meant. `told`, unless NULL, gets a line about a doubtful one.
 */

int sizing_memory(struct buf *told, const struct model *m, uint32_t cluster,
    int64_t kb, struct err *err);
int sizing_vcpus(struct buf *told, const struct model *m, uint32_t cluster,
    int64_t vcpus, struct err *err);

/* Whether it may lack a balloon driver, without which an HVM or PVH guest
 * crashes when it starts below its maximum memory. */
static inline bool
sizing_needs_all_memory(const struct def *d)
{
	return d->type != VM_TYPE_PV && d->mem_kb == d->maxmem_kb;
}

#endif
