/* The status of incidents and alarms, and who hears of them. */
#include "core/alarms/alarm_advice.h"
#include "core/alarms/silence.h"
#include "core/base/words.h"
#include "core/doctor/status_priv.h"
#include "core/model/notice.h"
#include "core/monitor/conf_monitor.h"
#include "core/protect/own_relay.h"

void
status_judge_incidents(struct status *s)
{
	const struct incidents *all =
	    s->alarms != NULL ? alarms_incidents(s->alarms) : NULL;

	for (size_t k = 0; all != NULL && k < all->n; k++) {
		const struct incident *i = &all->v[k];
		struct buf story = BUF_INIT(STATUS_TEXT);

		if (i->acked_by != NULL)
			continue;
		incident_story(&story, i, s->m);
		for (size_t at = 0; at < story.len; at++)
			if (story.p[at] == '\n')
				story.p[at] = at + 1 < story.len ? ' ' : '\0';
		status_add(s, i->repaired ? GRADE_HINT : GRADE_PROBLEM,
		    "incident", i->subject, incident_remedy(i, s->m), "%s",
		    story.p);
		buf_free(&story);
	}
}

/* Keeps those that no other line explains. Returns how many. */
static size_t
keep_own(const struct alarm **v, size_t n, size_t *folded)
{
	size_t kept = 0;

	for (size_t i = 0; i < n; i++)
		if (alarm_is_folded(v[i]))
			(*folded)++;
		else if (v[i]->kind != ALARM_INCIDENT)
			v[kept++] = v[i];
	return kept;
}

static void
add_silences(struct status *s)
{
	struct buf text = BUF_INIT(STATUS_TEXT);
	size_t n = silence_put_all(&text, s->m);

	if (n > 0)
		status_add(s, GRADE_HINT, "silenced", "",
		    STATUS_REMEDY(SHOW_ALARMS), "silenced: %s", text.p)
		    ->count = n;
	buf_free(&text);
}

void
status_judge_alarms(struct status *s)
{
	const struct alarm *v[ALARMS_LIVE_MAX];
	size_t n, shown, more, folded = 0;
	char text[STATUS_TEXT];

	if (s->alarms == NULL)
		return;
	n = alarms_count(s->alarms).active;
	n = alarms_list(s->alarms, v,
	    n < ALARMS_LIVE_MAX ? n : ALARMS_LIVE_MAX);
	n = keep_own(v, n, &folded);
	shown = words_named(n);
	for (size_t i = 0; i < shown; i++) {
		const struct remedy r = alarm_remedy(s->alarms, v[i], s->m);

		alarm_sentence(v[i], text, sizeof text);
		status_add(s,
		    alarm_infos[v[i]->kind].is_hint ? GRADE_HINT :
						      GRADE_PROBLEM,
		    alarm_kind_name(v[i]->kind),
		    v[i]->name != NULL ? v[i]->name : "",
		    r.id != REMEDY_NONE ? r : STATUS_REMEDY(SHOW_ALARMS), "%s",
		    text);
	}
	more = n - shown + alarms_count(s->alarms).untold;
	if (more > 0)
		status_add(s, GRADE_PROBLEM, "more", "",
		    STATUS_REMEDY(SHOW_ALARMS), "%zu more", more)
		    ->count = more;
	if (folded > 0)
		status_add(s, GRADE_HINT, "folded", "",
		    STATUS_REMEDY(SHOW_ALARMS),
		    "%zu alarm%s from an incident or an absent host", folded,
		    folded == 1 ? " results" : "s result")
		    ->count = folded;
	if (n == 0)
		status_add_doubts(s);
	if (!status_has_line(s) && s->has_journal)
		status_add_ok(s, 0, "none");
	add_silences(s);
}

/* NULL if it reaches nobody who is away. A webhook's URL is a secret. */
static const char *
receiver_of(const struct conf_reaction *r)
{
	if (r->type == REACT_MAIL)
		return r->to;
	if (r->type == REACT_WEBHOOK)
		return "a webhook";
	return r->type == REACT_SCRIPT ? "a script" : NULL;
}

static bool
gets_all_alarms(const struct conf *conf, uint32_t cluster)
{
	for (size_t i = 0; i < conf->nreactions; i++) {
		const struct conf_reaction *r = &conf->reactions[i];

		if (receiver_of(r) != NULL &&
		    conf_about(conf, r->cluster, cluster) &&
		    conf_monitor_is_unfiltered(r))
			return true;
	}
	return false;
}

static void
add_receivers(struct status *s, const struct conf *conf)
{
	struct status_group receivers = { .n = 0 };
	bool all = true;

	for (uint32_t i = 0; i < conf->nclusters; i++)
		all &= gets_all_alarms(conf, i);
	for (size_t i = 0; i < conf->nreactions; i++)
		if (receiver_of(&conf->reactions[i]) != NULL)
			status_join(&receivers,
			    receiver_of(&conf->reactions[i]),
			    all ? STATUS_REMEDY(NONE) :
				  STATUS_REMEDY(ADD_RECEIVER));
	if (all)
		status_add_group(s, GRADE_OK, "", "alarms go to", &receivers);
	else
		status_add_group(s, GRADE_HINT, "filtered",
		    "only some alarms go to", &receivers);
}

static void
add_unguarded(struct status *s, const struct conf *conf)
{
	struct status_group clusters = { .n = 0 };

	for (uint32_t i = 0; i < conf->nclusters; i++)
		if (conf->clusters[i].role == ROLE_XEN &&
		    notice_find(s->m, NOTICE_GUARD, i, "") == NULL)
			status_join(&clusters, conf->clusters[i].name,
			    remedy_for_unarmed(s->m, i));
	status_add_group(s, GRADE_UNKNOWN, "no-guard",
	    "alarms may reach nobody, as no guard acts for", &clusters);
}

void
status_judge_notify(struct status *s)
{
	const struct conf *conf = model_conf(s->m);
	const char *trouble = services_of(s->m)->guard_trouble;
	char relay[OWN_RELAY_TEXT];
	bool any = false;

	for (size_t i = 0; i < conf->nreactions; i++)
		any |= receiver_of(&conf->reactions[i]) != NULL;
	if (!any)
		status_add(s, GRADE_HINT, "no-receiver", "",
		    STATUS_REMEDY(ADD_RECEIVER), "alarms reach nobody")
		    ->count = 0;
	else if (trouble != NULL)
		status_add(s, GRADE_PROBLEM, "undelivered", "",
		    STATUS_REMEDY(TEST_RECEIVERS), "guard reports: %s",
		    trouble);
	else if (!s->is_monitored)
		add_unguarded(s, conf);
	if (!status_has_line(s))
		add_receivers(s, conf);
	if (own_relay_warning(relay, conf, s->m))
		status_add(s, GRADE_HINT, "own-relay", "",
		    STATUS_REMEDY(ADD_OUTSIDE_RECEIVER), "%s", relay);
}
