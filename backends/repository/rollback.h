#ifndef BACKENDS_ROLLBACK_H
#define BACKENDS_ROLLBACK_H

#include "backends/repository/repository.h"

/* After BORG_ROLLED_BACK: makes borg forget the newer state of the repository.
 * Returns whether it has. */
bool rollback_accept(struct repository *r);

#endif
