#ifndef TUI_COMMAND_ROW_H
#define TUI_COMMAND_ROW_H

#include "tui/console/app.h"

/* The selected row of the tree or of a list, as the subject of commands. */
struct command_row {
	struct subject about;
	const struct vm *vm; /* of a VM's row, unless marks are meant instead */
	bool marks;          /* other VMs than that one are marked */
	char word[2 * OBS_NAME_MAX + 2]; /* what about.vm points to */
};

void command_row(struct app *a, struct command_row *out);
/* Sets *id, if the palette's line names a VM or a host. */
bool command_row_named(const struct app *a, struct row_id *id);
/* Whether the command takes the marked VMs as its operands. */
bool command_row_takes_marks(const struct verb *v);
/* Whether the row, or the marks, supply that command's first operand. */
bool command_row_names(struct app *a, const struct verb *v);
/* Puts an empty word before the typed ones, if they leave the first operand to
 * the row or the marks: `:snapshot create before-upgrade`. */
void
command_row_make_room(struct app *a, const struct verb *v, struct words *typed);
/* Whether the call lacks its first operand. */
bool command_row_is_needed(const struct verb_call *call);
/* Fills in the call from the row. A call that was typed, not chosen, gets only
 * a missing required operand, and the place for that or for something new. */
void command_row_supply(struct app *a, struct verb_call *call, bool chosen);
/* Whether VMs are marked, and the open view shows marks. */
bool command_row_has_marks(struct app *a);

/* Whether the view's filter hides marked VMs, on which nothing may then act. It
 * tells the operator so. */
bool command_row_refuses_marks(struct app *a);

/* The row that the cursor is on, or that the open view is about, whatever is
 * marked. In a list, any row but a VM's counts as a cluster's. */
struct row_id command_row_id(struct app *a);
/* Whether the cursor of a list, the forecast or the alarms is on a VM. */
bool command_row_shows_vm(struct app *a);

#endif
