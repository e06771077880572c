#ifndef TUI_COMMAND_H
#define TUI_COMMAND_H

#include <stddef.h>
#include <stdint.h>

#include "core/model/model.h"
#include "tui/term/words.h"
#include "tui/views/keymap.h"
#include "tui/views/ui.h"

/* The `:` line takes a command of the table, the name of a key action, or a host
 * or VM to go to. */

/* Carries out a line. */
void command_run(struct app *a, const char *line);

/* Whether the whole line is a command, a key or a name, and so needs no grammar. */
bool command_is_known(const struct app *a, const char *text);

/* Whether the line takes that key action: none that edits a line or is a menu's.
 * b may be NULL. */
bool command_is_key(const struct app *a, const struct binding *b);

/* --- For commands ------------------------------------------------------------ */

/* The host, cluster or VM of that name (VMs: or UUID); upper and lower case
 * alike where nothing else fits. */
bool name_find(const struct model *m, const char *name, struct row_id *id);
/* The same, but says why not, also if the name is ambiguous. */
bool command_named(struct app *a, const char *name, struct row_id *id);
/* Reports that no `what` has that name, or the absent host that may have it. */
void command_say_unknown(struct app *a, const char *what, const char *name);

/* Offers all names that begin so; VMs too, or not. */
void name_offer(const struct model *m, const char *prefix, size_t n, bool vms,
    struct words *out);
/* "; did you mean ..." */
const char *name_suggest(const struct model *m, const char *word, char *text,
    size_t size);

#endif
