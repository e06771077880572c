#ifndef TUI_CHECKLIST_H
#define TUI_CHECKLIST_H

#include "core/base/arena.h"
#include "tui/widgets/doc.h"

/* Rows that are ticked off. A plan, an incident and a dead host's tile all look
 * like this:
 *
 *   ✓ done     db1   runs on falke    lost its writes after 02:31
 *   ▸ working  web1  starts on falke */

/* In the order in which they matter when not all fit. */
enum tick_state {
	TICK_FAILED,
	TICK_UNKNOWN,
	TICK_RUNNING,
	TICK_WAITING,
	TICK_SKIPPED,
	TICK_DONE,
	TICK_STATES,
};

struct tick {
	enum tick_state state;
	const char *name, *text;
	const char *note; /* or NULL */
	bool warns;       /* the note does */
	int progress_pm;  /* as measured; 0: no meter */
};

/* A zeroed one is empty. */
struct checklist {
	struct tick *v;
	size_t n, cap;
	struct arena mem;
};

/* Copies the texts. */
void checklist_add(struct checklist *l, struct tick t);
void checklist_free(struct checklist *l);

/* On at most so many lines, of which the last counts the rows left out. Spare
 * lines go to warnings that are too long for their row. */
void checklist_put(struct doc *d, const struct checklist *l, int most_lines);

#endif
