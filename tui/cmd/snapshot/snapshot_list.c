/* snapshot list: a row for each label of a VM, on the host that has it. */
#include <stdio.h>
#include <string.h>

#include "core/base/mem.h"
#include "core/model/notice.h"
#include "core/pools/dependants.h"
#include "core/pools/snapaway.h"
#include "core/pools/snaptime.h"
#include "core/pools/vmdisk.h"
#include "core/storage/snapshot.h"
#include "core/storage/trash.h"
#include "tui/call/choices.h"

#define COLUMNS "vm", "snapshot", "age", "host", "state", "disks"

static const char *const columns[] = { COLUMNS, NULL };
static const char *const thick_columns[] = { COLUMNS, "full", NULL };

struct entry {
	const struct volume *snapshot, *disk; /* the disk may be NULL */
	const struct vm *vm;                  /* or NULL */
	bool shown;
};

/* `all` has room for every volume. Returns how many it gets. */
static size_t
collect(struct entry *all, const struct model *m)
{
	const struct inventory *inv = inventory_of(m);
	size_t n = 0;

	for (size_t i = 0; i < inv->nvolumes; i++) {
		struct entry e = { .snapshot = &inv->volumes[i] };
		const struct pool *p = pool_of_volume(m, e.snapshot);

		if (!dependants_is_snapshot(e.snapshot) || p == NULL ||
		    !pool_is_first(m, p))
			continue;
		if ((e.disk = snapaway_disk(m, e.snapshot)) != NULL)
			e.vm = vmdisk_user(m, e.disk, NULL);
		all[n++] = e;
	}
	return n;
}

static bool
share_a_row(const struct entry *a, const struct entry *b)
{
	char one[DISK_PATH_MAX], other[DISK_PATH_MAX];

	return a->vm != NULL && a->vm == b->vm &&
	    a->snapshot->host == b->snapshot->host &&
	    strcmp(pool_aside_label(one, a->snapshot),
		pool_aside_label(other, b->snapshot)) == 0;
}

static const char *
state_of(const struct entry *e, const struct entry *end, const struct model *m)
{
	for (const struct entry *o = e; o < end; o++)
		if ((o == e || share_a_row(e, o)) &&
		    snapshot_has_overflowed(m, o->snapshot))
			return "overflowed";
	if (e->disk == NULL)
		return "no disk";
	if (trash_holds(e->disk))
		return "set aside";
	return e->disk->host == e->snapshot->host ? "ready" : "VM is away";
}

static void
put_disks(struct listing *out, struct entry *first, const struct entry *end)
{
	struct buf names = BUF_INIT(BUF_UNLIMITED);

	for (struct entry *e = first; e < end; e++)
		if (e == first || share_a_row(first, e)) {
			buf_printf(&names, "%s%s", e == first ? "" : ",",
			    strstr(e->snapshot->name, "..") + 2);
			e->shown = true;
		}
	listing_text(out, names.p);
	buf_free(&names);
}

/* Of the row's fullest snapshot on thick LVM. */
static void
put_fullness(struct listing *out, const struct entry *first,
    const struct entry *end, const struct model *m)
{
	char text[16] = "";
	int most = -1;

	for (const struct entry *e = first; e < end; e++) {
		const struct volume *s = e->snapshot;

		if ((e == first || share_a_row(first, e)) &&
		    snapshot_can_overflow(m, s) && s->kb > 0 &&
		    s->used_kb * 100 / s->kb > most)
			most = (int)(s->used_kb * 100 / s->kb);
	}
	if (most >= 0)
		snprintf(text, sizeof text, "%d%%", most);
	listing_text(out, text);
}

static void
put_row(struct listing *out, struct entry *e, const struct entry *end,
    const struct model *m)
{
	const struct host *h = model_host(m, e->snapshot->host);
	const int64_t ms = snaptime_ms(m, e->snapshot);
	int64_t age_ms = ms >= 0 ? notice_since_ms(m, ms) : INT64_MAX;
	char label[DISK_PATH_MAX];

	listing_row(out);
	listing_about(out,
	    &(struct subject){ .kind = e->vm != NULL ? FOR_VM : FOR_VOLUME,
		.cluster = model_conf(m)->clusters[h->cluster].name,
		.host = h->name,
		.vm = e->vm != NULL ? e->vm->name : NULL,
		.volume = e->snapshot->path });
	listing_text(out, e->vm != NULL ? e->vm->name : "");
	listing_text(out, pool_aside_label(label, e->snapshot));
	listing_duration(out, age_ms != INT64_MAX ? age_ms : -1);
	listing_text(out, h->name);
	listing_text(out, state_of(e, end, m));
	put_disks(out, e, end);
	if (out->columns == thick_columns)
		put_fullness(out, e, end, m);
}

static void
list(struct listing *out, const struct verb_call *call, const struct model *m)
{
	static const struct listing_key keys[] = {
		{ 's', "Snapshot", "snapshot create" },
		{ 'u', "Roll back", "snapshot rollback" },
		{ 'd', "Delete", "snapshot delete" },
		{ .key = 0 },
	};
	const struct inventory *inv = inventory_of(m);
	struct entry *all = x_calloc(inv->nvolumes + 1, sizeof *all);
	const struct entry *end = all + collect(all, m);
	struct err err;

	out->columns = columns;
	for (const struct entry *e = all; e < end; e++)
		if (snapshot_can_overflow(m, e->snapshot))
			out->columns = thick_columns;
	out->keys = keys;
	for (struct entry *e = all; e < end; e++)
		if (!verb_call_matches(call,
			e->vm != NULL ? e->vm->name : "")) {
			if (e->vm == NULL)
				snprintf(out->hint, sizeof out->hint,
				    "some snapshots belong to no VM now; see "
				    "xendeck snapshot list");
		} else if (!e->shown) {
			put_row(out, e, end, m);
		}
	x_free(all);
	if (inventory_check_whole(m, &err) != 0)
		snprintf(out->note, sizeof out->note, "%.399s", err.msg);
}

const struct verb verb_snapshot_list = {
	.name = "snapshot list",
	.title = "List the snapshots",
	.operands = { OPERAND_ANY_VMS },
	.help = "list the snapshots, and the hosts that have them",
	.details = "\"VM is away\": you can roll back once the VM is on that "
		   "host again. \"set aside\": its disk was deleted, or "
		   "replaced by a restore, a failover or a move to another "
		   "pool; `volume clone` can still read it. \"overflowed\": "
		   "more has changed than this snapshot of thick LVM had room "
		   "for, so it is lost. FULL shows how near it is to that.",
	.examples = "snapshot list\n"
		    "snapshot list test-mail",
	.list = list,
	.wants = WANT_POOLS,
	.subjects = FOR_VM,
	.fits = offer_fits_defined,
};
