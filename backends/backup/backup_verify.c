/* "Intact" means restorable: every disk of every manifest is read in full. A
 * FAILED backup is passed over by restores, so only evidence about its data
 * marks it, and never a failure to reach it. */
#include <stdio.h>
#include <unistd.h>

#include "backends/backup/backup_read.h"
#include "backends/backup/backups.h"

enum verdict { INTACT, DAMAGED, UNKNOWN };

static enum verdict
judge_failure(const struct repository *r)
{
	return r->fault == BORG_DAMAGED ? DAMAGED : UNKNOWN;
}

static enum verdict
read_manifest(struct manifest_disks *disks, struct repository *r,
    const char *id, struct err *err)
{
	enum verdict v = INTACT;
	struct buf text = BUF_INIT(MANIFEST_MAX);

	disks->n = 0;
	if (repository_read_manifest(r, id, &text, err) != 0)
		v = judge_failure(r);
	else if (manifest_parse_all(disks, text.len > 0 ? text.p : "", err) !=
	    0)
		v = err->kind == ERR_REFUSED ? UNKNOWN : DAMAGED;
	buf_free(&text);
	return v;
}

static enum verdict
read_backup(struct repository *r, const char *id, struct err *err)
{
	struct manifest_disks disks;
	enum verdict v = read_manifest(&disks, r, id, err);

	for (size_t i = 0; v == INTACT && i < disks.n; i++) {
		if (!repository_has(r, id, disks.v[i].vdev))
			v = DAMAGED;
		else if (backup_read_check(r, id, &disks.v[i], err) != 0)
			v = judge_failure(r);
	}
	return v;
}

/* borg check exits with 1 when it has run to its end and found errors. */
static enum verdict
check_repository(struct repository *r, struct err *err)
{
	enum verdict v = UNKNOWN;
	struct tool borg;

	if (borg_start(&borg, r->host_borg, TOOL_ARGV("check", r->location),
		err) == 0) {
		borg.stall_ms = BORG_LONG_MS;
		if (tool_finish(&borg, NULL, err) == 0)
			v = INTACT;
		else if (borg_explain(&borg, &r->fault, err))
			v = borg.status == 1 ? DAMAGED : judge_failure(r);
	}
	tool_free(&borg);
	return v;
}

/* Adds the IDs of damaged backups to *bad. */
static int
read_backups(struct repository *r, const char **bad, struct err *err)
{
	for (size_t i = 0; i < r->nbackups; i++) {
		const char *id = r->backups[i].id;
		enum verdict v = read_backup(r, id, err);

		if (v == UNKNOWN)
			return err_set(err, ERR_FAILED, "%s",
			    taskrun_text(r->t,
				"cannot verify backup %s of %s: %s", id,
				repository_subject(r->t), err->msg));
		if (repository_record(r, id, "verified", v == INTACT, err) !=
			0 ||
		    (v == DAMAGED &&
			repository_mark_damaged(r, NULL, err) != 0))
			return -1;
		if (v == DAMAGED)
			*bad = taskrun_text(r->t, "%s %s", *bad, id);
	}
	return 0;
}

static int
verify(struct repository *r, struct err *err)
{
	const char *vm = repository_subject(r->t), *bad = "";
	enum verdict v;

	if (repository_refresh(r, err) != 0) {
		if (r->fault == BORG_DAMAGED)
			repository_mark_damaged(r, NULL, NULL);
		return err_prefix(err, "cannot verify the backups of %s", vm);
	}
	if (r->nbackups == 0)
		return err_set(err, ERR_FAILED, "%s has no backups to verify",
		    vm);
	if (read_backups(r, &bad, err) != 0)
		return -1;
	if (bad[0] != '\0')
		return err_set(err, ERR_FAILED, "damaged backups of %s:%s", vm,
		    bad);
	v = check_repository(r, err);
	if (v == UNKNOWN)
		return err_prefix(err, "cannot verify the repository of %s",
		    vm);
	if (v == DAMAGED) {
		repository_mark_damaged(r, NULL, NULL);
		return err_set(err, ERR_FAILED,
		    "damaged backups of %s: none, but the repository needs "
		    "borg check --repair",
		    vm);
	}
	unlink(repository_cache_file(r, "damaged"));
	printf("all backups of %s are intact\n", vm);
	return 0;
}

int
backups_step_verify(struct taskrun *t, struct err *err)
{
	struct repository r;
	int rc = repository_open(&r, t, false, err) == 0 ? verify(&r, err) : -1;

	repository_close(&r);
	return rc;
}

/* It takes no lock, so that another job cannot make it lose the result. */
int
backups_record_test(struct taskrun *t, bool passed, const char *verdict,
    struct err *err)
{
	struct repository r;

	if (repository_select_own(&r, t, err) != 0 ||
	    repository_write_cache(&r,
		taskrun_text(t, "%s.verdict", t->args.backup.id), verdict,
		err) != 0)
		return -1;
	return repository_record(&r, t->args.backup.id, "tested", passed, err);
}
