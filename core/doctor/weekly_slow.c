/* The weekly report's line about VMs that often waited. */

#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/base/units.h"
#include "core/base/window.h"
#include "core/base/words.h"
#include "core/doctor/weekly.h"
#include "core/monitor/slowlog.h"

enum { WEEK_MS = 7 * WINDOW_DAY_MS, OFTEN_MS = 3600000 };

void
weekly_recall_slow(struct weekly *w, const struct span *s)
{
	const int64_t begin_ms = model_wall_ms(w->status->m) - WEEK_MS;
	const int64_t ms =
	    s->seen_ms - (s->since_ms > begin_ms ? s->since_ms : begin_ms);
	struct weekly_slow *x = w->nslow > 0 ? &w->slow[w->nslow - 1] : NULL;

	if (ms <= 0 || !slowlog_is_wait(s->state))
		return;
	if (x == NULL || !str_same(x->vm, s->subject) ||
	    !str_same(x->cluster, s->cluster)) {
		x = X_APPEND(w->slow, w->nslow, w->slow_cap);
		*x = (struct weekly_slow){ arena_strdup(&w->mem, s->cluster),
			.vm = arena_strdup(&w->mem, s->subject) };
	}
	x->total_ms += ms;
	if (ms > x->longest_ms) {
		x->longest_ms = ms;
		x->text = arena_strdup(&w->mem, s->text);
	}
}

void
weekly_put_slow(struct buf *out, const struct weekly *w)
{
	const struct weekly_slow *worst = NULL;
	char age[UNITS_TEXT];
	size_t n = 0;

	for (size_t i = 0; i < w->nslow; i++) {
		if (w->slow[i].total_ms < OFTEN_MS)
			continue;
		if (n++ == 0 || w->slow[i].total_ms > worst->total_ms)
			worst = &w->slow[i];
	}
	if (worst == NULL)
		return;
	buf_printf(out, "\nSlow VMs\n- %s waited for %s in all", worst->vm,
	    units_text_age(age, worst->total_ms));
	if (n > 1)
		buf_printf(out, ", and %zu more VM%s for an hour or more",
		    n - 1, words_plural(n - 1));
	buf_printf(out, ". The longest time: %s\n", worst->text);
}
