#ifndef XENDECK_CHECKER_H
#define XENDECK_CHECKER_H

#include "core/monitor/check.h"

/* Schedules the checks, and records their results and the VMs' states. Set the
 * first four members and zero the rest. */
struct checker {
	struct model *model;
	const char *cluster; /* NULL: all */
	struct span_sink history;
	void (*run)(void *arg,
	    struct checkrun *e); /* gets history.arg; owns e */

	struct check_slot *slots; /* by service */
	struct uptime *uptimes;   /* by VM */
	size_t nslots, nuptimes, slots_cap, uptimes_cap;
	uint64_t shape;
};

void checker_free(struct checker *c);
/* Call it about twice a second. */
void checker_turn(struct checker *c);
void checker_result(struct checker *c, uint32_t service,
    const struct check_result *r);

#endif
