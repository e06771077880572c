#ifndef BACKENDS_SIMPOINTS_H
#define BACKENDS_SIMPOINTS_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/* The demo's routine backups of a VM with an hourly schedule, which its history
 * does not list, and how much each backup of the demo has changed. */

enum { SIMPOINTS_MAX = 48 };

/* Their times, the oldest first. Returns how many. */
size_t simpoints_times(int64_t out[SIMPOINTS_MAX], int64_t now_ms);
bool simpoints_is_surge(const char *vm, int64_t ms, int64_t now_ms);
/* What a backup of that time has changed, unless it is a surge. */
int64_t simpoints_usual_kb(const char *vm, int64_t ms);

#endif
