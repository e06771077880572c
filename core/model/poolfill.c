/* Chooses the pool that a host's meter shows: the fullest one that has volumes.
 * The text of a NOTICE_POOL is its used and its total KiB. */
#include "core/model/poolfill.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "core/model/inventory.h"
#include "core/model/noticekind.h"

static bool
has_volumes(const struct inventory *inv, const struct pool *p)
{
	for (size_t i = 0; i < inv->nvolumes; i++)
		if (inv->volumes[i].host == p->host &&
		    inventory_is_in(&inv->volumes[i], p))
			return true;
	return false;
}

/* Such a pool needs no ranking, and so no walk through all hosts' volumes. */
static bool
is_only_pool(const struct inventory *inv, const struct pool *p)
{
	for (size_t i = 0; i < inv->npools; i++)
		if (inv->pools[i].host == p->host && &inv->pools[i] != p)
			return false;
	return p->free_kb <= p->size_kb;
}

static bool
from_inventory(struct poolfill *out, const struct inventory *inv, uint32_t host)
{
	double best = -1;

	for (size_t i = 0; i < inv->npools; i++) {
		const struct pool *p = &inv->pools[i];
		double rank;

		if (p->host != host || p->below != NULL || p->size_kb <= 0 ||
		    p->free_kb < 0 || inventory_holds_thin_pool(inv, p))
			continue;
		rank = (is_only_pool(inv, p) || has_volumes(inv, p) ? 3 : 1) -
		    (double)p->free_kb / (double)p->size_kb;
		if (rank <= best)
			continue;
		best = rank;
		*out = (struct poolfill){ p->size_kb - p->free_kb, p->size_kb };
	}
	return best >= 0;
}

static bool
from_notice(struct poolfill *out, const struct model *m, const struct host *h)
{
	const struct notice *n =
	    notice_find(m, NOTICE_POOL, h->cluster, h->name);
	const char *blank = n != NULL ? strchr(n->text, ' ') : NULL;

	if (blank == NULL)
		return false;
	*out =
	    (struct poolfill){ span_number(n->text), span_number(blank + 1) };
	return out->used_kb >= 0 && out->size_kb > 0;
}

bool
poolfill_of(struct poolfill *out, const struct model *m, uint32_t host)
{
	const struct inventory *inv = inventory_of(m);

	return from_notice(out, m, model_host(m, host)) ||
	    (notice_since_ms(m, inv->read_ms) <
		    noticekinds[NOTICE_POOL].life_ms &&
		from_inventory(out, inv, host));
}

int64_t
poolfill_age_ms(const struct model *m, const struct host *h)
{
	const struct notice *n =
	    notice_find(m, NOTICE_POOL, h->cluster, h->name);

	return n != NULL ? notice_since_ms(m, notice_at_ms(n)) : INT64_MAX;
}

/* Replicas list the pools every minute, and each note is a journal write. */
static bool
is_news(const struct poolfill *now, const struct model *m, const struct host *h)
{
	enum { RENEW_MS = 10 * 60000, STEPS = 200 };
	int64_t step = now->size_kb / STEPS + 1;
	struct poolfill was;

	return !from_notice(&was, m, h) || was.size_kb != now->size_kb ||
	    was.used_kb / step != now->used_kb / step ||
	    poolfill_age_ms(m, h) > RENEW_MS;
}

void
poolfill_note(const struct model *m, const struct notice_sink *to)
{
	FOR_EACH_HOST (h, m) {
		struct poolfill fill = { 0 };
		struct notice n;
		char text[48];

		if (!from_inventory(&fill, inventory_of(m), h->id) ||
		    !is_news(&fill, m, h))
			continue;
		snprintf(text, sizeof text, "%" PRId64 " %" PRId64,
		    fill.used_kb, fill.size_kb);
		n = notice_now(m, NOTICE_POOL, h->cluster, h->name, text);
		to->put(to->arg, &n);
	}
}
