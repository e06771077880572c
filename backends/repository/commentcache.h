#ifndef BACKENDS_COMMENTCACHE_H
#define BACKENDS_COMMENTCACHE_H

#include "backends/repository/repository.h"

/* The comments of a remote repository's archives, as this machine has read or
 * written them. Each function works on r->archives. */

/* Whether a listing has been cached. */
bool commentcache_exists(const struct repository *r);
/* Gives each archive the comment that is cached for it. */
void commentcache_fill(struct repository *r);
/* Likewise from a listing of some of the archives. */
void
commentcache_fill_from(struct repository *r, const struct borg_listing *known);
/* Returns how many of the last archives must be listed with their comments, so
 * that none is lacking which xendeck reads. */
size_t commentcache_count_lacking(const struct repository *r);
/* Replaces the cache. A failure costs only time. */
void commentcache_save(const struct repository *r);

#endif
