#ifndef TUI_CALL_GRAMMAR_H
#define TUI_CALL_GRAMMAR_H

#include <stdbool.h>
#include <stddef.h>

#include "tui/call/entry.h"
#include "tui/term/words.h"

/* NOUN VERB: what users call the commands. grammar_table.c has every word. */

struct noun {
	const char *name;    /* in the singular; NULL ends the table */
	const char *others;  /* other words for it, with commas; or NULL */
	const char *within;  /* the nouns that may stand before it; or NULL */
	const char *heading; /* that --help prints above it; or NULL */
	bool is_rare;        /* --help leaves its verbs out */
	bool is_verb;        /* it is a VM's verb too, as in "log web1" */
};

struct phrase {
	const char *noun; /* NULL ends the table */
	const char *verb; /* it may have a second word, as "add apart" has */
	/* The command line that it stands for. Words in capitals are its
	 * operands, in order; what stands in brackets is optional. Without
	 * any, it has the command's own. */
	const char *means;
	/* "Add a disk". NULL: it is a further name for another row's action,
	 * which works but is never shown. */
	const char *title;
	const char *shown;    /* where that is not "NOUN VERB"; or NULL */
	const char *examples; /* where it is more than its command's name */
};

extern const struct noun grammar_nouns[];
extern const struct phrase grammar_phrases[];
/* Verbs that mean the same for every noun, with blanks. Ends with NULL. */
extern const char *const grammar_same_verbs[];

enum { GRAMMAR_TEXT = 80 };

/* The characters of an operand in `means`. */
#define GRAMMAR_CAPITALS "ABCDEFGHIJKLMNOPQRSTUVWXYZ|"

/* The program's own options that take a value. */
#define GRAMMAR_PROGRAM_VALUES "-c --config -H --hosts --timeout --theme"

/* The noun of which that is a word, in the singular or the plural; or NULL. */
const struct noun *grammar_noun(const char *word);
/* The noun's first row for that verb, or for one that means the same; or NULL.
 */
const struct phrase *grammar_phrase(const struct noun *n, const char *verb);

/* The same without a noun: a VM's row, or one that is shown without its noun.
 */
const struct phrase *grammar_lone_phrase(const char *verb);
bool grammar_is_same_verb(const char *a, const char *b);
/* Appends the noun's verbs, each action's once. */
void grammar_verbs(struct words *out, const struct noun *n);
/* The shown spelling that comes closest to an unknown first word. Returns out,
 * or NULL. */
const char *grammar_nearest(char out[GRAMMAR_TEXT], const char *word);

/* The one spelling that users are shown: "disk add", "start". Returns out. */
const char *grammar_shown(char out[GRAMMAR_TEXT], const struct phrase *p);
/* The operands in its `means`, as "VM [DISK] SIZE"; or "". Returns out. */
const char *grammar_operands(char out[GRAMMAR_TEXT], const struct phrase *p);
/* Appends the other words for its noun and its verb. */
void grammar_words(struct words *out, const struct phrase *p);
/* The shell's command that it stands for; NULL if the table lacks it. */
const struct verb *
grammar_command(const struct verb *const *table, const struct phrase *p);
/* Appends the words of the command line that the row stands for. */
void grammar_meaning(struct words *out, const struct phrase *p);

/* The titled row that is that command and no more; or NULL. */
const struct phrase *grammar_phrase_of(const struct verb *v);
/* The command as users are shown it. Returns out. */
const char *grammar_name(char out[GRAMMAR_TEXT], const struct verb *v);

/* A row as an entry of the command table, for help and completion only. */
struct grammar_entry {
	struct verb verb; /* it points to the texts below */
	char name[GRAMMAR_TEXT], args[GRAMMAR_TEXT], help[GRAMMAR_TEXT];
};

/* v is the row's command. Without a row, it is v itself. Returns out's verb. */
const struct verb *grammar_entry(struct grammar_entry *out,
    const struct phrase *p, const struct verb *v);
/* As verb_match, for a line that is still being typed, and for its NOUN VERB
 * too. The result may be out's verb. */
const struct verb *grammar_match(struct grammar_entry *out,
    const struct verb *const *table, const char *line, size_t *length);

#endif
