/* What the other hosts' pings show of a host. Any reply is a sign of life.
 * Silence counts only where the same ping is known to have worked, which the
 * journal remembers. */
#include <stdio.h>

#include "core/ha/guard_priv.h"

enum {
	WITNESSES = 3,
	ADDRESSES = 8,
	PING_MS = 5000, /* that a ping may have been under way */
};

struct addresses {
	const char *v[ADDRESSES];
	size_t n, own; /* the host's own come first */
};

static void
add_address(struct addresses *a, const char *address)
{
	if (address != NULL && a->n < ADDRESSES)
		a->v[a->n++] = address;
}

/* A guest's address can only prevent a fence, so its own word will do. */
static struct addresses
addresses_of(const struct guard *g, const struct host *h)
{
	const struct conf_host *c = &model_conf(g->m)->hosts[h->id];
	struct addresses a = { .n = 0 };

	add_address(&a, c->address != NULL ? c->address : c->name);
	add_address(&a, c->migration_address);
	a.own = a.n;
	for (size_t i = 0; h->health != HOST_LIVE && i < model_nvms(g->m);
	     i++) {
		const struct vm *vm = model_vm_at(g->m, i);

		if (vm->ncopies == 1 && vm->host == h->id &&
		    vm->detail.nnics > 0)
			add_address(&a, vm->detail.nics[0].ip);
	}
	return a;
}

/* The reachable hosts that follow it in the configuration. */
static size_t
witnesses_of(uint32_t v[WITNESSES], const struct guard *g, const struct host *h)
{
	uint32_t count = g->end - g->first;
	size_t n = 0;

	for (uint32_t i = 1; i < count && n < WITNESSES; i++) {
		v[n] = g->first + (h->id - g->first + i) % count;
		n += model_host(g->m, v[n])->health == HOST_LIVE;
	}
	return n;
}

static void
name_ping(char out[NOTICE_KEY], const struct guard *g, uint32_t witness,
    const char *address)
{
	snprintf(out, NOTICE_KEY, "%s\t%s", model_host(g->m, witness)->name,
	    address);
}

bool
guard_ask_witnesses(const struct guard *g, const struct host *h)
{
	struct addresses a = addresses_of(g, h);
	uint32_t witnesses[WITNESSES];
	size_t n = witnesses_of(witnesses, g, h);
	struct buf lines;

	buf_init(&lines, (size_t)ADDRESSES * 2 * PROBE_ARG_MAX);
	for (size_t i = 0; i < a.n; i++)
		probe_line(&lines, PROBE_PING, a.v[i], NULL);
	for (size_t i = 0; lines.len > 0 && i < n; i++)
		g->io.ask(g->io.arg, witnesses[i], lines.p);
	buf_free(&lines);
	return n > 0;
}

void
guard_learn_pings(const struct guard *g, const struct host *h)
{
	struct addresses a = addresses_of(g, h);
	uint32_t witnesses[WITNESSES];
	char name[NOTICE_KEY];

	for (size_t n = witnesses_of(witnesses, g, h); n-- > 0;)
		for (size_t i = 0; i < a.own; i++) {
			const struct probe_answer *p = probes_find(g->io.probes,
			    witnesses[n], PROBE_PING, a.v[i]);

			if (p == NULL)
				continue;
			name_ping(name, g, witnesses[n], a.v[i]);
			if (p->said == PROBE_YES)
				guard_keep(g, NOTICE_PINGED, name, h->name);
			else if (guard_ran_during(h, p, PING_MS))
				guard_keep(g, NOTICE_PINGED, name, NULL);
		}
}

static void
hear(struct testimony *t, const struct probe_answer *p, bool own, bool works)
{
	t->heard = true;
	if (p->said == PROBE_YES) {
		t->reply = true;
		t->own_reply |= own;
	} else if (own) {
		t->failure = p;
		t->unreachable |= works && p->said == PROBE_NO;
	}
}

struct testimony
guard_hear_witnesses(const struct guard *g, const struct host *h,
    struct mono since)
{
	struct addresses a = addresses_of(g, h);
	struct testimony t = { .failure = NULL };
	uint32_t witnesses[WITNESSES];
	char name[NOTICE_KEY];

	for (size_t n = witnesses_of(witnesses, g, h); n-- > 0;)
		for (size_t i = 0; i < a.n; i++) {
			const struct probe_answer *p = probes_find(g->io.probes,
			    witnesses[n], PROBE_PING, a.v[i]);
			bool works;

			name_ping(name, g, witnesses[n], a.v[i]);
			works = i < a.own &&
			    notice_find(g->m, NOTICE_PINGED, g->cluster,
				name) != NULL;
			t.works |= works;
			if (p == NULL || mono_before(p->at, since))
				t.incomplete |= i == 0;
			else
				hear(&t, p, i < a.own, works);
		}
	return t;
}
