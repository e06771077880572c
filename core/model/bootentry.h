#ifndef CORE_BOOTENTRY_H
#define CORE_BOOTENTRY_H

#include "core/model/model.h"

/* What xendomains starts or restores when a host boots. It does not look at
 * other hosts, so such a VM must not run elsewhere then. */

/* The file that brings the VM up on that host; or NULL. */
const char *
bootentry_find(const struct model *m, uint32_t host, const char *name);

/* A host that would start a second copy of this running VM; or NULL. */
const struct host *bootentry_threat(const struct model *m, const struct vm *vm);

/* Why a boot of this host could start a second copy of a VM that has failed
 * over, as the rest of a sentence about the host; NULL if it could not. */
const char *bootentry_hazard(const struct model *m, const struct host *h);

/* A sentence on the VMs that a host would start a second time. With moving,
 * those that it ran last count too. False: there are none. */
bool bootentry_warning(char *out, size_t size, const struct model *m,
    uint32_t host, bool moving);

#endif
