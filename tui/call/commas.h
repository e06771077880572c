#ifndef TUI_CALL_COMMAS_H
#define TUI_CALL_COMMAS_H

#include "tui/term/words.h"

/* Appends the items of "a, b", without blanks around them. */
void commas_split(struct words *out, const char *list);
/* Whether it is "web1,db*", and no filter or [set] with commas of its own. */
bool commas_has_names(const char *word);

#endif
