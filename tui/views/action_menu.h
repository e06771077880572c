#ifndef TUI_ACTION_MENU_H
#define TUI_ACTION_MENU_H

#include "tui/call/entry.h"
#include "tui/term/canvas.h"

/* The lines of the menu of actions, and those that its filter lets through. */

enum { ACTION_MENU_MAX = 200 };

enum action_level {
	LEVEL_FIRST,
	LEVEL_MORE,
	LEVEL_UNFIT, /* not in the VM's state: only its name finds it */
};

struct action_line {
	const char *name;
	const char *help; /* NULL: the line is a heading */
	const struct verb
	    *verb;      /* NULL: one of the configuration's commands, */
	size_t command; /* by its index */
	char key[16];   /* does the same without the menu; or "" */
	enum action_level level;
	bool opens_more;   /* in place of a command */
	bool is_for_point; /* on a time axis; `command` is app_axis.c's */
};

struct action_menu {
	struct action_line all[ACTION_MENU_MAX];
	size_t n;
	unsigned char shown[ACTION_MENU_MAX];
	size_t nshown;
	char filter[32]; /* it searches all levels */
	enum action_level level;
};

/* Appends a line, and before it the heading if that is a new one. */
void action_menu_add(struct action_menu *m, const char *heading,
    const struct action_line *line);
/* Applies m->filter: the best matches come first, without headings. */
void action_menu_filter(struct action_menu *m);
/* The lines of the open level, whatever the filter. */
size_t action_menu_height(const struct action_menu *m);
/* Shown line i, or NULL. */
const struct action_line *action_menu_at(const struct action_menu *m, size_t i);
void action_menu_draw(struct canvas *c, struct rect r,
    const struct action_line *line);
/* The filter, on the box's lower edge. */
void action_menu_draw_filter(struct canvas *c, struct rect box,
    const struct action_menu *m);

#endif
