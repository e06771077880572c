/* What guard records of a cluster, and what it forecasts for a pool. */
#include <string.h>

#include "core/base/mem.h"
#include "core/monitor/sampler.h"
#include "core/monitor/timeline.h"
#include "core/protect/poolforecast.h"
#include "tests/lib/scene.h"
#include "tests/lib/unit.h"

enum { ALL = 0xf, GIB = 1 << 20 };

static struct scene s;
static struct sampler sampler;
static struct stats_sum memory; /* of the VM "roamer" */
static struct buf told;

static void
take(void *arg, const struct span *span)
{
	struct stats_row row;

	(void)arg;
	if (span_is(span, "mark")) {
		buf_printf(&told, "%s; ", span->text);
		return;
	}
	assert_true(stats_parse(&row, span->data));
	if (row.series == stats_series(STATS_OF_VM, "prod", "roamer") &&
	    row.metric == STATS_MEMORY)
		stats_add(&memory, &row.sum);
}

static void
pass(int seconds, unsigned hosts)
{
	while (seconds-- > 0) {
		scene_pass(&s, 1, hosts);
		sampler_turn(&sampler);
	}
}

static void
a_vm_keeps_its_series_and_a_lost_host_leaves_a_gap(void **state)
{
	const unsigned survivors = ALL & ~(1U << BETA);
	int64_t samples;

	(void)state;
	buf_init(&told, 1000);
	sampler = (struct sampler){ s.model, .history.put = take };
	scene_dom(&s, ALPHA, 90, 900, "roamer")->mem_kb = GIB;
	pass(29, ALL);
	scene_link(&s, ALPHA, LINK_DOWN, "timed out", NULL);
	sampler_turn(&sampler);
	scene_link(&s, ALPHA, LINK_LIVE, NULL, NULL);
	scene_dom(&s, BETA, 91, 900, "roamer--incoming")->flags = DOM_PAUSED;
	pass(1, ALL);
	scene_drop(&s, BETA, "roamer--incoming");
	scene_drop(&s, ALPHA, "roamer");
	scene_dom(&s, BETA, 91, 900, "roamer")->mem_kb = INT64_C(3) * GIB;
	pass(30, ALL);
	scene_link(&s, BETA, LINK_DOWN, "no route", NULL);
	pass(70, survivors);
	samples = memory.samples;
	assert_int_equal(samples, 60);
	assert_int_equal(stats_average(&memory), INT64_C(2) * GIB);
	assert_int_equal(memory.peak, INT64_C(3) * GIB);

	/* Guard has died with that host. */
	sampler_close(&sampler);
	sampler = (struct sampler){ s.model, .history.put = take };
	pass(1, survivors);
	assert_true(model_swear(s.model, BETA, "roamer", s.wall_ms));
	scene_dom(&s, GAMMA, 92, 900, "roamer");
	pass(5, survivors);
	sampler_close(&sampler);
	assert_int_equal(memory.samples, samples + 5);
	assert_string_equal(told.p,
	    "roamer moved from alpha to beta; "
	    "roamer failed over from beta to gamma; ");
	buf_free(&told);
}

/* A pool of 100,000 has a snapshot each night, and half of it is used at the
 * end. */
static int64_t
days_left(int days, int64_t daily, int64_t new_disk)
{
	const int64_t now = INT64_C(1000) * STATS_DAY;
	struct timeline *t =
	    timeline_new(&(struct timeline_want){ .from = now - TIMELINE_TREND,
			     .to = now },
		now);
	int64_t left;

	for (int age = 0; age < days * 48; age++) {
		struct stats_sum *slot = t->slots[t->n - 1 - (size_t)age];

		stats_sample(&slot[STATS_SIZE], 100000);
		stats_sample(&slot[STATS_USED],
		    50000 - daily * age / 48 - (age > 60 ? new_disk : 0) +
			(age % 48 == 40 ? 9000 : 0));
	}
	left = timeline_days_left(t);
	x_free(t);
	return left;
}

static void
only_steady_growth_fills_a_pool(void **state)
{
	(void)state;
	assert_int_equal(days_left(8, 4800, 0), 10);
	assert_int_equal(days_left(4, 480, 30000), 104);
	assert_int_equal(days_left(2, 4800, 0), -1);
	assert_int_equal(days_left(8, -480, 0), -1);
	for (int days = 0; days <= 8; days++)
		assert_int_equal(days_left(days, 0, 40000), -1);
}

static void
apply(void *model, const struct notice *n)
{
	notice_apply(model, n);
}

static void
count_fault(void *n, const struct health_fault *f)
{
	assert_string_equal(f->item, "pool vg0");
	++*(int *)n;
}

static void
the_warning_comes_two_weeks_before_and_does_not_flap(void **state)
{
	static const struct {
		int days, warnings;
	} steps[] = { { 15, 0 }, { 14, 1 }, { 16, 1 }, { 30, 0 }, { 0, 1 },
		{ -1, 0 } };

	(void)state;
	for (size_t i = 0; i < sizeof steps / sizeof *steps; i++) {
		int n = 0;

		poolforecast_put(s.model, 0, "beta/vg0", steps[i].days,
		    &(struct notice_sink){ apply, s.model });
		for (uint32_t host = 0; host < SCENE_HOSTS; host++)
			health_faults(s.model, host, count_fault, &n);
		assert_int_equal(n, steps[i].warnings);
		assert_int_equal(poolforecast_days(s.model, BETA, "vg0"),
		    steps[i].days);
	}
}

/* Its domains' counters are not read at one instant. */
static void
take_host_cpu(void *arg, const struct span *span)
{
	struct stats_row row;

	if (stats_parse(&row, span->data) && row.metric == STATS_CPU &&
	    row.series == stats_series(STATS_OF_HOST, "prod", "alpha"))
		stats_add(arg, &row.sum);
}

static void
a_host_uses_at_most_all_its_cpus(void **state)
{
	struct stats_sum cpu = { 0 };
	struct obs_dom *d = scene_dom(&s, ALPHA, 90, 900, "busy");

	(void)state;
	sampler = (struct sampler){ s.model,
		.history = { .put = take_host_cpu, .arg = &cpu } };
	d->vcpus = d->vcpus_max = model_host(s.model, ALPHA)->facts.cpus;
	for (int i = 0; i < 5; i++) {
		d->cpu_ns += d->vcpus * INT64_C(1000000000);
		pass(1, ALL);
	}
	sampler_close(&sampler);
	assert_int_equal(cpu.peak, 1000);
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		SCENE_TEST(a_vm_keeps_its_series_and_a_lost_host_leaves_a_gap,
		    &s),
		SCENE_TEST(a_host_uses_at_most_all_its_cpus, &s),
		cmocka_unit_test(only_steady_growth_fills_a_pool),
		SCENE_TEST(the_warning_comes_two_weeks_before_and_does_not_flap,
		    &s),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
