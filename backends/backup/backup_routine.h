#ifndef BACKENDS_BACKUP_ROUTINE_H
#define BACKENDS_BACKUP_ROUTINE_H

#include "backends/repository/repository.h"

/* A routine backup is a scheduled hourly one that finds everything as the last
 * one has left it: the repository, the settings, the definition and the holds.
 * It needs no borg to open the repository. */

/* Whether the step's VM gets a backup each hour in the step's store. */
bool backup_routine_is_hourly(struct taskrun *t);

/* For a backup's first step. facts: what its manifest depends on, besides the
 * data and the settings. Returns 1 if the backup is routine, and has then
 * loaded the index; 0 if it is not; or -1 and why. */
int
backup_routine_begin(struct repository *r, const char *facts, struct err *err);
/* For the end of a backup that had nothing to remark on, so that the next may
 * be routine. seal: of backup_browse_glance. */
void backup_routine_end(const struct repository *r, const char *seal);

#endif
