#ifndef TUI_OVERVIEW_H
#define TUI_OVERVIEW_H

#include <stdio.h>

#include "tui/call/noun.h"

/* --help: the nouns and their everyday verbs, on one screen. */
void overview_print(void);
/* help --all: every action, and the program's options. */
void overview_print_all(void);
/* NOUN --help. */
void overview_print_noun(const struct noun *n);
/* The noun's actions, one to a line. */
void overview_print_actions(const struct noun *n);
/* The noun's verbs, after an error. */
void overview_print_verbs(FILE *out, const struct noun *n);

#endif
