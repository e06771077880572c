/* Decides when an alarm's actions run. The runs fall at fixed ages of the
 * alarm. So one number, the age up to which they are done, carries an
 * escalation over a restart of guard. */
#include "core/monitor/escalation.h"

#include <string.h>

#include "core/base/globs.h"
#include "core/base/mem.h"
#include "core/base/utf8.h"
#include "core/model/lost.h"
#include "core/monitor/digest.h"
#include "core/protect/health.h"

enum { RENEW_MS = 60000, UPDATE_MS = 30000 };

static bool
applies(const struct conf *conf, const struct conf_reaction *r,
    const struct episode *p)
{
	if (r->type <= REACT_BALANCE && alarm_infos[p->kind].only_informs)
		return false;
	return (p->severe || r->warnings) &&
	    conf_about(conf, r->cluster, p->cluster) &&
	    (r->alarms == NULL ||
		globs_match(r->alarms, alarm_kind_name(p->kind))) &&
	    (r->match == NULL || globs_match(r->match, p->subject)) &&
	    (r->checks == NULL ||
		(p->kind == ALARM_SERVICE &&
		    globs_match(r->checks, p->detail)));
}

static int64_t
runs_before(const struct conf_reaction *r, int64_t age_ms)
{
	if (age_ms <= r->after_ms)
		return 0;
	return r->repeat_ms > 0 ?
	    1 + (age_ms - r->after_ms - 1) / r->repeat_ms :
	    1;
}

/* A run that is within the limit is counted. */
static bool
within_limit(const struct escalation *e, const struct conf_reaction *r,
    const struct episode *p)
{
	char name[SPAN_TEXT_MAX];
	struct quota q;

	episode_name(name, p);
	q = quota_of_alarm(r, model_conf(e->model)->clusters[p->cluster].name,
	    p->subject, name);
	if (!quotas_allow(e->quotas, &q, model_wall_ms(e->model)))
		return false;
	quotas_count(e->quotas, &q, model_wall_ms(e->model));
	return true;
}

bool
episode_was_due(const struct conf *conf, const struct conf_reaction *r,
    const struct episode *p)
{
	return applies(conf, r, p) &&
	    runs_before(r, p->done_ms[episode_audience(r)]) > 0;
}

static bool
has_notified(const struct conf *conf, size_t action, const struct episode *p)
{
	const struct conf_reaction *r = &conf->reactions[action];

	return r->type > REACT_BALANCE && episode_was_due(conf, r, p) &&
	    !p->actions[action].is_withheld;
}

/* How long the cause of an alarm may take to show. */
static int64_t
patience_ms(const struct conf *conf, const struct alarm *x)
{
	enum { TURNS_MS = 2000, PROOF_MS = 15000, SYMPTOM_MS = 45000 };

	if (alarm_down_vm(x) != NULL)
		return TURNS_MS;
	if (x->kind == ALARM_PROTECTION)
		return EPISODE_TOGETHER_MS;
	if (conf->alarms.min_duration_ms == 0)
		return 0;
	if (x->kind == ALARM_HOST_DOWN)
		return conf->clusters[x->cluster].on_host_down == ON_AUTO ?
		    PROOF_MS :
		    0;
	if (x->kind == ALARM_UNFINISHED)
		return SYMPTOM_MS;
	return alarm_may_follow(x) ? SYMPTOM_MS : 0;
}

bool
episode_is_current(const struct model *m, const struct alarm *x)
{
	const char *why;

	return x->on &&
	    (x->service == NULL ||
		(service_fails(x->service->state) &&
		    !service_is_stale(m, x->service) &&
		    service_excuse(m, x->service, &why) == SERVICE_OK));
}

bool
episode_stands_alone(const struct escalation *e, const struct episode *p)
{
	return p->x->cause == CAUSE_OWN &&
	    !episode_repeats_boot_wait(e, p->x) &&
	    notice_since_ms(e->model, p->since_ms) >=
	    patience_ms(model_conf(e->model), p->x);
}

static bool
is_for(const struct escalation *e, const struct conf_reaction *r,
    const struct episode *p)
{
	return episode_audience(r) == AUDIENCE_ALARMS ||
	    episode_stands_alone(e, p);
}

bool
episode_concerns(const struct escalation *e, const struct conf_reaction *r,
    const struct episode *p)
{
	return p->x != NULL && episode_is_current(e->model, p->x) &&
	    applies(model_conf(e->model), r, p) &&
	    (episode_audience(r) == AUDIENCE_ALARMS ||
		p->x->cause == CAUSE_OWN);
}

enum update { UPDATE_NEWS, UPDATE_FOR_PEOPLE };

static bool
wants(const struct conf_reaction *r, enum update update)
{
	return update == UPDATE_NEWS || episode_is_mail_or_webhook(r);
}

/* To those that have had the alarm. */
static void
send_update(const struct escalation *e, struct episode *p, enum update update)
{
	const struct conf *conf = model_conf(e->model);

	for (size_t i = 0; i < conf->nreactions; i++) {
		const struct conf_reaction *r = &conf->reactions[i];

		if (wants(r, update) && has_notified(conf, i, p) &&
		    is_for(e, r, p) && within_limit(e, r, p))
			episode_deliver(e, i, p, false);
	}
}

/* Likewise. An incident's all-clear is enough for a reader of mails, but a
 * program may wait for the end of each alarm that it has had. A surge ends only
 * because somebody has acknowledged it. */
static void
send_end(const struct escalation *e, struct episode *p, const char *event,
    bool has_all_clear)
{
	const struct conf *conf = model_conf(e->model);

	for (size_t i = 0; i < conf->nreactions; i++) {
		const struct conf_reaction *r = &conf->reactions[i];
		bool is_needless = (has_all_clear || p->kind == ALARM_SURGE) &&
		    r->type == REACT_MAIL &&
		    episode_audience(r) == AUDIENCE_INCIDENTS;

		if (r->type == REACT_SCRIPT && p->ended_for_scripts)
			continue;
		if (has_notified(conf, i, p) && !episode_hand_over(e, i, p) &&
		    r->recovery && !is_needless)
			episode_react(e, r, p, event, false);
	}
}

/* The first reason is often one that passes, such as "it may be booting". The
 * later one names the command that the operator must run. */
static void
send_new_reason(const struct escalation *e, struct episode *p)
{
	const struct mono now = model_now(e->model);

	if (p->nreasons == 0 || !mono_reached(p->next_reason, now) ||
	    !episode_add_reason(p, p->shape))
		return;
	p->next_reason = mono_add_ms(now, UPDATE_MS);
	episode_record(e, p);
	send_update(e, p, UPDATE_NEWS);
}

static int64_t
age_of(const struct escalation *e, const struct episode *p)
{
	return model_wall_ms(e->model) - p->since_ms + 1;
}

/* Does the runs below that age. */
static void
escalate(const struct escalation *e, struct episode *p, int64_t age,
    enum update update)
{
	const struct conf *conf = model_conf(e->model);
	int64_t was[AUDIENCES];
	bool is_first = false;

	memcpy(was, p->done_ms, sizeof was);
	for (size_t i = 0; i < conf->nreactions; i++) {
		const struct conf_reaction *r = &conf->reactions[i];
		int64_t done = was[episode_audience(r)];
		bool is_first_run = runs_before(r, done) == 0, allowed;

		/* A check that is broken or only warns restarts nothing. */
		if (runs_before(r, age) <= runs_before(r, done) ||
		    !applies(conf, r, p) || !is_for(e, r, p) ||
		    (r->type <= REACT_BALANCE && p->kind == ALARM_SERVICE &&
			p->x->level != NOTE_ALARM))
			continue;
		p->done_ms[episode_audience(r)] = age;
		is_first |= done == 0;
		allowed = wants(r, update) &&
		    !episode_is_covered(e, r, p, is_first_run) &&
		    within_limit(e, r, p);
		if (allowed || is_first_run)
			p->actions[i].is_withheld = !allowed;
		if (allowed)
			episode_deliver(e, i, p, is_first_run);
	}
	if (is_first) {
		episode_add_reason(p, p->shape);
		p->next_reason = mono_add_ms(model_now(e->model), UPDATE_MS);
	}
	if (memcmp(was, p->done_ms, sizeof was) != 0)
		episode_record(e, p);
}

/* For scripts and restarts, an acknowledgement holds whatever follows. */
static void
escalate_by_age(const struct escalation *e, struct episode *p)
{
	if (!p->x->acked)
		escalate(e, p, age_of(e, p), UPDATE_NEWS);
	else if (episode_outgrows_ack(e, p))
		escalate(e, p, age_of(e, p), UPDATE_FOR_PEOPLE);
}

/* Its result is sent even if somebody has acknowledged its beginning. */
static void
escalate_incident(const struct escalation *e, struct episode *p,
    const struct incident *i)
{
	bool is_first = p->sent_stage == STAGE_NONE;

	if (episode_take_news(e, p, i)) {
		if (is_first)
			escalate(e, p, 1, UPDATE_NEWS);
		if (p->sent_stage == STAGE_OVER) {
			send_end(e, p, "recovery", is_first);
			p->ended_for_scripts = true;
		} else if (!is_first) {
			send_update(e, p,
			    episode_is_empty_relapse(i) ? UPDATE_FOR_PEOPLE :
							  UPDATE_NEWS);
		}
		episode_record(e, p);
	}
	if (p->sent_stage != STAGE_NONE && p->sent_stage != STAGE_OVER &&
	    !p->x->silenced && !i->repaired)
		escalate_by_age(e, p);
}

/* --- Each turn --- */

/* An episode stays severe. But HA is unarmed for as long as a peer is away, and
 * each loss of guard in that time may leave all VMs down. */
static bool
has_worsened(const struct episode *p, const struct alarm *x, const char *text)
{
	return x->level == NOTE_ALARM &&
	    (!p->severe ||
		(p->kind == ALARM_HA_UNARMED && strcmp(p->text, text) != 0));
}

static void
follow(struct escalation *e, const struct alarm *x)
{
	const char *item = x->item != NULL ? x->item : "";
	struct episode *p = episode_obtain(e, x->kind, x->cluster, x->name,
	    x->service != NULL ? x->service->check->name : item);
	int64_t now = model_wall_ms(e->model);
	char sentence[700], text[sizeof sentence];
	uint64_t shape;

	alarm_sentence(x, sentence, sizeof sentence);
	utf8_clean(text, sizeof text, sentence, strlen(sentence));
	episode_match_alarm(e, p, x);
	if (x->on || !p->open)
		p->seen_ms = now;
	/* A warning that becomes an alarm escalates from the start. */
	if (p->open && has_worsened(p, x, text)) {
		p->open = false;
		episode_record(e, p);
	}
	if (!p->open) {
		p->severe = x->level == NOTE_ALARM || x->kind == ALARM_INCIDENT;
		p->since_ms = now;
		memset(p->done_ms, 0, sizeof p->done_ms);
		p->sent_stage = STAGE_NONE;
		p->written_ms = 0;
		p->nreasons = 0;
		p->told_ms = p->urgent_ms = 0;
	}
	p->open = true;
	p->grace_ms = 0;
	p->alarm = x->id;
	p->x = x;
	p->in_incident = x->cause == CAUSE_INCIDENT;
	p->service = x->service;
	x_replace(&p->text, text);
	p->host =
	    x->host != MODEL_NONE ? model_host(e->model, x->host)->name : "";
	p->is_gap = x->gap != GAP_NONE;
	shape = openlist_shape(text, x->name, p->is_gap ? x->item : NULL);
	p->unshared |=
	    p->told.is_open && x->service == NULL && shape != p->shape;
	p->shape = shape;
	if (x->on) {
		p->urgency = urgency_of(e->alarms, x, e->model);
		p->loss = urgency_loss(e->alarms, x, e->model);
	}
	episode_note_ack(e, p);
	if (episode_incident(e, p) != NULL) {
		escalate_incident(e, p, episode_incident(e, p));
	} else if (!x->silenced && episode_is_current(e->model, x)) {
		if (p->kind == ALARM_HA_TROUBLE && !x->acked)
			send_new_reason(e, p);
		escalate_by_age(e, p);
	}
	if (episode_is_current(e->model, x) && episode_needs_update(e, p)) {
		episode_note_told(e, p);
		send_update(e, p, UPDATE_FOR_PEOPLE);
		episode_record(e, p);
	}
	if (p->unshared)
		episode_share(e, p);
	if (now - p->written_ms >= RENEW_MS)
		episode_record(e, p);
}

struct fault_search {
	const char *item; /* "": any */
	bool found;
};

static void
match_fault(void *arg, const struct health_fault *f)
{
	struct fault_search *s = arg;

	s->found |= s->item[0] == '\0' || strcmp(s->item, f->item) == 0;
}

static bool
lacks_failover(const struct model *m, const struct vm *vm)
{
	struct vmgaps all;

	vmgaps_of(&all, m, vm);
	return all.lacks_failover;
}

/* An alarm also ends when its subject is lost or no longer watched, or when its
 * health item fails at another level. */
static bool
has_recovered(const struct model *m, const struct episode *p)
{
	const struct uuid any = { { 0 } };
	const struct vm *vm = model_vm_alike(m, p->cluster, &any, p->subject);
	uint32_t host = conf_find_host(model_conf(m), p->subject);
	struct fault_search fault = { p->detail, false };

	if (p->kind == ALARM_SERVICE)
		return p->service != NULL && p->service->state == SERVICE_OK;
	if (p->kind == ALARM_VM_DOWN || p->kind == ALARM_VM_MISSING ||
	    p->kind == ALARM_VM_CRASHED || p->kind == ALARM_VM_PAUSED)
		return vm != NULL && vm_runs(vm);
	if (p->alarm == 0 ? p->kind == ALARM_PROTECTION :
			    p->loss == VMGAP_FAILOVER && p->is_gap)
		return vm != NULL && vm_runs(vm) && !lacks_failover(m, vm);
	if (host == CONF_NO_HOST)
		return lost_find(m, p->cluster, p->subject) == NULL;
	if (p->kind == ALARM_HEALTH || p->kind == ALARM_DEGRADED)
		health_faults(m, host, match_fault, &fault);
	return model_host(m, host)->health == HOST_LIVE && !fault.found;
}

/* Whether this guard cannot tell if a recalled alarm still holds. A stand-in
 * cannot see all alarms of the guard that it stands in for. */
static bool
cannot_check(const struct escalation *e, const struct episode *p)
{
	bool of_peer = p->kind == ALARM_PROTECTION || p->kind == ALARM_REPLICA;
	bool of_host = p->kind == ALARM_HEALTH || p->kind == ALARM_DEGRADED ||
	    p->kind == ALARM_SERVICE;

	FOR_EACH_HOST (h, e->model)
		if (h->cluster == p->cluster && h->health != HOST_LIVE &&
		    (of_peer || (of_host && strcmp(h->name, p->subject) == 0)))
			return true;
	return p->inherited && e->journal.put == NULL;
}

static void
finish(const struct escalation *e, struct episode *p)
{
	p->open = false;
	p->has_recovered = has_recovered(e->model, p);
	episode_record(e, p);
	episode_share(e, p);
	if (p->sent_stage != STAGE_OVER &&
	    !(p->inherited && e->journal.put == NULL))
		send_end(e, p, p->has_recovered ? "recovery" : "ended",
		    p->in_incident);
}

/* One that has ended stays until people know that. */
static bool
is_needed(const struct escalation *e, const struct episode *p)
{
	for (size_t i = 0; i < model_conf(e->model)->nreactions; i++)
		if (p->actions[i].news != NEWS_NONE)
			return true;
	return p->open || p->has_changed;
}

static bool
is_followed(const struct escalation *e, const struct alarm *x)
{
	return x != NULL && x->state == ALARM_ACTIVE && x->name != NULL &&
	    conf_about(model_conf(e->model), e->cluster, x->cluster);
}

void
escalation_turn(struct escalation *e)
{
	const struct conf *conf = model_conf(e->model);
	const struct alarm *v[ALARMS_LIVE_MAX];
	size_t n = alarms_list(e->alarms, v, ALARMS_LIVE_MAX), kept = 0;

	/* First for all, as one alarm's message may list the others. */
	for (size_t i = 0; i < e->n; i++) {
		const struct alarm *x = alarms_find(e->alarms, e->v[i]->alarm);

		e->v[i]->x = is_followed(e, x) ? x : NULL;
	}
	for (size_t i = 0; i < n; i++)
		if (is_followed(e, v[i]))
			follow(e, v[i]);
	for (size_t i = 0; i < conf->nreactions; i++)
		episode_send_bundles(e, i);
	episode_send_reminders(e);
	for (size_t i = 0; i < e->n; i++) {
		struct episode *p = e->v[i];

		if (!p->open || p->x != NULL)
			continue;
		if (p->alarm == 0 && cannot_check(e, p))
			episode_await(e, p);
		else if (model_wall_ms(e->model) >= p->grace_ms)
			finish(e, p);
	}
	for (uint32_t i = 0; i < conf->nclusters; i++)
		if (conf_about(conf, e->cluster, i))
			digest_turn(e, i);
	for (size_t i = 0; i < e->n; i++)
		if (is_needed(e, e->v[i]))
			e->v[kept++] = e->v[i];
		else
			episode_free(e->v[i]);
	e->n = kept;
}
