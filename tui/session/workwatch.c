/* When a session asks for the jobs of others, and reviews and logs incidents.
 */
#include "tui/session/workwatch.h"

#include <stdio.h>
#include <string.h>

#include "core/alarms/incident_review.h"
#include "core/base/hash.h"
#include "core/base/mem.h"
#include "core/ha/failover.h"

enum { EVERY_MS = 1000, UNANSWERED_MS = 10000, JOBS = 20, DAY_MS = 86400000 };

/* A query also brings the journal's notices, sooner than its own round does. */
bool
workwatch_asks(struct workwatch *x, struct ledger_filter *f,
    const struct model *m, struct mono *deadline)
{
	struct mono due =
	    mono_add_ms(x->asked, x->query != 0 ? UNANSWERED_MS : EVERY_MS);
	bool wanted = x->shown || notice_next(m, NOTICE_STARTING, NULL) != NULL;

	for (size_t i = 0; i < x->others.n; i++)
		wanted |= x->others.v[i]->goal != NULL &&
		    x->others.v[i]->state == JOB_RUNNING;
	/* A failover must know which VMs they hold. */
	FOR_EACH_HOST (h, m)
		wanted |= failover_is_due(h, m);
	if (!wanted || !x->followed)
		return false;
	if (!mono_reached(due, loop_now())) {
		mono_lower(deadline, due);
		return false;
	}
	x->asked = loop_now();
	*f = (struct ledger_filter){ .since_ms = loop_wall_ms() - DAY_MS,
		.limit = JOBS };
	return true;
}

/* In the sandbox, a notice that needs no renewal only stands in for guard. */
static bool
has_guard(const struct model *m, uint32_t cluster)
{
	const struct notice *n = notice_find(m, NOTICE_GUARD, cluster, "");

	return n != NULL &&
	    (!model_conf(m)->sim.sandbox ||
		n->until_ms - model_wall_ms(m) < DAY_MS);
}

void
workwatch_review(struct workwatch *x, const struct model *m,
    const struct notice_sink *to, bool urgent)
{
	if (!urgent && mono_diff_ms(loop_now(), x->reviewed) < EVERY_MS)
		return;
	x->reviewed = loop_now();
	for (uint32_t i = 0; i < model_conf(m)->nclusters; i++) {
		bool is_guarded = has_guard(m, i);

		if (!is_guarded || urgent)
			incident_review(&(struct incident_review){
			    m, i, *to, .only_failures = is_guarded });
	}
}

static uint64_t
hash_of(const struct incident *i)
{
	char state[NOTICE_KEY];

	snprintf(state, sizeof state, "%u %u %d %zu %.200s", i->cluster,
	    i->count, i->repaired, i->fates[FATE_RUNNING], i->id);
	return hash_more(HASH_START, state, strlen(state));
}

static bool
has_logged(const struct workwatch *x, uint64_t hash)
{
	for (size_t k = 0; k < x->nlines; k++)
		if (x->lines[k] == hash)
			return true;
	return false;
}

void
workwatch_log(struct workwatch *x, struct session *s)
{
	struct incidents all = { .n = 0 };
	char title[INCIDENT_TEXT];
	uint64_t *lines;
	size_t n = 0;

	if (mono_diff_ms(loop_now(), x->logged) < EVERY_MS)
		return;
	x->logged = loop_now();
	incidents_read(&all, s->model);
	lines = x_calloc(all.n + 1, sizeof *lines);
	for (size_t k = 0; k < all.n; k++) {
		const struct incident *i = &all.v[k];
		bool is_new = !has_logged(x, hash_of(i));

		if (is_new && (incident_is_under_way(i) || i->acked_by != NULL))
			continue;
		if (is_new)
			session_note(s, EVENT_NO_HOST,
			    i->repaired ? NOTE_INFO : NOTE_ALARM,
			    incident_title(title, i, s->model));
		lines[n++] = hash_of(i);
	}
	x_free(x->lines);
	x->lines = lines;
	x->nlines = n;
	incidents_free(&all);
}

void
workwatch_free(struct workwatch *x)
{
	otherjobs_free(&x->others);
	x_free(x->lines);
}
