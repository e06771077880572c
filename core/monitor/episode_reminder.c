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
episode_outgrows_ack(const struct escalation *e, const struct episode *p)
{
	return p->calm_ack_ms != 0 && p->calm_ack_ms == ack_ms(e, p->x) &&
	    p->urgency == URGENCY_ACT_NOW;
}

bool
episode_is_known(const struct escalation *e, const struct episode *p)
{
	return p->x->silenced ||
	    (ack_ms(e, p->x) != 0 && !episode_outgrows_ack(e, p));
}

void
episode_note_ack(const struct escalation *e, struct episode *p)
{
	int64_t ms = ack_ms(e, p->x);

	if (ms == 0 || ms == p->calm_ack_ms || !p->x->on ||
	    p->urgency == URGENCY_ACT_NOW)
		return;
	p->calm_ack_ms = ms;
	p->urgent_ms = 0;
	p->unshared |= p->told_ms != 0;
	episode_record(e, p);
}

/* Of the alarms about one unreachable host, only host-down is repeated. A surge
 * is sent once: its backup stays kept, and the weekly report lists it. */
bool
episode_repeats(const struct escalation *e, const struct episode *p)
{
	const struct host *lost = alarm_lost_host(p->x, e->model);

	if (!p->x->on || p->kind == ALARM_SURGE || episode_is_known(e, p))
		return false;
	if (lost != NULL && p->kind != ALARM_HOST_DOWN &&
	    !notice_host_is_down(e->model, lost) &&
	    model_conf(e->model)->alarms.host_down_ms > 0)
		return false;
	return p->x->level == NOTE_ALARM || p->urgency >= URGENCY_TODAY;
}

void
episode_note_told(const struct escalation *e, struct episode *p)
{
	p->told_ms = model_wall_ms(e->model);
	p->unshared = true;
	p->advised[alarm_remedy(e->alarms, p->x, e->model).id] = true;
	if (p->urgency != URGENCY_ACT_NOW)
		p->urgent_ms = 0;
	else if (p->urgent_ms == 0)
		p->urgent_ms = p->told_ms;
}

/* A new guard takes the first step that it finds for the one that was sent. */
static bool
has_new_step(const struct escalation *e, struct episode *p)
{
	enum remedy_id id = alarm_remedy(e->alarms, p->x, e->model).id;

	if (memchr(p->advised, true, sizeof p->advised) == NULL)
		p->advised[id] = true;
	return !p->advised[id] && remedy_infos[id].kind != REMEDY_IS_REPORT;
}

/* A change must last: the operator may be half way through the last step. */
bool
episode_needs_update(const struct escalation *e, struct episode *p)
{
	const struct mono now = model_now(e->model);

	if (p->told_ms == 0 || p->urgency != URGENCY_ACT_NOW ||
	    !episode_repeats(e, p) ||
	    (p->urgent_ms != 0 && !has_new_step(e, p)))
		p->unchanged = now;
	return mono_diff_ms(now, p->unchanged) >= CHANGE_MS;
}

bool
episode_is_overdue(const struct model *m, int64_t told_ms, int64_t since_ms,
    int64_t urgent_ms)
{
	int64_t lasted_ms = told_ms - (urgent_ms != 0 ? urgent_ms : since_ms);
	int64_t quiet_ms = notice_since_ms(m, told_ms);

	return quiet_ms >= (urgent_ms != 0 ? DAY_MS : WEEK_MS) ||
	    quiet_ms >= (urgent_ms != 0 ? URGENT_MS : DAY_MS) +
		(lasted_ms > 0 ? lasted_ms : 0);
}

static bool
is_reminded_with(const struct escalation *e, const struct episode *p,
    const struct episode *due)
{
	return p->x != NULL && p->told_ms != 0 && p->cluster == due->cluster &&
	    (p->urgency == URGENCY_ACT_NOW) ==
	    (due->urgency == URGENCY_ACT_NOW) &&
	    episode_repeats(e, p);
}

/* The first episode is of the kind that matters most, and lists the others. */
static void
remind(const struct escalation *e, const struct conf_reaction *r,
    const struct episode *due)
{
	for (size_t k = 0; k < e->n; k++)
		if (is_reminded_with(e, e->v[k], due) &&
		    episode_was_due(model_conf(e->model), r, e->v[k]) &&
		    episode_concerns(e, r, e->v[k])) {
			episode_react(e, r, e->v[k], "alarm", true);
			return;
		}
}

void
episode_send_reminders(const struct escalation *e)
{
	const struct conf *conf = model_conf(e->model);

	for (size_t k = 0; k < e->n; k++) {
		const struct episode *due = e->v[k];

		if (!episode_is_overdue(e->model, due->told_ms, due->since_ms,
			due->urgency == URGENCY_ACT_NOW ? due->urgent_ms : 0) ||
		    !is_reminded_with(e, due, due) ||
		    (due->urgency == URGENCY_ACT_NOW && due->urgent_ms == 0))
			continue;
		for (size_t i = 0; i < conf->nreactions; i++)
			if (episode_gets_reminders(&conf->reactions[i]))
				remind(e, &conf->reactions[i], due);
		for (size_t n = 0; n < e->n; n++)
			if (is_reminded_with(e, e->v[n], due)) {
				episode_note_told(e, e->v[n]);
				episode_record(e, e->v[n]);
			}
	}
}
