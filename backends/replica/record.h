#ifndef BACKENDS_RECORD_H
#define BACKENDS_RECORD_H

#include "backends/step/taskrun.h"
#include "core/model/copyrecord.h"

/* A host's record of the task's VM, which the arguments `about` and `copy_uuid`
 * name. It lives in the step's arena. */

struct record {
	struct taskrun *t;
	const char *host;
	bool found;
	struct copyrecord r; /* empty if it was not found */
	/* As the host has it. */
	const char *file, *text;
};

int record_read(struct record *out, struct taskrun *t, const char *host,
    struct err *err);
/* Both fail if another job has changed it since it was read. Writing is
 * durable, and does nothing if nothing has changed. */
int record_write(struct record *x, struct err *err);
int record_remove(struct record *x, struct err *err);

/* Gives it the task's name and UUID of the VM. */
void record_identify(struct record *x);
/* Gives it the peers of another record too, except its own host. NULL as the
 * boot id keeps theirs. */
void record_take_peers(struct record *x, const struct copyrecord *from,
    const char *boot_id);
/* Makes it the current copy in a new generation, which outdates its own and the
 * one in the argument `generation`. The argument `peer` lists further peers,
 * and all count as seen in the boot `boot_id`. `overrules` lists those whose
 * own disks it outdates. */
void record_raise(struct record *x);

#endif
