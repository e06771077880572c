/* Chooses between the failover that fences a host and the one that takes the
 * operator's word. */
#include "core/protect/remedy_fence.h"

#include "core/model/hostoff.h"

bool
remedy_fence_may_work(const struct model *m, const struct host *h)
{
	return model_conf(m)->hosts[h->id].nfences > 0 && !hostoff_is(m, h) &&
	    notice_find(m, NOTICE_DISTRUSTED, h->cluster, h->name) == NULL &&
	    notice_find(m, NOTICE_UNFENCEABLE, h->cluster, h->name) == NULL;
}

struct remedy
remedy_fence_first(const struct model *m, struct remedy r)
{
	const struct remedy plain = { REMEDY_FAILOVER, .host = r.host };
	char text[REMEDY_TEXT];

	if (r.id != REMEDY_FAILOVER_BY_HAND)
		return r;
	FOR_EACH_HOST (h, m)
		if (h->cluster == r.host->cluster &&
		    (h == r.host || remedy_needs_confirmation(m, h)) &&
		    !remedy_fence_may_work(m, h))
			return r;
	return remedy_obstacle(text, &plain, m)[0] == '\0' ? plain : r;
}
