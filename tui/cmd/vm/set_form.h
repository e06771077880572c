#ifndef TUI_CMD_VM_SET_FORM_H
#define TUI_CMD_VM_SET_FORM_H

#include "tui/call/form_fields.h"

extern const struct verb_form verb_set_form;

#endif
