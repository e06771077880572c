/* The rules that every list and long text keeps, at every size. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "core/base/prng.h"
#include "tests/lib/need.h"
#include "tests/lib/scene_look.h"
#include "tui/console/app_cmd.h"
#include "tui/console/app_search.h"
#include "tui/session/earlier.h"
#include "tui/views/listview.h"

static struct scene s;
static struct buf screen = { .max = 1 << 20 };

#define SHOWS(text)     assert_true(scene_shows(&s, text))
#define SHOWS_NOT(text) assert_false(scene_shows(&s, text))

static const char *
look(void)
{
	struct canvas c;

	canvas_init(&c, s.app.w, s.app.h);
	app_draw(&s.app, &c);
	buf_clear(&screen);
	canvas_dump(&c, &screen);
	canvas_free(&c);
	return screen.p;
}

/* Row i is called <i>, and has i KiB. The Storage tab keeps this table, since
 * no inventory comes. */
static void
open_table(size_t n, size_t group, const char *remark)
{
	static const char *const columns[] = { "name", "size", "remark", NULL };
	struct listing *t = &s.app.ui.list.table;
	char name[32];

	scene_press(&s, "2");
	*t = (struct listing){ .columns = columns, .folded = true };
	for (size_t i = 0; i < n; i++) {
		snprintf(name, sizeof name, "<%zu>", i);
		listing_row(t);
		t->rows[i].inner = i % group != 0;
		listing_about(t,
		    &(struct subject){ .kind = FOR_POOL, .pool = name });
		listing_text(t, name);
		listing_size(t, (int64_t)i);
		listing_text(t, remark);
	}
}

/* Of the numbers that follow the prefix on the screen. */
static size_t
sum_after(const char *prefix)
{
	size_t sum = 0;

	for (const char *p = screen.p; (p = strstr(p, prefix)) != NULL;) {
		char *end;
		size_t n = strtoul(p += strlen(prefix), &end, 10);

		sum += strncmp(end, " line", 5) != 0 ? n : 0;
	}
	return sum;
}

static bool
has_row(size_t i)
{
	char name[32];

	snprintf(name, sizeof name, "<%zu> ", i);
	return strstr(screen.p, name) != NULL;
}

static void
check_counts(void)
{
	const struct frame f = app_frame(&s.app);
	size_t shown = 0, folded = 0;
	struct listview v;

	look();
	listview_open(&v, &f);
	for (size_t i = 0; i < v.n; i++) {
		if (!has_row((size_t)(v.v[i].row - v.table->rows)))
			continue;
		shown++;
		folded += v.v[i].is_open ? 0 : v.v[i].members;
	}
	if (shown + sum_after(" ▲ ") + sum_after(" ▼ ") != v.n ||
	    sum_after(" +") != folded || !has_row(s.app.ui.list.row))
		fail_msg("%zu rows, row %zu selected:\n%s", v.n,
		    s.app.ui.list.row, screen.p);
	listview_close(&v);
}

static void
no_row_is_hidden_without_a_count(void **state)
{
	static const char *const keys[] = { "j", "k", "<PgDn>", "<PgUp>", "G",
		"g", "<Left>", "<Right>", "<Enter>", "[", "]", ".", "I" };
	struct prng r;

	(void)state;
	prng_init(&r, 84);
	for (int round = 0; round < (int)cases_of(600); round++) {
		open_table(1 + prng_below(&r, 90), 1 + prng_below(&r, 8),
		    round % 2 == 0 ? "" :
				     "a remark that is too long for a narrow "
				     "screen, and so is cut");
		for (int i = 0; i < 12; i++) {
			if (i % 4 == 0)
				app_resize(&s.app,
				    SCREEN_MIN_W + (int)prng_below(&r, 90),
				    SCREEN_MIN_H + (int)prng_below(&r, 40));
			scene_press(&s,
			    keys[prng_below(&r, sizeof keys / sizeof keys[0])]);
			check_counts();
		}
	}
}

static void
spare_room_shows_the_row_in_full(void **state)
{
	(void)state;
	open_table(3, 1,
	    "a remark that is much too long for the line of its row on any "
	    "of these screens, up to its last word: xyzzy");
	for (int w = SCREEN_MIN_W; w <= 140; w++) {
		app_resize(&s.app, w, 24);
		SHOWS("xyzzy");
	}
}

static void
spare_room_shows_the_folded_rows(void **state)
{
	(void)state;
	open_table(30, 30, "");
	s.app.ui.list.table.rows[0].detail = "a pool";
	for (int h = 15; h < 45; h++) {
		size_t shown = 0;

		app_resize(&s.app, 80, h);
		for (const char *p = look(); (p = strstr(p, " <")) != NULL; p++)
			shown++;
		shown -= scene_shows(&s, "┌ <0>"); /* the box's title */
		SHOWS("<1>");
		assert_int_equal(shown + sum_after("and "), 30);
	}
}

static void
groups_unfold_if_all_rows_fit(void **state)
{
	(void)state;
	open_table(30, 10, "");
	SHOWS_NOT("<29>");
	app_resize(&s.app, 160, 45);
	SHOWS("<29>");
	scene_press(&s, "<Left>");
	SHOWS("<0> +9");
	app_resize(&s.app, 80, 24);
	SHOWS("<0> +9");
	SHOWS("<11>");
}

static void
sorting_keeps_groups_together(void **state)
{
	const char *text;

	(void)state;
	open_table(12, 4, "");
	scene_press(&s, "]..");
	text = look();
	SHOWS("SIZE▼");
	for (const char *const *name = (const char *const[]){ "<8>", "<11>",
		 "<10>", "<9>", "<4>", "<7>", "<0>", "<3>", "<1>", NULL };
	     *name != NULL; name++)
		assert_non_null(text = strstr(text, *name));
}

static void
search_reaches_folded_rows(void **state)
{
	(void)state;
	open_table(40, 10, "");
	SHOWS_NOT("<27>");
	scene_press(&s, "/27><Enter>");
	SHOWS("1 of 40 rows");
	SHOWS("<20>");
	SHOWS_NOT("<21>");
	assert_int_equal(s.app.ui.list.row, 27);
	scene_press(&s, "<Esc>");
	SHOWS("<21>");
	assert_int_equal(s.app.ui.list.row, 27);
}

static void
hidden_rows_are_not_acted_on(void **state)
{
	(void)state;
	open_table(5, 1, "");
	scene_press(&s, "/none<Enter>");
	SHOWS("0 of 5 rows");
	assert_true(s.app.ui.list.row >= s.app.ui.list.table.n);

	scene_pass(&s, 60, 0xf & ~(1u << GAMMA));
	scene_press(&s, "5/none<Enter>a");
	SHOWS_NOT("muted");
	scene_press(&s, "<Esc>a");
	SHOWS("acked");
}

/* The letters are keys that pause, acknowledge and quit. */
static void
every_view_takes_a_search(void **state)
{
	static const char *const ways[] = { "2", "3", "4", "5", "6", "7", "8",
		"1<Enter>", "4<Enter>", "1jM", "1:list<Enter>" };

	(void)state;
	scene_jobs(&s);
	scene_pass(&s, 60, 0xf & ~(1u << GAMMA));
	for (size_t i = 0; i < sizeof ways / sizeof ways[0]; i++) {
		enum view_id view;

		scene_press(&s, ways[i]);
		view = app_layer(&s.app)->view;
		scene_press(&s, "/baq1");
		SHOWS("/baq1");
		scene_press(&s, "<Enter>");
		assert_string_equal(app_layer(&s.app)->list.search, "baq1");
		scene_press(&s, "<Esc>");
		assert_int_equal(app_layer(&s.app)->view, view);
		assert_string_equal(app_layer(&s.app)->list.search, "");
		assert_int_equal(s.app.ui.filter.n, 0);
	}
}

static void
search_scrolls_a_text(void **state)
{
	struct buf text = BUF_INIT(1 << 16);

	(void)state;
	for (int i = 0; i < 200; i++)
		buf_printf(&text, "line %d%s\n", i,
		    i % 90 == 70 ? " Grüße" : "");
	app_output(&s.app, "a text", &text, true);
	buf_free(&text);
	app_search(&s.app, "grüße");
	SHOWS("line 70 ");
	scene_press(&s, "n");
	SHOWS("line 160 ");
	scene_press(&s, "n");
	SHOWS("line 70 ");
	scene_press(&s, "N");
	SHOWS("line 160 ");
	scene_press(&s, "/absent<Enter>");
	SHOWS("No line has \"absent\"");
}

static void
log_and_jobs_reach_into_the_past(void **state)
{
	struct job job = { .id = OTHERJOBS_ID,
		.key = (char[]){ "k" },
		.title = (char[]){ "back mail up" },
		.operator=(char[]){ "anna" },
		.state = JOB_DONE,
		.made_ms = s.wall_ms - 7200000,
		.ended_ms = s.wall_ms - 7100000 };
	struct log_entry alarms[] = {
		{ .wall_ms = s.wall_ms - 3600000, .text = "mail is slow" },
		{ .wall_ms = s.wall_ms - 9000000, .text = "mail is full" },
	};
	struct earlier e = { .opened_ms = s.wall_ms - 60000,
		.jobs = { .v = (struct job *[]){ &job }, .n = 1 },
		.alarms = alarms,
		.nalarms = 2 };
	const char *text;

	(void)state;
	s.app.earlier = &e;
	scene_press(&s, "4");
	SHOWS("back mail up");
	scene_press(&s, "/back<Enter><Enter>");
	SHOWS("anna");
	scene_press(&s, "4/mail<Enter>");
	assert_non_null(text = strstr(look(), "mail is slow"));
	assert_non_null(text = strstr(text, "back mail up"));
	assert_non_null(strstr(text, "mail is full"));

	e.jobs.n = 0;
	earlier_take_jobs(&e, NULL, 0, NULL, "disk I/O error");
	SHOWS("disk I/O error");
	scene_press(&s, "4");
	SHOWS("disk I/O error");
	s.app.earlier = NULL;
}

/* Of guard's three rounds, one has failed. */
static void
routine_jobs_are_folded(void **state)
{
	char names[][8] = { "web1", "mail", "ns1" }, title[] = "a round";
	struct job_step steps[3];
	struct job jobs[3], *v[3];
	const struct otherjobs others = { v, .n = 3 };

	(void)state;
	for (size_t i = 0; i < 3; i++) {
		steps[i] =
		    (struct job_step){ .plan.req = { .op = REQ_PAUSE,
					   .name = names[i],
					   .flags = REQUEST_FOR_ROUND } };
		jobs[i] = (struct job){ OTHERJOBS_ID + i, names[i], title,
			.state = i == 2 ? JOB_FAILED : JOB_DONE,
			.made_ms = s.wall_ms, .ended_ms = s.wall_ms + 9000,
			.steps = &steps[i], .nsteps = 1 };
		v[i] = &jobs[i];
	}
	s.app.others = &others;
	scene_find(&s, ALPHA, "web1")->flags = DOM_PAUSED;
	scene_find(&s, BETA, "win2022")->flags = DOM_PAUSED;
	scene_pass(&s, 1, 0xf);
	scene_press(&s, "4");
	SHOWS("routine replication rounds: 2 done");
	SHOWS("ns1      failed");
	SHOWS("win2022: paused");
	SHOWS_NOT("mail     done");
	SHOWS_NOT("web1: paused");
	scene_press(&s, "/routine<Enter><Esc><Enter>");
	SHOWS("mail     done");
	SHOWS("web1: paused");
	s.app.others = NULL;
}

/* Neither job has that VM as the name in its request. */
static void
a_silence_and_a_test_name_their_vms(void **state)
{
	struct job_step steps[] = {
		{ .plan.req = { .op = REQ_SILENCE, .arg = (char[]){ "crm" } } },
		{ .plan.req = { .op = REQ_TASK,
		      .name = (char[]){ "backup-test-1" },
		      .body =
			  (char[]){
			      "test_vm=backup-test-1\nsubject=erp\n" } } },
	};
	struct job jobs[2], *v[2];
	struct otherjobs others = { .v = v, .n = 2 };
	char title[] = "a job";

	(void)state;
	for (size_t i = 0; i < 2; i++) {
		steps[i].state = STEP_DONE;
		jobs[i] = (struct job){ OTHERJOBS_ID + i, title, title,
			.state = JOB_DONE, .made_ms = s.wall_ms,
			.ended_ms = s.wall_ms, .steps = &steps[i],
			.nsteps = 1 };
		v[i] = &jobs[i];
	}
	s.app.others = &others;
	scene_press(&s, "4");
	SHOWS(" crm ");
	SHOWS(" erp ");
	SHOWS_NOT("backup-test-1");
	s.app.others = NULL;
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		SCENE_TEST(no_row_is_hidden_without_a_count, &s),
		SCENE_TEST(spare_room_shows_the_row_in_full, &s),
		SCENE_TEST(spare_room_shows_the_folded_rows, &s),
		SCENE_TEST(groups_unfold_if_all_rows_fit, &s),
		SCENE_TEST(sorting_keeps_groups_together, &s),
		SCENE_TEST(search_reaches_folded_rows, &s),
		SCENE_TEST(hidden_rows_are_not_acted_on, &s),
		SCENE_TEST(every_view_takes_a_search, &s),
		SCENE_TEST(search_scrolls_a_text, &s),
		SCENE_TEST(log_and_jobs_reach_into_the_past, &s),
		SCENE_TEST(routine_jobs_are_folded, &s),
		SCENE_TEST(a_silence_and_a_test_name_their_vms, &s),
	};
	int failed = cmocka_run_group_tests(tests, NULL, NULL);

	buf_free(&screen);
	return failed;
}
