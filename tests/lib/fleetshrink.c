/* Copies of cases for planners: changed, shuffled, and cut down to what still
 * fails. */
#include "tests/lib/fleetcase.h"

#include <string.h>

#include "core/base/mem.h"

/* --- Copies ------------------------------------------------------------------- */

/* 0 .. n - 1, in that order or in a random one. */
static uint32_t *
orders(struct arena *mem, size_t n, struct prng *shuffle)
{
	uint32_t *v = arena_array(mem, n + 1, sizeof *v);

	for (uint32_t i = 0; i < n; i++)
		v[i] = i;
	for (uint32_t i = (uint32_t)n; shuffle != NULL && i > 1; i--) {
		uint32_t k = prng_below(shuffle, i), was = v[i - 1];

		v[i - 1] = v[k];
		v[k] = was;
	}
	return v;
}

static uint32_t *
inverse(struct arena *mem, const uint32_t *v, size_t n)
{
	uint32_t *to = arena_array(mem, n + 1, sizeof *to);

	for (uint32_t i = 0; i < n; i++)
		to[v[i]] = i;
	return to;
}

static const uint32_t *
translate(struct arena *mem, const uint32_t *v, size_t n, const uint32_t *now)
{
	uint32_t *to = arena_array(mem, n + 1, sizeof *to);

	for (size_t i = 0; i < n; i++)
		to[i] = now[v[i]];
	return to;
}

static const uint64_t *
translate_bits(struct arena *mem, const struct fleet_vm *vm, size_t nhosts,
    const uint32_t *now)
{
	/* With room for a host that is added. */
	uint64_t *to = arena_array(mem, nhosts / 64 + 2, sizeof *to);

	for (uint32_t i = 0; i < nhosts; i++)
		if (fleet_allows(vm, i))
			to[now[i] / 64] |= UINT64_C(1) << (now[i] % 64);
	return to;
}

static const struct fleet_refusal *
translate_refusals(struct arena *mem, const struct fleet_vm *vm,
    const uint32_t *now)
{
	struct fleet_refusal *to = arena_array(mem, vm->nrefused + 1,
	    sizeof *to);

	for (size_t i = 0; i < vm->nrefused; i++) {
		to[i] = vm->refused[i];
		to[i].host = now[to[i].host];
	}
	return to;
}

void
fleetcase_copy(struct fleetcase *to, const struct fleetcase *from,
    struct prng *shuffle)
{
	const struct fleet *f = &from->f;
	struct fleet *t = &to->f;
	uint32_t *hosts, *vms, *now;

	fleet_init(t);
	hosts = orders(&t->mem, f->nhosts, shuffle);
	vms = orders(&t->mem, f->nvms, shuffle);
	now = inverse(&t->mem, hosts, f->nhosts);
	t->migrations_host = f->migrations_host;
	t->migrations = f->migrations;
	t->starts_host = f->starts_host;
	t->starts = f->starts;
	t->rate_kb_s = f->rate_kb_s;
	for (size_t i = 0; i < f->nhosts; i++) {
		struct fleet_host *h = fleet_add_host(t, NULL);

		*h = f->hosts[hosts[i]];
		h->id = hosts[i];
	}
	for (size_t i = 0; i < f->nvms; i++) {
		const struct fleet_vm *old = &f->vms[vms[i]];
		struct fleet_vm *vm = fleet_add_vm(t, NULL);

		*vm = *old;
		vm->id = vms[i];
		if (vm->at != FLEET_NONE)
			vm->at = now[vm->at];
		if (vm->gave_way != FLEET_NONE)
			vm->gave_way = now[vm->gave_way];
		vm->prefer = translate(&t->mem, old->prefer, old->nprefer, now);
		vm->refused = translate_refusals(&t->mem, old, now);
		if (old->allowed != NULL)
			vm->allowed = translate_bits(&t->mem, old, f->nhosts,
			    now);
	}
	now = inverse(&t->mem, vms, f->nvms);
	for (size_t i = 0; i < f->ngroups; i++) {
		struct fleet_group *g = fleet_add_group(t, NULL);

		*g = f->groups[i];
		g->vms = translate(&t->mem, f->groups[i].vms, g->n, now);
	}
}

void
fleetcase_seal(struct fleetcase *to, const struct fleetcase *from)
{
	const struct reorg_want *w = &from->want;
	uint32_t *hosts;

	fleet_seal(&to->f);
	hosts = arena_array(&to->f.mem, w->nhosts + 1, sizeof *hosts);
	to->want = *w;
	to->want.hosts = hosts;
	to->want.nhosts = 0;
	for (size_t i = 0; i < w->nhosts; i++) {
		uint32_t h = fleet_find_host(&to->f,
		    from->f.hosts[w->hosts[i]].name);

		if (h != FLEET_NONE)
			hosts[to->want.nhosts++] = h;
	}
	if (w->goal == REORG_PLACE)
		to->want.vm = fleet_find_vm(&to->f, from->f.vms[w->vm].name);
}

/* --- Shrinking ---------------------------------------------------------------- */

static void
drop_index(struct fleet *f, const uint32_t **v, size_t *n, uint32_t gone)
{
	uint32_t *to = arena_array(&f->mem, *n + 1, sizeof *to);
	size_t k = 0;

	for (size_t i = 0; i < *n; i++)
		if ((*v)[i] != gone)
			to[k++] = (*v)[i] - ((*v)[i] > gone);
	*v = to;
	*n = k;
}

static bool
drop_vm(struct fleet *f, uint32_t i)
{
	memmove(&f->vms[i], &f->vms[i + 1],
	    (--f->nvms - i) * sizeof *f->vms);
	for (size_t k = 0; k < f->ngroups; k++)
		drop_index(f, &f->groups[k].vms, &f->groups[k].n, i);
	return true;
}

static void
drop_refusals(struct fleet *f, struct fleet_vm *vm, uint32_t host)
{
	struct fleet_refusal *to = arena_array(&f->mem, vm->nrefused + 1,
	    sizeof *to);
	size_t n = 0;

	for (size_t i = 0; i < vm->nrefused; i++) {
		to[n] = vm->refused[i];
		to[n].host -= to[n].host > host;
		n += vm->refused[i].host != host;
	}
	vm->refused = to;
	vm->nrefused = n;
}

/* With all that runs there. */
static bool
drop_host(struct fleet *f, uint32_t host)
{
	for (uint32_t i = (uint32_t)f->nvms; i-- > 0;)
		if (f->vms[i].at == host)
			drop_vm(f, i);
	for (size_t i = 0; i < f->nvms; i++) {
		struct fleet_vm *vm = &f->vms[i];
		uint64_t *bits = arena_array(&f->mem, f->nhosts / 64 + 1,
		    sizeof *bits);

		if (vm->at != FLEET_NONE && vm->at > host)
			vm->at--;
		if (vm->gave_way == host)
			vm->gave_way = FLEET_NONE;
		if (vm->gave_way != FLEET_NONE && vm->gave_way > host)
			vm->gave_way--;
		drop_index(f, &vm->prefer, &vm->nprefer, host);
		for (uint32_t h = 0, k = 0; h < f->nhosts; h++)
			if (h != host) {
				if (fleet_allows(vm, h))
					bits[k / 64] |= UINT64_C(1) << (k % 64);
				k++;
			}
		if (vm->allowed != NULL)
			vm->allowed = bits;
		drop_refusals(f, vm, host);
	}
	memmove(&f->hosts[host], &f->hosts[host + 1],
	    (--f->nhosts - host) * sizeof *f->hosts);
	return true;
}

#define PLAIN(member, value) \
	((member) != (value) ? (member) = (value), true : false)

#define VM_EDITS   20u
#define HOST_EDITS 4u

/* What a start adds stays the same. */
static bool
plain_memory(struct fleet_vm *vm, int64_t kb)
{
	vm->start_kb += kb - vm->mem_kb;
	return PLAIN(vm->mem_kb, kb);
}

/* False: there is nothing to make plainer in that way. */
static bool
plain_vm(struct fleet_vm *vm, unsigned edit)
{
	switch (edit) {
	case 0: return PLAIN(vm->nprefer, 0);
	case 1: return PLAIN(vm->allowed, NULL);
	case 2: return PLAIN(vm->expendable, false);
	case 3: return PLAIN(vm->wanted, true);
	case 4: return PLAIN(vm->live, true);
	case 5: return PLAIN(vm->cold, false);
	case 6: return PLAIN(vm->priority, 5);
	case 7: return PLAIN(vm->order, 5);
	case 8: return PLAIN(vm->load, -1);
	case 9: return PLAIN(vm->vcpus, 1);
	case 10: return plain_memory(vm, 1 << 20);
	case 11: return plain_memory(vm, (vm->mem_kb + (1 << 19)) >> 20 << 20);
	case 12: return PLAIN(vm->ready, NULL);
	case 13: return PLAIN(vm->ready_must, false);
	case 14: return PLAIN(vm->away, false);
	case 15: return PLAIN(vm->not_before, NULL);
	case 16: return PLAIN(vm->start_kb, vm->mem_kb);
	case 17: return PLAIN(vm->gave_way, FLEET_NONE);
	case 18: return PLAIN(vm->nrefused, 0);
	default: return vm->nprefer > 1 && PLAIN(vm->nprefer, 1);
	}
}

static bool
plain_host(struct fleet_host *h, unsigned edit)
{
	switch (edit) {
	case 0: return PLAIN(h->use, FLEET_OPEN);
	case 1: return PLAIN(h->vcpus_max, INT32_MAX);
	case 2: return PLAIN(h->kind, 0);
	default: return PLAIN(h->cpus, 8);
	}
}

/* The n-th way to make a case smaller: 1 done, 0 pointless, -1 there are no
 * more. */
static int
edit_case(struct fleet *f, const struct reorg_want *want, size_t n)
{
	if (n < f->nhosts)
		return drop_host(f, (uint32_t)n);
	n -= f->nhosts;
	if (n < f->nvms)
		return (want->goal != REORG_PLACE || want->vm != n) &&
		    drop_vm(f, (uint32_t)n);
	n -= f->nvms;
	if (n < f->ngroups) {
		f->groups[n] = f->groups[--f->ngroups];
		return 1;
	}
	n -= f->ngroups;
	if (n < f->nvms * VM_EDITS)
		return plain_vm(&f->vms[n / VM_EDITS], (unsigned)(n % VM_EDITS));
	n -= f->nvms * VM_EDITS;
	if (n < f->nhosts * HOST_EDITS)
		return plain_host(&f->hosts[n / HOST_EDITS], (unsigned)(n % HOST_EDITS));
	return -1;
}

/* Sound enough to be asked about: what the goal names is there. */
static bool
sound(const struct fleetcase *c)
{
	if (c->want.goal == REORG_PLACE)
		return c->want.vm != FLEET_NONE;
	return c->f.nhosts > 0 && (c->want.nhosts > 0 ||
	    c->want.goal == REORG_BALANCE || c->want.goal == REORG_START);
}

void
fleetcase_shrink(struct fleetcase *c, fleetcase_fails *fails, void *arg)
{
	size_t n = 0;
	bool changed = false;

	for (;;) {
		struct fleetcase less;
		int did;

		fleetcase_copy(&less, c, NULL);
		did = edit_case(&less.f, &c->want, n);
		fleetcase_seal(&less, c);
		if (did > 0 && sound(&less) && fails(&less, arg)) {
			fleetcase_free(c);
			*c = less;
			changed = true;
			continue;
		}
		fleetcase_free(&less);
		n++;
		if (did < 0 && !changed)
			return;
		if (did < 0) {
			n = 0;
			changed = false;
		}
	}
}
