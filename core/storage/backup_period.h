#ifndef CORE_BACKUP_PERIOD_H
#define CORE_BACKUP_PERIOD_H

#include <stdbool.h>
#include <stdint.h>

/* A listing can be asked for a period in place of a backup's ID. It then
 * chooses the last undamaged backup that began in it. */

enum { BACKUP_PERIOD_TEXT = 48 };

/* All time up to and including last_ms, since 1970. Returns out. */
const char *backup_period_text(char out[BACKUP_PERIOD_TEXT], int64_t last_ms);
/* False too if `wanted` is no period. */
bool backup_period_has(const char *wanted, const char *id);

#endif
