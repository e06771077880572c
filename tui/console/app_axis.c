/* Chooses a point on the time axis, and offers what can be done with it. Each
 * offer is a command that the shell has too. */
#include "tui/console/app_axis.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "tui/call/choices.h"
#include "tui/console/app_cmd.h"
#include "tui/console/app_palette.h"
#include "tui/console/command_verb.h"
#include "tui/console/command_words.h"
#include "tui/term/text.h"
#include "tui/views/axis.h"

/* The keys whose commands are about one backup. */
#define BACKUP_KEYS "rftKvd"

enum way {
	WAY_FILES,
	WAY_COPY,
	WAY_ISOLATED,
	WAY_REWIND,
	WAY_UNDO,
	WAY_RESTORE,
	WAYS
};

static const struct {
	const char *title, *help, *command;
	char key;
} ways[WAYS] = {
	[WAY_FILES] = { "Files", "browse them, and copy some out", "backup ls",
	    'f' },
	[WAY_COPY] = { "Copy", "make a new VM of this point", "rewind --to",
	    0 },
	[WAY_ISOLATED] = { "Isolated copy",
	    "start such a copy, cut off from the network", "rewind --to", 0 },
	[WAY_REWIND] = { "Rewind", "take the VM back to this point",
	    "rewind --to", 0 },
	[WAY_UNDO] = { "Undo", "return to the disks that were set aside last",
	    "rewind --undo", 'u' },
	[WAY_RESTORE] = { "Restore", "bring the VM back from this point",
	    "backup restore", 'r' },
};

/* NULL unless a row with a track is selected. */
static const struct listing_row *
selected_row(struct app *a)
{
	const struct sheet_list *s = &a->ui.list;

	if (app_layer(a)->view != VIEW_LIST || !s->table.has_axis ||
	    s->row >= s->table.n)
		return NULL;
	return &s->table.rows[s->row];
}

static const struct track_point *
chosen_point(struct app *a)
{
	const struct listing_row *row = selected_row(a);

	return row != NULL ? axis_chosen(row->track, &app_layer(a)->list) :
			     NULL;
}

bool
app_axis_name(char *out, size_t size, struct app *a)
{
	const struct listing_row *row = selected_row(a);
	const struct track_point *p = chosen_point(a);
	char date[TEXT_MAX];

	if (row == NULL || p == NULL)
		return false;
	text_date(date, p->ms);
	if (p->ms >= 0)
		snprintf(out, size, "%s at %.16s", row->about.vm, date);
	else
		snprintf(out, size, "%s at %s", row->about.vm, p->name);
	return true;
}

/* --- Choosing a point --- */

static void
step(struct app *a, const struct track *t, bool back)
{
	const struct track_point *p = chosen_point(a);

	if (p == NULL)
		app_say(a, STYLE_STATUS, "%s has no points.", t->vm);
	else if (p == &t->v[back ? 0 : t->n - 1])
		app_say(a, STYLE_STATUS, "This is the %s point of %s.",
		    back ? "oldest" : "newest", t->vm);
	if (p != NULL && p != &t->v[back ? 0 : t->n - 1])
		p += back ? -1 : 1;
	if (p != NULL)
		axis_choose(&app_layer(a)->list, t, p);
}

bool
app_axis_click(struct app *a, const struct listview_layout *l, int x)
{
	const struct listing_row *row = selected_row(a);
	const struct track_point *was = chosen_point(a), *best = was;
	const struct track *t;
	struct axis axis;

	axis_make(&axis, l, a->wall_ms);
	if (row == NULL || was == NULL || x < axis.x)
		return false;
	t = row->track;
	for (size_t i = t->n; i-- > 0;)
		if (abs(axis_column(&axis, &t->v[i]) - x) <
		    abs(axis_column(&axis, best) - x))
			best = &t->v[i];
	axis_choose(&app_layer(a)->list, t, best);
	return best != was;
}

/* --- Commands --- */

/* For the selected VM. False if it has said why not. */
static bool
begin_call(struct app *a, struct verb_call *call, const char *command)
{
	const struct listing_row *row = selected_row(a);
	struct err err = { 0 };

	if (verb_call_read(call, noun_command(a->nouns, command), 0, NULL,
		&err) != 0) {
		command_say(a, &err);
		verb_call_free(call);
		return false;
	}
	words_add(&call->args, row->about.vm);
	subject_options(call, &row->about);
	return true;
}

static void
open_for_vm(struct app *a, const char *command)
{
	struct verb_call call;

	if (begin_call(a, &call, command))
		command_propose(a, &call);
}

/* The form proposes no replica here, and shows the retention at once. */
static void
open_schedule(struct app *a)
{
	struct verb_call call;

	if (!begin_call(a, &call, "protect"))
		return;
	verb_call_add(&call, "--replica", "none");
	command_propose(a, &call);
	if (app_layer(a)->view == VIEW_FORM)
		a->ui.form.more = true;
}

/* Without a store, the browser reaches the neighbours in all stores. But then
 * it might open a damaged copy. */
static void
open_files(struct app *a, const struct track_point *p)
{
	struct verb_call call;

	if (!begin_call(a, &call, ways[WAY_FILES].command))
		return;
	verb_call_add(&call, "--backup", p->name);
	if (p->bad_in != NULL)
		verb_call_add(&call, "--store", p->store);
	command_confirm(a, &call);
}

static void
open_copy(struct app *a, const struct track *t, const struct track_point *p,
    bool isolated)
{
	struct field_offer name = { .n = 0 };
	struct verb_call call;

	if (!begin_call(a, &call, ways[WAY_COPY].command))
		return;
	offer_copy_name(&name, t->vm, a->model);
	verb_call_add(&call, "--to", p->name);
	verb_call_add(&call, "--as", name.initial);
	if (isolated)
		verb_call_add(&call, "--isolated", "");
	command_propose(a, &call);
}

static void
ask_rewind(struct app *a, enum way way, const char *option, const char *value)
{
	struct verb_call call;

	if (!begin_call(a, &call, ways[way].command))
		return;
	verb_call_add(&call, option, value);
	command_confirm(a, &call);
}

/* A name means the newest point that has it. */
static bool
is_shadowed(const struct track *t, const struct track_point *p)
{
	for (const struct track_point *later = p + 1; later < t->v + t->n;
	     later++)
		if (strcmp(later->name, p->name) == 0)
			return true;
	return false;
}

static void
take_way(struct app *a, const struct track *t, enum way way)
{
	const struct track_point *p = chosen_point(a);

	if (p == NULL)
		return;
	if (way == WAY_FILES)
		open_files(a, p);
	else if (way == WAY_COPY || way == WAY_ISOLATED)
		open_copy(a, t, p, way == WAY_ISOLATED);
	else if (way == WAY_REWIND && is_shadowed(t, p))
		app_say(a, STYLE_WARN,
		    "Cannot choose this point: a later one is called %s too.",
		    p->name);
	else if (way == WAY_REWIND)
		ask_rewind(a, way, "--to", p->name);
	else if (way == WAY_RESTORE && p->kind != TRACK_BACKUP)
		ask_rewind(a, WAY_REWIND, "--to", p->name);
	else if (way == WAY_UNDO)
		ask_rewind(a, way, "--undo", "");
	else
		command_choose(a, noun_command(a->nouns, ways[way].command));
}

void
app_axis_choose(struct app *a, size_t way)
{
	const struct listing_row *row = selected_row(a);

	if (row != NULL)
		take_way(a, row->track, (enum way)way);
}

static bool
is_open(enum way way, const struct track *t, const struct track_point *p)
{
	if (way == WAY_FILES || way == WAY_COPY || way == WAY_ISOLATED)
		return p->kind == TRACK_BACKUP;
	if (way == WAY_RESTORE)
		return !t->exists;
	return t->exists && (way != WAY_UNDO || t->can_undo);
}

/* What changes nothing comes first, so a second Enter is harmless. */
static void
open_menu(struct app *a, const struct track *t)
{
	const struct track_point *p = chosen_point(a);

	for (enum way way = 0; way < WAYS; way++)
		if (is_open(way, t, p))
			palette_add(&a->ui.palette,
			    &(struct palette_entry){ .kind = PALETTE_POINT,
				.title = ways[way].title,
				.form = ways[way].command,
				.help = ways[way].help,
				.key = { ways[way].key },
				.number = way });
	app_palette_open(a);
}

/* --- Keys --- */

/* Whether it has used the key, which is about the VM. */
static bool
vm_key(struct app *a, const struct track *t, uint32_t key)
{
	if (key == 'T')
		open_for_vm(a, "backup list");
	else if ((key == 's' || key == 'n') && !t->exists)
		app_say(a, STYLE_WARN, "%s", t->warning);
	else if (key == 's' || (key == KEYC_ENTER && t->n == 0))
		open_schedule(a);
	else if (key == 'n')
		open_for_vm(a, "backup create");
	else if (key == 'u')
		ask_rewind(a, WAY_UNDO, "--undo", "");
	else
		return false;
	return true;
}

/* The same for a key that is about the point. The list runs the other commands
 * for a backup. */
static bool
point_key(struct app *a, const struct track *t, uint32_t key)
{
	const struct track_point *p = chosen_point(a);

	if (key == KEYC_ENTER)
		open_menu(a, t);
	else if (key == 0 || key >= 0x7f ||
	    strchr(BACKUP_KEYS, (int)key) == NULL)
		return false;
	else if (key == 'r' && !t->exists && p != NULL &&
	    p->kind != TRACK_BACKUP)
		take_way(a, t, WAY_RESTORE);
	else if (p == NULL || p->kind != TRACK_BACKUP)
		app_say(a, STYLE_WARN, "That key needs a backup, and %s.",
		    p == NULL ?
			"none is listed for this VM" :
			"this point is none. Enter shows what it offers");
	else if (key == 'f')
		take_way(a, t, WAY_FILES);
	else
		return false;
	return true;
}

bool
app_axis_key(struct app *a, const struct binding *b, uint32_t key)
{
	const struct listing_row *row = selected_row(a);

	if (row == NULL)
		return false;
	if (b == NULL || (b->cmd != CMD_SIDE_LEFT && b->cmd != CMD_SIDE_RIGHT))
		return vm_key(a, row->track, key) ||
		    point_key(a, row->track, key);
	step(a, row->track, b->cmd == CMD_SIDE_LEFT);
	return true;
}
