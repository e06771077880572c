#ifndef CORE_VIFSPEC_H
#define CORE_VIFSPEC_H

#include <stdbool.h>

#include "core/base/buf.h"
#include "core/xen/obs.h"

/* A vif's "KEY=VALUE,..." of xl-network-configuration(5). A vfb has that form
 * too. */

/* backends/hosts/vif_vlan.sh on a host, and how its bridges' names begin. */
#define VIFSPEC_VLAN_SCRIPT "vif-xendeck-vlan"
#define VIFSPEC_VLAN_PATH   "/etc/xen/scripts/" VIFSPEC_VLAN_SCRIPT
#define VIFSPEC_VLAN_BRIDGE "xdbr"

/* backends/hosts/vif_filter.sh on a host: one of these follows the name of the
 * script that it runs. A trunk has a name of its own, as any old definition may
 * name Xen's script. */
#define VIFSPEC_FILTERED "-filtered"
#define VIFSPEC_TRUNK    "-trunk"

/* The key's last value. False, and "", if it has none. */
bool vifspec_get(char out[OBS_TEXT_MAX + 1], const char *spec, const char *key);

/* Appends each part but those with these keys, with a comma before it unless it
 * is the first of all. */
void
vifspec_put_others(struct buf *out, const char *spec, const char *const *keys);

/* VIFSPEC_FILTERED, VIFSPEC_TRUNK or "". The script may be NULL. */
const char *vifspec_suffix(const char *script);
/* Whether it has the first of those, and whether it has either. */
bool vifspec_is_filtered(const char *script);
bool vifspec_is_wrapper(const char *script);
/* The name of the script, or of the one that the filter runs. Returns out. */
const char *
vifspec_plain_script(char out[OBS_TEXT_MAX + 1], const char *script);

/* Whether it has the script for VLANs, and so "BRIDGE.TAG" as its bridge. */
bool vifspec_is_tagged(const struct obs_nic *nic);
/* Whether it is a script of Xen or xendeck. None of those reads "vlan=". */
bool vifspec_is_known_script(const char *script);

/* Whether its script would fail, because Linux refuses its vifname. */
bool vifspec_has_long_name(const char *spec);
#define VIFSPEC_LONG_NAME "vifname is longer than 15 characters"

#endif
