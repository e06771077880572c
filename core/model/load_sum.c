/* Adds the samples of a window up to rates. The newest sample says which VMs,
 * disks, pools and links there are. But a user that has ended keeps its share
 * of a pool until its samples leave the window, or another would be blamed. */
#include <stdlib.h>

#include "core/base/bisect.h"
#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/model/load_priv.h"
#include "core/model/model_priv.h"

/* Amounts, and the span of the samples that knew them. */
struct amount {
	int64_t sum, span_ms;
};

struct io_amount {
	struct obs_io sum;
	int64_t span_ms;
};

struct dom_amounts {
	struct amount cpu, wait, busiest, packets, drops, net;
	int64_t span_ms;
};

/* A row of one sample. */
struct disk_row {
	const struct obs_load_disk *d;
	int32_t span_ms;
	size_t age; /* 0: of the newest sample */
};

struct summing {
	struct load_window *w;
	const struct model *m;
	const struct host_node *host;
	const struct obs_load *newest;
	struct load_vm *vms;
	struct load_pool *pools;
};

/* --- Arithmetic ----------------------------------------------------------- */

static void
add(struct amount *a, int64_t value, int64_t span_ms)
{
	if (value < 0)
		return;
	a->sum += value;
	a->span_ms += span_ms;
}

static void
add_io(struct io_amount *a, const struct obs_io *io, int64_t span_ms)
{
	if (io->reqs < 0)
		return;
	a->sum.reqs += io->reqs;
	a->sum.ms += io->ms;
	a->sum.kb += io->kb;
	a->span_ms += span_ms;
}

static int64_t
per_second(int64_t sum, int64_t span_ms)
{
	return span_ms > 0 ? (sum * 1000 + span_ms / 2) / span_ms : OBS_UNKNOWN;
}

static int64_t
rate(struct amount a)
{
	return per_second(a.sum, a.span_ms);
}

static int32_t
time_pm(struct amount a)
{
	return load_share_pm(a.sum, a.span_ms);
}

static struct load_io
io_rates(const struct obs_io *sum, int64_t span_ms)
{
	if (span_ms == 0)
		return LOAD_IO_UNKNOWN;
	return (struct load_io){ per_second(sum->reqs, span_ms),
		per_second(sum->kb * 1024, span_ms),
		sum->reqs > 0 ? sum->ms * 1000 / sum->reqs : OBS_UNKNOWN,
		per_second(sum->ms, span_ms) };
}

/* --- Links and pools ------------------------------------------------------ */

static int
by_name(const void *a, const void *b)
{
	return strcmp(((const struct load_link *)a)->name,
	    ((const struct load_link *)b)->name);
}

static struct load_link
sum_link(const struct load_window *w, const struct obs_load_link *now)
{
	struct load_link l = { .name = now->name,
		.speed_mbit = now->speed_mbit };
	struct amount rx = { 0 }, tx = { 0 };

	for (size_t i = 0; i < w->nsamples; i++) {
		const struct obs_load *s = w->samples[i].load;
		size_t k = 0;

		while (k < s->nlinks && strcmp(s->links[k].name, l.name) != 0)
			k++;
		if (k == s->nlinks)
			continue;
		add(&rx, s->links[k].rx_kb * 1024, s->span_ms);
		add(&tx, s->links[k].tx_kb * 1024, s->span_ms);
	}
	l.rx_bytes_s = rate(rx);
	l.tx_bytes_s = rate(tx);
	l.full_pm = load_share_pm(l.rx_bytes_s > l.tx_bytes_s ? l.rx_bytes_s :
								l.tx_bytes_s,
	    l.speed_mbit * INT64_C(125000));
	return l;
}

static void
sum_links(struct summing *x)
{
	size_t n = x->newest->nlinks;
	struct load_link *v = arena_array(&x->w->mem, n, sizeof *v);

	for (size_t i = 0; i < n; i++)
		v[i] = sum_link(x->w, &x->newest->links[i]);
	if (n > 1)
		qsort(v, n, sizeof *v, by_name);
	x->w->sum.links = v;
	x->w->sum.nlinks = n;
}

static const struct load_link *
find_link(const struct load_host *h, const char *name)
{
	for (size_t i = 0; i < h->nlinks; i++)
		if (str_same(h->links[i].name, name))
			return &h->links[i];
	return NULL;
}

static int
by_location(const void *a, const void *b)
{
	return strcmp(((const struct load_pool *)a)->location,
	    ((const struct load_pool *)b)->location);
}

static struct load_pool *
find_pool(const struct summing *x, const char *location)
{
	size_t n = x->w->sum.npools, at;

	if (location == NULL)
		return NULL;
	BISECT(at, n, strcmp(x->pools[at].location, location) < 0);
	return at < n && strcmp(x->pools[at].location, location) == 0 ?
	    &x->pools[at] :
	    NULL;
}

static const char *
configured_name(const struct summing *x, const char *location)
{
	const struct conf *c = x->m->conf;

	for (const struct conf_pool *p = c->pools; p < c->pools + c->npools;
	     p++)
		if (p->name != NULL && str_same(p->location, location) &&
		    conf_about(c, p->cluster, x->host->pub.cluster))
			return arena_strdup(&x->w->mem, p->name);
	return location;
}

static void
sum_pools(struct summing *x)
{
	struct load_window *w = x->w;
	size_t n = x->newest->npools;
	struct io_amount *sums = arena_array(&w->mem, n, sizeof *sums);

	x->pools = arena_array(&w->mem, n, sizeof *x->pools);
	for (size_t i = 0; i < n; i++) {
		const struct obs_load_pool *p = &x->newest->pools[i];

		x->pools[i] = (struct load_pool){ .host = x->host->pub.id,
			.name = configured_name(x, p->name),
			.location = p->name,
			.devices = p->devices,
			.id = p->id };
	}
	if (n > 1)
		qsort(x->pools, n, sizeof *x->pools, by_location);
	w->sum.pools = x->pools;
	w->sum.npools = n;
	for (size_t i = 0; i < w->nsamples; i++) {
		const struct obs_load *s = w->samples[i].load;

		for (size_t k = 0; k < s->npools; k++) {
			const struct load_pool *p =
			    find_pool(x, s->pools[k].name);

			if (p != NULL)
				add_io(&sums[p - x->pools], &s->pools[k].io,
				    s->span_ms);
		}
	}
	for (size_t i = 0; i < n; i++)
		x->pools[i].io = io_rates(&sums[i].sum, sums[i].span_ms);
}

/* --- Domains -------------------------------------------------------------- */

static void
add_dom(struct dom_amounts *a, const struct obs_load_dom *d, int64_t span_ms)
{
	a->span_ms += span_ms;
	add(&a->cpu, d->cpu_ms, span_ms);
	add(&a->busiest, d->busiest_ms, span_ms);
	add(&a->packets, d->packets, span_ms);
	add(&a->drops, d->drops, span_ms);
	add(&a->net, d->net_kb * 1024, span_ms);
	if (d->ready_ms < 0 || d->cpu_ms < 0)
		return;
	/* A sampling error can make this negative. It must count, or the errors
	 * would add up to a wait. */
	a->wait.sum += d->ready_ms - d->cpu_ms;
	a->wait.span_ms += d->ready_ms > span_ms ? d->ready_ms : span_ms;
}

static void
take_amounts(struct load_vm *v, struct dom_amounts *a)
{
	if (a->wait.sum < 0)
		a->wait.sum = 0;
	v->span_ms = (int32_t)a->span_ms;
	v->cpu_pm = time_pm(a->cpu);
	v->busiest_pm = time_pm(a->busiest);
	v->wait_pm = time_pm(a->wait);
	v->packets_s = rate(a->packets);
	v->drops_s = rate(a->drops);
	v->net_bytes_s = rate(a->net);
}

static struct load_vm *
find_vm(const struct summing *x, int32_t domid)
{
	const struct load_vm *v = load_find_vm(&x->w->sum, (uint32_t)domid);

	return v != NULL ? &x->vms[v - x->w->sum.vms] : NULL;
}

static void
list_vms(struct summing *x)
{
	const struct host_node *h = x->host;

	x->vms = arena_array(&x->w->mem, h->nseats, sizeof *x->vms);
	for (size_t i = 0; i < h->nseats; i++)
		x->vms[i] = (struct load_vm){ .vm = h->seats[i].vm->vm.id,
			.domid = h->seats[i].domid,
			.cap = OBS_UNKNOWN,
			.weight = OBS_UNKNOWN,
			.avail_pm = OBS_UNKNOWN,
			.io = LOAD_IO_UNKNOWN };
	x->w->sum.vms = x->vms;
	x->w->sum.nvms = h->nseats;
	for (size_t i = 0; i < x->newest->ndoms; i++) {
		const struct obs_load_dom *d = &x->newest->doms[i];
		struct load_vm *v = find_vm(x, d->domid);

		if (v == NULL)
			continue;
		v->cap = d->cap;
		v->weight = d->weight;
		v->pins = d->pins;
		v->link = find_link(&x->w->sum, d->link);
		v->avail_pm = load_share_pm(d->avail_kb, d->total_kb);
	}
}

static void
sum_doms(struct summing *x)
{
	struct load_host *h = &x->w->sum;
	struct dom_amounts *sums =
	    arena_array(&x->w->mem, h->nvms, sizeof *sums);
	struct amount dom0 = { 0 }, steal = { 0 };
	int64_t all_ms = OBS_UNKNOWN, vcpus = x->host->pub.dom0.vcpus;

	for (size_t i = 0; i < x->w->nsamples; i++) {
		const struct obs_load *s = x->w->samples[i].load;

		add(&steal, s->steal_ms, s->span_ms);
		for (size_t k = 0; k < s->ndoms; k++) {
			const struct obs_load_dom *d = &s->doms[k];
			const struct load_vm *v =
			    load_find_vm(h, (uint32_t)d->domid);

			all_ms = obs_sum(all_ms, d->cpu_ms);
			if (d->domid == 0)
				add(&dom0, d->cpu_ms, s->span_ms);
			else if (v != NULL)
				add_dom(&sums[v - h->vms], d, s->span_ms);
		}
	}
	for (size_t i = 0; i < h->nvms; i++)
		take_amounts(&x->vms[i], &sums[i]);
	h->cpu_pm = load_share_pm(all_ms,
	    (int64_t)h->span_ms * x->host->pub.facts.cpus);
	h->dom0_cpu_pm = time_pm(dom0);
	h->dom0_busy_pm = load_share_pm(dom0.sum, dom0.span_ms * vcpus);
	h->dom0_steal_pm = load_share_pm(steal.sum, steal.span_ms * vcpus);
}

/* --- Disks ---------------------------------------------------------------- */

static int
compare_numbers(int64_t a, int64_t b)
{
	return (a > b) - (a < b);
}

static int
by_owner(const struct obs_load_disk *a, const struct obs_load_disk *b)
{
	int c = compare_numbers(a->user, b->user);

	return c != 0 ? c : compare_numbers(a->domid, b->domid);
}

static int
by_volume(const void *va, const void *vb)
{
	const struct disk_row *a = va, *b = vb;
	int c = by_owner(a->d, b->d);

	if (c == 0)
		c = strcmp(a->d->name, b->d->name);
	return c != 0 ? c : compare_numbers((int64_t)a->age, (int64_t)b->age);
}

static size_t
list_rows(struct disk_row **out, const struct load_window *w)
{
	size_t n = 0;

	for (size_t i = 0; i < w->nsamples; i++)
		n += w->samples[i].load->ndisks;
	*out = x_calloc(n, sizeof **out);
	n = 0;
	for (size_t i = 0; i < w->nsamples; i++) {
		const struct obs_load *s = w->samples[i].load;

		for (size_t k = 0; k < s->ndisks; k++)
			(*out)[n++] =
			    (struct disk_row){ &s->disks[k], s->span_ms, i };
	}
	if (n > 1)
		qsort(*out, n, sizeof **out, by_volume);
	return n;
}

/* A volume over the whole window. */
struct volume_sum {
	const struct obs_load_disk *last;
	bool is_current;
	struct load_pool *pool;
	struct io_amount io;
	int64_t queued_ms;
};

static size_t
fold_rows(struct volume_sum *out, const struct summing *x,
    const struct disk_row *rows, size_t nrows)
{
	struct volume_sum *v = NULL;
	size_t n = 0;

	for (const struct disk_row *r = rows; r < rows + nrows; r++) {
		if (v == NULL || by_owner(v->last, r->d) != 0 ||
		    strcmp(v->last->name, r->d->name) != 0) {
			v = &out[n++];
			v->last = r->d;
			v->is_current = r->age == 0;
			v->pool = find_pool(x, r->d->pool);
		}
		add_io(&v->io, &r->d->io, r->span_ms);
		if (2 * r->d->io.ms >= r->span_ms)
			v->queued_ms += r->span_ms;
	}
	return n;
}

/* The volumes of one VM follow each other. */
static void
give_disks(struct summing *x, const struct volume_sum *volumes, size_t n)
{
	struct load_disk *next = arena_array(&x->w->mem, n, sizeof *next);
	struct obs_io all = { 0 };

	for (const struct volume_sum *v = volumes; v < volumes + n; v++) {
		struct load_vm *vm = find_vm(x, v->last->domid);

		if (v->last->user != OBS_USER_VM || !v->is_current ||
		    vm == NULL)
			continue;
		*next = (struct load_disk){ .vdev = v->last->name,
			.pool = v->pool,
			.io = io_rates(&v->io.sum, v->io.span_ms),
			.queued_pm = load_share_pm(v->queued_ms, v->io.span_ms),
			.stalled_ms = v->last->stalled_ms,
			.suspended = v->last->suspended };
		if (vm->ndisks++ == 0) {
			vm->disks = next;
			all = (struct obs_io){ 0 };
		}
		load_io_add(&vm->io, &next++->io);
		all.reqs += v->io.sum.reqs;
		all.ms += v->io.sum.ms;
		vm->io.latency_us = io_rates(&all, 1).latency_us;
	}
}

static void
give_users(struct summing *x, struct load_pool *p,
    const struct volume_sum *volumes, size_t n)
{
	const uint32_t host = p->host;
	const struct obs_load_disk *owner = NULL;
	struct load_user *users;
	size_t room = 0;

	for (size_t i = 0; i < n; i++)
		room += volumes[i].pool == p;
	p->users = users = arena_array(&x->w->mem, room, sizeof *users);
	for (const struct volume_sum *v = volumes; v < volumes + n; v++) {
		const struct load_vm *vm;
		struct load_io io;

		if (v->pool != p)
			continue;
		vm = find_vm(x, v->last->domid);
		if (owner == NULL || by_owner(owner, v->last) != 0)
			users[p->nusers++] =
			    (struct load_user){ .kind = v->last->user,
				    .host = host,
				    .vm = vm != NULL ? vm->vm : MODEL_NONE,
				    .io = LOAD_IO_UNKNOWN };
		owner = v->last;
		io = io_rates(&v->io.sum, x->w->sum.span_ms);
		load_io_add(&users[p->nusers - 1].io, &io);
	}
}

static void
sum_disks(struct summing *x)
{
	struct disk_row *rows;
	size_t nrows = list_rows(&rows, x->w);
	struct volume_sum *volumes = x_calloc(nrows, sizeof *volumes);
	size_t n = fold_rows(volumes, x, rows, nrows);

	give_disks(x, volumes, n);
	for (size_t i = 0; i < x->w->sum.npools; i++)
		give_users(x, &x->pools[i], volumes, n);
	x_free(volumes);
	x_free(rows);
}

void
load_sum(struct load_window *w, const struct model *m, uint32_t host)
{
	struct summing x = { .w = w,
		.m = m,
		.host = &m->hosts[host],
		.newest = w->samples[0].load };

	w->sum = (struct load_host){ .host = host };
	for (size_t i = 0; i < w->nsamples; i++)
		w->sum.span_ms += w->samples[i].load->span_ms;
	sum_links(&x);
	sum_pools(&x);
	list_vms(&x);
	sum_doms(&x);
	sum_disks(&x);
}
