#ifndef TUI_CALL_GRAMMAR_READ_H
#define TUI_CALL_GRAMMAR_READ_H

#include "core/base/err.h"
#include "tui/call/grammar.h"

/* What a typed line means. It owns its words. */
struct grammar_reading {
	/* The command as verb_match_words finds it, and its arguments. It is
	 * the typed line if the grammar has nothing to add. */
	struct words line;
	const struct noun *noun;     /* that was typed; or NULL */
	const struct phrase *phrase; /* that gave the line; or NULL */
	/* A reading that takes the verb for a name, as in "snapshot ls x" and
	 * "backup web1". It wins if something has that name, also over an
	 * error. Or it is empty. */
	struct words rival;
	char verb[GRAMMAR_TEXT]; /* the word after the noun; or "" */
};

/* The words begin with the command. With has_row, the console's selected row
 * supplies the first operand where that is missing. Returns -1 for a noun
 * without such a verb, and for a phrase with too few or too many operands.
 * Free the reading even then. */
int grammar_read(struct grammar_reading *out, const struct verb *const *table,
    const struct words *typed, bool has_row, struct err *err);
/* The command of its line, and how many words name it; or NULL. */
const struct verb *grammar_read_command(const struct grammar_reading *r,
    const struct verb *const *table, size_t *used);
/* Whether a VM, host, check or group has that name, so that a rival wins. */
bool grammar_read_is_name(const char *verb, const struct model *m);
/* Makes the rival its line. */
void grammar_read_yield(struct grammar_reading *r);
void grammar_read_free(struct grammar_reading *r);

#endif
