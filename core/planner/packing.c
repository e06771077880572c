/* Packing is hard in theory, and hardly ever in a cluster: most often the first host
 * with room for each VM proves that all have some. Where that fails all ways are
 * tried, the largest VM first and each where least is left over. What makes that
 * short is to see that one is where one has been: how much is free where counts, not
 * who took the rest. */
#include "core/planner/packing.h"

#include <stdlib.h>

#include "core/base/mem.h"

/* What a host is for the VMs from i on: hosts of which all that is equal are one. */
struct room {
	int64_t units; /* -1: none of them has room there */
	int32_t vcpus;
	uint32_t host; /* 0 where hosts are alike */
};

#define NO_ROOM ((struct room){ -1, INT32_MAX, UINT32_MAX })

struct search {
	struct seats *s;
	const uint32_t *vms; /* the largest first */
	size_t n;
	int64_t unit_kb;     /* all sizes are multiples of it */
	int64_t *rest_units; /* per VM: what it needs and all behind it */
	int32_t vcpus;       /* of all */
	struct room *rooms;  /* per VM, and host: as it found them */
	bool alike;          /* for these VMs a host is what is free there */
	long work;
	uint64_t *failed;    /* a hash table of states; 0: free */
	size_t nfailed, cap; /* cap: a power of two */
};

/* --- Simply --------------------------------------------------------------------- */

static uint32_t
find_host(const struct seats *s, uint32_t vm, bool tight)
{
	uint32_t best = FLEET_NONE;

	for (uint32_t i = 0; i < s->f->nhosts; i++)
		if (s->free_kb[i] >= s->f->vms[vm].start_kb &&
		    (best == FLEET_NONE || (tight ?
		    s->free_kb[i] < s->free_kb[best] :
		    s->free_kb[i] > s->free_kb[best])) &&
		    seats_judge(s, vm, i) == SEAT_OK)
			best = i;
	return best;
}

/* Each where most memory is free; with tight, where least is. */
static bool
fits_simply(struct seats *s, const uint32_t *vms, size_t n, bool tight)
{
	size_t mark = seats_mark(s);

	for (size_t i = 0; i < n; i++) {
		uint32_t host = find_host(s, vms[i], tight);

		if (host == FLEET_NONE) {
			seats_undo(s, mark);
			return false;
		}
		seats_put(s, vms[i], host);
	}
	return true;
}

/* --- Where one has been --------------------------------------------------------- */

static struct room
room_of(const struct search *x, size_t i, uint32_t host)
{
	const struct seats *s = x->s;
	int64_t units = s->free_kb[host] / x->unit_kb;
	int64_t rest = x->rest_units[i];
	int32_t vcpus = s->free_vcpus[host];

	if (!s->open[host] || s->free_kb[host] < 0 ||
	    units < x->rest_units[x->n - 1])
		return NO_ROOM;
	return (struct room){ units < rest ? units : rest,
		vcpus < x->vcpus ? vcpus : x->vcpus, x->alike ? 0 : host };
}

static int
room_cmp(const struct room *a, const struct room *b)
{
	if (a->units != b->units)
		return a->units < b->units ? -1 : 1;
	if (a->vcpus != b->vcpus)
		return a->vcpus < b->vcpus ? -1 : 1;
	return a->host < b->host ? -1 : a->host > b->host;
}

/* Spreads bits, so that sums of it are as good as the whole: the finalizer of
 * MurmurHash3. */
static uint64_t
mix(uint64_t h)
{
	h = (h ^ h >> 33) * UINT64_C(0xff51afd7ed558ccd);
	h = (h ^ h >> 33) * UINT64_C(0xc4ceb9fe1a85ec53);
	return h ^ h >> 33;
}

/* Of who comes next, what is free, and where those are that rules look at. */
static uint64_t
hash_state(const struct search *x, size_t i)
{
	const struct seats *s = x->s;
	uint64_t h = mix(i + 1);

	for (uint32_t host = 0; host < s->f->nhosts; host++) {
		const struct room *r = &x->rooms[i * s->f->nhosts + host];

		if (r->units >= 0)
			h += mix(mix((uint64_t)r->units) +
			    ((uint64_t)r->host << 32 | (uint32_t)r->vcpus));
	}
	for (size_t k = 0; k < i; k++)
		if (s->f->vms[x->vms[k]].ngroups > 0)
			h += mix((uint64_t)x->vms[k] << 32 | s->at[x->vms[k]]);
	return h | 1;
}

static uint64_t *
find_failed(uint64_t *failed, size_t cap, uint64_t state)
{
	size_t i = state >> 1 & (cap - 1);

	while (failed[i] != 0 && failed[i] != state)
		i = (i + 1) & (cap - 1);
	return &failed[i];
}

static void
note_failed(struct search *x, uint64_t state)
{
	if (2 * x->nfailed >= x->cap) {
		size_t cap = x->cap * 2;
		uint64_t *bigger = x_calloc(cap, sizeof *bigger);

		for (size_t i = 0; i < x->cap; i++)
			if (x->failed[i] != 0)
				*find_failed(bigger, cap, x->failed[i]) =
				    x->failed[i];
		x_free(x->failed);
		x->failed = bigger;
		x->cap = cap;
	}
	*find_failed(x->failed, x->cap, state) = state;
	x->nfailed++;
}

/* Whether those that come next need more than there is where there is room for the
 * smallest of them. */
static bool
is_hopeless(const struct search *x, size_t i)
{
	const struct room *rooms = &x->rooms[i * x->s->f->nhosts];

	for (size_t k = i; k < x->n; k++) {
		int64_t one = x->rest_units[k] - x->rest_units[k + 1];
		int64_t need = x->rest_units[i] - x->rest_units[k + 1];

		if (k + 1 < x->n && one ==
		    x->rest_units[k + 1] - x->rest_units[k + 2])
			continue;
		for (size_t h = 0; h < x->s->f->nhosts && need > 0; h++)
			if (rooms[h].units >= one)
				need -= rooms[h].units;
		if (need > 0)
			return true;
	}
	return false;
}

/* --- All ways -------------------------------------------------------------------- */

/* The next fuller room than `last` that takes the VM, or FLEET_NONE. */
static uint32_t
next_host(const struct search *x, size_t i, struct room *last)
{
	const struct room *rooms = &x->rooms[i * x->s->f->nhosts];
	uint32_t found = FLEET_NONE;

	for (uint32_t host = 0; host < x->s->f->nhosts; host++)
		if (room_cmp(&rooms[host], last) > 0 &&
		    (found == FLEET_NONE ||
		    room_cmp(&rooms[host], &rooms[found]) < 0) &&
		    seats_judge(x->s, x->vms[i], host) == SEAT_OK)
			found = host;
	if (found != FLEET_NONE)
		*last = rooms[found];
	return found;
}

static bool
fits_somehow(struct search *x, size_t i)
{
	struct room last = NO_ROOM;
	uint64_t state;
	uint32_t host;

	if (i == x->n)
		return true;
	for (host = 0; host < x->s->f->nhosts; host++)
		x->rooms[i * x->s->f->nhosts + host] = room_of(x, i, host);
	state = hash_state(x, i);
	if (is_hopeless(x, i) || *find_failed(x->failed, x->cap, state) != 0)
		return false;
	while (x->work > 0 && (host = next_host(x, i, &last)) != FLEET_NONE) {
		size_t mark = seats_mark(x->s);

		x->work--;
		seats_put(x->s, x->vms[i], host);
		if (fits_somehow(x, i + 1))
			return true;
		seats_undo(x->s, mark);
	}
	if (x->work > 0)
		note_failed(x, state);
	return false;
}

static int64_t
common_divisor(int64_t a, int64_t b)
{
	while (b != 0) {
		int64_t r = a % b;

		a = b;
		b = r;
	}
	return a;
}

/* Whether the VMs that only one host may take, as with a replica, overfill it. The
 * search would find that out again for each placement of the larger VMs. */
static bool
is_overbooked(const struct seats *s, const uint32_t *vms, size_t n)
{
	int64_t *bound_kb = x_calloc(s->f->nhosts + 1, sizeof *bound_kb);
	bool over = false;

	for (size_t i = 0; !over && i < n; i++) {
		const struct fleet_vm *vm = &s->f->vms[vms[i]];
		uint32_t hosts = 0, only = 0;

		for (uint32_t h = 0; hosts < 2 && h < s->f->nhosts; h++)
			if (s->open[h] && fleet_allows(vm, h)) {
				hosts++;
				only = h;
			}
		if (hosts == 1) {
			bound_kb[only] += seats_kb(s, vms[i], only);
			over = bound_kb[only] > s->free_kb[only];
		}
	}
	x_free(bound_kb);
	return over;
}

static enum packing
search(struct seats *s, const uint32_t *vms, size_t n, long *work)
{
	struct search x = { .s = s, .vms = vms, .n = n, .alike = true,
		.work = *work, .cap = 1024 };
	bool fits;

	x.failed = x_calloc(x.cap, sizeof *x.failed);
	x.rooms = x_malloc((n * s->f->nhosts + 1) * sizeof *x.rooms);
	x.rest_units = x_calloc(n + 1, sizeof *x.rest_units);
	for (size_t i = 0; i < n; i++) {
		const struct fleet_vm *vm = &s->f->vms[vms[i]];

		x.unit_kb = common_divisor(x.unit_kb, vm->start_kb);
		x.vcpus += vm->vcpus;
		x.alike = x.alike && vm->allowed == NULL && vm->ngroups == 0 &&
		    vm->nrefused == 0;
	}
	if (x.unit_kb == 0)
		x.unit_kb = 1;
	for (size_t i = n; i-- > 0;)
		x.rest_units[i] = x.rest_units[i + 1] +
		    s->f->vms[vms[i]].start_kb / x.unit_kb;
	fits = fits_somehow(&x, 0);
	*work = x.work;
	x_free(x.failed);
	x_free(x.rooms);
	x_free(x.rest_units);
	return fits ? PACKING_FITS :
	    x.work > 0 ? PACKING_FITS_NOT : PACKING_UNKNOWN;
}

/* --- All of it -------------------------------------------------------------------- */

struct item {
	uint32_t vm;
	int64_t kb;
};

static int
size_cmp(const void *x, const void *y)
{
	const struct item *a = x, *b = y;

	if (a->kb != b->kb)
		return a->kb > b->kb ? -1 : 1;
	return a->vm < b->vm ? -1 : a->vm > b->vm;
}

static uint32_t *
largest_first(const struct seats *s, const uint32_t *vms, size_t n)
{
	struct item *v = x_malloc((n + 1) * sizeof *v);
	uint32_t *sorted = x_malloc((n + 1) * sizeof *sorted);

	for (size_t i = 0; i < n; i++)
		v[i] = (struct item){ vms[i], s->f->vms[vms[i]].start_kb };
	qsort(v, n, sizeof *v, size_cmp);
	for (size_t i = 0; i < n; i++)
		sorted[i] = v[i].vm;
	x_free(v);
	return sorted;
}

enum packing
packing_seat(struct seats *s, const uint32_t *vms, size_t n, long *work)
{
	uint32_t *sorted = largest_first(s, vms, n);
	enum packing p = fits_simply(s, sorted, n, false) ||
	    fits_simply(s, sorted, n, true) ? PACKING_FITS :
	    is_overbooked(s, sorted, n) ? PACKING_FITS_NOT :
	    search(s, sorted, n, work);

	x_free(sorted);
	return p;
}
