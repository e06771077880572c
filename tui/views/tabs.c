/* The line of tabs. A list that has no tab of its own is named at its end. */
#include "tui/views/tabs.h"

#include <stdio.h>
#include <string.h>

#include "core/base/utf8.h"
#include "tui/term/input.h"

const struct tab tabs[TABS] = {
	{ "VMs", "tab-vms", CMD_NONE, VIEW_HOME, NULL, 0 },
	{ "Storage", "tab-storage", CMD_STORAGE, VIEW_LIST, "volume list", 3 },
	{ "Backups", "tab-backups", CMD_BACKUPS, VIEW_LIST, "backup list", 4 },
	{ "Jobs", "tab-jobs", CMD_JOBS, VIEW_JOBS, NULL, 2 },
	{ "Alarms", "tab-alarms", CMD_ALARMS, VIEW_ALARMS, NULL, 1 },
	{ "Log", "tab-log", CMD_LOG, VIEW_LOG, NULL, 5 },
	{ "Protection", "tab-protection", CMD_PROTECTION, VIEW_LIST,
	    "protection", 6 },
	{ "Settings", "tab-settings", CMD_SETTINGS, VIEW_LIST, "settings", 7 },
};

struct strip {
	char key[TABS][16];
	int w[TABS]; /* 0: it has no room */
	char tail[64];
};

static bool
lists(const struct tab *t, const struct verb_call *call)
{
	return t->verb != NULL && call->verb != NULL &&
	    strcmp(t->verb, call->verb->name) == 0;
}

static const struct tab *
tab_of(enum view_id view, const struct verb_call *call)
{
	for (const struct tab *t = tabs; t < tabs + TABS; t++)
		if (t->view == (view == VIEW_JOB ? VIEW_JOBS : view) &&
		    (view != VIEW_LIST || lists(t, call)))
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

static void
measure(struct strip *s, const struct frame *f, int room)
{
	const struct ui *ui = f->ui;
	const struct tab *current = tabs_current(ui);

	memset(s, 0, sizeof *s);
	if (ui->layer[ui->nlayers - 1].view == VIEW_LIST &&
	    ui->list.call.verb != NULL && !lists(current, &ui->list.call))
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
	for (int rank = TABS - 1; rank > 0 && room < 0; rank--)
		for (int i = 0; i < TABS; i++)
			if (tabs[i].rank == rank && &tabs[i] != current) {
				room += s->w[i];
				s->w[i] = 0;
			}
	if (s->tail[0] == '\0' && s->w[TABS - 1] == 0)
		strcpy(s->tail, "…");
}

void
tabs_draw(struct canvas *c, struct rect r, const struct frame *f)
{
	const struct tab *current = tabs_current(f->ui);
	struct strip s;
	int x = r.x;

	measure(&s, f, r.w);
	for (int i = 0; i < TABS; x += s.w[i++]) {
		if (s.w[i] == 0)
			continue;
		if (&tabs[i] == current) {
			canvas_printf(c, x, r.y, s.w[i], STYLE_TAB, "[%s %s]",
			    s.key[i], tabs[i].title);
			continue;
		}
		canvas_right(c, x, r.y, s.w[i] - 1, STYLE_FAINT, tabs[i].title);
		canvas_text(c, x + 1, r.y, s.w[i], STYLE_LABEL, s.key[i]);
	}
	canvas_text(c, x, r.y, r.x + r.w - x, STYLE_TITLE, s.tail);
}

const struct tab *
tabs_at(struct rect r, const struct frame *f, int x)
{
	struct strip s;

	measure(&s, f, r.w);
	for (int i = 0; i < TABS; x -= s.w[i++])
		if (x - r.x < s.w[i])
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
