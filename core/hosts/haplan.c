/* Nothing can be fenced before each host has shown that it reaches its peers
 * and their fence devices. Each step can be repeated. */
#include "core/hosts/haplan.h"

#include <string.h>

#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/base/words.h"
#include "core/commands/task.h"
#include "core/config/confkey.h"
#include "core/ha/mains.h"
#include "core/hosts/hacib.h"
#include "core/hosts/hamembers.h"
#include "core/protect/own_relay.h"
#include "core/protect/verdict.h"
#include "core/validate/conf_fence.h"

enum { UNCHANGED_VERSIONS = 2, NAMED_VMS = 100 };

static const char *
name_of(const struct haplan *h, size_t node)
{
	return hastack_host(&h->stack, node)->name;
}

static struct buf *
add_step(struct task *t, const struct haplan *h, size_t node, const char *part,
    const char *text)
{
	struct task_step *s =
	    task_step(t, TASK_PREPARE, TASKSTEP_HA_SETUP, "%s", text);

	s->host = h->stack.first + (uint32_t)node;
	STEP_PUT(&s->args, .part = part);
	return &s->args;
}

/* --- Checks --- */

bool
haplan_adopts(const struct haplan *h)
{
	for (size_t i = 0; !h->was_enabled && !h->replace && i < h->stack.n;
	     i++) {
		const struct server *s = &h->stack.nodes[i];

		if (server_has(s, "stack", "revision") &&
		    server_number(s, "stack", "versions") > UNCHANGED_VERSIONS)
			return conf_self(h->stack.conf) == CONF_NO_HOST;
	}
	return false;
}

static bool
keeps_settings(const struct haplan *h)
{
	if (haplan_adopts(h))
		return true;
	for (size_t i = 0; h->was_enabled && !h->replace && i < h->stack.n; i++)
		if (server_has(&h->stack.nodes[i], "stack", "versions"))
			return true;
	return false;
}

/* An admin machine does not learn of the devices that are added later. */
static bool
has_device(const struct haplan *h, size_t node)
{
	uint32_t i = keeps_settings(h) ?
	    conf_find_host(h->theirs, name_of(h, node)) :
	    CONF_NO_HOST;

	if (i != CONF_NO_HOST)
		return h->theirs->hosts[i].nfences > 0;
	return hastack_host(&h->stack, node)->nfences > 0;
}

static size_t
count_fenceable(const struct haplan *h)
{
	size_t n = 0;

	for (size_t i = 0; i < h->stack.n; i++)
		n += has_device(h, i);
	return n;
}

static int
check_settings(const struct haplan *h, size_t node, struct err *err)
{
	const struct conf_host *c = hastack_host(&h->stack, node);
	const struct conf_host *twin = conf_fence_twin(h->stack.conf, c);

	if (c->nfences == 0 && !h->manual)
		return err_set(err, ERR_REFUSED,
		    "%s has no fence device. Run this on a terminal, which "
		    "asks for one, or see xendeck help fence add. To confirm "
		    "each failover yourself instead, add --manual",
		    c->name);
	if (twin != NULL)
		return err_set(err, ERR_REFUSED,
		    "%s and %s have the same fence device", c->name,
		    twin->name);
	if (!h->replace && conf_self(h->stack.conf) == CONF_NO_HOST &&
	    server_number(&h->stack.nodes[node], "stack", "versions") >
		UNCHANGED_VERSIONS)
		return err_set(err, ERR_REFUSED,
		    "%s has settings in " CONF_HA_FOLDER
		    " that were changed there. To keep them, run this on %s, "
		    "and then here again; "
		    "otherwise add --replace-settings",
		    c->name, c->name);
	return 0;
}

/* backends/ha/mixed_versions.c helps only a host that has the CIB already. */
static int
check_releases(const struct hastack *s, struct err *err)
{
	const char *older = NULL;

	for (size_t i = 0; i < s->n; i++) {
		if (!hastack_runs_debian_12(s, i))
			continue;
		if (!hamembers_is_new(s, i))
			return 0;
		older = hastack_host(s, i)->name;
	}
	if (older == NULL || hamembers_source(s) == s->n)
		return 0;
	return err_set(err, ERR_REFUSED,
	    "%s runs Debian 12, whose Pacemaker cannot join hosts that all run "
	    "Debian 13. Upgrade %s first",
	    older, older);
}

static int
check_nodes(const struct hastack *s, struct err *err)
{
	int rc = hamembers_check(s, err);
	struct buf text;

	buf_init(&text, TASK_MAX);
	if (rc == 0)
		rc = check_releases(s, err);
	if (rc == 0)
		rc = hamembers_corosync(&text, s, err);
	buf_free(&text);
	return rc;
}

static int
check_enable(const struct haplan *h, const struct model *m, struct err *err)
{
	if (!h->was_enabled && conf_self(h->stack.conf) == CONF_NO_HOST &&
	    notice_find(m, NOTICE_GUARD, h->stack.cluster, "") != NULL)
		return err_set(err, ERR_REFUSED,
		    "a guard runs for this cluster. First run: systemctl "
		    "disable --now xendeck-guard");
	if (h->manual && count_fenceable(h) == h->stack.n)
		return err_set(err, ERR_REFUSED,
		    "every host has a fence device, so failover would be "
		    "automatic. Run this without --manual");
	for (size_t i = 0; i < h->stack.n; i++) {
		if (model_host(m, h->stack.first + (uint32_t)i)->health !=
		    HOST_LIVE)
			return err_set(err, ERR_UNREACHABLE,
			    "%s does not report its VMs", name_of(h, i));
		if (!keeps_settings(h) && check_settings(h, i, err) != 0)
			return -1;
	}
	return 0;
}

/* --- Warnings --- */

static void
warn_of_manual(struct buf *out, const char *host)
{
	buf_printf(out,
	    "%s has no fence device. If it fails, its VMs stay down until you "
	    "confirm.\n",
	    host);
}

static void
warn_of_agent(struct buf *out, const struct conf_host *host)
{
	const struct conf_fence *f = mains_powerless_device(host);

	if (f != NULL)
		buf_printf(out,
		    "%s cuts no power, so a failover of %s can run its VMs "
		    "twice.\n",
		    f->agent, host->name);
}

static void
warn_of_fencing(struct haplan *h)
{
	size_t fenceable = count_fenceable(h);

	for (size_t i = 0; i < h->stack.n; i++)
		if (!has_device(h, i))
			warn_of_manual(&h->warnings, name_of(h, i));
		else
			warn_of_agent(&h->warnings, hastack_host(&h->stack, i));
	if (fenceable < h->stack.n)
		buf_puts(&h->warnings,
		    "Mirrored VMs on the surviving host stall until then. "
		    "Replicated VMs do not.\n");
	if (fenceable > 0)
		buf_printf(&h->warnings,
		    "Pacemaker powers off %s host that it loses, whatever runs "
		    "there.\n",
		    fenceable < h->stack.n ? "any other" : "a");
}

static void
warn_of_vms(struct buf *out, const struct model *m)
{
	size_t n = 0;

	for (size_t i = 0; i < model_nvms(m); i++) {
		const struct vm *vm = model_vm_at(m, i);
		struct vm_verdict v;

		verdict_of(&v, m, vm);
		if (vm->ncopies > 0 && v.refuge.host == MODEL_NONE &&
		    n++ < NAMED_VMS)
			buf_printf(out, "%s%.40s",
			    n > 1 ? ", " :
				    "These VMs could not restart elsewhere: ",
			    vm->name);
	}
	if (n > 0)
		buf_printf(out, "%s. See xendeck protection.\n",
		    n > NAMED_VMS ? " and more" : "");
}

static void
warn_of_own_relay(struct buf *out, const struct model *m)
{
	char text[OWN_RELAY_TEXT];

	if (own_relay_warning(text, model_conf(m), m))
		buf_printf(out, "%s.\n", text);
}

static void
warn_of_network(struct buf *out, const struct hastack *s, bool fences)
{
	if (fences && hastack_second_link(s) == NULL)
		buf_puts(out,
		    "The hosts share only one network, so a broken cable can "
		    "power one off.\n");
	if (fences && s->n == 2 && hastack_gateway(s) == NULL)
		buf_puts(out,
		    "No common gateway answers pings. A hung host needs "
		    "xendeck failover, unless a fence device or another "
		    "machine answers on its network.\n");
	for (size_t i = 0; i < s->n; i++)
		if (server_has(&s->nodes[i], "link", "dynamic"))
			buf_printf(out,
			    "%s leases its address, which must never change.\n",
			    hastack_host(s, i)->name);
}

static void
warn_of_settings(struct buf *out, const struct conf *conf)
{
	if (!conf_notifies(conf))
		buf_puts(out,
		    "No alarm reaches a person yet. Run: xendeck notify add "
		    "--mail ADDRESS\n");
	else
		buf_puts(out,
		    "The hosts will send the alarms. Test that with: xendeck "
		    "notify test\n");
	if (conf_self(conf) != CONF_NO_HOST)
		return;
	buf_puts(out,
	    "Commands will run on guard's host, with the settings in "
	    "its " CONF_HA_FOLDER ".\n"
	    "This machine's scripts and backups are not copied.\n");
	if (conf->nbackups > 0 &&
	    (conf->backup_store == NULL || conf->backup_store[0] == '/'))
		buf_puts(out,
		    "Backups fail unless backup_store is ssh://, or is mounted "
		    "on every host.\n");
}

/* --- Steps --- */

/* A task of its own, so that the hosts install side by side. */
static void
add_packages(struct plan *p, const struct haplan *h, size_t node)
{
	struct buf text;
	struct task t;

	buf_init(&text, TASK_MAX);
	hastack_packages(&text, &h->stack, node);
	if (text.len > 0) {
		task_init(&t, p, h->stack.conf,
		    h->stack.first + (uint32_t)node);
		STEP_PUT(&t.args, .new_hosts = h->draft);
		STEP_PUT(add_step(&t, h, node, "packages",
			     "install Corosync, Pacemaker and guard's tools"),
		    .server.packages = text.p);
		task_add(p, &t, "set up HA on the hosts");
	}
	buf_free(&text);
}

static void
add_software(struct task *t, const struct haplan *h, size_t node)
{
	if (programs_copy_xendeck(h->programs, h->stack.first + (uint32_t)node))
		add_step(t, h, node, "program",
		    "install this xendeck and guard's services");
	else
		add_step(t, h, node, "services",
		    "run guard from the package, not /usr/local");
}

/* A host that was down has missed their removal. The logins follow, since a
 * renamed host's key has its old name. */
static void
add_revocation(struct task *t, const struct haplan *h)
{
	struct buf *args = add_step(t, h, 0, "revoke",
	    "revoke the keys of removed hosts on all hosts");

	for (size_t i = 0; i < h->stack.n; i++)
		STEP_PUT(args, .peers = ONE_TEXT(name_of(h, i)));
}

static void
add_logins(struct task *t, const struct haplan *h, size_t node)
{
	for (size_t i = 0; i < h->stack.n; i++) {
		struct task_step *s;

		if (i == node)
			continue;
		s = task_step(t, TASK_PREPARE, TASKSTEP_HOST_TRUST,
		    "let root log in to %s", name_of(h, i));
		s->host = h->stack.first + (uint32_t)node;
		STEP_PUT(&s->args, .peers = ONE_TEXT(name_of(h, i)));
	}
}

/* Between the hosts, guard copies them. */
static void
add_templates(struct task *t, const struct haplan *h)
{
	struct task_step *s;

	if (conf_self(h->stack.conf) != CONF_NO_HOST)
		return;
	s = task_step(t, TASK_PREPARE, TASKSTEP_TEMPLATE_SHARE,
	    "copy any templates to the hosts");
	for (size_t i = 0; i < h->stack.n; i++)
		STEP_PUT(&s->args, .peers = ONE_TEXT(name_of(h, i)));
}

/* Whether a pair gets its short consensus only once Pacemaker runs with this
 * release's fence agent: see backends/hasetup/corosync_nodes.c. */
static bool
postpones_consensus(const struct hastack *s)
{
	size_t source = hamembers_source(s);
	const struct server *node;
	char *fitted;
	bool changes;

	if (s->n != 2 || source == s->n)
		return false;
	node = &s->nodes[source];
	if (server_has(node, "stack", "running") &&
	    server_has(node, "stack", "revision"))
		return false;
	fitted = hamembers_fit_consensus(node->interfaces, true);
	changes = strcmp(fitted, node->interfaces) != 0;
	x_free(fitted);
	return changes;
}

static void
add_stack(struct task *t, const struct haplan *h)
{
	struct buf text;

	buf_init(&text, TASK_MAX);
	add_step(t, h, 0, "corosync",
	    hamembers_source(&h->stack) == h->stack.n &&
		    hastack_second_link(&h->stack) != NULL ?
		"join all hosts with Corosync, over two links" :
		"join all hosts with Corosync");
	hacib_write(&text, &h->stack);
	STEP_PUT(add_step(t, h, 0, "guard",
		     count_fenceable(h) == 0 ?
			 "let Pacemaker run guard" :
			 "let Pacemaker fence hosts and run guard"),
	    .server.cib = text.p);
	buf_free(&text);
	if (postpones_consensus(&h->stack))
		add_step(t, h, 0, "corosync",
		    "shorten Corosync's consensus timeout");
}

int
haplan_enable(struct plan *p, struct haplan *h, const struct model *m,
    struct err *err)
{
	size_t supplied, installed;
	struct task t;

	if (check_nodes(&h->stack, err) != 0 || check_enable(h, m, err) != 0)
		return -1;
	warn_of_fencing(h);
	warn_of_vms(&h->warnings, m);
	warn_of_own_relay(&h->warnings, m);
	warn_of_network(&h->warnings, &h->stack, count_fenceable(h) > 0);
	p->title = x_strdup("set up HA on the hosts");
	programs_plan(p, h->programs, h->stack.conf, h->draft);
	supplied = p->n;
	for (size_t i = 0; i < h->stack.n; i++)
		add_packages(p, h, i);
	plan_require(p, supplied);
	installed = p->n;
	task_init(&t, p, h->stack.conf, h->stack.first);
	STEP_PUT(&t.args, .new_hosts = h->draft);
	add_revocation(&t, h);
	for (size_t i = 0; i < h->stack.n; i++) {
		add_software(&t, h, i);
		add_logins(&t, h, i);
	}
	if (keeps_settings(h)) {
		add_step(&t, h, 0, "complete",
		    "copy the hosts' settings to any that lacks them");
	} else {
		add_step(&t, h, 0, "settings",
		    "give all hosts the settings, passwords and holds");
		warn_of_settings(&h->warnings, h->stack.conf);
	}
	for (size_t i = 0; i < h->stack.n; i++)
		add_step(&t, h, i, "check",
		    count_fenceable(h) > 0 ?
			"pin names in /etc/hosts and test the fence devices" :
			"pin names in /etc/hosts and test the logins");
	add_templates(&t, h);
	add_stack(&t, h);
	task_add(p, &t, "set up HA on the hosts");
	plan_require(p, installed);
	return 0;
}

/* By survey_mirrors of mirror.sh. */
static int
check_mirrors(const struct haplan *h, size_t node, struct err *err)
{
	const struct hostsetup *facts = &h->stack.nodes[node].facts;
	const struct setup_fact *f = NULL;

	while ((f = hostsetup_next(facts, "mirror", NULL, f)) != NULL) {
		if (str_same(f->value, "foreign"))
			return err_set(err, ERR_REFUSED,
			    "DRBD %s on %s uses xendeck's fence handler, which "
			    "needs HA. First take that out of its file",
			    f->key, name_of(h, node));
		if (!str_same(f->value, "ready"))
			return err_set(err, ERR_REFUSED,
			    "DRBD %s on %s %s. First follow the advice of "
			    "xendeck alarms",
			    f->key, name_of(h, node),
			    str_same(f->value, "frozen") ? "is frozen" :
							   "may lack writes");
	}
	return 0;
}

/* Without HA, nothing would end a freeze. */
static void
add_unfencing(struct task *t, struct haplan *h)
{
	size_t before = t->n;

	for (size_t i = 0; i < h->stack.n; i++)
		if (server_count(&h->stack.nodes[i], "mirror") > 0)
			add_step(t, h, i, "no-fencing",
			    "switch the fencing of its mirrors off");
	if (t->n > before)
		buf_puts(&h->warnings,
		    "Mirrors go on, but a failover can then lose writes. After "
		    "the next ha enable, run for each: xendeck protect VM "
		    "--mirror\n");
}

static bool
has_same_entries(const struct conf *a, const struct conf *b,
    enum conf_section_id section)
{
	const struct confkind *kind = confkey_kind(section);
	struct confkey k;

	for (size_t i = 0;; i++) {
		const void *x = confkey_entry_at(&k, a, kind, i);
		const void *y = confkey_entry_at(&k, b, kind, i);

		if (x == NULL || y == NULL)
			return x == y;
		if (!conf_section_equal(section, x, y))
			return false;
	}
}

static bool
has_same_main_store(const struct conf *a, const struct conf *b)
{
	return a->backup_encrypt == b->backup_encrypt &&
	    str_same(a->backup_store, b->backup_store);
}

/* An admin machine goes back to its own rules, which may prune sooner or lack a
 * domain controller. The hosts' are not copied, since they can hold commands.
 */
static int
check_own_rules(const struct haplan *h, struct err *err)
{
	static const enum conf_section_id rules[] = { CONF_VM, CONF_GROUP,
		CONF_BACKUP, CONF_STORE, CONF_REPLICA, CONF_NETWORK };
	struct words_list lists = { 0 };
	char text[100];

	if (!h->was_enabled || h->replace ||
	    conf_self(h->stack.conf) != CONF_NO_HOST || !keeps_settings(h))
		return 0;
	if (h->theirs->nhosts == 0)
		return err_set(err, ERR_REFUSED,
		    "cannot read the settings of the hosts. To go on with "
		    "those of this machine, add --replace-settings");
	for (size_t i = 0; i < sizeof rules / sizeof *rules; i++)
		if (!has_same_entries(h->stack.conf, h->theirs, rules[i]))
			words_list_add(&lists, conf_sections[rules[i]].key);
	if (!has_same_main_store(h->stack.conf, h->theirs))
		words_list_add(&lists, conf_sections[CONF_STORAGE].key);
	if (lists.n == 0)
		return 0;
	return err_set(err, ERR_REFUSED,
	    "this machine would go back to its older settings for %s. Copy "
	    "those from " CONF_HA_FOLDER "/" CONF_HA_FILE " on a host to its "
	    "own file; otherwise add --replace-settings",
	    words_text(text, sizeof text, &lists));
}

int
haplan_disable(struct plan *p, struct haplan *h, struct err *err)
{
	struct buf cib;
	struct task t;

	for (size_t i = 0; i < h->stack.n; i++)
		if (hastack_check_owner(&h->stack, i, err) != 0 ||
		    check_mirrors(h, i, err) != 0)
			return -1;
	if (hamembers_check(&h->stack, err) != 0 ||
	    check_own_rules(h, err) != 0)
		return -1;
	buf_init(&cib, TASK_MAX);
	hacib_write_idle(&cib);
	task_init(&t, p, h->stack.conf, h->stack.first);
	if (conf_self(h->stack.conf) == CONF_NO_HOST)
		STEP_PUT(&t.args, .new_hosts = h->draft);
	add_unfencing(&t, h);
	for (size_t i = 0; i < h->stack.n; i++)
		if (server_has(&h->stack.nodes[i], "stack", "running"))
			STEP_PUT(add_step(&t, h, i, "stop",
				     "stop guard and Pacemaker's fencing"),
			    .server.cib = cib.p);
	for (size_t i = 0; i < h->stack.n; i++)
		if (server_has(&h->stack.nodes[i], "machine", "boot"))
			add_step(&t, h, i, "leave",
			    "switch Corosync and Pacemaker off");
	task_add(p, &t, "remove HA from the hosts");
	buf_free(&cib);
	buf_puts(&h->warnings,
	    "The VMs keep running, but nothing fails over, replicates or backs "
	    "them up.\n");
	if (conf_self(h->stack.conf) == CONF_NO_HOST)
		buf_puts(&h->warnings,
		    "The settings and maintenance marks made since ha enable "
		    "stay on the hosts.\n");
	return 0;
}

/* --- host add --- */

/* 0 unless its set-up is complete, since the revision is written last. */
static int64_t
revision_of(const struct hastack *s, size_t node)
{
	return server_number(&s->nodes[node], "stack", "revision");
}

static bool
has_complete_node(const struct hastack *s)
{
	for (size_t i = 0; i < s->n; i++)
		if (revision_of(s, i) > 0)
			return true;
	return false;
}

/* This includes an interrupted join. */
static bool
joins(const struct hastack *s, size_t node)
{
	return hamembers_is_new(s, node) || revision_of(s, node) == 0;
}

bool
haplan_has_joiners(const struct hastack *s)
{
	for (size_t i = 0; i < s->n; i++)
		if (joins(s, i))
			return has_complete_node(s);
	return false;
}

int
haplan_check_join(const struct hastack *s, struct err *err)
{
	for (size_t i = 0; i < s->n; i++)
		if (hastack_check(s, i, err) != 0)
			return -1;
	if (!has_complete_node(s))
		return err_set(err, ERR_REFUSED,
		    "the hosts' HA is incomplete. First run: xendeck ha "
		    "enable");
	return check_nodes(s, err);
}

bool
haplan_join_installs(const struct hastack *s, size_t node)
{
	return joins(s, node) || revision_of(s, node) < HASTACK_REVISION;
}

void
haplan_join(struct plan *p, struct haplan *h)
{
	const struct hastack *s = &h->stack;
	size_t before = p->n;
	struct buf *args;
	struct task t;

	for (size_t i = 0; i < s->n; i++)
		if (joins(s, i))
			add_packages(p, h, i);
	plan_require(p, before);
	before = p->n;
	task_init(&t, p, s->conf, s->first);
	STEP_PUT(&t.args, .new_hosts = h->draft);
	for (size_t i = 0; i < s->n; i++) {
		if (haplan_join_installs(s, i))
			add_software(&t, h, i);
		/* Otherwise host add has done that, for migrations. */
		if (s->conf->clusters[s->cluster].migration ==
		    MIGRATION_BY_CONSOLE)
			add_logins(&t, h, i);
	}
	args = add_step(&t, h, hamembers_source(s), "admit",
	    "share the settings, and test all fence devices");
	for (size_t i = 0; i < s->n; i++) {
		if (!joins(s, i))
			continue;
		STEP_PUT(args, .peers = ONE_TEXT(name_of(h, i)));
		buf_printf(&h->warnings,
		    "%s joins HA: it gets the passwords%s.\n", name_of(h, i),
		    has_device(h, i) ? ", and is powered off if it is lost" :
				       "");
		if (!has_device(h, i))
			warn_of_manual(&h->warnings, name_of(h, i));
	}
	add_stack(&t, h);
	task_add(p, &t, "extend HA to the new hosts");
	plan_require(p, before);
}
