/* A fence device's status query that times out is repeated before it counts. */
#include <stdio.h>
#include <string.h>

#include "core/base/mem.h"
#include "tests/lib/unit.h"
#include "tests/lib/world.h"
#include "tui/session/asking.h"

#define ON     "xendeck-probe:power:yes\t-\t\n"
#define OFF    "xendeck-probe:power:no\t-\t\n"
#define FAILED "xendeck-probe:power:cannot\t-\ttimed out\n"

static struct world w;
static struct asking q;
static char last_id[RUN_ID_MAX + 1];

static int
start(struct runner *r, const struct run *run, struct mono now)
{
	(void)r;
	(void)now;
	snprintf(last_id, sizeof last_id, "%s", run->id);
	return 0;
}

static void
forget(struct runner *r, uint32_t host, const char *id)
{
	(void)r;
	(void)host;
	(void)id;
}

/* The device answers after so long. Returns what is known then. */
static enum probe_said
answer(const char *text, int64_t seconds)
{
	struct run_news n = { RUN_OUTPUT, last_id, .text = text,
		.n = strlen(text) };

	asking_power(&q, w.model, 0, w.now);
	w.now = mono_add_ms(w.now, seconds * 1000);
	assert_true(asking_news(&q, &n, w.now));
	n.what = RUN_ENDED;
	assert_true(asking_news(&q, &n, w.now));
	return probes_find(&q.probes, 0, PROBE_POWER, "-")->said;
}

static int
begin(void **state)
{
	static const struct runner_ops ops = {
		.local = true, .start = start, .forget = forget
	};
	static struct runner runner = { &ops };
	static const struct runners runners = { { &runner }, 1 };
	struct conf_host *h;

	(void)state;
	world_init(&w, 1, 2);
	h = &w.conf.hosts[0];
	h->fences = x_calloc(1, sizeof *h->fences);
	h->fences[h->nfences++].agent = x_strdup("fence_ipmilan");
	world_send(&w, 0);
	asking_init(&q, &runners, "key");
	return 0;
}

static int
end(void **state)
{
	(void)state;
	asking_free(&q);
	world_free(&w);
	return 0;
}

static void
only_lasting_silence_counts(void **state)
{
	(void)state;
	answer(ON, 1);
	assert_int_equal(answer(FAILED, 60), PROBE_YES);
	assert_int_equal(q.n, 1);
	answer(ON, 10);
	assert_int_equal(q.n, 0);
	assert_int_equal(answer(FAILED, 20), PROBE_YES);
	assert_int_equal(answer(FAILED, 20), PROBE_YES);
	assert_int_equal(answer(FAILED, 20), PROBE_CANNOT);
	assert_int_equal(q.n, 0);
}

/* Each query gives up after 8 s. */
static void
a_plug_may_lose_its_wifi_for_a_minute(void **state)
{
	struct conf_fence *f = w.conf.hosts[0].fences;
	int seconds = 0;

	(void)state;
	x_free(f->agent);
	f->agent = x_strdup("fence_plug");
	answer(ON, 1);
	while (seconds < 600 && answer(FAILED, 8) == PROBE_YES)
		seconds += 8;
	assert_in_range(seconds, 90, 180);
	/* An unsafe setting is a quick answer. */
	answer(ON, 1);
	assert_int_equal(answer(FAILED, 1), PROBE_CANNOT);
}

static void
other_answers_count_at_once(void **state)
{
	(void)state;
	assert_int_equal(answer(FAILED, 20), PROBE_CANNOT);
	answer(ON, 1);
	assert_int_equal(answer(FAILED, 1), PROBE_CANNOT);
	answer(ON, 1);
	assert_int_equal(answer(OFF, 20), PROBE_NO);
	assert_int_equal(answer(FAILED, 20), PROBE_CANNOT);
	answer(ON, 1);
	world_link(&w, 0, LINK_DOWN, "timed out");
	assert_int_equal(answer(FAILED, 20), PROBE_CANNOT);
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup_teardown(only_lasting_silence_counts,
		    begin, end),
		cmocka_unit_test_setup_teardown(
		    a_plug_may_lose_its_wifi_for_a_minute, begin, end),
		cmocka_unit_test_setup_teardown(other_answers_count_at_once,
		    begin, end),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
