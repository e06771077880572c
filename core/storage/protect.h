#ifndef CORE_PROTECT_H
#define CORE_PROTECT_H

#include "core/config/confkey.h"
#include "core/pools/pool.h"

/* What `protect` decides for one VM. These need the inventory. */

/* The key of the VM's own rule among those of vms, backups or replicas. Returns
 * whether that exists already. */
bool protect_key(char out[CONFKEY_TEXT], enum conf_section_id section,
    const struct vm *vm, const struct model *m);
/* In another cluster. */
bool protect_is_name_elsewhere(const char *name, uint32_t cluster,
    const struct model *m);
bool protect_has_namesake(const struct vm *vm, const struct model *m);

/* The host that has its disks, also if it has never been seen to run; or
 * MODEL_NONE. */
uint32_t protect_own_host(const struct vm *vm, const struct model *m);
/* The host's thin or ZFS pool with most space; or NULL. */
const struct pool *
protect_pool_for_copies(uint32_t host, const struct model *m);
/* The thin or ZFS pool of its host to which it must move before it can have a
 * replica. NULL if it need not, or there is none. */
const struct pool *
protect_better_pool(const struct vm *vm, const struct model *m);

/* The best host for its replica: one that has it already, else the one with
 * most memory left for it. promised_kb has what each host would have to take
 * over, and gets this VM. `before` has the rounds that take space too; NULL if
 * the VM's disks are yet to move. MODEL_NONE and why. */
uint32_t protect_choose_host(int64_t *promised_kb, struct plan *before,
    const struct vm *vm, const char *pool, const struct model *m,
    struct err *err);
/* By the rules so far; to be freed. */
int64_t *protect_promised_kb(const struct model *m);

/* It leaves *ms alone if the text is NULL. */
int protect_read_interval(int64_t *ms, const char *option, const char *text,
    struct err *err);
/* The default of --backup: daily, and hourly too as core/model/hourly.h has it.
 */
#define PROTECT_AUTO "auto"
bool protect_is_auto(const char *text); /* false for NULL */
/* The interval that a new replica rule gets. It is written into the rule, as a
 * saved rule without one means 15 minutes. */
#define PROTECT_EVERY "5 min"
enum { PROTECT_EVERY_MS = 5 * 60000 };
/* A replica's age when guard gives up a host that hangs in a reboot. */
int64_t protect_reboot_loss_ms(int64_t every_ms, const struct conf_cluster *c);
/* Three intervals but at least 45 minutes, and the time for fencing. A burst of
 * writes delays a round whatever its interval, and must not block a failover.
 * Nor must the wait for a host that hangs in a reboot. */
int64_t protect_default_loss_ms(int64_t every_ms, const struct conf_cluster *c);
/* Appends what a failover under that rule loses, and when guard asks first. */
void protect_put_loss(struct buf *out, const struct conf_replica *rule);
/* Appends a sentence: what the rules will do for a new VM in that pool. */
void protect_put_coverage(struct buf *out, const char *name,
    const struct pool *pool, const struct model *m);

/* Refuses a list for --store, or NULL, that has such a main store, or lacks a
 * store of that rule. Only the default folder may be left out. */
int protect_check_stores(const struct conf *conf,
    const struct conf_backup *rule, const char *given, struct err *err);

#endif
