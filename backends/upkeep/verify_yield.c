/* A verification's side of preempt.h. Work that cannot resume may be longer
 * than the time between two backups, so the backups that undo it are counted.
 * The first may come at any moment; after it, the work has a whole interval. */
#include "backends/upkeep/verify_yield.h"

#include "backends/repository/preempt.h"

enum { SETBACKS_STARVED = 2, SETBACKS_MAX = 5 };

bool
verify_yield_is_starved(const struct verify_yield *y)
{
	return y->setbacks >= SETBACKS_STARVED;
}

static bool
must_yield(void *arg)
{
	struct verify_yield *y = arg;
	bool is_backup;

	if (y->is_interrupted || tool_now_ms() < y->holds_until_ms)
		return y->is_interrupted;
	y->is_interrupted = preempt_is_due(y->mark);
	is_backup = preempt_is_backup_due(y->mark);
	y->is_interrupted |= is_backup && !verify_yield_is_starved(y);
	y->has_met_backup = is_backup && y->is_interrupted;
	return y->is_interrupted;
}

int
verify_yield_open(struct verify_yield *y, struct repository *r,
    struct taskrun *t, struct err *err)
{
	*y = (struct verify_yield){ .r = r };
	if (preempt_open_verification(&y->mark, r, t, err) != 0)
		return -1;
	tool_interrupt_when(must_yield, y);
	return 0;
}

void
verify_yield_close(struct verify_yield *y)
{
	tool_interrupt_when(NULL, NULL);
	repository_close(y->r);
	spawn_close_fd(&y->mark);
}

bool
verify_yield_resume(struct verify_yield *y, struct err *err)
{
	int rc;

	if (!y->is_interrupted)
		return false;
	y->is_interrupted = false;
	y->setbacks += y->has_met_backup;
	tool_interrupt_when(NULL, NULL);
	rc = preempt_yield(y->mark, y->r, err);
	tool_interrupt_when(must_yield, y);
	y->r->fault = BORG_OTHER;
	if (rc == 0 && y->setbacks >= SETBACKS_MAX)
		rc = err_set(err, ERR_FAILED,
		    "%d backups in a row have interrupted it; run xendeck "
		    "backup verify %s when none is due",
		    y->setbacks, y->r->t->args.vm);
	return rc == 0;
}

void
verify_yield_progress(struct verify_yield *y)
{
	y->setbacks = 0;
}
