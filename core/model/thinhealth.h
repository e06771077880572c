#ifndef CORE_THINHEALTH_H
#define CORE_THINHEALTH_H

#include "core/model/model.h"

/* The health rows of the thin pools in a volume's group. Its path does not tell
 * which of them it is in. */

#define THINHEALTH_FULL "*data?100?%* *out_of_data_space *,?ro *Fail"

/* Whether the item, such as "thin vg-pool", is one of them. */
bool thinhealth_is_of(const char *item, const char *path);
/* How many of them on that host match one of the patterns. */
size_t thinhealth_count(const struct model *m, uint32_t host, const char *path,
    const char *patterns);

#endif
