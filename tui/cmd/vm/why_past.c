/* The part of the command why that reads the history. */
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "core/base/mem.h"
#include "core/protect/slowfacts.h"
#include "tui/call/history_query.h"
#include "tui/call/name_operands.h"
#include "tui/call/stats_query.h"
#include "tui/cli/verb.h"
#include "tui/cmd/vm/why.h"
#include "tui/session/timelines.h"
#include "tui/term/jsonout.h"
#include "tui/term/text.h"

/* What the history has about one moment. */
struct past {
	struct timeline_want want;
	struct err err;
	int64_t at;
	int64_t first, step; /* of the slot */
	struct stats_sum sums[STATS_METRICS];
	bool has_mark;
	struct timeline_mark mark; /* the slow time that is nearest to `at` */
};

static int64_t
distance(const struct timeline_mark *mark, int64_t at)
{
	if (at < mark->at)
		return mark->at - at;
	return at > mark->until ? at - mark->until : 0;
}

/* People give whole minutes, and a verdict is about the 30 s before it. */
static bool
was_slow(const struct past *p)
{
	return p->has_mark && distance(&p->mark, p->at) < STATS_MINUTE;
}

static void
take_marks(void *arg, const struct timeline *t)
{
	struct past *p = arg;

	if (t->err.kind != ERR_NONE)
		p->err = t->err;
	for (size_t i = 0; i < t->nmarks; i++) {
		const struct timeline_mark *mark = &t->marks[i];

		if (mark->event != TIMELINE_SLOW ||
		    (p->has_mark &&
			distance(mark, p->at) > distance(&p->mark, p->at)))
			continue;
		p->mark = *mark;
		p->has_mark = true;
	}
}

static void
take_moment(void *arg, const struct timeline *t)
{
	struct past *p = arg;
	size_t slot = timeline_slot(t, p->at);

	take_marks(p, t);
	p->want.cluster = t->want.cluster;
	p->first = timeline_time(t, slot);
	p->step = t->step;
	memcpy(p->sums, t->slots[slot], sizeof p->sums);
}

static void
read_around(struct past *p, const struct conf *conf, int64_t seconds,
    void (*take)(void *arg, const struct timeline *t))
{
	p->want.from = p->at > seconds ? p->at - seconds : 0;
	p->want.to = p->at + seconds;
	timelines_read(conf, &p->want, 1, &(struct timeline_sink){ take, p });
}

/* --- Words --- */

/* "2026-11-20 02:35 to 03:00" */
static const char *
period(char out[3 * TEXT_MAX], int64_t from, int64_t to)
{
	enum { DAY = 11, CLOCK = 5 };
	char a[TEXT_MAX], b[TEXT_MAX];
	int same;

	text_date(a, from * 1000);
	text_date(b, to * 1000);
	same = strncmp(a, b, DAY) == 0 ? DAY : 0;
	snprintf(out, (size_t)3 * TEXT_MAX, "%.*s to %.*s", DAY + CLOCK, a,
	    DAY + CLOCK - same, b + same);
	return out;
}

static void
print_mark(const char *label, const struct timeline_mark *mark)
{
	char when[3 * TEXT_MAX];
	char *text = x_asprintf("%s: %s", period(when, mark->at, mark->until),
	    mark->text);

	why_print_fact(NULL, label, text);
	x_free(text);
}

void
why_print_earlier(const struct conf *conf, const struct vm *vm)
{
	struct past p = { .want = { STATS_OF_VM, .cluster = vm->cluster },
		.at = loop_wall_ms() / 1000 };

	snprintf(p.want.name, sizeof p.want.name, "%s", vm->name);
	p.want.from = p.at - STATS_DAY;
	p.want.to = p.at;
	timelines_read(conf, &p.want, 1,
	    &(struct timeline_sink){ take_marks, &p });
	if (p.has_mark)
		print_mark("Last slow", &p.mark);
}

/* Microseconds a request; -1 if there was none. */
static int64_t
latency_us(const struct past *p)
{
	int64_t requests = p->sums[STATS_REQUESTS].total;

	return requests > 0 ? p->sums[STATS_DISK_TIME].total / requests : -1;
}

static void
print_figures(const struct past *p)
{
	const int64_t cpu = stats_average(&p->sums[STATS_CPU]),
		      wait = stats_average(&p->sums[STATS_WAIT]),
		      iops = stats_average(&p->sums[STATS_REQUESTS]);
	char text[4 * TEXT_MAX], latency[SLOWFACTS_FIGURE];

	if (cpu < 0)
		return;
	why_print_fact(NULL, "Measured",
	    period(text, p->first, p->first + p->step));
	snprintf(text, sizeof text,
	    wait >= 0 ? "used %.2f CPUs, waited %" PRId64 " %% of the time" :
			"used %.2f CPUs",
	    (double)cpu / 1e3, (wait + 5) / 10);
	why_print_fact(NULL, "CPU", text);
	snprintf(text, sizeof text,
	    latency_us(p) >= 0 ? "%" PRId64 " requests/s, %s each" :
				 "%" PRId64 " requests/s",
	    iops, slowfacts_latency(latency, latency_us(p)));
	if (iops >= 0)
		why_print_fact(NULL, "Disks", text);
}

/* Guard stores the number of requests only while it has verdicts. */
static bool
was_judged(const struct past *p)
{
	return p->sums[STATS_REQUESTS].samples > 0;
}

static char *
sentence_of(const struct past *p)
{
	char when[TEXT_MAX];

	text_date(when, p->at * 1000);
	if (was_slow(p))
		return x_strdup(p->mark.text);
	if (was_judged(p))
		return x_asprintf(
		    "Guard saw no cause for %s to be slow at %.16s",
		    p->want.name, when);
	return x_asprintf("Unknown: guard has no record of what %s waited for "
			  "at %.16s",
	    p->want.name, when);
}

static void
print_text(const struct past *p, const char *sentence)
{
	char when[3 * TEXT_MAX];

	why_print_sentence(sentence);
	if (was_slow(p))
		why_print_fact(NULL, "Slow",
		    period(when, p->mark.at, p->mark.until));
	print_figures(p);
	if (p->has_mark && !was_slow(p))
		print_mark(p->mark.at < p->at ? "Slow before" : "Slow later",
		    &p->mark);
}

static void
print_json(const struct past *p, const char *sentence)
{
	const struct {
		const char *name;
		int64_t value;
	} figures[] = {
		{ "cpu_permille", stats_average(&p->sums[STATS_CPU]) },
		{ "steal_permille", stats_average(&p->sums[STATS_WAIT]) },
		{ "iops", stats_average(&p->sums[STATS_REQUESTS]) },
		{ "latency_us", latency_us(p) },
	};

	jsonout_open("name", p->want.name);
	jsonout_time("time", p->at * 1000);
	jsonout_member("cause",
	    was_slow(p) ?
		p->mark.cause :
		slow_kind_name(was_judged(p) ? SLOW_NO_CAUSE : SLOW_UNKNOWN));
	jsonout_member("text", sentence);
	if (was_slow(p)) {
		jsonout_member("culprit",
		    p->mark.culprit[0] != '\0' ? p->mark.culprit : NULL);
		jsonout_time("since", p->mark.at * 1000);
		jsonout_time("until", p->mark.until * 1000);
	}
	for (size_t i = 0; i < sizeof figures / sizeof *figures; i++)
		if (figures[i].value >= 0)
			jsonout_number(figures[i].name, figures[i].value);
	jsonout_close();
}

/* A timeline holds few marks, so the moment itself is read first. */
static int
read_past(struct past *p, const struct conf *conf, const struct verb_call *call)
{
	int64_t at_ms;

	if (history_query_moment(&at_ms, call, "--at", loop_wall_ms(),
		&p->err) != 0)
		return -1;
	p->at = at_ms / 1000;
	stats_query_vm(&p->want, call->args.v[0], conf);
	read_around(p, conf, STATS_MINUTE, take_moment);
	if (!was_slow(p))
		read_around(p, conf, INT64_C(12) * STATS_HOUR, take_marks);
	if (p->err.kind != ERR_NONE)
		return -1;
	if (p->has_mark || p->sums[STATS_CPU].samples > 0)
		return 0;
	return verb_names_check_recorded(p->want.name, conf, &p->err);
}

int
why_past(const struct conf *conf, const struct verb_call *call)
{
	struct past p = { .has_mark = false };
	char *sentence;

	if (read_past(&p, conf, call) != 0)
		return p.err.kind == ERR_USAGE ?
		    verb_usage(call->verb, "%s", p.err.msg) :
		    verb_fail(&p.err);
	sentence = sentence_of(&p);
	if (call->format == FORMAT_JSON)
		print_json(&p, sentence);
	else
		print_text(&p, sentence);
	x_free(sentence);
	return 0;
}
