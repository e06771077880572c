/* Divides the screen. The tree is what home is for: only an incident and the
 * panes that the operator asked for take lines that it needs. The spare ones go
 * to the hosts' tiles, then to graphs, events and details. If a large screen has
 * too few, hosts and graphs go beside the tree. Views other than home have none
 * of these. */
#include "tui/widgets/layout.h"

#include "tui/widgets/box.h"
#include "tui/widgets/listhead.h"
#include "tui/widgets/usebox.h"

enum {
	FRAME_H = 4,      /* header, tabs, status line and key bar */
	TABS_FROM_H = 10, /* lower screens have neither tabs nor guide */
	LIST_KEYS_W = 120, /* on narrower ones, a list's keys take two lines */
	TILE_W = 26,
	TILE_H = 5,
	TILE_PLOT_H = 6,  /* at most, and at least half of that */
	GRAPHS_H = 3,
	GOOD_GRAPHS_H = 6,
	SIDE_FROM_W = LAYOUT_TREE_W + 28,
	SIDE_FROM_H = 22,
	SIDE_MAX_W = 64,
	EVENTS_SPARE_H = 14,
	BESIDE_AUTO_W = 160,
	DETAILS_MIN_W = 52,
	DETAILS_MAX_W = 96,
	DETAILS_MIN_H = 9,
	DETAILS_MAX_H = 24,
};

bool
rect_has(struct rect r, int x, int y)
{
	return x >= r.x && x - r.x < r.w && y >= r.y && y - r.y < r.h;
}

bool
layout_details_fit(int w, int h)
{
	return w >= LAYOUT_BESIDE_W || h >= LAYOUT_BELOW_H;
}

bool
layout_events_fit(int h)
{
	return h >= LAYOUT_EVENTS_H;
}

/* Cuts h lines off the lower end. */
static struct rect
cut_below(struct rect *r, int h)
{
	r->h -= h;
	return (struct rect){ r->x, r->y + r->h, r->w, h };
}

static struct rect
cut_above(struct rect *r, int h)
{
	r->y += h;
	r->h -= h;
	return (struct rect){ r->x, r->y - h, r->w, h };
}

static void
cut_details(struct layout *l, struct rect *list, int screen_w)
{
	int w;

	if (screen_w < LAYOUT_BESIDE_W) {
		l->details = cut_below(list, clamp(list->h * 2 / 5,
		    DETAILS_MIN_H, DETAILS_MAX_H));
		return;
	}
	w = clamp(screen_w * 2 / 5, DETAILS_MIN_W, DETAILS_MAX_W);
	list->w -= w;
	l->details = (struct rect){ list->x + list->w, list->y, w, list->h };
}

static int
lines_of_tiles(const struct rect *list, const struct home_facts *home)
{
	int fit = list->w > 2 * TILE_W ? list->w / TILE_W : 2;

	return (home->hosts + fit - 1) / fit;
}

/* What the tree and the tiles leave. Folding and filtering do not count, as
 * that would move the tree. */
static int
spare_lines(const struct rect *list, const struct home_facts *home)
{
	int rows = home->rows > home->open_rows ? home->rows : home->open_rows;

	return list->h - 1 - rows - lines_of_tiles(list, home) * TILE_H;
}

/* Columns that the operator has chosen keep their room. */
static bool
needs_side(const struct rect *list, const struct ui *ui)
{
	return list->w >= (ui->columns.n > 0 ? BESIDE_AUTO_W : SIDE_FROM_W) &&
	    list->h >= SIDE_FROM_H && ui->home.hosts > 0 &&
	    spare_lines(list, &ui->home) < GOOD_GRAPHS_H;
}

/* The hosts get at most half of it, and the graphs the rest. */
static void
cut_side(struct layout *l, struct rect *list, int hosts)
{
	int w = clamp(list->w * 3 / 10, 0, SIDE_MAX_W);

	w = clamp(w, 0, list->w - LAYOUT_TREE_W);
	list->w -= w;
	l->graphs = (struct rect){ list->x + list->w, list->y, w, list->h };
	if (hosts * TILE_H <= list->h / 2) {
		l->across = 1;
		l->tile_h = TILE_H;
		l->tiles = cut_above(&l->graphs, hosts * TILE_H);
	} else {
		l->meters = cut_above(&l->graphs, clamp(hosts + 2, 0, list->h / 2));
	}
}

/* For all hosts or none. */
static void
cut_tiles(struct layout *l, struct rect *list, const struct home_facts *home)
{
	int down = lines_of_tiles(list, home);
	int spare = spare_lines(list, home), plot;

	/* They never take the graphs that a narrower screen has. */
	if (down == 0 || spare < (home->hosts > 2 ? GRAPHS_H : 0))
		return;
	plot = clamp((spare - 2 * GRAPHS_H) / 3 / down, 0, TILE_PLOT_H);
	l->across = (home->hosts + down - 1) / down;
	l->tile_h = TILE_H + (home->hosts > 1 && plot >= TILE_PLOT_H / 2 ? plot : 0);
	if (l->tile_h < home->incident_h &&
	    down * (home->incident_h - TILE_H) <= spare)
		l->tile_h = home->incident_h;
	l->tiles = cut_above(list, down * l->tile_h);
}

struct rect
layout_tile(const struct layout *l, int host)
{
	return box_place(l->tiles, l->across, l->tile_h, host);
}

bool
layout_is_roomy(size_t rows, int h)
{
	return h > 0 && FRAME_H + TILE_H + 1 + rows <= (size_t)h;
}

int
layout_story_lines(int h)
{
	return clamp((h + 4) / 6, 2, 12);
}

static void
divide_home(struct layout *l, struct rect *list, const struct ui *ui, int h)
{
	int w = list->w, events_h = 2 + clamp(h / 10, 2, 8), spare;

	if (ui->home.story > 0)
		l->story = cut_above(list, ui->home.story);
	if (ui->events_pane == PANE_ON && layout_events_fit(h))
		l->events = cut_below(list, events_h);
	if (ui->details_pane == PANE_ON && layout_details_fit(w, h))
		cut_details(l, list, w);
	if (needs_side(list, ui)) {
		cut_side(l, list, ui->home.hosts);
		spare = list->h - 1 - ui->home.rows;
		if (ui->details_pane == PANE_AUTO && ui->home.rows > 0 &&
		    spare >= DETAILS_MIN_H)
			l->details = cut_below(list, spare);
		return;
	}
	l->side_due = w < SIDE_FROM_W &&
	    needs_side(&(struct rect){ 0, 0, SIDE_FROM_W, list->h }, ui);
	if (ui->menu != MENU_COLUMNS) /* its box would hide the titles */
		cut_tiles(l, list, &ui->home);
	spare = list->h - 1 - ui->home.rows;
	if (spare < GRAPHS_H || ui->home.rows == 0)
		return;
	l->graphs = cut_below(list, spare);
	if (ui->details_pane == PANE_AUTO && w >= BESIDE_AUTO_W &&
	    l->graphs.h >= DETAILS_MIN_H)
		cut_details(l, &l->graphs, w);
	if (ui->events_pane != PANE_AUTO || spare < EVENTS_SPARE_H)
		return;
	l->events = l->details.y == l->graphs.y ?
	    cut_below(&l->details, spare * 2 / 5) : cut_below(&l->graphs, events_h);
}

/* A title, lines, and one that tells; at any size. */
static void
divide_reader(struct layout *l, int w, int h)
{
	h = h < 3 ? 3 : h;
	*l = (struct layout){
		.main = { 0, 0, w, h - 1 },
		.titles = { 0, 0, w, 1 },
		.body = { 0, 1, w, h - 2 },
		.status = { 0, h - 1, w, 1 },
	};
}

/* Below a form or details, it would seem to be about them. */
static bool
has_guide(const struct ui *ui, int h)
{
	enum view_id view = ui->layer[ui->nlayers - 1].view;

	return h >= TABS_FROM_H && ui->guide[0] != '\0' && view != VIEW_FORM &&
	    view != VIEW_DETAIL;
}

/* The lines for a list's rows and its head. */
static int
list_lines(const struct ui *ui)
{
	/* The frame, and the keys, the guide and the titles. */
	enum { AROUND_H = FRAME_H + 3, DETAILS_H = 4 };

	return ui->screen_h - AROUND_H - DETAILS_H;
}

bool
layout_unfolds(const struct listing *t, const struct ui *ui)
{
	return !t->folded ||
	    (list_lines(ui) > 0 && t->n <= (size_t)list_lines(ui));
}

/* The rows come first, but a long list on a high screen can spare some lines.
 * What the operator folds does not count, as that would move the list. */
static int
lines_for_head(const struct listing *t, const struct ui *ui)
{
	bool unfolds = layout_unfolds(t, ui);
	int spare = list_lines(ui);
	int least = ui->screen_h >= BOX_FROM_H && !(t->folded && unfolds) ?
	    spare / 5 : 0;

	for (size_t i = 0; i < t->n && spare > least; i++)
		spare -= unfolds || !t->rows[i].inner;
	return spare;
}

/* Above the titles of a list. */
static void
cut_head(struct layout *l, const struct ui *ui)
{
	enum view_id view = ui->layer[ui->nlayers - 1].view;
	int h = view == VIEW_FORECAST ? ui->forecast.head_h : 0;

	if (view == VIEW_LIST && !ui->reader && ui->list.table.nboxes > 0)
		h = usebox_height(&ui->list.table, l->body.w, l->body.h);
	else if (view == VIEW_LIST && !ui->reader)
		h = listhead_height(&ui->list.table, l->body.w,
		    lines_for_head(&ui->list.table, ui));
	if (h == 0 || h >= l->body.h)
		return;
	l->head = (struct rect){ l->titles.x, l->titles.y, l->titles.w, h };
	l->titles.y += h;
	cut_above(&l->body, h);
}

static void
divide(struct layout *l, const struct ui *ui, bool panes, int w, int h)
{
	struct rect list;

	if (ui->reader) {
		divide_reader(l, w, h);
		if (has_guide(ui, h))
			l->guide = cut_below(&l->body, 1);
		if (panes && ui->home.story > 0)
			l->story = cut_above(&l->body, ui->home.story);
		return;
	}
	*l = (struct layout){ .small = w < SCREEN_MIN_W || h < SCREEN_MIN_H };
	if (l->small) /* what is not seen is scrolled by lines all the same */
		h = h < 5 ? 5 : h;
	l->header = (struct rect){ 0, 0, w, 1 };
	l->main = (struct rect){ 0, 1, w, h - 3 };
	l->status = (struct rect){ 0, h - 2, w, 1 };
	l->keys = (struct rect){ 0, h - 1, w, 1 };
	if (!panes && ui->layer[ui->nlayers - 1].view == VIEW_LIST &&
	    w < LIST_KEYS_W && h >= TABS_FROM_H) {
		l->keys = (struct rect){ 0, h - 2, w, 2 };
		l->status = cut_below(&l->main, 1);
	}
	if (h >= TABS_FROM_H)
		l->tabs = cut_above(&l->main, 1);
	if (has_guide(ui, h))
		l->guide = cut_below(&l->main, 1);
	list = l->main;
	if (panes && !l->small)
		divide_home(l, &list, ui, h);
	l->titles = (struct rect){ list.x, list.y, list.w, 1 };
	l->body = (struct rect){ list.x, list.y + 1, list.w, list.h - 1 };
}

void
layout_make(struct layout *l, const struct ui *ui, int w, int h)
{
	divide(l, ui, ui->nlayers == 1, w, h);
	cut_head(l, ui);
}

void
layout_home(struct layout *l, const struct ui *ui, int w, int h)
{
	divide(l, ui, true, w, h);
}
