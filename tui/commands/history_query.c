/* The options of `history`, for the shell and the console. */
#include "tui/commands/history_query.h"

#include <stdio.h>
#include <string.h>
#include <strings.h>
#include <time.h>

#include "core/base/units.h"
#include "tui/term/when.h"

enum { COUNT = 50, COUNT_MAX = 1000 };

/* Local midnight, so many days after that moment. Not every day has 24 hours.
 */
static int64_t
midnight(int64_t wall_ms, int days)
{
	time_t t = (time_t)(wall_ms / 1000);
	struct tm day;

	localtime_r(&t, &day);
	day.tm_hour = day.tm_min = day.tm_sec = 0;
	day.tm_mday += days;
	day.tm_isdst = -1;
	return (int64_t)mktime(&day) * 1000;
}

/* A time of day that is still to come means yesterday's. */
static bool
parse_moment(int64_t *ms, const char *text, int64_t wall_ms)
{
	struct when_span span = { .last = wall_ms, .at = wall_ms };
	char why[200];

	if (strchr(text, ':') != NULL && strchr(text, '-') == NULL)
		span.first = midnight(wall_ms, -1);
	return when_parse(&span, text, ms, why, sizeof why) == 0;
}

static bool
parse_day(int64_t *ms, const char *text, int64_t wall_ms)
{
	char first_minute[64];

	if (strcasecmp(text, "today") == 0 ||
	    strcasecmp(text, "yesterday") == 0) {
		*ms =
		    midnight(wall_ms, strcasecmp(text, "today") == 0 ? 0 : -1);
		return true;
	}
	snprintf(first_minute, sizeof first_minute, "%.32s 00:00", text);
	return text[0] != '\0' && parse_moment(ms, first_minute, wall_ms);
}

int
history_query_time(int64_t *ms, const struct verb_call *call,
    const char *option, int64_t wall_ms, struct err *err)
{
	const char *text = verb_call_option(call, option);
	int64_t ago;

	if (text == NULL)
		return 0;
	if (units_parse_ms(&ago, text) == 0)
		*ms = wall_ms - ago;
	else if (!parse_moment(ms, text, wall_ms) &&
	    !parse_day(ms, text, wall_ms))
		return err_set(err, ERR_USAGE,
		    "%s: '%.64s' is not a time such as 2h (ago), 14:05, "
		    "yesterday, 2026-11-20 or 2026-11-20 14:05",
		    option, text);
	return 0;
}

static int
read_times(struct ledger_filter *f, const struct verb_call *call,
    int64_t wall_ms, struct err *err)
{
	const char *since = verb_call_option(call, "--since");
	const char *day = verb_call_option(call, "--day");

	if (since != NULL && day != NULL)
		return err_set(err, ERR_USAGE,
		    "--day cannot be used with --since");
	if (day != NULL && !parse_day(&f->since_ms, day, wall_ms))
		return err_set(err, ERR_USAGE,
		    "--day: '%.64s' is not a past day such as today, yesterday "
		    "or 2026-11-20",
		    day);
	if (day != NULL)
		f->until_ms = midnight(f->since_ms, 1);
	return history_query_time(&f->since_ms, call, "--since", wall_ms, err);
}

/* "7f3a2c91-12". */
static bool
is_key(const char *s)
{
	size_t hex = strspn(s, "0123456789abcdef");
	size_t n = s[hex] == '-' ? strspn(s + hex + 1, "0123456789") : 0;

	return hex >= 8 && n > 0 && s[hex + 1 + n] == '\0';
}

int
history_query(struct ledger_filter *f, const struct verb_call *call,
    int64_t wall_ms, struct err *err)
{
	int count = COUNT;

	if (verb_call_operands(call, err) != 0 ||
	    verb_call_number(&count, call, "-n", COUNT_MAX, err) != 0)
		return -1;
	*f = (struct ledger_filter){ .limit = (uint32_t)count,
		.word = call->args.n > 0 ? call->args.v[0] : NULL,
		.key = verb_call_option(call, "--job"),
		.by = verb_call_option(call, "--by"),
		.rounds = verb_call_flag(call, "--rounds") };
	if (f->key == NULL && f->word != NULL && is_key(f->word)) {
		f->key = f->word;
		f->word = NULL;
	}
	return read_times(f, call, wall_ms, err);
}
