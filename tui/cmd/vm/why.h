#ifndef TUI_CMD_VM_WHY_H
#define TUI_CMD_VM_WHY_H

#include "tui/call/call.h"

/* What the two files of the command why share. */

/* Prints a sentence, and ends it. */
void why_print_sentence(const char *text);
/* Prints "Label   text", as a slowfacts_sink. */
void why_print_fact(void *unused, const char *label, const char *text);

/* --- why_past.c --- */

/* Answers --at from the history, and returns the exit code. */
int why_past(const struct conf *conf, const struct verb_call *call);
/* Prints a line about the last time within a day that the VM was slow, if the
 * history has one. */
void why_print_earlier(const struct conf *conf, const struct vm *vm);

#endif
