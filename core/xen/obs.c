/* Observations as data: making, copying and comparing them. Where they come
 * from is the backends' business, what they mean the model's. */
#include "core/xen/obs.h"

#include <stdlib.h>

#include "core/base/str.h"
#include "core/xen/obsload.h"

void
obs_dom_init(struct obs_dom *d)
{
	*d = (struct obs_dom){
		.reason = REASON_NONE,
		.vcpus = OBS_UNKNOWN,
		.vcpus_max = OBS_UNKNOWN,
		.mem_kb = OBS_UNKNOWN,
		.maxmem_kb = OBS_UNKNOWN,
		.cpu_ns = OBS_UNKNOWN,
		.cpu_pm = OBS_UNKNOWN,
		.net_rx = OBS_UNKNOWN,
		.net_tx = OBS_UNKNOWN,
		.disk_rd = OBS_UNKNOWN,
		.disk_wr = OBS_UNKNOWN,
		.start_s = OBS_UNKNOWN,
		.vnc_port = OBS_UNKNOWN,
		.pv_reboot = OBS_UNKNOWN,
		.stubdom_of = OBS_UNKNOWN,
	};
}

static void
host_init(struct obs_host *h)
{
	*h = (struct obs_host){
		.cpus = OBS_UNKNOWN,
		.cpu_mhz = OBS_UNKNOWN,
		.nodes = OBS_UNKNOWN,
		.sockets = OBS_UNKNOWN,
		.cores_per_socket = OBS_UNKNOWN,
		.threads_per_core = OBS_UNKNOWN,
		.mem_kb = OBS_UNKNOWN,
		.free_kb = OBS_UNKNOWN,
		.claimed_kb = OBS_UNKNOWN,
		.load_pm = OBS_UNKNOWN,
		.uptime_s = OBS_UNKNOWN,
	};
}

void
obs_init(struct obs *o)
{
	*o = (struct obs){ .wall_ms = OBS_UNKNOWN };
	host_init(&o->host);
}

void
obs_free(struct obs *o)
{
	arena_free(&o->mem);
	obs_init(o);
}

struct obs_dom
obs_dom_dup(struct arena *a, const struct obs_dom *d)
{
	struct obs_dom c = *d;

	c.name = arena_strdup(a, d->name);
	c.vcpu_s = arena_strdup(a, d->vcpu_s);
	c.nics = arena_array(a, d->nnics, sizeof *c.nics);
	for (size_t i = 0; i < d->nnics; i++) {
		c.nics[i].devid = d->nics[i].devid;
		c.nics[i].mac = arena_strdup(a, d->nics[i].mac);
		c.nics[i].bridge = arena_strdup(a, d->nics[i].bridge);
		c.nics[i].ip = arena_strdup(a, d->nics[i].ip);
		c.nics[i].script = arena_strdup(a, d->nics[i].script);
	}
	c.disks = arena_array(a, d->ndisks, sizeof *c.disks);
	for (size_t i = 0; i < d->ndisks; i++) {
		c.disks[i].vdev = arena_strdup(a, d->disks[i].vdev);
		c.disks[i].target = arena_strdup(a, d->disks[i].target);
		c.disks[i].script = arena_strdup(a, d->disks[i].script);
		c.disks[i].readonly = d->disks[i].readonly;
	}
	return c;
}

struct obs_host
obs_host_dup(struct arena *a, const struct obs_host *h)
{
	struct obs_host c = *h;

	c.hostname = arena_strdup(a, h->hostname);
	c.boot_id = arena_strdup(a, h->boot_id);
	c.xen_version = arena_strdup(a, h->xen_version);
	c.kernel = arena_strdup(a, h->kernel);
	c.virt_caps = arena_strdup(a, h->virt_caps);
	c.scheduler = arena_strdup(a, h->scheduler);
	c.xen_commandline = arena_strdup(a, h->xen_commandline);
	c.stats = arena_strdup(a, h->stats);
	c.unmonitored = arena_strdup(a, h->unmonitored);
	c.rebooting = arena_strdup(a, h->rebooting);
	c.numa = arena_array(a, h->nnuma, sizeof *c.numa);
	for (size_t i = 0; i < h->nnuma; i++) {
		c.numa[i] = h->numa[i];
		c.numa[i].cpus = arena_strdup(a, h->numa[i].cpus);
	}
	c.pools = arena_array(a, h->npools, sizeof *c.pools);
	for (size_t i = 0; i < h->npools; i++) {
		c.pools[i].name = arena_strdup(a, h->pools[i].name);
		c.pools[i].scheduler = arena_strdup(a, h->pools[i].scheduler);
		c.pools[i].cpus = arena_strdup(a, h->pools[i].cpus);
		c.pools[i].doms = h->pools[i].doms;
	}
	return c;
}

void
obs_copy(struct obs *to, const struct obs *from)
{
	struct arena *a = &to->mem;

	arena_reset(a);
	to->seq = from->seq;
	to->t_ns = from->t_ns;
	to->wall_ms = from->wall_ms;
	to->host = obs_host_dup(a, &from->host);
	to->load = obsload_dup(a, from->load);
	to->ndoms = from->ndoms;
	to->doms = arena_array(a, from->ndoms, sizeof *to->doms);
	for (size_t i = 0; i < from->ndoms; i++)
		to->doms[i] = obs_dom_dup(a, &from->doms[i]);
}

int64_t
obs_sum(int64_t a, int64_t b)
{
	return a < 0 ? b : b < 0 ? a : a + b;
}

static int
by_domid(const void *a, const void *b)
{
	uint32_t x = ((const struct obs_dom *)a)->domid;
	uint32_t y = ((const struct obs_dom *)b)->domid;

	return (x > y) - (x < y);
}

const struct obs_dom *
obs_find(const struct obs *o, uint32_t domid)
{
	struct obs_dom key = { .domid = domid };

	if (o->ndoms == 0)
		return NULL;
	return bsearch(&key, o->doms, o->ndoms, sizeof key, by_domid);
}

static void
drop_above(int64_t *v, int64_t most)
{
	if (*v > most)
		*v = OBS_UNKNOWN;
}

/* What no machine has would only overflow somebody's sum. */
static void
drop_absurd(struct obs *o)
{
	struct obs_host *h = &o->host;

	drop_above(&h->mem_kb, OBS_MEM_MAX_KB);
	drop_above(&h->free_kb, OBS_MEM_MAX_KB);
	drop_above(&h->claimed_kb, OBS_MEM_MAX_KB);
	drop_above(&h->uptime_s, OBS_TIME_MAX_S);
	drop_above(&o->wall_ms, OBS_TIME_MAX_S * 1000);
	for (size_t i = 0; i < h->nnuma; i++) {
		drop_above(&h->numa[i].mem_kb, OBS_MEM_MAX_KB);
		drop_above(&h->numa[i].free_kb, OBS_MEM_MAX_KB);
	}
	for (size_t i = 0; i < o->ndoms; i++) {
		struct obs_dom *d = &o->doms[i];

		drop_above(&d->mem_kb, OBS_MEM_MAX_KB);
		drop_above(&d->start_s, OBS_TIME_MAX_S);
		if (d->maxmem_kb > OBS_MEM_MAX_KB)
			d->maxmem_kb = INT64_MAX;
		if (d->cpu_pm > OBS_CPU_MAX_PM)
			d->cpu_pm = OBS_UNKNOWN;
	}
}

void
obs_normalise(struct obs *o)
{
	size_t n = 0;

	if (o->host.nnuma > OBS_NODES_MAX)
		o->host.nnuma = OBS_NODES_MAX;
	if (o->host.npools > OBS_POOLS_MAX)
		o->host.npools = OBS_POOLS_MAX;
	drop_absurd(o);
	if (o->ndoms > 1)
		qsort(o->doms, o->ndoms, sizeof *o->doms, by_domid);
	for (size_t i = 0; i < o->ndoms; i++)
		if (n == 0 || o->doms[n - 1].domid != o->doms[i].domid)
			o->doms[n++] = o->doms[i];
	o->ndoms = n < OBS_DOMS_MAX ? n : OBS_DOMS_MAX;
}

bool
obs_devices_equal(const struct obs_dom *a, const struct obs_dom *b)
{
	if (a->nnics != b->nnics || a->ndisks != b->ndisks)
		return false;
	for (size_t i = 0; i < a->nnics; i++)
		if (a->nics[i].devid != b->nics[i].devid ||
		    !str_same(a->nics[i].mac, b->nics[i].mac) ||
		    !str_same(a->nics[i].bridge, b->nics[i].bridge) ||
		    !str_same(a->nics[i].script, b->nics[i].script) ||
		    !str_same(a->nics[i].ip, b->nics[i].ip))
			return false;
	for (size_t i = 0; i < a->ndisks; i++)
		if (!str_same(a->disks[i].vdev, b->disks[i].vdev) ||
		    !str_same(a->disks[i].target, b->disks[i].target) ||
		    !str_same(a->disks[i].script, b->disks[i].script) ||
		    a->disks[i].readonly != b->disks[i].readonly)
			return false;
	return true;
}

bool
obs_topology_equal(const struct obs_host *a, const struct obs_host *b)
{
	if (a->nnuma != b->nnuma || a->npools != b->npools)
		return false;
	for (size_t i = 0; i < a->nnuma; i++)
		if (a->numa[i].id != b->numa[i].id ||
		    a->numa[i].mem_kb != b->numa[i].mem_kb ||
		    a->numa[i].free_kb != b->numa[i].free_kb ||
		    !str_same(a->numa[i].cpus, b->numa[i].cpus))
			return false;
	for (size_t i = 0; i < a->npools; i++)
		if (a->pools[i].doms != b->pools[i].doms ||
		    !str_same(a->pools[i].name, b->pools[i].name) ||
		    !str_same(a->pools[i].scheduler, b->pools[i].scheduler) ||
		    !str_same(a->pools[i].cpus, b->pools[i].cpus))
			return false;
	return true;
}
