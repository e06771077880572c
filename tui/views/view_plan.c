/* A plan before it is carried out: what becomes of each host's memory, then every
 * step with its reason, and what is left. */
#include <stdio.h>
#include <string.h>

#include "core/base/mem.h"
#include "core/base/utf8.h"
#include "core/base/words.h"
#include "core/ha/failover.h"
#include "core/model/bootentry.h"
#include "core/model/hoststate.h"
#include "core/model/notice.h"
#include "tui/term/text.h"
#include "tui/views/dashboard.h"
#include "tui/views/planview.h"
#include "tui/views/view.h"
#include "tui/widgets/box.h"
#include "tui/widgets/doc.h"
#include "tui/widgets/meter.h"

/* --- Hosts ------------------------------------------------------------------- */

static void
draw_bar(struct canvas *c, int x, int y, int w, int64_t kb, int64_t all_kb)
{
	meter_bar(c, (struct rect){ x, y, w, 1 }, STYLE_MEM, kb, all_kb);
}

enum { NAME_W = 12 };

/* It counts as the host's tile does: with what dom0 and Xen have. */
void
plan_draw_host(struct canvas *c, struct rect r, const struct fleet_host *h,
    struct reorg_level l, const struct plan_mark *mark)
{
	int bar = (r.w - NAME_W - 28) / 2;
	char a[TEXT_MAX], b[TEXT_MAX], all[TEXT_MAX];
	int64_t all_kb = h->mem_kb + h->own_kb;
	int x = r.x + 2 + NAME_W;

	if (bar > 24)
		bar = 24;
	canvas_text(c, r.x + 2, r.y, NAME_W - 1, STYLE_HOST, h->name);
	if (plan_draw_reason(c, (struct rect){ x, r.y, r.x + r.w - x, 1 }, h, l,
	    mark))
		return;
	l.before_kb += h->own_kb - h->idle_kb;
	l.after_kb += h->own_kb - h->idle_kb;
	if (bar > 3) {
		draw_bar(c, x, r.y, bar, l.before_kb, all_kb);
		canvas_text(c, x + bar + 1, r.y, 2, STYLE_FAINT, "->");
		draw_bar(c, x + bar + 4, r.y, bar, l.after_kb, all_kb);
		x += 2 * bar + 5;
	}
	text_kib(a, l.before_kb);
	text_kib(b, l.after_kb);
	text_kib(all, all_kb);
	canvas_printf(c, x, r.y, r.x + r.w - x, STYLE_NORMAL,
	    "%s -> %s of %s", a + strspn(a, " "),
	    b + strspn(b, " "), all + strspn(all, " "));
}

/* So many lines of it at most: a third, or what steps and reasons leave. */
static int
hosts_most(const struct planning *p, struct rect r)
{
	enum { OTHERS = 4 }; /* two blank ones, and two of reasons */
	size_t n = planning_count(p);
	int left = n < (size_t)r.h ? r.h - (int)n - OTHERS : 0;

	return left > r.h / 3 ? left : r.h / 3;
}

void
plan_draw_more_hosts(struct canvas *c, struct rect r, int n)
{
	canvas_printf(c, r.x + 2, r.y, r.w - 2, STYLE_FAINT, "and %d more "
	    "host%s", n, words_plural((size_t)n));
}

/* c NULL: they are only counted. Returns the lines used. */
static int
draw_host_lines(struct canvas *c, struct rect r, const struct planning *p)
{
	const struct fleet *f = &p->r.fleet;
	struct reorg_level *v = reorg_levels(&p->r.reorg, f);
	int all = 0, n = 0, most = hosts_most(p, r), named;

	for (size_t i = 0; i < f->nhosts; i++)
		all += plan_shows_host(&f->hosts[i], v[i]);
	named = all > most && most > 1 ? most - 1 : most;
	for (size_t i = 0; i < f->nhosts && n < named; i++) {
		if (!plan_shows_host(&f->hosts[i], v[i]))
			continue;
		if (c != NULL)
			plan_draw_host(c, (struct rect){ r.x, r.y + n, r.w, 1 },
			    &f->hosts[i], v[i], &p->r.mark);
		n++;
	}
	if (named < most && all > named) {
		if (c != NULL)
			plan_draw_more_hosts(c, (struct rect){ r.x, r.y + n,
			    r.w, 1 }, all - named);
		n++;
	}
	x_free(v);
	return n > 0 ? n + 1 : 0;
}

static int
boxes_height(const struct planning *p, struct rect r)
{
	enum { REASONS_H = 3 }; /* more lines that boxes leave to those */

	if (planning_count(p) == p->nstays) /* a sentence has their place */
		return 0;
	return plan_boxes_height(&p->r, r.w, hosts_most(p, r) - REASONS_H);
}

/* --- Steps ---------------------------------------------------------------------- */

static const char *const words[] = {
	[MOVE_START] = "start", [MOVE_STOP] = "shut down",
	[MOVE_LIVE] = "migrate", [MOVE_COLD] = "move cold",
};

enum { TIMES_W = 70 }; /* columns; on fewer only the selected one's are told */

/* Of the bars that show when each step runs; 0 if the screen is too narrow. */
static int
timeline_width(int w)
{
	enum { FROM_W = 140 };

	return w >= FROM_W ? w / 5 : 0;
}

static void
draw_timeline(struct canvas *c, struct rect r, const struct reorg *all,
    const struct move *m)
{
	int64_t end_ms = 1;
	int from;

	for (size_t i = 0; i < all->n; i++)
		if (end_ms < all->v[i].end_ms)
			end_ms = all->v[i].end_ms;
	from = (int)(m->begin_ms * (r.w - 1) / end_ms);
	meter_bar(c, r, STYLE_BUSY, m->end_ms > 0 ? m->end_ms : 1, end_ms);
	meter_bar(c, (struct rect){ r.x, r.y, from, 1 }, STYLE_BUSY, 0, 1);
}

/* How long it takes, and what it waits for; returns the columns used. */
static int
draw_when(struct canvas *c, int x, int y, int w, const struct move *m)
{
	char time[REORG_TIME], after[REORG_AFTER];

	reorg_time_text(time, m->end_ms - m->begin_ms);
	reorg_after_text(after, m);
	return canvas_printf(c, x, y, w, STYLE_NORMAL, "%6s %s%s", time, after,
	    after[0] != '\0' ? "; " : " ");
}

static const char *
host_name(const struct fleet *f, uint32_t host)
{
	return host != FLEET_NONE ? f->hosts[host].name : "";
}

/* Columns for "alpha -> beta": where a VM goes is worth more than half a reason,
 * which is below in full. */
static int
where_width(const struct replan *p, int w)
{
	enum { ARROW = 4 };
	int n = 14, most = w < TIMES_W ? 24 : 40;

	for (size_t i = 0; i < p->reorg.n && n < most; i++) {
		const struct move *m = &p->reorg.v[i];
		int need = utf8_columns(host_name(&p->fleet, m->from)) + ARROW +
		    utf8_columns(host_name(&p->fleet, m->to));

		if (need > n)
			n = need < most ? need : most;
	}
	return n;
}

static int
name_width(const struct replan *p, int w)
{
	int n = 8, most = w < TIMES_W ? 12 : 16;

	for (size_t i = 0; i < p->reorg.n && n < most; i++) {
		int need = utf8_columns(p->fleet.vms[p->reorg.v[i].vm].name);

		if (need > n)
			n = need < most ? need : most;
	}
	return n;
}

/* Drops whole clauses until it fits: the full reason is below the steps. */
static void
shorten_reason(char *why, int w)
{
	char *end;

	while (utf8_columns(why) > w && (end = strrchr(why, ';')) != NULL)
		*end = '\0';
	if (utf8_columns(why) > w && (end = strstr(why, ": ")) != NULL)
		*end = '\0';
}

static void
draw_move(struct canvas *c, struct rect r, const struct replan *p, size_t i,
    int host)
{
	const struct fleet *f = &p->fleet;
	const struct move *m = &p->reorg.v[i];
	char why[400], where[160];
	int x = r.x + 1, vm = name_width(p, r.w);
	const char *from = host_name(f, m->from), *to = host_name(f, m->to);

	snprintf(where, sizeof where, "%.60s%s%.60s", from, from[0] != '\0' &&
	    to[0] != '\0' ? " -> " : to[0] != '\0' ? "on " : "", to);
	canvas_printf(c, x, r.y, 4, STYLE_FAINT, "%3zu", i + 1);
	canvas_text(c, x + 4, r.y, 9, m->kind == MOVE_LIVE ||
	    m->kind == MOVE_START ? STYLE_NORMAL : STYLE_WARN,
	    words[m->kind]);
	canvas_text(c, x + 14, r.y, vm, STYLE_NORMAL, f->vms[m->vm].name);
	canvas_text(c, x + 15 + vm, r.y, host, STYLE_HOST, where);
	x += 16 + vm + host;
	if (timeline_width(r.w) > 0)
		draw_timeline(c, (struct rect){ x, r.y, timeline_width(r.w), 1 },
		    &p->reorg, m);
	x += timeline_width(r.w);
	if (r.w >= TIMES_W)
		x += draw_when(c, x, r.y, r.x + r.w - x, m);
	reorg_gate_text(why, sizeof why, m, f);
	if (why[0] != '\0' && x < r.x + r.w)
		x += canvas_printf(c, x, r.y, r.x + r.w - x, STYLE_NORMAL,
		    "then %s; ", why);
	reorg_move_why(why, sizeof why, m, f);
	shorten_reason(why, r.x + r.w - x);
	if (x < r.x + r.w)
		canvas_text(c, x, r.y, r.x + r.w - x, STYLE_FAINT, why);
}

/* Above the columns of draw_move(). */
static void
draw_columns(struct canvas *c, struct rect r, const struct replan *p, int host)
{
	int timeline = timeline_width(r.w);

	canvas_fill(c, r, STYLE_COLUMNS, ' ');
	canvas_printf(c, r.x + 5, r.y, r.w - 5, STYLE_COLUMNS,
	    "%-10s%-*s%-*s%-*s%sREASON", "STEP", name_width(p, r.w) + 1, "VM",
	    host + 1, "HOSTS", timeline, timeline > 0 ? "WHEN" : "",
	    r.w >= TIMES_W ? " TAKES  " : "");
}

static void
draw_line(struct canvas *c, struct rect r, const struct frame *f, size_t i,
    int host)
{
	const struct planning *p = &f->ui->planning;
	struct planning_line l = planning_line(p, i);
	const struct vm *vm = model_vm(f->model, l.vm);
	char why[400];
	int x = r.x + 5;

	if (l.kind == PLANNING_MOVE) {
		draw_move(c, r, &p->r, i, host);
		return;
	}
	if (l.kind == PLANNING_STAY) {
		canvas_printf(c, x, r.y, r.w - 6, STYLE_FAINT, "%s %s",
		    vm != NULL ? vm->name : "?", l.stay->why);
		return;
	}
	if (l.kind == PLANNING_LEFT)
		reorg_left_why(why, sizeof why, l.left, &p->r.fleet);
	else
		snprintf(why, sizeof why, "you skipped it");
	x += canvas_text(c, x, r.y, r.w - 6, STYLE_WARN, l.kind ==
	    PLANNING_OUT ? "not " : "left ");
	x += canvas_text(c, x, r.y, r.x + r.w - x, STYLE_NORMAL, vm != NULL ?
	    vm->name : "?");
	if (x + 2 < r.x + r.w)
		canvas_printf(c, x, r.y, r.x + r.w - x, STYLE_FAINT, ": %s",
		    why);
}

static void
draw_titles(struct canvas *c, struct rect r, const struct planning *p)
{
	char goal[300], sum[300];
	int used;

	goal_title(goal, sizeof goal, &p->r.goal);
	canvas_fill(c, r, STYLE_COLUMNS, ' ');
	used = canvas_printf(c, r.x + 1, r.y, r.w - 2, STYLE_SORTED,
	    "Plan: %s%s", goal, !p->r.mark.set ? "" : p->r.mark.empty ?
	    " for maintenance" : ", maintenance over");
	if (p->wants_run)
		snprintf(sum, sizeof sum, "checking the hosts ... Esc cancels");
	else if (p->state == PLANNING_READY && p->r.failover && p->ndown > 0 &&
	    p->r.reorg.n == 0)
		snprintf(sum, sizeof sum, "confirm that it is off");
	else if (p->state == PLANNING_READY)
		reorg_brief(sum, sizeof sum, &p->r.reorg);
	else
		snprintf(sum, sizeof sum, "%s", p->state == PLANNING_WAITS ?
		    "being computed" : "");
	if (used + 4 < r.w)
		canvas_right(c, r.x + used + 3, r.y, r.w - used - 4,
		    STYLE_COLUMNS, sum);
}

/* Lines that the selected step's reason has in any case, below so many. */
static int
detail_least(int h)
{
	return h >= 18 ? 3 : h >= 8 ? 1 : 0;
}

/* Of a failover: the evidence and the fence step of its first hosts. */
enum { EVIDENCE_H = 3, EVIDENCE_HOSTS = 2 };

static int
evidence_height(const struct planning *p, struct rect body)
{
	int most = body.h < 16 ? 1 : EVIDENCE_HOSTS, n = (int)p->r.want.nhosts;

	if (!p->r.failover || p->r.supposed.n > 0 || body.h < 8)
		return 0;
	return EVIDENCE_H * (n < most ? n : most);
}

static void
draw_evidence(struct canvas *c, struct rect r, const struct frame *f,
    const struct host *h)
{
	const struct planning *p = &f->ui->planning;
	const struct notice *n = notice_find(f->model, NOTICE_TROUBLE, h->cluster,
	    h->name);
	char age[TEXT_MAX], text[500];

	text_age(age, model_wall_ms(f->model) - h->last_wall_ms);
	snprintf(text, sizeof text, "last answered %s ago", age);
	canvas_printf(c, r.x, r.y, r.w, STYLE_NORMAL, "%s %s: %s", h->name,
	    h->seen ? text : "has not answered", hostoff_is(f->model, h) ? "it is off" :
	    h->reason != NULL ? h->reason :
	    host_health_name(h->health));
	canvas_printf(c, r.x, r.y + 1, r.w, STYLE_WARN, "Fence: %s",
	    failover_proof_text(planning_is_confirmed(p, h->id) ? PROOF_CONFIRMED :
	    failover_proof(h, &p->r.goal, f->model)));
	if (n != NULL || bootentry_warning(text, sizeof text, f->model, h->id, true))
		canvas_text(c, r.x, r.y + 2, r.w, STYLE_WARN,
		    n != NULL ? n->text : text);
}

/* Below the evidence and what has changed. */
static struct rect
below_changes(const struct planning *p, struct rect body)
{
	int n = evidence_height(p, body) + (p->changed[0] != '\0');

	return (struct rect){ body.x, body.y + n, body.w, body.h - n };
}

struct rect
plan_steps(const struct planning *p, struct rect body)
{
	struct rect r = below_changes(p, body);
	int used = boxes_height(p, r);

	/* The columns' titles are below the boxes. */
	used = used > 0 ? used + 1 : draw_host_lines(NULL, r, p);
	r.y += used;
	r.h -= used + detail_least(body.h);
	return r;
}

/* All that is known of it, which may be cut off in its own line. */
static void
detail_text(char *out, size_t size, const struct planning *p,
    struct planning_line l)
{
	const struct fleet *f = &p->r.fleet;
	const struct fleet_refusal *no;
	char why[400], time[REORG_TIME], after[REORG_AFTER];

	out[0] = '\0';
	if (l.kind == PLANNING_LEFT) {
		reorg_left_why(why, sizeof why, l.left, f);
		snprintf(out, size, "%s: %s", f->vms[l.left->vm].name, why);
	}
	if (l.kind != PLANNING_MOVE)
		return;
	reorg_move_why(why, sizeof why, l.move, f);
	reorg_after_text(after, l.move);
	reorg_time_text(time, l.move->end_ms - l.move->begin_ms);
	no = fleet_refusal(&f->vms[l.move->vm], l.move->to);
	snprintf(out, size, "%s: %s%s%s; %s%s%s", f->vms[l.move->vm].name, time,
	    after[0] != '\0' ? " " : "", after, why, no != NULL ?
	    "; not live, since " : "", no != NULL ? no->why : "");
}

/* Why other VMs are interrupted or left, as far as h lines have room for it. */
static void
put_other_reasons(struct doc *d, int h, const struct planning *p)
{
	char text[1200];

	for (size_t i = 0; i < planning_count(p) && d->y < h; i++) {
		struct planning_line l = planning_line(p, i);
		int y = d->y;

		if (i == planning_row(p) || (l.kind != PLANNING_LEFT &&
		    (l.kind != PLANNING_MOVE || l.move->kind == MOVE_LIVE ||
		    l.move->kind == MOVE_START)))
			continue;
		detail_text(text, sizeof text, p, l);
		doc_text(d, 0, STYLE_FAINT, text);
		if (d->y > h) {
			d->y = y;
			return;
		}
	}
}

/* At the bottom of r, in as many lines as it takes and there are. */
static void
draw_detail(struct canvas *c, struct rect r, const struct planning *p,
    struct planning_line l)
{
	char text[1200];
	struct doc d;
	int h;

	detail_text(text, sizeof text, p, l);
	doc_init(&d, r.w - 2, c->ascii);
	doc_text(&d, 0, STYLE_NORMAL, text);
	put_other_reasons(&d, r.h - 1, p);
	h = d.y < r.h ? d.y : r.h;
	if (h > 1)
		canvas_blit(c, (struct rect){ r.x + 1, r.y + r.h - h, r.w - 2,
			h }, &d.c, 0);
	else
		canvas_text(c, r.x + 1, r.y + r.h - 1, r.w - 2, STYLE_NORMAL,
		    text);
	if (h > 1 && d.y > h) /* as any text that is too long ends */
		canvas_text(c, r.x + r.w - 2, r.y + r.h - 1, 1, STYLE_NORMAL,
		    "...");
	doc_free(&d);
}

/* The same in a box below the steps, and the VM's graphs in the rest of r. */
static void
draw_detail_box(struct canvas *c, struct rect r, const struct frame *f,
    struct planning_line l)
{
	enum { LEAST_H = 4 };
	const struct planning *p = &f->ui->planning;
	const struct vm *vm = model_vm(f->model, l.vm);
	struct rect box = r;
	char text[1200];
	struct doc d;
	int h;

	detail_text(text, sizeof text, p, l);
	doc_init(&d, box_inside(r).w, c->ascii);
	doc_text(&d, 0, STYLE_NORMAL, text);
	put_other_reasons(&d, r.h - 2, p);
	h = d.y + 2 > LEAST_H ? d.y + 2 : LEAST_H;
	if (vm != NULL && r.h - h >= DASHBOARD_GRAPHS_H) {
		box.h = h;
		dashboard_graphs(c, (struct rect){ r.x, r.y + h, r.w, r.h - h },
		    f, vm->id, MODEL_NONE, DASHBOARD_ALL);
	}
	box_draw(c, box, &(struct box){ vm != NULL ? vm->name : "?",
		.edge = STYLE_RULE });
	canvas_blit(c, box_inside(box), &d.c, 0);
	doc_free(&d);
}

/* What the steps leave. */
static struct rect
below_steps(struct rect body, struct rect steps, size_t shown)
{
	int least = detail_least(body.h);
	int end = body.y + body.h, h;

	h = end - steps.y - (shown < (size_t)steps.h ? (int)shown : steps.h);
	h = h > least ? h : least;
	return (struct rect){ body.x, end - h, body.w, h };
}

static void
draw(struct canvas *c, const struct layout *l, const struct frame *f)
{
	enum { DETAIL_BOX_H = 7 };
	const struct planning *p = &f->ui->planning;
	struct rect r = l->body, steps, below;
	size_t n = planning_count(p), at = planning_row(p);
	size_t top = p->top > 0 ? (size_t)p->top : 0;
	int host, above = evidence_height(p, r);

	draw_titles(c, l->titles, p);
	if (p->state != PLANNING_READY) {
		canvas_text(c, r.x + 2, r.y + 1, r.w - 4, p->state ==
		    PLANNING_FAILED ? STYLE_WARN : STYLE_FAINT, p->state ==
		    PLANNING_FAILED ? p->error : "...");
		return;
	}
	for (int y = 0; y < above; y += EVIDENCE_H)
		draw_evidence(c, (struct rect){ r.x + 2, r.y + y, r.w - 3, EVIDENCE_H },
		    f, model_host(f->model,
		    p->r.fleet.hosts[p->r.want.hosts[y / EVIDENCE_H]].id));
	if (n == p->nstays)
		canvas_text(c, r.x + 2, r.y + above + 1, r.w - 4, STYLE_GOOD,
		    p->r.mark.set ? "No VM has to be moved for it." :
		    p->r.goal.kind == REORG_DOWN ?
		    "No VM would have to start elsewhere." :
		    "Nothing to do: the goal is already met.");
	if (p->changed[0] != '\0')
		canvas_text(c, r.x + 1, r.y + above, r.w - 2, STYLE_WARN, p->changed);
	steps = plan_steps(p, r);
	host = where_width(&p->r, r.w);
	if (boxes_height(p, below_changes(p, r)) == 0) {
		draw_host_lines(c, below_changes(p, r), p);
	} else {
		plan_boxes_draw(c, below_changes(p, r), &p->r);
		if (p->r.reorg.n > 0)
			draw_columns(c, (struct rect){ r.x, steps.y - 1, r.w, 1 },
			    &p->r, host);
	}
	below = below_steps(r, steps, n - top);
	if (n > 0 && below.h >= DETAIL_BOX_H)
		draw_detail_box(c, below, f, planning_line(p, at));
	else if (n > 0 && detail_least(r.h) > 0)
		draw_detail(c, below, p, planning_line(p, at));
	for (int i = 0; i < steps.h && top + (size_t)i < n; i++) {
		struct rect line = { r.x, steps.y + i, r.w, 1 };

		draw_line(c, line, f, top + (size_t)i, host);
		if (top + (size_t)i == at)
			canvas_select(c, line);
	}
}

const struct view view_plan = {
	.name = "plan",
	.ctx = CTX_PLAN,
	.draw = draw,
};
