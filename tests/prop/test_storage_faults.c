/* Every kind of storage job, with a fault in each of its steps. The host then
 * returns, guests write to what has a name, and the repair runs.
 *
 * FAULTS_SEED picks the disks' contents and the call that a fault strikes.
 * FAULTS_ALL=1 strikes every call with every fault, which takes long.
 * FAULTS_JOB is a pattern for the names of the jobs to run. */
#include <fcntl.h>
#include <glob.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "backends/step/files.h"
#include "core/base/hash.h"
#include "core/base/mem.h"
#include "core/model/notice.h"
#include "core/safety/safety.h"
#include "core/storage/leftovers.h"
#include "tests/lib/need.h"
#include "tests/lib/shares.h"
#include "tests/lib/storagerig.h"
#include "tests/lib/unit.h"

extern const struct verb verb_create, verb_clone, verb_import, verb_move_pool,
    verb_delete, verb_undelete, verb_purge, verb_volume_create,
    verb_volume_clone, verb_volume_rename, verb_volume_resize,
    verb_volume_snapshot, verb_volume_rollback, verb_volume_delete,
    verb_template_add, verb_template_delete, verb_backup_create,
    verb_backup_restore, verb_backup_test, verb_backup_keep,
    verb_backup_restore_all, verb_backup_verify, verb_backup_prune,
    verb_backup_extract, verb_snapshot_rollback, verb_rewind_undo;

enum { DISK_BYTES = 64 * 1024, MIB = 1 << 20, STAMP = 32 };
enum { STORED = 2 };        /* backups before each job; pruning keeps one */
enum { FREEZING_STEP = 1 }; /* of a running VM's backup */

/* What a file holds. The second disk of a VM follows its first. */
enum content {
	ABSENT,
	ROOT,
	DATA,
	SAVED_ROOT,
	SAVED_DATA,
	OLD_ROOT,
	OLD_DATA,
	PAST_ROOT,
	PAST_DATA,
	BASE,
	SPARE,
	SNAPSHOT,
	IMAGE,
	ZEROS,
	OTHER,
};

struct file {
	const char *path;
	enum content content;
	off_t bytes; /* 0: any */
};

#define SPARE_SNAPSHOT "a/snap.before..spare.img"
#define TEMPLATE       "templates/base/disk.raw"

static const struct file initial[] = {
	{ "a/db-root.img", ROOT, 0 },
	{ "a/db-data.img", DATA, 0 },
	{ "a/deleted.old..old-root.img", OLD_ROOT, 0 },
	{ "a/deleted.old..old-data.img", OLD_DATA, 0 },
	{ "a/spare.img", SPARE, 0 },
	{ SPARE_SNAPSHOT, SNAPSHOT, 0 },
	{ TEMPLATE, BASE, 0 },
	{ "image.raw", IMAGE, 0 },
};

static const struct file past[] = {
	{ "a/snap.old..db-root.img", SAVED_ROOT, 0 },
	{ "a/snap.old..db-data.img", SAVED_DATA, 0 },
	{ "a/replaced.5d06fa..db-root.img", PAST_ROOT, 0 },
	{ "a/replaced.5d06fa..db-data.img", PAST_DATA, 0 },
};

enum trait {
	READS_STORE = 1 << 0,
	WRITES_STORE = 1 << 1, /* slow: most steps get only one fault */
	BACKS_UP = 1 << 2,
	RUNNING = 1 << 3,
	THROWAWAY = 1 << 4, /* no guest keeps data on its volumes */
	LOST = 1 << 5,      /* db has no definition */
	HAS_PAST = 1 << 6, /* db has a snapshot, and disks that are set aside */
};

static const struct kind {
	const char *name;
	const struct verb *verb;
	const char *words;
	struct file result[4];
	unsigned destroys; /* a bit for each content */
	unsigned traits;
} kinds[] = {
	{ "create", &verb_create, "-t base -f 1M -s 1M --pool a --no-start new",
	    .result = { { "a/new-root.img", BASE, MIB },
		{ "a/new-swap.img", OTHER, MIB },
		{ "etc/new.cfg", OTHER, 0 } } },
	{ "clone", &verb_clone, "db new --keep-identity --no-start",
	    .result = { { "a/new-root.img", ROOT, 0 },
		{ "a/new-data.img", DATA, 0 }, { "etc/new.cfg", OTHER, 0 } } },
	{ "clone running", &verb_clone, "db new --keep-identity --no-start",
	    .result = { { "a/new-root.img", ROOT, 0 },
		{ "a/new-data.img", DATA, 0 }, { "etc/new.cfg", OTHER, 0 } },
	    .traits = RUNNING },
	{ "import", &verb_import,
	    "image.raw new --setup none --pool a --no-start",
	    .result = { { "a/new-root.img", IMAGE, 0 },
		{ "etc/new.cfg", OTHER, 0 } } },
	{ "move", &verb_move_pool, "db --pool b",
	    .result = { { "b/db-root.img", ROOT, 0 },
		{ "b/db-data.img", DATA, 0 }, { "a/db-root.img", ABSENT, 0 },
		{ "etc/db.cfg", OTHER, 0 } } },
	{ "delete", &verb_delete, "db",
	    .result = { { "a/db-root.img", ABSENT, 0 },
		{ "a/db-data.img", ABSENT, 0 }, { "etc/db.cfg", ABSENT, 0 },
		{ "etc/deleted.db-deleted.*..db.cfg.disabled", OTHER, 0 } } },
	{ "undelete", &verb_undelete, "old",
	    .result = { { "a/old-root.img", OLD_ROOT, 0 },
		{ "a/old-data.img", OLD_DATA, 0 },
		{ "etc/old.cfg", OTHER, 0 } } },
	{ "purge", &verb_purge, "old",
	    .result = { { "a/deleted.old..old-root.img", ABSENT, 0 },
		{ "a/deleted.old..old-data.img", ABSENT, 0 },
		{ "etc/deleted.old..old.cfg.disabled", ABSENT, 0 } },
	    .destroys = 1 << OLD_ROOT | 1 << OLD_DATA },
	{ "volume create", &verb_volume_create, "new 1M --pool a",
	    .result = { { "a/new.img", ZEROS, MIB } } },
	{ "volume clone", &verb_volume_clone, "spare.img new",
	    .result = { { "a/new.img", SPARE, 0 },
		{ "a/spare.img", SPARE, 0 } } },
	{ "volume rename", &verb_volume_rename, "spare.img new",
	    .result = { { "a/new.img", SPARE, 0 }, { "a/spare.img", ABSENT, 0 },
		{ "a/snap.before..new.img", SNAPSHOT, 0 } } },
	{ "volume resize", &verb_volume_resize, "spare.img 1M",
	    .result = { { "a/spare.img", SPARE, MIB } } },
	{ "volume snapshot", &verb_volume_snapshot, "spare.img now",
	    .result = { { "a/snap.now..spare.img", SPARE, 0 } } },
	{ "volume rollback", &verb_volume_rollback, "spare.img before",
	    .result = { { "a/spare.img", SNAPSHOT, 0 } },
	    .destroys = 1 << SPARE },
	{ "volume delete", &verb_volume_delete, "spare.img",
	    .result = { { "a/spare.img", ABSENT, 0 } } },
	{ "template add", &verb_template_add,
	    "new --vm db --root-only --setup none",
	    .result = { { "templates/new/disk.raw", ROOT, 0 } } },
	{ "template delete", &verb_template_delete, "base",
	    .result = { { TEMPLATE, ABSENT, 0 } }, .destroys = 1 << BASE },
	{ "backup stopped", &verb_backup_create, "db",
	    .traits = WRITES_STORE | BACKS_UP },
	{ "backup running", &verb_backup_create, "db",
	    .traits = WRITES_STORE | BACKS_UP | RUNNING },
	{ "restore over", &verb_backup_restore, "db",
	    .result = { { "a/db-root.img", SAVED_ROOT, 0 },
		{ "a/db-data.img", SAVED_DATA, 0 } },
	    .traits = READS_STORE },
	{ "rollback", &verb_snapshot_rollback, "db old",
	    .result = { { "a/db-root.img", SAVED_ROOT, 0 },
		{ "a/db-data.img", SAVED_DATA, 0 } },
	    .traits = HAS_PAST },
	{ "undo", &verb_rewind_undo, "db",
	    .result = { { "a/db-root.img", PAST_ROOT, 0 },
		{ "a/db-data.img", PAST_DATA, 0 } },
	    .traits = HAS_PAST },
	{ "restore as new", &verb_backup_restore, "db --as new",
	    .result = { { "a/new-root.img", SAVED_ROOT, 0 },
		{ "a/new-data.img", SAVED_DATA, 0 },
		{ "etc/new.cfg", OTHER, 0 } },
	    .traits = READS_STORE },
	{ "backup test", &verb_backup_test, "db",
	    .traits = READS_STORE | THROWAWAY },
	{ "restore all", &verb_backup_restore_all, "--pool b",
	    .result = { { "b/db-root.img", SAVED_ROOT, 0 },
		{ "b/db-data.img", SAVED_DATA, 0 },
		{ "etc/db.cfg", OTHER, 0 } },
	    .traits = READS_STORE | LOST },
	{ "keep", &verb_backup_keep, "db", .traits = WRITES_STORE },
	{ "verify", &verb_backup_verify, "db", .traits = READS_STORE },
	{ "prune", &verb_backup_prune, "db", .traits = WRITES_STORE },
	{ "extract", &verb_backup_extract, "db --to extracted",
	    .result = { { "extracted", SAVED_ROOT, 0 } },
	    .traits = READS_STORE },
};

enum { KINDS = sizeof kinds / sizeof kinds[0] };

static struct storagerig rig;
static uint64_t seed = 1;
static unsigned char contents[OTHER][DISK_BYTES];
static char trial[256]; /* the run under way, in words */
static unsigned trials;

#define EXPECT(condition, ...)                                                 \
	do {                                                                   \
		if (!(condition)) {                                            \
			print_error("%s\n%s", trial, rig.log.p);               \
			fail_msg(__VA_ARGS__);                                 \
		}                                                              \
	} while (0)

/* No fault here cuts the power, and waiting for the disk would double the time.
 */
int
fsync(int fd)
{
	(void)fd;
	return 0;
}

static uint64_t
pick(const char *what, uint64_t n)
{
	uint64_t hash = hash_more(HASH_START, &seed, sizeof seed);

	hash = hash_more(hash, &n, sizeof n);
	return hash_more(hash, what, strlen(what)) >> 24;
}

/* --- The host's files --- */

static void
put_disk(const char *path, enum content c)
{
	assert_int_equal(files_write(path, contents[c], DISK_BYTES, NULL), 0);
}

static void
put_definition(const char *path, const char *vm, unsigned uuid)
{
	char *text = x_asprintf(
	    "name = \"%s\"\nuuid = \"00000000-0000-0000-0000-%012x\"\n"
	    "vif = [ 'ip=192.0.2.%u' ]\n"
	    "memory = 128\ndisk = [ 'file:%s/a/%s-root.img,xvda,w',\n"
	    "  'file:%s/a/%s-data.img,xvdb,w' ]\n",
	    vm, uuid, uuid, rig.host, vm, rig.host, vm);

	assert_int_equal(files_write(path, text, strlen(text), NULL), 0);
	x_free(text);
}

static void
furnish(unsigned traits)
{
	storagerig_sh("cd \"$RIG\"; rm -rf ./*\n"
		      "mkdir -p a b etc state templates/base\n"
		      "printf '1\\tnone\\tpvh\\n' >templates/base/info");
	if ((traits & (READS_STORE | WRITES_STORE)) != 0)
		storagerig_sh("cp -a ../saved/. .");
	if ((traits & RUNNING) != 0)
		storagerig_sh(": >running");
	for (size_t i = 0; i < sizeof initial / sizeof initial[0]; i++)
		put_disk(initial[i].path, initial[i].content);
	for (size_t i = 0;
	     (traits & HAS_PAST) != 0 && i < sizeof past / sizeof past[0]; i++)
		put_disk(past[i].path, past[i].content);
	put_definition((traits & LOST) != 0 ? "etc/db.cfg.lost" : "etc/db.cfg",
	    "db", 1);
	put_definition("etc/deleted.old..old.cfg.disabled", "old", 2);
	storagerig_reset(&rig);
}

/* A guest's stamp takes the last bytes, which do not count here. */
static enum content
content_of(const char *path)
{
	static unsigned char data[DISK_BYTES - STAMP];
	int fd = open(path, O_RDONLY);
	ssize_t n;

	if (fd < 0)
		return ABSENT;
	n = read(fd, data, sizeof data);
	close(fd);
	for (enum content c = ROOT; n == sizeof data && c < OTHER; c++)
		if (memcmp(data, contents[c], sizeof data) == 0)
			return c;
	return OTHER;
}

static size_t
count(const char *pattern)
{
	glob_t found = { 0 };
	size_t n;

	glob(pattern, 0, NULL, &found);
	n = found.gl_pathc;
	globfree(&found);
	return n;
}

/* Writes to each volume that has a name for use. Returns a bit for each stamp.
 */
static unsigned
guests_write(void)
{
	glob_t found = { 0 };
	unsigned stamps = 0;

	glob("[ab]/*", 0, NULL, &found);
	for (unsigned i = 0; i < found.gl_pathc; i++) {
		char stamp[STAMP] = "";
		int fd;

		if (strstr(found.gl_pathv[i], "..") != NULL)
			continue;
		snprintf(stamp, sizeof stamp, "guest %c", 'A' + i);
		fd = open(found.gl_pathv[i], O_WRONLY);
		assert_int_equal(pwrite(fd, stamp, STAMP, DISK_BYTES - STAMP),
		    STAMP);
		close(fd);
		stamps |= 1U << i;
	}
	globfree(&found);
	return stamps;
}

static unsigned
stamp_of(const char *path)
{
	char stamp[STAMP] = "";
	int fd = open(path, O_RDONLY);
	ssize_t n = pread(fd, stamp, STAMP, DISK_BYTES - STAMP);

	close(fd);
	return n == STAMP && strncmp(stamp, "guest ", 6) == 0 ?
	    1U << (stamp[6] - 'A') :
	    0;
}

/* --- What must hold --- */

static void
check_nothing_lost(const struct kind *k, unsigned stamps)
{
	unsigned kept = k->destroys;
	glob_t found = { 0 };

	glob("[ab]/*", 0, NULL, &found);
	for (size_t i = 0; i < found.gl_pathc; i++) {
		kept |= 1U << content_of(found.gl_pathv[i]);
		stamps &= ~stamp_of(found.gl_pathv[i]);
	}
	globfree(&found);
	kept |= 1U << content_of(TEMPLATE) | 1U << content_of("image.raw");
	for (size_t i = 0; i < sizeof initial / sizeof initial[0]; i++)
		EXPECT((kept & 1U << initial[i].content) != 0,
		    "the data of %s is lost", initial[i].path);
	for (size_t i = 0;
	     (k->traits & HAS_PAST) != 0 && i < sizeof past / sizeof past[0];
	     i++)
		EXPECT((kept & 1U << past[i].content) != 0,
		    "the data of %s is lost", past[i].path);
	EXPECT(stamps == 0, "what a guest wrote before the repair is lost");
	EXPECT(count("etc/*db.cfg*") > 0, "the definition of db is lost");
}

static bool
is_whole(const struct def *d)
{
	enum content first = content_of(d->disks[0].target);

	if (first == IMAGE)
		return true;
	if (first == BASE)
		return content_of(d->disks[1].target) == OTHER; /* swap */
	return (first == ROOT || first == SAVED_ROOT || first == OLD_ROOT ||
		   first == PAST_ROOT) &&
	    content_of(d->disks[1].target) == first + 1;
}

static bool
may_start(const struct def *d)
{
	struct request r;
	int rc;

	request_init(&r, REQ_START);
	r.host = r.cluster = 0;
	r.uuid = d->uuid;
	r.name = x_strdup(d->name);
	r.arg = x_strdup(d->path);
	rc = safety_check(rig.w.model, &r, MONO_ZERO, NULL);
	request_free(&r);
	return rc == 0;
}

static void
check_vms(const struct kind *k, bool repaired)
{
	const struct defs *defs = model_defs(rig.w.model, 0);

	for (size_t i = 0; i < defs->n; i++) {
		const struct def *d = defs->v[i];

		EXPECT(is_whole(d) || (!repaired && !may_start(d)),
		    "the disks of %s are neither all old nor all new", d->name);
		EXPECT(!repaired || (k->traits & RUNNING) != 0 || may_start(d),
		    "%s cannot start after the repair", d->name);
	}
}

static void
check_result(const struct kind *k)
{
	for (const struct file *f = k->result;
	     f < k->result + 4 && f->path != NULL; f++) {
		struct stat st;
		glob_t found = { 0 };
		enum content content;

		glob(f->path, GLOB_NOCHECK, NULL, &found);
		content = content_of(found.gl_pathv[0]);
		globfree(&found);
		EXPECT(content == f->content &&
			(f->bytes == 0 ||
			    (stat(f->path, &st) == 0 &&
				st.st_size == f->bytes)),
		    "the job succeeded, but %s is wrong", f->path);
	}
}

/* What only a recovery clears away; NULL if there is none. */
static const char *
litter(void)
{
	static const char *const patterns[] = { "paused", "frozen", "booted",
		"netns.*", "[ab]/xdtmp.*", "state/task-*", "templates/.[!.]*",
		"extracted?*", ".extracted*" };

	for (size_t i = 0; i < sizeof patterns / sizeof patterns[0]; i++)
		if (count(patterns[i]) > 0)
			return patterns[i];
	return NULL;
}

static bool
is_unfinished(void)
{
	return notice_next(rig.w.model, NOTICE_UNFINISHED, NULL) != NULL;
}

static void
run_well(struct plan *p)
{
	EXPECT(storagerig_run(&rig, p, (struct fault){ 0 }) == JOB_DONE,
	    "could not %s", p->title);
	plan_free(p);
}

static void
command(const struct verb *v, const char *words)
{
	struct buf listing;
	struct plan p;

	buf_init(&listing, MIB);
	storagerig_plan(&p, &rig, v, words, &listing);
	buf_free(&listing);
	run_well(&p);
}

/* The latest backup restores, and is the new one if the job has said so. */
static void
check_store(const struct kind *k, bool done)
{
	bool backs_up = (k->traits & BACKS_UP) != 0;
	size_t n,
	    wanted =
		k->verb == &verb_backup_prune ? 1 : (size_t)STORED + backs_up;
	enum content root;

	command(&verb_backup_restore, "db --as check");
	n = inventory_of(rig.w.model)->nbackups;
	EXPECT(n == wanted || (!done && n == STORED), "there are %zu backups",
	    n);
	root = content_of("a/check-root.img");
	EXPECT((backs_up && root == ROOT) ||
		(!(backs_up && done) && root == SAVED_ROOT),
	    "the latest backup is the wrong one");
	EXPECT(content_of("a/check-data.img") == root + 1,
	    "the latest backup mixes old and new disks");
}

static void
repair(const struct kind *k)
{
	unsigned stamps = (k->traits & THROWAWAY) != 0 ? 0 : guests_write();
	struct plan p;

	plan_init(&p);
	assert_int_equal(leftovers_plan(&p, rig.w.model, NULL), 0);
	run_well(&p);
	EXPECT(!is_unfinished(), "the notice outlasts the repair");
	check_nothing_lost(k, stamps);
}

static void
try_fault(const struct kind *k, struct buf *listing, struct fault f, int *calls)
{
	enum job_state state;
	struct plan p;

	furnish(k->traits);
	storagerig_plan(&p, &rig, k->verb, k->words, listing);
	snprintf(trial, sizeof trial,
	    "FAULTS_SEED=%llu, %s: %s at call %u of step %zu",
	    (unsigned long long)seed, k->name, storagerig_fault_name(f.kind),
	    f.call, f.step);
	trials++;
	state = storagerig_run(&rig, &p, f);
	plan_free(&p);
	if (calls != NULL)
		memcpy(calls, rig.calls, sizeof rig.calls);
	EXPECT(state >= JOB_DONE, "the job does not end");
	EXPECT(state == JOB_DONE ||
		(f.kind != FAULT_REHEARSAL && f.kind != FAULT_CRASH),
	    "the job did not succeed");
	if (state == JOB_DONE)
		check_result(k);
	check_nothing_lost(k, 0);
	check_vms(k, !is_unfinished());
	EXPECT(count("frozen") == 0, "the guest is still frozen");
	unlink("down");
	if (is_unfinished())
		repair(k);
	EXPECT(litter() == NULL, "%s is left, and no notice says so", litter());
	EXPECT((k->traits & THROWAWAY) == 0 || count("[ab]/*") == 6,
	    "a disk of the test VM is left");
	check_vms(k, true);
	if (state == JOB_DONE)
		check_result(k);
	if ((k->traits & WRITES_STORE) != 0)
		check_store(k, state == JOB_DONE);
}

/* --- The runs --- */

static bool
applies(enum fault_kind kind, unsigned calls)
{
	return calls > 0 ||
	    (kind != FAULT_LIE && kind != FAULT_CUT_BEFORE &&
		kind != FAULT_CUT_AFTER);
}

/* The one fault of a slow step. */
static enum fault_kind
pick_fault(const struct kind *k, size_t step, unsigned calls)
{
	enum fault_kind kind = FAULT_FAIL +
	    (unsigned)(pick(k->name, step) % (FAULT_KINDS - FAULT_FAIL));

	return applies(kind, calls) ? kind : FAULT_KILL;
}

/* The step that freezes and pauses a guest is killed at each of its calls. */
static void
try_step(const struct kind *k, struct buf *listing, size_t step, unsigned calls)
{
	bool all = getenv("FAULTS_ALL") != NULL;
	bool freezes = (k->traits & RUNNING) != 0 && step == FREEZING_STEP;
	bool slow = !all && !freezes && (k->traits & WRITES_STORE) != 0;

	for (struct fault f = { FAULT_FAIL, step, 0 }; f.kind < FAULT_KINDS;
	     f.kind++) {
		bool each = all ? f.kind != FAULT_CRASH :
				  freezes && f.kind == FAULT_KILL;
		uint64_t draw = pick(k->name, step * FAULT_KINDS + f.kind);
		unsigned first = calls > 0, last = calls;

		if (!applies(f.kind, calls) ||
		    (slow && f.kind != pick_fault(k, step, calls)))
			continue;
		if (calls > 0 && !each)
			first = last = 1 + (unsigned)(draw % calls);
		for (f.call = first; f.call <= last; f.call++)
			try_fault(k, listing, f, NULL);
	}
}

/* Two backups, of which the later holds SAVED_ROOT and SAVED_DATA. */
static void
make_store(void)
{
	snprintf(trial, sizeof trial, "the first backups");
	furnish(0);
	command(&verb_backup_create, "db");
	put_disk("a/db-root.img", SAVED_ROOT);
	put_disk("a/db-data.img", SAVED_DATA);
	command(&verb_backup_create, "db");
	storagerig_sh("mkdir ../saved; cp -a store state borg ../saved");
}

static void
test_kind(void **state)
{
	const struct kind *k = *state;
	int calls[STORAGERIG_STEPS];
	struct buf listing;

	if ((k->traits & (READS_STORE | WRITES_STORE)) != 0 &&
	    count("../saved") == 0)
		make_store();
	buf_init(&listing, MIB);
	try_fault(k, &listing, (struct fault){ .kind = FAULT_REHEARSAL },
	    calls);
	for (size_t i = 0; i < STORAGERIG_STEPS; i++)
		if (calls[i] >= 0 && exhaustive())
			try_step(k, &listing, i, (unsigned)calls[i]);
	buf_free(&listing);
}

static int
set_up(void **state)
{
	const char *text = getenv("FAULTS_SEED");

	(void)state;
	if (text != NULL)
		seed = strtoull(text, NULL, 10);
	for (enum content c = ROOT; c < ZEROS; c++)
		for (size_t i = 0; i < DISK_BYTES; i++)
			contents[c][i] =
			    (unsigned char)pick("data", i * OTHER + c);
	storagerig_enter(&rig, 1);
	return 0;
}

static int
tear_down(void **state)
{
	(void)state;
	print_message("%u runs\n", trials);
	storagerig_leave(&rig);
	return 0;
}

/* In one process it would come close to the time limit of a check. */
int
main(void)
{
	struct CMUnitTest tests[KINDS];
	struct kind copies[KINDS]; /* cmocka's state is not const */
	size_t n = 0;

	for (size_t i = 0; i < KINDS; i++) {
		/* borg is slow, and make check has it in tests/cli. */
		if (!exhaustive() &&
		    (kinds[i].traits & (READS_STORE | WRITES_STORE)) != 0)
			continue;
		copies[i] = kinds[i];
		tests[n++] = (struct CMUnitTest){ .name = kinds[i].name,
			.test_func = test_kind,
			.initial_state = &copies[i] };
	}
	if (getenv("FAULTS_JOB") != NULL)
		cmocka_set_test_filter(getenv("FAULTS_JOB"));
	return shares_run(&(struct shares){
	    "faults", tests, n, set_up, tear_down });
}
