/* The frame of all screens, and how home uses its room. */
#include <stdio.h>
#include <string.h>

#include "core/base/mem.h"
#include "core/model/inventory.h"
#include "core/model/poolfill.h"
#include "tests/lib/unit.h"

#include "tests/lib/scene.h"
#include "tests/lib/scene_look.h"
#include "tui/console/app_cmd.h"
#include "tui/table/table.h"
#include "tui/views/tabs.h"
#include "tui/views/view.h"

static struct scene s;

static void
tabs_work_from_every_tab(void **state)
{
	static const struct {
		const char *key, *shown;
	} ways[] = { { "1", "[1 VMs]" }, { "S", "[2 Storage]" },
		{ "H", "[3 Backups]" }, { "J", "[4 Jobs]" },
		{ "5", "[5 Alarms]" }, { "6", "[6 Load]" }, { "L", "[4 Jobs]" },
		{ "7", "[7 Protection]" }, { "$", "[8 Settings]" },
		{ "9", "[9 Rules]" } };

	(void)state;
	scene_jobs(&s);
	app_resize(&s.app, SCREEN_MIN_W, 15);
	for (char from[] = "1"; from[0] <= '9'; from[0]++)
		for (size_t i = 0; i < sizeof ways / sizeof ways[0]; i++) {
			scene_press(&s, from);
			scene_press(&s, ways[i].key);
			assert_true(scene_shows(&s, ways[i].shown));
		}
	scene_press(&s, "HJ<Esc>");
	assert_true(scene_shows(&s, "[3 Backups]"));
	scene_press(&s, "JLJLJLJLJLa");
	assert_true(scene_shows(&s, "[5 Alarms]"));
	scene_command(&s, "iso list", "› iso list");
}

static void
all_tabs_fit_into_80_columns(void **state)
{
	(void)state;
	scene_jobs(&s);
	for (char key[] = "1"; key[0] < '1' + TABS; key[0]++) {
		scene_press(&s, key);
		for (int i = 0; i < TABS; i++) {
			char name[32];

			snprintf(name, sizeof name,
			    '1' + i != key[0] ? " %d%s" :
				i > 0         ? " [%d %s]" :
						"[%d %s]",
			    i + 1, tabs[i].title);
			assert_true(scene_shows(&s, name));
		}
	}
}

static void
configured_keys_win_over_tabs(void **state)
{
	struct conf_key *k = conf_add_key(&s.conf);

	(void)state;
	x_replace(&k->action, "tree");
	x_replace(&k->keys, "2");
	keymap_free(&s.app.keys);
	keymap_init(&s.app.keys, &s.conf);
	scene_press(&s, "2");
	assert_true(s.app.ui.flat);
	assert_false(scene_shows(&s, "2Storage"));
}

static void
key_bar_follows_the_row(void **state)
{
	(void)state;
	scene_command(&s, "web1", "c Console  d Stop  m Migrate  R Reboot");
	scene_command(&s, "alpha", "c Shell");
	scene_command(&s, "old-mail", "u Start");
	assert_false(scene_shows(&s, "d Stop"));
	s.app.read_only = true;
	assert_false(scene_shows(&s, "u Start"));
}

static void
help_is_one_screen(void **state)
{
	static const char *const ways[] = { "1?", "1<Enter>?", "4?", "5?", "6?",
		"7?", "8?", "9?" };
	struct frame f = app_frame(&s.app);

	(void)state;
	for (size_t i = 0; i < sizeof ways / sizeof ways[0]; i++) {
		scene_press(&s, ways[i]);
		assert_in_range(view_height(&f, app_layer(&s.app), 80, false),
		    3, app_layout(&s.app).body.h);
	}
	scene_press(&s, "?G");
	assert_true(scene_shows(&s, "F-keys"));
}

/* A bit for each column. Hosts' meters stand for the bars of memory and pool.
 */
static uint64_t
shown_columns(void)
{
	struct layout l = app_layout(&s.app);
	struct table_layout t;
	uint64_t shown = 0;

	table_layout(&t, l.body.w, &s.app.ui);
	for (size_t i = 0; i < t.n; i++)
		shown |= UINT64_C(1) << t.v[i].column;
	if (l.tiles.h + l.meters.h > 0)
		shown |= UINT64_C(1) << table_find("membar") |
		    UINT64_C(1) << table_find("pool");
	return shown;
}

static void
wider_never_shows_less(void **state)
{
	(void)state;
	for (int h = 15; h <= 60; h++) {
		uint64_t columns = 0;
		bool had_graphs = false;

		for (int w = SCREEN_MIN_W; w <= 300; w++) {
			app_resize(&s.app, w, h);
			assert_int_equal(columns & ~shown_columns(), 0);
			assert_true(app_layout(&s.app).graphs.h > 0 ||
			    !had_graphs);
			columns = shown_columns();
			had_graphs = app_layout(&s.app).graphs.h > 0;
		}
	}
}

static void
graphs_follow_the_row(void **state)
{
	(void)state;
	app_resize(&s.app, 120, 40);
	assert_true(scene_shows(&s, "CPU of prod 24%"));
	scene_command(&s, "alpha", "CPU of alpha 55%");
	scene_command(&s, "web1", "CPU of web1 ");
	scene_pass(&s, 20, 0xf & ~(1u << ALPHA));
	assert_true(scene_shows(&s, "CPU of web1 - "));
	assert_false(scene_shows(&s, " now "));
	app_resize(&s.app, 159, 60);
	scene_command(&s, "prod", "max 59G"); /* alpha's past still counts */
	assert_true(scene_shows(&s, "Memory 27G"));
}

static void
take_notice(void *count, const struct notice *n)
{
	++*(int *)count;
	notice_apply(s.model, n);
}

static void
pool_meter_outlives_its_listing(void **state)
{
	static const char listing[] =
	    "alpha\tpool\tlvm\tsystem\t1048576\t0\t\t\n"
	    "alpha\tpool\tlvm\tvg0\t104857600\t78643200\t\t\n"
	    "alpha\tvolume\t/dev/vg0/data\t1048576\n"
	    "alpha\tlisted\n";
	int notes = 0;
	const struct notice_sink sink = { take_notice, &notes };

	(void)state;
	app_resize(&s.app, 120, 40);
	inventory_read(s.model, listing, strlen(listing));
	poolfill_note(s.model, &sink);
	poolfill_note(s.model, &sink);
	assert_int_equal(notes, 1);
	inventory_read(s.model, NULL, 0);
	assert_true(scene_shows(&s, "25G/100G"));
	s.wall_ms += 3600000;
	scene_pass(&s, 1, 0xf);
	assert_false(scene_shows(&s, "25G/100G"));
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		SCENE_TEST(tabs_work_from_every_tab, &s),
		SCENE_TEST(all_tabs_fit_into_80_columns, &s),
		SCENE_TEST(configured_keys_win_over_tabs, &s),
		SCENE_TEST(key_bar_follows_the_row, &s),
		SCENE_TEST(help_is_one_screen, &s),
		SCENE_TEST(wider_never_shows_less, &s),
		SCENE_TEST(pool_meter_outlives_its_listing, &s),
		SCENE_TEST(graphs_follow_the_row, &s),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
