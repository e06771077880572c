/* When a scheduled backup is due. The only state is when the VM's last good
 * backup and its last attempt began, whoever started them.
 *
 * Without "at", the interval counts from the last backup. With it, the local
 * calendar is cut into fixed periods that begin at that time of day, and a
 * backup is due if none began in the current one. So a late or a manual backup
 * never moves the next, and any number of missed periods costs one backup. */
#include "core/base/window.h"
#include "core/model/notice.h"
#include "core/storage/backup.h"

enum {
	MINUTE_MS = 60000,
	FIRST_SUNDAY = 3, /* in days since 1970; cron's @weekly is Sunday too */
};

/* Periods follow the clock on the wall. If summer time skips the time of day,
 * the period begins with the jump. If the time comes twice, both are in the
 * same period. */
static int64_t
period_of(int64_t wall_ms, const struct conf_backup *c, window_ahead *ahead)
{
	int64_t ms = wall_ms - (int64_t)FIRST_SUNDAY * WINDOW_DAY_MS -
	    (int64_t)window_minute_of(c->at) * MINUTE_MS;

	if (ahead != NULL)
		ms += (int64_t)ahead(wall_ms) * 1000;
	return ms / c->every_ms - (ms % c->every_ms < 0);
}

static bool
is_before_period(int64_t age_ms, const struct conf_backup *c,
    const struct model *m)
{
	window_ahead *ahead = model_conf(m)->ahead_s;
	int64_t now_ms = model_wall_ms(m);

	return age_ms == INT64_MAX ||
	    period_of(now_ms - age_ms, c, ahead) < period_of(now_ms, c, ahead);
}

bool
backup_is_due(const struct vm *vm, const struct model *m)
{
	const struct conf *conf = model_conf(m);
	const struct conf_backup *c =
	    conf_find_backup(conf, vm->cluster, vm->name);
	int64_t good_ms, tried_ms;
	bool may_retry;

	if (c == NULL || c->every_ms == 0 ||
	    conf->clusters[vm->cluster].read_only)
		return false;
	good_ms = notice_age_ms(m, NOTICE_BACKUP, vm);
	tried_ms = notice_age_ms(m, NOTICE_BACKUP_TRIED, vm);
	may_retry = tried_ms >= c->every_ms / 10;
	if (c->at != NULL)
		return is_before_period(good_ms, c, m) &&
		    (may_retry || is_before_period(tried_ms, c, m));
	/* Early by a little, so that a daily cron job does not skip a day. */
	return good_ms >= c->every_ms - c->every_ms / 200 && may_retry;
}
