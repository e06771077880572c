/* Home with more VMs and hosts than the screen has lines. */
#include "tests/lib/unit.h"

#include <stdio.h>

#include "core/model/recorded.h"
#include "tests/lib/scene.h"
#include "tests/lib/scene_look.h"
#include "tui/console/folding.h"

static struct scene s;

static void
simulate(int hosts, int vms)
{
	struct buf conf = BUF_INIT(BUF_UNLIMITED);

	buf_puts(&conf, "clusters = ( { name = \"c\"; hosts = (");
	for (int i = 0; i < hosts; i++)
		buf_printf(&conf,
		    "%s{ name = \"node%d\"; transport = \"sim\"; }",
		    i > 0 ? "," : "", i);
	buf_puts(&conf, "); } ); simulator = { hosts = (");
	for (int i = 0; i < hosts; i++)
		buf_printf(&conf, "%s{ name = \"node%d\"; }", i > 0 ? "," : "",
		    i);
	buf_puts(&conf, "); vms = (");
	for (int i = 0; i < vms; i++)
		buf_printf(&conf,
		    "%s{ name = \"vm%d\"; host = \"node%d\"; memory = \"128 "
		    "MiB\"; }",
		    i > 0 ? "," : "", i, i % hosts);
	buf_puts(&conf, "); };");
	scene_init_simulated(&s, conf.p, 5);
	buf_free(&conf);
}

static void
large_screens_keep_meters_and_graph(void **state)
{
	static const int clusters[][2] = { { 2, 4 }, { 2, 24 }, { 2, 30 },
		{ 6, 300 }, { 100, 300 } };

	(void)state;
	for (size_t i = 0; i < sizeof clusters / sizeof *clusters; i++) {
		simulate(clusters[i][0], clusters[i][1]);
		scene_press(&s, ":vm3<Enter>");
		for (int w = 120, h = 40; w <= 240; w += 40, h += 10) {
			app_resize(&s.app, w, h);
			assert_true(scene_shows(&s, "CPU of vm3"));
			assert_true(scene_shows(&s, " Mem "));
			assert_true(scene_shows(&s, " vm3 "));
		}
		scene_free(&s);
	}
}

static void
hidden_hosts_are_counted(void **state)
{
	(void)state;
	simulate(100, 100);
	app_resize(&s.app, 120, 40);
	assert_true(scene_shows(&s, "1-16 of 100 hosts"));
	scene_press(&s, ":node99<Enter>");
	assert_true(scene_shows(&s, "85-100 of 100 hosts"));
	scene_free(&s);
}

static void
many_hosts_open_folded_but_for_troubled_ones(void **state)
{
	struct folding f;

	(void)state;
	simulate(100, 300);
	folding_open(&f, &s.app);
	folding_follow(&f, &s.app);
	assert_int_equal(s.app.rows.n, 101);
	scene_link(&s, 2, LINK_DOWN, "no route to it", NULL);
	scene_pass(&s, 1, 0);
	folding_follow(&f, &s.app);
	assert_true(scene_shows(&s, " vm2 "));
	assert_false(scene_shows(&s, " vm1 "));
	scene_press(&s, ":node2<Enter><Left>");
	folding_follow(&f, &s.app);
	assert_int_equal(s.app.rows.n, 101);
	folding_close(&f);
	scene_free(&s);
}

static void
graphs_begin_with_the_recorded_hour(void **state)
{
	static const char *const rows[] = { "g", ":node0<Enter>",
		":vm0<Enter>" };
	struct recorded_loads hosts[2] = { 0 };
	struct recorded r = { .hosts = hosts };

	(void)state;
	simulate(2, 30);
	app_resize(&s.app, 120, 40);
	for (size_t i = 0; i < HISTORY_LEN; i++)
		history_push(&hosts[0].of[RECORDED_CPU], 990);
	r.of_vm = hosts[0];
	scene_press(&s, rows[2]);
	r.vm = s.app.ui.sel.id;
	assert_false(scene_shows(&s, "m ago"));
	recorded_attach(s.model, &r);
	for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
		scene_press(&s, rows[i]);
		assert_true(scene_shows(&s, "max 99%"));
		assert_true(scene_shows(&s, "m ago"));
	}
	scene_press(&s, ":vm2<Enter>");
	assert_false(scene_shows(&s, "m ago"));
	scene_free(&s);
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(large_screens_keep_meters_and_graph),
		cmocka_unit_test(hidden_hosts_are_counted),
		cmocka_unit_test(many_hosts_open_folded_but_for_troubled_ones),
		cmocka_unit_test(graphs_begin_with_the_recorded_hour),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
