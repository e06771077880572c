#ifndef TUI_CALL_SYNONYMS_H
#define TUI_CALL_SYNONYMS_H

#include <stdbool.h>

#include "tui/call/entry.h"

/* What to type instead of the first words of the line; or NULL. */
const char *verb_synonym(const char *line);

/* Whether that begins an alias, the former name or a synonym of v. */
bool verb_answers_to(const struct verb *v, const char *typed);

#endif
