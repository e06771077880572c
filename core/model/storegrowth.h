#ifndef CORE_STOREGROWTH_H
#define CORE_STOREGROWTH_H

#include "core/model/notice.h"

/* How fast the file system of a backup store fills, by its free space on each
 * of the last days. */

struct storegrowth_sample {
	int64_t wall_ms, percent, free_kb;
};

/* Keeps the sample, if it is the first of its day. */
void storegrowth_put(const struct model *m, uint32_t cluster, const char *store,
    struct storegrowth_sample s, const struct notice_sink *to);
/* Sets the average of about the last week, which is negative if the store has
 * shrunk. False: there are too few samples, or only old ones. */
bool
storegrowth_of(int64_t *kb_per_day, const struct model *m, const char *store);

#endif
