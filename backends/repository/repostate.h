#ifndef BACKENDS_REPOSTATE_H
#define BACKENDS_REPOSTATE_H

#include "backends/repository/repository.h"

/* The state of a repository to which its cached index belongs. A state is what
 * backup_browse_state returns; NULL if it is unknown. */

/* Call it after repository_refresh, with a state that was read before that. */
void repostate_save(const struct repository *r, const char *state);
/* Whether the index that repository_load has read belongs to that state. */
bool repostate_matches(const struct repository *r, const char *state);
/* As repository_refresh, for the end of a step that has written to the
 * repository. The next list of backups then needs no borg. */
int repostate_refresh(struct repository *r, struct err *err);
/* The same after repository_refresh and one repository_create, with the states
 * from before and after those two. It needs no borg if they prove that the new
 * archive is committed, and that nothing else has changed. */
int repostate_follow(struct repository *r, const char *before,
    const char *after, struct err *err);

#endif
