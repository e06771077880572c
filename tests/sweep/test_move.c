/* Moves with disks. The guest writes before each call for as long as it runs.
 * In the end one host has the VM's names, and all that it has written. */
#include <glob.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include "backends/replica/handover.h"
#include "backends/step/files.h"
#include "core/base/mem.h"
#include "core/base/str.h"
#include "tests/sweep/replicas.h"

enum { MIB = 1 << 20, DOWNTIME_MS = 60000, SLOW_MS = 20000 };
enum { NAP_NS = 100 * 1000 * 1000 };
enum { FAILED = 1, UNKNOWN = 255 }; /* as the status of a step */

#define ASIDE_DEFINITION "/etc/xen/deleted.db-moved..db.cfg.disabled"
#define BREAKS           (SWEEP_BIT(SWEEP_FAIL) | SWEEP_BIT(SWEEP_LOST))

static struct way {
	bool live, to_replica;
	bool untracked;   /* the disks can have no marks */
	bool no_recovery; /* the console dies with the step */
	const char
	    *fails; /* this operation does its work, and loses its answer */
	struct stepargs more;
} way;

/* The relay sets the first two, and the test then does what xl would. */
static struct gate {
	bool suspended, passed;
	bool has_paused, has_failed;
	bool expires;   /* the relay, before the order has come */
	bool beta_dies; /* when the old volumes are set aside */
	bool is_held;   /* the memory is still being sent */
	bool crashes;   /* the guest, on the target */
} * gate;

static int promised;    /* the replica's state */
static bool is_quiet;   /* the guest does not write */
static bool is_watched; /* no guest can have written since the move */
static char *last_task; /* its arguments */

/* --- xl migrate --- */

static int
migrate_send(const struct sweep_call *c)
{
	while (__atomic_load_n(&gate->is_held, __ATOMIC_RELAXED)) {
		sweep_pass(SLOW_MS);
		nanosleep(&(struct timespec){ 0, NAP_NS }, NULL);
	}
	gate->suspended = true;
	fputc('r', c->out);
	fflush(c->out);
	if (fgetc(c->in) != 'g' || gate->expires)
		return fake_die(c, "xendeck: the migration was stopped");
	gate->passed = true;
	return 0;
}

static int
tunnel(const struct sweep_call *c)
{
	(void)c;
	return pause();
}

static void
follow_relay(void)
{
	if (gate->suspended && !gate->has_paused) {
		gate->has_paused = true;
		fake_domain("alpha", "db")->paused = true;
		fake_boot("beta", "db--incoming", 9, "")->paused = true;
	}
	if (gate->passed && gate->has_paused &&
	    fake_domain("alpha", "db") != NULL) {
		fake_halt("alpha", "db", "/dev/*");
		fake_halt("beta", "db--incoming", "");
		if (!gate->crashes)
			fake_boot("beta", "db", 9,
			    way.to_replica ? "*/replica.*" : "*/xdtmp.*");
	}
}

static void
end_relay(void)
{
	follow_relay();
	if (gate->suspended && !gate->passed) {
		fake_domain("alpha", "db")->paused = false;
		gate->suspended = gate->has_paused = false;
	}
}

static int
migrate_outcome(const struct sweep_call *c)
{
	end_relay();
	return fputs(gate->passed ? "left\n" : "stayed\n", c->out) < 0;
}

static int
fail_once(const struct sweep_call *c)
{
	int status = fake_run(c);

	if (gate->has_failed || !str_same(c->words[0], way.fails))
		return status;
	gate->has_failed = true;
	return SWEEP_UNREACHABLE;
}

static const struct sweep_fake fakes[] = {
	{ "migrate_send", migrate_send },
	{ "migrate_outcome", migrate_outcome },
	{ "env", tunnel },
	{ "define", fail_once },
	{ "rename_open", fail_once },
	REPLICAS_BOOT_FAKES,
	{ NULL, NULL },
};

static void
before_call(const struct sweep_call *c)
{
	follow_relay();
	replicas_check_writer(c);
	EXPECT(!str_same(c->words[0], "end_copy") ||
		!str_same(c->host, "beta") || !gate->passed ||
		fake_domain("beta", "db") == NULL,
	    "it ends the processes of the guest");
	if (gate->beta_dies && str_same(c->words[0], "rename_open"))
		fake_host("beta")->takes_no_data = true;
	if (!is_quiet)
		guest_keep_writing(c);
}

static void
before_step(const char *name)
{
	end_relay();
	if (str_same(name, "switch") && guest_host() != NULL)
		guest_stop("alpha");
}

/* --- The tasks, as core/pools/diskmove.c and core/jobs/diskreturn.c plan them
 * --- */

static const char *
named(const char *host, const char *prefix, size_t disk)
{
	return guest_text("/dev/%s/%s..%s", host, prefix, guest_disks[disk]);
}

static const char *
aside_on(const char *host, size_t disk)
{
	return named(host, way.to_replica ? "replica.db" : "deleted.db-moved",
	    disk);
}

static void
add_disk(struct task *t, size_t i)
{
	const struct fake_file *f = guest_disk("alpha", i);
	struct moved_disk d = { guest_path("alpha", i),
		guest_text("lv-%u", f->id), f->bytes / 1024,
		aside_on("beta", i), !way.untracked,
		way.more.kb > 0 ? way.more.kb : MIB,
		way.live ? guest_path("alpha", i) : "", guest_path("beta", i),
		aside_on("alpha", i) };

	if (!way.to_replica) {
		d.scratch =
		    named("beta", guest_text("xdtmp.%08x", t->token), i);
		STEP_PUT(&task_step(t, TASK_PREPARE, TASKSTEP_CREATE, "create")
			      ->args,
		    .path = d.scratch, .kb = d.kb, .format = "raw",
		    .volume.thin = "pool");
		STEP_PUT(&t->args, .recovery.scratch = ONE_TEXT(d.scratch));
	}
	STEP_PUT(&t->args, .move.disks = { &d, 1 });
}

static void
begin_task(struct task *t, const char *from, const char *to)
{
	replicas_task_init(t, to);
	stepcodec_write(&t->args, &way.more);
	STEP_PUT(&t->args, .about = "db", .source = from, .target = to,
	    .replica.host = way.to_replica ? to : NULL,
	    .move.label = "db-moved", .move.def_text = guest_definition(to),
	    .move.def_path = GUEST_DEFINITION, .move.def_old = GUEST_DEFINITION,
	    .move.def_old_text = guest_definition(from),
	    .move.def_aside = ASIDE_DEFINITION);
	if (way.no_recovery)
		return;
	task_recovery(t, TASK_THEN_SETTLE);
	task_recovery(t, TASK_THEN_CLEAN);
}

static bool
move(void)
{
	struct task t;
	bool done;

	begin_task(&t, "alpha", "beta");
	for (size_t i = 0; i < GUEST_DISKS; i++)
		add_disk(&t, i);
	if (way.live)
		STEP_PUT(&t.args, .domid = GUEST_DOMID,
		    .move.max_downtime_ms = DOWNTIME_MS);
	task_step(&t, TASK_MOVE, TASKSTEP_PRECOPY, "copy")->host = 0;
	task_step(&t, TASK_MOVE, way.live ? TASKSTEP_MIGRATE : TASKSTEP_SWITCH,
	    "hand over");
	x_replace(&last_task, t.args.p);
	done = sweep_task(&t);
	end_relay();
	EXPECT(!gate->passed || sweep_status() != FAILED ||
		sweep_said("the final copy"),
	    "the guest has left, and the error denies it");
	return done;
}

static bool
move_back(void)
{
	struct task t;

	begin_task(&t, "beta", "alpha");
	STEP_PUT(&t.args, .path = ASIDE_DEFINITION,
	    .move.compare = !is_watched);
	for (size_t i = 0; i < GUEST_DISKS; i++)
		STEP_PUT(&t.args,
		    .move.disks = ONE_ITEM(moved_disk, guest_path("beta", i),
			.scratch = aside_on("alpha", i),
			.name = guest_path("alpha", i),
			.aside = aside_on("beta", i)));
	task_step(&t, TASK_SWITCH, TASKSTEP_SWITCH_BACK, "return");
	return sweep_task(&t);
}

/* One more step of the last move. The host that is off may be NULL. */
static bool
continue_move(enum taskstep_id id, const char *off)
{
	struct task t;
	struct buf *args;

	sweep_task_init(&t, "beta");
	args = &task_step(&t, TASK_MOVE, id, "the step")->args;
	buf_puts(args, last_task);
	STEP_PUT(args, .recovery.off = { &off, off != NULL });
	return sweep_task(&t);
}

/* `repair`, from the target's record alone. */
static bool
settle_by_record(const char *off)
{
	return SWEEP_STEP(COPY_SETTLE, "beta", .about = "db",
	    .copy.uuid = GUEST_UUID, .recovery.off = { &off, off != NULL });
}

static void
lose_notes(void)
{
	glob_t found = { 0 };

	glob("state/task-*", 0, NULL, &found);
	for (size_t i = 0; i < found.gl_pathc; i++)
		files_remove_tree(found.gl_pathv[i], NULL);
	globfree(&found);
}

/* --- What must hold --- */

static size_t
count_names(const char *host)
{
	size_t n = 0;

	for (size_t i = 0; i < GUEST_DISKS; i++)
		n += fake_find(host, guest_path(host, i)) != NULL;
	return n;
}

static void
check_names(bool done)
{
	(void)done;
	EXPECT(count_names("alpha") == 0 || count_names("beta") == 0,
	    "both hosts have the VM's names");
}

static bool
is_outdated(const char *host, const struct copyrecord *current)
{
	const struct copyrecord r = replicas_record(host);

	return r.role != COPYRECORD_CURRENT ||
	    lineage_outdates(&current->lineage, &r.lineage);
}

/* Returns the host that has the VM. */
static const char *
expect_settled(void)
{
	const char *host = count_names("alpha") > 0 ? "alpha" : "beta";
	const char *other = count_names("alpha") > 0 ? "beta" : "alpha";
	const struct copyrecord r = replicas_record(host);

	check_names(true);
	EXPECT(guest_state_of(host, "") == guest_newest_state(),
	    "%s lacks what the guest has written", host);
	EXPECT(fake_domain(other, "db") == NULL, "it runs without its disks");
	EXPECT(str_same(fake_text(host, GUEST_DEFINITION),
		   guest_definition(host)),
	    "%s lacks the definition", host);
	EXPECT(r.arrival[0] == '\0' &&
		replicas_record(other).arrival[0] == '\0',
	    "the move is still open");
	EXPECT(r.role == COPYRECORD_CURRENT ?
		is_outdated(other, &r) :
		fake_count(host, "/var/*") == 0 && str_same(host, "alpha"),
	    "the records do not show that %s has the VM", host);
	EXPECT(sweep_struck() == SWEEP_KILL ||
		!sweep_said("the old record is still") ||
		copyrecord_has(&r.overruled, other),
	    "the disks on %s would count without their record", other);
	EXPECT(replicas_record(other).mark[0] == '\0' ||
		replicas_failover_state(other) > 0,
	    "the record promises a replica that is not there");
	EXPECT(!way.to_replica ||
		replicas_record(other).role != COPYRECORD_REPLICA ||
		replicas_failover_state(other) >= promised,
	    "the replica on %s is lost", other);
	return host;
}

static void
expect_tidy(void)
{
	EXPECT(fake_count("alpha", "*/xdtmp.*") +
		    fake_count("beta", "*/xdtmp.*") ==
		0,
	    "a temporary volume is left");
	EXPECT(fake_domain("beta", "db--incoming") == NULL,
	    "the receiver's domain is left");
}

static void
finish_move(bool done)
{
	if (str_same(expect_settled(), "alpha")) {
		EXPECT(!done, "the VM has not moved");
		expect_tidy();
		gate->has_failed = true;
		gate->expires = false;
		EXPECT(move() && str_same(expect_settled(), "beta"),
		    "the repetition fails");
	}
	expect_tidy();
	EXPECT(!way.live || str_same(guest_host(), "beta"), "it does not run");
	if (!way.to_replica)
		EXPECT(guest_state_of("alpha", "deleted.db-moved..") > 0 &&
			fake_count("alpha", "/etc/*") == 1,
		    "the old disks are not kept");
	else if (replicas_record("alpha").role == COPYRECORD_REPLICA &&
	    !way.live)
		replicas_expect_round("beta", "alpha");
}

/* --- Sweeps --- */

static void
set_up(void)
{
	gate = sweep_shared(sizeof *gate);
	is_quiet = false;
	if (way.to_replica)
		replicas_set_up();
	else
		replicas_set_up_disks();
	promised = way.to_replica ? replicas_failover_state("beta") : 0;
}

static struct sweep
complete(struct way w, struct sweep s)
{
	way = w;
	s.fakes = fakes;
	s.trusted = "destroy";
	s.before_call = before_call;
	s.before_step = before_step;
	s.set_up = s.set_up != NULL ? s.set_up : set_up;
	s.run = s.run != NULL ? s.run : move;
	s.check = s.check != NULL ? s.check : check_names;
	s.finish = s.finish != NULL ? s.finish : finish_move;
	return s;
}

static void
sweep_move(struct way w, struct sweep s)
{
	s = complete(w, s);
	sweep_run(&s);
}

static void
start(struct way w, struct sweep how)
{
	static struct sweep s;

	s = complete(w, how);
	sweep_start(&s);
}

static void
test_warm_move(void **state)
{
	(void)state;
	sweep_move((struct way){ .untracked = true },
	    (struct sweep){ .steps = "precopy switch",
		.faults = BREAKS | SWEEP_BIT(SWEEP_LIE) });
}

static void
test_migration(void **state)
{
	(void)state;
	sweep_move((struct way){ .live = true },
	    (struct sweep){ .steps = "migrate" });
}

static void
test_move_to_replica(void **state)
{
	(void)state;
	sweep_move((struct way){ .to_replica = true },
	    (struct sweep){
		.faults = SWEEP_BIT(SWEEP_DOWN) | SWEEP_BIT(SWEEP_FAIL) });
}

static void
test_recovery(void **state)
{
	const struct sweep s = { .steps = "settle clean",
		.fails = true,
		.faults = SWEEP_BIT(SWEEP_FAIL) | SWEEP_BIT(SWEEP_GARBAGE) };

	(void)state;
	sweep_move((struct way){ .live = true, .fails = "rename_open" }, s);
	sweep_move((struct way){ .to_replica = true, .fails = "define" }, s);
}

static void
set_up_expiry(void)
{
	set_up();
	gate->expires = true;
}

static void
check_expiry(bool done)
{
	EXPECT(!done && count_names("beta") == 0, "the copies count");
}

/* The order was given, but the guest has resumed on the source. */
static void
test_order_too_late(void **state)
{
	(void)state;
	sweep_move((struct way){ .live = true },
	    (struct sweep){ .steps = "migrate",
		.fails = true,
		.faults = SWEEP_BIT(SWEEP_GARBAGE) | SWEEP_BIT(SWEEP_DOWN),
		.set_up = set_up_expiry,
		.check = check_expiry });
}

/* --- The console dies with the step --- */

static bool
lose_journal(void)
{
	lose_notes();
	return settle_by_record(NULL);
}

/* The target has all that the guest wrote, or a replica. */
static void
end_without_source(void)
{
	EXPECT(settle_by_record("alpha"), "the repair fails without alpha");
	if (count_names("beta") == 0)
		EXPECT(fake_domain("beta", "db") == NULL &&
			replicas_failover_state("beta") >= promised,
		    "the replica is lost");
	else
		EXPECT(guest_state_of("beta", "") == guest_newest_state(),
		    "beta lacks what the guest has written");
}

/* The VM goes on from the source's disks, and the target returns later. */
static void
end_without_target(void)
{
	bool has_run = fake_domain("beta", "db") != NULL;

	if (has_run)
		fake_halt("beta", "db", "/dev/*");
	EXPECT(continue_move(TASKSTEP_SETTLE, "beta"),
	    "the recovery fails without beta");
	if (replicas_record("alpha").role != COPYRECORD_CURRENT) {
		EXPECT(count_names("alpha") == 0,
		    "a replica has the VM's names");
		return;
	}
	EXPECT(guest_state_of("alpha", "") >= promised &&
		fake_text("alpha", GUEST_DEFINITION) != NULL,
	    "alpha lacks the VM");
	EXPECT(lose_journal(), "the repair fails when beta is back");
	EXPECT(count_names("alpha") == GUEST_DISKS && count_names("beta") == 0,
	    "the VM has not stayed on alpha");
	EXPECT(!has_run ||
		guest_state_of("beta", "replica.db..") ==
		    guest_newest_state() ||
		guest_state_of("beta", "deleted.*..") == guest_newest_state(),
	    "what the guest wrote on beta is lost");
}

static void
try_ending(void (*ending)(void))
{
	static struct fake_world was;
	struct gate gate_was = *gate;

	was = *fake;
	ending();
	lose_notes();
	*fake = was;
	*gate = gate_was;
}

static void
finish_without_console(bool done)
{
	is_quiet = true;
	if (way.to_replica)
		try_ending(end_without_source);
	if (way.to_replica && !done)
		try_ending(end_without_target);
	EXPECT(lose_journal(), "the repair fails");
	EXPECT(str_same(expect_settled(), "beta") || !done, "it has not moved");
	is_quiet = false;
}

static void
test_console_dies(void **state)
{
	const struct sweep s = { .steps = "migrate switch",
		.faults = SWEEP_BIT(SWEEP_KILL),
		.finish = finish_without_console };

	(void)state;
	sweep_move((struct way){ .live = true,
		       .to_replica = true,
		       .no_recovery = true },
	    s);
	sweep_move((struct way){ .no_recovery = true }, s);
}

static void
set_up_half_a_move(void)
{
	set_up();
	assert_false(move());
	lose_notes();
}

/* The disks had their names on beta when it went off. */
static void
set_up_taken_back(void)
{
	set_up_half_a_move();
	assert_true(continue_move(TASKSTEP_SETTLE, "beta"));
	guest_write("alpha");
	lose_notes();
}

static bool
repair(void)
{
	return settle_by_record(NULL);
}

static void
check_stayed(bool done)
{
	EXPECT(replicas_record("alpha").role == COPYRECORD_CURRENT &&
		replicas_record("beta").role == COPYRECORD_REPLICA,
	    "the disks on beta count, although the VM went on from alpha's");
	EXPECT(!done || count_names("beta") == 0, "beta keeps the names");
}

static void
finish_repair(bool done)
{
	EXPECT(done || repair(), "the repetition fails");
	expect_settled();
	lose_notes();
}

static void
test_repair(void **state)
{
	struct sweep s = { .faults = SWEEP_BIT(SWEEP_FAIL),
		.set_up = set_up_half_a_move,
		.run = repair,
		.check = check_names,
		.finish = finish_repair };

	(void)state;
	sweep_move((struct way){ .live = true,
		       .no_recovery = true,
		       .fails = "rename_open" },
	    s);
	s.set_up = set_up_taken_back;
	s.check = check_stayed;
	sweep_move((struct way){ .to_replica = true,
		       .no_recovery = true,
		       .fails = "define" },
	    s);
}

/* In a shared folder, the old definition lies aside, and the one in its place
 * is the target's. The guest may have run there before that host went off. */
static void
test_shared_definition(void **state)
{
	const char *own;

	(void)state;
	start((struct way){ .no_recovery = true, .fails = "define" },
	    (struct sweep){ .set_up = set_up_half_a_move });
	own = fake_text("alpha", ASIDE_DEFINITION);
	assert_non_null(own);
	fake_put_text("alpha", GUEST_DEFINITION, guest_definition("beta"));
	assert_int_equal(count_names("alpha"), 0);
	continue_move(TASKSTEP_SETTLE, "beta");
	assert_int_equal(count_names("alpha"), 0);
}

/* The repair comes long after the move. */
static void
test_late_repair(void **state)
{
	const struct way w = { .no_recovery = true, .fails = "rename_open" };
	const struct sweep s = { .set_up = set_up_half_a_move };
	struct lineage later = { .generation = 0 };

	(void)state;
	start(w, s);
	lineage_raise(&later, 7);
	SET_RECORD("alpha", lineage, later);
	assert_true(repair());
	assert_int_equal(count_names("beta"), 0);

	start((struct way){ .live = true,
		  .no_recovery = true,
		  .fails = "rename_open" },
	    s);
	is_quiet = true;
	fake_find("alpha", aside_on("alpha", 0))->id = 999;
	EXPECT_REFUSED(repair(), "no longer the volume");
}

/* --- The way back --- */

static void
set_up_moved(void)
{
	set_up();
	assert_true(move());
}

static void
finish_return(bool done)
{
	if (str_same(expect_settled(), "beta"))
		EXPECT(!done && move_back() &&
			str_same(expect_settled(), "alpha"),
		    "the VM has not returned");
	EXPECT(move_back() && sweep_said("have stayed"),
	    "a repetition moves it");
	expect_settled();
}

static void
test_return(void **state)
{
	(void)state;
	sweep_move((struct way){ .to_replica = true },
	    (struct sweep){ .faults = SWEEP_BIT(SWEEP_FAIL),
		.steps = "switch_back",
		.set_up = set_up_moved,
		.run = move_back,
		.finish = finish_return });
}

/* A guest starts and ends between the comparison and the rename. */
static void
write_before_rename(const struct sweep_call *c)
{
	if (str_same(c->words[0], "rename_open") &&
	    count_names("beta") == GUEST_DISKS && !is_quiet) {
		is_quiet = true;
		guest_write("beta");
	}
}

static void
test_return_refused(void **state)
{
	static struct sweep racing;

	(void)state;
	start((struct way){ .to_replica = true },
	    (struct sweep){ .set_up = set_up_moved });
	SET_RECORD("alpha", writer, "round beef");
	EXPECT_REFUSED(move_back(), "has written to the old disks");
	SET_RECORD("alpha", writer, "");
	is_quiet = true;
	fake_boot("beta", "db", 9, "");
	EXPECT_REFUSED(move_back(), "has a domain");
	fake_halt("beta", "db", "");
	guest_disk("beta", 1)->open = true;
	EXPECT_REFUSED(move_back(), "is in use");
	guest_disk("beta", 1)->open = false;
	guest_write("beta");
	EXPECT_REFUSED(move_back(), "has changed since the move");
	fake_remove(replicas_copy("alpha", 1));
	is_watched = true;
	EXPECT_REFUSED(move_back(), "is missing on alpha");
	is_watched = false;

	racing = complete((struct way){ .live = false },
	    (struct sweep){ .set_up = set_up_moved });
	sweep_start(&racing);
	racing.before_call = write_before_rename;
	assert_false(move_back());
	assert_string_equal(expect_settled(), "beta");
}

/* --- Moves that must not happen --- */

static void
expect_stays(const char *words)
{
	EXPECT(!move() && sweep_said(words), "no error: %s", words);
	EXPECT(str_same(expect_settled(), "alpha"), "the VM has moved");
	EXPECT(!way.live || str_same(guest_host(), "alpha"), "it does not run");
	expect_tidy();
}

static const char *trigger;     /* the step before which */
static void (*happening)(void); /* this happens */

static void
happen(const char *name)
{
	before_step(name);
	if (str_same(name, trigger))
		happening();
}

static void
start_with(struct way w, const char *step, void (*then)(void))
{
	static struct sweep s;

	s = complete(w, (struct sweep){ .set_up = set_up });
	s.before_step = happen;
	trigger = step;
	happening = then;
	sweep_start(&s);
}

static void
keep_running(void)
{
	guest_start("alpha");
}

static void
claim_replica(void)
{
	SET_RECORD("beta", writer, "round beef");
	fake_scribble(replicas_copy("beta", 0), 5, 1);
}

static void
open_other_move(void)
{
	SET_RECORD("beta", arrival, "12345678");
}

static void
remove_mark(void)
{
	fake_remove(fake_match("alpha", "*/xdrep.*..data"));
}

static void
replace_disk(void)
{
	guest_disk("alpha", 1)->id = 999;
}

static void
overflow_marks(void)
{
	fake_match("alpha", "*/xdtmp.*root*")->invalid = true;
}

static void
test_changes_meanwhile(void **state)
{
	(void)state;
	start_with((struct way){ .live = false }, "switch", keep_running);
	expect_stays("is in use by a VM");
	start_with((struct way){ .live = false }, "switch", lose_notes);
	expect_stays("the first copy is lost");
	start_with((struct way){ .to_replica = true }, "switch", claim_replica);
	expect_stays("another job has written");
	start_with((struct way){ .live = true }, "precopy", replace_disk);
	expect_stays("no longer the volume");
	start_with((struct way){ .live = true }, "migrate", overflow_marks);
	expect_stays("overflowed");
}

static void
test_other_jobs_meanwhile(void **state)
{
	(void)state;
	start_with((struct way){ .live = false }, "switch", open_other_move);
	assert_false(move());
	assert_string_equal(replicas_record("beta").arrival, "12345678");
	assert_int_equal(guest_state_of("alpha", ""), guest_newest_state());

	start_with((struct way){ .to_replica = true }, "switch", remove_mark);
	promised = 0;
	assert_true(move());
	assert_string_equal(expect_settled(), "beta");

	start((struct way){ .to_replica = true },
	    (struct sweep){ .read_ms = 0 });
	SET_RECORD("beta", role, COPYRECORD_PROMOTING);
	is_quiet = true;
	EXPECT_REFUSED(move(), "disks of its own");
}

/* Once, and before the last look at the disks. */
static void
start_guest_again(const struct sweep_call *c)
{
	if (guest_host() != NULL || count_names("alpha") < GUEST_DISKS ||
	    !str_same(c->words[0], "changes"))
		return;
	guest_start("alpha");
}

static void
test_guest_starts_again(void **state)
{
	static struct sweep s;

	(void)state;
	s = complete((struct way){ .live = false },
	    (struct sweep){ .read_ms = 0 });
	s.before_call = start_guest_again;
	sweep_start(&s);
	expect_stays("is in use by a VM");
}

static void
test_target_dies(void **state)
{
	(void)state;
	start((struct way){ .live = true }, (struct sweep){ .read_ms = 0 });
	gate->beta_dies = true;
	expect_stays("Broken pipe");
}

static void
take_name(void)
{
	fake_create("beta", "/dev/beta/data", MIB);
}

static void
remove_disk(void)
{
	fake_remove(guest_disk("alpha", 1));
}

static void
remove_replica(void)
{
	fake_remove(replicas_copy("beta", 1));
}

static void
test_volumes_meanwhile(void **state)
{
	(void)state;
	start_with((struct way){ .live = true }, "migrate", take_name);
	assert_false(move());
	assert_true(sweep_said("exists already"));
	assert_string_equal(guest_host(), "alpha");
	assert_int_equal(guest_state_of("alpha", ""), guest_newest_state());
	start_with((struct way){ .live = false }, "precopy", remove_disk);
	is_quiet = true;
	assert_false(move());
	assert_true(sweep_said("does not exist on alpha"));
	assert_int_equal(fake_count("beta", "*"), 0);
	start_with((struct way){ .to_replica = true }, "precopy",
	    remove_replica);
	assert_false(move());
	assert_int_equal(guest_state_of("alpha", ""), guest_newest_state());
	assert_int_equal(count_names("beta"), 0);
}

static void
test_limits(void **state)
{
	(void)state;
	start((struct way){ .more.kb = 64 }, (struct sweep){ .read_ms = 0 });
	expect_stays("is too full");
	for (size_t i = 0; i < 2; i++) {
		start((struct way){ .live = false },
		    (struct sweep){ .read_ms = SLOW_MS });
		fake->hosts[i].fill = 99;
		expect_stays("nearly full");
	}
	start((struct way){ .live = true },
	    (struct sweep){ .read_ms = SLOW_MS });
	expect_stays("would be paused for too long");
	start((struct way){ .live = true },
	    (struct sweep){ .read_ms = 2 * SLOW_MS });
	fake_discard(guest_disk("alpha", 0), 1, 3);
	fake_scribble(guest_disk("alpha", 0), 4, 8);
	expect_stays("writes faster than its disks can be copied: it changed");
}

static struct sweep slow;

static void
slow_down(const char *name)
{
	before_step(name);
	slow.read_ms = str_same(name, "migrate") ? SLOW_MS : 0;
}

/* By then the relay has let the guest resume on the source. */
static void
test_last_copy_too_slow(void **state)
{
	(void)state;
	slow = complete((struct way){ .live = true },
	    (struct sweep){ .read_ms = 0 });
	slow.before_step = slow_down;
	sweep_start(&slow);
	expect_stays("the migration was stopped");
}

static void
write_much(const char *step)
{
	before_step(step);
	if (!str_same(step, "migrate"))
		return;
	gate->is_held = true;
	fake_scribble(guest_disk("alpha", 0), 0, 5 * MIB / FAKE_CHUNK);
	guest_note_state("alpha");
}

static void
suspend_in_round(const struct sweep_call *c)
{
	before_call(c);
	if (str_same(c->words[0], "track"))
		__atomic_store_n(&gate->is_held, false, __ATOMIC_RELAXED);
}

/* The memory takes until a further round has begun. */
static void
test_round_during_migration(void **state)
{
	static struct sweep s;

	(void)state;
	s = complete((struct way){ .live = true,
			 .more.move.max_downtime_ms = 10 * DOWNTIME_MS },
	    (struct sweep){ .read_ms = 200 });
	s.before_step = write_much;
	s.before_call = suspend_in_round;
	sweep_start(&s);
	guest_disk("alpha", 0)->bytes = 6 * MIB;
	assert_true(move());
	finish_move(true);
}

/* The recovery of a step that died after its last write. */
static void
test_second_landing(void **state)
{
	uint64_t before;

	(void)state;
	start((struct way){ .no_recovery = true },
	    (struct sweep){ .set_up = set_up_moved });
	before = replicas_fingerprint("*");
	assert_true(continue_move(TASKSTEP_SETTLE, NULL));
	assert_int_equal(replicas_fingerprint("*"), before);
}

static void
test_guest_crashes(void **state)
{
	(void)state;
	start((struct way){ .live = true }, (struct sweep){ .read_ms = 0 });
	gate->crashes = true;
	assert_false(move());
	assert_true(sweep_said("did not resume there"));
	assert_int_equal(sweep_status(), UNKNOWN);
	assert_string_equal(expect_settled(), "beta");
}

/* --- Boot files --- */

static void
set_up_kernel(void)
{
	set_up();
	fake_put_text("alpha", REPLICAS_KERNEL, "kernel");
	fake_put_text("beta", REPLICAS_KERNEL, "another");
	way.more.move.def_text = replicas_with_kernel("beta");
}

static void
check_kernel(bool done)
{
	const char *text = fake_text("beta", GUEST_DEFINITION);

	EXPECT(done ? replicas_has_kernel("beta", text, "kernel") :
		      count_names("alpha") == GUEST_DISKS,
	    "the VM cannot boot where it is");
}

static void
test_kernel(void **state)
{
	struct sweep s = complete((struct way){ .untracked = true },
	    (struct sweep){ .steps = "precopy",
		.faults = SWEEP_BIT(SWEEP_FAIL),
		.set_up = set_up_kernel,
		.check = check_kernel });

	(void)state;
	s.finish = NULL;
	sweep_run(&s);

	sweep_start(&s);
	fake_remove(fake_find("alpha", REPLICAS_KERNEL));
	assert_true(move());
	assert_true(replicas_has_kernel("beta",
	    fake_text("beta", GUEST_DEFINITION), "another"));
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_warm_move),
		cmocka_unit_test(test_migration),
		cmocka_unit_test(test_move_to_replica),
		cmocka_unit_test(test_recovery),
		cmocka_unit_test(test_order_too_late),
		cmocka_unit_test(test_console_dies),
		cmocka_unit_test(test_repair),
		cmocka_unit_test(test_shared_definition),
		cmocka_unit_test(test_late_repair),
		cmocka_unit_test(test_return),
		cmocka_unit_test(test_return_refused),
		cmocka_unit_test(test_changes_meanwhile),
		cmocka_unit_test(test_other_jobs_meanwhile),
		cmocka_unit_test(test_guest_starts_again),
		cmocka_unit_test(test_target_dies),
		cmocka_unit_test(test_volumes_meanwhile),
		cmocka_unit_test(test_limits),
		cmocka_unit_test(test_last_copy_too_slow),
		cmocka_unit_test(test_round_during_migration),
		cmocka_unit_test(test_second_landing),
		cmocka_unit_test(test_guest_crashes),
		cmocka_unit_test(test_kernel),
	};

	return cmocka_run_group_tests(tests, sweep_enter, sweep_leave);
}
