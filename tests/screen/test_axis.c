/* The Backups tab's time axis and the file browser's steps between backups, on
 * fixed inventories. The scene's clock shows 2026-09-21 14:14 UTC. */
#include <stdio.h>
#include <string.h>

#include "core/base/prng.h"
#include "core/model/inventory.h"
#include "tests/lib/need.h"
#include "tests/lib/scene_look.h"
#include "tests/lib/unit.h"
#include "tui/console/app_cmd.h"
#include "tui/console/app_sheet.h"
#include "tui/console/command_row.h"
#include "tui/views/axis.h"

static struct scene s;

#define SHOWS(text)     assert_true(scene_shows(&s, text))
#define SHOWS_NOT(text) assert_false(scene_shows(&s, text))
#define HOUR_MS         INT64_C(3600000)

#define COPY(vm, id, verified, store, flags, note, kb)                         \
	"\tbackup\tprod\t" vm "\t" id "\t1024\tcrash\t" verified               \
	"\t\t\t" store "\t" flags "\t" note "\t\t" kb "\n"
#define BACKUP(vm, id, flags, kb) COPY(vm, id, "", "", flags, "", kb)

#define SPRING "20260401T023000Z"
#define SUNDAY "20260920T023000Z"
#define NINE   "20260921T090000Z"
#define TEN    "20260921T100000Z"
#define ELEVEN "20260921T110000Z"
#define TWO    "20260921T140000Z"

/* clang-format off */
#define POINTS \
	BACKUP("db1", SUNDAY, "", "2048") \
	BACKUP("db1", ELEVEN, "", "2048") \
	BACKUP("old", SUNDAY, "", "") \
	COPY("web1", SPRING, "", "", "kept", "before the move", "") \
	COPY("web1", SUNDAY, "FAILED 2026-09-21", "", "", "", "1024") \
	COPY("web1", SUNDAY, "ok 2026-09-21", "vault", "", "", "1024") \
	BACKUP("web1", NINE, "", "4096") \
	BACKUP("web1", TEN, "held", "1024") \
	BACKUP("web1", ELEVEN, "surge", "6291456") \
	BACKUP("web1", TWO, "", "2048")
/* clang-format on */
#define END                                                                    \
	"alpha\tlisted\nbeta\tlisted\ngamma\tlisted\ndelta\tlisted\n\tlisted"  \
	"\n"
#define LISTED POINTS END

/* The listing that the console has asked for arrives. */
static void
answer(const char *text)
{
	inventory_read(s.model, text, strlen(text));
	s.app.fx.inventory.parts = 0;
	assert_true(app_sheet_follow(&s.app));
}

static void
open_at_web1(void)
{
	scene_press(&s, ":web1<Enter>H");
	assert_int_equal(s.app.fx.inventory.parts, WANT_BACKUPS | WANT_POOLS);
	answer(LISTED);
}

/* The backup that a command would get; "" for none. */
static const char *
chosen(void)
{
	struct command_row row;

	command_row(&s.app, &row);
	return row.about.backup != NULL ? row.about.backup : "";
}

/* --- The axis --- */

static void
time_runs_from_left_to_right(void **state)
{
	(void)state;
	for (int w = 40; w <= 300; w += 13) {
		struct listview_layout l = { .rows.w = w, .outer.end_x = 12 };
		struct track_point p = { .kind = TRACK_BACKUP };
		int last = w, columns = 0;
		struct axis a;

		axis_make(&a, &l, s.wall_ms);
		for (int hours = -2; hours < 400 * 24; hours++) {
			int x;

			p.ms = s.wall_ms - hours * HOUR_MS;
			x = axis_column(&a, &p);
			assert_in_range(x, l.outer.end_x + 1, last);
			if (hours > 0 && hours < AXIS_HOURS)
				assert_true(x < last);
			columns += x < last;
			last = x;
		}
		if (w - l.outer.end_x >= AXIS_LEAST_W)
			assert_int_equal(columns, AXIS_SLOTS);
		p.ms = -1;
		assert_int_equal(axis_column(&a, &p), last);
	}
}

static void
points_differ_without_colour(void **state)
{
	(void)state;
	open_at_web1();
	assert_true(scene_shows_at_cursor(&s, "web1"));
	assert_true(scene_shows_at_cursor(&s, "surge"));
	assert_true(scene_shows_at_cursor(&s, "▅■!  •"));
	s.app.ascii = true;
	assert_true(scene_shows_at_cursor(&s, "=K!  o"));
	SHOWS("o backup K kept S snapshot A set aside ! surge x failed");
}

static void
left_and_right_choose_a_point(void **state)
{
	(void)state;
	open_at_web1();
	app_resize(&s.app, 120, 40);
	SHOWS("Backup of today 14:00, 14 min ago.");
	SHOWS("The last backup before the surge: today 10:00.");
	scene_press(&s, "<Right>");
	SHOWS("This is the newest point of web1.");
	scene_press(&s, "<Left>");
	SHOWS("Surge: 6.0G changed");
	scene_press(&s, "h");
	SHOWS("It is kept until you");
	assert_string_equal(chosen(), TEN);
	scene_press(&s, "hh");
	SHOWS("Backup of yesterday 02:30");
	SHOWS("It is damaged in the store main.");
	scene_press(&s, "hh");
	SHOWS("Kept: before the move.");
	SHOWS("This is the oldest point of web1.");
	assert_string_equal(chosen(), SPRING);
}

static void
the_choice_is_a_time_in_other_rows(void **state)
{
	(void)state;
	open_at_web1();
	scene_press(&s, "<Left><Left>/db1<Enter>");
	assert_string_equal(chosen(), SUNDAY);
	scene_press(&s, "<Esc>/web1<Enter>");
	assert_string_equal(chosen(), TEN);
}

static void
the_choice_outlasts_a_listing(void **state)
{
	(void)state;
	open_at_web1();
	scene_press(&s, "<Left><Left>T");
	answer(LISTED);
	SHOWS("vault");
	scene_press(&s, "<Esc>");
	answer(BACKUP("web1", NINE, "", "") BACKUP("web1", TEN, "", "")
		BACKUP("web1", TWO, "", "") END);
	assert_string_equal(chosen(), TEN);
}

static void
a_click_chooses_the_nearest_point(void **state)
{
	struct canvas c;
	int y;

	(void)state;
	open_at_web1();
	canvas_init(&c, s.app.w, s.app.h);
	app_draw(&s.app, &c);
	y = c.cursor_y;
	for (int x = 0; x < c.w; x++)
		if (canvas_at(&c, x, y)->cp[0] == '!')
			app_mouse(&s.app, (struct mouse){ MOUSE_PRESS, x, y });
	canvas_free(&c);
	assert_string_equal(chosen(), ELEVEN);
}

static void
no_points_and_unknown_points_differ(void **state)
{
	(void)state;
	scene_press(&s, ":web2<Enter>H");
	SHOWS("Reading ...");
	answer(LISTED);
	assert_string_equal(s.app.ui.list.table.rows[2].about.vm, "web1");
	assert_true(scene_shows_at_cursor(&s, "no points yet"));
	SHOWS("web2 has no backup or snapshot.");
	scene_press(&s, "d");
	SHOWS("That key needs a backup");
	scene_press(&s, "1H");
	answer("\terror\tvault does not answer\n" END);
	SHOWS("unknown: a store cannot be listed");
	SHOWS("vault does not answer");
	SHOWS_NOT("no points yet");
	SHOWS_NOT("has no backup");
}

/* --- Commands --- */

static void
assert_form(const char *command, const char *option, const char *value)
{
	const struct verb_call *call = &s.app.ui.form.form.call;

	answer(LISTED);
	assert_int_equal(app_layer(&s.app)->view, VIEW_FORM);
	assert_string_equal(call->verb->name, command);
	assert_string_equal(call->args.v[0], "web1");
	assert_string_equal(verb_call_option(call, option), value);
}

static void
leave_form(void)
{
	scene_press(&s, "<Esc>");
	assert_true(app_sheet_follow(&s.app));
	answer(LISTED);
}

static void
keys_act_on_the_chosen_backup(void **state)
{
	static const char *const keys[][2] = { { "r", "backup restore" },
		{ "t", "backup test" }, { "d", "backup delete" } };

	(void)state;
	open_at_web1();
	scene_press(&s, "<Left><Left><Left><Left>");
	for (size_t i = 0; i < sizeof keys / sizeof keys[0]; i++) {
		scene_press(&s, keys[i][0]);
		assert_form(keys[i][1], "--backup", SUNDAY);
		assert_string_equal(verb_call_option(&s.app.ui.form.form.call,
					"--store"),
		    "vault");
		leave_form();
	}
	scene_press(&s, "K"); /* it marks every store */
	assert_form("backup keep", "--backup", SUNDAY);
	assert_null(verb_call_option(&s.app.ui.form.form.call, "--store"));
	leave_form();
	scene_press(&s, "f");
	assert_string_equal(s.app.fx.inventory.backup, SUNDAY);
	assert_string_equal(s.app.fx.inventory.store, "vault");
}

static void
enter_offers_the_ways_back(void **state)
{
	const struct verb_call *asked = &s.app.ui.act.call;

	(void)state;
	open_at_web1();
	scene_press(&s, "<Left><Left><Enter>");
	SHOWS("web1 at 2026-09-21 10:00");
	SHOWS("> f Files");
	SHOWS_NOT("Undo");
	scene_press(&s, "isolated<Enter>");
	assert_form("rewind --to", "--to", TEN);
	assert_true(verb_call_flag(&s.app.ui.form.form.call, "--isolated"));
	leave_form();
	scene_press(&s, "<Enter><Down><Enter>");
	assert_form("rewind --to", "--as", "web1-copy");
	assert_false(verb_call_flag(&s.app.ui.form.form.call, "--isolated"));
	leave_form();
	scene_press(&s, "<Enter>rewind<Enter>");
	assert_string_equal(verb_call_option(asked, "--to"), TEN);
	assert_null(verb_call_option(asked, "--as"));
	assert_true(s.app.ui.act.insist);
}

static void
the_schedule_is_shown_and_changed(void **state)
{
	(void)state;
	open_at_web1();
	app_resize(&s.app, 200, 60);
	SHOWS("No backup to main is scheduled. Keeps the last 3");
	scene_press(&s, "s");
	assert_form("protect", "--replica", "none");
	SHOWS("Keep monthly");
}

static void
hours_between_the_nights_are_the_schedule(void **state)
{
	(void)state;
	scene_free(&s);
	scene_init_simulated(&s,
	    "simulator = { generate = { hosts = 1; vms = 1; }; };\n"
	    "backups = ( { match = \"*\"; at = \"02:30\"; hourly = true; } );",
	    5);
	app_resize(&s.app, 200, 60);
	scene_press(&s, "H");
	answer("\tlisted\n");
	SHOWS("Backed up hourly to main. Keeps the last 3, 24 hourly");
}

static void
a_vm_that_is_gone_offers_its_restore(void **state)
{
	(void)state;
	open_at_web1();
	scene_press(&s, "/old<Enter>");
	assert_true(scene_shows_at_cursor(&s, "no VM"));
	scene_press(&s, "<Enter>");
	SHOWS("old at 2026-09-20 02:30");
	SHOWS_NOT("Rewind");
	scene_press(&s, "restore<Enter>");
	assert_string_equal(s.app.ui.form.form.call.verb->name,
	    "backup restore");
}

#define DELETED "deleted.old-deleted." TEN ".."

static void
a_deleted_vm_comes_back_from_its_disks(void **state)
{
	(void)state;
	scene_press(&s, "H");
	answer(POINTS
	    "alpha\tvolume\t/dev/vg0/" DELETED "root\t1024\n"
	    "alpha\tformer\t/etc/xen/" DELETED "old.cfg.disabled\t"
	    "name = 'old'; disk = [ '/dev/vg0/root,raw,xvda,w' ]\n" END);
	scene_press(&s, "/old<Enter>");
	assert_true(scene_shows_at_cursor(&s, "deleted"));
	scene_press(&s, "r");
	assert_string_equal(verb_call_option(&s.app.ui.act.call, "--to"),
	    "old-deleted");
}

static void
an_unreachable_host_proves_no_absence(void **state)
{
	(void)state;
	scene_pass(&s, 60, 0xf & ~(1u << GAMMA));
	open_at_web1();
	scene_press(&s, "/old<Enter>");
	assert_true(scene_shows_at_cursor(&s, "unknown"));
	SHOWS_NOT("Press r");
}

static void
a_screen_reader_gets_the_table(void **state)
{
	(void)state;
	reader_set(&s.app, true);
	scene_press(&s, "H");
	answer(LISTED);
	assert_false(s.app.ui.list.table.has_axis);
	assert_string_equal(chosen(), ELEVEN);
}

static void
the_selected_row_shows_at_every_size(void **state)
{
	static const char *const keys[] = { "<Left>", "<Right>", "j", "k",
		"<PgDn>", "<Home>", ">" };
	struct prng dice;

	(void)state;
	prng_init(&dice, 1);
	open_at_web1();
	for (unsigned i = 0; i < cases_of(3000); i++) {
		const struct sheet_list *list = &s.app.ui.list;
		char name[5];

		app_resize(&s.app, 40 + (int)prng_below(&dice, 170),
		    8 + (int)prng_below(&dice, 60));
		scene_press(&s, keys[prng_below(&dice, 7)]);
		snprintf(name, sizeof name, "%.4s",
		    list->table.rows[list->row].about.vm);
		assert_true(scene_shows_at_cursor(&s, name));
	}
}

/* --- The file browser --- */

#define CHOSEN(id) POINTS "\tchosen\tprod\tweb1\t" id "\t\t\n"
#define LISTS(id, directory, lines)                                            \
	CHOSEN(id) "\tdirectory\t" directory "\t0\n" lines END
#define FAILS(id, why) CHOSEN(id) "\terror\t" why "\n" END
#define FOLDER(name)   "\tfile\t" name "\t16877\t0\t0\t0\t0\t\n"
#define PLAIN(name)    "\tfile\t" name "\t33188\t0\t0\t9\t0\t\n"

static void
assert_asks(const char *id, const char *path)
{
	assert_int_not_equal(s.app.fx.inventory.parts & WANT_FILES, 0);
	assert_string_equal(s.app.fx.inventory.backup, id);
	assert_string_equal(s.app.fx.inventory.path, path);
}

static void
browse_b(void)
{
	scene_press(&s, ":backup ls web1 /srv/data --backup 12:00<Enter>");
	answer(LISTS(ELEVEN, "/srv/data", PLAIN("a") PLAIN("b") PLAIN("c")));
	scene_press(&s, "<Down>");
	SHOWS("backup of 2026-09-21 11:00");
}

static void
brackets_open_the_neighbours(void **state)
{
	(void)state;
	browse_b();
	scene_press(&s, "]");
	assert_asks(TWO, "/srv/data");
	answer(LISTS(TWO, "/srv/data", PLAIN("0") PLAIN("a") PLAIN("b")));
	SHOWS("backup of 2026-09-21 14:00");
	SHOWS("web1 " TWO " /srv/data");
	assert_true(scene_shows_at_cursor(&s, "  b"));
	scene_press(&s, "]");
	SHOWS("This is the newest backup of web1.");
	scene_press(&s, "[[");
	assert_asks(TEN, "/srv/data");
	answer(LISTS(TEN, "/srv/data", PLAIN("a") PLAIN("c")));
	SHOWS("This backup has no /srv/data/b.");
	assert_true(scene_shows_at_cursor(&s, "  c"));
}

static void
a_missing_directory_is_no_detour(void **state)
{
	(void)state;
	browse_b();
	scene_press(&s, "[");
	answer(FAILS(TEN, "the backup has no /srv/data"));
	assert_asks(TEN, "/srv");
	answer(LISTS(TEN, "/srv", FOLDER("www")));
	SHOWS("This backup has no /srv/data.");
	scene_press(&s, "[");
	assert_asks(NINE, "/srv/data");
	answer(LISTS(NINE, "/srv/data", PLAIN("a") PLAIN("b")));
	assert_true(scene_shows_at_cursor(&s, "  b"));
}

static void
an_error_is_no_missing_path(void **state)
{
	(void)state;
	browse_b();
	scene_press(&s, "[");
	answer(FAILS(TEN, "cannot read /srv/data"));
	answer(LISTS(TEN, "/srv", FOLDER("data")));
	SHOWS("/srv/data cannot be listed in this backup");
	scene_press(&s, "[");
	for (int depth = 0; depth < 3; depth++)
		answer(FAILS(NINE, "the store does not answer"));
	SHOWS("the store does not answer");
	SHOWS_NOT("has no");
	scene_press(&s, "]");
	assert_asks(TEN, "/srv/data");
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		SCENE_TEST(time_runs_from_left_to_right, &s),
		SCENE_TEST(points_differ_without_colour, &s),
		SCENE_TEST(left_and_right_choose_a_point, &s),
		SCENE_TEST(the_choice_is_a_time_in_other_rows, &s),
		SCENE_TEST(the_choice_outlasts_a_listing, &s),
		SCENE_TEST(a_click_chooses_the_nearest_point, &s),
		SCENE_TEST(no_points_and_unknown_points_differ, &s),
		SCENE_TEST(keys_act_on_the_chosen_backup, &s),
		SCENE_TEST(enter_offers_the_ways_back, &s),
		SCENE_TEST(the_schedule_is_shown_and_changed, &s),
		SCENE_TEST(hours_between_the_nights_are_the_schedule, &s),
		SCENE_TEST(a_vm_that_is_gone_offers_its_restore, &s),
		SCENE_TEST(a_deleted_vm_comes_back_from_its_disks, &s),
		SCENE_TEST(an_unreachable_host_proves_no_absence, &s),
		SCENE_TEST(a_screen_reader_gets_the_table, &s),
		SCENE_TEST(the_selected_row_shows_at_every_size, &s),
		SCENE_TEST(brackets_open_the_neighbours, &s),
		SCENE_TEST(a_missing_directory_is_no_detour, &s),
		SCENE_TEST(an_error_is_no_missing_path, &s),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
