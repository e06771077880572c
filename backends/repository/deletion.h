#ifndef BACKENDS_DELETION_H
#define BACKENDS_DELETION_H

#include "backends/repository/missing.h"

/* After repository_refresh: deletes those backups and the archives of broken
 * ones, compacts, and lists the repository again. It refuses a kept backup. */
int deletion_run(struct repository *r, const struct repository_names *ids,
    enum missing_cause cause, struct err *err);

#endif
