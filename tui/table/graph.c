/* Histories as graphs, the newest value at the right. The frame has the figures,
 * for those who see no plot, too. */
#include "tui/table/graph.h"

#include <stdio.h>
#include <string.h>

#include "core/base/utf8.h"
#include "core/model/recorded.h"
#include "tui/widgets/meter.h"

enum {
	SCALE_W = 6,  /* left of the plot */
	LEAST_W = 24, /* of a graph with its frame */
	GOOD_H = 7,
	MOST_H = 100,
};

/* --- Which there are ------------------------------------------------------------- */

void
graph_mib(char out[TEXT_MAX], int64_t mib)
{
	text_kib(out, mib >= 0 ? mib * 1024 : -1);
}

static void
percent(char out[TEXT_MAX], int64_t pm)
{
	snprintf(out, TEXT_MAX, pm < 0 ? "-" : "%lld%%", (long long)(pm + 5) / 10);
}

int64_t
graph_highest(const struct history *h)
{
	int64_t max = -1;

	for (size_t i = 0; i < h->n; i++) {
		int64_t v = history_get(h, i);

		if (v != HISTORY_GAP && v > max)
			max = v;
	}
	return max;
}

static bool
varies(const struct history *h)
{
	int64_t max = graph_highest(h);

	for (size_t i = 0; i < h->n; i++)
		if (history_get(h, i) < max)
			return true;
	return false;
}

size_t
graph_of_host(struct graph g[GRAPHS], const struct host *h)
{
	const struct obs_host *o = &h->facts;
	bool known = o->mem_kb >= 0 && o->free_kb >= 0;

	g[GRAPH_CPU] = (struct graph){ "CPU", &h->cpu, h->cpu_pm >= 0 && o->cpus > 0 ?
	    h->cpu_pm / o->cpus : -1, 1000, percent, STYLE_CPU, .capacity = 1000 };
	g[GRAPH_NETWORK] = (struct graph){ "Network", &h->net,
	    obs_sum(h->net_rx, h->net_tx), 0, text_rate, .style = STYLE_NET };
	g[GRAPH_DISK] = (struct graph){ "Disk", &h->disk,
	    obs_sum(h->disk_rd, h->disk_wr), 0, text_rate, .style = STYLE_DISK };
	g[GRAPH_MEMORY] = (struct graph){ "Memory", &h->mem, known ?
	    (o->mem_kb - o->free_kb) / 1024 : -1, o->mem_kb / 1024, graph_mib,
	    STYLE_MEM, .capacity = o->mem_kb / 1024 };
	for (size_t i = 0; h->health != HOST_LIVE && i < GRAPHS; i++)
		g[i].style = STYLE_STALE;
	return GRAPHS;
}

size_t
graph_of_vm(struct graph g[GRAPHS], const struct vm *vm)
{
	const struct vm_copy *c = vm_main(vm);

	if (c == NULL)
		return 0;
	g[GRAPH_CPU] = (struct graph){ "CPU", &vm->cpu, c->cpu_pm,
	    c->vcpus > 0 ? (int64_t)c->vcpus * 1000 : 1000, percent, .style = STYLE_CPU };
	g[GRAPH_CPU].capacity = g[GRAPH_CPU].full;
	g[GRAPH_NETWORK] = (struct graph){ "Network", &vm->net,
	    obs_sum(c->net_rx, c->net_tx), 0, text_rate, .style = STYLE_NET };
	g[GRAPH_DISK] = (struct graph){ "Disk", &vm->disk,
	    obs_sum(c->disk_rd, c->disk_wr), 0, text_rate, .style = STYLE_DISK };
	g[GRAPH_MEMORY] = (struct graph){ "Memory", &vm->mem,
	    c->mem_kb >= 0 ? c->mem_kb / 1024 : -1,
	    c->maxmem_kb < INT64_MAX ? c->maxmem_kb / 1024 : 0, graph_mib,
	    .style = STYLE_MEM };
	return varies(&vm->mem) ? GRAPHS : GRAPHS - 1;
}

/* --- One of them ----------------------------------------------------------------- */

static const char *
figure(char text[TEXT_MAX], const struct graph *g, int64_t v)
{
	if (g->words == percent && g->full > 1000 && v > 0)
		v = v * 1000 / g->full; /* of all its vCPUs */
	g->words(text, v);
	return text + strspn(text, " ");
}

/* The value at the upper edge. It moves in large steps, so the plot is calm. */
static int64_t
top_of(const struct graph *g, int64_t max)
{
	int64_t top = 1024;

	if (g->words == percent && g->full > 1000 && max < g->full * 2 / 5)
		return g->full / 2; /* of several vCPUs */
	if (g->full > 0)
		return g->full;
	while (top < max)
		top *= 2;
	return top;
}

static void
draw_title(struct canvas *c, struct rect r, const struct graph *g, int64_t max)
{
	char text[TEXT_MAX], value[TEXT_MAX + 8];
	int64_t now = g->style == STYLE_STALE ? -1 : g->now;
	int x = r.x + 1, end = r.x + r.w - 1;

	snprintf(value, sizeof value, " %s%s ", figure(text, g, now),
	    g->words == text_rate && now >= 0 ? "B/s" : "");
	x += canvas_printf(c, x, r.y, end - x - utf8_columns(value), g->style,
	    " %s", g->label);
	x += canvas_text(c, x, r.y, end - x, STYLE_HOST, value);
	snprintf(value, sizeof value, " max %s ", figure(text, g, max));
	if (utf8_columns(g->label) + LEAST_W <= r.w)
		canvas_right(c, x, r.y, end - x, STYLE_FAINT, value);
}

/* The ages of the oldest and the newest value, each below its place; and that of
 * the first poll, where the scale changes. */
static void
draw_ages(struct canvas *c, struct rect r, const struct graph *g,
    const struct moments *when, struct mono now)
{
	enum { AGE_W = 10, NOW_W = 5, ROUND_MS = 10000 };
	int polls = g->h->n - g->recorded;
	int used = r.w * polls / HISTORY_LEN, right = NOW_W;
	char age[TEXT_MAX], text[TEXT_MAX + 8] = " now ";
	struct mono at;

	if (g->style == STYLE_STALE && moments_get(when, 0, &at)) {
		text_age(age, mono_diff_ms(now, at));
		right = snprintf(text, sizeof text, " %s ago ", age);
	}
	canvas_right(c, r.x, r.y, r.w, STYLE_FAINT, text);
	if (polls == 0 || !moments_get(when, (size_t)polls - 1, &at))
		return;
	if (g->recorded > 0) {
		int all = r.w * g->h->n / HISTORY_LEN;

		text_age(age, mono_diff_ms(now, at) +
		    (int64_t)g->recorded * RECORDED_STEP_MS);
		if (all >= AGE_W + right)
			canvas_printf(c, r.x + r.w - all - 1, r.y, AGE_W,
			    STYLE_FAINT, " %s ago ", age);
		if (all - used < AGE_W)
			return;
	}
	if (used < AGE_W + right)
		return;
	text_age(age, (mono_diff_ms(now, at) + ROUND_MS / 2) / ROUND_MS * ROUND_MS);
	canvas_printf(c, r.x + r.w - used - 1, r.y, AGE_W, STYLE_FAINT,
	    " %s ago ", age);
}

static void
draw_line_down(struct canvas *c, struct rect r, int x)
{
	for (int y = r.y; y < r.y + r.h && canvas_at(c, x, y)->cp[0] == ' '; y++)
		canvas_put(c, x, y, STYLE_RULE, 0x2502);
}

/* A cross with a line down to the plot, if that reaches so far back. */
static void
mark_failure(struct canvas *c, struct rect r, const struct moments *when,
    struct mono failed)
{
	struct mono at;

	for (int back = 0; back < HISTORY_LEN &&
	     moments_get(when, (size_t)back, &at); back++) {
		int x = r.x + r.w - 1 - r.w * back / HISTORY_LEN;

		if (mono_before(failed, at))
			continue;
		draw_line_down(c, r, x);
		canvas_put(c, x, r.y, STYLE_WARN, 0x2717);
		return;
	}
}

void
graph_draw(struct canvas *c, struct rect r, const struct graph *g,
    const struct moments *when, struct mono now)
{
	struct rect plot = { r.x + 1 + SCALE_W, r.y + 1, r.w - 2 - SCALE_W, r.h - 2 };
	int64_t max = graph_highest(g->h), top = top_of(g, max);
	char text[TEXT_MAX];

	if (plot.w < SCALE_W || plot.h < 1)
		return;
	canvas_box(c, r, STYLE_RULE, NULL);
	draw_title(c, r, g, max);
	canvas_right(c, r.x + 1, plot.y, SCALE_W - 1, STYLE_FAINT,
	    figure(text, g, top));
	if (plot.h >= GOOD_H)
		canvas_right(c, r.x + 1, plot.y + plot.h / 2, SCALE_W - 1,
		    STYLE_FAINT, figure(text, g, top / 2));
	if (plot.h > 2)
		canvas_right(c, r.x + 1, plot.y + plot.h - 1, SCALE_W - 1,
		    STYLE_FAINT, "0");
	meter_plot(c, plot, g->style, g->h, top, g->capacity);
	if (g->recorded > 0) /* where the polls begin */
		draw_line_down(c, plot, plot.x + plot.w - 1 -
		    plot.w * (g->h->n - g->recorded) / HISTORY_LEN);
	if (g->failure_age_ms > 0)
		mark_failure(c, plot, when, mono_add_ms(now, -g->failure_age_ms));
	draw_ages(c, (struct rect){ plot.x, plot.y + plot.h, plot.w, 1 }, g, when,
	    now);
}

/* --- Several --------------------------------------------------------------------- */

static size_t
across(int width, size_t n)
{
	size_t fit = width > LEAST_W ? (size_t)(width / LEAST_W) : 1;

	return fit < n ? fit : n;
}

void
graph_grid(struct canvas *c, struct rect r, const struct graph *g, size_t n,
    const struct moments *when, struct mono now)
{
	r.h = r.h < MOST_H ? r.h : MOST_H;
	if (n > 1 && r.h >= 2 * GOOD_H) {
		graph_draw(c, (struct rect){ r.x, r.y, r.w, r.h / 2 }, g++, when,
		    now);
		r.y += r.h / 2;
		r.h -= r.h / 2;
		n--;
	}
	for (int left = (int)across(r.w, n); left > 0; left--) {
		int w = r.w / left;

		graph_draw(c, (struct rect){ r.x, r.y, w, r.h }, g++, when, now);
		r.x += w;
		r.w -= w;
	}
}

static void
put_words(struct doc *d, const struct graph *g)
{
	const char *unit = g->words == text_rate ? " bytes a second" : "";
	char now[TEXT_MAX], max[TEXT_MAX];

	doc_factf(d, g->label, "now %s, at most %s%s",
	    figure(now, g, g->style == STYLE_STALE ? -1 : g->now),
	    figure(max, g, graph_highest(g->h)), unit);
}

void
graph_put(struct doc *d, const struct graph *g, size_t n,
    const struct moments *when, struct mono now)
{
	size_t step = across(d->c.w, n) == n ? n : across(d->c.w, 2);
	int h = step == n ? GOOD_H + d->c.w / 50 : GOOD_H - 1;

	h = h < 2 * GOOD_H ? h : 2 * GOOD_H - 1;
	for (size_t i = 0; d->spoken && i < n; i++)
		put_words(d, &g[i]);
	for (size_t i = 0; !d->spoken && i < n; i += step) {
		doc_need(d, h);
		graph_grid(&d->c, (struct rect){ 0, d->y, d->c.w, h }, g + i,
		    n - i < step ? n - i : step, when, now);
		for (int k = 0; k < h; k++)
			doc_blank(d);
	}
}
