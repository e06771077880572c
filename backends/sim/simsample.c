/* The load samples of a simulated host, and the demos' noisy neighbours. Such a
 * VM floods its pool with writes, which slows every request there. */
#include "backends/sim/simsample.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "backends/sim/simpool.h"
#include "core/base/prng.h"
#include "core/xen/obsload.h"

enum {
	MINUTE_MS = 60000,
	REQUEST_KB = 256,
	REQUEST_US = 400,
	FLOOD_IOPS = 1800,
	FLOOD_KB = 16,
	FLOOD_US =
	    44000, /* that a request takes longer, and up to a fifth more */
	PACKET_BYTES = 1200,
	UPLINK_MBIT = 10000,
};

static int64_t
least(int64_t a, int64_t b)
{
	return a < b ? a : b;
}

/* --- The noisy neighbours --- */

static bool
is_noisy(const struct simworld *w, const struct simdom *d)
{
	return w->conf->sim.demo && d->vm != SIM_NONE && simdom_runs(d) &&
	    strcmp(w->vms[d->vm].conf->name,
		w->conf->sim.pair ? "mail" : "build1") == 0 &&
	    !simworld_is_quiet();
}

/* build1 builds for six of every ten minutes, and is at it when a demo begins.
 */
static int64_t
built_ms(int64_t until)
{
	enum { EVERY_MS = 10 * MINUTE_MS, BUSY_MS = 6 * MINUTE_MS };
	int64_t t = until + MINUTE_MS;

	return t / EVERY_MS * BUSY_MS + least(t % EVERY_MS, BUSY_MS);
}

/* mail works off its queue once a failed host of the pair has a VM again, which
 * is where the tour ends. */
static int64_t
mailed_ms(const struct simworld *w, int64_t until)
{
	enum { BUSY_MS = 5 * MINUTE_MS };
	int64_t ms = 0;

	for (const struct simhost *h = w->hosts; h < w->hosts + w->nhosts; h++)
		if (h->boot > SIM_EPOCH && h->ndoms > 1 &&
		    until > h->doms[1].start)
			ms += least(until - h->doms[1].start, BUSY_MS);
	return ms;
}

/* For how long the domain has flooded its pool since `from`. */
static int64_t
flood_ms(const struct simworld *w, const struct simdom *d, int64_t from)
{
	if (!is_noisy(w, d))
		return 0;
	from = from > d->start ? from : d->start;
	if (w->conf->sim.pair)
		return least(mailed_ms(w, w->now) - mailed_ms(w, from),
		    w->now - from);
	return built_ms(w->now) - built_ms(from);
}

int64_t
simsample_flood_bytes(const struct simworld *w, const struct simdom *d)
{
	return flood_ms(w, d, d->start) * FLOOD_IOPS / 1000 * FLOOD_KB * 1024;
}

/* --- Pools --- */

static const struct obs_disk *
disks_of(const struct simworld *w, const struct simdom *d, size_t *n)
{
	*n = d->disks != NULL ? d->ndisks : w->vms[d->vm].ndisks;
	return d->disks != NULL ? d->disks : w->vms[d->vm].disks;
}

/* A DRBD disk has a script, and the name of its resource for a target. */
static const struct simpool *
holder_of(const struct simhost *h, const struct obs_disk *disk)
{
	for (size_t i = 0; disk->script != NULL && i < h->npools; i++)
		if (simpool_kind(h->pools[i])->driver->access == POOL_MIRRORED)
			return h->pools[i];
	return disk->target != NULL ? simpool_of(h, disk->target) : NULL;
}

/* A pool and the mirrors on it have the same devices; the first stands for
 * both. NULL if the disk is in no pool, as a CD. */
static const struct simpool *
pool_of(const struct simhost *h, const struct obs_disk *disk)
{
	const struct simpool *p = holder_of(h, disk);

	for (size_t i = 0; p != NULL && i < h->npools; i++)
		if (strcmp(h->pools[i]->location, p->location) == 0)
			return h->pools[i];
	return NULL;
}

static bool
is_shared(const struct simpool *p)
{
	return simpool_has_locks(p);
}

/* For how long a VM of `other` has flooded that pool. */
static int64_t
flooded_ms(const struct simworld *w, const struct simhost *other,
    const struct simpool *p, int64_t from)
{
	for (size_t i = 1; i < other->ndoms; i++) {
		int64_t ms = flood_ms(w, &other->doms[i], from);
		const struct obs_disk *disks;
		size_t n;

		if (ms == 0)
			continue;
		disks = disks_of(w, &other->doms[i], &n);
		if (n > 0 && pool_of(other, disks) == p)
			return ms;
	}
	return 0;
}

static int64_t
latency_us(const struct simworld *w, const struct simhost *h,
    const struct simpool *p, int64_t from)
{
	const uint64_t r = prng_hash(h->cluster, (uint64_t)w->now / 10000);
	int64_t ms = 0;

	for (size_t i = 0; w->conf->sim.demo && i < w->nhosts; i++)
		if (&w->hosts[i] == h ||
		    (is_shared(p) && w->hosts[i].cluster == h->cluster))
			ms += flooded_ms(w, &w->hosts[i], p, from);
	return REQUEST_US +
	    (FLOOD_US + (int64_t)(r % (FLOOD_US / 5))) * ms / (w->now - from);
}

/* --- The sample --- */

struct making {
	const struct simworld *w;
	const struct simhost *h;
	int64_t from;
	struct obs_load *out;
	/* By the index in out->pools. */
	const struct simpool *pools[SIMPOOLS_MAX];
	int64_t latency_us[SIMPOOLS_MAX];
};

static void
add_pool(struct making *k, const struct simpool *p, struct arena *a)
{
	const size_t at = k->out->npools;
	char id[24];

	for (size_t i = 0; i < at; i++)
		if (strcmp(k->pools[i]->location, p->location) == 0)
			return;
	snprintf(id, sizeof id, "%016" PRIx64, simpool_id(k->h, p));
	k->pools[at] = p;
	k->latency_us[at] = latency_us(k->w, k->h, p, k->from);
	k->out->pools[k->out->npools++] = (struct obs_load_pool){ p->location,
		is_shared(p) ? "sdc" : "sda sdb",
		.id = is_shared(p) ? arena_strdup(a, id) : NULL };
}

static void
add_disk(struct making *k, const struct simdom *d, const struct obs_disk *disk,
    struct obs_io io)
{
	const struct simpool *p = pool_of(k->h, disk);

	for (size_t i = 0; i < k->out->npools; i++) {
		struct obs_load_pool *pool = &k->out->pools[i];

		if (k->pools[i] != p)
			continue;
		io.ms = io.reqs * k->latency_us[i] / 1000;
		k->out->disks[k->out->ndisks++] =
		    (struct obs_load_disk){ OBS_USER_VM, (int32_t)d->domid,
			    disk->vdev, pool->name, .io = io };
		pool->io.reqs += io.reqs;
		pool->io.ms += io.ms;
		pool->io.kb += io.kb;
	}
}

/* In the proportions of the counters in simobs.c. */
static int64_t
traffic_kb(const struct simdom *d, enum simload_traffic which, int64_t cpu_ms)
{
	return cpu_ms * (int64_t)simload_traffic(d->load.seed, which) / 1024;
}

/* The first disk gets all requests. */
static void
add_devices(struct making *k, const struct simdom *d, struct obs_load_dom *o)
{
	const int64_t kb = traffic_kb(d, SIMLOAD_READ, o->cpu_ms) +
	    traffic_kb(d, SIMLOAD_WRITE, o->cpu_ms);
	const int64_t flood = flood_ms(k->w, d, k->from) * FLOOD_IOPS / 1000;
	const int64_t rx_kb = traffic_kb(d, SIMLOAD_RX, o->cpu_ms),
		      tx_kb = traffic_kb(d, SIMLOAD_TX, o->cpu_ms);
	struct obs_io io = { kb / REQUEST_KB + flood,
		.kb = kb + flood * FLOOD_KB };
	size_t n;
	const struct obs_disk *disks = disks_of(k->w, d, &n);

	for (size_t i = 0; i < n; i++) {
		add_disk(k, d, &disks[i], io);
		io = (struct obs_io){ .reqs = 0 };
	}
	o->net_kb = rx_kb + tx_kb;
	o->packets = o->net_kb * 1024 / PACKET_BYTES;
	o->drops = 0;
	o->link = k->out->links->name;
	k->out->links->rx_kb += rx_kb;
	k->out->links->tx_kb += tx_kb;
}

static void
add_dom(struct making *k, const struct simdom *d)
{
	const int64_t from = k->from > d->start ? k->from : d->start;
	struct obs_load_dom *o = &k->out->doms[k->out->ndoms++];

	*o = obsload_dom((int32_t)d->domid);
	o->cpu_ms = 0;
	if (simdom_runs(d))
		o->cpu_ms = simload_ns(&d->load, from, k->w->now) / 1000000;
	o->ready_ms = o->cpu_ms + o->cpu_ms / 100;
	if (d->cap > 0)
		o->cpu_ms = least(o->cpu_ms, (k->w->now - from) * d->cap / 100);
	o->busiest_ms = o->cpu_ms / (d->vcpus > 0 ? d->vcpus : 1);
	o->cap = d->cap;
	o->weight = d->weight;
	if (d->vm != SIM_NONE)
		add_devices(k, d, o);
}

struct obs_load *
simsample(const struct simworld *w, uint32_t host, int64_t from,
    struct arena *a)
{
	const struct simhost *h = &w->hosts[host];
	struct obs_load *out = arena_array(a, 1, sizeof *out);
	struct making k = { w, h, from, .out = out };
	size_t ndisks = 0, n;

	for (size_t i = 1; i < h->ndoms; i++) {
		disks_of(w, &h->doms[i], &n);
		ndisks += n;
	}
	*out = (struct obs_load){ .span_ms = (int32_t)(w->now - from),
		.doms = arena_array(a, h->ndoms, sizeof *out->doms),
		.disks = arena_array(a, ndisks, sizeof *out->disks),
		.pools = arena_array(a, h->npools, sizeof *out->pools),
		.links = arena_array(a, 1, sizeof *out->links),
		.nlinks = 1 };
	*out->links =
	    (struct obs_load_link){ "eth0", .speed_mbit = UPLINK_MBIT };
	for (size_t i = 0; i < h->npools; i++)
		add_pool(&k, h->pools[i], a);
	for (size_t i = 0; i < h->ndoms; i++)
		add_dom(&k, &h->doms[i]);
	return out;
}
