/* The backup store has one borg repository per VM. A backup is one archive per
 * disk, ID.VDEV, and counts once its last archive, ID.manifest, exists.
 * Listings and test results are cached on this machine, because a running
 * backup locks borg. The cache also tells a vanished repository from a new one.
 */
#include "backends/repository/repository.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#include "backends/os/clock.h"
#include "backends/os/groupdir.h"
#include "backends/repository/borgcache.h"
#include "backends/repository/borglock.h"
#include "backends/repository/commentcache.h"
#include "backends/repository/keycopy.h"
#include "backends/repository/nonce.h"
#include "backends/repository/rekey.h"
#include "backends/repository/rollback.h"
#include "backends/repository/storecrypt.h"
#include "backends/repository/storemount.h"
#include "backends/repository/successor.h"
#include "backends/step/files.h"
#include "core/base/str.h"
#include "core/config/confstore.h"

#define PARTIAL " +partial"
#define CHANGE  " +change="
#define KEPT    " +kept="

enum {
	CACHE_FILE_MAX = 16 << 20,
	REPOSITORY_LEVELS = 3, /* of directories: VM/data/0 */
};

const char *
repository_cache_file(const struct repository *r, const char *name)
{
	return taskrun_text(r->t, "%s/%s", r->cache, name);
}

/* NULL and why. */
static char *
read_text(struct taskrun *t, const char *path, struct err *err)
{
	char *text = NULL;
	struct buf b = BUF_INIT(CACHE_FILE_MAX);

	if (files_read(&b, path, err) == 0)
		text = arena_strdup(&t->mem, b.len > 0 ? b.p : "");
	buf_free(&b);
	return text;
}

static char *
read_line(struct taskrun *t, const char *path, struct err *err)
{
	char *text = read_text(t, path, err);

	if (text != NULL)
		text[strcspn(text, "\n")] = '\0';
	return text;
}

char *
repository_read_cache(const struct repository *r, const char *name)
{
	return read_text(r->t, repository_cache_file(r, name), NULL);
}

/* A listing changes nothing most of the time, and then costs no fsync. */
int
repository_write_cache(const struct repository *r, const char *name,
    const char *text, struct err *err)
{
	const char *path = repository_cache_file(r, name);
	const char *old = read_text(r->t, path, NULL);

	if (old != NULL && strcmp(old, text) == 0)
		return 0;
	if (files_make_directories(r->cache, err) != 0)
		return -1;
	return files_write(path, text, strlen(text), err);
}

/* The directory stays, because it is the lock. */
static void
drop_cache(const struct repository *r)
{
	struct repository_names files = { 0 };

	repository_add_entries(&files, r->t, r->cache);
	for (size_t i = 0; i < files.n; i++)
		if (strcmp(files.v[i], "location") != 0)
			unlink(repository_cache_file(r, files.v[i]));
	unlink(repository_cache_file(r, "location"));
}

static void
drop_stale_cache(const struct repository *r)
{
	const char *was =
	    read_line(r->t, repository_cache_file(r, "location"), NULL);

	if (was != NULL && strcmp(was, r->home) != 0)
		drop_cache(r);
}

/* Earlier versions and a borg that was run by hand leave private files. */
static void
share(const struct repository *r, const char *cluster, const char *vm)
{
	const char *store = taskrun_store(r->t);

	repository_share_store(r->t);
	groupdir_share(store, cluster, REPOSITORY_LEVELS + 1);
	groupdir_share(taskrun_text(r->t, "%s/%s", store, cluster), vm,
	    REPOSITORY_LEVELS);
	groupdir_share(r->home, NULL, REPOSITORY_LEVELS - 1);
	groupdir_share(taskrun_text(r->t, "%s" SUCCESSOR_SUFFIX, r->home), NULL,
	    REPOSITORY_LEVELS - 1);
	borg_set_shared(r->t, groupdir_is_shared(store));
}

void
repository_share_store(struct taskrun *t)
{
	if (t->conf->backup_store == NULL)
		groupdir_share(t->state, "backups", REPOSITORY_LEVELS + 2);
}

int
repository_select(struct repository *r, struct taskrun *t, const char *cluster,
    const char *vm, struct err *err)
{
	const char *home = repository_path(t, cluster, vm);

	*r = (struct repository){
		.t = t,
		.home = home,
		.location = home,
		.cache = taskrun_text(t, "%s/%s/%s", taskrun_store_cache(t),
		    cluster, vm),
		.passphrase = "",
		.host_borg = borglock_host_borg(t),
		.lock = -1,
	};
	if (taskrun_store(t)[0] == '\0')
		return err_set(err, ERR_FAILED,
		    "the store %s is no longer configured",
		    taskrun_store_name(t));
	if (rekey_recall(r, err) != 0)
		return -1;
	borg_set_passphrase(r->passphrase);
	borglock_sign(t);
	share(r, cluster, vm);
	drop_stale_cache(r);
	successor_recall(r);
	return 0;
}

static const char *
sibling(struct taskrun *t, const char *path, const char *name)
{
	return taskrun_text(t, "%.*s/%s", (int)(strrchr(path, '/') - path),
	    path, name);
}

struct repository
repository_beside(const struct repository *r, const char *name)
{
	const struct repository other = {
		.t = r->t,
		.home = sibling(r->t, r->home, name),
		.location = sibling(r->t, r->home, name),
		.cache = sibling(r->t, r->cache, name),
		.passphrase = r->passphrase,
		.host_borg = r->host_borg,
		.lock = -1,
	};

	drop_stale_cache(&other);
	return other;
}

int
repository_lock(struct repository *r, bool wait, struct err *err)
{
	if (files_make_directories(r->cache, err) != 0)
		return -1;
	r->lock = files_lock(r->cache, wait, err);
	if (r->lock < 0 && err->kind == ERR_REFUSED) {
		r->fault = BORG_LOCKED;
		err_set(err, ERR_FAILED, "another backup job of %s is running",
		    r->t->args.vm);
	}
	return r->lock < 0 ? -1 : 0;
}

int
repository_select_own(struct repository *r, struct taskrun *t, struct err *err)
{
	const char *name = t->args.backup.repository[0] != '\0' ?
	    t->args.backup.repository :
	    t->args.vm;

	return repository_select(r, t, repository_encode(t, t->args.cluster),
	    repository_encode(t, name), err);
}

int
repository_open(struct repository *r, struct taskrun *t, bool wait,
    struct err *err)
{
	if (repository_select_own(r, t, err) != 0)
		return -1;
	return repository_lock(r, wait, err);
}

void
repository_close(struct repository *r)
{
	if (r->lock >= 0 && r->archives.id != NULL)
		borgcache_bound(r->t, r->archives.id);
	spawn_close_fd(&r->lock);
}

static int
run_borg(struct repository *r, const char *const *words, const char *input,
    struct buf *out, int64_t stall_ms, struct err *err)
{
	struct tool borg;
	int rc;

	if (r->passphrase != NULL)
		borg_set_passphrase(r->passphrase);
	rc = borglock_start(&borg, r, words, err);
	r->fault = BORG_OTHER;
	borg.stall_ms = r->t->args.backup.stall_ms != 0 ?
	    r->t->args.backup.stall_ms :
	    stall_ms;
	if (rc == 0)
		rc = tool_talk(&borg, input, out, err);
	if (rc != 0)
		borglock_explain(r, &borg, err);
	tool_free(&borg);
	return rc;
}

/* A store may also fill up before borg releases its lock, after the output. */
int
repository_run_once(struct repository *r, const char *const *words,
    const char *input, struct buf *out, int64_t stall_ms, struct err *err)
{
	if (run_borg(r, words, input, out, stall_ms, err) == 0)
		return 0;
	if (!borglock_only_reads(words) || !borglock_begin_bypass(r))
		return -1;
	if (out != NULL)
		buf_clear(out);
	return run_borg(r, words, input, out, stall_ms, err);
}

const char *
repository_lock_wait(const struct repository *r)
{
	return r->is_patient ? "--lock-wait=900" : "--lock-wait=30";
}

/* In short turns, since borg tries only ten times in each. */
static bool
await_lock(struct repository *r)
{
	enum { TURNS = 30 };
	const char *const *listing = TOOL_ARGV("list", "--short", "--last=1",
	    "--lock-wait=30", r->location);
	struct err ignored;

	for (int i = 0; r->is_patient && r->fault == BORG_LOCKED && i < TURNS;
	     i++)
		if (repository_run_once(r, listing, NULL, NULL, TOOL_STALL_MS,
			&ignored) == 0)
			return true;
	return false;
}

/* A repository can have all these faults, and borg reports them in this order.
 * A cure that has met another borg's lock shows nothing about the fault. */
int
repository_run(struct repository *r, const char *const *words,
    const char *input, struct buf *out, int64_t stall_ms, struct err *err)
{
	static const struct {
		enum borg_fault fault;
		bool (*mend)(struct repository *r);
	} cures[] = { { BORG_LOCKED, await_lock }, { BORG_BAD_KEY, rekey_mend },
		{ BORG_BAD_KEY, keycopy_restore },
		{ BORG_ROLLED_BACK, rollback_accept } };
	int rc = repository_run_once(r, words, input, out, stall_ms, err);

	for (size_t i = 0; i < sizeof cures / sizeof *cures; i++) {
		if (rc == 0 || r->fault != cures[i].fault)
			continue;
		if (cures[i].mend(r) ||
		    (r->fault == BORG_LOCKED && cures[i].fault != BORG_LOCKED))
			rc = repository_run_once(r, words, input, out, stall_ms,
			    err);
		else
			r->fault = cures[i].fault;
	}
	return rc;
}

int
repository_create(struct repository *r, const char *name, const char *comment,
    const char *text, struct err *err)
{
	if (repository_run(r,
		TOOL_ARGV("create", "--lock-wait=30", "--comment", comment,
		    taskrun_text(r->t, "%s::%s", r->location, name), "-"),
		text, NULL, BORG_CREATE_MS, err) != 0)
		return -1;
	r->created = (struct borg_archive){ .name = name, .comment = comment };
	return 0;
}

const char *
repository_archive(const struct repository *r, const char *id, const char *part)
{
	const char *name = taskrun_text(r->t, "%s.%s", id, part);

	return taskrun_text(r->t, "%s::%s", successor_locate(r, name), name);
}

static const struct borg_archive *
find_archive(const struct repository *r, const char *id, const char *part)
{
	const char *name = taskrun_text(r->t, "%s.%s", id, part);

	for (size_t i = 0; i < r->archives.n; i++)
		if (strcmp(r->archives.v[i].name, name) == 0)
			return &r->archives.v[i];
	return NULL;
}

bool
repository_has(const struct repository *r, const char *id, const char *part)
{
	return find_archive(r, id, part) != NULL;
}

/* Someone may have written the comment by hand. */
static const char *
note_of(const struct repository *r, const char *id)
{
	const struct borg_archive *a = find_archive(r, id, "keep");

	if (a == NULL)
		a = find_archive(r, id, "hold");
	if (a == NULL)
		return NULL;
	return repository_encode(r->t,
	    repository_decode(r->t, a->comment != NULL ? a->comment : ""));
}

/* A text that is no manifest counts as damage, so it takes a second read. */
int
repository_read_manifest(struct repository *r, const char *id, struct buf *out,
    struct err *err)
{
	const char *const *words = TOOL_ARGV("extract", "--stdout",
	    repository_archive(r, id, "manifest"));
	int rc = repository_run(r, words, NULL, out, TOOL_STALL_MS, err);

	if (rc == 0 && !str_begins(out->p, "format\t")) {
		buf_clear(out);
		rc = repository_run(r, words, NULL, out, TOOL_STALL_MS, err);
	}
	if (rc != 0 && r->fault == BORG_DAMAGED)
		repository_mark_damaged(r, id, NULL);
	return rc;
}

/* From a comment, "KIB CONSISTENCY [EPOCH [VM]] [+partial] [+change=TEXT]".
 * The index adds the note. */
static struct repository_backup
describe(struct taskrun *t, const char *id, const char *comment)
{
	char kb[20] = "0", consistency[32] = "unknown", epoch[10] = "0";
	char vm[800] = "";
	const char *kept = strstr(comment, KEPT);
	const char *change = strstr(comment, CHANGE);

	change = change != NULL ? change + strlen(CHANGE) : "";
	sscanf(comment, "%19[0-9] %31[a-z] %9[0-9] %799[A-Za-z0-9_.%-]", kb,
	    consistency, epoch, vm);
	return (struct repository_backup){ id, arena_strdup(&t->mem, kb),
		arena_strdup(&t->mem, consistency), strtol(epoch, NULL, 10),
		arena_strdup(&t->mem, vm), strstr(comment, PARTIAL) != NULL,
		kept != NULL ? kept + strlen(KEPT) : NULL,
		arena_strndup(&t->mem, change, strcspn(change, " \n")) };
}

const char *
repository_comment(struct taskrun *t, const struct repository_backup *b)
{
	const char *marks = taskrun_text(t, "%s%s%s", b->partial ? PARTIAL : "",
	    b->change[0] != '\0' ? CHANGE : "", b->change);

	if (b->epoch == 0 && b->vm[0] == '\0')
		return taskrun_text(t, "%s %s%s", b->kb, b->consistency, marks);
	return taskrun_text(t, "%s %s %ld%s%s%s", b->kb, b->consistency,
	    b->epoch, b->vm[0] != '\0' ? " " : "", b->vm, marks);
}

long
repository_epoch(const struct repository *r, const char *id)
{
	const struct repository_backup *last;

	if (r->nbackups == 0)
		return 0;
	last = &r->backups[r->nbackups - 1];
	return last->epoch + (strcmp(id, last->id) < 0);
}

static int
by_age(const void *x, const void *y)
{
	const struct repository_backup *a = x, *b = y;

	if (a->epoch != b->epoch)
		return a->epoch < b->epoch ? -1 : 1;
	return strcmp(a->id, b->id);
}

bool
repository_load(struct repository *r)
{
	char *text = repository_read_cache(r, "index");
	size_t lines = 1;
	char *rest;

	r->nbackups = 0;
	if (text == NULL)
		return false;
	for (const char *s = text; *s != '\0'; s++)
		lines += *s == '\n';
	r->backups = arena_array(&r->t->mem, lines, sizeof *r->backups);
	for (char *line = strtok_r(text, "\n", &rest); line != NULL;
	     line = strtok_r(NULL, "\n", &rest)) {
		char *blank = strchr(line, ' ');

		if (blank == NULL)
			continue;
		*blank = '\0';
		r->backups[r->nbackups++] = describe(r->t, line, blank + 1);
	}
	return true;
}

static int
save_index(const struct repository *r, struct err *err)
{
	struct buf b = BUF_INIT(CACHE_FILE_MAX);
	int rc = repository_write_cache(r, "location",
	    taskrun_text(r->t, "%s\n", r->home), err);

	unlink(repository_cache_file(r, "state")); /* see repostate.c */
	if (rc == 0 && r->archives.encrypted)
		rc = repository_write_cache(r, "encrypted", "", err);
	for (const struct repository_backup *x = r->backups;
	     x < r->backups + r->nbackups; x++)
		buf_printf(&b, "%s %s%s%s\n", x->id,
		    repository_comment(r->t, x), x->note != NULL ? KEPT : "",
		    x->note != NULL ? x->note : "");
	if (rc == 0 && (rc = buf_check(&b, "the list of backups", err)) == 0)
		rc = repository_write_cache(r, "index", b.len > 0 ? b.p : "",
		    err);
	buf_free(&b);
	return rc;
}

int
repository_add(struct repository *r, struct repository_backup b,
    struct err *err)
{
	r->backups[r->nbackups++] = b; /* index_archives left a place */
	return save_index(r, err);
}

/* An archive whose comment could not be read keeps its cached one. A server can
 * forge unencrypted backups, so those count as older than encrypted ones. */
static void
index_archives(struct repository *r)
{
	struct repository old = *r;
	size_t earlier = 0;

	repository_load(&old);
	r->backups =
	    arena_array(&r->t->mem, r->archives.n + 1, sizeof *r->backups);
	r->nbackups = 0;
	for (size_t i = 0; i < r->archives.n; i++) {
		const struct borg_archive *a = &r->archives.v[i];
		size_t n = strspn(a->name, "0123456789TZ");
		struct repository_backup b;

		if (n == 0 || strcmp(a->name + n, ".manifest") != 0)
			continue;
		b = describe(r->t, arena_strndup(&r->t->mem, a->name, n),
		    a->comment != NULL ? a->comment : "");
		for (size_t j = 0; a->comment == NULL && j < old.nbackups; j++)
			if (strcmp(old.backups[j].id, b.id) == 0)
				b = old.backups[j];
		b.note = note_of(r, b.id);
		r->backups[r->nbackups++] = b;
		earlier += successor_is_earlier(r, b.id);
	}
	qsort(r->backups, earlier, sizeof *r->backups, by_age);
	qsort(r->backups + earlier, r->nbackups - earlier, sizeof *r->backups,
	    by_age);
}

/* last: how many of the newest; 0: all. */
static int
list_last(struct repository *r, const char *format, size_t last,
    struct err *err)
{
	const char *limit =
	    last > 0 ? taskrun_text(r->t, "--last=%zu", last) : NULL;
	struct buf out = BUF_INIT(TOOL_OUTPUT_MAX);
	int rc;

	if (r->location[0] == '/' &&
	    access(taskrun_text(r->t, "%s/config", r->location), F_OK) != 0 &&
	    errno == ENOENT) {
		r->fault = BORG_ABSENT;
		return err_set(err, ERR_FAILED,
		    "the repository %s does not exist", r->location);
	}
	if (r->location[0] == '/')
		borglock_clear(r->t, r->location);
	rc = repository_run(r,
	    TOOL_ARGV("list", "--json", "--format", format, r->location, limit),
	    NULL, &out, TOOL_STALL_MS, err);
	if (rc == 0)
		rc = borg_parse_listing(&r->archives, &r->t->mem,
		    out.len > 0 ? out.p : "", err);
	buf_free(&out);
	return rc;
}

static int
list_archives(struct repository *r, const char *format, struct err *err)
{
	return list_last(r, format, 0, err);
}

/* Lists the names, and asks only for the comments that the cache lacks. Another
 * writer may come between the two, and then all are listed. */
static int
list_news(struct repository *r, struct err *err)
{
	struct repository last = *r;
	size_t lacking;

	if (list_archives(r, "{archive}", err) != 0)
		return -1;
	commentcache_fill(r);
	if ((lacking = commentcache_count_lacking(r)) == 0)
		return 0;
	if (list_last(&last, "{comment}", lacking, err) != 0) {
		r->fault = last.fault;
		return -1;
	}
	commentcache_fill_from(r, &last.archives);
	return commentcache_count_lacking(r) == 0 ?
	    0 :
	    list_archives(r, "{comment}", err);
}

/* Earlier releases cached only an index. */
bool
repository_is_known(const struct repository *r)
{
	return access(repository_cache_file(r, "location"), F_OK) == 0 ||
	    access(repository_cache_file(r, "index"), F_OK) == 0;
}

/* In a folder, a comment costs far less than a second start of borg. */
static int
list_location(struct repository *r, bool trusts_cache, struct err *err)
{
	bool is_remote = r->location[0] != '/';
	int rc = is_remote && trusts_cache && commentcache_exists(r) ?
	    list_news(r, err) :
	    list_archives(r, "{comment}", err);

	if (rc == 0 && is_remote)
		commentcache_save(r);
	/* One damaged archive must not hide the others. */
	if (rc != 0 && r->fault == BORG_DAMAGED)
		rc = list_archives(r, "{archive}", err);
	return rc;
}

static int
list_with_cache(struct repository *r, struct err *err)
{
	return list_location(r, true, err);
}

static int
list_without_cache(struct repository *r, struct err *err)
{
	return list_location(r, false, err);
}

static int
refresh(struct repository *r, bool trusts_cache, struct err *err)
{
	int rc = successor_list(r,
	    trusts_cache ? list_with_cache : list_without_cache, err);

	if (rc != 0 && r->fault == BORG_ABSENT && repository_is_known(r))
		return err_set(err, ERR_FAILED,
		    "the repository %s has vanished; mount the backup store, "
		    "or "
		    "remove %s to start a new repository",
		    r->location, r->cache);
	if (rc != 0)
		return -1;
	if (r->lock >= 0)
		nonce_raise_own(r);
	index_archives(r);
	return save_index(r, err);
}

int
repository_refresh(struct repository *r, struct err *err)
{
	return refresh(r, true, err);
}

int
repository_refresh_fully(struct repository *r, struct err *err)
{
	return refresh(r, false, err);
}

/* An unmounted store looks like a new one, but for the repositories that this
 * machine has seen in it. One of them is proof enough. */
static int
check_store(struct taskrun *t, struct err *err)
{
	const char *top = taskrun_store_cache(t);
	struct repository_names clusters = { 0 };
	bool missed = false;

	repository_add_entries(&clusters, t, top);
	for (size_t i = 0; i < clusters.n; i++) {
		struct repository_names vms = { 0 };

		repository_add_entries(&vms, t,
		    taskrun_text(t, "%s/%s", top, clusters.v[i]));
		for (size_t j = 0; j < vms.n; j++) {
			struct repository other;

			if (repository_select(&other, t, clusters.v[i],
				vms.v[j], err) != 0)
				return -1;
			if (!repository_is_known(&other))
				continue;
			if (list_archives(&other, "{archive}", err) == 0 ||
			    other.fault == BORG_LOCKED ||
			    other.fault == BORG_DAMAGED)
				return 0;
			if (other.fault == BORG_ABSENT)
				missed = true;
			else if (other.location[0] == '/')
				return 0; /* its config file is there */
		}
	}
	if (!missed)
		return tool_check_cancel(err);
	return err_set(err, ERR_FAILED,
	    "the backup store %s has vanished; mount it, or remove %s to start "
	    "a new store",
	    taskrun_store(t), top);
}

/* There, backups would fill dom0's disk and die with it. */
static bool
is_on_host_root(const struct taskrun *t, const char *store)
{
	struct stat own, its;

	return conf_self(t->conf) != CONF_NO_HOST && store[0] == '/' &&
	    stat(t->state, &own) == 0 &&
	    (stat(store, &its) != 0 || its.st_dev == own.st_dev);
}

/* Even deleting needs free space. This edits a new, local repository as `borg
 * config` would, but without the quarter of a second that borg takes to start.
 */
static int
reserve_space(const struct repository *r, struct err *err)
{
	static const char none[] = "\nadditional_free_space = 0\n";
	const char *path = taskrun_text(r->t, "%s/config", r->location);
	const char *text = read_text(r->t, path, err), *at;

	if (text == NULL)
		return -1;
	if ((at = strstr(text, none)) == NULL)
		return err_set(err, ERR_FAILED,
		    "%s is not the configuration of a new repository", path);
	text = taskrun_text(r->t, "%.*s\nadditional_free_space = 64M\n%s",
	    (int)(at - text), text, at + strlen(none));
	return files_write(path, text, strlen(text), err);
}

/* option: a further one, or NULL. */
static int
init(struct repository *r, const char *option, struct err *err)
{
	const int encrypts = storecrypt_choose(r, err);

	r->archives = (struct borg_listing){ .encrypted = encrypts > 0 };
	r->fault = BORG_OTHER;
	if (encrypts < 0 ||
	    repository_run(r,
		TOOL_ARGV("init", "-e", encrypts > 0 ? "repokey" : "none",
		    r->location, option),
		NULL, NULL, TOOL_STALL_MS, err) != 0)
		return -1;
	return r->location[0] == '/' ? reserve_space(r, err) : 0;
}

/* The cluster's folder exists only while the volume is mounted. So no backup
 * lands on the system disk, and a repository that has vanished is lost. */
static int
init_on_host(struct repository *r, struct err *err)
{
	if (init(r, NULL, err) == 0) {
		drop_cache(r);
		return 0;
	}
	if (r->fault == BORG_ABSENT)
		err_set(err, ERR_FAILED,
		    "the store %s is not set up on its host; run: xendeck "
		    "protect --all",
		    taskrun_store_name(r->t));
	return -1;
}

static int
init_elsewhere(struct repository *r, struct err *err)
{
	const char *store = taskrun_store(r->t);

	if (is_on_host_root(r->t, store))
		return err_set(err, ERR_REFUSED,
		    "backups must outlive this host, but %s is no folder on a "
		    "mount; use one, or ssh://, as the backup store",
		    store);
	if (check_store(r->t, err) != 0 ||
	    (store[0] == '/' && taskrun_make_store(r->t, store, err) != 0))
		return -1;
	borg_set_shared(r->t, groupdir_is_shared(store));
	return init(r, "--make-parent-dirs", err);
}

static int
create(struct repository *r, struct err *err)
{
	int rc;

	successor_forget(r);
	rc = r->host_borg != NULL ? init_on_host(r, err) :
				    init_elsewhere(r, err);
	if (rc != 0)
		return -1;
	/* It may be on a further disk that takes turns, and lacks no backup. */
	if (r->host_borg == NULL &&
	    repository_write_cache(r, "new", "", err) != 0)
		return -1;
	index_archives(r);
	return save_index(r, err);
}

static int
begin_successor(struct repository *r, struct err *err)
{
	struct repository next = *r;

	next.location = taskrun_text(r->t, "%s" SUCCESSOR_SUFFIX, r->home);
	if (init(&next, "--make-parent-dirs", err) != 0 &&
	    next.fault != BORG_EXISTS) {
		r->fault = next.fault;
		return err_prefix(err, "cannot begin an encrypted repository");
	}
	r->passphrase = next.passphrase;
	if (repository_refresh(r, err) != 0)
		return -1;
	return r->archives.encrypted ?
	    0 :
	    err_set(err, ERR_FAILED, "borg did not create %s", next.location);
}

/* A successor that was there is lost, or on another disk that takes turns. */
int
repository_encrypt(struct repository *r, struct err *err)
{
	const enum tristate wish =
	    confstore_encrypts(r->t->conf, taskrun_store_name(r->t));
	const bool had_successor = successor_is_known(r);
	const bool is_needed = had_successor || r->t->args.volume.encrypted;

	if (!r->archives.encrypted && !had_successor &&
	    r->passphrase[0] != '\0' &&
	    repository_read_cache(r, "encrypted") != NULL)
		return err_set(err, ERR_FAILED,
		    "%s is no longer encrypted; move it away and remove %s to "
		    "start an encrypted one",
		    r->location, r->cache);
	if (!r->archives.encrypted &&
	    (wish == TRI_YES || (wish == TRI_AUTO && is_needed)) &&
	    begin_successor(r, err) != 0)
		return -1;
	if (str_same(r->location, r->home))
		successor_forget(r);
	if (had_successor && !r->archives.encrypted)
		unlink(repository_cache_file(r, "encrypted"));
	successor_mark(r);
	return 0;
}

/* Fails with borg's own reason, unless the store takes a lock again. */
static int
try_lock(struct repository *r, struct err *err)
{
	r->is_unwritable = false;
	return run_borg(r,
	    TOOL_ARGV("list", "--short", "--last=1", r->location), NULL, NULL,
	    TOOL_STALL_MS, err);
}

int
repository_prepare(struct repository *r, struct err *err)
{
	struct err later; /* an earlier passphrase opens it meanwhile */

	if (r->host_borg == NULL && r->location[0] == '/' &&
	    storemount_check(taskrun_store(r->t), err) != 0)
		return -1;
	if (repository_refresh(r, err) != 0)
		return r->fault == BORG_ABSENT &&
			(r->host_borg != NULL || !repository_is_known(r)) ?
		    create(r, err) :
		    -1;
	if (borg_is_unwritable(r->location))
		return err_set(err, ERR_FAILED,
		    "the backup store %s is read-only or full; mount it for "
		    "writing, or free some space",
		    taskrun_store(r->t));
	if (r->is_unwritable && try_lock(r, err) != 0)
		return -1;
	rekey_catch_up(r, &later);
	return repository_encrypt(r, err);
}

int
repository_record(const struct repository *r, const char *id, const char *what,
    bool passed, struct err *err)
{
	time_t now = clock_wall_s();
	char date[16];
	struct tm tm;

	strftime(date, sizeof date, "%Y-%m-%d", gmtime_r(&now, &tm));
	return repository_write_cache(r, taskrun_text(r->t, "%s.%s", id, what),
	    taskrun_text(r->t, "%s %s\n", passed ? "ok" : "FAILED", date), err);
}

int
repository_mark_damaged(const struct repository *r, const char *id,
    struct err *err)
{
	if (repository_write_cache(r, "damaged", "", err) != 0)
		return -1;
	return id != NULL ? repository_record(r, id, "verified", false, err) :
			    0;
}

const char *
repository_result(const struct repository *r, const char *id, const char *what)
{
	const char *text = read_line(r->t,
	    taskrun_text(r->t, "%s/%s.%s", r->cache, id, what), NULL);

	return text != NULL ? text : "";
}

const char *
repository_last_good(const struct repository *r)
{
	for (size_t i = r->nbackups; i-- > 0;)
		if (strncmp(repository_result(r, r->backups[i].id, "verified"),
			"FAILED", 6) != 0)
			return r->backups[i].id;
	return "";
}
