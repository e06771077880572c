#ifndef TUI_CMD_BACKUP_LIST_H
#define TUI_CMD_BACKUP_LIST_H

#include "tui/call/form_fields.h"

/* About the inventory's manifest: it is another VM's, or partial, or another
 * store may have a newer one. */
void verb_backup_warn(struct verb_result *out, const struct model *m);
/* -1 if the call names no backup, and an unreadable store may have a newer one
 * than that manifest's. */
int verb_backup_check_newest(const struct verb_call *call,
    const struct model *m, struct err *err);
/* Whether the arguments name its VM, which may be gone; true without any. */
bool verb_backup_is_meant(const struct backup *b, const struct verb_call *call);
void verb_backup_table(struct listing *out, const struct verb_call *call,
    const struct model *m);

extern const struct verb_form verb_backup_create_form, verb_backup_restore_form,
    verb_backup_test_form, verb_backup_extract_form, verb_backup_key_form,
    verb_backup_delete_form, verb_backup_get_form, verb_backup_keep_form,
    verb_backup_missing_form;
void verb_backup_offer_mode(struct field_offer *out,
    const struct verb_call *call, const struct model *m);
void verb_backup_offer_stores(struct field_offer *out,
    const struct verb_call *call, const struct model *m);

#endif
