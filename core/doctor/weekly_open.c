/* The part of the weekly report that lists what is wrong. Each alarm is in it,
 * and each problem of the status that no alarm says already. */
#include <stdio.h>

#include "core/alarms/alarm_advice.h"
#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/doctor/weekly.h"
#include "core/model/openlist.h"

enum { SENTENCE = 700 };

struct items {
	const struct weekly *w;
	const struct alarm *alarms[ALARMS_LIVE_MAX];
	size_t nalarms;
	struct openlist open, known; /* acknowledged, silenced or on hold */
};

/* Returns what the history has of an alarm that goes on; or NULL. */
static const struct weekly_alarm *
find_past(const struct weekly *w, const struct alarm *x)
{
	const char *cluster =
	    model_conf(w->status->m)->clusters[x->cluster].name;
	const char *detail =
	    x->service != NULL ? x->service->check->name : x->item;

	for (size_t i = w->npast; i-- > 0;) {
		const struct weekly_alarm *p = &w->past[i];
		const char *rest = str_after(p->name, alarm_kind_name(x->kind));

		if (rest != NULL && !p->has_ended &&
		    str_same(p->subject, x->name) &&
		    str_same(p->cluster, cluster) &&
		    (detail != NULL ? str_same(str_after(rest, "/"), detail) :
				      *rest == '\0'))
			return p;
	}
	return NULL;
}

static void
add_alarm(struct items *all, const struct alarm *x)
{
	const struct status *s = all->w->status;
	const struct weekly_alarm *past = find_past(all->w, x);
	char text[SENTENCE + REMEDY_TEXT];
	struct openlist_row row = { text, x->name,
		.since_ms = x->since_wall_ms };
	struct openlist *to = &all->open;
	struct openlist_row *shown;

	alarm_sentence(x, text, SENTENCE);
	row.shape =
	    openlist_shape(text, x->name, x->gap != GAP_NONE ? x->item : NULL);
	if (past != NULL && past->since_ms < row.since_ms)
		row.since_ms = past->since_ms;
	if (x->acked)
		row.acked_by = x->acked_by;
	else if (past != NULL)
		row.acked_by = past->acked_by;
	if (row.acked_by != NULL || x->silenced || x->kind == ALARM_HA_HOLD)
		to = &all->known;
	if ((shown = openlist_add(to, row)) != NULL) {
		const struct remedy r = alarm_remedy(s->alarms, x, s->m);

		shown->next = arena_strdup(&to->mem,
		    remedy_text(text, &r, "xendeck ", s->m));
	}
}

/* A host in maintenance has its own line, from the first day on. */
static void
collect(struct items *all)
{
	const struct alarms *a = all->w->status->alarms;
	size_t n = alarms_list(a, all->alarms, ALARMS_LIVE_MAX);

	for (size_t i = 0; i < n; i++) {
		const struct alarm *x = all->alarms[i];

		if (x->state != ALARM_ACTIVE || !x->on || alarm_is_past(x) ||
		    x->kind == ALARM_MAINTENANCE)
			continue;
		all->alarms[all->nalarms++] = x;
		if (!alarm_is_folded(x))
			add_alarm(all, x);
	}
}

/* --- The lines of the status --- */

static bool
is_of_topic(const struct alarm *x, enum status_topic topic)
{
	if (topic == STATUS_HOSTS)
		return x->kind == ALARM_HOST_DOWN ||
		    x->kind == ALARM_HOST_REFUSED;
	if (topic == STATUS_VMS)
		return alarm_down_vm(x) != NULL;
	return topic == STATUS_PROTECTION &&
	    (x->kind == ALARM_BACKUP || x->kind == ALARM_REPLICA ||
		x->kind == ALARM_SNAPSHOT || x->kind == ALARM_PROTECTION);
}

static bool
has_alarm(const struct items *all, enum status_topic topic, const char *name)
{
	for (size_t i = 0; i < all->nalarms; i++)
		if (is_of_topic(all->alarms[i], topic) &&
		    str_same(all->alarms[i]->name, name))
			return true;
	return false;
}

static bool
has_kind(const struct items *all, enum alarm_kind kind)
{
	for (size_t i = 0; i < all->nalarms; i++)
		if (all->alarms[i]->kind == kind &&
		    !alarm_is_folded(all->alarms[i]))
			return true;
	return false;
}

static bool
is_said_by_alarms(const struct items *all, const struct status_line *l)
{
	char *names, *rest;
	bool is_said = l->subjects[0] != '\0';

	if (l->topic == STATUS_ALARMS || l->topic == STATUS_INCIDENTS)
		return l->grade == GRADE_PROBLEM;
	if (str_same(l->kind, "ha-unarmed") && l->topic == STATUS_HA)
		return has_kind(all, ALARM_HA_UNARMED);
	if (str_same(l->kind, "ha-hold"))
		return has_kind(all, ALARM_HA_HOLD);
	if (str_same(l->kind, "undelivered"))
		return has_kind(all, ALARM_MONITORING);
	for (rest = names = x_strdup(l->subjects); is_said && *rest != '\0';)
		is_said = has_alarm(all, l->topic, str_cut_word(&rest));
	x_free(names);
	return is_said;
}

/* Several topics have the same doubt. */
static bool
is_repeated(const struct status *s, const struct status_line *l)
{
	for (const struct status_line *above = s->v; above < l; above++)
		if (str_same(above->text, l->text))
			return true;
	return false;
}

/* A command with a caution is left to status, which prints both. */
static const char *
advice_of(struct arena *mem, const struct status_line *l)
{
	char text[REMEDY_TEXT];

	if (l->remedy == REMEDY_IS_MANUAL && l->note[0] != '\0')
		return l->note;
	if (l->caution[0] != '\0')
		return "xendeck status";
	snprintf(text, sizeof text, "xendeck %s", l->next);
	return l->next[0] != '\0' ? arena_strdup(mem, text) : NULL;
}

/* Returns how many of them are problems. */
static size_t
add_lines(struct items *all)
{
	const struct status *s = all->w->status;
	size_t problems = 0;

	for (const struct status_line *l = s->v; l < s->v + s->n; l++) {
		char *text;

		if (l->grade < GRADE_UNKNOWN || is_said_by_alarms(all, l) ||
		    is_repeated(s, l))
			continue;
		problems += l->grade == GRADE_PROBLEM;
		text = x_asprintf("%s%s",
		    l->grade == GRADE_UNKNOWN ? "Unknown: " : "", l->text);
		openlist_add(&all->open,
		    (struct openlist_row){
			text, .next = advice_of(&all->open.mem, l) });
		x_free(text);
	}
	return problems;
}

static void
add_maintenance(struct openlist *to, const struct model *m)
{
	char text[SENTENCE];

	FOR_EACH_HOST (h, m) {
		snprintf(text, sizeof text, "%s is in maintenance", h->name);
		if (host_kept_empty(h))
			openlist_add(to,
			    (struct openlist_row){
				text, .since_ms = h->kept_ms });
	}
}

size_t
weekly_put_open(struct buf *out, const struct weekly *w)
{
	struct items all = { w, .open.heading = "Open",
		.known.heading = "Acknowledged or on hold" };
	size_t problems;

	collect(&all);
	problems = all.open.n + all.known.n;
	problems += add_lines(&all);
	add_maintenance(&all.known, w->status->m);
	openlist_finish(out, &all.open, w->status->m);
	openlist_finish(out, &all.known, w->status->m);
	/* An alarm that only follows from another may hide a line. */
	return problems > 0 ? problems : w->status->count[GRADE_PROBLEM];
}
