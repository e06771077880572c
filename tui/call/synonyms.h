#ifndef TUI_CALL_SYNONYMS_H
#define TUI_CALL_SYNONYMS_H

#include <stdbool.h>

#include "tui/call/entry.h"
#include "tui/term/words.h"

/* What to type instead of the first words of the line; or NULL. */
const char *verb_synonym(const char *line);

/* If the command at that word of the line is a known guess that only reads,
 * puts the real command in its place. */
void verb_guess(struct words *line, size_t at);

/* For a word that v does not take, but a like command of another tool does: the
 * end of the error, with the command to run instead. Else "". */
const char *verb_misuse(const struct verb *v, const char *word);

/* Whether that begins an alias, the former name or a synonym of v. */
bool verb_answers_to(const struct verb *v, const char *typed);

#endif
