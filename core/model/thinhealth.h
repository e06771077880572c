#ifndef CORE_THINHEALTH_H
#define CORE_THINHEALTH_H

#include "core/model/model.h"

/* The health rows of the thin pools in a volume's group. Its path does not tell
 * which of them it is in. */

struct thinhealth {
	int data_percent, metadata_percent;
	bool is_full;      /* it takes no writes that need a new block */
	bool needs_repair; /* its metadata is read-only */
	bool has_failed;
};

struct thincount {
	size_t all, full, failed;
};

/* Reads the text of a pool's row. */
struct thinhealth thinhealth_parse(const char *text);
/* Whether that pool, such as "vg-pool", is one of them. */
bool thinhealth_is_of(const char *name, const char *path);
/* Counts them on that host. */
struct thincount
thinhealth_count(const struct model *m, uint32_t host, const char *path);

#endif
