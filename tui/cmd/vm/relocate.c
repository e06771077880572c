/* relocate, which is also move --pool. */
#include <stdio.h>

#include "core/actions/placement.h"
#include "core/base/mem.h"
#include "core/config/confrename.h"
#include "core/create/relocate.h"
#include "core/model/vmrule.h"
#include "core/pools/asidelabel.h"
#include "tui/call/call.h"
#include "tui/call/choices.h"
#include "tui/call/form_fields.h"
#include "tui/call/option_link.h"
#include "tui/session/settings_step.h"

/* Saves the changes before all other steps, since a move that fails half way
 * may leave the VM in the new cluster. */
static int
save_first(struct verb_result *out, const char *changes, const struct newvm *n,
    const struct model *m, struct err *err)
{
	const char *cluster = model_conf(m)->clusters[n->cluster].name;

	if (settings_step_lead(&out->plan, changes, n->host, m, err) != 0)
		return err_prefix(err, "%s needs its own rules in %s", n->name,
		    cluster);
	verb_warn(out,
	    "%s gets its own rules in %s, with its present settings.", n->name,
	    cluster);
	return 0;
}

/* A rule may be limited to the cluster that the VM leaves. */
static int
keep_rules(struct verb_result *out, const struct newvm *n,
    const struct model *m, struct err *err)
{
	const struct conf *conf = model_conf(m);
	struct buf changes = BUF_INIT(BUF_UNLIMITED);
	struct vm there = *n->moved;
	int rc;

	there.cluster = n->cluster;
	confrename_put_move(&changes, conf, n->name, n->cluster,
	    vmrule_backup(conf, n->moved), vmrule_backup(conf, &there));
	confrename_put_controller(&changes, conf, n->name, n->moved->cluster,
	    n->cluster);
	rc = changes.len > 0 ? save_first(out, changes.p, n, m, err) : 0;
	buf_free(&changes);
	return rc;
}

static int
plan(struct verb_result *out, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	struct newvm n = { .moved = verb_call_vm(call, m, err),
		.pool_name = verb_call_option(call, "--pool") };
	char rule[300] = "";
	struct asidelabel label;
	int rc;

	if (n.moved == NULL ||
	    verb_call_host(&n.host, verb_call_option(call, "--to"), m, err) !=
		0)
		return -1;
	if (n.pool_name == NULL)
		return err_set(err, ERR_USAGE, "missing --pool");
	if (n.host == MODEL_NONE)
		n.host = n.moved->host;
	placement_objects(rule, sizeof rule, m, n.moved, n.host, NULL);
	out->plan.title = x_asprintf("move %s to pool %s on %s", n.moved->name,
	    n.pool_name, model_host(m, n.host)->name);
	rc = relocate_plan(&out->plan, &n, m, err);
	label = asidelabel_of(n.moved, ASIDE_MOVE, m);
	snprintf(out->warning, sizeof out->warning,
	    "%s is down while %s copied. The old disks are kept "
	    "until: xendeck purge %s%s%s%s%.500s",
	    n.moved->name, n.warm ? "the last changes are" : "its disks are",
	    label.name, rule[0] != '\0' ? "\n" : "", rule,
	    n.told.len > 0 ? "\n" : "", n.told.len > 0 ? n.told.p : "");
	if (rc == 0)
		rc = keep_rules(out, &n, m, err);
	newvm_free(&n);
	return rc;
}

static const struct verb_option options[] = {
	{ "--to", "HOST", IS_HOST,
	    .help = "a host of any cluster; else the VM's own" },
	{ "--pool", "NAME", IS_POOL, .help = "the pool there" },
	OPTION_NO_ENCRYPT,
	OPTION_SHARED_LINK,
	{ "--with-disks", .help = "ignored: it always copies the disks" },
	{ "--cold", .help = "ignored: it always stops the VM" },
	{ .name = NULL },
};

static const struct verb_field fields[] = {
	{ "VM", .offer = offer_vms },
	{ "Pool", "--pool", .flags = FIELD_REQUIRED, .offer = offer_pools },
	{ "Host", "--to", .offer = offer_hosts },
	{ .label = NULL },
};

const struct verb verb_move_pool = {
	.name = "move --pool",
	.title = "Move a VM to another pool",
	.operands = { OPERAND_VMS },
	.options = options,
	.help = "move a VM and its disks to another pool or cluster",
	.callings = "move disk, move storage, move volume, storage migration",
	.examples = "move test-web --to zeisig --pool local",
	.plan = plan,
	.each_vm = true,
	.changes_vm = true,
	.wants = WANT_POOLS,
	.subjects = FOR_VM,
	.rare = true,
	.fields = &(const struct verb_form){ "Move to another pool",
	    .fields = fields },
};
