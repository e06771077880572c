#ifndef BACKENDS_REPLICA_ASIDECOPY_H
#define BACKENDS_REPLICA_ASIDECOPY_H

#include <time.h>

#include "backends/step/taskrun.h"
#include "core/model/asidename.h"

/* Snapshots that keep a copy of a VM's disks as a point, before it is written.
 */

struct asidecopy_disk {
	const char *volume; /* that has the data */
	const char *disk;   /* the path that the VM's disk has or would have */
};

struct asidecopy {
	struct taskrun *t;
	const char *host;
	enum aside_cause cause;
	unsigned number; /* in its label */
	time_t at;
	struct asidecopy_disk *v; /* all of the VM's */
	size_t n;
};

/* Returns the point's label; NULL and why. A repetition completes the point. */
const char *asidecopy_keep(const struct asidecopy *x, struct err *err);

#endif
