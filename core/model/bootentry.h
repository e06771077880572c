#ifndef CORE_BOOTENTRY_H
#define CORE_BOOTENTRY_H

#include "core/model/model.h"

/* What xendomains starts or restores when a host boots. It does not look at
 * other hosts, so such a VM must not run elsewhere then. */

/* The file that brings the VM up on that host; or NULL. */
const char *
bootentry_find(const struct model *m, uint32_t host, const char *name);

/* Whether any host of the VM's cluster has an enabled entry for it. */
bool bootentry_exists(const struct model *m, const struct vm *vm);

/* Whether the VM's host should have started it at boot, and it has not run
 * since. Guard has better records, so with guard this is false. */
bool bootentry_has_failed(const struct model *m, const struct vm *vm);

/* A link whose file, of the name in `path`, is gone; or NULL. kind: "boot" for
 * an enabled one, or "boot-off". */
const char *bootentry_dangling(const struct model *m, uint32_t host,
    const char *kind, const char *path);

/* The VM's enabled entry after prev (NULL: the first) that is no link. A name
 * of NULL means any VM. */
const struct setup_fact *bootentry_next_file(const struct model *m,
    uint32_t host, const char *name, const struct setup_fact *prev);
/* Whether an editor or xendeck has left that entry, as FILE~ or FILE.~N~. */
bool bootentry_is_backup(const char *entry);
/* Another such entry, whose text is not that of the definition; or NULL. */
const char *
bootentry_stale(const struct model *m, uint32_t host, const struct def *d);

/* A host that would start a second copy of this running VM; or NULL. */
const struct host *bootentry_threat(const struct model *m, const struct vm *vm);

/* Why a boot of this host could start a second copy of a VM that has failed
 * over, as the rest of a sentence about the host; NULL if it could not. */
const char *bootentry_hazard(const struct model *m, const struct host *h);

/* A sentence on the VMs that a host would start a second time. With moving,
 * those that it ran last count too. False: there are none. */
bool bootentry_warning(char *out, size_t size, const struct model *m,
    uint32_t host, bool moving);
/* Whether the host is away, and has such a warning as things stand. */
bool bootentry_would_double(const struct model *m, const struct host *h);

#endif
