/* Chooses a server's bridge, and decides whether xendeck can create it. */
#include "core/hosts/uplink.h"

#include <string.h>

#include "core/hosts/ifupdown.h"

#define XL_BRIDGE "xenbr0"

static const char *
find_bridge(const struct server *s, const char *reach)
{
	const struct setup_fact *f = NULL;

	while ((f = hostsetup_next(&s->facts, "bridge", NULL, f)) != NULL)
		if (strcmp(f->value, reach) == 0 &&
		    server_is_name(f->key, PROVISION_NIC_MAX))
			return f->key;
	return NULL;
}

static const char *
lan_bridge(const struct server *s)
{
	const char *name = find_bridge(s, "uplink");

	return name != NULL ? name : find_bridge(s, "guests");
}

static bool
is_isolated(const struct server *s, const char *bridge)
{
	return strcmp(server_fact(s, "bridge", bridge), "isolated") == 0;
}

const char *
uplink_common_bridge(const struct joining *j)
{
	const char *name = NULL;

	for (size_t i = 0; name == NULL && i < j->n; i++)
		name = find_bridge(&j->members[i].server, "uplink");
	return name;
}

const char *
uplink_choose_bridge(const struct joining *j, const struct server *s)
{
	const char *name = uplink_common_bridge(j);

	if (j->asked.bridge != NULL)
		return strcmp(j->asked.bridge, "none") != 0 ? j->asked.bridge :
							      NULL;
	if (lan_bridge(s) != NULL || j->asked.forwarding)
		return NULL;
	if (name != NULL)
		return name;
	for (size_t i = 0; i < j->n; i++)
		if (is_isolated(&j->members[i].server, XL_BRIDGE))
			return "xenlan0";
	return XL_BRIDGE;
}

/* --- The bridge of new VMs --- */

const char *
uplink_default_bridge(const struct server *s)
{
	const char *name = server_fact(s, "setting", "vif.default.bridge");

	return name[0] != '\0' ? name : XL_BRIDGE;
}

/* The survey does not list the bridges of Open vSwitch. */
bool
uplink_default_is_unused(const struct server *s)
{
	if (server_has(s, "setting", "vif.default.bridge") ||
	    server_has(s, "bridge", "ovs-system"))
		return false;
	return !server_has(s, "bridge", XL_BRIDGE) ||
	    (is_isolated(s, XL_BRIDGE) && !server_runs_xen(s));
}

const char *
uplink_new_default(const struct server *s)
{
	const char *name =
	    s->goal.bridge != NULL ? s->goal.bridge : lan_bridge(s);

	if (name == NULL || !server_has(s, "bridge", name) ||
	    strcmp(name, XL_BRIDGE) == 0)
		return NULL;
	return uplink_default_is_unused(s) ? name : NULL;
}

/* --- Firewall rules --- */

/* A pattern ends with * in nftables, and with + in iptables. */
static bool
matches(const char *pattern, const char *name)
{
	size_t n = strcspn(pattern, "*+");

	return strncmp(pattern, name, n) == 0 &&
	    (pattern[n] != '\0' || name[n] == '\0');
}

static const struct setup_fact *
next_rule(const struct server *s, const struct setup_fact *f, const char *with,
    const char *without)
{
	while ((f = hostsetup_next(&s->facts, "firewall", NULL, f)) != NULL)
		if (matches(f->key, with) && !matches(f->key, without))
			break;
	return f;
}

const struct setup_fact *
uplink_next_rule(const struct server *s, const struct setup_fact *prev)
{
	return next_rule(s, prev, server_fact(s, "uplink", "name"),
	    s->goal.bridge);
}

bool
uplink_loses_firewall(const struct server *s)
{
	return uplink_next_rule(s, NULL) != NULL &&
	    next_rule(s, NULL, s->goal.bridge,
		server_fact(s, "uplink", "name")) == NULL;
}

/* --- The new file --- */

int
uplink_interfaces(struct buf *out, struct buf *doubts, const struct server *s,
    struct err *err)
{
	const char *nic = server_fact(s, "uplink", "name");
	const char *manager = server_fact(s, "uplink", "manager");
	const char *mac = server_fact(s, "uplink", "mac");
	struct ifupdown_bridge bridge = { s->goal.bridge, nic,
		mac[0] != '\0' ? mac : nic, server_number(s, "uplink", "mtu") };

	if (!server_is_name(nic, PROVISION_NIC_MAX))
		return err_set(err, ERR_REFUSED, "there is no default route");
	if (server_has(s, "uplink", "unusual"))
		return err_set(err, ERR_REFUSED, "%s %s", nic,
		    server_fact(s, "uplink", "unusual"));
	if (strcmp(manager, "ifupdown") != 0)
		return err_set(err, ERR_REFUSED,
		    "%s is managed by %s, not by ifupdown", nic,
		    manager[0] != '\0' ? manager : "an unknown program");
	if (server_count(s, "interfaces") != 1)
		return err_set(err, ERR_REFUSED,
		    "expected the stanzas of %s in one file in /etc/network, "
		    "found %zu",
		    nic, server_count(s, "interfaces"));
	if (ifupdown_add_bridge(out, doubts, s->interfaces, &bridge, err) != 0)
		return -1;
	if (uplink_loses_firewall(s))
		return err_set(err, ERR_REFUSED,
		    "%s is named in firewall rules, which would no longer "
		    "apply",
		    nic);
	return 0;
}
