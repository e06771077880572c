#ifndef CORE_ROOM_H
#define CORE_ROOM_H

#include "core/model/model.h"

/* Memory as Xen hands it out: the one place that says what a VM takes and what
 * a host has left, for whoever moves, starts or plans. */

/* What a VM with so much memory takes in all; mem_kb must be known. */
int64_t room_needed_kb(enum vm_type type, int64_t mem_kb, int64_t maxmem_kb,
    int32_t vcpus_max);

bool room_autoballoons(const struct model *m, const struct host *h);
/* What xl may take from dom0 by autoballooning, down to dom0_min_memory. */
int64_t room_reclaimable_kb(const struct model *m, const struct host *h);

/* What VMs could still get there, without what is reserved, by the host's last
 * answer: less than 0 where they have some of that already. False: not known. */
bool room_left_kb(int64_t *kb, const struct model *m, const struct host *h);

#endif
