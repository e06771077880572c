/* What holds for every plan, as questions that find what is wrong with one. */
#include "tests/lib/planlaws.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "core/base/mem.h"
#include "core/planner/outlook.h"
#include "core/planner/reorg_check.h"
#include "tests/lib/exhaust.h"

enum { TEXT_MAX = 1 << 22 };

/* The plan as text, after what is wrong. */
static bool
complain(struct err *err, const struct fleetcase *c, const struct reorg *r,
    const char *fmt, ...) __attribute__((format(printf, 4, 5)));

static bool
complain(struct err *err, const struct fleetcase *c, const struct reorg *r,
    const char *fmt, ...)
{
	char what[512];
	struct buf text;
	va_list ap;

	va_start(ap, fmt);
	vsnprintf(what, sizeof what, fmt, ap);
	va_end(ap);
	buf_init(&text, TEXT_MAX);
	reorg_text(&text, r, &c->f);
	err_set(err, ERR_FAILED, "%s\n%s", what, text.p);
	buf_free(&text);
	return true;
}

/* The first part of the cost in which they differ. */
static const char *
level(const struct reorg_cost *a, const struct reorg_cost *b)
{
	return memcmp(a->missing, b->missing, sizeof a->missing) != 0 ?
	    "VMs that run" : memcmp(a->astray, b->astray,
	    sizeof a->astray) != 0 ? "VMs at home" :
	    a->interrupted != b->interrupted ? "VMs interrupted" :
	    a->moves != b->moves ? "moves" : a->soft != b->soft ?
	    "soft rules" : "evenness";
}

/* --- Worlds after a plan ---------------------------------------------------------- */

/* Who may not be moved and is stopped can only start there again. */
static void
set_place(struct fleet *f, struct fleet_vm *vm, uint32_t to)
{
	uint64_t *bits;

	if (to == FLEET_NONE && !vm->live && !vm->cold) {
		bits = arena_array(&f->mem, f->nhosts / 64 + 1, sizeof *bits);
		bits[vm->at / 64] |= UINT64_C(1) << (vm->at % 64);
		vm->allowed = bits;
	}
	vm->at = to;
}

/* The fleet when the plan was carried out, but for one step and all that waits for
 * it (fails: r->n: all was done). */
static void
advance(struct fleetcase *to, const struct fleetcase *from,
    const struct reorg *r, size_t fails)
{
	bool *not = x_calloc(r->n + 1, sizeof *not);

	fleetcase_copy(to, from, NULL);
	for (size_t i = 0; i < r->n; i++) {
		const struct move *v = &r->v[i];

		not[i] = i == fails;
		for (size_t k = 0; k < v->nafter; k++)
			not[i] |= not[v->after[k]];
		if (not[i])
			continue;
		if (v->kind != MOVE_LIVE)
			to->f.vms[v->vm].mem_kb = to->f.vms[v->vm].start_kb;
		set_place(&to->f, &to->f.vms[v->vm], v->to);
	}
	fleetcase_seal(to, from);
	x_free(not);
}

/* --- Laws ------------------------------------------------------------------------- */

bool
planlaws_checker_objects(const struct fleetcase *c, void *arg)
{
	struct err err = { .kind = ERR_NONE };
	struct reorg r;
	bool bad;

	reorg_solve(&r, &c->f, &c->want);
	bad = reorg_check(&c->f, &c->want, &r, &err) != 0 &&
	    complain(arg, c, &r, "%s", err.msg);
	reorg_free(&r);
	return bad;
}

static void
text_of(struct buf *out, const struct fleetcase *c)
{
	struct reorg r;

	reorg_solve(&r, &c->f, &c->want);
	buf_init(out, TEXT_MAX);
	reorg_text(out, &r, &c->f);
	reorg_free(&r);
}

bool
planlaws_order_matters(const struct fleetcase *c, void *arg)
{
	struct fleetcase other;
	struct buf a, b;
	struct prng r;
	bool bad;

	prng_init(&r, c->f.nvms);
	fleetcase_copy(&other, c, &r);
	fleetcase_seal(&other, c);
	text_of(&a, c);
	text_of(&b, &other);
	bad = strcmp(a.p, b.p) != 0;
	if (bad)
		err_set(arg, ERR_FAILED, "the order of the input matters:\n"
		    "%s--- and\n%s", a.p, b.p);
	buf_free(&a);
	buf_free(&b);
	fleetcase_free(&other);
	return bad;
}

bool
planlaws_wants_more(const struct fleetcase *c, void *arg)
{
	struct fleetcase then;
	struct reorg r, again;
	bool bad;

	reorg_solve(&r, &c->f, &c->want);
	advance(&then, c, &r, r.n);
	reorg_solve(&again, &then.f, &then.want);
	bad = again.n > 0 && complain(arg, &then, &again,
	    "after a finished plan of %zu steps there is more to do:", r.n);
	reorg_free(&r);
	reorg_free(&again);
	fleetcase_free(&then);
	return bad;
}

static void
add_empty(struct fleetcase *to, const struct fleetcase *from)
{
	struct fleet_host *h;
	uint32_t n = (uint32_t)from->f.nhosts;

	fleetcase_copy(to, from, NULL);
	h = fleet_add_host(&to->f, "new");
	h->mem_kb = 16 << 20;
	h->cpus = 8;
	/* Where a VM may run is a list: the new host is on each. */
	for (size_t i = 0; i < to->f.nvms; i++)
		if (to->f.vms[i].allowed != NULL) {
			uint64_t *bits = arena_array(&to->f.mem, n / 64 + 1,
			    sizeof *bits);

			memcpy(bits, to->f.vms[i].allowed,
			    (n + 63) / 64 * sizeof *bits);
			bits[n / 64] |= UINT64_C(1) << (n % 64);
			to->f.vms[i].allowed = bits;
		}
	fleetcase_seal(to, from);
}

bool
planlaws_suffers_from_more(const struct fleetcase *c, void *arg)
{
	struct fleetcase wider;
	struct reorg a, b;
	bool bad;

	/* Evenness is measured over all hosts, and this one is empty. */
	if (c->want.goal == REORG_BALANCE)
		return false;
	add_empty(&wider, c);
	reorg_solve(&a, &c->f, &c->want);
	reorg_solve(&b, &wider.f, &wider.want);
	bad = reorg_cost_cmp(&b.cost, &a.cost) > 0;
	if (bad)
		complain(arg, &wider, &b, "an empty host more makes it worse in "
		    "%s:", level(&a.cost, &b.cost));
	reorg_free(&a);
	reorg_free(&b);
	fleetcase_free(&wider);
	return bad;
}

/* Any step may fail, and any of the next plan's: when nothing fails any more there
 * is nothing left to do, and all that ran runs, or somebody says why not. */
bool
planlaws_gets_lost(const struct fleetcase *c, void *arg)
{
	struct fleetcase now, next;
	struct reorg r;
	struct prng random;
	struct err err;
	bool bad = false;

	prng_init(&random, c->f.nvms + 7 * c->f.nhosts);
	fleetcase_copy(&now, c, NULL);
	fleetcase_seal(&now, c);
	for (int i = 0; i < 4 && !bad; i++) {
		reorg_solve(&r, &now.f, &now.want);
		if (reorg_check(&now.f, &now.want, &r, &err) != 0)
			bad = complain(arg, &now, &r, "plan %d after failures: "
			    "%s", i, err.msg);
		else if (i == 3 && r.n > 0)
			bad = complain(arg, &now, &r,
			    "after failures there is no end:");
		advance(&next, &now, &r, i < 2 && r.n > 0 ?
		    prng_below(&random, (uint32_t)r.n) : r.n);
		reorg_free(&r);
		fleetcase_free(&now);
		now = next;
	}
	fleetcase_free(&now);
	return bad;
}

static uint32_t
count_lost(const struct reorg *r, const struct fleet *f, uint32_t host)
{
	uint32_t n = 0;

	for (size_t i = 0; i < r->nleft; i++)
		n += f->vms[r->left[i].vm].at == host;
	return n;
}

bool
planlaws_was_unforeseen(const struct fleetcase *c, void *arg)
{
	struct outlook *v = x_calloc(c->f.nhosts + 1, sizeof *v);
	bool bad = false;

	outlook_each(&c->f, v, false);
	for (uint32_t h = 0; h < c->f.nhosts && !bad; h++) {
		struct fleetcase then;
		struct reorg r;
		uint32_t lost;

		if (c->f.hosts[h].use == FLEET_DOWN)
			continue;
		fleetcase_copy(&then, c, NULL);
		then.f.hosts[h].use = FLEET_DOWN;
		fleetcase_seal(&then, c);
		then.want = (struct reorg_want){ .goal = REORG_DOWN,
			.hosts = &h, .nhosts = 1 };
		reorg_solve(&r, &then.f, &then.want);
		lost = count_lost(&r, &then.f, h);
		if (lost != v[h].lost || v[h].rough)
			bad = complain(arg, &then, &r, "%lu lost when %s dies "
			    "were foreseen, and it is %lu:",
			    (unsigned long)v[h].lost, c->f.hosts[h].name,
			    (unsigned long)lost);
		reorg_free(&r);
		fleetcase_free(&then);
	}
	x_free(v);
	return bad;
}

static const char *
put_cost(char out[200], const struct reorg_cost *c)
{
	size_t n = 0;

	for (int i = 1; i < 10; i++)
		n += (size_t)snprintf(out + n, 200 - n, "%lu+%lu ",
		    (unsigned long)c->missing[i], (unsigned long)c->astray[i]);
	snprintf(out + n, 200 - n, "interrupted %lu moves %lu soft %lu uneven "
	    "%lld", (unsigned long)c->interrupted, (unsigned long)c->moves,
	    (unsigned long)c->soft, (long long)c->uneven);
	return out;
}

bool
planlaws_could_be_better(const struct fleetcase *c, void *arg)
{
	uint32_t at[EXHAUST_VMS];
	char mine[200], theirs[200], places[200] = "";
	struct reorg_cost best;
	struct reorg r;
	struct err err;
	size_t n = 0;
	bool bad;
	int order;

	if (c->want.goal == REORG_BALANCE || c->f.nvms == 0 ||
	    c->f.nhosts > EXHAUST_HOSTS || c->f.nvms > EXHAUST_VMS)
		return false;
	reorg_solve(&r, &c->f, &c->want);
	exhaust(&best, at, &c->f, &c->want);
	order = reorg_cost_cmp(&best, &r.cost);
	bad = order < 0 || (order > 0 &&
	    reorg_check(&c->f, &c->want, &r, &err) != 0);
	for (size_t i = 0; i < c->f.nvms; i++)
		n += (size_t)snprintf(places + n, sizeof places - n, " %s:%s",
		    c->f.vms[i].name, at[i] == FLEET_NONE ? "-" :
		    c->f.hosts[at[i]].name);
	if (bad)
		complain(arg, c, &r, "%s than the best in %s\nbest: %s\n"
		    "plan: %s\nbest places:%s", order < 0 ? "worse" :
		    "better", level(&best, &r.cost), put_cost(mine, &best),
		    put_cost(theirs, &r.cost), places);
	reorg_free(&r);
	return bad;
}
