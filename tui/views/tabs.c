/* The line of tabs. A list that has no tab of its own is named at its end. */
#include "tui/views/tabs.h"

#include <stdio.h>
#include <string.h>

#include "core/base/utf8.h"
#include "tui/term/input.h"

const struct tab tabs[TABS] = {
	{ "VMs", "tab-vms", CMD_NONE, VIEW_HOME, 0 },
	{ "Storage", "tab-storage", CMD_STORAGE, VIEW_LIST, 3 },
	{ "Backups", "tab-backups", CMD_BACKUPS, VIEW_LIST, 4 },
	{ "Jobs", "tab-jobs", CMD_JOBS, VIEW_JOBS, 2 },
	{ "Alarms", "tab-alarms", CMD_ALARMS, VIEW_ALARMS, 1 },
	{ "Load", "tab-load", CMD_TAB + 5, VIEW_LIST, 5 },
	{ "Protection", "tab-protection", CMD_PROTECTION, VIEW_LIST, 7 },
	{ "Settings", "tab-settings", CMD_SETTINGS, VIEW_LIST, 8 },
	{ "Rules", "tab-rules", CMD_TAB_LAST, VIEW_LIST, 6 },
};

struct strip {
	char key[TABS][16];
	int w[TABS]; /* 0: it has no room */
	int x;       /* of the first one */
	bool is_tight;
	char tail[64];
};

bool
tabs_has(const struct tab *t, const struct verb *v)
{
	return v != NULL && v->tab == t - tabs + 1;
}

static const struct tab *
tab_of(enum view_id view, const struct verb_call *call)
{
	for (const struct tab *t = tabs; t < tabs + TABS; t++)
		if (t->view == (view == VIEW_JOB ? VIEW_JOBS : view) &&
		    (view != VIEW_LIST || tabs_has(t, call->verb)))
			return t;
	return NULL;
}

const struct tab *
tabs_current(const struct ui *ui)
{
	for (size_t i = ui->nlayers - 1; i > 0; i--) {
		const struct tab *t = tab_of(ui->layer[i].view, &ui->list.call);

		if (t == NULL)
			t = tab_of(ui->layer[i].view, &ui->list.outer);
		if (t != NULL)
			return t;
	}
	return tabs;
}

/* The other tabs lose the blank behind their keys, so that two stay between
 * tabs, and the line loses one at an end. If one blank between tabs is not
 * enough either, tabs are left out until no columns are lacking. */
static void
squeeze(struct strip *s, const struct tab *current, int lacking)
{
	bool is_last = current == &tabs[TABS - 1];

	s->is_tight = true;
	for (int i = 0; i < TABS; i++)
		s->w[i] -= &tabs[i] != current;
	s->x = is_last ? -1 : 0;
	lacking -= TABS;
	if (lacking > 0 && lacking < TABS - 2) {
		for (int i = 0; i < TABS; i++)
			s->w[i] -=
			    &tabs[i] != current && &tabs[i + 1] != current;
		s->x = 0;
		return;
	}
	if (lacking > 0 && s->tail[0] == '\0') {
		strcpy(s->tail, " …");
		lacking += utf8_columns(s->tail);
	}
	for (int rank = TABS - 1; rank > 0 && lacking > 0; rank--)
		for (int i = 0; i < TABS; i++)
			if (tabs[i].rank == rank && &tabs[i] != current) {
				lacking -= s->w[i];
				s->w[i] = 0;
			}
}

static void
measure(struct strip *s, const struct frame *f, int room)
{
	const struct ui *ui = f->ui;
	const struct tab *current = tabs_current(ui);

	memset(s, 0, sizeof *s);
	if (ui->layer[ui->nlayers - 1].view == VIEW_LIST &&
	    ui->list.call.verb != NULL &&
	    !tabs_has(current, ui->list.call.verb))
		snprintf(s->tail, sizeof s->tail, " › %s ",
		    ui->list.call.verb->name);
	room -= utf8_columns(s->tail);
	for (int i = 0; i < TABS; i++) {
		uint32_t key = keymap_named(f->keys, tabs[i].binding)->key[0];

		if (key != 0)
			input_key_name(s->key[i], key);
		s->w[i] =
		    utf8_columns(s->key[i]) + (int)strlen(tabs[i].title) + 3;
		room -= s->w[i];
	}
	if (room < 0)
		squeeze(s, current, -room);
}

void
tabs_draw(struct canvas *c, struct rect r, const struct frame *f)
{
	const struct tab *current = tabs_current(f->ui);
	struct strip s;
	int x, current_x = 0;

	measure(&s, f, r.w);
	x = r.x + s.x;
	for (int i = 0; i < TABS; x += s.w[i++]) {
		int key_w;

		if (&tabs[i] == current)
			current_x = x;
		if (s.w[i] == 0)
			continue;
		key_w =
		    canvas_text(c, x + 1, r.y, s.w[i], STYLE_LABEL, s.key[i]);
		canvas_text(c, x + key_w + 2 - s.is_tight, r.y, s.w[i],
		    STYLE_FAINT, tabs[i].title);
	}
	canvas_text(c, x, r.y, r.x + r.w - x, STYLE_TITLE, s.tail);
	canvas_printf(c, current_x, r.y, r.w, STYLE_TAB, "[%s %s]",
	    s.key[current - tabs], current->title);
}

const struct tab *
tabs_at(struct rect r, const struct frame *f, int x)
{
	struct strip s;

	measure(&s, f, r.w);
	for (int i = 0; i < TABS; x -= s.w[i++])
		if (x - r.x - s.x < s.w[i])
			return &tabs[i];
	return NULL;
}

const struct tab *
tabs_of_letter(const struct keymap *keys, uint32_t key)
{
	const struct binding *b = keymap_find(keys, CTX_HOME, key, false);

	for (int i = 0; b != NULL && i < TABS; i++)
		if (tabs[i].opens == b->cmd)
			return &tabs[i];
	return NULL;
}
