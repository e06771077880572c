/* Reads and writes the journal's notices about a VM's surge. */
#include "core/model/surgestate.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "core/base/ranges.h"

/* When that notice began; 0 if there is none. */
static int64_t
seconds_of(const struct model *m, enum notice_kind kind, uint32_t cluster,
    const char *vm)
{
	const struct notice *n = notice_find(m, kind, cluster, vm);

	return n != NULL ? notice_at_ms(n) / 1000 : 0;
}

/* Whether the report is well formed, and not acknowledged. */
static bool
is_open(struct surgestate *s, const char *report, const struct model *m,
    uint32_t cluster, const char *vm)
{
	const int64_t latest_s = INT64_C(1) << 40;
	size_t n = strspn(report, "0123456789TZ");
	const char *at;

	*s = (struct surgestate){ .held_s = 0 };
	if (n == 0 || n >= sizeof s->id || report[n] != ' ')
		return false;
	memcpy(s->id, report, n);
	at = ranges_number(&s->held_s, report + n + 1, ' ');
	at = ranges_number(&s->kb, at, ' ');
	if (ranges_number(&s->percent, at, '\0') == NULL)
		at = ranges_number(&s->further_s,
		    ranges_number(&s->percent, at, ' '), '\0');
	return at != NULL && s->held_s < latest_s && s->further_s < latest_s &&
	    !surge_is_acked(s->held_s,
		seconds_of(m, NOTICE_SURGE_ACK, cluster, vm),
		model_wall_ms(m) / 1000);
}

bool
surgestate_of(struct surgestate *s, const struct model *m, uint32_t cluster,
    const char *vm)
{
	const struct notice *n = notice_find(m, NOTICE_SURGE, cluster, vm);

	if (n == NULL || !is_open(s, n->text, m, cluster, vm))
		return false;
	s->seen_ms = notice_at_ms(n);
	return true;
}

int64_t
surgestate_latest_s(const struct surgestate *s)
{
	return s->further_s > s->held_s ? s->further_s : s->held_s;
}

int64_t
surgestate_until_s(const struct surgestate *s)
{
	return surgestate_latest_s(s) + 3600;
}

struct surge_news
surgestate_news(const struct model *m, uint32_t cluster, const char *vm)
{
	struct surgestate s;

	return (struct surge_news){
		.held_s = surgestate_of(&s, m, cluster, vm) ? s.held_s : 0,
		.acked_s = seconds_of(m, NOTICE_SURGE_ACK, cluster, vm),
		.reverted_s = seconds_of(m, NOTICE_REWOUND, cluster, vm),
	};
}

/* Whether that point is worth another message. Within a day it is the same
 * surge, after a pause or in another store, unless the VM has gone back. */
static bool
is_news(int64_t further_s, const struct surgestate *known, int64_t rewound_s)
{
	enum { DAY_S = 24 * 3600 };
	const int64_t last_s = surgestate_latest_s(known);

	return further_s > last_s + DAY_S ||
	    (last_s < rewound_s && rewound_s <= further_s);
}

/* The date is later than every reported point, whatever the clock says, so that
 * one acknowledgement covers them all. */
void
surgestate_put(const struct model *m, uint32_t cluster, const char *vm,
    const char *report, int64_t made_ms, const struct notice_sink *to)
{
	struct surgestate now, s;
	char text[NOTICE_TEXT];

	if (!is_open(&now, report, m, cluster, vm))
		return;
	if (made_ms < (surgestate_latest_s(&now) + 1) * 1000)
		made_ms = (surgestate_latest_s(&now) + 1) * 1000;
	if (!surgestate_of(&s, m, cluster, vm)) {
		s = now;
		s.further_s = 0;
	}
	if (is_news(now.further_s, &s,
		seconds_of(m, NOTICE_REWOUND, cluster, vm)))
		s.further_s = now.further_s;
	made_ms = s.seen_ms > made_ms ? s.seen_ms : made_ms;
	snprintf(text, sizeof text,
	    "%s %" PRId64 " %" PRId64 " %" PRId64 " %" PRId64, s.id, s.held_s,
	    s.kb, s.percent, s.further_s);
	to->put(to->arg,
	    &(struct notice){
		NOTICE_SURGE, cluster, vm, text, made_ms + NOTICE_LASTING_MS });
}
