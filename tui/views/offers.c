/* Chooses the keys for the key bar: first what can be done with the selected
 * row, then the view's own keys. The past offers none that need a host. */
#include "tui/views/offers.h"

#include "core/jobs/cancel.h"
#include "core/jobs/otherjobs.h"
#include "tui/call/track.h"
#include "tui/table/rows.h"
#include "tui/term/input.h"
#include "tui/views/jobsview.h"
#include "tui/views/listview.h"

static const struct layer *
top_layer(const struct frame *f)
{
	return &f->ui->layer[f->ui->nlayers - 1];
}

static bool
can_act(const struct frame *f)
{
	return f->ui->time.mode == TIME_NOW && !f->read_only;
}

/* A key keeps the first meaning that it is given. */
static void
add(struct offers *o, struct offer offer)
{
	for (size_t i = 0; i < o->n; i++)
		if (o->v[i].key == offer.key)
			return;
	if (offer.key != 0 && offer.label != NULL && o->n < OFFERS_MAX)
		o->v[o->n++] = offer;
}

static enum offer_need
need_of(enum command cmd)
{
	if (cmd == CMD_CLOSE || cmd == CMD_BACK)
		return OFFER_WAY_OUT;
	if (cmd == CMD_VM_ACTIONS || cmd == CMD_FAILOVER)
		return OFFER_NEEDED;
	return cmd == CMD_HELP ? OFFER_HELP : OFFER_OPTIONAL;
}

static void
add_binding(struct offers *o, const struct frame *f, const struct binding *b,
    const char *label)
{
	if ((b->contexts & (unsigned)ui_context(f->ui)) != 0 &&
	    (f->demo || !b->demo))
		add(o,
		    (struct offer){ keymap_shown(b), label, need_of(b->cmd) });
}

static void
add_named(struct offers *o, const struct frame *f, const char *name,
    const char *label)
{
	add_binding(o, f, keymap_named(f->keys, name), label);
}

static void
add_time(struct offers *o, const struct frame *f)
{
	const struct ui_time *t = &f->ui->time;

	add_named(o, f, "step-back", "");
	add_named(o, f, "step", "Step");
	add_named(o, f, "previous-event", "");
	add_named(o, f, "next-event", "Event");
	add_named(o, f, "go-to-time", "Go to");
	add_named(o, f, "now", t->mode == TIME_REPLAY ? "End" : "Now");
	add_named(o, f, "pause", t->paused ? "Run" : "Pause");
}

static const char *
failover_label(const struct frame *f)
{
	struct advice a;

	if (!advise_offer(&a, f->model, f->jobs))
		return advise_power_on(f->model) != NULL ? "Power on" : NULL;
	if (a.goal == REORG_DOWN)
		return "Failover";
	return a.goal == REORG_RETURN ? "Fail back" : "Rebalance";
}

/* --- Rows --- */

static void
add_vm(struct offers *o, const struct frame *f, const struct vm *vm)
{
	if (vm == NULL || model_vm_stale(f->model, vm))
		return;
	if (vm->ncopies == 0) {
		add_named(o, f, "start", "Start");
		add_named(o, f, "edit", "Edit");
		add_named(o, f, "console", "Last output");
		return;
	}
	if (vm->state == VM_PAUSED)
		add_named(o, f, "pause-vm", "Unpause");
	add_named(o, f, "console", "Console");
	if (vm->state == VM_RUNNING) {
		add_named(o, f, "shutdown", "Stop");
		add_named(o, f, "migrate", "Migrate");
		add_named(o, f, "reboot", "Reboot");
	} else if (vm->state != VM_MIGRATING) {
		add_named(o, f, "kill", "Kill");
	}
}

static void
add_actions(struct offers *o, const struct frame *f, struct row_id id)
{
	if (f->ui->marks.n > 0 && f->ui->nlayers == 1) {
		add_named(o, f, "start", "Start");
		add_named(o, f, "shutdown", "Stop");
		add_named(o, f, "migrate", "Migrate");
		add_named(o, f, "unmark-all", "Unmark");
	} else if (id.kind == ROW_VM) {
		add_vm(o, f, model_vm(f->model, id.id));
	} else if (id.kind == ROW_HOST || id.kind == ROW_CLUSTER) {
		add_named(o, f, "new-vm", "Create");
		add_named(o, f, "plan", "Plan");
	}
}

static void
add_row(struct offers *o, const struct frame *f, struct row_id id)
{
	bool is_host = id.kind == ROW_HOST || id.kind == ROW_DOM0;

	add_named(o, f, "graphs", "Graphs");
	if (is_host && f->ui->time.mode == TIME_NOW) {
		add_named(o, f, "faults", "Faults");
		if (model_host(f->model, id.id)->health != HOST_LIVE)
			add_named(o, f, "reconnect", "Retry");
		else if (can_act(f))
			add_named(o, f, "console", "Shell");
	}
	if (can_act(f))
		add_actions(o, f, id);
	if (f->ui->time.mode == TIME_NOW)
		add_named(o, f, "actions", "Actions");
	add_named(o, f, "filter", "Filter");
	add_named(o, f, "open", id.kind == ROW_DORMANT ? "Open" : "Details");
}

static void
add_fold(struct offers *o, const struct frame *f)
{
	struct listview v;

	listview_open(&v, f);
	if (v.n > 0 && v.v[v.at].members > 0)
		add(o,
		    (struct offer){ .key = KEYC_ENTER,
			.label = v.v[v.at].is_open ? "Fold" : "Unfold" });
	listview_close(&v);
}

/* Two keys that share a label. */
static void
add_pair(struct offers *o, const struct frame *f, const char *one,
    const char *other, const char *label)
{
	add(o,
	    (struct offer){
		.key = keymap_shown(keymap_named(f->keys, one)), .label = "" });
	add(o,
	    (struct offer){ .key = keymap_shown(keymap_named(f->keys, other)),
		.label = label });
}

static void
add_track(struct offers *o, const struct frame *f, const struct track *t)
{
	if (t->n > 0) {
		add_pair(o, f, "side-left", "side-right", "Point");
		add(o, (struct offer){ .key = KEYC_ENTER, .label = "Rewind" });
	}
	if (t->can_undo)
		add(o, (struct offer){ .key = 'u', .label = "Undo" });
}

static void
add_list(struct offers *o, const struct frame *f)
{
	const struct sheet_list *s = &f->ui->list;

	if (s->row < s->table.n && s->table.rows[s->row].remedy != NULL)
		add(o, (struct offer){ .key = KEYC_ENTER, .label = "Fix" });
	if (s->row < s->table.n && s->table.has_axis)
		add_track(o, f, s->table.rows[s->row].track);
	if (sheet_is_browser(&s->call) || s->table.opens != NULL)
		add(o, (struct offer){ .key = KEYC_ENTER, .label = "Open" });
	add_fold(o, f);
	if (listview_markable(&s->table, s->row) != MODEL_NONE)
		add(o, (struct offer){ .key = ' ', .label = "Mark" });
	if (sheet_is_browser(&s->call)) {
		add(o, (struct offer){ .key = KEYC_LEFT, .label = "Up" });
		add_pair(o, f, "list-fold-all", "list-unfold-all",
		    "Earlier, later");
	}
	for (const struct listing_key *k = s->table.keys;
	     k != NULL && k->key != 0; k++)
		add(o,
		    (struct offer){
			.key = (uint32_t)k->key, .label = k->label });
	add_named(o, f, "actions", "Actions");
	add(o,
	    (struct offer){ keymap_shown(keymap_named(f->keys, "search")),
		"Filter", OFFER_NEEDED });
	add(o,
	    (struct offer){
		.key = keymap_shown(keymap_named(f->keys, "list-sort-next")),
		.label = "Sort" });
}

/* --- The view's own keys --- */

/* Whether the VM can go to the host that is being chosen. */
static bool
can_go_there(const struct frame *f)
{
	char why[600];

	return f->ui->act.stage == ACT_HOST &&
	    act_host_can(&f->ui->act, f->model, f->probes, why, sizeof why);
}

static bool
can_steer_job(const struct frame *f, enum command cmd)
{
	const struct job *job = jobs_shown(f,
	    top_layer(f)->view == VIEW_JOB ? top_layer(f)->about.id :
					     listview_selected_id(f));

	if (cmd == CMD_JOB_CANCEL)
		return job != NULL && cancel_is_possible(job);
	return job != NULL && !job_over(job) && job->id < OTHERJOBS_ID;
}

static bool
has_remedy(const struct frame *f)
{
	struct forecast_remedy r;

	forecast_remedy(&r, f, (uint32_t)(listview_selected_id(f) - 1));
	return r.way == FORECAST_RULES || r.way == FORECAST_COMMAND;
}

/* Each stage of the dialog before an action has keys of its own. */
static bool
applies(const struct frame *f, enum command cmd)
{
	const struct act *x = &f->ui->act;

	if (cmd == CMD_ACT_YES)
		return x->stage == ACT_ASK;
	if (cmd == CMD_ACT_CHOOSE)
		return can_go_there(f) ||
		    (x->stage == ACT_REFUSED && x->way.kind != WAY_OUT_NONE);
	if (cmd == CMD_ACT_DRY)
		return x->commands != NULL || can_go_there(f);
	if (cmd == CMD_ACT_SWEAR)
		return x->stage == ACT_REFUSED && x->order.may_confirm_down;
	if (cmd == CMD_PLAN_WITHOUT)
		return x->stage == ACT_REFUSED && x->order.stuck != MODEL_NONE;
	if (cmd == CMD_MORE)
		return x->stage == ACT_NONE &&
		    (top_layer(f)->view != VIEW_FORM ||
			f->ui->form.summary[0] != '\0');
	if (cmd == CMD_JOB_CANCEL || cmd == CMD_JOB_PAUSE ||
	    cmd == CMD_JOB_GO_ON)
		return can_steer_job(f, cmd);
	if (cmd == CMD_JOB_OPEN)
		return jobs_shown(f, listview_selected_id(f)) != NULL;
	if (cmd == CMD_EDIT_OLDER)
		return !f->ui->palette.is_open || f->ui->palette.prefers_typed;
	if (cmd == CMD_CREATE)
		return can_act(f);
	return cmd != CMD_XENLOG || f->ui->time.mode == TIME_NOW;
}

static const char *
label_of(const struct frame *f, const struct binding *b)
{
	const struct action *action = &f->ui->act.order.action;

	if (!applies(f, b->cmd))
		return NULL;
	if (b->cmd == CMD_ACT_COLD && action->kind == ACTION_REBOOT)
		return action->cold ? "Warm" : "Cold";
	if (b->cmd == CMD_ACT_CHOOSE && f->ui->act.stage == ACT_REFUSED)
		return "Fix";
	if (b->cmd == CMD_SEARCH && (ui_context(f->ui) & CTX_ROWS) != 0)
		return "Filter";
	if (b->cmd == CMD_FORECAST_REMEDY && !has_remedy(f))
		return "Details";
	if (b->cmd == CMD_PLAN_RUN && f->ui->planning.dry)
		return "Steps";
	return b->cmd == CMD_MORE && top_layer(f)->more ? "Less" : b->label;
}

static void
add_forecast(struct offers *o, const struct frame *f)
{
	static const char *const names[] = { "remedy", "previous-host",
		"next-host", "next-weak-host", "what-if" };

	for (size_t i = 0; i < sizeof names / sizeof names[0]; i++)
		add_named(o, f, names[i],
		    label_of(f, keymap_named(f->keys, names[i])));
}

void
offers_collect(struct offers *o, const struct frame *f)
{
	enum context ctx = ui_context(f->ui);

	o->n = 0;
	if (f->ui->time.mode != TIME_NOW)
		add_time(o, f);
	if (can_act(f))
		add_named(o, f, "fail-over", failover_label(f));
	if ((ctx == CTX_HOME && f->rows->n > 0) || ctx == CTX_DETAIL)
		add_row(o, f,
		    ctx == CTX_HOME ? f->ui->sel : top_layer(f)->about);
	if (ctx == CTX_OUTPUT && top_layer(f)->view == VIEW_LIST)
		add_list(o, f);
	if (ctx == CTX_JOBS && !applies(f, CMD_JOB_OPEN))
		add_fold(o, f);
	if (ctx == CTX_FORECAST)
		add_forecast(o, f);
	for (const struct binding *b = f->keys->v; b < f->keys->v + f->keys->n;
	     b++)
		if ((b->contexts & (unsigned)ctx) != 0)
			add_binding(o, f, b, label_of(f, b));
	add_named(o, f, "command", "Command");
}
