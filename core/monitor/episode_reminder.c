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

/* A plain webhook is a program. A limit must be left for news. */
bool
episode_gets_reminders(const struct conf_reaction *r)
{
	if (r->type == REACT_WEBHOOK && webhook_service(r->url) == NULL)
		return false;
	return episode_is_mail_or_webhook(r) && r->repeat_ms == 0 &&
	    r->limit == 0;
}

/* Of the alarms about one unreachable host, only host-down is repeated. */
bool
episode_repeats(const struct escalation *e, const struct alarm *x)
{
	const struct incident *i = alarms_incident_of(e->alarms, x);
	const struct host *lost = alarm_lost_host(x, e->model);

	if (!x->on || x->acked || x->silenced ||
	    (i != NULL && i->acked_by != NULL))
		return false;
	if (lost != NULL && x->kind != ALARM_HOST_DOWN &&
	    !notice_host_is_down(e->model, lost) &&
	    model_conf(e->model)->alarms.host_down_ms > 0)
		return false;
	return x->level == NOTE_ALARM ||
	    urgency_of(e->alarms, x, e->model) == URGENCY_ACT_NOW;
}

void
episode_note_told(const struct escalation *e, struct episode *p,
    const struct alarm *x)
{
	p->told_ms = model_wall_ms(e->model);
	p->advised[alarm_remedy(e->alarms, x, e->model).id] = true;
	if (urgency_of(e->alarms, x, e->model) != URGENCY_ACT_NOW)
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

	if (p->told_ms == 0 || !episode_repeats(e, x))
		return REMINDER_NONE;
	urgency = urgency_of(e->alarms, x, e->model);
	if (urgency != URGENCY_ACT_NOW ||
	    (p->urgent_ms != 0 && !has_new_step(e, p, x)))
		p->unchanged = now;
	if (mono_diff_ms(now, p->unchanged) >= CHANGE_MS)
		return REMINDER_CHANGED;
	if (urgency == URGENCY_ACT_NOW && p->urgent_ms != 0)
		wait_ms =
		    pause_ms(p->told_ms - p->urgent_ms, URGENT_MS, DAY_MS);
	return quiet_ms >= wait_ms ? REMINDER_DUE : REMINDER_NONE;
}
