/* What is suggested for hosts that have died, are back, or have too much to do: where
 * it is said, and that the menu of plans begins with it. */
#include <stdio.h>

#include "core/alarms/alarm.h"
#include "core/ha/failover.h"
#include "core/model/notice.h"
#include "core/planner/goal.h"
#include "tui/views/keymap.h"
#include "tui/views/view.h"

/* Who has seen that a host is dead wants to know what to do; but that it is busy may
 * be all right. */
static bool
is_alarmed(const struct alarms *alarms, uint32_t host)
{
	const struct alarm *x = alarms != NULL ?
	    alarms_about(alarms, host, MODEL_NONE) : NULL;

	return x != NULL && (x->kind == ALARM_HOST_DOWN ||
	    (alarm_is_loud(x) && (x->kind == ALARM_HOST_MEMORY ||
	    x->kind == ALARM_HOST_CPU)));
}

static bool
is_under_way(const struct advice *a, const struct jobs *jobs,
    const struct host *h)
{
	const struct goal_info *info = &goal_infos[a->goal];
	const char *words[] = { info->word, h->name };
	struct goal g;
	bool is = goal_parse(&g, words, info->takes != GOAL_NOTHING ? 2 : 1,
	    NULL) == 0 && goal_job(jobs, &g, h->cluster) != NULL;

	goal_free(&g);
	return is;
}

bool
advise(struct advice *a, const struct model *m, const struct alarms *alarms,
    const struct jobs *jobs, uint32_t host)
{
	return advice_about(a, m, host, is_alarmed(alarms, host)) &&
	    !is_under_way(a, jobs, model_host(m, host));
}

bool
advise_sentence(const struct frame *f, uint32_t host, char *out, size_t size)
{
	struct advice a, offered;
	char key[KEYMAP_NAME], text[300];

	if (f->ui->time.mode != TIME_NOW || host >= model_nhosts(f->model) ||
	    !advise(&a, f->model, f->alarms, f->jobs, host))
		return false;
	advice_text(text, sizeof text, &a, f->model);
	if (a.goal == REORG_DOWN)
		snprintf(out, size, "%s; %s plans the failover", text,
		    keymap_first(key, f->keys, "fail-over"));
	else if (advise_offer(&offered, f->model, f->jobs) && offered.host == host)
		snprintf(out, size, "%s; %s plans that", text,
		    keymap_first(key, f->keys, "fail-over"));
	else
		snprintf(out, size, "%s; %s on its row plans that", text,
		    keymap_first(key, f->keys, "plan"));
	return true;
}

bool
advise_any(const struct frame *f, char *out, size_t size)
{
	for (uint32_t i = 0; i < model_nhosts(f->model); i++)
		if (advise_sentence(f, i, out, size))
			return true;
	return false;
}

bool
advise_offer(struct advice *a, const struct model *m, const struct jobs *jobs)
{
	FOR_EACH_HOST (h, m) {
		*a = (struct advice){ .goal = REORG_DOWN, .host = h->id };
		if (failover_is_due(h, m) && !is_under_way(a, jobs, h))
			return true;
	}
	for (uint32_t i = 0; i < model_nhosts(m); i++)
		if (advise(a, m, NULL, jobs, i) && a->later[0] == '\0')
			return true;
	return false;
}

const struct host *
advise_power_on(const struct model *m)
{
	FOR_EACH_HOST (h, m)
		if (notice_is_down_as(m, h, NOTICE_OFF) && !failover_is_due(h, m))
			return h;
	return NULL;
}

bool
advise_offer_sentence(const struct frame *f, const struct log_entry *fresh,
    char *out, size_t size)
{
	struct advice a;

	return advise_offer(&a, f->model, f->jobs) && fresh != NULL &&
	    fresh->host == a.host && fresh->vm == MODEL_NONE &&
	    advise_sentence(f, a.host, out, size);
}
