#ifndef TUI_CMD_CONFIG_SETTINGS_OPTIONS_H
#define TUI_CMD_CONFIG_SETTINGS_OPTIONS_H

#include "tui/call/form_fields.h"

/* Appends the changes of that entry, such as "cluster.berlin". An empty value
 * returns a setting to its default. */
void verb_settings_changes(struct buf *changes, const char *entry,
    const struct verb_call *call);

/* The present value, for a field of a command with a section. */
void verb_settings_offer(struct field_offer *out, const struct verb_call *call,
    const struct model *m);
#define SETTING .flags = FIELD_ERASABLE, .offer = verb_settings_offer

#endif
