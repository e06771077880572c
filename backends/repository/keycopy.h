#ifndef BACKENDS_KEYCOPY_H
#define BACKENDS_KEYCOPY_H

#include "backends/repository/repository.h"

/* Copies of the keys of encrypted repositories. */

/* Follows repository_prepare or repository_refresh. It runs borg only for a new
 * key or passphrase, and once a month. A failure sets r->fault. */
int keycopy_save(struct repository *r, struct err *err);
/* The next keycopy_save deletes the copies of r's other keys. */
int keycopy_outdate(const struct repository *r, struct err *err);
/* Makes each repository of r's cluster check its copy at its next backup. */
void keycopy_expire(const struct repository *r);
/* After BORG_BAD_KEY: whether a copy that the passphrase opens has replaced the
 * repository's key. That key is kept among the copies. */
bool keycopy_restore(struct repository *r);
/* Whether that has happened since the last call. */
bool keycopy_take_restored(const struct repository *r);

#endif
