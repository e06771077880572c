/* A host's state in words: see hoststate.h. */
#include "core/model/hoststate.h"

#include "core/model/notice.h"

const char *
hoststate_name(const struct model *m, const struct host *h)
{
	return hostoff_is(m, h) ? "off" : host_health_name(h->health);
}

const char *
hoststate_absence(const struct model *m, const struct host *h)
{
	return hostoff_is(m, h) ? "off" : "unreachable";
}

const char *
hoststate_reason(const struct model *m, const struct host *h)
{
	if (!hostoff_is(m, h))
		return h->reason;
	return notice_is_down_as(m, h, NOTICE_CONFIRMED) ?
	    "confirmed by an operator" :
	    "verified by its fence device";
}

bool
hoststate_are_all_live(const struct model *m, uint32_t cluster)
{
	FOR_EACH_HOST (h, m)
		if (h->cluster == cluster && h->health != HOST_LIVE)
			return false;
	return true;
}
