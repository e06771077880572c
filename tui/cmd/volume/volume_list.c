/* volume list: pools and their volumes. */
#include <stdio.h>
#include <string.h>

#include "core/base/globs.h"
#include "core/base/units.h"
#include "core/model/notice.h"
#include "core/pools/vmdisk.h"
#include "core/protect/space.h"
#include "tui/call/call.h"
#include "tui/call/row_filter.h"
#include "tui/cmd/volume/volume_list.h"
#include "tui/cmd/volume/volume_rows.h"

/* Whether another host shows it, in a pool that they share. */
static bool
is_listed(const struct model *m, const struct volume *v)
{
	for (uint32_t i = 0; i < model_nhosts(m); i++) {
		const struct volume *same = pool_volume(m, i, v->path);
		const struct pool *p = pool_of(m, i, v->path);

		if (same != NULL && p != NULL && p->id[0] != '\0' &&
		    strcmp(same->id, v->id) == 0)
			return true;
	}
	return false;
}

/* What the journal knows of hosts that do not answer. */
static void
list_remembered(struct listing *out, const struct model *m)
{
	const struct inventory *inv = inventory_of(m);
	char heading[1024], size[UNITS_TEXT];

	for (const struct volume *v = inv->remembered;
	     v < inv->remembered + inv->nremembered; v++) {
		const struct vm *vm = vmdisk_user(m, v, NULL);

		if (globs_match("*.disabled", v->name) || is_listed(m, v))
			continue;
		snprintf(heading, sizeof heading,
		    "last known on %s: %s  %s  %s",
		    model_host(m, v->host)->name, v->name,
		    units_text_kb(size, v->kb), vm != NULL ? vm->name : "");
		listing_row(out);
		listing_heading(out, heading);
		listing_text(out, model_host(m, v->host)->name);
		listing_text(out, "(last known)");
		listing_text(out, v->name);
		listing_size(out, v->kb);
		listing_text(out, "");
		listing_text(out, vm != NULL ? vm->name : "");
		while (out->rows[out->n - 1].n < VOLUME_ROWS_OWNER)
			listing_text(out, "");
		listing_text(out, vm != NULL ? vm->name : "");
		snprintf(heading, sizeof heading, "%s%s",
		    vm != NULL ? "disk of " : "", vm != NULL ? vm->name : "");
		listing_text(out, heading);
		listing_text(out, v->name);
	}
}

/* Keeps the volumes of the VMs that match, each below its pool. Scripts get
 * only their disks. */
static void
keep_vms(struct listing *out, const struct verb_call *call)
{
	const size_t column =
	    call->format == FORMAT_TEXT ? VOLUME_ROWS_OWNER : VOLUME_ROWS_VM;
	const struct listing_row *pool = NULL;
	size_t n = 0;

	for (size_t i = 0; i < out->n; i++) {
		const struct listing_row *row = &out->rows[i];

		if (!row->inner) {
			pool = row;
		} else if (verb_call_matches(call, row->cells[column])) {
			if (pool != NULL)
				out->rows[n++] = *pool;
			out->rows[n++] = *row;
			pool = NULL;
		}
	}
	if ((out->n = n) == 0)
		snprintf(out->note, sizeof out->note,
		    "no volume belongs to a VM called '%.100s'",
		    call->args.v[0]);
}

/* Nothing deletes these by itself. */
static void
hint_at_set_aside(struct listing *out)
{
	char size[UNITS_TEXT];
	int64_t kb = 0;

	for (size_t i = 0; i < out->n; i++)
		if (out->rows[i].space != NULL)
			kb += out->rows[i].space->kb[SPACE_ASIDE];
	if (kb > 0)
		snprintf(out->hint, sizeof out->hint,
		    "about %s is set aside; see xendeck purge --all --dry-run",
		    units_text_kb(size, kb));
}

static void
list(struct listing *out, const struct verb_call *call, const struct model *m)
{
	static const char *const in_text[] = { "host", "pool", "volume", "size",
		"used", "free", "total", "content", "health", "type", "use",
		"hosts", "forecast", NULL };
	static const char *const in_brief[] = { "host", "pool", "disk", "size",
		"used", "total", "content", NULL };
	static const char *const on_screen[] = { "content", "size", "used",
		"total", "health", "disk", NULL };
	static const char *const of_pools[] = { "pool", "use", "size", "used",
		"free", "health", "hosts", "type", "forecast", NULL };
	static const struct listing_key keys[] = {
		{ 'n', "New VM", "create" },
		{ '+', "Volume", "volume create" },
		{ 'z', "Resize", "volume resize" },
		{ 's', "Snapshot", "volume snapshot" },
		{ 'u', "Roll back", "volume rollback" },
		{ 'c', "Clone", "volume clone" },
		{ 'd', "Delete", "volume delete" },
		{ 'h', "Health", "health" },
		{ 't', "Graph", "stats" },
		{ 'r', "Repair", "volume repair" },
		{ .key = 0 },
	};
	const struct inventory *inv = inventory_of(m);

	out->columns = volume_rows_columns;
	out->in_text = volume_rows_are_brief(call) ? in_brief : in_text;
	out->keys = keys;
	out->on_screen = on_screen;
	out->of_groups = of_pools;
	out->meter = "use";
	out->is_of_disks = true;
	out->folded = call->args.n == 0;
	for (size_t i = 0; i < inv->npools; i++)
		if (pool_is_first(m, &inv->pools[i]))
			volume_rows_add(out, &inv->pools[i], call, m);
	if (call->format == FORMAT_TEXT)
		hint_at_set_aside(out);
	list_remembered(out, m);
	if (call->args.n > 0)
		keep_vms(out, call);
	if (notice_next(m, NOTICE_UNFINISHED, NULL) != NULL)
		snprintf(out->hint, sizeof out->hint,
		    "a storage job is unfinished; see xendeck volume repair "
		    "--dry-run");
	for (uint32_t i = 0; i < model_nhosts(m); i++)
		if (inv->host_error[i] != NULL)
			snprintf(out->note, sizeof out->note,
			    "%s is not listed: %s", model_host(m, i)->name,
			    inv->host_error[i]);
}

void
verb_volume_table(struct listing *out, const struct verb_call *call,
    const struct model *m)
{
	struct verb_call all = *call;

	all.args.n = 0;
	list(out, &all, m);
	row_filter_named(out,
	    verb_begins_with(call->verb, IS_POOL) ? "pool" : "volume", call);
}

void
verb_pool_table(struct listing *out, const struct verb_call *call,
    const struct model *m)
{
	static const char *const in_text[] = { "host", "pool", "owner", "used",
		"size", "free", "use", "health", "type", "forecast", NULL };

	verb_volume_table(out, call, m);
	if (call->format != FORMAT_TEXT || call->on_screen || out->n == 0)
		return;
	out->n = 0;
	out->in_text = in_text;
	for (size_t i = 0; i < inventory_of(m)->npools; i++)
		if (pool_is_first(m, &inventory_of(m)->pools[i]))
			volume_rows_add_sums(out, &inventory_of(m)->pools[i],
			    m);
	row_filter_named(out, "pool", call);
}

const struct verb verb_volume_list = {
	.name = "volume list",
	.also = ALSO("pool list", "disk list"),
	.title = "List the pools and volumes",
	.operands = { OPERAND_ANY_VMS },
	.help = "list the pools, and what each VM takes in them",
	.details =
	    "TOTAL is the sum for a VM in that pool, with its snapshots, "
	    "replicas and the disks that are set aside. The largest "
	    "comes first. With a VM, it shows the volumes' full names.",
	.callings = "volumes, pools, list disks, list pools, df, disk usage, "
		    "disk space, free space, storage usage, lvm, zfs, nfs",
	.examples = "volume list\n"
		    "volume list test-mail",
	.list = list,
	.wants = WANT_POOLS,
	.subjects = FOR_CLUSTER | FOR_HOST,
	.tab = 2,
};
