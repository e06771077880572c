#ifndef CORE_PRIVACY_H
#define CORE_PRIVACY_H

#include "core/pools/volplan.h"

/* No copy of a disk is less private than its source. */

/* Whether ZFS or dm-crypt encrypts that volume, which may be NULL. */
bool privacy_is_encrypted(const struct model *m, const struct volume *v);
/* The zvol whose key the new volume can take; or NULL. */
const struct volume *
privacy_key_source(const struct new_volume *v, const struct model *m);
/* Declares the risk if the new volume would lack its data's encryption. */
void privacy_check(struct task *t, const struct new_volume *v,
    const struct model *m);
/* The same if the memory of that VM, which runs on that host, goes into a file
 * there. The path may be NULL, for one in no pool. */
void privacy_check_memory(struct risks *r, const struct vm *vm, uint32_t host,
    const char *path, const struct model *m);

#endif
