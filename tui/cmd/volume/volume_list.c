/* volume list: pools and their volumes. */
#include <stdio.h>
#include <string.h>

#include "core/base/globs.h"
#include "core/base/units.h"
#include "core/hosts/hoststore.h"
#include "core/model/notice.h"
#include "core/pools/dependants.h"
#include "core/pools/marks.h"
#include "core/pools/templatecache.h"
#include "core/pools/vmdisk.h"
#include "core/protect/health.h"
#include "core/protect/poolforecast.h"
#include "core/storage/trash.h"
#include "tui/call/call.h"
#include "tui/call/row_filter.h"
#include "tui/cmd/volume/volume_list.h"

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
}

/* The host is left open if the whole cluster shares the pool. */
static struct subject
subject_of(const struct pool *p, const struct model *m)
{
	const struct host *h = model_host(m, p->host);
	struct subject s = { .kind = FOR_POOL,
		.cluster = model_conf(m)->clusters[h->cluster].name,
		.pool = p->name };

	for (uint32_t i = 0; i < model_nhosts(m); i++)
		if (model_host(m, i)->cluster == h->cluster &&
		    pool_on(m, p, i) == NULL)
			s.host = h->name;
	return s;
}

static void
put_pool(struct listing *out, const struct pool *p, bool on_screen,
    const struct model *m)
{
	enum { READABLE_HOSTS = 20 };
	const struct subject about = subject_of(p, m);
	const char *type = poolkind_word(p->kind);
	int64_t used = p->size_kb > p->free_kb ? p->size_kb - p->free_kb : 0;
	int64_t percent = p->size_kb > 0 ? used * 100 / p->size_kb : 0;
	char use[24], size[UNITS_TEXT], left[UNITS_TEXT];
	int64_t days = poolforecast_days(m, p->host, p->name);
	char full[POOLFORECAST_TEXT] = "", advice[SPACE_ADVICE];
	struct space *account = arena_array(&out->mem, 1, sizeof *account);
	struct buf hosts = BUF_INIT(BUF_UNLIMITED);

	for (uint32_t i = 0; i < model_nhosts(m); i++)
		if (pool_on(m, p, i) != NULL)
			buf_printf(&hosts, "%s%s", hosts.len > 0 ? "," : "",
			    model_host(m, i)->name);
	if (on_screen && about.host == NULL && hosts.len > READABLE_HOSTS) {
		buf_clear(&hosts);
		buf_printf(&hosts, "all of %s", about.cluster);
	}
	snprintf(use, sizeof use, "%d%%", (int)percent);
	listing_row(out);
	out->rows[out->n - 1].inner = false;
	listing_about(out, &about);
	listing_text(out, model_host(m, p->host)->name);
	listing_text(out, p->name);
	listing_style(out, STYLE_HOST);
	listing_text(out, "");
	listing_size(out, p->size_kb);
	listing_size(out, p->free_kb);
	listing_text(out, "");
	put_health(out, m, p->server, NULL);
	listing_text(out, type);
	listing_number(out, use, "_percent", (double)percent);
	listing_text(out, hosts.len > 0 ? hosts.p : "");
	if (days >= 0)
		poolforecast_text(full, days);
	listing_number(out, full, "_days", (double)days);
	*account = space_of(m, p);
	out->rows[out->n - 1].space = account;
	out->rows[out->n - 1].graphed_host = p->host + 1;
	listing_detail(out,
	    "%s/%s has %s of %s used, %s free%s%s. Type %s, on %s%s.",
	    about.cluster, p->name, use, units_memory(size, p->size_kb),
	    units_memory(left, p->free_kb), days >= 0 ? ", " : "", full, type,
	    hosts.len > 0 ? hosts.p : "",
	    percent >= SPACE_TIGHT_PERCENT ? space_advice(advice, m, p) : "");
	buf_free(&hosts);
}

static const char *
user_of(const struct volume *v, const struct model *m)
{
	const struct vm *vm = vmdisk_user(m, v, NULL);

	if (vm != NULL)
		return vm->name;
	if (strcmp(v->name, HOSTSTORE_VOLUME) == 0)
		return "(backup store)";
	if (trash_holds(v))
		return "(set aside)";
	if (marks_is_kind(v->name, MARKS_REPLICA))
		return "(replica)";
	if (marks_is_kept(v->name))
		return "(tracks changes)";
	if (templatecache_template(v) != NULL)
		return "(template)";
	if (dependants_is_snapshot(v) || v->origin[0] != '\0')
		return "(snapshot)";
	return "(no VM)";
}

static void
set_graphed(struct listing_row *row, const struct volume *v,
    const struct model *m)
{
	const struct vm *vm = vmdisk_user(m, v, NULL);

	row->graphed_vm = vm != NULL ? vm->id + 1 : 0;
	row->graphed_host = v->host + 1;
}

static void
list_pool(struct listing *out, const struct pool *p, bool on_screen,
    const struct model *m)
{
	const struct inventory *inv = inventory_of(m);
	struct subject about = subject_of(p, m);

	put_pool(out, p, on_screen, m);
	about.kind = FOR_VOLUME;
	for (const struct volume *v = inv->volumes;
	     v < inv->volumes + inv->nvolumes; v++) {
		if (v->host != p->host || pool_of_volume(m, v) != p)
			continue;
		about.volume = v->path;
		listing_row(out);
		out->rows[out->n - 1].inner = true;
		if (on_screen)
			set_graphed(&out->rows[out->n - 1], v, m);
		listing_detail(out, "%s", v->path);
		listing_about(out, &about);
		listing_text(out, model_host(m, p->host)->name);
		listing_text(out, p->name);
		listing_text(out, v->name);
		listing_size(out, v->kb);
		listing_text(out, "");
		listing_text(out, user_of(v, m));
		if (pool_access(p) == POOL_MIRRORED)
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
	}
}

/* Keeps the volumes of the VMs that match, each below its pool. */
static void
keep_vms(struct listing *out, const struct verb_call *call)
{
	enum { VM_COLUMN = 5 };
	const struct listing_row *pool = NULL;
	size_t n = 0;

	for (size_t i = 0; i < out->n; i++) {
		const struct listing_row *row = &out->rows[i];

		if (!row->inner) {
			pool = row;
		} else if (verb_call_matches(call, row->cells[VM_COLUMN])) {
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
	static const char *const columns[] = { "host", "pool", "volume", "size",
		"free", "vm", "health", "type", "use", "hosts", "forecast",
		NULL };
	static const char *const on_screen[] = { "volume", "size", "vm",
		"health", NULL };
	static const char *const of_pools[] = { "pool", "use", "size", "free",
		"health", "hosts", "type", "forecast", NULL };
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

	out->columns = columns;
	out->keys = keys;
	out->on_screen = on_screen;
	out->of_groups = of_pools;
	out->meter = "use";
	out->is_of_disks = true;
	out->folded = call->args.n == 0;
	for (size_t i = 0; i < inv->npools; i++)
		if (pool_is_first(m, &inv->pools[i]))
			list_pool(out, &inv->pools[i], call->on_screen, m);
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

const struct verb verb_volume_list = {
	.name = "volume list",
	.also = ALSO("pool list", "disk list"),
	.title = "List the pools and volumes",
	.operands = { OPERAND_ANY_VMS },
	.help = "list pools, free space, and each volume's VM",
	.callings = "volumes, pools, list disks, list pools, df, disk usage, "
		    "disk space, free space, storage usage, lvm, zfs, nfs",
	.examples = "volume list\n"
		    "volume list test-mail",
	.list = list,
	.wants = WANT_POOLS,
	.subjects = FOR_CLUSTER | FOR_HOST,
	.tab = 2,
};
