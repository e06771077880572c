/* The steps of mirrors. Both hosts come to the same end, no side is overwritten
 * but the one that was given up, and "equal" is true. */
#include <string.h>

#include "core/base/str.h"
#include "tests/sweep/fake_mirror.h"
#include "tests/sweep/replicas.h"

#define MIRRORED                                                               \
	"name = \"db\"\nuuid = \"" GUEST_UUID "\"\nmemory = 128\n"             \
	"disk = [ '/dev/drbd/by-res/root,raw,xvda,rw',\n"                      \
	"  '/dev/drbd/by-res/data,raw,xvdb,rw' ]\n"
#define ON_BOTH(id, host, ...)                                                 \
	SWEEP_STEP(id, host, .vm = "db", .disks = { resources, GUEST_DISKS },  \
	    __VA_ARGS__)

static const char *const hosts[] = { "alpha", "beta" };
static const char *const resources[] = { "/dev/drbd/by-res/root",
	"/dev/drbd/by-res/data" };

static int promised; /* the replica's state */
static int64_t planned_kb[GUEST_DISKS];
static unsigned planned_ids[GUEST_DISKS];

static void
sweep_mirror(struct sweep s)
{
	s.fakes = s.fakes != NULL ? s.fakes : fake_mirror_ops;
	s.before_call = replicas_check_writer;
	sweep_run(&s);
}

static void
start(void (*set_up)(void))
{
	static struct sweep s;

	s = (struct sweep){ .fakes = fake_mirror_ops, .set_up = set_up };
	sweep_start(&s);
}

static size_t
count_sides(const char *host, enum mirror_stage stage)
{
	size_t n = 0;

	for (size_t i = 0; i < GUEST_DISKS; i++)
		n += fake_side(host, i)->stage == stage;
	return n;
}

static bool
is_defined(const char *host, const char *text)
{
	return str_same(fake_text(host, GUEST_DEFINITION), text);
}

static bool
is_open(const char *host)
{
	return replicas_record(host).arrival[0] != '\0';
}

static bool
settle_by_record(const char *host)
{
	return SWEEP_STEP(COPY_SETTLE, host, .about = "db",
	    .copy.uuid = GUEST_UUID);
}

/* A host that was away follows by its own record. */
static void
settle_records(void)
{
	for (size_t i = 0; i < 2; i++)
		EXPECT(!is_open(hosts[i]) ||
			(settle_by_record(hosts[i]) && !is_open(hosts[i])),
		    "the record on %s stays open", hosts[i]);
}

static void
expect_mirror(int state)
{
	for (size_t i = 0; i < 2; i++) {
		EXPECT(guest_state_of(hosts[i], "xdrbd.") == state,
		    "the side on %s has the wrong data", hosts[i]);
		for (size_t k = 0; k < GUEST_DISKS; k++)
			EXPECT(str_same(fake_side(hosts[i], k)->disk,
				   "UpToDate") &&
				fake_mirror->linked[k],
			    "a side on %s is not UpToDate and connected",
			    hosts[i]);
	}
}

/* --- From a replica to a mirror, as core/mirror/convert.c plans it --- */

static bool has_recovery;

static void
begin_task(struct task *t, const char *old_text, const char *text)
{
	replicas_task_init(t, "alpha");
	STEP_PUT(&t->args, .source = "alpha", .move.def_path = GUEST_DEFINITION,
	    .move.def_text = text, .move.def_old_text = old_text);
	for (size_t i = 0; i < GUEST_DISKS; i++)
		STEP_PUT(&t->args,
		    .mirror.disks =
			ONE_ITEM(switched_disk, guest_path("alpha", i),
			    guest_text("lv-%u", planned_ids[i]), "alpha/pool",
			    guest_path("beta", i), "beta/pool", planned_kb[i]));
	if (!has_recovery)
		return;
	task_recovery(t, TASK_THEN_SETTLE);
	task_recovery(t, TASK_THEN_CLEAN);
}

static bool
switch_to_mirror(void)
{
	struct task t;

	begin_task(&t, guest_definition("alpha"), MIRRORED);
	STEP_PUT(&t.args, .target = "beta",
	    .mirror.twin_def = GUEST_DEFINITION);
	task_step(&t, TASK_PREPARE, TASKSTEP_MIRROR_PREPARE, "prepare");
	task_step(&t, TASK_SWITCH, TASKSTEP_MIRROR_SWITCH, "switch");
	return sweep_task(&t);
}

static void
set_up_replica(void)
{
	fake_mirror_reset();
	replicas_set_up();
	guest_stop("alpha");
	has_recovery = true;
	promised = replicas_failover_state("beta");
	for (size_t i = 0; i < GUEST_DISKS; i++) {
		planned_kb[i] = guest_disk("alpha", i)->bytes / 1024;
		planned_ids[i] = guest_disk("alpha", i)->id;
	}
}

static void
expect_replica(void)
{
	EXPECT(guest_state_of("alpha", "") == guest_newest_state() &&
		is_defined("alpha", guest_definition("alpha")),
	    "alpha has neither the mirror nor its plain disks");
	EXPECT(!is_defined("beta", MIRRORED) &&
		count_sides("beta", MIRROR_MADE) == 0,
	    "only beta has the mirror");
	EXPECT(replicas_failover_state("beta") >= promised,
	    "the replica is lost");
}

static void
finish_switch(bool done)
{
	settle_records();
	if (!is_defined("alpha", MIRRORED)) {
		EXPECT(!done, "the VM is not mirrored");
		expect_replica();
		has_recovery = true;
		EXPECT(switch_to_mirror(), "the repetition fails");
	}
	expect_mirror(guest_newest_state());
	for (size_t i = 0; i < 2; i++)
		EXPECT(is_defined(hosts[i], MIRRORED) &&
			fake_count(hosts[i], "/var/*") == 0,
		    "%s lacks the definition, or has a record", hosts[i]);
	EXPECT(sweep_struck() != SWEEP_NONE ||
		fake_count("alpha", "/dev/*") + fake_count("beta", "/dev/*") ==
		    2 * GUEST_DISKS,
	    "a mark is left");
}

static void
test_switch(void **state)
{
	(void)state;
	sweep_mirror((struct sweep){ .set_up = set_up_replica,
	    .run = switch_to_mirror,
	    .finish = finish_switch,
	    .faults = SWEEP_BIT(SWEEP_FAIL) | SWEEP_BIT(SWEEP_LIE) |
		SWEEP_BIT(SWEEP_DOWN) | SWEEP_BIT(SWEEP_LOST) });
}

/* The step dies before that call of that host. */
static const char *fatal_host, *fatal_call;

static int
run_or_break(const struct sweep_call *c)
{
	const struct sweep_fake *f = fake_mirror_ops;

	if (str_same(c->host, fatal_host) && str_same(c->words[0], fatal_call))
		return SWEEP_UNREACHABLE;
	while (f->name != NULL && !str_same(f->name, c->words[0]))
		f++;
	return f->name != NULL ? f->run(c) : fake_run(c);
}

static const struct sweep_fake *
breaking_fakes(void)
{
	static struct sweep_fake all[64] = { { "define", run_or_break } };

	for (size_t i = 0; fake_mirror_ops[i].name != NULL; i++)
		all[i + 1] = (struct sweep_fake){ fake_mirror_ops[i].name,
			run_or_break };
	return all;
}

static const char *breaks_host, *breaks_at;

static void
break_off(bool (*job)(void))
{
	has_recovery = false;
	fatal_host = breaks_host;
	fatal_call = breaks_at;
	assert_false(job());
	fatal_host = NULL;
}

static void
set_up_half_a_switch(void)
{
	set_up_replica();
	break_off(switch_to_mirror);
}

static bool
repair_from_beta(void)
{
	return settle_by_record("beta");
}

static void
finish_repair(bool done)
{
	(void)done;
	finish_switch(false);
}

static void
test_repair_of_switch(void **state)
{
	const struct sweep s = { .fakes = breaking_fakes(),
		.set_up = set_up_half_a_switch,
		.run = repair_from_beta,
		.finish = finish_repair,
		.faults = SWEEP_BIT(SWEEP_FAIL) | SWEEP_BIT(SWEEP_GARBAGE) |
		    SWEEP_BIT(SWEEP_DOWN) };

	(void)state;
	breaks_at = "define";
	for (size_t i = 0; i < 2; i++) {
		breaks_host = hosts[i];
		sweep_mirror(s);
	}
}

/* alpha has gone back while beta was away with the mirror's definition. */
static void
test_late_way_back(void **state)
{
	static struct sweep s;

	(void)state;
	breaks_host = "alpha";
	breaks_at = "define";
	s = (struct sweep){ .fakes = breaking_fakes(),
		.set_up = set_up_half_a_switch };
	sweep_start(&s);
	fake_put_text("beta", GUEST_DEFINITION, MIRRORED);
	for (size_t i = 0; i < GUEST_DISKS; i++) {
		fake_rename(fake_side_lv("alpha", i), guest_path("alpha", i));
		fake_side("alpha", i)->stage = MIRROR_NONE;
	}
	SET_RECORD("alpha", arrival, "");
	guest_write("alpha");
	assert_true(repair_from_beta());
	expect_replica();
}

static void
expect_no_switch(const char *words)
{
	EXPECT_HARMLESS(switch_to_mirror(), words);
	EXPECT(count_sides("alpha", MIRROR_NONE) +
		    count_sides("beta", MIRROR_NONE) ==
		2 * GUEST_DISKS,
	    "a draft is left");
}

static void
test_switch_refused(void **state)
{
	(void)state;
	start(set_up_replica);
	planned_kb[1] += 64;
	expect_no_switch("has changed meanwhile");
	planned_kb[1] -= 64;
	planned_ids[1]++;
	expect_no_switch("no longer the volume");
	planned_ids[1]--;
	SET_RECORD("alpha", arrival, "12345678");
	expect_no_switch("an earlier job is not finished");
	SET_RECORD("alpha", arrival, "");
	guest_start("alpha");
	expect_no_switch("is in use by a VM");
	guest_stop("alpha");
	fake_remove(fake_match("alpha", "*/xdrep.*..root"));
	expect_no_switch("or its replica has changed");
	SET_RECORD("beta", mark, "");
	expect_no_switch("no complete replica");
	SET_RECORD("beta", role, COPYRECORD_CURRENT);
	expect_no_switch("disks of its own");
	fake_put_text("alpha", GUEST_DEFINITION, "memory = 256\n");
	expect_no_switch("the definition of db has changed");
}

static void
edit_definition(const char *step)
{
	if (str_same(step, "mirror_switch"))
		fake_put_text("alpha", GUEST_DEFINITION, "memory = 256\n");
}

static void
test_edit_during_shutdown(void **state)
{
	static const struct sweep s = { .fakes = fake_mirror_ops,
		.set_up = set_up_replica,
		.before_step = edit_definition };

	(void)state;
	sweep_start(&s);
	EXPECT_KEPT("/dev/*", switch_to_mirror(), "has changed meanwhile");
	assert_true(is_defined("alpha", "memory = 256\n"));
}

/* --- Back to plain volumes --- */

static void
set_up_mirror(void)
{
	set_up_replica();
	assert_true(switch_to_mirror());
}

static void
put_other_side(struct buf *args)
{
	STEP_PUT(args, .target = "beta", .move.label = "db-mirror",
	    .move.def_old = GUEST_DEFINITION,
	    .move.def_aside = GUEST_DEFINITION ".disabled");
	for (size_t i = 0; i < GUEST_DISKS; i++)
		STEP_PUT(args,
		    .replica.outdated =
			ONE_ITEM(outdated_disk, resources[i], "",
			    guest_text("/dev/beta/deleted.db-mirror..%s",
				guest_disks[i])));
}

static bool
end_mirror_with(bool peer)
{
	struct task t;

	begin_task(&t, MIRRORED, guest_definition("alpha"));
	STEP_PUT(&t.args, .mirror.ends = true);
	if (peer)
		put_other_side(&t.args);
	else
		STEP_PUT(&t.args, .copy.overrules = ONE_TEXT("beta"),
		    .peers = ONE_TEXT("beta"));
	task_step(&t, TASK_SWITCH, TASKSTEP_MIRROR_END, "end");
	return sweep_task(&t);
}

static bool
end_mirror(void)
{
	return end_mirror_with(true);
}

static void
expect_plain(void)
{
	EXPECT(guest_state_of("alpha", "") == guest_newest_state() &&
		is_defined("alpha", guest_definition("alpha")),
	    "alpha lacks its plain disks");
	EXPECT(guest_state_of("beta", "deleted.db-mirror..") ==
		    guest_newest_state() &&
		count_sides("beta", MIRROR_NONE) == GUEST_DISKS,
	    "the other side is not set aside");
	EXPECT(!is_defined("beta", MIRRORED), "beta still has the definition");
}

static void
finish_end(bool done)
{
	settle_records();
	if (is_defined("alpha", MIRRORED)) {
		EXPECT(!done &&
			guest_state_of("alpha", "xdrbd.") ==
			    guest_newest_state(),
		    "alpha has neither its side nor plain disks");
		EXPECT(end_mirror(), "the repetition fails");
	}
	expect_plain();
	EXPECT(fake_count("alpha", "/var/*") == 0, "a record is left");
}

static void
test_end(void **state)
{
	(void)state;
	sweep_mirror((struct sweep){ .set_up = set_up_mirror,
	    .run = end_mirror,
	    .finish = finish_end,
	    .trusted = "retire" });
}

static bool
drop_side(void)
{
	struct task t;

	replicas_task_init(&t, "beta");
	STEP_PUT(&t.args, .source = "alpha");
	put_other_side(&t.args);
	task_step(&t, TASK_FINISH, TASKSTEP_MIRROR_DROP, "drop");
	return sweep_task(&t);
}

static bool
outdates_beta(void)
{
	const struct copyrecord r = replicas_record("alpha");

	return copyrecord_has(&r.overruled, "beta");
}

static void
set_up_ended_alone(void)
{
	set_up_mirror();
	assert_true(end_mirror_with(false));
	assert_true(outdates_beta());
}

static void
finish_drop(bool done)
{
	EXPECT(count_sides("beta", MIRROR_NONE) == GUEST_DISKS ||
		outdates_beta(),
	    "the old side counts again");
	EXPECT(done || drop_side(), "the repetition fails");
	expect_plain();
	EXPECT(!outdates_beta(), "the record still names beta");
}

static void
test_drop(void **state)
{
	(void)state;
	sweep_mirror((struct sweep){ .set_up = set_up_ended_alone,
	    .run = drop_side,
	    .finish = finish_drop,
	    .trusted = "retire",
	    .faults = SWEEP_BIT(SWEEP_FAIL) | SWEEP_BIT(SWEEP_LIE) });
}

static void
test_end_refused(void **state)
{
	(void)state;
	start(set_up_mirror);
	EXPECT_REFUSED(drop_side(), "no longer has the current disks");
	fake_side("alpha", 1)->disk = "Inconsistent";
	EXPECT_REFUSED(end_mirror(), "is not current on alpha");
	fake_side("alpha", 1)->disk = "UpToDate";
	fake_put_text("alpha", GUEST_DEFINITION, MIRRORED "vcpus = 2\n");
	EXPECT_REFUSED(end_mirror(), "has changed meanwhile");
}

/* --- Choosing a side --- */

static uint64_t chosen, given_up; /* the data of alpha and beta */

static uint64_t
data_of(const char *host, const char *prefix)
{
	uint64_t sum = 0;

	for (size_t i = 0; i < GUEST_DISKS; i++)
		sum += fake_digest(fake_find(host,
		    guest_text("/dev/%s/%s%s", host, prefix, guest_disks[i])));
	return sum;
}

static void
write_alone(const char *host, size_t disk)
{
	fake_mirror_unlink(disk);
	fake_side("alpha", disk)->connects = fake_side("beta", disk)->connects =
	    false;
	fake_scribble(fake_side_lv(host, disk), 0, 1);
	fake_side_new_uuid(fake_side(host, disk));
}

static void
note_data(void)
{
	chosen = data_of("alpha", "xdrbd.");
	given_up = data_of("beta", "xdrbd.");
}

/* Both have written to root, but only beta to data: that is no split brain. An
 * earlier choice has left a volume with the label. */
static void
set_up_split(void)
{
	set_up_mirror();
	write_alone("alpha", 0);
	write_alone("beta", 0);
	write_alone("beta", 1);
	fake_side("alpha", 0)->disk = "Consistent";
	fake_side("beta", 0)->primary = fake_side("beta", 1)->primary = true;
	fake_side("beta", 1)->connects = true;
	fake_create("beta", "/dev/beta/deleted.db-lost..data", FAKE_CHUNK);
	note_data();
}

static bool
discard_beta(void)
{
	return ON_BOTH(MIRROR_DISCARD, "alpha", .peer = "beta",
	    .move.label = "db-lost");
}

static void
check_discard(bool done)
{
	EXPECT(data_of("alpha", "xdrbd.") == chosen,
	    "the chosen side is overwritten");
	EXPECT(data_of("beta", "xdrbd.") == given_up ||
		data_of("beta", "deleted.db-lost2..") == given_up ||
		data_of("beta", "deleted.db-lost3..") == given_up,
	    "what beta had written is lost");
	for (size_t i = 0; i < GUEST_DISKS; i++)
		EXPECT(!fake_side("beta", i)->primary ||
			data_of("beta", "xdrbd.") == given_up,
		    "a side is discarded that may have been written since its "
		    "snapshot");
	for (size_t i = 0; done && i < GUEST_DISKS; i++)
		EXPECT(fake_mirror->linked[i] ||
			!str_same(fake_side("beta", i)->disk, "UpToDate"),
		    "the loser could still start");
}

static void
finish_discard(bool done)
{
	(void)done;
	EXPECT(discard_beta(), "the repetition fails");
	check_discard(true);
	EXPECT(data_of("beta", "xdrbd.") == chosen, "the sides differ");
}

static void
test_discard(void **state)
{
	(void)state;
	sweep_mirror((struct sweep){ .set_up = set_up_split,
	    .run = discard_beta,
	    .check = check_discard,
	    .finish = finish_discard });
}

static void
overflow_snapshots(const struct sweep_call *c)
{
	FOR_EACH_FAKE (f, c->host)
		f->invalid = f->origin != 0;
}

static void
test_discard_without_snapshot(void **state)
{
	static struct sweep s = { .fakes = fake_mirror_ops,
		.set_up = set_up_split };

	(void)state;
	sweep_start(&s);
	s.before_call = overflow_snapshots;
	EXPECT_KEPT("*/xdrbd.*", discard_beta(), "nothing was discarded");
}

static void
test_discard_in_trouble(void **state)
{
	(void)state;
	start(set_up_split);
	fake_mirror->cut = true;
	assert_true(discard_beta());
	assert_true(sweep_said("warning"));
	check_discard(true);

	start(set_up_mirror);
	fake_mirror->cut = true; /* for any new connection */
	assert_true(discard_beta());
	expect_mirror(guest_newest_state());

	start(set_up_split);
	fake_side("beta", 0)->disk = "Inconsistent";
	assert_true(discard_beta());
	check_discard(true);

	start(set_up_split);
	fake_side("alpha", 0)->disk = "Inconsistent";
	assert_false(discard_beta());
	assert_int_equal(data_of("beta", "xdrbd."), given_up);
	assert_string_equal(fake_side("beta", 0)->disk, "UpToDate");
}

static void
set_up_survivor(void)
{
	set_up_mirror();
	for (size_t i = 0; i < GUEST_DISKS; i++) {
		fake_mirror_unlink(i);
		fake_side("alpha", i)->connects = false;
		fake_side("beta", i)->connects = false;
	}
	fake_side("alpha", 0)->disk = "Outdated";
}

static bool
force_alpha(void)
{
	return ON_BOTH(MIRROR_FORCE, "alpha", .domid = 0);
}

/* With its old UUID, a peer that has written would overwrite it. */
static void
check_force(bool done)
{
	for (size_t i = 0; done && i < GUEST_DISKS; i++) {
		const struct fake_side *s = fake_side("alpha", i);

		EXPECT(str_same(s->disk, "UpToDate") && s->trusted &&
			s->connects && s->uuid != fake_side("beta", i)->uuid,
		    "a side is not current");
	}
}

static void
test_force(void **state)
{
	(void)state;
	sweep_mirror((struct sweep){ .set_up = set_up_survivor,
	    .run = force_alpha,
	    .check = check_force,
	    .trusted = "mirror_force mirror_trust mirror_admin" });
	start(set_up_survivor);
	fake_side("alpha", 0)->disk = "Inconsistent";
	assert_false(force_alpha());
	assert_string_equal(fake_side("alpha", 0)->disk, "Inconsistent");
	assert_false(fake_side("alpha", 0)->trusted);
}

/* --- Bringing a side back --- */

static bool
bring_back(const char *host, const char *part)
{
	const char *other = hosts[str_same(host, "alpha")];

	return SWEEP_STEP(MIRROR_RETURN, host, .vm = "db", .path = resources[0],
	    .source = other, .peer = other, .part = part);
}

static bool
bring_beta_back(void)
{
	return bring_back("beta", NULL);
}

static bool
bring_alpha_back(void)
{
	return bring_back("alpha", NULL);
}

static void
check_mended(bool done)
{
	EXPECT(data_of("alpha", "xdrbd.") == chosen,
	    "the current side has changed");
	EXPECT(!done ||
		(fake_mirror->linked[0] && data_of("beta", "xdrbd.") == chosen),
	    "the side is not back");
}

static void
set_up_side_down(void)
{
	set_up_mirror();
	write_alone("alpha", 0);
	fake_side("alpha", 0)->connects = true;
	fake_side("beta", 0)->up = false;
	note_data();
}

static void
set_up_both_diskless(void)
{
	set_up_mirror();
	fake_side("alpha", 0)->disk = fake_side("beta", 0)->disk = "Diskless";
	fake_side("alpha", 0)->primary = true;
	note_data();
}

static void
test_return(void **state)
{
	(void)state;
	sweep_mirror((struct sweep){ .set_up = set_up_side_down,
	    .run = bring_beta_back,
	    .check = check_mended });
	sweep_mirror((struct sweep){ .set_up = set_up_both_diskless,
	    .run = bring_alpha_back,
	    .check = check_mended });
}

static void
test_return_in_trouble(void **state)
{
	(void)state;
	start(set_up_side_down);
	fake_mirror->rejects = true;
	EXPECT_REFUSED(bring_beta_back(), "stays detached");
	start(set_up_side_down);
	fake_mirror->cut = true;
	EXPECT_REFUSED(bring_beta_back(), "does not connect");
	start(set_up_split);
	fake_side("alpha", 0)->connects = true;
	EXPECT_REFUSED(bring_beta_back(), "disconnected");

	/* Only a Primary knows that the other disk has failed last. */
	start(set_up_both_diskless);
	fake_side("alpha", 0)->primary = false;
	fake_side("alpha", 0)->broken = true;
	assert_false(bring_alpha_back());
	assert_string_equal(fake_side("beta", 0)->disk, "Diskless");

	start(set_up_mirror);
	fake_side("alpha", 0)->replication = "SyncSource";
	assert_true(bring_back("alpha", NULL));
	assert_non_null(fake_side("alpha", 0)->replication);
	assert_true(bring_back("alpha", "resync"));
	assert_null(fake_side("alpha", 0)->replication);
	assert_true(fake_mirror->linked[0]);
}

static void
set_up_side_lost(void)
{
	set_up_side_down();
	fake_remove(fake_side_lv("beta", 0));
	*fake_side("beta", 0) = (struct fake_side){ .stage = MIRROR_NONE };
	fake_remove(fake_find("beta", GUEST_DEFINITION));
}

static bool
fill_beta(void)
{
	return SWEEP_STEP(MIRROR_FILL, "beta", .vm = "db", .path = resources[0],
		   .source = "alpha", .volume.pool = "beta/pool") &&
	    SWEEP_STEP(MIRROR_DEFINE, "beta", .vm = "db", .source = "alpha",
		.target = "beta", .move.def_path = GUEST_DEFINITION,
		.move.def_text = MIRRORED);
}

static void
check_fill(bool done)
{
	check_mended(done);
	EXPECT(!done || is_defined("beta", MIRRORED),
	    "beta lacks the definition");
}

static void
test_fill(void **state)
{
	(void)state;
	sweep_mirror((struct sweep){ .set_up = set_up_side_lost,
	    .run = fill_beta,
	    .check = check_fill,
	    .faults = SWEEP_BIT(SWEEP_FAIL) });
	start(set_up_mirror);
	EXPECT_REFUSED(fill_beta(), "has a peer already");
	start(set_up_side_lost);
	fake_side("alpha", 0)->disk = "Outdated";
	EXPECT_REFUSED(fill_beta(), "is not UpToDate");
}

/* --- Comparing the sides --- */

static bool
verify(void)
{
	return ON_BOTH(MIRROR_VERIFY, "alpha", .peer = "beta");
}

static uint64_t other_version;

static void
set_up_difference(void)
{
	set_up_mirror();
	for (size_t i = 0; i < GUEST_DISKS; i++)
		fake_side("alpha", i)->primary = true;
	fake_scribble(fake_side_lv("beta", 1), 2, 1);
	other_version = fake_digest(fake_side_lv("beta", 1));
	note_data();
}

static void
check_verify(bool done)
{
	const struct fake_file *kept =
	    fake_match("beta", "*/deleted.db-differed*..data");

	check_mended(done);
	EXPECT(fake_digest(fake_side_lv("beta", 1)) == other_version ||
		(fake_digest(kept) == other_version &&
		    fake_match("beta", "*/deleted.db-differed*..root") != NULL),
	    "the other side's version is lost");
}

static void
finish_verify(bool done)
{
	(void)done;
	for (size_t i = 0; i < GUEST_DISKS; i++)
		fake_side("beta", i)->replication = NULL;
	EXPECT(verify(), "the repetition fails");
	check_verify(true);
}

static void
test_verify(void **state)
{
	(void)state;
	sweep_mirror((struct sweep){ .set_up = set_up_difference,
	    .run = verify,
	    .check = check_verify,
	    .finish = finish_verify });
}

/* The alarm takes the step's last report. */
static void
test_verify_reports_each_disk(void **state)
{
	(void)state;
	start(set_up_difference);
	fake_scribble(fake_side_lv("beta", 0), 2, 1);
	assert_true(verify());
	assert_true(sweep_said("within 128K"));
	assert_int_equal(fake_count("beta", "*-differed*"), GUEST_DISKS);
	check_verify(true);
}

static void
test_verify_in_trouble(void **state)
{
	(void)state;
	start(set_up_difference);
	fake_mirror->stalls = true;
	EXPECT_REFUSED(verify(), "has stalled");
	assert_null(fake_side("beta", 0)->replication);
	fake_mirror->stalls = false;
	fake_mirror->ends_early = true;
	EXPECT_REFUSED(verify(), "ended early");
	fake_mirror->ends_early = false;
	fake_side("alpha", 1)->primary = false;
	EXPECT_KEPT("*/xdrbd.*", verify(), "neither is in use");
	assert_true(sweep_said("within 64K at offset 128 KiB"));
	assert_int_equal(fake_count("beta", "*-differed.*"), GUEST_DISKS);
	fake_side("alpha", 1)->primary = true;
	fake_mirror->rots = true;
	EXPECT_KEPT("/dev/alpha/*", verify(), "differed again");
	fake_side("alpha", 0)->disk = "Inconsistent";
	EXPECT_REFUSED(verify(), "is not in sync");
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_switch),
		cmocka_unit_test(test_repair_of_switch),
		cmocka_unit_test(test_late_way_back),
		cmocka_unit_test(test_switch_refused),
		cmocka_unit_test(test_edit_during_shutdown),
		cmocka_unit_test(test_end),
		cmocka_unit_test(test_drop),
		cmocka_unit_test(test_end_refused),
		cmocka_unit_test(test_discard),
		cmocka_unit_test(test_discard_without_snapshot),
		cmocka_unit_test(test_discard_in_trouble),
		cmocka_unit_test(test_force),
		cmocka_unit_test(test_return),
		cmocka_unit_test(test_return_in_trouble),
		cmocka_unit_test(test_fill),
		cmocka_unit_test(test_verify),
		cmocka_unit_test(test_verify_reports_each_disk),
		cmocka_unit_test(test_verify_in_trouble),
	};

	return cmocka_run_group_tests(tests, sweep_enter, sweep_leave);
}
