#ifndef CORE_VMGAPS_H
#define CORE_VMGAPS_H

#include "core/protect/gap.h"

/* All gaps of a VM that call for an alarm. The verdict shows only the worst. */

/* What the VM was promised and lacks, in ascending order of concern. */
enum vmgap_loss {
	VMGAP_NOTHING,
	VMGAP_SOUND_REPLICA,
	VMGAP_NEW_REPLICA,
	VMGAP_ONE_STORE, /* a new backup there; another store gets one */
	VMGAP_SOUND_BACKUP,
	VMGAP_NEW_BACKUP,
	VMGAP_SOUND_FAILOVER,
	VMGAP_FAILOVER,
	VMGAP_LOSSES,
};

enum { VMGAP_ITEM = 120, VMGAPS_MAX = 48 };

struct vmgap {
	struct gap gap;
	enum gap_alarm alarm;
	/* Tells it from the VM's other alarms of that kind: the gap's name
	 * unless it is a stage, and the store unless that is the main one. */
	char item[VMGAP_ITEM];
	const char *store; /* that store, from the configuration; or NULL */
	enum vmgap_loss loss;
	int64_t good_ms;  /* when the loss began, if a copy dates it; or 0 */
	bool of_failover; /* only the check of its failover finds it */
	bool is_routine;  /* it is an alarm only after VERDICT_STUCK_MS */
};

struct vmgaps {
	struct vmgap v[VMGAPS_MAX];
	size_t n;
	bool lacks_failover; /* which it was promised */
	/* Its failover cannot be checked now, as when a host is away. */
	bool is_unchecked;
};

/* It is costly only for a VM whose settings promise some protection. */
void vmgaps_of(struct vmgaps *all, const struct model *m, const struct vm *vm);
/* Returns the one with that alarm and item; or NULL. */
const struct vmgap *
vmgaps_find(const struct vmgaps *all, enum gap_alarm alarm, const char *item);

#endif
