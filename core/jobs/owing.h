#ifndef CORE_OWING_H
#define CORE_OWING_H

#include "core/jobs/jobs.h"
#include "core/model/debt.h"

/* What a job owes a VM, derived from its steps. No planner declares it. */

/* The name of the VM that the step is about; or "". Returns out. */
enum { OWING_NAME = 1024 };
const char *owing_vm(char out[OWING_NAME], const struct request *r);

/* Whether a job has a step left that is about that VM, also one that does not
 * hold it. */
bool owing_has_job(const struct jobs *jobs, uint32_t cluster, const char *vm);

/* Whether the step leaves its VM without a domain. */
bool owing_stops(const struct request *r);
/* Whether the step begins a debt: it stops a VM that is to run again, or takes
 * a disk back in time. If the VM has an open debt, any change of a disk does.
 */
bool owing_begins(const struct job *job, size_t step, bool has_debt);
/* Whether the step must not run unless the hosts have the debt that began at
 * `first`, as nobody could tell afterwards what has become of the disks. */
bool owing_needs_record(const struct job *job, size_t first, size_t step);
/* Whether the step's success has completed a way back in time. */
bool owing_completes_rewind(const struct job *job, size_t step);

/* Sets the state, owed, disks, changes, point and steps of the debt that began
 * at that step. The texts go into the arena. */
void owing_update(struct debt *d, struct arena *mem, const struct job *job,
    size_t first, const struct conf *conf);

#endif
