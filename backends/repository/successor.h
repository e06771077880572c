#ifndef BACKENDS_SUCCESSOR_H
#define BACKENDS_SUCCESSOR_H

#include "backends/repository/repository.h"

/* An unencrypted repository, and the encrypted one that succeeds it. */

/* It follows the name of the first. No encoded name has a "+". */
#define SUCCESSOR_SUFFIX "+encrypted"

/* Sets r->location and r->earlier as this machine last saw them. */
void successor_recall(struct repository *r);
/* Whether this machine has seen a successor there. */
bool successor_is_known(const struct repository *r);
/* Under r's lock: new archives go to r->home from now on. */
void successor_forget(struct repository *r);
/* Lists both with `list`, which fills the archives of one location, and sets
 * r->archives, r->location and r->earlier. */
int successor_list(struct repository *r,
    int (*list)(struct repository *one, struct err *err), struct err *err);
/* After a listing: leaves a sign in the earlier one, unless it has one. */
void successor_mark(struct repository *r);

/* The location that has that archive, or would get it. */
const char *successor_locate(const struct repository *r, const char *archive);
/* Whether that backup is in the earlier one. */
bool successor_is_earlier(const struct repository *r, const char *id);
/* Calls `run` with r->location set to the earlier one, if there is one, and
 * then as it is. It stops at a failure. */
int successor_each(struct repository *r,
    int (*run)(struct repository *r, const void *arg, struct err *err),
    const void *arg, struct err *err);
/* Runs borg on both, with the location after the first word. */
int
successor_run(struct repository *r, const char *const *words, struct err *err);
/* Deletes those archives, in one transaction for each location. */
int successor_delete(struct repository *r,
    const struct repository_names *archives, struct err *err);

#endif
