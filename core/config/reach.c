/* Rules about hosts as sets of hosts. Each entry is worked out once, when it is
 * first asked for: many VMs have the same one. */
#include "core/config/reach.h"

#include <string.h>

#include "core/base/mem.h"

void
reach_init(struct reach *r, const struct conf *c, uint32_t cluster)
{
	*r = (struct reach){ .conf = c };
	r->names.v = x_calloc(c->nhosts, sizeof *r->names.v);
	r->of = x_calloc(c->nvms, sizeof(struct reach_rule *));
	for (size_t i = 0; i < c->nhosts; i++)
		if (cluster == CONF_ANY || c->hosts[i].cluster == cluster) {
			r->names.v[r->n] = (struct globs_name){
				c->hosts[i].name, (uint32_t)r->n };
			r->n++;
		}
	r->names.n = r->n;
	r->hosts = x_calloc(r->n, sizeof *r->hosts);
	r->ranks = x_calloc(r->n, sizeof *r->ranks);
	r->seen = x_calloc(r->n / 64 + 1, sizeof *r->seen);
	globs_sort(&r->names);
}

void
reach_free(struct reach *r)
{
	x_free(r->names.v);
	x_free(r->of);
	x_free(r->hosts);
	x_free(r->ranks);
	x_free(r->seen);
	arena_free(&r->mem);
	*r = (struct reach){ .conf = NULL };
}

static void
set_bit(uint64_t *bits, uint32_t host, bool on)
{
	uint64_t bit = UINT64_C(1) << (host % 64);

	if (on)
		bits[host / 64] |= bit;
	else
		bits[host / 64] &= ~bit;
}

static void
mark(const struct reach *r, uint64_t *bits, const char *list, bool on)
{
	const struct globs_name *x;
	struct globs_scan s;

	while (globs_begin_next(&s, &r->names, &list))
		while ((x = globs_next(&s)) != NULL)
			set_bit(bits, x->id, on);
}

static const uint64_t *
allow(struct reach *r, const struct conf_vm *v)
{
	uint64_t *bits;

	if (v->allowed_hosts == NULL && v->forbidden_hosts == NULL)
		return NULL;
	bits = arena_array(&r->mem, r->n / 64 + 1, sizeof *bits);
	mark(r, bits, v->allowed_hosts != NULL ? v->allowed_hosts : "*", true);
	mark(r, bits, v->forbidden_hosts, false);
	return bits;
}

/* Those of one word are equally dear. Returns how many there are now. */
static size_t
take(struct reach *r, size_t n, struct globs_scan *s, uint32_t rank,
    const uint64_t *allowed)
{
	const struct globs_name *x;

	while ((x = globs_next(s)) != NULL)
		if (!reach_has(r->seen, x->id) && reach_has(allowed, x->id)) {
			set_bit(r->seen, x->id, true);
			r->hosts[n] = x->id;
			r->ranks[n++] = rank;
		}
	return n;
}

static const uint32_t *
keep(struct reach *r, const uint32_t *v, size_t n)
{
	uint32_t *to = arena_array(&r->mem, n + 1, sizeof *to);

	memcpy(to, v, n * sizeof *to);
	return to;
}

static void
prefer(struct reach *r, struct reach_rule *to, const struct conf_vm *v)
{
	const char *list = v->preferred_hosts;
	struct globs_scan s;
	uint32_t rank;
	size_t n = 0;

	if (v->home != NULL) {
		globs_begin_name(&s, &r->names, v->home);
		n = take(r, 0, &s, 0, to->allowed);
	}
	rank = n > 0;
	while (globs_begin_next(&s, &r->names, &list)) {
		size_t now = take(r, n, &s, rank, to->allowed);

		rank += now > n;
		n = now;
	}
	for (size_t i = 0; i < n; i++)
		set_bit(r->seen, r->hosts[i], false);
	to->prefer = keep(r, r->hosts, n);
	to->rank = keep(r, r->ranks, n);
	to->nprefer = n;
}

const struct reach_rule *
reach_of(struct reach *r, const struct conf_vm *v)
{
	static const struct reach_rule none = { .allowed = NULL };
	struct reach_rule **to;

	if (v == NULL)
		return &none;
	to = &r->of[v - r->conf->vms];
	if (*to == NULL) {
		*to = arena_alloc(&r->mem, sizeof **to);
		(*to)->allowed = allow(r, v);
		prefer(r, *to, v);
	}
	return *to;
}
