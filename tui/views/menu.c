/* The menus: what to sort by, what can be done, and so on. */
#include "tui/views/menu.h"

#include <stdio.h>
#include <string.h>

#include "core/jobs/cancel.h"
#include "core/jobs/jobs.h"
#include "tui/views/alarms.h"
#include "tui/views/copy.h"
#include "tui/term/input.h"
#include "tui/views/keymap.h"
#include "tui/views/setup.h"
#include "tui/views/jobsview.h"
#include "tui/table/table.h"

const struct fault menu_faults[] = {
	{ CONTROL_SIM_DIE, "it loses power" },
	{ CONTROL_SIM_BREAK, "its link fails, it stays up" },
	{ CONTROL_SIM_SLOW, "it answers late" },
	{ CONTROL_SIM_HEAL, "it recovers" },
};

#define MINUTES INT64_C(60000)

const struct silence alarms_silences[] = {
	{ "10 minutes", 10 * MINUTES },
	{ "1 hour", 60 * MINUTES },
	{ "8 hours", 8 * 60 * MINUTES },
	{ "until it ends", 0 },
};

const size_t alarms_nsilences =
    sizeof alarms_silences / sizeof alarms_silences[0];

const size_t menu_nfaults = sizeof menu_faults / sizeof menu_faults[0];

const char *const menu_leaves[] = {
	[LEAVE_NOT] = "stay",
	[LEAVE_LATER] = "wait for them, then quit",
	[LEAVE_NOW] = "run them in the background",
	[LEAVE_CANCEL] = "cancel them, then quit",
};

const size_t menu_nleaves = sizeof menu_leaves / sizeof menu_leaves[0];

struct lettered {
	uint32_t letter;
	const char *text;
};

static const struct lettered edits[EDITED_N] = {
	[EDITED_WRITE] = { 'y', "write it" },
	[EDITED_AGAIN] = { 'e', "edit it again" },
	[EDITED_KEEP] = { 'n', "keep the text; E reopens it" },
	[EDITED_DROP] = { 't', "discard the text" },
};

size_t
menu_edited(const struct ui *ui, size_t i)
{
	return i + (ui->menu_writes ? EDITED_WRITE : EDITED_AGAIN);
}

static const struct lettered cancels[CANCEL_N] = {
	[CANCEL_NOT] = { 'n', "no, keep it running" },
	[CANCEL_IT] = { 'y', "yes, stop the running steps" },
};

/* What an acknowledgement asks first. */
struct ack_question {
	const char *title;
	struct lettered answers[ACK_ALL_N];
};

static const struct ack_question ack_questions[] = {
	[MENU_ACK_ALL] = { "Acknowledge all alarms?", {
		[ACK_ALL_NOT] = { 'n', "no" },
		[ACK_ALL_YES] = { 'y', "yes, stop their escalation" } } },
	[MENU_ACK_HOLD] = { "Release the held backups?", {
		[ACK_ALL_NOT] = { 'n', "no, keep the earlier backups" },
		[ACK_ALL_YES] = { 'y', "yes, pruning may delete them" } } },
	[MENU_ACK_DISKS] = { "Keep the half-changed disks?", {
		[ACK_ALL_NOT] = { 'n', "no, I will repair the VM" },
		[ACK_ALL_YES] = { 'y', "yes, give up their repair" } } },
};

static bool
asks_ack(const struct ui *ui)
{
	return ui->menu < sizeof ack_questions / sizeof ack_questions[0] &&
	    ack_questions[ui->menu].title != NULL;
}

/* Those of a host come first, where one is selected. */
static const enum reorg_goal goals[] = { REORG_EVACUATE, REORG_RETURN,
	REORG_DOWN, MENU_MAINTENANCE, REORG_BALANCE, REORG_START };

enum { HOST_GOALS = 4, GOALS = sizeof goals / sizeof goals[0] };

enum reorg_goal
menu_goal(const struct ui *ui, size_t i)
{
	return goals[i + (ui->menu_host != MODEL_NONE ? 0 : HOST_GOALS)];
}

size_t
menu_ngoals(const struct ui *ui)
{
	return GOALS - (ui->menu_host != MODEL_NONE ? 0 : HOST_GOALS);
}

uint32_t
menu_place(const struct replan *r, size_t i)
{
	return r->fleet.hosts[i].id;
}

size_t
menu_count(const struct ui *ui)
{
	switch (ui->menu) {
	case MENU_SORT:
	case MENU_COLUMNS:
		return table_ncolumns;
	case MENU_COPY:
		return COPY_N;
	case MENU_FAULT:
		return menu_nfaults;
	case MENU_SILENCE:
		return alarms_nsilences;
	case MENU_FILTERS:
		return ui->saved.n;
	case MENU_LEAVE:
		return ui->menu_jobs ? menu_nleaves : 2;
	case MENU_GOALS:
		return menu_ngoals(ui) + 2; /* and what if, and the forecast */
	case MENU_PLACES:
		return ui->planning.r.fleet.nhosts + 1;
	case MENU_CANCEL:
		return CANCEL_N;
	case MENU_CANCEL_WORD:
		return 1;
	case MENU_ACK_ALL:
	case MENU_ACK_HOLD:
	case MENU_ACK_DISKS:
		return ACK_ALL_N;
	case MENU_EDITED:
		return EDITED_N - menu_edited(ui, 0);
	case MENU_NONE:
		break;
	}
	return 0;
}

uint32_t
menu_letter(const struct ui *ui, size_t i)
{
	static const char goal_letters[REORG_GOALS + 1] = {
		[REORG_EVACUATE] = 'e', [REORG_RETURN] = 'b',
		[REORG_DOWN] = 'd', [REORG_BALANCE] = 'o',
		[REORG_START] = 's', [MENU_MAINTENANCE] = 'm',
	};

	if (ui->menu == MENU_CANCEL)
		return cancels[i].letter;
	if (asks_ack(ui))
		return ack_questions[ui->menu].answers[i].letter;
	if (ui->menu == MENU_EDITED)
		return edits[menu_edited(ui, i)].letter;
	if (ui->menu != MENU_GOALS)
		return 0;
	if (i >= menu_ngoals(ui))
		return i == menu_ngoals(ui) ? 'i' : 'f';
	return (uint32_t)goal_letters[menu_goal(ui, i)];
}

static const char *
entry_text(const struct ui *ui, size_t i, bool demo)
{
	return ui->menu == MENU_SORT ? table_columns[i].name :
	    ui->menu == MENU_LEAVE && i != LEAVE_NOT && !ui->menu_jobs ?
	    "quit and close them" :
	    ui->menu == MENU_LEAVE && i == LEAVE_NOW && demo ?
	    "quit: they end with the demo" :
	    ui->menu == MENU_COPY ? copy_name((enum copy_what)i) :
	    ui->menu == MENU_LEAVE ? menu_leaves[i] :
	    ui->menu == MENU_SILENCE ? alarms_silences[i].text :
	    ui->menu == MENU_CANCEL ? cancels[i].text :
	    asks_ack(ui) ? ack_questions[ui->menu].answers[i].text :
	    ui->menu == MENU_EDITED ? edits[menu_edited(ui, i)].text :
	    menu_faults[i].text;
}

static void
cancel_title(char *out, size_t size, const struct frame *f)
{
	const struct job *job = jobs_shown(f, f->ui->menu_job);

	snprintf(out, size, "Cancel: %s?", job != NULL ? job->title : "it");
}

static void
menu_title(char *out, size_t size, const struct frame *f)
{
	if (f->ui->menu == MENU_SORT)
		snprintf(out, size, "Sort by%s%s",
		    f->ui->menu_typed[0] != '\0' ? ": " : "",
		    f->ui->menu_typed);
	else if (f->ui->menu == MENU_FILTERS)
		snprintf(out, size, "Filters and VM counts");
	else if (f->ui->menu == MENU_COPY)
		snprintf(out, size, "Copy");
	else if (f->ui->menu == MENU_LEAVE)
		snprintf(out, size, f->ui->menu_jobs ? "Jobs are in progress" :
		    "Screens are open");
	else if (f->ui->menu == MENU_EDITED)
		snprintf(out, size, f->ui->menu_writes ? "Write it?" :
		    "Keep the text?");
	else if (f->ui->menu == MENU_CANCEL || f->ui->menu == MENU_CANCEL_WORD)
		cancel_title(out, size, f);
	else if (asks_ack(f->ui))
		snprintf(out, size, "%s", ack_questions[f->ui->menu].title);
	else if (f->ui->menu == MENU_GOALS)
		snprintf(out, size, "Plan");
	else if (f->ui->menu == MENU_PLACES)
		snprintf(out, size, "Target host");
	else if (f->ui->menu == MENU_SILENCE)
		snprintf(out, size, "Silence for");
	else
		snprintf(out, size, "Demo: %s",
		    model_host(f->model, f->ui->menu_host)->name);
}

enum { WIDTH = 34, WIDTH_LEAVE = 42, WIDTH_GOALS = 52, WIDTH_FILTERS = 64,
	NAME_W = 20, LETTER_W = 2 };

/* Name, how many, and what it asks. */
static void
draw_filter(struct canvas *c, struct rect r, const struct saved_filter *s,
    bool is)
{
	int x = r.x + canvas_text(c, r.x, r.y, 2, STYLE_NORMAL,
	    is ? "* " : "  ");
	int name = r.w > 40 ? NAME_W : r.w - 10;

	canvas_text(c, x, r.y, name, STYLE_NORMAL, s->name);
	x += name;
	canvas_printf(c, x, r.y, r.x + r.w - x, STYLE_NORMAL, "%6zu",
	    s->count);
	x += 8;
	if (x < r.x + r.w)
		canvas_text(c, x, r.y, r.x + r.w - x, STYLE_FAINT, s->query);
}

static void
draw_maintenance(struct canvas *c, struct rect r, const struct host *h)
{
	if (host_kept_empty(h))
		canvas_printf(c, r.x, r.y, r.w, STYLE_NORMAL, "end the "
		    "maintenance of %s: VMs come back", h->name);
	else
		canvas_printf(c, r.x, r.y, r.w, STYLE_NORMAL, "maintenance of "
		    "%s: evacuate, keep empty", h->name);
}

static void
draw_goal(struct canvas *c, struct rect r, const struct frame *f, size_t i)
{
	static const struct {
		const char *before, *after;
	} texts[REORG_GOALS] = {
		[REORG_EVACUATE] = { "evacuate ", ": all VMs off it" },
		[REORG_RETURN] = { "fail back the VMs of ", "" },
		[REORG_DOWN] = { "", " is down: start its VMs elsewhere" },
		[REORG_BALANCE] = { "balance the hosts of ", "" },
		[REORG_START] = { "start all of ", " that should run" },
	};
	enum reorg_goal goal;
	const char *name;

	if (i >= menu_ngoals(f->ui)) {
		canvas_text(c, r.x, r.y, r.w, STYLE_NORMAL, i == menu_ngoals(f->ui) ?
		    "try a what-if scenario ..." : "forecast: what if a host fails?");
		return;
	}
	goal = menu_goal(f->ui, i);
	if (goal == MENU_MAINTENANCE) {
		draw_maintenance(c, r, model_host(f->model, f->ui->menu_host));
		return;
	}
	name = goal_infos[goal].takes != GOAL_NOTHING ?
	    model_host(f->model, f->ui->menu_host)->name :
	    model_conf(f->model)->clusters[f->ui->menu_cluster].name;
	canvas_printf(c, r.x, r.y, r.w, STYLE_NORMAL, "%s%s%s",
	    texts[goal].before, name, texts[goal].after);
}

static void
draw_place(struct canvas *c, struct rect r, const struct fleet *f, size_t i)
{
	const struct fleet_host *h = i > 0 ? &f->hosts[i - 1] : NULL;

	if (h == NULL)
		canvas_text(c, r.x, r.y, r.w, STYLE_NORMAL,
		    "wherever it fits best");
	else
		canvas_printf(c, r.x, r.y, r.w, STYLE_NORMAL, "%s%s", h->name,
		    h->use == FLEET_EMPTY ? " (maintenance)" :
		    h->silent ? " (unreachable)" : "");
}

static void
draw_entry(struct canvas *c, struct rect r, const struct frame *f, size_t i)
{
	const struct ui *ui = f->ui;
	bool is = ui->menu == MENU_SORT && i == ui->sort;

	if (ui->menu == MENU_FILTERS)
		draw_filter(c, r, &ui->saved.v[i], strcmp(ui->filter_text,
		    ui->saved.v[i].query) == 0);
	else if (ui->menu == MENU_GOALS)
		draw_goal(c, r, f, i);
	else if (ui->menu == MENU_PLACES)
		draw_place(c, r, &ui->planning.r.fleet, i);
	else if (ui->menu == MENU_CANCEL_WORD)
		canvas_printf(c, r.x, r.y, r.w, STYLE_NORMAL,
		    "Type \"" CANCEL_WORD "\" to cancel it: %s", ui->menu_typed);
	else if (menu_letter(ui, i) != 0)
		canvas_text(c, r.x, r.y, r.w, STYLE_NORMAL,
		    entry_text(ui, i, f->demo));
	else
		canvas_printf(c, r.x, r.y, r.w, STYLE_NORMAL, "%s %s",
		    is ? "*" : " ", entry_text(ui, i, f->demo));
}

struct rect
menu_box(const struct ui *ui, struct rect r, int *first)
{
	int n = (int)menu_count(ui), at = (int)ui->menu_at;
	struct rect box = { r.x, r.y, ui->menu == MENU_FILTERS ? WIDTH_FILTERS :
		ui->menu == MENU_LEAVE || ui->menu == MENU_EDITED ?
		WIDTH_LEAVE :
		ui->menu == MENU_GOALS || ui->menu == MENU_CANCEL ||
		ui->menu == MENU_CANCEL_WORD ? WIDTH_GOALS : WIDTH, n + 2 };

	if (box.h > r.h)
		box.h = r.h;
	if (box.w > r.w - 4)
		box.w = r.w - 4;
	box.x += r.w - box.w - 2; /* names stay to be seen */
	/* What was changed stands above. */
	box.y += ui->menu == MENU_EDITED ? r.h - box.h : (r.h - box.h) / 2;
	*first = at >= box.h - 2 ? at - (box.h - 2) + 1 : 0;
	return box;
}

void
menu_draw(struct canvas *c, struct rect r, const struct frame *f)
{
	const struct ui *ui = f->ui;
	int n = (int)menu_count(ui), at = (int)ui->menu_at, first;
	struct rect box = menu_box(ui, r, &first), text;
	char title[300];

	if (ui->menu == MENU_COLUMNS) {
		setup_draw(c, r, f);
		return;
	}
	if (ui->menu == MENU_NONE)
		return;
	menu_title(title, sizeof title, f);
	canvas_box(c, box, STYLE_BOX, title);
	if (n > box.h - 2) {
		snprintf(title, sizeof title, " %d-%d/%d ", first + 1,
		    first + box.h - 2, n);
		canvas_right(c, box.x, box.y, box.w - 2, STYLE_BOX, title);
	}
	for (int i = 0; i < box.h - 2 && first + i < n; i++) {
		struct rect line = { box.x + 1, box.y + 1 + i, box.w - 2, 1 };
		size_t entry = (size_t)first + (size_t)i;

		text = (struct rect){ line.x + 1, line.y, line.w - 2, 1 };
		if (menu_letter(ui, entry) != 0) {
			canvas_put(c, text.x, text.y, STYLE_TITLE,
			    menu_letter(ui, entry));
			text.x += LETTER_W;
			text.w -= LETTER_W;
		}
		draw_entry(c, text, f, entry);
		if (first + i == at)
			canvas_select(c, line);
	}
}
