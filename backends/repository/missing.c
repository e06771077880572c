/* Compares a repository with the record of its backups. Whoever deletes backups
 * can delete the record there too, so each machine has its own, for each of
 * borg's repository IDs: disks may take turns at one location. The record in
 * the repository is the comment of its archive expected.VERSION. */
#include "backends/repository/missing.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "backends/os/clock.h"
#include "backends/repository/preempt.h"
#include "backends/repository/successor.h"
#include "core/base/str.h"
#include "core/model/backupstate.h"
#include "core/model/removal.h"
#include "core/restore/storerecipe.h"
#include "core/xen/progress.h"

#define RECORD "expected."
#define ALARM  "missing." /* in the cache: its text, while that lasts */

enum { NAMED_IN_ALARM = 2, NAMED_IN_REPORT = 24 };

/* --- The records --- */

static const char *
file_of(const struct repository *r, const char *kind, const char *id)
{
	return taskrun_text(r->t, "%s%.16s", kind, repository_encode(r->t, id));
}

/* A successor goes on with the record of the repository before it. */
static const char *
own_file(const struct repository *r, const char *kind)
{
	return file_of(r, kind,
	    r->earlier.id != NULL ? r->earlier.id : r->archives.id);
}

/* Returns the files of that kind about the location's other repositories. */
static struct repository_names
other_files(const struct repository *r, const char *kind)
{
	struct repository_names all = { 0 }, others = { 0 };

	repository_add_entries(&all, r->t, r->cache);
	for (size_t i = 0; i < all.n; i++)
		if (str_begins(all.v[i], kind) &&
		    !str_begins(all.v[i], own_file(r, kind)))
			repository_add_name(&others, r->t, all.v[i]);
	return others;
}

static long
version_of(const struct borg_archive *a)
{
	const char *digits = str_after(a->name, RECORD);

	if (digits == NULL || strlen(digits) > 8)
		return 0;
	return strtol(digits, NULL, 10);
}

/* Returns the newest record in the repository, or an empty one. */
static struct borg_archive
stored_record(const struct repository *r)
{
	struct borg_archive newest = { .name = "", .comment = "" };

	for (size_t i = 0; i < r->archives.n; i++)
		if (version_of(&r->archives.v[i]) > version_of(&newest))
			newest = r->archives.v[i];
	return newest;
}

/* Counts the backup's archives of disks and boot files. */
static long
count_parts(const struct repository *r, const char *id)
{
	long n = 0;

	for (size_t i = 0; i < r->archives.n; i++) {
		const char *part = str_after(r->archives.v[i].name, id);

		n += part != NULL && !str_same(part, ".manifest") &&
		    !str_same(part, ".keep") && !str_same(part, ".hold");
	}
	return n;
}

/* A backup may outlive its recorded deletion, or be rolled back. */
static void
add_present(struct expected *e, const struct repository *r)
{
	for (size_t i = 0; i < r->nbackups; i++) {
		struct expected_backup *b = expected_entry(e, r->backups[i].id);
		long parts = count_parts(r, b->id);

		b->is_kept = r->backups[i].note != NULL;
		if (parts > b->parts)
			b->parts = parts;
		b->deleted = 0;
	}
}

/* Whether the repository began after all that this machine has seen in its
 * place. The backups of disks that take turns overlap in time. */
static bool
is_replacement(const struct repository *r)
{
	const struct repository_names files = other_files(r, RECORD);
	size_t earlier = 0, later = 0;

	for (size_t i = 0; i < files.n; i++) {
		const char *text = repository_read_cache(r, files.v[i]);
		struct expected e;

		expected_parse(&e, text != NULL ? text : "");
		for (size_t j = 0; j < e.n; j++) {
			if (e.v[j].deleted != 0)
				continue;
			if (strcmp(e.v[j].id, r->backups[0].id) < 0)
				earlier++;
			else
				later++;
		}
		expected_free(&e);
	}
	return earlier > 0 && later == 0;
}

static void
add_earlier(struct expected *e, const struct repository *r, const char *id)
{
	if (repository_read_cache(r, "new") == NULL)
		expected_entry(e, taskrun_text(r->t, EXPECTED_BEFORE "%s", id));
}

static void
load(struct expected *e, const struct repository *r)
{
	const char *own = repository_read_cache(r, own_file(r, RECORD));
	const char *comment = stored_record(r).comment;
	struct expected stored;

	expected_parse(e, own != NULL ? own : "");
	if (e->n == 0 && r->nbackups > 0 && is_replacement(r))
		add_earlier(e, r, r->backups[0].id);
	expected_parse(&stored, comment != NULL ? comment : "");
	expected_merge(e, &stored);
	expected_free(&stored);
	add_present(e, r);
}

static const char *
text_of(const struct expected *e, struct taskrun *t, size_t most)
{
	struct buf b = BUF_INIT(BUF_UNLIMITED);
	const char *text;

	expected_print(&b, e, most);
	text = arena_strdup(&t->mem, b.p);
	buf_free(&b);
	return text;
}

/* A successor gets a copy, since the repository before it may vanish. */
static int
save(const struct expected *e, const struct repository *r, struct err *err)
{
	const char *text = text_of(e, r->t, SIZE_MAX);

	if (r->earlier.id != NULL &&
	    repository_write_cache(r, file_of(r, RECORD, r->archives.id), text,
		err) != 0)
		return -1;
	return repository_write_cache(r, own_file(r, RECORD), text, err);
}

void
missing_report_removal(const struct repository *r, int64_t removed_s)
{
	if (removed_s == 0 ||
	    llabs(clock_wall_s() - removed_s) > REMOVAL_REPORTED_MS / 1000)
		return;
	printf(PROGRESS_REMOVAL " %" PRId64 " %s in %s\n", removed_s,
	    repository_decode(r->t, str_base_name(r->cache)),
	    taskrun_store_name(r->t));
	fflush(stdout);
}

int
missing_record(struct repository *r, const struct repository_names *deleted,
    enum missing_cause cause, struct err *err)
{
	const struct borg_archive last = stored_record(r);
	struct expected e;
	int rc;

	load(&e, r);
	if (e.version < version_of(&last))
		e.version = version_of(&last);
	e.version++;
	for (size_t i = 0; i < deleted->n; i++)
		expected_entry(&e, deleted->v[i])->deleted = e.version;
	/* Each has its own time, as the one before may be acknowledged. */
	if (cause == MISSING_REMOVAL)
		e.removed_s = clock_wall_s() + (clock_wall_s() == e.removed_s);
	expected_trim(&e, EXPECTED_STORED);
	rc = repository_create(r, taskrun_text(r->t, RECORD "%ld", e.version),
	    text_of(&e, r->t, EXPECTED_STORED), NULL, err);
	if (rc == 0) {
		missing_report_removal(r, e.removed_s);
		rc = save(&e, r, err);
	}
	expected_free(&e);
	return rc;
}

void
missing_add_old_records(struct repository_names *archives,
    const struct repository *r)
{
	for (size_t i = 0; i < r->archives.n; i++)
		if (version_of(&r->archives.v[i]) > 0)
			repository_add_name(archives, r->t,
			    r->archives.v[i].name);
}

void
missing_expect_earlier(const struct repository *r, const char *id)
{
	struct expected e;

	load(&e, r);
	if (e.n == 0 && e.version == 0) {
		add_earlier(&e, r, id);
		save(&e, r, NULL);
	}
	expected_free(&e);
}

/* --- The comparison --- */

static bool
is_present(const struct expected_backup *b, const struct repository *r)
{
	const char *limit = str_after(b->id, EXPECTED_BEFORE);

	if (limit != NULL)
		return r->nbackups > 0 && strcmp(r->backups[0].id, limit) < 0;
	for (size_t i = 0; i < r->nbackups; i++)
		if (str_same(r->backups[i].id, b->id))
			return count_parts(r, b->id) >= b->parts;
	return false;
}

static int
by_importance(const void *x, const void *y)
{
	const struct expected_backup *a = x, *b = y;

	if (a->is_kept != b->is_kept)
		return a->is_kept ? -1 : 1;
	return strcmp(a->id, b->id);
}

/* While damage hides a newer record, another machine's deletions are unknown.
 */
struct missing
missing_find(const struct repository *r)
{
	const struct borg_archive last = stored_record(r);
	struct missing m = { 0 };
	struct expected e;
	bool is_known;

	load(&e, r);
	m.removed_s = e.removed_s;
	is_known = last.comment != NULL || version_of(&last) <= e.version;
	m.v = arena_array(&r->t->mem, e.n + 1, sizeof *m.v);
	for (size_t i = 0; is_known && i < e.n; i++) {
		struct expected_backup *b = &e.v[i];

		if (b->deleted != 0)
			continue;
		if (!is_present(b, r))
			m.v[m.n++] = *b;
		else if (str_begins(b->id, EXPECTED_BEFORE))
			b->deleted =
			    e.version + 1; /* their IDs are known now */
	}
	qsort(m.v, m.n, sizeof *m.v, by_importance);
	save(&e, r, NULL);
	if (r->nbackups > 0)
		unlink(repository_cache_file(r, "new"));
	if (is_known && m.n == 0)
		unlink(repository_cache_file(r, own_file(r, ALARM)));
	expected_free(&e);
	return m;
}

bool
missing_has(const struct missing *m, const char *id)
{
	for (size_t i = 0; i < m->n; i++)
		if (str_same(m->v[i].id, id))
			return true;
	return false;
}

/* --- Reports --- */

static const char *
names_of(const struct missing *m, struct taskrun *t, size_t most,
    const char *between)
{
	const char *text = "";

	for (size_t i = 0; i < m->n && i < most; i++) {
		const char *limit = str_after(m->v[i].id, EXPECTED_BEFORE);

		text = taskrun_text(t, "%s%s%s%s%s", text, i > 0 ? between : "",
		    limit != NULL ? "all before " : "",
		    limit != NULL ? limit : m->v[i].id,
		    m->v[i].is_kept ? " (kept)" : "");
	}
	if (m->n <= most)
		return text;
	return taskrun_text(t, "%s%sand %zu more", text, between, m->n - most);
}

/* Another host may take guard over, and must find the same backups missing. If
 * this fails, the next report tries again. */
static void
tell_other_machines(const struct missing *m, struct repository *r)
{
	const char *stored = stored_record(r).comment;
	struct err ignored;

	for (size_t i = 0; stored != NULL && i < m->n; i++)
		if (strstr(stored, m->v[i].id) == NULL) {
			missing_record(r, &(struct repository_names){ 0 },
			    MISSING_ROUTINE, &ignored);
			return;
		}
}

const char *
missing_report(const struct missing *m, struct repository *r)
{
	struct taskrun *t = r->t;
	const char *text = taskrun_text(t, "backups have vanished from %s: %s",
	    t->conf->nstores > 0 ? taskrun_store_name(t) : "the store",
	    names_of(m, t, NAMED_IN_ALARM, ", "));

	tell_other_machines(m, r);
	repository_write_cache(r, own_file(r, ALARM), text, NULL);
	printf(PROGRESS_VERDICT " " BACKUPSTATE_MISSING "%s\n", text);
	return taskrun_text(t, "%s; run: xendeck backup missing %s", text,
	    t->args.vm);
}

void
missing_report_other_disks(const struct repository *r)
{
	const struct repository_names files = other_files(r, ALARM);
	const char *text =
	    files.n > 0 ? repository_read_cache(r, files.v[0]) : NULL;

	if (text == NULL)
		return;
	printf(PROGRESS_VERDICT " " BACKUPSTATE_MISSING "on another disk, %s\n",
	    text);
	printf("on another disk, %s; mount that disk, and run: xendeck backup "
	       "missing %s\n",
	    text, r->t->args.vm);
}

/* Such a disk may never come back. */
static void
give_up_other_disks(const struct repository *r)
{
	const struct repository_names files = other_files(r, ALARM);

	for (size_t i = 0; i < files.n; i++)
		unlink(repository_cache_file(r, files.v[i]));
}

static void
print_way_back(const struct repository *r)
{
	const char *name = r->cache + strlen(taskrun_store_cache(r->t)) + 1;
	struct buf folder = BUF_INIT(BUF_UNLIMITED);
	struct confstore_url u;

	puts("Do not run borg compact by hand: it makes the deletion final.");
	if (r->host_borg == NULL &&
	    confstore_read_url(&u, taskrun_store(r->t))) {
		storerecipe_put_folder(&folder, &u);
		printf("If %s keeps dated copies, go back to one within 14 "
		       "days. As root there:\n"
		       "   xendeck-store list %s\n"
		       "   xendeck-store back %s DATE %s\n",
		    u.server, folder.p, folder.p, name);
		if (successor_is_known(r))
			printf(
			    "   xendeck-store back %s DATE %s" SUCCESSOR_SUFFIX
			    "\n",
			    folder.p, name);
		puts("Otherwise see \"Backups that vanish\" in backup.md.");
	}
	printf("To give them up: xendeck backup missing %s --store %s "
	       "--accept\n",
	    r->t->args.vm, taskrun_store_name(r->t));
	buf_free(&folder);
}

static int
accept_loss(const struct missing *m, struct repository *r, struct err *err)
{
	struct repository_names ids = { 0 };

	for (size_t i = 0; i < m->n; i++)
		repository_add_name(&ids, r->t, m->v[i].id);
	if (missing_record(r, &ids, MISSING_REMOVAL, err) != 0)
		return -1;
	unlink(repository_cache_file(r, own_file(r, ALARM)));
	missing_report_other_disks(r);
	printf("gave up the missing backups of %s: %s\n",
	    repository_subject(r->t), names_of(m, r->t, NAMED_IN_ALARM, ", "));
	return 0;
}

static int
review(struct repository *r, struct err *err)
{
	const struct missing m = missing_find(r);

	if (m.n == 0 && stored_record(r).comment == NULL)
		return err_set(err, ERR_FAILED,
		    "%s is damaged; run: xendeck backup repair %s", r->location,
		    r->t->args.vm);
	if (m.n == 0) {
		printf("no backup of %s is missing from %s\n", r->t->args.vm,
		    r->location);
		if (r->t->args.backup.release)
			give_up_other_disks(r);
		missing_report_other_disks(r);
		return 0;
	}
	if (r->t->args.backup.release)
		return accept_loss(&m, r, err);
	missing_report(&m, r);
	printf("Missing from %s:\n  %s\n", r->location,
	    names_of(&m, r->t, NAMED_IN_REPORT, "\n  "));
	print_way_back(r);
	return err_set(err, ERR_FAILED,
	    "backups of %s are missing that xendeck did not delete",
	    repository_subject(r->t));
}

int
backups_step_missing(struct taskrun *t, struct err *err)
{
	struct repository r;
	int rc = -1;

	if (preempt_open(&r, t, err) == 0 &&
	    repository_refresh_fully(&r, err) == 0)
		rc = review(&r, err);
	repository_close(&r);
	return rc;
}
