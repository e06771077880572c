#ifndef TUI_CALL_FILE_OPERANDS_H
#define TUI_CALL_FILE_OPERANDS_H

#include "tui/call/call.h"

/* The words of a call that name files, by its command's table. */

struct verb_named {
	enum verb_file_kind kind;
	const char *option; /* NULL: an operand */
	char **word;        /* in the call */
	size_t next;
};

/* Steps through them, from a zeroed *f. It skips URLs and standard streams. */
bool verb_files_next(struct verb_named *f, const struct verb_call *call);
bool verb_files_is_result(enum verb_file_kind kind);
/* Expands "~/". To be freed. */
char *verb_files_expand(const char *typed);

/* --- On guard's host, for a user who sits elsewhere --- */

/* In the shell: replaces each name whose file travels, and reports the others.
 */
void verb_files_place(struct verb_call *call);
/* In the console: adds to a plan's warning or error (if rc is not 0) that a
 * name means a file on this host. */
void verb_files_warn(struct verb_result *out, int rc,
    const struct verb_call *call, struct err *err);

/* The usual public keys, the preferred one first; ends with NULL. */
extern const char *const verb_files_keys[];
/* The path of the user's own file, never that of guard's host; or NULL. To be
 * freed. */
char *verb_files_own(const char *typed);
/* Whether that call takes the user's key as a default. */
bool verb_files_wants_key(const struct verb_call *call);
/* If so, sets its own_key. A form has a field for it instead. */
void verb_files_find_key(struct verb_call *call);

#endif
