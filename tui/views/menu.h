#ifndef TUI_MENU_H
#define TUI_MENU_H

#include "core/model/backend.h"
#include "tui/term/canvas.h"
#include "tui/views/ui.h"

/* The little menus over the home screen. */

struct fault {
	enum backend_control what;
	const char *text;
};

extern const struct fault menu_faults[];
extern const size_t menu_nfaults;

/* What is to become of jobs when the console is left. */
enum { LEAVE_NOT, LEAVE_LATER, LEAVE_NOW, LEAVE_CANCEL };

extern const char *const menu_leaves[];
extern const size_t menu_nleaves;

/* Whether a job is to be cancelled. */
enum { CANCEL_NOT, CANCEL_IT, CANCEL_N };

enum { ACK_ALL_NOT, ACK_ALL_YES, ACK_ALL_N };

/* What becomes of a text that came out of the editor. */
enum { EDITED_WRITE, EDITED_AGAIN, EDITED_KEEP, EDITED_DROP, EDITED_N };

/* Which of them an entry is: what cannot be written has no first one. */
size_t menu_edited(const struct ui *ui, size_t i);

/* No goal, but in the menu of them. */
#define MENU_MAINTENANCE REORG_GOALS

/* The goal, and the host (of the model), of an entry of these menus. */
size_t menu_ngoals(const struct ui *ui);
enum reorg_goal menu_goal(const struct ui *ui, size_t i);
uint32_t menu_place(const struct replan *r, size_t i);

size_t menu_count(const struct ui *ui);
/* The letter that chooses an entry at once, wherever the cursor is; or 0. */
uint32_t menu_letter(const struct ui *ui, size_t i);
/* Where its entries are in that part of the screen, and the first one shown. */
struct rect menu_box(const struct ui *ui, struct rect r, int *first);
void menu_draw(struct canvas *c, struct rect r, const struct frame *f);

#endif
