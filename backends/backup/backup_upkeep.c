/* The steps that delete or keep backups, and the one that exports a
 * repository's key.
 */
#include "backends/backup/backup_upkeep.h"

#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "backends/backup/missing.h"
#include "backends/backup/preempt.h"
#include "backends/backup/repostate.h"
#include "backends/backup/storeprobe.h"
#include "backends/backup/successor.h"
#include "backends/step/files.h"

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
    struct err *err)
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
		if (missing_record(r, ids, err) != 0)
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
backup_upkeep_delete(struct repository *r, const struct repository_names *ids,
    struct err *err)
{
	int rc = delete_and_compact(r, ids, err);
	struct buf reserve;

	if (rc == 0 || r->fault != BORG_FULL)
		return rc;
	buf_init(&reserve, TOOL_OUTPUT_MAX);
	if (r->location[0] == '/' &&
	    configure_reserve(r, NULL, &reserve, NULL) == 0 &&
	    reserve.len > 0 && configure_reserve(r, "0", NULL, NULL) == 0) {
		rc = delete_and_compact(r, ids, err);
		reserve.p[strcspn(reserve.p, "\n")] = '\0';
		if (configure_reserve(r, reserve.p, NULL,
			rc == 0 ? err : NULL) != 0)
			rc = -1;
	}
	buf_free(&reserve);
	return rc;
}

/* A backup that is gone already is fine: the step may be repeated. */
int
backups_step_forget(struct taskrun *t, struct err *err)
{
	const char *id = t->args.backup.id;
	struct repository_names ids = { &id, 1 };
	struct repository r;
	int rc = -1;

	if (preempt_open_upkeep(&r, t, err) == 0 &&
	    repository_refresh(&r, err) == 0)
		rc = backup_upkeep_delete(&r, &ids, err);
	if (rc == 0)
		storeprobe_report(t);
	if (rc == 0)
		printf("backup %s of %s is deleted\n", id,
		    repository_subject(t));
	repository_close(&r);
	return rc;
}

/* The note is encoded, as borg would expand braces in it. */
static int
set_mark(struct repository *r, const char *id, const char *mark, bool present,
    struct err *err)
{
	const char *archive = repository_archive(r, id, mark);
	const char *comment = taskrun_text(r->t, "--comment=%s",
	    repository_encode(r->t, r->t->args.backup.note));

	if (repository_has(r, id, mark) == present)
		return 0;
	if (repository_run(r,
		present ? TOOL_ARGV("create", comment, archive, "-") :
			  TOOL_ARGV("delete", archive),
		NULL, NULL, BORG_CREATE_MS, err) != 0 ||
	    repository_refresh(r, err) != 0)
		return -1;
	if (repository_has(r, id, mark) != present)
		return err_set(err, ERR_FAILED, "borg did not change %s",
		    r->location);
	return 0;
}

/* A new note needs a new mark: up to 1.2.4, borg recreate leaves a signature
 * that later versions refuse. A second mark holds the backup meanwhile. */
static int
change_pin(struct repository *r, const char *id, bool keep, struct err *err)
{
	bool replaces = keep && r->t->args.backup.note[0] != '\0' &&
	    repository_has(r, id, "keep");

	if (!repository_has(r, id, "manifest"))
		return err_set(err, ERR_FAILED, "backup %s is gone", id);
	if (replaces &&
	    (set_mark(r, id, "hold", true, err) != 0 ||
		set_mark(r, id, "keep", false, err) != 0))
		return -1;
	if (set_mark(r, id, "keep", keep, err) != 0)
		return -1;
	if (set_mark(r, id, "hold", false, err) != 0)
		return -1;
	return missing_record(r, &(struct repository_names){ 0 }, err);
}

int
backups_step_pin(struct taskrun *t, struct err *err)
{
	const char *id = t->args.backup.id;
	bool keep = !t->args.backup.release;
	struct repository r;
	int rc = -1;

	if (repository_open(&r, t, true, err) == 0 &&
	    repository_refresh(&r, err) == 0)
		rc = change_pin(&r, id, keep, err);
	if (rc == 0)
		printf("backup %s of %s is %skept\n", id, repository_subject(t),
		    keep ? "" : "no longer ");
	repository_close(&r);
	return rc;
}

static int
export_key(struct repository *r, const char *file, struct err *err)
{
	struct stat st;

	if (lstat(file, &st) == 0)
		return err_set(err, ERR_FAILED, "%s exists already", file);
	/* To borg, "-" is the standard output. */
	if (repository_run(r,
		TOOL_ARGV("key", "export", r->location,
		    file[0] == '/' ? file : taskrun_text(r->t, "./%s", file)),
		NULL, NULL, TOOL_STALL_MS, err) != 0)
		return -1;
	if (stat(file, &st) != 0 || st.st_size == 0)
		return err_set(err, ERR_FAILED, "borg wrote no key to %s",
		    file);
	chmod(file, 0600); /* borg's umask may be that of a shared store */
	return files_sync(file, err);
}

int
backups_step_key(struct taskrun *t, struct err *err)
{
	const char *file = t->args.file;
	struct repository r;
	int rc = preempt_open_upkeep(&r, t, err);

	if (rc == 0)
		rc = export_key(&r, file, err);
	if (rc == 0)
		printf("the key is in %s; it needs the passphrase as well\n",
		    file);
	repository_close(&r);
	return rc;
}
