#ifndef TUI_COMMAND_H
#define TUI_COMMAND_H

#include <stddef.h>
#include <stdint.h>

#include "core/model/model.h"
#include "tui/term/words.h"
#include "tui/views/command_entry.h"
#include "tui/views/ui.h"

/* The command line's commands, as one table. What is bound to keys can be
 * called by its name as well, without an entry here; and the name of a host or
 * VM alone goes there. */

extern const struct console_command command_table[];
extern const size_t command_count;

/* Carries out a line. */
void command_run(struct app *a, const char *line);

/* For the line editor; arg is the struct app. */
size_t command_complete(void *arg, const char *text, size_t at,
    struct words *out);

/* The entry that a line begins with, or NULL. */
const struct console_command *command_of(const char *line);

/* --- For commands ------------------------------------------------------------ */

/* The host, cluster or VM of that name (VMs: or UUID); upper and lower case
 * alike where nothing else fits. */
bool name_find(const struct model *m, const char *name, struct row_id *id);
/* Offers all names that begin so; VMs too, or not. */
void name_offer(const struct model *m, const char *prefix, size_t n, bool vms,
    struct words *out);
/* "; did you mean ..." */
const char *name_suggest(const struct model *m, const char *word, char *text,
    size_t size);

#endif
