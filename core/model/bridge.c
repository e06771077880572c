/* Which bridge a guest's interface needs, by the rules of Xen's vif-bridge and
 * vif-openvswitch, and which hosts have it. */
#include "core/model/bridge.h"

#include <string.h>

#include "core/config/confnet.h"
#include "core/xen/vifspec.h"

static const char *
xl_default(const struct model *m, uint32_t host, const char *key,
    const char *otherwise)
{
	const char *value = hostsetup_get(model_setup(m, host), "xl.conf", key);

	return value != NULL ? value : otherwise;
}

const char *
bridge_script(const struct model *m, uint32_t host, const struct obs_nic *nic)
{
	return nic->script != NULL ?
	    nic->script :
	    xl_default(m, host, "vif.default.script", "vif-bridge");
}

static bool
is_ovs(const char *script)
{
	return strstr(script, "vif-openvswitch") != NULL;
}

/* Placement comes here for each VM on each host, so it avoids snprintf. */
static bool
name_for(char out[DISK_PATH_MAX], const char *script, const struct model *m,
    uint32_t host, const struct obs_nic *nic)
{
	const bool tagged = vifspec_is_tagged(nic), ovs = is_ovs(script);
	const char *name = nic->bridge != NULL ?
	    nic->bridge :
	    xl_default(m, host, "vif.default.bridge", "xenbr0");
	const size_t n = strnlen(name, DISK_PATH_MAX - 1);
	char *dot;

	if (!tagged && !ovs && strstr(script, "vif-bridge") == NULL)
		return false;
	memcpy(out, name, n);
	out[n] = '\0';
	if (tagged && (dot = strrchr(out, '.')) != NULL)
		*dot = '\0';
	if (!tagged && ovs) /* BRIDGE.TAG or BRIDGE:TRUNK */
		out[strcspn(out, ".:")] = '\0';
	return true;
}

bool
bridge_name(char out[DISK_PATH_MAX], const struct model *m, uint32_t host,
    const struct obs_nic *nic)
{
	return name_for(out, bridge_script(m, host, nic), m, host, nic);
}

/* In sysfs, a bridge of Open vSwitch looks like any other interface. */
static bool
has_bridge(const struct model *m, uint32_t host, const char *name, bool ovs)
{
	const char *kind = hostsetup_get(model_setup(m, host), "link", name);

	return kind != NULL && ovs != (strcmp(kind, "bridge") == 0);
}

bool
bridge_is_missing(char out[DISK_PATH_MAX], const struct model *m, uint32_t host,
    const struct obs_nic *nic)
{
	const char *script = bridge_script(m, host, nic);
	bool ovs = is_ovs(script);

	if (!name_for(out, script, m, host, nic) ||
	    has_bridge(m, host, out, ovs))
		return false;
	/* An older agent reports no interface at all. */
	if (hostsetup_get(model_setup(m, host), "link", NULL) == NULL)
		return false;
	/* A bridge that no dom0 has may be in a driver domain. */
	for (uint32_t i = 0; i < model_nhosts(m); i++)
		if (model_host(m, i)->cluster == model_host(m, host)->cluster &&
		    has_bridge(m, i, out, ovs))
			return true;
	return false;
}

enum network_type
bridge_type(const struct model *m, uint32_t host, const struct obs_nic *nic)
{
	const char *script = bridge_script(m, host, nic);

	if (strstr(script, confnet_script(NETWORK_ROUTED)) != NULL)
		return NETWORK_ROUTED;
	return strstr(script, confnet_script(NETWORK_NAT)) != NULL ?
	    NETWORK_NAT :
	    NETWORK_BRIDGE;
}

const struct conf_network *
bridge_forwarded(const struct model *m, uint32_t host,
    const struct obs_nic *nic)
{
	const struct conf *conf = model_conf(m);

	for (size_t i = 0; i < conf->nnetworks; i++) {
		const struct conf_network *n = &conf->networks[i];

		if (n->type != NETWORK_BRIDGE &&
		    n->type == bridge_type(m, host, nic) &&
		    confnet_has(n, nic->ip))
			return n;
	}
	return NULL;
}
