/* The steps of backup rekey: a new passphrase, and then each store's keys. */
#include <stdio.h>

#include "backends/os/groupdir.h"
#include "backends/repository/backup_browse.h"
#include "backends/repository/catalog.h"
#include "backends/repository/keycopy.h"
#include "backends/repository/passfile.h"
#include "backends/repository/preempt.h"
#include "backends/repository/rekey.h"
#include "backends/repository/storemount.h"

int
rekey_step_renew(struct taskrun *t, struct err *err)
{
	if (passfile_renew(t->conf, err) != 0)
		return -1;
	printf("the new passphrase is in %s\n",
	    passfile_path(&t->mem, t->conf));
	return 0;
}

/* A login that allows only borg shows no folders, but has the catalog. */
static int
find_repositories(struct repository_names *all, struct taskrun *t,
    const char *cluster, struct err *err)
{
	const char *store = taskrun_store(t);
	struct browsed seen = { 0 };
	struct catalog c;

	if ((store[0] == '/' && storemount_check(store, err) != 0) ||
	    backup_browse(&seen, t, cluster, err) != 0 ||
	    catalog_fetch(&c, t, cluster, err) != 0)
		return -1;
	*all = seen.vms;
	for (size_t i = 0; i < c.repositories.n; i++)
		repository_add_name(all, t, c.repositories.v[i]);
	repository_add_entries(all, t,
	    taskrun_text(t, "%s/%s", taskrun_store_cache(t), cluster));
	repository_add_name(all, t, GROUPDIR_OWN);
	return 0;
}

/* Returns 1 if it has the present passphrase now, 0 if it has no key, or -1. */
static int
rekey_locked(struct repository *r, struct err *err)
{
	if (repository_refresh(r, err) != 0)
		return r->fault == BORG_ABSENT && !repository_is_known(r) ? 0 :
									    -1;
	if (!r->archives.encrypted)
		return 0;
	return rekey_catch_up(r, err) == 0 && keycopy_save(r, err) == 0 ? 1 :
									  -1;
}

static int
rekey_one(struct taskrun *t, const char *cluster, const char *name,
    struct err *err)
{
	struct repository r;
	int claim, rc = -1;

	if (repository_select(&r, t, cluster, name, err) != 0)
		return -1;
	claim = preempt_claim(&r);
	if (repository_lock(&r, true, err) == 0)
		rc = rekey_locked(&r, err);
	repository_close(&r);
	spawn_close_fd(&claim);
	return rc;
}

/* A repository that fails stops no other. */
static int
rekey_all(struct taskrun *t, struct err *err)
{
	const char *cluster = repository_encode(t, t->args.cluster);
	struct repository_names all;
	size_t changed = 0, failed = 0;

	if (find_repositories(&all, t, cluster, err) != 0)
		return -1;
	for (size_t i = 0; i < all.n; i++) {
		struct err why;
		int rc;

		if (tool_check_cancel(err) != 0)
			return -1;
		rc = rekey_one(t, cluster, all.v[i], &why);
		changed += rc > 0;
		if (rc < 0 && failed++ == 0)
			err_set(err, ERR_FAILED, "%s: %s",
			    repository_decode(t, all.v[i]), why.msg);
	}
	if (failed > 0)
		return -1;
	printf(changed > 0 ? "the store %s has the new passphrase\n" :
			     "the store %s has no encrypted backups\n",
	    taskrun_store_name(t));
	return 0;
}

int
rekey_step_store(struct taskrun *t, struct err *err)
{
	struct err why;

	if (rekey_all(t, &why) == 0)
		return 0;
	return err_set(err, ERR_FAILED,
	    "%.300s. The old passphrase may still open backups in the store "
	    "%s; when it works again, run: xendeck backup rekey",
	    why.msg, taskrun_store_name(t));
}
