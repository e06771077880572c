/* The head of the forecast: a title, the hosts to choose from, the result for
 * the chosen one, and the memory of the hosts that would survive it. Where they
 * fit, all hosts get a box with their result and their survivors. */
#include <stdio.h>
#include <stdlib.h>

#include "core/base/mem.h"
#include "core/base/utf8.h"
#include "core/base/words.h"
#include "core/model/notice.h"
#include "core/planner/prospect.h"
#include "tui/views/forecast.h"
#include "tui/views/planview.h"
#include "tui/views/view.h"
#include "tui/widgets/box.h"

enum {
	NAME_MOST = 16,
	WORD_W = 8, /* "12? down" */
	BAR_W = 64, /* of one survivor, at least */
	HOSTS_FROM_H = 12,
	TITLE_FROM_H = 18,
	AIRY_FROM_H = 30,
	BOX_W = 38,
	BOX_BARS = 4,    /* survivors in a box, at most */
	BOX_RESULTS = 2, /* lines, at least */
	LIST_H = 13,     /* that boxes leave of the screen, at least */
};

bool
forecast_has_host(const struct model *m, uint32_t host)
{
	return !conf_is_server(model_conf(m), host);
}

static const struct prospect *
prospect_of(const struct frame *f, uint32_t host)
{
	static const struct prospect unknown = { .known = false };

	return f->prospects != NULL ? &f->prospects->hosts[host] : &unknown;
}

bool
forecast_is_troubled(const struct frame *f, uint32_t host)
{
	const struct prospect *p = prospect_of(f, host);

	return p->known && p->out.lost + p->out.wait > 0;
}

/* --- Layout --- */

/* Cells of one size, filled line by line. */
struct grid {
	int y; /* from the top of the head */
	int across, down, w;
};

struct head {
	struct grid hosts, bars;
	struct box_grid boxes;
	int box_h, box_bars; /* box_h 0: there are no boxes */
	int result_y, h;
	int name_w;
	int offered; /* hosts, */
	int at,
	    first; /* among them the chosen one, and that of the first cell */
};

static int
least(int a, int b)
{
	return a < b ? a : b;
}

static struct grid
grid_for(int cells, int cell_w, int w, int most_lines)
{
	int across = w > cell_w ? w / cell_w : 1;

	return (struct grid){ .across = across,
		.down = least((cells + across - 1) / across, most_lines),
		.w = least(cell_w, w) };
}

static int
most_peers(const struct model *m)
{
	int most = 0, n = 0;

	FOR_EACH_HOST (h, m) {
		n = h->id > 0 &&
			model_host(m, h->id - 1)->cluster == h->cluster ?
		    n + 1 :
		    0;
		if (n > most && forecast_has_host(m, h->id))
			most = n;
	}
	return most;
}

/* For all hosts or none. They leave the list a third of the screen. */
static void
lay_out_boxes(struct head *l, const struct frame *f, int w, int h)
{
	const int lines = least(h - LIST_H, h * 3 / 5),
		  peers = most_peers(f->model);
	int inside;

	l->boxes = box_grid_for(l->offered, BOX_W, w);
	inside = lines / l->boxes.down - 2;
	if (f->ui->reader || w < BOX_W ||
	    inside < BOX_RESULTS + least(peers, 2))
		return;
	l->box_bars = least(least(peers, BOX_BARS), inside - BOX_RESULTS);
	l->box_h =
	    2 + least(inside, l->box_bars + BOX_RESULTS + (h >= AIRY_FROM_H));
	l->hosts.y = 1;
	l->result_y = 1 + l->boxes.down * l->box_h;
	l->h = l->result_y + 1;
}

/* It does not depend on the plan, so the list stands still while that is
 * computed. */
static struct head
lay_out(const struct frame *f, int w, int h)
{
	const struct host *chosen = model_host(f->model, f->ui->forecast.host);
	const int gap = h >= AIRY_FROM_H;
	int peers = 0, page;
	struct head l = { .name_w = 0 };

	FOR_EACH_HOST (host, f->model) {
		if (!forecast_has_host(f->model, host->id))
			continue;
		if (host == chosen)
			l.at = l.offered;
		l.offered++;
		peers += host != chosen && host->cluster == chosen->cluster;
		if (l.name_w < utf8_columns(host->name))
			l.name_w = least(utf8_columns(host->name), NAME_MOST);
	}
	l.hosts =
	    grid_for(l.offered, l.name_w + WORD_W + 3, w, h / HOSTS_FROM_H);
	l.bars = grid_for(peers, BAR_W, w, (h - 6) / 4);
	l.bars.w = w / l.bars.across;
	l.hosts.y = (h >= TITLE_FROM_H) + gap;
	l.result_y = l.hosts.y + l.hosts.down + gap;
	l.bars.y = l.result_y + 1;
	l.h = l.bars.y + l.bars.down + gap;
	page = l.hosts.across * l.hosts.down;
	l.first = page > 0 ? l.at - l.at % page : 0;
	if (l.offered > 0)
		lay_out_boxes(&l, f, w, h);
	return l;
}

int
forecast_head_height(const struct frame *f, int w, int h)
{
	return lay_out(f, w, h).h;
}

bool
forecast_head_shows_all(const struct frame *f, int w, int h)
{
	return lay_out(f, w, h).box_h > 0;
}

/* It has no size if the grid has no such cell. */
static struct rect
cell_of(const struct grid *g, struct rect head, int i)
{
	if (i < 0 || i >= g->across * g->down)
		return (struct rect){ .w = 0 };
	return (struct rect){ head.x + i % g->across * g->w,
		head.y + g->y + i / g->across, g->w, 1 };
}

/* Of the offered host i; it has no size if that is on another page. */
static struct rect
place_of(const struct head *l, struct rect head, int i)
{
	if (l->box_h == 0)
		return cell_of(&l->hosts, head, i - l->first);
	head.y += l->hosts.y;
	return box_place(head, l->boxes.across, l->box_h, i);
}

uint32_t
forecast_host_at(const struct frame *f, struct rect r, int h, int x, int y)
{
	const struct head l = lay_out(f, r.w, h);
	int i = 0;

	FOR_EACH_HOST (host, f->model)
		if (forecast_has_host(f->model, host->id) &&
		    rect_has(place_of(&l, r, i++), x, y))
			return host->id;
	return MODEL_NONE;
}

/* --- The title and the hosts --- */

/* What holds for all hosts of the cluster. */
static void
put_verdict(char *out, size_t size, const struct frame *f, uint32_t cluster,
    int room)
{
	const struct prospect_cluster *p = &f->prospects->clusters[cluster];
	unsigned hosts = 0, bad = 0;

	FOR_EACH_HOST (h, f->model) {
		if (h->cluster != cluster)
			continue;
		hosts++;
		bad += prospect_of(f, h->id)->known &&
		    prospect_of(f, h->id)->out.lost > 0;
	}
	if (bad > 0)
		snprintf(out, size, "%u of %u hosts would leave VMs down", bad,
		    hosts);
	else
		prospect_cluster_text(out, size, p, f->model);
	if (utf8_columns(out) > room)
		prospect_cluster_word(out, size, p);
}

static void
draw_title(struct canvas *c, struct rect r, const struct frame *f)
{
	uint32_t cluster = model_host(f->model, f->ui->forecast.host)->cluster;
	char verdict[400] = "";
	int x;

	r.h = 1;
	canvas_fill(c, r, STYLE_COLUMNS, ' ');
	x = 3 +
	    canvas_printf(c, r.x + 1, r.y, r.w - 2, STYLE_SORTED,
		"Forecast for %s",
		model_conf(f->model)->clusters[cluster].name);
	if (f->prospects == NULL || x >= r.w)
		return;
	put_verdict(verdict, sizeof verdict, f, cluster, r.w - x - 1);
	canvas_right(c, r.x + x, r.y, r.w - x - 1, STYLE_COLUMNS, verdict);
}

static enum style
style_of(const struct prospect *p)
{
	if (!p->known)
		return STYLE_FAINT;
	return p->out.lost > 0 ? STYLE_WARN :
	    p->out.wait > 0    ? STYLE_MID :
				 STYLE_GOOD;
}

static const char *
word_of(char out[PROSPECT_WORD], const struct prospect *p)
{
	prospect_word(out, p);
	return p->known ? out : "-";
}

static void
draw_host(struct canvas *c, struct rect r, const struct frame *f,
    const struct host *h, int name_w)
{
	const struct prospect *p = prospect_of(f, h->id);
	char word[PROSPECT_WORD];
	int x = r.x + 1;

	x += canvas_text(c, x, r.y, name_w, STYLE_HOST, h->name) + 1;
	x += canvas_text(c, x, r.y, WORD_W, style_of(p), word_of(word, p));
	if (h->id != f->ui->forecast.host)
		return;
	canvas_put(c, r.x, r.y, STYLE_TAB, '[');
	canvas_put(c, x, r.y, STYLE_TAB, ']');
	canvas_restyle(c, (struct rect){ r.x, r.y, x - r.x, 1 }, 0, STYLE_TAB);
}

/* --- The result --- */

static void
draw_result(struct canvas *c, struct rect r, const struct head *l,
    const struct frame *f)
{
	const struct replan *plan = forecast_plan(f);
	char text[NOTICE_TEXT];
	int x = r.x + 1, end = r.x + r.w;
	enum style style;

	if (l->box_h == 0 && l->offered > l->hosts.across * l->hosts.down) {
		end -= snprintf(text, sizeof text, " %d/%d ", l->at + 1,
		    l->offered);
		canvas_right(c, r.x, r.y, r.w, STYLE_LABEL, text);
	}
	x += canvas_printf(c, x, r.y, end - x, STYLE_TITLE,
	    "If %s fails: ", model_host(f->model, f->ui->forecast.host)->name);
	if (plan == NULL)
		return;
	style =
	    forecast_summary(text, sizeof text, plan) ? STYLE_WARN : STYLE_GOOD;
	x += canvas_text(c, x, r.y, end - x, style, text);
	if (forecast_is_manual(plan, f->model))
		canvas_text(c, x, r.y, end - x, STYLE_MID, ", only by hand");
}

struct survivor {
	const struct fleet_host *host;
	struct reorg_level level;
};

static bool
changes(const struct survivor *s)
{
	return s->level.before_kb != s->level.after_kb;
}

/* Those that take VMs come first, and then those with least free memory. */
static int
compare_survivors(const void *p, const void *q)
{
	const struct survivor *a = p, *b = q;
	int64_t free_a = a->host->mem_kb - a->level.after_kb;
	int64_t free_b = b->host->mem_kb - b->level.after_kb;

	if (changes(a) != changes(b))
		return changes(a) ? -1 : 1;
	if (free_a != free_b)
		return free_a < free_b ? -1 : 1;
	return (a->host > b->host) - (a->host < b->host);
}

/* Returns how many; *out is to be freed. */
static int
find_survivors(struct survivor **out, const struct replan *plan)
{
	const struct fleet *fleet = &plan->fleet;
	struct reorg_level *levels = reorg_levels(&plan->reorg, fleet);
	struct survivor *v = x_calloc(fleet->nhosts + 1, sizeof *v);
	int n = 0;

	for (uint32_t i = 0; i < fleet->nhosts; i++)
		if (!reorg_names_host(&plan->want, i) &&
		    (fleet->hosts[i].use == FLEET_OPEN ||
			fleet->hosts[i].use == FLEET_EMPTY))
			v[n++] =
			    (struct survivor){ &fleet->hosts[i], levels[i] };
	qsort(v, (size_t)n, sizeof *v, compare_survivors);
	x_free(levels);
	*out = v;
	return n;
}

static void
draw_survivors(struct canvas *c, struct rect r, const struct grid *g,
    const struct replan *plan)
{
	struct survivor *v;
	int n = find_survivors(&v, plan), cells = g->across * g->down;
	int shown = n > cells && cells > 1 ? cells - 1 : least(n, cells);
	/* Of many hosts, the untouched ones matter only if a VM finds no place.
	 */
	while (n > cells && plan->reorg.nleft == 0 && shown > 0 &&
	    !changes(&v[shown - 1]))
		shown--;
	for (int i = 0; i < shown; i++)
		plan_draw_host(c, cell_of(g, r, i), v[i].host, v[i].level,
		    &plan->mark);
	if (shown < least(n, cells))
		plan_draw_more_hosts(c, cell_of(g, r, shown), n - shown);
	x_free(v);
}

/* --- A box for each host --- */

/* Returns how many found no line. */
static int
draw_bars(struct canvas *c, struct rect r, const struct replan *plan,
    int name_w)
{
	struct survivor *v;
	int n = find_survivors(&v, plan);

	for (int i = 0; i < n && i < r.h; i++)
		plan_draw_gain(c, (struct rect){ r.x, r.y + i, r.w, 1 }, name_w,
		    v[i].host, v[i].level);
	x_free(v);
	return n - least(n, r.h);
}

static void
draw_box(struct canvas *c, struct rect r, const struct head *l,
    const struct frame *f, const struct host *h)
{
	const struct replan *plan = forecast_plan_of(f, h->id);
	const struct prospect *p = prospect_of(f, h->id);
	const bool is_chosen = h->id == f->ui->forecast.host;
	struct rect in = box_inside(r), edge;
	char title[OBS_NAME_MAX + 16], word[PROSPECT_WORD], more[32];
	int hidden;

	snprintf(title, sizeof title,
	    is_chosen ? "[If %s fails]" : "If %s fails", h->name);
	edge = box_draw(c, r,
	    &(struct box){ title, word_of(word, p), style_of(p),
		is_chosen ? STYLE_BOX : STYLE_RULE });
	if (is_chosen)
		canvas_text(c, r.x + 2, r.y,
		    edge.x - r.x - 4 - utf8_columns(word_of(word, p)),
		    STYLE_TAB, title);
	if (plan == NULL) {
		canvas_text(c, in.x, in.y, in.w, STYLE_FAINT,
		    forecast_why_none(f, h->id));
		return;
	}
	if (forecast_is_manual(plan, f->model))
		box_note(c, edge, STYLE_MID, "by hand");
	in.h -= l->box_bars;
	forecast_draw_results(c, in, plan, f->model);
	hidden =
	    draw_bars(c, (struct rect){ in.x, in.y + in.h, in.w, l->box_bars },
		plan, least(l->name_w, in.w / 4));
	snprintf(more, sizeof more, "%d more host%s", hidden,
	    words_plural((size_t)hidden));
	if (hidden > 0)
		box_note(c, (struct rect){ r.x + 1, r.y + r.h - 1, r.w - 2, 1 },
		    STYLE_FAINT, more);
}

static void
draw_hosts(struct canvas *c, struct rect r, const struct head *l,
    const struct frame *f)
{
	int i = 0;

	FOR_EACH_HOST (h, f->model) {
		struct rect place;

		if (!forecast_has_host(f->model, h->id))
			continue;
		place = place_of(l, r, i++);
		if (l->box_h > 0)
			draw_box(c, place, l, f, h);
		else if (place.w > 0)
			draw_host(c, place, f, h, l->name_w);
	}
}

void
forecast_head_draw(struct canvas *c, struct rect r, const struct frame *f)
{
	const struct head l = lay_out(f, r.w, c->h);
	struct rect old = canvas_clip(c, r);

	if (l.hosts.y > 0)
		draw_title(c, r, f);
	draw_hosts(c, r, &l, f);
	draw_result(c, (struct rect){ r.x, r.y + l.result_y, r.w, 1 }, &l, f);
	if (l.box_h == 0 && forecast_plan(f) != NULL)
		draw_survivors(c, r, &l.bars, forecast_plan(f));
	c->clip = old;
}
