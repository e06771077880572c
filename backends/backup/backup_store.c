/* The steps that make a backup: open, store for each disk, and commit. Until
 * commit has written the manifest, the archives are no backup, and the next
 * prune deletes them. If the VM may be unchanged, open leaves its boot files to
 * the first disk's step, which compares all disks: backup_unchanged.h. */
#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "backends/backup/backup_changes.h"
#include "backends/backup/backup_host.h"
#include "backends/backup/backup_prune.h"
#include "backends/backup/backup_routine.h"
#include "backends/backup/backup_surge.h"
#include "backends/backup/backup_unchanged.h"
#include "backends/os/clock.h"
#include "backends/pool/bootfile.h"
#include "backends/pool/hostcall.h"
#include "backends/pool/sectors.h"
#include "backends/pool/spacewatch.h"
#include "backends/repository/backup_browse.h"
#include "backends/repository/backup_difference.h"
#include "backends/repository/catalog.h"
#include "backends/repository/keycopy.h"
#include "backends/repository/manifest.h"
#include "backends/repository/missing.h"
#include "backends/repository/preempt.h"
#include "backends/repository/repostate.h"
#include "backends/repository/storelogin.h"
#include "backends/repository/storeprobe.h"
#include "backends/repository/storeroom.h"
#include "core/base/str.h"
#include "core/base/utc.h"
#include "core/model/backupstate.h"
#include "core/storage/backup.h"
#include "core/xen/defread.h"
#include "core/xen/needs.h"
#include "core/xen/progress.h"

/* Notes of the job. */
#define MAY_STAND                                                              \
	"backup may stand"     /* the last one's ID, until it is decided */
#define STANDS "backup stands" /* that ID, if nothing has changed */

struct archive_sink {
	struct sink sink;
	struct tool borg;
};

static bool
is_in_use(const struct repository *r, const char *id)
{
	for (size_t i = 0; i < r->archives.n; i++)
		if (strncmp(r->archives.v[i].name, id, strlen(id)) == 0)
			return true;
	for (size_t i = 0; i < r->nbackups; i++) /* a routine one lists none */
		if (strcmp(r->backups[i].id, id) == 0)
			return true;
	return false;
}

static int
note_id(const struct repository *r, struct err *err)
{
	int64_t ms = clock_wall_ms();
	char id[UTC_STAMP];

	while (is_in_use(r, utc_stamp(id, ms)))
		ms += 1000;
	return taskrun_note(r->t, "backup id", id, err);
}

static int
note_definition(struct taskrun *t, struct err *err)
{
	const char *text = hostcall(t, t->args.backup.def_host,
	    TOOL_ARGV("cat", t->args.backup.def), err);

	return text != NULL ? taskrun_note(t, "backup def", text, err) : -1;
}

/* Format 1 has no escapes. */
static const char *
as_field(struct taskrun *t, const char *text)
{
	char *field = arena_strdup(&t->mem, text);

	for (char *s = field; (s = strpbrk(s, "\t\n")) != NULL;)
		*s = '?';
	return field;
}

/* The manifest's lines about the disks that are left out. */
static int
note_omitted(struct taskrun *t, struct err *err)
{
	const char *lines = "";

	for (size_t i = 0; i < t->args.backup.omitted.n; i++) {
		const struct omitted_disk *o = &t->args.backup.omitted.v[i];
		const struct disk d = { t->args.host, o->path, o->format };
		int64_t bytes;

		if ((bytes = disk_size(t, &d, err)) < 0)
			return -1;
		lines = taskrun_text(t, "%somitted\t%s\t%" PRId64 "\t%s\n",
		    lines, as_field(t, o->vdev), bytes, as_field(t, d.path));
	}
	return lines[0] != '\0' ?
	    taskrun_note(t, "backup omitted", lines, err) :
	    0;
}

static int store_boot_files(struct repository *r, struct err *err);

/* The note "backup KEY"; NULL and why. */
static const char *
recall(struct taskrun *t, const char *key, struct err *err)
{
	const char *value;

	if (taskrun_recall(t, taskrun_text(t, "backup %s", key), &value, err) !=
	    0)
		return NULL;
	if (value == NULL)
		err_set(err, ERR_FAILED,
		    "the job has lost its note \"%s\"; run the backup again",
		    key);
	return value;
}

/* Another job's lock says nothing bad about the VM's backups. */
static int
open_for_backup(struct repository *r, struct taskrun *t, struct err *err)
{
	if (preempt_begin_backup(r, t, err) == 0)
		return 0;
	if (r->fault == BORG_LOCKED)
		puts(PROGRESS_VERDICT " " BACKUPSTATE_BUSY);
	return -1;
}

static int
prepare(struct repository *r, struct err *err)
{
	struct err later; /* the backup's end tries again, and reports it */

	if (repository_prepare(r, err) == 0) {
		if (r->archives.n == 0)
			keycopy_save(r, &later);
		return 0;
	}
	if (r->fault == BORG_LOCKED)
		puts(PROGRESS_VERDICT " " BACKUPSTATE_LOCKED);
	if (r->location[0] == '/' && storeprobe_is_full(r->t))
		storeprobe_report(r->t);
	return storeprobe_report_failure(r->t, err);
}

/* Begins the error with what the attempt has cost. */
static int
refuse_for_room(struct taskrun *t, struct err *err)
{
	const char *news = NULL;
	struct repository r;
	struct err ignored;

	if (repository_select_own(&r, t, &ignored) == 0)
		news = backup_prune_take_news(&r);
	return news != NULL ? err_prefix(err, "%s", news) : -1;
}

/* A scheduled backup prunes at its end, which it would never reach in a full
 * store. That later step reports any error of the pruning. */
static int
make_room(struct taskrun *t, struct err *err)
{
	int rc = storeroom_check(t, err);
	bool is_in_reserve = rc != 0 && err->reason == BECAUSE_IN_RESERVE;
	struct err ignored;

	if (t->args.backup.keep[0] == '\0' || (rc != 0 && !is_in_reserve))
		return rc;
	if (is_in_reserve || t->args.backup.was_full || storeprobe_is_full(t))
		backup_prune_for_room(t, &ignored);
	if (is_in_reserve && storeroom_check(t, err) != 0)
		return refuse_for_room(t, err);
	return 0;
}

static const char *
retention_in(const struct taskrun *t, const char *store)
{
	const struct path_pairs *all = &t->args.backup.retentions;

	for (size_t i = 0; i < all->n; i++)
		if (strcmp(all->v[i].from, store) == 0)
			return all->v[i].to;
	return "";
}

/* The file "empty" spares a first backup a second listing. */
static int
check_store(struct taskrun *t, const char *store, struct err *err)
{
	struct repository r;
	int rc;

	t->args.backup.store = store;
	t->args.backup.keep = retention_in(t, store);
	if (make_room(t, err) != 0)
		return -1;
	rc = open_for_backup(&r, t, err);
	if (rc == 0)
		rc = prepare(&r, err);
	if (rc == 0 && r.archives.n == 0)
		rc = repository_write_cache(&r, "empty", "", err);
	repository_close(&r);
	return rc;
}

static int
check_hour(const struct taskrun *t, struct err *err)
{
	if (t->args.backup.latest_ms == 0 ||
	    clock_wall_s() <= t->args.backup.latest_ms / 1000)
		return 0;
	return err_set(err, ERR_FAILED,
	    "its turn came too late for a shutdown, so it waits for the next "
	    "night. "
	    "To give it its own time, run: xendeck protect %s --at TIME",
	    t->args.vm);
}

/* One store is enough. The error is that of the first. */
int
backups_step_check(struct taskrun *t, struct err *err)
{
	const struct step_texts *stores = &t->args.backup.checked_stores;
	struct err later;

	for (size_t i = 0; i < stores->n; i++)
		if (check_store(t, stores->v[i], i == 0 ? err : &later) == 0)
			return check_hour(t, err);
	return -1;
}

/* Returns what the manifest depends on, for backup_routine_begin; NULL and why.
 */
static const char *
manifest_facts(struct taskrun *t, const char *def, struct err *err)
{
	const struct backup_args *a = &t->args.backup;
	const char *facts = a->omitted.n > 0 ? recall(t, "omitted", err) : "";

	if (facts == NULL)
		return NULL;
	for (size_t i = 0; i < t->args.disks.n; i++)
		facts =
		    taskrun_text(t, "%sdisk %s\n", facts, t->args.disks.v[i]);
	for (size_t i = 0; i < t->args.snap.disks.n; i++)
		facts = taskrun_text(t, "%slive %s\n", facts,
		    t->args.snap.disks.v[i].from);
	return taskrun_text(t,
	    "%svm %s on %s\nautostart %s\nencrypted %d\n%s\n", facts,
	    t->args.vm, t->args.host, a->autostart, t->args.volume.encrypted,
	    def);
}

static int
begin(struct repository *r, struct err *err)
{
	const bool is_empty = unlink(repository_cache_file(r, "empty")) == 0;
	struct taskrun *t = r->t;
	const char *def, *facts;
	int is_routine;

	if (note_definition(t, err) != 0 || note_omitted(t, err) != 0 ||
	    (def = recall(t, "def", err)) == NULL ||
	    (facts = manifest_facts(t, def, err)) == NULL ||
	    (is_routine = backup_routine_begin(r, facts, err)) < 0 ||
	    (!is_routine && !is_empty && prepare(r, err) != 0) ||
	    note_id(r, err) != 0)
		return -1;
	taskrun_forget(t, MAY_STAND); /* this step may be repeated */
	if (!is_routine || !backup_unchanged_is_possible(r, def))
		return store_boot_files(r, err);
	if (taskrun_note(t, "backup def host", t->args.backup.def_host, err) !=
	    0)
		return -1;
	return taskrun_note(t, MAY_STAND, r->backups[r->nbackups - 1].id, err);
}

int
backups_step_open(struct taskrun *t, struct err *err)
{
	struct repository r;
	int rc = -1;

	if (make_room(t, err) != 0)
		return -1;
	if (open_for_backup(&r, t, err) == 0)
		rc = begin(&r, err);
	repository_close(&r);
	return rc == 0 ? 0 : storeprobe_report_failure(t, err);
}

static int
sink_failed(const struct archive_sink *a, struct err *err)
{
	enum borg_fault fault;

	borg_explain(&a->borg, &fault, err);
	return -1;
}

static int
sink_write(struct sink *s, int64_t offset, const void *data, size_t n,
    struct err *err)
{
	struct archive_sink *a = (struct archive_sink *)s;

	(void)offset;
	return tool_write(&a->borg, data, n, err) == 0 ? 0 :
							 sink_failed(a, err);
}

static int
sink_finish(struct sink *s, char sum[CKSUM_TEXT], struct err *err)
{
	struct archive_sink *a = (struct archive_sink *)s;

	sum[0] = '\0';
	return tool_finish(&a->borg, NULL, err) == 0 ? 0 : sink_failed(a, err);
}

#define CREATE_OPTIONS(r, bytes)                                               \
	repository_lock_wait(r), "--checkpoint-interval=0",                    \
	    "--compression=zstd,1", chunker_for(bytes)

/* Larger chunks keep borg's index small for a large disk. */
static const char *
chunker_for(int64_t bytes)
{
	return bytes > (int64_t)256 << 30 ? "--chunker-params=fixed,1048576" :
					    "--chunker-params=fixed,262144";
}

/* Returns the disk's size; -1 and why. */
static int64_t
stream(struct repository *r, const struct disk *d, const char *archive,
    struct mover *m, struct err *err)
{
	struct archive_sink to = {
		.sink = { .write = sink_write, .finish = sink_finish },
		.borg = TOOL_NONE,
	};
	struct source *from = disk_source(r->t, d, err);
	int64_t bytes = -1;

	if (from != NULL &&
	    borg_start(&to.borg, r->host_borg,
		TOOL_ARGV("create", CREATE_OPTIONS(r, from->bytes), archive,
		    "-"),
		err) == 0) {
		to.borg.stall_ms = BORG_CREATE_MS;
		mover_widen(to.borg.child.in);
		if (mover_copy(m, from, &to.sink, err) == 0)
			bytes = from->bytes;
	}
	tool_free(&to.borg);
	mover_free_source(from);
	return bytes;
}

/* As stream, by the cheaper way. */
static int64_t
copy_disk(struct repository *r, const struct disk *d, const char *archive,
    struct mover *m, struct err *err)
{
	int able = backup_host_is_able(r, d, err);
	int64_t bytes;

	if (able <= 0)
		return able < 0 ? -1 : stream(r, d, archive, m, err);
	bytes = disk_size(r->t, d, err);
	if (bytes < 0 ||
	    backup_host_store(r, d, bytes, archive,
		TOOL_ARGV(CREATE_OPTIONS(r, bytes)), m->sum, err) != 0)
		return -1;
	return bytes;
}

/* borg reuses a damaged chunk without noticing. */
static int
check_reused_chunks(struct repository *r, const char *archive, struct err *err)
{
	if ((!r->t->args.backup.read_back &&
		access(repository_cache_file(r, "damaged"), F_OK) != 0) ||
	    repository_run(r, TOOL_ARGV("extract", "--dry-run", archive), NULL,
		NULL, BORG_LONG_MS, err) == 0)
		return 0;
	if (r->fault != BORG_DAMAGED)
		return -1;
	puts(PROGRESS_VERDICT " " BACKUPSTATE_DAMAGED);
	return err_set(err, ERR_FAILED,
	    "%s is damaged; run: xendeck backup repair %s", r->location,
	    r->t->args.vm);
}

/* Returns the manifest's line about the need; NULL and why. A file that the
 * host has lost must not end the backups of the disks. */
static const char *
store_need(struct repository *r, const char *id, const struct need *n,
    struct err *err)
{
	struct taskrun *t = r->t;
	const struct disk file = { t->args.backup.def_host, n->path, "raw" };
	const char *archive = repository_archive(r, id, needs_noun(n));
	struct mover m = { .kb_s = t->conf->backup_kb_s };
	struct err why = { 0 };
	int64_t bytes;

	if (n->kind != NEED_DISK && !needs_is_carried(n))
		return "";
	if (n->kind == NEED_DISK || bootfile_check_size(t, &file, &why) != 0) {
		if (why.kind != ERR_UNREACHABLE)
			return taskrun_text(t, "lacks\t%s %s\n", needs_noun(n),
			    as_field(t, n->path));
		*err = why;
		return NULL;
	}
	bytes = stream(r, &file, archive, &m, err);
	if (bytes < 0 || check_reused_chunks(r, archive, err) != 0)
		return NULL;
	return taskrun_text(t, "boot\t%s\t%" PRId64 "\t%s\n", needs_noun(n),
	    bytes, m.sum);
}

static int
store_boot_files(struct repository *r, struct err *err)
{
	const char *id = recall(r->t, "id", err), *lines = "";
	const char *text = recall(r->t, "def", err);
	struct def d;

	if (id == NULL || text == NULL)
		return -1;
	def_read(&d, &r->t->mem, text, strlen(text));
	for (size_t i = 0; i < d.nneeds; i++) {
		const char *line = store_need(r, id, &d.needs[i], err);

		if (line == NULL)
			return -1;
		lines = taskrun_text(r->t, "%s%s", lines, line);
	}
	return lines[0] != '\0' ?
	    taskrun_note(r->t, "backup needs", lines, err) :
	    0;
}

/* Notes the fields of the disk's two lines in the manifest, after its vdev. */
static int
note_disk(struct taskrun *t, int64_t bytes, const struct mover *m,
    struct err *err)
{
	const char *vdev = t->args.backup.vdev;
	const char *origin = as_field(t, t->args.backup.origin);

	if (taskrun_note(t, taskrun_text(t, "backup sum %s", vdev),
		taskrun_text(t, "%s\t%" PRId64, m->sum, m->data_bytes),
		err) != 0)
		return -1;
	return taskrun_note(t, taskrun_text(t, "backup disk %s", vdev),
	    taskrun_text(t, "%" PRId64 "\t%s", bytes, origin), err);
}

/* The same for its lines "encrypted" and "sector". */
static int
note_sector(struct taskrun *t, const struct disk *d, struct err *err)
{
	int64_t bytes = sectors_of(t, d, err);

	if (bytes < 0 ||
	    (t->args.volume.encrypted &&
		taskrun_note(t,
		    taskrun_text(t, "backup encrypted %s", t->args.backup.vdev),
		    "yes", err) != 0))
		return -1;
	return taskrun_note(t,
	    taskrun_text(t, "backup sector %s", t->args.backup.vdev),
	    taskrun_decimal(t, bytes), err);
}

static int
store_disk(struct repository *r, struct err *err)
{
	struct taskrun *t = r->t;
	const struct disk d = { t->args.host, t->args.path, t->args.format };
	struct mover m = { .kb_s = t->conf->backup_kb_s };
	const char *id = recall(t, "id", err), *archive;
	int64_t bytes;

	if (id == NULL || note_sector(t, &d, err) != 0)
		return -1;
	archive = repository_archive(r, id, t->args.backup.vdev);
	if (t->args.backup.base[0] != '\0')
		bytes = backup_changes_store(r, id,
		    TOOL_ARGV(CREATE_OPTIONS(r, t->args.backup.size_kb * 1024)),
		    &m, err);
	else
		bytes = copy_disk(r, &d, archive, &m, err);
	if (bytes == 0)
		return err_set(err, ERR_FAILED, "%s is empty", d.path);
	if (bytes < 0 || check_reused_chunks(r, archive, err) != 0)
		return -1;
	return note_disk(t, bytes, &m, err);
}

/* A server's daily compaction may get the lock between two steps of a backup,
 * which may have taken hours. */
static int
continue_backup(struct repository *r, struct taskrun *t, struct err *err)
{
	if (preempt_continue_backup(r, t, err) != 0)
		return -1;
	r->is_patient = r->location[0] != '/' && r->host_borg == NULL;
	return 0;
}

/* Returns 1 if the last backup stands for this one; else 0, once the boot files
 * are stored; or -1 and why. */
static int
decide_unchanged(struct repository *r, struct err *err)
{
	struct taskrun *t = r->t;
	const char *stands, *last, *host;

	if (taskrun_recall(t, STANDS, &stands, err) != 0 ||
	    taskrun_recall(t, MAY_STAND, &last, err) != 0)
		return -1;
	if (stands != NULL || last == NULL)
		return stands != NULL;
	if (backup_changes_are_none(r))
		return taskrun_note(t, STANDS, last, err) == 0 ? 1 : -1;
	if ((host = recall(t, "def host", err)) == NULL)
		return -1;
	t->args.backup.def_host = host;
	if (store_boot_files(r, err) != 0)
		return -1;
	taskrun_forget(t, MAY_STAND);
	return 0;
}

static int
open_and_store(struct taskrun *t, struct err *err)
{
	struct repository r;
	int rc = continue_backup(&r, t, err);

	if (rc == 0)
		rc = decide_unchanged(&r, err);
	if (rc == 0)
		rc = store_disk(&r, err);
	repository_close(&r);
	return rc < 0 ? -1 : 0;
}

/* borg drops the data of a broken archive only at its next change, which a
 * store in the reserve would not get. */
static void
drop_broken_archive(struct taskrun *t)
{
	struct repository r;
	struct err ignored;

	if (preempt_continue_backup(&r, t, &ignored) == 0)
		repository_run(&r,
		    TOOL_ARGV("compact", "--lock-wait=30", r.location), NULL,
		    NULL, BORG_LONG_MS, &ignored);
	repository_close(&r);
}

/* The snapshot keeps what its VM overwrites, so that pool fills too. */
static int
check_space(struct taskrun *t, struct err *err)
{
	if (storeroom_check(t, err) != 0)
		return -1;
	return spacewatch_check_fill(t, err);
}

int
backups_step_store(struct taskrun *t, struct err *err)
{
	int rc = spacewatch_run(t, open_and_store, check_space, err);
	struct err cause;

	if (rc != 0 && err->reason == BECAUSE_IN_RESERVE)
		drop_broken_archive(t);
	/* A full snapshot shows only as a read error. */
	if (rc != 0 && tool_check_cancel(NULL) == 0 &&
	    snapshots_check(t, &cause) != 0)
		*err = cause;
	return rc == 0 ? 0 : storeprobe_report_failure(t, err);
}

static int
missing_archive(const struct repository *r, const char *id, const char *part,
    struct err *err)
{
	return err_set(err, ERR_FAILED,
	    "the archive %s.%s is missing from %s; run the backup again", id,
	    part, r->location);
}

/* One line of that kind per disk. */
static int
put_disks(struct buf *b, const struct repository *r, const char *id,
    const char *kind, struct err *err)
{
	for (size_t i = 0; i < r->t->args.disks.n; i++) {
		const char *vdev = r->t->args.disks.v[i];

		const char *fields =
		    recall(r->t, taskrun_text(r->t, "%s %s", kind, vdev), err);

		if (fields == NULL)
			return -1;
		if (!repository_has(r, id, vdev))
			return missing_archive(r, id, vdev, err);
		buf_printf(b, "%s\t%s\t%s\n", kind, vdev, fields);
	}
	return 0;
}

static int
put_encrypted(struct buf *b, struct taskrun *t, struct err *err)
{
	for (size_t i = 0; i < t->args.disks.n; i++) {
		const char *vdev = t->args.disks.v[i], *note;

		if (taskrun_recall(t,
			taskrun_text(t, "backup encrypted %s", vdev), &note,
			err) != 0)
			return -1;
		if (note != NULL)
			buf_printf(b, "encrypted\t%s\tyes\n", vdev);
	}
	return 0;
}

static int
put_needs(struct buf *b, const struct repository *r, const char *id,
    struct err *err)
{
	char name[MANIFEST_VDEV];
	const char *lines;

	if (taskrun_recall(r->t, "backup needs", &lines, err) != 0)
		return -1;
	if (lines == NULL)
		return 0;
	for (const char *s = lines; *s != '\0'; s = str_next_line(s))
		if (sscanf(s, "boot %63s", name) == 1 &&
		    !repository_has(r, id, name))
			return missing_archive(r, id, name, err);
	buf_puts(b, lines);
	return 0;
}

static bool
is_partial(const char *manifest)
{
	return strstr(manifest, "\nomitted\t") != NULL ||
	    strstr(manifest, "\nlacks\t") != NULL;
}

static int
compose_manifest(struct buf *b, const struct repository *r, const char *id,
    struct err *err)
{
	const char *def = recall(r->t, "def", err);
	const char *omitted =
	    r->t->args.backup.omitted.n > 0 ? recall(r->t, "omitted", err) : "";

	if (def == NULL || omitted == NULL)
		return -1;
	buf_printf(b, "format\t1\nrules\t%s\n%s%s", r->t->args.backup.rules,
	    r->t->args.backup.off ? "state\toff\n" : "", omitted);
	if (r->t->args.backup.autostart[0] != '\0')
		buf_printf(b, "autostart\t%s\n",
		    as_field(r->t, r->t->args.backup.autostart));
	while (*def != '\0') {
		size_t n = strcspn(def, "\n");

		buf_printf(b, "def\t%.*s\n", (int)n, def);
		def += n + (def[n] == '\n');
	}
	if (put_needs(b, r, id, err) != 0 ||
	    put_disks(b, r, id, "disk", err) != 0 ||
	    put_disks(b, r, id, "sector", err) != 0 ||
	    put_encrypted(b, r->t, err) != 0 ||
	    put_disks(b, r, id, "sum", err) != 0)
		return -1;
	return buf_check(b, "the manifest", err);
}

static int
write_manifest(struct repository *r, const char *id, const char *text,
    struct err *err)
{
	struct repository_backup b = { .id = id,
		.consistency = r->t->args.backup.consistency,
		.partial = is_partial(text),
		.epoch = repository_epoch(r, id),
		.vm = r->t->args.backup.repository[0] != '\0' ?
		    repository_encode(r->t, r->t->args.vm) :
		    "" };
	struct manifest_disks disks;
	int64_t kb = 0;

	if (manifest_parse(&disks, text, err) != 0)
		return err_prefix(err, "cannot store backup %s", id);
	for (size_t i = 0; i < disks.n; i++)
		kb += disks.v[i].bytes / 1024;
	b.kb = taskrun_text(r->t, "%" PRId64, kb);
	if (backup_surge_judge(&b, r, text, err) != 0 ||
	    repository_create(r, taskrun_text(r->t, "%s.manifest", id),
		repository_comment(r->t, &b), text, err) != 0)
		return -1;
	/* The backup exists now. Without an index, the next listing asks borg.
	 */
	if (repository_add(r, b, NULL) != 0)
		unlink(repository_cache_file(r, "index"));
	return 0;
}

/* Checks that the store has the manifest, and returns its seal in now. A store
 * that fails just now has reported the commit already. */
static int
check_stored(struct glance *now, struct repository *r, const char *id,
    const char *before, struct err *err)
{
	struct err unknown;

	*now = backup_browse_glance(r);
	if (repostate_follow(r, before, now->state, &unknown) != 0) {
		now->seal = NULL;
		return 0;
	}
	return repository_has(r, id, "manifest") ?
	    0 :
	    missing_archive(r, id, "manifest", err);
}

/* The journal may know of backups that this machine has never seen. */
static void
expect_past(const struct repository *r, const char *id)
{
	if (r->t->args.backup.has_past && r->nbackups == 0)
		missing_expect_earlier(r, id);
}

/* Returns a remark, or "". A login for certain repositories only has no place
 * for keys, which no alarm could change. */
static const char *
secure_key(struct repository *r)
{
	struct err why;

	if (keycopy_save(r, &why) != 0) {
		if (r->fault != BORG_NOT_ALLOWED)
			printf(PROGRESS_WARNING " %s\n", why.msg);
		return taskrun_text(r->t, "; %s", why.msg);
	}
	if (!keycopy_take_restored(r))
		return "";
	puts(PROGRESS_WARNING " the key of its backups had failed, and was "
			      "replaced by its copy; find out who changed it");
	return "; its key was replaced by its copy";
}

/* Returns a remark about the store's early pruning and its catalog, or "". */
static const char *
tend_store(const struct repository *r)
{
	struct taskrun *t = r->t;
	const char *early = backup_prune_take_news(r), *remark = "";
	struct err why;

	if (early != NULL) {
		printf(PROGRESS_WARNING " %s\n", early);
		remark = taskrun_text(t, "; %s", early);
	}
	if (catalog_update(t, r->nbackups == 1, &why) != 0)
		remark = taskrun_text(t, "%s; the settings are not stored: %s",
		    remark, why.msg);
	/* A first backup has many logins already; its pruning measures. */
	if (r->location[0] == '/' || r->nbackups > 1 ||
	    t->args.backup.was_full || storelogin_is_due(t))
		storeprobe_report_backup(t);
	return remark;
}

/* The backup counts, whatever becomes of the rest. The next one tries again. */
static void
finish(struct repository *r, const char *id, const char *manifest,
    const char *seal)
{
	struct taskrun *t = r->t;
	const char *remark = backup_changes_keep(r);
	const struct missing missing = missing_find(r);
	const char *boot = NULL;

	missing_report_removal(r, missing.removed_s);
	remark = taskrun_text(t, "%s%s", backup_surge_report(r), remark);
	remark = taskrun_text(t, "%s%s", backup_difference_settle(r), remark);
	if (missing.n > 0)
		remark = taskrun_text(t, "; %s%s", missing_report(&missing, r),
		    remark);
	for (const char *s = manifest; *s != '\0'; s = str_next_line(s)) {
		const char *what = str_after(s, "lacks\t");

		if (what == NULL)
			continue;
		what = arena_strndup(&t->mem, what, strcspn(what, "\n"));
		remark = taskrun_text(t, "%s; it lacks the %s", remark, what);
		/* A read-only disk has a gap of its own in protection. */
		if (str_after(what,
			needs_noun(&(struct need){ .kind = NEED_DISK })) ==
		    NULL)
			printf(PROGRESS_WARNING
			    " its last backup lacks the %s\n",
			    what);
	}
	remark = taskrun_text(t, "%s%s", remark, secure_key(r));
	remark = taskrun_text(t, "%s%s", remark, tend_store(r));
	backup_prune_note_owner(r, id, manifest);
	if (remark[0] == '\0' && backup_routine_is_hourly(t) &&
	    taskrun_recall(t, "backup needs", &boot, NULL) == 0) {
		backup_unchanged_begin(r, boot != NULL ? boot : "");
		backup_routine_end(r, seal);
	}
	printf("%sbackup %s of %s is stored (consistency: %s)%s\n",
	    is_partial(manifest) ? "partial " : "", id, repository_subject(t),
	    t->args.backup.consistency, remark);
}

static int
commit(struct repository *r, const char *id, struct buf *text, struct err *err)
{
	const char *before = backup_routine_is_hourly(r->t) ?
	    backup_browse_glance(r).state :
	    NULL;
	struct glance now;

	if (repository_refresh(r, err) != 0 ||
	    compose_manifest(text, r, id, err) != 0)
		return -1;
	expect_past(r, id);
	/* An interrupted run of this step may have written it. */
	if ((!repository_has(r, id, "manifest") &&
		write_manifest(r, id, text->p, err) != 0) ||
	    check_stored(&now, r, id, before, err) != 0)
		return -1;
	finish(r, id, text->p, now.seal);
	return 0;
}

/* unused_id has the time at which this job began, before its snapshots. */
static int
commit_unchanged(struct repository *r, const char *id, const char *unused_id,
    struct err *err)
{
	const char *remark;

	if (backup_unchanged_confirm(r, id, backup_id_ms(unused_id), err) != 0)
		return -1;
	remark = tend_store(r);
	printf("backup %s of %s is still current: nothing has changed%s\n", id,
	    repository_subject(r->t), remark);
	return 0;
}

int
backups_step_commit(struct taskrun *t, struct err *err)
{
	const char *id = recall(t, "id", err), *stands;
	struct buf text = BUF_INIT(MANIFEST_MAX);
	struct repository r;
	int rc;

	if (id == NULL || taskrun_recall(t, STANDS, &stands, err) != 0 ||
	    snapshots_check(t, err) != 0)
		return -1;
	rc = continue_backup(&r, t, err);
	if (rc == 0)
		rc = stands != NULL ? commit_unchanged(&r, stands, id, err) :
				      commit(&r, id, &text, err);
	buf_free(&text);
	repository_close(&r);
	return rc;
}
