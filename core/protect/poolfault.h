#ifndef CORE_POOLFAULT_H
#define CORE_POOLFAULT_H

#include "core/protect/health.h"

/* The reachable host on which the pool of a VM's current disks has failed or is
 * missing; else MODEL_NONE. */
uint32_t poolfault_host(const struct model *m, const struct vm *vm);
/* Whether a stopped VM's pool is listed, but without one of its volumes. */
bool poolfault_lacks_volume(const struct model *m, const struct vm *vm);
/* Whether a VM that should run has gone down since the last listing of the
 * pools, and stays down. Only a new one shows whether it has lost its disks. */
bool poolfault_needs_listing(const struct model *m);
/* Whether the pool is failed or missing for the VM's replica or outdated disks
 * on that host. */
bool
poolfault_hits_copy(const struct model *m, const struct vm *vm, uint32_t host);
/* Adds to a host's NOTICE_DISKS which copies lack their pool, so that the views
 * that list no pools know it too. */
void
poolfault_put_missing(struct buf *lines, const struct model *m, uint32_t host);
/* Whether a reachable host reports a failed pool, or lacks that of a replica.
 */
bool poolfault_is_on(const struct model *m, uint32_t host);
/* Passes the latter on as a fault, because the host has no health row for it.
 */
void poolfault_find_missing(const struct model *m, uint32_t host,
    health_found *found, void *arg);
/* Whether that health item of the host says that a pool has failed or is
 * missing. */
bool poolfault_is_item(const struct model *m, uint32_t host,
    const struct health_item *item);
/* Passes on the pools that the inventory shows to be 90 % full. A thin pool has
 * a health row for that. */
void poolfault_find_full(const struct model *m, uint32_t host,
    health_found *found, void *arg);

#endif
