/* The growth of a backup store. Its samples are one NOTICE_STORE_ROOM, the
 * oldest first, each as "SECONDS PERCENT FREE-KIB ". They span a week, so that
 * a weekly job counts once. */
#include "core/model/storegrowth.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "core/base/hash.h"
#include "core/model/backupstate.h"

enum {
	SAMPLES = 8,
	DAY_MS = 86400000,
	APART_MS = DAY_MS / 24 * 23, /* a nightly backup does not end on time */
	LEAST_SPAN_MS = 2 * APART_MS,
	STALE_MS = SAMPLES * DAY_MS,
	/* The store was enlarged or emptied, which says nothing of its growth.
	 */
	JUMP_PERCENT = 10,
};

struct samples {
	struct storegrowth_sample v[SAMPLES];
	size_t n;
};

static const char *
name_of(char out[NOTICE_KEY], const struct conf *conf, const char *store)
{
	const char *place = backupstate_place(conf, store);

	snprintf(out, NOTICE_KEY, "%016" PRIx64 "/days",
	    hash_more(HASH_START, place, strlen(place)));
	return out;
}

/* False unless a number from 0 to `most` comes next. */
static bool
take(int64_t *n, const char **text, int64_t most)
{
	const char *start = *text;
	char *end;

	*n = strtoll(start, &end, 10);
	*text = end;
	return end > start && *n >= 0 && *n <= most;
}

static struct samples
recall(const struct model *m, uint32_t cluster, const char *name)
{
	const int64_t most = INT64_C(1) << 48;
	const struct notice *n =
	    notice_find(m, NOTICE_STORE_ROOM, cluster, name);
	const char *text = n != NULL ? n->text : "";
	struct samples all = { .n = 0 };
	struct storegrowth_sample s;

	while (all.n < SAMPLES && take(&s.wall_ms, &text, most) &&
	    take(&s.percent, &text, 100) && take(&s.free_kb, &text, most)) {
		s.wall_ms *= 1000;
		all.v[all.n++] = s;
	}
	return all;
}

void
storegrowth_put(const struct model *m, uint32_t cluster, const char *store,
    struct storegrowth_sample s, const struct notice_sink *to)
{
	char name[NOTICE_KEY];
	struct samples all =
	    recall(m, cluster, name_of(name, model_conf(m), store));
	struct buf text = BUF_INIT(BUF_UNLIMITED);

	if (all.n > 0) {
		const struct storegrowth_sample *last = &all.v[all.n - 1];

		if (s.wall_ms < last->wall_ms - DAY_MS ||
		    s.percent <= last->percent - JUMP_PERCENT)
			all.n = 0;
		else if (s.wall_ms < last->wall_ms + APART_MS)
			return;
	}
	for (size_t i = all.n == SAMPLES; i <= all.n; i++) {
		const struct storegrowth_sample *x = i < all.n ? &all.v[i] : &s;

		buf_printf(&text, "%" PRId64 " %" PRId64 " %" PRId64 " ",
		    x->wall_ms / 1000, x->percent, x->free_kb);
	}
	to->put(to->arg,
	    &(struct notice){ NOTICE_STORE_ROOM, cluster, name, text.p,
		s.wall_ms + NOTICE_LASTING_MS });
	buf_free(&text);
}

bool
storegrowth_of(int64_t *kb_per_day, const struct model *m, const char *store)
{
	char name[NOTICE_KEY];

	name_of(name, model_conf(m), store);
	for (uint32_t i = 0; i < model_conf(m)->nclusters; i++) {
		const struct samples all = recall(m, i, name);
		const struct storegrowth_sample *first = all.v;
		const struct storegrowth_sample *last =
		    &all.v[all.n > 0 ? all.n - 1 : 0];
		const int64_t span_ms = last->wall_ms - first->wall_ms;

		if (span_ms < LEAST_SPAN_MS ||
		    notice_since_ms(m, last->wall_ms) > STALE_MS)
			continue;
		*kb_per_day =
		    (int64_t)((double)(first->free_kb - last->free_kb) *
			DAY_MS / (double)span_ms);
		return true;
	}
	return false;
}
