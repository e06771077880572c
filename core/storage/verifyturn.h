#ifndef CORE_VERIFYTURN_H
#define CORE_VERIFYTURN_H

#include <stdbool.h>
#include <stdint.h>

/* When the backups of a VM in a store are verified. */

struct verifyturn {
	const char *vm, *store;
	int64_t every_ms; /* 0: never */
};

/* Whether its turn has come since the last verification. now_ms is by the wall
 * clock; age_ms is INT64_MAX if there was none. */
bool verifyturn_is_due(struct verifyturn turn, int64_t now_ms, int64_t age_ms);

#endif
