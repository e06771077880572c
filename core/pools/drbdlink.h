#ifndef CORE_POOLS_DRBDLINK_H
#define CORE_POOLS_DRBDLINK_H

#include "core/commands/risk.h"
#include "core/model/inventory.h"
#include "core/model/model.h"

/* Declares the risk if a mirror of the VM between those hosts would cross a
 * bridge with guests, or may. */
void drbdlink_declare_mirror(struct risks *out, const struct vm *vm,
    uint32_t host, uint32_t peer, const struct model *m);
/* The same for a new volume, if it is the first of a declared DRBD pool, or
 * of an iSCSI pool that admits more than single addresses. */
void drbdlink_declare_pool(struct risks *out, const struct pool *p,
    const struct model *m);
/* The same for new NICs, if they are the first on the link of a mirror or of
 * such a pool. */
void drbdlink_declare_nics(struct risks *out, const struct obs_nic *nics,
    size_t n, uint32_t cluster, const struct model *m);
/* Refuses such NICs in a typed definition, which cannot accept a risk. */
int drbdlink_check_edit(const struct def *d, uint32_t cluster,
    const struct model *m, struct err *err);
/* Refuses an address that would put a host on another link than its mirrors,
 * which keep theirs. */
int drbdlink_check_addresses(const struct conf *next, const struct model *m,
    struct err *err);

#endif
