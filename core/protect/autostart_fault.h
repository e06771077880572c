#ifndef CORE_PROTECT_AUTOSTART_FAULT_H
#define CORE_PROTECT_AUTOSTART_FAULT_H

#include "core/model/model.h"
#include "core/protect/remedy.h"

enum autostart_fault {
	AUTOSTART_FINE,
	AUTOSTART_TWICE, /* several hosts have an entry for a stopped VM */
	AUTOSTART_BESIDE_REPLICA,
	AUTOSTART_LOST, /* a job has taken its entry away */
	AUTOSTART_FAULTS,
};

struct autostart_fault_info {
	const char *name; /* scripts rely on it */
	const char *text;
};

extern const struct autostart_fault_info
    autostart_fault_infos[AUTOSTART_FAULTS];

/* What is wrong with the way in which the VM starts at boot, and its remedy. */
enum autostart_fault autostart_fault_of(struct remedy *r, const struct model *m,
    const struct vm *vm);

/* Whether xendomains starts VMs there, and nothing else does. */
bool autostart_allows_links(const struct model *m, uint32_t host);
/* Whether it has a replica, or would get one in that cluster. After a failover,
 * a link on the dead host would then start a second copy. */
bool autostart_is_replicated(const struct model *m, const struct vm *vm,
    uint32_t cluster);
/* Whether the VM has an entry on its host, which would start a second copy
 * after a failover to its replica. */
bool autostart_is_beside_replica(const struct model *m, const struct vm *vm);
/* Whether a new entry on that host would work, and be safe. */
bool
autostart_can_link(const struct model *m, const struct vm *vm, uint32_t host);
/* Whether the settings have guard start it, if a guard runs. */
bool autostart_is_left_to_guard(const struct model *m, uint32_t cluster,
    const char *name);
bool autostart_has_guard(const struct model *m, uint32_t cluster);

#endif
