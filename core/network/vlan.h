#ifndef CORE_VLAN_H
#define CORE_VLAN_H

#include "core/commands/task.h"
#include "core/model/model.h"

/* VLANs. xl accepts "vlan=TAG", but no script of Xen 4.17 or 4.20 reads it. So
 * a NIC gets "bridge=BRIDGE.TAG", and on a Linux bridge xendeck's own script.
 * With any other script, or without that one, xl fails. */

/* Whether the vif has a "vlan=" that its script ignores on that host. */
bool vlan_is_ignored(const char *spec, const struct model *m, uint32_t host);
/* Whether one of the definition's vifs has that. */
bool
vlan_any_ignored(const struct def *d, const struct model *m, uint32_t host);
/* Refuses such a vif, unless the former definition had it. That may be NULL. */
int vlan_check_edit(const struct def *d, const struct def *was,
    const struct model *m, uint32_t host, struct err *err);

/* Rewrites a vif that asks for a VLAN into that form. */
int vlan_rewrite(struct buf *spec, const struct model *m, uint32_t host,
    struct err *err);

/* Adds the script's installation to the task. */
void vlan_prepare_host(struct task *t, uint32_t host);
/* Adds it for that host and its reachable peers, if one of the NICs needs it.
 */
void vlan_prepare_cluster(struct plan *p, const struct obs_nic *nics, size_t n,
    const struct model *m, uint32_t host);

/* Whether the host has a hotplug script that fails with Xen 4.22 and later. */
bool vlan_script_is_outdated(const struct model *m, uint32_t host);

#endif
