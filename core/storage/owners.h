#ifndef CORE_STORAGE_OWNERS_H
#define CORE_STORAGE_OWNERS_H

#include "core/model/inventory.h"

/* Who fills a pool: its volumes, grouped by the VM that they serve. It needs
 * WANT_POOLS, and holds until the model's next event. */

enum owned_kind {
	OWNED_DISK,
	OWNED_MIRROR, /* a side, in the thin pool below it */
	OWNED_REPLICA,
	OWNED_SNAPSHOT,
	OWNED_ASIDE,
	OWNED_MARK,
	OWNED_SCRATCH,
	OWNED_STORE,
	OWNED_TEMPLATE,
	OWNED_UNUSED,
};

/* In place of a volume's space. */
enum {
	OWNED_UNKNOWN = -1, /* as of a thin volume that is not active */
	OWNED_SHARED = -2,  /* with its disk; its own blocks are not reported */
};

struct owned {
	const struct volume *volume;
	enum owned_kind kind;
	const char *vm; /* that it serves, which may be deleted; or NULL */
	int64_t kb;
	/* The sum for that VM in this pool; without a VM, its own space. */
	int64_t total_kb;
	bool is_total_partial; /* it lacks a volume that is OWNED_UNKNOWN */
	bool is_first;         /* of its VM */
};

struct owners {
	struct arena mem;
	struct owned *v; /* the largest total first, each VM's together */
	size_t n;
	/* What the pool uses beyond all totals, if snapshots explain it. */
	int64_t snapshots_kb;
	bool may_count_twice; /* the blocks that clones share */
};

void owners_of(struct owners *o, const struct model *m, const struct pool *p);
void owners_free(struct owners *o);

enum { OWNERS_TEXT = 200 };
/* "disk of db", "replica of crm", "backup store". Returns out. */
const char *owners_describe(char out[OWNERS_TEXT], const struct owned *x);

#endif
