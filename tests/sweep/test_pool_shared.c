/* Changes of volumes that several hosts see: in a shared group, and on an iSCSI
 * server. No host may have a volume while it changes, and each gets it back. */
#include <fcntl.h>
#include <glob.h>
#include <inttypes.h>
#include <string.h>
#include <sys/file.h>
#include <unistd.h>

#include "backends/pool/disk.h"
#include "backends/pool/poollock.h"
#include "backends/pool/volume.h"
#include "core/base/str.h"
#include "tests/sweep/guest.h"

enum { BYTES = 4 * FAKE_CHUNK, KB = BYTES / 1024, TEXT = 256 };

static const struct place {
	const char *directory, *layer;
	const char *host, *prefix; /* where its volumes really are */
} group = { "/dev/san", NULL, "alpha", "/dev/san/" },
  target = { "/dev/iscsi/192.0.2.9",
	  "/dev/iscsi/192.0.2.9\tvg\tgamma\tALL\tbeta ", "gamma",
	  "/dev/vg/xdlun." },
  *place;

enum change { GROW, SHRINK, RENAME, REMOVE, ROLLBACK, CHANGES };
static enum change change;

static struct world {
	/* The volumes as beta maps them, or as the target offers them. */
	char offered[TEXT], standby[TEXT];
	bool in_use;          /* by a guest on beta */
	uint64_t now, before; /* digests of the disk and of its snapshot */
} * world;

static const char *
path_of(const char *name)
{
	return guest_text("%s/%s", place->directory, name);
}

static struct fake_file *
volume(const char *name)
{
	return fake_find(place->host, guest_text("%s%s", place->prefix, name));
}

static const char *
describe(void)
{
	const struct fake_file *f = fake_match(place->host,
	    guest_text("%sdb-[a-z][a-z][a-z][a-z]", place->prefix));

	return f != NULL ? guest_text("%s %" PRId64, f->path, f->bytes) : "";
}

static bool
is_pool_locked(void)
{
	glob_t found = { 0 };
	int fd = glob("state/pool-locks/*", 0, NULL, &found) == 0 ?
	    open(found.gl_pathv[0], O_RDONLY) :
	    -1;
	bool is_locked = fd >= 0 && flock(fd, LOCK_SH | LOCK_NB) != 0;

	spawn_close_fd(&fd);
	globfree(&found);
	return is_locked;
}

/* A group's volume may grow in use, as the hosts then load its new mapping. */
static int
change_volume(const struct sweep_call *c)
{
	EXPECT(str_same(c->host, place->host), "%s changes it", c->host);
	EXPECT(is_pool_locked(), "the pool is not locked");
	EXPECT(world->offered[0] == '\0' ||
		(place == &group && str_same(c->words[0], "grow")),
	    "beta still has the volume");
	return fake_run(c);
}

static int
release(const struct sweep_call *c)
{
	EXPECT(str_same(c->host, "beta"), "%s gives the volume up", c->host);
	if (world->in_use)
		return fake_die(c, "it is in use by a VM");
	world->offered[0] = '\0';
	return 0;
}

static int
adopt(const struct sweep_call *c)
{
	EXPECT(is_pool_locked(), "the pool is not locked");
	for (size_t i = 1; str_same(c->host, "beta") && c->words[i] != NULL;
	     i++)
		if (str_begins(describe(), guest_text("%s ", c->words[i])))
			snprintf(world->offered, TEXT, "%s", describe());
	return 0;
}

static int
iscsi_idle(const struct sweep_call *c)
{
	EXPECT(str_same(c->words[1], "db"), "it asks for another target");
	if (world->in_use && str_same(c->host, "beta"))
		return fake_die(c, "it is in use by a VM");
	return 0;
}

static int
iscsi_logout(const struct sweep_call *c)
{
	return iscsi_idle(c) != 0 || fprintf(c->out, "iqn.%s\n", c->host) < 0;
}

/* VM INITIATORS: it ends the sessions of those. */
static int
iscsi_withdraw(const struct sweep_call *c)
{
	EXPECT(str_same(c->words[2], " iqn.alpha iqn.beta"),
	    "only%s have logged out", c->words[2]);
	world->offered[0] = '\0';
	return 0;
}

static int
iscsi_describe(const struct sweep_call *c)
{
	return fprintf(c->out, "%s\n", describe()) < 0;
}

/* VM TEXT active|standby */
static int
iscsi_store(const struct sweep_call *c)
{
	bool is_active = str_same(c->words[3], "active");

	EXPECT(is_active == str_same(c->host, "gamma"), "%s is %s", c->host,
	    c->words[3]);
	snprintf(is_active ? world->offered : world->standby, TEXT, "%s",
	    c->words[2]);
	return 0;
}

static int
is_unmerged(const struct sweep_call *c)
{
	(void)c;
	return 0;
}

static void
set_up(void)
{
	struct fake_file *f = fake_create(place->host,
	    guest_text("%sdb-root", place->prefix), BYTES);

	world = sweep_shared(sizeof *world);
	fake_scribble(f, 0, 3);
	world->before = fake_hash(f, 0, BYTES / 2);
	if (change == ROLLBACK)
		fake_snapshot(f,
		    guest_text("%ssnap.a..db-root", place->prefix));
	fake_scribble(f, 1, 1);
	world->now = fake_hash(f, 0, BYTES / 2);
	snprintf(world->offered, TEXT, "%s", describe());
	snprintf(world->standby, TEXT, "%s", describe());
}

static bool
run_change(void)
{
	static const enum taskstep_id ids[CHANGES] = { TASKSTEP_RESIZE,
		TASKSTEP_RESIZE, TASKSTEP_RENAME, TASKSTEP_REMOVE,
		TASKSTEP_ROLLBACK };
	const char *path = path_of("db-root");
	const char *to = change == RENAME ? path_of("db-data") : "";
	struct task t;

	sweep_task_init(&t, "alpha");
	STEP_PUT(&t.args,
	    .volume.sharers =
		ONE_TEXT(guest_text("%s\talpha beta ", place->directory)),
	    .volume.layers = ONE_TEXT(place->layer));
	STEP_PUT(&task_step(&t, TASK_FINISH, ids[change], "change it")->args,
	    .path = path, .id = "lv-1", .to = to,
	    .kb = change == GROW ? 2 * KB : KB / 2,
	    .volume.shrink = change == SHRINK,
	    .volume.snapshot = path_of("snap.a..db-root"));
	STEP_PUT(task_recovery(&t, TASK_THEN_SETTLE),
	    .recovery.renames =
		ONE_ITEM(renamed_volume, "alpha", path, to, path));
	task_recovery(&t, TASK_THEN_CLEAN);
	return sweep_task(&t);
}

static void
check_change(bool done)
{
	const struct fake_file *f =
	    volume("db-root") != NULL ? volume("db-root") : volume("db-data");
	uint64_t has = fake_hash(f, 0, BYTES / 2);
	const bool is_changed[CHANGES] = {
		[GROW] = f != NULL && f->bytes > BYTES,
		[SHRINK] = f != NULL && f->bytes < BYTES,
		[RENAME] = volume("db-data") != NULL,
		[REMOVE] = f == NULL,
		[ROLLBACK] = has == world->before,
	};

	EXPECT(!done || is_changed[change], "it is done, but not changed");
	EXPECT(has == world->now || (change >= REMOVE && is_changed[change]),
	    "the data is lost");
}

static void
finish_change(bool done)
{
	(void)done;
	EXPECT(str_same(world->offered, describe()),
	    "beta gets '%s' in place of '%s'", world->offered, describe());
	EXPECT(place == &group || str_same(world->standby, describe()),
	    "the standby server would offer '%s'", world->standby);
}

static const struct sweep scenario = {
	.fakes = (const struct sweep_fake[]){ { "adopt", adopt },
	    { "grow", change_volume }, { "is_unmerged", is_unmerged },
	    { "iscsi_describe", iscsi_describe }, { "iscsi_idle", iscsi_idle },
	    { "iscsi_logout", iscsi_logout }, { "iscsi_store", iscsi_store },
	    { "iscsi_withdraw", iscsi_withdraw }, { "release", release },
	    { "remove", change_volume }, { "remove_alone", change_volume },
	    { "rename", change_volume }, { "rollback", change_volume },
	    { "shrink", change_volume }, { NULL, NULL } },
	.trusted = "adopt release iscsi_describe iscsi_logout iscsi_store "
		   "iscsi_withdraw",
	.set_up = set_up,
	.run = run_change,
	.check = check_change,
	.finish = finish_change,
};

static void
sweep_changes(const struct place *where)
{
	place = where;
	for (change = GROW; change < CHANGES; change++) {
		sweep_run(&scenario);
		if (place == &group && change == GROW)
			continue;
		sweep_start(&scenario);
		world->in_use = true;
		assert_false(run_change());
		assert_true(sweep_said("in use"));
		assert_true(fake_hash(volume("db-root"), 0, BYTES / 2) ==
		    world->now);
		finish_change(false);
	}
}

static void
test_shared_group(void **state)
{
	(void)state;
	sweep_changes(&group);
}

static void
test_iscsi(void **state)
{
	(void)state;
	sweep_changes(&target);
}

static void
test_another_volume_or_an_origin_stays(void **state)
{
	(void)state;
	place = &group;
	change = REMOVE;
	sweep_start(&scenario);
	volume("db-root")->id = 9;
	assert_false(run_change());
	assert_true(sweep_said("no longer the volume"));
	assert_non_null(volume("db-root"));

	sweep_start(&scenario);
	fake_snapshot(volume("db-root"), path_of("other"))->thick = true;
	assert_false(run_change());
	assert_true(sweep_said("would destroy /dev/san/other too"));
	assert_non_null(volume("other"));
}

/* Somebody has renamed it by hand, and another volume has the new name. */
static void
replace_volume(const struct sweep_call *c)
{
	if (!str_same(c->words[0], "rename"))
		return;
	fake_rename(volume("db-root"), path_of("kept"));
	fake_create("alpha", path_of("db-data"), BYTES);
}

static void
test_a_rename_must_give_the_same_volume(void **state)
{
	struct sweep s = scenario;

	(void)state;
	place = &group;
	change = RENAME;
	s.before_call = replace_volume;
	sweep_start(&s);
	assert_false(run_change());
	assert_true(sweep_said("no longer the volume"));
	assert_null(volume("db-root"));
}

static int
check_idle(struct taskrun *t, struct err *err)
{
	return disk_check_idle(t,
	    &(struct disk){ t->args.host, t->args.path, "raw" }, err);
}

static int
reattach(struct taskrun *t, struct err *err)
{
	return volume_reattach(t, t->args.host, t->args.path, err);
}

/* No host has an LV by the path of a LUN, so it would count as absent or idle.
 */
static void
test_a_lun_needs_its_server_and_its_hosts(void **state)
{
	const char *path = "/dev/iscsi/192.0.2.9/db-root";

	(void)state;
	place = &target;
	change = REMOVE;
	sweep_start(&scenario);
	assert_false(SWEEP_STEP(REMOVE, "alpha", .path = path,
	    .volume.layers = ONE_TEXT("/dev/iscsi/192.0.2.90\tvg\tgamma")));
	assert_true(sweep_said("no storage server offers"));
	assert_non_null(volume("db-root"));
	assert_false(SWEEP_FUNCTION(reattach, .host = "alpha", .path = path));
	assert_true(sweep_said("no storage server offers"));

	assert_true(SWEEP_FUNCTION(check_idle, .host = "beta", .path = path));
	world->in_use = true;
	assert_false(SWEEP_FUNCTION(check_idle, .host = "beta", .path = path));
}

/* The target stays, so its VM keeps running. */
static void
test_a_snapshot_of_a_lun_in_use(void **state)
{
	const char *snapshot = "/dev/iscsi/192.0.2.9/snap.a..db-root";

	(void)state;
	place = &target;
	change = REMOVE;
	sweep_start(&scenario);
	world->in_use = true;
	assert_true(SWEEP_STEP(SNAPSHOT, "alpha", .path = path_of("db-root"),
	    .to = snapshot, .volume.layers = ONE_TEXT(target.layer)));
	assert_true(fake_digest(volume("snap.a..db-root")) ==
	    fake_digest(volume("db-root")));
	finish_change(true);
}

static bool
has_waited(void *since_ms)
{
	return tool_now_ms() - *(int64_t *)since_ms > 5000;
}

static int
remove_while_locked(struct taskrun *t, struct err *err)
{
	struct poollock other = POOLLOCK_NONE;
	int64_t since_ms = tool_now_ms();
	int rc;

	EXPECT(poollock_take(&other, t, t->args.path, err) == 0, "no lock");
	tool_interrupt_when(has_waited, &since_ms);
	rc = volume_remove(t, "alpha", t->args.path, NULL, err);
	poollock_release(&other);
	return rc;
}

static void
test_a_change_waits_for_the_lock(void **state)
{
	(void)state;
	place = &group;
	change = REMOVE;
	sweep_start(&scenario);
	assert_false(SWEEP_FUNCTION(remove_while_locked,
	    .path = path_of("db-root"),
	    .volume.sharers = ONE_TEXT("/dev/san\talpha beta ")));
	assert_true(sweep_said("cancelled"));
	assert_non_null(volume("db-root"));
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_shared_group),
		cmocka_unit_test(test_iscsi),
		cmocka_unit_test(test_another_volume_or_an_origin_stays),
		cmocka_unit_test(test_a_rename_must_give_the_same_volume),
		cmocka_unit_test(test_a_lun_needs_its_server_and_its_hosts),
		cmocka_unit_test(test_a_snapshot_of_a_lun_in_use),
		cmocka_unit_test(test_a_change_waits_for_the_lock),
	};

	return cmocka_run_group_tests(tests, sweep_enter, sweep_leave);
}
