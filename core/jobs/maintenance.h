#ifndef CORE_MAINTENANCE_H
#define CORE_MAINTENANCE_H

#include <stddef.h>
#include <stdint.h>

#include "core/base/buf.h"
#include "core/model/model.h"
#include "core/commands/plan.h"

/* Maintenance mode: a host is kept empty until somebody says that it may have VMs
 * again, and those that left it for that come back then. The journal remembers both,
 * the model shows them, plans go by them. */

/* Where records go, which may be the model itself; what they point to is borrowed for
 * the call. */
struct maintenance_sink {
	void (*put)(void *arg, const struct maintenance_record *r);
	void *arg;
};

/* Which VMs leave a host that is kept empty, or one that was sworn to be dead,
 * when that plan is carried out: to be kept before it is begun. The host that a
 * VM left first is the one that wants it back, however often it has to move
 * on. */
void maintenance_leave(const struct plan *p, const struct model *m,
    int64_t wall_ms, const struct maintenance_sink *to);

/* From now on the host is kept empty. who is to say that, why may be NULL. */
void maintenance_begin(const struct model *m, uint32_t host, int64_t wall_ms,
    const char *who, const char *why, const struct maintenance_sink *to);
/* It may have VMs again. Those that come back are remembered on; of the others it is
 * over. */
void maintenance_end(const struct model *m, uint32_t host,
    const struct maintenance_sink *to);
/* Of VMs that are back, or were brought elsewhere after the end, it is over. */
void maintenance_settle(const struct model *m,
    const struct maintenance_sink *to);

/* Whether it does not come back at the end; why: "stays on beta: ...". */
bool away_stays(char *out, size_t size, const struct away *a,
    const struct model *m);
/* Those that left the host, a line each. */
int maintenance_stay_text(struct buf *out, const struct model *m,
    uint32_t host);
/* "alpha is kept empty since 17 Dec 14:05, by anna: new disks": date is that moment
 * for people. Then what is still on it, and what has left it. */
int maintenance_text(struct buf *out, const struct model *m, uint32_t host,
    const char *date);

#endif
