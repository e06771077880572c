/* The form of protect. It shows what the VM's rules have now. */
#include "tui/cmd/protection/protect_form.h"

#include <stdio.h>
#include <string.h>

#include "core/base/mem.h"
#include "core/base/window.h"
#include "core/config/conf_print.h"
#include "core/model/backupstate.h"
#include "core/model/devreach.h"
#include "core/model/mirror.h"
#include "core/protect/protection.h"
#include "core/protect/replicaduty.h"
#include "core/storage/protect.h"
#include "tui/call/choices.h"
#include "tui/cmd/backup/list.h"

static const struct vm *
first_vm(const struct verb_call *call, const struct model *m)
{
	return call->args.n > 0 ? verb_call_find_vm(call->args.v[0], m, NULL) :
				  NULL;
}

static void
offer_interval(struct field_offer *out, int64_t ms)
{
	char text[PROTECTION_SCHEDULE];
	const char *blank = strchr(protection_interval(text, ms), ' ');

	if (ms > 0)
		field_initial(out, "%s", blank != NULL ? blank + 1 : text);
}

void
verb_protect_offer_schedule(struct field_offer *out,
    const struct conf_backup *rule)
{
	if (rule != NULL && !(rule->hourly && rule->every_ms == WINDOW_DAY_MS))
		offer_interval(out, rule->every_ms);
}

static void
offer_backup(struct field_offer *out, const struct verb_call *call,
    const struct model *m)
{
	const struct vm *vm = first_vm(call, m);

	if (vm != NULL)
		verb_protect_offer_schedule(out,
		    conf_find_backup(model_conf(m), vm->cluster, vm->name));
}

/* A snapshot keeps a shared disk inactive on the other hosts. */
static bool
is_shared_with_snapshot(const struct vm *vm, uint32_t host,
    const struct model *m)
{
	struct err why = { 0 };

	return devreach_of(m, vm, host, &why) != DEVREACH_SAME &&
	    why.reason == BECAUSE_HAS_SNAPSHOT;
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
		if (!replicaduty_is_needless(vm, m) &&
		    !is_shared_with_snapshot(vm, i, m))
			field_initial(out, "auto");
	}
}

/* "yes" would set its hosts up again. */
static void
offer_mirror(struct field_offer *out, const struct verb_call *call,
    const struct model *m)
{
	const struct vm *vm = first_vm(call, m);

	if (vm == NULL || !mirror_has(m, vm))
		return;
	out->n = 0;
	field_initial(out, "keep");
	field_choice(out, "keep", "unprotect ends it");
	field_choice(out, "yes", "repair its set-up");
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

static void
offer_test(struct field_offer *out, const struct verb_call *call,
    const struct model *m)
{
	const struct vm *vm = first_vm(call, m);

	if (vm != NULL)
		offer_interval(out, backupstate_rule(m, vm).test_ms);
}

void
verb_protect_offer_stores(struct field_offer *out,
    const struct conf_backup *rule, const struct verb_call *call,
    const struct model *m)
{
	const struct conf *conf = model_conf(m);
	const struct confstore_list now = confstore_of(conf, rule);
	struct buf present = BUF_INIT(BUF_UNLIMITED);

	for (size_t i = 0; i < now.n; i++)
		if (!confstore_is_undefined_main(conf, now.v[i]))
			buf_printf(&present, "%s,", now.v[i]);
	for (size_t i = 0; present.len > 0 && i < conf->nstores; i++) {
		char *more =
		    x_asprintf("%s%s", present.p, conf->stores[i].name);

		if (!confstore_has(&now, conf->stores[i].name))
			field_choice(out, more,
			    now.n == 1 ? "two copies" : "one more copy");
		x_free(more);
	}
	if (rule->every_ms == 0)
		verb_backup_offer_stores(out, call, m);
	buf_free(&present);
}

static void
offer_stores(struct field_offer *out, const struct verb_call *call,
    const struct model *m)
{
	const struct vm *vm = first_vm(call, m);
	struct conf_backup rule = { .stores = NULL };

	if (vm != NULL)
		rule = backupstate_rule(m, vm);
	verb_protect_offer_stores(out, &rule, call, m);
	if (rule.stores != NULL)
		field_initial(out, "%s", rule.stores);
}

static const struct verb_field fields[] = {
	{ "VM", .offer = offer_vms },
	{ "Backup", "--backup", .flags = FIELD_PROPOSES,
	    .initial = PROTECT_AUTO,
	    .words = PROTECT_AUTO "|daily|hourly|weekly|none",
	    .offer = offer_backup },
	{ "At", "--at", .initial = PROTECT_NIGHT, .offer = offer_present },
	{ "Replica", "--replica", .flags = FIELD_PROPOSES, .initial = "none",
	    .words = "auto|none", .offer = offer_replica },
	{ "Mirror", "--mirror", .offer = offer_mirror },
	{ "Every", "--every", .initial = PROTECT_EVERY,
	    .offer = offer_present },
	{ "Max. loss", "--max-loss", .initial = "auto",
	    .offer = offer_present },
	{ "Priority", "--priority", .offer = offer_present },
	{ "Move to thin", .option = "--move" },
	{ "Test", "--test", .initial = "never", .words = "never|daily|weekly",
	    .offer = offer_test },
	{ "Stores", "--store", .initial = CONFSTORE_MAIN,
	    .offer = offer_stores },
	{ "Mode", "--mode", .flags = FIELD_MORE,
	    .offer = verb_backup_offer_mode },
	{ "Leave out", "--exclude", .flags = FIELD_MORE, .words = "nothing",
	    .offer = offer_present },
	{ "Keep last", "--keep-last", .flags = FIELD_MORE,
	    .offer = offer_present },
	{ "Keep hourly", "--keep-hourly", .flags = FIELD_MORE,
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

const struct verb_form verb_protect_form = { "Protect", fields, true };
