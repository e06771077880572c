/* config vm: the rules for when and where a VM runs. `set` takes these options
 * too; `config vm` gives them a form of their own. */
#include "tui/cmd/vm/set_rules.h"

#include <stdio.h>
#include <string.h>

#include "core/base/globs.h"
#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/commands/task.h"
#include "core/config/confedit.h"
#include "core/storage/protect.h"
#include "tui/call/choices.h"
#include "tui/session/settings.h"

static const struct verb_option options[] = { OPTIONS_OF_RULES,
	{ .name = NULL } };

struct rules {
	struct verb_result *out;
	const struct vm *vm;
	const struct model *m;
	const struct conf *conf;
	char key[CONFKEY_TEXT];  /* of the VM's own rule */
	char word[CONFKEY_NAME]; /* that names it in a list */
	unsigned last_group;     /* the number in a new group's name */
	struct buf changes;
};

static bool
is_none(const char *value)
{
	return value[0] == '\0' || str_same(value, "none");
}

/* --- Start at boot --- */

static int
set_autostart(struct rules *r, const char *value, struct err *err)
{
	const char *name = r->vm->name;

	if (r->conf->clusters[r->vm->cluster].ha == HA_BY_PACEMAKER)
		return err_set(err, ERR_REFUSED,
		    "--autostart: Pacemaker keeps %s running once it is "
		    "started",
		    name);
	confedit_add(&r->changes, r->key, "autostart", value);
	if (str_same(value, "yes")) {
		verb_preview(r->out,
		    "Guard starts %s at boot, and after a crash.", name);
		if (r->vm->ncopies == 0) {
			verb_warn(r->out,
			    "Guard also starts %s now, unless it was stopped "
			    "on purpose.",
			    name);
			r->out->harmless = false;
		}
		verb_warn_unguarded(r->out, r->vm->cluster, r->m);
	} else if (str_same(value, "no")) {
		verb_warn(r->out,
		    "%s stays off when its host reboots. The default is auto.",
		    name);
		r->out->harmless = false;
	} else {
		verb_preview(r->out,
		    "With HA, guard starts %s if it ran until its host went "
		    "down.",
		    name);
	}
	return 0;
}

/* --- The home --- */

/* A home that comes from a pattern can only be dropped from a rule of the VM's
 * own, which setting it creates. */
static void
drop_home(struct rules *r)
{
	if (r->vm->conf == NULL || r->vm->conf->home == NULL)
		return;
	confedit_add(&r->changes, r->key, "home", r->vm->conf->home);
	confedit_add(&r->changes, r->key, "home", NULL);
	verb_preview(r->out, "%s no longer has a home host.", r->vm->name);
}

static int
set_home(struct rules *r, const char *name, struct err *err)
{
	const struct vm *vm = r->vm;
	uint32_t host;

	if (is_none(name) && conf_find_host(r->conf, name) == CONF_NO_HOST) {
		drop_home(r);
		return 0;
	}
	if (verb_call_host(&host, name, r->m, err) != 0)
		return err_prefix(err, "--home");
	name = r->conf->hosts[host].name;
	if (r->conf->hosts[host].cluster != vm->cluster)
		return err_set(err, ERR_USAGE,
		    "--home: %s is in another cluster", name);
	confedit_add(&r->changes, r->key, "home", name);
	verb_preview(r->out, "A failback returns %s to %s.", vm->name, name);
	if (vm->ncopies > 0 && vm->host != host)
		verb_preview(r->out,
		    "It runs on %s now. To move it, run: xendeck failback %s",
		    model_host(r->m, vm->host)->name, name);
	return 0;
}

/* --- Keeping apart --- */

static bool
separates(const struct conf_group *g, const struct vm *vm,
    const struct conf *conf)
{
	return g->keep == KEEP_APART &&
	    conf_about(conf, g->cluster, vm->cluster) &&
	    globs_match(g->vms, vm->name);
}

static bool
are_kept_apart(const struct vm *a, const struct vm *b, const struct conf *conf)
{
	for (size_t i = 0; i < conf->ngroups; i++)
		if (separates(&conf->groups[i], a, conf) &&
		    separates(&conf->groups[i], b, conf))
			return true;
	return false;
}

/* One group for each pair: the others may share a host among themselves. */
static void
add_pair(struct rules *r, const struct vm *other)
{
	struct confkey k = { .kind = confkey_kind(CONF_GROUP) };
	char key[CONFKEY_TEXT], word[CONFKEY_NAME], both[2 * CONFKEY_NAME];

	do
		snprintf(k.name, sizeof k.name, "apart-%u", ++r->last_group);
	while (confkey_entry(&k, r->conf) != NULL);
	confkey_list_word(word, other->name);
	snprintf(both, sizeof both, "%s %s", r->word, word);
	confedit_add(&r->changes, confkey_text(key, &k), "vms", both);
	confedit_add(&r->changes, key, "keep", "apart");
	if (r->conf->nclusters > 1)
		confedit_add(&r->changes, key, "cluster",
		    r->conf->clusters[other->cluster].name);
}

static int
keep_from(struct rules *r, const struct vm *other, struct err *err)
{
	const struct vm *vm = r->vm;
	bool names_cluster = r->conf->nclusters > 1;

	if (other->cluster != vm->cluster)
		return err_set(err, ERR_USAGE, "%s is in another cluster",
		    other->name);
	if (!are_kept_apart(vm, other, r->conf))
		add_pair(r, other);
	verb_preview(r->out,
	    "Keep %s and %s on different hosts, unless one would then stay "
	    "off.",
	    vm->name, other->name);
	if (vm->ncopies > 0 && other->ncopies > 0 && vm->host == other->host)
		verb_warn(r->out,
		    "%s and %s both run on %s. To separate them, run: xendeck "
		    "balance%s%s",
		    vm->name, other->name, model_host(r->m, vm->host)->name,
		    names_cluster ? " --cluster " : "",
		    names_cluster ? r->conf->clusters[vm->cluster].name : "");
	return 0;
}

static int
keep_apart(struct rules *r, const char *list, struct err *err)
{
	char *names = x_strdup(list), *rest = names, *name;
	struct targets t = { 0 };
	bool many, any = false;
	int rc = 0;

	while (rc == 0 && (name = strtok_r(rest, ", ", &rest)) != NULL)
		rc = targets_add(&t, r->m, name, &many, err);
	for (size_t i = 0; rc == 0 && i < t.n; i++)
		if (t.v[i] != r->vm->id) {
			rc = keep_from(r, model_vm(r->m, t.v[i]), err);
			any = true;
		}
	if (rc == 0 && !any)
		rc = err_set(err, ERR_USAGE, "expected another VM");
	targets_free(&t);
	x_free(names);
	return rc == 0 ? 0 : err_prefix(err, "--apart-from");
}

static int
leave_group(struct rules *r, const struct conf_group *g, struct err *err)
{
	struct buf rest = BUF_INIT(BUF_UNLIMITED);
	char key[CONFKEY_TEXT], word[GLOBS_WORD];
	size_t n = 0;
	int rc = 0;

	buf_puts(&rest, "");
	for (const char *list = g->vms; globs_word(&list, word);)
		if (!str_same(word, r->word))
			buf_printf(&rest, "%s%s", n++ > 0 ? " " : "", word);
	snprintf(key, sizeof key, "group.%s", g->name);
	if (globs_match(rest.p, r->vm->name) ||
	    (g->cluster == NULL && protect_has_namesake(r->vm, r->m)))
		rc = err_set(err, ERR_REFUSED,
		    "--apart-from: the group %s names other VMs by the same "
		    "word; change it with: xendeck config set %s.vms LIST",
		    g->name, key);
	else if (n > 1 || globs_is_pattern(rest.p))
		confedit_add(&r->changes, key, "vms", rest.p);
	else
		confedit_add(&r->changes, key, NULL, NULL);
	verb_preview(r->out, "%s may share a host with %s again.", r->vm->name,
	    rest.p);
	r->out->harmless &= !g->hard;
	buf_free(&rest);
	return rc;
}

static int
leave_groups(struct rules *r, struct err *err)
{
	for (size_t i = 0; i < r->conf->ngroups; i++)
		if (separates(&r->conf->groups[i], r->vm, r->conf) &&
		    leave_group(r, &r->conf->groups[i], err) != 0)
			return -1;
	return 0;
}

/* --- The plan --- */

bool
verb_set_is_rule(const char *option)
{
	for (const struct verb_option *o = options; o->name != NULL; o++)
		if (str_same(o->name, option))
			return true;
	return false;
}

int
verb_set_rules(struct verb_result *out, const struct verb_call *call,
    const struct vm *vm, const struct model *m, struct err *err)
{
	const char *home = verb_call_option(call, "--home"), *start = NULL;
	const char *others = verb_call_option(call, "--apart-from");
	struct rules r = { out, vm, m, model_conf(m),
		.changes = BUF_INIT(BUF_UNLIMITED) };
	int rc =
	    verb_call_choice(&start, call, "--autostart", "yes|auto|no", err);

	protect_key(r.key, CONF_VM, vm, m);
	confkey_list_word(r.word, vm->name);
	/* The shell would print a whole definition with the rules. */
	if (start != NULL || home != NULL || others != NULL)
		out->preview[0] = '\0';
	if (rc == 0 && start != NULL)
		rc = set_autostart(&r, start, err);
	if (rc == 0 && home != NULL)
		rc = set_home(&r, home, err);
	if (rc == 0 && others != NULL)
		rc = is_none(others) ? leave_groups(&r, err) :
				       keep_apart(&r, others, err);
	if (rc == 0 && r.changes.len > 0) {
		rc = settings_plan(out, r.changes.p, vm->host, m, err);
		task_name_subject(&out->plan, vm->name);
	}
	buf_free(&r.changes);
	return rc;
}

static int
plan(struct verb_result *out, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	const struct vm *vm = verb_call_vm(call, m, err);

	if (vm == NULL)
		return -1;
	out->plan.title = x_asprintf("change the rules of %s", vm->name);
	out->harmless = true;
	return verb_set_rules(out, call, vm, m, err);
}

/* --- The form --- */

static void
offer_autostart(struct field_offer *out, const struct verb_call *call,
    const struct model *m)
{
	const struct vm *vm = verb_call_vm(call, m, NULL);

	field_choice(out, "auto", "if it ran until its host went down");
	field_choice(out, "yes", "at boot, and after a crash");
	field_choice(out, "no", "not when its host reboots");
	if (vm != NULL && vm->conf != NULL && vm->conf->autostart != TRI_AUTO)
		field_initial(out, "%s",
		    vm->conf->autostart == TRI_YES ? "yes" : "no");
}

static void
offer_others(struct field_offer *out, const struct verb_call *call,
    const struct model *m)
{
	const struct vm *vm = verb_call_vm(call, m, NULL);

	field_choice(out, "none", "it may share a host with any VM");
	FOR_EACH_VM (other, m) {
		if (vm != NULL && other != vm && other->cluster == vm->cluster)
			field_choice(out, other->name, "%s",
			    are_kept_apart(vm, other, model_conf(m)) ?
				"kept apart already" :
				"");
	}
}

static void
offer_home(struct field_offer *out, const struct verb_call *call,
    const struct model *m)
{
	const struct vm *vm = verb_call_vm(call, m, NULL);

	field_choice(out, "none", "%s", "");
	offer_hosts(out, call, m);
	if (vm != NULL && vm->conf != NULL && vm->conf->home != NULL)
		field_initial(out, "%s", vm->conf->home);
}

static const struct verb_field fields[] = {
	{ "VM", .offer = offer_vms },
	{ "Autostart", "--autostart", .initial = "auto",
	    .offer = offer_autostart },
	{ "Apart from", "--apart-from", .flags = FIELD_LIST,
	    .offer = offer_others },
	{ "Home host", "--home", .initial = "none", .offer = offer_home },
	{ .label = NULL },
};

const struct verb verb_config_vm = {
	.name = "config vm",
	.group = GROUP_SETUP,
	.args = "VM",
	.options = options,
	.help = "start a VM at boot, keep it apart, or give it a home",
	.details = "`set` takes the same options. No VM is moved.",
	.search = "boot autostart apart affinity home placement rule rules",
	.examples = "config vm web1 --autostart yes --apart-from web2",
	.plan = plan,
	.changes_vm = true,
	.subjects = FOR_VM,
	.fields =
	    &(const struct verb_form){ "Start and placement", fields, true },
};
