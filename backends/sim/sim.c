/* The simulator as a backend: it lets the world, the links and the fault script
 * have their turns in the order of virtual time, and translates the console's
 * monotonic clock to it. */
#include "backends/sim/sim.h"

#include <stdbool.h>
#include <string.h>

#include "backends/sim/siminside.h"
#include "backends/sim/simfault.h"
#include "backends/sim/simlink.h"
#include "backends/sim/simstate.h"
#include "backends/sim/simtimer.h"
#include "backends/sim/simworld.h"
#include "core/base/mem.h"
#include "core/model/model.h"

/* Deadlines are rounded up to this, so that a thousand hosts do not wake the
 * loop a thousand times a second. */
enum { GRID_MS = 10 };

struct early_note {
	uint32_t host;
	char *text;
};

struct sim {
	struct backend base;
	const struct conf *conf;
	struct event_sink sink;
	struct mono start;
	bool has_wall;
	struct simworld *w;
	struct simlinks *l;
	struct simtimers script; /* what: index of the fault */
	struct sim_part *part; /* or NULL */
	const struct model *model; /* or NULL */
	/* From before the first turn, when nothing may be emitted. */
	struct early_note *early;
	size_t nearly, early_cap;
	/* The one that owns the world, and the list of those beside it. */
	struct sim *first, *next;
};

static struct sim *
self(struct backend *b)
{
	return (struct sim *)(void *)b;
}

static void
take_note(void *arg, uint32_t host, const char *text)
{
	struct sim *s = arg;

	if (s->has_wall) {
		simlinks_note(s->l, host, NOTE_WARNING, text);
		return;
	}
	*X_APPEND(s->early, s->nearly, s->early_cap) =
	    (struct early_note){ host, x_strdup(text) };
}

static int64_t
virtual_ms(const struct sim *s, struct mono now)
{
	int64_t ms = mono_diff_ms(now, s->start);

	return SIM_EPOCH + (ms > 0 ? ms : 0);
}

static int64_t
next_ms(const struct sim *s)
{
	int64_t t = simworld_next(s->w), x;

	s = s->first;
	if ((x = simtimer_next(&s->script)) < t)
		t = x;
	for (const struct sim *each = s; each != NULL; each = each->next)
		if ((x = simlinks_next(each->l)) < t)
			t = x;
	if (s->part != NULL && (x = s->part->ops->next(s->part)) < t)
		t = x;
	return t;
}

void
sim_respect_maintenance(struct backend *b, const struct model *m)
{
	self(b)->model = m;
}

static bool
is_in_maintenance(const struct sim *s, const char *name)
{
	uint32_t host =
	    name != NULL ? conf_find_host(s->conf, name) : CONF_NO_HOST;

	return s->model != NULL && host != CONF_NO_HOST &&
	    host_kept_empty(model_host(s->model, host));
}

/* These entries play a colleague, who would know better. */
static bool
disturbs_maintenance(const struct sim *s, const struct conf_sim_fault *f)
{
	uint32_t vm, at;

	if (f->what != SIM_START && f->what != SIM_STOP &&
	    f->what != SIM_MIGRATE)
		return false;
	if (f->what == SIM_START && f->host != NULL)
		return is_in_maintenance(s, f->host);
	if ((vm = simworld_vm(s->w, f->vm)) == SIM_NONE)
		return false;
	if ((at = simworld_where(s->w, vm)) == SIM_NONE)
		at = s->w->vms[vm].home;
	return is_in_maintenance(s, f->to) ||
	    (at != SIM_NONE && is_in_maintenance(s, s->w->hosts[at].conf->name));
}

static void
run_script(struct sim *s)
{
	struct simtimer t;

	while (simtimer_take(&s->script, s->w->now, &t)) {
		const struct conf_sim_fault *f = &s->conf->sim.faults[t.what];

		if (!disturbs_maintenance(s, f))
			simfault_apply(s->w, s->l, f);
		if (f->every_ms > 0)
			simtimer_set(&s->script, s->w->now + f->every_ms, 0,
			    t.what, 0);
	}
}

static void
run(struct sim *s, int64_t until)
{
	int64_t t;

	s = s->first;
	while ((t = next_ms(s)) <= until) {
		simworld_run(s->w, t > s->w->now ? t : s->w->now);
		run_script(s);
		for (struct sim *each = s; each != NULL; each = each->next)
			simlinks_run(each->l, until);
		if (s->part != NULL)
			s->part->ops->run(s->part);
	}
	if (until > s->w->now)
		simworld_run(s->w, until);
}

static void
begin(struct sim *s, struct mono now, int64_t wall_ms)
{
	s->has_wall = true;
	simlinks_set_wall(s->l, wall_ms - (virtual_ms(s, now) - SIM_EPOCH));
	if (s->w->begin != NULL)
		s->w->begin(s->w);
	for (size_t i = 0; i < s->nearly; i++)
		simlinks_note(s->l, s->early[i].host, NOTE_WARNING,
		    s->early[i].text);
	/* Poll by poll, since the links leave a backlog out. */
	for (int64_t t = s->w->now; s->conf->sim.pair && t < virtual_ms(s, now);
	    t += s->conf->refresh_ms)
		run(s, t);
}

static void
prepoll(struct backend *b, struct pollset *ps, struct mono now,
    struct mono *deadline)
{
	const struct sim *s = self(b);
	int64_t t = next_ms(s);

	(void)ps;
	(void)now;
	if (t == INT64_MAX)
		return;
	t = (t - SIM_EPOCH + GRID_MS - 1) / GRID_MS * GRID_MS;
	mono_lower(deadline, mono_add_ms(s->start, t));
}

static void
postpoll(struct backend *b, const struct pollset *ps, struct mono now,
    int64_t wall_ms)
{
	struct sim *s = self(b);

	(void)ps;
	if (!s->has_wall)
		begin(s, now, wall_ms);
	run(s, virtual_ms(s, now));
}

static uint32_t
find_host(const struct sim *s, uint32_t conf_host)
{
	for (uint32_t i = 0; i < s->w->nhosts; i++)
		if (s->w->hosts[i].conf_host == conf_host)
			return i;
	return SIM_NONE;
}

static int
control(struct backend *b, uint32_t host, enum backend_control what,
    struct mono now)
{
	struct sim *s = self(b);
	uint32_t h = find_host(s, host);

	if (h == SIM_NONE || !s->has_wall)
		return -1;
	run(s, virtual_ms(s, now));
	switch (what) {
	case CONTROL_RECONNECT:
		simlinks_reconnect(s->l, h);
		break;
	case CONTROL_LOOK:
		simlinks_look(s->l, h);
		return 0;
	case CONTROL_SIM_DIE:
		simworld_power_off(s->w, h);
		break;
	case CONTROL_SIM_BREAK:
		simlinks_break(s->l, h, true);
		break;
	case CONTROL_SIM_SLOW:
		simlinks_slow(s->l, h, true);
		break;
	case CONTROL_SIM_HEAL:
		simworld_power_on(s->w, h);
		simlinks_slow(s->l, h, false);
		simlinks_break(s->l, h, false);
		break;
	}
	for (struct sim *each = s->first; each != NULL; each = each->next)
		simlinks_check(each->l, h);
	return 0;
}

static int
sim_ask(struct backend *b, uint32_t host, enum backend_ask what,
    struct mono now)
{
	struct sim *s = self(b);
	uint32_t h = find_host(s, host);

	if (h == SIM_NONE || !s->has_wall)
		return -1;
	run(s, virtual_ms(s, now));
	return simlinks_ask(s->l, h, what);
}

static void
sim_free(struct backend *b)
{
	struct sim *s = self(b);

	for (size_t i = 0; i < s->nearly; i++)
		x_free(s->early[i].text);
	x_free(s->early);
	if (s->part != NULL)
		s->part->ops->free(s->part);
	simtimer_free(&s->script);
	simlinks_free(s->l);
	if (s == s->first)
		simworld_free(s->w);
	for (struct sim *each = s->first; each != NULL; each = each->next)
		if (each->next == s)
			each->next = s->next;
	x_free(s);
}

struct simworld *
sim_world(struct backend *b)
{
	return self(b)->w;
}

bool
sim_has_begun(struct backend *b)
{
	return self(b)->has_wall;
}

struct simlinks *
sim_links(struct backend *b)
{
	return self(b)->l;
}

uint32_t
sim_host(struct backend *b, uint32_t conf_host)
{
	return find_host(self(b), conf_host);
}

int64_t
sim_now(struct backend *b, struct mono now)
{
	const struct sim *s = self(b);
	int64_t t = virtual_ms(s, now);

	return t > s->w->now ? t : s->w->now;
}

struct sim_part *
sim_part(struct backend *b)
{
	return self(b)->first->part;
}

void
sim_set_part(struct backend *b, struct sim_part *part)
{
	self(b)->first->part = part;
}

static const struct backend_ops sim_ops = {
	.name = "sim",
	.prepoll = prepoll,
	.postpoll = postpoll,
	.control = control,
	.ask = sim_ask,
	.free = sim_free,
};

struct simworld *
sim_reach(struct backend *b, uint32_t host, uint32_t *simhost, bool *live)
{
	struct sim *s = self(b);

	if (b->ops != &sim_ops)
		return NULL;
	*simhost = find_host(s, host);
	if (*simhost == SIM_NONE)
		return NULL;
	*live = simlinks_live(s->l, *simhost);
	return s->w;
}

/* The pair opens with full graphs, as it has been observed for so long. */
static int64_t
past_ms(const struct conf *conf, struct mono now)
{
	int64_t ms = (HISTORY_LEN + 1) * (int64_t)conf->refresh_ms;

	return conf->sim.pair && mono_diff_ms(now, MONO_ZERO) > ms ? ms : 0;
}

struct backend *
sim_resume(const struct conf *conf, const struct event_sink *sink, struct mono now,
    int64_t wall_ms)
{
	struct sim *s = x_calloc(1, sizeof *s);
	int64_t away_ms, past = past_ms(conf, now);

	*s = (struct sim){ .base = { &sim_ops }, .conf = conf, .sink = *sink,
		.first = s };
	s->w = simworld_new(conf, take_note, s);
	if (simstate_load(s->w) != 0) {
		simworld_free(s->w);
		x_free(s);
		return sim_new(conf, sink, now);
	}
	away_ms = wall_ms - simworld_wall_ms(s->w);
	if (away_ms < past)
		past = away_ms > 0 ? away_ms : 0;
	else
		s->w->now += away_ms - past;
	s->start = mono_add_ms(now, SIM_EPOCH - s->w->now - past);
	s->l = simlinks_new(s->w, conf, &s->sink, s->start);
	return &s->base;
}

struct backend *
sim_new(const struct conf *conf, const struct event_sink *sink,
    struct mono start)
{
	struct sim *s = x_calloc(1, sizeof *s);

	s->base.ops = &sim_ops;
	s->first = s;
	s->conf = conf;
	s->sink = *sink;
	s->start = start = mono_add_ms(start, -past_ms(conf, start));
	s->w = simworld_new(conf, take_note, s);
	s->l = simlinks_new(s->w, conf, &s->sink, start);
	for (size_t i = 0; i < conf->sim.nfaults && !simworld_is_quiet(); i++)
		simtimer_set(&s->script, SIM_EPOCH + conf->sim.faults[i].at_ms,
		    0, (uint32_t)i, 0);
	return &s->base;
}

struct backend *
sim_beside(struct backend *b, const struct event_sink *sink)
{
	struct sim *first = self(b), *s = x_calloc(1, sizeof *s);

	*s = (struct sim){ .base = { &sim_ops }, .conf = first->conf,
		.sink = *sink, .start = first->start, .has_wall = true,
		.w = first->w, .first = first, .next = first->next };
	s->l = simlinks_new(s->w, s->conf, &s->sink, s->start);
	first->next = s;
	return &s->base;
}
