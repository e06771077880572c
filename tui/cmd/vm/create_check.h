#ifndef TUI_CMD_VM_CREATE_CHECK_H
#define TUI_CMD_VM_CREATE_CHECK_H

#include "core/create/create.h"
#include "tui/call/form_fields.h"

/* Catches values for a new VM that cannot be meant. */

/* The `what` of an image, which may be the folder of a VMware VM. */
#define VERB_IMAGE "the image"

enum { VERB_PATH_MAX = 2 * (OBS_TEXT_MAX + 1) };

/* Checks that this machine can read the file, and expands "~/". A source such
 * as ssh://HOST is only copied. `what` begins the error. */
int verb_create_source(char out[VERB_PATH_MAX], const char *path,
    const char *what, struct err *err);

void verb_create_warn_name(struct verb_result *out, const struct newvm *n,
    const struct model *m);
void
verb_create_warn_gateways(struct verb_result *out, const struct netspec *net);
/* Of its memory, vCPUs and bridges, as far as n has them. */
int verb_create_check(struct verb_result *out, const struct newvm *n,
    const struct model *m, struct err *err);

#endif
