#ifndef TUI_CMD_VM_CREATE_FILE_H
#define TUI_CMD_VM_CREATE_FILE_H

#include "tui/call/call.h"

/* Plans "create FILE.cfg" as xl means it: the start of the VM defined there. */
int verb_create_file(struct verb_result *out, const struct verb_call *call,
    const struct model *m, struct err *err);

#endif
