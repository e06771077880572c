#ifndef BACKENDS_CATALOG_H
#define BACKENDS_CATALOG_H

#include "backends/repository/repository.h"

/* What a new machine needs from a store besides the backups: the settings, and
 * the names of the repositories, which `borg serve` does not reveal. */

struct catalog {
	struct repository_names repositories, deleted; /* encoded */
	struct repository_names renamed; /* "REPOSITORY VM", both encoded */
	/* The archives whose settings a new machine has replaced with others.
	 */
	struct repository_names replaced;
	int64_t told_ms;  /* of the last rename, delete or undelete; or 0 */
	const char *text; /* "": the store has none */
};

void catalog_parse(struct catalog *c, struct taskrun *t, const char *text);
/* These take encoded names. The present name of a renamed VM; else `last`. A
 * deleted VM whose name a renamed one has taken is REPOSITORY..1. */
const char *catalog_vm(const struct catalog *c, struct taskrun *t,
    const char *repository, const char *last);
bool catalog_is_deleted(const struct catalog *c, struct taskrun *t,
    const char *repository, const char *vm);
/* The newest one of the step's store. The cluster's name is encoded. */
int catalog_fetch(struct catalog *c, struct taskrun *t, const char *cluster,
    struct err *err);
/* The same as this machine last wrote it, without asking the store. */
void catalog_recall(struct catalog *c, struct taskrun *t, const char *cluster);
/* After the step's backup. It runs borg only once a day, if something has
 * changed, or after the first backup in a repository, as the store may be new.
 */
int catalog_update(struct taskrun *t, bool first, struct err *err);

#endif
