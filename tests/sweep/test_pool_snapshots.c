/* Snapshots of a running VM. They count only if they are of one instant, and
 * the guest is left neither paused nor frozen. */
#include <fcntl.h>
#include <glob.h>
#include <string.h>
#include <sys/file.h>

#include "core/base/str.h"
#include "tests/sweep/guest.h"

#define PREFIX "xdtmp.1.."

static bool is_served; /* the guest runs on beta, and alpha takes them */

static struct world {
	bool is_frozen;
	bool took_frozen;  /* so was the guest at the last snapshot */
	bool leaves_pause; /* the host's own end of the pause fails */
	bool is_stuck;     /* and so does xl unpause */
	bool is_slow, lacks_reflinks, has_newer;
	char failing[8]; /* the hook that fails */
} * world;

static const char *
guest_on(void)
{
	return is_served ? "beta" : "alpha";
}

static struct fake_domain *
guest(void)
{
	return fake_domain(guest_on(), "db");
}

static const char *
snapshot_of(size_t disk)
{
	return guest_text("/dev/alpha/" PREFIX "%s", guest_disks[disk]);
}

static bool
are_hooks_locked(void)
{
	glob_t found = { 0 };
	int fd = glob("state/pool-locks/hooks.*", 0, NULL, &found) == 0 ?
	    open(found.gl_pathv[0], O_RDONLY) :
	    -1;

	globfree(&found);
	return fd >= 0 && flock(fd, LOCK_SH | LOCK_NB) != 0;
}

/* timeout -k 5 120 sh -c freeze|thaw. One that fails may have frozen a part. */
static int
hook(const struct sweep_call *c)
{
	bool fails = str_same(world->failing, c->words[6]);

	EXPECT(!guest()->paused || world->is_stuck || sweep_struck() != 0,
	    "the %s hook waits for a paused guest", c->words[6]);
	EXPECT(str_same(c->words[6], "thaw") || are_hooks_locked(),
	    "another job's thaw could end this freeze");
	world->is_frozen = fails || str_same(c->words[6], "freeze");
	return fails ? fake_die(c, "no agent") : 0;
}

/* PATH SNAPSHOT: a guest that is not paused writes before each. */
static int
snapshot(const struct sweep_call *c)
{
	if (world->lacks_reflinks)
		return fake_die(c, "its file system has no snapshots");
	if (!guest()->paused)
		guest_write("alpha");
	fake_snapshot(fake_find("alpha", c->words[1]), c->words[2]);
	world->took_frozen = world->is_frozen;
	return 0;
}

static int
end_pause(const struct sweep_call *c)
{
	guest()->paused = world->leaves_pause;
	return fputs(world->is_slow ? "expired\n" : "taken 20\n", c->out) < 0;
}

/* DOMID SECONDS|run PERCENT (PATH SNAPSHOT)... */
static int
snapshot_all(const struct sweep_call *c)
{
	bool pauses = !str_same(c->words[2], "run");
	struct sweep_call pair = *c;

	guest()->paused |= pauses;
	for (pair.words += 3; pair.words[1] != NULL; pair.words += 2)
		if (snapshot(&pair) != 0)
			return 1;
	return pauses ? end_pause(c) : fputs("taken 0\n", c->out) < 0;
}

static int
hold_paused(const struct sweep_call *c)
{
	guest()->paused = true;
	fputs("paused\n", c->out);
	fflush(c->out);
	return fgetc(c->in) != '\n' || end_pause(c) != 0;
}

static int
resume(const struct sweep_call *c)
{
	if (world->is_stuck)
		return fprintf(c->out, "%d --p---\n", GUEST_DOMID) < 0;
	return fake_run(c);
}

static int
reflinks(const struct sweep_call *c)
{
	return world->lacks_reflinks && fputs("no\n", c->out) < 0;
}

static int
refuse_if_newer(const struct sweep_call *c)
{
	return world->has_newer ? fake_die(c, "remove the newer ones") : 0;
}

static int
refuse_qcow2(const struct sweep_call *c)
{
	return strstr(c->words[1], "qcow2") != NULL ? fake_die(c, "not raw") :
						      0;
}

static void
set_up(void)
{
	world = sweep_shared(sizeof *world);
	guest_create("alpha");
	fake_boot(guest_on(), "db", GUEST_DOMID, "/dev/alpha/*");
}

static void
set_up_late_unpause(void)
{
	set_up();
	world->leaves_pause = true;
}

static void
init_task(struct task *t)
{
	sweep_task_init(t, "alpha");
	STEP_PUT(&t->args, .vm = "db", .domid = GUEST_DOMID,
	    .backup.records = "backup", .source = is_served ? "beta" : NULL);
	for (size_t i = 0; i < GUEST_DISKS; i++)
		STEP_PUT(&t->args,
		    .snap.disks = ONE_ITEM(path_pair, guest_path("alpha", i),
			snapshot_of(i)));
}

static bool
take_with(const struct stepargs *more)
{
	struct task t;

	init_task(&t);
	stepcodec_write(&t.args, more);
	STEP_PUT(&t.args, .snap.pause = true, .snap.freeze = "freeze",
	    .snap.thaw = "thaw");
	task_step(&t, TASK_PREPARE, TASKSTEP_SNAPSHOT_VM, "take them");
	task_step(&t, TASK_FINISH, TASKSTEP_SNAPSHOT_CHECK, "check them");
	task_recovery(&t, TASK_THEN_RESUME);
	task_recovery(&t, TASK_THEN_CLEAN);
	return sweep_task(&t);
}

static bool
take(void)
{
	return take_with(&(struct stepargs){ .vm = NULL });
}

static void
check_take(bool done)
{
	EXPECT(!done || guest_state_of("alpha", PREFIX) > 0,
	    "the snapshots are not of one instant");
	EXPECT(!done || world->took_frozen, "the guest was not frozen");
}

static void
finish_take(bool done)
{
	(void)done;
	EXPECT(!guest()->paused, "the guest stays paused");
	EXPECT(!world->is_frozen, "the guest stays frozen");
}

static struct sweep scenario = {
	.fakes = (const struct sweep_fake[]){ { "hold_paused", hold_paused },
	    { "is_raw", refuse_qcow2 }, { "may_roll_back", refuse_if_newer },
	    { "reflinks", reflinks }, { "resume", resume },
	    { "snapshot", snapshot }, { "snapshot_all", snapshot_all },
	    { "timeout", hook }, { NULL, NULL } },
	.trusted = "timeout",
	.set_up = set_up,
	.run = take,
	.check = check_take,
	.finish = finish_take,
};

static void
test_take(void **state)
{
	struct sweep s = scenario;

	(void)state;
	s.set_up = set_up_late_unpause;
	sweep_run(&s);
	is_served = true;
	sweep_run(&s);
	is_served = false;
}

static void
test_an_operators_pause_stays(void **state)
{
	(void)state;
	for (int i = 0; i < 2; i++) {
		is_served = i == 0;
		sweep_start(&scenario);
		guest()->paused = true;
		assert_true(SWEEP_STEP(SNAPSHOT_VM, "alpha", .vm = "db",
		    .domid = GUEST_DOMID, .backup.records = "backup",
		    .source = guest_on(), .snap.pause = true,
		    .snap.disks = ONE_ITEM(path_pair, guest_path("alpha", 0),
			snapshot_of(0))));
		assert_true(guest()->paused);
		assert_non_null(fake_find("alpha", snapshot_of(0)));
	}
}

static void
expect_failure(bool done, const char *text, size_t snapshots)
{
	assert_false(done);
	assert_true(sweep_said(text));
	assert_int_equal(fake_count("alpha", "*/" PREFIX "*"), snapshots);
}

static void
test_refusals(void **state)
{
	(void)state;
	sweep_start(&scenario);
	strcpy(world->failing, "freeze");
	expect_failure(take(), "the freeze hook of db failed", 0);
	finish_take(false);

	world->failing[0] = '\0';
	guest()->id++;
	expect_failure(take(), "restarted or moved during the backup", 0);
	guest()->id--;
	expect_failure(take_with(&(struct stepargs){
			   .snap.assumed_raw = ONE_TEXT("/srv/qcow2") }),
	    "not raw", 0);

	fake_create("beta", guest_path("alpha", 0), FAKE_CHUNK)->open = true;
	expect_failure(take_with(&(struct stepargs){ .volume.is_new = true,
			   .volume.sharers =
			       ONE_TEXT("/dev/alpha\talpha beta ") }),
	    "in use", 0);

	world->lacks_reflinks = true;
	expect_failure(take_with(&(struct stepargs){
			   .snap.disks = ONE_ITEM(path_pair, "/srv/a",
			       "/srv/" PREFIX "a") }),
	    "no-snapshot", 0);
	finish_take(false);

	world->lacks_reflinks = false;
	world->is_slow = true;
	expect_failure(take(), "raise max_pause", 2);
}

/* The task stays open then, so that an alarm and a repair follow. */
static void
test_a_guest_that_does_not_run_again(void **state)
{
	(void)state;
	sweep_start(&scenario);
	world->leaves_pause = world->is_stuck = true;
	expect_failure(take(), "db is still paused", 2);
	assert_false(world->is_frozen);

	sweep_start(&scenario);
	strcpy(world->failing, "thaw");
	expect_failure(take(), "it may still be frozen", 2);
	assert_false(guest()->paused);
}

static bool
check_with(const struct stepargs *more)
{
	struct task t;

	init_task(&t);
	stepcodec_write(&t.args, more);
	task_step(&t, TASK_FINISH, TASKSTEP_SNAPSHOT_CHECK, "check them");
	return sweep_task(&t);
}

#define CHECK_WITH(...) check_with(&(struct stepargs){ __VA_ARGS__ })

static void
test_what_was_read_must_be_of_one_instant(void **state)
{
	const char *zvol = "/dev/zvol/tank/snap.a..root";

	(void)state;
	sweep_start(&scenario);
	assert_true(take());
	expect_failure(CHECK_WITH(.snap.idle = ONE_TEXT("/dev/alpha/root")),
	    "in use", 2);

	fake_create("alpha", zvol, FAKE_CHUNK);
	world->has_newer = true;
	assert_true(CHECK_WITH(.snap.disks = ONE_ITEM(path_pair, "/a", zvol)));
	expect_failure(CHECK_WITH(.volume.snapshot = "a",
			   .snap.disks = ONE_ITEM(path_pair, "/a", zvol)),
	    "the newer ones", 2);

	guest()->id++;
	expect_failure(CHECK_WITH(.replica.host = "beta"),
	    "restarted or moved during the round", 2);
	guest()->id--;

	fake_find("alpha", snapshot_of(1))->invalid = true;
	expect_failure(CHECK_WITH(.vm = NULL), "raise snapshot_percent", 2);
	expect_failure(CHECK_WITH(.snap.percent = 1), "for only 1 %", 2);
	expect_failure(CHECK_WITH(.volume.snapshot = "a"),
	    "no disk was rolled back", 2);

	fake_remove(fake_find("alpha", snapshot_of(1)));
	expect_failure(CHECK_WITH(.snap.cloned = true),
	    "vanished during the copy", 1);
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_take),
		cmocka_unit_test(test_an_operators_pause_stays),
		cmocka_unit_test(test_refusals),
		cmocka_unit_test(test_a_guest_that_does_not_run_again),
		cmocka_unit_test(test_what_was_read_must_be_of_one_instant),
	};

	return cmocka_run_group_tests(tests, sweep_enter, sweep_leave);
}
