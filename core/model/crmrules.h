#ifndef CORE_MODEL_CRMRULES_H
#define CORE_MODEL_CRMRULES_H

#include "core/model/model.h"

/* `pacemaker apply` writes a sum of the settings that it has translated into
 * each VM's resource, as this meta attribute. */
#define CRMRULES_ATTRIBUTE "xendeck-rules"

enum { CRMRULES_SUM = 17 };

/* Of the VM's rules and groups, and of its cluster's hosts. Returns out. */
const char *crmrules_sum(char out[CRMRULES_SUM], const struct model *m,
    const struct vm *vm);
/* Whether `apply` has made that resource from other settings than the present
 * ones, as the host `via` reports. */
bool crmrules_are_outdated(const struct model *m, uint32_t via,
    const struct vm *vm, const char *resource);

#endif
