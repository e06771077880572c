/* Changes of a DRBD resource on alpha and beta. Both sides get one minor and
 * one secret, and a rollback ends with all of its data or none. */
#include <stdlib.h>
#include <string.h>

#include "backends/pool/drbd.h"
#include "backends/pool/volume.h"
#include "core/base/str.h"
#include "tests/sweep/guest.h"

#define PATH     "/dev/drbd/by-res/db"
#define RENAMED  "/dev/drbd/by-res/new"
#define SNAPSHOT "/dev/vg/snap.a..db"
#define BACK     "/dev/vg/xdtmp.1..db"
#define LAYER    "/dev/drbd/by-res\tvg\talpha\t192.0.2.1\tbeta\t192.0.2.2"

enum { BYTES = 4 * FAKE_CHUNK, KB = BYTES / 1024, WORD = 80 };

static const char *const hosts[] = { "alpha", "beta" };

static struct world {
	struct side {
		const char *name, *mode; /* as its host reports them */
		int free_minor;
		char minor[WORD], secret[WORD]; /* in its file; "": no file */
		bool is_fenced;
		bool is_ready; /* for a change */
	} sides[2];
	bool is_finished, is_primary, is_stale, is_full;
	bool may_copy;        /* a copy may have outlived its step */
	uint64_t now, before; /* digests of the disk and of its snapshot */
} * world;

static struct side *
side_of(const struct sweep_call *c)
{
	return &world->sides[str_same(c->host, "beta")];
}

static int
drbd_node(const struct sweep_call *c)
{
	const struct side *s = side_of(c);

	return fprintf(c->out, "%s 192.0.2.1 %d %s\n", s->name, s->free_minor,
		   s->mode) < 0;
}

static int
drbd_facts(const struct sweep_call *c)
{
	const struct side *s = side_of(c);

	if (s->minor[0] == '\0')
		return fputs("none\n", c->out) < 0;
	return fprintf(c->out, "made %s vg %s 192.0.2.1 %s %s\n", s->minor,
		   s->name, s->secret, s->mode) < 0;
}

/* The words end with MINOR fenced|plain, and three for each host. */
static int
write_file(const struct sweep_call *c)
{
	const char *const *end = c->words;
	struct side *s = side_of(c);

	while (*end != NULL)
		end++;
	EXPECT(!str_same(end[-6], end[-3]), "both nodes have one name");
	snprintf(s->minor, WORD, "%s", end[-8]);
	s->is_fenced = str_same(end[-7], "fenced");
	if (fscanf(c->in, "%79s", s->secret) != 1)
		snprintf(s->secret, WORD, "-");
	return 0;
}

static int
create_side(const struct sweep_call *c)
{
	fake_create(c->host, c->words[1],
	    strtoll(c->words[2], NULL, 10) * 1024);
	return write_file(c);
}

static int
drbd_begin(const struct sweep_call *c)
{
	side_of(c)->is_ready = true;
	return 0;
}

static int
change_side(const struct sweep_call *c)
{
	EXPECT(world->sides[0].is_ready && world->sides[1].is_ready,
	    "a side changes before both are ready");
	return fake_run(c);
}

static int
drbd_finish(const struct sweep_call *c)
{
	world->is_finished = fake_find(c->host, c->words[1]) != NULL;
	return 0;
}

static int
drbd_size(const struct sweep_call *c)
{
	return fprintf(c->out, "%d\n", BYTES) < 0;
}

static int
drbd_current(const struct sweep_call *c)
{
	return world->is_stale ? fake_die(c, "this side is outdated") : 0;
}

static int
drbd_check_room(const struct sweep_call *c)
{
	return world->is_full ? fake_die(c, "the pool is too full") : 0;
}

static int
drbd_below(const struct sweep_call *c)
{
	return fputs(PATH "\n", c->out) < 0;
}

static int
drbd_open(const struct sweep_call *c)
{
	EXPECT(!world->may_copy, "the rollback's own copy may still write");
	world->is_primary = world->may_copy = true;
	return drbd_below(c);
}

static int
end_copy(const struct sweep_call *c)
{
	(void)c;
	world->may_copy = false;
	return 0;
}

static int
drbd_close(const struct sweep_call *c)
{
	(void)c;
	world->is_primary = false;
	return 0;
}

static int
succeed(const struct sweep_call *c)
{
	(void)c;
	return 0;
}

static const struct sweep_fake fakes[] = { { "create", create_side },
	{ "drbd_await_peer", drbd_finish }, { "drbd_begin", drbd_begin },
	{ "drbd_below", drbd_below }, { "drbd_check_room", drbd_check_room },
	{ "drbd_close", drbd_close }, { "drbd_create", create_side },
	{ "drbd_current", drbd_current }, { "drbd_discard", succeed },
	{ "drbd_draft", write_file }, { "drbd_facts", drbd_facts },
	{ "drbd_finish", drbd_finish }, { "drbd_fit_snapshot", succeed },
	{ "drbd_node", drbd_node }, { "drbd_open", drbd_open },
	{ "drbd_rewrite", write_file }, { "drbd_size", drbd_size },
	{ "end_copy", end_copy }, { "grow", change_side },
	{ "rename", change_side }, { NULL, NULL } };

/* The drivers check the results of these themselves. */
static const char trusted[] =
    "create drbd_await_peer drbd_begin drbd_close drbd_create drbd_draft "
    "drbd_finish drbd_rewrite end_copy grow remove rename";

static void
set_up_hosts(void)
{
	world = sweep_shared(sizeof *world);
	world->sides[0] = (struct side){ "a", "fenced", .free_minor = 99 };
	world->sides[1] = (struct side){ "b", "fenced", .free_minor = 102 };
}

static void
add_side(size_t i, const char *secret)
{
	struct fake_file *f = fake_create(hosts[i], PATH, BYTES);

	snprintf(world->sides[i].minor, WORD, "7");
	snprintf(world->sides[i].secret, WORD, "%s", secret);
	fake_write(f, 0, "data", 4);
	world->now = fake_digest(f);
}

static void
set_up_survivor(void)
{
	set_up_hosts();
	add_side(0, "old");
}

static void
set_up_pair(void)
{
	set_up_hosts();
	add_side(0, "-");
	add_side(1, "-");
}

static void
start(void (*set_up)(void))
{
	static struct sweep s = { .fakes = fakes };

	s.set_up = set_up;
	sweep_start(&s);
}

static void
sweep(void (*set_up)(void), bool (*run)(void), void (*check)(bool))
{
	sweep_run(&(struct sweep){ .fakes = fakes,
	    .trusted = trusted,
	    .set_up = set_up,
	    .run = run,
	    .check = check });
}

static bool
has_data(size_t side, const char *path)
{
	return fake_hash(fake_find(hosts[side], path), 0, BYTES) == world->now;
}

static void
expect_files(const char *minor)
{
	const struct side *a = &world->sides[0], *b = &world->sides[1];

	EXPECT(str_same(a->minor, minor) && str_same(b->minor, minor),
	    "the minors are %s and %s", a->minor, b->minor);
	EXPECT(str_same(a->secret, b->secret) && !str_same(a->secret, "-"),
	    "the secrets are %s and %s", a->secret, b->secret);
}

/* Neither host has got or lost a side. */
static void
expect_refusal(bool done, const char *text, size_t sides)
{
	assert_false(done);
	assert_true(sweep_said(text));
	assert_int_equal(fake_count("alpha", PATH) + fake_count("beta", PATH),
	    sides);
	assert_true(sides == 0 || has_data(0, PATH));
}

/* --- A new resource --- */

static bool
create_in(const char *pools)
{
	return SWEEP_STEP(CREATE, "alpha", .path = PATH, .kb = KB,
	    .volume.thin = pools, .volume.layers = ONE_TEXT(LAYER));
}

static bool
create(void)
{
	return create_in("vg/thin vg/thin");
}

static void
check_create(bool done)
{
	if (!done)
		return;
	expect_files("102");
	EXPECT(world->sides[0].is_fenced && world->sides[1].is_fenced,
	    "it has no fencing");
	EXPECT(world->is_finished, "its sides are not UpToDate");
}

static int
prepare_sides(struct taskrun *t, struct err *err)
{
	return drbd_prepare(t, PATH, KB,
	    (struct drbd_side[]){ { "alpha", "vg" }, { "beta", "vg/thin" } },
	    err);
}

static bool
prepare(void)
{
	return SWEEP_FUNCTION(prepare_sides, .host = "alpha");
}

static void
check_prepare(bool done)
{
	if (done)
		expect_files("102");
}

static void
test_create(void **state)
{
	(void)state;
	sweep(set_up_hosts, create, check_create);
	sweep(set_up_hosts, prepare, check_prepare);

	start(set_up_hosts);
	world->sides[1].name = "a";
	expect_refusal(create(), "both call themselves a", 0);
	world->sides[1].name = "b;";
	expect_refusal(create(), "no plain node name", 0);
	world->sides[1].name = "b";
	expect_refusal(create_in("vg/thin /thin"), "beta has no pool", 0);
	fake_host("beta")->sector = 4096;
	expect_refusal(create(), "would misread", 0);
	expect_refusal(prepare(), "would misread", 0);
	assert_string_equal(world->sides[0].minor, "");
}

static void
test_fencing_needs_both_hosts(void **state)
{
	(void)state;
	for (size_t i = 0; i < 2; i++) {
		start(set_up_hosts);
		world->sides[i].mode = "plain";
		world->sides[0].free_minor = 103;
		assert_true(create_in("-"));
		assert_false(world->sides[1 - i].is_fenced);
		expect_files("103");
	}
}

/* --- A new side, and new files --- */

static int
add_beta(struct taskrun *t, struct err *err)
{
	return drbd_add_side(t, PATH, "alpha",
	    (struct drbd_side){ "beta", "vg/thin" }, err);
}

static bool
mend(void)
{
	return SWEEP_FUNCTION(add_beta, .host = "alpha");
}

static void
check_mend(bool done)
{
	const struct fake_file *f = fake_find("beta", PATH);

	EXPECT(has_data(0, PATH), "the survivor has changed");
	EXPECT(str_same(world->sides[0].secret, "old"), "it has a new secret");
	if (!done)
		return;
	expect_files("7");
	EXPECT(f != NULL && f->bytes == BYTES && world->is_finished,
	    "beta has no side that can be filled");
}

static void
test_add_side(void **state)
{
	(void)state;
	sweep(set_up_survivor, mend, check_mend);

	start(set_up_survivor);
	world->is_stale = true;
	expect_refusal(mend(), "outdated", 1);
	world->is_stale = false;
	world->is_full = true;
	expect_refusal(mend(), "too full", 1);
	world->is_full = false;
	fake_host("beta")->sector = 4096;
	expect_refusal(mend(), "would misread", 1);
	fake_host("beta")->sector = 512;
	world->sides[1] =
	    (struct side){ "b", "fenced", 1, "8", "-", false, false };
	expect_refusal(mend(), "but /dev/drbd8 on beta", 1);
}

static int
upgrade_both(struct taskrun *t, struct err *err)
{
	return drbd_upgrade(t, PATH, hosts, err);
}

static bool
upgrade(void)
{
	return SWEEP_FUNCTION(upgrade_both, .host = "alpha");
}

/* A second attempt keeps the secret that one side may have got. */
static void
check_upgrade(bool done)
{
	const char *first = guest_text("%s", world->sides[0].secret);

	EXPECT(done || upgrade(), "the next attempt fails");
	expect_files("7");
	EXPECT(str_same(first, "-") || str_same(first, world->sides[1].secret),
	    "the secret has changed");
}

static void
test_upgrade(void **state)
{
	(void)state;
	sweep(set_up_pair, upgrade, check_upgrade);

	start(set_up_pair);
	world->sides[1].minor[0] = '8';
	expect_refusal(upgrade(), "but /dev/drbd8 on beta", 2);
	world->sides[1].minor[0] = '\0';
	expect_refusal(upgrade(), "no resource file", 2);
	assert_string_equal(world->sides[0].secret, "-");
}

/* --- Changes of both sides --- */

static bool
rename_pair(void)
{
	struct task t;

	sweep_task_init(&t, "alpha");
	STEP_PUT(&t.args, .volume.layers = ONE_TEXT(LAYER));
	STEP_PUT(&task_step(&t, TASK_ASIDE, TASKSTEP_RENAME, "rename")->args,
	    .path = PATH, .to = RENAMED);
	STEP_PUT(task_recovery(&t, TASK_THEN_SETTLE),
	    .recovery.renames =
		ONE_ITEM(renamed_volume, "alpha", PATH, RENAMED, PATH));
	task_recovery(&t, TASK_THEN_CLEAN);
	return sweep_task(&t);
}

static void
finish_rename(bool done)
{
	const char *path = done || has_data(0, RENAMED) ? RENAMED : PATH;

	EXPECT(has_data(0, path) && has_data(1, path),
	    "the sides are not both called %s", path);
	EXPECT(!done || world->is_finished, "the sides are not connected");
}

static bool
grow(void)
{
	return SWEEP_STEP(RESIZE, "alpha", .path = PATH, .kb = 2 * KB,
	    .volume.layers = ONE_TEXT(LAYER));
}

static void
check_grow(bool done)
{
	EXPECT(has_data(0, PATH) && has_data(1, PATH), "the data is lost");
	EXPECT(!done ||
		(fake_find("beta", PATH)->bytes > BYTES && world->is_finished),
	    "it has not grown on both hosts");
}

static bool
remove_pair(void)
{
	return SWEEP_STEP(REMOVE, "alpha", .path = PATH,
	    .volume.layers = ONE_TEXT(LAYER));
}

static void
check_remove(bool done)
{
	EXPECT(done || remove_pair(), "the next attempt fails");
	EXPECT(fake_count("alpha", PATH) + fake_count("beta", PATH) == 0,
	    "a side is left");
}

/* The identity of a resource is the same on both hosts. */
static void
set_up_twins(void)
{
	set_up_pair();
	fake_find("beta", PATH)->id = fake_find("alpha", PATH)->id;
}

static void
test_changes(void **state)
{
	(void)state;
	sweep_run(&(struct sweep){ .fakes = fakes,
	    .trusted = trusted,
	    .set_up = set_up_twins,
	    .run = rename_pair,
	    .finish = finish_rename });
	sweep(set_up_twins, grow, check_grow);
	sweep(set_up_twins, remove_pair, check_remove);

	start(set_up_twins);
	fake_find("beta", PATH)->open = true;
	expect_refusal(remove_pair(), "in use", 2);
	expect_refusal(rename_pair(), "in use", 2);
	assert_true(grow());
	assert_true(SWEEP_STEP(SNAPSHOT, "beta", .path = PATH, .to = SNAPSHOT,
	    .volume.layers = ONE_TEXT(LAYER)));
	assert_true(has_data(1, SNAPSHOT) && !has_data(0, SNAPSHOT));
	fake_find("beta", PATH)->open = false;
	expect_refusal(SWEEP_STEP(RESIZE, "alpha", .path = PATH, .kb = KB / 2,
			   .volume.shrink = true,
			   .volume.layers = ONE_TEXT(LAYER)),
	    "do not support shrink", 2);
	assert_int_equal(fake_find("alpha", PATH)->bytes, 2 * BYTES);
}

/* --- Rollbacks --- */

static void
set_up_snapshot(void)
{
	struct fake_file *f;

	set_up_twins();
	f = fake_find("alpha", PATH);
	world->before = fake_digest(fake_snapshot(f, SNAPSHOT));
	fake_scribble(f, 0, 1);
	fake_scribble(f, 2, 1);
	world->now = fake_digest(fake_snapshot(f, BACK));
}

/* With `fails`, the task's next disk has no snapshot. */
static bool
roll_back_with(int64_t room_kb, bool fails)
{
	struct task t;

	sweep_task_init(&t, "alpha");
	STEP_PUT(&t.args, .volume.layers = ONE_TEXT(LAYER));
	for (int i = 0; i <= fails; i++)
		STEP_PUT(&task_step(&t, TASK_FINISH, TASKSTEP_ROLLBACK, "back")
			      ->args,
		    .path = i == 0 ? PATH : RENAMED,
		    .volume.snapshot = SNAPSHOT, .volume.back = BACK,
		    .volume.room_kb = { true, room_kb });
	STEP_PUT(task_recovery(&t, TASK_THEN_SETTLE),
	    .recovery.renames =
		ONE_ITEM(renamed_volume, "alpha", PATH, "", ""));
	task_recovery(&t, TASK_THEN_CLEAN);
	return sweep_task(&t);
}

static bool
roll_back(void)
{
	return roll_back_with(KB / 2, false);
}

static bool
roll_back_in_vain(void)
{
	return roll_back_with(KB / 2, true);
}

/* A task whose clean-up has failed has rolled back all the same. */
static void
finish_rollback(bool done)
{
	uint64_t has = fake_digest(fake_find("alpha", PATH));

	EXPECT(has == world->before || (!done && has == world->now),
	    "the disk has the wrong data");
	EXPECT(!done || !world->is_primary, "it stays Primary");
}

static void
finish_undo(bool done)
{
	EXPECT(!done && has_data(0, PATH), "the rollback is not taken back");
}

static void
test_rollback(void **state)
{
	struct sweep s = { .fakes = fakes,
		.trusted = trusted,
		.set_up = set_up_snapshot,
		.run = roll_back,
		.finish = finish_rollback };

	(void)state;
	sweep_run(&s);
	s.run = roll_back_in_vain;
	s.finish = finish_undo;
	s.fails = true;
	sweep_run(&s);

	start(set_up_snapshot);
	expect_refusal(roll_back_with(KB / 2 - 1, false), "free some space", 2);
	assert_false(world->is_primary);
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_create),
		cmocka_unit_test(test_fencing_needs_both_hosts),
		cmocka_unit_test(test_add_side),
		cmocka_unit_test(test_upgrade),
		cmocka_unit_test(test_changes),
		cmocka_unit_test(test_rollback),
	};

	return cmocka_run_group_tests(tests, sweep_enter, sweep_leave);
}
