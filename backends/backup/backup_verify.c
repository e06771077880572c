/* The step that verifies a repository. It fetches each chunk once. If a backup
 * is new, the chunks give the checksums of all disks; otherwise borg's own
 * check proves that nothing has changed. A disk is read by itself only in
 * doubt.
 *
 * Restores pass over a FAILED backup, so only evidence about its data marks it,
 * and never a failure to reach it. */
#include <inttypes.h>
#include <stdio.h>
#include <unistd.h>

#include "backends/backup/backup_read.h"
#include "backends/backup/backups.h"
#include "backends/backup/borg_check.h"
#include "backends/backup/borg_chunks.h"
#include "backends/backup/missing.h"
#include "backends/backup/preempt.h"
#include "core/base/hash.h"
#include "core/base/str.h"
#include "core/model/backupstate.h"
#include "core/xen/progress.h"

/* The cache's file with a line for each backup that has matched its checksums,
 * or has gaps that backup repair could not fill. */
#define SETTLED "settled"

enum verdict { INTACT, DAMAGED, UNKNOWN };
enum { NAMED = 5 };

/* Backups for a message, which names the first few. */
struct tally {
	const char *ids;
	size_t n;
};

struct verifier {
	struct repository *r;
	struct missing missing;
	struct borg_chunks chunks; /* empty unless all were read */
	bool is_sound;             /* by borg check */
	const char *was_settled;
	struct buf settled;
	struct tally damaged, incurable;
	size_t intact;
};

/* --- One backup --- */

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

/* Judges a disk by the chunks that were read. UNKNOWN: it must be read. */
static enum verdict
add_up_disk(const struct verifier *v, const char *id,
    const struct manifest_entry *d)
{
	struct borg_chunks own = { 0 };
	enum verdict verdict = UNKNOWN;
	struct cksum_state state;
	char sum[CKSUM_TEXT];
	struct err ignored;

	if (v->chunks.n > 0 &&
	    borg_chunks_of_archive(&own, v->r,
		repository_archive(v->r, id, d->vdev), &ignored) == 0 &&
	    borg_chunks_sum(&state, &own, &v->chunks)) {
		cksum_format(sum, &state);
		if (borg_chunks_lost_bytes(&own) > 0)
			verdict = DAMAGED;
		else if (state.bytes == (uint64_t)d->bytes &&
		    (d->sum[0] == '\0' || str_same(sum, d->sum)))
			verdict = INTACT;
	}
	borg_chunks_free(&own);
	return verdict;
}

static enum verdict
judge_disk(const struct verifier *v, const char *id,
    const struct manifest_entry *d, struct err *err)
{
	enum verdict verdict;

	if (!repository_has(v->r, id, d->vdev))
		return DAMAGED;
	verdict = add_up_disk(v, id, d);
	if (verdict != UNKNOWN)
		return verdict;
	if (backup_read_check(v->r, id, d, err) != 0)
		return judge_failure(v->r);
	return INTACT;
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
	    verdict == INTACT ? "intact" : "incurable");
}

static enum verdict
settled_verdict(const struct verifier *v, const char *id)
{
	if (strstr(v->was_settled, line_of(v->r, id, DAMAGED)) != NULL)
		return DAMAGED;
	if (strstr(v->was_settled, line_of(v->r, id, INTACT)) != NULL &&
	    str_begins(repository_result(v->r, id, "verified"), "ok"))
		return INTACT;
	return UNKNOWN;
}

static enum verdict
judge_backup(const struct verifier *v, const char *id, struct err *err)
{
	enum verdict verdict = settled_verdict(v, id);
	bool has_borg_read_it = v->is_sound && v->chunks.n == 0;
	struct manifest_disks disks;

	if (verdict != UNKNOWN && has_borg_read_it)
		return verdict;
	verdict = read_manifest(&disks, v->r, id, err);
	for (size_t i = 0; verdict == INTACT && i < disks.n; i++)
		verdict = judge_disk(v, id, &disks.v[i], err);
	return verdict;
}

static void
count(struct tally *tally, struct taskrun *t, const char *id)
{
	if (tally->n++ < NAMED)
		tally->ids = taskrun_text(t, "%s %s", tally->ids, id);
}

static int
verify_backup(struct verifier *v, const char *id, struct err *err)
{
	struct taskrun *t = v->r->t;
	enum verdict verdict = judge_backup(v, id, err);

	if (verdict == UNKNOWN)
		return err_prefix(err, "cannot verify backup %s of %s", id,
		    repository_subject(t));
	if (verdict == INTACT) {
		v->intact++;
		buf_puts(&v->settled, line_of(v->r, id, verdict));
	} else if (t->args.backup.refilled ||
	    settled_verdict(v, id) == DAMAGED) {
		count(&v->incurable, t, id);
		buf_puts(&v->settled, line_of(v->r, id, verdict));
	} else if (!missing_has(&v->missing, id)) {
		count(&v->damaged, t, id);
		return repository_mark_damaged(v->r, id, err);
	}
	return repository_record(v->r, id, "verified", verdict == INTACT, err);
}

/* --- The repository --- */

static int
read_repository(struct verifier *v, struct err *err)
{
	struct repository *r = v->r;
	bool has_new = false;

	for (size_t i = 0; i < r->nbackups; i++)
		has_new |= settled_verdict(v, r->backups[i].id) == UNKNOWN;
	if (has_new && borg_chunks_read_all(&v->chunks, r, err) != 0)
		borg_chunks_free(&v->chunks);
	if (tool_check_cancel(err) != 0)
		return -1;
	v->is_sound = borg_check(r, v->chunks.n == 0, err) == 0;
	if (v->is_sound || r->fault == BORG_DAMAGED)
		return 0;
	return err_prefix(err, "cannot verify the repository of %s",
	    repository_subject(r->t));
}

static const char *
text_of(const struct tally *tally, struct taskrun *t)
{
	if (tally->n <= NAMED)
		return tally->ids;
	return taskrun_text(t, "%s and %zu more", tally->ids, tally->n - NAMED);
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
	return err_set(err, ERR_FAILED, "damaged backups of %s:%s",
	    repository_subject(t),
	    v->damaged.n > 0 ? text_of(&v->damaged, t) :
			       " none, but the repository needs a repair");
}

static int
report(const struct verifier *v, struct err *err)
{
	struct taskrun *t = v->r->t;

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
	if (v->intact == 0)
		return err_set(err, ERR_FAILED, "%s has no intact backup",
		    repository_subject(t));
	missing_report_other_disks(v->r);
	if (v->incurable.n == 0)
		printf("all backups of %s are intact\n", repository_subject(t));
	else
		printf("%zu of the %zu backups of %s are intact; the repair "
		       "has left gaps in%s, "
		       "which only --salvage can read\n",
		    v->intact, v->r->nbackups, repository_subject(t),
		    text_of(&v->incurable, t));
	return 0;
}

static int
verify(struct repository *r, struct err *err)
{
	const char *settled = repository_read_cache(r, SETTLED);
	struct verifier v = { .r = r,
		.was_settled = settled != NULL ? settled : "",
		.settled = BUF_INIT(BUF_UNLIMITED),
		.damaged.ids = "",
		.incurable.ids = "" };
	int rc;

	if (repository_refresh(r, err) != 0) {
		if (r->fault == BORG_DAMAGED)
			note_damage(r);
		return err_prefix(err, "cannot verify the backups of %s",
		    repository_subject(r->t));
	}
	v.missing = missing_find(r);
	rc = read_repository(&v, err);
	for (size_t i = 0; rc == 0 && i < r->nbackups; i++)
		rc = verify_backup(&v, r->backups[i].id, err);
	if (rc == 0)
		rc = repository_write_cache(r, SETTLED,
		    v.settled.len > 0 ? v.settled.p : "", err);
	if (rc == 0)
		rc = report(&v, err);
	borg_chunks_free(&v.chunks);
	buf_free(&v.settled);
	return rc;
}

struct preemption {
	int mark;
	bool has_come;
};

static bool
is_preempted(void *arg)
{
	struct preemption *p = arg;

	p->has_come |= preempt_is_due(p->mark);
	return p->has_come;
}

int
backups_step_verify(struct taskrun *t, struct err *err)
{
	struct preemption p;
	struct repository r;
	int rc = preempt_open_background(&p.mark, &r, t, err);

	while (rc == 0) {
		p.has_come = false;
		tool_interrupt_when(is_preempted, &p);
		rc = verify(&r, err);
		tool_interrupt_when(NULL, NULL);
		if (rc == 0 || !p.has_come)
			break;
		rc = preempt_yield(p.mark, &r, err);
	}
	repository_close(&r);
	spawn_close_fd(&p.mark);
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
