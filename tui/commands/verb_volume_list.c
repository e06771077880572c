/* volume list: pools and their volumes. */
#include <stdio.h>
#include <string.h>

#include "core/base/globs.h"
#include "core/model/health.h"
#include "core/model/notice.h"
#include "core/storage/dependants.h"
#include "core/storage/trash.h"
#include "core/storage/vmdisk.h"
#include "tui/commands/verb_call.h"

/* The worst state on that host, or that of one DRBD resource. */
static void
put_health(struct listing *out, const struct model *m, uint32_t host,
    const char *resource)
{
	struct health_row worst = { .word = "" };

	for (struct health_row r = { NULL };
	     health_next(&r, m, host, HEALTH_OF_HOST);)
		if (r.level >= worst.level &&
		    (resource == NULL ||
			(strncmp(r.fact->key, "drbd ", 5) == 0 &&
			    strcmp(r.fact->key + 5, resource) == 0)))
			worst = r;
	listing_text(out, worst.word);
	listing_alert(out, worst.level != NOTE_INFO);
	if (worst.fact != NULL)
		out->shown = 0;
}

static void
list_pool(struct listing *out, const struct pool *p,
    const struct vmdisk_index *index, const struct model *m)
{
	const struct inventory *inv = inventory_of(m);
	const char *host = model_host(m, p->host)->name;
	char target[2 * DISK_PATH_MAX];

	listing_row(out, NULL);
	listing_text(out, host);
	listing_text(out, p->name);
	listing_text(out, "");
	listing_size(out, p->size_kb);
	listing_size(out, p->free_kb);
	listing_text(out, "");
	put_health(out, m, p->server, NULL);
	for (const struct volume *v = inv->volumes;
	     v < inv->volumes + inv->nvolumes; v++) {
		const struct vm *vm;

		if (v->host != p->host || pool_of_volume(m, v) != p)
			continue;
		vm = vmdisk_lookup(index, m, v, NULL);
		snprintf(target, sizeof target, "--on %s \"%s\"", host,
		    v->path);
		listing_row(out, target);
		listing_text(out, host);
		listing_text(out, p->name);
		listing_text(out, v->name);
		listing_size(out, v->kb);
		listing_text(out, "");
		listing_text(out,
		    vm != NULL         ? vm->name :
			trash_holds(v) ? "(set aside)" :
			dependants_is_snapshot(v) || v->origin[0] != '\0' ?
					 "(snapshot)" :
					 "(no VM)");
		if (p->type == POOL_DRBD)
			put_health(out, m, p->host, v->name);
	}
}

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
list_remembered(struct listing *out, const struct vmdisk_index *index,
    const struct model *m)
{
	const struct inventory *inv = inventory_of(m);

	for (const struct volume *v = inv->remembered;
	     v < inv->remembered + inv->nremembered; v++) {
		const struct vm *vm = vmdisk_lookup(index, m, v, NULL);

		if (globs_match("*.disabled", v->name) || is_listed(m, v))
			continue;
		listing_row(out, NULL);
		listing_text(out, model_host(m, v->host)->name);
		listing_text(out, "(last known)");
		listing_text(out, v->name);
		listing_size(out, v->kb);
		listing_text(out, "");
		listing_text(out, vm != NULL ? vm->name : "");
	}
}

static void
list(struct listing *out, const struct verb_call *call, const struct model *m)
{
	static const char *const columns[] = { "host", "pool", "volume", "size",
		"free", "vm", "health", NULL };
	static const struct listing_key keys[] = { { 'n', "New VM", "create",
						       true },
		{ 'h', "Health", "health", true },
		{ '+', "Volume", "volume create", true },
		{ 'z', "Resize", "volume resize", false },
		{ 's', "Snapshot", "volume snapshot", false },
		{ 'd', "Delete", "volume delete", false },
		{ 'c', "Clone", "volume clone", false },
		{ 'u', "Roll back", "volume rollback", false },
		{ 'r', "Repair", "volume repair", true }, { .key = 0 } };
	const struct inventory *inv = inventory_of(m);
	struct vmdisk_index index;

	(void)call;
	out->columns = columns;
	out->keys = keys;
	out->shown = 6; /* until there is a health to show */
	vmdisk_index(&index, m);
	for (size_t i = 0; i < inv->npools; i++)
		if (pool_is_first(m, &inv->pools[i]))
			list_pool(out, &inv->pools[i], &index, m);
	list_remembered(out, &index, m);
	vmdisk_index_free(&index);
	if (notice_next(m, NOTICE_UNFINISHED, NULL) != NULL ||
	    inv->undo_logs[0] != '\0')
		snprintf(out->hint, sizeof out->hint,
		    "a storage job is unfinished; see xendeck volume repair "
		    "--dry-run");
	for (uint32_t i = 0; i < model_nhosts(m); i++)
		if (inv->host_error[i] != NULL)
			snprintf(out->note, sizeof out->note,
			    "%s is not listed: %s", model_host(m, i)->name,
			    inv->host_error[i]);
}

const struct verb verb_volume_list = {
	.name = "volume list",
	.group = GROUP_STORAGE,
	.args = "",
	.help = "list pools, free space, and each volume's VM",
	.examples = "volume list",
	.list = list,
	.wants = WANT_POOLS,
};
