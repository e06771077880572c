/* Each removal of backups is mailed at once, and lasts until somebody
 * acknowledges it. */
#include <string.h>

#include "core/model/removal.h"
#include "tests/lib/incidentrig.h"
#include "tests/lib/unit.h"

static struct incidentrig r;

static void
apply(void *arg, const struct notice *n)
{
	(void)arg;
	notice_apply(r.w.model, n);
}

static void
report(const char *text)
{
	removal_put(r.w.model, 0, text, &(struct notice_sink){ apply, NULL });
	incidentrig_pass(&r, 10);
}

static void
acknowledge(void)
{
	struct buf done = BUF_INIT(BUF_UNLIMITED);
	struct alarm_record record;
	struct notice n;

	alarms_ack_named(r.alarms, "backup-deleted", "ops", &done, NULL);
	buf_free(&done);
	while (alarms_take_record(r.alarms, &record))
		if (notice_read(&n, &r.w.conf, record.what, record.until_ms,
			"ops"))
			apply(NULL, &n);
	incidentrig_pass(&r, 600);
}

static void
expect_mail(unsigned n, const char *text)
{
	if (r.nmails != n || strstr(incidentrig_newest(&r), text) == NULL)
		fail_msg("mail %u lacks \"%s\":\n%s", n, text, r.mails.p);
}

static void
each_removal_is_told_once(void **state)
{
	(void)state;
	incidentrig_open(&r);
	incidentrig_pass(&r, 600);
	report("soon");
	report("1799625600 db in vault");
	expect_mail(1, "Today: backups of db in vault were marked");
	expect_mail(1, "xendeck acknowledge backup-deleted");
	incidentrig_restart(&r, 0);
	report("1799625600 db in vault");
	assert_int_equal(alarms_count(r.alarms).active, 1);
	expect_mail(1, "db in vault");

	acknowledge();
	expect_mail(2, "was: backups of db in vault");
	r.w.wall_ms += REMOVAL_REPORTED_MS;
	report("1799625600 db in vault");
	assert_int_equal(alarms_count(r.alarms).active, 0);

	report("1799625660 db in vault");
	expect_mail(3, "Today: backups of db in vault");
	incidentrig_close(&r);
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(each_removal_is_told_once),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
