/* Decides whether a new repository is encrypted. A store's setting `encrypt`
 * decides. Without it, a repository is encrypted if there is a passphrase, if
 * a disk of its VM is encrypted, or if its store is on another machine. Only
 * such a store that holds unencrypted backups already goes on so, and status
 * names it.
 */
#include "backends/repository/storecrypt.h"

#include <stdio.h>
#include <unistd.h>

#include "backends/os/groupdir.h"
#include "backends/repository/passfile.h"
#include "backends/repository/storemount.h"
#include "core/base/str.h"
#include "core/model/storestate.h"

/* What a store holds. */
struct past {
	bool has_plain, has_encrypted;
};

static bool
is_away(const struct conf *conf, const char *store,
    void (*find)(struct storemount *out, const char *folder))
{
	const char *location = confstore_location(conf, store);
	struct confstore_url u;
	struct storemount mount;

	if (location == NULL || confstore_host(conf, store) != CONF_NO_HOST)
		return false;
	if (!confstore_read_url(&u, location)) {
		find(&mount, location);
		snprintf(u.server, sizeof u.server, "%s", mount.server);
	}
	return u.server[0] != '\0' && storestate_server(conf, &u) == MODEL_NONE;
}

bool
storecrypt_is_away(const struct conf *conf, const char *store)
{
	return is_away(conf, store, storemount_find_as_written);
}

static void
recall_cluster(struct past *p, struct taskrun *t, const char *cluster)
{
	const char *top =
	    taskrun_text(t, "%s/%s", taskrun_store_cache(t), cluster);
	struct repository_names vms = { 0 };

	repository_add_entries(&vms, t, top);
	for (size_t i = 0; i < vms.n; i++) {
		const struct repository r = { .t = t,
			.cache = taskrun_text(t, "%s/%s", top, vms.v[i]) };
		const char *was = repository_read_cache(&r, "location");

		if (!repository_is_known(&r) ||
		    (was != NULL &&
			!str_same(was,
			    taskrun_text(t, "%s\n",
				repository_path(t, cluster, vms.v[i])))))
			continue;
		if (access(repository_cache_file(&r, "encrypted"), F_OK) == 0)
			p->has_encrypted = true;
		else
			p->has_plain = true;
	}
}

static struct past
recall_past(struct taskrun *t)
{
	struct past p = { false, false };

	for (size_t i = 0; i < t->conf->nclusters; i++)
		recall_cluster(&p, t,
		    repository_encode(t, t->conf->clusters[i].name));
	return p;
}

bool
storecrypt_has_plain(struct taskrun *t)
{
	return recall_past(t).has_plain;
}

bool
storecrypt_has_encrypted(struct taskrun *t)
{
	return recall_past(t).has_encrypted;
}

/* A machine that has not used the store learns it from the catalog. It fails if
 * the passphrase is not that store's. */
static int
find_past(struct past *p, const struct repository *r, struct err *err)
{
	struct repository catalog;

	*p = recall_past(r->t);
	if (p->has_plain || p->has_encrypted)
		return 0;
	catalog = repository_beside(r, GROUPDIR_OWN);
	if (repository_refresh(&catalog, err) == 0) {
		*p = (struct past){ !catalog.archives.encrypted,
			catalog.archives.encrypted };
		return 0;
	}
	p->has_encrypted = catalog.fault == BORG_BAD_KEY;
	if (r->passphrase[0] != '\0')
		return p->has_encrypted ? -1 : 0;
	return p->has_encrypted || catalog.fault == BORG_ABSENT ||
		catalog.fault == BORG_NOT_ALLOWED ?
	    0 :
	    -1;
}

static int
create_passphrase(struct passfile *p, struct taskrun *t, struct err *err)
{
	if (passfile_create(t->conf, err) != 0)
		return err_prefix(err,
		    "the store %s needs a passphrase (run: xendeck store set "
		    "%s --encrypt)",
		    taskrun_store_name(t), taskrun_store_name(t));
	if (passfile_read(p, &t->mem, t->conf, err) != 0)
		return -1;
	printf("created a passphrase in %s. Without it, nobody can restore; "
	       "run: xendeck backup sheet\n",
	    p->path);
	return 0;
}

/* A second passphrase would lock the store's other backups away. */
int
storecrypt_choose(struct repository *r, struct err *err)
{
	struct taskrun *t = r->t;
	const char *store = taskrun_store_name(t);
	const enum tristate wish = confstore_encrypts(t->conf, store);
	const bool is_needed = wish == TRI_YES || t->args.volume.encrypted;
	struct past past = { false, false };
	struct passfile p;

	if (wish == TRI_NO)
		return 0;
	if (passfile_read(&p, &t->mem, t->conf, err) != 0)
		return -1;
	if (p.path == NULL && !is_needed &&
	    !is_away(t->conf, store, storemount_find))
		return 0;
	if ((p.path == NULL || p.flawed_line > 0 || r->home[0] != '/') &&
	    find_past(&past, r, err) != 0)
		return -1;
	if (past.has_encrypted && passfile_path(&t->mem, t->conf) == NULL)
		return borg_ask_for_passphrase(err);
	if (!past.has_encrypted && passfile_check_new(&p, err) != 0)
		return -1;
	if (p.path == NULL && past.has_plain && !is_needed)
		return 0;
	if (p.path == NULL && create_passphrase(&p, t, err) != 0)
		return -1;
	r->passphrase = p.v[0];
	return 1;
}
