#ifndef TUI_VERB_NAMES_H
#define TUI_VERB_NAMES_H

#include "tui/commands/verb_call.h"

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
