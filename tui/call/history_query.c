/* Parses the options of `history`, for the shell and the console. */
#include "tui/call/history_query.h"

#include <limits.h>
#include <stdio.h>
#include <string.h>

#include "tui/term/moment.h"
#include "tui/term/when.h"

enum { COUNT = 50, COUNT_MAX = 1000 };

/* It leaves *out alone without that option. */
static int
read_moment(struct moment *out, const struct verb_call *call,
    const char *option, int64_t wall_ms, struct err *err)
{
	const struct when_span past = { .last = wall_ms, .at = wall_ms };
	const char *text = verb_call_option(call, option);
	char why[200];

	if (text == NULL || moment_read_past(out, text, wall_ms))
		return 0;
	if (moment_read(out, text, wall_ms))
		return err_set(err, ERR_USAGE, "%s: '%.64s' is in the future",
		    option, text);
	out->kind = MOMENT_INSTANT;
	if (when_parse(&past, text, &out->ms, why, sizeof why) == 0)
		return 0;
	return err_set(err, ERR_USAGE,
	    "%s: '%.64s' is not a time such as 2h (ago), 14:05, yesterday "
	    "22:00 or 2026-11-20 14:05",
	    option, text);
}

int
history_query_moment(int64_t *ms, const struct verb_call *call,
    const char *option, int64_t wall_ms, struct err *err)
{
	struct moment m = { .ms = wall_ms };
	int rc = read_moment(&m, call, option, wall_ms, err);

	*ms = m.ms;
	return rc;
}

int
history_query_period(int64_t *from_ms, int64_t *to_ms, int64_t usual_ms,
    const struct verb_call *call, int64_t wall_ms, struct err *err)
{
	struct moment from = { .kind = MOMENT_INSTANT }, to = { .ms = wall_ms },
		      today;

	if (read_moment(&to, call, "--until", wall_ms, err) != 0)
		return -1;
	from.ms = to.ms - usual_ms;
	if (read_moment(&from, call, "--since", wall_ms, err) != 0)
		return -1;
	/* "22:00 until 06:00" is the night that goes on, or else the last. */
	moment_read(&today, "today", wall_ms);
	if (from.ms >= to.ms && to.kind == MOMENT_CLOCK && to.ms < today.ms)
		to.ms = wall_ms;
	else if (from.ms >= to.ms && from.kind == MOMENT_CLOCK)
		from.ms = moment_add_days(from.ms, -1);
	*from_ms = from.ms;
	*to_ms = to.ms;
	if (from.ms > to.ms)
		return err_set(err, ERR_USAGE,
		    "the period must start before it ends");
	return 0;
}

static int
read_times(struct ledger_filter *f, const struct verb_call *call,
    int64_t wall_ms, struct err *err)
{
	const char *day = verb_call_option(call, "--day");
	struct moment m = { .ms = 0 };

	if (day != NULL && verb_call_flag(call, "--since"))
		return err_set(err, ERR_USAGE,
		    "--day cannot be used with --since");
	if (day != NULL &&
	    (!moment_read_past(&m, day, wall_ms) || m.kind != MOMENT_DAY))
		return err_set(err, ERR_USAGE,
		    "--day: '%.64s' is not a past day such as today, yesterday "
		    "or 2026-11-20",
		    day);
	if (read_moment(&m, call, "--since", wall_ms, err) != 0)
		return -1;
	f->since_ms = m.ms;
	f->until_ms = day != NULL ? m.last_ms + 1 : 0;
	return 0;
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
	int count =
	    verb_call_flag(call, "--since") || verb_call_flag(call, "--day") ?
	    INT_MAX :
	    COUNT;

	if (verb_call_number(&count, call, "-n", COUNT_MAX, err) != 0)
		return -1;
	*f = (struct ledger_filter){ .limit = (uint32_t)count,
		.word = call->args.n > 0 ? call->args.v[0] : NULL,
		.key = verb_call_option(call, "--job"),
		.by = verb_call_option(call, "--by"),
		.routine = verb_call_flag(call, "--routine") ?
		    LEDGER_ALL :
		    LEDGER_BUT_ROUTINE };
	if (f->key == NULL && f->word != NULL && is_key(f->word)) {
		f->key = f->word;
		f->word = NULL;
	}
	return read_times(f, call, wall_ms, err);
}
