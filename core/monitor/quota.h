#ifndef XENDECK_QUOTA_H
#define XENDECK_QUOTA_H

#include "core/base/span.h"
#include "core/config/conf.h"

/* How often actions have run, kept in the history. Set the first member and
 * zero the rest. Times are the wall clock's. */
struct quotas {
	struct span_sink history;

	struct quota_use *v;
	size_t n, cap;
};

/* At most so many runs in a period, which begins with the first of them. It
 * borrows cluster and subject. */
struct quota {
	const char *cluster, *subject;
	char name[SPAN_TEXT_MAX / 2];
	int most; /* 0: any number */
	int64_t per_ms;
};

/* The "limit" of an action, for one alarm: "KIND" or "KIND/DETAIL". */
struct quota quota_of_alarm(const struct conf_reaction *r, const char *cluster,
    const char *subject, const char *alarm);
/* The hourly cap that all actions of r's type share in a cluster. */
struct quota
quota_of_cluster(const struct conf_reaction *r, const char *cluster);

void quotas_free(struct quotas *all);
/* Takes over a count of an earlier guard; ignores other spans. */
void quotas_recall(struct quotas *all, const struct span *s, int64_t now);
bool quotas_allow(const struct quotas *all, const struct quota *q, int64_t now);
void quotas_count(struct quotas *all, const struct quota *q, int64_t now);

#endif
