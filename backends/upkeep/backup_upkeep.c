/* The steps that delete or keep backups, and the one that exports a
 * repository's key.
 */
#include <stdio.h>
#include <sys/stat.h>

#include "backends/repository/deletion.h"
#include "backends/repository/missing.h"
#include "backends/repository/preempt.h"
#include "backends/repository/storeprobe.h"
#include "backends/step/files.h"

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
		rc = deletion_run(&r, &ids, MISSING_REMOVAL, err);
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
	const struct repository_names none = { 0 };
	bool replaces = keep && r->t->args.backup.note[0] != '\0' &&
	    repository_has(r, id, "keep");
	const bool releases = !keep &&
	    (repository_has(r, id, "keep") || repository_has(r, id, "hold"));

	if (!repository_has(r, id, "manifest"))
		return err_set(err, ERR_FAILED, "backup %s is gone", id);
	/* First, so that no interruption hides it. */
	if (releases && missing_record(r, &none, MISSING_REMOVAL, err) != 0)
		return -1;
	if (replaces &&
	    (set_mark(r, id, "hold", true, err) != 0 ||
		set_mark(r, id, "keep", false, err) != 0))
		return -1;
	if (set_mark(r, id, "keep", keep, err) != 0)
		return -1;
	if (set_mark(r, id, "hold", false, err) != 0)
		return -1;
	return missing_record(r, &none, MISSING_ROUTINE, err);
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
