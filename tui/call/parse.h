#ifndef TUI_CALL_PARSE_H
#define TUI_CALL_PARSE_H

#include "tui/call/call.h"
#include "tui/call/noun.h"

/* The reader of a command line: parse_find takes NOUN VERB off its words, and
 * verb_call_read the rest. Neither asks the model, so no VM's name can change
 * what a line means. */

struct parse_head {
	const struct verb *verb; /* or NULL */
	const struct noun *noun; /* that was typed; or NULL */
	size_t used;             /* the words that name them */
	bool has_verb;           /* else the noun has only implied one */
	bool is_exact;           /* its one word is the name that help shows */
};

struct parse_head
parse_find(const struct noun *const *nouns, char *const *words, size_t n);
/* The same for a text whose words are apart by blanks, as it is being typed.
 * The console's own commands come first. *rest is what follows the name. */
struct parse_head parse_find_in(const struct noun *const *nouns,
    const char *text, const char **rest);
/* Says why the words have no command. Returns -1. */
int parse_refuse(const struct noun *const *nouns, const struct parse_head *head,
    char *const *words, struct err *err);
/* All of that, and the rest. Free the call even after -1. */
int parse_line(struct verb_call *call, const struct noun *const *nouns,
    const struct words *words, struct err *err);

#endif
