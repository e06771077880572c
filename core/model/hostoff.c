/* Judges whether a host is off, from the journal's NOTICE_DOWN. */
#include "core/model/hostoff.h"

#include "core/model/notice.h"

bool
hostoff_is(const struct model *m, const struct host *h)
{
	return h->health != HOST_LIVE &&
	    (notice_is_down_as(m, h, NOTICE_OFF) ||
		notice_is_down_as(m, h, NOTICE_CONFIRMED));
}

int64_t
hostoff_proven_ms(const struct model *m, const struct host *h)
{
	if (!hostoff_is(m, h))
		return 0;
	return notice_at_ms(notice_find(m, NOTICE_DOWN, h->cluster, h->name));
}

bool
hostoff_covers(const struct model *m, uint32_t cluster, int64_t since_ms)
{
	bool any = false;

	FOR_EACH_HOST (h, m) {
		if (h->cluster != cluster || h->health == HOST_LIVE)
			continue;
		if (!hostoff_is(m, h) || hostoff_proven_ms(m, h) < since_ms)
			return false;
		any = true;
	}
	return any;
}
