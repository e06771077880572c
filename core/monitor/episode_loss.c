/* The title of a message about lost protection. It leads with the consequence
 * for all VMs that share it, and with its age. */
#include <string.h>
#include <time.h>

#include "core/base/str.h"
#include "core/base/units.h"
#include "core/base/words.h"
#include "core/monitor/episode.h"
#include "core/monitor/notify_text.h"

enum { DAY_MS = 86400000 };

/* An incident and an unreachable host have a story of their own. */
bool
episode_is_loss(const struct episode *p)
{
	return p->loss != VMGAP_NOTHING && p->kind != ALARM_INCIDENT &&
	    p->kind != ALARM_HOST_DOWN;
}

/* The VMs that have one loss. */
struct tally {
	size_t vms;
	const char *name; /* if it is one */
	int64_t first_ms, last_ms;
};

static int64_t
lost_ms(const struct episode *p, const struct model *m)
{
	const struct alarm *x = p->x;

	if (x->good_ms != 0)
		return x->good_ms;
	if (x->kind == ALARM_MAINTENANCE)
		return model_host(m, x->host)->kept_ms;
	return x->since_wall_ms < p->since_ms ? x->since_wall_ms : p->since_ms;
}

/* Whether both have one consequence, and nobody knows of q yet. */
static bool
goes_with(const struct escalation *e, const struct episode *p,
    const struct episode *q)
{
	return q->x != NULL && q->x->on &&
	    (q->x->cause == CAUSE_OWN || q->told.is_open) &&
	    episode_is_loss(q) && q->cluster == p->cluster &&
	    q->loss == p->loss && q->urgency == p->urgency &&
	    !episode_is_known(e, q);
}

static bool
is_first_of_vm(const struct escalation *e, const struct episode *p, size_t at)
{
	for (size_t k = 0; k < at; k++)
		if (str_same(e->v[k]->subject, e->v[at]->subject) &&
		    (e->v[k] == p || goes_with(e, p, e->v[k])))
			return false;
	return true;
}

/* An alarm about no VM concerns all that lack a failover. */
static struct tally
tally_of(const struct escalation *e, const struct episode *p)
{
	struct tally t = { .name = p->subject, .first_ms = INT64_MAX };
	size_t all = 0;

	for (size_t k = 0; k < e->n; k++) {
		const struct episode *q = e->v[k];
		int64_t ms;

		if (q != p && !goes_with(e, p, q))
			continue;
		ms = lost_ms(q, e->model);
		t.first_ms = ms < t.first_ms ? ms : t.first_ms;
		t.last_ms = ms > t.last_ms ? ms : t.last_ms;
		if (q->x->vm == MODEL_NONE)
			all = alarms_without_failover(e->alarms, p->cluster);
		else
			t.vms += is_first_of_vm(e, p, k);
	}
	t.name = t.vms == 1 && all == 0 ? t.name : NULL;
	t.vms = all > t.vms ? all : t.vms;
	return t;
}

/* Appends "since 16:15" or "since 3 January (9 d)". */
static void
put_since(struct buf *out, int64_t wall_ms, const struct model *m)
{
	const struct tm tm = alarm_local_time(m, wall_ms);
	int64_t age_ms = notice_since_ms(m, wall_ms);
	char month[16], age[UNITS_TEXT];

	strftime(month, sizeof month, "%B", &tm);
	if (age_ms == INT64_MAX)
		buf_puts(out, "for an unknown time");
	else if (age_ms < DAY_MS / 2)
		buf_printf(out, "since %02d:%02d", tm.tm_hour, tm.tm_min);
	else
		buf_printf(out, "since %d %s (%s)", tm.tm_mday, month,
		    units_text_age(age, age_ms));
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
		buf_printf(out, "%zu VM%s", t->vms, words_plural(t->vms));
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
episode_loss_title(struct buf *out, const struct escalation *e,
    const struct episode *p, const char *cause)
{
	const struct tally t = tally_of(e, p);
	struct arena mem = { NULL };
	const char *text = notify_text_without_advice(&mem,
	    cause != NULL ? cause : root_of(e, p)->text);
	const char *rest = t.name != NULL ? str_after(text, t.name) : NULL;

	if (p->urgency == URGENCY_ACT_NOW && t.vms == 1) {
		buf_puts(out, text);
	} else {
		put_consequence(out, &t, p->loss, p->urgency, e->model);
		if (rest != NULL && rest[0] == ':')
			buf_puts(out, rest);
		else
			buf_printf(out, ". %s", text);
	}
	arena_free(&mem);
}
