#ifndef CORE_SAMPLER_H
#define CORE_SAMPLER_H

#include "core/model/model.h"
#include "core/monitor/stats.h"

/* Guard's record of loads, slow times, moves and renames. Set the first three
 * members, and zero the rest. */
struct sampler {
	const struct model *model;
	const char *cluster; /* NULL: all */
	struct span_sink history;

	struct sampled *v; /* by series */
	size_t n, cap;
	int64_t minute; /* that is being summed up */
};

/* A listing of the pools counts for so long. */
enum { SAMPLER_LISTING_MS = 20 * 60 * 1000 };

/* At a steady pace, as each call counts the same. */
void sampler_turn(struct sampler *s);
/* Writes the minute that has begun. */
void sampler_close(struct sampler *s);

#endif
