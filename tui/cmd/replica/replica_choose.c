/* replica choose. */
#include <stdio.h>
#include <string.h>

#include "core/actions/action.h"
#include "core/actions/autostart.h"
#include "core/actions/mass.h"
#include "core/base/mem.h"
#include "core/mirror/choose_side.h"
#include "core/model/alone.h"
#include "core/model/defdiff.h"
#include "core/model/lost.h"
#include "core/model/mirror.h"
#include "core/pools/copies.h"
#include "core/pools/keep.h"
#include "core/protect/poolfault.h"
#include "core/protect/remedy.h"
#include "core/safety/controller_risk.h"
#include "core/safety/safety.h"
#include "tui/call/choices.h"
#include "tui/call/several_vms.h"
#include "tui/cmd/backup/lost_vm_options.h"

static int
check_host(const struct vm *vm, const struct host *h, bool kills,
    const struct model *m, struct err *err)
{
	if (h->cluster != vm->cluster)
		return err_set(err, ERR_USAGE, "%s is not in the cluster of %s",
		    h->name, vm->name);
	if (!copyindex_is_known(m, h->id) &&
	    model_conf(m)->hosts[h->id].transport != TRANSPORT_SIM)
		return err_set(err, ERR_UNREACHABLE,
		    "%s is unreachable, or does not report its copies; see "
		    "xendeck doctor",
		    h->name);
	for (const struct vm_copy *c = vm->copies; c < vm->copies + vm->ncopies;
	     c++)
		if (!kills && c->host != h->id &&
		    model_host(m, c->host)->health == HOST_LIVE)
			return remedy_refuse(err,
			    (struct remedy){ REMEDY_KILL_COPY, .vm = vm,
				.host = model_host(m, c->host) },
			    m, "%s runs on %s; shut it down there first, or",
			    vm->name, model_host(m, c->host)->name);
	if (current_arrival(m, vm) != NULL)
		return remedy_refuse(err,
		    (struct remedy){ REMEDY_REPAIR, .vm = vm }, m,
		    "a move of %s is not finished;", vm->name);
	return safety_writable(model_conf(m), vm->cluster, err);
}

/* A VM that no host defines is known only by its records. */
static const struct vm *
find_vm(struct vm *lost, char name[OBS_NAME_MAX + 1], uint32_t host,
    const struct verb_call *call, const struct model *m, struct err *err)
{
	const struct vm *vm = verb_call_vm(call, m, err);
	const struct hostcopy *c;

	for (size_t at = 0; vm == NULL && call->args.n == 1 &&
	     (c = copyindex_next(m, NULL, &at)) != NULL;)
		if (c->host == host && c->r.mark[0] != '\0' &&
		    strcmp(c->r.vm, call->args.v[0]) == 0) {
			*lost = copyindex_subject(name, m, c);
			vm = lost;
		}
	if (vm == NULL && (vm = verb_revive_vm(call, m)) != NULL &&
	    !lost_is_stand_in(vm))
		return NULL; /* the name is ambiguous */
	return vm;
}

/* The host's complete replica, unless it has other disks of its own for the VM.
 */
static const struct hostcopy *
replica_on(const struct model *m, const struct vm *vm, uint32_t host)
{
	const struct hostcopy *c = copyindex_on(m, vm, host);
	const struct def *d = def_of_vm(m, vm, host);

	if (c == NULL || c->r.mark[0] == '\0' ||
	    (c->r.role != COPYRECORD_REPLICA &&
		c->r.role != COPYRECORD_PROMOTING))
		return NULL;
	return d == NULL || copyindex_has_disk_of(c, d) ? c : NULL;
}

/* Guard would start the replica's old data before the backup is restored. */
static void
keep_stopped(struct verb_result *out, const struct vm *vm, uint32_t host)
{
	struct request r;

	request_init(&r, REQ_STOP_NOTE);
	r.host = host;
	r.cluster = vm->cluster;
	r.uuid = vm->uuid;
	r.name = x_strdup(vm->name);
	plan_add(&out->plan, &r, NULL);
	plan_lead(&out->plan);
	verb_warn(out, "%s stays stopped until you restore or start it.",
	    vm->name);
}

static int
plan_promotion(struct verb_result *out, const struct revive *how,
    const struct vm *vm, const struct hostcopy *c, const struct model *m,
    struct err *err)
{
	struct buf told = BUF_INIT(BUF_UNLIMITED);
	int rc = revive_replica(&out->plan, &told, how, vm, c, m, err);

	if (rc == 0)
		verb_warn(out, "%s", told.p);
	if (rc == 0 && lost_backup_ms(m, vm) != INT64_MAX) {
		buf_clear(&told);
		lost_put_ages(&told, m, vm, c);
		if (lost_prefers_backup(m, vm, c)) {
			buf_printf(&told, "; to %s, afterwards run: ",
			    lost_rejection(m, vm).cause != NULL ?
				"go back again" :
				"use it");
			lost_put_restore(&told, m, vm);
		}
		verb_warn(out, "%s.", told.p);
	}
	if (rc == 0 && !how->start &&
	    remedy_for_down(m, vm).id == REMEDY_CHOOSE_TO_RESTORE)
		keep_stopped(out, vm, c->host);
	buf_free(&told);
	return rc;
}

/* Another host's entry would boot its outdated disks. A start does this itself.
 */
static void
disable_autostart(struct plan *p, const struct vm *vm, uint32_t host,
    const struct model *m)
{
	size_t last = p->n - 1;

	autostart_disable_others(p, m, vm, host);
	plan_chain(p, last);
}

static int
plan_claim(struct verb_result *out, const struct revive *how,
    const struct vm *vm, uint32_t host, const struct model *m, struct err *err)
{
	char instead[AUTOSTART_TEXT];
	bool can_start = vm->ncopies == 0 && current_holder(m, vm) == host &&
	    current_check_confirmed(m, vm, host, NULL) == 0;

	if ((how->start && !can_start) || how->without_missing)
		return err_set(err, ERR_USAGE,
		    "--start and --without-missing need a replica, and %s has "
		    "none of %s",
		    model_host(m, host)->name, vm->name);
	if (copies_plan_claim(&out->plan, m, vm, host, err) != 0)
		return -1;
	copies_plan_outdate(&out->plan, m, vm, host);
	revive_declare_newer(&out->plan, vm, host, m);
	verb_warn(out, "%s goes on from its disks on %s.", vm->name,
	    model_host(m, host)->name);
	if (!how->start)
		disable_autostart(&out->plan, vm, host, m);
	else if (revive_start(&out->plan, how, def_of_vm(m, vm, host), host, m,
		     err) != 0)
		return -1;
	if (autostart_is_lost(&out->plan, m, vm, host))
		verb_warn(out, "%s",
		    autostart_instead(instead, m, vm->cluster, vm->name));
	return 0;
}

/* Whether it runs on a failed pool, and that host has its replica. */
static bool
can_leave_pool(const struct vm *vm, uint32_t to, const struct model *m)
{
	return vm->ncopies == 1 && vm->host != to &&
	    poolfault_host(m, vm) == vm->host && replica_on(m, vm, to) != NULL;
}

/* Without its disks, a guest cannot shut down. */
static int
plan_kill(struct verb_result *out, const struct vm *vm, const struct model *m,
    struct err *err)
{
	struct action a;

	action_init(&a, ACTION_KILL, vm->id);
	if (action_plan(&out->plan, &a, m, err) != 0)
		return -1;
	x_replace(&out->plan.title, NULL); /* the promotion gives it one */
	verb_warn(out, "%s is killed first, as its pool on %s has failed.",
	    vm->name, model_host(m, vm->host)->name);
	return 0;
}

/* Records decide if a host has made the VM's disks local again. */
static bool
is_mirrored(const struct vm *vm, const struct model *m)
{
	return mirror_has(m, vm) && current_check_split(m, vm, NULL) == 0 &&
	    current_check_doubt(m, vm, NULL) == 0;
}

/* A start would be judged by reports from before the choice. */
static int
plan_mirror(struct verb_result *out, const struct verb_call *call,
    const struct vm *vm, uint32_t host, const struct model *m, struct err *err)
{
	struct buf told = BUF_INIT(BUF_UNLIMITED);
	struct revive how;
	int rc;

	if (verb_revive_options(&how, call, m, err) != 0)
		return -1;
	if (how.start || how.without_missing)
		return err_set(err, ERR_USAGE,
		    "--start and --without-missing need a replica; start the "
		    "mirrored %s afterwards",
		    vm->name);
	rc = mirrorchoice_plan(&out->plan, &told, &how, vm, host, m, err);
	if (rc == 0)
		verb_warn(out, "%s", told.p);
	buf_free(&told);
	return rc;
}

static int
plan_one(struct verb_result *out, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	const struct hostcopy *replica;
	char name[OBS_NAME_MAX + 1];
	const struct vm *vm;
	uint32_t on, absent;
	struct revive how;
	struct vm lost;
	bool kills;

	if (verb_call_host(&on, verb_call_option(call, "--on"), m, err) != 0 ||
	    (vm = find_vm(&lost, name, on, call, m, err)) == NULL)
		return -1;
	if (on == MODEL_NONE)
		return err_set(err, ERR_USAGE, "missing --on HOST");
	kills = verb_call_flag(call, "--start") && can_leave_pool(vm, on, m);
	if (check_host(vm, model_host(m, on), kills, m, err) != 0)
		return -1;
	snprintf(out->word, sizeof out->word, "%s", vm->name);
	if (is_mirrored(vm, m))
		return plan_mirror(out, call, vm, on, m, err);
	if (verb_revive_read(&how, call, m, err) != 0 ||
	    (kills && plan_kill(out, vm, m, err) != 0))
		return -1;
	replica = replica_on(m, vm, on);
	if ((replica != NULL ? plan_promotion(out, &how, vm, replica, m, err) :
			       plan_claim(out, &how, vm, on, m, err)) != 0)
		return -1;
	controller_risk_of_outdated(&out->plan.risks, m, vm, on);
	if (lost_is(m, vm))
		verb_revive_warn(out, vm, m);
	verb_warn(out,
	    "The next round sets the VM's disks on other hosts aside, and "
	    "overwrites its replicas.");
	if ((absent = current_absent_peer(m, vm)) != MODEL_NONE)
		verb_warn(out, "%s %s and may have a newer copy.",
		    model_host(m, absent)->name, current_why_absent(m, absent));
	return 0;
}

/* The other VMs that wait on that host for the same answer. */
static int
plan_others(struct verb_result *out, const struct vm *first, uint32_t host,
    const struct model *m, struct err *err)
{
	const char *name = model_host(m, host)->name;
	size_t n = 0, nfirst = out->plan.n;

	if (!alone_may_keep(m, first, host))
		return err_set(err, ERR_REFUSED,
		    "%s on %s waits for no peer that is known to be off, so "
		    "omit --all. If its peer is dead, fail that host over "
		    "first",
		    first->name, name);
	FOR_EACH_VM (vm, m) {
		if (vm == first || !alone_may_keep(m, vm, host))
			continue;
		if (keep_plan(&out->plan, vm, host, m, err) != 0)
			return -1;
		for (uint32_t i = 0; i < nfirst; i++)
			if (out->plan.steps[i].req.op == REQ_FENCE)
				plan_after(&out->plan,
				    (uint32_t)out->plan.n - 1, i);
		n++;
	}
	if (n == 0)
		return 0;
	snprintf(out->word, sizeof out->word, "%s", name);
	x_free(out->plan.title);
	out->plan.title =
	    x_asprintf("choose the disks of %zu VMs on %s", n + 1, name);
	verb_warn(out,
	    "All %zu VMs give up any newer copy on the absent host. Guard then "
	    "starts those that should run.",
	    n + 1);
	return 0;
}

/* Adds one VM of a failed pool, unless that host has no memory left for it. */
static int
add_leaver(struct verb_result *out, const struct revive *how,
    const struct vm *vm, uint32_t to, const struct model *m, struct err *err)
{
	const struct hostcopy *replica = replica_on(m, vm, to);
	struct verb_result part = { .word = "" };
	bool kills = can_leave_pool(vm, to, m);
	uint32_t first = (uint32_t)out->plan.n;
	int rc = -1;

	if (replica == NULL || is_mirrored(vm, m))
		return err_set(err, ERR_REFUSED, "%s has other disks of %s",
		    model_host(m, to)->name, vm->name);
	plan_init(&part.plan);
	part.plan.seed = out->plan.seed + first;
	if (check_host(vm, model_host(m, to), kills, m, err) != 0 ||
	    (kills && plan_kill(&part, vm, m, err) != 0) ||
	    plan_promotion(&part, how, vm, replica, m, err) != 0)
		goto out;
	/* It waits for no other VM. */
	verb_several_take(&out->plan, first, &part.plan);
	if (mass_check_room(&out->plan, m, err) != 0) {
		plan_cut(&out->plan, first);
		goto out;
	}
	verb_warn(out, "%s", part.warning);
	rc = 0;
out:
	plan_free(&part.plan);
	return rc;
}

/* Returns their IDs in the order of their starts, to be freed. */
static uint32_t *
find_leavers(size_t *n, uint32_t from, uint32_t to, const struct model *m)
{
	uint32_t *ids = x_calloc(model_nvms(m), sizeof *ids);

	*n = 0;
	FOR_EACH_VM (vm, m)
		if (remedy_leaves_pool(m, vm, from, to))
			ids[(*n)++] = vm->id;
	mass_sort(ids, *n, ACTION_START, m);
	return ids;
}

/* It takes only as many VMs as the warning can tell of. Returns how many; if
 * none, err says why the first stays down. */
static size_t
add_leavers(struct verb_result *out, const struct revive *how, uint32_t from,
    uint32_t to, const struct model *m, struct err *err)
{
	size_t n, added = 0;
	uint32_t *ids = find_leavers(&n, from, to, m);

	for (size_t i = 0; i < n; i++) {
		const struct vm *vm = model_vm(m, ids[i]);
		struct err why;

		if (strlen(out->warning) > sizeof out->warning * 3 / 4) {
			verb_warn(out,
			    "This job is full. Afterwards, repeat the command "
			    "with %s.",
			    vm->name);
			break;
		}
		if (add_leaver(out, how, vm, to, m, &why) == 0) {
			added++;
			continue;
		}
		verb_warn(out, "%s stays down: %s.", vm->name, why.msg);
		if (i == 0)
			err_set(err, why.kind, "%s", why.msg);
	}
	out->incomplete = added < n;
	x_free(ids);
	return added;
}

/* All VMs that have lost their pool on one host start from the other's
 * replicas.
 */
static int
plan_whole_pool(struct verb_result *out, const struct verb_call *call,
    uint32_t from, uint32_t to, const struct model *m, struct err *err)
{
	const char *name = model_host(m, to)->name;
	struct revive how;
	size_t n;

	if (verb_revive_read(&how, call, m, err) != 0 ||
	    (n = add_leavers(out, &how, from, to, m, err)) == 0)
		return -1;
	verb_warn(out, "The next round sets the disks on %s aside.",
	    model_host(m, from)->name);
	snprintf(out->word, sizeof out->word, "%s", name);
	out->plan.title = x_asprintf("start %zu %s on %s", n,
	    n == 1 ? "replica" : "replicas", name);
	return 0;
}

static int
plan(struct verb_result *out, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	const struct vm *vm;
	uint32_t on, failed;

	if (!verb_call_flag(call, "--all"))
		return plan_one(out, call, m, err);
	if (verb_call_host(&on, verb_call_option(call, "--on"), m, err) != 0 ||
	    (vm = verb_call_vm(call, m, err)) == NULL)
		return -1;
	failed = poolfault_host(m, vm);
	if (verb_call_flag(call, "--start") &&
	    remedy_leaves_pool(m, vm, failed, on))
		return plan_whole_pool(out, call, failed, on, m, err);
	if (plan_one(out, call, m, err) != 0)
		return -1;
	return plan_others(out, vm, on, m, err);
}

static void
offer_sides(struct field_offer *out, const struct vm *vm, const struct model *m)
{
	char path[DISK_PATH_MAX];
	struct mirror_side s;
	size_t at = 0;

	if (!mirror_next_disk(path, mirror_def(m, vm), &at))
		return;
	FOR_EACH_HOST (h, m)
		if (h->cluster == vm->cluster &&
		    mirror_side(&s, m, h->id, path) && s.fresh)
			field_choice(out, h->name, "%s%s",
			    mirror_data_name(s.disk),
			    vm_copy_on(vm, h->id) != NULL ? ", runs there" :
							    "");
}

static void
offer_copies(struct field_offer *out, const struct verb_call *call,
    const struct model *m)
{
	struct err ignored;
	const struct vm *vm = verb_call_vm(call, m, &ignored);
	const struct vm *lost = verb_revive_vm(call, m);
	const struct hostcopy *newest =
	    lost != NULL ? lost_replica(m, lost) : NULL;

	if (vm != NULL && is_mirrored(vm, m)) {
		offer_sides(out, vm, m);
		return;
	}
	if (newest != NULL) {
		vm = lost;
		field_initial(out, "%s", model_host(m, newest->host)->name);
	}
	for (uint32_t i = 0; vm != NULL && i < model_nhosts(m); i++) {
		const struct hostcopy *c = copyindex_on(m, vm, i);

		if (replica_on(m, vm, i) != NULL)
			field_choice(out, model_host(m, i)->name, "a replica");
		else if (model_host(m, i)->cluster == vm->cluster &&
		    def_of_vm(m, vm, i) != NULL)
			field_choice(out, model_host(m, i)->name,
			    "generation %lld%s",
			    c != NULL ? (long long)c->r.lineage.generation : 0,
			    vm_copy_on(vm, i) != NULL ? ", runs there" : "");
	}
}

static bool
needs_choice(const struct vm *vm, const struct model *m)
{
	if (is_mirrored(vm, m))
		return mirrorchoice_is_needed(vm, m);
	if (lost_is(m, vm) || poolfault_host(m, vm) != MODEL_NONE)
		return lost_replica(m, vm) != NULL;
	return current_check_split(m, vm, NULL) != 0 ||
	    current_check_doubt(m, vm, NULL) != 0;
}

static const struct verb_field fields[] = {
	{ "VM", .offer = offer_vms },
	{ "On", "--on", .flags = FIELD_PROPOSES, .offer = offer_copies },
	FIELD_START,
	FIELDS_REVIVE(0),
	{ "Other VMs too", "--all", .flags = 0 },
	{ .label = NULL },
};

const struct verb verb_replica_choose = {
	.name = "replica choose",
	.title = "Choose the current copy of the disks",
	.operands = { OPERAND_VMS },
	.options = OPTIONS({ "--on", "HOST", IS_HOST | IS_REQUIRED,
			       .help =
				   "required: the host that has that copy" },
	    OPTION_START, OPTION_KEEP_IDENTITY, OPTION_WITHOUT_MISSING,
	    OPTION_HOST_DOWN, OPTION_CONTROLLER, OPTION_SECOND_COPY,
	    { "--rejected",
		.help = "start a replica although that undoes a rewind" },
	    { "--overwrite",
		.help = "give up a newer replica on another host" },
	    { "--all",
		.help = "also the other VMs that wait for that peer or pool" }),
	.help = "choose which copy of a VM's disks is the current one",
	.details =
	    "For two copies that have both been written, if a host that may "
	    "have a newer one is unreachable, or for a lost VM. With --start, "
	    "it first kills a VM whose pool has failed. A "
	    "replica that you choose becomes the VM's disks. For a mirror, it "
	    "ends "
	    "a split brain, or forces a side whose peer is off.",
	.examples = "replica choose sandbox2 --on zeisig",
	.plan = plan,
	.each_vm = true,
	.wants = WANT_POOLS,
	/* only a listing shows that one is missing */
	.wants_with = (const char *const[]){ "--all", NULL },
	.subjects = FOR_VM,
	.fits = needs_choice,
	.fields = &(const struct verb_form){ "Choose the current copy",
	    .fields = fields },
};
