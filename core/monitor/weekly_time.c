/* The schedule and the receivers of the weekly report. */
#include "core/monitor/weekly_time.h"

#include <stdio.h>
#include <string.h>

#include "core/base/globs.h"
#include "core/base/window.h"
#include "core/monitor/conf_monitor.h"

/* A report is due when its window opens. That is longer than the hour which
 * summer time skips. */
enum { OPEN_MINUTES = 61, MINUTE_MS = 60000 };

/* The schema has no default for it, as an empty configuration owns no memory.
 */
const char *
weekly_time_text(const struct conf *conf)
{
	return conf->weekly_report != NULL ? conf->weekly_report : "Mon 08:00";
}

static bool
is_off(const struct conf *conf)
{
	return globs_match("never off no", weekly_time_text(conf));
}

static bool
parse(struct windows *w, const char *text)
{
	const char *blank = strrchr(text, ' ');
	int minute = blank != NULL ? window_minute_of(blank) : -1;
	char days[80];

	if (minute < 0 || strpbrk(text, ":;") < blank)
		return false;
	snprintf(days, sizeof days, "%.*s", (int)(blank - text), text);
	if (windows_parse(w, days, NULL) != 0)
		return false;
	w->v[0].from = minute;
	w->v[0].length = OPEN_MINUTES;
	return true;
}

int
weekly_time_check(const struct conf *conf, struct err *err)
{
	struct windows w;

	if (is_off(conf) || parse(&w, weekly_time_text(conf)))
		return 0;
	return err_set(err, ERR_CONF,
	    "\"weekly_report\" must be a day and a time such as \"Mon 08:00\", "
	    "or \"never\"");
}

int64_t
weekly_time_next_ms(const struct conf *conf, int64_t after_ms)
{
	struct windows w;
	int64_t ms;

	if (is_off(conf) || !parse(&w, weekly_time_text(conf)))
		return WEEKLY_NEVER;
	if ((ms = windows_open_at(&w, after_ms, conf->ahead_s)) > after_ms)
		return ms;
	/* Winter time repeats an hour of the window that is open. */
	return windows_open_at(&w,
	    after_ms + (int64_t)2 * OPEN_MINUTES * MINUTE_MS, conf->ahead_s);
}

/* A mail with a filter or a delay often goes to a pager, or to somebody who
 * may not see all clusters. */
bool
weekly_time_is_for(const struct conf *conf, const struct conf_reaction *r)
{
	if (r->type <= REACT_BALANCE || r->type == REACT_POPUP)
		return false;
	if (r->report != TRI_AUTO)
		return r->report == TRI_YES;
	return r->type == REACT_MAIL && conf_monitor_is_unfiltered(r) &&
	    r->after_ms == 0 && (r->cluster == NULL || conf->nclusters == 1);
}

bool
weekly_time_has_receiver(const struct conf *conf)
{
	for (size_t i = 0; i < conf->nreactions; i++)
		if (weekly_time_is_for(conf, &conf->reactions[i]))
			return true;
	return false;
}
