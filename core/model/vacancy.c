/* Keeps a name's vacancy among the parked notices of its deleted VM. */
#include "core/model/vacancy.h"

#include <stdio.h>

static const char *
key_of(char out[NOTICE_KEY], const char *name)
{
	snprintf(out, NOTICE_KEY, "exemptions\t%.350s", name);
	return out;
}

bool
vacancy_is(const struct model *m, uint32_t cluster, const char *name)
{
	char key[NOTICE_KEY];

	return notice_find(m, NOTICE_PARKED, cluster, key_of(key, name)) !=
	    NULL;
}

void
vacancy_note(const struct model *m, uint32_t cluster, const char *name,
    bool is_vacant, const struct notice_sink *to)
{
	char key[NOTICE_KEY];

	notice_keep(m,
	    (struct notice){ NOTICE_PARKED, cluster, key_of(key, name),
		is_vacant ? "" : NULL, 0 },
	    to);
}
