/* When an incident is worth a message to those that get no digest. A message
 * waits for the result, and for an all-clear that is near. But the first one
 * waits three minutes at most. */
#include <string.h>

#include "core/monitor/episode.h"

enum {
	STEADY_MS = 4000,
	UPDATE_MS = 60000,
	RESULT_MS = 180000,
	/* A host that still answers has had no message of its own before. */
	FAULT_RESULT_MS = 140000,
};

static enum stage
stage_of(const struct incident *i)
{
	if (i->over_ms != 0)
		return STAGE_OVER;
	if (incident_is_under_way(i))
		return STAGE_UNDER_WAY;
	return i->fates[FATE_DOWN] > 0 ? STAGE_SOME_DOWN : STAGE_ALL_RUN;
}

/* Later sentences have the ages of copies. */
uint64_t
episode_reasons(const struct escalation *e, const struct incident *i)
{
	struct buf all = BUF_INIT(BUF_UNLIMITED);
	uint64_t hash;

	buf_puts(&all, alarms_backups_wait(e->alarms, i) ? "backups" : "");
	for (size_t k = 0; k < i->nvms && i->kind != INCIDENT_CRASH; k++) {
		const char *why = i->vms[k].why, *end = strstr(why, ". ");

		buf_add(&all, why,
		    end != NULL ? (size_t)(end - why) : strlen(why));
	}
	hash = openlist_shape(all.p, NULL, NULL);
	buf_free(&all);
	return hash;
}

/* Returns whether they are new. */
static bool
add_reasons(const struct escalation *e, struct episode *p,
    const struct incident *i)
{
	bool is_new =
	    episode_add_reason(p, episode_reasons(e, i)) && p->has_reasons;

	p->has_reasons = true;
	return is_new;
}

bool
episode_is_empty_relapse(const struct incident *i)
{
	if (i->host == MODEL_NONE || i->count < 2 || incident_is_under_way(i))
		return false;
	for (size_t k = 0; k < i->nvms; k++)
		if (i->vms[k].fate == FATE_DOWN ||
		    i->vms[k].since_ms >= i->failed_ms)
			return false;
	return true;
}

/* Of the failures that hit no VM, only the 2nd, 4th, 8th and so on count. */
static bool
has_relapsed(const struct episode *p, const struct incident *i)
{
	return i->host != MODEL_NONE && i->count > p->sent_count &&
	    (p->sent_stage == STAGE_OVER || i->count >= 2 * p->sent_count ||
		!episode_is_empty_relapse(i));
}

static bool
is_news(const struct escalation *e, struct episode *p, const struct incident *i)
{
	const struct mono now = model_now(e->model);
	int64_t steady_ms = mono_diff_ms(now, p->stage_since);

	if (p->sent_stage == STAGE_NONE &&
	    notice_since_ms(e->model, p->since_ms) >
		(incident_spares_vms(i) ? FAULT_RESULT_MS : RESULT_MS))
		return true;
	if (p->stage == STAGE_UNDER_WAY || steady_ms < STEADY_MS)
		return false;
	if (has_relapsed(p, i))
		return true;
	if (p->stage == STAGE_ALL_RUN && i->repaired)
		return false;
	/* A VM may crash again, and then stay down. */
	if (p->stage != p->sent_stage)
		return p->stage > p->sent_stage || p->stage == STAGE_SOME_DOWN;
	return !i->repaired && steady_ms >= UPDATE_MS &&
	    mono_reached(p->next_reason, now) &&
	    (p->down != p->sent_down || add_reasons(e, p, i));
}

bool
episode_take_news(const struct escalation *e, struct episode *p,
    const struct incident *i)
{
	if (p->stage != stage_of(i) || p->down != i->fates[FATE_DOWN]) {
		p->stage = stage_of(i);
		p->down = i->fates[FATE_DOWN];
		p->stage_since = model_now(e->model);
	}
	if (!is_news(e, p, i))
		return false;
	p->sent_stage = p->stage;
	p->sent_down = p->down;
	p->sent_count = i->count;
	p->next_reason = mono_add_ms(model_now(e->model), UPDATE_MS);
	add_reasons(e, p, i);
	return true;
}
