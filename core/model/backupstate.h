#ifndef CORE_BACKUPSTATE_H
#define CORE_BACKUPSTATE_H

#include "core/config/confstore.h"
#include "core/model/notice.h"

/* How a VM's backups and their tests stand, by the journal. */

/* NOTICE_BACKUP, _TRIED and _VERIFIED are named "STORE/VM", or "VM" for the
 * main store. Returns out. */
const char *
backupstate_name(char out[NOTICE_KEY], const char *store, const char *vm);
/* The text of NOTICE_BACKUP. The first releases left it empty. */
const char *backupstate_place(const struct conf *conf, const char *store);
const struct notice *backupstate_notice(const struct model *m,
    enum notice_kind kind, const struct vm *vm, const char *store);
/* As notice_age_ms. */
int64_t backupstate_age_ms(const struct model *m, enum notice_kind kind,
    const struct vm *vm, const char *store);
/* The same for its newest backup in any store. */
int64_t backupstate_newest_ms(const struct model *m, const struct vm *vm);

/* Its rule, or else the defaults. */
struct conf_backup backupstate_rule(const struct model *m, const struct vm *vm);
struct confstore_list
backupstate_stores(const struct model *m, const struct vm *vm);

/* Why its backups or their tests need attention; NULL if they do not. */
const char *backupstate_trouble(const struct model *m, const struct vm *vm);
/* The same for the tests alone. */
const char *
backupstate_test_trouble(const struct model *m, const struct vm *vm);

#endif
