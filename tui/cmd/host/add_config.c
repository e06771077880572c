/* Drafts the configuration for host add: first to reach the new hosts, and
 * again with the names and addresses that they report. The order of the hosts
 * stays the same. */
#include "tui/cmd/host/add_config.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "core/base/mem.h"
#include "core/config/confedit.h"
#include "core/safety/safety.h"
#include "tui/session/adhoc.h"
#include "tui/session/hahosts.h"
#include "tui/session/settings.h"

enum { SSH_PORT = 22 };

/* --- The saved configuration --- */

static uint32_t
find_host(const struct conf *conf, const struct starter_host *named)
{
	int port = named->port != 0 ? named->port : SSH_PORT;
	uint32_t found = conf_find_host(conf, named->name);

	for (uint32_t i = 0; found == CONF_NO_HOST && i < conf->nhosts; i++) {
		const struct conf_host *h = &conf->hosts[i];

		if (strcmp(h->address != NULL ? h->address : h->name,
			named->address) == 0 &&
		    (h->port != 0 ? h->port : SSH_PORT) == port)
			found = i;
	}
	return found;
}

static int
choose_cluster(struct newhosts *h, const char *name, struct err *err)
{
	const struct conf *conf = &h->saved;

	h->cluster = name != NULL ? conf_find_cluster(conf, name) :
				    conf_only_cluster(conf);
	if (name != NULL && h->cluster == CONF_NO_CLUSTER)
		return err_set(err, ERR_USAGE, "no cluster is called '%.100s'",
		    name);
	for (size_t i = 0; i < h->named.n; i++) {
		uint32_t host = find_host(conf, &h->named.hosts[i]);

		if (host == CONF_NO_HOST)
			continue;
		if (h->cluster == CONF_NO_CLUSTER)
			h->cluster = conf->hosts[host].cluster;
		if (h->cluster != conf->hosts[host].cluster)
			return err_set(err, ERR_USAGE,
			    "%s belongs to another cluster",
			    conf->hosts[host].name);
	}
	if (h->cluster == CONF_NO_CLUSTER)
		return err_set(err, ERR_USAGE,
		    "choose a cluster with --cluster");
	if (conf->clusters[h->cluster].role == ROLE_STORAGE)
		return err_set(err, ERR_USAGE,
		    "a storage server needs no Xen; add it with: xendeck "
		    "host set");
	return safety_writable(conf, h->cluster, err);
}

static int
align(struct newhosts *h, struct err *err)
{
	bool *named = arena_array(&h->mem, h->saved.nhosts, sizeof *named);

	for (size_t i = 0; i < h->named.n; i++) {
		uint32_t host = find_host(&h->saved, &h->named.hosts[i]);

		if (host != CONF_NO_HOST)
			named[host] = true;
	}
	return hahosts_align(&h->saved, &h->theirs, &h->alignment, named, err);
}

static int
read_saved(struct newhosts *h, const char *cluster)
{
	struct err err = { 0 };
	int rc;

	h->path = h->ctx.conf_path != NULL ? x_strdup(h->ctx.conf_path) :
					     wiring_conf_path();
	h->is_first = access(h->path, F_OK) != 0 && errno == ENOENT;
	h->named.cluster = cluster;
	if (h->is_first)
		return 0;
	if ((rc = verb_conf(&h->ctx, &h->saved)) != 0)
		return rc;
	if (choose_cluster(h, cluster, &err) != 0 || align(h, &err) != 0)
		return verb_fail(&err);
	return 0;
}

/* --- The draft --- */

static const char *
agreed(const char *a, const char *b)
{
	return a != NULL && b != NULL && strcmp(a, b) == 0 ? a : NULL;
}

static void
set(struct newhosts *h, const char *host, const char *setting,
    const char *value)
{
	char entry[CONFKEY_TEXT];

	snprintf(entry, sizeof entry, "host.%s/%s",
	    h->saved.clusters[h->cluster].name, host);
	if (value != NULL)
		confedit_add(&h->changes, entry, setting, value);
}

/* It is reached as all its peers are. */
static void
inherit(struct newhosts *h, const struct starter_host *named)
{
	const char *user = NULL, *key = NULL, *known = NULL, *config = NULL,
		   *jump = NULL;
	bool first = true;

	for (size_t i = 0; i < h->saved.nhosts; i++) {
		const struct conf_host *peer = &h->saved.hosts[i];

		if (peer->cluster != h->cluster)
			continue;
		user = first ? peer->user : agreed(user, peer->user);
		key = first ? peer->key : agreed(key, peer->key);
		known = first ? peer->known_hosts :
				agreed(known, peer->known_hosts);
		config =
		    first ? peer->ssh_config : agreed(config, peer->ssh_config);
		jump = first ? peer->jump : agreed(jump, peer->jump);
		first = false;
	}
	set(h, named->name, "user",
	    named->user[0] != '\0' ? named->user : user);
	set(h, named->name, "key", key);
	set(h, named->name, "known_hosts", known);
	set(h, named->name, "ssh_config", config);
	set(h, named->name, "jump", jump);
}

static void
add_entry(struct newhosts *h, const struct starter_host *named)
{
	char port[sizeof "65535"];

	snprintf(port, sizeof port, "%hu", (unsigned short)named->port);
	set(h, named->name, "address", named->address);
	set(h, named->name, "port", named->port != 0 ? port : NULL);
	inherit(h, named);
}

static int
draft_changes(struct newhosts *h, struct err *err)
{
	buf_clear(&h->changes);
	if (h->alignment.len > 0)
		buf_puts(&h->changes, h->alignment.p);
	for (size_t i = 0; i < h->named.n; i++)
		if (find_host(&h->saved, &h->named.hosts[i]) == CONF_NO_HOST)
			add_entry(h, &h->named.hosts[i]);
	for (size_t i = 0; i < h->joining.n; i++)
		set(h, h->conf.hosts[h->joining.members[i].host].name,
		    "migration_address", h->addresses[i]);
	h->joining.draft = h->changes.len > 0 ? h->changes.p : NULL;
	return settings_draft(&h->conf, &h->saved,
	    h->changes.len > 0 ? h->changes.p : "", err);
}

static int
draft_first(struct newhosts *h, struct err *err)
{
	struct verb_ctx ctx = h->ctx;
	char *path;
	int rc;

	for (size_t i = 0; i < h->joining.n; i++)
		h->named.hosts[i].migration_address = h->addresses[i];
	if ((path = adhoc_write(&h->named, err)) == NULL)
		return -1;
	ctx.conf_path = path;
	conf_free(&h->conf);
	rc = verb_conf(&ctx, &h->conf);
	x_free(path);
	if (rc != 0)
		return err_set(err, ERR_CONF, "no configuration was written");
	return safety_writable(&h->conf, 0, err);
}

static int
draft(struct newhosts *h, struct err *err)
{
	return h->is_first ? draft_first(h, err) : draft_changes(h, err);
}

/* --- The hosts --- */

/* Its index among the named ones, or their number. */
static size_t
find_named(const struct newhosts *h, uint32_t host)
{
	size_t i = 0;

	while (i < h->named.n &&
	    find_host(&h->conf, &h->named.hosts[i]) != host)
		i++;
	return i;
}

static int
survey(struct newhosts *h, struct member *x, struct err *err)
{
	const struct conf_host *host = &h->conf.hosts[x->host];
	size_t named = find_named(h, x->host);
	const char *name;

	x->named = named < h->named.n;
	x->is_new = conf_find_host(&h->saved, host->name) == CONF_NO_HOST;
	x->server.goal.disk = x->named ? h->joining.asked.disk : NULL;
	if (!host->is_self)
		verb_trust_offer(host);
	if (wiring_survey(x, &h->mem, &h->conf, err) != 0)
		return -1;
	name = server_fact(&x->server, "machine", "name");
	if (x->is_new && x->named &&
	    conf_find_host(&h->saved, name) == CONF_NO_HOST)
		starter_name(&h->named, named, name);
	return 0;
}

/* It prints each failure but the last, which is in err. */
static int
survey_all(struct newhosts *h, struct err *err)
{
	struct joining *j = &h->joining;
	struct err why = { 0 };
	int rc = 0;

	j->members = arena_array(&h->mem, h->conf.nhosts, sizeof *j->members);
	h->absent = arena_array(&h->mem, h->conf.nhosts, sizeof *h->absent);
	h->addresses =
	    arena_array(&h->mem, h->conf.nhosts, sizeof *h->addresses);
	for (uint32_t i = 0; i < h->conf.nhosts; i++) {
		struct member *x = &j->members[j->n];

		if (h->conf.hosts[i].cluster != h->cluster)
			continue;
		x->host = i;
		x->logins =
		    arena_array(&h->mem, h->conf.nhosts, sizeof *x->logins);
		if (survey(h, x, &why) == 0) {
			j->n++;
		} else if (!x->named && why.kind == ERR_UNREACHABLE) {
			h->absent[h->nabsent++] =
			    arena_strdup(&h->mem, h->conf.hosts[i].name);
		} else {
			if (rc != 0)
				verb_fail(err);
			*err = why;
			rc = -1;
		}
	}
	return rc;
}

/* A host's name may be known only to this machine. */
static int
try_login(struct newhosts *h, struct member *from, size_t i, struct err *err)
{
	const struct member *to = &h->joining.members[i];
	const char *address = server_fact(&to->server, "uplink", "address");

	if (from == to || (!from->named && !to->named) ||
	    h->conf.clusters[h->cluster].migration == MIGRATION_BY_CONSOLE)
		return 0;
	if (wiring_try_login(&from->logins[i], &h->conf, from->host, to->host,
		err) != 0)
		return -1;
	if (from->logins[i] == PEER_LOGIN_NO_ADDRESS &&
	    h->conf.hosts[to->host].migration_address == NULL &&
	    address[0] != '\0' &&
	    address[strspn(address, "0123456789abcdef.:")] == '\0')
		h->addresses[i] = address;
	return 0;
}

static int
try_logins(struct newhosts *h, struct err *err)
{
	const struct joining *j = &h->joining;

	for (size_t to = 0; to < j->n; to++) {
		for (size_t from = 0; from < j->n; from++)
			if (try_login(h, &j->members[from], to, err) != 0)
				return -1;
		/* No peer may know its key under the new address. */
		for (size_t from = 0; from < j->n; from++)
			if (from != to && h->addresses[to] != NULL)
				j->members[from].logins[to] = PEER_LOGIN_FAILS;
	}
	return 0;
}

static void
advise(const struct err *err)
{
	if (strstr(err->msg, "Permission denied (") != NULL)
		fputs("xendeck: install your SSH key first: ssh-copy-id "
		      "USER@HOST\n",
		    stderr);
	else if (strstr(err->msg, "Host key verification") != NULL)
		fputs("xendeck: to verify its key, run this in a terminal, or "
		      "log in with ssh\n",
		    stderr);
}

int
newhosts_gather(struct newhosts *h, const char *cluster)
{
	struct err err = { 0 };
	int rc;

	conf_init(&h->saved);
	conf_init(&h->theirs);
	conf_init(&h->conf);
	buf_init(&h->alignment, BUF_UNLIMITED);
	buf_init(&h->changes, BUF_UNLIMITED);
	if ((rc = read_saved(h, cluster)) != 0)
		return rc;
	if (draft(h, &err) == 0 && survey_all(h, &err) == 0 &&
	    draft(h, &err) == 0 && try_logins(h, &err) == 0 &&
	    draft(h, &err) == 0)
		return 0;
	verb_fail(&err);
	advise(&err);
	return (int)err.kind;
}

void
newhosts_free(struct newhosts *h)
{
	starter_free(&h->named);
	x_free(h->path);
	conf_free(&h->saved);
	conf_free(&h->theirs);
	buf_free(&h->alignment);
	conf_free(&h->conf);
	buf_free(&h->changes);
	arena_free(&h->mem);
}
