#ifndef CORE_VERDICT_PRIV_H
#define CORE_VERDICT_PRIV_H

#include "core/protect/verdict.h"

/* What the parts of the verdict share. */

bool verdict_has_schedule(const struct model *m, const struct vm *vm);
/* False if no gap in its failover can be a problem. */
bool verdict_expects_failover(const struct model *m, const struct vm *vm);
/* Opens a gap for a backup or a test that has failed or is overdue. */
void verdict_backup_jobs(struct gap *g, const struct model *m);
/* Its parts for one store, and for the restore test. */
void
verdict_backup_store(struct gap *g, const char *store, const struct model *m);
void verdict_backup_test(struct gap *g, const struct model *m);

/* As verdict_backup and verdict_failover, for a gap that is initialised. */
void verdict_backup_gaps(struct gap *g, const struct model *m);
void verdict_failover_gaps(struct gap *g, struct verdict_refuge *r,
    const struct model *m);

/* For the gap of a job. */
bool verdict_calls_for_alarm(const struct gap *g);

#endif
