/* Checks pools, backup schedules, the store and replicas. */
#include "core/validate/conf_storage.h"

#include <string.h>

#include "core/base/globs.h"
#include "core/base/window.h"
#include "core/config/confstore.h"
#include "core/config/poolkind.h"

static void
check_cluster(const struct conf *c, const char *name, const char *file,
    int line, struct conf_errors *errs)
{
	if (name != NULL && conf_find_cluster(c, name) == CONF_NO_CLUSTER)
		conf_errors_add(errs, file, line, "no cluster is called \"%s\"",
		    name);
}

static enum pool_access
access_of(const struct conf_pool *p)
{
	return poolkind_of(p)->driver->access;
}

static void
check_location(const struct conf_pool *p, struct conf_errors *errs)
{
	const struct poolkind *kind = poolkind_of(p);
	const char *s = p->location, *slash = strrchr(s, '/');

	if (*s != '\0' &&
	    ((*s == '/') != (*kind->example == '/') ||
		(access_of(p) == POOL_SERVED &&
		    s + strspn(s, "0123456789.") != slash) ||
		strpbrk(s, ",\"'\\") != NULL || strncmp(s, "/dev/", 5) == 0 ||
		(slash != NULL ?
			slash[1] == '\0' || strchr(kind->example, '/') == NULL :
			kind->nested)))
		conf_errors_add(errs, p->file, p->line,
		    "this pool's location must look like \"%s\", with no slash "
		    "at the end",
		    kind->example);
}

/* The paths of DRBD and iSCSI volumes do not name their volume group. */
static void
check_unique(const struct conf *c, const struct conf_pool *p,
    struct conf_errors *errs)
{
	for (const struct conf_pool *o = c->pools; o < p; o++) {
		if (o->type != p->type)
			continue;
		if (access_of(p) == POOL_MIRRORED &&
		    (o->cluster == NULL || p->cluster == NULL ||
			strcmp(o->cluster, p->cluster) == 0))
			conf_errors_add(errs, p->file, p->line,
			    "a cluster can have only one DRBD pool");
		if (access_of(p) == POOL_SERVED &&
		    strncmp(o->location, p->location,
			strcspn(p->location, "/") + 1) == 0)
			conf_errors_add(errs, p->file, p->line,
			    "a portal can have only one iSCSI pool");
	}
}

static void
check_initiators(const struct conf_pool *p, struct conf_errors *errs)
{
	const char *s = p->initiators != NULL ? p->initiators : "";

	if (access_of(p) == POOL_SERVED &&
	    (*s == '\0' || s[strspn(s, "0123456789./ ")] != '\0'))
		conf_errors_add(errs, p->file, p->line,
		    "an iSCSI pool needs initiators, such as [ "
		    "\"192.0.2.1\", \"192.0.2.2\" ]");
}

static void
check_schedule(const struct conf_backup *b, struct conf_errors *errs)
{
	if (b->at == NULL)
		return;
	if (window_minute_of(b->at) < 0)
		conf_errors_add(errs, b->file, b->line,
		    "\"at\" must be a time of day from \"00:00\" to \"23:59\", "
		    "not \"%s\"",
		    b->at);
	if (b->every_ms == 0 || b->every_ms % WINDOW_DAY_MS != 0)
		conf_errors_add(errs, b->file, b->line,
		    "with \"at\", \"every\" must be one or more whole days, "
		    "such "
		    "as \"daily\", \"weekly\" or \"3 d\"; change \"every\" or "
		    "remove \"at\"");
}

/* Its name becomes part of the names of snapshots. */
static void
check_store(const struct conf *c, const struct conf_store *s,
    struct conf_errors *errs)
{
	static const char plain[] = "abcdefghijklmnopqrstuvwxyz0123456789-";
	const char *owner = confstore_resolve(c, s->location, NULL);

	if (s - c->stores >= CONFSTORE_MAX - 1)
		conf_errors_add(errs, s->file, s->line,
		    "there can be at most %d further stores",
		    CONFSTORE_MAX - 1);
	else if (s->name[strspn(s->name, plain)] != '\0')
		conf_errors_add(errs, s->file, s->line,
		    "a store's name may have only a to z, digits and \"-\"");
	else if (confstore_is_main(s->name) || confstore_find(c, s->name) != s)
		conf_errors_add(errs, s->file, s->line,
		    "another store is called \"%s\"", s->name);
	else if (owner == NULL || !confstore_is_location(s->location))
		conf_errors_add(errs, s->file, s->line,
		    "a store's location must begin with \"/\" or \"ssh://\"");
	else if (owner != s->name)
		conf_errors_add(errs, s->file, s->line,
		    "the store \"%s\" has that location already", owner);
	check_schedule(&(struct conf_backup){ .every_ms = s->every_ms,
			   .at = s->at,
			   .file = s->file,
			   .line = s->line },
	    errs);
}

static void
check_backup(const struct conf *c, const struct conf_backup *b,
    struct conf_errors *errs)
{
	char name[GLOBS_WORD];

	check_cluster(c, b->cluster, b->file, b->line, errs);
	check_schedule(b, errs);
	for (const char *list = b->stores; globs_word(&list, name);)
		if (!confstore_is_main(name) && confstore_find(c, name) == NULL)
			conf_errors_add(errs, b->file, b->line,
			    "no store is called \"%s\"", name);
}

static void
check_replica(const struct conf *c, const struct conf_replica *r,
    struct conf_errors *errs)
{
	const char *list = conf_is_exemption(c, r) ? NULL : r->to;
	char word[GLOBS_WORD];

	check_cluster(c, r->cluster, r->file, r->line, errs);
	if (list != NULL && list[0] == '\0')
		conf_errors_add(errs, r->file, r->line,
		    "\"to\" must name a host");
	while (globs_word(&list, word)) {
		uint32_t host = conf_find_host(c, word);

		if (host == CONF_NO_HOST)
			conf_errors_add(errs, r->file, r->line,
			    "no host is called \"%s\"", word);
		else if (!conf_about(c, r->cluster, c->hosts[host].cluster))
			conf_errors_add(errs, r->file, r->line,
			    "%s is not in the cluster \"%s\"", word,
			    r->cluster);
	}
	if (r->max_loss_ms > 0 && r->max_loss_ms <= r->every_ms)
		conf_errors_add(errs, r->file, r->line,
		    "\"max_loss\" must be longer than \"every\"");
}

void
conf_storage_check(const struct conf *c, const char *file,
    struct conf_errors *errs)
{
	const char *store = c->backup_store;

	if (store != NULL && !confstore_is_location(store))
		conf_errors_add(errs, file, 0,
		    "backup_store must begin with \"/\" or \"ssh://\"");
	if (c->isos != NULL &&
	    globs_match("[!/]* */ *[!A-Za-z0-9_./+-]*", c->isos))
		conf_errors_add(errs, file, 0,
		    "\"isos\" must look like \"/srv/iso\", with no slash at "
		    "the end");
	for (size_t i = 0; i < c->npools; i++) {
		check_cluster(c, c->pools[i].cluster, c->pools[i].file,
		    c->pools[i].line, errs);
		check_location(&c->pools[i], errs);
		check_unique(c, &c->pools[i], errs);
		check_initiators(&c->pools[i], errs);
	}
	for (size_t i = 0; i < c->nstores; i++)
		check_store(c, &c->stores[i], errs);
	for (size_t i = 0; i < c->nbackups; i++)
		check_backup(c, &c->backups[i], errs);
	for (size_t i = 0; i < c->nreplicas; i++)
		check_replica(c, &c->replicas[i], errs);
}
