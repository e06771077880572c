/* Decides when one run of an action stands for several alarms. It depends only
 * on what the history records, so a new guard decides the same. */
#include <string.h>

#include "core/alarms/alarm_advice.h"
#include "core/monitor/episode.h"

/* Whether one run of that action stands for both alarms. A script or a restart
 * cannot tell whether two gaps of a VM have one cause, so it runs for the first
 * of a kind, and again only if data is at risk. */
static bool
share_a_run(const struct conf_reaction *r, const struct episode *p,
    const struct episode *q)
{
	if (p == q || !q->open || q->kind != p->kind ||
	    q->cluster != p->cluster)
		return false;
	if (episode_is_for_people(r))
		return episode_is_bundled(r, p) && p->shape == q->shape;
	if (episode_audience(r) == AUDIENCE_INCIDENTS &&
	    episode_is_sibling(p, q))
		return true;
	return (r->type == REACT_SCRIPT || r->type <= REACT_BALANCE) &&
	    p->is_gap && strcmp(p->subject, q->subject) == 0 &&
	    (p->urgency == URGENCY_ACT_NOW) == (q->urgency == URGENCY_ACT_NOW);
}

/* Returns the oldest episode that shares that action's runs, and has been due
 * for one; or NULL. */
static struct episode *
partner_of(const struct escalation *e, const struct conf_reaction *r,
    const struct episode *p)
{
	struct episode *oldest = NULL;

	for (size_t k = 0; k < e->n; k++) {
		struct episode *q = e->v[k];

		if (share_a_run(r, p, q) &&
		    episode_was_due(model_conf(e->model), r, q) &&
		    (oldest == NULL || q->since_ms < oldest->since_ms))
			oldest = q;
	}
	return oldest;
}

bool
episode_is_covered(const struct escalation *e, const struct conf_reaction *r,
    const struct episode *p, bool is_first_run)
{
	const struct episode *q = partner_of(e, r, p);

	return q != NULL && !episode_is_for_people(r) &&
	    (is_first_run || q->since_ms < p->since_ms ||
		(q->since_ms == p->since_ms && q->alarm < p->alarm));
}

/* The history lacks this fact, so a new guard may explain the wait again. The
 * alarm may still have that reason when the wait has just ended. */
bool
episode_repeats_boot_wait(const struct escalation *e, const struct alarm *x)
{
	if (x->kind != ALARM_HA_TROUBLE || x->item != NULL ||
	    (x->blocker != BLOCKER_BOOT &&
		!episode_host_is_awaited(alarm_lost_host(x, e->model),
		    e->model)))
		return false;
	for (size_t k = 0; k < e->n; k++) {
		const struct episode *q = e->v[k];

		if (q->open && q->kind == ALARM_HOST_DOWN &&
		    q->told_boot_wait && strcmp(q->subject, x->name) == 0)
			return true;
	}
	return false;
}

bool
episode_hand_over(const struct escalation *e, size_t action,
    const struct episode *p)
{
	const struct conf_reaction *r =
	    &model_conf(e->model)->reactions[action];
	struct episode *q = partner_of(e, r, p);

	if (q == NULL ||
	    (!episode_is_for_people(r) && strcmp(p->subject, q->subject) != 0))
		return false;
	q->actions[action].is_withheld = false;
	return true;
}
