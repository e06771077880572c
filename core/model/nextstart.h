#ifndef CORE_NEXTSTART_H
#define CORE_NEXTSTART_H

#include "core/base/buf.h"
#include "core/model/model.h"

/* Video memory and firmware make a domain differ from its definition. */
enum { NEXTSTART_OVERHEAD_KB = 32 << 10 };

/* "memory 4.0G -> 8.0G at the next start", into an empty buffer. It stays
 * empty if the VM runs as it is defined. */
void nextstart_put(struct buf *out, const struct vm *vm, const struct model *m);

/* No host reports a domain's boot order. So this is true of any HVM guest whose
 * definition is newer than its domain. */
bool nextstart_may_boot_otherwise(const struct vm *vm, const struct model *m);
/* Whether its definition is known to be older than its domain. */
bool nextstart_is_unedited(const struct vm *vm, const struct model *m);

#endif
