#ifndef TESTS_SWEEP_REPLICAS_H
#define TESTS_SWEEP_REPLICAS_H

#include "tests/sweep/guest.h"

/* The jobs that keep a replica of db, for the sweeps of backends/replica. */

/* Both may be NULL: further arguments, which come first and so count. */
bool
replicas_round(const char *from, const char *to, const struct stepargs *more);
bool replicas_promote(const char *host, const struct stepargs *more);
/* Begins a task about db on that host. */
void replicas_task_init(struct task *t, const char *host);

/* The state of the disks that a failover to that host would give; 0 if it
 * fails. It leaves the hosts as they were. */
int replicas_failover_state(const char *host);
/* Each host has one mark of each disk, and nothing else but disk or replica. */
void replicas_expect_tidy(const char *from, const char *to);

#endif
