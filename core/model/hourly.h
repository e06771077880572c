#ifndef CORE_HOURLY_H
#define CORE_HOURLY_H

#include "core/model/backupstate.h"

/* Which VMs get hourly backups now. A rule with `hourly` has them between its
 * scheduled ones, wherever they are cheap. confstore_rule applies what the
 * settings say of that. What only a listing shows is in two notices, which
 * core/storage/hourly_review.h writes. */

enum { HOURLY_MS = 3600000 };
/* Until the last good backup is that old, only one hour is missing. */
enum { HOURLY_GRACE_MS = HOURLY_MS * 5 / 2 };

/* The texts of NOTICE_NOT_HOURLY. */
#define HOURLY_UNTRACKED "untracked" /* a disk is not on thin LVM or ZFS */
#define HOURLY_POOL_FULL "pool-full" /* its pool has no space for a base */

/* The text of NOTICE_HOURLY_ROOM begins with this. 0.5.0 wrote others too. */
#define HOURLY_SHORT "short"

/* As confstore_vm_rule, but `hourly` and the retention are those in force. */
struct conf_backup hourly_rule(const struct model *m, uint32_t cluster,
    const char *vm, const char *store);

/* For how many hours the schedule keeps each hour's backup by default; -1 if
 * the operator has set keep_hourly, which then decides alone. */
int hourly_promised_hours(const struct conf *conf, uint32_t cluster,
    const char *vm, const char *store);

/* The store's notice, if it is too full for hourly backups; else NULL. */
const struct notice *
hourly_shortage(const struct model *m, uint32_t cluster, const char *store);
/* The alarm's sentence for that; else NULL. */
const char *hourly_warning(char out[NOTICE_TEXT], const struct model *m,
    uint32_t cluster, const char *store);

/* Whether the VM's failed attempt there has cost no more than one hour. */
bool hourly_excuses(const struct notice *tried, const struct model *m,
    const struct vm *vm, const char *store);

#endif
