#ifndef CORE_DOCTOR_NICLEAK_H
#define CORE_DOCTOR_NICLEAK_H

#include "core/model/model.h"

/* What a NIC without the filter can reach. */
enum leak { LEAK_HOSTS, LEAK_OWN_HOSTS, LEAK_VLANS, LEAK_ANY_VLANS, LEAKS };

/* Whether a network or a host of the cluster has a VLAN. */
bool nicleak_has_vlans(const struct model *m, uint32_t cluster);
/* Whether the VM's definition has such a NIC. `vlans` is as above. */
bool nicleak_has(const struct vm *vm, enum leak kind, bool vlans,
    const struct model *m);
/* Whether such a NIC has its filter in the definition, but runs without it. */
bool nicleak_awaits_start(const struct vm *vm, enum leak kind, bool vlans,
    const struct model *m);

#endif
