/* Everything that presents why a VM is slow: the tree, the details, the tab
 * Load, the wall, the filter, the metrics, the history and the alarm. */
#include <string.h>

#include "core/doctor/weekly.h"
#include "core/monitor/metrics.h"
#include "core/monitor/sampler.h"
#include "core/monitor/slowlog.h"
#include "core/xen/obsload.h"
#include "tests/lib/golden.h"
#include "tests/lib/scene_look.h"
#include "tests/lib/shot.h"
#include "tests/lib/unit.h"

#define SHOWS(text)     assert_true(scene_shows(&s, text))
#define SHOWS_NOT(text) assert_false(scene_shows(&s, text))
#define SENTENCE        "db-primary waits for its disk: 48 ms a request; web2 makes"

enum { ALL = 0xf, SPAN_S = OBS_LOAD_MS / 1000, HOUR_MS = 3600000 };

static struct scene s;
static struct sampler sampler;
static int64_t stalled_ms;

/* What the sampler has written of db-primary. */
static struct written {
	int spans;
	int64_t since_ms, seen_ms;
	char text[SPAN_TEXT_MAX], culprit[SPAN_TEXT_MAX];
	struct stats_sum sums[STATS_METRICS];
} written;

static void
take(void *arg, const struct span *span)
{
	struct stats_row row;

	(void)arg;
	if (span_is(span, STATS_NEW) && stats_parse(&row, span->data) &&
	    row.series == stats_series(STATS_OF_VM, "prod", "db-primary"))
		stats_add(&written.sums[row.metric], &row.sum);
	if (!span_is(span, SLOWLOG_SPAN) ||
	    strcmp(span->subject, "db-primary") != 0)
		return;
	written.spans += span->since_ms != written.since_ms;
	written.since_ms = span->since_ms;
	written.seen_ms = span->seen_ms;
	strcpy(written.text, span->text);
	strcpy(written.culprit, span->data);
}

static struct obs_load_disk
disk_of(const char *vm, int64_t iops, int64_t us)
{
	return (struct obs_load_disk){ OBS_USER_VM,
		(int32_t)scene_find(&s, ALPHA, vm)->domid, "xvda", "vg0",
		.io = { iops * SPAN_S, iops * SPAN_S * us / 1000,
		    iops * SPAN_S * 16 } };
}

/* On alpha, web2 makes most requests, which take so long. With us < 0, the disk
 * of db-primary does not answer. */
static void
pass(int seconds, int64_t us)
{
	struct obs_load_disk disks[] = { disk_of("db-primary", 190, us),
		disk_of("web2", 810, us) };
	struct obs_load_pool pool = { "vg0", "sda",
		.io = { INT64_C(1000) * SPAN_S, us * SPAN_S,
		    INT64_C(16000) * SPAN_S } };
	struct obs_load_dom doms[2];
	const struct obs_load load = { OBS_LOAD_MS, 0, doms, 2, disks, 2, &pool,
		.npools = 1 };

	for (size_t i = 0; i < 2; i++) {
		doms[i] = obsload_dom(disks[i].domid);
		doms[i].cpu_ms = doms[i].ready_ms = 2000;
		if (us < 0)
			disks[i].io = pool.io = (struct obs_io){ .reqs = 0 };
	}
	for (int i = 1; i <= seconds; i++) {
		disks[0].stalled_ms = stalled_ms =
		    us < 0 ? stalled_ms + 1000 : 0;
		s.obs[ALPHA].load = i % SPAN_S == 0 ? &load : NULL;
		scene_pass(&s, 1, ALL);
		if (sampler.model != NULL)
			sampler_turn(&sampler);
	}
	s.obs[ALPHA].load = NULL;
}

static void
the_tree_shows_a_wait_only_while_there_is_one(void **state)
{
	(void)state;
	pass(30, 400);
	SHOWS_NOT("WAITS");
	pass(30, 48000);
	SHOWS("WAITS");
	scene_go_to(&s, "db-primary");
	assert_true(scene_shows_at_cursor(&s, "disk 48ms"));
	SHOWS(SENTENCE);
	scene_press(&s, "<Enter>");
	SHOWS(SENTENCE);
	SHOWS("web2 81 %, db-primary 19 % of the ");
	scene_press(&s, "<Esc>");
	scene_go_to(&s, "alpha");
	scene_press(&s, "<Left>");
	assert_true(scene_shows_at_cursor(&s, "2 VMs"));
	scene_press(&s, "<Right>");
	pass(60, 400);
	SHOWS("WAITS");
	SHOWS_NOT("disk 48ms");
	pass(300, 400);
	SHOWS_NOT("WAITS");
}

static void
filters_and_the_order_know_the_figures(void **state)
{
	static const struct {
		const char *keys;
		const char *found;
	} cases[] = {
		{ "/is:slow", "2 VMs" },
		{ "/iops>500", "1 VM," },
		{ "/latency>40ms", "2 VMs" },
		{ "/latency>50ms", "0 VMs" },
		{ "/steal=0", "2 VMs" },
	};

	(void)state;
	pass(30, 48000);
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		scene_press(&s, cases[i].keys);
		SHOWS(cases[i].found);
		scene_press(&s, "<Esc>");
	}
	scene_press(&s, "t:sort iops<Enter>g");
	assert_string_equal(scene_selected(&s), "web2");
	scene_press(&s, ":sort waits<Enter>g");
	assert_true(scene_shows_at_cursor(&s, "disk 48ms"));
}

static void
the_tab_shows_who_uses_and_who_waits(void **state)
{
	struct buf dump = BUF_INIT(BUF_UNLIMITED);

	(void)state;
	scene_press(&s, "6");
	SHOWS("not measured");
	pass(30, 48000);
	scene_press(&s, "g");
	shot_dump(&s, 80, 24, true, &dump);
	golden_compare("tests/screen/load-80x24.txt", dump.p);
	buf_free(&dump);
	scene_press(&s, "<Enter>");
	assert_non_null(strstr(s.app.report, "why db-primary"));
}

static void
the_wall_marks_a_vm_after_a_minute(void **state)
{
	(void)state;
	app_resize(&s.app, 200, 60);
	scene_press(&s, ":wall<Enter>");
	pass(60, 48000);
	SHOWS_NOT("SLOW");
	pass(15, 48000);
	SHOWS("SLOW");
}

static void
metrics_have_the_figures(void **state)
{
	struct buf text = BUF_INIT(METRICS_MAX);

	(void)state;
	pass(30, 48000);
	metrics_put(&text, s.model, s.alarms);
	assert_non_null(strstr(text.p, "host=\"alpha\"} 0.048\n"));
	assert_non_null(strstr(text.p, "host=\"alpha\"} 810\n"));
	assert_non_null(strstr(text.p,
	    "\nxendeck_vm_slow{cluster=\"prod\",vm=\"web2\""));
	assert_null(strstr(text.p,
	    "\nxendeck_vm_slow{cluster=\"prod\",vm=\"mail\""));
	assert_non_null(strstr(text.p, "location=\"vg0\"} 1000\n"));
	buf_free(&text);
}

static void
the_history_keeps_the_worst_sentence_of_each_slow_time(void **state)
{
	const struct stats_sum *sums = written.sums;

	(void)state;
	written = (struct written){ .spans = 0 };
	sampler = (struct sampler){ s.model, .history.put = take };
	pass(120, 48000);
	assert_int_equal(written.spans, 1);
	assert_true(written.seen_ms - written.since_ms >= 90000);
	assert_int_equal(stats_average(&sums[STATS_REQUESTS]), 190);
	assert_int_equal(sums[STATS_DISK_TIME].total /
		sums[STATS_REQUESTS].total,
	    48000);
	pass(120, 400);
	assert_int_equal(written.spans, 1);
	assert_true(written.seen_ms < s.wall_ms - 60000);
	assert_non_null(strstr(written.text, SENTENCE));
	assert_string_equal(written.culprit, "web2");
	pass(25, 48000);
	sampler_close(&sampler);
	sampler.model = NULL;
	assert_int_equal(written.spans, 2);
	assert_int_equal(written.seen_ms, s.wall_ms);
}

static size_t
count_stalls(void)
{
	return alarms_count_kind(s.alarms, ALARM_VM_STALLED).loud[NOTE_ALARM];
}

static bool
stall_is_on(void)
{
	const struct alarm *v[64];
	size_t n = alarms_list(s.alarms, v, 64);

	for (size_t i = 0; i < n; i++)
		if (v[i]->kind == ALARM_VM_STALLED)
			return v[i]->on;
	return false;
}

static void
only_a_disk_that_does_not_answer_raises_an_alarm(void **state)
{
	const size_t others = alarms_count(s.alarms).active;

	(void)state;
	pass(120, 48000);
	pass(25, -1);
	pass(30, 400);
	assert_int_equal(alarms_count(s.alarms).active, others);
	pass(60, -1);
	assert_int_equal(count_stalls(), 1);
	scene_press(&s, "5");
	SHOWS("db-primary: its disk xvda on alpha does not");
	scene_link(&s, ALPHA, LINK_DOWN, "timed out", NULL);
	scene_pass(&s, 120, ALL & ~(1U << ALPHA));
	assert_int_equal(count_stalls(), 1);
	scene_link(&s, ALPHA, LINK_LIVE, NULL, NULL);
	stalled_ms = 0; /* a new agent counts from its own start */
	for (int i = 0; i < 8; i++) {
		pass(SPAN_S, -1);
		assert_true(stall_is_on());
	}
	pass(120, 400);
	assert_int_equal(count_stalls(), 0);
}

static void
recall(struct weekly *w, const char *vm, const char *state, int from_h,
    int to_h)
{
	weekly_recall(w,
	    &(struct span){ SLOWLOG_SPAN, "prod", vm, "", state, state, "",
		s.wall_ms - (int64_t)from_h * HOUR_MS,
		s.wall_ms - (int64_t)to_h * HOUR_MS });
}

static void
the_weekly_report_names_a_vm_that_often_waited(void **state)
{
	const struct status status = { .m = s.model };
	struct weekly w = { .status = &status };
	struct buf text = BUF_INIT(BUF_UNLIMITED);

	(void)state;
	recall(&w, "build", "vcpu", 100, 0);
	recall(&w, "db", "cap", 300, 200);
	weekly_put_slow(&text, &w);
	assert_int_equal(text.len, 0);
	recall(&w, "db", "cpu", 170, 167);
	recall(&w, "db", "disk", 20, 17);
	recall(&w, "web", "cpu", 2, 1);
	weekly_put_slow(&text, &w);
	assert_string_equal(text.p,
	    "\nSlow VMs\n- db waited for 4 h in all, and 1 more VM for an hour "
	    "or more. The longest time: disk\n");
	buf_free(&text);
	weekly_free(&w);
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		SCENE_TEST(the_tree_shows_a_wait_only_while_there_is_one, &s),
		SCENE_TEST(filters_and_the_order_know_the_figures, &s),
		SCENE_TEST(the_tab_shows_who_uses_and_who_waits, &s),
		SCENE_TEST(the_wall_marks_a_vm_after_a_minute, &s),
		SCENE_TEST(metrics_have_the_figures, &s),
		SCENE_TEST(
		    the_history_keeps_the_worst_sentence_of_each_slow_time, &s),
		SCENE_TEST(only_a_disk_that_does_not_answer_raises_an_alarm,
		    &s),
		SCENE_TEST(the_weekly_report_names_a_vm_that_often_waited, &s),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
