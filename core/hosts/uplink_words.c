/* What a new bridge affects, and the ways on if xendeck cannot create it.
 * tests/cluster/check-uplink-advice.sh runs the commands that are printed here.
 */
#include <stdlib.h>
#include <string.h>

#include "core/base/utf8.h"
#include "core/commands/argv.h"
#include "core/hosts/ifupdown.h"
#include "core/hosts/uplink.h"

extern const char recipe_networkd_sh[], recipe_netplan_sh[], recipe_nm_sh[];

enum { LINE_SHOWN = 120, DOUBTS_MAX = 1000 };

#define STOP_CLOUD_INIT                                                        \
	"echo 'network: {config: disabled}' "                                  \
	">/etc/cloud/cloud.cfg.d/99-xendeck.cfg"

static const struct {
	const char *manager, *script;
} recipes[] = {
	{ "systemd-networkd", recipe_networkd_sh },
	{ "netplan", recipe_netplan_sh },
	{ "NetworkManager", recipe_nm_sh },
};

static const char *
fact(const struct server *s, const char *key)
{
	return server_fact(s, "uplink", key);
}

static void
put_lines(struct buf *out, const char *text)
{
	char line[LINE_SHOWN];

	while (*text != '\0') {
		size_t n = strcspn(text, "\n");

		utf8_clean(line, sizeof line, text, n);
		buf_printf(out, "    %s\n", line);
		text += n + (text[n] == '\n');
	}
}

static void
put_rules(struct buf *out, const struct server *s)
{
	const struct setup_fact *f = NULL;

	while ((f = uplink_next_rule(s, f)) != NULL)
		put_lines(out, f->value);
}

/* --- After a refusal --- */

/* The operator pastes these into a root shell. */
static bool
has_plain_facts(const struct server *s)
{
	static const char *const keys[] = { "name", "kind", "mac", "mtu",
		"profile" };

	for (size_t i = 0; i < sizeof keys / sizeof *keys; i++) {
		const char *value = fact(s, keys[i]);

		if (value[0] == '\0' ||
		    value[strspn(value,
			ARGV_LOWER ARGV_UPPER ARGV_DIGITS "_.:/@+-")] != '\0')
			return false;
	}
	return true;
}

static void
put_recipe(struct buf *out, const struct server *s, const char *script)
{
	buf_printf(out,
	    "To create the bridge, run this there as root, reboot, and add the "
	    "host again.\n"
	    "Nothing undoes it, so have the server's console ready. With DHCP, "
	    "first\n"
	    "reserve the address for %s.\n"
	    "    ( set -e\n"
	    "    bridge=%s nic=%s kind=%s mac=%s mtu=%s\n"
	    "    profile=%s\n",
	    fact(s, "mac"), s->goal.bridge, fact(s, "name"), fact(s, "kind"),
	    fact(s, "mac"), fact(s, "mtu"), fact(s, "profile"));
	put_lines(out, script);
	if (server_has(s, "generated", "cloud-init"))
		put_lines(out, STOP_CLOUD_INIT);
	put_lines(out, ")");
}

static void
advise_on_bridge(struct buf *out, const struct server *s)
{
	if (uplink_loses_firewall(s)) {
		buf_printf(out,
		    "Repeat the firewall's rules for %s with %s (in nftables "
		    "by iifname\n"
		    "and oifname), then save and load them. They include:\n",
		    fact(s, "name"), s->goal.bridge);
		put_rules(out, s);
	} else if (strcmp(fact(s, "manager"), "ifupdown") == 0) {
		buf_printf(out,
		    "Give %s plain static or dhcp stanzas in one file, and try "
		    "again.\n"
		    "For a bridge of your own, first install bridge-utils, or "
		    "the server boots\n"
		    "without a network; then see bridge-utils-interfaces(5).\n",
		    fact(s, "name"));
	}
	for (size_t i = 0; i < sizeof recipes / sizeof *recipes; i++)
		if (strcmp(fact(s, "manager"), recipes[i].manager) == 0 &&
		    has_plain_facts(s))
			put_recipe(out, s, recipes[i].script);
}

void
uplink_advise(struct buf *out, const struct server *s)
{
	if (server_has(s, "uplink", "trial"))
		return;
	if (server_has(s, "uplink", "name")) {
		if (!server_has(s, "uplink", "unusual"))
			advise_on_bridge(out, s);
		buf_puts(out,
		    "For routed or NAT guests, as on a rented server, use "
		    "--forwarding instead.\n");
	}
	buf_puts(out, "To leave the network as it is, use --bridge none.\n");
}

/* --- The preview --- */

/* RFC 1918 and RFC 4193. */
static bool
is_private(const char *address)
{
	char *rest;
	long first = strtol(address, &rest, 10);
	long second = *rest == '.' ? strtol(rest + 1, NULL, 10) : 0;

	return first == 10 || (first == 172 && second >= 16 && second <= 31) ||
	    (first == 192 && second == 168) || address[0] == 'f';
}

static void
warn_of_lines(struct buf *out, const char *name, const struct server *s)
{
	struct buf text = BUF_INIT(IFUPDOWN_MAX), doubts = BUF_INIT(DOUBTS_MAX);

	if (uplink_interfaces(&text, &doubts, s, NULL) == 0 && doubts.len > 0) {
		buf_printf(out,
		    "%s keeps these lines of ifupdown. Check that they suit "
		    "%s:\n",
		    name, s->goal.bridge);
		put_lines(out, doubts.p);
		if (doubts.overflowed)
			put_lines(out, "and more");
	}
	buf_free(&text);
	buf_free(&doubts);
}

static void
warn_of_files(struct buf *out, const char *name, const struct server *s)
{
	const struct setup_fact *f = NULL;

	while ((f = hostsetup_next(&s->facts, "uplink", "named", f)) != NULL)
		buf_printf(out, "%s names %s in %s, which may need %s too.\n",
		    name, fact(s, "name"), f->value, s->goal.bridge);
	if (server_has(s, "generated", "cloud-init")) {
		buf_printf(out,
		    "%s loses the bridge when cloud-init rewrites %s. First "
		    "run there:\n",
		    name, server_fact(s, "generated", "cloud-init"));
		put_lines(out, STOP_CLOUD_INIT);
	}
	if (server_has(s, "generated", "other"))
		buf_printf(out,
		    "%s loses the bridge if %s is generated again. Change its "
		    "source too.\n",
		    name, server_fact(s, "generated", "other"));
}

static void
warn_of_bridge(struct buf *out, const char *name, const struct server *s)
{
	buf_printf(out,
	    "%s undoes the bridge unless xendeck logs in again within %d "
	    "minutes.\n",
	    name, PROVISION_TRIAL_S / 60);
	if (uplink_default_is_unused(s) &&
	    strcmp(s->goal.bridge, uplink_default_bridge(s)) != 0)
		buf_printf(out, "%s makes %s the bridge of new VMs.\n", name,
		    s->goal.bridge);
	if (!s->goal.forwarding && !is_private(fact(s, "address")))
		buf_printf(out,
		    "%s has a public address. If its provider forbids other "
		    "MAC addresses, use --forwarding.\n",
		    name);
	if (uplink_next_rule(s, NULL) != NULL) {
		buf_printf(out,
		    "%s has firewall rules for %s. Check that %s has the "
		    "same:\n",
		    name, fact(s, "name"), s->goal.bridge);
		put_rules(out, s);
	}
	warn_of_lines(out, name, s);
	warn_of_files(out, name, s);
}

void
uplink_warn_of_part(struct buf *out, const char *name, const struct server *s,
    enum provision_part part)
{
	if (part == PROVISION_BRIDGE && s->goal.bridge != NULL)
		warn_of_bridge(out, name, s);
}

void
uplink_warn_of_server(struct buf *out, const char *name, const struct server *s,
    const struct joining *j)
{
	const char *common = uplink_common_bridge(j);
	const char *used = uplink_default_is_unused(s) ?
	    s->goal.bridge :
	    uplink_default_bridge(s);

	if (s->goal.bridge == NULL && common != NULL &&
	    !server_has(s, "bridge", common))
		buf_printf(out,
		    "%s lacks the bridge %s, whose VMs cannot move to it.\n",
		    name, common);
	if (used != NULL &&
	    strcmp(server_fact(s, "bridge", used), "isolated") == 0)
		buf_printf(out,
		    "%s puts new VMs on %s, which does not reach the LAN. Give "
		    "it a NIC, or set vif.default.bridge in "
		    "/etc/xen/xl.conf.\n",
		    name, used);
	if (s->goal.forwarding && server_has(s, "forwarding", "policy"))
		buf_printf(out,
		    "%s has a firewall that drops forwarded packets. Routed "
		    "and NAT guests need rules there that accept packets from "
		    "and to vif*.\n",
		    name);
}
