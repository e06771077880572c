#ifndef BACKENDS_STORECRYPT_H
#define BACKENDS_STORECRYPT_H

#include "backends/repository/repository.h"

/* Which repositories are encrypted. */

/* Whether the store is on a server or a network share that is none of the
 * hosts. It does not touch the store, and so follows no link. */
bool storecrypt_is_away(const struct conf *conf, const char *store);
/* Whether this machine has seen an unencrypted repository in the step's store.
 */
bool storecrypt_has_plain(struct taskrun *t);
bool storecrypt_has_encrypted(struct taskrun *t); /* likewise */
/* Returns 1 if the new repository r must be encrypted, 0 if not, or -1. After
 * 1, r has the present passphrase, which this creates if there is none. */
int storecrypt_choose(struct repository *r, struct err *err);

#endif
