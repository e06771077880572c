#ifndef TUI_CALL_NAME_OPERANDS_H
#define TUI_CALL_NAME_OPERANDS_H

#include "tui/call/call.h"

/* Appends the names in "web1,db*", or the word itself if a VM is called so. */
void
verb_names_split(struct words *out, const char *word, const struct model *m);
/* The call's operands, with such lists split. To be freed. */
struct words
verb_names_operands(const struct verb_call *call, const struct model *m);

/* An empty report reads as good news, so a name that matches nothing is an
 * error. */

/* For the operands of a list. */
int verb_names_check(const struct verb_call *call, const struct model *m,
    struct err *err);
/* For a report from the history, which asks no host. An empty history refuses
 * no name. */
int verb_names_check_recorded(const char *name, const struct conf *conf,
    struct err *err);

#endif
