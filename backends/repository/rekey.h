#ifndef BACKENDS_REKEY_H
#define BACKENDS_REKEY_H

#include "backends/repository/repository.h"

/* Repositories whose key still has an earlier passphrase. */

/* Sets r->passphrase to the one that last opened it. */
int rekey_recall(struct repository *r, struct err *err);
/* After BORG_BAD_KEY: whether another passphrase of the file opens it. That one
 * is r's then, unless the key could be given the present one. */
bool rekey_mend(struct repository *r);
/* After a listing: gives the key the present passphrase, if it lacks that. */
int rekey_catch_up(struct repository *r, struct err *err);

#endif
