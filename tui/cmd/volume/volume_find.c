/* Finds the volume or pool that a command names, and offers them in its form.
 */
#include "tui/cmd/volume/volume_find.h"

#include <string.h>

#include "core/base/suggest.h"
#include "core/base/units.h"
#include "core/model/asidename.h"
#include "core/pools/dependants.h"
#include "core/storage/trash.h"
#include "tui/call/choices.h"

/* Without --on and --cluster, both stay open. */
static int
read_scope(uint32_t *cluster, uint32_t *host, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	*cluster = CONF_NO_CLUSTER;
	*host = MODEL_NONE;
	if (verb_call_option(call, "--on") == NULL &&
	    verb_call_option(call, "--cluster") == NULL)
		return 0;
	return verb_call_place(cluster, host, call, m, err);
}

/* A shared volume counts once, on the first host in scope that has it. */
static bool
is_in_scope(const struct volume *v, uint32_t cluster, uint32_t host,
    const struct model *m)
{
	const struct pool *p = pool_of_volume(m, v);

	if (p == NULL || host != MODEL_NONE)
		return p != NULL && v->host == host;
	if (cluster == CONF_NO_CLUSTER)
		return pool_is_first(m, p);
	for (uint32_t i = 0; i < model_nhosts(m); i++)
		if (model_host(m, i)->cluster == cluster &&
		    pool_on(m, p, i) != NULL)
			return i == v->host;
	return false;
}

const struct volume *
verb_volume_find(const struct verb_call *call, const struct model *m,
    struct err *err)
{
	const struct inventory *inv = inventory_of(m);
	const char *name = call->args.n > 0 ? call->args.v[0] : "";
	const struct volume *found = NULL;
	uint32_t cluster, host;
	struct suggest near;
	char hint[128];

	if (read_scope(&cluster, &host, call, m, err) != 0)
		return NULL;
	suggest_start(&near, name);
	for (const struct volume *v = inv->volumes;
	     v < inv->volumes + inv->nvolumes; v++) {
		const char *own = name[0] == '/' ? v->path : v->name;

		if (!is_in_scope(v, cluster, host, m))
			continue;
		suggest_offer(&near, own);
		if (!asidename_is_volume(own, name))
			continue;
		if (found != NULL) {
			err_set(err, ERR_USAGE,
			    "several volumes are called %s: %s on %s and %s on "
			    "%s; give its path and --on HOST",
			    v->name, found->path,
			    model_host(m, found->host)->name, v->path,
			    model_host(m, v->host)->name);
			return NULL;
		}
		found = v;
	}
	if (found == NULL) {
		err_set(err, ERR_FAILED, "no volume is called '%.200s'%s", name,
		    suggest_text(&near, hint, sizeof hint));
		err_because(err, BECAUSE_ABSENT);
	}
	return found;
}

const struct pool *
verb_volume_pool(const struct verb_call *call, const struct model *m,
    struct err *err)
{
	uint32_t cluster = CONF_NO_CLUSTER, host;

	if (verb_call_place(&cluster, &host, call, m, err) != 0)
		return NULL;
	return pool_find(m, cluster, host, verb_call_option(call, "--pool"),
	    err);
}

static void
offer_pool(struct field_offer *out, const struct verb_call *call,
    const struct model *m)
{
	const struct pool *p = verb_volume_pool(call, m, NULL);

	offer_pools(out, call, m);
	if (p != NULL)
		field_initial(out, "%s", p->name);
}

static void
offer_volumes(struct field_offer *out, const struct verb_call *call,
    const struct model *m)
{
	const struct inventory *inv = inventory_of(m);
	char size[UNITS_TEXT];
	uint32_t cluster, host;

	if (read_scope(&cluster, &host, call, m, NULL) != 0)
		return;
	for (const struct volume *v = inv->volumes;
	     v < inv->volumes + inv->nvolumes && out->n < FORM_CHOICES; v++)
		if (is_in_scope(v, cluster, host, m) && !trash_holds(v))
			field_choice(out, v->path, "%s",
			    units_text_kb(size, v->kb));
}

static void
offer_new_label(struct field_offer *out, const struct verb_call *call,
    const struct model *m)
{
	const struct volume *v = verb_volume_find(call, m, NULL);

	if (v != NULL)
		offer_free_label(out, &v, 1, m);
}

static void
offer_labels(struct field_offer *out, const struct verb_call *call,
    const struct model *m)
{
	const struct volume *v = verb_volume_find(call, m, NULL), *s = NULL;
	char label[DISK_PATH_MAX];

	if (v == NULL)
		return;
	if (dependants_is_snapshot(v))
		field_choice(out, pool_aside_label(label, v), "%s", "");
	while ((s = dependants_next_snapshot(m, v, s)) != NULL)
		field_choice(out, pool_aside_label(label, s), "%s", "");
	if (out->n == 1)
		field_initial(out, "%s", out->choices[0].value);
}

static const struct verb_field create_fields[] = {
	{ "Name", .help = "the new volume's name" },
	{ "Size", .help = "such as 20G" },
	{ "Pool", "--pool", .flags = FIELD_FIRM, .offer = offer_pool },
	{ "Host", "--on", .flags = FIELD_MORE, .offer = offer_hosts },
	{ "Cluster", "--cluster", .flags = FIELD_MORE | FIELD_FIRM,
	    .offer = offer_clusters },
	{ .label = NULL },
};

static const struct verb_field resize_fields[] = {
	{ "Volume", .offer = offer_volumes },
	{ "Size", .help = "the new size, such as 20G; +10G adds to it" },
	{ "Shrink", "--shrink", .flags = FIELD_MORE },
	{ .label = NULL },
};

static const struct verb_field naming_fields[] = {
	{ "Volume", .offer = offer_volumes },
	{ "New name", .help = "a name that is free in the same pool" },
	{ .label = NULL },
};

static const struct verb_field snapshot_fields[] = {
	{ "Volume", .offer = offer_volumes },
	{ "Label", .help = "a name for the snapshot",
	    .offer = offer_new_label },
	{ .label = NULL },
};

static const struct verb_field rollback_fields[] = {
	{ "Volume", .offer = offer_volumes },
	{ "Snapshot", .help = "one of the volume's snapshots",
	    .offer = offer_labels },
	{ .label = NULL },
};

const struct verb_form verb_volume_create_form = { "Create a volume",
	.fields = create_fields };
const struct verb_form verb_volume_resize_form = { "Resize a volume",
	.fields = resize_fields };
const struct verb_form verb_volume_rename_form = { "Rename a volume",
	.fields = naming_fields };
const struct verb_form verb_volume_snapshot_form = { "Snapshot a volume",
	.fields = snapshot_fields };
const struct verb_form verb_volume_rollback_form = { "Roll back a volume",
	.fields = rollback_fields };
const struct verb_form verb_volume_clone_form = { "Clone a volume",
	.fields = naming_fields };
