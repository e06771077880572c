/* The schema's fifth step: old rows, the starts of notices, and a guard of
 * 0.5.0 that uses the same file. */
#include <string.h>

#include "backends/journal/journal.h"
#include "backends/journal/journal_copy.h"
#include "backends/journal/journal_db.h"
#include "backends/step/files.h"
#include "core/base/mem.h"
#include "core/model/noticekind.h"
#include "tests/lib/journalcase.h"
#include "tests/lib/unit.h"

#define START_MS INT64_C(1800000000000)
#define URL      "https://chat.example/hooks/s3cret"

static char *dir;
static struct journal_db old; /* stays open, as that of a guard does */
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
	struct err err;
	int64_t n;

	if (journal_db_number(db, sql, &n, &err) != 0)
		fail_msg("%s", err.msg);
	return n;
}

/* Makes an empty journal as 0.5.0 has it. */
static int
begin(void **state)
{
	struct buf sql = BUF_INIT(BUF_UNLIMITED);

	(void)state;
	dir = case_dir();
	old = (struct journal_db){ .path = x_asprintf("%s/j.db", dir) };
	d = (struct journal_db){ .path = x_strdup(old.path) };
	assert_int_equal(files_read(&sql, "tests/fixtures/journal-3.sql", NULL),
	    0);
	assert_int_equal(sqlite3_open(old.path, &old.db), SQLITE_OK);
	run(&old, sql.p);
	run(&old,
	    "PRAGMA journal_mode = WAL; PRAGMA user_version = 4;"
	    "DELETE FROM job; DELETE FROM step; DELETE FROM ready;"
	    "ALTER TABLE job ADD COLUMN goal TEXT;"
	    "ALTER TABLE job ADD COLUMN partly INTEGER NOT NULL DEFAULT 0");
	buf_free(&sql);
	return 0;
}

static int
end(void **state)
{
	(void)state;
	journal_db_close(&old);
	journal_db_close(&d);
	case_remove_dir(dir);
	return 0;
}

static void
migrate(void)
{
	struct err err;

	if (journal_db_open(&d, &err) != 0)
		fail_msg("%s", err.msg);
}

/* --- Jobs --- */

static const struct row {
	const char *key, *console, *title, *goal, *state;
	const char *op, *step, *body, *said;
} rows[] = {
	{ "own", "a", "replicate db", "", "done", "task", "replicate", "", "" },
	{ "round", "g", "replicate db", "", "done", "task", "replicate",
	    "vm=db\nscheduled=yes\n", "" },
	{ "full", "g", "replicate web", "", "failed", "task", "replica_drop",
	    "cause=full\n", "full" },
	{ "retry", "g", "replicate web", "", "failed", "task", "replica_drop",
	    "cause=full\n", "full" },
	{ "asked", "b", "replicate web", "", "failed", "task", "replica_drop",
	    "cause=full\n", "full" },
	{ "back", "a", "return h1", "return h1", "done", "migrate", "", "",
	    "" },
	{ "disks", "a", "return db to h1", "", "done", "task", "move", "", "" },
	{ "set", "a", "save", "", "done", "configure", "stamp",
	    "action.1.url\t" URL "\n", URL },
	{ "post", "a", "test", "", "done", "task", "notify", "url=" URL "\n",
	    URL },
};

static void
add_old_jobs(void)
{
	for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
		const struct row *r = &rows[i];
		char *sql = sqlite3_mprintf(
		    "INSERT INTO job VALUES (NULL, %Q, %Q, %Q, 'root', %Q,"
		    " %Q || ': over', 0, 1, 1, nullif(%Q, ''), 0);"
		    "INSERT INTO step (job, i, op, uuid, domid, value, cap, "
		    "flags,"
		    " arg2, body, after, state, tries, command, status, words,"
		    " outcome, began_ms, ended_ms) VALUES (%Q, 0, %Q, '', 0, "
		    "0, 0,"
		    " 0, %Q, %Q, '', %Q, 1, %Q, 0, %Q, %Q, 1, 1)",
		    r->key, r->console, r->title, r->state, r->title, r->goal,
		    r->key, r->op, r->step, r->body, r->state, r->said, r->said,
		    r->said);

		run(&old, sql);
		sqlite3_free(sql);
	}
}

static int64_t
count_secrets(void)
{
	return number(&old,
	    "SELECT count(*) FROM step WHERE"
	    " instr(printf('%s %s %s %s', body, command, words, outcome), "
	    "'s3cret')");
}

static void
expect_todays_history(void)
{
	struct buf text = BUF_INIT(BUF_UNLIMITED);
	struct ledger_job *v;
	struct err err;
	size_t n;

	if (journal_read(old.path,
		&(struct ledger_filter){ .routine = LEDGER_BUT_ROUNDS }, &v, &n,
		&err) != 0)
		fail_msg("%s", err.msg);
	for (size_t i = 0; i < n; i++) {
		buf_printf(&text, "%s %s|", v[i].key, v[i].title);
		assert_memory_equal(v[i].outcome, v[i].title,
		    strlen(v[i].title));
		assert_null(strstr(v[i].steps->command, "s3cret"));
		assert_null(strstr(v[i].steps->words, "s3cret"));
	}
	assert_string_equal(text.p,
	    "post test|set save|disks return db to h1|back fail back h1|"
	    "asked replicate web|full replicate web|own replicate db|");
	assert_string_equal(v[0].steps->arg2, "notify");
	assert_null(v[1].steps->arg2); /* so nobody saves the masked URL */
	journal_read_free(v, n);
	buf_free(&text);
}

static void
old_jobs_get_todays_form(void **state)
{
	(void)state;
	add_old_jobs();
	expect_todays_history();
	assert_int_equal(count_secrets(), 2); /* a reader changes nothing */
	migrate();
	expect_todays_history();
	assert_int_equal(count_secrets(), 0);
}

static void
a_copy_brings_no_secret_back(void **state)
{
	struct journal_copy *from = journal_copy_open(old.path, NULL);
	struct journal_copy *to;
	struct buf b = BUF_INIT(BUF_UNLIMITED);

	(void)state;
	add_old_jobs();
	assert_int_equal(journal_copy_read(from, &b, &(int64_t){ 0 }, NULL), 0);
	journal_copy_close(from);
	run(&old, "DELETE FROM job; DELETE FROM step");
	to = journal_copy_open(old.path, NULL);
	assert_int_equal(journal_copy_write(to,
			     &(struct bytes_in){
				 (const unsigned char *)b.p, b.len, false },
			     NULL),
	    0);
	assert_int_equal(number(&old, "SELECT count(*) FROM step"),
	    sizeof rows / sizeof *rows);
	assert_int_equal(count_secrets(), 0);
	journal_copy_close(to);
	buf_free(&b);
}

/* --- Notices --- */

static void
keep_until(void *arg, const char *alarm, int64_t until_ms, const char *by)
{
	(void)alarm, (void)by;
	*(int64_t *)arg = until_ms;
}

static int64_t
last_until_ms(void)
{
	int64_t until_ms = -1;

	assert_int_equal(journal_db_get_ready(&d, &(int64_t){ 0 }, keep_until,
			     &until_ms, NULL),
	    0);
	return until_ms;
}

static void
put_as_released(const char *key, int64_t until_ms)
{
	assert_int_equal(
	    journal_db_run(&old,
		journal_db_prepare(&old, NULL,
		    "INSERT INTO ready SELECT ?, ?, ?, coalesce(max(change), "
		    "0) + 1"
		    " FROM ready WHERE true ON CONFLICT (alarm) DO UPDATE SET"
		    " until_ms = excluded.until_ms, who = excluded.who,"
		    " change = excluded.change",
		    "sis", key, until_ms, ""),
		NULL),
	    0);
}

static void
each_kind_keeps_its_start(void **state)
{
	(void)state;
	migrate();
	for (size_t i = 0; i < NOTICE_KINDS; i++) {
		const struct noticekind *k = &noticekinds[i];
		char *key = x_asprintf("notice\t%s\tc\tdb", k->name);

		run(&d, "DELETE FROM ready");
		assert_int_equal(journal_db_put_ready(&d, key,
				     START_MS + k->life_ms, "", NULL),
		    0);
		assert_int_equal(last_until_ms(), START_MS + k->life_ms);
		if (k->life_ms != 0)
			assert_int_equal(number(&d,
					     "SELECT since_ms FROM ready"),
			    START_MS);
		assert_int_equal(journal_db_put_ready(&d, key, 0, "", NULL), 0);
		assert_int_equal(last_until_ms(), 0);
		x_free(key);
	}
}

/* As if the program's life of that kind had been 7 ms at the migration. */
static void
a_new_life_redates_nothing(void **state)
{
	static const char key[] = "notice\tfenced\tc\th1";
	const int64_t life_ms = noticekinds[NOTICE_FENCED].life_ms;

	(void)state;
	migrate();
	run(&d,
	    "ALTER TABLE ready DROP COLUMN since_ms;"
	    "ALTER TABLE ready ADD COLUMN since_ms INTEGER AS (until_ms - 7)");
	put_as_released(key, START_MS + 7);
	assert_int_equal(last_until_ms(), START_MS + life_ms);
	assert_int_equal(journal_db_put_ready(&d, key, START_MS + 1 + life_ms,
			     "", NULL),
	    0);
	assert_int_equal(number(&old, "SELECT until_ms FROM ready"),
	    START_MS + 1 + 7);
}

/* These are its statements, and its limit for user_version. */
static void
the_last_release_goes_on(void **state)
{
	(void)state;
	put_as_released("notice\tfenced\tc\th1",
	    START_MS + INT64_C(630720000000));
	migrate();
	assert_int_equal(number(&old, "PRAGMA user_version"), 4);
	put_as_released("notice\tguard\tc\t", START_MS + 30000);
	put_as_released("acked/host-down/c/h1", START_MS);
	run(&old,
	    "CREATE TEMP TABLE copied AS SELECT alarm || 'x', until_ms, who "
	    "FROM ready;"
	    "REPLACE INTO ready SELECT *, (SELECT coalesce(max(change), 0) + 1 "
	    "FROM ready)"
	    " FROM (SELECT * FROM copied EXCEPT SELECT alarm, until_ms, who "
	    "FROM ready)");
	assert_int_equal(
	    number(&d,
		"SELECT count(*) FROM ready WHERE since_ms = 1800000000000"),
	    4);
	assert_int_equal(
	    number(&d, "SELECT count(*) FROM ready WHERE since_ms IS NULL"), 2);
	add_old_jobs();
}

#define TEST(f) cmocka_unit_test_setup_teardown(f, begin, end)

int
main(void)
{
	const struct CMUnitTest tests[] = {
		TEST(old_jobs_get_todays_form),
		TEST(a_copy_brings_no_secret_back),
		TEST(each_kind_keeps_its_start),
		TEST(a_new_life_redates_nothing),
		TEST(the_last_release_goes_on),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
