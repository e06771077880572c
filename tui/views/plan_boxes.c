/* A box for each host of a plan: its memory before and after, and the VMs that
 * come and go. */
#include <stdio.h>

#include "core/base/mem.h"
#include "core/base/words.h"
#include "tui/term/text.h"
#include "tui/views/planview.h"
#include "tui/widgets/box.h"
#include "tui/widgets/meter.h"

enum { BOX_W = 36, BOX_H = 5, LABEL_W = 5, FIGURE_W = 10 };

bool
plan_shows_host(const struct fleet_host *h, struct reorg_level l)
{
	return l.before_kb != l.after_kb || h->use == FLEET_EMPTY;
}

/* With what dom0 and Xen have, as the host's tile counts. */
static struct meter
meter_of(char figure[TEXT_MAX], const char *label, const struct fleet_host *h,
    int64_t vms_kb)
{
	struct meter m = { label, STYLE_MEM, vms_kb + h->own_kb - h->idle_kb,
		h->mem_kb + h->own_kb, figure };

	text_of(figure, m.part, m.whole);
	return m;
}

void
plan_draw_gain(struct canvas *c, struct rect r, int name_w,
    const struct fleet_host *h, struct reorg_level l)
{
	char figure[TEXT_MAX];
	const struct meter m = meter_of(figure, "", h, l.after_kb);
	int64_t gain_kb =
	    l.after_kb > l.before_kb ? l.after_kb - l.before_kb : 0;

	canvas_text(c, r.x, r.y, name_w, STYLE_NORMAL, h->name);
	meter_bar_plus(c,
	    (struct rect){
		r.x + name_w + 1, r.y, r.w - name_w - 1 - FIGURE_W, 1 },
	    STYLE_MEM, m.part - gain_kb, gain_kb, m.whole);
	canvas_right(c, r.x, r.y, r.w,
	    meter_figure_style(STYLE_MEM, m.part, m.whole), figure);
}

bool
plan_draw_reason(struct canvas *c, struct rect r, const struct fleet_host *h,
    struct reorg_level l, const struct plan_mark *mark)
{
	char text[REORG_STAY], had[TEXT_MAX];

	if (h->use == FLEET_EMPTY && l.before_kb == l.after_kb) {
		reorg_stay_text(text, &l);
		canvas_text(c, r.x, r.y, r.w,
		    l.vms > 0 ? STYLE_WARN : STYLE_FAINT,
		    l.vms > 0 ?
			text :
			mark->set && mark->host == h->id ?
			"is empty, and then stays empty for maintenance" :
			"kept empty for maintenance");
		return true;
	}
	if (!h->silent || h->cpus > 0)
		return false;
	text_kib(had, l.before_kb); /* its size is unknown */
	canvas_printf(c, r.x, r.y, r.w, STYLE_NORMAL, "its VMs had %s", had);
	return true;
}

/* "+db1 +web1 -test", as far as it fits. */
static void
draw_changes(struct canvas *c, struct rect r, const struct replan *p,
    uint32_t host)
{
	int x = r.x + LABEL_W, end = r.x + r.w;

	canvas_text(c, r.x, r.y, LABEL_W, STYLE_LABEL, "VMs");
	for (const struct move *m = p->reorg.v;
	     m < p->reorg.v + p->reorg.n && x < end; m++) {
		const struct fleet_vm *vm = &p->fleet.vms[m->vm];
		bool comes = m->to == host;

		if (comes || m->from == host ||
		    (m->why == WHY_DEAD && vm->at == host))
			x += canvas_printf(c, x, r.y, end - x,
			    comes ? STYLE_GOOD : STYLE_FAINT, "%c%s ",
			    comes ? '+' : '-', vm->name);
	}
}

static void
draw_box(struct canvas *c, struct rect r, const struct replan *p, uint32_t host,
    struct reorg_level l)
{
	const struct fleet_host *h = &p->fleet.hosts[host];
	struct rect line = box_inside(r), edge;
	char figure[TEXT_MAX], note[40];
	struct meter m;

	edge = box_draw(c, r,
	    &(struct box){ h->name, h->silent ? "unreachable" : NULL,
		STYLE_WARN, STYLE_RULE });
	snprintf(note, sizeof note, "then %u VM%s", l.vms, words_plural(l.vms));
	box_note(c, edge, STYLE_FAINT, note);
	line.h = 1;
	if (plan_draw_reason(c, line, h, l, &p->mark))
		return;
	m = meter_of(figure, "Now", h, l.before_kb);
	meter_line(c, line, &m);
	line.y++;
	m = meter_of(figure, "Then", h, l.after_kb);
	meter_line(c, line, &m);
	line.y++;
	draw_changes(c, line, p, host);
}

static struct box_grid
grid_of(const struct replan *p, const struct reorg_level *v, int w)
{
	int n = 0;

	for (size_t i = 0; i < p->fleet.nhosts; i++)
		n += plan_shows_host(&p->fleet.hosts[i], v[i]);
	return box_grid_for(n, BOX_W, w);
}

int
plan_boxes_height(const struct replan *p, int w, int most)
{
	struct reorg_level *v = reorg_levels(&p->reorg, &p->fleet);
	int h = grid_of(p, v, w).down * BOX_H;

	x_free(v);
	return h <= most ? h : 0;
}

void
plan_boxes_draw(struct canvas *c, struct rect r, const struct replan *p)
{
	struct reorg_level *v = reorg_levels(&p->reorg, &p->fleet);
	int across = grid_of(p, v, r.w).across, n = 0;

	for (uint32_t i = 0; i < p->fleet.nhosts; i++)
		if (plan_shows_host(&p->fleet.hosts[i], v[i]))
			draw_box(c, box_place(r, across, BOX_H, n++), p, i,
			    v[i]);
	x_free(v);
}
