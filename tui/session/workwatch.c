/* The timing of workwatch.h. */
#include "tui/session/workwatch.h"

#include "core/alarms/incident_review.h"

enum { EVERY_MS = 1000, UNANSWERED_MS = 10000, JOBS = 20, DAY_MS = 86400000 };

/* A query also brings the journal's notices, sooner than its own round does. */
bool
workwatch_asks(struct workwatch *x, struct ledger_filter *f,
    const struct model *m, struct mono *deadline)
{
	struct mono due =
	    mono_add_ms(x->asked, x->query != 0 ? UNANSWERED_MS : EVERY_MS);
	bool wanted = x->shown || notice_next(m, NOTICE_STARTING, NULL) != NULL;

	for (size_t i = 0; i < x->others.n; i++)
		wanted |= x->others.v[i]->goal != NULL &&
		    x->others.v[i]->state == JOB_RUNNING;
	if (!wanted || !x->followed)
		return false;
	if (!mono_reached(due, loop_now())) {
		mono_lower(deadline, due);
		return false;
	}
	x->asked = loop_now();
	*f = (struct ledger_filter){ .since_ms = loop_wall_ms() - DAY_MS,
		.limit = JOBS };
	return true;
}

void
workwatch_review(struct workwatch *x, const struct model *m,
    const struct notice_sink *to, bool urgent)
{
	if (!urgent && mono_diff_ms(loop_now(), x->reviewed) < EVERY_MS)
		return;
	x->reviewed = loop_now();
	for (uint32_t i = 0; i < model_conf(m)->nclusters; i++)
		if (notice_find(m, NOTICE_GUARD, i, "") == NULL)
			incident_review(&(struct incident_review){
			    m, i, *to, .alarms = NULL });
}
