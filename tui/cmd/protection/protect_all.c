/* protect --all: the rules for "*", which also cover the VMs to come. The
 * preview is read from the configuration as it will be. */
#include <stdio.h>
#include <string.h>

#include "core/base/globs.h"
#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/base/units.h"
#include "core/base/window.h"
#include "core/config/confedit.h"
#include "core/hosts/hoststore.h"
#include "core/model/vmrule.h"
#include "core/protect/protection.h"
#include "core/protect/replicaduty.h"
#include "core/safety/safety.h"
#include "core/storage/protect.h"
#include "core/storage/replica_autostart.h"
#include "tui/call/choices.h"
#include "tui/cmd/backup/space_preview.h"
#include "tui/cmd/protection/protect_form.h"
#include "tui/cmd/protection/protect_trial.h"
#include "tui/session/settings.h"

#define ALL "*"

enum { PAIR = 2, NAMED = 3 };

struct cover {
	const struct verb_call *call;
	const struct model *m;
	const struct conf *conf;
	uint32_t cluster, host; /* any of its hosts */
	struct verb_result *out;
	struct buf changes;
	/* Of the two hosts that keep the copies; NULL if there are fewer. */
	const struct pool *pools[PAIR];
	struct hoststore stores[PAIR]; /* on those; else zeroed */
	struct err *err;
};

static const char *
option(const struct cover *c, const char *name)
{
	return verb_call_option(c->call, name);
}

/* Returns whether it was given. */
static bool
pass_on(struct cover *c, const char *key, const char *name, const char *setting)
{
	if (option(c, name) != NULL)
		confedit_add(&c->changes, key, setting, option(c, name));
	return option(c, name) != NULL;
}

/* Warns of each of those options that was given. */
static void
warn_if_given(const struct cover *c, const char *names, const char *reason)
{
	char name[GLOBS_WORD];

	while (globs_word(&names, name))
		if (option(c, name) != NULL)
			verb_warn(c->out, "%s has no effect %s.", name, reason);
}

static void
key_of(char out[CONFKEY_TEXT], const struct cover *c,
    enum conf_section_id section)
{
	struct confkey own = { confkey_kind(section), .name = ALL }, rule;

	if (c->conf->nclusters > 1 ||
	    (confkey_rule(&rule, c->conf, section, c->cluster, ALL) != NULL &&
		rule.cluster[0] != '\0'))
		snprintf(own.cluster, sizeof own.cluster, "%s",
		    c->conf->clusters[c->cluster].name);
	confkey_text(out, &own);
}

static int
find_pair(struct cover *c)
{
	size_t n = 0;

	for (uint32_t i = 0; n < PAIR && i < model_nhosts(c->m); i++) {
		const char *error = inventory_of(c->m)->host_error[i];

		if (c->conf->hosts[i].cluster != c->cluster)
			continue;
		if (error != NULL)
			return err_set(c->err, ERR_UNREACHABLE,
			    "cannot list the pools of %s (%s); try again when "
			    "it is back",
			    c->conf->hosts[i].name, error);
		c->host = i;
		c->pools[n] = protect_pool_for_copies(i, c->m);
		n += c->pools[n] != NULL;
	}
	return 0;
}

/* --- The backups --- */

/* With guard on the hosts, the default store would be on a system disk. */
static bool
belongs_on_hosts(const struct cover *c, const char *store)
{
	const char *location = confstore_location(c->conf, store);

	return conf_ha_cluster(c->conf) == c->cluster &&
	    (location == NULL || strstr(location, CONFSTORE_FOLDER) != NULL);
}

/* Adds their names to the list. */
static int
add_host_stores(struct cover *c, struct buf *names)
{
	char key[CONFKEY_TEXT], size[UNITS_TEXT];
	struct hoststore *s = c->stores;
	int64_t kb = 0;

	if (c->pools[1] == NULL)
		return err_set(c->err, ERR_REFUSED,
		    "there is no backup store, and no two hosts have a thin "
		    "LVM or ZFS pool for one. "
		    "First run: xendeck config set storage.backup_store "
		    "ssh://USER@SERVER/PATH");
	if (verb_read_size(&kb, "--size", option(c, "--size"), false, c->err) !=
	    0)
		return -1;
	for (size_t i = 0; i < PAIR; i++) {
		if (hoststore_plan(&s[i], &c->out->plan, c->pools[i], kb, c->m,
			c->err) != 0)
			return -1;
		snprintf(key, sizeof key, "store.%.100s", s[i].name);
		confedit_add(&c->changes, key, "location", s[i].location);
		verb_preview(c->out, "%s the store %s: %s in %s on %s.",
		    s[i].is_new ? "Create" : "Keep", s[i].name,
		    units_text_kb(size, s[i].kb), s[i].path,
		    c->conf->hosts[c->pools[i]->host].name);
	}
	if (!s[0].is_new && !s[1].is_new)
		warn_if_given(c, "--size",
		    "on existing stores; enlarge their volumes on the hosts");
	if (names->len == 0)
		verb_warn(c->out,
		    "Stores on the hosts do not replace a copy elsewhere: a "
		    "fire or an "
		    "intruder takes both. Add one with xendeck store add.");
	buf_printf(names, "%s %s", s[0].name, s[1].name);
	return 0;
}

static int
set_stores(struct cover *c, const char *key, const struct conf_backup *rule)
{
	const struct confstore_list l = confstore_of(c->conf, rule);
	const char *given = option(c, "--store");
	struct buf names = BUF_INIT(BUF_UNLIMITED);
	bool on_hosts = false;
	int rc = 0;

	if (protect_check_stores(c->conf, rule, given, c->err) != 0)
		return -1;
	if (given != NULL && given[0] != '\0')
		buf_puts(&names, given);
	for (size_t i = 0; given == NULL && i < l.n; i++)
		if (belongs_on_hosts(c, l.v[i]))
			on_hosts = true;
		else
			buf_printf(&names, "%s ", l.v[i]);
	if (on_hosts)
		rc = add_host_stores(c, &names);
	else if (option(c, "--size") != NULL)
		rc = err_set(c->err, ERR_USAGE,
		    "--size: the backups have a store already");
	if (on_hosts || given != NULL)
		confedit_add(&c->changes, key, "stores", names.p);
	buf_free(&names);
	return rc;
}

static int
set_backup(struct cover *c)
{
	const struct conf_backup rule =
	    confstore_vm_rule(c->conf, c->cluster, ALL, CONFSTORE_MAIN);
	const char *every = option(c, "--backup");
	const struct conf_backup *saved =
	    conf_find_backup(c->conf, c->cluster, ALL);
	int64_t ms = rule.every_ms;
	char key[CONFKEY_TEXT];
	bool is_auto;

	if (str_same(every, "none")) {
		warn_if_given(c, "--at --store --size", "with --backup none");
		return 0;
	}
	if (every == NULL && ms == 0)
		every = option(c, "--at") != NULL ? "daily" : PROTECT_AUTO;
	is_auto = protect_is_auto(every);
	if (is_auto)
		every = "daily";
	if (protect_read_interval(&ms, "--backup", every, c->err) != 0)
		return -1;
	key_of(key, c, CONF_BACKUP);
	confedit_add(&c->changes, key, "match", ALL);
	if (every != NULL)
		confedit_add(&c->changes, key, "every", every);
	if (is_auto)
		confedit_add(&c->changes, key, "hourly", "true");
	else if (saved != NULL && saved->hourly &&
	    (every != NULL || option(c, "--at") != NULL))
		confedit_add(&c->changes, key, "hourly", "");
	if (!pass_on(c, key, "--at", "at") &&
	    (ms % WINDOW_DAY_MS != 0 || rule.every_ms == 0))
		confedit_add(&c->changes, key, "at",
		    ms % WINDOW_DAY_MS == 0 ? PROTECT_NIGHT : NULL);
	return set_stores(c, key, &rule);
}

/* --- The replicas --- */

/* Whether a saved max_loss must grow with the interval. It never shrinks. */
static bool
needs_more_loss(const struct conf_replica *saved,
    const struct conf_replica *wanted)
{
	return saved->max_loss_ms > 0 && wanted->every_ms > saved->every_ms &&
	    wanted->max_loss_ms > saved->max_loss_ms;
}

static int
set_replica(struct cover *c)
{
	const struct conf_replica *found =
	    conf_find_replica(c->conf, c->cluster, ALL);
	const char *wanted = "auto", *every = option(c, "--every");
	struct conf_replica rule = { .match = NULL };
	char key[CONFKEY_TEXT], hosts[2 * CONFKEY_NAME];
	struct buf loss;

	conf_section_defaults(CONF_REPLICA, &rule);
	rule.every_ms = PROTECT_EVERY_MS;
	if (verb_call_choice(&wanted, c->call, "--replica", "auto|none",
		c->err) != 0 ||
	    protect_read_interval(&rule.every_ms, "--every", every, c->err) !=
		0)
		return -1;
	if (strcmp(wanted, "none") == 0) {
		warn_if_given(c, "--every", "with --replica none");
		return 0;
	}
	if (found != NULL && every == NULL)
		return 0;
	if (c->pools[1] == NULL) {
		verb_preview(c->out,
		    "No replicas: they need two hosts with a thin LVM or ZFS "
		    "pool.");
		return 0;
	}
	key_of(key, c, CONF_REPLICA);
	snprintf(hosts, sizeof hosts, "%s %s",
	    c->conf->hosts[c->pools[0]->host].name,
	    c->conf->hosts[c->pools[1]->host].name);
	if (found == NULL)
		confedit_add(&c->changes, key, "to", hosts);
	confedit_add(&c->changes, key, "every",
	    every != NULL ? every : PROTECT_EVERY);
	rule.max_loss_ms = protect_default_loss_ms(rule.every_ms,
	    &c->conf->clusters[c->cluster]);
	buf_init(&loss, UNITS_TEXT);
	units_put_ms(&loss, rule.max_loss_ms);
	if (found == NULL || needs_more_loss(found, &rule))
		confedit_add(&c->changes, key, "max_loss", loss.p);
	buf_free(&loss);
	return 0;
}

/* --- The preview --- */

static void
explain_backup(const struct cover *c, const struct conf *after)
{
	const struct conf_backup *rule =
	    conf_find_backup(after, c->cluster, ALL);
	const struct confstore_list l = confstore_of(after, rule);
	char schedule[PROTECTION_SCHEDULE], kept[CONFSTORE_RETENTION];

	for (size_t i = 0; rule != NULL && rule->every_ms > 0 && i < l.n; i++) {
		const struct conf_backup b =
		    confstore_rule(after, rule, l.v[i]);

		verb_preview(c->out,
		    "Back up %s to %s%s. Keep %s ones; delete the others.",
		    protection_schedule(schedule, b.every_ms, b.at, c->m),
		    l.v[i], b.hourly ? ", and hourly on thin LVM and ZFS" : "",
		    confstore_retention(kept, &b));
	}
}

static void
explain_replica(const struct cover *c, const struct conf *after)
{
	const struct conf_replica *rule =
	    conf_find_replica(after, c->cluster, ALL);
	char schedule[PROTECTION_SCHEDULE];
	struct buf loss;

	if (rule == NULL)
		return;
	verb_preview(c->out, "Replicate local disks %s (hosts: %s).",
	    protection_interval(schedule, rule->every_ms), rule->to);
	buf_init(&loss, NOTICE_TEXT);
	protect_put_loss(&loss, rule);
	verb_preview(c->out, "%s", loss.p);
	buf_free(&loss);
}

static void
explain_space(const struct cover *c, const struct conf *after)
{
	struct spaceplan space;

	spaceplan_init(&space, c->m, after);
	for (size_t i = 0; i < PAIR; i++)
		if (c->stores[i].is_new)
			spaceplan_add_store(&space, c->stores[i].name,
			    c->pools[i], c->stores[i].kb);
	verb_preview_space(c->out, &space, c->cluster);
	spaceplan_free(&space);
}

/* Why the new rules do not protect that VM; or NULL. If the change itself
 * misses a VM, settings_plan says so. */
static const char *
exception_of(const struct cover *c, const struct conf *after,
    const struct vm *vm)
{
	const struct conf_backup *own =
	    conf_find_backup(after, c->cluster, vm->name);

	if (vm->is_isolated && vmrule_backup(after, vm) == NULL)
		return "is an isolated copy, so the rules for all VMs skip it";
	if (own != NULL && own->every_ms == 0 &&
	    own != conf_find_backup(after, c->cluster, ALL) &&
	    !confedit_touches(c->changes.p, "every"))
		return "gets no backups until it is protected with --backup "
		       "daily";
	if (conf_find_replica(after, c->cluster, ALL) == NULL ||
	    replicaduty_is_needless(vm, c->m))
		return NULL;
	if (conf_find_replica(after, c->cluster, vm->name) == NULL)
		return confedit_touches(c->changes.p, "to") ?
		    NULL :
		    "gets no replica until it is protected with --replica auto";
	return protect_better_pool(vm, c->m) != NULL ?
	    "gets no replica until it is protected with --replica auto --move" :
	    NULL;
}

static void
warn_of_exceptions(const struct cover *c, const struct conf *after)
{
	size_t n = 0;

	for (size_t i = 0; i < model_nvms(c->m); i++) {
		const struct vm *vm = model_vm_at(c->m, i);
		const char *why = vm->cluster == c->cluster && vm->defined ?
		    exception_of(c, after, vm) :
		    NULL;

		if (why != NULL && n++ < NAMED)
			verb_warn(c->out, "%s %s.", vm->name, why);
	}
	if (n > NAMED)
		verb_warn(c->out,
		    "For all %zu exceptions, see xendeck protection.", n);
}

static void
hand_autostarts_over(struct cover *c, const struct conf *after)
{
	bool any = false;

	FOR_EACH_VM (vm, c->m)
		if (vm->cluster == c->cluster &&
		    conf_find_replica(after, c->cluster, vm->name) != NULL &&
		    !replicaduty_is_needless(vm, c->m))
			any |= replica_autostart_hand_over(&c->out->plan,
			    &c->changes, c->m, vm);
	if (any)
		verb_preview(c->out,
		    "Guard starts the replicated VMs at boot, in place of "
		    "xendomains.");
}

static void
warn_of_other_clusters(const struct cover *c)
{
	for (uint32_t i = 0; i < c->conf->nclusters; i++) {
		const struct conf_cluster *other = &c->conf->clusters[i];

		if (i != c->cluster && other->role == ROLE_XEN &&
		    !other->read_only &&
		    confstore_vm_rule(c->conf, i, ALL, CONFSTORE_MAIN)
			    .every_ms == 0)
			verb_warn(c->out,
			    "This does not cover the cluster %s. Also run: "
			    "xendeck protect --all --cluster %s",
			    other->name, other->name);
	}
}

/* The sentences stand in for the changed lines. */
static int
explain_and_save(struct cover *c)
{
	struct conf after;
	size_t said;

	if (c->changes.len == 0)
		return 0;
	conf_init(&after);
	if (settings_draft(&after, c->conf, c->changes.p, c->err) != 0) {
		conf_free(&after);
		return -1;
	}
	explain_backup(c, &after);
	explain_replica(c, &after);
	explain_space(c, &after);
	verb_protect_try_all(c->out, c->cluster, &after, c->m);
	warn_of_exceptions(c, &after);
	hand_autostarts_over(c, &after);
	conf_free(&after);
	if (!verb_warn_unguarded(c->out, c->cluster, c->m))
		verb_preview(c->out, "Guard starts the first copies at once.");
	said = strlen(c->out->preview);
	if (settings_plan(c->out, c->changes.p, c->host, c->m, c->err) != 0)
		return -1;
	c->out->preview[said] = '\0';
	if (c->out->incomplete)
		plan_cut(&c->out->plan, 0);
	return 0;
}

static int
plan(struct verb_result *out, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	struct cover c = { call, m, model_conf(m), CONF_NO_CLUSTER, .out = out,
		.err = err };
	const char *cluster;
	int rc = -1;

	if (verb_call_place(&c.cluster, &c.host, call, m, err) != 0 ||
	    safety_writable(c.conf, c.cluster, err) != 0 || find_pair(&c) != 0)
		return -1;
	cluster = c.conf->clusters[c.cluster].name;
	out->plan.title = x_asprintf("protect all VMs of %s", cluster);
	verb_preview(out, "For all present and future VMs of %s:", cluster);
	buf_init(&c.changes, BUF_UNLIMITED);
	if (set_backup(&c) == 0 && set_replica(&c) == 0)
		rc = explain_and_save(&c);
	if (rc == 0)
		warn_of_other_clusters(&c);
	buf_free(&c.changes);
	return rc;
}

static void
offer_backup(struct field_offer *out, const struct verb_call *call,
    const struct model *m)
{
	uint32_t host, cluster = offer_place(&host, call, m);

	if (cluster != CONF_NO_CLUSTER)
		verb_protect_offer_schedule(out,
		    conf_find_backup(model_conf(m), cluster, ALL));
}

static void
offer_stores(struct field_offer *out, const struct verb_call *call,
    const struct model *m)
{
	uint32_t host, cluster = offer_place(&host, call, m);
	struct conf_backup rule = { .stores = NULL };

	if (cluster != CONF_NO_CLUSTER)
		rule = confstore_vm_rule(model_conf(m), cluster, ALL,
		    CONFSTORE_MAIN);
	verb_protect_offer_stores(out, &rule, call, m);
}

static const struct verb_field fields[] = {
	{ "Cluster", "--cluster", .offer = offer_clusters },
	{ "Backup", "--backup", .initial = PROTECT_AUTO,
	    .words = PROTECT_AUTO "|daily|hourly|weekly|none",
	    .offer = offer_backup },
	{ "Replica", "--replica", .initial = "auto", .words = "auto|none" },
	{ "At", "--at", .flags = FIELD_MORE },
	{ "Every", "--every", .flags = FIELD_MORE },
	{ "Stores", "--store", .flags = FIELD_MORE, .offer = offer_stores },
	{ "Store size", "--size", .flags = FIELD_MORE },
	{ .label = NULL },
};

const struct verb verb_protect_all = {
	.name = "protect --all",
	.title = "Protect all VMs",
	.options = OPTIONS(
	    { "--cluster", "NAME", IS_CLUSTER,
		.help = "the cluster; run the command once for each" },
	    OPTION_SECOND_COPY,
	    { "--backup", "INTERVAL", IS_INTERVAL,
		.help = "auto (default), hourly, daily, weekly; none changes "
			"nothing" },
	    { "--at", "TIME",
		.help = "the time of day of a daily or weekly backup "
			"(" PROTECT_NIGHT ")" },
	    { "--store", "STORE,...", IS_STORE | IS_SEVERAL,
		.help = "all the stores that get the backups" },
	    { "--size", "SIZE",
		.help =
		    "of a new store on each host (enough for the VMs' data)" },
	    { "--replica", "auto|none", IS_CHOICE,
		.help =
		    "copy local disks to another host; none changes nothing" },
	    { "--every", "INTERVAL", IS_INTERVAL,
		.help = "the greatest age of a replica (5m)" },
	    { "--all", .help = "protect --all is this command" }),
	.help = "protect all present and future VMs of a cluster",
	.details =
	    "It saves one rule for backups and one for replicas. A VM's "
	    "own rule follows them in all that it does not set. "
	    "--backup auto is hourly on thin LVM and ZFS, in a store that "
	    "is a directory or on a host, and otherwise daily. "
	    "After ha enable, a cluster without a backup store gets one "
	    "on each of two hosts.",
	.callings = "backup all",
	.examples = "protect --all --cluster lab",
	.plan = plan,
	.wants = WANT_POOLS | WANT_STORES,
	.subjects = FOR_CLUSTER,
	.fields =
	    &(const struct verb_form){ "Protect all VMs", .fields = fields },
};
