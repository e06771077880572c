/* Moves a NIC's stanzas to a bridge. Every other line stays as it is. Whatever
 * else names the NIC, such as a VLAN or a hook, is left to the operator. */
#include "core/hosts/ifupdown.h"

#include <ctype.h>
#include <stdbool.h>
#include <string.h>

#include "core/base/mem.h"

enum { WORDS = 32 };

static const char *const stanzas[] = { "iface", "mapping", "auto", "rename",
	"source", "source-directory", "no-auto-down", "no-scripts", NULL };
static const char *const families[] = { "inet", "inet6", NULL };
static const char *const methods[] = { "static", "dhcp", "auto", NULL };
static const char *const options[] = { "address", "netmask", "network",
	"broadcast", "gateway", "pointopoint", "metric", "hostname",
	"accept_ra", "autoconf", "privext", "dns-nameserver", "dns-nameservers",
	"dns-search", "dns-domain", NULL };

struct rewrite {
	struct buf *out;
	const char *nic, *bridge;
	bool in_stanza; /* of the NIC */
	bool found;
};

struct line {
	const char *text;
	const char *words[WORDS];
	size_t n;
};

static bool
is_among(const char *word, const char *const *list)
{
	while (*list != NULL && strcmp(*list, word) != 0)
		list++;
	return *list != NULL;
}

/* eth1.5 mentions eth1, and eth10 does not. */
static bool
mentions(const char *line, const char *name)
{
	for (const char *s = line; (s = strstr(s, name)) != NULL; s++)
		if ((s == line || !isalnum((unsigned char)s[-1])) &&
		    !isalnum((unsigned char)s[strlen(name)]))
			return true;
	return false;
}

static void
keep(struct rewrite *r, const struct line *l)
{
	buf_printf(r->out, "%s\n", l->text);
}

/* The bridge brings its port up. */
static bool
rewrite_start(struct rewrite *r, const struct line *l)
{
	for (size_t i = 1; i < l->n; i++) {
		if (strcmp(l->words[i], r->nic) == 0)
			continue;
		if (mentions(l->words[i], r->nic))
			return false;
		buf_printf(r->out, "%s %s\n", l->words[0], l->words[i]);
	}
	return l->n < WORDS;
}

/* Without bridge_hw, systemd gives the bridge a MAC address of its own. */
static bool
rewrite_iface(struct rewrite *r, const struct line *l)
{
	if (l->n != 4 || strcmp(l->words[1], r->nic) != 0 ||
	    !is_among(l->words[2], families) || !is_among(l->words[3], methods))
		return false;
	if (!r->found)
		buf_printf(r->out, "iface %s inet manual\n\nauto %s\n", r->nic,
		    r->bridge);
	buf_printf(r->out, "iface %s %s %s\n", r->bridge, l->words[2],
	    l->words[3]);
	if (!r->found)
		buf_printf(r->out,
		    "\tbridge_ports %s\n\tbridge_hw %s\n"
		    "\tbridge_stp off\n\tbridge_fd 0\n",
		    r->nic, r->nic);
	r->found = r->in_stanza = true;
	return true;
}

/* False: it is not plain. */
static bool
rewrite_line(struct rewrite *r, const struct line *l)
{
	const char *first = l->words[0];

	if (l->n == 0 || first[0] == '#') {
		keep(r, l);
		return true;
	}
	if (strchr(l->words[l->n - 1], '\\') != NULL ||
	    mentions(l->text, r->bridge))
		return false;
	if (is_among(first, stanzas) ||
	    strncmp(first, "allow-", strlen("allow-")) == 0)
		r->in_stanza = false;
	if (!mentions(l->text, r->nic)) {
		keep(r, l);
		return !r->in_stanza || is_among(first, options);
	}
	if (strcmp(first, "auto") == 0 || strcmp(first, "allow-hotplug") == 0)
		return strchr(l->text, '#') == NULL && rewrite_start(r, l);
	return strcmp(first, "iface") == 0 && rewrite_iface(r, l);
}

static int
take_line(struct rewrite *r, const char *text, struct err *err)
{
	char *words = x_strdup(text), *rest = words;
	struct line l = { .text = text };
	bool plain;

	while (l.n < WORDS &&
	    (l.words[l.n] = strtok_r(rest, " \t\r", &rest)) != NULL)
		l.n++;
	plain = rewrite_line(r, &l);
	if (!plain)
		err_set(err, ERR_REFUSED,
		    "xendeck does not rewrite the line \"%.60s\"",
		    text + strspn(text, " \t"));
	x_free(words);
	return plain ? 0 : -1;
}

int
ifupdown_add_bridge(struct buf *out, const char *text, const char *nic,
    const char *bridge, struct err *err)
{
	struct rewrite r = { .out = out, .nic = nic, .bridge = bridge };

	while (*text != '\0' && !out->overflowed) {
		size_t n = strcspn(text, "\n");
		char *line = x_strndup(text, n);
		int rc = take_line(&r, line, err);

		x_free(line);
		if (rc != 0)
			return -1;
		text += n + (text[n] == '\n');
	}
	if (out->overflowed)
		return err_set(err, ERR_REFUSED, "the file is too large");
	if (!r.found)
		return err_set(err, ERR_REFUSED, "there is no stanza for %s",
		    nic);
	return 0;
}
