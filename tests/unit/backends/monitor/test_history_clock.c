/* A clock that jumps ahead deletes no alarm from the history. */
#include <sqlite3.h>

#include "tests/lib/unit.h"

#define DAY_MS INT64_C(86400000)

extern const char create_history_sql[], prune_spans_sql[];

static sqlite3 *db;

/* Returns how many rows it has changed. */
static int
run(const char *sql, int64_t first, int64_t second)
{
	sqlite3_stmt *st;

	assert_int_equal(sqlite3_prepare_v2(db, sql, -1, &st, NULL), SQLITE_OK);
	sqlite3_bind_int64(st, 1, first);
	sqlite3_bind_int64(st, 2, second);
	assert_int_equal(sqlite3_step(st), SQLITE_DONE);
	sqlite3_finalize(st);
	return sqlite3_changes(db);
}

/* Adds a record on that day, and prunes as for a history_keep of 400 days. */
static int
live(int64_t day)
{
	run("INSERT INTO xendeck_history (kind, name, since_ms, seen_ms, seq) "
	    "VALUES ('alarm', 'x', ?1, ?1, ?2)",
	    day * DAY_MS, day);
	return run(prune_spans_sql, (day - 400) * DAY_MS, 400);
}

static void
only_time_that_has_passed_counts(void **state)
{
	int deleted = 0;

	(void)state;
	assert_int_equal(sqlite3_open(":memory:", &db), SQLITE_OK);
	run(create_history_sql, 0, 0);
	for (int day = 0; day <= 410; day++)
		deleted += live(day);
	assert_int_equal(deleted, 10);
	for (int day = 6000; day < 6030; day++)
		assert_in_range(live(day), 1, 2);
	sqlite3_close(db);
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(only_time_that_has_passed_counts),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
