/* The step that verifies a repository. borg's check authenticates each chunk
 * once, however many backups share it. Then the newest backup is read against
 * its checksums, and any other only in doubt. Authenticating fetches the whole
 * repository, so the schedule does that only monthly if it is on a server.
 *
 * Restores pass over a FAILED backup, so only evidence about its data marks it,
 * and never a failure to reach it. */
#include "backends/upkeep/backup_verify.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "backends/backup/backup_changes.h"
#include "backends/os/clock.h"
#include "backends/repository/borg_check.h"
#include "backends/repository/missing.h"
#include "backends/restore/backup_read.h"
#include "backends/upkeep/verify_yield.h"
#include "core/base/hash.h"
#include "core/base/str.h"
#include "core/base/words.h"
#include "core/model/backupstate.h"
#include "core/xen/progress.h"

/* The cache's file with a line for each backup that has passed, or has gaps
 * that backup repair could not fill. */
#define SETTLED "settled"
/* The cache's file with the time at which all data was last fetched. */
#define FETCHED "fetched"

enum verdict {
	INTACT, /* it has matched its checksums */
	SOUND,  /* it has passed borg's check, and was not read */
	DAMAGED,
	UNKNOWN,
};

/* As SETTLED has them. */
static const char *const verdict_words[UNKNOWN] = {
	[INTACT] = "intact", [SOUND] = "sound", [DAMAGED] = "incurable"
};

enum {
	IDS_TEXT = 256,
	FETCH_EVERY_S = 27 * 24 * 60 * 60, /* each fourth weekly turn */
	TURN_HOLD_MS = (BORG_CHECK_TURN_S + 25) * 1000,
};

struct verifier {
	struct repository *r; /* as listed at the start */
	struct verify_yield yield;
	struct missing missing;
	struct borg_check_files files;
	struct repository_names with_gaps;
	bool was_damaged;      /* at the start, or before a repair */
	bool is_sound;         /* nothing has found damage in the repository */
	bool fetches_all;      /* or else it leaves the data to the server */
	bool has_skipped_data; /* borg's check of it was too long */
	bool is_unchecked;     /* borg's check cannot run */
	bool has_matched;      /* a backup is INTACT */
	bool is_rereading;     /* after BORG_UNREADABLE, with no progress yet */
	const char *was_settled;
	struct buf settled;
	struct words_list damaged, incurable;
	size_t intact, deleted;
	struct repository later; /* as listed after the last deletion */
};

static bool
is_marked_damaged(const struct repository *r)
{
	return access(repository_cache_file(r, "damaged"), F_OK) == 0;
}

static void
note_progress(struct verifier *v)
{
	v->is_rereading = false;
	verify_yield_progress(&v->yield);
}

/* A share that loses its link fails a read as a bad sector does. But then the
 * next borg succeeds, or cannot even open the repository. */
static bool
must_reread(struct verifier *v)
{
	if (v->r->fault != BORG_UNREADABLE)
		return false;
	v->is_rereading = !v->is_rereading;
	v->r->fault = v->is_rereading ? BORG_OTHER : BORG_DAMAGED;
	return v->is_rereading;
}

/* Whether to try again: as verify_yield_resume, or for a second read. The other
 * job may find damage. */
static bool
resume(struct verifier *v, struct err *err)
{
	bool was_marked = is_marked_damaged(v->r);

	if (!v->yield.is_interrupted)
		return must_reread(v);
	if (!verify_yield_resume(&v->yield, err))
		return false;
	if (!was_marked && is_marked_damaged(v->r))
		v->is_sound = false;
	return true;
}

/* --- One backup --- */

static enum verdict
judge_failure(const struct repository *r)
{
	return r->fault == BORG_DAMAGED ? DAMAGED : UNKNOWN;
}

static enum verdict
read_manifest(struct manifest_disks *disks, struct verifier *v, const char *id,
    struct err *err)
{
	enum verdict verdict = SOUND;
	struct buf text = BUF_INIT(MANIFEST_MAX);
	int rc;

	disks->n = 0;
	while ((rc = repository_read_manifest(v->r, id, &text, err)) != 0 &&
	    resume(v, err))
		buf_clear(&text);
	note_progress(v);
	if (rc != 0)
		verdict = judge_failure(v->r);
	else if (manifest_parse_all(disks, text.len > 0 ? text.p : "", err) !=
	    0)
		verdict = err->kind == ERR_REFUSED ? UNKNOWN : DAMAGED;
	buf_free(&text);
	return verdict;
}

static enum verdict
read_disk(struct verifier *v, const char *id, const struct manifest_entry *d,
    struct err *err)
{
	struct backup_read_progress p = { 0 };
	int rc;

	do {
		uint64_t before = p.sum.bytes;

		rc = backup_read_check(&p, v->r, id, d, err);
		if (rc == 0 || (p.can_seek && p.sum.bytes > before))
			note_progress(v);
	} while (rc != 0 && resume(v, err));
	/* borg has other data than was read, and later backups would reuse it.
	 */
	if (rc != 0 && p.is_second && v->r->fault == BORG_DAMAGED &&
	    !str_begins(repository_result(v->r, id, "verified"), "FAILED"))
		backup_changes_forget(v->r, d->vdev);
	return rc == 0 ? INTACT : judge_failure(v->r);
}

/* Returns its line in SETTLED. A repair or a forgery changes an archive's ID,
 * and so the line. */
static const char *
line_of(const struct repository *r, const char *id, enum verdict verdict)
{
	uint64_t hash = 0;

	for (size_t i = 0; i < r->archives.n; i++) {
		const struct borg_archive *a = &r->archives.v[i];

		if (str_begins(a->name, id) && strstr(a->name, ".keep") == NULL)
			hash += hash_more(HASH_START, a->id, strlen(a->id));
	}
	return taskrun_text(r->t, "%s %016" PRIx64 " %s\n", id, hash,
	    verdict_words[verdict]);
}

static enum verdict
settled_verdict(const struct verifier *v, const char *id)
{
	enum verdict verdict = INTACT;

	while (verdict != UNKNOWN &&
	    strstr(v->was_settled, line_of(v->r, id, verdict)) == NULL)
		verdict++;
	return verdict;
}

/* Whether borg's check is no proof for that backup. A repair may have dropped
 * whole files of it, and that leaves no gap. */
static bool
is_in_doubt(const struct verifier *v, const char *id)
{
	bool may_have_changed = settled_verdict(v, id) == UNKNOWN &&
	    (v->was_damaged || strstr(v->was_settled, id) != NULL);

	return !v->is_sound || v->is_unchecked || may_have_changed ||
	    repository_has_name(&v->with_gaps, id) ||
	    str_begins(repository_result(v->r, id, "verified"), "FAILED");
}

/* Call it for the newest backup first. */
static enum verdict
judge_backup(struct verifier *v, const char *id, struct err *err)
{
	enum verdict verdict = settled_verdict(v, id);
	bool must_read =
	    is_in_doubt(v, id) || (!v->has_matched && verdict != INTACT);
	struct manifest_disks disks;

	if (verdict == DAMAGED ? v->is_sound : verdict != UNKNOWN && !must_read)
		return verdict;
	verdict = read_manifest(&disks, v, id, err);
	for (size_t i = 0; verdict < DAMAGED && i < disks.n; i++)
		if (!repository_has(v->r, id, disks.v[i].vdev))
			verdict = DAMAGED;
		else if (must_read)
			verdict = read_disk(v, id, &disks.v[i], err);
	return verdict;
}

/* Whether xendeck has deleted that backup since the listing at the start. One
 * that is gone without a record stays unknown, and the retry reports it. */
static bool
is_deleted(struct verifier *v, const char *id)
{
	struct missing missing;
	struct err why;
	int rc;

	if (v->r->lock < 0 || tool_check_cancel(&why) != 0)
		return false;
	do {
		v->later = *v->r;
		rc = repository_refresh(&v->later, &why);
	} while (rc != 0 && resume(v, &why));
	if (rc != 0 || repository_has(&v->later, id, "manifest"))
		return false;
	missing = missing_find(&v->later);
	return !missing_has(&missing, id);
}

static int
verify_backup(struct verifier *v, const char *id, struct err *err)
{
	struct taskrun *t = v->r->t;
	enum verdict verdict = judge_backup(v, id, err);

	if (verdict == UNKNOWN && is_deleted(v, id)) {
		v->deleted++;
		return 0;
	}
	if (verdict == UNKNOWN)
		return err_prefix(err, "cannot verify backup %s of %s", id,
		    repository_subject(t));
	v->has_matched |= verdict == INTACT;
	if (verdict != DAMAGED) {
		v->intact++;
		buf_puts(&v->settled, line_of(v->r, id, verdict));
	} else if (t->args.backup.refilled ||
	    settled_verdict(v, id) == DAMAGED) {
		words_list_add(&v->incurable, id);
		buf_puts(&v->settled, line_of(v->r, id, verdict));
	} else if (!missing_has(&v->missing, id)) {
		words_list_add(&v->damaged, id);
		v->is_sound &= !v->is_unchecked;
		return repository_mark_damaged(v->r, id, err);
	}
	return repository_record(v->r, id, "verified", verdict != DAMAGED, err);
}

/* --- The repository --- */

/* An interrupted turn would lose its findings, so other jobs wait for its end,
 * unless it hangs. */
static int
take_turn(struct verifier *v, struct err *err)
{
	int rc;

	if (tool_check_cancel(err) != 0)
		return -1;
	v->yield.holds_until_ms = tool_now_ms() + TURN_HOLD_MS;
	rc = borg_check_turn(&v->files, v->r, err);
	v->yield.holds_until_ms = 0;
	return rc;
}

static int
check_files(struct verifier *v, struct err *err)
{
	while (!v->files.is_done)
		if (take_turn(v, err) == 0)
			note_progress(v);
		else if (!resume(v, err))
			return -1;
	return 0;
}

static void
take_gap(void *arg, const struct borg_gap *gap)
{
	struct verifier *v = arg;

	repository_add_name(&v->with_gaps, v->r->t, gap->backup);
}

/* Whether to fetch and authenticate every chunk. Only that can end a doubt. A
 * repository's first backup is all that it has, and is read anyway. */
static bool
must_fetch_all(const struct verifier *v)
{
	const struct backup_args *args = &v->r->t->args.backup;
	const char *last = repository_read_cache(v->r, FETCHED);
	int64_t last_s;

	if (!args->reads_once || v->was_damaged || v->r->location[0] == '/')
		return true;
	if (last == NULL)
		return v->r->nbackups > 1;
	last_s = strtoll(last, NULL, 10);
	return last_s > clock_wall_s() ||
	    last_s <= clock_wall_s() - FETCH_EVERY_S;
}

/* A check that was too long counts too, or each week would try it again. */
static void
note_fetch(const struct verifier *v)
{
	if (v->fetches_all || repository_read_cache(v->r, FETCHED) == NULL)
		repository_write_cache(v->r, FETCHED,
		    taskrun_decimal(v->r->t, clock_wall_s()), NULL);
}

/* borg cannot resume its check of the data. If that is too long or not due, the
 * check of the files stands in for it, which also reads every chunk. */
static int
check_chunks(struct verifier *v, struct err *err)
{
	const struct borg_check_gaps gaps = { take_gap, v };

	if (v->r->location[0] != '/' && !v->r->is_unwritable &&
	    check_files(v, err) != 0)
		return -1;
	while (v->fetches_all && !verify_yield_is_starved(&v->yield))
		if (borg_check_data(v->r, gaps, err) == 0)
			return 0;
		else if (!resume(v, err))
			return -1;
	v->has_skipped_data = v->fetches_all;
	note_progress(v);
	if (check_files(v, err) != 0)
		return -1;
	while (borg_check_archives(v->r, gaps, err) != 0)
		if (!resume(v, err))
			return -1;
	return 0;
}

/* Even without --repair, borg's check encrypts each archive's list again, and
 * first stores a nonce for that: see rebuild_refcounts in its archive.py. */
static bool
can_check(const struct repository *r)
{
	return !r->archives.encrypted ||
	    !(r->is_unwritable || borg_is_unwritable(r->location));
}

/* Without borg's check, each backup is read. That finds any damage to them, but
 * cannot end an earlier finding about the repository. */
static int
skip_check(struct verifier *v, struct err *err)
{
	if (v->was_damaged)
		return err_set(err, ERR_FAILED,
		    "cannot verify the repository of %s again while its store "
		    "is read-only or full; mount it for writing, or free some "
		    "space",
		    repository_subject(v->r->t));
	puts("borg cannot check an encrypted repository that is read-only or "
	     "full, so each backup is read");
	v->is_unchecked = v->fetches_all = true;
	return 0;
}

static int
check_repository(struct verifier *v, struct err *err)
{
	int rc;

	if (!can_check(v->r))
		return skip_check(v, err);
	/* A server must be able to write to check its files. */
	v->fetches_all = v->r->is_unwritable || must_fetch_all(v);
	if (v->fetches_all && v->r->location[0] != '/' &&
	    v->r->t->conf->backup_kb_s > 0)
		puts("borg check --verify-data fetches the whole repository, "
		     "and "
		     "cannot keep to backup_bandwidth");
	if ((rc = check_chunks(v, err)) == 0)
		note_fetch(v);
	note_progress(v);
	v->is_sound &= rc == 0;
	if (rc == 0 || v->r->fault == BORG_DAMAGED)
		return 0;
	return err_prefix(err, "cannot verify the repository of %s",
	    repository_subject(v->r->t));
}

static void
note_damage(const struct repository *r)
{
	repository_mark_damaged(r, NULL, NULL);
	puts(PROGRESS_VERDICT " " BACKUPSTATE_DAMAGED);
}

static int
report_damage(const struct verifier *v, struct err *err)
{
	struct taskrun *t = v->r->t;
	char ids[IDS_TEXT];

	if (v->missing.n > 0) {
		err_set(err, ERR_FAILED,
		    "%s first, because the rest is damaged too",
		    missing_report(&v->missing, v->r));
		note_damage(v->r);
		return -1;
	}
	note_damage(v->r);
	if (t->args.backup.refilled)
		return err_set(err, ERR_FAILED,
		    "%zu of the %zu backups of %s are intact, but %s still has "
		    "a bad file. "
		    "On its server, run borg check --repair --repository-only "
		    "on it",
		    v->intact, v->r->nbackups, t->args.vm, v->r->location);
	printf("To heal them with the data that %s still has: xendeck backup "
	       "repair %s\n",
	    t->args.vm, t->args.vm);
	if (v->is_sound)
		puts("To read one with its gaps, add --salvage to backup "
		     "extract or backup restore --as.");
	return err_set(err, ERR_FAILED, "damaged backups of %s: %s",
	    repository_subject(t),
	    v->damaged.n > 0 ? words_text(ids, sizeof ids, &v->damaged) :
			       "none, but the repository needs a repair");
}

static int
report(const struct verifier *v, struct err *err)
{
	struct taskrun *t = v->r->t;
	char ids[IDS_TEXT];

	if (v->is_sound && v->damaged.n + v->incurable.n > 0)
		puts("If borg 1.2.4 or older has left gaps, a newer borg "
		     "refuses the whole repository. "
		     "Salvage and delete those backups, or see \"A newer "
		     "borg\" in upgrade.md.");
	if (v->damaged.n > 0 || !v->is_sound)
		return report_damage(v, err);
	unlink(repository_cache_file(v->r, "damaged"));
	if (v->missing.n > 0)
		return err_set(err, ERR_FAILED, "%s",
		    missing_report(&v->missing, v->r));
	if (v->intact == 0) {
		puts(PROGRESS_VERDICT " " BACKUPSTATE_RUINED);
		return err_set(err, ERR_FAILED, "%s has no intact backup",
		    repository_subject(t));
	}
	missing_report_other_disks(v->r);
	if (v->has_skipped_data)
		puts("borg check --verify-data did not fit between two "
		     "backups, so the data of the older backups was checked "
		     "only by the CRCs in the store");
	if (!v->fetches_all)
		puts(
		    "the server has checked the older backups by its CRCs; all "
		    "data is fetched once a month");
	if (v->incurable.n == 0)
		printf("all backups of %s are intact\n", repository_subject(t));
	else
		printf("%zu of the %zu backups of %s are intact; the repair "
		       "has left gaps in %s, "
		       "which only --salvage can read\n",
		    v->intact, v->r->nbackups, repository_subject(t),
		    words_text(ids, sizeof ids, &v->incurable));
	return 0;
}

static int
list_backups(struct verifier *v, struct err *err)
{
	while (repository_refresh_fully(v->r, err) != 0) {
		if (resume(v, err))
			continue;
		if (v->r->fault == BORG_DAMAGED)
			note_damage(v->r);
		return err_prefix(err, "cannot verify the backups of %s",
		    repository_subject(v->r->t));
	}
	note_progress(v);
	return 0;
}

/* A backup that is waiting goes first, or it would meet the next step, which
 * prunes. */
static int
let_backup_pass(struct verifier *v, struct err *err)
{
	return tool_check_cancel(err) == 0 || resume(v, err) ? 0 : -1;
}

/* Backups that are made meanwhile are left to the next verification, unless
 * they have replaced all the others. Then the newest is read. */
static int
verify_backups(struct verifier *v, struct err *err)
{
	struct repository *r = v->r;

	for (size_t i = r->nbackups; i-- > 0;)
		if (verify_backup(v, r->backups[i].id, err) != 0)
			return -1;
	while (v->intact == 0 && v->deleted > 0 && v->damaged.n == 0 &&
	    v->later.nbackups > 0) {
		r->archives = v->later.archives;
		r->backups = v->later.backups;
		r->nbackups = v->later.nbackups;
		v->deleted = 0;
		if (verify_backup(v, r->backups[r->nbackups - 1].id, err) != 0)
			return -1;
	}
	return 0;
}

/* Damage that was found still counts if the rest stays unknown. */
static int
verify(struct verifier *v, struct err *err)
{
	struct repository *r = v->r;
	const char *settled = repository_read_cache(r, SETTLED);

	v->was_settled = settled != NULL ? settled : "";
	v->was_damaged = is_marked_damaged(r) || r->t->args.backup.refilled;
	if (list_backups(v, err) != 0)
		return -1;
	v->missing = missing_find(r);
	if (check_repository(v, err) != 0)
		return -1;
	if (verify_backups(v, err) == 0 && let_backup_pass(v, err) == 0 &&
	    repository_write_cache(r, SETTLED,
		v->settled.len > 0 ? v->settled.p : "", err) == 0)
		return report(v, err);
	if (v->damaged.n == 0 && v->is_sound)
		return -1;
	note_damage(r);
	return err_prefix(err, "%s is damaged", r->location);
}

int
backups_step_verify(struct taskrun *t, struct err *err)
{
	struct repository r;
	struct verifier v = {
		.r = &r, .is_sound = true, .settled = BUF_INIT(BUF_UNLIMITED)
	};
	int rc = verify_yield_open(&v.yield, &r, t, err);

	if (rc == 0)
		rc = verify(&v, err);
	verify_yield_close(&v.yield);
	buf_free(&v.settled);
	return rc;
}

/* It takes no lock, so that another job cannot make it lose the result. */
int
backup_verify_record_test(struct taskrun *t, bool passed, const char *verdict,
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
