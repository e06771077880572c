#ifndef BACKENDS_NONCE_H
#define BACKENDS_NONCE_H

#include "backends/repository/repository.h"

/* For the borg of this machine, once the repository is listed and locked. */
void nonce_raise_own(const struct repository *r);
/* For a host's borg, which sees only the repository. That must be a folder. */
int nonce_raise_stored(const struct repository *r, struct err *err);

#endif
