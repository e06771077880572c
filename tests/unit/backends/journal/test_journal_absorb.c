/* Two journals that were written apart meet again. */
#include <stdio.h>
#include <stdlib.h>
#include <time.h>

#include "backends/journal/journal_copy.h"
#include "backends/journal/journal_db.h"
#include "core/base/mem.h"
#include "tests/lib/unit.h"

struct side {
	struct journal_db db;
	struct journal_copy *copy;
};

static struct side ours, theirs;
static int64_t later_ms;

static void
open_side(struct side *s)
{
	char *folder = x_asprintf("%s/absorb.XXXXXX",
	    getenv("TMPDIR") != NULL ? getenv("TMPDIR") : "/tmp");

	assert_non_null(mkdtemp(folder));
	s->db = (struct journal_db){ .path = x_asprintf("%s/j.db", folder) };
	assert_int_equal(journal_db_open(&s->db, NULL), 0);
	s->copy = journal_copy_open(s->db.path, NULL);
	x_free(folder);
}

static int
begin(void **state)
{
	(void)state;
	later_ms = (time(NULL) + INT64_C(86400)) * 1000;
	open_side(&ours);
	open_side(&theirs);
	return 0;
}

static int
end(void **state)
{
	(void)state;
	journal_copy_close(ours.copy);
	journal_copy_close(theirs.copy);
	journal_db_close(&ours.db);
	journal_db_close(&theirs.db);
	return 0;
}

/* NULL withdraws the notice. A stamp of 0 is none. */
static void
decide(struct side *s, int stamp, const char *kind, const char *name,
    const char *text)
{
	char key[200];

	snprintf(key, sizeof key, "notice\t%s\tc\t%s", kind, name);
	assert_int_equal(journal_db_put_ready(&s->db, key,
			     text != NULL ? later_ms : 0,
			     text != NULL ? text : "", NULL),
	    0);
	snprintf(key, sizeof key, "notice\tdecided\tc\t%s\t%s", kind, name);
	if (stamp > 0)
		journal_db_put_ready(&s->db, key, later_ms + stamp, "", NULL);
}

static int64_t
number(const char *sql)
{
	int64_t n;

	assert_int_equal(journal_db_number(&ours.db, sql, &n, NULL), 0);
	return n;
}

static bool
has(const char *kind, const char *name)
{
	char sql[200];

	snprintf(sql, sizeof sql,
	    "SELECT count(*) FROM ready WHERE until_ms > 0 AND alarm = "
	    "'notice\t%s\tc\t%s'",
	    kind, name);
	return number(sql) > 0;
}

static void
run(struct side *s, const char *sql)
{
	struct err err;

	if (journal_db_exec(&s->db, sql, &err) != 0)
		fail_msg("%s", err.msg);
}

static void
meet(journal_copy_take *take)
{
	struct err err;
	struct buf b;

	buf_init(&b, 1 << 24);
	if (journal_copy_read(theirs.copy, &b, &(int64_t){ 0 }, &err) != 0 ||
	    journal_copy_read_old_jobs(theirs.copy, &b, &err) != 0 ||
	    take(ours.copy,
		&(struct bytes_in){ (unsigned char *)b.p, b.len, false },
		&err) != 0)
		fail_msg("%s", err.msg);
	buf_free(&b);
}

static void
keeps_later_decisions(journal_copy_take *take)
{
	decide(&theirs, 1, "stopped", "old", "operator");
	decide(&theirs, 1, "stopped", "web", "operator");
	decide(&ours, 2, "stopped", "web", NULL);
	decide(&ours, 1, "hold", "", "root");
	decide(&theirs, 2, "hold", "", NULL);
	decide(&ours, 1, "wanted", "new", "running");
	decide(&theirs, 0, "down", "alpha", "off");
	run(&ours,
	    "INSERT INTO maintenance (cluster, what, host, since_ms, change) "
	    "VALUES ('c', 'host/a', 'a', 1, 1), ('c', 'host/b', 'b', 10, 2)");
	run(&theirs,
	    "INSERT INTO maintenance (cluster, what, host, since_ms, change) "
	    "VALUES ('c', 'host/c', 'c', 100, 1)");
	decide(&ours, 1, "maintenance", "a", NULL);
	decide(&ours, 1, "maintenance", "b", NULL);
	decide(&theirs, 2, "maintenance", "b", NULL);
	decide(&theirs, 1, "maintenance", "c", NULL);
	meet(take);
	assert_true(has("stopped", "old"));
	assert_false(has("stopped", "web") || has("stop-due", "web"));
	assert_false(has("hold", ""));
	assert_true(has("wanted", "new"));
	assert_int_equal(number("SELECT sum(since_ms) FROM maintenance"), 101);
}

static void
test_ours_leads(void **state)
{
	(void)state;
	keeps_later_decisions(journal_copy_absorb);
	assert_true(has("stop-due", "old"));
	assert_false(has("down", "alpha"));

	decide(&ours, 0, "stop-due", "old", NULL);
	decide(&theirs, 0, "guard", "", "");
	meet(journal_copy_absorb);
	assert_false(has("stop-due", "old"));
}

static void
test_theirs_leads(void **state)
{
	(void)state;
	keeps_later_decisions(journal_copy_catch_up);
	assert_true(has("down", "alpha"));
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup_teardown(test_ours_leads, begin, end),
		cmocka_unit_test_setup_teardown(test_theirs_leads, begin, end),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
