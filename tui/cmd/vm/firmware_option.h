#ifndef TUI_CMD_VM_FIRMWARE_OPTION_H
#define TUI_CMD_VM_FIRMWARE_OPTION_H

#include "core/xen/firmware.h"
#include "tui/call/form_fields.h"

/* Reads --firmware. Without it, or with "none", the name is empty. */
int firmware_option_read(struct firmware *out, struct arena *a,
    const struct verb_call *call, struct err *err);
/* Offers the files that the hosts have. */
void firmware_option_offer(struct field_offer *out,
    const struct verb_call *call, const struct model *m);

#endif
