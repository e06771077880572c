/* Keeps episodes beyond one guard. The history carries them over a restart. It
 * is each host's own, so the journal carries them over a move: a NOTICE_SENT
 * holds the same span. Its data is "ended", or "DONE [DONE STAGE DOWN [COUNT
 * TOLD URGENT CALM_ACK [ACK BY]]]". */
#include "core/monitor/episode.h"

#include <inttypes.h>
#include <stdio.h>

#include "core/base/hash.h"
#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/monitor/digest.h"
#include "core/protect/hostfault.h"

/* On a new host, checks must first fail again, with all their retries. */
enum { RECALL_MS = 60000, RECHECK_MS = 300000 };

void
episode_free(struct episode *p)
{
	x_free(p->subject);
	x_free(p->detail);
	x_free(p->text);
	x_free(p->sent);
	x_free(p);
}

void
escalation_free(struct escalation *e)
{
	for (size_t i = 0; i < e->n; i++)
		episode_free(e->v[i]);
	x_free(e->v);
	x_free(e->digests);
}

struct episode *
episode_obtain(struct escalation *e, enum alarm_kind kind, uint32_t cluster,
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
	    sizeof *p + model_conf(e->model)->nreactions * sizeof *p->actions);
	*p = (struct episode){ kind, cluster, x_strdup(subject), .host = "",
		.detail = x_strdup(detail), .unchanged = model_now(e->model) };
	e->v = x_grow(e->v, e->n, &e->cap, size);
	memmove(&e->v[low + 1], &e->v[low], (e->n++ - low) * size);
	return e->v[low] = p;
}

void
episode_name(char out[SPAN_TEXT_MAX], const struct episode *p)
{
	snprintf(out, SPAN_TEXT_MAX, "%s%s%s", alarm_kind_name(p->kind),
	    p->detail[0] != '\0' ? "/" : "", p->detail);
}

bool
episode_add_reason(struct episode *p, uint64_t hash)
{
	for (size_t i = 0; i < p->nreasons; i++)
		if (p->reasons[i] == hash)
			return false;
	if (p->nreasons == EPISODE_REASONS)
		return false;
	p->reasons[p->nreasons++] = hash;
	return true;
}

/* --- Writing --- */

static void
put_span(const struct escalation *e, const struct episode *p,
    const struct span_sink *to)
{
	char ack[24 + ALARM_BY] = "";
	char name[SPAN_TEXT_MAX], data[160 + sizeof ack];

	episode_name(name, p);
	if (p->ack_ms != 0)
		snprintf(ack, sizeof ack, " %" PRId64 " %s", p->ack_ms,
		    p->acked_by);
	if (!p->open)
		snprintf(data, sizeof data, "ended");
	else
		snprintf(data, sizeof data,
		    "%" PRId64 " %" PRId64 " %d %zu %u %" PRId64 " %" PRId64
		    " %" PRId64 "%s",
		    p->done_ms[AUDIENCE_ALARMS], p->done_ms[AUDIENCE_INCIDENTS],
		    (int)p->sent_stage, p->sent_down, p->sent_count, p->told_ms,
		    p->urgent_ms, p->calm_ack_ms, ack);
	to->put(to->arg,
	    &(struct span){ "alarm",
		model_conf(e->model)->clusters[p->cluster].name, p->subject,
		name, p->severe ? "alarm" : "warning", p->text, data,
		p->since_ms, p->seen_ms });
}

void
episode_record(const struct escalation *e, struct episode *p)
{
	p->written_ms = model_wall_ms(e->model);
	put_span(e, p, &e->history);
}

bool
episode_is_cut_off(const struct model *m)
{
	uint32_t self = conf_self(model_conf(m));

	return self != CONF_NO_HOST &&
	    hostfault_is_on(m, model_host(m, self), HOSTFAULT_UPLINK);
}

/* The next guard must send again what no receiver has accepted. */
void
episode_share(const struct escalation *e, struct episode *p)
{
	const struct notification about = episode_facts(e, p, "");
	struct buf line = BUF_INIT(BUF_UNLIMITED);
	char name[SPAN_TEXT_MAX];
	uint64_t hash =
	    hash_more(HASH_START, p->subject, strlen(p->subject) + 1);

	if (e->journal.put == NULL ||
	    (p->open &&
		(outbox_has(e->outbox, &about) ||
		    episode_is_cut_off(e->model))))
		return;
	p->unshared = false;
	snprintf(name, sizeof name, "%s/%016" PRIx64, about.kind,
	    hash_more(hash, p->detail, strlen(p->detail)));
	put_span(e, p, &(struct span_sink){ span_collect, &line });
	notice_keep(e->model,
	    (struct notice){
		NOTICE_SENT, p->cluster, name, p->open ? line.p : NULL, 0 },
	    &e->journal);
	buf_free(&line);
}

/* --- Taking over --- */

static void
read_data(struct episode *p, const char *data)
{
	char *words = x_strdup(data), *rest = words;
	int64_t all = span_number(str_cut_word(&rest));

	p->done_ms[AUDIENCE_ALARMS] = all;
	p->done_ms[AUDIENCE_INCIDENTS] =
	    *rest != '\0' ? span_number(str_cut_word(&rest)) : all;
	p->sent_stage = (enum stage)(span_number(str_cut_word(&rest)) % STAGES);
	p->sent_down = (size_t)span_number(str_cut_word(&rest));
	p->sent_count = (unsigned)span_number(str_cut_word(&rest));
	p->told_ms = span_number(str_cut_word(&rest));
	p->urgent_ms = span_number(str_cut_word(&rest));
	p->calm_ack_ms = span_number(str_cut_word(&rest));
	p->ack_ms = span_number(str_cut_word(&rest));
	snprintf(p->acked_by, sizeof p->acked_by, "%s", rest);
	x_free(words);
}

const char *
escalation_acked_by(const struct span *s)
{
	enum { NUMBERS = 9 };
	const char *at = s->data;

	for (int i = 0; i < NUMBERS; i++) {
		if ((at = strchr(at, ' ')) == NULL)
			return NULL;
		at++;
	}
	return at;
}

void
episode_match_alarm(const struct escalation *e, struct episode *p,
    const struct alarm *x)
{
	int64_t ack_ms;

	if (p->open && p->alarm == 0)
		alarms_resume(e->alarms, x->id, p->since_ms, p->ack_ms,
		    p->acked_by);
	ack_ms = x->acked && x->kind != ALARM_INCIDENT ? x->acked_wall_ms : 0;
	if (ack_ms == p->ack_ms)
		return;
	p->ack_ms = ack_ms;
	memcpy(p->acked_by, x->acked_by, sizeof p->acked_by);
	p->written_ms = 0;
	p->unshared |= p->told_ms != 0;
}

void
episode_await(const struct escalation *e, struct episode *p)
{
	p->grace_ms = model_wall_ms(e->model) +
	    alarms_hold_ms(e->alarms, p->kind) +
	    (p->inherited && p->kind == ALARM_SERVICE ? RECHECK_MS : RECALL_MS);
}

static void
recall(struct escalation *e, const struct span *s, bool inherited)
{
	uint32_t cluster = conf_find_cluster(model_conf(e->model), s->cluster);
	size_t n = strcspn(s->name, "/");
	enum alarm_kind kind = alarm_kind_named(s->name, n);
	struct episode *p;

	digest_recall(e, s);
	if (!span_is(s, "alarm") || strcmp(s->data, "ended") == 0 ||
	    kind == ALARM_NKINDS || cluster == CONF_NO_CLUSTER ||
	    !conf_about(model_conf(e->model), e->cluster, cluster))
		return;
	p = episode_obtain(e, kind, cluster, s->subject,
	    s->name + n + (s->name[n] == '/'));
	if (inherited && p->open && p->seen_ms >= s->seen_ms)
		return;
	x_replace(&p->text, s->text);
	read_data(p, s->data);
	p->open = true;
	p->inherited = inherited;
	p->unshared = !inherited;
	p->severe = strcmp(s->state, "alarm") == 0;
	p->since_ms = s->since_ms;
	p->seen_ms = s->seen_ms;
	p->shape = openlist_shape(p->text, p->subject, NULL);
	episode_add_reason(p, p->shape);
	p->is_recalled = p->done_ms[AUDIENCE_INCIDENTS] > 0;
	if (p->is_recalled)
		p->told = (struct episode_mark){ p->sent_stage != STAGE_OVER,
			p->severe,
			p->urgent_ms != 0 ? URGENCY_ACT_NOW : URGENCY_NONE,
			p->shape };
	episode_await(e, p);
}

void
escalation_recall(struct escalation *e, const struct span *s)
{
	recall(e, s, false);
}

static void
inherit(struct escalation *e, const struct notice *n)
{
	char *line = x_strndup(n->text, strcspn(n->text, "\n"));
	const char *fields[SPAN_FIELDS];
	struct span s;

	span_split(fields, line);
	s = span_of(fields);
	recall(e, &s, true);
	x_free(line);
}

void
escalation_take_over(struct escalation *e, const struct host *self)
{
	const struct notice *last =
	    notice_find(e->model, NOTICE_SENDER, self->cluster, "");
	struct notice n = { NOTICE_SENT, self->cluster, .name = "" };

	if (last != NULL && strcmp(last->text, self->name) != 0)
		e->handover_ms = notice_at_ms(last);
	if (e->digests != NULL &&
	    e->digests[self->cluster].recalled_ms < e->handover_ms)
		e->digests[self->cluster].is_owed = false;
	for (size_t i = 0; i < e->n; i++)
		if (e->v[i]->open && e->v[i]->seen_ms < e->handover_ms) {
			e->v[i]->open = e->v[i]->told.is_open = false;
			episode_record(e, e->v[i]);
		}
	while (notice_step(e->model, &n))
		inherit(e, &n);
	if (e->journal.put != NULL)
		notice_keep(e->model,
		    (struct notice){
			NOTICE_SENDER, self->cluster, "", self->name, 0 },
		    &e->journal);
}
