/* One message for all that a cluster has lost of its protection. It leads with
 * the consequence and its age. A new cause is sent at once; further VMs with a
 * known cause wait for an hour, and then share one message. */
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "core/base/hash.h"
#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/base/units.h"
#include "core/monitor/episode.h"

enum { HOUR_MS = 3600000, DAY_MS = 24 * HOUR_MS };
enum { MESSAGES_AN_HOUR = 4, CAUSES_NAMED = 20, VMS_NAMED = 12 };

/* Equal for the same fault of two VMs, and whatever its numbers are. But the
 * names of two stores may differ only in a digit. */
static uint64_t
cause_of(const struct alarm *x, enum vmgap_loss loss)
{
	uint64_t hash = hash_more(HASH_START, &loss, sizeof loss);

	if (x->gap != GAP_NONE && x->item != NULL)
		hash = hash_more(hash, x->item, strlen(x->item));
	for (const char *s = x->why != NULL ? x->why : ""; *s != '\0'; s++)
		if (x->name[0] != '\0' && str_begins(s, x->name))
			s += strlen(x->name) - 1;
		else if (*s < '0' || *s > '9')
			hash = hash_more(hash, s, 1);
	return hash;
}

void
episode_note_loss(const struct escalation *e, struct episode *p,
    const struct alarm *x)
{
	const struct conf *conf = model_conf(e->model);
	enum vmgap_loss was = p->loss;

	p->urgency = urgency_of(e->alarms, x, e->model);
	p->loss = urgency_loss(e->alarms, x, e->model);
	p->cause = cause_of(x, p->loss);
	if (p->loss != VMGAP_FAILOVER || was == VMGAP_NOTHING ||
	    was == VMGAP_FAILOVER || p->has_lost_failover)
		return;
	p->has_lost_failover = true;
	for (size_t i = 0; i < conf->nreactions; i++)
		p->actions[i].is_owed |= p->actions[i].listed_ms != 0;
}

/* An incident and an unreachable host have a story of their own. */
bool
episode_is_loss(const struct episode *p)
{
	return p->loss != VMGAP_NOTHING && p->kind != ALARM_INCIDENT &&
	    p->kind != ALARM_HOST_DOWN;
}

bool
episode_is_bundled(const struct conf_reaction *r, const struct episode *p)
{
	return episode_is_loss(p) && episode_is_for_people(r) &&
	    episode_audience(r) == AUDIENCE_INCIDENTS;
}

/* Whether a message about p names q. */
static bool
goes_with(const struct escalation *e, const struct episode *p,
    const struct episode *q)
{
	const struct alarm *x;

	if (!q->open || !episode_is_loss(q) || q->cluster != p->cluster ||
	    q->urgency != p->urgency)
		return false;
	x = alarms_find(e->alarms, q->alarm);
	return x != NULL && x->on && x->cause == CAUSE_OWN && !x->silenced &&
	    (!x->acked || episode_outgrows_ack(e, q, x));
}

/* --- When --- */

static bool
must_wait(const struct escalation *e, size_t action, const struct episode *p)
{
	int64_t repeat_ms = model_conf(e->model)->reactions[action].repeat_ms;
	int64_t ms = repeat_ms > 0 && repeat_ms < HOUR_MS ? repeat_ms : HOUR_MS;
	size_t messages = 0;

	for (size_t k = 0; k < e->n; k++) {
		const struct episode_action *a = &e->v[k]->actions[action];

		if (e->v[k]->cluster != p->cluster ||
		    notice_since_ms(e->model, a->listed_ms) >= ms)
			continue;
		if (a->listed_cause == p->cause)
			return true;
		messages += notice_since_ms(e->model, a->led_ms) < ms;
	}
	return messages >= MESSAGES_AN_HOUR && p->urgency != URGENCY_ACT_NOW;
}

/* Returns the worst of the news; for a reminder, the worst of all. */
static struct episode *
choose_lead(const struct escalation *e, size_t action, struct episode *p,
    bool is_reminder)
{
	struct episode *lead = p;

	for (size_t k = 0; k < e->n; k++) {
		struct episode *q = e->v[k];

		if (q->loss > lead->loss && goes_with(e, p, q) &&
		    (is_reminder || q->actions[action].is_owed ||
			q->actions[action].listed_ms == 0))
			lead = q;
	}
	return lead;
}

void
episode_send_bundled(const struct escalation *e, size_t action,
    struct episode *p, bool is_reminder)
{
	const struct conf_reaction *r =
	    &model_conf(e->model)->reactions[action];
	struct episode *lead = choose_lead(e, action, p, is_reminder);

	episode_react(e, r, lead, "alarm", alarms_find(e->alarms, lead->alarm));
	lead->actions[action].led_ms = model_wall_ms(e->model);
	for (size_t k = 0; k < e->n; k++) {
		struct episode *q = e->v[k];

		if (q != lead && !goes_with(e, lead, q))
			continue;
		q->actions[action].is_owed = false;
		q->actions[action].listed_ms = model_wall_ms(e->model);
		q->actions[action].listed_cause = q->cause;
		episode_note_sent(e, r, q, alarms_find(e->alarms, q->alarm));
		episode_record(e, q);
	}
}

void
episode_send_owed(const struct escalation *e)
{
	for (size_t i = 0; i < model_conf(e->model)->nreactions; i++)
		for (size_t k = 0; k < e->n; k++) {
			struct episode *p = e->v[k];

			if (p->actions[i].is_owed && goes_with(e, p, p) &&
			    !must_wait(e, i, p))
				episode_send_bundled(e, i, p, false);
		}
}

struct episode *
episode_heir(const struct escalation *e, const struct episode *p)
{
	for (size_t k = 0; k < e->n; k++) {
		struct episode *q = e->v[k];
		const struct alarm *x;

		if (q == p || !q->open || !episode_is_loss(q) ||
		    q->told_ms == 0 || q->cluster != p->cluster)
			continue;
		x = alarms_find(e->alarms, q->alarm);
		if (q->cause == p->cause ||
		    (strcmp(q->subject, p->subject) == 0 && x != NULL &&
			!x->on))
			return q;
	}
	return NULL;
}

/* --- Words --- */

/* The VMs that have one loss. */
struct tally {
	size_t vms;
	const char *name; /* if it is one */
	int64_t first_ms, last_ms;
};

static void
count(struct tally *t, const struct escalation *e, const struct episode *q)
{
	const struct alarm *x = alarms_find(e->alarms, q->alarm);
	int64_t ms =
	    x->since_wall_ms < q->since_ms ? x->since_wall_ms : q->since_ms;

	if (x->good_ms != 0)
		ms = x->good_ms;
	else if (x->kind == ALARM_MAINTENANCE)
		ms = model_host(e->model, x->host)->kept_ms;
	if (t->first_ms == 0 || ms < t->first_ms)
		t->first_ms = ms;
	if (ms > t->last_ms)
		t->last_ms = ms;
}

static int
compare_names(const void *a, const void *b)
{
	return strcmp(*(const char *const *)a, *(const char *const *)b);
}

/* Of those that go with p. An alarm about no VM concerns all that lack a
 * failover. */
static struct tally
tally_of(const struct escalation *e, const struct episode *p,
    enum vmgap_loss loss)
{
	const char **names = x_calloc(e->n, sizeof *names);
	struct tally t = { .vms = 0 };
	size_t n = 0, all = 0;

	for (size_t k = 0; k < e->n; k++) {
		const struct episode *q = e->v[k];

		if (q->loss != loss || (q != p && !goes_with(e, p, q)))
			continue;
		count(&t, e, q);
		if (alarms_find(e->alarms, q->alarm)->vm != MODEL_NONE)
			names[n++] = q->subject;
		else
			all = alarms_without_failover(e->alarms, p->cluster);
	}
	qsort((void *)names, n, sizeof *names, compare_names);
	for (size_t k = 0; k < n; k++)
		t.vms += k == 0 || strcmp(names[k - 1], names[k]) != 0;
	t.name = t.vms == 1 && all == 0 ? names[0] : NULL;
	t.vms = all > t.vms ? all : t.vms;
	x_free((void *)names);
	return t;
}

/* Appends "since 16:15" or "since 3 January (9 d)". */
static void
put_since(struct buf *out, int64_t wall_ms, const struct model *m)
{
	static const char *const months[] = { "January", "February", "March",
		"April", "May", "June", "July", "August", "September",
		"October", "November", "December" };
	const struct conf *conf = model_conf(m);
	const time_t local = (time_t)(wall_ms / 1000 +
	    (conf->ahead_s != NULL ? conf->ahead_s(wall_ms) : 0));
	int64_t age_ms = notice_since_ms(m, wall_ms);
	char age[UNITS_TEXT];
	struct tm tm;

	if (age_ms == INT64_MAX || gmtime_r(&local, &tm) == NULL)
		buf_puts(out, "for an unknown time");
	else if (age_ms < DAY_MS / 2)
		buf_printf(out, "since %02d:%02d", tm.tm_hour, tm.tm_min);
	else
		buf_printf(out, "since %d %s (%s)", tm.tm_mday,
		    months[tm.tm_mon], units_text_age(age, age_ms));
}

/* Appends "7 VMs have had no failover since 16:15". */
static void
put_consequence(struct buf *out, const struct tally *t, enum vmgap_loss loss,
    enum urgency urgency, const struct model *m)
{
	static const char *const lacks[VMGAP_LOSSES] = {
		[VMGAP_SOUND_REPLICA] = "no dependable replica",
		[VMGAP_NEW_REPLICA] = "no new replica",
		[VMGAP_ONE_STORE] = "no new backup in one store",
		[VMGAP_SOUND_BACKUP] = "no dependable backup",
		[VMGAP_NEW_BACKUP] = "no new backup",
		[VMGAP_SOUND_FAILOVER] = "no dependable failover",
		[VMGAP_FAILOVER] = "no failover",
	};

	if (t->name != NULL)
		buf_puts(out, t->name);
	else
		buf_printf(out, "%zu VM%s", t->vms, t->vms == 1 ? "" : "s");
	if (urgency == URGENCY_ACT_NOW) {
		buf_puts(out, " may lose data");
		return;
	}
	buf_printf(out, " %s had %s%s ", t->vms == 1 ? "has" : "have",
	    lacks[loss],
	    t->last_ms - t->first_ms > DAY_MS ? ", the first" : "");
	put_since(out, t->first_ms, m);
}

/* Returns the alarm that says why: failing rounds explain an old replica. */
static const struct episode *
root_of(const struct escalation *e, const struct episode *p)
{
	for (size_t k = 0; k < e->n; k++) {
		const struct episode *q = e->v[k];

		if (p->kind == ALARM_REPLICA && q->kind == p->kind && q->open &&
		    q->loss == VMGAP_NEW_REPLICA && p->loss == VMGAP_FAILOVER &&
		    q->cluster == p->cluster &&
		    strcmp(q->subject, p->subject) == 0)
			return q;
	}
	return p;
}

void
episode_loss_lead(struct buf *out, const struct escalation *e,
    const struct episode *p)
{
	struct tally t = { alarms_without_failover(e->alarms, p->cluster),
		.name = NULL };

	count(&t, e, p);
	put_consequence(out, &t, p->loss, p->urgency, e->model);
}

void
episode_loss_title(struct buf *out, const struct escalation *e,
    const struct episode *p)
{
	const struct tally t = tally_of(e, p, p->loss);
	const char *text = root_of(e, p)->text;
	const char *rest = t.name != NULL ? str_after(text, t.name) : NULL;

	if (p->urgency == URGENCY_ACT_NOW && t.vms == 1) {
		buf_puts(out, text);
		return;
	}
	put_consequence(out, &t, p->loss, p->urgency, e->model);
	if (rest != NULL && rest[0] == ':')
		buf_puts(out, rest);
	else
		buf_printf(out, ". %s", text);
}

/* Appends the line of the cause that episode `first` has, and marks all that
 * share it. */
static void
put_cause(struct buf *out, bool *is_left, size_t first,
    const struct escalation *e)
{
	const struct episode *p = e->v[first];
	struct buf names = BUF_INIT(BUF_UNLIMITED);
	const char *last = p->subject;
	size_t n = 0;

	for (size_t k = first; k < e->n; k++) {
		if (!is_left[k] || e->v[k]->cause != p->cause)
			continue;
		is_left[k] = false;
		if (strcmp(e->v[k]->subject, last) != 0 && n++ < VMS_NAMED)
			buf_printf(&names, "%s%s", n > 1 ? ", " : "",
			    e->v[k]->subject);
		last = e->v[k]->subject;
	}
	buf_printf(out, "- %s\n", p->text);
	if (n > VMS_NAMED)
		buf_printf(&names, " and %zu more", n - VMS_NAMED);
	if (n > 0)
		buf_printf(out, "  Likewise: %s\n", names.p);
	buf_free(&names);
}

static void
put_loss(struct buf *out, const struct escalation *e, const struct episode *p,
    enum vmgap_loss loss, bool kinds[ALARM_NKINDS])
{
	const struct tally t = tally_of(e, p, loss);
	bool *is_left;
	size_t causes = 0;

	if (t.first_ms == 0)
		return;
	buf_puts(out, out->len > 0 ? "\n" : "");
	put_consequence(out, &t, loss, p->urgency, e->model);
	buf_puts(out, ":\n");
	is_left = x_calloc(e->n, sizeof *is_left);
	for (size_t k = 0; k < e->n; k++) {
		is_left[k] = e->v[k]->loss == loss &&
		    (e->v[k] == p || goes_with(e, p, e->v[k]));
		kinds[e->v[k]->kind] |= is_left[k];
	}
	for (size_t k = 0; k < e->n && causes <= CAUSES_NAMED; k++)
		if (is_left[k] && causes++ < CAUSES_NAMED)
			put_cause(out, is_left, k, e);
	if (causes > CAUSES_NAMED)
		buf_puts(out, "- and more: see xendeck alarms\n");
	x_free(is_left);
}

void
episode_loss_body(struct buf *out, bool kinds[ALARM_NKINDS],
    const struct escalation *e, const struct episode *p)
{
	put_loss(out, e, p, p->loss, kinds);
	for (enum vmgap_loss k = VMGAP_LOSSES - 1; k > VMGAP_NOTHING; k--)
		if (k != p->loss)
			put_loss(out, e, p, k, kinds);
}
