/* replicate, replica list and replica delete. */
#include <fnmatch.h>
#include <stdio.h>
#include <string.h>

#include "core/base/globs.h"
#include "core/base/mem.h"
#include "core/base/units.h"
#include "core/mirror/heal.h"
#include "core/model/devreach.h"
#include "core/pools/copies.h"
#include "core/pools/replicate.h"
#include "core/pools/vmdisk.h"
#include "core/protect/replicaduty.h"
#include "core/storage/replica_autostart.h"
#include "tui/call/choices.h"
#include "tui/cmd/backup/space_preview.h"
#include "tui/session/target.h"
#include "tui/term/text.h"

/* --- replicate --- */

static bool
is_target(const struct model *m, const struct vm *vm, uint32_t host)
{
	return replicaduty_wants(m, vm, host) ||
	    (host != devreach_origin(m, vm) &&
		replicaduty_has_had(m, vm, host));
}

/* One round that cannot run does not stop the others. */
static void
add_round(struct verb_result *out, struct spaceplan *space,
    const struct replicate *r, struct err *err)
{
	const struct model *m = space->m;
	const char *host = model_host(m, r->to)->name;
	int64_t ms = replicaduty_age_ms(m, r->vm, r->to);

	if (replicate_plan(&out->plan, r, m, err) != 0) {
		verb_warn(out, "%.100s is not replicated to %.64s: %.400s",
		    r->vm->name, host, err->msg);
		out->incomplete = true;
	} else if (ms == INT64_MAX) {
		verb_preview(out,
		    "Copy the disks of %s to %s, where they cannot start "
		    "until a failover.",
		    r->vm->name, host);
		spaceplan_add_disks(space, r->vm, r->to, r->pool,
		    SPACE_REPLICAS);
		replica_autostart_hand_over(&out->plan, NULL, m, r->vm);
	} else {
		verb_preview(out,
		    "Send the changes of %s to its replica on %s.", r->vm->name,
		    host);
	}
	if (!replicaduty_wants(m, r->vm, r->to))
		verb_preview(out,
		    "This copies once. Protect keeps a replica current.");
}

/* Returns how many hosts it is meant for. */
static unsigned
add_vm(struct verb_result *out, struct spaceplan *space, struct replicate r,
    struct err *err)
{
	const struct model *m = space->m;
	const struct hostfilter hosts = replicaduty_hosts(m, r.vm);
	uint32_t chosen = r.to;
	unsigned n = 0;

	for (r.to = 0; r.to < model_nhosts(m); r.to++) {
		if (model_host(m, r.to)->cluster != r.vm->cluster ||
		    (chosen != MODEL_NONE ? r.to != chosen :
					    !hostfilter_passes(&hosts, r.to) ||
				!is_target(m, r.vm, r.to)))
			continue;
		add_round(out, space, &r, err);
		n++;
	}
	return n;
}

static void
add_mirror(struct verb_result *out, const struct replicate *r,
    const struct model *m, struct err *err)
{
	const char *preview = "Bring both sides of its mirror back in sync.";
	struct mirror mirror;
	int rc;

	if (r->to != MODEL_NONE || r->pool != NULL || r->kb_s > 0) {
		rc = err_set(err, ERR_REFUSED,
		    "it is mirrored, so --to, --pool and --bandwidth do not "
		    "apply");
	} else if (r->verify) {
		preview =
		    "Compare the sides of its mirror. If they differ, set "
		    "the other side aside, and repair it from the side "
		    "in use.";
		rc = mirrorheal_plan_verify(&out->plan, r->vm, m, err);
	} else if (mirrorheal_is_needed(r->vm, m)) {
		rc = mirrorheal_plan(&out->plan, r->vm, m, err);
	} else if (mirror_of(&mirror, m, r->vm) > MIRROR_PARTIAL) {
		rc = err_set(err, ERR_REFUSED, "%s; see xendeck protection",
		    mirror.why);
	} else {
		rc = err_set(err, ERR_REFUSED,
		    "its mirror is in sync; to compare the sides, add "
		    "--verify");
	}
	if (rc == 0) {
		verb_preview(out, "%s: %s", r->vm->name, preview);
		return;
	}
	err_prefix(err, "%s", r->vm->name);
	verb_warn(out, "%s", err->msg);
	out->incomplete = true;
}

static int
read_options(struct replicate *r, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	const char *bandwidth = verb_call_option(call, "--bandwidth");

	*r = (struct replicate){ .pool = verb_call_option(call, "--pool"),
		.verify = verb_call_flag(call, "--verify"),
		.may_risk = true };
	if (call->args.n == 0)
		return err_set(err, ERR_USAGE, "expected VMs or patterns");
	if (bandwidth != NULL &&
	    (units_parse_rate(&r->kb_s, bandwidth) != 0 || r->kb_s <= 0))
		return err_set(err, ERR_USAGE,
		    "--bandwidth: expected a rate, such as 50MB/s or "
		    "100Mbit/s");
	return verb_call_host(&r->to, verb_call_option(call, "--to"), m, err);
}

static int
plan_replicate(struct verb_result *out, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	struct targets t = { .v = NULL };
	struct spaceplan space;
	struct replicate r;
	int rc = read_options(&r, call, m, err);

	if (rc == 0)
		rc = verb_call_targets(&t, &out->plan, call, m, err);
	out->harmless = true;
	spaceplan_init(&space, m, model_conf(m));
	for (size_t i = 0; rc == 0 && i < t.n; i++) {
		r.vm = model_vm(m, t.v[i]);
		if (mirror_has(m, r.vm))
			add_mirror(out, &r, m, err);
		else if (add_vm(out, &space, r, err) == 0)
			rc = err_set(err, ERR_USAGE,
			    "choose a host of the cluster of %s with --to HOST",
			    r.vm->name);
	}
	verb_preview_first_copies(out, &space, call);
	spaceplan_free(&space);
	targets_free(&t);
	return out->plan.n > 0 ? rc : -1;
}

static void
offer_targets(struct field_offer *out, const struct verb_call *call,
    const struct model *m)
{
	struct err ignored;
	const struct vm *vm = verb_call_vm(call, m, &ignored);

	if (vm != NULL && mirror_has(m, vm))
		return;
	for (uint32_t i = 0; vm != NULL && i < model_nhosts(m); i++) {
		const struct host *h = model_host(m, i);
		int64_t ms = replicaduty_age_ms(m, vm, i);
		char age[TEXT_MAX] = "none";

		if (h->cluster != vm->cluster || i == devreach_origin(m, vm))
			continue;
		if (ms != INT64_MAX)
			text_age(age, ms);
		field_choice(out, h->name, "replica: %s", age);
		if (out->n == 1 || is_target(m, vm, i))
			field_initial(out, "%s", h->name);
	}
}

static const struct verb_field replicate_fields[] = {
	{ "VM", .offer = offer_vms },
	{ "To", "--to", .flags = FIELD_PROPOSES, .offer = offer_targets },
	{ "Pool", "--pool", .flags = FIELD_MORE, .offer = offer_pools },
	{ "Bandwidth", "--bandwidth", .flags = FIELD_MORE },
	{ "Verify", "--verify", .flags = FIELD_MORE },
	{ .label = NULL },
};

const struct verb verb_replicate = {
	.name = "replicate",
	.also = ALSO("vm replicate", "replica sync", "replica run"),
	.title = "Replicate now",
	.operands = { OPERAND_VMS },
	.options = OPTIONS({ "--to", "HOST", IS_HOST,
			       .help =
				   "by default all hosts with its replica" },
	    { "--pool", "NAME", IS_POOL, .help = "the pool for a new replica" },
	    { "--bandwidth", "SIZE", .help = "the limit per second" },
	    { "--verify", .help = "compare the replica with the disks" },
	    OPTION_NO_ENCRYPT, OPTION_SECOND_COPY),
	.help = "copy a VM's changes to a replica on another host, once",
	.details = "For local disks on thin LVM or ZFS. To keep the replica "
		   "current, use protect. For a mirrored VM, it brings back a "
		   "side that is down, or compares the sides.",
	.callings = "replica, sync, sync now",
	.examples = "replicate sandbox2 --to spatz",
	.plan = plan_replicate,
	.changes_vm = true,
	.wants = WANT_POOLS,
	.subjects = FOR_VM,
	.fits = offer_fits_defined,
	.fields = &(const struct verb_form){ "Replicate",
	    .fields = replicate_fields },
};

/* --- replica list --- */

static bool
is_meant(const struct verb_call *call, const char *vm)
{
	for (size_t i = 0; i < call->args.n; i++)
		if (fnmatch(call->args.v[i], vm, 0) == 0)
			return true;
	return call->args.n == 0;
}

struct row {
	const char *vm, *from;
	const struct host *on;
	int64_t ms;          /* of the replica; 0: it has none */
	const char *trouble; /* or NULL */
	bool is_passing;
};

static void
put_row(struct listing *out, const struct model *m, const struct row *r)
{
	const char *cluster = model_conf(m)->clusters[r->on->cluster].name;
	int64_t age_ms = r->ms > 0 ? notice_since_ms(m, r->ms) : INT64_MAX;
	char date[TEXT_MAX] = "";

	if (r->ms > 0)
		text_date(date, r->ms);
	listing_row(out);
	listing_about(out,
	    &(struct subject){ .kind = FOR_VM,
		.cluster = cluster,
		.host = r->on->name,
		.vm = r->vm });
	listing_alert(out, r->trouble != NULL && !r->is_passing);
	listing_text(out, cluster);
	listing_text(out, r->vm);
	listing_text(out, r->ms > 0 ? r->from : "");
	listing_text(out, r->on->name);
	listing_text(out, date);
	listing_duration(out, age_ms != INT64_MAX ? age_ms : -1);
	listing_text(out, r->trouble != NULL ? r->trouble : "ok");
	listing_json_bool(out, "ok", r->trouble == NULL);
	listing_json_number(out, "time_ms", r->ms > 0 ? r->ms : -1);
}

static void
put_replica(struct listing *out, const struct model *m, const struct vm *vm,
    uint32_t host)
{
	uint32_t origin = devreach_origin(m, vm);
	char why[NOTICE_TEXT];
	struct row r = { vm->name,
		origin < model_nhosts(m) ? model_host(m, origin)->name : "",
		model_host(m, host), replicaduty_time_ms(m, vm, host),
		.trouble = NULL };
	struct devreach_scan scan;
	struct err lack;
	struct gap g;

	devreach_scan_begin(&scan, m, vm, true);
	gap_init(&g, vm);
	replicaduty_judge(&g, m, host);
	r.is_passing = g.level == GAP_IS_PASSING;
	if (g.kind != GAP_NONE)
		r.trouble = gap_text(why, &g, m);
	else if (r.ms == 0)
		r.trouble = "it needs a round";
	else if (devreach_scan_of(&scan, host, &lack) == DEVREACH_INCOMPLETE)
		r.trouble = lack.msg;
	put_row(out, m, &r);
}

static const char gone[] = "its VM is gone";

/* The replicas that only the journal knows. */
static void
put_noted_orphans(struct listing *out, const struct verb_call *call,
    const struct model *m)
{
	for (const struct notice *n = NULL;
	     (n = notice_next(m, NOTICE_REPLICA_TRIED, n)) != NULL;) {
		char *name = x_strdup(n->name), *slash = strchr(name, '/');
		uint32_t host = CONF_NO_HOST;

		if (slash != NULL) {
			*slash = '\0';
			host = conf_find_host(model_conf(m), name);
		}
		if (host != CONF_NO_HOST && is_meant(call, slash + 1) &&
		    vmdisk_existing(m, n->cluster, slash + 1) == NULL &&
		    !copyindex_is_known(m, host))
			put_row(out, m,
			    &(struct row){ slash + 1, "", model_host(m, host),
				0, .trouble = gone });
		x_free(name);
	}
}

static void
put_orphans(struct listing *out, const struct verb_call *call,
    const struct model *m)
{
	const struct hostcopy *c;

	for (size_t at = 0; (c = copyindex_next(m, NULL, &at)) != NULL;)
		if (c->r.role == COPYRECORD_REPLICA &&
		    is_meant(call, c->r.vm) && copyindex_owner(m, c) == NULL)
			put_row(out, m,
			    &(struct row){ c->r.vm, c->r.source,
				model_host(m, c->host), c->r.ms,
				.trouble = gone });
	put_noted_orphans(out, call, m);
}

static void
list_replicas(struct listing *out, const struct verb_call *call,
    const struct model *m)
{
	static const char *const columns[] = { "cluster", "vm", "from", "on",
		"time", "age", "state", NULL };
	static const char *const on_screen[] = { "vm", "from", "on", "age",
		"state", NULL };
	static const struct listing_key keys[] = {
		{ 'r', "Replicate", "replicate" },
		{ 'd', "Delete", "replica delete" },
		{ .key = 0 },
	};

	out->columns = columns;
	out->on_screen = on_screen;
	out->keys = keys;
	for (size_t i = 0; replicaduty_any(m) && i < model_nvms(m); i++) {
		const struct vm *vm = model_vm_at(m, i);
		const struct hostfilter hosts = replicaduty_hosts(m, vm);

		if (!is_meant(call, vm->name) ||
		    (vm->ncopies == 0 && !vm->defined))
			continue;
		FOR_EACH_HOST_IN (h, &hosts, m)
			if (is_target(m, vm, h->id))
				put_replica(out, m, vm, h->id);
	}
	put_orphans(out, call, m);
}

const struct verb verb_replica_list = {
	.name = "replica list",
	.title = "List the replicas",
	.operands = { OPERAND_ANY_VMS },
	.help = "list the replicas and their age",
	.examples = "replica list",
	.list = list_replicas,
	.subjects = FOR_CLUSTER | FOR_VM,
};

/* --- replica delete --- */

/* Its disks are shared now, so all records go, as at the end of that move. */
static void
add_end(struct plan *p, struct buf *listed, const struct vm *vm,
    const struct model *m)
{
	size_t first = p->n;

	copies_plan_end(p, listed, m, vm);
	plan_chain(p, first);
}

/* add_end() speaks only of the hosts that do not answer at all. */
static bool
keeps_unlisted_copy(const struct model *m, const struct vm *vm,
    const struct host *h)
{
	return h->health == HOST_LIVE && h->id != replicaduty_source(m, vm) &&
	    inventory_of(m)->host_error[h->id] != NULL &&
	    copyindex_on(m, vm, h->id) != NULL;
}

/* The replica of the VM of that name, and those of its deleted namesakes. */
static bool
add_deletions(struct plan *p, struct buf *listed, const char *name,
    const struct host *h, bool on_all_hosts, const struct model *m)
{
	const struct vm *vm = vmdisk_existing(m, h->cluster, name);
	char text[OBS_NAME_MAX + 1];
	struct vm subject = { .cluster = h->cluster, .name = text };
	const struct hostcopy *c;
	bool any = false;

	for (size_t at = 0; (c = copyindex_next(m, NULL, &at)) != NULL;) {
		if (c->host != h->id || strcmp(c->r.vm, name) != 0 ||
		    copyindex_owner(m, c) != NULL)
			continue;
		subject = copyindex_subject(text, m, c);
		any |= replicate_plan_deletion(p, listed, &subject, h->id,
		    false, m);
	}
	if (vm == NULL && any)
		return true;
	if (vm != NULL && on_all_hosts && replicaduty_is_obsolete(m, vm) &&
	    replicaduty_host_behind(m, vm) == MODEL_NONE) {
		if (h->id == replicaduty_source(m, vm))
			add_end(p, listed, vm, m);
		return any || keeps_unlisted_copy(m, vm, h);
	}
	snprintf(text, sizeof text, "%s", name);
	subject.uuid = (struct uuid){ { 0 } };
	return replicate_plan_deletion(p, listed, vm != NULL ? vm : &subject,
		   h->id, false, m) ||
	    any;
}

/* Whether the host cannot be asked, and no other answers for it. A source's
 * record names its replicas. */
static bool
is_unknown(const char *name, const struct host *h, const struct model *m)
{
	const struct vm *vm = vmdisk_existing(m, h->cluster, name);
	const uint32_t source =
	    vm != NULL ? replicaduty_source(m, vm) : MODEL_NONE;

	return inventory_of(m)->host_error[h->id] != NULL && h->id != source &&
	    (source == MODEL_NONE || !copyindex_is_known(m, source));
}

static int
plan_delete(struct verb_result *out, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	struct buf listed = BUF_INIT(TASK_MAX);
	const char *name, *unknown = NULL;
	uint32_t on;

	if (verb_call_host(&on, verb_call_option(call, "--on"), m, err) != 0)
		return -1;
	name = verb_call_stored_vm(call, 0);
	FOR_EACH_HOST (h, m) {
		const struct conf_replica *rule =
		    conf_find_replica(model_conf(m), h->cluster, name);

		if ((on != MODEL_NONE && h->id != on) ||
		    !conf_about(model_conf(m),
			verb_call_option(call, "--cluster"), h->cluster))
			continue;
		if (!add_deletions(&out->plan, &listed, name, h,
			on == MODEL_NONE, m)) {
			if (is_unknown(name, h, m))
				unknown = h->name;
			continue;
		}
		if (inventory_of(m)->host_error[h->id] != NULL) {
			verb_warn(out,
			    "%s is unreachable and keeps its volumes; repeat "
			    "this when it is back.",
			    h->name);
			/* --on is the way to give up a dead host's replica. */
			out->incomplete |= on == MODEL_NONE;
		}
		if (rule != NULL && globs_match(rule->to, h->name))
			verb_warn(out,
			    "Guard makes a new replica on %s, unless you "
			    "change "
			    "replicas in the configuration.",
			    h->name);
	}
	if (listed.len > 0)
		verb_warn(out, "This destroys permanently:%s", listed.p);
	buf_free(&listed);
	snprintf(out->word, sizeof out->word, "%s", name);
	if (unknown != NULL) {
		err_set(err, ERR_UNREACHABLE,
		    "%s is unreachable, and may have a replica of %.100s; "
		    "repeat this when it is back",
		    unknown, name);
		if (out->plan.n == 0)
			return -1;
		verb_warn(out, "%s.", err->msg);
		out->incomplete = true;
	}
	if (out->plan.n > 0)
		return 0;
	err_set(err, ERR_FAILED, "%.100s has no such replica", name);
	return err_because(err, BECAUSE_ABSENT);
}

static const struct verb_field delete_fields[] = {
	{ "VM", .offer = offer_vms },
	{ "On", "--on", .offer = offer_hosts },
	{ .label = NULL },
};

const struct verb verb_replica_delete = {
	.name = "replica delete",
	.title = "Delete a replica",
	.operands = { OPERAND_VMS },
	.options = OPTIONS({ "--on", "HOST", IS_HOST,
			       .help = "only that host's replica" },
	    OPTION_CLUSTER),
	.help = "delete the replicas of a VM",
	.examples = "replica delete sandbox2 --on spatz",
	.plan = plan_delete,
	.each_vm = true,
	.promises = RISK_BIT(RISK_LOSS),
	.wants = WANT_POOLS,
	.subjects = FOR_VM,
	.fits = offer_fits_replicated,
	.fields = &(const struct verb_form){ "Delete a replica",
	    .fields = delete_fields },
	.done_if = BECAUSE_ABSENT,
};
