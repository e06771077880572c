/* Writes a configuration for -H, init and an unconfigured dom0. Names are
 * limited to characters that need no quoting, in the file or as arguments of
 * ssh. */
#include "core/config/starter.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "core/base/mem.h"
#include "core/config/conf_print.h"

#define DIGITS     "0123456789"
#define LETTERS    "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ"
#define NAME_CHARS LETTERS DIGITS "._-"

void
starter_free(struct starter *s)
{
	x_free(s->hosts);
}

static bool
is_word(const char *s, const char *chars, size_t size)
{
	size_t n = strspn(s, chars);

	return n > 0 && n < size && s[n] == '\0' && s[0] != '-';
}

static bool
has_name(const struct starter *s, const char *name)
{
	for (size_t i = 0; i < s->n; i++)
		if (strcmp(s->hosts[i].name, name) == 0)
			return true;
	return false;
}

/* Cuts ":PORT" off. Returns the port, 0 for none, or -1. */
static int
cut_port(char *text)
{
	char *colon = strrchr(text, ':');
	long port;

	if (colon == NULL || (colon != strchr(text, ':') && colon[-1] != ']'))
		return 0;
	*colon = '\0';
	port = is_word(colon + 1, DIGITS, sizeof "65535") ?
	    strtol(colon + 1, NULL, 10) :
	    0;
	return port > 0 && port <= 65535 ? (int)port : -1;
}

static bool
parse_host(struct starter_host *h, char *text)
{
	char *at = strchr(text, '@');

	if (at != NULL) {
		*at = '\0';
		if (!is_word(text, NAME_CHARS, sizeof h->user))
			return false;
		snprintf(h->user, sizeof h->user, "%s", text);
		text = at + 1;
	}
	h->port = cut_port(text);
	if (text[0] == '[' && text[strlen(text) - 1] == ']') {
		text[strlen(text) - 1] = '\0';
		text++;
	}
	snprintf(h->address, sizeof h->address, "%s", text);
	if (h->port > 0)
		snprintf(h->name, sizeof h->name, "%.50s:%d", text, h->port);
	else
		snprintf(h->name, sizeof h->name, "%.63s", text);
	return h->port >= 0 && is_word(text, NAME_CHARS ":", sizeof h->address);
}

static void
append(struct starter *s, const struct starter_host *h)
{
	*X_APPEND(s->hosts, s->n, s->cap) = *h;
}

static int
add_host(struct starter *s, const char *text, size_t n, struct err *err)
{
	struct starter_host h = { .port = 0 };
	char *copy = x_strndup(text, n);
	bool valid;

	if (s->n > 0)
		memcpy(h.user, s->hosts[s->n - 1].user, sizeof h.user);
	valid = parse_host(&h, copy);
	x_free(copy);
	if (!valid)
		return err_set(err, ERR_USAGE,
		    "invalid host '%.*s': expected [USER@]HOST[:PORT]",
		    n < 80 ? (int)n : 80, text);
	if (has_name(s, h.name))
		return err_set(err, ERR_USAGE, "host %s is named twice",
		    h.name);
	if (s->n == STARTER_HOSTS_MAX)
		return err_set(err, ERR_USAGE,
		    "more than %d hosts need a configuration file",
		    STARTER_HOSTS_MAX);
	append(s, &h);
	return 0;
}

int
starter_add(struct starter *s, const char *list, struct err *err)
{
	for (;;) {
		size_t n = strcspn(list, ",");

		if (add_host(s, list, n, err) != 0)
			return -1;
		if (list[n] == '\0')
			return 0;
		list += n + 1;
	}
}

void
starter_add_local(struct starter *s, const char *hostname)
{
	append(s, &(struct starter_host){ .name = "localhost" });
	starter_name(s, s->n - 1, hostname);
}

void
starter_rename(struct starter *s, size_t i, const char *name)
{
	if (is_word(name, NAME_CHARS, STARTER_NAME) && !has_name(s, name))
		snprintf(s->hosts[i].name, STARTER_NAME, "%s", name);
}

void
starter_name(struct starter *s, size_t i, const char *hostname)
{
	struct starter_host *h = &s->hosts[i];
	bool numeric = strpbrk(h->address, LETTERS) == NULL ||
	    strchr(h->address, ':') != NULL;

	if (numeric && hostname != NULL)
		starter_rename(s, i, hostname);
}

static void
put_host(struct buf *out, const struct starter_host *h, bool last)
{
	if (h->comment[0] != '\0')
		buf_printf(out, "\t\t# %s\n", h->comment);
	buf_printf(out, "\t\t{ name = \"%s\";", h->name);
	if (h->address[0] == '\0')
		buf_puts(out, " transport = \"local\";");
	else
		buf_printf(out, " address = \"%s\";", h->address);
	if (h->port > 0)
		buf_printf(out, " port = %d;", h->port);
	if (h->user[0] != '\0')
		buf_printf(out, " user = \"%s\";", h->user);
	if (h->migration_address != NULL)
		buf_printf(out, " migration_address = \"%s\";",
		    h->migration_address);
	buf_puts(out, last ? " }\n" : " },\n");
}

static const char head[] =
    "# See xendeck.conf(5). After a change, run: xendeck doctor\n\n"
    "# A cluster must list every host that can run its VMs.\n";
static const char settings[] =
    "\t# production = true;      # stricter confirmations\n"
    "\t# on_host_down = \"auto\";  # needs fencing and xendeck guard\n"
    "\thosts = (\n";

static const char ha_head[] =
    "# This file only says how to reach the hosts, which have the settings.\n";
static const char ha_settings[] = "\tha = \"hosts\";\n"
				  "\ton_host_down = \"auto\";\n"
				  "\thosts = (\n";

static const char hints[] =
    "\n# For failover, add a fence device to each host:\n"
    "#   fence = ( { agent = \"fence_ipmilan\";\n"
    "#       options = [ \"ip=192.0.2.1\", \"username=admin\" ];\n"
    "#       password_file = \"/etc/xendeck/ipmi.pw\"; } );\n\n"
    "# Priority 1 restarts first when capacity is short.\n"
    "# vms = ( { match = \"db*\"; priority = 1; } );\n\n"
    "# Scheduled backups need xendeck guard.\n"
    "# backups = ( { match = \"*\"; every = \"1d\"; } );\n";

void
starter_text(struct buf *out, const struct starter *s)
{
	buf_init(out, 1 << 20);
	buf_puts(out, s->has_ha ? ha_head : head);
	buf_puts(out, "clusters = ( {\n\tname = ");
	conf_print_string(out, s->cluster != NULL ? s->cluster : "default");
	buf_printf(out, ";\n%s", s->has_ha ? ha_settings : settings);
	for (size_t i = 0; i < s->n; i++)
		put_host(out, &s->hosts[i], i + 1 == s->n);
	buf_puts(out, "\t);\n} );\n");
	if (!s->has_ha)
		buf_puts(out, hints);
}
