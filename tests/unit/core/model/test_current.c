/* db has failed over from h0 to h1, h1 has died, and h0 has booted alone. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "core/base/mem.h"
#include "core/model/current.h"
#include "core/model/replication.h"
#include "core/pools/copies.h"
#include "core/protect/replicaduty.h"
#include "core/safety/safety.h"
#include "tests/lib/world.h"

#define RECORD(role, generation, other) RECORD_WITH("", role, generation, other)
#define RECORD_WITH(more, role, generation, other)                             \
	"copy\tformat\t1\ncopy\tvm\tdb\ncopy\trole\t" role "\n" more           \
	"copy\tgeneration\t" generation "\ncopy\tsource\t" other "\n"          \
	"copy\tpeer\t" other "\tan-earlier-boot\ncopy\tend\t1\n"               \
	"copies\tlisted\tyes\n"

#define MARK_ROW "copy\tmark\t20240101T000000Z\n"

static const char original[] = RECORD("current", "1 00000001", "h1");
static const char replica[] = RECORD("replica", "1 00000001", "h0");
static const char promoted[] = RECORD("current", "2 00000002 00000001", "h0");

static struct world w;
static unsigned flags;

static void
report(uint32_t host, const char *setup)
{
	static const char def[] = "name='db'\ndisk=['/dev/v/a,raw,xvda,w']\n";
	const struct def_file files[] = {
		{ "/etc/xen/db.cfg", def, strlen(def), -1 },
		{ HOSTSETUP_PATH, setup, strlen(setup), -1 },
	};
	size_t first = setup == original || setup == promoted ? 0 : 1;

	world_report(&w, host, files + first, 2 - first);
	world_pass(&w, 1);
}

static const struct vm *
db(void)
{
	return model_find_vm(w.model, 0, &(struct uuid){ { 0 } }, "db");
}

static int
set_up(void **state)
{
	(void)state;
	world_init(&w, 1, 2);
	w.hold_defs = true;
	flags = 0;
	notice_follow(w.model);
	world_send(&w, 0);
	report(0, original);
	return 0;
}

static int
tear_down(void **state)
{
	(void)state;
	world_free(&w);
	return 0;
}

/* Asks about db on h0, once both hosts have been heard for a while. */
static void
expect(enum request_op op, const char *refusal)
{
	struct err err = { 0 };
	struct request r;

	for (int i = 0; i < 30; i++) {
		world_pass(&w, 1000);
		world_send(&w, 0);
		world_send(&w, 1);
	}
	request_init(&r, op);
	r.host = r.cluster = 0;
	r.name = x_strdup("db");
	r.uuid = db()->uuid;
	r.domid = 5;
	r.flags = flags;
	assert_int_equal(safety_check(w.model, &r, MONO_ZERO, &err),
	    refusal != NULL ? -1 : 0);
	assert_true(refusal == NULL || strstr(err.msg, refusal) != NULL);
	request_free(&r);
}

static void
doubt_lasts_until_the_records_arrive(void **state)
{
	(void)state;
	world_send(&w, 1);
	assert_int_equal(current_doubt(w.model, db()), 1);
	expect(REQ_START, "h1 has not reported its copies");
	report(1, promoted);
	assert_int_equal(current_doubt(w.model, db()), MODEL_NONE);
	expect(REQ_START, "outdated since it failed over to h1");
}

static void
no_oath_covers_a_host_that_has_returned(void **state)
{
	flags = REQUEST_SWORN;
	doubt_lasts_until_the_records_arrive(state);
}

static void
a_holder_that_stayed_up_does_not_wait(void **state)
{
	(void)state;
	w.obs[0].host.boot_id = "an-earlier-boot";
	expect(REQ_START, NULL);
	assert_int_equal(current_absent_peer(w.model, db()), MODEL_NONE);
}

static void
only_the_holder_starts_and_not_during_a_move(void **state)
{
	(void)state;
	world_send(&w, 1);
	report(1, replica);
	assert_int_equal(current_check_confirmed(w.model, db(), 0, NULL), 0);
	assert_int_equal(current_check_confirmed(w.model, db(), 1, NULL), -1);
	report(1,
	    RECORD_WITH("copy\tarrival\t1f\n", "replica", "1 00000001", "h0"));
	assert_int_equal(current_check_confirmed(w.model, db(), 0, NULL), -1);
}

static void
a_host_that_has_returned_is_not_fenced(void **state)
{
	struct request r;
	struct err err;

	(void)state;
	request_init(&r, REQ_FENCE);
	r.host = 1;
	r.flags = REQUEST_DEAD;
	world_link(&w, 1, LINK_DOWN, "no route");
	assert_int_equal(safety_check(w.model, &r, MONO_ZERO, &err), 0);
	world_link(&w, 1, LINK_LIVE, NULL);
	world_send(&w, 1);
	assert_int_equal(safety_check(w.model, &r, MONO_ZERO, &err), -1);
	assert_non_null(strstr(err.msg, "reachable again"));
}

static void
two_written_copies_need_a_choice(void **state)
{
	(void)state;
	world_send(&w, 1);
	report(1, RECORD("current", "1 00000002", "h0"));
	expect(REQ_START, "have both been written");
}

static void
a_host_that_has_lost_its_record_may_be_newer(void **state)
{
	static const char def[] = "name='db'\ndisk=['/dev/v/a,raw,xvda,w']\n";
	static const char none[] = "copies\tlisted\tyes\n";
	const struct def_file files[] = {
		{ "/etc/xen/db.cfg", def, strlen(def), -1 },
		{ HOSTSETUP_PATH, none, strlen(none), -1 },
	};

	(void)state;
	world_send(&w, 1);
	world_report(&w, 1, files, 2);
	expect(REQ_START, "has lost its record");
}

static void
a_copy_that_was_marked_outdated_does_not_start(void **state)
{
	(void)state;
	world_send(&w, 1);
	report(0, RECORD("outdated", "1 00000001", "h1"));
	report(1, promoted);
	assert_int_equal(current_successor(w.model, db(), 0), 1);
}

static void
a_replica_of_given_up_disks_is_none(void **state)
{
	struct replica r;

	(void)state;
	world_send(&w, 1);
	report(1, RECORD_WITH(MARK_ROW, "replica", "1 00000001", "h0"));
	assert_true(replication_find(&r, w.model, db(), 1));
	report(1, RECORD_WITH(MARK_ROW, "replica", "1 00000002", "h0"));
	assert_false(replication_find(&r, w.model, db(), 1));
}

#define UUID     "00000000-0000-0000-0000-000000000001"
#define UUID_ROW "copy\tuuid\t" UUID "\n"

static void
a_rename_advises_no_round_to_an_absent_host(void **state)
{
	char name[] = "db";
	struct vm vm = { .name = name, .host = 1 };
	struct err err;

	(void)state;
	assert_int_equal(uuid_parse(&vm.uuid, UUID), 0);
	report(0, RECORD_WITH(UUID_ROW, "current", "1 00000001", "h1"));
	world_send(&w, 1);
	report(1,
	    RECORD_WITH(UUID_ROW, "current", "2 00000002 00000001", "h0"));
	assert_int_equal(copies_check_rename(w.model, &vm, &err), -1);
	assert_non_null(strstr(err.msg, "run xendeck replicate db"));
	world_link(&w, 0, LINK_DOWN, "no route");
	assert_int_equal(copies_check_rename(w.model, &vm, &err), -1);
	assert_non_null(strstr(err.msg, "the power and the network of h0"));
}

static void
reconnect(void)
{
	world_send(&w, 1);
	report(1, replica);
	world_link(&w, 1, LINK_DOWN, "no route");
	world_link(&w, 1, LINK_CONNECTING, NULL);
}

static void
records_of_the_last_connection_do_not_count(void **state)
{
	reconnect();
	doubt_lasts_until_the_records_arrive(state);
}

static void
records_from_the_journal_do_not_count(void **state)
{
	struct def_file file = { HOSTSETUP_PATH, replica, strlen(replica), -1 };

	model_recall(w.model, 1,
	    &(struct last_word){ .obs = &w.obs[1], .defs = &file, .ndefs = 1 });
	assert_non_null(copyindex_on(w.model, db(), 1));
	doubt_lasts_until_the_records_arrive(state);
}

/* An agent may send them before its first figures. */
static void
unchanged_records_end_the_doubt(void **state)
{
	(void)state;
	reconnect();
	report(1, replica);
	expect(REQ_START, NULL);
	assert_int_equal(current_check(w.model, db(), 0, NULL), 0);
}

static void
unreadable_records_leave_the_doubt(void **state)
{
	(void)state;
	world_send(&w, 1);
	report(1, "link\txenbr0\tbridge\n");
	assert_int_equal(current_doubt(w.model, db()), 1);
	expect(REQ_START, "h1 has an old agent or unreadable records");
	flags = REQUEST_SWORN;
	expect(REQ_START, NULL);
}

static void
an_outdated_copy_stays_paused(void **state)
{
	struct obs_dom *d = world_dom(&w, 0, 5, 1, "db");

	(void)state;
	d->flags = DOM_PAUSED;
	d->cpu_ns = 0;
	report(1, replica);
	expect(REQ_RELEASE, NULL);
	report(1, promoted);
	expect(REQ_RELEASE, "outdated");
	expect(REQ_UNPAUSE, "outdated");
}

static void
an_outdated_copy_that_runs_is_an_alarm(void **state)
{
	char text[NOTICE_TEXT] = "";

	(void)state;
	world_dom(&w, 0, 5, 1, "db");
	world_send(&w, 0);
	world_send(&w, 1);
	report(1, promoted);
	replicaduty_trouble(text, w.model, db(), MODEL_NONE);
	assert_non_null(strstr(text, "it runs on h0 from outdated disks"));
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

int
main(void)
{
	const struct CMUnitTest tests[] = {
		TEST(doubt_lasts_until_the_records_arrive),
		TEST(no_oath_covers_a_host_that_has_returned),
		TEST(a_holder_that_stayed_up_does_not_wait),
		TEST(only_the_holder_starts_and_not_during_a_move),
		TEST(a_host_that_has_returned_is_not_fenced),
		TEST(two_written_copies_need_a_choice),
		TEST(a_host_that_has_lost_its_record_may_be_newer),
		TEST(a_copy_that_was_marked_outdated_does_not_start),
		TEST(a_replica_of_given_up_disks_is_none),
		TEST(a_rename_advises_no_round_to_an_absent_host),
		TEST(records_of_the_last_connection_do_not_count),
		TEST(records_from_the_journal_do_not_count),
		TEST(unchanged_records_end_the_doubt),
		TEST(unreadable_records_leave_the_doubt),
		TEST(an_outdated_copy_stays_paused),
		TEST(an_outdated_copy_that_runs_is_an_alarm),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
