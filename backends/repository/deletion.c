/* Deletes backups from a repository, and frees their space. */
#include "backends/repository/deletion.h"

#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "backends/repository/repostate.h"
#include "backends/repository/successor.h"

/* The ID of an archive that is named like ours; otherwise NULL. */
static const char *
id_of(struct taskrun *t, const char *name)
{
	int dot = 0, end = 0;

	sscanf(name, "%*[0-9]T%*[0-9]Z%n.%*[a-z0-9]%n", &dot, &end);
	if (end == 0 || name[end] != '\0')
		return NULL;
	return arena_strndup(&t->mem, name, (size_t)dot);
}

/* The archives of those backups, and those that have no manifest. */
static struct repository_names
doomed_archives(const struct repository *r, const struct repository_names *ids)
{
	struct repository_names names = { 0 };

	for (size_t i = 0; i < r->archives.n; i++) {
		const char *id = id_of(r->t, r->archives.v[i].name);

		if (id != NULL &&
		    (repository_has_name(ids, id) ||
			!repository_has(r, id, "manifest")))
			repository_add_name(&names, r->t,
			    r->archives.v[i].name);
	}
	return names;
}

/* One borg delete is one transaction, so no manifest outlives its disks. */
static int
delete_archives(struct repository *r, const struct repository_names *names,
    struct err *err)
{
	int rc;

	/* The names that backup ls has cached must not outlive their backup. */
	unlink(repository_cache_file(r, "files"));
	rc = successor_delete(r, names, err);
	if (rc != 0) /* it may list what is gone */
		unlink(repository_cache_file(r, "index"));
	return rc;
}

/* Compacting changes the repository's state, so the listing comes last. It
 * follows a failure too, for a second attempt. */
static int
compact_and_list(struct repository *r, struct err *err)
{
	int rc = successor_run(r, TOOL_ARGV("compact"), err);
	const enum borg_fault fault = r->fault;
	struct err later;

	if (repostate_refresh(r, rc == 0 ? err : &later) != 0) {
		unlink(repository_cache_file(r, "index"));
		return -1;
	}
	r->fault = fault;
	return rc;
}

static bool
is_kept(const struct repository *r, const char *id)
{
	return repository_has(r, id, "keep") || repository_has(r, id, "hold");
}

static int
delete_and_compact(struct repository *r, const struct repository_names *ids,
    enum missing_cause cause, struct err *err)
{
	struct repository_names names = doomed_archives(r, ids);
	const struct missing missing = missing_find(r);

	/* Compacting would make their loss final. */
	if (missing.n > 0)
		return err_set(err, ERR_REFUSED,
		    "nothing is deleted, because %s",
		    missing_report(&missing, r));
	for (size_t i = 0; i < ids->n; i++)
		if (is_kept(r, ids->v[i]))
			return err_set(err, ERR_REFUSED,
			    "backup %s is kept; see xendeck backup keep "
			    "--release",
			    ids->v[i]);
	if (ids->n > 0) {
		if (missing_record(r, ids, cause, err) != 0)
			return -1;
		missing_add_old_records(&names, r);
	}
	if ((names.n > 0 && delete_archives(r, &names, err) != 0) ||
	    compact_and_list(r, err) != 0)
		return -1;
	names = doomed_archives(r, ids);
	if (names.n > 0)
		return err_set(err, ERR_FAILED,
		    "borg did not delete %s from %s", names.v[0], r->location);
	for (size_t i = 0; i < ids->n; i++) {
		unlink(taskrun_text(r->t, "%s/%s.verified", r->cache,
		    ids->v[i]));
		unlink(taskrun_text(r->t, "%s/%s.tested", r->cache, ids->v[i]));
		unlink(taskrun_text(r->t, "%s/%s.owner", r->cache, ids->v[i]));
		unlink(taskrun_text(r->t, "%s/%s.verdict", r->cache,
		    ids->v[i]));
	}
	return 0;
}

/* A value of NULL reads it. borg config works only on a local repository. */
static int
configure_reserve(struct repository *r, const char *value, struct buf *out,
    struct err *err)
{
	if (value != NULL)
		return successor_run(r,
		    TOOL_ARGV("config", "additional_free_space", value), err);
	return repository_run(r,
	    TOOL_ARGV("config", r->location, "additional_free_space"), NULL,
	    out, TOOL_STALL_MS, err);
}

/* Even deleting needs free space, which is what the reserve is for. */
int
deletion_run(struct repository *r, const struct repository_names *ids,
    enum missing_cause cause, struct err *err)
{
	int rc = delete_and_compact(r, ids, cause, err);
	struct buf reserve;

	if (rc == 0 || r->fault != BORG_FULL)
		return rc;
	buf_init(&reserve, TOOL_OUTPUT_MAX);
	if (r->location[0] == '/' &&
	    configure_reserve(r, NULL, &reserve, NULL) == 0 &&
	    reserve.len > 0 && configure_reserve(r, "0", NULL, NULL) == 0) {
		rc = delete_and_compact(r, ids, cause, err);
		reserve.p[strcspn(reserve.p, "\n")] = '\0';
		if (configure_reserve(r, reserve.p, NULL,
			rc == 0 ? err : NULL) != 0)
			rc = -1;
	}
	buf_free(&reserve);
	return rc;
}
