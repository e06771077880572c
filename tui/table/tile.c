/* A host's meters, for its tiles at home and on the wall. */
#include "tui/table/tile.h"

#include <stdio.h>

#include "core/model/poolfill.h"
#include "tui/term/text.h"
#include "tui/widgets/meter.h"

static struct meter
measure(char figure[TEXT_MAX], const struct model *m, const struct host *h,
    enum tile_meter which)
{
	static const struct meter unknown[TILE_METERS] = {
		[TILE_CPU] = { .label = "CPU", .style = STYLE_CPU },
		[TILE_MEM] = { .label = "Mem", .style = STYLE_MEM },
		[TILE_POOL] = { .label = "Pool", .style = STYLE_DISK },
	};
	const struct obs_host *o = &h->facts;
	struct meter meter = unknown[which];
	struct poolfill pool;

	snprintf(figure, TEXT_MAX, "-");
	if (which == TILE_CPU && h->cpu_pm >= 0 && o->cpus > 0) {
		meter.part = h->cpu_pm / o->cpus;
		meter.whole = 1000;
		snprintf(figure, TEXT_MAX, "%d%%",
		    (int)((meter.part + 5) / 10));
	} else if (which == TILE_MEM && o->mem_kb > 0 && o->free_kb >= 0) {
		meter.part = o->mem_kb - o->free_kb;
		meter.whole = o->mem_kb;
		text_of(figure, meter.part, meter.whole);
	} else if (which == TILE_POOL && poolfill_of(&pool, m, h->id)) {
		meter.part = pool.used_kb;
		meter.whole = pool.size_kb;
		text_of(figure, meter.part, meter.whole);
	}
	if (h->health != HOST_LIVE)
		meter.style = STYLE_STALE;
	meter.figure = figure;
	return meter;
}

void
tile_meter(struct canvas *c, struct rect r, const struct model *m,
    const struct host *h, enum tile_meter which)
{
	char figure[TEXT_MAX];
	const struct meter meter = measure(figure, m, h, which);

	meter_line(c, r, &meter);
}

void
tile_brief(struct canvas *c, struct rect r, const struct model *m,
    const struct host *h, enum tile_meter which)
{
	enum { PERCENT_W = 4 };
	char figure[TEXT_MAX];
	const struct meter meter = measure(figure, m, h, which);
	/* A pool's is rounded down, as in `volume list`. */
	int64_t half = which == TILE_POOL ? 0 : meter.whole / 2;

	if (meter.whole > 0)
		snprintf(figure, sizeof figure, "%d%%",
		    (int)((meter.part * 100 + half) / meter.whole));
	if (r.w > PERCENT_W)
		meter_bar(c, (struct rect){ r.x, r.y, r.w - PERCENT_W, 1 },
		    meter.style, meter.part, meter.whole);
	canvas_right(c, r.x, r.y, r.w,
	    meter_figure_style(meter.style, meter.part, meter.whole), figure);
}

void
tile_meters(struct canvas *c, struct rect r, const struct model *m,
    const struct host *h)
{
	for (int i = 0; i < r.h && i < TILE_METERS; i++)
		tile_meter(c, (struct rect){ r.x, r.y + i, r.w, 1 }, m, h,
		    (enum tile_meter)i);
}
