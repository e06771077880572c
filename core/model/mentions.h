#ifndef CORE_MENTIONS_H
#define CORE_MENTIONS_H

#include "core/base/nameindex.h"
#include "core/model/hostfilter.h"

/* Finds the hosts and VMs that mention something, without a walk through all.
 * The results are candidates, to which the caller applies its own rule. */

/* A device-mapper UUID is "LVM-", the group's 32 characters and the volume's.
 */
enum { MENTIONS_GROUP_ID = 4 + 32 };

/* The hosts with a definition, a domain or a record of the VM, or with a notice
 * of core/model/replication.h about it. */
struct hostfilter mentions_of_vm(const struct model *m, const struct vm *vm);
/* Adds the hosts that report the identity or the real path of that disk. */
void
mentions_of_path(struct hostfilter *f, const struct model *m, const char *path);
/* Exactly the hosts that have identified a volume in the LVM group of that ID.
 */
struct nameindex_ids mentions_of_group(const struct model *m, const char *id);
/* The next definition that names the backup repository, or the first for
 * *at == 0; NULL at the end. They come in the order of their hosts. */
const struct def *mentions_of_repository(uint32_t *host, const struct model *m,
    const char *name, size_t *at);

/* The VM of the host's next domain, or of its first for *at == 0; NULL at the
 * end. */
const struct vm *
mentions_on_host(const struct model *m, uint32_t host, size_t *at);

/* In the model's order, each once. The caller frees v. */
struct mentions_vms {
	const struct vm **v;
	size_t n, cap;
};

void mentions_add_named(struct mentions_vms *out, const struct model *m,
    uint32_t cluster, const char *name);
/* Adds those with that UUID, unless it is nil, or that name, unless NULL. */
void mentions_add_alike(struct mentions_vms *out, const struct model *m,
    uint32_t cluster, const struct uuid *uuid, const char *name);
/* Adds the VMs with an attached or defined disk whose name or real path, as in
 * struct diskid, is this one. */
void mentions_add_users(struct mentions_vms *out, const struct model *m,
    const char *path);

/* Adds the VMs with a definition that names a backup repository. */
void mentions_add_renamed(struct mentions_vms *out, const struct model *m);
/* Adds the VMs with a definition that has this value of `backend=`. */
void mentions_add_clients(struct mentions_vms *out, const struct model *m,
    const char *backend);

#endif
