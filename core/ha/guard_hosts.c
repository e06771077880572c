/* Whether guard may fence a host: quorum, power state, the other hosts' pings
 * and the rate limit. */
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "core/ha/guard_priv.h"

enum {
	WITNESSES = 3,
	ADDRESSES = 8,
	SUSPECT_MS = 10000, /* between questions about an unreachable host */
	OFF_MS = 30000,     /* and about one that is off, or failed its check */
	SPACING_MS = 2000,
	FRESH_MS = 30000, /* an older ping proves nothing */
};

struct addresses {
	const char *v[ADDRESSES];
	size_t n, own; /* the host's own come first */
};

void
guard_say(char out[NOTICE_TEXT], const char *fmt, ...)
{
	va_list ap;

	if (out[0] != '\0')
		return;
	va_start(ap, fmt);
	vsnprintf(out, NOTICE_TEXT, fmt, ap);
	va_end(ap);
}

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
ask_witnesses(const struct guard *g, const struct host *h)
{
	struct addresses a = addresses_of(g, h);
	uint32_t witnesses[WITNESSES];
	struct buf lines;

	buf_init(&lines, (size_t)ADDRESSES * 2 * PROBE_ARG_MAX);
	for (size_t i = 0; i < a.n; i++)
		probe_line(&lines, PROBE_PING, a.v[i], NULL);
	for (size_t n = witnesses_of(witnesses, g, h);
	     lines.len > 0 && n-- > 0;)
		g->io.ask(g->io.arg, witnesses[n], lines.p);
	buf_free(&lines);
}

struct testimony {
	const struct probe_answer *reply; /* any address that answered */
	const struct probe_answer *other; /* any own address that did not */
	bool unreachable;                 /* some witness says so of the host */
	bool incomplete;                  /* some witness has not spoken */
};

static struct testimony
hear_witnesses(const struct guard *g, const struct host *h, struct mono since)
{
	struct addresses a = addresses_of(g, h);
	struct testimony t = { .reply = NULL };
	uint32_t witnesses[WITNESSES];

	for (size_t n = witnesses_of(witnesses, g, h); n-- > 0;)
		for (size_t i = 0; i < a.n; i++) {
			const struct probe_answer *p = probes_find(g->io.probes,
			    witnesses[n], PROBE_PING, a.v[i]);

			if (p == NULL || mono_before(p->at, since)) {
				t.incomplete |= i == 0;
			} else if (p->said == PROBE_YES) {
				t.reply = p;
			} else if (i < a.own) {
				t.other = p;
				t.unreachable |= p->said == PROBE_NO;
			}
		}
	return t;
}

static const struct probe_answer *
power_of(const struct guard *g, const struct host *h)
{
	return probes_find(g->io.probes, h->id, PROBE_POWER, "-");
}

static bool
is_off(const struct guard *g, const struct host *h)
{
	const struct probe_answer *p = power_of(g, h);

	return p != NULL && p->said == PROBE_NO && !g->hosts[h->id].miswired &&
	    (h->health == HOST_DOWN || h->health == HOST_STALE) &&
	    (!h->seen || mono_before(h->last, p->at));
}

static void
ask_about(struct guard *g, const struct host *h)
{
	struct guard_host *s = &g->hosts[h->id];
	bool live = h->health == HOST_LIVE;

	if (!mono_reached(s->ask_again, g->now) || h->health == HOST_WAITING ||
	    model_conf(g->m)->hosts[h->id].nfences == 0)
		return;
	if (live && (g->drafting || !mono_reached(g->check_again, g->now)))
		return;
	/* Many devices take one session at a time, and the fence needs it. */
	if (g->fencing)
		return;
	g->io.ask_power(g->io.arg, h->id);
	if (!is_off(g, h))
		ask_witnesses(g, h);
	s->asked = g->now;
	s->ask_again = mono_add_ms(g->now,
	    live             ? g->conf->fence_check_ms :
		is_off(g, h) ? OFF_MS :
			       SUSPECT_MS);
	g->check_again = mono_add_ms(g->now, SPACING_MS);
}

static void
follow_host(struct guard *g, const struct host *h)
{
	struct guard_host *s = &g->hosts[h->id];
	int64_t fenced_ms = notice_fenced_ms(g->m, h);
	bool live = h->health == HOST_LIVE;
	bool fenced = fenced_ms > s->fenced_ms;

	if (fenced || live != s->was_live)
		s->ask_again = g->now;
	if (fenced)
		s->fenced_ms = fenced_ms;
	s->was_live = live;
	s->owed_power &= !live;
	if (live && fenced_ms == 0)
		s->grace = g->now;
	else if (fenced || is_off(g, h) || !g->quorate)
		s->grace = mono_add_ms(g->now, g->conf->boot_grace_ms);
	ask_about(g, h);
}

/* Whether this reachable host could be fenced if it failed. */
static void
judge_live(struct guard *g, const struct host *h)
{
	struct guard_host *s = &g->hosts[h->id];
	const struct probe_answer *p = power_of(g, h);
	struct testimony t = hear_witnesses(g, h, h->sure_at);
	char why[NOTICE_TEXT] = "";

	if (p != NULL && p->said != PROBE_CANNOT &&
	    mono_before(h->since, p->at) &&
	    mono_before(mono_add_ms(p->at, SPACING_MS), h->last))
		s->miswired = p->said == PROBE_NO;
	if (model_conf(g->m)->hosts[h->id].nfences == 0)
		guard_say(why, "%s has no fence device", h->name);
	else if (s->miswired)
		guard_say(why,
		    "the fence device of %s reports off, but the host runs",
		    h->name);
	else if (p == NULL)
		guard_say(why, "checking the fence devices");
	else if (p->said == PROBE_CANNOT)
		guard_say(why, "cannot fence %s: %s", h->name, p->text);
	else if (t.reply == NULL && t.other != NULL)
		guard_say(why, "no other host can ping %s: %s", h->name,
		    t.other->text);
	else if (p->text[0] != '\0')
		guard_say(s->trouble, "a fence device of %s fails: %s", h->name,
		    p->text);
	else
		return;
	guard_say(g->unarmed, "%s", why);
	mono_lower(&s->ask_again, mono_add_ms(s->asked, OFF_MS));
}

static bool
is_rate_limited(const struct guard *g, const struct host *h)
{
	int count = 0;

	for (uint32_t i = g->first; i < g->end; i++) {
		const struct notice *n = notice_find(g->m, NOTICE_FENCED,
		    g->cluster, model_host(g->m, i)->name);
		bool recent = n != NULL && strcmp(n->text, "off") == 0 &&
		    n->until_ms - NOTICE_LASTING_MS +
			    g->conf->fence_interval_ms >
			model_wall_ms(g->m);

		if (recent && i == h->id)
			return true;
		count += recent || (i < h->id && g->proofs[i] == PROOF_FENCE);
	}
	return count >= g->conf->max_fences;
}

/* Why an unreachable host that has power is not fenced; NULL if it may be. */
static const char *
objection(const struct guard *g, const struct host *h,
    const struct testimony *t)
{
	if (h->health == HOST_REFUSED)
		return "it runs, but the login fails";
	if (model_conf(g->m)->hosts[h->id].nfences == 0)
		return "it has no fence device";
	if (g->hosts[h->id].miswired)
		return "its fence device controls another machine";
	if (host_kept_empty(h) && h->ncopies == 0)
		return "it is in maintenance";
	if (t->reply != NULL)
		return "other hosts still reach it or its guests";
	if (!mono_reached(g->hosts[h->id].grace, g->now))
		return "it may be booting (boot_grace)";
	if (is_rate_limited(g, h))
		return "too many recent fences (max_fences)";
	return t->unreachable ? NULL : "no other host confirms that it is down";
}

static enum proof
judge_suspect(struct guard *g, const struct host *h)
{
	struct mono fresh = mono_add_ms(g->now, -FRESH_MS);
	struct testimony t;
	const char *why;
	bool overdue;

	if (is_off(g, h))
		return PROOF_VERIFY;
	if (g->conf->on_host_down != ON_AUTO || !g->quorate ||
	    h->trouble_since.ns == MONO_NEVER.ns ||
	    mono_diff_ms(g->now, h->seen ? h->last : h->trouble_since) <
		g->conf->fence_delay_ms)
		return PROOF_MISSING;
	overdue = mono_before(h->trouble_since, fresh);
	t = hear_witnesses(g, h, overdue ? fresh : h->trouble_since);
	if (t.incomplete && !overdue)
		return PROOF_MISSING;
	why = objection(g, h, &t);
	if (why == NULL)
		return PROOF_FENCE;
	if (notice_fenced_ms(g->m, h) == 0 && !host_rests(h))
		guard_say(g->hosts[h->id].trouble, "%s is not fenced: %s",
		    h->name, why);
	return PROOF_MISSING;
}

void
guard_judge_hosts(struct guard *g)
{
	unsigned live = 0, voters = 0;

	for (uint32_t i = g->first; i < g->end; i++) {
		const struct host *h = model_host(g->m, i);

		follow_host(g, h);
		live += h->health == HOST_LIVE;
		voters += !is_off(g, h) && !host_rests(h);
	}
	g->quorate = live > 0 && 2 * live >= voters;
	g->unarmed[0] = '\0';
	if (!g->quorate)
		guard_say(g->unarmed, "no quorum, guard reaches %u of %u hosts",
		    live, g->end - g->first);
	for (uint32_t i = g->first; i < g->end; i++) {
		const struct host *h = model_host(g->m, i);

		g->hosts[i].trouble[0] = '\0';
		g->proofs[i] = PROOF_NEEDLESS;
		if (h->health == HOST_LIVE)
			judge_live(g, h);
		else if (!host_rests_empty(h))
			g->proofs[i] = judge_suspect(g, h);
	}
}
