/* See simpost.h. */
#include "backends/sim/simpost.h"

#include <string.h>

#include "backends/os/argvcopy.h"
#include "core/base/mem.h"
#include "core/base/prng.h"

enum { LATE_MS = 30 * 1000 }; /* so long may lost bytes still arrive */

void
simpost_init(struct simpost *p, const struct simworld *w,
    const struct simlinks *l)
{
	*p = (struct simpost){ .w = w, .l = l };
	for (int i = 0; i < 2; i++)
		p->last[i] = x_calloc(w->nhosts, sizeof *p->last[i]);
}

void
simpost_free(struct simpost *p)
{
	for (size_t i = 0; i < p->n; i++)
		simmsg_free(p->v[i]);
	x_free(p->v);
	x_free(p->last[0]);
	x_free(p->last[1]);
}

void
simmsg_free(struct simmsg *m)
{
	x_free(m->id);
	x_free(m->boot_id);
	argvcopy_free(m->argv);
	x_free(m->input);
	x_free(m->text);
	x_free(m);
}

struct simmsg *
simpost_send(struct simpost *p, enum simmsg_type type, uint32_t host,
    const char *id, int64_t now)
{
	struct simmsg *m = x_calloc(1, sizeof *m);
	int64_t *last = &p->last[type == SIMMSG_NEWS][host];

	m->type = type;
	m->host = host;
	m->session = simlinks_session(p->l, host);
	m->due = now + simlinks_latency(p->l, host);
	if (m->due < *last)
		m->due = *last;
	*last = m->due;
	m->boot = p->w->hosts[host].boot;
	m->id = x_strdup(id);
	*X_APPEND(p->v, p->n, p->cap) = m;
	return m;
}

void
simpost_send_run(struct simpost *p, uint32_t host, const struct run *run,
    int64_t now)
{
	struct simmsg *m = simpost_send(p, SIMMSG_START, host, run->id, now);

	m->argv = argvcopy_new(run->argv);
	m->boot_id = x_strdup(run->boot_id);
	if (run->input != NULL)
		m->input = x_strndup(run->input, run->input_len);
	m->run = *run;
	m->run.id = m->id;
	m->run.argv = (const char *const *)m->argv;
	m->run.there = run->there != NULL ? m->run.argv : NULL;
	m->run.input = m->input;
	m->run.boot_id = m->boot_id;
}

static struct simmsg *
take_at(struct simpost *p, size_t i)
{
	struct simmsg *m = p->v[i];

	memmove(p->v + i, p->v + i + 1,
	    (p->n - i - 1) * sizeof(struct simmsg *));
	p->n--;
	return m;
}

void
simpost_drop_news(struct simpost *p, uint32_t host, const char *id)
{
	for (size_t i = p->n; i-- > 0;)
		if (p->v[i]->type == SIMMSG_NEWS && p->v[i]->host == host &&
		    strcmp(p->v[i]->id, id) == 0)
			simmsg_free(take_at(p, i));
}

/* --- Arriving --------------------------------------------------------------- */

enum fate { FATE_WAITS, FATE_ARRIVES, FATE_IS_LOST };

static enum fate
fate(const struct simpost *p, const struct simmsg *m)
{
	const struct simhost *h = &p->w->hosts[m->host];
	bool connected = m->session == simlinks_session(p->l, m->host);

	if (h->boot != m->boot)
		return FATE_IS_LOST;
	if (!connected && (m->type != SIMMSG_START ||
	    p->w->now >= m->due + LATE_MS ||
	    prng_hash(h->seed, (uint64_t)m->due) % 2 == 0))
		return FATE_IS_LOST;
	return simlinks_reachable(p->l, m->host) ? FATE_ARRIVES : FATE_WAITS;
}

struct simmsg *
simpost_take(struct simpost *p)
{
	for (size_t i = 0; i < p->n;) {
		enum fate how = p->v[i]->due > p->w->now ? FATE_WAITS :
		    fate(p, p->v[i]);

		if (how == FATE_ARRIVES)
			return take_at(p, i);
		if (how == FATE_IS_LOST)
			simmsg_free(take_at(p, i));
		else
			i++;
	}
	return NULL;
}

int64_t
simpost_next(const struct simpost *p)
{
	int64_t t = INT64_MAX;

	for (size_t i = 0; i < p->n; i++)
		if (p->v[i]->due > p->w->now && p->v[i]->due < t)
			t = p->v[i]->due;
	return t;
}
