/* What home draws in the room that the tree leaves: a tile or a line for each
 * host, and the graphs of the selected row. */
#include "tui/views/dashboard.h"

#include <stdio.h>

#include "core/base/utf8.h"
#include "core/base/words.h"
#include "tui/table/columns.h"
#include "tui/table/fates.h"
#include "tui/table/graph_recorded.h"
#include "tui/table/tile.h"
#include "tui/views/story_incident.h"
#include "tui/widgets/box.h"
#include "tui/widgets/meter.h"

/* --- Tiles --- */

enum { SCALE_W = 5 };

/* Returns what the title leaves of the upper edge. */
static struct rect
draw_tile_frame(struct canvas *c, struct rect r, const struct item *it)
{
	struct cell_text state = { .s = "" };

	column_state(it, &state);
	if (state.style == STYLE_ALARM)
		state.style = STYLE_HIGH;
	return box_draw(c, r,
	    &(struct box){ it->host->name, state.s, state.style,
		state.style == STYLE_HIGH ? STYLE_HIGH : STYLE_RULE });
}

static void
draw_uptime(struct canvas *c, struct rect edge, const struct item *it)
{
	int64_t up_s = it->host->facts.uptime_s;
	char up[TEXT_MAX], text[64];

	text_age(up, up_s >= 0 && up_s < INT32_MAX ? up_s * 1000 : -1);
	snprintf(text, sizeof text, "%u VM%s, up %s", it->sum->running,
	    words_plural(it->sum->running), up);
	if (!it->stale)
		box_note(c, edge, STYLE_FAINT, text);
}

static void
draw_proof(struct canvas *c, struct rect edge, const struct frame *f,
    const struct incident *i)
{
	char when[TEXT_MAX], text[TEXT_MAX + 16];

	text_when(when, i->found_ms, f->wall_ms);
	snprintf(text, sizeof text, "%s %s",
	    i->confirmed ? "confirmed" : "fenced", when);
	box_note(c, edge, STYLE_NORMAL, text);
}

static void
build_incident(struct doc *d, struct rect tile, const struct frame *f,
    const struct incident *i, bool ascii)
{
	doc_init(d, tile.w - 2, ascii);
	story_incident_put_tile(d, f, i, tile.h - 2);
}

int
dashboard_incident_height(const struct layout *l, const struct frame *f)
{
	enum { LEAST_W = 36, MOST_H = 14 };
	struct incident i;
	struct doc d;
	int h = 0;

	if (l->tiles.h == 0 || !story_incident_find(&i, f))
		return 0;
	if (i.kind == INCIDENT_FAILURE && i.back_ms == 0 &&
	    i.host < model_nhosts(f->model) &&
	    model_host(f->model, i.host)->health != HOST_LIVE &&
	    layout_tile(l, 0).w >= LEAST_W) {
		build_incident(&d, layout_tile(l, (int)i.host), f, &i, false);
		h = d.y + 2;
		doc_free(&d);
	}
	story_incident_free(&i);
	return h <= MOST_H ? h : 0;
}

static void
draw_incident(struct canvas *c, struct rect r, const struct item *it,
    const struct incident *i)
{
	struct doc d;

	draw_proof(c, draw_tile_frame(c, r, it), it->f, i);
	build_incident(&d, r, it->f, i, c->ascii);
	canvas_blit(c, (struct rect){ r.x + 1, r.y + 1, d.c.w, r.h - 2 }, &d.c,
	    0);
	doc_free(&d);
}

/* Why it has no figures, and where its VMs went. */
static void
draw_absence(struct canvas *c, struct rect r, const struct item *it)
{
	const struct frame *f = it->f;
	const struct incident *i = f->alarms == NULL ?
	    NULL :
	    incidents_of_host(alarms_incidents(f->alarms), it->host->id);
	char places[INCIDENT_TEXT];
	enum style style;
	const char *why = table_reason(it, &style);
	struct doc d;

	doc_init(&d, r.w, c->ascii);
	doc_text(&d, 0, style, why);
	if (i != NULL)
		doc_text(&d, 0, STYLE_NORMAL,
		    fates_places(places, i, f->model));
	canvas_blit(c, r, &d.c, 0);
	doc_free(&d);
}

static const struct history *
cpu_history(struct recorded_loads *room, const struct model *m,
    const struct host *h)
{
	struct graph cpu = { .h = &h->cpu };

	graph_recorded_host(&cpu, 1, room, m, h->id);
	return cpu.h;
}

/* All tiles have one scale, in per mille. */
static uint32_t
cpu_top(const struct model *m)
{
	uint32_t top = 250;

	FOR_EACH_HOST (h, m) {
		struct recorded_loads room;
		int64_t highest = graph_highest(cpu_history(&room, m, h));

		while (top < 1000 && highest > top)
			top *= 2;
	}
	return top;
}

static void
draw_tile(struct canvas *c, struct rect r, const struct frame *f,
    const struct host *h, uint32_t top, const struct incident *told)
{
	const struct row row = { .id = { ROW_HOST, h->id, h->id } };
	struct item it = row_item(f, &row);
	struct rect in = box_inside(r);
	int plot_h = in.h - TILE_METERS;
	struct recorded_loads room;
	enum style style;

	if (told->host == h->id) {
		draw_incident(c, r, &it, told);
		return;
	}
	draw_uptime(c, draw_tile_frame(c, r, &it), &it);
	if (table_reason(&it, &style) != NULL) {
		draw_absence(c, in, &it);
		return;
	}
	meter_plot(c,
	    (struct rect){ in.x + SCALE_W, in.y, in.w - SCALE_W, plot_h },
	    it.stale ? STYLE_STALE : STYLE_CPU, cpu_history(&room, f->model, h),
	    top, 1000);
	if (plot_h > 0) {
		canvas_text(c, in.x, in.y + plot_h - 1, SCALE_W, STYLE_FAINT,
		    "   0");
		canvas_printf(c, in.x, in.y, SCALE_W, STYLE_FAINT, "%3u%%",
		    top / 10);
	}
	tile_meters(c,
	    (struct rect){ in.x, in.y + plot_h, in.w,
		f->ui->time.mode == TIME_NOW ? TILE_METERS : TILE_POOL },
	    f->model, h);
}

/* --- A line for each host --- */

/* The part of a line for one meter. In a narrow one, the pool has no bar. */
static struct rect
meter_place(struct rect line, enum tile_meter which)
{
	enum { FIGURE_W = 5, THREE_BARS_W = 36 };
	int w = line.w >= THREE_BARS_W ? (line.w + 1) / TILE_METERS :
					 (line.w + 1 - FIGURE_W) / 2;
	int x = (int)which * w;

	if (which == TILE_POOL && line.w < THREE_BARS_W)
		return (struct rect){ line.x + line.w - FIGURE_W + 1, line.y,
			FIGURE_W - 1, 1 };
	return (struct rect){ line.x + x, line.y, w - 1, 1 };
}

static void
draw_host_line(struct canvas *c, struct rect r, int name_w,
    const struct frame *f, const struct host *h)
{
	const struct row row = { .id = { ROW_HOST, h->id, h->id } };
	struct item it = row_item(f, &row);
	struct rect rest = { r.x + name_w + 1, r.y, r.w - name_w - 1, 1 };
	struct cell_text state = { .s = "" };

	canvas_text(c, r.x, r.y, name_w,
	    h->id == f->ui->sel.host ? STYLE_HOST : STYLE_NORMAL, h->name);
	if (h->health != HOST_LIVE) {
		column_state(&it, &state);
		canvas_text(c, rest.x, r.y, rest.w, state.style, state.s);
		return;
	}
	for (enum tile_meter i = TILE_CPU; i < TILE_METERS; i++)
		tile_brief(c, meter_place(rest, i), f->model, h, i);
}

/* It shows the page that has the selected row's host. */
static void
draw_host_lines(struct canvas *c, struct rect r, const struct frame *f)
{
	int n = (int)model_nhosts(f->model), lines = r.h - 2, name_w = 5;
	int at = f->ui->sel.host < (uint32_t)n ? (int)f->ui->sel.host : 0;
	int first = at / lines * lines;
	struct rect titles;
	char count[48];

	first = first + lines > n ? n - lines : first;
	FOR_EACH_HOST (h, f->model)
		if (name_w < utf8_columns(h->name))
			name_w = utf8_columns(h->name);
	name_w = name_w < r.w / 3 ? name_w : r.w / 3;
	titles = (struct rect){ r.x + 2 + name_w, r.y, r.w - 5 - name_w, 1 };
	canvas_box(c, r, STYLE_RULE, NULL);
	canvas_text(c, titles.x, r.y, 5, STYLE_CPU, " CPU ");
	canvas_text(c, meter_place(titles, TILE_MEM).x, r.y, 5, STYLE_MEM,
	    " Mem ");
	canvas_text(c, meter_place(titles, TILE_POOL).x, r.y, 6, STYLE_DISK,
	    " Pool ");
	snprintf(count, sizeof count, " %d-%d of %d hosts ", first + 1,
	    first + lines, n);
	if (n > lines)
		canvas_right(c, r.x, r.y + r.h - 1, r.w - 1, STYLE_FAINT,
		    count);
	for (int i = 0; i < lines; i++)
		draw_host_line(c,
		    (struct rect){ r.x + 2, r.y + 1 + i, r.w - 4, 1 }, name_w,
		    f, model_host(f->model, (uint32_t)(first + i)));
}

/* --- Graphs --- */

/* A cluster's hosts, added up at the moments of one of them. A host that has
 * died still counts for the time when it lived. */
struct total {
	int64_t sum[GRAPHS][HISTORY_LEN]; /* the newest first */
	int64_t cpus[HISTORY_LEN];
	int64_t mem_kb;
	struct history history[GRAPHS];
};

static void
add_host(struct total *t, const struct host *h, const struct moments *when,
    int64_t poll_ms)
{
	struct graph g[GRAPHS];
	struct mono at, own_at;
	size_t own = 0;

	graph_of_host(g, h);
	t->mem_kb += h->facts.mem_kb;
	for (size_t back = 0; moments_get(when, back, &at); back++) {
		while (own + 1 < HISTORY_LEN &&
		    moments_get(&h->when, own, &own_at) &&
		    mono_diff_ms(own_at, at) > poll_ms / 2)
			own++;
		if (history_get(&h->cpu, own) == HISTORY_GAP ||
		    (own == 0 && h->health != HOST_LIVE &&
			mono_diff_ms(at, h->last) > poll_ms))
			continue;
		t->cpus[back] += h->facts.cpus;
		for (size_t i = 0; i < GRAPHS; i++) {
			int64_t v = history_get(g[i].h, own);

			if (v != HISTORY_GAP)
				t->sum[i][back] +=
				    i == GRAPH_CPU ? v * h->facts.cpus : v;
		}
	}
}

/* Returns the host whose times the graphs have, or NULL if none is live. */
static const struct host *
sum_cluster(struct graph g[GRAPHS], struct total *t, const struct model *m,
    uint32_t cluster)
{
	const struct host *oldest = NULL;

	FOR_EACH_HOST (h, m)
		if (h->cluster == cluster && h->health == HOST_LIVE &&
		    (oldest == NULL || h->cpu.n > oldest->cpu.n))
			oldest = h;
	if (oldest == NULL)
		return NULL;
	FOR_EACH_HOST (h, m)
		if (h->cluster == cluster && h->facts.cpus > 0)
			add_host(t, h, &oldest->when,
			    model_conf(m)->refresh_ms);
	graph_of_host(g, oldest);
	for (size_t i = 0; i < GRAPHS; i++) {
		const struct history *own = g[i].h;

		/* At the same place in the ring, it scrolls as rarely. */
		t->history[i].next = own->n == HISTORY_LEN ? own->next : 0;
		for (size_t back = own->n; back-- > 0;) {
			int64_t cpus = t->cpus[back];

			g[i].now = cpus == 0 ?
			    -1 :
			    t->sum[i][back] / (i == GRAPH_CPU ? cpus : 1);
			history_push(&t->history[i], g[i].now);
		}
		g[i].h = &t->history[i];
	}
	g[GRAPH_CPU].full = cpu_top(m);
	g[GRAPH_MEMORY].full = g[GRAPH_MEMORY].capacity = t->mem_kb / 1024;
	return oldest;
}

/* A row without figures of its own shows those of its host, and a host that is
 * down those of its cluster. */
static struct row_id
graphed(const struct frame *f, struct row_id id)
{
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

/* Of the last failure of a host in that cluster; or 0. */
static int64_t
failure_age_ms(const struct frame *f, uint32_t cluster)
{
	int64_t last_ms = 0;

	for (size_t k = 0; f->incidents != NULL && k < f->incidents->n; k++) {
		const struct incident *i = &f->incidents->v[k];

		if (i->kind == INCIDENT_FAILURE && i->cluster == cluster &&
		    i->failed_ms > last_ms && i->failed_ms < f->wall_ms)
			last_ms = i->failed_ms;
	}
	return last_ms > 0 ? f->wall_ms - last_ms : 0;
}

/* One below the other, as many as get a fair height. */
static void
stack_graphs(struct canvas *c, struct rect r, const struct graph *g, size_t n,
    const struct moments *when, struct mono now)
{
	enum { LEAST_H = 6 };
	int left = r.h / LEAST_H < (int)n ? r.h / LEAST_H : (int)n;

	for (; left > 0; left--) {
		int h = (r.h + left - 1) / left;

		graph_draw(c, (struct rect){ r.x, r.y, r.w, h }, g++, when,
		    now);
		r.y += h;
		r.h -= h;
	}
}

static void
draw_graphs(struct canvas *c, struct rect r, const struct frame *f,
    struct row_id id, enum dashboard_graphs which)
{
	const struct row row = { .id = graphed(f, id) };
	const size_t first = which == DASHBOARD_DISK ? GRAPH_DISK : GRAPH_CPU;
	struct item it = row_item(f, &row);
	const struct host *h = it.host;
	struct total total = { .mem_kb = 0 };
	struct recorded_loads room;
	struct graph g[GRAPHS];
	const char *name = NULL;
	char label[OBS_NAME_MAX + 16];
	size_t n = GRAPHS;

	if (row.id.kind == ROW_CLUSTER) {
		h = sum_cluster(g, &total, f->model, row.id.id);
		if (h != NULL)
			graph_recorded_cluster(g, n, &room, f->model,
			    row.id.id);
		name = model_conf(f->model)->clusters[row.id.id].name;
	} else if (it.copy != NULL) {
		n = graph_of_vm(g, it.vm);
		graph_recorded_vm(g, n, &room, f->model, it.vm->id);
		name = it.vm->name;
	} else if (h != NULL) {
		graph_of_host(g, h);
		graph_recorded_host(g, n, &room, f->model, h->id);
		name = h->name;
	}
	if (h == NULL || n == 0)
		return;
	for (size_t i = 0; it.stale && i < n; i++)
		g[i].style = STYLE_STALE;
	for (size_t i = 0; i < n; i++)
		g[i].failure_age_ms = failure_age_ms(f, h->cluster);
	snprintf(label, sizeof label, "%s of %s", g[first].label,
	    name != NULL ? name : "the VM");
	g[first].label = label;
	if (which == DASHBOARD_DISK)
		graph_draw(c, r, &g[first], &h->when, f->now);
	else if (r.x > 0)
		stack_graphs(c, r, g, n, &h->when, f->now);
	else
		graph_grid(c, r, g, n, &h->when, f->now);
}

void
dashboard_graphs(struct canvas *c, struct rect r, const struct frame *f,
    uint32_t vm, uint32_t host, enum dashboard_graphs which)
{
	const struct vm *v = vm != MODEL_NONE ? model_vm(f->model, vm) : NULL;

	if (v != NULL)
		draw_graphs(c, r, f, (struct row_id){ ROW_VM, vm, v->host },
		    which);
	else if (host < model_nhosts(f->model))
		draw_graphs(c, r, f, (struct row_id){ ROW_HOST, host, host },
		    which);
}

void
dashboard_draw(struct canvas *c, const struct layout *l, const struct frame *f)
{
	if (l->tiles.h > 0) {
		uint32_t top = cpu_top(f->model);
		struct incident told = { .host = MODEL_NONE };

		if (f->ui->home.incident_h > 0)
			story_incident_find(&told, f);
		FOR_EACH_HOST (h, f->model)
			draw_tile(c, layout_tile(l, (int)h->id), f, h, top,
			    &told);
		story_incident_free(&told);
	}
	if (l->meters.h > 0)
		draw_host_lines(c, l->meters, f);
	if (l->graphs.h > 0 && f->rows->n > 0)
		draw_graphs(c, l->graphs, f, f->ui->sel, DASHBOARD_ALL);
}
