/* The agentless observer's side of the meter. */
#include "backends/observe/shellload.h"

#include <inttypes.h>

#include "backends/meter/loadmeter.h"
#include "backends/observe/xlsched.h"
#include "core/base/buf.h"
#include "core/base/mem.h"
#include "core/base/str.h"

enum {
	EARLY_MS = 300,
	SCHED_MS = 60000,
	/* While a guest uses a whole CPU or is near its cap. */
	SCHED_BUSY_MS = 15000,
	BUSY_PM = 900,
	NEAR_CAP_PM = 750,
	BUSIEST_SPAN_MAX_MS = 30000, /* a longer mean would be too old */
};

struct shellload {
	struct loadmeter *meter;
	char *counters; /* for the next observation; or NULL */
	struct mono counters_due;
	struct xlsched sched, sched_before;
	struct mono sched_asked; /* MONO_ZERO: never */
	char *sched_command;     /* NULL: it is not due */
	int32_t cpus;
	bool asks_layout; /* the question that is under way */
};

struct shellload *
shellload_new(void)
{
	struct shellload *l = x_calloc(1, sizeof *l);

	l->meter = loadmeter_new();
	return l;
}

void
shellload_free(struct shellload *l)
{
	loadmeter_free(l->meter);
	arena_free(&l->sched.mem);
	arena_free(&l->sched_before.mem);
	x_free(l->counters);
	x_free(l->sched_command);
	x_free(l);
}

bool
shellload_wants_counters(struct shellload *l, struct mono now)
{
	x_replace(&l->counters, NULL); /* their list has failed */
	if (!mono_reached(l->counters_due, now))
		return false;
	l->counters_due = mono_add_ms(now, OBS_LOAD_MS - EARLY_MS);
	return true;
}

void
shellload_take_counters(struct shellload *l, const struct shell_answer *a)
{
	x_free(l->counters);
	l->counters = a->cut ? NULL : x_strndup(a->out, a->n);
}

/* --- The scheduler -------------------------------------------------------- */

static bool
has_recent_vcpus(const struct shellload *l)
{
	return l->sched_before.n > 0 &&
	    (l->sched.t_ns - l->sched_before.t_ns) / 1000000 <=
	    BUSIEST_SPAN_MAX_MS;
}

/* Returns whether the domain may be held back by a vCPU or by a cap. */
static bool
fill_row(const struct shellload *l, struct obs_load_dom *row, int64_t span_ms)
{
	const struct xlsched_dom *d =
	    xlsched_find(&l->sched, (uint32_t)row->domid);
	int64_t used_pm = row->cpu_ms * 1000 / span_ms;
	int32_t busiest_pm;

	if (d == NULL || row->domid == 0)
		return row->domid != 0;
	row->cap = d->cap;
	row->weight = d->weight;
	row->pins = d->pins;
	row->avail_kb = d->avail_kb;
	row->total_kb = d->total_kb;
	if (row->busiest_ms >= 0 || used_pm < BUSY_PM)
		return d->cap > 0 && used_pm * 100 >= NEAR_CAP_PM * d->cap;
	busiest_pm = xlsched_busiest_pm(&l->sched, &l->sched_before, d->domid);
	if (busiest_pm >= 0 && has_recent_vcpus(l))
		row->busiest_ms = busiest_pm * span_ms / 1000;
	return true;
}

static char *
sched_command(const struct obs *o)
{
	struct buf b = BUF_INIT(BUF_UNLIMITED);

	buf_printf(&b, "sched %s",
	    str_same(o->host.scheduler, "credit") ? "credit" : "credit2");
	for (size_t i = 0; i < o->ndoms; i++)
		if (o->doms[i].domid != 0 && o->doms[i].name != NULL)
			buf_printf(&b, " /local/domain/%" PRIu32 "/data",
			    o->doms[i].domid);
	return b.p;
}

static void
plan_sched(struct shellload *l, const struct obs *o, bool is_busy,
    struct mono now)
{
	/* The busiest vCPU needs two lists, and `why` waits for it. */
	int64_t busy_ms = l->sched_before.n == 0 && l->sched.n > 0 ?
	    OBS_LOAD_MS / 2 :
	    SCHED_BUSY_MS;
	bool has_failed = l->sched.n == 0;

	l->cpus = o->host.cpus;
	if (o->ndoms < 2 || l->sched_command != NULL)
		return;
	if (l->sched_asked.ns == 0 ||
	    mono_diff_ms(now, l->sched_asked) >=
		(is_busy && !has_failed ? busy_ms : SCHED_MS))
		l->sched_command = sched_command(o);
}

void
shellload_observe(struct shellload *l, struct obs *o, struct mono now)
{
	struct obs_load *load;
	bool is_busy = false;

	if (l->counters == NULL)
		return;
	loadmeter_take_counters(l->meter, o, l->counters, strlen(l->counters));
	x_replace(&l->counters, NULL);
	o->load = load = loadmeter_sample(l->meter, o, &o->mem);
	for (size_t i = 0; load != NULL && i < load->ndoms; i++)
		is_busy |= fill_row(l, &load->doms[i], load->span_ms);
	plan_sched(l, o, is_busy, now);
}

/* --- Slow facts ----------------------------------------------------------- */

bool
shellload_has_question(const struct shellload *l)
{
	return l->sched_command != NULL ||
	    loadmeter_wanted_layout(l->meter) != NULL;
}

char *
shellload_ask(struct shellload *l, struct mono now)
{
	const char *layout = loadmeter_wanted_layout(l->meter);
	char *command = l->sched_command;

	l->asks_layout = layout != NULL;
	if (layout != NULL)
		return x_asprintf("layout '%s'", layout);
	l->sched_command = NULL;
	l->sched_asked = now;
	return command;
}

void
shellload_answer(struct shellload *l, const struct shell_answer *a)
{
	struct xlsched spare = l->sched_before;

	if (l->asks_layout) {
		loadmeter_take_layout(l->meter, a->out, a->n);
		return;
	}
	l->sched_before = l->sched;
	l->sched = spare;
	xlsched_parse(&l->sched, a->out, a->n, l->cpus);
}
