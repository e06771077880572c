/* Each period is one "limit" span, so a restart of guard resets no count. */
#include "core/monitor/quota.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "core/base/mem.h"
#include "core/config/conf_schema.h"
#include "core/monitor/reaction.h"

enum {
	HOUR_MS = 3600000,
	LONGEST_MS = 24 * HOUR_MS, /* of "per" */
	USUAL_LIMIT = 3,
	CLUSTER_CAP = 5,
	CLUSTER_SERVICE_CAP = 20
};

struct quota_use {
	char *cluster, *subject, *name;
	int64_t since_ms, runs;
};

struct quota
quota_of_alarm(const struct conf_reaction *r, const char *cluster,
    const char *subject, const char *alarm)
{
	struct quota q = { cluster, subject, .most = r->limit,
		.per_ms = r->per_ms };
	char id[REACTION_ID];

	if (r->limit == 0 && r->type <= REACT_BALANCE)
		q.most = USUAL_LIMIT;
	reaction_id(id, r);
	snprintf(q.name, sizeof q.name, "%s/%s", id, alarm);
	return q;
}

/* An action whose own limit allows more in an hour raises the cap to that. */
struct quota
quota_of_cluster(const struct conf_reaction *r, const char *cluster)
{
	struct quota q = { cluster, "", .most = CLUSTER_CAP,
		.per_ms = HOUR_MS };
	int64_t own = r->limit;

	if (r->type == REACT_RESTART_SERVICE)
		q.most = CLUSTER_SERVICE_CAP;
	if (r->per_ms < HOUR_MS)
		own = own * HOUR_MS / r->per_ms;
	if (own > q.most)
		q.most = (int)own;
	snprintf(q.name, sizeof q.name, "%s",
	    conf_word_of(conf_reaction_types, r->type));
	return q;
}

static void
use_free(struct quota_use *u)
{
	x_free(u->cluster);
	x_free(u->subject);
	x_free(u->name);
}

void
quotas_free(struct quotas *all)
{
	for (size_t i = 0; i < all->n; i++)
		use_free(&all->v[i]);
	x_free(all->v);
}

static struct quota_use *
find(const struct quotas *all, const struct quota *q)
{
	for (size_t i = 0; i < all->n; i++)
		if (strcmp(all->v[i].subject, q->subject) == 0 &&
		    strcmp(all->v[i].name, q->name) == 0 &&
		    strcmp(all->v[i].cluster, q->cluster) == 0)
			return &all->v[i];
	return NULL;
}

/* Either way, so that a clock that was far ahead blocks nothing for long. */
static bool
is_within(int64_t since_ms, int64_t per_ms, int64_t now)
{
	return now - since_ms < per_ms && since_ms - now < per_ms;
}

static void
forget_old(struct quotas *all, int64_t now)
{
	size_t kept = 0;

	for (size_t i = 0; i < all->n; i++)
		if (is_within(all->v[i].since_ms, LONGEST_MS, now))
			all->v[kept++] = all->v[i];
		else
			use_free(&all->v[i]);
	all->n = kept;
}

static struct quota_use *
add(struct quotas *all, const char *cluster, const char *subject,
    const char *name)
{
	all->v = x_grow(all->v, all->n, &all->cap, sizeof *all->v);
	all->v[all->n] = (struct quota_use){ x_strdup(cluster),
		x_strdup(subject), x_strdup(name), 0, 0 };
	return &all->v[all->n++];
}

void
quotas_recall(struct quotas *all, const struct span *s, int64_t now)
{
	struct quota_use *u;

	if (!span_is(s, "limit") || !is_within(s->since_ms, LONGEST_MS, now))
		return;
	u = add(all, s->cluster, s->subject, s->name);
	u->since_ms = s->since_ms;
	u->runs = span_number(s->data);
}

bool
quotas_allow(const struct quotas *all, const struct quota *q, int64_t now)
{
	const struct quota_use *u = q->most > 0 ? find(all, q) : NULL;

	return u == NULL || !is_within(u->since_ms, q->per_ms, now) ||
	    u->runs < q->most;
}

void
quotas_count(struct quotas *all, const struct quota *q, int64_t now)
{
	struct quota_use *u;
	char runs[24];

	if (q->most == 0)
		return;
	forget_old(all, now);
	if ((u = find(all, q)) == NULL)
		u = add(all, q->cluster, q->subject, q->name);
	if (u->runs == 0 || !is_within(u->since_ms, q->per_ms, now)) {
		u->since_ms = now;
		u->runs = 0;
	}
	snprintf(runs, sizeof runs, "%" PRId64, ++u->runs);
	all->history.put(all->history.arg,
	    &(struct span){ "limit", q->cluster, q->subject, q->name, "", "",
		runs, u->since_ms, now });
}
