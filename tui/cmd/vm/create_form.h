#ifndef TUI_CMD_VM_CREATE_FORM_H
#define TUI_CMD_VM_CREATE_FORM_H

#include "tui/call/form_fields.h"

extern const struct verb_form verb_create_form, verb_import_form,
    verb_clone_form;

#endif
