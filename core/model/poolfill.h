#ifndef CORE_POOLFILL_H
#define CORE_POOLFILL_H

#include "core/model/notice.h"

/* How full a host's pool is, for its meter. No plan uses it. */

struct poolfill {
	int64_t used_kb, size_kb;
};

/* False if it is unknown. */
bool poolfill_of(struct poolfill *out, const struct model *m, uint32_t host);

#endif
