#ifndef TUI_TABS_H
#define TUI_TABS_H

#include "tui/term/canvas.h"
#include "tui/views/keymap.h"
#include "tui/views/ui.h"

struct tab {
	const char *title;
	const char *binding; /* the name of its own key */
	enum command opens;  /* from home */
	enum view_id view;
	int rank; /* a narrow screen leaves out the highest first */
};

enum { TABS = CMD_TAB_LAST - CMD_TAB + 1 };

extern const struct tab tabs[TABS];

/* Whether the tab is that command's list. v may be NULL. */
bool tabs_has(const struct tab *t, const struct verb *v);

/* The tab that the open screen belongs to. */
const struct tab *tabs_current(const struct ui *ui);
void tabs_draw(struct canvas *c, struct rect r, const struct frame *f);
/* These return NULL if there is none. */
const struct tab *tabs_at(struct rect r, const struct frame *f, int x);
/* The tab that this key opens at home, such as J. */
const struct tab *tabs_of_letter(const struct keymap *keys, uint32_t key);

#endif
