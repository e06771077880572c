/* What an operator can do about alarms, and how they make themselves heard. */
#include <stdio.h>
#include <string.h>

#include "core/alarms/alarm_advice.h"
#include "core/alarms/alarm_hold.h"
#include "core/base/buf.h"
#include "core/base/words.h"
#include "tui/console/app_alarms.h"
#include "tui/console/app_rows.h"
#include "tui/console/app_sheet.h"
#include "tui/console/command_remedy.h"
#include "tui/views/alarms.h"
#include "tui/console/app_cmd.h"
#include "tui/views/menu.h"
#include "tui/views/view.h"

/* Without a journal nobody else hears of it, nor who it was. */
static const char *
by(const struct app *a)
{
	return a->operator != NULL ? a->operator : "this console";
}

/* --- The selection --------------------------------------------------------------- */

/* The selected one, or NULL. */
static const struct alarm *
selected(struct app *a)
{
	struct frame f = app_frame(a);

	return alarms_listed(&f, app_rows_settle(a));
}

/* Where the selected one was, whatever is there now: the next one to care
 * for. */
static void
stay(struct app *a)
{
	app_layer(a)->list.sel = 0;
	selected(a);
}

/* What is acknowledged then would go on now. */
static bool
in_the_past(struct app *a)
{
	char key[KEYMAP_NAME];

	if (a->ui.time.mode != TIME_PAST)
		return false;
	app_say(a, STYLE_WARN, "You are viewing the past: %s goes to now, and "
	    "to its alarms.", keymap_first(key, &a->keys, "now"));
	return true;
}

/* --- Commands --------------------------------------------------------------------- */

void
cmd_alarm_open(struct app *a)
{
	const struct alarm *x = selected(a);
	struct frame f = app_frame(a);
	struct buf text = BUF_INIT(APP_OUTPUT_MAX);
	char title[OBS_NAME_MAX + 32];

	if (x == NULL)
		return;
	alarm_explain(&text, x, &f);
	snprintf(title, sizeof title, "%s: %s", x->name, alarm_word(x->kind));
	app_output(a, title, &text, true);
	a->ui.output_alarm = x->id;
	buf_free(&text);
}

static void
open_remedy(struct app *a, const struct alarm *x)
{
	const struct remedy r = alarm_remedy(a->alarms, x, a->model);
	char line[REMEDY_TEXT];

	if (remedy_form(line, &r, a->model)[0] != '\0' && !in_the_past(a))
		command_remedy(a, line);
}

bool
app_alarm_details_key(struct app *a, uint32_t key)
{
	const struct binding *b = keymap_find(&a->keys, CTX_ALARMS, key, a->demo);
	const struct alarm *x;

	if (app_layer(a)->view != VIEW_OUTPUT || a->ui.output_alarm == 0 ||
	    ui_context(&a->ui) != CTX_OUTPUT || b == NULL ||
	    (b->cmd != CMD_ALARM_ACK && b->cmd != CMD_ALARM_SILENCE &&
	    b->cmd != CMD_ALARM_GO && b->cmd != CMD_ALARM_OPEN))
		return false;
	cmd_close(a);
	if (app_layer(a)->view != VIEW_ALARMS)
		app_push(a, VIEW_ALARMS, a->ui.sel);
	app_layer(a)->list.sel = a->ui.output_alarm;
	x = selected(a);
	if (x == NULL || x->id != a->ui.output_alarm)
		app_say(a, STYLE_STATUS, "It has ended.");
	else if (b->cmd == CMD_ALARM_OPEN)
		open_remedy(a, x);
	else
		app_run(a, b->cmd);
	reader_touch(a, true);
	return true;
}

/* The cursor stays: it shows that the alarm is loud again. */
static void
take_back(struct app *a, const struct alarm *x)
{
	uint64_t id = x->id;

	alarms_unack(a->alarms, id, a->now, a->wall_ms);
	app_say(a, STYLE_WARN, "%.100s is no longer acknowledged.", x->name);
	app_layer(a)->list.sel = id;
	selected(a);
}

void
cmd_alarm_ack(struct app *a)
{
	const struct alarm *x = selected(a);

	if (x == NULL || in_the_past(a))
		return;
	if (x->state == ALARM_ENDED) {
		app_say(a, STYLE_STATUS, "It has ended.");
	} else if (x->acked) {
		take_back(a, x);
	} else if (alarm_holds_backups(x) || alarm_accepts_disks(x)) {
		a->ui.menu = alarm_accepts_disks(x) ? MENU_ACK_DISKS : MENU_ACK_HOLD;
		a->ui.menu_at = ACK_ALL_NOT;
		a->ui.menu_alarm = x->id;
	} else {
		alarms_ack(a->alarms, x->id, by(a), a->now, a->wall_ms);
		stay(a);
	}
}

void
app_ack_hold_choose(struct app *a, size_t choice)
{
	if (choice == ACK_ALL_NOT)
		return;
	alarms_ack(a->alarms, a->ui.menu_alarm, by(a), a->now, a->wall_ms);
	stay(a);
}

void
app_acknowledge(struct app *a, const char *args)
{
	struct buf done = BUF_INIT(BUF_UNLIMITED);
	struct err err;

	if (in_the_past(a) || a->alarms == NULL)
		return;
	if (alarms_ack_named(a->alarms, args, by(a), &done, &err) != 0)
		app_say(a, STYLE_WARN, "%s.", err.msg);
	else
		app_say(a, STYLE_STATUS, "%.*s", (int)strcspn(done.p, "\n"), done.p);
	buf_free(&done);
}

/* Its id; 0 if there is none. */
static uint64_t
newest_unacknowledged(struct app *a)
{
	const struct alarm *v[ALARMS_SHOWN_MAX];
	struct frame f = app_frame(a);
	size_t n = alarms_shown(&f, v);
	uint64_t id = 0;

	for (size_t i = 0; i < n; i++)
		if (v[i]->state == ALARM_ACTIVE && !v[i]->acked && v[i]->id > id)
			id = v[i]->id;
	return id;
}

void
cmd_alarm_ack_all(struct app *a)
{
	if (in_the_past(a))
		return;
	a->ui.menu_alarm = newest_unacknowledged(a);
	if (a->ui.menu_alarm == 0) {
		app_say(a, STYLE_STATUS, "There is nothing to acknowledge.");
		return;
	}
	a->ui.menu = MENU_ACK_ALL;
	a->ui.menu_at = ACK_ALL_NOT;
}

void
app_ack_all_choose(struct app *a, size_t choice)
{
	size_t n;

	if (choice == ACK_ALL_NOT)
		return;
	if (newest_unacknowledged(a) > a->ui.menu_alarm) {
		app_say(a, STYLE_WARN, "A new alarm has begun, so none was "
		    "acknowledged.");
		return;
	}
	n = alarms_ack_all(a->alarms, by(a), a->now, a->wall_ms);
	app_say(a, STYLE_STATUS, "%zu alarm%s acknowledged.", n,
	    words_plural(n));
	selected(a);
}

void
cmd_alarm_silence(struct app *a)
{
	const struct alarm *x = selected(a);

	if (in_the_past(a))
		return;
	if (x == NULL || x->state == ALARM_ENDED) {
		app_say(a, STYLE_STATUS,
		    "No active alarm is selected. Before planned work, type "
		    ":silence VM");
		return;
	}
	a->ui.menu = MENU_SILENCE;
	a->ui.menu_at = 0;
	a->ui.menu_alarm = x->id;
}

void
app_silence(struct app *a, size_t choice)
{
	int64_t ms = alarms_silences[choice].ms;

	if (!alarms_silence(a->alarms, a->ui.menu_alarm, ms == 0 ? MONO_NEVER :
	    mono_add_ms(a->now, ms)))
		app_say(a, STYLE_STATUS, "It has already ended.");
	stay(a);
}

static struct row_id
row_of(const struct model *m, const struct alarm *x)
{
	struct row_id id = { ROW_HOST, x->host, x->host };
	const struct vm *vm;

	if (x->vm == MODEL_NONE && !x->of_crash)
		return id;
	vm = model_vm(m, x->vm);
	if (vm == NULL)
		vm = model_vm_alike(m, x->cluster, &x->uuid, x->name);
	if (vm != NULL)
		id = (struct row_id){ ROW_VM, vm->id, vm->host };
	return id;
}

bool
app_alarms_row(struct app *a, struct row_id *id)
{
	const struct alarm *x = selected(a);

	if (x == NULL || x->host == MODEL_NONE)
		return false;
	*id = row_of(a->model, x);
	return true;
}

void
cmd_alarm_go(struct app *a)
{
	const struct alarm *x = selected(a);
	struct row_id id;

	if (x == NULL)
		return;
	if (x->host == MODEL_NONE) {
		cmd_services(a);
		return;
	}
	id = row_of(a->model, x);
	a->ui.nlayers = 1;
	if (!app_show_row(a, id))
		app_say(a, STYLE_WARN, "%s is no longer listed.", x->name);
	else if (x->vm != MODEL_NONE && id.kind == ROW_HOST)
		app_say(a, STYLE_WARN, "%s is no longer known; it was on %s.",
		    x->name, x->place);
}

/* --- New ones ---------------------------------------------------------------------- */

bool
app_alarm_news(struct app *a)
{
	const struct alarm *x;
	char text[256];

	x = a->alarms != NULL ? alarms_news(a->alarms, &a->alarms_told) : NULL;
	if (x == NULL)
		return false;
	/* Home shows an incident itself, and why its host is unreachable. */
	if ((x->kind == ALARM_INCIDENT || (x->kind == ALARM_HOST_DOWN &&
	    x->cause == CAUSE_INCIDENT)) && app_home_top(a) &&
	    a->ui.time.mode == TIME_NOW && !a->ui.reader)
		return true;
	alarm_sentence(x, text, sizeof text);
	app_say(a, x->level == NOTE_ALARM ? STYLE_ALARM : STYLE_WARN,
	    "%s%s %s", a->ui.time.mode == TIME_PAST ? "Now: " : "",
	    alarm_mark(x), text);
	return true;
}
