/* An assignment of VMs to hosts. Every figure is kept up to date with each
 * change, so that asking costs nothing and a change little. */
#include "core/planner/seats.h"

#include <assert.h>
#include <string.h>

#include "core/base/mem.h"

/* A physical CPU weighs as much as 256 MiB: at half its memory and one vCPU per
 * CPU, a host of 512 MiB per CPU is as full by the one as by the other. */
enum { CPU_WEIGHT = 256 };

/* Of what hosts say anything may be true; squares must be possible. */
enum { MIB_MOST = 1 << 24, VCPUS_MOST = 1 << 20 };

static int64_t
at_most(int64_t v, int64_t most)
{
	return v < most ? v : most;
}

static int64_t
uneven_of(const struct fleet_host *h, int64_t free_kb, int32_t free_vcpus)
{
	int64_t used = at_most((h->mem_kb - free_kb) / 1024, MIB_MOST);
	int64_t vcpus = at_most((int64_t)h->vcpus_max - free_vcpus,
	    VCPUS_MOST);

	return (h->mem_kb >= 1024 ? used * used / (h->mem_kb / 1024) : 0) +
	    (h->cpus > 0 ? CPU_WEIGHT * vcpus * vcpus / h->cpus : 0);
}

static int64_t
host_uneven(const struct seats *s, uint32_t host)
{
	return s->open[host] ? uneven_of(&s->f->hosts[host],
	    s->free_kb[host], s->free_vcpus[host]) : 0;
}

int64_t
seats_uneven(const struct seats *s, uint32_t vm, uint32_t host)
{
	const struct fleet_vm *v = &s->f->vms[vm];
	const struct fleet_host *h = &s->f->hosts[host];

	return uneven_of(h, s->free_kb[host] - seats_kb(s, vm, host),
	    s->free_vcpus[host] - v->vcpus) -
	    uneven_of(h, s->free_kb[host], s->free_vcpus[host]);
}

/* --- Changes -------------------------------------------------------------- */

static void
count_groups(struct seats *s, const struct fleet_vm *vm, uint32_t host,
    bool comes)
{
	for (size_t i = 0; i < vm->ngroups; i++) {
		uint32_t *n = &s->members[vm->groups[i] * s->f->nhosts + host];

		*n = comes ? *n + 1 : *n - 1;
	}
}

static void
change_free(struct seats *s, uint32_t host, int64_t kb, int32_t vcpus)
{
	s->cost.uneven -= host_uneven(s, host);
	s->free_kb[host] += kb;
	s->free_vcpus[host] += vcpus;
	s->cost.uneven += host_uneven(s, host);
}

/* What of the cost is this VM's, sign times. */
static void
charge(struct seats *s, uint32_t vm, uint32_t sign)
{
	const struct fleet_vm *v = &s->f->vms[vm];
	uint32_t at = s->at[vm], from = s->from[vm];
	bool runs = at != FLEET_NONE, ran = from != FLEET_NONE;

	if ((s->part[vm] & SEATS_CARED) != 0 && (!runs || s->drained[at]))
		s->cost.missing[v->priority] += sign;
	if ((s->part[vm] & SEATS_HOMING) != 0 && runs && at != v->prefer[0])
		s->cost.astray[v->priority] += sign;
	if (ran && at != from && (!runs || !seats_live(s->f, vm, from, at)))
		s->cost.interrupted += sign;
	if (ran && runs && at != from)
		s->cost.moves += sign;
	if (runs && (v->nprefer > 0 || v->ngroups > 0))
		s->cost.soft += sign * seats_soft(s, vm, at);
}

static void
leave(struct seats *s, uint32_t vm)
{
	uint32_t host = s->at[vm], prev = s->prev[vm], next = s->next[vm];

	if (prev != FLEET_NONE)
		s->next[prev] = next;
	else
		s->first[host] = next;
	if (next != FLEET_NONE)
		s->prev[next] = prev;
	change_free(s, host, seats_kb(s, vm, host), s->f->vms[vm].vcpus);
	count_groups(s, &s->f->vms[vm], host, false);
}

static void
come(struct seats *s, uint32_t vm, uint32_t host)
{
	uint32_t next = s->first[host];

	s->first[host] = vm;
	s->next[vm] = next;
	s->prev[vm] = FLEET_NONE;
	if (next != FLEET_NONE)
		s->prev[next] = vm;
	change_free(s, host, -seats_kb(s, vm, host), -s->f->vms[vm].vcpus);
	count_groups(s, &s->f->vms[vm], host, true);
}

static void
put(struct seats *s, uint32_t vm, uint32_t host)
{
	charge(s, vm, UINT32_MAX); /* -1 */
	if (s->at[vm] != FLEET_NONE)
		leave(s, vm);
	s->at[vm] = host;
	if (host != FLEET_NONE)
		come(s, vm, host);
	charge(s, vm, 1);
}

void
seats_put(struct seats *s, uint32_t vm, uint32_t host)
{
	if (s->at[vm] == host)
		return;
	*X_APPEND(s->log, s->nlog, s->log_cap) =
	    (struct seats_change){ vm, s->at[vm] };
	put(s, vm, host);
}

void
seats_undo(struct seats *s, size_t mark)
{
	assert(mark <= s->nlog);
	while (s->nlog > mark) {
		const struct seats_change *c = &s->log[--s->nlog];

		put(s, c->vm, c->was);
	}
}

/* --- The goal ------------------------------------------------------------- */

void
seats_set_part(struct seats *s, uint32_t vm, unsigned part)
{
	charge(s, vm, UINT32_MAX);
	s->part[vm] = (uint8_t)part;
	charge(s, vm, 1);
}

/* Where it ran at first, by which the cost is counted, and what it takes on the host
 * where it is. */
static void
set_from(struct seats *s, uint32_t vm, uint32_t from)
{
	uint32_t at = s->at[vm];
	int64_t kb = seats_kb(s, vm, at);

	charge(s, vm, UINT32_MAX);
	s->from[vm] = from;
	charge(s, vm, 1);
	kb -= seats_kb(s, vm, at);
	if (kb != 0)
		change_free(s, at, kb, 0);
}

static void
set_open(struct seats *s, uint32_t host, bool open)
{
	s->cost.uneven -= host_uneven(s, host);
	s->open[host] = open;
	s->cost.uneven += host_uneven(s, host);
}

void
seats_kill(struct seats *s, uint32_t host)
{
	set_open(s, host, false);
	while (s->first[host] != FLEET_NONE) {
		uint32_t vm = s->first[host];

		set_from(s, vm, FLEET_NONE);
		seats_put(s, vm, FLEET_NONE);
	}
}

void
seats_revive(struct seats *s, uint32_t host)
{
	set_open(s, host, s->f->hosts[host].use == FLEET_OPEN);
	for (uint32_t vm = s->first[host]; vm != FLEET_NONE; vm = s->next[vm])
		set_from(s, vm, host);
}

void
seats_drain(struct seats *s, uint32_t host)
{
	set_open(s, host, false);
	s->drained[host] = true;
	for (uint32_t vm = s->first[host]; vm != FLEET_NONE; vm = s->next[vm])
		if ((s->part[vm] & SEATS_CARED) != 0)
			s->cost.missing[s->f->vms[vm].priority]++;
}

/* --- Life ----------------------------------------------------------------- */

void
seats_init(struct seats *s, const struct fleet *f)
{
	size_t hosts = f->nhosts + 1, vms = f->nvms + 1;

	*s = (struct seats){ .f = f,
		.from = x_malloc(vms * sizeof *s->from),
		.at = x_malloc(vms * sizeof *s->at),
		.part = x_calloc(vms, sizeof *s->part),
		.free_kb = x_calloc(hosts, sizeof *s->free_kb),
		.free_vcpus = x_calloc(hosts, sizeof *s->free_vcpus),
		.open = x_calloc(hosts, sizeof *s->open),
		.drained = x_calloc(hosts, sizeof *s->drained),
		.first = x_malloc(hosts * sizeof *s->first),
		.next = x_malloc(vms * sizeof *s->next),
		.prev = x_malloc(vms * sizeof *s->prev),
		.members = x_calloc(f->ngroups * f->nhosts + 1,
		    sizeof *s->members),
	};
	memset(s->at, 0xff, vms * sizeof *s->at);
	for (size_t i = 0; i < f->nhosts; i++) {
		const struct fleet_host *h = &f->hosts[i];

		s->free_kb[i] = h->mem_kb;
		s->free_vcpus[i] = h->vcpus_max;
		s->open[i] = h->use == FLEET_OPEN;
		s->first[i] = FLEET_NONE;
	}
	for (uint32_t i = 0; i < f->nvms; i++) {
		uint32_t at = f->vms[i].at;

		if (at != FLEET_NONE && f->hosts[at].use == FLEET_DOWN)
			at = FLEET_NONE;
		s->from[i] = s->at[i] = at;
		if (at != FLEET_NONE)
			come(s, i, at);
		charge(s, i, 1);
		s->part[i] = at != FLEET_NONE ? SEATS_CARED : 0;
	}
}

void
seats_free(struct seats *s)
{
	x_free(s->from);
	x_free(s->at);
	x_free(s->part);
	x_free(s->free_kb);
	x_free(s->free_vcpus);
	x_free(s->open);
	x_free(s->drained);
	x_free(s->first);
	x_free(s->next);
	x_free(s->prev);
	x_free(s->members);
	x_free(s->log);
	*s = (struct seats){ .f = NULL };
}
