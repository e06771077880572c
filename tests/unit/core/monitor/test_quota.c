/* The limits of actions, and their periods. */
#include "core/monitor/quota.h"
#include "tests/lib/unit.h"

enum { HOUR_MS = 3600000 };

static const int64_t start = INT64_C(1000) * HOUR_MS;
static struct buf last;

static void
put(void *arg, const struct span *s)
{
	(void)arg;
	buf_clear(&last);
	span_format(&last, s);
}

static int
runs(struct quotas *all, struct quota q, int64_t now)
{
	int n = 0;

	for (; n < 100 && quotas_allow(all, &q, now); n++)
		quotas_count(all, &q, now);
	return n;
}

static void
counts_survive_a_restart(void **state)
{
	const struct conf_reaction r = { .type = REACT_RESTART_VM,
		.per_ms = HOUR_MS };
	const struct quota q = quota_of_alarm(&r, "c", "web", "service/http");
	struct quotas old = { .history = { put, NULL } }, all = old;
	const char *fields[SPAN_FIELDS];
	struct span s;

	(void)state;
	buf_init(&last, SPAN_TEXT_MAX);
	quotas_count(&old, &q, start);
	quotas_count(&old, &q, start + 1);
	span_split(fields, last.p);
	s = span_of(fields);
	quotas_recall(&all, &s, start + 2);
	assert_int_equal(runs(&all, q, start + HOUR_MS - 1), 1);
	assert_int_equal(runs(&all, q, start + HOUR_MS), 3);
	assert_int_equal(runs(&all,
			     quota_of_alarm(&r, "c", "db", "service/http"),
			     start + HOUR_MS),
	    3);
	assert_int_equal(runs(&all, q, start - HOUR_MS),
	    3); /* the clock was ahead */
	quotas_free(&old);
	quotas_free(&all);
	buf_free(&last);
}

static void
actions_of_a_type_share_the_cap(void **state)
{
	struct conf_reaction r = { .type = REACT_RESTART_VM,
		.per_ms = HOUR_MS };
	struct quotas all = { .history = { put, NULL } };

	(void)state;
	buf_init(&last, SPAN_TEXT_MAX);
	assert_int_equal(runs(&all, quota_of_cluster(&r, "c"), start), 5);
	r.after_ms = 1000;
	assert_int_equal(runs(&all, quota_of_cluster(&r, "c"), start), 0);
	assert_int_equal(runs(&all, quota_of_cluster(&r, "d"), start), 5);
	r.limit = 4;
	r.per_ms = HOUR_MS / 2;
	assert_int_equal(runs(&all, quota_of_cluster(&r, "c"), start), 3);
	r.type = REACT_RESTART_SERVICE;
	assert_int_equal(runs(&all, quota_of_cluster(&r, "c"), start), 20);
	quotas_free(&all);
	buf_free(&last);
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(counts_survive_a_restart),
		cmocka_unit_test(actions_of_a_type_share_the_cap),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
