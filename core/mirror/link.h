#ifndef CORE_MIRROR_LINK_H
#define CORE_MIRROR_LINK_H

#include "core/commands/risk.h"
#include "core/model/model.h"

/* Declares the risk if a mirror of the VM between those hosts would cross a
 * bridge with guests, or may. */
void mirrorlink_declare(struct risks *out, const struct vm *vm, uint32_t host,
    uint32_t peer, const struct model *m);

#endif
