/* delete, undelete and purge. */
#include <stdio.h>
#include <string.h>

#include "core/base/globs.h"
#include "core/base/mem.h"
#include "core/model/lost.h"
#include "core/pools/copies.h"
#include "core/restore/wayback.h"
#include "core/storage/storenews.h"
#include "core/storage/trash.h"
#include "tui/call/choices.h"
#include "tui/call/commas.h"
#include "tui/call/going_back.h"
#include "tui/call/if_needed.h"
#include "tui/call/several_vms.h"
#include "tui/cmd/backup/lost_vm_options.h"
#include "tui/cmd/vm/rewind.h"

/* Frees the list. One that is too long to show says so. */
static void
warn(struct verb_result *out, const char *lead, struct buf *listed)
{
	enum { SHOWN = sizeof out->warning - 1024 };

	if (listed->len > 0)
		snprintf(out->warning, sizeof out->warning, "%s%.*s%s", lead,
		    SHOWN, listed->p,
		    listed->len > SHOWN ? " ... (--dry-run shows all)" : "");
	buf_free(listed);
}

static int
plan_give_up(struct verb_result *out, const struct vm *vm,
    const struct model *m, struct err *err)
{
	const struct hostcopy *c = lost_replica(m, vm);

	verb_warn(out,
	    "%s is lost. This ends its alarm, and keeps its backups.",
	    vm->name);
	if (c != NULL)
		verb_warn(out,
		    "Its replica stays until: xendeck replica delete %s --on "
		    "%s",
		    vm->name, model_host(m, c->host)->name);
	if (!lost_is_stand_in(vm))
		verb_revive_warn(out, vm, m);
	snprintf(out->word, sizeof out->word, "%s", vm->name);
	if (copies_plan_give_up(&out->plan, m, vm, err) != 0)
		return -1;
	storenews_delete(&out->plan, (uint32_t)out->plan.n - 1, vm, m);
	return 0;
}

static bool
can_delete(const struct vm *vm, const struct model *m)
{
	return offer_fits_defined(vm, m) || lost_is(m, vm);
}

static int
plan_delete(struct verb_result *out, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	const struct vm *vm = verb_call_vm(call, m, err);
	const struct vm *lost = verb_revive_vm(call, m);
	struct buf listed = BUF_INIT(TASK_MAX);
	int rc;

	if (lost != NULL &&
	    (vm == lost || (vm == NULL && lost_is_stand_in(lost))))
		return plan_give_up(out, lost, m, err);
	if (vm == NULL)
		return -1;
	rc = trash_delete(&out->plan, &listed, vm, m, err);
	warn(out, "This sets aside, until you purge or undelete it:", &listed);
	snprintf(out->word, sizeof out->word, "%s", vm->name);
	return rc;
}

static int
recover_label(struct verb_result *out, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	struct buf listed = BUF_INIT(TASK_MAX);
	int rc = trash_recover(&out->plan, &listed,
	    verb_call_option(call, "--cluster"), call->args.v[0], m, err);

	if (rc == 0)
		warn(out, "This recovers:", &listed);
	else
		buf_free(&listed);
	out->harmless = rc == 0;
	return rc;
}

/* A deleted volume of that name comes before a purged VM's backup. So do
 * deleted disks whose time is unknown. */
static int
undelete_vm(struct verb_result *out, const struct timeline *t,
    const struct verb_call *call, const struct model *m, struct err *err)
{
	struct timeline_choice c;
	const int rc = wayback_newest(&c, t, false, m, err);

	if (inventory_has_label(inventory_of(m), t->name) &&
	    (rc != 0 || timeline_named(t, t->name) == NULL) &&
	    (c.point == NULL || c.point->aside == NULL))
		return recover_label(out, call, m, err);
	if (rc != 0)
		return -1;
	if (c.point == NULL && c.skipped != NULL && t->host_gap != NULL)
		return err_set(err, ERR_UNREACHABLE,
		    "cannot find the disks of %s: %s", t->name, t->host_gap);
	if (c.point == NULL && c.skipped != NULL && c.skipped->aside != NULL)
		return err_set(err, ERR_FAILED,
		    "%s has no usable point. To recover what is left of it, "
		    "run: xendeck undelete %s",
		    t->name, c.skipped->name);
	if (c.point == NULL ||
	    (c.point->aside == NULL &&
		lost_find(m, t->cluster, t->name) != NULL))
		return recover_label(out, call, m, err);
	going_back_name_skipped(out, t, &c, m);
	return verb_rewind_go(out, t, c.point, call, m, err);
}

static int
plan_undelete(struct verb_result *out, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	struct timeline t;
	int rc;

	if (verb_rewind_read(&t, call, m, NULL) != 0 || t.vm != NULL)
		rc = recover_label(out, call, m, err);
	else
		rc = undelete_vm(out, &t, call, m, err);
	x_free(out->plan.title);
	out->plan.title = x_asprintf("undelete %s", call->args.v[0]);
	timeline_free(&t);
	return rc;
}

/* A deleted VM goes by its own name. Returns out. */
static const char *
name_of(char out[DISK_PATH_MAX], const struct volume *v, const struct model *m)
{
	const struct former *f =
	    former_with_label(m, v->host, pool_aside_label(out, v));

	if (f != NULL && asidename_is_deleted(&f->name))
		snprintf(out, DISK_PATH_MAX, "%s", f->def.name);
	return out;
}

static bool
is_meant(const struct volume *v, const struct verb_call *call,
    const struct model *m)
{
	return trash_holds(v) &&
	    conf_about(model_conf(m), verb_call_option(call, "--cluster"),
		model_host(m, v->host)->cluster);
}

/* A word that matches nothing stays, and is refused as a name. */
static void
add_matches(struct words *names, const char *word, const struct verb_call *call,
    const struct model *m)
{
	const struct inventory *inv = inventory_of(m);
	const size_t before = names->n;
	char name[DISK_PATH_MAX];

	for (const struct volume *v = inv->volumes;
	     globs_is_pattern(word) && v < inv->volumes + inv->nvolumes; v++)
		if (is_meant(v, call, m) &&
		    globs_fits(word, name_of(name, v, m)))
			words_append(names, name);
	if (names->n == before)
		words_append(names, word);
}

/* Sorted, so that a VM comes before its points. To be freed. */
static struct words
find_names(const struct verb_call *call, const struct model *m)
{
	struct words typed = { 0 }, names = { 0 };

	for (size_t i = 0; i < call->args.n; i++)
		if (commas_has_names(call->args.v[i]) &&
		    !inventory_has_label(inventory_of(m), call->args.v[i]))
			commas_split(&typed, call->args.v[i]);
		else
			words_append(&typed, call->args.v[i]);
	for (size_t i = 0; i < typed.n; i++)
		add_matches(&names, typed.v[i], call, m);
	words_free(&typed);
	words_sort(&names);
	return names;
}

/* Adds the purge of that name, or for NULL of all, unless an earlier name has
 * covered it. */
static int
add_purge(struct verb_result *out, struct buf *listed, const char *name,
    const struct verb_call *call, const struct model *m, struct err *err)
{
	struct buf own = BUF_INIT(TASK_MAX);
	struct plan part;
	int rc;

	plan_init(&part);
	part.seed = call->seed + out->plan.n;
	rc = trash_purge(&part, &own, verb_call_option(call, "--cluster"), name,
	    m, err);
	if (rc == 0 &&
	    (own.len == 0 || listed->len == 0 ||
		strstr(listed->p, own.p) == NULL)) {
		buf_puts(listed, own.len > 0 ? own.p : "");
		x_replace(&out->plan.title, part.title);
		verb_several_take(&out->plan, 0, &part);
	}
	plan_free(&part);
	buf_free(&own);
	return rc;
}

static void
warn_of_unlisted(struct verb_result *out, const char *name,
    const struct verb_call *call, const struct model *m)
{
	const struct host *away =
	    trash_unlisted_host(verb_call_option(call, "--cluster"), name, m);

	if (away == NULL || out->incomplete)
		return;
	verb_warn(out,
	    "%s may keep a part, as it is not listed: %s. Repeat this "
	    "when it is back.",
	    away->name, inventory_of(m)->host_error[away->id]);
	out->incomplete = true;
}

static int
plan_purge(struct verb_result *out, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	const bool all = verb_call_flag(call, "--all");
	struct buf listed = BUF_INIT(BUF_UNLIMITED);
	struct words names;
	size_t n;
	int rc = 0;

	if (all == (call->args.n > 0))
		return err_set(err, ERR_USAGE, "expected names, or --all");
	names = find_names(call, m);
	n = all ? 1 : names.n;
	for (size_t i = 0; rc == 0 && i < n; i++)
		if (add_purge(out, &listed, all ? NULL : names.v[i], call, m,
			err) != 0 &&
		    (n == 1 || !if_needed_excuses(call, err, m)))
			rc = -1;
	warn(out, "This destroys permanently:", &listed);
	for (size_t i = 0; rc == 0 && i < n; i++)
		warn_of_unlisted(out, all ? NULL : names.v[i], call, m);
	if (n > 1) {
		x_free(out->plan.title);
		out->plan.title =
		    x_asprintf("purge %s and %zu more", names.v[0], n - 1);
		snprintf(out->word, sizeof out->word, "%zu", n);
	} else {
		snprintf(out->word, sizeof out->word, "%s",
		    all ? "purge" : names.v[0]);
	}
	words_free(&names);
	return rc;
}

const struct verb verb_delete = {
	.name = "delete",
	.title = "Delete a VM",
	.operands = { OPERAND_VMS },
	.help = "delete a stopped VM and its disks, recoverably",
	.details =
	    "Its disks, definitions and replicas are set aside until you "
	    "purge or undelete it. ",
	.examples = "delete web4",
	.plan = plan_delete,
	.each_vm = true,
	.changes_vm = true,
	.wants = WANT_POOLS,
	.subjects = FOR_VM,
	.fits = can_delete,
	.done_if = BECAUSE_ABSENT,
};

static void
offer_names(struct field_offer *out, const char *volumes,
    const struct verb_call *call, const struct model *m)
{
	const struct inventory *inv = inventory_of(m);
	char name[DISK_PATH_MAX];

	for (const struct volume *v = inv->volumes;
	     v < inv->volumes + inv->nvolumes; v++)
		if (is_meant(v, call, m) && globs_fits(volumes, v->name))
			field_choice(out, name_of(name, v, m), "%s", v->name);
}

static void
offer_deleted(struct field_offer *out, const struct verb_call *call,
    const struct model *m)
{
	offer_names(out, "deleted.*", call, m);
}

static void
offer_set_aside(struct field_offer *out, const struct verb_call *call,
    const struct model *m)
{
	offer_names(out, "*", call, m);
}

static const struct verb_field deleted_fields[] = {
	{ "Name", .help = "what was set aside", .offer = offer_deleted },
	{ .label = NULL },
};

static const struct verb_field purge_fields[] = {
	{ "Name", .help = "what was set aside", .offer = offer_set_aside },
	{ .label = NULL },
};

static const struct verb_option purge_options[] = {
	{ "--all", .help = "everything that delete or restore has set aside" },
	{ "--cluster", "NAME", IS_CLUSTER, .help = "only in this cluster" },
	{ .name = NULL },
};

const struct verb verb_undelete = {
	.name = "undelete",
	.also = ALSO("volume undelete"),
	.title = "Recover a deleted VM or volume",
	.operands = { { .name = "NAME" } },
	.options = purge_options + 1,
	.help = "recover a deleted VM or volume",
	.details = "A VM comes back from its newest usable point: its deleted "
		   "disks, else its replica or a backup. `xendeck rewind VM` "
		   "lists the points, and can take any other.",
	.callings = "trash, recycle bin, undo delete",
	.examples = "undelete web0",
	.plan = plan_undelete,
	.wants = WANT_POOLS | WANT_MANIFEST,
	.subjects = FOR_CLUSTER | FOR_POOL | FOR_VOLUME,
	.fields =
	    &(const struct verb_form){ "Undelete", .fields = deleted_fields },
	.done_if = BECAUSE_ABSENT,
	.has_result = if_needed_has_vm,
};

const struct verb verb_purge = {
	.name = "purge",
	.also = ALSO("volume purge"),
	.title = "Destroy a deleted VM or volume",
	.operands = { { "NAME", .type = IS_REPEATED | IS_OPTIONAL } },
	.options = purge_options,
	.help = "permanently destroy a deleted VM or volume",
	.details = "It takes several names and patterns. The name of a VM "
		   "means all that its deletions have set aside, "
		   "with its replicas. The name of a point means only that "
		   "point. It exits with 1 if a host that may keep a part "
		   "cannot be asked.",
	.callings = "empty trash",
	.examples = "purge web0",
	.plan = plan_purge,
	.promises = RISK_BIT(RISK_LOSS),
	.wants = WANT_POOLS,
	.subjects = FOR_CLUSTER | FOR_POOL | FOR_VOLUME,
	.fields = &(const struct verb_form){ "Purge", .fields = purge_fields },
	.done_if = BECAUSE_ABSENT,
};
