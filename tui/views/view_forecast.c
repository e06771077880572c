/* The forecast's list: what one host's failover plan does to each VM. Places
 * and reasons come from that plan, and remedies from the VM's verdict. */
#include <stdio.h>
#include <stdlib.h>

#include "core/base/mem.h"
#include "core/base/natural.h"
#include "core/base/units.h"
#include "core/model/mirror.h"
#include "core/model/replication.h"
#include "core/protect/verdict.h"
#include "tui/views/forecast.h"
#include "tui/views/listview.h"

/* In the order of the list. */
enum result {
	RESULT_STAYS_DOWN,
	RESULT_PREEMPTED,
	RESULT_INTERRUPTED,
	RESULT_MIGRATES,
	RESULT_RESTARTS,
	RESULT_UNTOUCHED,
};

static const struct {
	const char *one, *many;
	enum style style;
} results[RESULT_UNTOUCHED] = {
	[RESULT_STAYS_DOWN] = { "stays down", "stay down", STYLE_WARN },
	[RESULT_PREEMPTED] = { "is stopped", "are stopped", STYLE_WARN },
	[RESULT_INTERRUPTED] = { "moves cold", "move cold", STYLE_MID },
	[RESULT_MIGRATES] = { "migrates", "migrate", STYLE_BUSY },
	[RESULT_RESTARTS] = { "restarts", "restart", STYLE_GOOD },
};

struct fate {
	const struct fleet_vm *vm;
	enum result result;
	const struct move *move; /* its last one; or NULL */
	const struct left *left; /* or NULL */
};

const struct replan *
forecast_plan_of(const struct frame *f, uint32_t host)
{
	const struct forecast *s = &f->ui->forecast;

	return host < s->ncases && s->cases[host].is_ready &&
		f->ui->time.mode == TIME_NOW ?
	    &s->cases[host].r :
	    NULL;
}

const struct replan *
forecast_plan(const struct frame *f)
{
	return forecast_plan_of(f, f->ui->forecast.host);
}

/* One for each VM of the fleet; to be freed. */
static struct fate *
fates_of(const struct replan *r)
{
	struct fate *v = x_calloc(r->fleet.nvms + 1, sizeof *v);
	const struct reorg *plan = &r->reorg;

	for (size_t i = 0; i < r->fleet.nvms; i++)
		v[i] = (struct fate){ &r->fleet.vms[i],
			.result = RESULT_UNTOUCHED };
	for (size_t i = 0; i < plan->n; i++) {
		const struct move *m = &plan->v[i];
		struct fate *x = &v[m->vm];

		x->move = m;
		if (reorg_names_host(&r->want, x->vm->at))
			x->result = RESULT_RESTARTS;
		else if (m->kind != MOVE_LIVE)
			x->result = RESULT_INTERRUPTED;
		else if (x->result == RESULT_UNTOUCHED)
			x->result = RESULT_MIGRATES;
	}
	for (size_t i = 0; i < plan->nleft; i++) {
		struct fate *x = &v[plan->left[i].vm];

		x->left = &plan->left[i];
		if (reorg_names_host(&r->want, x->vm->at))
			x->result = RESULT_STAYS_DOWN;
		else if (x->left->why == LEFT_SACRIFICED)
			x->result = RESULT_PREEMPTED;
	}
	return v;
}

static struct fate
fate_of(const struct replan *r, uint32_t vm)
{
	struct fate *all = fates_of(r), x = { .result = RESULT_UNTOUCHED };

	for (size_t i = 0; i < r->fleet.nvms; i++)
		if (all[i].vm->id == vm)
			x = all[i];
	x_free(all);
	return x;
}

bool
forecast_summary(char *out, size_t size, const struct replan *r)
{
	struct fate *all = fates_of(r);
	struct buf text = BUF_INIT(BUF_UNLIMITED);
	size_t counts[RESULT_UNTOUCHED + 1] = { 0 };

	for (size_t i = 0; i < r->fleet.nvms; i++)
		counts[all[i].result]++;
	for (enum result k = 0; k < RESULT_UNTOUCHED; k++) {
		const char *noun = counts[k] == 1 ? "VM " : "VMs ";

		if (counts[k] > 0)
			buf_printf(&text, "%s%zu %s%s",
			    text.len > 0 ? ", " : "", counts[k],
			    text.len > 0 ? "" : noun,
			    counts[k] == 1 ? results[k].one : results[k].many);
	}
	snprintf(out, size, "%s", text.len > 0 ? text.p : "no VM runs there");
	buf_free(&text);
	x_free(all);
	return counts[RESULT_STAYS_DOWN] + counts[RESULT_PREEMPTED] > 0;
}

/* --- One VM --- */

/* The gap in the failover of a VM of the failed host. A lack of memory or a
 * rule is left to the plan, which also knows what is only assumed. */
static bool
find_gap(struct gap *g, const struct fate *x, const struct model *m)
{
	const struct vm *vm = model_vm(m, x->vm->id);
	struct verdict_refuge refuge;

	if (vm == NULL ||
	    (x->result != RESULT_STAYS_DOWN && x->result != RESULT_RESTARTS))
		return false;
	verdict_failover(g, &refuge, m, vm);
	if (x->result == RESULT_STAYS_DOWN && refuge.host != MODEL_NONE)
		return false; /* that gap is not why it stays down */
	return g->kind != GAP_NONE && g->remedy.id != REMEDY_FREE_MEMORY &&
	    g->remedy.id != REMEDY_RELAX_RULES;
}

/* Whether it concerns all VMs of the host, and so is said once. */
static bool
is_of_host(const struct gap *g)
{
	return g->kind == GAP_NO_FENCE || g->kind == GAP_MANUAL ||
	    g->kind == GAP_NO_GUARD || g->kind == GAP_HA_UNARMED;
}

bool
forecast_is_manual(const struct replan *r, const struct model *m)
{
	struct fate *all = fates_of(r);
	bool is_manual = false;
	struct gap gap;

	for (size_t i = 0; !is_manual && i < r->fleet.nvms; i++)
		is_manual = find_gap(&gap, &all[i], m) && is_of_host(&gap);
	x_free(all);
	return is_manual;
}

static const char *
replica_of(const struct fate *x)
{
	return x->result == RESULT_RESTARTS && x->vm->replicas != NULL ?
	    x->vm->replicas[x->move->to] :
	    NULL;
}

/* The time whose writes the VM loses: 0 for none, INT64_MAX if that is unknown,
 * and -1 if it does not restart. */
static int64_t
loss_ms(const struct fate *x, const struct replan *r, const struct model *m)
{
	const struct vm *vm = model_vm(m, x->vm->id);
	struct replica replica;
	int64_t ms;

	if (x->result != RESULT_RESTARTS || vm == NULL)
		return -1;
	if (replica_of(x) == NULL)
		return x->vm->lossless || !mirror_has(m, vm) ? 0 : INT64_MAX;
	if (!replication_find(&replica, m, vm, r->fleet.hosts[x->move->to].id))
		return INT64_MAX;
	ms = replication_loss_ms(m, &replica);
	return ms > 0 ? ms : 1;
}

static void
add_loss(struct listing *out, int64_t ms)
{
	char age[UNITS_TEXT], text[UNITS_TEXT + 16] = "unknown";

	if (ms < 0) {
		listing_text(out, "");
		return;
	}
	if (ms > 0 && ms < INT64_MAX)
		snprintf(text, sizeof text, "last %s", units_text_age(age, ms));
	listing_number(out, ms > 0 ? text : "nothing", "_ms", (double)ms);
	if (ms > 0)
		listing_style(out, STYLE_MID);
}

static void
add_note(struct listing *out, const struct fate *x, const struct replan *r,
    const struct model *m)
{
	char why[NOTICE_TEXT] = "";
	enum style style = STYLE_NORMAL;
	struct gap gap;

	if (x->left != NULL) {
		reorg_left_why(why, sizeof why, x->left, &r->fleet);
	} else if (find_gap(&gap, x, m) && !is_of_host(&gap)) {
		gap_text(why, &gap, m);
		style = gap.level == GAP_IS_PROBLEM ? STYLE_WARN : STYLE_FAINT;
	} else if (x->move->whom != FLEET_NONE) {
		snprintf(why, sizeof why, "frees capacity for %s",
		    r->fleet.vms[x->move->whom].name);
	}
	listing_text(out, why);
	listing_style(out, style);
}

static void
add_row(struct listing *out, const struct fate *x, const struct replan *r,
    const struct model *m)
{
	bool has_place = x->left == NULL && x->move->to != FLEET_NONE;

	listing_row(out);
	out->rows[out->n - 1].id = (uint64_t)x->vm->id + 1;
	out->rows[out->n - 1].graphed_vm = x->vm->id + 1;
	listing_text(out, x->vm->name);
	listing_text(out, results[x->result].one);
	listing_style(out, results[x->result].style);
	listing_text(out, has_place ? r->fleet.hosts[x->move->to].name : "");
	listing_style(out, STYLE_HOST);
	listing_size(out, x->vm->start_kb);
	listing_integer(out, x->vm->priority);
	add_loss(out, loss_ms(x, r, m));
	add_note(out, x, r, m);
}

/* --- The list --- */

static int
compare_fates(const void *p, const void *q)
{
	const struct fate *a = p, *b = q;

	if (a->result != b->result)
		return a->result < b->result ? -1 : 1;
	if (a->vm->priority != b->vm->priority)
		return a->vm->priority - b->vm->priority;
	return natural_compare(a->vm->name, b->vm->name);
}

static void
rows(struct listing *out, const struct frame *f)
{
	static const char *const columns[] = { "vm", "result", "on", "memory",
		"priority", "loses", "note", NULL };
	static const char *const on_screen[] = { "vm", "result", "on", "loses",
		"note", NULL };
	const struct replan *r = forecast_plan(f);
	struct fate *all;

	*out = (struct listing){ columns, .on_screen = on_screen,
		.on_wide = columns };
	if (r == NULL)
		return;
	all = fates_of(r);
	qsort(all, r->fleet.nvms, sizeof *all, compare_fates);
	for (size_t i = 0; i < r->fleet.nvms; i++)
		if (all[i].result != RESULT_UNTOUCHED)
			add_row(out, &all[i], r, f->model);
	x_free(all);
}

/* Of n fates with one result: "2 restart  db1, web1". */
static void
draw_result(struct canvas *c, struct rect r, const struct fate *v, size_t n)
{
	struct buf names = BUF_INIT(BUF_UNLIMITED);
	int w = 1 +
	    canvas_printf(c, r.x, r.y, r.w, results[v->result].style,
		"%zu %s:", n,
		n == 1 ? results[v->result].one : results[v->result].many);

	for (size_t i = 0; i < n && names.len < 4 * (size_t)r.w; i++)
		buf_printf(&names, "%s%s", i > 0 ? ", " : "", v[i].vm->name);
	canvas_text(c, r.x + w, r.y, r.w - w, STYLE_NORMAL, names.p);
	buf_free(&names);
}

static void
draw_loss(struct canvas *c, struct rect r, int64_t ms)
{
	char age[UNITS_TEXT];

	if (ms == 0)
		canvas_text(c, r.x, r.y, r.w, STYLE_FAINT,
		    "No writes are lost");
	else if (ms == INT64_MAX)
		canvas_text(c, r.x, r.y, r.w, STYLE_MID,
		    "The loss of writes is unknown");
	else if (ms > 0)
		canvas_printf(c, r.x, r.y, r.w, STYLE_MID,
		    "Up to %s of writes are lost", units_text_age(age, ms));
}

/* The worst comes first, as r may have too few lines. */
void
forecast_draw_results(struct canvas *c, struct rect r,
    const struct replan *plan, const struct model *m)
{
	const size_t n = plan->fleet.nvms;
	const int top = r.y, end = r.y + r.h;
	struct fate *all = fates_of(plan);
	int64_t most_ms = -1;
	size_t first = 0;

	qsort(all, n, sizeof *all, compare_fates);
	for (size_t i = 0;
	     i < n && all[i].result != RESULT_UNTOUCHED && r.y < end; i++) {
		int64_t ms = loss_ms(&all[i], plan, m);

		most_ms = ms > most_ms ? ms : most_ms;
		if (i + 1 < n && all[i + 1].result == all[i].result)
			continue;
		draw_result(c, r, all + first, i + 1 - first);
		first = i + 1;
		r.y++;
	}
	if (r.y == top)
		canvas_text(c, r.x, r.y, r.w, STYLE_FAINT, "No VM runs there");
	else if (r.y < end &&
	    (most_ms > 0 || all[0].result != RESULT_STAYS_DOWN))
		draw_loss(c, r, most_ms);
	x_free(all);
}

static void
find_remedy(struct forecast_remedy *out, struct gap *gap, const struct fate *x,
    const struct model *m)
{
	char line[REMEDY_TEXT];

	*out = (struct forecast_remedy){ .way = FORECAST_DETAILS };
	if (x->result == RESULT_UNTOUCHED)
		return;
	if (find_gap(gap, x, m) && gap->remedy.id != REMEDY_NONE) {
		snprintf(out->command, sizeof out->command, "%s",
		    remedy_form(line, &gap->remedy, m));
		out->way =
		    line[0] != '\0' ? FORECAST_COMMAND : FORECAST_BY_HAND;
	} else if (x->left != NULL) {
		out->way = FORECAST_RULES;
	}
}

void
forecast_remedy(struct forecast_remedy *out, const struct frame *f, uint32_t vm)
{
	const struct replan *r = forecast_plan(f);
	struct fate x = { .result = RESULT_UNTOUCHED };
	struct gap gap;

	if (r != NULL)
		x = fate_of(r, vm);
	find_remedy(out, &gap, &x, f->model);
}

static void
put_restart(struct buf *out, const struct fate *x, const struct replan *r)
{
	buf_printf(out, "%s restarts on %s", x->vm->name,
	    r->fleet.hosts[x->move->to].name);
	if (replica_of(x) != NULL)
		buf_printf(out, " from %s. What it wrote since then is lost.",
		    replica_of(x));
	else if (x->vm->lossless)
		buf_puts(out, " from its mirror, which has every write.");
	else
		buf_puts(out, ", from the same disks.");
}

static void
put_rules(struct buf *out, const struct fate *x, const char *key,
    const struct frame *f)
{
	char what_if[KEYMAP_NAME];

	buf_printf(out, "%s opens the rules of %s", key, x->vm->name);
	if (x->left->why == LEFT_MEMORY || x->left->why == LEFT_SACRIFICED)
		buf_printf(out,
		    ", which has priority %d%s. "
		    "%s tries another host or more memory",
		    x->vm->priority,
		    x->vm->expendable ? " and is expendable" : "",
		    keymap_first(what_if, f->keys, "what-if"));
	buf_puts(out, ".");
}

static void
put_remedy(struct buf *out, const struct forecast_remedy *remedy,
    const struct gap *gap, const char *key, const struct model *m)
{
	char text[REMEDY_TEXT];

	if (is_of_host(gap))
		buf_printf(out, "Only by hand: %s. ", gap_text(text, gap, m));
	if (remedy_note(text, &gap->remedy, m)[0] != '\0')
		buf_printf(out, "%s. ", text);
	if (remedy->way == FORECAST_COMMAND)
		buf_printf(out, "%s opens :%s", key, remedy->command);
}

/* The row's own note is above it, in full if its cell is cut. */
static void
explain(struct doc *d, const struct frame *f, uint64_t id)
{
	const struct replan *r = forecast_plan(f);
	const struct fate x = fate_of(r, (uint32_t)(id - 1));
	struct buf text = BUF_INIT(BUF_UNLIMITED);
	char key[KEYMAP_NAME];
	struct forecast_remedy remedy;
	struct gap gap;

	if (x.result == RESULT_RESTARTS) {
		put_restart(&text, &x, r);
		buf_puts(&text, "\n");
	}
	find_remedy(&remedy, &gap, &x, f->model);
	keymap_first(key, f->keys, "remedy");
	if (remedy.way == FORECAST_RULES)
		put_rules(&text, &x, key, f);
	else if (remedy.way != FORECAST_DETAILS)
		put_remedy(&text, &remedy, &gap, key, f->model);
	doc_lines(d, 0, STYLE_NORMAL, text.p);
	buf_free(&text);
}

const char *
forecast_why_none(const struct frame *f, uint32_t host)
{
	const struct forecast_case *s = &f->ui->forecast.cases[host];

	if (f->ui->time.mode != TIME_NOW)
		return "There is no forecast for the past.";
	if (s->error[0] != '\0')
		return s->error;
	return s->is_ready ? "" : "Computing the plan ...";
}

static void
draw(struct canvas *c, const struct layout *l, const struct frame *f)
{
	const struct forecast *s = &f->ui->forecast;
	struct doc d;

	forecast_head_draw(c, l->head, f);
	if (listview_draw(c, l, f))
		return;
	doc_init(&d, l->body.w, c->ascii);
	doc_text(&d, 1,
	    s->cases[s->host].error[0] != '\0' ? STYLE_WARN : STYLE_FAINT,
	    forecast_why_none(f, s->host));
	canvas_blit(c, l->body, &d.c, 0);
	doc_free(&d);
}

const struct view view_forecast = {
	.name = "forecast",
	.ctx = CTX_FORECAST,
	.draw = draw,
	.rows = rows,
	.explain = explain,
};
