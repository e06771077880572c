#ifndef BACKENDS_PREEMPT_H
#define BACKENDS_PREEMPT_H

#include "backends/backup/repository.h"

/* A restore preempts the background work on a repository: a verification or a
 * restore test, which resumes afterwards. */

/* Waits until background work has left the repository. It stays away until the
 * caller closes the returned descriptor, which may be -1. */
int preempt_claim(const struct repository *r);
/* As repository_open, for a restore. */
int preempt_open(struct repository *r, struct taskrun *t, struct err *err);

/* As repository_open, for background work. In any case, close *mark after the
 * repository. */
int preempt_open_background(int *mark, struct repository *r, struct taskrun *t,
    struct err *err);
/* Whether a restore is waiting; false for a mark of -1. */
bool preempt_is_due(int mark);
/* Unlocks the repository, and locks it again once the restores are over. End
 * borg first. */
int preempt_yield(int mark, struct repository *r, struct err *err);

#endif
