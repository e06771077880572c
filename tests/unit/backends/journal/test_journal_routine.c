/* Guard's routine: what history hides, what pruning drops, and what the peer
 * gets. */
#include <string.h>

#include "backends/journal/journal_copy.h"
#include "backends/journal/journal_db.h"
#include "core/base/mem.h"
#include "tests/lib/journalcase.h"
#include "tests/lib/unit.h"

#define FAR_AHEAD_MS INT64_C(9000000000000)

static char *dir;
static struct journal_db d;

static void
run(struct journal_db *db, const char *sql)
{
	struct err err;

	if (journal_db_exec(db, sql, &err) != 0)
		fail_msg("%s", err.msg);
}

static int64_t
number(struct journal_db *db, const char *sql)
{
	int64_t n;

	assert_int_equal(journal_db_number(db, sql, &n, NULL), 0);
	return n;
}

static void
open_in_dir(struct journal_db *db, const char *name)
{
	*db = (struct journal_db){ .path = x_asprintf("%s/%s", dir, name) };
	assert_int_equal(journal_db_open(db, NULL), 0);
	run(db, "PRAGMA synchronous = OFF");
}

static int
begin(void **state)
{
	(void)state;
	dir = case_dir();
	open_in_dir(&d, "j.db");
	return 0;
}

static int
end(void **state)
{
	(void)state;
	journal_db_close(&d);
	case_remove_dir(dir);
	return 0;
}

struct kind {
	const char *title, *step, *body;
	unsigned flags;
};

static const struct kind person = { "replicate web", "replicate", "", 0 },
			 rounds = { "replicate db", "replicate", "",
				 REQUEST_FOR_ROUND },
			 backups = { "scheduled backups", "open", "",
				 REQUEST_FOR_BACKUPS },
			 other_rounds = { "replicate old", "replicate", "",
				 REQUEST_FOR_ROUND };

/* Adds so many jobs, a second apart, with the keys NAME-1 and so on. They fail
 * with that error, unless it is NULL. */
static void
add(const char *name, int n, const struct kind *k, const char *error)
{
	const char *state = error != NULL ? "failed" : "done";
	char *sql = x_asprintf(
	    "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n "
	    "LIMIT %d), t(ms) AS (SELECT coalesce(max(made_ms), 0) FROM job) "
	    "INSERT INTO job SELECT NULL, '%s-' || i, 'aa', '%s', 'root', "
	    "'%s', "
	    "'', 0, ms + i * 1000, ms + i * 1000, NULL, 0 FROM n, t;"
	    "INSERT INTO step (job, i, op, uuid, domid, value, cap, flags, "
	    "arg2, body, after, state, tries, status, outcome, began_ms, "
	    "ended_ms) SELECT key, 0, 'task', '', 0, 0, 0, %u, '%s', '%s', '', "
	    "state, 1, 0, '%s', 1, 1 FROM job WHERE key GLOB '%s-*'",
	    n, name, k->title, state, k->flags, k->step, k->body,
	    error != NULL ? error : "", name);

	run(&d, sql);
	x_free(sql);
}

static int
add_key(void *keys, struct ledger_job *l)
{
	return buf_printf(keys, "%s ", l->key);
}

static void
lists(enum ledger_routine routine, const char *newest_first)
{
	struct buf keys = BUF_INIT(BUF_UNLIMITED);
	struct err err;

	if (journal_db_read(&d, &(struct ledger_filter){ .routine = routine },
		add_key, &keys, &err) != 0)
		fail_msg("%s", err.msg);
	assert_string_equal(keys.len > 0 ? keys.p : "", newest_first);
	buf_free(&keys);
}

static void
sweep(int64_t max_bytes)
{
	struct err err;
	int more;

	while ((more = journal_db_prune(&d, FAR_AHEAD_MS, max_bytes, &err)) ==
	    1)
		continue;
	if (more != 0)
		fail_msg("%s", err.msg);
}

static void
history_shows_only_news(void **state)
{
	(void)state;
	add("own", 2, &person, "no");
	add("ok", 2, &rounds, NULL);
	add("first", 2, &rounds, "vm01 needs 1.5G");
	add("same", 1, &rounds, "vm01 needs 20G");
	add("other", 1, &rounds, "vm02 needs 20G");
	add("night", 1, &backups, NULL);
	add("old", 2, &other_rounds, NULL);
	lists(LEDGER_BUT_ROUTINE, "other-1 first-1 own-2 own-1 ");
	lists(LEDGER_BUT_ROUNDS, "night-1 other-1 first-1 own-2 own-1 ");
	lists(LEDGER_ONLY_ROUNDS, "old-2 old-1 same-1 first-2 ok-2 ok-1 ");
}

static void
old_routine_goes_and_news_stays(void **state)
{
	const char *news = "again-1 first-1 own-1 ";
	int64_t pages;

	(void)state;
	add("own", 1, &person, NULL);
	add("first", 500, &rounds, "full");
	add("cured", 2, &rounds, NULL);
	add("again", 2, &rounds, "full");
	add("old", 3000, &other_rounds, NULL);
	add("night", 3000, &backups, NULL);
	pages = number(&d, "PRAGMA page_count");
	sweep(JOURNAL_DB_MAX_BYTES);
	sweep(JOURNAL_DB_MAX_BYTES);
	lists(LEDGER_BUT_ROUTINE, news);
	/* Those, the first success of three titles, and the newest routine. */
	assert_int_equal(number(&d, "SELECT count(*) FROM job"), 6 + 3000);
	assert_int_equal(number(&d, "SELECT count(*) FROM step"), 6 + 3000);
	assert_true(number(&d, "PRAGMA page_count") < pages);

	sweep(number(&d, "PRAGMA page_size") * 40);
	assert_int_equal(number(&d, "SELECT min(id) FROM job"), 1);
}

static void
hourly_backups_displace_nothing(void **state)
{
	static const struct kind hours = { "hourly backups", "open", "",
		REQUEST_FOR_BACKUPS | REQUEST_HOURLY };

	(void)state;
	add("night", 3, &backups, NULL);
	add("hour", 24 * 365, &hours, NULL);
	add("missed", 2, &hours, "no");
	sweep(JOURNAL_DB_MAX_BYTES);
	lists(LEDGER_BUT_ROUTINE, "missed-1 ");
	lists(LEDGER_BUT_ROUNDS, "missed-1 night-3 night-2 night-1 ");
	/* Also the first success, and the first failure. */
	assert_int_equal(number(&d, "SELECT count(*) FROM job"), 3 + 1000 + 2);
}

static void
a_wrong_clock_deletes_no_notice(void **state)
{
	(void)state;
	journal_db_put_ready(&d, "withdrawn", 0, "", NULL);
	journal_db_put_ready(&d, "decided", FAR_AHEAD_MS / 2, "", NULL);
	journal_db_put_ready(&d, "last", 0, "", NULL);
	sweep(JOURNAL_DB_MAX_BYTES);
	assert_int_equal(number(&d, "SELECT count(*) FROM ready"), 3);
}

static void
count_withdrawal(void *arg, const char *alarm, int64_t until_ms, const char *by)
{
	(void)by;
	*(int *)arg += until_ms == 0 && strcmp(alarm, "hold") == 0;
}

/* A command that withdraws a notice may sweep before guard reads again. */
static void
a_sweep_hides_no_withdrawal_from_a_reader(void **state)
{
	int64_t change = 0;
	int withdrawals = 0;

	(void)state;
	journal_db_put_ready(&d, "hold", FAR_AHEAD_MS + 1, "", NULL);
	journal_db_get_ready(&d, &change, count_withdrawal, &withdrawals, NULL);
	journal_db_put_ready(&d, "hold", 0, "", NULL);
	journal_db_put_ready(&d, "last", 0, "", NULL);
	sweep(JOURNAL_DB_MAX_BYTES);
	journal_db_get_ready(&d, &change, count_withdrawal, &withdrawals, NULL);
	assert_int_equal(withdrawals, 1);
}

static void
old_withdrawals_go(void **state)
{
	(void)state;
	run(&d,
	    "WITH RECURSIVE n(i) AS"
	    " (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 10005)"
	    " INSERT INTO ready SELECT i, 0, '', i FROM n");
	sweep(JOURNAL_DB_MAX_BYTES);
	assert_int_equal(number(&d, "SELECT count(*) FROM ready"), 10000);
	assert_int_equal(number(&d, "SELECT min(change) FROM ready"), 6);
}

static void
the_peer_gets_the_end_of_a_long_job(void **state)
{
	struct buf b = BUF_INIT(BUF_UNLIMITED);
	struct journal_copy *from = journal_copy_open(d.path, NULL), *to;
	struct journal_db peer;

	(void)state;
	open_in_dir(&peer, "peer.db");
	to = journal_copy_open(peer.path, NULL);
	add("long", 1, &person, NULL);
	add("ok", 2000, &rounds, NULL);
	run(&d, "UPDATE job SET ended_ms = 1900000 WHERE id = 1");
	add("first", 3, &rounds, "full");
	assert_int_equal(journal_copy_read(from, &b, &(int64_t){ 0 }, NULL), 0);
	assert_int_equal(journal_copy_write(to,
			     &(struct bytes_in){
				 (unsigned char *)b.p, b.len, false },
			     NULL),
	    0);
	assert_int_equal(
	    number(&peer,
		"SELECT group_concat(key) = "
		"'long-1,first-1' FROM (SELECT key FROM job ORDER BY id)"),
	    1);
	journal_copy_close(from);
	journal_copy_close(to);
	journal_db_close(&peer);
	buf_free(&b);
}

/* Offers a change of web on alpha that was seen between 100 and 102 s. Returns
 * whether it has become an entry. */
static bool
offer(const char *key, const char *op)
{
	const int64_t before = number(&d, "SELECT count(*) FROM job");
	struct ledger_job l = { x_strdup(key), x_strdup(op),
		x_strdup("outside"), .state = JOB_DONE, .made_ms = 102000,
		.ended_ms = 102000, .steps = x_calloc(1, sizeof *l.steps),
		.nsteps = 1 };

	*l.steps = (struct ledger_step){ x_strdup(op), x_strdup("alpha"),
		.cluster = x_strdup("c"), .vm = x_strdup("web"),
		.body = x_strdup("text"), .state = STEP_DONE,
		.began_ms = 100000, .ended_ms = 102000 };
	d.key = "0123abcd";
	assert_int_equal(journal_db_put_outside(&d, &l, NULL), 0);
	ledger_job_free(&l);
	return number(&d, "SELECT count(*) FROM job") > before;
}

static void
own_jobs_are_no_outside_changes(void **state)
{
	static const struct {
		const char *seen, *step; /* how the job's step differs */
		bool is_entry;
	} cases[] = {
		{ "shutdown", "op = 'shutdown'", false },
		{ "shutdown", "op = 'destroy', ended_ms = 0", false },
		{ "shutdown", "op = 'shutdown', vm = 'db'", true },
		{ "shutdown", "op = 'shutdown', ended_ms = 50000", true },
		{ "shutdown",
		    "op = 'shutdown', ended_ms = 50000, state = 'failed'",
		    false },
		{ "shutdown", "op = 'halt-guests', vm = NULL", false },
		{ "shutdown", "op = 'start'", true },
		{ "shutdown", "op = 'task'", true },
		{ "start", "op = 'start'", false },
		{ "start", "op = 'start', began_ms = 200000", true },
		{ "start", "op = 'start', run_id = NULL", true },
		{ "def-write", "op = 'def-write', body = 'text'", false },
		{ "def-write", "op = 'def-write', body = 'other'", true },
		{ "def-write", "op = 'task'", false },
		{ "def-write", "op = 'task', flags = 1 << 27", true },
		{ "configure", "op = 'configure'", false },
		{ "configure", "op = 'configure', ended_ms = 50000", true },
	};

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
		char *sql = x_asprintf("UPDATE step SET %s", cases[i].step);

		run(&d,
		    "DELETE FROM job; DELETE FROM step;"
		    "INSERT INTO job VALUES (1, 'k', 'c', 't', 'root', 'done', "
		    "'', 0,"
		    " 1, 300000, NULL, 0);"
		    "INSERT INTO step VALUES ('k', 0, '', 'alpha', NULL, 'c', "
		    "'web', '',"
		    " 0, NULL, 0, 0, 0, NULL, NULL, '', NULL, '', 'done', 'r', "
		    "1, NULL,"
		    " 0, NULL, NULL, 10000, 101000)");
		run(&d, sql);
		if (offer("a-1", cases[i].seen) != cases[i].is_entry)
			fail_msg("%s beside %s", cases[i].seen, cases[i].step);
		assert_false(offer("a-1", cases[i].seen));
		x_free(sql);
	}
}

/* The observer has missed the text between the two edits. */
static void
an_edit_after_ours_has_only_its_own_difference(void **state)
{
	struct ledger_job l = { x_strdup("a-1"), x_strdup("edit"),
		x_strdup("outside"), .state = JOB_DONE,
		.steps = x_calloc(1, sizeof *l.steps), .nsteps = 1 };

	(void)state;
	run(&d,
	    "INSERT INTO job VALUES (1, 'k', 'c', 't', 'root', 'done', '', 0,"
	    " 1, 99000, NULL, 0);"
	    "INSERT INTO step VALUES ('k', 0, 'def-write', 'alpha', NULL, 'c',"
	    " 'web', '', 0, NULL, 0, 0, 0, '/web.cfg', NULL,"
	    " 'name = \"web\"; vcpus = 2', NULL, '', 'done', 'r', 1, NULL, 0,"
	    " NULL, NULL, 98000, 99000)");
	*l.steps = (struct ledger_step){ x_strdup("def-write"),
		x_strdup("alpha"), .cluster = x_strdup("c"),
		.vm = x_strdup("web"), .arg = x_strdup("/web.cfg"),
		.body = x_strdup("name = \"web\"; vcpus = 2; memory = 512"),
		.words = x_strdup("+ memory = 512\n+ vcpus = 2"),
		.state = STEP_DONE, .began_ms = 100000, .ended_ms = 102000 };
	d.key = "0123abcd";
	assert_int_equal(journal_db_put_outside(&d, &l, NULL), 0);
	assert_int_equal(
	    number(&d,
		"SELECT count(*) FROM step WHERE job = 'a-1' AND "
		"words GLOB '*memory*' AND words NOT GLOB '*vcpus*'"),
	    1);
	ledger_job_free(&l);
}

static void
outside_changes_are_bounded(void **state)
{
	(void)state;
	assert_true(offer("a-1", "configure"));
	for (int i = 0; i < 120; i++) {
		char *key = x_asprintf("b-%d", i);

		assert_true(offer(key, "start"));
		x_free(key);
	}
	while (journal_db_prune(&d, 0, JOURNAL_DB_MAX_BYTES, NULL) == 1)
		;
	assert_int_equal(number(&d, "SELECT count(*) FROM job"), 101);
	assert_int_equal(number(&d, "SELECT count(*) FROM step"), 101);
	assert_false(offer("a-1", "configure"));
}

int
main(void)
{
#define TEST(f) cmocka_unit_test_setup_teardown(f, begin, end)
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup_teardown(own_jobs_are_no_outside_changes,
		    begin, end),
		cmocka_unit_test_setup_teardown(outside_changes_are_bounded,
		    begin, end),
		TEST(an_edit_after_ours_has_only_its_own_difference),
		TEST(history_shows_only_news),
		TEST(old_routine_goes_and_news_stays),
		TEST(hourly_backups_displace_nothing),
		TEST(a_wrong_clock_deletes_no_notice),
		TEST(a_sweep_hides_no_withdrawal_from_a_reader),
		TEST(old_withdrawals_go),
		TEST(the_peer_gets_the_end_of_a_long_job),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
