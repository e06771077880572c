/* Which stores a backup rule has, and what applies in each. */
#include "core/config/confstore.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "core/base/globs.h"
#include "core/base/str.h"
#include "core/base/window.h"
#include "core/config/conf_schema.h"

bool
confstore_is_main(const char *store)
{
	return strcmp(store, CONFSTORE_MAIN) == 0;
}

bool
confstore_is_location(const char *text)
{
	return text[0] == '/' || strncmp(text, "ssh://", 6) == 0;
}

bool
confstore_read_url(struct confstore_url *u, const char *location)
{
	const char *s = location != NULL ? str_after(location, "ssh://") : NULL;
	size_t n;

	*u = (struct confstore_url){ .path = "" };
	if (s == NULL)
		return false;
	if ((n = strcspn(s, "@:/")) > 0 && s[n] == '@') {
		snprintf(u->user, sizeof u->user, "%.*s", (int)n, s);
		s += n + 1;
	}
	if (*s == '[') {
		n = strspn(s + 1, "0123456789abcdefABCDEF:.");
		if (n == 0 || s[n + 1] != ']')
			return false;
		snprintf(u->server, sizeof u->server, "%.*s", (int)n, s + 1);
		s += n + 2;
	} else {
		n = strcspn(s, ":/");
		if (n == 0 || s[0] == '@' || s[n - 1] == ']')
			return false;
		snprintf(u->server, sizeof u->server, "%.*s", (int)n, s);
		s += n;
	}
	if (*s == ':' && (n = strspn(s + 1, "0123456789")) > 0) {
		u->port = strtol(s + 1, NULL, 10);
		s += 1 + n;
	}
	u->path = s;
	return *s == '/' || *s == '\0';
}

/* borg fills these in, and refuses any other: see borg help placeholders. */
static bool
has_unknown_placeholder(const char *s)
{
	char name[GLOBS_WORD];

	while ((s = strpbrk(s, "{}")) != NULL) {
		const char *end = strchr(s, '}');

		if (s[0] == s[1]) {
			s += 2;
			continue;
		}
		if (end == NULL || end == s)
			return true;
		snprintf(name, sizeof name, "%.*s", (int)strcspn(s + 1, ":}"),
		    s + 1);
		if (!globs_match(
			"hostname fqdn reverse-fqdn user pid now utcnow uuid4 "
			"borgversion borgmajor borgminor borgpatch",
			name))
			return true;
		s = end + 1;
	}
	return false;
}

/* Why borg would refuse a repository below it; or NULL. The rules are those of
 * Location in borg's helpers/parseformat.py. */
static const char *
fault_of_location(const char *text)
{
	struct confstore_url u;
	bool is_url = confstore_read_url(&u, text);
	const char *path = is_url ? u.path : text;

	if (!is_url && text[0] != '/')
		return "expected ssh://USER@HOST/PATH or "
		       "ssh://USER@HOST:PORT/PATH";
	if (!is_url && str_begins(path, "//") &&
	    path[strspn(path, "/")] != '\0')
		return "mount a network share, and give its directory";
	if (strstr(path, "::") != NULL)
		return "a path must not contain \"::\"";
	if (has_unknown_placeholder(text))
		return "braces must hold one of borg's placeholders";
	return NULL;
}

static int
check_location(const char *text, struct err *err)
{
	const char *fault = fault_of_location(text);

	if (fault == NULL)
		return 0;
	return err_set(err, ERR_USAGE,
	    "borg does not accept the location %.200s: %s", text, fault);
}

int
confstore_check_new(const struct conf *before, const struct conf *after,
    struct err *err)
{
	const struct confstore_list all = confstore_all(after);

	for (size_t i = 0; i < all.n; i++) {
		const char *location = confstore_location(after, all.v[i]);

		if (location != NULL &&
		    !str_same(location, confstore_location(before, all.v[i])) &&
		    check_location(location, err) != 0)
			return -1;
	}
	return 0;
}

const struct conf_store *
confstore_find(const struct conf *c, const char *name)
{
	for (size_t i = 0; i < c->nstores; i++)
		if (strcmp(c->stores[i].name, name) == 0)
			return &c->stores[i];
	return NULL;
}

const char *
confstore_location(const struct conf *c, const char *store)
{
	const struct conf_store *s = confstore_find(c, store);

	if (confstore_is_main(store))
		return c->backup_store;
	if (s != NULL)
		return s->location;
	return confstore_is_location(store) ? store : NULL;
}

enum tristate
confstore_encrypts(const struct conf *c, const char *store)
{
	const struct conf_store *s = confstore_find(c, store);

	if (confstore_is_main(store))
		return c->backup_encrypt;
	return s != NULL ? s->encrypt : TRI_AUTO;
}

/* But for slashes at the end. */
static bool
is_same_place(const char *a, const char *b)
{
	while (*a != '\0' && *a == *b) {
		a++;
		b++;
	}
	return a[strspn(a, "/")] == '\0' && b[strspn(b, "/")] == '\0';
}

const char *
confstore_resolve(const struct conf *c, const char *text, struct err *err)
{
	enum { LOCATION_MAX = 1000 };
	const struct confstore_list all = confstore_all(c);

	for (size_t i = 0; i < all.n; i++) {
		const char *location = confstore_location(c, all.v[i]);

		if (strcmp(all.v[i], text) == 0 ||
		    (location != NULL && is_same_place(location, text)))
			return all.v[i];
	}
	if (confstore_is_location(text) && strlen(text) <= LOCATION_MAX &&
	    strpbrk(text, "\t\n") == NULL)
		return check_location(text, err) == 0 ? text : NULL;
	err_set(err, ERR_USAGE,
	    "--store: '%.64s' is neither a store, an absolute directory nor an "
	    "ssh:// URL; see xendeck settings",
	    text);
	return NULL;
}

bool
confstore_has(const struct confstore_list *l, const char *store)
{
	for (size_t i = 0; i < l->n; i++)
		if (strcmp(l->v[i], store) == 0)
			return true;
	return false;
}

static void
add(struct confstore_list *l, const char *store)
{
	if (l->n < CONFSTORE_MAX && !confstore_has(l, store))
		l->v[l->n++] = store;
}

struct confstore_list
confstore_all(const struct conf *c)
{
	struct confstore_list l = { { CONFSTORE_MAIN }, 1 };

	for (size_t i = 0; i < c->nstores; i++)
		add(&l, c->stores[i].name);
	return l;
}

struct confstore_list
confstore_of(const struct conf *c, const struct conf_backup *rule)
{
	const char *names = rule != NULL ? rule->stores : NULL;
	struct confstore_list l = { .n = 0 };
	char name[GLOBS_WORD];

	while (names != NULL && globs_word(&names, name)) {
		const struct conf_store *s = confstore_find(c, name);

		add(&l, s != NULL ? s->name : CONFSTORE_MAIN);
	}
	if (l.n == 0)
		add(&l, CONFSTORE_MAIN);
	return l;
}

int
confstore_keep_hourly(const struct conf_backup *b)
{
	enum { HOUR_MS = 3600000 };
	int64_t every_ms = b->hourly ? HOUR_MS : b->every_ms;
	int64_t step_ms = every_ms > HOUR_MS ? every_ms : HOUR_MS;

	if (b->keep_hourly >= 0)
		return b->keep_hourly;
	if (every_ms == 0 || every_ms >= WINDOW_DAY_MS)
		return 0;
	return (int)((WINDOW_DAY_MS + step_ms - 1) / step_ms);
}

const char *
confstore_retention(char out[CONFSTORE_RETENTION], const struct conf_backup *b)
{
	char hourly[32] = "";

	if (confstore_keep_hourly(b) > 0)
		snprintf(hourly, sizeof hourly, "%d hourly, ",
		    confstore_keep_hourly(b));
	snprintf(out, CONFSTORE_RETENTION,
	    "the last %d, %s%d daily, %d weekly and %d monthly", b->keep_last,
	    hourly, b->keep_daily, b->keep_weekly, b->keep_monthly);
	return out;
}

/* Returns the store's own number, or else the rule's. A rule cannot go below
 * the default: up to 0.4.0, these stores ignored it, so they may hold backups
 * that a saved rule would delete. */
static int
kept(int own, int rule, int usual)
{
	if (own >= 0)
		return own;
	return rule > usual ? rule : usual;
}

/* Whether the settings let that rule's backups to the store be hourly. */
static bool
allows_hourly(const struct conf *c, const struct conf_backup *b,
    const char *store)
{
	const struct conf_store *s = confstore_find(c, store);

	return b->every_ms >= WINDOW_DAY_MS && b->incremental && !b->stop &&
	    (s == NULL || s->every_ms == 0) &&
	    (!str_begins(confstore_location(c, store), "ssh://") ||
		confstore_host(c, store) != CONF_NO_HOST);
}

struct conf_backup
confstore_rule(const struct conf *c, const struct conf_backup *rule,
    const char *store)
{
	const struct conf_store *s = confstore_find(c, store);
	struct conf_backup usual = { .match = NULL }, b;

	if (rule == NULL || s != NULL)
		conf_section_defaults(CONF_BACKUP, &usual);
	b = rule != NULL ? *rule : usual;
	b.hourly = b.hourly && allows_hourly(c, &b, store);
	if (s == NULL)
		return b;
	if (b.every_ms > 0 && s->every_ms > 0) {
		b.every_ms = s->every_ms;
		b.at = s->at;
	}
	usual.every_ms = b.every_ms;
	usual.hourly = b.hourly;
	b.keep_last = kept(s->keep_last, b.keep_last, usual.keep_last);
	b.keep_hourly =
	    kept(s->keep_hourly, b.keep_hourly, confstore_keep_hourly(&usual));
	b.keep_daily = kept(s->keep_daily, b.keep_daily, usual.keep_daily);
	b.keep_weekly = kept(s->keep_weekly, b.keep_weekly, usual.keep_weekly);
	b.keep_monthly =
	    kept(s->keep_monthly, b.keep_monthly, usual.keep_monthly);
	return b;
}

struct conf_backup
confstore_vm_rule(const struct conf *c, uint32_t cluster, const char *vm,
    const char *store)
{
	return confstore_rule(c, conf_find_backup(c, cluster, vm), store);
}

const char *
confstore_host_location(char out[CONFSTORE_LOCATION], const struct conf *c,
    uint32_t host)
{
	const char *address = conf_migration_address(&c->hosts[host]);
	bool ipv6 = strchr(address, ':') != NULL;

	snprintf(out, CONFSTORE_LOCATION, "ssh://root@%s%s%s" CONFSTORE_FOLDER,
	    ipv6 ? "[" : "", address, ipv6 ? "]" : "");
	return out;
}

uint32_t
confstore_host(const struct conf *c, const char *store)
{
	const char *location = confstore_location(c, store);
	char own[CONFSTORE_LOCATION];

	if (location == NULL || strstr(location, CONFSTORE_FOLDER) == NULL)
		return CONF_NO_HOST;
	for (uint32_t i = 0; i < c->nhosts; i++)
		if (str_same(location, confstore_host_location(own, c, i)))
			return i;
	return CONF_NO_HOST;
}

const char *
confstore_from_here(const struct conf *c, const char *location)
{
	char own[CONFSTORE_LOCATION];

	if (conf_self(c) != CONF_NO_HOST &&
	    is_same_place(location,
		confstore_host_location(own, c, conf_self(c))))
		return CONFSTORE_FOLDER;
	return location;
}

bool
confstore_is_undefined_main(const struct conf *conf, const char *store)
{
	return confstore_is_main(store) &&
	    confstore_location(conf, store) == NULL &&
	    conf_ha_cluster(conf) != CONF_NO_CLUSTER;
}
