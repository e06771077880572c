#ifndef TUI_CMD_BACKUP_PROTECT_FORM_H
#define TUI_CMD_BACKUP_PROTECT_FORM_H

#include "tui/call/form_fields.h"

#define PROTECT_NIGHT "02:30"

extern const struct verb_form verb_protect_form;

/* As the initial value, unless it is 0. */
void verb_protect_offer_interval(struct field_offer *out, int64_t ms);

#endif
