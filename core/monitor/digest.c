/* Decides when people get the state of a cluster: once it differs from what
 * they were told and is steady, or when a reminder is due. */
#include "core/monitor/digest.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "core/alarms/alarm_advice.h"
#include "core/base/hash.h"
#include "core/base/mem.h"
#include "core/base/str.h"

enum {
	TURNS_MS = 2000,
	STEADY_MS = 8000,
	BLIND_MS = 70000,
	SLOW_MS = 30000,
	RESULT_MS = 140000,
	LATEST_MS = 180000,
	MINUTE_MS = 60000,
	HOUR_MS = 60 * MINUTE_MS,
	FREE_REPEATS = 4,
	CALM_MINUTES = 10,
};

bool
digest_is_for(const struct conf_reaction *r)
{
	return episode_gets_reminders(r) && r->after_ms == 0 && r->warnings &&
	    episode_audience(r) == AUDIENCE_INCIDENTS;
}

static bool
gets(const struct conf *conf, size_t action, uint32_t cluster)
{
	return digest_is_for(&conf->reactions[action]) &&
	    conf_about(conf, conf->reactions[action].cluster, cluster);
}

static bool
has_receiver(const struct conf *conf, uint32_t cluster)
{
	for (size_t i = 0; i < conf->nreactions; i++)
		if (gets(conf, i, cluster))
			return true;
	return false;
}

static struct digest *
digest_of(struct escalation *e, uint32_t cluster)
{
	if (e->digests == NULL)
		e->digests = x_calloc(model_conf(e->model)->nclusters,
		    sizeof *e->digests);
	return &e->digests[cluster];
}

/* Less if min_duration asks for prompt alarms. */
static int64_t
steady_ms(const struct model *m)
{
	int64_t ms = TURNS_MS + model_conf(m)->alarms.min_duration_ms;

	return ms < STEADY_MS ? ms : STEADY_MS;
}

static uint64_t
mix(uint64_t hash, uint64_t value)
{
	return hash_more(hash, &value, sizeof value);
}

/* --- One alarm --- */

/* An alarm that was told stays listed until it ends, unless an incident's story
 * has it now. That of host-down says what guard waits for. */
static enum standing
standing_of(const struct escalation *e, const struct episode *p)
{
	const struct incident *i = episode_incident(e, p);
	const struct alarm *x = p->x;

	if (i != NULL && i->over_ms != 0 && (p->open || p->now.facts != 0))
		return STANDING_PAST;
	if (!p->open)
		return STANDING_ENDED;
	if (x == NULL)
		return p->told.is_open ? STANDING_UNCHECKED : STANDING_UNLISTED;
	if (x->cause != CAUSE_OWN && !(x->is_urgent && p->told.is_open))
		return p->told.is_open &&
			(x->cause == CAUSE_ABSENCE || alarm_may_follow(x)) ?
		    STANDING_FOLLOWS :
		    STANDING_UNLISTED;
	if (p->kind == ALARM_HA_TROUBLE && p->urgency == URGENCY_STAND_BY &&
	    model_conf(e->model)->alarms.host_down_ms > 0)
		return STANDING_UNLISTED;
	if (!p->now.is_open && !p->told.is_open) {
		if (!episode_is_current(e->model, x))
			return STANDING_UNLISTED;
		if (!episode_stands_alone(e, p))
			return STANDING_COMING;
	}
	if (!x->on)
		return STANDING_FADING;
	return episode_is_known(e, p) ? STANDING_KNOWN : STANDING_LOUD;
}

/* Other texts may change with each check, and so are no news. Nor are
 * Pacemaker's details while it waits for a lost host. */
static bool
has_reason(const struct escalation *e, const struct episode *p)
{
	if (p->kind == ALARM_HA_UNARMED)
		return p->x == NULL || alarm_lost_host(p->x, e->model) == NULL;
	return p->kind == ALARM_HA_TROUBLE;
}

static uint64_t
facts_of(const struct escalation *e, const struct episode *p)
{
	const struct incident *i = episode_incident(e, p);
	uint64_t hash = HASH_START;

	if (has_reason(e, p))
		return p->shape;
	if (i == NULL)
		return mix(hash,
		    episode_host_is_awaited(alarm_lost_host(p->x, e->model),
			e->model));
	hash = mix(hash, i->host != MODEL_NONE ? i->count : 0);
	if (i->over_ms != 0)
		return hash;
	if (i->host != MODEL_NONE)
		hash = mix(hash,
		    model_host(e->model, i->host)->health == HOST_LIVE);
	hash = mix(mix(hash, i->repaired), episode_reasons(e, i));
	return hash_more(hash, i->fates, sizeof i->fates);
}

/* A new guard knows only the text that was told, and whether it was urgent. */
static void
adopt(const struct escalation *e, struct episode *p)
{
	/* Its all-clear was sent. */
	if (p->standing == STANDING_PAST && !p->told.is_open)
		p->told = p->now;
	if (p->kind == ALARM_INCIDENT ?
		p->told.facts == p->shape || !p->told.is_open :
		!has_reason(e, p))
		p->told.facts = p->now.facts;
	if (p->told.urgency != URGENCY_ACT_NOW &&
	    p->now.urgency != URGENCY_ACT_NOW)
		p->told.urgency = p->now.urgency;
	p->is_recalled = false;
}

/* Returns whether the alarm now differs from what was told, in a way that is
 * worth a message. */
static bool
judge(const struct escalation *e, struct episode *p)
{
	const struct episode_mark none = { .is_open = false };
	bool is_quiet;

	p->standing = standing_of(e, p);
	is_quiet =
	    p->standing == STANDING_KNOWN || p->standing == STANDING_FOLLOWS;
	if (p->standing == STANDING_ENDED)
		p->now = none;
	else if (p->standing <= STANDING_COMING)
		p->now = p->told = none;
	else if (p->standing == STANDING_UNCHECKED)
		p->now = p->told;
	else if (p->standing == STANDING_PAST)
		p->now = (struct episode_mark){ .facts = facts_of(e, p) };
	else if (p->standing != STANDING_FADING)
		p->now = (struct episode_mark){ true,
			p->severe && !alarm_is_past(p->x), p->urgency,
			facts_of(e, p) };
	if (p->is_recalled && (p->x != NULL || p->standing == STANDING_PAST))
		adopt(e, p);
	if (p->standing == STANDING_ENDED)
		return p->told.is_open;
	if (is_quiet && p->told.is_open)
		p->told.urgency = p->now.urgency;
	if (is_quiet && p->kind != ALARM_INCIDENT)
		return false;
	return p->now.is_open != p->told.is_open ||
	    p->now.severe != p->told.severe ||
	    p->now.urgency != p->told.urgency || p->now.facts != p->told.facts;
}

static bool
has_turned_urgent(const struct episode *p)
{
	return p->now.urgency == URGENCY_ACT_NOW &&
	    p->told.urgency != URGENCY_ACT_NOW;
}

/* How long its change must be steady. A message waits for the result of guard's
 * work, for an all-clear that may be near, and for the alarm that may take the
 * place of one that has ended without a recovery. */
static int64_t
settling_ms(const struct escalation *e, const struct episode *p)
{
	const struct incident *i = episode_incident(e, p);

	if (p->standing == STANDING_ENDED && !p->has_recovered)
		return SLOW_MS + model_conf(e->model)->alarms.min_duration_ms;
	if (!p->now.is_open)
		return steady_ms(e->model);
	/* The operator may be half way through the last step. */
	if (p->now.urgency == URGENCY_ACT_NOW && !has_turned_urgent(p))
		return SLOW_MS;
	if (i != NULL && incident_is_under_way(i))
		return p->now.urgency == URGENCY_ACT_NOW ? SLOW_MS : RESULT_MS;
	if (i != NULL && p->told.urgency != URGENCY_ACT_NOW &&
	    (i->repaired || (i->back_ms != 0 && i->fates[FATE_DOWN] == 0)))
		return SLOW_MS;
	return has_reason(e, p) && p->told.is_open ? SLOW_MS :
						     steady_ms(e->model);
}

static unsigned
rank_of(const struct episode *p)
{
	return p != NULL ? 1 + 2 * (unsigned)p->now.urgency + p->now.severe : 0;
}

/* q may be NULL. */
static bool
is_worse(const struct episode *p, const struct episode *q)
{
	if (q == NULL || p->standing != q->standing)
		return q == NULL || p->standing > q->standing;
	if (rank_of(p) != rank_of(q))
		return rank_of(p) > rank_of(q);
	if (p->now.urgency == URGENCY_TODAY && p->loss != q->loss)
		return p->loss > q->loss;
	return p->kind != q->kind ? p->kind < q->kind :
				    p->since_ms > q->since_ms;
}

/* The step's command, and whether something blocks it. The planners are slow,
 * so it is some seconds old. */
static uint64_t
step_of(const struct escalation *e, struct episode *p, bool is_fresh)
{
	if (is_fresh || mono_reached(p->step_due, model_now(e->model))) {
		const struct remedy r = alarm_remedy(e->alarms, p->x, e->model);
		char text[REMEDY_TEXT];

		p->step = mix(mix(HASH_START, r.id),
		    remedy_obstacle(text, &r, e->model)[0] != '\0');
		p->step_due =
		    mono_add_ms(model_now(e->model), steady_ms(e->model));
	}
	return p->step;
}

static bool
has_new_step(const struct escalation *e, struct episode *p)
{
	if (p == NULL || p->standing != STANDING_LOUD || !p->told.is_open ||
	    p->now.urgency == URGENCY_STAND_BY || p->kind == ALARM_SURGE)
		return false;
	if (p->told_step == 0)
		p->told_step = step_of(e, p, true);
	return p->told_step != step_of(e, p, false);
}

/* --- The cluster --- */

struct survey {
	struct episode *lead;   /* the worst that is open; or NULL */
	struct episode *nagger; /* the worst that is repeated; or NULL */
	uint64_t state;         /* a hash of the changes; 0: there is none */
	uint64_t gist;          /* equal for the same causes and step */
	int64_t settling_ms;
	const struct episode
	    *urgent; /* it has turned into "Act now"; or NULL */
	bool has_coming;
	bool has_unjudged; /* a host is not live, and has no alarm yet */
	bool has_new_twin; /* seconds of that can damage a VM's disks */
};

static void
add_change(struct survey *s, uint64_t hash, int64_t settling_ms)
{
	s->state = mix(s->state, hash);
	if (settling_ms > s->settling_ms)
		s->settling_ms = settling_ms;
}

/* A tool may word one fault differently for each VM. */
static uint64_t
cause_of(const struct episode *p)
{
	return p->is_gap ? mix(mix(HASH_START, p->kind), p->loss) : p->shape;
}

/* Whether an alarm tells of that host, which is not live. */
static bool
is_judged(const struct escalation *e, const struct host *h)
{
	for (size_t k = 0; k < e->n; k++) {
		const struct episode *p = e->v[k];

		if ((p->kind == ALARM_HOST_DOWN ||
			p->kind == ALARM_HOST_REFUSED) &&
		    p->x != NULL && p->x->host == h->id &&
		    p->standing != STANDING_COMING)
			return true;
	}
	return incidents_of_host(alarms_incidents(e->alarms), h->id) != NULL;
}

/* Whether a message with that lead, which may be NULL, would be too calm. */
static bool
has_unjudged(const struct escalation *e, uint32_t cluster,
    const struct episode *lead)
{
	const struct model *m = e->model;

	if (lead != NULL && lead->now.urgency >= URGENCY_STAND_BY &&
	    lead->standing == STANDING_LOUD)
		return false;
	FOR_EACH_HOST (h, m)
		if (h->cluster == cluster && h->health != HOST_LIVE &&
		    !host_rests(h) && model_conf(m)->alarms.host_down_ms > 0 &&
		    !is_judged(e, h))
			return true;
	return false;
}

static struct survey
survey_of(const struct escalation *e, uint32_t cluster)
{
	struct survey s = { .settling_ms = steady_ms(e->model) };

	for (size_t k = 0; k < e->n; k++) {
		struct episode *p = e->v[k];

		if (p->cluster != cluster)
			continue;
		if ((p->has_changed = judge(e, p))) {
			add_change(&s,
			    mix(mix(p->now.facts, rank_of(p)), p->standing),
			    settling_ms(e, p));
			if (has_turned_urgent(p))
				s.urgent = p;
			s.has_new_twin |=
			    p->kind == ALARM_VM_TWICE && has_turned_urgent(p);
		}
		s.has_coming |= p->standing == STANDING_COMING;
		if (!p->now.is_open)
			continue;
		s.gist |= UINT64_C(1) << (cause_of(p) >> 58);
		if (is_worse(p, s.lead))
			s.lead = p;
		if (p->standing == STANDING_LOUD && is_worse(p, s.nagger) &&
		    episode_repeats(e, p))
			s.nagger = p;
	}
	if (has_new_step(e, s.lead))
		add_change(&s, s.lead->step, s.lead->has_changed ? 0 : SLOW_MS);
	if (s.lead != NULL && s.lead->standing == STANDING_LOUD)
		s.gist = mix(s.gist, step_of(e, s.lead, false));
	if (s.lead != NULL && s.lead->kind == ALARM_INCIDENT)
		s.gist =
		    hash_more(s.gist, s.lead->detail, strlen(s.lead->detail));
	if (s.urgent != NULL)
		s.settling_ms = settling_ms(e, s.urgent);
	return s;
}

/* Whether the message would say what a recent one has said, as when an alarm
 * flaps, or a known cause hits further VMs. */
static bool
is_repeat(const struct digest *d, const struct survey *s)
{
	for (size_t i = 0; i < DIGEST_GISTS; i++)
		if (d->gists[i] == s->gist)
			return true;
	return false;
}

/* Whether good news has outlasted the flapping: a minute for each relapse. */
static bool
has_calmed(const struct model *m, const struct digest *d)
{
	unsigned minutes = 1 + (d->repeats - FREE_REPEATS) / 2;

	return mono_diff_ms(model_now(m), d->steady) / MINUTE_MS >=
	    (minutes < CALM_MINUTES ? minutes : CALM_MINUTES);
}

/* Repeats thin out, but a turn for the worse never waits. */
static bool
must_pause(const struct model *m, const struct digest *d,
    const struct survey *s)
{
	int64_t ms = MINUTE_MS;

	if (d->repeats < FREE_REPEATS || !is_repeat(d, s) ||
	    rank_of(s->lead) > d->rank ||
	    (rank_of(s->lead) < d->rank && has_calmed(m, d)))
		return false;
	for (unsigned n = FREE_REPEATS; n < d->repeats && s->urgent == NULL;
	     n++)
		ms = 4 * ms < HOUR_MS ? 4 * ms : HOUR_MS;
	return notice_since_ms(m, d->sent_ms) < ms;
}

/* Whether the subject might be too calm, lack its step, or count too few VMs.
 */
static bool
is_premature(const struct model *m, const struct digest *d,
    const struct survey *s)
{
	const struct episode *p = s->lead;

	if (s->has_unjudged)
		return true;
	if (p == NULL || p->standing == STANDING_UNCHECKED)
		return s->has_coming ||
		    !mono_reached(d->blind_until, model_now(m));
	if (p->has_changed && p->now.urgency == URGENCY_TODAY && s->has_coming)
		return true;
	return p->standing == STANDING_FADING;
}

static bool
is_steady(const struct model *m, struct digest *d, const struct survey *s)
{
	const struct mono now = model_now(m);

	if (d->state == 0)
		d->latest = mono_add_ms(now, LATEST_MS);
	if (s->urgent != NULL)
		mono_lower(&d->latest, mono_add_ms(now, SLOW_MS));
	if (s->has_new_twin)
		d->latest = now;
	if (d->state != s->state)
		d->steady = now;
	d->state = s->state;
	return d->state != 0 &&
	    (mono_reached(d->latest, now) ||
		(mono_diff_ms(now, d->steady) >= s->settling_ms &&
		    !is_premature(m, d, s)));
}

static bool
needs_reminder(const struct model *m, const struct digest *d,
    const struct episode *p)
{
	if (p == NULL || !p->told.is_open)
		return false;
	return episode_is_overdue(m, d->sent_ms, p->since_ms,
	    p->now.urgency == URGENCY_ACT_NOW ? d->urgent_ms : 0);
}

static void
note_told(const struct escalation *e, struct episode *p, bool is_lead)
{
	const struct conf *conf = model_conf(e->model);

	for (size_t i = 0; p->has_changed && i < conf->nreactions; i++)
		if (gets(conf, i, p->cluster) && p->actions[i].news != NEWS_NEW)
			p->actions[i].news =
			    p->told.is_open ? NEWS_CHANGED : NEWS_NEW;
	p->told = p->now;
	p->told_step = is_lead && p->x != NULL ?
	    step_of(e, p, true) :
	    p->standing == STANDING_UNCHECKED;
	if (!p->has_changed || !p->open)
		return;
	if (p->now.urgency != URGENCY_ACT_NOW)
		p->urgent_ms = 0;
	p->unshared = true;
	episode_record(e, p);
}

/* Whether an earlier guard's lost message may have had this incident. */
static bool
may_be_untold(const struct escalation *e, const struct episode *p)
{
	const struct incident *i = episode_incident(e, p);

	return i != NULL && i->acked_by == NULL &&
	    (i->over_ms == 0 ||
		notice_since_ms(e->model, i->over_ms) / HOUR_MS < 24);
}

static void
tell(const struct escalation *e, uint32_t cluster, struct digest *d,
    const struct survey *s)
{
	const struct conf *conf = model_conf(e->model);
	struct arena mem = { NULL };

	for (size_t k = 0; k < e->n; k++) {
		struct episode *p = e->v[k];

		if (p->cluster != cluster)
			continue;
		p->has_changed |= d->is_owed && may_be_untold(e, p);
		note_told(e, p, p == s->lead);
	}
	for (size_t i = 0; i < conf->nreactions; i++) {
		const struct conf_reaction *r = &conf->reactions[i];
		struct notification n;

		if (!gets(conf, i, cluster))
			continue;
		n = digest_compose(&mem, e, r, cluster, s->lead);
		if (str_same(n.event, "alarm") ||
		    (r->recovery && !str_same(n.kind, "surge")))
			e->react(e->history.arg, r, &n, NULL);
	}
	arena_free(&mem);
	if (!is_repeat(d, s) ||
	    notice_since_ms(e->model, d->sent_ms) > 2 * HOUR_MS)
		d->repeats = 0;
	else
		d->repeats++;
	memmove(&d->gists[1], d->gists, sizeof d->gists - sizeof *d->gists);
	d->gists[0] = s->gist;
	d->rank = rank_of(s->lead);
	d->sent_ms = model_wall_ms(e->model);
	if (s->urgent != NULL || d->urgent_ms == 0)
		d->urgent_ms = d->sent_ms;
	d->is_owed = false;
	d->state = 0;
}

/* --- For the next guard --- */

/* In the journal it is a NOTICE_SENT. */
static void
record(const struct escalation *e, uint32_t cluster, const struct digest *d,
    bool is_open)
{
	struct buf line = BUF_INIT(BUF_UNLIMITED);
	char data[48];
	const struct span s = { "digest",
		model_conf(e->model)->clusters[cluster].name, "", "",
		d->was_owed ? "owed" : "sent", "", data, d->sent_ms,
		model_wall_ms(e->model) };

	snprintf(data, sizeof data, "%" PRId64, d->urgent_ms);
	e->history.put(e->history.arg, &s);
	span_format(&line, &s);
	if (e->journal.put != NULL)
		notice_keep(e->model,
		    (struct notice){ NOTICE_SENT, cluster, s.kind,
			is_open || d->was_owed ? line.p : NULL, 0 },
		    &e->journal);
	buf_free(&line);
}

void
digest_recall(struct escalation *e, const struct span *s)
{
	uint32_t cluster = conf_find_cluster(model_conf(e->model), s->cluster);
	struct digest *d;

	if (!span_is(s, "digest") || cluster == CONF_NO_CLUSTER)
		return;
	d = digest_of(e, cluster);
	if (model_conf(e->model)->alarms.min_duration_ms > 0)
		d->blind_until = mono_add_ms(model_now(e->model), BLIND_MS);
	if (s->seen_ms < d->recalled_ms)
		return;
	d->recalled_ms = s->seen_ms;
	d->sent_ms = s->since_ms;
	d->urgent_ms = span_number(s->data);
	d->is_owed = d->was_owed = str_same(s->state, "owed");
}

/* A change is news to a receiver until it has accepted a message. Returns
 * whether any has not. */
static bool
forget_delivered(const struct escalation *e, uint32_t cluster)
{
	const struct conf *conf = model_conf(e->model);
	bool waits = false;

	for (size_t i = 0; i < conf->nreactions; i++) {
		if (outbox_has_state(e->outbox, &conf->reactions[i],
			conf->clusters[cluster].name)) {
			waits = true;
			continue;
		}
		for (size_t k = 0; k < e->n; k++)
			if (e->v[k]->cluster == cluster)
				e->v[k]->actions[i].news = NEWS_NONE;
	}
	return waits;
}

void
digest_turn(struct escalation *e, uint32_t cluster)
{
	const struct model *m = e->model;
	struct digest *d = digest_of(e, cluster);
	struct survey s;
	bool is_overdue, is_owed, is_due;

	if (!has_receiver(model_conf(m), cluster))
		return;
	s = survey_of(e, cluster);
	is_overdue = needs_reminder(m, d, s.nagger);
	if (d->is_owed)
		add_change(&s, 1, 0);
	s.has_unjudged = s.state != 0 && has_unjudged(e, cluster, s.lead);
	if (is_steady(m, d, &s)) {
		is_due = d->is_owed || is_overdue || !must_pause(m, d, &s);
		/* What follows a pause must become steady too. */
		d->latest = mono_add_ms(model_now(m), LATEST_MS);
	} else {
		is_due = is_overdue && s.state == 0;
	}
	if (is_due)
		tell(e, cluster, d, &s);
	is_owed = forget_delivered(e, cluster) || d->state != 0 ||
	    ((is_due || d->was_owed) && episode_is_cut_off(m));
	if (is_due || is_owed != d->was_owed) {
		d->was_owed = is_owed;
		record(e, cluster, d, s.lead != NULL);
	}
}

/* While a change waits, the next message takes this one's place. So it does for
 * one from the history, which has only its facts. */
enum outbox_truth
digest_review(struct escalation *e, const struct conf_reaction *r,
    struct notification *n, struct arena *mem)
{
	uint32_t cluster = conf_find_cluster(model_conf(e->model), n->cluster);
	struct digest *d = digest_of(e, cluster);
	int64_t wall_ms = n->wall_ms;

	if (n->next == NULL) {
		d->is_owed = true;
		return OUTBOX_OUTDATED;
	}
	if (d->state != 0) {
		d->repeats = 0;
		return OUTBOX_UNSURE;
	}
	*n = digest_compose(mem, e, r, cluster, survey_of(e, cluster).lead);
	n->wall_ms = wall_ms;
	return OUTBOX_TRUE;
}
