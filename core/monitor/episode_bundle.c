/* When people who get no digest hear of lost protection. One message has all
 * VMs. A new cause is sent at once, and a known one waits for an hour. */
#include "core/monitor/digest.h"

enum { HOUR_MS = 3600000, MESSAGES_AN_HOUR = 4 };

bool
episode_is_bundled(const struct conf_reaction *r, const struct episode *p)
{
	return episode_is_loss(p) && episode_is_for_people(r) &&
	    episode_audience(r) == AUDIENCE_INCIDENTS;
}

void
episode_deliver(const struct escalation *e, size_t action, struct episode *p,
    bool is_first_run)
{
	const struct conf_reaction *r =
	    &model_conf(e->model)->reactions[action];

	if (!episode_is_bundled(r, p) || digest_is_for(r))
		episode_react(e, r, p, "alarm", false);
	else if (!is_first_run || p->actions[action].listed_ms == 0)
		p->actions[action].is_owed = true;
}

static bool
is_listed(const struct escalation *e, const struct conf_reaction *r,
    const struct episode *p)
{
	return episode_is_loss(p) && episode_concerns(e, r, p) &&
	    !episode_is_known(e, p);
}

/* A gap that was told is news again once it costs the failover. */
static bool
is_news(const struct episode *p, const struct episode_action *a)
{
	return a->is_owed ||
	    (a->listed_ms != 0 && a->listed_loss != VMGAP_FAILOVER &&
		p->loss == VMGAP_FAILOVER);
}

static bool
must_wait(const struct escalation *e, size_t action, const struct episode *p)
{
	int64_t repeat_ms = model_conf(e->model)->reactions[action].repeat_ms;
	int64_t ms = repeat_ms > 0 && repeat_ms < HOUR_MS ? repeat_ms : HOUR_MS;
	size_t messages = 0;

	for (size_t k = 0; k < e->n; k++) {
		const struct episode *q = e->v[k];
		const struct episode_action *a = &q->actions[action];

		if (q->cluster != p->cluster ||
		    notice_since_ms(e->model, a->listed_ms) >= ms)
			continue;
		if (q->shape == p->shape && a->listed_loss == p->loss)
			return true;
		messages += notice_since_ms(e->model, a->led_ms) < ms;
	}
	return messages >= MESSAGES_AN_HOUR && p->urgency != URGENCY_ACT_NOW;
}

void
episode_send_bundles(const struct escalation *e, size_t action)
{
	const struct conf_reaction *r =
	    &model_conf(e->model)->reactions[action];
	struct episode *lead = NULL;

	for (size_t k = 0; k < e->n; k++) {
		struct episode *p = e->v[k];

		if (is_news(p, &p->actions[action]) && is_listed(e, r, p) &&
		    (lead == NULL || p->loss > lead->loss) &&
		    !must_wait(e, action, p))
			lead = p;
	}
	if (lead == NULL)
		return;
	episode_react(e, r, lead, "alarm", false);
	lead->actions[action].led_ms = model_wall_ms(e->model);
	for (size_t k = 0; k < e->n; k++) {
		struct episode *p = e->v[k];

		if (p->cluster != lead->cluster ||
		    p->urgency != lead->urgency || !is_listed(e, r, p))
			continue;
		p->actions[action].is_owed = false;
		p->actions[action].listed_ms = model_wall_ms(e->model);
		p->actions[action].listed_loss = p->loss;
		episode_note_sent(e, r, p);
		episode_record(e, p);
	}
}
