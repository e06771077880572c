/* The demo's loads are a function of time, so its year takes no time to make.
 * Each second is one sample. */
#include "backends/sim/simstats.h"

#include <string.h>

#include "backends/sim/simload.h"
#include "backends/sim/simstory.h"
#include "core/base/globs.h"
#include "core/base/prng.h"

#define GIB (INT64_C(1) << 20)

static int64_t
least(int64_t a, int64_t b)
{
	return a < b ? a : b;
}

static int64_t
overlap(struct simstory_time a, struct simstory_time b)
{
	int64_t s = least(a.to, b.to) - (a.from > b.from ? a.from : b.from);

	return s > 0 ? s : 0;
}

static struct stats_sum
steady(int64_t seconds, int64_t value)
{
	return (struct stats_sum){ seconds, seconds * value,
		seconds > 0 ? value : 0 };
}

static struct stats_sum
scaled(struct stats_sum s, uint64_t factor)
{
	return (struct stats_sum){ s.samples, s.total * (int64_t)factor,
		s.peak * (int64_t)factor };
}

/* Its disks answer quickly, except in the rush. */
static void
fill_waits(struct stats_sum out[STATS_METRICS], int64_t ran, int64_t rushed)
{
	enum { REQUEST_BYTES = 256 << 10, USUAL_US = 400, RUSH_US = 48000 };
	const int64_t iops =
	    ran > 0 ? stats_average(&out[STATS_DISK]) / REQUEST_BYTES : 0;
	const struct stats_sum rush = steady(rushed, iops * RUSH_US);

	out[STATS_WAIT] = steady(ran, 10);
	out[STATS_REQUESTS] = steady(ran, iops);
	out[STATS_DISK_TIME] = steady(ran - rushed, iops * USUAL_US);
	stats_add(&out[STATS_DISK_TIME], &rush);
}

static void
fill_vm(struct stats_sum out[STATS_METRICS], const struct simstory *s,
    const struct conf_sim_vm *vm, struct simstory_time slot)
{
	/* A simload's day begins in the morning. */
	enum { SHIFT_S = 15 * STATS_HOUR, RUSH_BYTES = 180 << 20 };
	const int64_t all = vm->vcpus * INT64_C(1000),
		      length = slot.to - slot.from;
	const struct simload load = { (uint64_t)stats_series(STATS_OF_VM, "",
					  vm->name),
		all * vm->load_pc * 10, all * 700,
		s->conf->sim.pair &&
		    slot.from >= s->now - INT64_C(2) * STATS_HOUR };
	const uint64_t seed = simload_seed(s->conf->sim.seed, vm->name);
	int64_t ran = length - overlap(slot, simstory_downtime(s, vm));
	int64_t rushed =
	    strcmp(vm->name, SIMSTORY_RUSHED) == 0 ? overlap(slot, s->rush) : 0;
	int64_t ns = simload_ns(&load, (slot.from + SHIFT_S) * 1000,
	    (slot.to + SHIFT_S) * 1000);
	const struct stats_sum cpu_rush = steady(rushed, all);
	const struct stats_sum disk_rush = steady(rushed, RUSH_BYTES);
	struct stats_sum cpu = steady(ran - rushed, ns / length / 1000000);

	cpu.peak += cpu.peak *
	    (int64_t)(prng_hash(load.seed, (uint64_t)slot.from) % 25) / 100;
	out[STATS_CPU] = cpu;
	out[STATS_MEMORY] = steady(ran, vm->mem_kb);
	out[STATS_NETWORK] = scaled(cpu,
	    simload_traffic(seed, SIMLOAD_RX) +
		simload_traffic(seed, SIMLOAD_TX));
	out[STATS_NETWORK].samples = ran;
	out[STATS_DISK] = scaled(cpu,
	    simload_traffic(seed, SIMLOAD_READ) +
		simload_traffic(seed, SIMLOAD_WRITE));
	stats_add(&out[STATS_CPU], &cpu_rush);
	stats_add(&out[STATS_DISK], &disk_rush);
	fill_waits(out, ran, rushed);
}

static void
fill_host(struct stats_sum out[STATS_METRICS], const struct simstory *s,
    const struct conf_sim_host *h, struct simstory_time slot)
{
	const struct conf_sim *sim = &s->conf->sim;
	int64_t up = slot.to - slot.from;

	if (strcmp(h->name, SIMSTORY_FAILED) == 0)
		up -= overlap(slot, s->failure);
	out[STATS_MEMORY] = steady(up, h->mem_kb / 16); /* dom0 */
	for (size_t i = 0; up > 0 && i < sim->nvms; i++) {
		struct stats_sum vm[STATS_METRICS];

		if (strcmp(sim->vms[i].host, h->name) != 0)
			continue;
		fill_vm(vm, s, &sim->vms[i], slot);
		for (size_t k = 0; k < STATS_GRAPHS && vm[k].samples > 0; k++) {
			out[k].samples = up;
			out[k].total += up * stats_average(&vm[k]);
			out[k].peak += vm[k].peak;
		}
	}
	out[STATS_CPU].total /= h->cpus;
	out[STATS_CPU].peak /= h->cpus;
}

/* Each has grown, for a month, to what a new demo lists. */
static void
fill_pool(struct stats_sum out[STATS_METRICS], const struct simstory *s,
    const char *name, struct simstory_time slot)
{
	static const struct {
		const char *names;
		int64_t size, used, daily; /* GiB */
	} pools[] = {
		{ "adler/vgs bussard/vgs falke/vgs habicht/vgs", 4096, 628,
		    12 },
		{ "spatz/vgs zeisig/vgs", 4096, 93, 0 },
		{ "spatz/mirror zeisig/mirror", 500, 16, 0 },
		{ "spatz/local", 200, 0, 0 },
		{ "zeisig/local", 200, 5, 0 },
		{ "adler/local falke/local", 200, 10, 0 },
	};
	int64_t age = least(s->now - slot.to, INT64_C(30) * STATS_DAY);

	for (size_t i = 0; i < sizeof pools / sizeof *pools; i++) {
		if (!globs_match(pools[i].names, name))
			continue;
		out[STATS_SIZE] =
		    steady(slot.to - slot.from, pools[i].size * GIB);
		out[STATS_USED] = steady(slot.to - slot.from,
		    pools[i].used * GIB -
			pools[i].daily * GIB * age / STATS_DAY);
	}
}

static bool
is_meant(const struct timeline_want *w, const struct conf *conf,
    const struct conf_sim_vm *vm)
{
	return strcmp(vm->name, w->name) == 0 &&
	    (w->cluster == CONF_NO_CLUSTER ||
		w->cluster ==
		    conf->hosts[conf_find_host(conf, vm->host)].cluster);
}

static void
fill_slot(struct stats_sum out[STATS_METRICS], const struct simstory *s,
    const struct timeline_want *w, struct simstory_time slot)
{
	const struct conf_sim *sim = &s->conf->sim;

	for (size_t i = 0; w->kind == STATS_OF_VM && i < sim->nvms; i++)
		if (is_meant(w, s->conf, &sim->vms[i]))
			fill_vm(out, s, &sim->vms[i], slot);
	for (size_t i = 0; w->kind == STATS_OF_HOST && i < sim->nhosts; i++)
		if (strcmp(sim->hosts[i].name, w->name) == 0)
			fill_host(out, s, &sim->hosts[i], slot);
	if (w->kind == STATS_OF_POOL)
		fill_pool(out, s, w->name, slot);
}

static void
take_mark(void *arg, const struct span *s)
{
	struct timeline *t = arg;
	const char *name = t->want.name;

	if (globs_match("alarm mark slow", s->kind) &&
	    (strcmp(s->subject, name) == 0 || strcmp(s->state, name) == 0 ||
		strcmp(s->data, name) == 0))
		timeline_mark(t, s);
}

void
simstats_fill(struct timeline *t, const struct conf *conf, int64_t now)
{
	const struct simstory s = simstory(conf, now);

	for (size_t i = 0; i < t->n; i++) {
		const struct simstory_time slot = { timeline_time(t, i),
			least(timeline_time(t, i + 1), now) };

		if (slot.from >= s.began && slot.from < slot.to)
			fill_slot(t->slots[i], &s, &t->want, slot);
	}
	if (!t->want.unmarked)
		simstory_spans(&s, &(struct span_sink){ take_mark, t });
}
