/* Hosts die one after the other on one assignment, and each death is taken back. Most
 * are harmless: all have room elsewhere. For the others a guess says which are the worst,
 * and a plan what becomes of them. */
#include "core/planner/outlook.h"

#include <string.h>

#include "core/base/mem.h"
#include "core/planner/packing.h"
#include "core/planner/reorg.h"
#include "core/planner/seats.h"
#include "core/planner/settle.h"

enum {
	ROOM_WORK = 100000,   /* hosts looked at to make room, per guess */
	/* VMs that plans look at, all together: a plan for a tight cluster of 1000 takes
	 * 0.1 s. */
	PLANS_VMS = 20000,
};

struct death {
	uint32_t host;
	uint32_t *vms; /* that have to start elsewhere */
	size_t n;
};

/* --- A guess ---------------------------------------------------------------------- */

static uint32_t
count_seated(const struct seats *s, const struct death *d)
{
	uint32_t n = 0;

	for (size_t i = 0; i < d->n; i++)
		n += s->at[d->vms[i]] != FLEET_NONE;
	return n;
}

/* VMs of other hosts that were stopped since mark. */
static uint32_t
count_stopped(const struct seats *s, size_t mark)
{
	bool touched = false;
	uint32_t n = 0;

	for (size_t i = mark; i < s->nlog; i++)
		touched |= s->at[s->log[i].vm] == FLEET_NONE;
	for (uint32_t i = 0; touched && i < s->f->nvms; i++)
		n += s->from[i] != FLEET_NONE && s->at[i] == FLEET_NONE;
	return n;
}

static void
make_room(struct outlook *o, struct seats *s, const struct death *d)
{
	size_t mark = seats_mark(s);

	settle_sort(s, d->vms, d->n);
	for (size_t i = 0; i < d->n; i++)
		seats_set_part(s, d->vms[i], SEATS_CARED | SEATS_NAMED);
	settle(s, d->vms, d->n, true, ROOM_WORK);
	o->restart = count_seated(s, d);
	seats_undo(s, mark);
	settle(s, d->vms, d->n, false, ROOM_WORK);
	o->wait = count_seated(s, d);
	o->restart = o->restart < o->wait ? o->restart : o->wait;
	o->wait -= o->restart;
	o->lost = (uint32_t)d->n - o->restart - o->wait;
	o->stopped = count_stopped(s, mark);
	for (size_t i = 0; i < d->n && o->first == FLEET_NONE; i++)
		if (s->at[d->vms[i]] == FLEET_NONE)
			o->first = d->vms[i];
	seats_undo(s, mark);
	for (size_t i = 0; i < d->n; i++)
		seats_set_part(s, d->vms[i], SEATS_CARED);
}

/* Who has to start elsewhere. */
static void
kill_host(struct death *d, struct seats *s)
{
	d->n = 0;
	for (uint32_t i = s->first[d->host]; i != FLEET_NONE; i = s->next[i])
		if (s->f->vms[i].wanted)
			d->vms[d->n++] = i;
	seats_kill(s, d->host);
}

static void
guess(struct outlook *o, struct outlook_vm *to, struct seats *s, struct death *d)
{
	size_t mark = seats_mark(s);
	long work = PACKING_WORK;

	kill_host(d, s);
	o->restart = (uint32_t)d->n;
	if (packing_seat(s, d->vms, d->n, &work) != PACKING_FITS) {
		o->rough = true;
		make_room(o, s, d);
	}
	for (size_t i = 0; to != NULL && i < d->n; i++)
		to[d->vms[i]].to = s->at[d->vms[i]];
	seats_undo(s, mark);
	seats_revive(s, d->host);
}

/* --- A plan ----------------------------------------------------------------------- */

static void
plan(struct outlook *o, struct outlook_vm *to, const struct fleet *f, uint32_t host)
{
	const struct reorg_want want = { .goal = REORG_DOWN, .hosts = &host,
		.nhosts = 1 };
	uint32_t n = o->restart + o->wait + o->lost;
	struct fleet then = *f;
	struct reorg r;

	then.hosts = x_malloc(f->nhosts * sizeof *then.hosts);
	memcpy(then.hosts, f->hosts, f->nhosts * sizeof *then.hosts);
	then.hosts[host].use = FLEET_DOWN;
	reorg_solve(&r, &then, &want);
	for (size_t i = 0; to != NULL && i < f->nvms; i++)
		if (f->vms[i].at == host)
			to[i].to = FLEET_NONE;
	for (size_t i = 0; to != NULL && i < r.n; i++)
		if (f->vms[r.v[i].vm].at == host)
			to[r.v[i].vm].to = r.v[i].to;
	o->lost = o->stopped = 0;
	o->first = FLEET_NONE;
	for (size_t i = 0; i < r.nleft; i++) {
		uint32_t vm = r.left[i].vm;

		if (f->vms[vm].at != host) {
			o->stopped += r.left[i].why == LEFT_SACRIFICED;
			continue;
		}
		o->lost++;
		if (to != NULL)
			to[vm].why = r.left[i].why;
		if (o->first == FLEET_NONE)
			o->first = vm;
	}
	if (o->restart > n - o->lost)
		o->restart = n - o->lost;
	o->wait = n - o->lost - o->restart;
	o->rough = false;
	reorg_free(&r);
	x_free(then.hosts);
}

/* --- All of them ------------------------------------------------------------------ */

/* By the most important one that is lost, then by how many are. */
static bool
hurts_more(const struct fleet *f, const struct outlook *a,
    const struct outlook *b)
{
	unsigned p = a->first != FLEET_NONE ? f->vms[a->first].priority : 10;
	unsigned q = b->first != FLEET_NONE ? f->vms[b->first].priority : 10;

	if (p != q)
		return p < q;
	if (a->lost != b->lost)
		return a->lost > b->lost;
	return a->wait + a->stopped > b->wait + b->stopped;
}

/* Of all, or of those that are rough. */
static uint32_t
find_worst(const struct fleet *f, const struct outlook *v, bool rough)
{
	uint32_t worst = FLEET_NONE;

	for (uint32_t h = 0; h < f->nhosts; h++)
		if ((!rough || v[h].rough) && (worst == FLEET_NONE ||
		    hurts_more(f, &v[h], &v[worst])))
			worst = h;
	return worst;
}

uint32_t
outlook_each_to(const struct fleet *f, struct outlook *v, struct outlook_vm *to, bool quick)
{
	struct death d = {
		.vms = x_malloc((f->nvms + 1) * sizeof *d.vms) };
	uint32_t worst;
	size_t looked = 0;
	struct seats s;

	for (size_t i = 0; to != NULL && i < f->nvms; i++)
		to[i].to = FLEET_NONE;
	seats_init(&s, f);
	for (d.host = 0; d.host < f->nhosts; d.host++) {
		v[d.host] = (struct outlook){ .first = FLEET_NONE };
		if (f->hosts[d.host].use != FLEET_DOWN)
			guess(&v[d.host], to, &s, &d);
	}
	seats_free(&s);
	x_free(d.vms);
	while (!quick && looked < PLANS_VMS &&
	    (worst = find_worst(f, v, true)) != FLEET_NONE) {
		plan(&v[worst], to, f, worst);
		looked += f->nvms;
	}
	worst = find_worst(f, v, false);
	return worst != FLEET_NONE && v[worst].lost + v[worst].wait > 0 ?
	    worst : FLEET_NONE;
}

uint32_t
outlook_each(const struct fleet *f, struct outlook *v, bool quick)
{
	return outlook_each_to(f, v, NULL, quick);
}
