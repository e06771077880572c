/* Where to: the hosts of the VM's cluster, best first, with the reason why each
 * is good or all reasons why it cannot be. What is not known yet is being asked
 * and said to be. The selection is a host; it stays on it while answers change
 * the order. */
#include <stdio.h>

#include "core/actions/migrate.h"
#include "core/actions/placement.h"
#include "core/base/mem.h"
#include "core/base/units.h"
#include "core/base/utf8.h"
#include "core/model/room.h"
#include "tui/views/act.h"
#include "tui/widgets/doc.h"
#include "tui/views/ui.h"

/* Whether a rule of one of the VMs is broken once all are on that host. */
static bool
breaks_rule(const struct order *o, uint32_t host, const struct model *m)
{
	struct plan moves = { .steps = x_calloc(o->n, sizeof *moves.steps) };
	bool breaks = false;

	for (size_t i = 0; i < o->n; i++) {
		const struct vm *vm = model_vm(m, o->v[i].vm);

		if (vm != NULL)
			moves.steps[moves.n++].req = (struct request){
				.op = REQ_MIGRATE, .cluster = vm->cluster,
				.name = vm->name, .to = host };
	}
	for (size_t i = 0; !breaks && i < o->n; i++) {
		const struct vm *vm = model_vm(m, o->v[i].vm);

		breaks = vm != NULL &&
		    (placement_objects(NULL, 0, m, vm, host, &moves) ||
		    placement_discourages(NULL, 0, m, vm, host, &moves));
	}
	x_free(moves.steps); /* the names are borrowed */
	return breaks;
}

/* Of a host for several VMs. Only their plan, which comes next, judges whether
 * they can go there together. */
static struct migrate_target
common_target(const struct order *o, const struct host *h, const struct model *m)
{
	struct migrate_target t = { .host = h->id, .can = true };
	char needed[UNITS_TEXT], left[UNITS_TEXT];
	int64_t kb = 0, left_kb;
	size_t coming = 0;

	for (size_t i = 0; i < o->n; i++) {
		const struct vm *vm = model_vm(m, o->v[i].vm);
		const struct vm_copy *c = vm != NULL ? vm_main(vm) : NULL;

		if (c != NULL && c->host != h->id) {
			kb += c->mem_kb > 0 ? c->mem_kb : 0;
			coming++;
		}
	}
	if (coming == 0 || h->health != HOST_LIVE || !room_left_kb(&left_kb, m, h)) {
		t.can = false;
		t.merit = x_asprintf(h->health == HOST_LIVE && coming == 0 ?
		    "None of them has to move to %s." : "%s is not reporting.",
		    h->name);
		return t;
	}
	t.unruly = breaks_rule(o, h->id, m);
	units_memory_pair(left, left_kb > 0 ? left_kb : 0, needed, kb);
	t.merit = x_asprintf("%s%s%s free; they need %s",
	    host_kept_empty(h) ? "in maintenance; " : "",
	    t.unruly ? "breaks a rule; " : "", left, needed);
	return t;
}

/* The first, MODEL_NONE, leaves the choice to each VM's plan. */
static void
find_common_targets(struct migrate_targets *t, const struct order *o,
    const struct model *m)
{
	const struct vm *first = model_vm(m, o->v[0].vm);

	*t = (struct migrate_targets){ .here = { .can = true },
		.v = x_calloc(model_nhosts(m) + 1, sizeof *t->v) };
	t->v[t->n++] = (struct migrate_target){ .host = MODEL_NONE, .can = true,
		.merit = x_strdup("each goes where it fits best") };
	FOR_EACH_HOST (h, m)
		if (first != NULL && h->cluster == first->cluster)
			t->v[t->n++] = common_target(o, h, m);
}

static void
find_targets(struct migrate_targets *t, const struct act *x,
    const struct model *m, const struct probes *probes)
{
	struct action a = order_action(&x->order, 0, probes);

	a.choosing = true;
	if (x->order.n > 1)
		find_common_targets(t, &x->order, m);
	else
		migrate_targets(t, &a, m);
}

static size_t
row_of(const struct act *x, const struct migrate_targets *t)
{
	for (size_t i = 0; i < t->n; i++)
		if (t->v[i].host == x->to)
			return i;
	return 0;
}

bool
act_host_move(struct act *x, const struct model *m,
    const struct probes *probes, long by)
{
	struct migrate_targets t;
	long at;

	find_targets(&t, x, m, probes);
	at = (long)row_of(x, &t) + by;
	at = at >= (long)t.n ? (long)t.n - 1 : at;
	if (t.n > 0)
		x->to = t.v[at > 0 ? at : 0].host;
	migrate_targets_free(&t);
	return x->to != MODEL_NONE;
}

bool
act_host_can(const struct act *x, const struct model *m,
    const struct probes *probes, char *why, size_t size)
{
	struct migrate_targets t;
	bool can = false;
	size_t i;

	find_targets(&t, x, m, probes);
	i = row_of(x, &t);
	snprintf(why, size, "There is no other host in its cluster.");
	if (i < t.n) {
		can = t.v[i].can;
		snprintf(why, size, "%s", t.v[i].n > 0 ? t.v[i].v[0].text :
		    t.v[i].merit != NULL ? t.v[i].merit : "");
	}
	for (size_t k = 0; k < t.here.n; k++)
		if (t.here.v[k].weight == MIGRATE_BLOCKS) {
			can = false;
			snprintf(why, size, "%s", t.here.v[k].text);
			break;
		}
	migrate_targets_free(&t);
	return can;
}

bool
act_host_can_cold(const struct act *x, const struct model *m,
    const struct probes *probes)
{
	struct action a = order_action(&x->order, 0, probes);
	struct migrate_targets t;
	bool can;

	if (x->order.n > 1)
		return false;
	a.kind = ACTION_MOVE;
	migrate_targets(&t, &a, m);
	can = t.here.can && t.n > 0 && t.v[0].can;
	migrate_targets_free(&t);
	return can;
}

/* --- Drawing --------------------------------------------------------------------- */

static enum style
reason_style(enum migrate_weight w)
{
	return w == MIGRATE_BLOCKS || w == MIGRATE_WARNS ? STYLE_WARN :
	    STYLE_FAINT;
}

/* What is being asked would push away what is known, and the other hosts. Of one
 * that cannot take it nothing more is asked. */
static void
put_reasons(struct doc *d, int indent, const struct migrate_target *t)
{
	size_t unasked = 0;
	char text[80];

	for (size_t i = 0; i < t->n; i++)
		if (t->v[i].weight == MIGRATE_UNASKED)
			unasked++;
		else
			doc_text(d, indent, reason_style(t->v[i].weight),
			    t->v[i].text);
	snprintf(text, sizeof text, "%zu check%s pending: waiting for the "
	    "hosts.", unasked, unasked == 1 ? " is" : "s are");
	if (unasked > 0 && t->can)
		doc_text(d, indent, STYLE_FAINT, text);
}

enum { NAME_W = 16, VERDICT_W = 6 };

static const char *
merit_of(const struct migrate_target *t)
{
	return t->merit != NULL ? t->merit : "";
}

static const char *
name_of(const struct migrate_target *t, const struct model *m)
{
	return t->host != MODEL_NONE ? model_host(m, t->host)->name : "any";
}

static int
name_width(const struct migrate_targets *t, const struct model *m)
{
	int w = 0;

	for (size_t i = 0; i < t->n; i++) {
		int n = utf8_columns(name_of(&t->v[i], m));

		w = n > w ? n : w;
	}
	return w < NAME_W ? w + 1 : NAME_W;
}

static void
put_target(struct doc *d, const struct frame *f,
    const struct migrate_target *t, int name_w, bool selected)
{
	const char *name = name_of(t, f->model);
	bool avoid = t->unruly || t->discouraged || (t->host != MODEL_NONE &&
	    host_kept_empty(model_host(f->model, t->host)));
	const char *verdict = !t->can ? "cannot" : avoid ? "avoid" :
	    t->sure ? "ok" : f->ui->act.order.n > 1 ? "" : "asking";
	enum style style = !t->can ? STYLE_FAINT : avoid ? STYLE_WARN :
	    t->sure ? STYLE_GOOD : STYLE_NORMAL;
	struct rect line = { 0, d->y, d->c.w, 1 };

	/* The reason wraps in its own column. */
	doc_text(d, 1 + name_w + 1 + VERDICT_W + 1, style, merit_of(t));
	canvas_printf(&d->c, 1, line.y, name_w + 1 + VERDICT_W, style, "%-*s %s",
	    name_w, name, verdict);
	if (selected) {
		canvas_select(&d->c, line);
		put_reasons(d, 4, t);
	}
}

int
act_host_build(struct doc *d, const struct frame *f)
{
	const struct act *x = &f->ui->act;
	struct migrate_targets t;
	size_t at;
	int line = 0, name_w;

	find_targets(&t, x, f->model, f->probes);
	put_reasons(d, 0, &t.here);
	if (t.here.n > 0)
		doc_blank(d);
	if (t.n == 0)
		doc_text(d, 0, STYLE_WARN,
		    "There is no other host in its cluster.");
	at = row_of(x, &t);
	name_w = name_width(&t, f->model);
	for (size_t i = 0; i < t.n; i++) {
		if (i == at)
			line = d->y;
		put_target(d, f, &t.v[i], name_w, i == at);
	}
	migrate_targets_free(&t);
	return line;
}
