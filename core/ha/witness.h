#ifndef CORE_WITNESS_H
#define CORE_WITNESS_H

#include "core/commands/plan.h"
#include "core/model/model.h"

enum { WITNESSES = 3, WITNESS_OWN_ADDRESSES = 2 };

/* The reachable hosts that ping this one. Returns how many. */
size_t witness_choose(uint32_t v[WITNESSES], const struct model *m,
    const struct host *h);

/* The host's own addresses. Returns how many. */
size_t witness_addresses(const char *v[WITNESS_OWN_ADDRESSES],
    const struct model *m, const struct host *h);

/* Those of them that no other host has. */
size_t witness_unique_addresses(const char *v[WITNESS_OWN_ADDRESSES],
    const struct conf *conf, uint32_t host);
/* Adds steps that fail if the host answers a ping. */
void
witness_add_pings(struct plan *p, const struct host *h, const struct model *m);
/* The same for the host of this fence step, which they follow. */
void witness_add_steps(struct plan *p, uint32_t fence, const struct model *m);

#endif
