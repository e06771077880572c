#ifndef BACKENDS_METER_STACK_H
#define BACKENDS_METER_STACK_H

#include "backends/meter/counters.h"
#include "backends/meter/devfacts.h"

/* dom0's storage as a graph: which device lies on which, and so which volumes
 * compete for the same physical devices. */

/* A block device, an NFS export, or a ZFS pool. */
struct stack_node {
	const char *name;
	const struct counted_device *counted; /* NULL for a ZFS pool */
	struct stack_node
	    *lower; /* one that it lies on; NULL: it is physical */
	bool has_upper;
	/* Of an LV, a zvol or a file, "vg0/thin" and "db1-root"; else NULL. */
	const char *location, *volume;
	/* A file or a zvol. What lies below it also has users that are no
	 * devices. */
	bool is_in_file_system;
	struct stack_node *group; /* the same for all connected nodes */
};

struct stack {
	struct stack_node *v;
	size_t n;
};

/* All of it is in the arena, or borrowed from c and l. */
struct stack stack_build(struct arena *a, const struct counters *c,
    const struct devfacts *l);

/* The block device of those numbers, or NULL. */
struct stack_node *
stack_numbered(const struct stack *s, int64_t major, int64_t minor);

/* The first node with a location, from that one down; or NULL. */
const struct stack_node *stack_volume(const struct stack_node *n);

#endif
