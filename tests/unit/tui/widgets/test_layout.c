/* Screens of every size are divided without overlap and without holes. */
/* tier: all */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "tui/widgets/layout.h"

enum { MAX_W = 400, MAX_H = 130 };

static void
cover(unsigned char *cells, struct rect r, int w, int h)
{
	if (r.w == 0 || r.h == 0)
		return;
	assert_true(r.x >= 0 && r.y >= 0 && r.w > 0 && r.h > 0);
	assert_true(r.x + r.w <= w && r.y + r.h <= h);
	for (int y = r.y; y < r.y + r.h; y++)
		for (int x = r.x; x < r.x + r.w; x++)
			cells[y * w + x]++;
}

static bool
is_beside(struct rect r, struct rect tree)
{
	return r.h == 0 || r.x >= tree.x + tree.w;
}

static void
check(const struct ui *ui, int w, int h)
{
	static unsigned char cells[MAX_W * MAX_H];
	struct layout l;
	struct rect parts[13];

	layout_make(&l, ui, w, h);
	memcpy(parts, (struct rect[]){ l.header, l.titles, l.body, l.tabs,
	    l.story, l.tiles, l.graphs, l.guide, l.meters,
	    l.details, l.events, l.status, l.keys }, sizeof parts);
	memset(cells, 0, sizeof cells);
	for (size_t i = 0; i < 13; i++)
		cover(cells, parts[i], w, h);
	for (int i = 0; i < w * h; i++)
		assert_int_equal(cells[i], 1);
	/* The tree wins: what it lacks in lines, no meter or graph has taken. */
	if (l.body.h < ui->home.rows) {
		assert_true(is_beside(l.tiles, l.body));
		assert_true(is_beside(l.meters, l.body));
		assert_true(is_beside(l.graphs, l.body));
		assert_true(l.details.h == 0 || ui->details_pane == PANE_ON);
		assert_true(l.events.h == 0 || ui->events_pane == PANE_ON);
	}
	if (l.graphs.x > 0)
		assert_true(l.body.w >= LAYOUT_TREE_W && l.graphs.h >= 6);
	if (w >= 120 && h >= 40 && ui->details_pane != PANE_ON)
		assert_true(l.tiles.h + l.meters.h > 0 && l.graphs.h > 0);
	assert_true(l.body.h >= (ui->home.story > 0 ? 1 : 4) && l.body.w >= SCREEN_MIN_W);
	assert_int_equal(l.body.x, l.titles.x);
	assert_int_equal(l.body.w, l.titles.w);
}

static void
test_no_overlap(void **state)
{
	static const enum pane_wish wishes[] = { PANE_AUTO, PANE_ON,
		PANE_OFF };
	struct ui ui = { .nlayers = 1 };

	(void)state;
	for (int w = SCREEN_MIN_W; w <= MAX_W; w += 7)
		for (int h = SCREEN_MIN_H; h <= MAX_H; h += 3)
			for (int i = 0; i < 9; i++) {
				ui.details_pane = wishes[i / 3];
				ui.events_pane = wishes[i % 3];
				ui.home.hosts = 1 + w % 9 * (h % 2 ? 1 : 12);
				ui.home.rows = 4 + w * h % 50;
				ui.home.story = w % 2 * layout_story_lines(h);
				ui.guide[0] = w % 3 == 0 ? 'x' : '\0';
				check(&ui, w, h);
			}
}

static void
test_wishes(void **state)
{
	struct ui ui = { .nlayers = 1, .home = { .hosts = 2, .rows = 9 } };
	struct layout l, home;

	(void)state;
	layout_make(&l, &ui, 80, 24);
	assert_true(l.details.h == 0 && l.events.h == 0);
	assert_true(l.tiles.h == 5 && l.body.h == 9 && l.graphs.h == 5);
	layout_make(&l, &ui, 200, 60);
	assert_true(l.details.w > 40 && l.details.x == l.graphs.w);
	assert_true(l.events.h > 8 && l.events.x == l.details.x && l.body.w == 200);
	ui.home.rows = 1000;
	layout_make(&l, &ui, 200, 60);
	assert_true(l.body.h == 55 && l.body.w == 140 && l.tiles.x == 140);
	ui.details_pane = ui.events_pane = PANE_ON;
	layout_make(&l, &ui, 90, 60);
	assert_true(l.details.w == 90 && l.details.y > l.body.y);
	layout_make(&l, &ui, 80, 24);
	assert_true(l.details.h == 0 && l.events.h == 4);
	layout_make(&l, &ui, 60, 15);
	assert_true(l.details.h == 0 && l.events.h == 4);
	layout_make(&l, &ui, 60, 14);
	assert_true(l.events.h == 0);
	layout_make(&l, &ui, 140, 24);
	assert_true(l.details.h > 0);
	ui.details_pane = ui.events_pane = PANE_OFF;
	layout_make(&l, &ui, 200, 60);
	assert_true(l.details.h == 0 && l.events.h == 0);
	ui.details_pane = PANE_ON;
	ui.nlayers = 2;
	layout_make(&l, &ui, 200, 60);
	layout_home(&home, &ui, 200, 60);
	assert_true(l.details.h == 0 && home.details.h > 0);
}

static void
test_small(void **state)
{
	struct ui ui = { .nlayers = 1 };
	struct layout l;

	(void)state;
	for (int w = 0; w < SCREEN_MIN_W; w++)
		for (int h = 0; h < 30; h++) {
			layout_make(&l, &ui, w, h);
			assert_true(l.small);
			assert_true(l.body.h >= 1);
		}
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_no_overlap),
		cmocka_unit_test(test_wishes),
		cmocka_unit_test(test_small),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
