#ifndef TUI_CMD_VM_CREATE_READ_H
#define TUI_CMD_VM_CREATE_READ_H

#include "core/create/create.h"
#include "tui/call/call.h"

/* The options of create, import and clone. The results borrow texts from the
 * call and the arena. Each error begins with its option. */

/* Those that all three share. cluster: the original's, or CONF_NO_CLUSTER. */
int verb_create_read_vm(struct newvm *n, struct arena *a, uint32_t cluster,
    const struct verb_call *call, const struct model *m, struct err *err);
/* The source, the disks and how it boots. image: as it was typed, or NULL. */
int verb_create_read(struct create *c, struct arena *a, const char *image,
    const struct verb_call *call, struct err *err);

#endif
