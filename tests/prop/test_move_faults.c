/* A migration and a warm move with two local disks, with a fault in each step.
 * The guest writes a record at each moment at which one could be lost.
 *
 * FAULTS_SEED picks the call that a fault strikes. FAULTS_ALL=1 strikes every
 * call with every fault. */
#include <glob.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "backends/step/files.h"
#include "core/base/hash.h"
#include "core/base/mem.h"
#include "core/model/defdiff.h"
#include "core/model/notice.h"
#include "core/pools/diskmove.h"
#include "core/storage/leftovers.h"
#include "tests/lib/file.h"
#include "tests/lib/need.h"
#include "tests/lib/storagerig.h"
#include "tests/lib/unit.h"

enum { RECORD = 16, LAST_CALLS = 10 };

struct way {
	bool live, carried;
};

static struct storagerig rig;
static struct buf listing;
static uint64_t seed = 1;
static char trial[256];
static unsigned trials;

#define EXPECT(condition, ...)                                                 \
	do {                                                                   \
		if (!(condition)) {                                            \
			print_error("%s\n%s", trial, rig.log.p);               \
			fail_msg(__VA_ARGS__);                                 \
		}                                                              \
	} while (0)

/* No fault here cuts the power. */
int
fsync(int fd)
{
	(void)fd;
	return 0;
}

static void
furnish(void)
{
	storagerig_sh(
	    "cd \"$RIG\"; rm -rf ./*; mkdir -p a b etc etc1 state open/0 "
	    "open/1\n"
	    "truncate -s 64K a/db-root.img a/db-data.img; ln a/* open/0\n"
	    "printf db >running; printf 0 >acknowledged\n"
	    "cat >etc/db.cfg <<END\n"
	    "name = 'db'\nuuid = '00000000-0000-0000-0000-000000000001'\n"
	    "memory = 128\ndisk = [ '$RIG/a/db-root.img,raw,xvda,rw',\n"
	    "  '$RIG/a/db-data.img,raw,xvdb,rw' ]\nEND\n"
	    "../bin/guest write 0");
	storagerig_reset(&rig);
}

/* The hosts share this machine's files, but each is to have one pool. */
static void
list(void)
{
	if (listing.len == 0) {
		storagerig_list(&listing, &rig,
		    &(struct inventory_want){ .parts = WANT_POOLS });
		storagerig_sh("cd \"$RIG\"; sed -e \"\\,^h0.*$RIG/b,d\" "
			      "-e \"\\,^h1.*$RIG/a,d\" "
			      "-e 's/^\\(h0.volume\\(\\t[^\\t]*\\)\\{4\\}\\t\\)"
			      "[^\\t]*/\\1/' output >listing");
		buf_clear(&listing);
		assert_int_equal(files_read(&listing, "listing", NULL), 0);
	}
	inventory_read(rig.w.model, listing.p, listing.len);
}

static void
plan_move(struct plan *p, const struct way *way)
{
	const struct uuid uuid = world_uuid(1);
	const struct model *m = rig.w.model;
	struct diskmove h = { .m = m,
		.vm = model_find_vm(m, 0, &uuid, "db"),
		.from = 0,
		.to = 1,
		.live = way->live,
		.login = way->carried ? NULL : "h1.invalid",
		.pause_ms = 100000 };
	char *path = x_asprintf("%s/etc1/db.cfg", rig.host);
	struct err err = { 0 };
	struct request r;
	struct buf text;

	list();
	plan_init(p);
	p->seed = (uint64_t)getpid(); /* the token finds processes to end */
	buf_init(&text, DEFS_FILE_MAX);
	request_init(&r, way->live ? REQ_MIGRATE : REQ_SHUTDOWN);
	r.host = r.cluster = 0;
	r.to = way->live ? 1 : REQUEST_NO_HOST;
	r.domid = 1;
	r.uuid = uuid;
	r.name = x_strdup("db");
	r.boot_id = x_strdup("boot");
	r.arg = way->live ? x_strdup("h1.invalid") : NULL;
	EXPECT(diskmove_find(&h, &err) == 0 && h.n == 2 &&
		diskmove_definition(&text, &h, def_of_vm(m, h.vm, 0), &err) ==
		    0 &&
		diskmove_plan(p, &h, &r, text.p, path, &err) >= 0,
	    "no plan: %s", err.msg);
	buf_free(&text);
	x_free(path);
}

/* --- What must hold --- */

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

static bool
runs_on(uint32_t host)
{
	char *name = file_text(host == 0 ? "running" : "running1");
	bool runs = strcmp(name, "db") == 0;

	x_free(name);
	return runs;
}

static void
check_records(const char *path)
{
	char *last = file_text("acknowledged"), got[RECORD], want[2 * RECORD];
	FILE *disk = fopen(path, "r");

	for (long n = 1; n <= strtol(last, NULL, 10); n++) {
		snprintf(want, sizeof want, "record %08ld\n", n);
		EXPECT(fseek(disk, n * RECORD, SEEK_SET) == 0 &&
			fread(got, RECORD, 1, disk) == 1 &&
			memcmp(got, want, RECORD) == 0,
		    "%s lacks record %ld", path, n);
	}
	fclose(disk);
	x_free(last);
}

/* Whether plain xl could start it there. It must then find every record. */
static bool
could_start(uint32_t host)
{
	const struct defs *defs = model_defs(rig.w.model, host);
	const struct def *d = defs->n > 0 ? defs->v[0] : NULL;

	for (size_t i = 0; d != NULL && i < d->ndisks; i++)
		if (access(d->disks[i].target, F_OK) != 0)
			return false;
	for (size_t i = 0; d != NULL && i < d->ndisks; i++)
		check_records(d->disks[i].target);
	return d != NULL;
}

static bool
is_unfinished(void)
{
	return notice_next(rig.w.model, NOTICE_UNFINISHED, NULL) != NULL;
}

static void
repair(void)
{
	struct plan p;

	if (runs_on(0) || runs_on(1))
		storagerig_sh(runs_on(0) ? "../bin/guest write 0" :
					   "../bin/guest write 1");
	plan_init(&p);
	assert_int_equal(leftovers_plan(&p, rig.w.model, NULL), 0);
	EXPECT(storagerig_run(&rig, &p, (struct fault){ 0 }) == JOB_DONE,
	    "the repair failed");
	EXPECT(!is_unfinished(), "the notice outlasts the repair");
	plan_free(&p);
}

static void
try_fault(const struct way *way, struct fault f, int *calls)
{
	enum job_state state;
	uint32_t home;
	struct plan p;

	snprintf(trial, sizeof trial,
	    "FAULTS_SEED=%llu: %s at call %u of step %zu",
	    (unsigned long long)seed, storagerig_fault_name(f.kind), f.call,
	    f.step);
	trials++;
	furnish();
	plan_move(&p, way);
	state = storagerig_run(&rig, &p, f);
	plan_free(&p);
	if (calls != NULL)
		memcpy(calls, rig.calls, sizeof rig.calls);
	EXPECT(state >= JOB_DONE, "the job does not end");
	EXPECT(state == JOB_DONE || f.kind != FAULT_NONE, "the job failed");
	EXPECT(!way->live || runs_on(0) != runs_on(1),
	    "the VM does not run once");
	EXPECT(could_start(0) + could_start(1) <= 1, "both copies could start");
	EXPECT(state != JOB_DONE || could_start(1),
	    "the job succeeded, but the VM has not moved");
	unlink("down");
	if (is_unfinished())
		repair();
	home = could_start(1);
	EXPECT(could_start(0) != home, "not one copy can start after a repair");
	EXPECT(!runs_on(!home) && (runs_on(home) || !way->live),
	    "the VM runs where its disks are not");
	EXPECT(count("[ab]/xdtmp.*") + count("state/task-*") == 0 &&
		count("[ab]/db-*") == 2 && count("running*") == runs_on(home),
	    "something is left, and no notice says so");
}

/* --- The runs --- */

/* A handover is killed and cut off at each of its last calls. */
static void
try_step(const struct way *way, size_t step, unsigned calls, bool hands_over)
{
	for (struct fault f = { FAULT_FAIL, step, 0 }; f.kind < FAULT_KINDS;
	     f.kind++) {
		const uint64_t mix[] = { seed, step, f.kind };
		unsigned drawn = 1 +
		    (unsigned)(hash_more(HASH_START, mix, sizeof mix) >> 24) %
			calls;
		bool dense = hands_over && way->live && !way->carried &&
		    (f.kind == FAULT_KILL || f.kind == FAULT_CUT_AFTER);

		for (f.call = 1; f.call <= calls; f.call++)
			if (f.call == drawn ||
			    (dense && f.call + LAST_CALLS > calls) ||
			    (getenv("FAULTS_ALL") != NULL &&
				f.kind != FAULT_CRASH))
				try_fault(way, f, NULL);
	}
}

/* The ways differ only from the copy on, and the live one alone gets the rest.
 */
static void
test_way(void **state)
{
	const struct way *way = *state;
	int calls[STORAGERIG_STEPS];
	size_t handover = 0;

	try_fault(way, (struct fault){ 0 }, calls);
	if (!exhaustive())
		return;
	for (size_t i = 0; i < STORAGERIG_STEPS; i++)
		if (calls[i] > calls[handover])
			handover = i;
	for (size_t i = 0; i < STORAGERIG_STEPS; i++)
		if (calls[i] > 0 &&
		    (i == handover || (way->live && !way->carried)))
			try_step(way, i, (unsigned)calls[i], i == handover);
}

int
main(void)
{
	struct way ways[] = { { true, false }, { true, true },
		{ false, false } };
	const struct CMUnitTest tests[] = {
		{ "live", test_way, .initial_state = &ways[0] },
		{ "through the console", test_way, .initial_state = &ways[1] },
		{ "warm", test_way, .initial_state = &ways[2] },
	};
	const char *text = getenv("FAULTS_SEED");
	int failed;

	if (text != NULL)
		seed = strtoull(text, NULL, 10);
	buf_init(&listing, 1 << 20);
	storagerig_enter(&rig, 2);
	failed = cmocka_run_group_tests(tests, NULL, NULL);
	print_message("%u runs\n", trials);
	storagerig_leave(&rig);
	buf_free(&listing);
	return failed;
}
