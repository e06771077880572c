#ifndef CORE_PROTECT_H
#define CORE_PROTECT_H

#include "core/config/confkey.h"
#include "core/pools/pool.h"

/* What `protect` decides for one VM. These need the inventory. */

/* The key of the VM's own rule among those of vms, backups or replicas. Returns
 * whether that exists already. */
bool protect_key(char out[CONFKEY_TEXT], enum conf_section_id section,
    const struct vm *vm, const struct model *m);
/* In another cluster. */
bool protect_is_name_elsewhere(const char *name, uint32_t cluster,
    const struct model *m);
bool protect_has_namesake(const struct vm *vm, const struct model *m);

/* Whether another host has all of its disks, so that it needs no replica. */
bool protect_is_shared(const struct vm *vm, const struct model *m);
/* The thin or ZFS pool of its host to which it must move before it can have a
 * replica. NULL if it need not, or there is none. */
const struct pool *
protect_better_pool(const struct vm *vm, const struct model *m);

/* The best host for its replica: one that has it already, else the one with
 * most memory left for it. promised_kb has what each host would have to take
 * over, and gets this VM. `before` has the rounds that take space too; NULL if
 * the VM's disks are yet to move. MODEL_NONE and why. */
uint32_t protect_choose_host(int64_t *promised_kb, struct plan *before,
    const struct vm *vm, const char *pool, const struct model *m,
    struct err *err);
/* By the rules so far; to be freed. */
int64_t *protect_promised_kb(const struct model *m);

#endif
