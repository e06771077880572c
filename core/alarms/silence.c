/* Which alarms the silence of a VM covers, and silences in words. What is not
 * listed here is sent, so a new kind of alarm is never silenced by mistake. */
#include "core/alarms/silence.h"

#include <stdio.h>

#include "core/base/words.h"

enum { END_TEXT = 24 };

static const bool covered_kinds[ALARM_NKINDS] = {
	[ALARM_VM_MISSING] = true,
	[ALARM_VM_PAUSED] = true,
	[ALARM_VM_CPU] = true,
	[ALARM_SERVICE] = true,
};

static const bool covered_gaps[GAP_KINDS] = {
	[GAP_DOWN] = true,
	[GAP_BACKUP_FAILED] = true,
	[GAP_BACKUP_OVERDUE] = true,
	[GAP_COPY_OVERDUE] = true,
	[GAP_SNAPSHOT] = true,
	[GAP_OLD_SNAPSHOT] = true,
	[GAP_REPLICA_LATE] = true,
	[GAP_ROUND_FAILED] = true,
	[GAP_ROUND_MISSED] = true,
};

bool
silence_may_cover(const struct alarm *x)
{
	return x->vm != MODEL_NONE &&
	    (covered_kinds[x->kind] || covered_gaps[x->gap]);
}

const struct notice *
silence_of(const struct alarm *x, const struct model *m)
{
	if (!silence_may_cover(x))
		return NULL;
	return notice_find(m, NOTICE_SILENCE, x->cluster, x->name);
}

/* With the date, as a silence can last for a week. */
static const char *
end_text(char out[END_TEXT], int64_t until_ms, const struct model *m)
{
	const struct tm end = alarm_local_time(m, until_ms);
	const struct tm now = alarm_local_time(m, model_wall_ms(m));

	if (end.tm_yday == now.tm_yday)
		snprintf(out, END_TEXT, "%02d:%02d", end.tm_hour, end.tm_min);
	else
		snprintf(out, END_TEXT, "%02d-%02d %02d:%02d", end.tm_mon + 1,
		    end.tm_mday, end.tm_hour, end.tm_min);
	return out;
}

const char *
silence_text(char out[SILENCE_TEXT], const struct notice *silence,
    const struct model *m)
{
	char end[END_TEXT];

	snprintf(out, SILENCE_TEXT, "until %s by %.*s",
	    end_text(end, silence->until_ms, m), ALARM_BY, silence->text);
	return out;
}

size_t
silence_put_all(struct buf *out, const struct model *m)
{
	struct words_list names = { 0 };
	int64_t last_ms = 0;
	bool differ = false;
	char end[END_TEXT];

	for (const struct notice *n = NULL;
	     (n = notice_next(m, NOTICE_SILENCE, n)) != NULL;) {
		words_list_add(&names, n->name);
		differ |=
		    last_ms != 0 && last_ms / 60000 != n->until_ms / 60000;
		if (last_ms < n->until_ms)
			last_ms = n->until_ms;
	}
	if (names.n == 0)
		return 0;
	words_put(out, &names);
	buf_printf(out, "%s until %s", differ ? ", the last" : "",
	    end_text(end, last_ms, m));
	return names.n;
}
