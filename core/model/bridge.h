#ifndef CORE_BRIDGE_H
#define CORE_BRIDGE_H

#include "core/model/model.h"
#include "core/xen/diskspec.h"

/* The hotplug script that this host would run for the interface. */
const char *
bridge_script(const struct model *m, uint32_t host, const struct obs_nic *nic);

/* The bridge that the interface would join there. False: its script is not
 * known to use one. */
bool bridge_name(char out[DISK_PATH_MAX], const struct model *m, uint32_t host,
    const struct obs_nic *nic);

/* Whether the host is known to lack that bridge, whose name goes to out. */
bool bridge_is_missing(char out[DISK_PATH_MAX], const struct model *m,
    uint32_t host, const struct obs_nic *nic);

/* By that script. Any unknown one counts as a bridge's. */
enum network_type
bridge_type(const struct model *m, uint32_t host, const struct obs_nic *nic);

/* The routed or NAT network that a definition's interface is in; or NULL. */
const struct conf_network *bridge_forwarded(const struct model *m,
    uint32_t host, const struct obs_nic *nic);

#endif
