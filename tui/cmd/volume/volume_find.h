#ifndef TUI_CMD_VOLUME_VOLUME_FIND_H
#define TUI_CMD_VOLUME_VOLUME_FIND_H

#include "tui/call/form_fields.h"

/* The volume that the first argument names, by name or path, within --on or
 * --cluster; or NULL and why. */
const struct volume *verb_volume_find(const struct verb_call *call,
    const struct model *m, struct err *err);
/* The pool for a new volume, by --pool, --on and --cluster; or NULL and why. */
const struct pool *verb_volume_pool(const struct verb_call *call,
    const struct model *m, struct err *err);

extern const struct verb_form verb_volume_create_form, verb_volume_resize_form,
    verb_volume_rename_form, verb_volume_snapshot_form,
    verb_volume_rollback_form, verb_volume_clone_form;

#endif
