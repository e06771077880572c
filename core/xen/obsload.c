/* Load samples as data. */
#include "core/xen/obsload.h"

#include "core/xen/obs.h"

/* No host reaches this in a span, and sums of it cannot overflow. */
#define AMOUNT_MAX (INT64_C(1) << 36)

struct obs_load_dom
obsload_dom(int32_t domid)
{
	return (struct obs_load_dom){ .domid = domid,
		.cpu_ms = OBS_UNKNOWN,
		.ready_ms = OBS_UNKNOWN,
		.busiest_ms = OBS_UNKNOWN,
		.packets = OBS_UNKNOWN,
		.drops = OBS_UNKNOWN,
		.net_kb = OBS_UNKNOWN,
		.cap = OBS_UNKNOWN,
		.weight = OBS_UNKNOWN,
		.avail_kb = OBS_UNKNOWN,
		.total_kb = OBS_UNKNOWN };
}

static int64_t
sane(int64_t amount)
{
	return amount >= 0 && amount <= AMOUNT_MAX ? amount : OBS_UNKNOWN;
}

static struct obs_io
sane_io(struct obs_io io)
{
	if (sane(io.reqs) < 0 || sane(io.ms) < 0 || sane(io.kb) < 0)
		return (struct obs_io){ OBS_UNKNOWN, OBS_UNKNOWN, OBS_UNKNOWN };
	return io;
}

static size_t
rows(size_t n)
{
	return n < OBS_LOAD_ROWS_MAX ? n : OBS_LOAD_ROWS_MAX;
}

static void
dup_doms(struct obs_load *to, struct arena *a, const struct obs_load *from)
{
	to->doms = arena_array(a, rows(from->ndoms), sizeof *to->doms);
	for (size_t i = 0; i < rows(from->ndoms); i++) {
		struct obs_load_dom d = from->doms[i];

		if (d.domid < 0)
			continue;
		d.cpu_ms = sane(d.cpu_ms);
		d.ready_ms = sane(d.ready_ms);
		d.busiest_ms = sane(d.busiest_ms);
		d.packets = sane(d.packets);
		d.drops = sane(d.drops);
		d.net_kb = sane(d.net_kb);
		d.avail_kb = sane(d.avail_kb);
		d.total_kb = sane(d.total_kb);
		d.cap = d.cap <= UINT16_MAX ? d.cap : OBS_UNKNOWN;
		d.weight = d.weight <= UINT16_MAX ? d.weight : OBS_UNKNOWN;
		d.pins = arena_strdup(a, d.pins);
		d.link = arena_strdup(a, d.link);
		to->doms[to->ndoms++] = d;
	}
}

static void
dup_disks(struct obs_load *to, struct arena *a, const struct obs_load *from)
{
	to->disks = arena_array(a, rows(from->ndisks), sizeof *to->disks);
	for (size_t i = 0; i < rows(from->ndisks); i++) {
		struct obs_load_disk d = from->disks[i];

		d.io = sane_io(d.io);
		if (d.name == NULL || d.io.reqs < 0)
			continue;
		d.name = arena_strdup(a, d.name);
		d.pool = arena_strdup(a, d.pool);
		d.suspended = arena_strdup(a, d.suspended);
		d.stalled_ms = sane(d.stalled_ms);
		to->disks[to->ndisks++] = d;
	}
}

static void
dup_pools(struct obs_load *to, struct arena *a, const struct obs_load *from)
{
	to->pools = arena_array(a, rows(from->npools), sizeof *to->pools);
	for (size_t i = 0; i < rows(from->npools); i++) {
		const struct obs_load_pool *p = &from->pools[i];

		if (p->name != NULL)
			to->pools[to->npools++] =
			    (struct obs_load_pool){ arena_strdup(a, p->name),
				    arena_strdup(a, p->devices),
				    arena_strdup(a, p->id), sane_io(p->io) };
	}
}

static void
dup_links(struct obs_load *to, struct arena *a, const struct obs_load *from)
{
	to->links = arena_array(a, rows(from->nlinks), sizeof *to->links);
	for (size_t i = 0; i < rows(from->nlinks); i++) {
		const struct obs_load_link *l = &from->links[i];

		if (l->name != NULL)
			to->links[to->nlinks++] =
			    (struct obs_load_link){ arena_strdup(a, l->name),
				    l->speed_mbit, sane(l->rx_kb),
				    sane(l->tx_kb) };
	}
}

struct obs_load *
obsload_dup(struct arena *a, const struct obs_load *from)
{
	struct obs_load *to;

	if (from == NULL)
		return NULL;
	to = arena_alloc(a, sizeof *to);
	to->span_ms = from->span_ms;
	to->steal_ms = sane(from->steal_ms);
	dup_doms(to, a, from);
	dup_disks(to, a, from);
	dup_pools(to, a, from);
	dup_links(to, a, from);
	return to;
}
