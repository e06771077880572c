/* The format of a load sample, and its encoder. A row is an array of its
 * table's members in their order, as keys would treble what a console parses.
 * So new members go to the end of a table. */
#include <assert.h>

#include "backends/wire/wire_int.h"

static_assert(sizeof(enum obs_user) == sizeof(int), "WIRE_WORD is an int");

static const char *const user_words[] = {
	[OBS_USER_VM] = "vm",
	[OBS_USER_BACKUP] = "backup",
	[OBS_USER_ROUND] = "round",
	[OBS_USER_COPY] = "copy",
	[OBS_USER_DOM0] = "dom0",
};

static const struct wire_words users = { user_words,
	sizeof user_words / sizeof *user_words, OBS_USER_DOM0 };

#define FIELD(s, m, of)                                                        \
	{                                                                      \
		.key = #m, .kind = of, .offset = offsetof(s, m)                \
	}
#define NAME(s, m)                                                             \
	{                                                                      \
		.key = #m, .kind = WIRE_STR, .offset = offsetof(s, m),         \
		.max = OBS_NAME_MAX                                            \
	}

const struct wire_field wire_load_dom_fields[] = {
	FIELD(struct obs_load_dom, domid, WIRE_I32),
	FIELD(struct obs_load_dom, cpu_ms, WIRE_I64),
	FIELD(struct obs_load_dom, ready_ms, WIRE_I64),
	FIELD(struct obs_load_dom, busiest_ms, WIRE_I64),
	FIELD(struct obs_load_dom, cap, WIRE_I32),
	FIELD(struct obs_load_dom, weight, WIRE_I32),
	FIELD(struct obs_load_dom, packets, WIRE_I64),
	FIELD(struct obs_load_dom, drops, WIRE_I64),
	FIELD(struct obs_load_dom, net_kb, WIRE_I64),
	NAME(struct obs_load_dom, link),
	NAME(struct obs_load_dom, pins),
	FIELD(struct obs_load_dom, avail_kb, WIRE_I64),
	FIELD(struct obs_load_dom, total_kb, WIRE_I64),
	{ .key = NULL },
};

const struct wire_field wire_load_disk_fields[] = {
	{ .key = "user",
	    .kind = WIRE_WORD,
	    .offset = offsetof(struct obs_load_disk, user),
	    .words = &users },
	FIELD(struct obs_load_disk, domid, WIRE_I32),
	NAME(struct obs_load_disk, name),
	NAME(struct obs_load_disk, pool),
	FIELD(struct obs_load_disk, io.reqs, WIRE_I64),
	FIELD(struct obs_load_disk, io.ms, WIRE_I64),
	FIELD(struct obs_load_disk, io.kb, WIRE_I64),
	FIELD(struct obs_load_disk, stalled_ms, WIRE_I64),
	NAME(struct obs_load_disk, suspended),
	{ .key = NULL },
};

const struct wire_field wire_load_pool_fields[] = {
	NAME(struct obs_load_pool, name),
	NAME(struct obs_load_pool, devices),
	FIELD(struct obs_load_pool, io.reqs, WIRE_I64),
	FIELD(struct obs_load_pool, io.ms, WIRE_I64),
	FIELD(struct obs_load_pool, io.kb, WIRE_I64),
	NAME(struct obs_load_pool, id),
	{ .key = NULL },
};

const struct wire_field wire_load_link_fields[] = {
	NAME(struct obs_load_link, name),
	FIELD(struct obs_load_link, speed_mbit, WIRE_I32),
	FIELD(struct obs_load_link, rx_kb, WIRE_I64),
	FIELD(struct obs_load_link, tx_kb, WIRE_I64),
	{ .key = NULL },
};

void
wire_put_load(struct wire_out *w, const struct obs_load *l)
{
	wire_open(w, "load", '{');
	wire_int(w, "span_ms", l->span_ms);
	if (l->steal_ms >= 0)
		wire_int(w, "steal_ms", l->steal_ms);
	wire_put_rows(w, "doms", wire_load_dom_fields, l->doms, l->ndoms,
	    sizeof *l->doms);
	wire_put_rows(w, "disks", wire_load_disk_fields, l->disks, l->ndisks,
	    sizeof *l->disks);
	wire_put_rows(w, "pools", wire_load_pool_fields, l->pools, l->npools,
	    sizeof *l->pools);
	wire_put_rows(w, "links", wire_load_link_fields, l->links, l->nlinks,
	    sizeof *l->links);
	wire_close(w, '}');
}
