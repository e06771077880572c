/* Chooses a server's bridge, and says what a change of its network affects. */
#include "core/hosts/uplink.h"

#include <string.h>

/* A VM can only move to a bridge of the same name. NULL: no host has one. */
static const char *
common_bridge(const struct joining *j)
{
	for (const struct member *x = j->members; x < j->members + j->n; x++) {
		const char *uplink = server_fact(&x->server, "uplink", "name");

		if (server_has(&x->server, "bridge", uplink) &&
		    server_is_name(uplink, PROVISION_NIC_MAX))
			return uplink;
	}
	return NULL;
}

const char *
uplink_choose_bridge(const struct joining *j, const struct server *s)
{
	if (j->asked.bridge != NULL)
		return strcmp(j->asked.bridge, "none") != 0 ? j->asked.bridge :
							      NULL;
	if (server_has(s, "bridge", NULL) || j->asked.forwarding)
		return NULL;
	return common_bridge(j) != NULL ? common_bridge(j) : "xenbr0";
}

void
uplink_advise(struct buf *out, const struct server *s)
{
	const char *nic = server_has(s, "uplink", "name") ?
	    server_fact(s, "uplink", "name") :
	    "NIC";

	if (server_has(s, "uplink", "trial"))
		return;
	buf_printf(out,
	    "Add --bridge none, or create the bridge yourself. For ifupdown:\n"
	    "    iface %s inet manual\n"
	    "    auto %s\n"
	    "    iface %s inet static\n"
	    "        # the address, gateway and other options of %s\n"
	    "        bridge_ports %s\n"
	    "        bridge_hw %s\n",
	    nic, s->goal.bridge, s->goal.bridge, nic, nic, nic);
}

void
uplink_warn_of_part(struct buf *out, const char *name, const struct server *s,
    enum provision_part part)
{
	if (part == PROVISION_BRIDGE && s->goal.bridge != NULL)
		buf_printf(out,
		    "%s undoes the bridge unless xendeck logs in again within "
		    "%d minutes.\n",
		    name, PROVISION_TRIAL_S / 60);
	if (part == PROVISION_FORWARDING)
		buf_printf(out,
		    "%s will route between all its networks, unless a firewall "
		    "limits that.\n",
		    name);
}

void
uplink_warn_of_server(struct buf *out, const char *name, const struct server *s,
    const struct joining *j)
{
	const char *bridge = common_bridge(j);

	if (s->goal.bridge == NULL && bridge != NULL &&
	    !server_has(s, "bridge", bridge))
		buf_printf(out,
		    "%s lacks the bridge %s, whose VMs cannot move to it.\n",
		    name, bridge);
}
