#ifndef CORE_POOLFILL_H
#define CORE_POOLFILL_H

#include "core/model/notice.h"

/* How full a host's pool is, for its meter. No plan uses it. */

struct poolfill {
	int64_t used_kb, size_kb;
};

/* False if it is unknown. */
bool poolfill_of(struct poolfill *out, const struct model *m, uint32_t host);
/* Of the last note; INT64_MAX if there is none. */
int64_t poolfill_age_ms(const struct model *m, const struct host *h);
/* Notes what a new inventory shows, for other consoles and the wall. */
void poolfill_note(const struct model *m, const struct notice_sink *to);

#endif
