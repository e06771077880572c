/* Backup schedules, from the configuration's text to the minute at which a
 * backup is due. Times are local, in Berlin, in 2024. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "backends/config/confread.h"
#include "core/config/conf_print.h"
#include "core/model/notice.h"
#include "core/storage/backup.h"
#include "tests/lib/unit.h"
#include "tui/term/text.h"

enum { MINUTE_MS = 60000, TEXT_SIZE = 512 };

struct rig {
	struct conf conf;
	struct model *model;
	int64_t now_ms;
	bool failing, guard_with_running_vm;
};

static int
read_conf(struct conf *c, struct conf_errors *errs, const char *settings)
{
	char text[TEXT_SIZE];

	snprintf(text, sizeof text,
	    "clusters = ( { name = \"c\"; hosts = ( { name = \"h\"; } ); } );\n"
	    "backups = ( { match = \"db\"; %s } );\n",
	    settings);
	conf_init(c);
	conf_errors_init(errs);
	return confread_text("test.conf", text, strlen(text), c, errs);
}

/* Of "03-31 02:30". */
static int64_t
moment(const char *s)
{
	struct tm tm = { .tm_year = 2024 - 1900,
		.tm_mon = (int)strtol(s, NULL, 10) - 1,
		.tm_mday = (int)strtol(s + 3, NULL, 10),
		.tm_hour = (int)strtol(s + 6, NULL, 10),
		.tm_min = (int)strtol(s + 9, NULL, 10),
		.tm_isdst = -1 };

	return (int64_t)mktime(&tm) * 1000;
}

static void
note(struct rig *r, enum notice_kind kind)
{
	notice_apply(r->model,
	    &(struct notice){
		kind, 0, "db", "", r->now_ms + NOTICE_LASTING_MS });
}

static void
back_up(struct rig *r)
{
	note(r, NOTICE_BACKUP_TRIED);
	if (!r->failing)
		note(r, NOTICE_BACKUP);
}

static void
rig_open(struct rig *r, const char *settings, const char *now)
{
	struct conf_errors errs;

	*r = (struct rig){ .now_ms = moment(now) };
	assert_int_equal(read_conf(&r->conf, &errs, settings), 0);
	conf_errors_free(&errs);
	r->conf.ahead_s = text_ahead_s;
	r->model = model_new(&r->conf);
}

static void
rig_close(struct rig *r)
{
	model_free(r->model);
	conf_free(&r->conf);
}

/* Checks once a minute, as guard does, and compares when backups began. */
static void
runs(struct rig *r, const char *until, const char *expected)
{
	char name[] = "db", log[TEXT_SIZE] = "";
	const struct vm vm = { .name = name,
		.host = MODEL_NONE,
		.since = mono_add_ms(MONO_ZERO, -60 * MINUTE_MS),
		.ncopies = r->guard_with_running_vm };
	size_t n = 0;

	for (int64_t end = moment(until); r->now_ms < end;
	     r->now_ms += MINUTE_MS) {
		time_t t = (time_t)(r->now_ms / 1000);
		struct mono next = { 0 };
		struct tm tm;

		model_tick(r->model, next, r->now_ms, &next);
		if ((r->guard_with_running_vm ? backup_due_in_guard :
						backup_due)(&vm, r->model)
			.n == 0)
			continue;
		back_up(r);
		n += strftime(log + n, sizeof log - n,
		    n > 0 ? ", %m-%d %H:%M" : "%m-%d %H:%M",
		    localtime_r(&t, &tm));
	}
	assert_string_equal(log, expected);
}

static void
first_backup_does_not_wait(void **state)
{
	struct rig r;

	(void)state;
	rig_open(&r, "at = \"2:30\";", "06-03 15:00");
	runs(&r, "06-06 00:00", "06-03 15:00, 06-04 02:30, 06-05 02:30");
	rig_close(&r);
}

static void
manual_backups_move_nothing(void **state)
{
	struct rig r;

	(void)state;
	rig_open(&r, "every = \"daily\"; at = \"02:30\";", "06-03 16:00");
	back_up(&r);
	runs(&r, "06-05 02:29", "06-04 02:30");
	back_up(&r);
	runs(&r, "06-06 00:00", "06-05 02:30");
	rig_close(&r);

	rig_open(&r, "every = \"weekly\"; at = \"02:30\";", "06-08 16:00");
	back_up(&r);
	runs(&r, "06-20 00:00", "06-09 02:30, 06-16 02:30");
	rig_close(&r);
}

static void
missed_backups_are_caught_up_once(void **state)
{
	struct rig r;

	(void)state;
	rig_open(&r, "at = \"02:30\";", "06-03 02:30");
	back_up(&r);
	r.now_ms = moment("06-07 11:11");
	runs(&r, "06-09 00:00", "06-07 11:11, 06-08 02:30");
	rig_close(&r);

	rig_open(&r, "every = \"weekly\"; at = \"23:59\";", "06-02 23:59");
	back_up(&r);
	r.now_ms = moment("06-18 08:00");
	runs(&r, "06-29 00:00", "06-18 08:00, 06-23 23:59");
	rig_close(&r);
}

static void
summer_time_neither_skips_nor_repeats(void **state)
{
	struct rig r;

	(void)state;
	rig_open(&r, "at = \"02:30\";", "03-29 12:00");
	back_up(&r);
	runs(&r, "04-02 00:00", "03-30 02:30, 03-31 03:00, 04-01 02:30");
	r.now_ms = moment("10-25 12:00");
	back_up(&r);
	runs(&r, "10-29 00:00", "10-26 02:30, 10-27 02:30, 10-28 02:30");
	rig_close(&r);

	rig_open(&r, "every = \"2 d\"; at = \"0:00\";", "03-28 12:00");
	back_up(&r);
	runs(&r, "04-03 12:00", "03-29 00:00, 03-31 00:00, 04-02 00:00");
	rig_close(&r);
}

static void
failures_are_retried(void **state)
{
	struct rig r;

	(void)state;
	rig_open(&r, "at = \"02:30\";", "06-03 12:00");
	back_up(&r);
	r.failing = true;
	runs(&r, "06-04 06:00", "06-04 02:30, 06-04 04:54");
	r.failing = false;
	runs(&r, "06-06 00:00", "06-04 07:18, 06-05 02:30");
	rig_close(&r);
}

static void
a_lock_is_retried_soon(void **state)
{
	struct rig r;

	(void)state;
	rig_open(&r, "at = \"02:30\";", "06-03 02:30");
	notice_apply(r.model,
	    &(struct notice){ NOTICE_BACKUP_TRIED, 0, "db", "any words",
		r.now_ms + NOTICE_LASTING_MS });
	note(&r, NOTICE_BACKUP_LOCKED);
	runs(&r, "06-04 00:00", "06-03 02:40");
	rig_close(&r);
}

static void
intervals_count_from_the_last_backup(void **state)
{
	struct rig r;

	(void)state;
	rig_open(&r, "every = \"daily\";", "06-03 12:00");
	runs(&r, "06-05 00:00", "06-03 12:00, 06-04 11:53");
	r.conf.clusters[0].read_only = true;
	runs(&r, "06-07 00:00", "");
	rig_close(&r);

	rig_open(&r, "keep_last = 2;", "06-03 12:00");
	runs(&r, "06-05 00:00", "");
	rig_close(&r);
}

static void
a_clock_set_back_stops_nothing(void **state)
{
	struct rig r;

	(void)state;
	rig_open(&r, "every = \"daily\";", "12-24 12:00");
	back_up(&r);
	r.now_ms = moment("06-03 12:00");
	runs(&r, "06-05 00:00", "06-03 12:00, 06-04 11:53");
	rig_close(&r);

	rig_open(&r, "at = \"02:30\";", "12-24 02:30");
	back_up(&r);
	r.now_ms = moment("06-03 12:00");
	runs(&r, "06-05 00:00", "06-03 12:00, 06-04 02:30");
	rig_close(&r);
}

static void
settings_print_back(void **state)
{
	static const char *const cases[][2] = {
		{ "every = \"6h\";", "every = \"6 h\"; }" },
		{ "every = \"Weekly\";", "every = \"7 d\"; }" },
		{ "at = \"2:30\";", "every = \"1 d\"; at = \"2:30\"; }" },
		{ "verify_every = \"daily\";", "verify_every = \"1 d\"; }" },
	};

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
		struct conf_errors errs;
		struct conf c;
		struct buf out;

		assert_int_equal(read_conf(&c, &errs, cases[i][0]), 0);
		buf_init(&out, 1 << 16);
		conf_print(&c, &out);
		assert_non_null(strstr(out.p, cases[i][1]));
		buf_free(&out);
		conf_errors_free(&errs);
		conf_free(&c);
	}
}

static void
bad_settings_are_explained(void **state)
{
	static const char *const cases[][2] = {
		{ "every = \"36 h\"; at = \"02:30\";", "whole days" },
		{ "at = \"02:30\"; every = \"0 s\";", "whole days" },
		{ "every = \"monthly\";", "\"daily\", \"weekly\" or a" },
		{ "at = \"24:00\";", "time of day" },
		{ "at = \"2:60\";", "time of day" },
		{ "at = \"2:3\";", "time of day" },
		{ "at = \"230\";", "time of day" },
		{ "at = \":30\";", "time of day" },
		{ "at = \"2:30 pm\";", "time of day" },
	};

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
		struct conf_errors errs;
		struct conf c;

		assert_int_equal(read_conf(&c, &errs, cases[i][0]), -1);
		assert_int_equal(errs.n, 1);
		assert_int_equal(errs.v[0].line, 2);
		assert_non_null(strstr(errs.v[0].text, cases[i][1]));
		conf_errors_free(&errs);
		conf_free(&c);
	}
}

static void
a_shutdown_keeps_to_its_hour(void **state)
{
	struct rig r;

	(void)state;
	rig_open(&r, "every = \"daily\"; at = \"02:00\"; stop = true;",
	    "06-03 12:00");
	r.guard_with_running_vm = true;
	runs(&r, "06-04 12:00", "06-04 02:00");
	r.failing = true;
	runs(&r, "06-06 03:00", "06-05 02:00, 06-05 04:24, 06-06 02:00");
	rig_close(&r);

	rig_open(&r, "every = \"weekly\"; at = \"23:30\"; stop = true;",
	    "06-04 12:00");
	r.guard_with_running_vm = true;
	runs(&r, "06-11 00:00", "06-04 23:30, 06-09 23:30");
	rig_close(&r);
}

static void
a_queued_shutdown_has_a_deadline(void **state)
{
	const struct confstore_list stores = { { CONFSTORE_MAIN }, 1 };
	char name[] = "db";
	const struct vm vm = { .name = name, .ncopies = 1 };
	struct rig r;

	(void)state;
	rig_open(&r, "every = \"weekly\"; at = \"23:30\"; stop = true;",
	    "06-04 23:45");
	model_tick(r.model, MONO_ZERO, r.now_ms, &(struct mono){ 0 });
	assert_int_equal(backup_latest_stop_ms(&vm, &stores, r.model),
	    moment("06-05 02:30"));
	rig_close(&r);

	rig_open(&r, "every = \"6h\"; stop = true;", "06-04 23:45");
	assert_int_equal(backup_latest_stop_ms(&vm, &stores, r.model), 0);
	rig_close(&r);
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(first_backup_does_not_wait),
		cmocka_unit_test(manual_backups_move_nothing),
		cmocka_unit_test(missed_backups_are_caught_up_once),
		cmocka_unit_test(summer_time_neither_skips_nor_repeats),
		cmocka_unit_test(failures_are_retried),
		cmocka_unit_test(a_lock_is_retried_soon),
		cmocka_unit_test(intervals_count_from_the_last_backup),
		cmocka_unit_test(a_clock_set_back_stops_nothing),
		cmocka_unit_test(a_shutdown_keeps_to_its_hour),
		cmocka_unit_test(a_queued_shutdown_has_a_deadline),
		cmocka_unit_test(settings_print_back),
		cmocka_unit_test(bad_settings_are_explained),
	};

	setenv("TZ", "CET-1CEST,M3.5.0,M10.5.0/3", 1);
	tzset();
	return cmocka_run_group_tests(tests, NULL, NULL);
}
