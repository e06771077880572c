#ifndef CORE_SURVIVE_H
#define CORE_SURVIVE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "core/planner/fleet.h"

/* How many hosts may die, before they do. What one death means: core/planner/outlook.h. */

enum { SURVIVE_MAX = 4 };

enum survive_verdict {
	SURVIVE_YES,     /* whichever die, all that they ran starts elsewhere, and
	                  * nothing else is touched */
	SURVIVE_NO,      /* not so when those of `hosts` die */
	SURVIVE_UNKNOWN, /* no way was found when those of `hosts` die, but not
	                  * all were tried */
};

struct survival {
	enum survive_verdict verdict;
	uint32_t hosts[SURVIVE_MAX]; /* by number; as many as failures */
	bool besides;                /* others are lost already */
	bool expendable;             /* VMs run that need not survive */
};

/* Whether any `failures` hosts (1 .. SURVIVE_MAX) may die at once, besides those that
 * are down or silent. What is expendable need not survive. */
void survive_any(struct survival *out, const struct fleet *f,
    unsigned failures);

/* What SURVIVE_YES means, in one sentence. */
void survive_text(char *out, size_t size, const struct survival *s,
    unsigned failures);

/* Whether it is taken for dead when others die. */
bool survive_is_lost(const struct fleet_host *h);

#endif
