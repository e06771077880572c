#ifndef TUI_WIDGETS_USEBOX_H
#define TUI_WIDGETS_USEBOX_H

#include "tui/call/listing.h"
#include "tui/term/canvas.h"

/* The boxes of the tab Load: who uses a host's CPUs or a pool, and who waits
 * for it. */

enum { USEBOX_USERS = 8 };

struct usebox_user {
	const char *name;
	int share_pm;
	bool is_culprit;
};

/* Its texts live in the listing's arena. */
struct usebox {
	const char *title;
	const char *figure; /* behind the title; or NULL */
	const char *note;   /* at the right end of the upper edge; or NULL */
	enum style style;   /* of the resource */
	struct usebox_user users[USEBOX_USERS]; /* the largest first */
	size_t nusers;
	const char *empty;   /* in place of users, if there is none */
	const char *waiting; /* "db1 and db2 wait"; or NULL */
};

/* How many of so many lines they take, which the rows share with them. */
int usebox_height(const struct listing *t, int w, int lines);
/* If not all fit, those of the selected row come first, and then those at which
 * a VM waits. That row may be NULL. */
void usebox_draw(struct canvas *c, struct rect r, const struct listing *t,
    const struct listing_row *selected);

#endif
