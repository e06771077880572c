/* Which actions run for an alarm, and when one that has never ended is sent
 * again. */
#include <string.h>

#include "core/base/mem.h"
#include "tests/lib/incidentrig.h"
#include "tests/lib/unit.h"

/* A NULL reason: no guard runs, and the watch unit reports instead. */
static unsigned
mails_after_restart(struct incidentrig *r, const char *why_unarmed)
{
	unsigned before = r->nmails;

	incidentrig_notice(r, NOTICE_GUARD, "", why_unarmed);
	incidentrig_restart(r, 1);
	incidentrig_pass(r, 120);
	return r->nmails - before;
}

static void
each_loss_of_guard_is_sent(void **state)
{
	static struct incidentrig r;

	(void)state;
	incidentrig_open(&r);
	r.w.conf.clusters[0].ha = HA_ON_HOSTS;
	for (int i = 0; i < 2; i++) {
		assert_int_equal(mails_after_restart(&r, NULL), 1);
		assert_int_equal(mails_after_restart(&r, NULL), 0);
		assert_int_equal(mails_after_restart(&r, "h0 is away"), 1);
		assert_non_null(strstr(incidentrig_newest(&r), "Today: "));
	}
	assert_non_null(strstr(r.mails.p, "guard is not running"));
	incidentrig_close(&r);
}

/* Its memory would be lost. */
static void
a_pattern_restarts_no_paused_vm(void **state)
{
	static struct incidentrig r;
	struct conf_reaction *restart;

	(void)state;
	incidentrig_open(&r);
	restart = &r.w.conf.reactions[1];
	restart->type = REACT_RESTART_VM;
	restart->alarms = x_strdup("vm-*");
	r.w.obs[0].doms[DB].flags = DOM_PAUSED;
	incidentrig_pass(&r, 3700);
	assert_non_null(strstr(r.mails.p, "Next: xendeck unpause db"));
	assert_null(strstr(r.scripts.p, "vm-paused"));
	incidentrig_close(&r);
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(each_loss_of_guard_is_sent),
		cmocka_unit_test(a_pattern_restarts_no_paused_vm),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
