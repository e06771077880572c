#ifndef TUI_VERB_BACKUP_LIST_H
#define TUI_VERB_BACKUP_LIST_H

#include "tui/commands/verb_form.h"

/* Whether the arguments name its VM, which may be gone; true without any. */
/* Of the inventory's manifest, if restore_is_foreign. */
void verb_backup_warn_foreign(struct verb_result *out, const struct model *m);
bool verb_backup_is_meant(const struct backup *b, const struct verb_call *call);
void verb_backup_table(struct listing *out, const struct verb_call *call,
    const struct model *m);

extern const struct verb_form verb_backup_create_form, verb_backup_restore_form,
    verb_backup_test_form, verb_backup_extract_form, verb_backup_key_form,
    verb_backup_delete_form, verb_backup_get_form;

#endif
