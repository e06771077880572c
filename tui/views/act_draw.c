/* The box of an action: what is lost by it, what cannot be done and why, the
 * commands that would run, and what is wanted of the operator. It is text in a
 * box that scrolls, with the question in its last line. */
#include <ctype.h>
#include <stdio.h>
#include <string.h>

#include "core/base/utf8.h"
#include "core/commands/preview.h"
#include "core/ha/staydown.h"
#include "core/jobs/arrivals.h"
#include "core/model/nextstart.h"
#include "tui/views/act.h"
#include "tui/views/view.h"
#include "tui/widgets/doc.h"
#include "tui/views/keymap.h"
#include "tui/session/planning.h"
#include "tui/views/ui.h"

enum { WIDEST = 100, QUESTION_H = 2, INPUT_LEAST = 12, LOSSES_MOST = 12 };

static enum style
loss_style(const struct action *a, const struct model *m)
{
	switch (action_danger_now(a, m)) {
	case DANGER_LOSS:
		return STYLE_ALARM;
	case DANGER_ASK:
		return STYLE_WARN;
	case DANGER_NONE:
		break;
	}
	return STYLE_NORMAL;
}

/* A VM that a job has only just begun to bring is not in the plan yet. rest names
 * those that are. Returns whether there is one. */
static bool
put_arrivals(struct doc *d, const struct replan *r, const struct frame *f,
    const char *rest)
{
	bool any = false;

	for (size_t i = 0; r->goal.kind == REORG_EVACUATE && i < r->want.nhosts;
	    i++) {
		const struct fleet_host *h = &r->fleet.hosts[r->want.hosts[i]];
		const struct request *step = arrivals_under_way(f->jobs, h->id);
		char text[400];

		if (step == NULL || strstr(rest, step->name) != NULL)
			continue;
		snprintf(text, sizeof text, "%.100s is on its way to %.64s, and "
		    "this plan does not move it.", step->name, h->name);
		doc_text(d, 0, STYLE_ALARM, text);
		any = true;
	}
	return any;
}

static void
put_lost_writes(struct doc *d, const struct replan *r)
{
	for (size_t i = 0; i < r->reorg.n; i++) {
		const struct move *v = &r->reorg.v[i];
		const struct fleet_vm *vm = &r->fleet.vms[v->vm];
		char text[400];

		if (v->kind != MOVE_START || vm->replicas == NULL ||
		    vm->replicas[v->to] == NULL)
			continue;
		snprintf(text, sizeof text, "%.100s starts from %s. What it "
		    "wrote since then is lost.", vm->name, vm->replicas[v->to]);
		doc_text(d, 0, STYLE_ALARM, text);
	}
}

static void
put_doubts(struct doc *d, const struct replan *r, const struct model *m)
{
	struct buf lines = BUF_INIT(BUF_UNLIMITED);

	if (r->failover && staydown_put_doubts(&lines, r, m)) {
		lines.p[0] = (char)toupper((unsigned char)lines.p[0]);
		doc_lines(d, 0, STYLE_ALARM, lines.p);
	}
	buf_free(&lines);
}

/* What the plan does in short, and whom it interrupts. */
static void
put_plan(struct doc *d, const struct act *x, const struct frame *f)
{
	const struct model *m = f->model;
	const struct replan *r = &x->order.planning->r;
	char text[500], rest[480], why[160];
	bool stays = reorg_rest(rest, sizeof rest, &r->reorg, &r->fleet,
	    &r->want);

	reorg_summary(text, sizeof text, &r->reorg);
	text[0] = (char)toupper((unsigned char)text[0]);
	doc_text(d, 0, STYLE_WARN, x->order.nplanned == 0 &&
	    x->order.built.summary[0] != '\0' ? x->order.built.summary : text);
	if (stays) {
		snprintf(text, sizeof text, "%s%.480s.", r->reorg.n > 0 ?
		    "However, " : "", rest);
		doc_text(d, 0, STYLE_ALARM, text);
	}
	stays |= put_arrivals(d, r, f, rest);
	if (r->mark.set) {
		snprintf(text, sizeof text, !r->mark.empty ? "%s will accept "
		    "VMs again." : stays ? "%s will accept no more "
		    "VMs." : "%s will be kept empty.",
		    model_host(m, r->mark.host)->name);
		doc_text(d, 0, STYLE_NORMAL, text);
	}
	for (const struct step *s = x->order.plan.steps; s != NULL &&
	    s < x->order.plan.steps + x->order.plan.n && s->req.op == REQ_FENCE; s++) {
		snprintf(text, sizeof text, "Fence %s: %s.",
		    model_host(m, s->req.host)->name, s->why);
		doc_text(d, 0, STYLE_ALARM, text);
	}
	put_lost_writes(d, r);
	put_doubts(d, r, m);
	if (x->order.action.sworn)
		act_oath_build(d, r, m);
	for (size_t i = 0; i < r->reorg.n; i++) {
		const struct move *v = &r->reorg.v[i];

		if (v->kind != MOVE_STOP && v->kind != MOVE_COLD)
			continue;
		reorg_cold_why(why, sizeof why, v, &r->fleet);
		snprintf(text, sizeof text, "%s is shut down%s: its users are "
		    "cut off.%s%s%s", r->fleet.vms[v->vm].name, v->kind ==
		    MOVE_COLD ? " and started elsewhere" : "", why[0] != '\0' ?
		    " It cannot migrate live: " : "", why,
		    why[0] != '\0' ? "." : "");
		doc_text(d, 0, STYLE_ALARM, text);
	}
}

static void
put_warnings(struct doc *d, const struct action *a, const struct model *m)
{
	struct buf lines = BUF_INIT(ACTION_WARNINGS_MAX);

	action_warnings(&lines, a, m);
	if (lines.len > 0)
		doc_lines(d, 0, STYLE_ALARM, lines.p);
	buf_free(&lines);
}

static void
offer_cold_reboot(struct doc *d, const struct order *o, const struct frame *f)
{
	struct buf pending = BUF_INIT(ACTION_WARNINGS_MAX);
	char key[KEYMAP_NAME], text[200];

	for (size_t i = 0; i < o->plan.n && pending.len == 0; i++) {
		const struct request *r = &o->plan.steps[i].req;
		const struct vm *vm = r->op != REQ_REBOOT ? NULL :
		    model_find_vm(f->model, r->cluster, &r->uuid, r->name);

		if (vm != NULL)
			nextstart_put(&pending, vm, f->model);
	}
	if (pending.len > 0) {
		snprintf(text, sizeof text, "%s applies the pending changes, "
		    "with a stop and start.",
		    keymap_first(key, f->keys, ui_context(f->ui) == CTX_ACT_LINE ?
		    "word-cold" : "cold"));
		doc_text(d, 0, STYLE_WARN, text);
	}
	buf_free(&pending);
}

/* One sentence each, as long as they are few; what becomes of the rest is what
 * the commands below tell. */
static void
put_losses(struct doc *d, const struct act *x, const struct model *m)
{
	const char *production;
	size_t told = 0;
	char text[400];

	for (size_t i = 0; i < x->order.n && told < LOSSES_MOST; i++) {
		struct action a = order_planned_action(&x->order, i, m);

		if (!x->order.v[i].planned)
			continue;
		action_loss(text, sizeof text, &a, m);
		doc_text(d, 0, loss_style(&a, m), text);
		put_warnings(d, &a, m);
		told++;
	}
	if (x->order.built.warning[0] != '\0')
		doc_lines(d, 0, STYLE_ALARM, x->order.built.warning);
	if (x->order.nplanned > told) {
		snprintf(text, sizeof text, "... and likewise %zu more.",
		    x->order.nplanned - told);
		doc_text(d, 0, loss_style(&x->order.action, m), text);
	}
	production = order_production(&x->order, m);
	if (production != NULL) {
		snprintf(text, sizeof text, "%s is a production cluster.",
		    production);
		doc_text(d, 0, STYLE_ALARM, text);
	}
}

/* A command that does not fit beside its words goes below them. */
static void
put_step(struct doc *d, const struct preview_line *l, int column)
{
	enum { INDENT = 4 };
	int x = utf8_columns(l->words) + PREVIEW_GAP;

	x = x > column ? x : column;
	doc_text(d, 0, STYLE_NORMAL, l->words);
	if (l->tool[0] == '\0')
		return;
	if (x + utf8_columns(l->tool) > d->c.w)
		x = utf8_columns(l->words) + PREVIEW_GAP;
	if (x + utf8_columns(l->tool) <= d->c.w)
		canvas_text(&d->c, x, d->y - 1, d->c.w - x, STYLE_FAINT, l->tool);
	else
		doc_text(d, INDENT, STYLE_FAINT, l->tool);
}

static void
put_commands(struct doc *d, const struct act *x, const struct model *m)
{
	struct preview pv;
	int column;

	if (x->order.nplanned == 0)
		return;
	doc_blank(d);
	preview_make(&pv, &x->order.plan, model_conf(m));
	column = preview_column(&pv, d->c.w);
	for (size_t i = 0; i < pv.n; i++)
		put_step(d, &pv.v[i], column);
	preview_free(&pv);
}

static void
put_refusals(struct doc *d, const struct act *x, const struct model *m)
{
	const struct vm *stuck = model_vm(m, x->order.stuck);
	char text[200];

	if (x->order.refusals == NULL)
		return;
	if (x->order.nplanned > 0) {
		snprintf(text, sizeof text, "%zu of %zu cannot be done:",
		    x->order.n - x->order.nplanned, x->order.n);
		doc_blank(d);
		doc_text(d, 0, STYLE_WARN, text);
	}
	doc_lines(d, x->order.nplanned > 0 ? 1 : 0, STYLE_WARN, x->order.refusals);
	if (stuck != NULL) {
		snprintf(text, sizeof text, "The plan cannot be applied while it "
		    "includes %.100s.", stuck->name);
		doc_text(d, 0, STYLE_WARN, text);
	}
}

/* What it is about, what may be typed, and what that would do. */
static void
build_type(struct doc *d, const struct act *x, const struct frame *f)
{
	const struct action_info *i = &action_infos[x->order.action.kind];
	char text[400];

	snprintf(text, sizeof text, "%c%s%s%s.", toupper((unsigned char)i->help[0]),
	    i->help + 1, strpbrk(i->args, " |") != NULL ? ": " : "",
	    strpbrk(i->args, " |") != NULL ? i->args : "");
	doc_text(d, 0, STYLE_FAINT, text);
	act_hint(text, sizeof text, x, f->model);
	if (text[0] != '\0')
		doc_text(d, 0, STYLE_NORMAL, text);
	if (x->error[0] != '\0') {
		doc_blank(d);
		doc_text(d, 0, STYLE_WARN, x->error);
		return;
	}
	put_commands(d, x, f->model);
	if (x->order.nplanned < x->order.n && x->order.refusals != NULL) {
		doc_blank(d);
		put_refusals(d, x, f->model);
	}
}

/* What a command does, in plain words; or "". */
static const char *
words_of(const struct verb_result *r)
{
	return r->explains || r->summary[0] == '\0' ? r->preview : r->summary;
}

/* Whether its sentence leaves nothing open, such as a disk or a host. */
static bool
is_fully_told(enum action_kind kind)
{
	return kind == ACTION_SHUTDOWN || kind == ACTION_REBOOT ||
	    kind == ACTION_KILL || kind == ACTION_PAUSE ||
	    kind == ACTION_UNPAUSE || kind == ACTION_MIGRATE ||
	    kind == ACTION_MOVE;
}

/* The steps wait behind a key, unless only they say what an action does, or name
 * the data that a command destroys. */
static bool
shows_steps(const struct act *x)
{
	const struct verb_result *r = &x->order.built;
	bool are_needed = x->call.verb != NULL ?
	    r->word[0] != '\0' && r->warning[0] == '\0' :
	    x->order.planning == NULL && (x->order.nplanned > LOSSES_MOST ||
	    !is_fully_told(x->order.action.kind));

	return are_needed != x->steps_toggled;
}

/* After a sentence, the lines of the configuration wait with the steps. */
static void
put_words(struct doc *d, const struct act *x)
{
	const struct verb_result *r = &x->order.built;
	char brief[sizeof r->preview];

	if (x->call.verb != NULL && words_of(r)[0] == '\0' && r->warning[0] == '\0' &&
	    x->order.plan.title != NULL) {
		snprintf(brief, sizeof brief, "%s.", x->order.plan.title);
		brief[0] = (char)toupper((unsigned char)brief[0]);
		doc_text(d, 0, STYLE_NORMAL, brief);
		return;
	}
	if (words_of(r) != r->preview || shows_steps(x)) {
		doc_lines(d, 0, STYLE_NORMAL, words_of(r));
		return;
	}
	order_brief_preview(brief, r);
	doc_lines(d, 0, STYLE_NORMAL, brief);
}

static void
put_risks(struct doc *d, const struct order *o)
{
	struct buf lines = BUF_INIT(BUF_UNLIMITED);

	order_risks(&lines, o);
	if (lines.len > 0)
		doc_lines(d, 0, STYLE_ALARM, lines.p);
	buf_free(&lines);
}

/* Returns a line that must be seen. */
static int
build(struct doc *d, const struct act *x, const struct frame *f)
{
	if (x->apart[0] != '\0')
		doc_text(d, 0, STYLE_ALARM, x->apart);
	if (x->stage == ACT_HOST)
		return act_host_build(d, f);
	if (x->stage == ACT_TYPE) {
		build_type(d, x, f);
		return x->top;
	}
	if (x->stage == ACT_WAITING) {
		char text[sizeof x->way.text + 80];

		snprintf(text, sizeof text, "Waiting for the end of \"%s\". The "
		    "question follows then.", x->way.text);
		doc_text(d, 0, STYLE_NORMAL, text);
		return 0;
	}
	if (x->stage == ACT_ASKING)
		doc_text(d, 0, STYLE_FAINT, "Checking prerequisites on the "
		    "hosts ...");
	put_risks(d, &x->order);
	if (x->call.verb != NULL)
		sheet_put_warning(d, x->order.built.warning, x->order.built.remark);
	else if (x->order.planning != NULL && order_can(&x->order))
		put_plan(d, x, f);
	else if (x->order.nplanned > 0)
		put_losses(d, x, f->model);
	if (x->order.action.kind == ACTION_REBOOT && !x->order.action.cold)
		offer_cold_reboot(d, &x->order, f);
	if (x->order.nplanned > 0)
		put_words(d, x);
	if (x->stage == ACT_LOOK) {
		doc_blank(d);
		doc_text(d, 0, STYLE_FAINT, "Checking whether all VMs still "
		    "fit elsewhere if a host fails.");
	}
	if (x->order.admission.why[0] != '\0') {
		doc_blank(d);
		doc_text(d, 0, STYLE_WARN, x->order.admission.why);
	}
	put_refusals(d, x, f->model);
	if (shows_steps(x))
		put_commands(d, x, f->model);
	return x->top;
}

static struct rect
box_of(const struct frame *f, struct rect r, bool ascii, struct doc *d,
    int *line)
{
	struct rect box = { r.x, r.y, r.w - 4 < WIDEST ? r.w - 4 : WIDEST, 0 };

	doc_init(d, box.w - 4, ascii);
	*line = build(d, &f->ui->act, f);
	box.h = d->y + QUESTION_H + 2;
	if (box.h > r.h)
		box.h = r.h;
	box.x += (r.w - box.w) / 2;
	box.y += (r.h - box.h) / 2;
	return box;
}

int
act_height(const struct frame *f, struct rect r, bool ascii, int *seen)
{
	struct doc d;
	int line;
	struct rect box = box_of(f, r, ascii, &d, &line);
	int h = d.y;

	*seen = box.h - 2 - QUESTION_H;
	doc_free(&d);
	return h;
}

/* Joins what can be pressed: "y does it   Esc leaves it". */
static void
add_key(char *out, size_t size, const struct frame *f, const char *name,
    const char *what)
{
	size_t n = strlen(out);
	char key[KEYMAP_NAME];

	snprintf(out + n, size - n, "%s%s %s", n > 0 ? "   " : "",
	    keymap_first(key, f->keys, name), what);
}

/* Returns out. The refusal has the whole command. */
static const char *
way_words(char *out, size_t size, const struct way_out *way)
{
	enum { SHOWN = 24 };

	if (way->kind == WAY_OUT_OPTION)
		snprintf(out, size, "adds %.40s", way->text);
	else if (strlen(way->text) > SHOWN)
		snprintf(out, size, "previews that command");
	else
		snprintf(out, size, "previews \"%.*s\"", SHOWN, way->text);
	return out;
}

static void
question(char *out, size_t size, const struct frame *f)
{
	const struct act *x = &f->ui->act;
	const struct action_info *i = &action_infos[x->order.action.kind];
	char why[600];
	bool can;

	out[0] = '\0';
	switch (x->stage) {
	case ACT_TYPE:
		snprintf(out, size, "%s: ", i->arg_label != NULL ?
		    i->arg_label : i->args);
		return;
	case ACT_CONFIRM:
		snprintf(out, size, order_is_risky(&x->order) ?
		    "Type \"%s\" to accept the risk: " :
		    x->order.planning != NULL && x->order.action.sworn ?
		    strchr(x->word, ' ') != NULL ?
		    "Type %s to confirm that they are powered off: " :
		    "Type %s to confirm that it is powered off: " :
		    x->order.action.sworn ?
		    "Type %s to confirm that it runs nowhere else: " :
		    "Type %s to confirm: ", x->word);
		return;
	case ACT_ASK:
		add_key(out, size, f, "do-it", "confirms");
		if (x->order.plan.n > 0)
			add_key(out, size, f, "dry-run", shows_steps(x) ?
			    "hides the steps" : "shows the steps");
		break;
	case ACT_REFUSED:
		if (x->way.kind != WAY_OUT_NONE)
			add_key(out, size, f, "there", way_words(why, sizeof why, &x->way));
		if (x->order.may_confirm_down)
			add_key(out, size, f, "confirm-down", x->order.planning != NULL ?
			    x->order.planning->r.goal.n > 1 ?
			    "confirms that the hosts are down" :
			    "confirms that the host is down" :
			    "confirms that it runs nowhere else");
		if (x->order.stuck != MODEL_NONE)
			add_key(out, size, f, "plan-without", "plans without "
			    "that VM");
		break;
	case ACT_HOST:
		can = act_host_can(x, f->model, f->probes, why, sizeof why);
		if (can)
			add_key(out, size, f, "there", "chooses");
		if (x->order.action.kind == ACTION_MOVE)
			add_key(out, size, f, "cold", "live instead");
		else if (!can && act_host_can_cold(x, f->model, f->probes))
			add_key(out, size, f, "cold", "moves it cold");
		else if (can)
			add_key(out, size, f, "via-console", x->order.action.carried ?
			    "by ssh" : "via console");
		break;
	case ACT_ASKING:
	case ACT_LOOK:
	case ACT_WAITING:
		break;
	case ACT_NONE:
		return;
	}
	add_key(out, size, f, "leave-it", "cancels");
}

/* The word that is wanted is wide at times: then what is typed has a line of
 * its own below, and that it was another word is told instead of the question. */
static void
draw_question(struct canvas *c, struct rect r, const struct frame *f)
{
	const struct act *x = &f->ui->act;
	bool typed = x->stage == ACT_TYPE || x->stage == ACT_CONFIRM;
	bool wrong = x->stage == ACT_CONFIRM && x->error[0] != '\0';
	struct rect line = { r.x, r.y + r.h - 1, r.w, 1 };
	char text[400];
	int w;

	question(text, sizeof text, f);
	w = utf8_columns(text);
	if (typed && w > r.w - INPUT_LEAST && r.h > 1) {
		canvas_text(c, r.x, r.y, r.w, wrong ? STYLE_WARN : STYLE_TITLE,
		    wrong ? x->error : text);
		w = 0;
	} else {
		w = canvas_text(c, line.x, line.y, r.w, STYLE_TITLE, text);
		if (wrong)
			canvas_text(c, r.x, r.y, r.w, STYLE_WARN, x->error);
	}
	if (typed)
		lineedit_draw(&f->ui->line, c, (struct rect){ line.x + w,
		    line.y, r.w - w, 1 }, STYLE_INPUT);
}

void
act_draw(struct canvas *c, struct rect r, const struct frame *f)
{
	const struct act *x = &f->ui->act;
	struct doc d;
	struct rect box, inner;
	char title[300];
	int top, line;

	if (x->stage == ACT_NONE)
		return;
	box = box_of(f, r, c->ascii, &d, &line);
	inner = (struct rect){ box.x + 2, box.y + 1, box.w - 4,
		box.h - 2 - QUESTION_H };
	act_title(title, sizeof title, x, f->model);
	canvas_box(c, box, x->stage == ACT_REFUSED ? STYLE_WARN : STYLE_BOX,
	    title);
	top = x->stage == ACT_HOST ? line - inner.h / 2 : x->top;
	top = top < d.y - inner.h ? top : d.y - inner.h;
	top = top > 0 ? top : 0;
	canvas_blit(c, inner, &d.c, top);
	if (d.y > inner.h) {
		char where[32];

		snprintf(where, sizeof where, " %d-%d/%d ", top + 1,
		    top + inner.h, d.y);
		canvas_right(c, box.x, box.y, box.w - 2, STYLE_BOX, where);
	}
	draw_question(c, (struct rect){ inner.x, box.y + box.h - 1 -
		QUESTION_H, inner.w, QUESTION_H }, f);
	doc_free(&d);
}
