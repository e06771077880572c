/* Which backups pruning keeps, and which it gives up first. */
#include <stdlib.h>
#include <string.h>

#include "core/base/prng.h"
#include "core/model/retention.h"
#include "tests/lib/unit.h"

enum { HOUR_S = 3600, MONDAY_S = 1799625600, POINTS = 400 };

#define KEEP(last, hourly, daily)                                              \
	"--keep-last=" #last " --keep-hourly=" #hourly " --keep-daily=" #daily \
	" --keep-weekly=0 --keep-monthly=0"

/* Each backup is its hour since Monday, with its record after a colon. A "#"
 * marks it as damaged, and a "k" as kept. The worths are ".shHF". */
static const struct row {
	const char *name, *keep, *backups, *worths;
	int64_t hold_hour, acked_hour;
} rows[] = {
	{ "the last", KEEP(2, 0, 0), "1 2 3 4", "..FF", 0, 0 },
	{ "the newest stays", KEEP(0, 0, 0), "1 2", ".F", 0, 0 },
	{ "days", KEEP(1, 0, 1), "1 2 25 26 49", "...FF", 0, 0 },
	{ "a kept one", KEEP(1, 0, 0), "1k 2 3", "F.F", 0, 0 },
	{ "damage takes no place", KEEP(2, 0, 0), "1 2 3 4#", ".FFF", 0, 0 },
	{ "the latest hours are firm", KEEP(1, 24, 0), "1 2 3 15", "hhFF", 0,
	    0 },
	{ "as is the last of a day", KEEP(1, 24, 0), "22 23 47", "hFF", 0, 0 },
	{ "hourly backups have stopped", KEEP(1, 0, 0),
	    "1:hours:24 3:hours:24 4:hours:24 26", ".hFF", 0, 0 },
	{ "an idle one stands for the hours up to the next", KEEP(1, 0, 0),
	    "1:change:5:9:1,hours:24 2:change:0:9:1,hours:24 20:hours:24 43",
	    ".hFF", 0, 0 },
	{ "as firmly", KEEP(1, 0, 0), "2:change:0:9:1,hours:24 20 21", "F.F", 0,
	    0 },
	{ "and no longer", KEEP(1, 0, 0), "2:change:0:9:1,hours:24 20 44",
	    "..F", 0, 0 },
	{ "nor for an outage of days", KEEP(1, 0, 0),
	    "2:change:0:9:1,hours:24 90", ".F", 0, 0 },
	{ "also before a burst", KEEP(1, 0, 0),
	    "2:change:0:9:1 20 29 30:excused 60", "ssFFF", 0, 0 },
	{ "those of 0.5.0", KEEP(1, 0, 0) " --keep-within=24H", "1 3 4 26",
	    ".hFF", 0, 0 },
	{ "the operator wants none", KEEP(1, 0, 0) " --keep-within=0H",
	    "1:hours:24 2", ".F", 0, 0 },
	{ "a person's backup", KEEP(1, 0, 1),
	    "1:manual 25:manual 26 27 49:manual 50 51", ".F.FF.F", 0, 0 },
	{ "it takes no daily one's place", KEEP(1, 0, 1), "1 2 12:manual 26",
	    ".FFF", 0, 0 },
	{ "no daily ones", KEEP(1, 0, 0), "1:manual 2", ".F", 0, 0 },
	{ "another VM's or store's surge", KEEP(1, 0, 0), "1 2 3 4 5", "HHH.F",
	    3, 0 },
	{ "the clock was set back", KEEP(1, 0, 0), "90 2 3 4", "HH.F", 2, 0 },
	{ "its own, as 0.5.0 wrote it", KEEP(1, 0, 0),
	    "1 2 3:surge 4 5:held:1799632800", "HHH.F", 0, 0 },
	{ "acknowledged", KEEP(1, 0, 0), "1 2 3:surge 4 5:held:1799632800",
	    "....F", 0, 3 },
	{ "only the first of two", KEEP(1, 0, 0),
	    "2 3:surge 4 5:surge 6 7:held:1799632800,held:1799640000", "HHHH.F",
	    0, 4 },
	{ "an excused burst", KEEP(1, 0, 0), "1 10 29 30:excused 31 198",
	    ".sFF.F", 0, 0 },
	{ "the settings were lost", KEEP(3, 0, 0),
	    "1 2 3:keep:6:0:0:0:0 4 5 6 7", ".FF.FFF", 0, 0 },
	{ "the operator wants fewer", KEEP(2, 0, 0),
	    "1 2 3:keep:6:0:0:0:0 4 5 6 7", ".....FF", 0, 0 },
	{ "the newest promise counts", KEEP(3, 0, 0),
	    "1 2:keep:9:0:0:0:0 3:keep:5:0:0:0:0 4 5 6 7", "..F.FFF", 0, 0 },
	{ "each count has its own promise", KEEP(3, 0, 0),
	    "1 2 3:keep:6:0:0:0:0 4:keep:0:0:0:0:24 5 6 7", ".FF.FFF", 0, 0 },
	{ "a week later", KEEP(1, 0, 0), "1 10 29 30:excused 31 199", ".....F",
	    0, 0 },
};

static size_t
read_backups(struct surge_point *v, const char *w)
{
	size_t n = 0;

	for (; *w != '\0'; w += strcspn(w, " "), w += *w == ' ', n++) {
		char *rest;

		v[n] = (struct surge_point){ .at_s = MONDAY_S +
			    strtoll(w, &rest, 10) * HOUR_S };
		v[n].is_damaged = *rest == '#';
		v[n].is_kept = *rest == 'k';
		surge_read(&v[n].r, *rest == ':' ? rest + 1 : "");
	}
	return n;
}

static int64_t
time_of(int64_t hour)
{
	return hour != 0 ? MONDAY_S + hour * HOUR_S : 0;
}

static const char *
text_of(const enum retention_worth *worth, size_t n)
{
	static char text[POINTS];

	for (size_t i = 0; i < n; i++)
		text[i] = ".shHF"[worth[i]];
	text[n] = '\0';
	return text;
}

static void
each_backup_has_its_worth(void **state)
{
	static struct surge_point v[POINTS];
	enum retention_worth worth[POINTS];
	struct retention r;

	(void)state;
	for (const struct row *x = rows; x < rows + sizeof rows / sizeof *rows;
	     x++) {
		const size_t n = read_backups(v, x->backups);

		assert_int_equal(retention_read(&r, x->keep, NULL), 0);
		r.hold_s = time_of(x->hold_hour);
		r.acked_s = time_of(x->acked_hour);
		r.now_s = v[n - 1].at_s;
		retention_judge(worth, v, n, &r);
		if (strcmp(text_of(worth, n), x->worths) != 0)
			fail_msg("%s: %s", x->name, text_of(worth, n));
	}
}

static void
a_manual_backup_takes_no_hour(void **state)
{
	struct surge_point v[4];
	enum retention_worth worth[4];
	struct retention r;

	(void)state;
	read_backups(v, "0 1:hours:24 1:manual 2");
	v[2].at_s += 120;
	assert_int_equal(retention_read(&r, KEEP(1, 24, 0), NULL), 0);
	retention_judge(worth, v, 4, &r);
	assert_int_equal(worth[1], RETENTION_FIRM);
}

static void
the_reserve_takes_the_least_valuable_first(void **state)
{
	static const char *const rounds[] = { "Hh..shF", "Hh...hF", "H....hF",
		"H.....F" };
	enum retention_worth worth[] = { RETENTION_HELD, RETENTION_HOUR,
		RETENTION_SPARE, RETENTION_SPARE, RETENTION_SPARE,
		RETENTION_HOUR, RETENTION_FIRM };

	(void)state;
	for (size_t i = 0; i < sizeof rounds / sizeof *rounds; i++) {
		assert_true(retention_give_up(worth, 7) > 0);
		assert_string_equal(text_of(worth, 7), rounds[i]);
	}
	assert_int_equal(retention_give_up(worth, 7), 0);
}

/* A job rewrites 30 % each night, and its first surge is acknowledged. Pruning
 * follows every seventh backup. */
static void
a_year_with_a_nightly_job_is_bounded(void **state)
{
	enum { DATA_KB = 100 << 20, MOST = 9 * 24 + 17 };
	static struct surge_point v[POINTS];
	struct retention r = { { 3, 24, 7, 4, 6 }, .within_hours = -1 };
	enum retention_worth worth[POINTS];
	size_t n = 0, surges = 0;

	(void)state;
	for (int64_t hour = 3; hour < INT64_C(365) * 24; hour++) {
		size_t left = 0;

		r.now_s = time_of(hour);
		v[n++] = (struct surge_point){ r.now_s,
			.r = { true, hour % 24 == 2 ? DATA_KB / 10 * 3 : 9000,
			    DATA_KB, .hours = 24 } };
		surge_judge(v, n, (struct surge_news){ .acked_s = r.acked_s });
		if (v[n - 1].r.kind == SURGE_FOUND && surges++ == 0)
			r.acked_s = r.now_s;
		if (hour % 7 != 0)
			continue;
		retention_judge(worth, v, n, &r);
		for (size_t i = 0; i < n; i++)
			if (worth[i] != RETENTION_EXPIRED)
				v[left++] = v[i];
		n = left;
		assert_true(n <= MOST);
	}
	assert_int_equal(surges, 1);
	assert_true(n > (size_t)7 * 24);
}

static void
a_backup_records_its_counts(void **state)
{
	struct buf text = BUF_INIT(BUF_UNLIMITED);
	struct surge_record record = { .hours = 24 };
	struct retention r;

	(void)state;
	assert_int_equal(retention_read(&r,
			     "--keep-last=3 --keep-hourly=48 --keep-daily=2 "
			     "--keep-weekly=4 --keep-monthly=24",
			     NULL),
	    0);
	retention_promise(&record, &r);
	surge_put(&text, &record);
	assert_string_equal(text.p, "unknown,hours:24,keep:3:0:2:4:24");
	buf_free(&text);
}

static void
only_a_person_shortens_the_rule(void **state)
{
	static const struct {
		const char *keep, *backups;
		int64_t since_hour;
		bool is_shortened;
	} cases[] = {
		{ KEEP(1, 0, 0), "1 2", 0, false }, /* of 0.5.0 */
		{ KEEP(3, 0, 7), "1:hours:24,keep:3:0:7:0:0", 0, false },
		{ KEEP(3, 0, 9), "1:keep:3:0:7:0:0", 0, false },
		{ KEEP(3, 0, 6), "1:keep:3:0:7:0:0 2:keep:3:0:6:0:0", 0, true },
		{ KEEP(3, 0, 6), "1:keep:3:0:7:0:0 2:keep:3:0:6:0:0", 1,
		    false },
		{ KEEP(3, 0, 7) " --keep-within=0H", "1:hours:24", 0, true },
	};
	struct surge_point v[2];
	struct retention r;

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		const size_t n = read_backups(v, cases[i].backups);

		assert_int_equal(retention_read(&r, cases[i].keep, NULL), 0);
		if (retention_recall(&r, v, n, time_of(cases[i].since_hour)) !=
		    cases[i].is_shortened)
			fail_msg("case %zu", i);
	}
}

/* The pruning of 0.5.0, for one of its rules. */
static void
keep_as_released(bool *kept, const struct surge_point *v, size_t n,
    enum retention_rule rule, long count)
{
	static const char *const formats[RETENTION_RULES] = { "%F %T", "%F %H",
		"%F", "%G-%V", "%Y-%m" };
	char period[32], last[32] = "";
	struct tm tm;

	for (size_t i = n; count > 0 && i-- > 0;) {
#pragma GCC diagnostic ignored "-Wformat-nonliteral"
		strftime(period, sizeof period, formats[rule],
		    gmtime_r(&(time_t){ v[i].at_s }, &tm));
		if (!kept[i] && (i == 0 || strcmp(period, last) != 0)) {
			kept[i] = true;
			count--;
		}
		memcpy(last, period, sizeof last);
	}
}

/* Backups of 0.5.0 have no promise. Later ones, with any, follow them. */
static void
no_rule_prunes_earlier_than_in_0_5_0(void **state)
{
	enum { N = 120 };
	static struct surge_point v[N];
	enum retention_worth worth[N];
	struct prng dice;

	(void)state;
	prng_init(&dice, 1);
	for (int round = 0; round < 500; round++) {
		const size_t old = prng_below(&dice, N + 1);
		struct retention r = { .within_hours = round % 3 - 1 };
		int64_t at_s = MONDAY_S;
		bool kept[N] = { false };

		for (size_t i = 0; i < N; i++) {
			at_s += 1 + prng_below(&dice, HOUR_S << round % 9);
			v[i] = (struct surge_point){ .at_s = at_s };
			if (i >= old)
				surge_read(&v[i].r,
				    i % 5 == 0 ? "manual,keep:1:0:0:0:0" :
						 "change:0:9:1,hours:24");
		}
		for (enum retention_rule k = 0; k < RETENTION_RULES; k++) {
			r.counts[k] = prng_below(&dice, 9);
			keep_as_released(kept, v, N, k, r.counts[k]);
		}
		retention_judge(worth, v, N, &r);
		for (size_t i = 0; i < N; i++)
			if (kept[i] && worth[i] == RETENTION_EXPIRED)
				fail_msg("round %d, backup %zu", round, i);
	}
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(each_backup_has_its_worth),
		cmocka_unit_test(a_backup_records_its_counts),
		cmocka_unit_test(no_rule_prunes_earlier_than_in_0_5_0),
		cmocka_unit_test(only_a_person_shortens_the_rule),
		cmocka_unit_test(a_manual_backup_takes_no_hour),
		cmocka_unit_test(the_reserve_takes_the_least_valuable_first),
		cmocka_unit_test(a_year_with_a_nightly_job_is_bounded),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
