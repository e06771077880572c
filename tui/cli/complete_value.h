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

/* Adds what a part of a usage stands for, such as "[VM|HOST]" or "on|off". */
void complete_value(struct completion *c, const char *usage, size_t n);

#endif
