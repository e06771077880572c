/* The demo's service checks, in virtual time. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdlib.h>

#include <cmocka.h>

#include "backends/sim/sim.h"
#include "backends/sim/simchecks.h"
#include "core/model/services.h"

static void
apply(void *model, const struct event *e)
{
	model_apply(model, e);
}

static bool
is_any_critical(struct model *m)
{
	for (size_t i = 0; i < services_of(m)->n; i++)
		if (services_of(m)->by_id[i]->state == SERVICE_CRITICAL)
			return true;
	return false;
}

static int
critical_seconds_in_five_minutes(void)
{
	struct conf conf;
	struct model *m;
	struct backend *hosts, *checks;
	struct mono now = { 0 };
	int64_t wall_ms = INT64_C(1700000000000);
	int critical = 0;

	conf_init(&conf);
	assert_int_equal(sim_demo_conf(&conf), 0);
	m = model_new(&conf);
	hosts = sim_new(&conf, &(struct event_sink){ apply, m }, now);
	checks = simchecks_new(m);
	for (int second = 0; second < 300; second++) {
		now = mono_add_ms(now, 1000);
		wall_ms += 1000;
		hosts->ops->postpoll(hosts, NULL, now, wall_ms);
		checks->ops->postpoll(checks, NULL, now, wall_ms);
		critical += is_any_critical(m);
	}
	checks->ops->free(checks);
	hosts->ops->free(hosts);
	model_free(m);
	conf_free(&conf);
	return critical;
}

static void
one_check_fails_for_a_minute(void **state)
{
	(void)state;
	unsetenv("XENDECK_SIM_QUIET");
	assert_int_equal(critical_seconds_in_five_minutes(), 60);
}

static void
none_fails_in_a_quiet_demo(void **state)
{
	(void)state;
	setenv("XENDECK_SIM_QUIET", "1", 1);
	assert_int_equal(critical_seconds_in_five_minutes(), 0);
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(one_check_fails_for_a_minute),
		cmocka_unit_test(none_fails_in_a_quiet_demo),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
