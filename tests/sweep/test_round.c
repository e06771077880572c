/* Rounds of replication. Whatever happens to one, a failover gets the disks of
 * one instant, and none older than the last round that said it was done. */
#include <string.h>

#include "backends/step/files.h"
#include "core/base/headroom.h"
#include "core/base/str.h"
#include "core/model/difference.h"
#include "core/xen/progress.h"
#include "tests/sweep/replicas.h"

enum { MIB = 1 << 20, MIB_CHUNKS = MIB / FAKE_CHUNK, ROOM_KB = 1 << 20 };

#define ROUND(...)                                                             \
	replicas_round("alpha", "beta", &(struct stepargs){ __VA_ARGS__ })
#define KEPT "*/deleted.db-differed*"
/* For a variant whose calls are mostly those of another scenario. */
#define FEW_FAULTS (SWEEP_BIT(SWEEP_FAIL) | SWEEP_BIT(SWEEP_LIE))

/* The oldest states that a failover may get: now, and once the round is done.
 */
static int promised, wanted;

static bool
round_to_beta(void)
{
	return replicas_round("alpha", "beta", NULL);
}

static void
note_states(void)
{
	promised = replicas_failover_state("beta");
	wanted = guest_newest_state();
}

static void
start(void (*set_up)(void))
{
	static struct sweep s;

	s = (struct sweep){ .set_up = set_up };
	sweep_start(&s);
}

static void
check_round(bool done)
{
	int state = replicas_failover_state("beta");

	EXPECT(guest_state_of("alpha", "") == guest_newest_state(),
	    "the VM's own disks have changed");
	EXPECT(state >= (done ? wanted : promised),
	    "a failover gets the state %d", state);
	EXPECT(state > 0 || replicas_record("beta").mark[0] == '\0',
	    "the record promises a replica that is not there");
	EXPECT(fake_count("beta", "/dev/*") == 0 ||
		copyrecord_peer(
		    &(struct copyrecord){
			.peers = replicas_record("alpha").peers },
		    "beta") != NULL,
	    "beta has a copy that alpha does not know of");
}

static void
finish_round(bool done)
{
	(void)done;
	replicas_expect_round("alpha", "beta");
}

static void
before_call(const struct sweep_call *c)
{
	replicas_check_writer(c);
	guest_keep_writing(c);
}

static void
sweep_round(struct sweep s)
{
	s.run = s.run != NULL ? s.run : round_to_beta;
	s.check = s.check != NULL ? s.check : check_round;
	s.finish = s.finish != NULL ? s.finish : finish_round;
	s.before_call = before_call;
	sweep_run(&s);
}

/* --- Sweeps --- */

static void
set_up_first(void)
{
	replicas_set_up_disks();
	note_states();
}

static void
test_first_round(void **state)
{
	(void)state;
	sweep_round((struct sweep){ .set_up = set_up_first });
}

static void
set_up_later(void)
{
	replicas_set_up();
	note_states();
}

/* A round from another console claims the replica, and begins to write. */
static void
begin_rival(const struct sweep_call *c)
{
	(void)c;
	SET_RECORD("beta", writer, "round beef");
	fake_scribble(replicas_copy("beta", 0), 5, 1);
}

static void
test_later_round(void **state)
{
	(void)state;
	sweep_round((struct sweep){
	    .set_up = set_up_later, .meddle = begin_rival });
}

/* The last round broke off after it had written, and a disk has since gone. */
static void
set_up_broken(void)
{
	static const char *spare[] = { "/dev/beta/old" };

	replicas_set_up();
	begin_rival(NULL);
	fake_snapshot(guest_disk("alpha", 0),
	    "/dev/alpha/xdrep.29990101T000000Z.beta..root");
	fake_snapshot(replicas_copy("beta", 0),
	    "/dev/beta/xdrep.29990101T000000Z.alpha..root");
	fake_snapshot(replicas_copy("beta", 1), "/dev/beta/xdbase.1..data");
	fake_snapshot(fake_create("beta", "/dev/beta/replica.db..old", MIB),
	    "/dev/beta/xdrep.20000101T000000Z.alpha..old");
	SET_RECORD("beta", spares, ((struct copyrecord_list){ spare, 1 }));
	note_states();
}

static void
test_after_broken_round(void **state)
{
	(void)state;
	sweep_round((struct sweep){
	    .set_up = set_up_broken, .faults = FEW_FAULTS });
}

static void
resize_root(const char *host, int chunks)
{
	guest_disk(host, 0)->bytes = (int64_t)chunks * FAKE_CHUNK;
	guest_note_state(host);
}

/* Both pools have old data where the disk grows, which is no change to them. */
static void
set_up_grown(void)
{
	replicas_set_up_disks();
	fake_scribble(guest_disk("alpha", 0), 14, 1);
	replicas_expect_round("alpha", "beta");
	fake_scribble(replicas_copy("beta", 0), 13, 1);
	fake_match("beta", "*/xdrep.*..root")->chunks[13] =
	    replicas_copy("beta", 0)->chunks[13];
	resize_root("alpha", 16);
	note_states();
}

static void
set_up_grown_empty(void)
{
	replicas_set_up_disks();
	guest_stop("alpha");
	replicas_expect_round("alpha", "beta");
	resize_root("alpha", 16);
	note_states();
}

static void
test_grown_disk(void **state)
{
	(void)state;
	sweep_round((struct sweep){
	    .set_up = set_up_grown, .faults = FEW_FAULTS });

	/* The new part has no data, so no copy notices the size. */
	sweep_round((struct sweep){
	    .set_up = set_up_grown_empty, .faults = SWEEP_BIT(SWEEP_LIE) });
}

/* No pool reports this change. */
static void
rot(size_t disk, int chunk)
{
	struct fake_file *copy = replicas_copy("beta", disk);

	fake_scribble(copy, chunk, 1);
	fake_match("beta", guest_text("*/xdrep.*..%s", guest_disks[disk]))
	    ->chunks[chunk] = copy->chunks[chunk];
}

static void
set_up_rotten(void)
{
	replicas_set_up();
	rot(1, 3);
	sweep_pass(1000);
	wanted = guest_newest_state();
}

static bool
round_with_comparison(void)
{
	return ROUND(.replica.verify_ms = 1);
}

static void
check_repair(bool done)
{
	EXPECT(!(done || sweep_said("now equals the disk")) ||
		replicas_failover_state("beta") >= wanted,
	    "the replica is not repaired");
}

static void
finish_repair(bool done)
{
	(void)done;
	sweep_pass(1000);
	round_with_comparison();
	while (fake_match("beta", KEPT) != NULL)
		fake_remove(fake_match("beta", KEPT));
	replicas_expect_round("alpha", "beta");
}

static void
test_repair(void **state)
{
	(void)state;
	sweep_round((struct sweep){ .set_up = set_up_rotten,
	    .run = round_with_comparison,
	    .check = check_repair,
	    .finish = finish_repair,
	    .fails = true,
	    .faults = FEW_FAULTS,
	    .read_ms = 20000 });
}

/* --- Decay beneath the VM's own disk --- */

enum { DECAYED = 20 }; /* a chunk of root that the guest leaves alone */

static uint64_t good_chunk;

static void
decay_root(void)
{
	good_chunk = fake_chunk_hash(guest_disk("alpha", 0), DECAYED);
	fake_decay(guest_disk("alpha", 0), DECAYED);
	guest_note_state("alpha");
	sweep_pass(1000);
}

static void
set_up_decayed(void)
{
	replicas_set_up_disks();
	resize_root("alpha", 2 * MIB_CHUNKS);
	fake_scribble(guest_disk("alpha", 0), DECAYED, 1);
	guest_note_state("alpha");
	replicas_expect_round("alpha", "beta");
	decay_root();
}

static bool
has_good_chunk(const char *pattern)
{
	const struct fake_file *f = fake_match("beta", pattern);

	return f != NULL && fake_chunk_hash(f, DECAYED) == good_chunk;
}

static void
check_both_versions(bool done)
{
	EXPECT(!done, "the round has not noticed");
	EXPECT(has_good_chunk("*/replica.db..root") ||
		has_good_chunk("*/deleted.db-differed.*..root"),
	    "the good version is lost");
	EXPECT(has_good_chunk("*/replica.db..root") ||
		(fake_count("beta", KEPT) >= GUEST_DISKS &&
		    sweep_said(PROGRESS_DIFFERENCE)),
	    "it has repaired without a whole point, or in silence");
}

static void
finish_both_versions(bool done)
{
	(void)done;
	sweep_pass(1000);
	round_with_comparison();
	EXPECT(has_good_chunk("*/deleted.db-differed.*..root") ||
		has_good_chunk("*/deleted.db-differed2.*..root"),
	    "no point has the good version");
	EXPECT(!has_good_chunk("*/replica.db..root"), "it is never repaired");
}

static void
test_decay_keeps_both_versions(void **state)
{
	(void)state;
	sweep_run(&(struct sweep){ .set_up = set_up_decayed,
	    .run = round_with_comparison,
	    .check = check_both_versions,
	    .finish = finish_both_versions,
	    .fails = true });
}

static int
refuse_list(const struct sweep_call *c)
{
	return fake_die(c, "the metadata is busy");
}

/* The round then sends whatever differs, written or not. */
static void
test_decay_without_a_list(void **state)
{
	static const struct sweep_fake fakes[] = { { "changes", refuse_list },
		{ NULL, NULL } };
	static struct sweep s;

	(void)state;
	s = (struct sweep){ .set_up = set_up_decayed };
	sweep_start(&s);
	s.fakes = fakes;
	guest_write("alpha");
	check_both_versions(round_to_beta());
	assert_int_equal(replicas_failover_state("beta"), guest_newest_state());
	guest_write("alpha");
	sweep_pass(1000);
	assert_true(round_to_beta());
	assert_true(sweep_said("compared all"));
}

/* No copy gives way to a later one, as any may be the only good one. */
static void
test_copies_of_differences_are_bounded(void **state)
{
	(void)state;
	start(set_up_decayed);
	for (int i = 0; i < DIFFERENCE_KEPT; i++) {
		assert_false(round_with_comparison());
		assert_true(sweep_said("now equals the disk"));
		decay_root();
	}
	guest_write("alpha");
	assert_false(round_with_comparison());
	assert_true(sweep_said("That is not repaired"));
	assert_int_equal(fake_count("beta", KEPT),
	    DIFFERENCE_KEPT * GUEST_DISKS);
	assert_true(has_good_chunk("*/replica.db..root"));
	assert_int_equal(fake_digest(replicas_copy("beta", 1)),
	    fake_digest(guest_disk("alpha", 1)));
}

/* --- Whose copy is newer --- */

static void
test_roles(void **state)
{
	struct lineage newer;

	(void)state;
	for (enum copyrecord_role r = 0; r < COPYRECORD_ROLES; r++) {
		start(replicas_set_up);
		SET_RECORD("alpha", role, r);
		if (r != COPYRECORD_CURRENT && r != COPYRECORD_GONE)
			EXPECT_REFUSED(round_to_beta(), "not the current one");
		else
			replicas_expect_round("alpha", "beta");
		SET_RECORD("alpha", role, COPYRECORD_CURRENT);
		SET_RECORD("beta", role, r);
		if (r != COPYRECORD_REPLICA && r != COPYRECORD_GONE)
			EXPECT_REFUSED(round_to_beta(), "disks of its own");
		else
			replicas_expect_round("alpha", "beta");
	}
	start(replicas_set_up);
	SET_RECORD("beta", arrival, "12345678");
	EXPECT_REFUSED(round_to_beta(), "is not finished");
	SET_RECORD("beta", arrival, "");
	newer = replicas_record("beta").lineage;
	lineage_raise(&newer, 7);
	SET_RECORD("beta", lineage, newer);
	EXPECT_REFUSED(round_to_beta(), "is newer than its disks");
	SET_RECORD("beta", source, "gamma");
	SET_RECORD("alpha", role, COPYRECORD_GONE);
	EXPECT_REFUSED(ROUND(.copy.generation = "1 00000001"),
	    "is newer than its disks");
	fake_remove(fake_match("alpha", "/var/*"));
	EXPECT_REFUSED(round_to_beta(), "has lost its record");
}

static void
test_what_a_round_records(void **state)
{
	static const char *peers[] = { "gone\tboot", "gamma\tboot" };
	static const char *overruled[] = { "beta" };
	struct copyrecord here, there;

	(void)state;
	start(replicas_set_up);
	SET_RECORD("alpha", peers, ((struct copyrecord_list){ peers, 2 }));
	SET_RECORD("alpha", overruled,
	    ((struct copyrecord_list){ overruled, 1 }));
	fake_host("beta")->ahead_s = 3600;
	assert_true(ROUND(.copy.newest_mark = "29990101T000000Z"));
	here = replicas_record("alpha");
	there = replicas_record("beta");
	assert_int_equal(here.role, COPYRECORD_CURRENT);
	assert_null(copyrecord_peer(&here, "gone"));
	assert_string_equal(copyrecord_peer(&here, "beta"), "boot");
	assert_int_equal(here.overruled.n, 0);
	assert_int_equal(here.volumes.n, GUEST_DISKS);
	assert_non_null(copyrecord_peer(&there, "gamma"));
	assert_string_equal(there.mark, "29990101T000001Z");
	assert_string_equal(there.writer, "");
	assert_true(there.running);
	assert_true(copyrecord_has(&there.needs, "/dev/beta/replica.db..data"));
	assert_int_equal(there.lineage.generation, here.lineage.generation);
	assert_in_range(there.host_ms - there.ms, 3598000, 3602000);
	assert_true(round_to_beta());
	assert_string_equal(replicas_record("beta").mark, "29990101T000002Z");
}

static void
test_damaged_record(void **state)
{
	(void)state;
	start(replicas_set_up);
	fake_put_text("beta", fake_match("beta", "/var/*")->path,
	    "copy\tformat\t99\n");
	EXPECT_REFUSED(round_to_beta(), "is damaged");
}

/* --- Volumes that are not the replica --- */

static void
test_foreign_volumes(void **state)
{
	struct fake_file *f;

	(void)state;
	start(replicas_set_up_disks);
	f = fake_create("beta", "/dev/beta/root", MIB);
	EXPECT_REFUSED(round_to_beta(), "exists already");
	fake_rename(f, "/dev/beta/replica.web..root");
	EXPECT_REFUSED(round_to_beta(), "has the same disk name");
	fake_remove(f);
	fake_remove(guest_disk("alpha", 1));
	EXPECT_REFUSED(round_to_beta(), "does not exist on alpha");

	start(replicas_set_up);
	replicas_copy("beta", 1)->open = true;
	EXPECT_HARMLESS(round_to_beta(), "is in use");
}

static void
test_other_sectors(void **state)
{
	(void)state;
	start(replicas_set_up_disks);
	fake_host("beta")->sector = 4096;
	EXPECT_KEPT("/dev/alpha/*", round_to_beta(), "4096");
	assert_string_equal(replicas_record("beta").mark, "");
}

static const char *trigger;     /* the operation before which */
static void (*happening)(void); /* this happens, once */

static void
happen(const struct sweep_call *c)
{
	if (!str_same(c->words[0], trigger))
		return;
	trigger = NULL;
	happening();
}

static void
start_with(void (*set_up)(void), const char *operation, void (*then)(void))
{
	static struct sweep s;

	trigger = NULL;
	s = (struct sweep){ .set_up = set_up, .before_call = happen };
	sweep_start(&s);
	trigger = operation;
	happening = then;
}

static void
create_namesake(void)
{
	fake_create("beta", "/dev/beta/replica.web..root", MIB);
}

static void
test_two_first_rounds(void **state)
{
	(void)state;
	start_with(replicas_set_up_disks, "create", create_namesake);
	assert_false(round_to_beta());
	assert_int_equal(fake_count("beta", "/dev/*"), 1);
	assert_non_null(fake_find("beta", "/dev/beta/replica.web..root"));
}

/* Marks without a replica of ours may be those of beta's own volume. */
static void
test_spare_without_copy(void **state)
{
	static const char *spare[] = { "/dev/beta/old" };

	(void)state;
	start(replicas_set_up);
	fake_snapshot(fake_create("beta", spare[0], MIB),
	    "/dev/beta/xdbase.1..old");
	SET_RECORD("beta", spares, ((struct copyrecord_list){ spare, 1 }));
	assert_true(round_to_beta());
	assert_int_equal(fake_count("beta", "*old"), 2);
	assert_int_equal(replicas_record("beta").spares.n, 0);
}

static void
test_two_replicas(void **state)
{
	(void)state;
	start(replicas_set_up);
	assert_true(replicas_round("alpha", "gamma", NULL));
	guest_write("alpha");
	assert_true(round_to_beta());
	assert_true(replicas_round("alpha", "gamma", NULL));
	assert_false(sweep_said("compared"));
	assert_int_equal(replicas_failover_state("gamma"),
	    guest_newest_state());
}

static int later_state;

/* alpha has died, and beta has taken over with the older of two replicas. */
static void
set_up_older_replica(void)
{
	replicas_set_up();
	guest_write("alpha");
	assert_true(replicas_round("alpha", "gamma",
	    &(struct stepargs){
		.copy.newest_mark = replicas_record("beta").mark }));
	later_state = guest_newest_state();
	guest_stop("alpha");
	assert_true(replicas_promote("beta", NULL));
}

static bool
round_to_gamma(void)
{
	return replicas_round("beta", "gamma", NULL);
}

static void
check_later_writes(bool done)
{
	EXPECT(guest_state_of("gamma", "deleted.db-lost2.*..") == later_state ||
		(!done && replicas_failover_state("gamma") == later_state),
	    "the later writes are lost");
}

static void
finish_later_writes(bool done)
{
	(void)done;
	EXPECT(round_to_gamma() && round_to_gamma(), "a later round fails");
	check_later_writes(true);
	EXPECT(fake_count("gamma", "*/deleted.*") == GUEST_DISKS,
	    "gamma has kept more than one point");
}

static void
test_newer_replica_is_kept(void **state)
{
	(void)state;
	sweep_run(&(struct sweep){ .set_up = set_up_older_replica,
	    .faults = FEW_FAULTS | SWEEP_BIT(SWEEP_KILL),
	    .run = round_to_gamma,
	    .check = check_later_writes,
	    .finish = finish_later_writes });
}

static void
test_older_replica_is_overwritten(void **state)
{
	(void)state;
	start(set_up_older_replica);
	SET_RECORD("beta", promoted, "29990101T000000Z");
	assert_true(round_to_gamma());
	assert_int_equal(fake_count("gamma", "*/deleted.*"), 0);
}

/* --- What changes during a round --- */

static void
start_guest(void)
{
	guest_start("alpha");
}

static void
test_guest_starts(void **state)
{
	(void)state;
	start_with(replicas_set_up, "snapshot_all", start_guest);
	guest_stop("alpha");
	EXPECT_HARMLESS(round_to_beta(), "is in use by a VM");
}

static void
grow_root(void)
{
	fake_scribble(guest_disk("alpha", 0), 14, 1);
	resize_root("alpha", 16);
}

static void
test_disk_grows(void **state)
{
	(void)state;
	start_with(replicas_set_up, "snapshot_all", grow_root);
	replicas_expect_round("alpha", "beta");
	assert_int_equal(replicas_failover_state("beta"), guest_newest_state());
	start_with(replicas_set_up_disks, "snapshot_all", grow_root);
	assert_true(round_to_beta());
	assert_int_equal(replicas_failover_state("beta"), guest_newest_state());
}

static void
set_memory(void)
{
	SET_RECORD("beta", def_text, "name = \"db\"\nmemory = 256\n");
}

static void
test_definition_changes(void **state)
{
	(void)state;
	start_with(replicas_set_up, "track", set_memory);
	assert_true(round_to_beta());
	assert_non_null(strstr(replicas_record("beta").def_text, "256"));
}

static bool has_ended_rival;

static void
note_end(void)
{
	has_ended_rival =
	    str_same(replicas_record("beta").writer, "round beef");
}

/* A receiver of the earlier round may still be writing. Those of a move may be
 * the guest's. */
static void
test_earlier_writer(void **state)
{
	(void)state;
	start_with(replicas_set_up, "end_copy", note_end);
	SET_RECORD("beta", writer, "move beef");
	assert_true(round_to_beta());
	assert_non_null(trigger);
	SET_RECORD("beta", writer, "round beef");
	assert_true(round_to_beta());
	assert_true(has_ended_rival);
}

/* --- Sizes --- */

static void
test_shrunk_disk(void **state)
{
	(void)state;
	start(replicas_set_up);
	replicas_expect_round("alpha", "beta");
	resize_root("alpha", 8);
	replicas_expect_round("alpha", "beta");
	assert_true(sweep_said("it has become smaller"));
	/* The replica still has its size, and data that the disk has lost. */
	fake_discard(guest_disk("alpha", 0), 8, 4);
	fake_discard(fake_match("alpha", "*/xdrep.*..root"), 8, 4);
	resize_root("alpha", 12);
	replicas_copy("beta", 0)->thick = true;
	replicas_expect_round("alpha", "beta");
}

/* After a rollback across a growth, and a move to the replica, the disk's mark
 * is the larger one. */
static void
test_larger_mark(void **state)
{
	struct fake_file *mark;

	(void)state;
	start(replicas_set_up);
	mark = fake_match("alpha", "*/xdrep.*..root");
	fake_scribble(mark, 13, 2);
	memcpy(&guest_disk("alpha", 0)->chunks[13], &mark->chunks[13],
	    2 * sizeof mark->chunks[0]);
	mark->bytes = 16 * FAKE_CHUNK;
	resize_root("alpha", 16);
	replicas_expect_round("alpha", "beta");
}

static void
test_lost_marks(void **state)
{
	(void)state;
	start(replicas_set_up);
	rot(0, 6);
	fake_remove(fake_match("alpha", "*/xdrep.*..root"));
	replicas_expect_round("alpha", "beta");
	assert_true(sweep_said(PROGRESS_VERDICT " compared"));
}

static void
set_up_unzeroed(void)
{
	fake_host("beta")->unzeroed = true;
	replicas_set_up();
}

/* After a failover, a write beside a hole would show another guest's data. */
static void
test_unzeroed_pool(void **state)
{
	struct fake_file *root;

	(void)state;
	start(set_up_unzeroed);
	fake_discard(guest_disk("alpha", 0), 2, 2);
	guest_note_state("alpha");
	replicas_expect_round("alpha", "beta");
	sweep_pass(1000);
	assert_true(ROUND(.replica.verify_ms = 1, .replica.swollen = true));
	root = replicas_copy("beta", 0);
	fake_scribble(root, 2, 1);
	fake_scribble(root, 6, 1);
	assert_true(fake_is_zeros(root, 3));
	assert_true(fake_is_zeros(root, 7));
}

/* ZFS lists every hole, whether or not it is new. */
static int
list_as_zfs(const struct sweep_call *c)
{
	const struct fake_file *f = fake_find(c->host, c->words[1]);
	const struct fake_file *base =
	    c->words[2] != NULL ? fake_find(c->host, c->words[2]) : NULL;

	fprintf(c->out, "%d\n", (int)f->bytes);
	for (int i = 0; i < f->bytes / FAKE_CHUNK; i++)
		if (f->chunks[i] == 0 || base == NULL ||
		    f->chunks[i] != base->chunks[i])
			fprintf(c->out, "%s%d %d\n",
			    f->chunks[i] == 0 ? "free " : "", i * FAKE_CHUNK,
			    FAKE_CHUNK);
	return fputs("end\n", c->out) < 0;
}

/* A hole is a change only where the last round's data was. That is cached, and
 * the second round finds the cache lost. */
static void
test_holes_on_zfs(void **state)
{
	static const struct sweep_fake fakes[] = { { "changes", list_as_zfs },
		{ NULL, NULL } };
	static const struct sweep zfs = { .fakes = fakes };
	const struct replicated_disk disk = { "/dev/zvol/a/root",
		"/dev/zvol/b/root", "pool", .room_kb = ROOM_KB };
	struct fake_file *f;

	(void)state;
	sweep_start(&zfs);
	f = fake_create("alpha", disk.path, MIB);
	fake_scribble(f, 0, 8);
	for (int round = 0; round < 5; round++) {
		fake_discard(f, round, 1);
		if (round == 1)
			files_remove_tree("state/replica-cache", NULL);
		if (round == 3)
			fake_remove(fake_match("alpha", "*/xdrep.*"));
		assert_true(ROUND(.replica.disks = { &disk, 1 }));
		assert_int_equal(sweep_said("compared"), round == 3);
		assert_int_equal(fake_digest(fake_match("beta", "*/replica.*")),
		    fake_digest(f));
	}
}

/* --- Space --- */

static bool
round_with_room(int64_t room_kb, int64_t fill_percent)
{
	const struct replicated_disk disks[] = {
		{ "/dev/alpha/root", "/dev/beta/root", "pool",
		    .room_kb = room_kb },
		{ "/dev/alpha/data", "/dev/beta/data", "pool",
		    .room_kb = ROOM_KB },
	};

	return ROUND(.replica.disks = { disks, 2 },
	    .volume.fill_percent = fill_percent);
}

static void
test_room(void **state)
{
	(void)state;
	start(set_up_later);
	EXPECT_HARMLESS(round_with_room(64, HEADROOM_RELIEF), "90 % full");
	EXPECT_KEPT("/dev/alpha/*", round_with_room(64, 0), "90 % full");
	check_round(false);

	/* A relief frees the zeros that the replica stores. */
	start(set_up_later);
	fake_copy_chunk(replicas_copy("beta", 0), guest_disk("alpha", 0), 6);
	fake_match("beta", "*/xdrep.*..root")->chunks[6] =
	    replicas_copy("beta", 0)->chunks[6];
	assert_true(round_with_room(1024, HEADROOM_RELIEF));
	assert_int_equal(replicas_copy("beta", 0)->chunks[6], 0);
	check_round(true);
}

/* Zeros may be all that a decayed block has left. */
static void
test_relief_frees_no_difference(void **state)
{
	uint64_t version;

	(void)state;
	start(set_up_later);
	rot(0, 6);
	version = fake_chunk_hash(replicas_copy("beta", 0), 6);
	assert_false(ROUND(.volume.fill_percent = HEADROOM_RELIEF,
	    .replica.verify_ms = INT64_C(1) << 50));
	assert_int_equal(fake_chunk_hash(fake_match("beta", KEPT "..root"), 6),
	    version);
}

static void
test_pool_fills_up(void **state)
{
	static const struct sweep slow = { .set_up = set_up_later,
		.read_ms = 20000 };

	(void)state;
	for (size_t i = 0; i < 2; i++) {
		sweep_start(&slow);
		fake->hosts[i].fill = HEADROOM_COPIES;
		EXPECT_KEPT("/dev/alpha/*", round_to_beta(), "nearly full");
		check_round(false);
	}
	assert_true(round_with_room(ROOM_KB, HEADROOM_RELIEF));
}

/* Within verify_ms, the rounds have compared each part of a disk. */
static void
test_partial_comparisons(void **state)
{
	enum { ROUNDS = 8, HOUR_MS = 3600 * 1000 };

	(void)state;
	for (int mib = 1; mib < 16; mib += 4) {
		int repairs = 0;

		start(replicas_set_up);
		resize_root("alpha", 15 * MIB_CHUNKS);
		replicas_expect_round("alpha", "beta");
		rot(0, mib * MIB_CHUNKS);
		for (int i = 0; i < ROUNDS; i++) {
			sweep_pass(HOUR_MS);
			repairs +=
			    !ROUND(.replica.verify_ms = ROUNDS * HOUR_MS);
		}
		assert_int_equal(repairs, 1);
		assert_int_equal(replicas_failover_state("beta"),
		    guest_newest_state());
	}
}

/* --- The plan's listing --- */

static const char *
list_names(const char *host)
{
	const char *text = "";

	FOR_EACH_FAKE (f, host)
		if (str_begins(f->path, "/dev/"))
			text = guest_text("%s%s %lld ", text,
			    str_base_name(f->path), (long long)f->bytes);
	return guest_text("%send", text);
}

static void
test_outdated_listing(void **state)
{
	struct replicated_disk disks[GUEST_DISKS];

	(void)state;
	start(replicas_set_up);
	for (size_t i = 0; i < GUEST_DISKS; i++)
		disks[i] = (struct replicated_disk){ guest_path("alpha", i),
			guest_path("beta", i), "pool", ROOM_KB, "",
			list_names("alpha"), list_names("beta") };
	/* It misses a broken round, and then a whole one. */
	SET_RECORD("beta", writer, "round beef");
	fake_snapshot(guest_disk("alpha", 0),
	    "/dev/alpha/xdrep.20000101T000000Z.beta..root");
	for (int round = 0; round < 2; round++) {
		guest_write("alpha");
		assert_true(ROUND(.replica.disks = { disks, GUEST_DISKS }));
		assert_false(sweep_said("compared"));
		assert_int_equal(replicas_failover_state("beta"),
		    guest_newest_state());
		replicas_expect_tidy("alpha", "beta");
	}
}

/* --- The definition --- */

static bool
round_with_definition(const char *text)
{
	struct buf record = BUF_INIT(TASK_MAX);
	bool done;

	buf_puts(&record, "alpha\n");
	STEP_PUT(&record, .move.def_text = text,
	    .move.def_path = GUEST_DEFINITION);
	done = ROUND(.replica.record = record.p);
	buf_free(&record);
	return done;
}

static void
test_rejected_definition(void **state)
{
	const char *rejected =
	    guest_text("%sextra = \"rejected\"\n", guest_definition("beta"));

	(void)state;
	start(replicas_set_up_disks);
	assert_false(round_with_definition(NULL));
	assert_false(round_with_definition(rejected));
	assert_true(sweep_said("rejects the definition"));
	assert_string_equal(replicas_record("beta").mark, "");
	replicas_expect_round("alpha", "beta");
	for (size_t i = 0; i < 2; i++) {
		assert_true(round_with_definition(i == 0 ?
			rejected :
			"name = \"db\"\nuuid = \"x\"\n"));
		assert_string_equal(replicas_record("beta").def_text,
		    guest_definition("beta"));
	}
}

/* The last good definition does not fit a replica with other disks. */
static void
test_rejected_with_other_disks(void **state)
{
	static const char *disks[] = { "/dev/beta/root", "/dev/beta/old" };

	(void)state;
	for (size_t n = 1; n <= 2; n++) {
		start(set_up_later);
		SET_RECORD("beta", disks,
		    ((struct copyrecord_list){ disks, n }));
		assert_false(
		    round_with_definition("name = \"db\"\nuuid = \"x\"\n"));
		assert_int_equal(replicas_record("beta").disks.n, n);
	}
}

static bool
round_with_kernel(void)
{
	return round_with_definition(replicas_with_kernel("beta"));
}

static void
set_up_kernel(void)
{
	replicas_set_up();
	fake_put_text("alpha", REPLICAS_KERNEL, "old");
	assert_true(round_with_kernel());
	fake_put_text("alpha", REPLICAS_KERNEL, "newer");
	note_states();
}

static void
check_kernel(bool done)
{
	const char *text = replicas_record("beta").def_text;

	EXPECT(replicas_has_kernel("beta", text, "newer") ||
		((!done || sweep_said("warning")) &&
		    replicas_has_kernel("beta", text, "old")),
	    "the replica has no whole kernel");
}

static void
test_kernel(void **state)
{
	static const struct sweep_fake fakes[] = { REPLICAS_BOOT_FAKES,
		{ NULL, NULL } };

	(void)state;
	sweep_run(&(struct sweep){ .fakes = fakes,
	    .faults = SWEEP_BIT(SWEEP_FAIL),
	    .set_up = set_up_kernel,
	    .run = round_with_kernel,
	    .check = check_kernel });
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_first_round),
		cmocka_unit_test(test_later_round),
		cmocka_unit_test(test_after_broken_round),
		cmocka_unit_test(test_grown_disk),
		cmocka_unit_test(test_repair),
		cmocka_unit_test(test_decay_keeps_both_versions),
		cmocka_unit_test(test_decay_without_a_list),
		cmocka_unit_test(test_copies_of_differences_are_bounded),
		cmocka_unit_test(test_roles),
		cmocka_unit_test(test_what_a_round_records),
		cmocka_unit_test(test_damaged_record),
		cmocka_unit_test(test_foreign_volumes),
		cmocka_unit_test(test_other_sectors),
		cmocka_unit_test(test_two_first_rounds),
		cmocka_unit_test(test_spare_without_copy),
		cmocka_unit_test(test_two_replicas),
		cmocka_unit_test(test_newer_replica_is_kept),
		cmocka_unit_test(test_older_replica_is_overwritten),
		cmocka_unit_test(test_guest_starts),
		cmocka_unit_test(test_disk_grows),
		cmocka_unit_test(test_definition_changes),
		cmocka_unit_test(test_earlier_writer),
		cmocka_unit_test(test_shrunk_disk),
		cmocka_unit_test(test_larger_mark),
		cmocka_unit_test(test_lost_marks),
		cmocka_unit_test(test_unzeroed_pool),
		cmocka_unit_test(test_holes_on_zfs),
		cmocka_unit_test(test_room),
		cmocka_unit_test(test_relief_frees_no_difference),
		cmocka_unit_test(test_pool_fills_up),
		cmocka_unit_test(test_partial_comparisons),
		cmocka_unit_test(test_outdated_listing),
		cmocka_unit_test(test_rejected_definition),
		cmocka_unit_test(test_rejected_with_other_disks),
		cmocka_unit_test(test_kernel),
	};

	return cmocka_run_group_tests(tests, sweep_enter, sweep_leave);
}
