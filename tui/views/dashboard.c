/* What home draws in the lines that the tree leaves: a tile for each host, and
 * the graphs of the selected row. */
#include "tui/views/dashboard.h"

#include <stdio.h>

#include "core/base/utf8.h"
#include "tui/table/columns.h"
#include "tui/table/graph.h"
#include "tui/table/tile.h"
#include "tui/widgets/meter.h"

/* --- Tiles --- */

static void
draw_tile_frame(struct canvas *c, struct rect r, const struct item *it)
{
	struct cell_text state = { .s = "" };
	char up[TEXT_MAX], text[64];
	int x = r.x + 1, end = r.x + r.w - 1;

	column_state(it, &state);
	canvas_box(c, r, state.style == STYLE_ALARM ? STYLE_HIGH : STYLE_RULE,
	    NULL);
	x += canvas_printf(c, x, r.y, end - x - utf8_columns(state.s) - 1,
	    STYLE_HOST, " %s ", it->host->name);
	x += canvas_text(c, x, r.y, end - x, state.style, state.s);
	canvas_put(c, x++, r.y, STYLE_NORMAL, ' ');
	text_age(up, it->host->facts.uptime_s * 1000);
	snprintf(text, sizeof text, " %u VM%s, up %s ", it->sum->running,
	    it->sum->running == 1 ? "" : "s", up);
	if (!it->stale && utf8_columns(text) <= end - x)
		canvas_right(c, x, r.y, end - x, STYLE_FAINT, text);
}

static void
draw_words(struct canvas *c, struct rect r, enum style style, const char *text)
{
	struct doc d;

	doc_init(&d, r.w, c->ascii);
	doc_text(&d, 0, style, text);
	if (d.y == 1)
		canvas_text(c, r.x + (r.w - utf8_columns(text)) / 2,
		    r.y + (r.h - 1) / 2, r.w, style, text);
	else
		canvas_blit(c, r, &d.c, 0);
	doc_free(&d);
}

static void
draw_tile(struct canvas *c, struct rect r, const struct frame *f,
    const struct host *h)
{
	const struct row row = { .id = { ROW_HOST, h->id, h->id } };
	struct item it = row_item(f, &row);
	struct rect in = { r.x + 2, r.y + 1, r.w - 4, r.h - 2 };
	int plot_h = in.h - TILE_METERS;
	enum style style;
	const char *why = table_reason(&it, &style);

	draw_tile_frame(c, r, &it);
	if (why != NULL) {
		draw_words(c, in, style, why);
		return;
	}
	meter_plot(c, (struct rect){ in.x, in.y, in.w, plot_h },
	    it.stale ? STYLE_STALE : STYLE_CPU, &h->cpu, 1000);
	if (plot_h > 0)
		canvas_text(c, in.x, in.y, in.w, STYLE_FAINT, "100%");
	tile_meters(c, (struct rect){ in.x, in.y + plot_h, in.w, TILE_METERS },
	    f->model, h);
}

/* --- Graphs --- */

/* A cluster's live hosts, added up poll by poll. */
struct total {
	int64_t sum[GRAPHS][HISTORY_LEN]; /* the newest first */
	int64_t cpus;
	struct history history[GRAPHS];
};

static void
add_host(struct total *t, const struct host *h)
{
	struct graph g[GRAPHS];

	graph_of_host(g, h);
	t->cpus += h->facts.cpus;
	for (size_t i = 0; i < GRAPHS; i++)
		for (size_t back = 0; back < g[i].h->n; back++) {
			int64_t v = history_get(g[i].h, back);

			if (v != HISTORY_GAP)
				t->sum[i][back] +=
				    i == GRAPH_CPU ? v * h->facts.cpus : v;
		}
}

/* Returns the host whose times the graphs have, or NULL if none is live. */
static const struct host *
sum_cluster(struct graph g[GRAPHS], struct total *t, const struct item *it)
{
	const struct host *oldest = NULL;

	FOR_EACH_HOST (h, it->f->model) {
		if (h->cluster != it->row->id.id || h->health != HOST_LIVE ||
		    h->facts.cpus <= 0)
			continue;
		add_host(t, h);
		if (oldest == NULL || h->cpu.n > oldest->cpu.n)
			oldest = h;
	}
	if (oldest == NULL)
		return NULL;
	graph_of_host(g, oldest);
	for (size_t i = 0; i < GRAPHS; i++) {
		const struct history *own = g[i].h;

		/* At the same place in the ring, it scrolls as rarely. */
		t->history[i].next = own->n == HISTORY_LEN ? own->next : 0;
		for (size_t back = own->n; back-- > 0;) {
			g[i].now = history_get(own, back) == HISTORY_GAP ?
			    -1 :
			    t->sum[i][back] / (i == GRAPH_CPU ? t->cpus : 1);
			history_push(&t->history[i], g[i].now);
		}
		g[i].h = &t->history[i];
	}
	g[GRAPH_MEMORY].full = it->sum->mem_kb / 1024;
	return oldest;
}

/* A row without figures of its own shows those of its host, and a host that is
 * down those of its cluster. */
static struct row_id
graphed(const struct frame *f)
{
	struct row_id id = f->ui->sel;
	const struct vm *vm =
	    id.kind == ROW_VM ? model_vm(f->model, id.id) : NULL;
	const struct host *h;

	if (id.host >= model_nhosts(f->model) ||
	    (vm != NULL && vm->ncopies > 0))
		return id;
	h = model_host(f->model, id.host);
	if (h->health == HOST_DOWN && f->rows->cluster[h->cluster].live > 0)
		return (struct row_id){ ROW_CLUSTER, h->cluster, MODEL_NONE };
	return (struct row_id){ ROW_HOST, h->id, h->id };
}

static void
draw_graphs(struct canvas *c, struct rect r, const struct frame *f)
{
	const struct row row = { .id = graphed(f) };
	struct item it = row_item(f, &row);
	const struct host *h = it.host;
	struct total total = { .cpus = 0 };
	struct graph g[GRAPHS];
	const char *name = NULL;
	char label[OBS_NAME_MAX + 8];
	size_t n = GRAPHS;

	if (row.id.kind == ROW_CLUSTER) {
		h = sum_cluster(g, &total, &it);
		name = model_conf(f->model)->clusters[row.id.id].name;
	} else if (it.copy != NULL) {
		n = graph_of_vm(g, it.vm);
		name = it.vm->name;
	} else if (h != NULL) {
		graph_of_host(g, h);
		name = h->name;
	}
	if (h == NULL || n == 0)
		return;
	for (size_t i = 0; it.stale && i < n; i++)
		g[i].style = STYLE_STALE;
	snprintf(label, sizeof label, "CPU of %s",
	    name != NULL ? name : "the VM");
	g[GRAPH_CPU].label = label;
	graph_grid(c, r, g, n, &h->when, f->now);
}

void
dashboard_draw(struct canvas *c, const struct layout *l, const struct frame *f)
{
	if (l->tiles.h > 0)
		FOR_EACH_HOST (h, f->model)
			draw_tile(c, layout_tile(l, (int)h->id), f, h);
	if (l->graphs.h > 0 && f->rows->n > 0)
		draw_graphs(c, l->graphs, f);
}
