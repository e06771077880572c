/* Divides an interface's stanzas between it and a new bridge. What concerns the
 * link stays with the port; addresses, routes and aliases move. Other stanzas,
 * such as a bond's members or further VLANs, stay as they are. */
#include "core/hosts/ifupdown.h"

#include <ctype.h>
#include <inttypes.h>
#include <stdbool.h>
#include <string.h>

#include "core/base/mem.h"

enum {
	WORDS = 64,
	LABEL_MAX = 15,
	ETHERNET_MTU = 1500,
	PORT_WAIT_S = 60,
	/* For its carrier. Without one, ifup fails on an IPv6 address. */
	LINK_WAIT_S = 30,
};

#define BLANKS " \t\r"

/* In these lists, a final * stands for any rest. */
static const char *const stanzas[] = { "iface", "mapping", "auto", "allow-*",
	"rename", "source", "source-directory", "no-auto-down", "no-scripts",
	NULL };
static const char *const starts[] = { "auto", "allow-auto", "allow-hotplug",
	NULL };
static const char *const families[] = { "inet", "inet6", NULL };
static const char *const methods[] = { "static", "dhcp", "auto", "manual",
	NULL };

static const char *const address_options[] = { "address", "netmask", "network",
	"broadcast", "gateway", "pointopoint", "metric", "scope", "hostname",
	"lease*", "vendor", "client", "accept_ra", "autoconf", "privext",
	"dhcp", "request_prefix", "preferred-lifetime", "dad-*", "ll-*", "dns*",
	"ip-*", "description", "mtu", NULL };
/* Those of ifenslave, vlan and ethtool. */
static const char *const link_options[] = { "bond*", "slaves", "vlan*",
	"hwaddress", "hw-mac-address", "ethernet*", "link*", "offload*",
	"hardware*", "driver*", NULL };
static const char *const refused_options[] = { "bridge*", "ovs*", "wpa*",
	"wireless*", NULL };
/* By these, another stanza builds on the port. */
static const char *const references[] = { "bond-master", "bond_master",
	"vlan-raw-device", "vlan_raw_device", NULL };

static const char *const hooks[] = { "up", "post-up", "down", "pre-down",
	NULL };
/* The bridge does not exist while these run. */
static const char *const outer_hooks[] = { "pre-up", "post-down", NULL };
static const char *const link_commands[] = { "ethtool", "mii-tool", "ifenslave",
	"vconfig", "tc", "ip link", "ip l", "/sys/class/net", NULL };
static const char *const address_commands[] = { "route", "ro", "ip r",
	"address", "addr", "ip a", "rule", "neigh", "neighbour", "arp",
	"ifconfig", "sysctl", "/proc/sys/net", NULL };
static const char *const firewall_commands[] = { "iptables", "ip6tables", "nft",
	NULL };

struct rewrite {
	const struct ifupdown_bridge *bridge;
	/* The new file: the port's stanza grows between the other two. */
	struct buf head, port, tail;
	struct buf *doubts;
	enum { IN_OTHER, IN_PORT, IN_ALIAS } stanza;
	bool found, started;
};

struct line {
	const char *text;
	const char *words[WORDS];
	size_t n;
};

/* --- Words --- */

static bool
is_among(const char *word, const char *const *list)
{
	for (; *list != NULL; list++) {
		size_t n = strcspn(*list, "*");

		if (strncmp(word, *list, n) == 0 &&
		    ((*list)[n] == '*' || word[n] == '\0'))
			return true;
	}
	return false;
}

/* The next mention from s on, or NULL. eth1:0 mentions eth1; eth10 and the VLAN
 * eth1.5 do not. */
static const char *
find_name(const char *line, const char *s, const char *name)
{
	for (; (s = strstr(s, name)) != NULL; s++) {
		const char *end = s + strlen(name);

		if ((s == line || !isalnum((unsigned char)s[-1])) &&
		    !isalnum((unsigned char)end[0]) &&
		    (end[0] != '.' || !isdigit((unsigned char)end[1])))
			return s;
	}
	return NULL;
}

static bool
mentions(const char *line, const char *name)
{
	return find_name(line, line, name) != NULL;
}

static bool
mentions_any(const char *line, const char *const *names)
{
	while (*names != NULL && !mentions(line, *names))
		names++;
	return *names != NULL;
}

/* ":0" for an alias of the port, if the bridge can have it; else NULL. */
static const char *
alias_of(const struct rewrite *r, const char *word)
{
	size_t n = strlen(r->bridge->port);

	if (strncmp(word, r->bridge->port, n) != 0 || word[n] != ':' ||
	    strlen(r->bridge->name) + strlen(word + n) > LABEL_MAX)
		return NULL;
	return word + n;
}

/* --- Options and hooks --- */

static struct buf *
here(struct rewrite *r)
{
	return r->found ? &r->tail : &r->head;
}

static void
keep(struct rewrite *r, const struct line *l)
{
	buf_printf(here(r), "%s\n", l->text);
}

static void
put_indented(struct buf *out, const char *indent, const struct line *l)
{
	buf_printf(out, "%s%s\n", indent, l->text + strspn(l->text, BLANKS));
}

static void
doubt(const struct rewrite *r, const struct line *l)
{
	if (r->doubts != NULL)
		put_indented(r->doubts, "", l);
}

/* Each family's stanza may repeat it, and ifupdown would join the values. */
static void
add_port_option(struct rewrite *r, const struct line *l)
{
	char *start = x_asprintf("\n\t%s ", l->words[0]);

	if (strstr(r->port.p, start) == NULL) {
		buf_printf(&r->port, "\t%s", l->words[0]);
		for (size_t i = 1; i < l->n; i++)
			buf_printf(&r->port, " %s", l->words[i]);
		buf_puts(&r->port, "\n");
	}
	x_free(start);
}

/* Whether the name at s is an argument or part of a sysctl, and not of a path.
 */
static bool
means_interface(const char *line, const char *s)
{
	size_t n = strlen("conf.");

	return (s > line && strchr(BLANKS "\"'", s[-1]) != NULL) ||
	    ((size_t)(s - line) >= n && strncmp(s - n, "conf", n - 1) == 0);
}

static void
move_hook(struct rewrite *r, const struct line *l)
{
	const char *port = r->bridge->port, *rest = l->text, *s;
	bool all_renamed = true;

	while ((s = find_name(l->text, rest, port)) != NULL) {
		bool renamed = means_interface(l->text, s);

		buf_printf(here(r), "%.*s%s", (int)(s - rest), rest,
		    renamed ? r->bridge->name : port);
		all_renamed &= renamed;
		rest = s + strlen(port);
	}
	buf_printf(here(r), "%s\n", rest);
	if (!all_renamed)
		doubt(r, l);
}

/* A command about addresses moves to the bridge, and one about the link stays
 * with the port. The preview shows any other, and any about both. */
static void
rewrite_hook(struct rewrite *r, const struct line *l)
{
	bool named =
	    mentions(l->text, r->bridge->port) || mentions(l->text, "IFACE");
	bool outer =
	    r->stanza != IN_ALIAS && is_among(l->words[0], outer_hooks);
	bool link =
	    r->stanza != IN_ALIAS && mentions_any(l->text, link_commands);
	bool address = mentions_any(l->text, address_commands);

	if (!link &&
	    (mentions_any(l->text, firewall_commands) || (address && !outer))) {
		move_hook(r, l);
		return;
	}
	if ((outer && (named || link || mentions(l->text, "modprobe"))) ||
	    (named && link && !address))
		put_indented(&r->port, "\t", l);
	else
		keep(r, l);
	if (!link || address)
		doubt(r, l);
}

static bool
is_hook(const struct line *l)
{
	return is_among(l->words[0], hooks) ||
	    is_among(l->words[0], outer_hooks);
}

static bool
rewrite_option(struct rewrite *r, const struct line *l)
{
	const char *name = l->words[0];

	if (is_hook(l)) {
		rewrite_hook(r, l);
	} else if (r->stanza != IN_ALIAS && is_among(name, link_options)) {
		add_port_option(r, l);
	} else {
		keep(r, l);
		if (!is_among(name, address_options))
			doubt(r, l);
	}
	return !is_among(name, refused_options);
}

/* --- Stanzas --- */

static void
start_bridge(struct rewrite *r)
{
	if (!r->started)
		buf_printf(here(r), "auto %s\n", r->bridge->name);
	r->started = true;
}

/* ifup -a follows these lines. Only ifup creates a bond, so the port comes
 * first, and the bridge before whatever may need its addresses. */
static bool
rewrite_start(struct rewrite *r, const struct line *l)
{
	for (size_t i = 1; i < l->n; i++) {
		const char *word = l->words[i], *alias = alias_of(r, word);

		if (alias != NULL) {
			start_bridge(r);
			buf_printf(here(r), "%s %s%s\n", l->words[0],
			    r->bridge->name, alias);
			continue;
		}
		buf_printf(here(r), "%s %s\n", l->words[0], word);
		if (strcmp(word, r->bridge->port) == 0) {
			start_bridge(r);
		} else if (mentions(word, r->bridge->port)) {
			return false;
		}
	}
	return strchr(l->text, '#') == NULL;
}

/* Without bridge_hw, systemd gives the bridge a MAC address of its own. */
static bool
rewrite_iface(struct rewrite *r, const struct line *l)
{
	const struct ifupdown_bridge *b = r->bridge;
	const char *alias;

	if (l->n != 4 || !is_among(l->words[2], families) ||
	    !is_among(l->words[3], methods))
		return false;
	if ((alias = alias_of(r, l->words[1])) != NULL) {
		r->stanza = IN_ALIAS;
		buf_printf(here(r), "iface %s%s %s %s\n", b->name, alias,
		    l->words[2], l->words[3]);
		return true;
	}
	r->stanza = IN_PORT;
	if (!r->started)
		buf_printf(&r->head, "auto %s\n", b->port);
	start_bridge(r);
	buf_printf(&r->tail, "iface %s %s %s\n", b->name, l->words[2],
	    l->words[3]);
	if (!r->found)
		buf_printf(&r->tail,
		    "\tbridge_ports %s\n"
		    "\tbridge_hw %s\n"
		    "\tbridge_waitport %d\n"
		    "\tbridge_maxwait %d\n"
		    "\tbridge_stp off\n"
		    "\tbridge_fd 0\n",
		    b->port, b->mac, PORT_WAIT_S, LINK_WAIT_S);
	r->found = true;
	return strcmp(l->words[1], b->port) == 0;
}

/* False: the line is refused. */
static bool
rewrite_line(struct rewrite *r, const struct line *l)
{
	const char *first = l->words[0];

	if (l->n == 0 || first[0] == '#') {
		keep(r, l);
		return true;
	}
	if (l->n == WORDS || strchr(l->words[l->n - 1], '\\') != NULL ||
	    (!is_hook(l) && mentions(l->text, r->bridge->name)))
		return false;
	if (is_among(first, stanzas))
		r->stanza = IN_OTHER;
	if (r->stanza != IN_OTHER)
		return rewrite_option(r, l);
	/* allow-bond0 lists a bond's members. */
	if (!mentions(strstr(l->text, first) + strlen(first),
		r->bridge->port) ||
	    is_among(first, references)) {
		keep(r, l);
		return true;
	}
	if (is_hook(l)) {
		keep(r, l);
		doubt(r, l);
		return true;
	}
	if (is_among(first, starts))
		return rewrite_start(r, l);
	return strcmp(first, "iface") == 0 && rewrite_iface(r, l);
}

static int
take_line(struct rewrite *r, const char *text, struct err *err)
{
	char *words = x_strdup(text), *rest = words;
	struct line l = { .text = text };
	bool plain;

	while (l.n < WORDS &&
	    (l.words[l.n] = strtok_r(rest, BLANKS, &rest)) != NULL)
		l.n++;
	plain = rewrite_line(r, &l);
	if (!plain)
		err_set(err, ERR_REFUSED,
		    "xendeck does not rewrite the line \"%.60s\"",
		    text + strspn(text, " \t"));
	x_free(words);
	return plain ? 0 : -1;
}

/* The port is up before it joins. An IPv6 address or route that it got
 * meanwhile would lead nowhere. It joins by itself if it comes after the
 * bridge, as a late NIC or a restarted bond does. */
static int
finish(struct buf *out, struct rewrite *r, struct err *err)
{
	if (!r->found)
		return err_set(err, ERR_REFUSED, "there is no stanza for %s",
		    r->bridge->port);
	buf_puts(&r->port,
	    "\tup echo 1 >/proc/sys/net/ipv6/conf/$IFACE/disable_ipv6 || "
	    "true\n");
	buf_printf(&r->port,
	    "\tup ip link set $IFACE master %s 2>/dev/null || true\n",
	    r->bridge->name);
	if (buf_printf(out, "%s%s\n%s", r->head.p, r->port.p, r->tail.p) != 0)
		return err_set(err, ERR_REFUSED, "the file is too large");
	return 0;
}

int
ifupdown_add_bridge(struct buf *out, struct buf *doubts, const char *text,
    const struct ifupdown_bridge *bridge, struct err *err)
{
	struct rewrite r = { .bridge = bridge, .doubts = doubts };
	int rc = 0;

	if (strlen(text) > IFUPDOWN_MAX)
		return err_set(err, ERR_REFUSED, "the file is too large");
	r.head = r.port = r.tail = BUF_INIT(BUF_UNLIMITED);
	buf_printf(&r.port, "iface %s inet manual\n", bridge->port);
	/* Whatever has set it, such as a hook or DHCP, will set the bridge's.
	 */
	if (bridge->mtu > 0 && bridge->mtu != ETHERNET_MTU)
		buf_printf(&r.port, "\tmtu %" PRId64 "\n", bridge->mtu);
	while (rc == 0 && *text != '\0') {
		size_t n = strcspn(text, "\n");
		char *line = x_strndup(text, n);

		rc = take_line(&r, line, err);
		x_free(line);
		text += n + (text[n] == '\n');
	}
	if (rc == 0)
		rc = finish(out, &r, err);
	buf_free(&r.head);
	buf_free(&r.port);
	buf_free(&r.tail);
	return rc;
}
