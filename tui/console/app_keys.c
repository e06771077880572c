/* From keys to commands, and the commands that open and close views and menus
 * or ask something of the outside. */
#include <string.h>

#include "tui/console/app_action_keys.h"
#include "tui/console/app_action_whom.h"
#include "tui/console/app_cmd.h"
#include "tui/console/app_forecast.h"
#include "tui/console/app_palette.h"
#include "tui/console/app_rows.h"
#include "tui/console/app_search.h"
#include "tui/console/app_sheet.h"
#include "tui/console/app_sort_menu.h"
#include "tui/console/app_stats.h"
#include "tui/console/command_row.h"
#include "tui/console/command_verb.h"
#include "tui/table/table.h"
#include "tui/views/menu.h"
#include "tui/views/tabs.h"
#include "tui/views/view.h"

struct layer *
app_layer(struct app *a)
{
	return &a->ui.layer[a->ui.nlayers - 1];
}

const struct row *
app_selected(const struct app *a)
{
	size_t i = a->ui.sel_row;

	return i < a->rows.n ? &a->rows.v[i] : NULL;
}

uint32_t
app_host_of(const struct app *a, struct row_id id)
{
	const struct vm *vm;

	switch (id.kind) {
	case ROW_HOST:
	case ROW_DOM0:
		return id.id;
	case ROW_VM:
		vm = model_vm(a->model, id.id);
		return id.host < model_nhosts(a->model) ? id.host :
		    vm != NULL ? vm->host : MODEL_NONE;
	case ROW_SERVICE:
	case ROW_DORMANT:
		return id.host;
	case ROW_CLUSTER:
		break;
	}
	return MODEL_NONE;
}

/* The host that the selection, or the open view, is about; MODEL_NONE. */
static uint32_t
host_meant(const struct app *a)
{
	const struct layer *l = &a->ui.layer[a->ui.nlayers - 1];

	if (l->view == VIEW_DETAIL || l->view == VIEW_XENLOG)
		return app_host_of(a, l->about);
	return a->rows.n > 0 ? app_host_of(a, a->ui.sel) : MODEL_NONE;
}

/* --- Views and menus ------------------------------------------------------------------ */

static void
choose(struct app *a)
{
	size_t at = a->ui.menu_at;
	enum menu_kind kind = a->ui.menu;

	a->ui.menu = MENU_NONE;
	if (kind == MENU_SORT) {
		app_sort_by(a, at);
	} else if (kind == MENU_SILENCE) {
		app_silence(a, at);
	} else if (kind == MENU_FILTERS) {
		app_filter_choose(a, at);
	} else if (kind == MENU_COPY) {
		app_copy(a, (enum copy_what)at);
	} else if (kind == MENU_LEAVE) {
		app_leave_choose(a, at);
	} else if (kind == MENU_GOALS && at == menu_ngoals(&a->ui)) {
		cmd_suppose(a);
	} else if (kind == MENU_GOALS && at > menu_ngoals(&a->ui)) {
		command_choose(a, noun_command(a->nouns, "forecast"));
	} else if (kind == MENU_GOALS) {
		app_goal_choose(a, at);
	} else if (kind == MENU_PLACES) {
		app_place_choose(a, at);
	} else if (kind == MENU_EDITED) {
		app_edited_choose(a, at);
	} else if (kind == MENU_CANCEL || kind == MENU_CANCEL_WORD) {
		app_cancel_choose(a, at);
	} else if (kind == MENU_ACK_ALL) {
		app_ack_all_choose(a, at);
	} else if (kind == MENU_ACK_HOLD || kind == MENU_ACK_DISKS) {
		app_ack_hold_choose(a, at);
	} else if (kind == MENU_FAULT) {
		a->fx.control = true;
		a->fx.host = a->ui.menu_host;
		a->fx.what = menu_faults[at].what;
	}
}

/* A menu's own letters mean the same whatever its cursor begins with. */
static void
choose_letter(struct app *a, uint32_t key)
{
	for (size_t i = 0; i < menu_count(&a->ui); i++)
		if (menu_letter(&a->ui, i) == key) {
			a->ui.menu_at = i;
			choose(a);
			return;
		}
}

static void
cmd_open(struct app *a)
{
	if (a->ui.menu != MENU_NONE)
		choose(a);
	else if (app_selected(a) != NULL && a->ui.sel.kind == ROW_DORMANT)
		app_selected(a)->open ? cmd_fold(a) : cmd_unfold(a);
	else if (app_selected(a) != NULL)
		app_push(a, VIEW_DETAIL, a->ui.sel);
}


static void
cmd_help(struct app *a)
{
	a->ui.menu = MENU_NONE;
	a->ui.help_search[0] = '\0';
	app_push(a, VIEW_HELP, a->ui.sel);
}

static void
cmd_help_search(struct app *a)
{
	app_command_line(a, "help ");
}

static void
cmd_more(struct app *a)
{
	app_layer(a)->more = !app_layer(a)->more;
	app_layer(a)->top = 0;
}

static void
cmd_create(struct app *a)
{
	command_choose(a, noun_command(a->nouns, "create"));
}

static void
cmd_back_up(struct app *a)
{
	if (app_action_whom_any(a))
		command_choose(a, noun_command(a->nouns, "backup create"));
	else
		app_say(a, STYLE_WARN, "Select the VM to back up.");
}

static void
cmd_alarms(struct app *a)
{
	app_push(a, VIEW_ALARMS, a->ui.sel);
}

static void
cmd_reconnect(struct app *a)
{
	uint32_t host = host_meant(a);

	if (host >= model_nhosts(a->model)) {
		app_say(a, STYLE_WARN, "Select the host to reconnect, or a VM "
		    "on it.");
		return;
	}
	/* It would only cut a good link. */
	if (model_host(a->model, host)->health == HOST_LIVE) {
		app_say(a, STYLE_STATUS, "%s is live: nothing to retry.",
		    model_host(a->model, host)->name);
		return;
	}
	a->fx.control = true;
	a->fx.host = host;
	a->fx.what = CONTROL_RECONNECT;
}

static void
cmd_xenlog(struct app *a)
{
	app_xenlog(a, host_meant(a));
}

static void
cmd_faults(struct app *a)
{
	uint32_t host = host_meant(a);

	if (host >= model_nhosts(a->model)) {
		app_say(a, STYLE_WARN, "Select the host for the simulated "
		    "fault, or a VM on it.");
		return;
	}
	a->ui.menu = MENU_FAULT;
	a->ui.menu_at = 0;
	a->ui.menu_host = host;
}

static void
cmd_redraw(struct app *a)
{
	a->fx.repaint = true;
}

static void
cmd_suspend(struct app *a)
{
	a->fx.suspend = true;
}

static void (*const commands[CMD_COUNT])(struct app *a) = {
	[CMD_UP] = cmd_up,
	[CMD_DOWN] = cmd_down,
	[CMD_LEFT] = cmd_left,
	[CMD_RIGHT] = cmd_right,
	[CMD_SIDE_LEFT] = cmd_side_left,
	[CMD_SIDE_RIGHT] = cmd_side_right,
	[CMD_PAGE_UP] = cmd_page_up,
	[CMD_PAGE_DOWN] = cmd_page_down,
	[CMD_FIRST] = cmd_first,
	[CMD_LAST] = cmd_last,
	[CMD_OPEN] = cmd_open,
	[CMD_BACK] = cmd_back,
	[CMD_CLOSE] = cmd_close,
	[CMD_QUIT] = cmd_quit,
	[CMD_FOLD] = cmd_fold,
	[CMD_UNFOLD] = cmd_unfold,
	[CMD_FOLD_ALL] = cmd_fold_all,
	[CMD_UNFOLD_ALL] = cmd_unfold_all,
	[CMD_FILTER] = cmd_filter,
	[CMD_ACCEPT] = cmd_accept,
	[CMD_COMMAND] = cmd_command,
	[CMD_COPY] = cmd_copy,
	[CMD_COPY_MENU] = cmd_copy_menu,
	[CMD_COLUMNS] = cmd_columns,
	[CMD_MORE_COLUMNS] = cmd_more_columns,
	[CMD_COLUMNS_RESET] = cmd_columns_reset,
	[CMD_COLUMN_TOGGLE] = cmd_column_toggle,
	[CMD_COLUMN_LEFT] = cmd_column_left,
	[CMD_COLUMN_RIGHT] = cmd_column_right,
	[CMD_COLUMN_WIDER] = cmd_column_wider,
	[CMD_COLUMN_NARROWER] = cmd_column_narrower,
	[CMD_DORMANT] = cmd_dormant,
	[CMD_DETAILS_PANE] = cmd_details_pane,
	[CMD_EVENTS_PANE] = cmd_events_pane,
	[CMD_FILTERS] = cmd_filters,
	[CMD_HIT_NEXT] = cmd_hit_next,
	[CMD_HIT_PREV] = cmd_hit_prev,
	[CMD_MARK] = cmd_mark,
	[CMD_MARK_INVERT] = cmd_mark_invert,
	[CMD_UNMARK_ALL] = cmd_unmark_all,
	[CMD_TREE] = cmd_tree,
	[CMD_SORT_MENU] = cmd_sort_menu,
	[CMD_SORT_PREV] = cmd_sort_prev,
	[CMD_SORT_NEXT] = cmd_sort_next,
	[CMD_INVERT] = cmd_invert,
	[CMD_TROUBLE_NEXT] = cmd_trouble_next,
	[CMD_TROUBLE_PREV] = cmd_trouble_prev,
	[CMD_ALARMS] = cmd_alarms,
	[CMD_ALARM_OPEN] = cmd_alarm_open,
	[CMD_ALARM_ACK] = cmd_alarm_ack,
	[CMD_ALARM_ACK_ALL] = cmd_alarm_ack_all,
	[CMD_ALARM_SILENCE] = cmd_alarm_silence,
	[CMD_ALARM_GO] = cmd_alarm_go,
	[CMD_VM_START] = cmd_vm_start,
	[CMD_VM_SHUTDOWN] = cmd_vm_shutdown,
	[CMD_VM_KILL] = cmd_vm_kill,
	[CMD_VM_REBOOT] = cmd_vm_reboot,
	[CMD_VM_PAUSE] = cmd_vm_pause,
	[CMD_VM_MIGRATE] = cmd_vm_migrate,
	[CMD_VM_ACTIONS] = cmd_vm_actions,
	[CMD_DEF] = cmd_def,
	[CMD_EDIT_DEF] = cmd_edit_def,
	[CMD_ACT_YES] = cmd_act_yes,
	[CMD_ACT_CHOOSE] = cmd_act_choose,
	[CMD_ACT_DRY] = cmd_act_dry,
	[CMD_ACT_CARRY] = cmd_act_carry,
	[CMD_ACT_COLD] = cmd_act_cold,
	[CMD_ACT_SWEAR] = cmd_act_swear,
	[CMD_PLAN] = cmd_plan,
	[CMD_FAILOVER] = cmd_failover,
	[CMD_CREATE] = cmd_create,
	[CMD_BACK_UP] = cmd_back_up,
	[CMD_FORECAST_NEXT] = cmd_forecast_next,
	[CMD_FORECAST_PREV] = cmd_forecast_prev,
	[CMD_FORECAST_TROUBLE] = cmd_forecast_trouble,
	[CMD_FORECAST_REMEDY] = cmd_forecast_remedy,
	[CMD_STORAGE] = cmd_storage,
	[CMD_BACKUPS] = cmd_backups,
	[CMD_PROTECTION] = cmd_protection,
	[CMD_SETTINGS] = cmd_settings,
	[CMD_SERVICES] = cmd_services,
	[CMD_STATS] = cmd_stats,
	[CMD_STATS_LONGER] = cmd_stats_longer,
	[CMD_STATS_SHORTER] = cmd_stats_shorter,
	[CMD_STATS_LEFT] = cmd_stats_left,
	[CMD_STATS_RIGHT] = cmd_stats_right,
	[CMD_STATS_PEAK] = cmd_stats_peak,
	[CMD_STATS_MARK] = cmd_stats_mark,
	[CMD_PLAN_LEAVE_OUT] = cmd_plan_leave_out,
	[CMD_PLAN_WITHOUT] = cmd_plan_without,
	[CMD_PLAN_ELSEWHERE] = cmd_plan_elsewhere,
	[CMD_PLAN_EARLIER] = cmd_plan_earlier,
	[CMD_PLAN_LATER] = cmd_plan_later,
	[CMD_PLAN_ANEW] = cmd_plan_anew,
	[CMD_PLAN_DISKS] = cmd_plan_disks,
	[CMD_SUPPOSE] = cmd_suppose,
	[CMD_PLAN_RUN] = cmd_plan_run,
	[CMD_HISTORY] = cmd_history,
	[CMD_JOBS] = cmd_jobs,
	[CMD_JOB_OPEN] = cmd_job_open,
	[CMD_JOB_CANCEL] = cmd_job_cancel,
	[CMD_JOB_GO_ON] = cmd_job_go_on,
	[CMD_JOB_PAUSE] = cmd_job_pause,
	[CMD_HELP] = cmd_help,
	[CMD_HELP_SEARCH] = cmd_help_search,
	[CMD_MORE] = cmd_more,
	[CMD_SEARCH] = cmd_search,
	[CMD_FOUND_NEXT] = cmd_found_next,
	[CMD_FOUND_PREV] = cmd_found_prev,
	[CMD_ROWS_SORT_NEXT] = cmd_rows_sort_next,
	[CMD_ROWS_SORT_PREV] = cmd_rows_sort_prev,
	[CMD_ROWS_INVERT] = cmd_rows_invert,
	[CMD_ROWS_FOLD] = cmd_rows_fold,
	[CMD_ROWS_UNFOLD] = cmd_rows_unfold,
	[CMD_ROWS_FOLD_ALL] = cmd_rows_fold_all,
	[CMD_ROWS_UNFOLD_ALL] = cmd_rows_unfold_all,
	[CMD_RECONNECT] = cmd_reconnect,
	[CMD_XENLOG] = cmd_xenlog,
	[CMD_FAULTS] = cmd_faults,
	[CMD_PAUSE] = cmd_pause,
	[CMD_NOW] = cmd_now,
	[CMD_STEP_BACK] = cmd_step_back,
	[CMD_STEP_ON] = cmd_step_on,
	[CMD_EVENT_BACK] = cmd_event_back,
	[CMD_EVENT_ON] = cmd_event_on,
	[CMD_SLOWER] = cmd_slower,
	[CMD_FASTER] = cmd_faster,
	[CMD_GOTO] = cmd_goto,
	[CMD_VMCONSOLE] = cmd_vmconsole,
	[CMD_VMCONSOLE_BACK] = cmd_vmconsole_back,
	[CMD_VMCONSOLE_LEAVE] = cmd_vmconsole_leave,
	[CMD_VMCONSOLE_LOG] = cmd_vmconsole_log,
	[CMD_VMCONSOLE_ON] = cmd_vmconsole_on,
	[CMD_VMCONSOLE_RETRY] = cmd_vmconsole_retry,
	[CMD_VMCONSOLE_SIZE] = cmd_vmconsole_size,
	[CMD_VNC] = cmd_vnc,
	[CMD_REDRAW] = cmd_redraw,
	[CMD_SUSPEND] = cmd_suspend,
};

static void
open_tab(struct app *a, const struct tab *t)
{
	app_home(a);
	FOR_EACH_VERB (v, a->nouns)
		if (tabs_has(t, v))
			command_call(a, v, "");
	if (t->view != VIEW_LIST && t->opens != CMD_NONE)
		commands[t->opens](a);
}

static void
say_unbound(struct app *a, uint32_t key)
{
	const struct binding *b = keymap_named(&a->keys, "actions");
	bool has_actions = (b->contexts & (unsigned)ui_context(&a->ui)) != 0;
	char name[16], palette[KEYMAP_NAME];

	input_key_name(name, key);
	app_say(a, STYLE_STATUS, "%s does nothing here. Press %s to search all "
	    "commands.", name,
	    keymap_first(palette, &a->keys, has_actions ? "actions" : "command"));
}

/* Home's letters for the tabs and for a VM work wherever they have no other
 * meaning. Esc leads back from a tab, except from a list, of which only one can be
 * open. */
static void
use_home_key(struct app *a, uint32_t key)
{
	const struct binding *b = keymap_find(&a->keys, CTX_HOME, key, false);
	const struct tab *t = tabs_of_letter(&a->keys, key);

	if (keymap_is_of_vm(b) && command_row_shows_vm(a))
		commands[b->cmd](a);
	else if (t == NULL)
		say_unbound(a, key);
	else if (t->view == VIEW_LIST)
		open_tab(a, t);
	else
		commands[t->opens](a);
}

void
app_run(struct app *a, enum command cmd)
{
	if (cmd >= CMD_TAB && cmd <= CMD_TAB_LAST)
		open_tab(a, &tabs[cmd - CMD_TAB]);
	else if (commands[cmd] != NULL)
		commands[cmd](a);
	else if (ui_context(&a->ui) & CTX_LINE)
		app_edit(a, cmd);
}

void
app_act(struct app *a, const struct binding *b)
{
	enum context ctx = ui_context(&a->ui);

	if ((b->contexts & (unsigned)ctx) == 0 && (b->contexts & CTX_HOME))
		app_home(a);
	if (keymap_is_of_rows(b) && app_layer(a)->view == VIEW_LIST)
		app_run(a, b->cmd);
	else if ((b->contexts & (unsigned)ui_context(&a->ui)) == 0)
		app_say(a, STYLE_WARN, "There is nothing here to %s.", b->name);
	else
		app_run(a, b->cmd);
}

/* A screen that is too small shows neither rows nor questions. */
static bool
works_unseen(const struct binding *b)
{
	return b != NULL && (b->cmd == CMD_BACK || b->cmd == CMD_CLOSE ||
	    b->cmd == CMD_QUIT || b->cmd == CMD_REDRAW ||
	    b->cmd == CMD_SUSPEND);
}

void
app_key(struct app *a, uint32_t key)
{
	enum context ctx = ui_context(&a->ui);
	const struct binding *b = keymap_find(&a->keys, ctx, key, a->demo);

	memset(&a->fx, 0, sizeof a->fx);
	a->clicked = a->awaiting = false;
	a->ui.leaving = false;
	/* The answer to the last key has been read. */
	a->ui.msg[0] = '\0';
	if (ctx == CTX_VMCONSOLE && app_vmconsole_key(a, b, key))
		return;
	if (app_layout(a).small && !works_unseen(b))
		return;
	if (app_plan_holds_key(a, key) || app_action_holds_key(a, key) ||
	    app_sort_menu_key(a, key) || app_sheet_key(a, b, key) ||
	    app_alarm_details_key(a, key) || app_cancel_word_key(a, key))
		return;
	if (app_palette_key(a, b, key)) {
		reader_touch(a, true);
		return;
	}
	if (b != NULL)
		app_run(a, b->cmd);
	else if (ctx & CTX_LINE)
		app_type(a, key);
	else if (ctx == CTX_MENU && key != 0)
		choose_letter(a, key);
	else if ((ctx & CTX_VIEW) != 0 && key != 0 && key != KEYC_ENTER)
		use_home_key(a, key);
	reader_touch(a, true);
}
