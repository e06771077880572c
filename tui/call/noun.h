#ifndef TUI_CALL_NOUN_H
#define TUI_CALL_NOUN_H

#include "tui/call/entry.h"
#include "tui/term/words.h"

/* A noun and the table of its commands, as in tui/cmd/NOUN/commands.c. A list
 * of nouns ends with NULL. */
struct noun {
	const char *name;    /* in the singular; NULL: nobody types it */
	const char *others;  /* other words for it, with commas; or NULL */
	const char *within;  /* the nouns that may stand before it; or NULL */
	const char *heading; /* that --help prints above it; or NULL */
	bool is_rare;        /* --help leaves its verbs out */
	bool is_implied;     /* it may be left out before any of its verbs */
	const struct verb *const *commands; /* in the order of the help */
};

/* clang-format off */
#define COMMANDS(...) ((const struct verb *const[]){ __VA_ARGS__, NULL })
#define NO_COMMANDS ((const struct verb *const[]){ NULL })

#define FOR_EACH_NOUN(n, nouns) \
	for (const struct noun *const *n##_at = (nouns), *(n); ((n) = *n##_at) != NULL; n##_at++)
#define FOR_EACH_VERB_OF(v, n) \
	for (const struct verb *const *v##_at = (n)->commands, *(v); ((v) = *v##_at) != NULL; v##_at++)
/* Two loops, so `break` does not leave it. */
#define FOR_EACH_VERB(v, nouns) FOR_EACH_NOUN (v##_noun, nouns) FOR_EACH_VERB_OF (v, v##_noun)
/* clang-format on */

enum { NOUN_TEXT = 80 };

/* Verbs that mean the same for every noun, with blanks. Ends with NULL. */
extern const char *const noun_same_verbs[];

/* The noun of which that is a word, in the singular or the plural; or NULL. */
const struct noun *
noun_called(const struct noun *const *nouns, const char *word);
/* The shell's command that has this name, or is also called so; or NULL. */
const struct verb *
noun_command(const struct noun *const *nouns, const char *name);
/* The noun whose table has the command. */
const struct noun *
noun_of(const struct noun *const *nouns, const struct verb *v);
/* The noun's command for that verb, or for one that means the same; or NULL. */
const struct verb *noun_verb(const struct noun *const *nouns,
    const struct noun *n, const char *word);
/* The same without a noun. */
const struct verb *
noun_lone_verb(const struct noun *const *nouns, const char *word);
/* The word that follows the noun in the name of its own command. */
const char *noun_verb_word(const struct noun *n, const struct verb *v);
/* Appends the noun's verbs, each command's once. */
void noun_verbs(struct words *out, const struct noun *const *nouns,
    const struct noun *n);
/* The option by which a line of `base` becomes one of v; or NULL. */
const char *noun_variant_option(const struct verb *base, const struct verb *v);
/* The name or noun that comes closest to an unknown first word; or NULL. */
const char *noun_nearest(const struct noun *const *nouns, const char *word);

#endif
