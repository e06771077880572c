#ifndef TUI_CALL_GRAMMAR_FIT_H
#define TUI_CALL_GRAMMAR_FIT_H

#include "core/base/err.h"
#include "tui/call/grammar.h"

/* One way to read a line, and how well the arguments suit it. */
struct fit {
	const struct phrase *phrase; /* NULL: the line is as it was typed */
	const struct verb *command;  /* NULL: there is no such reading */
	struct words line;           /* owned */
	bool has_operands;           /* as many as it takes */
	bool is_bare;                /* the command has been given none */
	size_t strange;              /* options that the command lacks */
	struct err err; /* why the phrase's operands make no line; or none */
};

struct fit_context {
	const struct verb *const *table;
	bool has_row; /* as for grammar_read */
};

/* The words begin with the name of a command. */
struct fit
grammar_fit_command(const struct fit_context *c, char *const *words, size_t n);
/* The words are those after the phrase's verb. */
struct fit grammar_fit_phrase(const struct fit_context *c,
    const struct phrase *p, char *const *words, size_t n);
bool grammar_fit_is_better(const struct fit *a, const struct fit *than);

#endif
