/* An action's runs fall at fixed ages of its alarm. So one number, the age up
 * to which they are done, carries an escalation over a restart of guard. */
#include "core/monitor/escalation.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "core/base/globs.h"
#include "core/base/hash.h"
#include "core/base/mem.h"
#include "core/base/utf8.h"
#include "core/protect/health.h"

enum {
	RENEW_MS = 60000,
	RECALL_MS = 60000,
	UPDATE_MS = 30000,
	REASONS_MAX = 8
};

struct episode {
	enum alarm_kind kind;
	uint32_t cluster;
	char *subject, *host, *text;
	char *detail; /* its check or its health item, or "" */
	const struct service *service;
	bool open, met, severe;
	int64_t since_ms, seen_ms, written_ms;
	int64_t done_ms;  /* runs at a lower age are done */
	int64_t grace_ms; /* a recalled alarm may return until then */
	uint64_t reasons[REASONS_MAX]; /* hashes of the texts that were sent */
	size_t nreasons;
	struct mono next_reason;
	bool withheld[]; /* by action: by its limit, so no recovery is due */
};

static void
episode_free(struct episode *p)
{
	x_free(p->subject);
	x_free(p->detail);
	x_free(p->host);
	x_free(p->text);
	x_free(p);
}

void
escalation_free(struct escalation *e)
{
	for (size_t i = 0; i < e->n; i++)
		episode_free(e->v[i]);
	x_free(e->v);
}

static struct episode *
obtain(struct escalation *e, enum alarm_kind kind, uint32_t cluster,
    const char *subject, const char *detail)
{
	const size_t size = sizeof(struct episode *);
	struct episode *p;
	size_t low = 0;

	for (size_t high = e->n; low < high;) {
		size_t middle = low + (high - low) / 2;
		int order;

		p = e->v[middle];
		if ((order = (int)p->kind - (int)kind) == 0 &&
		    (order = (int)p->cluster - (int)cluster) == 0 &&
		    (order = strcmp(p->subject, subject)) == 0 &&
		    (order = strcmp(p->detail, detail)) == 0)
			return p;
		if (order < 0)
			low = middle + 1;
		else
			high = middle;
	}
	p = x_calloc(1,
	    sizeof *p + model_conf(e->model)->nreactions * sizeof(bool));
	*p = (struct episode){ kind, cluster, x_strdup(subject),
		.host = x_strdup(""), .detail = x_strdup(detail) };
	e->v = x_grow(e->v, e->n, &e->cap, size);
	memmove(&e->v[low + 1], &e->v[low], (e->n++ - low) * size);
	return e->v[low] = p;
}

static void
name_of(char out[SPAN_TEXT_MAX], const struct episode *p)
{
	snprintf(out, SPAN_TEXT_MAX, "%s%s%s", alarm_kind_name(p->kind),
	    p->detail[0] != '\0' ? "/" : "", p->detail);
}

static void
record(const struct escalation *e, struct episode *p)
{
	char name[SPAN_TEXT_MAX], done[24] = "ended";

	name_of(name, p);
	if (p->open)
		snprintf(done, sizeof done, "%" PRId64, p->done_ms);
	p->written_ms = model_wall_ms(e->model);
	e->history.put(e->history.arg,
	    &(struct span){ "alarm",
		model_conf(e->model)->clusters[p->cluster].name, p->subject,
		name, p->severe ? "alarm" : "warning", p->text, done,
		p->since_ms, p->seen_ms });
}

/* False if it has had this text, or too many. A number that changes, such as a
 * replica's age, is no new reason. */
static bool
add_reason(struct episode *p)
{
	uint64_t hash = HASH_START;

	for (const char *s = p->text; *s != '\0'; s++)
		if (*s < '0' || *s > '9')
			hash = hash_more(hash, s, 1);
	for (size_t i = 0; i < p->nreasons; i++)
		if (p->reasons[i] == hash)
			return false;
	if (p->nreasons == REASONS_MAX)
		return false;
	p->reasons[p->nreasons++] = hash;
	return true;
}

void
escalation_recall(struct escalation *e, const struct span *s)
{
	uint32_t cluster = conf_find_cluster(model_conf(e->model), s->cluster);
	size_t n = strcspn(s->name, "/");

	if (!span_is(s, "alarm") || strcmp(s->data, "ended") == 0 ||
	    cluster == CONF_NO_CLUSTER ||
	    !conf_about(model_conf(e->model), e->cluster, cluster))
		return;
	for (enum alarm_kind k = 0; k < ALARM_NKINDS; k++) {
		struct episode *p;

		if (strlen(alarm_kind_name(k)) != n ||
		    strncmp(alarm_kind_name(k), s->name, n) != 0)
			continue;
		p = obtain(e, k, cluster, s->subject,
		    s->name + n + (s->name[n] == '/'));
		x_replace(&p->text, s->text);
		add_reason(p);
		p->open = true;
		p->severe = strcmp(s->state, "alarm") == 0;
		p->since_ms = s->since_ms;
		p->seen_ms = s->seen_ms;
		p->done_ms = span_number(s->data);
		p->grace_ms = model_wall_ms(e->model) + RECALL_MS +
		    alarms_hold_ms(e->alarms, k);
	}
}

static bool
applies(const struct conf *conf, const struct conf_reaction *r,
    const struct episode *p)
{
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

	name_of(name, p);
	q = quota_of_alarm(r, model_conf(e->model)->clusters[p->cluster].name,
	    p->subject, name);
	if (!quotas_allow(e->quotas, &q, model_wall_ms(e->model)))
		return false;
	quotas_count(e->quotas, &q, model_wall_ms(e->model));
	return true;
}

static void
react(const struct escalation *e, const struct conf_reaction *r,
    const struct episode *p, const char *event, const struct alarm *x)
{
	const char *level = p->severe ? "alarm" : "warning";
	char text[SPAN_TEXT_MAX];

	snprintf(text, sizeof text, "[%s] %s%s", x != NULL ? level : event,
	    x != NULL ? "" : "was: ", p->text);
	e->react(e->history.arg, r,
	    &(struct notification){ event, level, alarm_kind_name(p->kind),
		model_conf(e->model)->clusters[p->cluster].name, p->subject,
		p->host, p->kind == ALARM_SERVICE ? p->detail : "",
		p->kind == ALARM_SERVICE ? "" : p->detail, text,
		.wall_ms = model_wall_ms(e->model) },
	    x);
}

static bool
has_notified(const struct conf *conf, size_t action, const struct episode *p)
{
	const struct conf_reaction *r = &conf->reactions[action];

	return r->type > REACT_BALANCE && applies(conf, r, p) &&
	    runs_before(r, p->done_ms) > 0 && !p->withheld[action];
}

/* The first reason is often one that passes, such as "it may be booting". The
 * later one names the command that the operator must run. */
static void
send_new_reason(const struct escalation *e, struct episode *p,
    const struct alarm *x)
{
	const struct conf *conf = model_conf(e->model);
	const struct mono now = model_now(e->model);

	if (!mono_reached(p->next_reason, now) || !add_reason(p))
		return;
	p->next_reason = mono_add_ms(now, UPDATE_MS);
	record(e, p);
	for (size_t i = 0; i < conf->nreactions; i++)
		if (has_notified(conf, i, p) &&
		    within_limit(e, &conf->reactions[i], p))
			react(e, &conf->reactions[i], p, "alarm", x);
}

static void
escalate(const struct escalation *e, struct episode *p, const struct alarm *x)
{
	const struct conf *conf = model_conf(e->model);
	int64_t now = model_wall_ms(e->model), done = p->done_ms,
		age = now - p->since_ms + 1;

	if (p->kind == ALARM_HA_TROUBLE && done > 0)
		send_new_reason(e, p, x);
	for (size_t i = 0; i < conf->nreactions; i++) {
		const struct conf_reaction *r = &conf->reactions[i];
		bool allowed;

		/* A check that is broken or only warns restarts nothing. */
		if (runs_before(r, age) <= runs_before(r, done) ||
		    !applies(conf, r, p) ||
		    (r->type <= REACT_BALANCE && x->kind == ALARM_SERVICE &&
			x->level != NOTE_ALARM))
			continue;
		p->done_ms = age;
		allowed = within_limit(e, r, p);
		if (allowed || runs_before(r, done) == 0)
			p->withheld[i] = !allowed;
		if (allowed)
			react(e, r, p, "alarm", x);
	}
	if (done == 0 && p->done_ms > 0) {
		add_reason(p);
		p->next_reason = mono_add_ms(model_now(e->model), UPDATE_MS);
	}
	if (p->done_ms != done)
		record(e, p);
}

static bool
is_current(const struct model *m, const struct alarm *x)
{
	const char *why;

	return x->on &&
	    (x->service == NULL ||
		(service_fails(x->service->state) &&
		    !service_is_stale(m, x->service) &&
		    service_excuse(m, x->service, &why) == SERVICE_OK));
}

static void
follow(struct escalation *e, const struct alarm *x)
{
	const char *item = x->item != NULL ? x->item : "";
	struct episode *p = obtain(e, x->kind, x->cluster, x->name,
	    x->service != NULL ? x->service->check->name : item);
	int64_t now = model_wall_ms(e->model);
	char sentence[700], text[sizeof sentence];

	if (x->on || !p->open)
		p->seen_ms = now;
	/* A warning that becomes an alarm escalates from the start. */
	if (p->open && !p->severe && x->level == NOTE_ALARM) {
		p->open = false;
		record(e, p);
	}
	if (!p->open) {
		p->severe = x->level == NOTE_ALARM;
		p->since_ms = now;
		p->done_ms = p->written_ms = 0;
		p->nreasons = 0;
	}
	p->open = p->met = true;
	p->grace_ms = 0;
	p->service = x->service;
	alarm_sentence(x, sentence, sizeof sentence);
	utf8_clean(text, sizeof text, sentence, strlen(sentence));
	x_replace(&p->text, text);
	x_replace(&p->host,
	    x->host != MODEL_NONE ? model_host(e->model, x->host)->name : "");
	if (!x->acked && !x->silenced && is_current(e->model, x))
		escalate(e, p, x);
	if (now - p->written_ms >= RENEW_MS)
		record(e, p);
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

/* An alarm also ends when its subject is no longer watched, or when its health
 * item fails at another level. */
static bool
has_recovered(const struct model *m, const struct episode *p)
{
	const struct uuid any = { { 0 } };
	const struct vm *vm = model_vm_alike(m, p->cluster, &any, p->subject);
	uint32_t host = conf_find_host(model_conf(m), p->subject);
	struct fault_search fault = { p->detail, false };

	if (p->kind == ALARM_SERVICE)
		return p->service != NULL && p->service->state == SERVICE_OK;
	if (p->kind == ALARM_VM_MISSING || p->kind == ALARM_VM_CRASHED)
		return vm != NULL && vm_runs(vm);
	if (host == CONF_NO_HOST)
		return true;
	if (p->kind == ALARM_HEALTH || p->kind == ALARM_DEGRADED)
		health_faults(m, host, match_fault, &fault);
	return model_host(m, host)->health == HOST_LIVE && !fault.found;
}

static void
finish(const struct escalation *e, struct episode *p)
{
	const struct conf *conf = model_conf(e->model);

	p->open = false;
	record(e, p);
	for (size_t i = 0; i < conf->nreactions; i++) {
		const struct conf_reaction *r = &conf->reactions[i];

		if (r->recovery && has_notified(conf, i, p))
			react(e, r, p,
			    has_recovered(e->model, p) ? "recovery" : "ended",
			    NULL);
	}
}

void
escalation_turn(struct escalation *e)
{
	const struct alarm *v[ALARMS_LIVE_MAX];
	size_t n = alarms_list(e->alarms, v, ALARMS_LIVE_MAX), kept = 0;
	int64_t now = model_wall_ms(e->model);

	for (size_t i = 0; i < n; i++)
		if (v[i]->state == ALARM_ACTIVE && v[i]->name != NULL &&
		    conf_about(model_conf(e->model), e->cluster, v[i]->cluster))
			follow(e, v[i]);
	for (size_t i = 0; i < e->n; i++) {
		struct episode *p = e->v[i];

		if (p->open && !p->met && now >= p->grace_ms)
			finish(e, p);
		p->met = false;
		if (p->open)
			e->v[kept++] = p;
		else
			episode_free(p);
	}
	e->n = kept;
}
