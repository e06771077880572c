/* A stamp is the time, but always above the last one of its subject. So clocks
 * only order decisions that were made without knowing of each other. */
#include "core/model/decision.h"

#include <stdio.h>

#include "core/model/noticekind.h"

static void
stamp(const struct model *m, uint32_t cluster, const char *kind,
    const char *subject, const struct notice_sink *to)
{
	char name[NOTICE_KEY];
	const struct notice *was;
	struct notice n;

	snprintf(name, sizeof name, "%s\t%s", kind, subject);
	n = notice_now(m, NOTICE_DECIDED, cluster, name, "");
	was = notice_find(m, NOTICE_DECIDED, cluster, name);
	if (was != NULL && was->until_ms >= n.until_ms)
		n.until_ms = was->until_ms + 1;
	to->put(to->arg, &n);
}

bool
decision_is_new(const struct model *m, const struct notice *n)
{
	const struct notice *was = notice_find(m, n->kind, n->cluster, n->name);

	return noticekinds[n->kind].decision &&
	    model_conf(m)->clusters[n->cluster].ha == HA_ON_HOSTS &&
	    (was == NULL || was->until_ms != n->until_ms);
}

void
decision_stamp(const struct model *m, const struct notice *n,
    const struct notice_sink *to)
{
	stamp(m, n->cluster, noticekinds[n->kind].name, n->name, to);
}

void
decision_stamp_maintenance(const struct model *m, uint32_t host,
    const struct notice_sink *to)
{
	const struct host *h = model_host(m, host);

	stamp(m, h->cluster, "maintenance", h->name, to);
}
