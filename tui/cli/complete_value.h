#ifndef TUI_COMPLETE_VALUE_H
#define TUI_COMPLETE_VALUE_H

#include "tui/cli/verb.h"

struct completion {
	const struct verb_ctx *ctx;
	const struct conf *conf;
	const char *begun;     /* the word that is to be completed */
	struct words operands; /* before it */
	struct words found;    /* whether they begin with it or not */
};

/* Adds what an operand or a value of that type may be. name is its own. */
void complete_value(struct completion *c, unsigned type, const char *name);
void complete_themes(struct completion *c);

#endif
