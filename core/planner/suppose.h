#ifndef CORE_SUPPOSE_H
#define CORE_SUPPOSE_H

#include "core/base/err.h"
#include "core/planner/fleet.h"

/* What if: one thing is otherwise in a fleet than it is. Nothing of it reaches a
 * host.
 *
 *	down HOST            it is dead
 *	add HOST SIZE CPUS   there is another host, empty
 *	memory NAME SIZE     a VM, or a host with its dom0, has so much
 *	vcpus VM NUMBER
 *	priority VM NUMBER
 *	home VM HOST         it belongs there
 *	allow VM HOST        it may run there, or
 *	forbid VM HOST       may not
 *	expendable VM yes    or no
 *	tolerate_failures NUMBER
 *	start VM             it runs, where it fits best as things are
 */
int suppose(struct fleet *f, const char *what, struct err *err);

enum { SUPPOSED_MAX = 16, SUPPOSED_TEXT = 200 };

/* All that is supposed at one time. Plain data; {0} is nothing. */
struct supposed {
	struct {
		uint32_t cluster; /* that it is about; FLEET_NONE: any */
		char what[SUPPOSED_TEXT];
	} v[SUPPOSED_MAX];
	size_t n;
};

/* -1: it is too much. Whether it has a sense is seen when it is applied. */
int supposed_add(struct supposed *s, uint32_t cluster, const char *what,
    struct err *err);
/* One after the other, what is about that cluster; ends at the first that has no
 * sense. */
int supposed_apply(const struct supposed *s, struct fleet *f,
    uint32_t cluster, struct err *err);

/* "down", "add", ...; NULL behind the last. */
const char *suppose_word(size_t i);

/* For usages: "down HOST, add HOST SIZE CPUS, ...". */
extern const char suppose_usage[];

#endif
