/* The judge of surges, on stories of one VM's backups. */
#include <stdlib.h>
#include <string.h>

#include "core/model/surgestate.h"
#include "tests/lib/unit.h"

enum { MIB = 1024, HOUR_S = 3600, START_S = 1800000000, POINTS = 64 };

/* The words of a story, with sizes in MiB:
 *
 *	20     a backup an hour later, which changed that much
 *	?      one whose change is unknown
 *	20!    it must be a surge, and no other may be
 *	20*    the last backup must hold this one, and no other
 *	20+    it must also hold this one, from before a further surge
 *	20#    it is damaged
 *	72h    the next one comes that much later instead
 *	9i     the same, but hourly backups have found no change meanwhile
 *	500d   the VM has only that much data from now on
 *	500g   the disks grow
 *	ack    the surges so far are acknowledged
 *	back   the VM is rewound; the next change is since that point */
static const struct story {
	const char *name;
	int64_t data_mib;
	const char *words;
} stories[] = {
	{ "ransomware", 200000, "? 90 200 150* 140000! 300 100" },
	{ "a fifth of the data", 200000, "? 90 200 150* 40000!" },
	{ "less than a fifth", 200000, "? 90 200 150 39000" },
	{ "a first backup", 200000, "200000" },
	{ "too little history", 200000, "? 90 140000" },
	{ "backups of 0.4.0", 200000, "? ? ? ? 140000" },
	{ "unknown is no surge", 200000, "? 90 200 150 ? 100" },
	{ "nor does it hide one", 200000, "? 90 200 ?* 140000!" },
	{ "an idle VM", 200000, "? 0 0 0* 140000!" },
	{ "its hours without a backup count", 200000, "? 0* 9i 140000!" },
	{ "and outweigh a job", 200000, "? 30000 30000 0 9i 9* 50000!" },
	{ "they are no gap", 200000, "? 15000 15000 15000 0* 6i 140000!" },
	{ "nor do they join two surges", 200000,
	    "? 90 200* 90000! 0+ 5i 90000!" },
	{ "the upgrade of a small VM", 1500, "? 2 3 2 600" },
	{ "half of a small VM", 1500, "? 2 3 2* 800!" },
	{ "a tiny VM", 50, "? 0 0 0 50" },
	{ "under ten times the usual", 200000, "? 5000 5000 5000 45000" },
	{ "a busy VM", 200000, "? 25000 25000 25000* 180000!" },
	{ "one that always changes", 200000, "? 90000 90000 90000 200000" },
	{ "working hours", 200000, "? 9 9 9 22000 9 22000 9 22000 22000" },
	{ "a gap", 200000, "? 600 600 600 72h 50000" },
	{ "ransomware in a gap", 200000, "? 600 600 600* 72h 180000!" },
	{ "from daily to hourly", 200000, "? 24h 5000 24h 5000 45000" },
	{ "growth", 200000, "? 90 200 150 100000g 90000 100" },
	{ "a little growth", 200000, "? 90 200 150* 1000g 140000!" },
	{ "a rewind", 200000, "? 90 200 150 back 140 100" },
	{ "an attack after it", 200000, "? 90 200 150* back 140000! 100" },
	{ "a fall of the data", 200000, "? 90 200 150* 90000d 0!" },
	{ "a wiped disk", 200000, "? 90 200 150* 0d 0!" },
	{ "a small fall", 200000, "? 90 200 150 190000d 0" },
	{ "begun right after it", 200000, "? 90 200* back 9000 140000!" },
	{ "spread over two", 200000, "? 90 200 150* 25000 25000!" },
	{ "begun before a backup", 200000, "? 90 200 150* 3000 140000!" },
	{ "begun two backups earlier", 200000,
	    "? 90 200 150* 3000 16000 140000!" },
	{ "a large VM takes hours", 2000000,
	    "? 90 200 150* 180000 180000 180000 180000 180000 180000!" },
	{ "even half a day", 200, "? 0 0 0 0* 9 9 9 9 9 9 9 9 9 9 9 9!" },
	{ "a busy day", 200000, "? 90 200 150 9000 9000 9000 9000 9000 9000" },
	{ "a busy week", 200000,
	    "? 24h 90 24h 90 24h 19000 24h 19000 24h 19000 24h 19000 24h 19000 "
	    "24h 19000" },
	{ "two that stay small", 200000, "? 90 200 150 15000 15000" },
	{ "a quiet hour adds nothing", 200000, "? 90 200 150 39990 150" },
	{ "a damaged backup", 200000, "? 90 200* 150# 140000!" },
	{ "a further surge", 200000, "? 90 200* 90000! 100 24h 9 90000! 9" },
	{ "an upgrade that nobody acknowledges", 200000,
	    "? 90 200* 90000! 900h 9 9+ 90000! 90000! 9" },
	{ "and a nightly job", 200000,
	    "? 90 200* 90000! 23h 9 90000! 9h 9+ 90000! 13h 9 90000! 9" },
	{ "one acknowledgement releases all", 200000,
	    "? 90 200 90000! 900h 9 9 90000! ack 9" },
	{ "infected again", 200000, "? 90 200* 90000! back 90 9+ 90000!" },
	{ "at once", 200000, "? 90 200* 90000!+ back 90000!" },
	{ "a second surge that day", 200000, "? 90 200* 90000! 9+ 90000!" },
	{ "a job of two hours", 200000,
	    "? 90 200 60000! 60000! ack 22h 9 60000 60000 9" },
	{ "twice the job", 200000, "? 90 200 90000! ack 22h 9* 90000 90000!" },
	{ "a rewind keeps the hold", 200000, "? 90 200* 90000! back 90 9" },
	{ "acknowledged", 200000, "? 90 200 90000! ack 100" },
	{ "the next one", 200000, "? 90 200 90000! ack 9 9 9* 90000!" },
	{ "a weekly job", 200000,
	    "? 90 200 90000! ack 167h 9 100000 9 166h 9 95000 9" },
	{ "it is not acknowledged", 200000, "? 90 200* 90000! 167h 9 90000!" },
	{ "far more than that job", 200000,
	    "? 90 200 60000! ack 167h 9* 190000!" },
	{ "at another hour", 200000, "? 90 200 90000! ack 160h 9* 90000!" },
	{ "an upgrade, a month later", 200000,
	    "? 90 200 90000! ack 671h 9* 90000!" },
	{ "the same attack again", 200000,
	    "? 90 200 90000! back ack 90 22h 9* 90000!" },
};

/* As a later backup reads it. */
static void
store(struct surge_record *r)
{
	struct buf text = BUF_INIT(BUF_UNLIMITED);

	surge_put(&text, r);
	buf_puts(&text, " +kept=x,surge");
	surge_read(r, text.p);
	buf_free(&text);
}

static void
play(const struct story *s)
{
	struct surge_point v[POINTS];
	struct surge_news news = { 0 };
	int64_t now_s = START_S, hours = 1, size_kb = 0, held_s = 0;
	int64_t further_s = 0, data_kb = s->data_mib * MIB;
	size_t n = 0;

	for (const char *w = s->words; *w != '\0'; w += strspn(w, " ")) {
		size_t len = strcspn(w, " ");
		int64_t number = strtoll(w, NULL, 10);
		char last = w[len - 1];

		if (strncmp(w, "ack", 3) == 0) {
			news.acked_s = now_s;
		} else if (strncmp(w, "back", 4) == 0) {
			news.reverted_s = now_s + 1;
		} else if (last == 'h' || last == 'i') {
			hours = number;
			news.is_hourly |= last == 'i';
		} else if (last == 'd') {
			data_kb = number * MIB;
		} else if (last == 'g') {
			size_kb += number * MIB;
		} else {
			now_s += hours * HOUR_S;
			hours = 1;
			v[n++] =
			    (struct surge_point){ now_s, size_kb, last == '#',
				    .r = { *w != '?', number * MIB,
					.data_kb = data_kb } };
			surge_judge(v, n, news);
			store(&v[n - 1].r);
			if ((v[n - 1].r.kind == SURGE_FOUND) !=
			    (memchr(w, '!', len) != NULL))
				fail_msg("%s: wrong at \"%s\"", s->name, w);
			held_s = last == '*' ? now_s : held_s;
			further_s = last == '+' ? now_s : further_s;
		}
		w += len;
	}
	if (n == 0 || v[n - 1].r.holds_s[0] != held_s ||
	    v[n - 1].r.nholds > 2 || v[n - 1].r.holds_s[1] != further_s)
		fail_msg("%s: it holds the wrong point", s->name);
}

static void
each_story_has_its_surges(void **state)
{
	(void)state;
	for (size_t i = 0; i < sizeof stories / sizeof *stories; i++)
		play(&stories[i]);
}

/* The nightly backup of a further store has a surge that began at noon. */
static int64_t
held_elsewhere(struct surge_news news)
{
	struct surge_point v[4];

	for (size_t i = 0; i < 4; i++)
		v[i] = (struct surge_point){ START_S + (int64_t)i * 24 * HOUR_S,
			.r = { true, i == 3 ? 9000 * MIB : MIB, 10000 * MIB,
			    .span_s = i < 3 ? 24 * HOUR_S : 0 } };
	surge_judge(v, 4, news);
	assert_int_equal(v[3].r.kind, SURGE_FOUND);
	assert_int_equal(v[3].r.is_excused, v[3].r.holds_s[0] != v[2].at_s);
	return v[3].r.holds_s[0];
}

static void
two_stores_have_one_surge(void **state)
{
	const int64_t night_s = START_S + 48 * HOUR_S;
	const int64_t noon_s = night_s + INT64_C(10) * HOUR_S;

	(void)state;
	assert_int_equal(held_elsewhere((struct surge_news){ 0 }), night_s);
	assert_int_equal(held_elsewhere((struct surge_news){
			     .held_s = noon_s }),
	    noon_s);
	assert_int_equal(held_elsewhere((struct surge_news){
			     .acked_s = noon_s + HOUR_S }),
	    0);
	/* That clock was a year ahead. */
	assert_int_equal(held_elsewhere((struct surge_news){
			     .acked_s = noon_s + INT64_C(9000) * HOUR_S }),
	    night_s);
}

static void
the_last_good_backup_up_to_then_is_held(void **state)
{
	static const struct {
		int64_t held_s;
		const char *held;
	} rows[] = { { 0, "......" }, { 5, "......" }, { 10, "x....." },
		{ 20, ".x...." }, { 30, ".xx..." }, { 40, "...x.." },
		{ 16, "....x." } };
	/* The clock was set back after the fourth. */
	static const struct surge_point v[] = { { .at_s = 10 }, { .at_s = 20 },
		{ 30, .is_damaged = true }, { .at_s = 40 }, { .at_s = 15 },
		{ .at_s = 18 } };

	(void)state;
	for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
		bool held[6] = { false };
		char text[7] = "";

		surgestate_mark(held, v, 6, rows[i].held_s);
		for (size_t k = 0; k < 6; k++)
			text[k] = held[k] ? 'x' : '.';
		assert_string_equal(text, rows[i].held);
	}
}

static void
a_surge_after_a_rewind_names_the_restored_point(void **state)
{
	static const char *const texts[] = { "unknown", "change:1:100:9",
		"change:90:100:9,surge,held:20",
		"change:80:100:9,surge,back:10,held:20,held:30" };
	struct buf report = BUF_INIT(BUF_UNLIMITED);
	struct surge_point v[4];
	struct surgestate s;

	(void)state;
	for (size_t i = 0; i < 4; i++) {
		v[i] = (struct surge_point){ .at_s = 10 * (int64_t)(i + 1) };
		surge_read(&v[i].r, texts[i]);
	}
	assert_true(surgestate_of_points(&s, v, 4, 0, 50));
	surgestate_print(&report, &s);
	assert_string_equal(report.p, "19700101T000020Z 20 90 90 30=10 /40");
	buf_free(&report);
}

static void
a_malformed_figure_is_unknown(void **state)
{
	static const char *const texts[] = { "", "unknown", "change:1:2",
		"change:1:2:3:4", "change:-1:2:3", "change:1:2:3x",
		"change:99999999999999999999:2:3", "x change:1:2:3" };
	struct surge_record r;

	(void)state;
	for (size_t i = 0; i < sizeof texts / sizeof *texts; i++) {
		surge_read(&r, texts[i]);
		assert_false(r.is_known);
	}
	surge_read(&r, "later:1,change:1:2:3");
	assert_true(r.is_known);
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(each_story_has_its_surges),
		cmocka_unit_test(two_stores_have_one_surge),
		cmocka_unit_test(the_last_good_backup_up_to_then_is_held),
		cmocka_unit_test(
		    a_surge_after_a_rewind_names_the_restored_point),
		cmocka_unit_test(a_malformed_figure_is_unknown),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
