/* Statistics in a real SQLite database: thinning, renames and copies. */
#include <stdio.h>
#include <string.h>

#include "backends/monitor/historycopy.h"
#include "backends/monitor/historywrite.h"
#include "backends/monitor/statsread.h"
#include "core/base/mem.h"
#include "tests/lib/unit.h"
#include "tests/lib/world.h"

#define HOUR INT64_C(3600)
#define DAY  (24 * HOUR)

static const int64_t start = 18000 * DAY;
static struct historydb db, peer;
static struct timeline *t;
static struct buf lines;
static struct world w;

static void
store(struct historydb *d, enum historywrite_origin origin)
{
	if (historywrite_lines(d, lines.p, lines.len, origin) != 0)
		fail_msg("%s", d->err.msg);
	buf_clear(&lines);
}

static void
sample(struct historydb *d, const char *vm, int64_t at, int64_t cpu)
{
	stats_put(&(struct span_sink){ span_collect, &lines }, STATS_NEW,
	    &(struct stats_row){ STATS_MINUTE, start + at,
		stats_series(STATS_OF_VM, "c0", vm), STATS_CPU,
		{ 1, cpu, cpu } });
	store(d, HISTORYWRITE_OWN);
}

static void
put(struct span s, int64_t at)
{
	s.since_ms = s.seen_ms = (start + at) * 1000;
	span_format(&lines, &s);
	store(&db, HISTORYWRITE_OWN);
}

static void
rename_vm(const char *from, const char *to, int64_t at)
{
	put((struct span){ "mark", "c0", to, "rename", from, .data = to }, at);
}

/* From the start on. */
static struct stats_sum
read_vm(struct historydb *d, const char *vm, int64_t now)
{
	struct timeline_want want = { .from = start, .to = start + now };

	snprintf(want.name, sizeof want.name, "%s", vm);
	x_free(t);
	t = timeline_new(&want, want.to);
	statsread(t, d, &w.conf);
	assert_string_equal(t->err.msg, "");
	return timeline_sum(t, STATS_CPU, timeline_all(t));
}

static const struct stats_sum *
slot(int64_t at)
{
	return &t->slots[timeline_slot(t, start + at)][STATS_CPU];
}

static int64_t
count_rows(struct historydb *d)
{
	return historydb_number(d, "SELECT count(*) FROM xendeck_stats", NULL);
}

/* The first day has a peak, six hours without data, and six idle ones. */
static void
a_peak_survives_the_thinning_and_a_gap_stays_a_gap(void **state)
{
	static const int64_t days[STATS_TIERS] = { 1, 30, 360 };
	int64_t at = 0;

	(void)state;
	for (; at < 6 * HOUR; at += STATS_MINUTE)
		sample(&db, "db", at, at == 3 * HOUR ? 3700 : 100);
	at += 6 * HOUR;
	for (size_t i = 0; i < STATS_TIERS; i++) {
		for (; at < days[i] * DAY; at += HOUR)
			sample(&db, "db", at, at < 18 * HOUR ? 0 : 200);
		assert_int_equal(read_vm(&db, "db", at).peak, 3700);
		assert_int_equal(t->step, stats_tiers[i].step);
		assert_int_equal(slot(3 * HOUR)->peak, 3700);
		assert_int_equal(stats_average(slot(3 * HOUR)),
		    100 + INT64_C(3600) * 60 / t->step);
		assert_int_equal(stats_average(slot(6 * HOUR)), -1);
		assert_int_equal(stats_peak(slot(12 * HOUR - 1)), -1);
		assert_int_equal(stats_average(slot(12 * HOUR)), 0);
	}
	assert_int_equal(
	    historydb_number(&db,
		"SELECT count(*) FROM xendeck_stats WHERE peak = 3700", NULL),
	    1);
}

static void
it_stops_growing_and_outlasts_a_wrong_clock(void **state)
{
	int64_t at = 0, rows;

	(void)state;
	for (; at < 400 * DAY; at += 6 * HOUR)
		sample(&db, "db", at, 1);
	rows = count_rows(&db);
	for (; at < 500 * DAY; at += 6 * HOUR)
		sample(&db, "db", at, 1);
	assert_int_equal(count_rows(&db), rows);
	sample(&db, "db", 0,
	    1); /* long expired, as from a host that was away */
	sample(&db, "db", at, 1);
	assert_int_equal(count_rows(&db), rows);
	sample(&db, "db", 9000 * DAY, 1);
	assert_int_equal(count_rows(&db), rows - STATS_TIERS);
}

static void
a_graph_follows_its_vm_through_renames(void **state)
{
	(void)state;
	sample(&db, "web", 0, 1);
	sample(&db, "new", 0, 10);
	put((struct span){ "alarm", "c0", "new", "vm-cpu", .state = "alarm" },
	    5);
	rename_vm("web", "old", HOUR);
	rename_vm("new", "web", 2 * HOUR);
	sample(&db, "old", 3 * HOUR, 2);
	sample(&db, "web", 3 * HOUR, 20);
	sample(&db, "new", 3 * HOUR, 100);
	rename_vm("web", "shop", 4 * HOUR);
	assert_int_equal(read_vm(&db, "old", DAY).total, 3);
	assert_int_equal(read_vm(&db, "new", DAY).total, 100);
	assert_int_equal(read_vm(&db, "web", DAY).samples, 0);
	assert_int_equal(read_vm(&db, "shop", HOUR).total, 10);
	assert_int_equal(read_vm(&db, "shop", DAY).total, 30);
	assert_int_equal(t->nmarks, 3);
	assert_int_equal(t->marks[0].event, TIMELINE_ALARM);
}

static void
many_warnings_hide_no_failover(void **state)
{
	(void)state;
	put((struct span){ "mark", "c0", "db", .name = "failover" }, 0);
	for (int at = 1; at <= 3 * TIMELINE_MARKS; at++)
		put((struct span){ "alarm", "c0", "db", .state = "warning" },
		    at);
	read_vm(&db, "db", DAY);
	assert_int_equal(t->marks[0].event, TIMELINE_FAILOVER);
	assert_int_equal(t->marks[TIMELINE_MARKS - 1].at - start, 300);
}

/* Returns the number of batches. */
static int
copy(struct historydb *from, struct historydb *to)
{
	int batches = 0;

	for (bool more = true; more; batches++) {
		const struct historycopy_cursor c =
		    historycopy_cursor(to, "other");

		more = historycopy_read(&lines, from, "other", &c);
		assert_string_equal(from->err.msg, "");
		store(to, HISTORYWRITE_PEER);
	}
	return batches;
}

static void
hosts_fill_each_others_gaps_and_count_nothing_twice(void **state)
{
	(void)state;
	for (int64_t at = 0; at < DAY; at += STATS_MINUTE)
		for (char vm[] = "a"; vm[0] < 'f'; vm[0]++)
			sample(&db, vm, at, 1);
	put((struct span){ "alarm", "c0", "a", .state = "alarm" }, 0);
	put((struct span){ "notification", "c0", "a", .state = "pending" }, 0);
	sample(&peer, "a", DAY, 1000);
	assert_true(copy(&db, &peer) > 1);
	copy(&peer, &db);
	sample(&db, "a", DAY + STATS_MINUTE, 7);
	assert_int_equal(copy(&db, &peer), 1);
	assert_int_equal(copy(&peer, &db), 1);
	for (size_t i = 0; i < STATS_TIERS; i++) {
		assert_int_equal(read_vm(&db, "a", stats_tiers[i].keep).total,
		    2447);
		assert_int_equal(read_vm(&peer, "a", stats_tiers[i].keep).total,
		    2447);
	}
	assert_int_equal(t->nmarks, 1);
	assert_int_equal(historydb_number(&peer,
			     "SELECT count(*) FROM xendeck_history WHERE "
			     "latest OR kind <> 'alarm'",
			     NULL),
	    0);
}

static int
set_up(void **state)
{
	(void)state;
	world_init(&w, 1, 1);
	buf_init(&lines, 16 << 20);
	historywrite_open(&db, HISTORYDB_MEMORY);
	historywrite_open(&peer, HISTORYDB_MEMORY);
	return 0;
}

static int
tear_down(void **state)
{
	(void)state;
	historydb_close(&db);
	historydb_close(&peer);
	buf_free(&lines);
	world_free(&w);
	return 0;
}

#define TEST(f) cmocka_unit_test_setup_teardown(f, set_up, tear_down)

int
main(void)
{
	const struct CMUnitTest tests[] = {
		TEST(a_peak_survives_the_thinning_and_a_gap_stays_a_gap),
		TEST(it_stops_growing_and_outlasts_a_wrong_clock),
		TEST(a_graph_follows_its_vm_through_renames),
		TEST(many_warnings_hide_no_failover),
		TEST(hosts_fill_each_others_gaps_and_count_nothing_twice),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
