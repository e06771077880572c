#ifndef BACKENDS_PREEMPT_H
#define BACKENDS_PREEMPT_H

#include "backends/repository/repository.h"
#include "core/commands/taskstep.h"

/* Restores and backups preempt the background work on a repository: a
 * verification or a restore test, which resumes afterwards. An operator's
 * job also preempts a scheduled backup, which guard repeats. */

/* Waits until background work and scheduled backups have left the repository.
 * They stay away until the caller closes the returned descriptor, which may be
 * -1. */
int preempt_claim(const struct repository *r);
/* As repository_open, for a restore. */
int preempt_open(struct repository *r, struct taskrun *t, struct err *err);
/* The same for a backup's first step. With the argument can_wait, it waits as
 * long as the background work needs. */
int
preempt_begin_backup(struct repository *r, struct taskrun *t, struct err *err);
/* The same for its later steps, which wait for the lock of any other job. */
int preempt_continue_backup(struct repository *r, struct taskrun *t,
    struct err *err);
/* As repository_open, for any other job. It preempts only a scheduled backup,
 * unless it is part of one. */
int
preempt_open_upkeep(struct repository *r, struct taskrun *t, struct err *err);

/* As repository_open, for background work. In any case, close *mark after the
 * repository. */
int preempt_open_background(int *mark, struct repository *r, struct taskrun *t,
    struct err *err);
/* The same for a verification. It fails while there is another one. */
int preempt_open_verification(int *mark, struct repository *r,
    struct taskrun *t, struct err *err);
/* Whether the step's repository has a verification, also one that has yielded.
 */
bool preempt_is_verifying(struct taskrun *t);

/* Whether a job that cannot wait wants the repository; false for a mark of -1.
 */
bool preempt_is_due(int mark);
/* Whether a backup wants to begin. */
bool preempt_is_backup_due(int mark);
/* Unlocks the repository, and locks it again once the other jobs are over. End
 * borg first. */
int preempt_yield(int mark, struct repository *r, struct err *err);

/* Runs any step. One that has the argument can_wait belongs to a scheduled
 * backup, and ends when an operator needs its repository. */
int preempt_run_step(enum taskstep_id id, taskrun_step *step, struct taskrun *t,
    struct err *err);

#endif
