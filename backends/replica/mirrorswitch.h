#ifndef BACKENDS_MIRRORSWITCH_H
#define BACKENDS_MIRRORSWITCH_H

#include "backends/replica/record.h"

/* A VM's disks and their replica become a mirror, or a mirror becomes plain
 * volumes. While the disks change their names, the hosts' records show an open
 * `arrival`, so the VM does not start, and `repair` needs no journal. */

/* Finishes the task's switch, or takes it back, on the hosts that answer. */
int mirrorswitch_settle(struct taskrun *t, struct err *err);
/* The same; then removes the replica's marks, or the unused resources. It needs
 * both hosts. */
int mirrorswitch_clean(struct taskrun *t, struct err *err);
/* The same as far as the hosts answer. */
int mirrorswitch_repair(struct taskrun *t, struct err *err);

/* For mirrorend.c. */
int mirrorswitch_open(struct record *x, struct err *err);
bool mirrorswitch_is_open(const struct record *x);
int mirrorswitch_close(struct record *x, struct err *err);
const char *
mirrorswitch_resource(struct taskrun *t, const struct switched_disk *d);
/* As drbd_uncover, with a look at the result. */
int mirrorswitch_uncover(struct taskrun *t, const char *resource,
    const char *host, const char *lv, struct err *err);
/* -1 unless the source has the definition that the plan saw. */
int mirrorswitch_check_definition(struct taskrun *t, struct err *err);

#endif
