/* A notice's text is the number of days, and "ok" or "warning". A warning ends
 * later than it begins, because a pool's use swings in the course of a day. */
#include "core/protect/poolforecast.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "core/protect/poolfault.h"

enum {
	WARN_DAYS = 14,
	CLEAR_DAYS = 21,
	MOST_DAYS = 999,
	LIFE_MS = 2 * 3600 * 1000
};

const char *
poolforecast_name(char out[NOTICE_KEY], const char *host, const char *pool)
{
	snprintf(out, NOTICE_KEY, "%s/%s", host, pool);
	return out;
}

/* The notice stores two fields: the days, and one of these levels. */
static const char level_ok[] = "ok", level_warning[] = "warning";

static bool
warns(const struct notice *n)
{
	const char *blank = n != NULL ? strchr(n->text, ' ') : NULL;

	return blank != NULL && strcmp(blank + 1, level_warning) == 0;
}

void
poolforecast_put(const struct model *m, uint32_t cluster, const char *name,
    int64_t days, const struct notice_sink *to)
{
	const struct notice *was = notice_find(m, NOTICE_FULL, cluster, name);
	bool grows = days >= 0 && days <= MOST_DAYS;
	char text[POOLFORECAST_TEXT];

	if (!grows && was == NULL)
		return;
	snprintf(text, sizeof text, "%" PRId64 " %s", days,
	    days <= (warns(was) ? CLEAR_DAYS : WARN_DAYS) ? level_warning :
							    level_ok);
	to->put(to->arg,
	    &(struct notice){ NOTICE_FULL, cluster, name, text,
		grows ? model_wall_ms(m) + LIFE_MS : 0 });
}

int64_t
poolforecast_days(const struct model *m, uint32_t host, const char *pool)
{
	const struct host *h = model_host(m, host);
	char name[NOTICE_KEY];
	const struct notice *n = notice_find(m, NOTICE_FULL, h->cluster,
	    poolforecast_name(name, h->name, pool));

	return n != NULL ? span_number(n->text) : -1;
}

const char *
poolforecast_text(char out[POOLFORECAST_TEXT], int64_t days)
{
	if (days < 2)
		snprintf(out, POOLFORECAST_TEXT, "full within %s",
		    days < 1 ? "a day" : "2 days");
	else
		snprintf(out, POOLFORECAST_TEXT, "full in %" PRId64 " days",
		    days);
	return out;
}

void
poolforecast_faults(const struct model *m, uint32_t host, health_found *found,
    void *arg)
{
	const char *name = model_host(m, host)->name;
	char item[NOTICE_KEY], text[2 * NOTICE_KEY], when[POOLFORECAST_TEXT];
	size_t len = strlen(name);

	poolfault_find_missing(m, host, found, arg);
	poolfault_find_full(m, host, found, arg);
	for (const struct notice *n = NULL;
	     (n = notice_next(m, NOTICE_FULL, n)) != NULL;) {
		if (!warns(n) || strncmp(n->name, name, len) != 0 ||
		    n->name[len] != '/')
			continue;
		snprintf(item, sizeof item, "pool %s", n->name + len + 1);
		snprintf(text, sizeof text, "%s will be %s at the present rate",
		    item, poolforecast_text(when, span_number(n->text)));
		health_warn(m, host, item, text, found, arg);
	}
}
