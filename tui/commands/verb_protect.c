/* protect: gives each VM a rule of its own, and starts its first copies. */
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "core/base/mem.h"
#include "core/base/units.h"
#include "core/base/window.h"
#include "core/config/conf_print.h"
#include "core/config/confedit.h"
#include "core/model/devreach.h"
#include "core/model/libvirt.h"
#include "core/model/protection.h"
#include "core/model/replicaduty.h"
#include "core/pools/replicate.h"
#include "core/safety/safety.h"
#include "core/storage/backup.h"
#include "core/storage/protect.h"
#include "core/storage/relocate.h"
#include "tui/commands/verb_offers.h"
#include "tui/session/settings.h"
#include "tui/session/target.h"

#define NIGHT "02:30"

/* By default a failover may lose this many intervals, and a minute for fencing.
 */
enum { LOSS_ROUNDS = 3, LOSS_MARGIN_MS = 60000, VMS_MAX = 500 };

/* What is to be done for one VM, once the settings are saved. */
struct first {
	const struct vm *vm;
	bool backup;
	uint32_t replica;        /* or MODEL_NONE */
	const struct pool *move; /* its disks go there instead; or NULL */
};

struct protect {
	const struct verb_call *call;
	const struct model *m;
	struct verb_result *out;
	struct buf changes;
	struct plan trial; /* shows that the copies can be made */
	int64_t *promised_kb;
	struct err *err;
};

static const struct {
	const char *option, *setting;
} retention[] = { { "--keep-last", "keep_last" },
	{ "--keep-daily", "keep_daily" }, { "--keep-weekly", "keep_weekly" },
	{ "--keep-monthly", "keep_monthly" } };

enum { RETENTION = sizeof retention / sizeof *retention };

/* NULL for "none" too, with which a form leaves a part out. */
static const char *
option(const struct protect *p, const char *name)
{
	const char *value = verb_call_option(p->call, name);

	return value != NULL && strcasecmp(value, "none") == 0 ? NULL : value;
}

/* Returns whether the option was given. */
static bool
pass_on(struct protect *p, const char *key, const char *name,
    const char *setting)
{
	if (option(p, name) != NULL)
		confedit_add(&p->changes, key, setting, option(p, name));
	return option(p, name) != NULL;
}

static int
read_interval(int64_t *ms, const struct protect *p, const char *name)
{
	const char *text = option(p, name);

	if (text == NULL ||
	    (conf_parse_duration(ms, conf_intervals, text) && *ms > 0 &&
		*ms < NOTICE_LASTING_MS))
		return 0;
	return err_set(p->err, ERR_USAGE,
	    "%s: expected hourly, daily, weekly or a time such as 15m", name);
}

/* --- The backup --- */

static struct conf_backup
backup_rule(const struct vm *vm, const struct model *m)
{
	const struct conf_backup *found =
	    conf_find_backup(model_conf(m), vm->cluster, vm->name);
	struct conf_backup rule = { .match = NULL };

	if (found != NULL)
		return *found;
	conf_section_defaults(CONF_BACKUP, &rule);
	return rule;
}

static void
explain_backup(const struct protect *p, const struct vm *vm,
    const struct conf_backup *rule, const char *at)
{
	const int kept[RETENTION] = { rule->keep_last, rule->keep_daily,
		rule->keep_weekly, rule->keep_monthly };
	char schedule[PROTECTION_SCHEDULE], n[RETENTION][16];

	for (size_t i = 0; i < RETENTION; i++)
		if (option(p, retention[i].option) != NULL)
			snprintf(n[i], sizeof n[i], "%s",
			    option(p, retention[i].option));
		else
			snprintf(n[i], sizeof n[i], "%d", kept[i]);
	verb_preview(p->out,
	    "Back up %s %s. Keep the last %s, %s daily, %s weekly and %s "
	    "monthly ones; delete the others.",
	    vm->name, protection_schedule(schedule, rule->every_ms, at), n[0],
	    n[1], n[2], n[3]);
}

static int
set_backup(struct protect *p, struct first *f)
{
	struct conf_backup rule = backup_rule(f->vm, p->m);
	const char *at =
	    option(p, "--at") != NULL ? option(p, "--at") : rule.at;
	bool was_scheduled = rule.every_ms > 0, wanted;
	char key[CONFKEY_TEXT];
	uint32_t task;

	protect_key(key, CONF_BACKUP, f->vm, p->m);
	wanted = pass_on(p, key, "--backup", "every");
	wanted |= pass_on(p, key, "--at", "at");
	for (size_t i = 0; i < RETENTION; i++)
		wanted |=
		    pass_on(p, key, retention[i].option, retention[i].setting);
	if (!wanted)
		return 0;
	if (read_interval(&rule.every_ms, p, "--backup") != 0)
		return -1;
	if (rule.every_ms == 0)
		return err_set(p->err, ERR_USAGE,
		    "--backup: %s has no schedule yet", f->vm->name);
	if (option(p, "--at") == NULL &&
	    (rule.every_ms % WINDOW_DAY_MS != 0 || !was_scheduled)) {
		at = rule.every_ms % WINDOW_DAY_MS == 0 ? NIGHT : NULL;
		confedit_add(&p->changes, key, "at", at);
	}
	explain_backup(p, f->vm, &rule, at);
	f->backup = notice_age_ms(p->m, NOTICE_BACKUP, f->vm) > rule.every_ms;
	if (f->move != NULL || (was_scheduled && !f->backup))
		return 0;
	return backup_plan(&p->trial, &task, f->vm,
	    (struct backup_how){ .stop = rule.stop }, p->m, p->err);
}

/* --- The replica --- */

static int
find_host(struct protect *p, struct first *f)
{
	struct replicate r = { .vm = f->vm, .pool = option(p, "--pool") };
	const char *name = option(p, "--replica");

	f->move = protect_better_pool(f->vm, p->m);
	if (f->move != NULL && !verb_call_flag(p->call, "--move"))
		return err_set(p->err, ERR_REFUSED,
		    "--move: a replica needs thin LVM or ZFS. This option "
		    "first moves %s into the pool %s, with a short shutdown",
		    f->vm->name, f->move->name);
	if (strcasecmp(name, "auto") == 0)
		r.to = protect_choose_host(p->promised_kb,
		    f->move == NULL ? &p->trial : NULL, f->vm, r.pool, p->m,
		    p->err);
	else if (verb_call_host(&r.to, name, p->m, p->err) != 0)
		return -1;
	if ((f->replica = r.to) == MODEL_NONE)
		return -1;
	if (model_host(p->m, r.to)->cluster != f->vm->cluster ||
	    r.to == devreach_origin(p->m, f->vm))
		return err_set(p->err, ERR_USAGE,
		    "--replica: expected another host of the cluster of %s",
		    f->vm->name);
	return f->move != NULL ? 0 :
				 replicate_plan(&p->trial, &r, p->m, p->err);
}

static int
set_loss(struct protect *p, const char *key, struct conf_replica *rule,
    const struct vm *vm, bool is_new)
{
	const char *given = option(p, "--max-loss");
	int64_t delay_ms =
	    model_conf(p->m)->clusters[vm->cluster].fence_delay_ms;
	struct buf text;

	if (given != NULL && strcasecmp(given, "manual") == 0)
		rule->max_loss_ms = 0;
	else if (given != NULL ? strcasecmp(given, "auto") == 0 : is_new)
		rule->max_loss_ms = LOSS_ROUNDS * rule->every_ms +
		    (delay_ms > LOSS_MARGIN_MS ? delay_ms : LOSS_MARGIN_MS);
	else if (read_interval(&rule->max_loss_ms, p, "--max-loss") != 0)
		return -1;
	if (rule->max_loss_ms > 0 &&
	    rule->max_loss_ms <= rule->every_ms + delay_ms)
		return err_set(p->err, ERR_USAGE,
		    "--max-loss: it must exceed the interval plus fence_delay; "
		    "try auto");
	buf_init(&text, UNITS_TEXT);
	units_put_ms(&text, rule->max_loss_ms);
	if (given != NULL || is_new)
		confedit_add(&p->changes, key, "max_loss", text.p);
	if (rule->max_loss_ms > 0)
		verb_preview(p->out,
		    "An automatic failover may lose its last %s.", text.p);
	else
		verb_preview(p->out,
		    "Only an operator fails over to that replica.");
	buf_free(&text);
	return 0;
}

static int
set_replica(struct protect *p, struct first *f)
{
	const struct conf_replica *found =
	    conf_find_replica(model_conf(p->m), f->vm->cluster, f->vm->name);
	const char *host = option(p, "--replica");
	char key[CONFKEY_TEXT], schedule[PROTECTION_SCHEDULE];
	struct conf_replica rule = { .match = NULL };

	if (host == NULL && option(p, "--every") == NULL &&
	    option(p, "--max-loss") == NULL && option(p, "--pool") == NULL)
		return 0;
	if (protect_is_shared(f->vm, p->m)) {
		verb_warn(p->out, "%s needs no replica: its disks are shared.",
		    f->vm->name);
		return 0;
	}
	if (host == NULL && found == NULL)
		return err_set(p->err, ERR_USAGE,
		    "--replica: %s has no replica yet", f->vm->name);
	if (found != NULL)
		rule = *found;
	else
		conf_section_defaults(CONF_REPLICA, &rule);
	if (read_interval(&rule.every_ms, p, "--every") != 0 ||
	    (host != NULL && find_host(p, f) != 0))
		return -1;
	protect_key(key, CONF_REPLICA, f->vm, p->m);
	if (host != NULL &&
	    (found == NULL || !replicaduty_wants(p->m, f->vm, f->replica)))
		confedit_add(&p->changes, key, "to",
		    model_host(p->m, f->replica)->name);
	pass_on(p, key, "--every", "every");
	pass_on(p, key, "--pool", "pool");
	if (f->move != NULL)
		verb_warn(p->out,
		    "%s first moves into the pool %s, and is shut down for its "
		    "last changes.",
		    f->vm->name, f->move->name);
	verb_preview(p->out, "Replicate %s to %s %s.", f->vm->name,
	    host != NULL ? model_host(p->m, f->replica)->name : rule.to,
	    protection_schedule(schedule, rule.every_ms, NULL));
	return set_loss(p, key, &rule, f->vm, found == NULL);
}

/* --- The plan --- */

static int
set_rules(struct protect *p, struct first *f)
{
	char key[CONFKEY_TEXT];

	if (safety_writable(model_conf(p->m), f->vm->cluster, p->err) != 0 ||
	    libvirt_check(p->m, f->vm->cluster, f->vm->name, p->err) != 0 ||
	    set_replica(p, f) != 0 || set_backup(p, f) != 0)
		return -1;
	protect_key(key, CONF_VM, f->vm, p->m);
	if (pass_on(p, key, "--priority", "priority"))
		verb_preview(p->out, "Give %s the priority %s.", f->vm->name,
		    option(p, "--priority"));
	return 0;
}

static int
add_move(const struct protect *p, const struct first *f)
{
	struct newvm n = { .moved = f->vm,
		.host = f->move->host,
		.pool_name = f->move->name };
	int rc = relocate_plan(&p->out->plan, &n, p->m, p->err);

	newvm_free(&n);
	return rc;
}

static int
add_copies(const struct protect *p, const struct first *f)
{
	const struct backup_how how = { .stop = backup_rule(f->vm, p->m).stop };
	const struct replicate r = { f->vm, f->replica,
		.pool = option(p, "--pool") };
	struct plan *plan = &p->out->plan;
	uint32_t task, backup;

	if (f->replica != MODEL_NONE &&
	    replicate_plan(plan, &r, p->m, p->err) != 0)
		return -1;
	backup = (uint32_t)plan->n;
	if (f->backup &&
	    backup_plan(plan, &task, f->vm, how, p->m, p->err) != 0)
		return -1;
	if (f->backup && f->replica != MODEL_NONE)
		plan_behind(plan, backup, backup - 1);
	return 0;
}

/* Moves come first, or guard would copy the old disks meanwhile. A guard makes
 * the first copies itself, as soon as it has the rules. */
static int
add_steps(struct protect *p, const struct first *v, size_t n)
{
	struct plan *plan = &p->out->plan;
	bool guarded = true;
	size_t saved;

	for (size_t i = 0; i < n; i++) {
		if (v[i].move != NULL && add_move(p, &v[i]) != 0)
			return -1;
		if (guarded &&
		    (v[i].backup || v[i].replica != MODEL_NONE ||
			option(p, "--backup") != NULL))
			guarded = !verb_warn_unguarded(p->out, v[i].vm->cluster,
			    p->m);
	}
	if (guarded && p->trial.n + plan->n > 0)
		verb_preview(p->out,
		    "Guard starts the copies that are due at once.");
	if (p->changes.len > 0 &&
	    settings_plan(p->out, p->changes.p, v->vm->host, p->m, p->err) != 0)
		return -1;
	if (p->out->incomplete) {
		plan_cut(plan, 0);
		return 0;
	}
	saved = plan->n;
	for (size_t i = 0; !guarded && i < n; i++)
		if (v[i].move == NULL && add_copies(p, &v[i]) != 0)
			return -1;
	for (size_t i = saved; saved > 0 && i < plan->n; i++)
		if (plan->steps[i].nafter == 0)
			plan_after(plan, (uint32_t)i, (uint32_t)saved - 1);
	return 0;
}

static int
plan_targets(struct protect *p, const struct targets *t)
{
	struct first *v = x_calloc(t->n, sizeof *v);
	int rc = 0;

	for (size_t i = 0; rc == 0 && i < t->n; i++) {
		v[i] = (struct first){ model_vm(p->m, t->v[i]),
			.replica = MODEL_NONE };
		rc = set_rules(p, &v[i]);
	}
	if (rc == 0 && p->out->preview[0] == '\0' && p->out->warning[0] == '\0')
		rc = err_set(p->err, ERR_USAGE,
		    "expected --backup, --replica or --priority");
	if (rc == 0)
		rc = add_steps(p, v, t->n);
	x_free(v);
	return rc;
}

static int
plan(struct verb_result *out, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	struct protect p = { call, m, out,
		.promised_kb = protect_promised_kb(m), .err = err };
	struct targets t = { .v = NULL };
	int rc = verb_call_targets(&t, &out->plan, call, m, err);

	buf_init(&p.changes, CONFEDIT_MAX);
	plan_init(&p.trial);
	if (rc == 0 && t.n > VMS_MAX)
		rc = err_set(err, ERR_USAGE,
		    "that is more than %d VMs; give their pattern a rule with "
		    "config set",
		    VMS_MAX);
	if (rc == 0)
		rc = plan_targets(&p, &t);
	plan_free(&p.trial);
	buf_free(&p.changes);
	x_free(p.promised_kb);
	targets_free(&t);
	return rc;
}

/* --- The form --- */

static const struct vm *
first_vm(const struct verb_call *call, const struct model *m)
{
	return call->args.n > 0 ? verb_call_find_vm(call->args.v[0], m, NULL) :
				  NULL;
}

static void
offer_backup(struct field_offer *out, const struct verb_call *call,
    const struct model *m)
{
	const struct vm *vm = first_vm(call, m);
	char text[PROTECTION_SCHEDULE];

	if (vm == NULL || backup_rule(vm, m).every_ms == 0)
		return;
	protection_schedule(text, backup_rule(vm, m).every_ms, NULL);
	field_initial(out, "%s",
	    strchr(text, ' ') != NULL ? strchr(text, ' ') + 1 : text);
}

static void
offer_replica(struct field_offer *out, const struct verb_call *call,
    const struct model *m)
{
	const struct vm *vm = first_vm(call, m);

	for (uint32_t i = 0; vm != NULL && i < model_nhosts(m); i++) {
		if (model_host(m, i)->cluster != vm->cluster ||
		    i == devreach_origin(m, vm))
			continue;
		field_choice(out, model_host(m, i)->name, "%s",
		    replicaduty_time_ms(m, vm, i) != 0 ? "has a replica" : "");
		if (!protect_is_shared(vm, m))
			field_initial(out, "auto");
	}
}

/* What the VM's rule has now, if it has one. */
static void
offer_present(struct field_offer *out, const struct verb_call *call,
    const struct model *m)
{
	const struct vm *vm = first_vm(call, m);
	const void *rules[CONF_NSECTIONS] = { NULL };
	enum conf_section_id section = CONF_BACKUP;
	char name[32], value[CONF_PRINT_VALUE];

	if (vm == NULL)
		return;
	rules[CONF_VM] = vm->conf;
	rules[CONF_BACKUP] =
	    conf_find_backup(model_conf(m), vm->cluster, vm->name);
	rules[CONF_REPLICA] =
	    conf_find_replica(model_conf(m), vm->cluster, vm->name);
	snprintf(name, sizeof name, "%s", out->field->option + 2);
	for (char *c = name; *c != '\0'; c++)
		*c = *c == '-' ? '_' : *c;
	if (strcmp(name, "priority") == 0)
		section = CONF_VM;
	else if (strcmp(name, "every") == 0 || strcmp(name, "max_loss") == 0)
		section = CONF_REPLICA;
	if (rules[section] != NULL)
		field_initial(out, "%s",
		    conf_print_value(value, conf_find_setting(section, name),
			rules[section]));
}

static const struct verb_field fields[] = {
	{ "VM", .offer = offer_vms },
	{ "Backup", "--backup", .flags = FIELD_PROPOSES, .initial = "daily",
	    .words = "daily|hourly|weekly|none", .offer = offer_backup },
	{ "At", "--at", .initial = NIGHT, .offer = offer_present },
	{ "Replica", "--replica", .flags = FIELD_PROPOSES, .initial = "none",
	    .words = "auto|none", .offer = offer_replica },
	{ "Every", "--every", .initial = "15 min", .offer = offer_present },
	{ "Max. loss", "--max-loss", .initial = "auto",
	    .offer = offer_present },
	{ "Priority", "--priority", .offer = offer_present },
	{ "Move to thin", .option = "--move" },
	{ "Keep last", "--keep-last", .flags = FIELD_MORE,
	    .offer = offer_present },
	{ "Keep daily", "--keep-daily", .flags = FIELD_MORE,
	    .offer = offer_present },
	{ "Keep weekly", "--keep-weekly", .flags = FIELD_MORE,
	    .offer = offer_present },
	{ "Keep monthly", "--keep-monthly", .flags = FIELD_MORE,
	    .offer = offer_present },
	{ "Replica pool", "--pool", .flags = FIELD_MORE, .offer = offer_pools },
	{ .label = NULL },
};

const struct verb verb_protect = {
	.name = "protect",
	.group = GROUP_BACKUP,
	.args = "VM...",
	.options = OPTIONS(
	    { "--backup", NULL, "INTERVAL",
		"hourly, daily, weekly or such as 6h; none changes nothing" },
	    { "--at", NULL, "TIME",
		"the time of day of a daily or weekly backup (" NIGHT ")" },
	    { "--keep-last", NULL, "N", "keep the newest N backups" },
	    { "--keep-daily", NULL, "N", "and one for each of N days" },
	    { "--keep-weekly", NULL, "N", "and one for each of N weeks" },
	    { "--keep-monthly", NULL, "N", "and one for each of N months" },
	    { "--replica", NULL, "HOST|auto",
		"keep a copy of its local disks there; none changes nothing" },
	    { "--every", NULL, "INTERVAL",
		"how often the replica gets the changes (15m)" },
	    { "--max-loss", NULL, "TIME|auto|manual",
		"the writes that an automatic failover may lose" },
	    { "--pool", NULL, "NAME", "the pool for the replica" },
	    { "--move", NULL, NULL,
		"first move disks from thick LVM or files into a thin pool" },
	    { "--priority", NULL, "1-9",
		"which VM gets memory first after a failure; 1 is highest" }),
	.help = "schedule backups and a replica for VMs",
	.details = "It saves a rule for each VM, and starts the first copies. "
		   "Guard keeps them up. The accepted loss is three intervals "
		   "and a minute by default.",
	.search = "nightly replication ha priority retention",
	.examples =
	    "protect 'db*' --backup daily --keep-daily 14 --priority 1\n"
	    "protect sandbox2 --backup daily --replica auto --every 5m",
	.plan = plan,
	.wants = WANT_POOLS,
	.subjects = FOR_VM,
	.fits = offer_fits_defined,
	.fields = &(const struct verb_form){ "Protect", fields, true },
};
