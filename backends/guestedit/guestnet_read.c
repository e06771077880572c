/* Finds the NICs, gateways and name servers in a guest's network settings. The
 * files are untrusted: names and MACs are checked by guestnet_note, and
 * addresses by netspec_inherit. */
#include <fnmatch.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "backends/guestedit/guestnet_priv.h"
#include "backends/guestedit/yamlwalk.h"

enum { WORD = 64 };

#define SEPARATORS " \t\r,;\"'"

/* The state within one file. */
struct reader {
	struct guestnet_old *old;
	char section[WORD];
	/* The NIC that is being described. */
	char name[GUESTNET_LINE], mac[WORD];
	char id[WORD], set_name[WORD]; /* netplan's */
	bool is_nic, off;
	bool ethernet; /* by an ifcfg file's TYPE */
	long long priority, used_s;
	/* The route that is being described. */
	char to[WORD], via[WORD];
};

static bool
is(const char *a, const char *b)
{
	return strcmp(a, b) == 0;
}

static bool
matches(const char *pattern, const char *text)
{
	return fnmatch(pattern, text, 0) == 0;
}

/* Takes the next word off the text; false at its end or at a comment. */
static bool
next_word(char word[WORD], const char **text)
{
	size_t n;

	*text += strspn(*text, SEPARATORS);
	n = **text == '#' ? 0 : strcspn(*text, SEPARATORS);
	snprintf(word, WORD, "%.*s", (int)n, *text);
	*text += n;
	return n > 0;
}

static void
first_word(char word[WORD], const char *text)
{
	next_word(word, &text);
}

/* Adds the words that fit, without a zone as in "fe80::1%eth0". A resolver on
 * the loopback address is a cache that the guest sets up by itself. */
static void
add_words(char list[GUESTNET_LINE], const char *text)
{
	char word[WORD];

	while (next_word(word, &text)) {
		size_t used = strlen(list);

		word[strcspn(word, "%#")] = '\0';
		if (used + WORD + 1 < GUESTNET_LINE && !is(word, "::1") &&
		    !matches("127.*", word))
			snprintf(list + used, GUESTNET_LINE - used, "%s,",
			    word);
	}
}

static void
note_names(struct reader *r, const char *names, bool ifupdown)
{
	char word[WORD];

	while (next_word(word, &names)) {
		struct guestnet_nic *nic =
		    guestnet_note(r->old, word, "", true);

		if (nic != NULL)
			nic->ifupdown |= ifupdown;
	}
}

static bool
is_default(const char *destination)
{
	return is(destination, "default") || matches("*/0", destination);
}

static void
end_route(struct reader *r)
{
	if (is_default(r->to))
		add_words(r->old->gateways, r->via);
	r->to[0] = r->via[0] = '\0';
}

static void
end_nic(struct reader *r, bool configured)
{
	char name[WORD];

	first_word(name, r->name);
	if (r->is_nic && !r->off) {
		guestnet_note(r->old, name, r->mac, configured);
		if (configured)
			note_names(r, r->name, false);
	}
	r->name[0] = r->mac[0] = r->id[0] = r->set_name[0] = '\0';
	r->is_nic = false;
}

/* Without a match, a definition's id is the NIC's name. */
static void
end_netplan_nic(struct reader *r)
{
	if (r->mac[0] != '\0' && r->set_name[0] != '\0')
		snprintf(r->name, sizeof r->name, "%s", r->set_name);
	else if (r->name[0] == '\0' && r->mac[0] == '\0')
		snprintf(r->name, sizeof r->name, "%s", r->id);
	end_nic(r, true);
}

static void
read_netplan_setting(struct reader *r, const char *key, const char *subkey,
    const char *value)
{
	if (matches("gateway[46]", key))
		add_words(r->old->gateways, value);
	else if (is(key, "addresses"))
		add_words(r->old->addresses, value);
	else if (is(key, "nameservers") && is(subkey, "addresses"))
		add_words(r->old->dns, value);
	else if (is(key, "routes") && is(subkey, "to"))
		first_word(r->to, value);
	else if (is(key, "routes") && is(subkey, "via"))
		first_word(r->via, value);
	else if (is(key, "set-name"))
		first_word(r->set_name, value);
	else if (is(key, "match") && is(subkey, "name"))
		first_word(r->name, value);
	else if (is(key, "match") && is(subkey, "macaddress"))
		first_word(r->mac, value);
	else if (is(key, "match") && is(subkey, "driver"))
		r->old->by_hardware = true;
}

/* The keys are: network, the kind of device, its id, a setting, a part of it.
 */
static int
visit_netplan(void *arg, const struct yamlwalk_node *at)
{
	const bool is_value = at->kind == YAMLWALK_SCALAR && !at->is_key;
	struct reader *r = arg;

	if (!is_value && at->nkeys <= 4)
		end_route(r);
	if (at->is_key && at->nkeys <= 3) {
		end_netplan_nic(r);
		r->is_nic = at->nkeys == 3 && is(at->keys[1], "ethernets");
		if (r->is_nic)
			first_word(r->id, at->keys[2]);
	}
	if (!is_value || at->nkeys < 2 || *at->value == '\0')
		return 0;
	if (is(at->keys[at->nkeys - 1], "renderer"))
		r->old->via_network_manager = is(at->value, "NetworkManager");
	else if (at->nkeys >= 4)
		read_netplan_setting(r, at->keys[3],
		    at->nkeys > 4 ? at->keys[4] : "", at->value);
	return 0;
}

static void
read_ifupdown(struct reader *r, const char *key, const char *value)
{
	char name[WORD];

	if (is(key, "auto") || matches("allow-*", key) ||
	    matches("bridge[-_]ports", key) || matches("*slaves", key) ||
	    matches("vlan[-_]raw[-_]device", key))
		note_names(r, value, true);
	else if (is(key, "iface") && next_word(name, &value) &&
	    strstr(value, "manual") == NULL)
		note_names(r, name, true);
	else if (is(key, "address"))
		add_words(r->old->addresses, value);
	else if (is(key, "gateway"))
		add_words(r->old->gateways, value);
	else if (matches("dns[-_]nameserver*", key))
		add_words(r->old->dns, value);
}

static void
read_networkd(struct reader *r, const char *key, const char *value)
{
	if (is(r->section, "Match")) {
		r->is_nic = true;
		if (is(key, "Name"))
			snprintf(r->name, sizeof r->name, "%s", value);
		else if (matches("*MACAddress", key))
			first_word(r->mac, value);
		else if (is(key, "Driver") || is(key, "Path"))
			r->old->by_hardware = true;
	} else if (is(key, "Address")) {
		add_words(r->old->addresses, value);
	} else if (is(key, "DNS") && is(r->section, "Network")) {
		add_words(r->old->dns, value);
	} else if (is(key, "Gateway") && is(r->section, "Network")) {
		add_words(r->old->gateways, value);
	} else if (is(key, "Gateway")) {
		first_word(r->via, value);
		if (r->to[0] == '\0')
			first_word(r->to, "default");
	} else if (is(key, "Destination")) {
		first_word(r->to, value);
	}
}

static void
read_link(struct reader *r, const char *key, const char *value)
{
	if (is(r->section, "Match") && matches("*MACAddress", key))
		first_word(r->mac, value);
	if (is(r->section, "Link") && is(key, "Name")) {
		first_word(r->name, value);
		r->is_nic = true;
	}
}

static void
read_keyfile(struct reader *r, const char *key, const char *value)
{
	bool connection = is(r->section, "connection");
	bool ip = matches("ipv[46]", r->section);
	const char *comma = strchr(value, ',');
	char address[WORD];

	if (ip && matches("address*", key)) {
		first_word(address, value);
		add_words(r->old->addresses, address);
	}
	if (connection && is(key, "type"))
		r->is_nic = strstr(value, "ethernet") != NULL;
	else if (connection && is(key, "interface-name"))
		first_word(r->name, value);
	else if (connection && is(key, "autoconnect"))
		r->off = strstr(value, "false") != NULL;
	else if (connection && is(key, "autoconnect-priority"))
		r->priority = strtoll(value, NULL, 10);
	else if (connection && is(key, "timestamp"))
		r->used_s = strtoll(value, NULL, 10);
	else if (matches("*ethernet", r->section) && is(key, "mac-address"))
		first_word(r->mac, value);
	else if (ip && is(key, "gateway"))
		add_words(r->old->gateways, value);
	else if (ip && matches("address*", key) && comma != NULL)
		add_words(r->old->gateways, comma);
	else if (ip && is(key, "dns"))
		add_words(r->old->dns, value);
}

/* Red Hat's and SUSE's shell variables, and their lists of routes. */
static void
read_sysconfig(struct reader *r, const char *key, const char *value)
{
	char word[WORD];
	const char *rest = value;

	next_word(word, &rest);
	if (is(key, "DEVICE"))
		first_word(r->name, value);
	else if (is(key, "TYPE"))
		r->ethernet = strcasecmp(word, "ethernet") == 0;
	else if (is(key, "HWADDR"))
		first_word(r->mac, value);
	else if (is(key, "AUTOCONNECT_PRIORITY"))
		r->priority = strtoll(word, NULL, 10);
	else if (matches("IPADDR*", key) || is(key, "IPV6ADDR"))
		add_words(r->old->addresses, value);
	else if (is(key, "ONBOOT") || is(key, "STARTMODE"))
		r->off = strcasecmp(word, "no") == 0 || is(word, "off");
	else if (matches("BONDING_SLAVE*", key) || is(key, "BRIDGE_PORTS") ||
	    is(key, "ETHERDEVICE"))
		note_names(r, value, false);
	else if (is(key, "GATEWAY") || is(key, "IPV6_DEFAULTGW") ||
	    (is(key, "GATEWAY0") && r->is_nic))
		add_words(r->old->gateways, value);
	else if (matches("DNS[0-9]", key) ||
	    is(key, "NETCONFIG_DNS_STATIC_SERVERS"))
		add_words(r->old->dns, value);
	else if (is_default(key) && is(word, "via") && next_word(word, &rest))
		add_words(r->old->gateways, word);
	else if (is_default(key))
		add_words(r->old->gateways, word);
}

static void
read_udev(struct reader *r, const char *key, const char *value)
{
	static const char mac[] = "{address}==";
	const char *at = strstr(value, mac);

	if (matches("*{address}", key))
		first_word(r->mac, value);
	else if (at != NULL)
		first_word(r->mac, at + strlen(mac));
	if ((at = strstr(value, "NAME=\"")) != NULL ||
	    (at = strstr(value, "NAME:=\"")) != NULL) {
		first_word(r->name, at + strcspn(at, "\""));
		r->is_nic = true;
	}
	end_nic(r, false);
}

static void
read_resolver(struct reader *r, const char *key, const char *value)
{
	if (is(key, "nameserver"))
		add_words(r->old->dns, value);
}

/* A line is a comment, "[SECTION]", or a key and then "=" or a space. */
static void
read_line(struct reader *r, enum guestnet_format format, char *line)
{
	static void (*const readers[GUESTNET_FORMATS])(struct reader *,
	    const char *, const char *) = {
		[GUESTNET_KEYFILE] = read_keyfile,
		[GUESTNET_IFCFG] = read_sysconfig,
		[GUESTNET_WICKED] = read_sysconfig,
		[GUESTNET_NETWORKD] = read_networkd,
		[GUESTNET_IFUPDOWN] = read_ifupdown,
		[GUESTNET_UDEV] = read_udev,
		[GUESTNET_LINK] = read_link,
		[GUESTNET_RESOLVER] = read_resolver,
	};
	char *key = line + strspn(line, " \t");
	char *end = key + strcspn(key, "= \t]");
	const char *value = end + strspn(end, "= \t");

	*end = '\0';
	if (*key == '[') {
		end_route(r);
		first_word(r->section, key + 1);
	} else if (*key != '#' && *key != ';') {
		readers[format](r, key, value);
	}
}

/* For an ifcfg file without DEVICE. NetworkManager names it after the profile,
 * which is then for the NIC of HWADDR, or for any. */
static void
name_by_file(struct reader *r, enum guestnet_format format, const char *name)
{
	if (format != GUESTNET_IFCFG || guestnet_is_nic_name(r->old, name) ||
	    (r->mac[0] == '\0' && !r->ethernet))
		first_word(r->name, name);
}

static void
read_lines(struct reader *r, enum guestnet_format format, const char *name,
    const char *text)
{
	char line[GUESTNET_LINE];
	bool ifcfg = format != GUESTNET_IFUPDOWN && matches("ifcfg-*", name);

	r->is_nic |= ifcfg;
	while (*text != '\0') {
		size_t n = strcspn(text, "\n");

		snprintf(line, sizeof line, "%.*s", (int)n, text);
		read_line(r, format, line);
		text += n + (text[n] == '\n');
	}
	if (ifcfg && r->name[0] == '\0')
		name_by_file(r, format, name + strlen("ifcfg-"));
	end_route(r);
}

void
guestnet_read(struct guestnet_old *old, enum guestnet_format format,
    const char *name, const char *text)
{
	struct reader r = { .old = old };
	size_t gateways = strlen(old->gateways), dns = strlen(old->dns);

	if (format == GUESTNET_NETPLAN) {
		size_t line;

		/* A guest's broken file yields the facts before its error. */
		yamlwalk(text, visit_netplan, &r, &line, NULL);
		end_route(&r);
		end_netplan_nic(&r);
		return;
	}
	read_lines(&r, format, name, text);
	if (r.off)
		old->gateways[gateways] = old->dns[dns] = '\0';
	end_nic(&r, format < GUESTNET_SYSTEMS);
}

struct guestnet_profile
guestnet_read_profile(enum guestnet_format format, const char *name,
    const char *text)
{
	struct guestnet_old unused = { .nnics = 0 };
	struct guestnet_profile p = { .connects = false };
	struct reader r = { .old = &unused };

	if (format != GUESTNET_KEYFILE && format != GUESTNET_IFCFG)
		return p;
	read_lines(&r, format, name, text);
	snprintf(p.name, sizeof p.name, "%.*s", GUESTNET_NAME - 1, r.name);
	netspec_read_mac(p.mac, r.mac);
	p.connects = r.is_nic && !r.off;
	p.priority = r.priority;
	p.used_s = r.used_s;
	return p;
}

bool
guestnet_outranks(const struct guestnet_profile *a,
    const struct guestnet_profile *b)
{
	bool same_nic = (a->name[0] != '\0' && is(a->name, b->name)) ||
	    (a->mac[0] != '\0' && is(a->mac, b->mac));

	if (!same_nic || !a->connects)
		return false;
	return a->priority != b->priority ? a->priority > b->priority :
					    a->used_s > b->used_s;
}
