/* Promotions, demotions, the end of a replica, and the steps that change only a
 * record. None of them loses what a guest has written, and no replica counts
 * that is not whole. */
#include <string.h>

#include "core/base/str.h"
#include "tests/sweep/replicas.h"

enum { MIB = 1 << 20 };

#define STEP_ON(id, host, ...)                                                 \
	SWEEP_STEP(id, host, .cluster = "c", .vm = "db", .about = "db",        \
	    .copy.uuid = GUEST_UUID, __VA_ARGS__)
#define PROMOTE(...) replicas_promote("beta", &(struct stepargs){ __VA_ARGS__ })

static const char *const on_alpha[] = { "/dev/alpha/root", "/dev/alpha/data" };
static const char *const on_beta[] = { "/dev/beta/root", "/dev/beta/data" };

/* The states of the replica, and of alpha's disks when that host died. */
static int promised, last_on_alpha;

static void
start(void (*set_up)(void))
{
	static struct sweep s;

	s = (struct sweep){ .set_up = set_up };
	sweep_start(&s);
}

static bool
outdates(const char *newer, const char *older)
{
	const struct copyrecord a = replicas_record(newer);
	const struct copyrecord b = replicas_record(older);

	return lineage_outdates(&a.lineage, &b.lineage);
}

/* --- Promotion --- */

static bool
promote(void)
{
	return replicas_promote("beta", NULL);
}

static void
set_up_death(void)
{
	replicas_set_up();
	guest_stop("alpha");
	promised = replicas_failover_state("beta");
	last_on_alpha = guest_newest_state();
}

/* The host died in a round. The replica also has a disk that the definition has
 * lost, and one that no round has completed. */
static void
set_up_broken_round(void)
{
	static const char *disks[] = { "/dev/beta/root", "/dev/beta/data",
		"/dev/beta/old" };
	static const char *spares[] = { "/dev/beta/new" };
	struct fake_file *old;

	set_up_death();
	fake_scribble(replicas_copy("beta", 0), 0, 2);
	fake_scribble(replicas_copy("beta", 1), 2, 1);
	old = fake_create("beta", "/dev/beta/replica.db..old", MIB);
	fake_snapshot(old,
	    guest_text("/dev/beta/xdrep.%s.alpha..old",
		replicas_record("beta").mark));
	fake_create("beta", "/dev/beta/replica.db..new", MIB);
	SET_RECORD("beta", writer, "round beef");
	SET_RECORD("beta", disks, ((struct copyrecord_list){ disks, 3 }));
	SET_RECORD("beta", spares, ((struct copyrecord_list){ spares, 1 }));
}

static void
check_promotion(bool done)
{
	const struct copyrecord r = replicas_record("beta");

	EXPECT(!done || r.role == COPYRECORD_CURRENT, "it is still a replica");
	EXPECT(guest_state_of("alpha", "") == last_on_alpha,
	    "the old disks have changed");
	EXPECT(fake_count("beta", "*/replica.db..old") +
		    fake_count("beta", "*/deleted.*..old") ==
		1,
	    "a disk of the last round is lost");
	if (r.role != COPYRECORD_CURRENT)
		return;
	EXPECT(guest_state_of("beta", "") == promised, "the disks are wrong");
	EXPECT(str_same(fake_text("beta", GUEST_DEFINITION),
		   guest_definition("beta")),
	    "the definition is wrong");
	EXPECT(outdates("beta", "alpha") &&
		copyrecord_peer(&r, "alpha") != NULL,
	    "the old disks are not outdated");
}

static void
finish_promotion(bool done)
{
	(void)done;
	EXPECT(promote(), "the repetition fails");
	check_promotion(true);
	EXPECT(sweep_struck() != SWEEP_NONE ||
		fake_count("beta", "*/replica.*") == 0,
	    "an unused disk is left");
}

/* A round from another console takes whatever is still a replica. */
static void
begin_rival(const struct sweep_call *c)
{
	(void)c;
	if (replicas_record("beta").role != COPYRECORD_REPLICA)
		return;
	SET_RECORD("beta", writer, "round cafe");
	fake_scribble(replicas_copy("beta", 0), 5, 1);
}

static void
watch_promotion(const struct sweep_call *c)
{
	const char *writer = replicas_record("beta").writer;

	replicas_check_writer(c);
	EXPECT(!str_same(c->words[0], "survey_replica") ||
		!str_same(writer, "round beef") ||
		str_same(c->words[1], "beef"),
	    "the broken round's receiver is not ended");
}

static void
test_promotion(void **state)
{
	(void)state;
	sweep_run(&(struct sweep){ .set_up = set_up_broken_round,
	    .run = promote,
	    .check = check_promotion,
	    .finish = finish_promotion,
	    .before_call = watch_promotion,
	    .meddle = begin_rival });
}

static void
test_promotion_refused(void **state)
{
	struct fake_file *f;

	(void)state;
	start(set_up_death);
	EXPECT_REFUSED(replicas_promote("gamma", NULL), "no complete replica");
	SET_RECORD("beta", role, COPYRECORD_OUTDATED);
	EXPECT_REFUSED(promote(), "has no replica");
	SET_RECORD("beta", role, COPYRECORD_GONE);
	EXPECT_REFUSED(promote(), "has no replica");
	SET_RECORD("beta", role, COPYRECORD_REPLICA);
	f = fake_create("beta", on_beta[1], MIB);
	EXPECT_REFUSED(promote(), "exists already");
	fake_remove(f);
	fake_scribble(replicas_copy("beta", 0), 0, 1);
	replicas_copy("beta", 0)->open = true;
	EXPECT_HARMLESS(promote(), "is in use");
	fake_remove(fake_match("beta", "*/xdrep.*..data"));
	EXPECT_REFUSED(promote(), "are missing");
	fake_remove(replicas_copy("beta", 1));
	EXPECT_REFUSED(promote(), "does not exist");
}

/* A guest may have run on a disk that has its name. */
static void
test_half_a_promotion(void **state)
{
	uint64_t written;

	(void)state;
	start(set_up_death);
	SET_RECORD("beta", role, COPYRECORD_PROMOTING);
	fake_rename(replicas_copy("beta", 0), on_beta[0]);
	fake_scribble(guest_disk("beta", 0), 0, 1);
	written = fake_digest(guest_disk("beta", 0));
	assert_true(promote());
	assert_int_equal(fake_digest(guest_disk("beta", 0)), written);
	assert_non_null(guest_disk("beta", 1));

	fake_scribble(guest_disk("beta", 1), 0, 1);
	written = replicas_fingerprint("*");
	assert_true(promote());
	assert_int_equal(replicas_fingerprint("*"), written);
}

static void
test_promotion_with_missed_change(void **state)
{
	(void)state;
	start(set_up_death);
	assert_true(PROMOTE(.replica.patch = "memory = 256\n",
	    .replica.def_file = "/etc/xen/other.cfg"));
	assert_non_null(strstr(fake_text("beta", "/etc/xen/other.cfg"), "256"));
	assert_null(fake_text("beta", GUEST_DEFINITION));
}

static bool
promote_from_journal(int64_t ms)
{
	return PROMOTE(.disks = { on_beta, 2 }, .replica.ms = ms,
	    .move.def_path = GUEST_DEFINITION,
	    .move.def_text = guest_definition("beta"));
}

/* Of a later round, only one disk has its mark. */
static void
test_promotion_without_record(void **state)
{
	int64_t ms;

	(void)state;
	start(set_up_death);
	ms = replicas_record("beta").ms;
	fake_remove(fake_match("beta", "/var/*"));
	fake_scribble(replicas_copy("beta", 0), 0, 1);
	fake_snapshot(replicas_copy("beta", 0),
	    "/dev/beta/xdrep.29990101T000000Z.alpha..root");
	EXPECT_REFUSED(promote_from_journal(ms + 5000), "are missing");
	assert_true(promote_from_journal(ms));
	assert_int_equal(guest_state_of("beta", ""), promised);
}

/* --- Demotion --- */

static const char *const kept[] = { "/dev/alpha/deleted.db-lost..root",
	"/dev/alpha/deleted.db-lost..data" };
static const char *ids[GUEST_DISKS];

static bool
demote(void)
{
	static const struct path_pair snapshots[] = {
		{ "/dev/alpha/snap.s..root",
		    "/dev/alpha/snap.s..deleted.db-lost..root" },
	};
	struct outdated_disk disks[GUEST_DISKS];
	size_t n = 0;

	for (size_t i = 0; i < GUEST_DISKS; i++)
		if (guest_disk("alpha", i) != NULL)
			disks[n++] =
			    (struct outdated_disk){ on_alpha[i], ids[i],
				    fake_find("alpha", kept[i]) == NULL ?
					kept[i] :
					guest_text("%s2", kept[i]) };
	return STEP_ON(DEMOTE, "alpha", .source = "alpha", .target = "beta",
	    .replica.outdated = { disks, n },
	    .replica.snapshots = { snapshots, 1 }, .move.label = "db-lost",
	    .move.def_old = GUEST_DEFINITION,
	    .move.def_aside = GUEST_DEFINITION ".disabled");
}

static void
set_up_return(void)
{
	set_up_death();
	assert_true(promote());
	guest_write("beta");
	fake_snapshot(guest_disk("alpha", 0), "/dev/alpha/snap.s..root");
	for (size_t i = 0; i < GUEST_DISKS; i++)
		ids[i] = guest_text("lv-%u", guest_disk("alpha", i)->id);
}

static void
check_demotion(bool done)
{
	enum copyrecord_role role = replicas_record("alpha").role;

	for (size_t i = 0; i < GUEST_DISKS; i++)
		EXPECT(guest_disk("alpha", i) != NULL ?
			role != COPYRECORD_REPLICA :
			role != COPYRECORD_CURRENT &&
			    fake_find("alpha", kept[i]) != NULL,
		    "the record does not fit %s", on_alpha[i]);
	EXPECT(!done || role == COPYRECORD_REPLICA, "it is no replica");
}

static void
finish_demotion(bool done)
{
	(void)done;
	EXPECT(demote(), "the repetition fails");
	check_demotion(true);
	EXPECT(replicas_round("beta", "alpha", NULL), "the next round fails");
	EXPECT(replicas_failover_state("alpha") == guest_newest_state(),
	    "the new replica differs");
	EXPECT(guest_state_of("alpha", "deleted.db-lost..") == last_on_alpha,
	    "what the VM last wrote on alpha is lost");
	EXPECT(sweep_struck() != SWEEP_NONE ||
		(fake_text("alpha", GUEST_DEFINITION) == NULL &&
		    fake_count("alpha", "*/snap.s..deleted.*") == 1),
	    "the old definition or a snapshot keeps its name");
}

static void
test_demotion(void **state)
{
	(void)state;
	sweep_run(&(struct sweep){ .set_up = set_up_return,
	    .run = demote,
	    .check = check_demotion,
	    .finish = finish_demotion });
}

static void
test_demotion_refused(void **state)
{
	struct lineage own;

	(void)state;
	start(set_up_return);
	guest_start("alpha");
	EXPECT_HARMLESS(demote(), "is in use");
	guest_stop("alpha");
	guest_disk("alpha", 0)->id = 999;
	EXPECT_HARMLESS(demote(), "no longer the volume");
	EXPECT_HARMLESS(STEP_ON(DEMOTE, "alpha", .target = "beta",
			    .replica.outdated =
				ONE_ITEM(outdated_disk, .path = on_alpha[0])),
	    "lacks a disk");

	start(set_up_return);
	own = replicas_record("alpha").lineage;
	lineage_raise(&own, 7);
	SET_RECORD("alpha", lineage, own);
	EXPECT_REFUSED(demote(), "are not older");
}

static int
pretend_to_mark(const struct sweep_call *c)
{
	return fputs("marked\n", c->out) < 0;
}

static void
test_demotion_without_snapshot(void **state)
{
	static const struct sweep_fake fakes[] = { { "track", pretend_to_mark },
		{ NULL, NULL } };
	static struct sweep s = { .set_up = set_up_return };

	(void)state;
	sweep_start(&s);
	s.fakes = fakes;
	EXPECT_HARMLESS(demote(), "did not create");
}

/* Another job has demoted it, and a new volume has taken the name. */
static void
test_late_demotion(void **state)
{
	uint64_t before;

	(void)state;
	start(set_up_return);
	assert_true(demote());
	fake_create("alpha", on_alpha[0], MIB);
	before = replicas_fingerprint("*");
	assert_true(demote());
	assert_int_equal(replicas_fingerprint("*"), before);
}

/* The VM has started elsewhere after its promotion here broke off. */
static void
test_demotion_of_half_a_promotion(void **state)
{
	(void)state;
	start(set_up_death);
	SET_RECORD("beta", role, COPYRECORD_PROMOTING);
	fake_rename(replicas_copy("beta", 0), on_beta[0]);
	assert_true(STEP_ON(DEMOTE, "beta", .source = "beta", .target = "alpha",
	    .replica.outdated = ONE_ITEM(outdated_disk, on_beta[0],
		guest_text("lv-%u", guest_disk("beta", 0)->id),
		"/dev/beta/deleted.db-lost..root")));
	assert_int_equal(replicas_record("beta").role, COPYRECORD_REPLICA);
	assert_int_equal(replicas_failover_state("beta"), promised);
}

/* --- The end of a replica --- */

static bool
drop(void)
{
	const struct fake_file *mark = fake_match("alpha", "*/xdrep.*");

	return STEP_ON(REPLICA_DROP, "beta", .replica.host = "beta",
	    .replica.peer_of = ONE_TEXT("alpha"),
	    .replica.dropped = { &(struct dropped_volume){
				     "alpha", mark != NULL ? mark->path : "" },
		mark != NULL });
}

static void
check_drop(bool done)
{
	const struct copyrecord own = replicas_record("alpha");

	EXPECT(guest_state_of("alpha", "") == last_on_alpha,
	    "the VM's own disks have changed");
	EXPECT(replicas_record("beta").mark[0] == '\0' ||
		replicas_failover_state("beta") == promised,
	    "the record promises half a replica");
	EXPECT(fake_count("beta", "*") == 0 ||
		(!done && copyrecord_peer(&own, "beta") != NULL),
	    "something is left on beta, and nobody knows");
	EXPECT(!done || copyrecord_peer(&own, "beta") == NULL,
	    "alpha still has a peer");
}

static void
finish_drop(bool done)
{
	EXPECT(done || drop(), "the repetition fails");
	check_drop(true);
}

static void
test_drop(void **state)
{
	(void)state;
	sweep_run(&(struct sweep){ .set_up = set_up_death,
	    .run = drop,
	    .check = check_drop,
	    .finish = finish_drop });
}

#define KEPT "deleted.db-replica.20260131T020000Z.."

static bool
keep(void)
{
	return STEP_ON(REPLICA_DROP, "beta", .replica.host = "beta",
	    .replica.peer_of = ONE_TEXT("alpha"), .replica.ms = 1,
	    .source = "beta", .target = "beta",
	    .move.label = "db-replica.20260131T020000Z",
	    .replica.dropped =
		ONE_ITEM(dropped_volume, "beta", "/dev/beta/replica.db..new"));
}

static void
set_up_keeping(void)
{
	set_up_death();
	fake_scribble(replicas_copy("beta", 0), 0, 2);
	fake_create("beta", "/dev/beta/replica.db..new", MIB);
	SET_RECORD("beta", writer, "round beef");
}

static void
check_keeping(bool done)
{
	EXPECT(guest_state_of("beta", KEPT) == promised ||
		(!done && guest_state_of("beta", "xdrep.*..") == promised),
	    "the last round is lost");
	EXPECT(fake_count("beta", "*replica.db..new") == 1,
	    "a volume of the replica is destroyed");
	if (!done)
		return;
	EXPECT(str_same(fake_text("beta", "/etc/xen/" KEPT "db.cfg.disabled"),
		   guest_definition("beta")),
	    "the definition is wrong");
	EXPECT(fake_count("beta", "*") == fake_count("beta", "*/" KEPT "*"),
	    "something is left that a purge would miss");
}

static void
finish_keeping(bool done)
{
	EXPECT(done || keep(), "the repetition fails");
	check_keeping(true);
}

static void
test_keeping(void **state)
{
	(void)state;
	sweep_run(&(struct sweep){ .set_up = set_up_keeping,
	    .run = keep,
	    .check = check_keeping,
	    .finish = finish_keeping });
}

static void
test_drop_refused(void **state)
{
	const char *mark;

	(void)state;
	start(set_up_return);
	EXPECT_REFUSED(drop(), "no longer a replica");
	SET_RECORD("beta", role, COPYRECORD_OUTDATED);
	EXPECT_REFUSED(drop(), "no longer a replica");
	mark = guest_text("%s", fake_match("alpha", "*/xdrep.*")->path);
	EXPECT_KEPT("/dev/beta/*",
	    STEP_ON(REPLICA_DROP, "alpha", .replica.host = "beta",
		.replica.cause = "the pool is full",
		.replica.dropped = ONE_ITEM(dropped_volume, "alpha", mark)),
	    "the pool is full");
	assert_null(fake_find("alpha", mark));
}

/* --- Records --- */

/* The steps that only change a record, one after another. */
static bool
choose_and_rename(void)
{
	return STEP_ON(COPY_CLAIM, "alpha", .disks = { on_alpha, 2 },
		   .copy.generation = guest_text("%s",
		       lineage_format((char[LINEAGE_TEXT]){ 0 },
			   &(struct copyrecord[]) { replicas_record("beta") }
			    -> lineage))) &&
	    STEP_ON(COPY_OUTDATE, "beta", .copy.successor = "alpha") &&
	    STEP_ON(COPY_VOLUME, "alpha", .path = on_alpha[0], .id = "id") &&
	    STEP_ON(COPY_UPDATE, "alpha", .copy.new_name = "db2",
		.copy.new_uuid = GUEST_UUID);
}

static void
check_choice(bool done)
{
	const struct copyrecord r = replicas_record("alpha");
	enum copyrecord_role other = replicas_record("beta").role;

	EXPECT(r.role == COPYRECORD_CURRENT &&
		(other == COPYRECORD_CURRENT || outdates("alpha", "beta")),
	    "no copy is the current one");
	EXPECT(!done || (other == COPYRECORD_OUTDATED && str_same(r.vm, "db2")),
	    "a record is as it was");
}

static void
test_choice(void **state)
{
	(void)state;
	sweep_run(&(struct sweep){ .set_up = set_up_return,
	    .run = choose_and_rename,
	    .check = check_choice });
}

static void
test_choice_refused(void **state)
{
	(void)state;
	start(set_up_return);
	EXPECT_REFUSED(STEP_ON(COPY_OUTDATE, "beta", .copy.successor = "alpha"),
	    "has chosen a copy");
	EXPECT_REFUSED(STEP_ON(COPY_CLAIM, "gamma", .disks = { on_alpha, 2 }),
	    "does not exist");
	start(set_up_death);
	EXPECT_REFUSED(STEP_ON(COPY_CLAIM, "beta", .domid = 0),
	    "no longer has the current disks");
	assert_true(STEP_ON(COPY_OUTDATE, "beta", .copy.successor = "alpha"));
	assert_int_equal(replicas_failover_state("beta"), promised);
}

static const char *
recorded_id(void)
{
	const struct copyrecord r = replicas_record("alpha");

	return copyrecord_value(&r.volumes, on_alpha[0]);
}

/* Only the job that has replaced the recorded volume may vouch for the new. */
static void
test_replaced_volume(void **state)
{
	(void)state;
	start(set_up_death);
	assert_true(STEP_ON(COPY_VOLUME, "alpha", .path = on_alpha[0],
	    .id = "other"));
	assert_true(STEP_ON(COPY_VOLUME, "alpha", .path = "/dev/alpha/none"));
	assert_string_equal(recorded_id(), "id");
	assert_true(STEP_ON(COPY_VOLUME, "alpha", .path = on_alpha[0],
	    .id = "id"));
	assert_string_equal(recorded_id(),
	    guest_text("lv-%u", guest_disk("alpha", 0)->id));
}

/* --- Going back in time --- */

#define POINT "2026-01-31T02:00:00Z"

static bool
go_back_on(const char *host)
{
	return STEP_ON(COPY_REJECT, host, .rewinds = "restore",
	    .rewinds_to = POINT);
}

static bool
follow(void)
{
	return replicas_round("alpha", "beta",
	    &(struct stepargs){ .replica.follows = true });
}

/* beta was away, so only alpha's record knows. */
static void
set_up_missed_rewind(void)
{
	replicas_set_up();
	promised = replicas_failover_state("beta");
	assert_true(go_back_on("alpha"));
}

static void
check_rejection(bool done)
{
	const struct copyrecord own = replicas_record("alpha");
	struct copyrecord r = replicas_record("beta");
	const bool is_old = replicas_failover_state("beta") == promised;

	EXPECT(!is_old || r.writer[0] == '\0' || r.rejected[0] != '\0',
	    "the round has not told the replica's host");
	copyrecord_heed_rewinds(&r, &own);
	EXPECT(is_old == (r.rejected[0] != '\0'), "the rejection is wrong");
	EXPECT(!done || !is_old, "the replica is old");
}

static void
finish_rejection(bool done)
{
	EXPECT(done || follow(), "the repetition fails");
	check_rejection(true);
	EXPECT(str_same(recorded_id(),
		   guest_text("lv-%u", guest_disk("alpha", 0)->id)),
	    "the record lacks the new volume");
	EXPECT(replicas_record("beta").running, "the record lacks the start");
}

static void
test_round_ends_rejection(void **state)
{
	(void)state;
	sweep_run(&(struct sweep){ .faults = SWEEP_BIT(SWEEP_FAIL),
	    .set_up = set_up_missed_rewind,
	    .run = follow,
	    .check = check_rejection,
	    .finish = finish_rejection });
}

static void
test_rejection(void **state)
{
	(void)state;
	start(set_up_broken_round);
	assert_true(go_back_on("beta") && go_back_on("gamma"));
	assert_int_equal(fake_count("gamma", "*"), 0);
	assert_string_equal(replicas_record("beta").rejected, "restore");
	assert_string_equal(replicas_record("beta").rejected_for, POINT);
	/* A round that was under way can no longer complete. */
	assert_string_not_equal(replicas_record("beta").writer, "round beef");
	assert_true(promote());
	assert_string_equal(replicas_record("beta").rejected, "");
}

static bool
redefine_and_retire(void)
{
	return STEP_ON(COPY_UPDATE, "gamma", .copy.new_name = "db") &&
	    STEP_ON(COPY_UPDATE, "beta", .copy.new_name = "db",
		.copy.new_uuid = GUEST_UUID,
		.move.def_text =
		    guest_text("%svcpus = 2\n", guest_definition("alpha"))) &&
	    STEP_ON(COPY_RETIRE, "alpha", .peers = ONE_TEXT("beta"));
}

static void
check_retirement(bool done)
{
	const struct copyrecord own = replicas_record("alpha");
	const char *text = replicas_record("beta").def_text;

	EXPECT(fake_count("gamma", "*") == 0, "gamma has got a record");
	EXPECT(strstr(text, "/dev/beta/root") != NULL &&
		(!done || strstr(text, "vcpus") != NULL),
	    "the replica's definition is wrong");
	EXPECT(!done ||
		(own.role == COPYRECORD_GONE && outdates("alpha", "beta") &&
		    copyrecord_has(&own.overruled, "beta")),
	    "the absent copy is not outdated");
}

static void
finish_retirement(bool done)
{
	(void)done;
	EXPECT(redefine_and_retire() &&
		STEP_ON(COPY_RETIRE, "alpha", .domid = 0) &&
		fake_count("alpha", "/var/*") == 0,
	    "the record stays without a peer");
}

static void
test_retirement(void **state)
{
	(void)state;
	sweep_run(&(struct sweep){ .set_up = set_up_death,
	    .run = redefine_and_retire,
	    .check = check_retirement,
	    .finish = finish_retirement });
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_promotion),
		cmocka_unit_test(test_promotion_refused),
		cmocka_unit_test(test_half_a_promotion),
		cmocka_unit_test(test_promotion_with_missed_change),
		cmocka_unit_test(test_promotion_without_record),
		cmocka_unit_test(test_demotion),
		cmocka_unit_test(test_demotion_refused),
		cmocka_unit_test(test_demotion_without_snapshot),
		cmocka_unit_test(test_late_demotion),
		cmocka_unit_test(test_demotion_of_half_a_promotion),
		cmocka_unit_test(test_drop),
		cmocka_unit_test(test_keeping),
		cmocka_unit_test(test_drop_refused),
		cmocka_unit_test(test_choice),
		cmocka_unit_test(test_choice_refused),
		cmocka_unit_test(test_replaced_volume),
		cmocka_unit_test(test_round_ends_rejection),
		cmocka_unit_test(test_rejection),
		cmocka_unit_test(test_retirement),
	};

	return cmocka_run_group_tests(tests, sweep_enter, sweep_leave);
}
