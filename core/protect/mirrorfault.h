#ifndef CORE_MIRRORFAULT_H
#define CORE_MIRRORFAULT_H

#include "core/base/buf.h"
#include "core/model/mirror.h"
#include "core/protect/healthitem.h"

/* What alarms say of mirrors. A host's own rows cannot name the VM, the peer or
 * xendeck's commands. */

/* Appends the text of a health row that warns, with the way on if the row is
 * about a mirror or its pool. */
void mirrorfault_explain(struct buf *out, const struct model *m, uint32_t host,
    const struct health_item *item, const char *text);
/* That way on alone; or REMEDY_NONE. */
struct remedy mirrorfault_remedy(const struct model *m, uint32_t host,
    const struct health_item *item);

/* Why the VM's mirror needs attention, where no health row says so: guard's
 * care has failed. NULL if there is no such reason. */
const char *mirrorfault_of_vm(const struct model *m, const struct vm *vm);

/* Why the last comparison of its sides has failed; or NULL. */
const char *mirrorfault_of_verify(const struct model *m, const struct vm *vm);

#endif
