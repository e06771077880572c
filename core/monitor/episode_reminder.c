/* Decides when a message that needs a person is repeated. Each pause is twice
 * as long as the one before, up to a limit. */
#include <string.h>

#include "core/alarms/alarm_advice.h"
#include "core/monitor/episode.h"
#include "core/monitor/webhook.h"

enum {
	CHANGE_MS = 20000,
	URGENT_MS = 15 * 60 * 1000,
	DAY_MS = 86400000,
	WEEK_MS = 7 * DAY_MS,
};

bool
episode_is_mail_or_webhook(const struct conf_reaction *r)
{
	return r->type == REACT_MAIL || r->type == REACT_WEBHOOK;
}

/* A plain webhook is a program. */
bool
episode_is_for_people(const struct conf_reaction *r)
{
	return r->type == REACT_MAIL ||
	    (r->type == REACT_WEBHOOK && webhook_service(r->url) != NULL);
}

/* A limit must be left for news. */
bool
episode_gets_reminders(const struct conf_reaction *r)
{
	return episode_is_for_people(r) && r->repeat_ms == 0 && r->limit == 0;
}

static bool
is_urgent(const struct escalation *e, const struct alarm *x)
{
	return urgency_of(e->alarms, x, e->model) == URGENCY_ACT_NOW;
}

/* Returns when the alarm or its incident was last acknowledged; or 0. */
static int64_t
ack_ms(const struct escalation *e, const struct alarm *x)
{
	const struct incident *i = alarms_incident_of(e->alarms, x);
	int64_t own_ms = x->acked ? x->acked_wall_ms : 0;

	return i != NULL && i->acked_by != NULL && i->acked_ms > own_ms ?
	    i->acked_ms :
	    own_ms;
}

bool
episode_outgrows_ack(const struct escalation *e, const struct episode *p,
    const struct alarm *x)
{
	return p->calm_ack_ms != 0 && p->calm_ack_ms == ack_ms(e, x) &&
	    is_urgent(e, x);
}

void
episode_note_ack(const struct escalation *e, struct episode *p,
    const struct alarm *x)
{
	int64_t ms = ack_ms(e, x);

	if (ms == 0 || ms == p->calm_ack_ms || !x->on || is_urgent(e, x))
		return;
	p->calm_ack_ms = ms;
	p->urgent_ms = 0;
	p->unshared |= p->told_ms != 0;
	episode_record(e, p);
}

/* Of the alarms about one unreachable host, only host-down is repeated. A surge
 * is sent once: its backup stays kept, and the weekly report lists it. */
bool
episode_repeats(const struct escalation *e, const struct episode *p,
    const struct alarm *x)
{
	const struct host *lost = alarm_lost_host(x, e->model);

	if (!x->on || x->silenced || x->kind == ALARM_SURGE ||
	    (ack_ms(e, x) != 0 && !episode_outgrows_ack(e, p, x)))
		return false;
	if (lost != NULL && x->kind != ALARM_HOST_DOWN &&
	    !notice_host_is_down(e->model, lost) &&
	    model_conf(e->model)->alarms.host_down_ms > 0)
		return false;
	return x->level == NOTE_ALARM ||
	    urgency_of(e->alarms, x, e->model) >= URGENCY_TODAY;
}

void
episode_note_told(const struct escalation *e, struct episode *p,
    const struct alarm *x)
{
	p->told_ms = model_wall_ms(e->model);
	p->advised[alarm_remedy(e->alarms, x, e->model).id] = true;
	if (!is_urgent(e, x))
		p->urgent_ms = 0;
	else if (p->urgent_ms == 0)
		p->urgent_ms = p->told_ms;
}

/* A new guard takes the first step that it finds for the one that was sent. */
static bool
has_new_step(const struct escalation *e, struct episode *p,
    const struct alarm *x)
{
	enum remedy_id id = alarm_remedy(e->alarms, x, e->model).id;

	if (memchr(p->advised, true, sizeof p->advised) == NULL)
		p->advised[id] = true;
	return !p->advised[id] && remedy_infos[id].kind != REMEDY_IS_REPORT;
}

static int64_t
pause_ms(int64_t lasted_ms, int64_t first_ms, int64_t longest_ms)
{
	int64_t ms = first_ms + (lasted_ms > 0 ? lasted_ms : 0);

	return ms < longest_ms ? ms : longest_ms;
}

/* A change must last: the operator may be half way through the last step. */
enum reminder
episode_needs_reminder(const struct escalation *e, struct episode *p,
    const struct alarm *x)
{
	const struct mono now = model_now(e->model);
	int64_t quiet_ms = notice_since_ms(e->model, p->told_ms);
	int64_t wait_ms = pause_ms(p->told_ms - p->since_ms, DAY_MS, WEEK_MS);
	enum urgency urgency;

	if (p->told_ms == 0 || !episode_repeats(e, p, x)) {
		p->unchanged = now;
		return REMINDER_NONE;
	}
	urgency = urgency_of(e->alarms, x, e->model);
	if (urgency != URGENCY_ACT_NOW ||
	    (p->urgent_ms != 0 && !has_new_step(e, p, x)))
		p->unchanged = now;
	if (mono_diff_ms(now, p->unchanged) >= CHANGE_MS)
		return REMINDER_CHANGED;
	if (urgency == URGENCY_ACT_NOW && p->urgent_ms != 0)
		wait_ms =
		    pause_ms(p->told_ms - p->urgent_ms, URGENT_MS, DAY_MS);
	if (quiet_ms >= wait_ms)
		return REMINDER_DUE;
	return quiet_ms >= wait_ms / 2 ? REMINDER_NEAR : REMINDER_NONE;
}

/* --- Bundles --- */

static bool
has_receiver(const struct escalation *e, const struct episode *p)
{
	const struct conf *conf = model_conf(e->model);

	for (size_t i = 0; i < conf->nreactions; i++)
		if (episode_reminds(e, &conf->reactions[i], p) != NULL)
			return true;
	return false;
}

static void
add_to_bundle(const struct escalation *e, struct episode *p)
{
	p->reminder = REMINDER_NONE;
	p->bundle = e->bundles;
	p->unshared = true;
	episode_note_told(e, p, alarms_find(e->alarms, p->alarm));
	episode_record(e, p);
}

/* Begins a bundle with a reminder that is due, and adds those that are near. */
static void
gather(struct escalation *e, struct episode *due)
{
	e->bundles++;
	add_to_bundle(e, due);
	if (!has_receiver(e, due))
		return;
	for (size_t k = 0; k < e->n; k++) {
		struct episode *p = e->v[k];

		if (p->reminder != REMINDER_NONE &&
		    p->cluster == due->cluster &&
		    episode_is_loss(p) == episode_is_loss(due) &&
		    is_urgent(e, alarms_find(e->alarms, p->alarm)) ==
			(due->urgent_ms != 0))
			add_to_bundle(e, p);
	}
}

/* The first episode is of the kind that matters most, and names the others. */
static void
send_bundle(const struct escalation *e, size_t action)
{
	const struct conf_reaction *r =
	    &model_conf(e->model)->reactions[action];

	for (size_t k = 0; k < e->n; k++) {
		struct episode *p = e->v[k];
		const struct alarm *x =
		    p->bundle == e->bundles ? episode_reminds(e, r, p) : NULL;

		if (x == NULL)
			continue;
		if (episode_is_bundled(r, p))
			episode_send_bundled(e, action, p, true);
		else
			episode_react(e, r, p, "alarm", x);
		return;
	}
}

void
episode_send_reminders(struct escalation *e)
{
	const struct conf *conf = model_conf(e->model);

	for (size_t k = 0; k < e->n; k++) {
		if (e->v[k]->reminder != REMINDER_DUE)
			continue;
		gather(e, e->v[k]);
		for (size_t i = 0; i < conf->nreactions; i++)
			send_bundle(e, i);
	}
}
