#ifndef BACKENDS_REPLICA_DIFFERED_H
#define BACKENDS_REPLICA_DIFFERED_H

#include "backends/replica/asidecopy.h"
#include "backends/step/taskrun.h"
#include "core/model/difference.h"

/* A replica or a mirror that differs from its VM's disks, although no write
 * explains that. */

struct differed_disk {
	struct asidecopy_disk own, other;
	const struct ranges *ranges; /* in which they differ; NULL: nowhere */
};

struct differed {
	struct taskrun *t;
	enum difference_kind kind;
	const char *host, *peer; /* of the VM's own disks, and of the others */
	struct differed_disk *v; /* all of them */
	size_t n;
	int64_t kb; /* that differ, if the ranges may lack some */
	/* The results, also after a failure. */
	struct difference found;
	const char *sentence;
};

/* Reports the difference, which raises its alarm, and sets the peer's volumes
 * aside as a point. After -1, nothing may be repaired. */
int differed_keep(struct differed *x, struct err *err);
/* Adds a further disk's difference to the report of `first`, whose point has
 * that disk too. The alarm takes only a step's last report. */
void differed_add(struct differed *x, const struct difference *first);

#endif
