/* Judges whether the other hosts' pings show that a host is alive. A reply is a
 * sign of life, unless it comes from a floating address that has moved on.
 * Silence counts only where the same ping is known to have worked, which the
 * journal remembers. */
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "core/guard/guard_priv.h"
#include "core/ha/witness.h"

enum {
	ADDRESSES = 8,
	PING_MS = 5000, /* that a ping may have been under way */
};

/* Each witness pings each address. */
struct pings {
	uint32_t witnesses[WITNESSES];
	const char *addresses[ADDRESSES]; /* the host's own come first */
	size_t nwitnesses, naddresses, nown;
};

struct ping {
	const struct probe_answer *answer; /* or NULL */
	char name[NOTICE_KEY];             /* of its NOTICE_PINGED */
	bool own, first;                   /* of the addresses */
};

/* A guest's address can only prevent a fence, so its own word will do. */
static struct pings
pings_of(const struct guard *g, const struct host *h)
{
	struct pings v = { .nown = 0 };

	v.nwitnesses = witness_choose(v.witnesses, g->m, h);
	v.naddresses = v.nown = witness_addresses(v.addresses, g->m, h);
	for (size_t i = 0; h->health != HOST_LIVE && i < model_nvms(g->m);
	     i++) {
		const struct vm *vm = model_vm_at(g->m, i);

		if (vm->ncopies == 1 && vm->host == h->id &&
		    vm->detail.nnics > 0 && vm->detail.nics[0].ip != NULL &&
		    v.naddresses < ADDRESSES)
			v.addresses[v.naddresses++] = vm->detail.nics[0].ip;
	}
	return v;
}

/* False: there are only n pings or fewer. */
static bool
get_ping(struct ping *out, const struct guard *g, const struct pings *v,
    size_t n)
{
	size_t i = n % v->naddresses;
	uint32_t witness;

	if (n >= v->nwitnesses * v->naddresses)
		return false;
	witness = v->witnesses[n / v->naddresses];
	out->answer =
	    probes_find(g->io.probes, witness, PROBE_PING, v->addresses[i]);
	out->own = i < v->nown;
	out->first = i == 0;
	snprintf(out->name, sizeof out->name, "%s\t%s",
	    model_host(g->m, witness)->name, v->addresses[i]);
	return true;
}

bool
guard_ask_witnesses(const struct guard *g, const struct host *h)
{
	struct pings v = pings_of(g, h);
	struct buf lines;

	buf_init(&lines, (size_t)ADDRESSES * 2 * PROBE_ARG_MAX);
	for (size_t i = 0; i < v.naddresses; i++)
		probe_line(&lines, PROBE_PING, v.addresses[i], NULL);
	for (size_t i = 0; lines.len > 0 && i < v.nwitnesses; i++)
		g->io.ask(g->io.arg, v.witnesses[i], lines.p);
	buf_free(&lines);
	return v.nwitnesses > 0;
}

void
guard_learn_pings(const struct guard *g, const struct host *h)
{
	struct pings v = pings_of(g, h);
	struct ping p;

	for (size_t i = 0; get_ping(&p, g, &v, i); i++) {
		if (p.answer == NULL || !p.own)
			continue;
		if (p.answer->said == PROBE_YES)
			guard_keep(g, NOTICE_PINGED, p.name, h->name);
		else if (guard_ran_during(h, p.answer, PING_MS))
			guard_keep(g, NOTICE_PINGED, p.name, NULL);
	}
}

static bool
has_replied(const struct obs_nic *nic, const struct probe_answer *reply)
{
	return (nic->ip != NULL && strcmp(nic->ip, reply->arg) == 0) ||
	    (nic->mac != NULL && strcasecmp(nic->mac, reply->text) == 0);
}

/* Whether a VM on a reachable host has sent the reply, or a virtual router,
 * whose MAC addresses are those of RFC 5798, section 7.3. */
static bool
has_floated(const struct guard *g, const struct probe_answer *reply)
{
	static const char vrrp[] = "00:00:5e:00:0";

	if (strncmp(reply->text, vrrp, sizeof vrrp - 1) == 0)
		return true;
	FOR_EACH_VM (vm, g->m) {
		if (!vm_runs(vm) || model_vm_stale(g->m, vm))
			continue;
		for (size_t k = 0; k < vm->detail.nnics; k++)
			if (has_replied(&vm->detail.nics[k], reply))
				return true;
	}
	return false;
}

static void
hear(struct testimony *t, const struct guard *g, const struct ping *p,
    bool works)
{
	t->heard = true;
	if (p->answer->said == PROBE_YES) {
		t->reply |= p->own || !has_floated(g, p->answer);
		t->own_reply |= p->own;
	} else if (p->own) {
		t->failure = p->answer;
		t->unreachable |= works && p->answer->said == PROBE_NO;
	}
}

struct testimony
guard_hear_witnesses(const struct guard *g, const struct host *h,
    struct mono since)
{
	struct pings v = pings_of(g, h);
	struct testimony t = { .failure = NULL };
	struct ping p;

	for (size_t i = 0; get_ping(&p, g, &v, i); i++) {
		bool works = p.own &&
		    notice_find(g->m, NOTICE_PINGED, g->cluster, p.name) !=
			NULL;

		t.works |= works;
		if (p.answer == NULL || mono_before(p.answer->at, since))
			t.incomplete |= p.first;
		else
			hear(&t, g, &p, works);
	}
	return t;
}
