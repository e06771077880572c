#ifndef CORE_MODEL_SLOWBOOT_H
#define CORE_MODEL_SLOWBOOT_H

#include "core/base/buf.h"
#include "core/model/model.h"

/* How long a job waits for a boot of that host, which may be CONF_NO_HOST. */
int64_t slowboot_limit_ms(const struct conf *conf, uint32_t host);

/* Whether guard leaves an unreachable host its power because it may be booting,
 * or has only just stopped waiting for that. */
bool slowboot_is_awaited(const struct model *m, const struct host *h);
/* The rest of that wait; 0 without one. */
int64_t slowboot_left_ms(const struct model *m, const struct host *h);

/* Whether the VM ran on that host, and should run again. */
bool slowboot_had_vm(const struct model *m, const struct host *h,
    const struct vm *vm);
/* Whether the host is awaited, and had such a VM. */
bool slowboot_delays_vms(const struct model *m, const struct host *h);
/* Appends what a failover would cost now, as a clause: "cuts its power, and db
 * loses its writes after 02:31". */
void
slowboot_put_cost(struct buf *out, const struct model *m, const struct host *h);
/* One of those VMs whose replica will exceed max_loss when the wait ends; or
 * NULL. */
const struct vm *
slowboot_outdated_vm(const struct model *m, const struct host *h);

#endif
