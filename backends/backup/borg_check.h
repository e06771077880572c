#ifndef BACKENDS_BORG_CHECK_H
#define BACKENDS_BORG_CHECK_H

#include "backends/backup/repository.h"

/* Has borg check the repository's files and archives. with_data: it also
 * fetches and authenticates each chunk. On failure, r->fault shows whether that
 * is evidence of damage. The gaps that a repair has left are no failure. */
int borg_check(struct repository *r, bool with_data, struct err *err);

#endif
