/* rule set: the rules for when and where VMs run. `set` takes these options
 * too; `rule set` gives them a form of their own. */
#include "tui/cmd/rule/set_rules.h"

#include <fnmatch.h>
#include <stdio.h>
#include <string.h>

#include "core/base/globs.h"
#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/commands/task.h"
#include "core/config/confedit.h"
#include "core/config/confinherit.h"
#include "core/planner/rulediff.h"
#include "core/storage/protect.h"
#include "tui/cmd/rule/rules_change.h"
#include "tui/session/settings.h"

enum { LAST_RANK = 9 };

/* `set` has a --priority of its own, which goes into the definition. */
static const struct verb_option options[] = {
	{ "--priority", "N",
	    .help = "from 1 (the most important) to 9; the default is 5" },
	OPTIONS_OF_RULES,
	{ .name = NULL },
};

static const struct vm *
vm_at(const struct rules_change *r, size_t i)
{
	return model_vm(r->m, r->vms.v[i]);
}

/* --- The entries that get a setting --- */

/* The first entry that decides that setting for the VM, or might; or NULL. */
static const struct conf_vm *
deciding_entry(const struct rules_change *r, const struct vm *vm,
    const char *setting)
{
	const struct conf_vm *entry = vm->conf;

	if (entry != NULL && !globs_is_pattern(entry->match) &&
	    confinherit_takes(CONF_VM, entry,
		conf_find_setting(CONF_VM, setting)))
		return confinherit_parent(r->conf, CONF_VM, entry);
	return entry;
}

/* Whether the entry of that pattern is, or will come before, the VM's `entry`.
 * A new one goes before the first wider one. */
static bool
is_reached_by(const char *pattern, const struct vm *vm,
    const struct conf_vm *entry)
{
	return fnmatch(pattern, vm->name, 0) == 0 &&
	    (entry == NULL || globs_covers(entry->match, pattern));
}

/* An entry for all clusters cannot inherit from one for a single cluster. */
static bool
is_reached(const struct rules_change *r, const struct vm *vm,
    const char *setting)
{
	const struct conf_vm *entry = deciding_entry(r, vm, setting);

	if (entry != vm->conf && vm->conf->cluster == NULL &&
	    r->conf->nclusters > 1)
		return false;
	for (size_t i = 0; i < r->patterns.n; i++)
		if (is_reached_by(r->patterns.v[i], vm, entry))
			return true;
	return false;
}

/* An entry for all clusters serves only if no other cluster has such a VM. */
static void
pattern_key(char out[CONFKEY_TEXT], const char *pattern, const char *setting,
    const struct rules_change *r)
{
	struct confkey k = { .kind = confkey_kind(CONF_VM) };
	bool shared = r->conf->nclusters == 1, limited = false;

	snprintf(k.name, sizeof k.name, "%s", pattern);
	shared |= confkey_entry(&k, r->conf) != NULL;
	FOR_EACH_VM (vm, r->m) {
		const struct conf_vm *entry = deciding_entry(r, vm, setting);

		if (fnmatch(pattern, vm->name, 0) != 0)
			continue;
		limited |= vm->cluster != r->cluster ||
		    (is_reached_by(pattern, vm, entry) && entry != NULL &&
			entry->cluster != NULL);
	}
	if (limited || !shared)
		snprintf(k.cluster, sizeof k.cluster, "%s",
		    r->conf->clusters[r->cluster].name);
	confkey_text(out, &k);
}

/* An empty value removes it. A VM whose entry comes before a pattern's gets the
 * value in an entry of its own, so that it keeps its other settings. */
static void
put_setting(struct rules_change *r, const char *setting, const char *value)
{
	char key[CONFKEY_TEXT];

	for (size_t i = 0; i < r->vms.n; i++)
		if (!is_reached(r, vm_at(r, i), setting)) {
			protect_key(key, CONF_VM, vm_at(r, i), r->m);
			confedit_add(&r->changes, key, setting, value);
		}
	for (size_t i = 0; i < r->patterns.n; i++) {
		pattern_key(key, r->patterns.v[i], setting, r);
		confedit_add(&r->changes, key, setting, value);
	}
}

/* offset: of its text in struct conf_vm. Returns whether a VM had one. */
static bool
drop_setting(struct rules_change *r, const char *setting, size_t offset)
{
	for (size_t i = 0; i < r->vms.n; i++) {
		const char *entry = (const char *)vm_at(r, i)->conf, *text;

		if (entry == NULL)
			continue;
		memcpy(&text, entry + offset, sizeof text);
		if (text != NULL) {
			put_setting(r, setting, "");
			return true;
		}
	}
	return false;
}

/* --- When it starts --- */

static bool
has_stopped_vm(const struct rules_change *r)
{
	for (size_t i = 0; i < r->vms.n; i++)
		if (vm_at(r, i)->ncopies == 0)
			return true;
	return false;
}

static int
set_autostart(struct rules_change *r, struct err *err)
{
	const char *value = NULL;

	if (verb_call_choice(&value, r->call, "--autostart", "yes|auto|no",
		err) != 0)
		return -1;
	if (value == NULL)
		return 0;
	if (r->conf->clusters[r->cluster].ha == HA_BY_PACEMAKER)
		return err_set(err, ERR_REFUSED,
		    "--autostart: Pacemaker keeps %s running once it is "
		    "started",
		    r->subject);
	put_setting(r, "autostart", value);
	if (str_same(value, "yes")) {
		verb_preview(r->out,
		    "Guard starts %s at boot, and after a crash.", r->subject);
		if (has_stopped_vm(r)) {
			verb_warn(r->out,
			    "Guard also starts %s now, unless it was stopped "
			    "on purpose.",
			    r->vms.n == 1 ? r->subject : "each stopped VM");
			r->out->harmless = false;
		}
		verb_warn_unguarded(r->out, r->cluster, r->m);
	} else if (str_same(value, "no")) {
		verb_warn(r->out,
		    "%s stays off when its host reboots. The default is auto.",
		    r->vms.n == 1 ? r->subject : "Each VM");
		r->out->harmless = false;
	} else {
		verb_preview(r->out,
		    "With HA, guard starts %s if it ran until its host went "
		    "down.",
		    r->vms.n == 1 ? r->subject : "each VM");
	}
	return 0;
}

static int
set_start_order(struct rules_change *r, struct err *err)
{
	int order = 0;

	if (verb_call_number(&order, r->call, "--start-order", LAST_RANK,
		err) != 0)
		return -1;
	if (order == 0)
		return 0;
	put_setting(r, "start_order", (char[]){ (char)('0' + order), '\0' });
	verb_preview(r->out,
	    "Start order %d for %s: lower numbers start first, and stop last.",
	    order, r->subject);
	return 0;
}

static int
set_priority(struct rules_change *r, struct err *err)
{
	int priority = 0;

	if (verb_call_number(&priority, r->call, "--priority", LAST_RANK,
		err) != 0)
		return -1;
	if (priority == 0)
		return 0;
	put_setting(r, "priority", (char[]){ (char)('0' + priority), '\0' });
	verb_preview(r->out,
	    "Priority %d for %s: if memory is short, lower numbers get it "
	    "first.",
	    priority, r->subject);
	return 0;
}

/* No pattern gets this, since nobody can say it of a future VM. */
static void
exempt_from_controller(struct rules_change *r)
{
	char key[CONFKEY_TEXT], several[sizeof r->subject];

	for (size_t i = 0; i < r->vms.n; i++) {
		protect_key(key, CONF_VM, vm_at(r, i), r->m);
		confedit_add(&r->changes, key, "domain_controller", "no");
	}
	snprintf(several, sizeof several, "Each of these %zu VMs", r->vms.n);
	verb_preview(r->out,
	    "%s is no domain controller, or the only one of its domain. Guard "
	    "may fail it over to a replica.",
	    r->vms.n == 1 ? vm_at(r, 0)->name : several);
}

static int
set_controller(struct rules_change *r, struct err *err)
{
	const char *value = NULL;

	if (verb_call_choice(&value, r->call, "--domain-controller",
		"yes|auto|no", err) != 0)
		return -1;
	if (value == NULL)
		return 0;
	if (str_same(value, "no")) {
		exempt_from_controller(r);
		return 0;
	}
	put_setting(r, "domain_controller", value);
	verb_preview(r->out,
	    "Only a person can take %s back to a replica or backup%s.",
	    r->subject,
	    str_same(value, "auto") ? ", if it is a Windows guest" : "");
	return 0;
}

/* --- Where it runs --- */

/* Whether the value is that word, or empty, and no host's name. */
static bool
is_word(const struct rules_change *r, const char *value, const char *word)
{
	return (value[0] == '\0' || str_same(value, word)) &&
	    conf_find_host(r->conf, value) == CONF_NO_HOST;
}

static int
find_host(uint32_t *host, const struct rules_change *r, const char *name,
    struct err *err)
{
	if (verb_call_host(host, name, r->m, err) != 0)
		return -1;
	if (r->conf->hosts[*host].cluster != r->cluster)
		return err_set(err, ERR_USAGE, "%s is in another cluster",
		    name);
	return 0;
}

/* A move with a shutdown may need every host. */
static void
advise_failback(struct rules_change *r, const struct vm *vm, const char *home)
{
	const char *now = model_host(r->m, vm->host)->name;

	FOR_EACH_HOST (h, r->m)
		if (h->cluster == vm->cluster && h->health != HOST_LIVE) {
			verb_preview(r->out,
			    "It runs on %s now. Once %s is back, run: xendeck "
			    "failback %s",
			    now, h->name, home);
			return;
		}
	verb_preview(r->out,
	    "It runs on %s now. To move it, see the tab Rules or run: xendeck "
	    "failback %s",
	    now, home);
}

static int
set_home(struct rules_change *r, struct err *err)
{
	const char *name = verb_call_option(r->call, "--home");
	const struct vm *vm = vm_at(r, 0);
	uint32_t host;

	if (name == NULL)
		return 0;
	if (is_word(r, name, "none")) {
		if (drop_setting(r, "home", offsetof(struct conf_vm, home)))
			verb_preview(r->out, "Remove the home host of %s.",
			    r->subject);
		return 0;
	}
	if (find_host(&host, r, name, err) != 0)
		return err_prefix(err, "--home");
	put_setting(r, "home", name);
	verb_preview(r->out, "A failback returns %s to %s.", r->subject, name);
	if (r->vms.n == 1 && vm->ncopies > 0 && vm->host != host)
		advise_failback(r, vm, name);
	return 0;
}

static const struct host_list {
	const char *option, *setting;
	size_t offset;
	const char *no_list; /* the value that removes it */
	bool allows;
} host_lists[] = {
	{ "--allowed-hosts", "allowed_hosts",
	    offsetof(struct conf_vm, allowed_hosts), "all", true },
	{ "--forbidden-hosts", "forbidden_hosts",
	    offsetof(struct conf_vm, forbidden_hosts), "none", false },
};

static int
check_host(const struct rules_change *r, const char *word, struct err *err)
{
	uint32_t host;

	if (!globs_is_pattern(word))
		return find_host(&host, r, word, err);
	FOR_EACH_HOST (h, r->m)
		if (h->cluster == r->cluster && fnmatch(word, h->name, 0) == 0)
			return 0;
	return err_set(err, ERR_USAGE, "no host matches '%.100s'", word);
}

static void
warn_of_hosts(struct rules_change *r, const struct host_list *l,
    const char *hosts)
{
	for (size_t i = 0; i < r->vms.n; i++) {
		const struct vm *vm = vm_at(r, i);
		const char *host =
		    vm->ncopies > 0 ? model_host(r->m, vm->host)->name : NULL;

		if (host != NULL && globs_match(hosts, host) != l->allows) {
			verb_warn(r->out,
			    "%s runs on %s now. For the move that mends that, "
			    "see the tab Rules or run: xendeck rules --broken",
			    vm->name, host);
			return;
		}
	}
}

static int
set_hosts(struct rules_change *r, const struct host_list *l, struct err *err)
{
	const char *value = verb_call_option(r->call, l->option);
	struct buf hosts = BUF_INIT(BUF_UNLIMITED);
	char *words, *rest, *word;
	int rc = 0;

	if (value == NULL)
		return 0;
	if (is_word(r, value, l->no_list)) {
		if (drop_setting(r, l->setting, l->offset))
			verb_preview(r->out, "Remove the %s hosts of %s.",
			    l->allows ? "allowed" : "forbidden", r->subject);
		return 0;
	}
	rest = words = x_strdup(value);
	while (rc == 0 && (word = strtok_r(rest, ", ", &rest)) != NULL) {
		rc = check_host(r, word, err);
		buf_printf(&hosts, "%s%s", hosts.len > 0 ? " " : "", word);
	}
	if (rc == 0 && hosts.len == 0)
		rc = err_set(err, ERR_USAGE, "expected hosts");
	if (rc == 0) {
		put_setting(r, l->setting, hosts.p);
		verb_preview(r->out, "%s may %s on %s.", r->subject,
		    l->allows ? "run only" : "not run", value);
		warn_of_hosts(r, l, hosts.p);
	}
	x_free(words);
	buf_free(&hosts);
	return rc == 0 ? 0 : err_prefix(err, "%s", l->option);
}

/* --- The plan --- */

static void
tell_forecast(struct rules_change *r, const struct conf *rules)
{
	struct rulediff d;

	rulediff_make(&d, r->m, r->cluster, rules, r->vms.v, r->vms.n);
	if (d.harmful.len > 0) {
		verb_warn(r->out, "%.*s", (int)d.harmful.len - 1, d.harmful.p);
		r->out->harmless = false;
	}
	if (d.other.len > 0)
		verb_preview(r->out, "%.*s", (int)d.other.len - 1, d.other.p);
	if (d.skipped > 0)
		verb_preview(r->out,
		    "The failures of %zu hosts were not compared. Afterwards, "
		    "run: xendeck forecast",
		    d.skipped);
	else if (d.harmful.len + d.other.len == 0)
		verb_preview(r->out,
		    "If a host fails, the same VMs restart on the same hosts "
		    "as today.");
	rulediff_free(&d);
}

/* The forecast comes before the lines of the file. */
static int
save(struct rules_change *r, struct err *err)
{
	struct conf rules;
	int rc;

	conf_init(&rules);
	rc = settings_draft(&rules, r->conf, r->changes.p, err);
	if (rc == 0 && r->conf->clusters[r->cluster].ha != HA_BY_PACEMAKER)
		tell_forecast(r, &rules);
	conf_free(&rules);
	if (rc == 0)
		rc = settings_plan(r->out, r->changes.p, vm_at(r, 0)->host,
		    r->m, err);
	if (r->vms.n == 1)
		task_name_subject(&r->out->plan, vm_at(r, 0)->name);
	return rc;
}

static int
plan_rules(struct rules_change *r, struct err *err)
{
	if (set_autostart(r, err) != 0 || set_start_order(r, err) != 0 ||
	    set_home(r, err) != 0 || set_hosts(r, &host_lists[0], err) != 0 ||
	    set_hosts(r, &host_lists[1], err) != 0 ||
	    set_controller(r, err) != 0 || rules_groups_change(r, err) != 0)
		return -1;
	return r->changes.len > 0 ? save(r, err) : 0;
}

bool
verb_set_is_rule(const char *option)
{
	static const struct verb_option shared[] = { OPTIONS_OF_RULES };

	for (size_t i = 0; i < sizeof shared / sizeof *shared; i++)
		if (str_same(shared[i].name, option))
			return true;
	return false;
}

int
verb_set_rules(struct verb_result *out, const struct verb_call *call,
    const struct vm *vm, const char *changes, const struct model *m,
    struct err *err)
{
	struct rules_change r = { out, call, m, model_conf(m),
		.vms = { .v = &(uint32_t){ vm->id }, .n = 1 },
		.cluster = vm->cluster, .changes = BUF_INIT(BUF_UNLIMITED) };
	int rc;

	snprintf(r.subject, sizeof r.subject, "%s", vm->name);
	/* The shell would print a whole definition with the rules. */
	for (size_t i = 0; i < call->options.n; i += 2)
		if (verb_set_is_rule(call->options.v[i]))
			out->preview[0] = out->summary[0] = '\0';
	buf_puts(&r.changes, changes != NULL ? changes : "");
	rc = plan_rules(&r, err);
	buf_free(&r.changes);
	return rc;
}

const char *
verb_rules_pattern(const char *word)
{
	const char *slash = strchr(word, '/');

	if (!globs_is_pattern(word) || strpbrk(word, ":=<>~!|( ,") != NULL)
		return NULL;
	return slash != NULL ? slash + 1 : word;
}

static int
add_operand(struct rules_change *r, const char *word, struct err *err)
{
	bool many;

	if (targets_add(&r->vms, r->m, word, &many, err) != 0)
		return -1;
	if (many && verb_rules_pattern(word) != NULL)
		words_append(&r->patterns, verb_rules_pattern(word));
	return 0;
}

static int
find_vms(struct rules_change *r, struct err *err)
{
	const struct words *operands = &r->call->args;

	for (size_t i = 0; i < operands->n; i++)
		if (add_operand(r, operands->v[i], err) != 0)
			return -1;
	if (r->vms.n == 0)
		return err_set(err, ERR_USAGE, "expected VMs or a pattern");
	r->cluster = vm_at(r, 0)->cluster;
	for (size_t i = 1; i < r->vms.n; i++)
		if (vm_at(r, i)->cluster != r->cluster)
			return err_set(err, ERR_USAGE,
			    "%s and %s are in different clusters; name those "
			    "of one, as in %s/PATTERN",
			    vm_at(r, 0)->name, vm_at(r, i)->name,
			    r->conf->clusters[r->cluster].name);
	if (operands->n == 1 && r->patterns.n == 1)
		snprintf(r->subject, sizeof r->subject, "%s", r->patterns.v[0]);
	else if (r->vms.n == 1)
		snprintf(r->subject, sizeof r->subject, "%s",
		    vm_at(r, 0)->name);
	else
		snprintf(r->subject, sizeof r->subject, "%zu VMs", r->vms.n);
	return 0;
}

static int
plan(struct verb_result *out, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	struct rules_change r = { out, call, m, model_conf(m),
		.changes = BUF_INIT(BUF_UNLIMITED) };
	int rc = find_vms(&r, err);

	out->plan.title = x_asprintf("change the rules of %s", r.subject);
	out->harmless = true;
	if (rc == 0)
		rc = set_priority(&r, err);
	if (rc == 0)
		rc = plan_rules(&r, err);
	targets_free(&r.vms);
	words_free(&r.patterns);
	buf_free(&r.changes);
	return rc;
}

const struct verb verb_rule_set = {
	.name = "rule set",
	.also = ALSO("rule add"),
	.title = "Set priority, start order and placement",
	.operands = { OPERAND_VMS },
	.options = options,
	.help = "set rules: priority, start order, autostart and placement",
	.details =
	    "A pattern also gives the rules to future VMs, except for "
	    "--domain-controller no. Each VM keeps its "
	    "other settings. The preview shows how the failover forecast "
	    "changes, and no VM is moved. For several VMs, --apart-from and "
	    "--together-with also take " RULES_EACH_OTHER ".",
	.search = "priority order boot apart together affinity home allowed "
		  "rule rules",
	.callings = "placement, affinity, anti-affinity, pin host, ha group, "
		    "constraints",
	.examples = "rule set web1 --autostart yes --apart-from web2\n"
		    "rule set 'db*' --priority 1 --apart-from each-other",
	.plan = plan,
	.changes_vm = true,
	.subjects = FOR_VM,
	.fields = &rules_form,
};
