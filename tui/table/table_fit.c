/* Fits columns to the width there is. Which come into question, and in which
 * order, is the user's choice or, without one, the registry's. The name is
 * always there; the others are added by rank while the name keeps a reasonable
 * width, then what is left makes the elastic ones wider. What finds no room
 * that way makes further pages, each behind the name again, so that every
 * column can be seen on any screen. */
#include <string.h>

#include "tui/table/table.h"
#include "tui/widgets/layout.h"

struct want {
	uint8_t column;
	int least, most, rank;
	int page; /* -1: none yet */
};

struct wants {
	struct want v[TABLE_MAX];
	size_t n, name; /* name: its index */
	bool chosen;    /* by the user */
};

static bool
in_mode(const struct column *col, const struct ui *ui)
{
	unsigned modes = ui->flat ? COLUMN_FLAT : COLUMN_TREE;

	if (ui->flat && ui->clusters > 1)
		modes |= COLUMN_CLUSTERS;
	if (ui->replicas)
		modes |= COLUMN_REPLICAS;
	if (ui->home.journal)
		modes |= COLUMN_JOURNAL;
	return ((unsigned)col->mode & modes) != 0;
}

static void
add(struct wants *ws, size_t column, int width)
{
	const struct column *col = &table_columns[column];
	struct want *w = &ws->v[ws->n];

	*w = (struct want){ (uint8_t)column, col->width, col->most, col->rank,
		-1 };
	if (width > 0)
		w->least = w->most = width;
	if (w->rank == 0)
		ws->name = ws->n;
	ws->n++;
}

static void
set_rank(struct wants *ws, const char *id, int rank)
{
	size_t column = table_find(id);

	for (size_t i = 0; i < ws->n; i++)
		if (ws->v[i].column == column)
			ws->v[i].rank = rank;
}

/* The program's own choice depends on what there is to show. */
static void
adapt(struct wants *ws, const struct ui *ui, int width)
{
	enum { AFTER_CPU = 3, AFTER_MEMORY = 4, AT_80_COLUMNS = 6, LAST = 30 };
	enum { AROUND_NAME = 6, GROUP_W = 18 };
	struct want *name = &ws->v[ws->name];
	size_t bar = table_find("cpubar");
	int needed = ui->home.name_w + AROUND_NAME;

	if (ui->sort == table_find("cpu"))
		set_rank(ws, "cpubar", AFTER_MEMORY);
	else
		set_rank(ws, "cpu", LAST);
	if (ui->waits || ui->sort == table_find("waits")) {
		set_rank(ws, "waits", AFTER_CPU);
		set_rank(ws, "cluster", AFTER_CPU + 1);
		set_rank(ws, "memory", AFTER_CPU + 1);
	}
	if (ui->addresses) {
		set_rank(ws, "ip", AT_80_COLUMNS);
		set_rank(ws, "replica", AT_80_COLUMNS + 1);
		set_rank(ws, "membar", AT_80_COLUMNS + 2);
		set_rank(ws, "pool", AT_80_COLUMNS + 2);
	}
	/* Beside the side pane, only one of the two fits. */
	if (ui->addresses && (ui->home.side || ui->home.side_due)) {
		set_rank(ws, "replica", AT_80_COLUMNS);
		set_rank(ws, "ip", AT_80_COLUMNS + 1);
	}
	if (ui->home.tiles || ui->flat) {
		set_rank(ws, "membar", LAST);
		set_rank(ws, "pool", LAST);
	}
	/* It grows at other widths than the name, so no column has to go. */
	for (struct want *w = ws->v; w < ws->v + ws->n; w++)
		if (w->column == bar && width > 80)
			w->least += width < 160 ? (width - 81) / 16 : 4;
	if (needed < name->most)
		name->most = needed > GROUP_W ? needed : GROUP_W;
}

static void
gather(struct wants *ws, const struct ui *ui, int width)
{
	const struct colset *cs = &ui->columns;

	ws->n = ws->name = 0;
	ws->chosen = cs->n > 0;
	for (size_t i = 0; i < cs->n; i++)
		add(ws, cs->v[i].column, cs->v[i].width);
	for (size_t i = 0; cs->n == 0 && i < table_ncolumns; i++)
		if (in_mode(&table_columns[i], ui))
			add(ws, i, 0);
	if (cs->n == 0)
		adapt(ws, ui, width);
}

/* The least width of the name: more on wide screens, and never so much that
 * nothing else had room. */
static int
least_name(const struct wants *ws, int width)
{
	const struct want *w = &ws->v[ws->name];
	int least = width / 4, most = ws->chosen ? 20 : w->most;

	least = least < 12 ? 12 : least > most ? most : least;
	if (w->least == w->most)
		least = w->least;
	return least > width - 12 ? width - 12 : least;
}

/* Columns needed by all of one rank, with a blank before each. */
static int
rank_width(const struct wants *ws, int rank)
{
	int w = 0;

	for (size_t i = 0; i < ws->n; i++)
		if (ws->v[i].rank == rank)
			w += ws->v[i].least + 1;
	return w;
}

/* Page 0: by rank, until one does not fit; what the user chose, as much of it
 * as fits. */
static void
first_page(struct wants *ws, int room)
{
	for (int rank = 1; rank < 100; rank++) {
		int w = rank_width(ws, rank);

		if (w > room && !ws->chosen)
			return;
		if (w > room)
			continue;
		for (size_t i = 0; w > 0 && i < ws->n; i++)
			if (ws->v[i].rank == rank)
				ws->v[i].page = 0;
		room -= w;
	}
}

/* Then what is left, in order, at least one on each. Returns how many pages
 * there are. */
static int
further_pages(struct wants *ws, int room)
{
	int page = 0, left = 0;

	for (size_t i = 0; i < ws->n; i++) {
		struct want *w = &ws->v[i];

		if (w->page >= 0 || i == ws->name)
			continue;
		if (w->least + 1 > room) /* cut, but to be seen */
			w->least = room - 1;
		if (page == 0 || w->least + 1 > left) {
			page++;
			left = room;
		}
		w->page = page;
		left -= w->least + 1;
	}
	return page + 1;
}

static int
place(struct table_layout *t, const struct wants *ws, int page, int name_w)
{
	int used = 0;

	t->n = 0;
	for (size_t i = 0; i < ws->n; i++) {
		const struct want *w = &ws->v[i];

		if (i != ws->name && w->page != page)
			continue;
		t->v[t->n].column = w->column;
		t->v[t->n].w = i == ws->name ? name_w : w->least;
		used += t->v[t->n].w + (t->n > 0);
		t->n++;
	}
	return used;
}

/* Makes elastic columns wider, the name first; and the name again by what
 * nobody else took, unless the user gave it a width. */
static void
stretch(struct table_layout *t, const struct wants *ws, int room)
{
	const struct want *name = &ws->v[ws->name];

	for (int pass = 0; pass < 3; pass++)
		for (size_t i = 0, k = 0; i < ws->n && k < t->n; i++) {
			const struct want *w = &ws->v[i];
			int more = pass == 2 ? room : w->most - t->v[k].w;

			if (w->column != t->v[k].column)
				continue;
			more = more < room ? more : room;
			if ((w == name) == (pass != 1) && more > 0 &&
			    (pass < 2 || name->least != name->most)) {
				t->v[k].w += more;
				room -= more;
			}
			k++;
		}
}

/* Whether this column's text would begin right where a figure ends. */
static bool
touches(const struct table_layout *t, size_t i)
{
	const struct column *col = &table_columns[t->v[i].column];

	return i > 0 && col->left && col->draw == NULL &&
	    !table_columns[t->v[i - 1].column].left;
}

/* The width that decides on the first page. No column appears that the side
 * pane of a wider screen would take away again, but for the bars it replaces. */
static int
lasting_width(int width, const struct ui *ui)
{
	int most = LAYOUT_TREE_W;

	if (!ui->home.side_due)
		return width;
	if (!ui->home.tiles && !ui->flat)
		most += table_columns[table_find("membar")].width + 1 +
		    table_columns[table_find("pool")].width + 1;
	return width < most ? width : most;
}

void
table_layout(struct table_layout *t, int width, const struct ui *ui)
{
	struct wants ws;
	int lasting = lasting_width(width, ui), name_w, x = 0, used, gaps = 0;

	gather(&ws, ui, lasting);
	name_w = least_name(&ws, lasting);
	first_page(&ws, lasting - name_w);
	t->width = width;
	t->pages = further_pages(&ws, width - name_w);
	t->page = ui->column_page % t->pages;
	used = place(t, &ws, t->page, name_w);
	for (size_t i = 0; !ws.chosen && i < t->n && used + gaps < width; i++)
		gaps += touches(t, i);
	if (name_w > ws.v[ws.name].least &&
	    ws.v[ws.name].least != ws.v[ws.name].most)
		name_w = ws.v[ws.name].least; /* it grows first */
	used = place(t, &ws, t->page, name_w);
	stretch(t, &ws, width - used - gaps);
	for (size_t i = 0; i < t->n; i++) {
		x += touches(t, i) && gaps-- > 0;
		t->v[i].x = x;
		x += t->v[i].w + 1;
	}
}
