#ifndef CORE_OTHERJOBS_H
#define CORE_OTHERJOBS_H

#include "core/jobs/ledger.h"

/* The jobs of guard and of other consoles, as the journal last had them. They
 * can only be looked at. Zero it at first. */

/* Their IDs are stable, and from this one on, so none is a job of ours. */
enum { OTHERJOBS_ID = 1 << 30 };

struct otherjobs {
	struct job **v; /* the newest first */
	size_t n;
	uint64_t generation;
	uint64_t nknown;
};

/* Replaces them by those of the journal's rows that are not in `own`, which may
 * be NULL. */
void otherjobs_take(struct otherjobs *o, const struct ledger_job *rows,
    size_t n, const struct jobs *own, const struct conf *conf);
void otherjobs_free(struct otherjobs *o);
/* NULL if there is none. */
const struct job *otherjobs_find(const struct otherjobs *o, uint64_t id);

#endif
