#ifndef TUI_CMD_PROTECTION_PROTECT_FORM_H
#define TUI_CMD_PROTECTION_PROTECT_FORM_H

#include "tui/call/form_fields.h"

#define PROTECT_NIGHT "02:30"

extern const struct verb_form verb_protect_form;

/* As the initial value, unless that is auto or the rule has none. The rule may
 * be NULL. */
void verb_protect_offer_schedule(struct field_offer *out,
    const struct conf_backup *rule);

/* The lists that --store may give to that rule. */
void verb_protect_offer_stores(struct field_offer *out,
    const struct conf_backup *rule, const struct verb_call *call,
    const struct model *m);

#endif
