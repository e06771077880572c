/* host add: sets servers up as Xen hosts. Its session has hosts that no other
 * one knows yet, so the console starts it as a process of its own. */
#include <stdio.h>
#include <string.h>

#include "core/actions/nicfilter.h"
#include "core/base/mem.h"
#include "core/commands/taskstep.h"
#include "core/hosts/provision.h"
#include "tui/call/form_fields.h"
#include "tui/cli/forward.h"
#include "tui/cli/verb_order.h"
#include "tui/cmd/host/add_to_ha.h"
#include "tui/cmd/host/program_options.h"
#include "tui/cmd/vm/verb_act.h"
#include "tui/session/adhoc.h"
#include "tui/session/settings.h"

enum { LVM_NAME_MAX = 50 };

/* --- The command line --- */

static int
read_pool(struct newhosts *h, const char *text, struct err *err)
{
	struct server_goal *g = &h->joining.asked;
	const char *slash = text != NULL ? strchr(text, '/') : NULL;

	if (text == NULL && (g->disk != NULL || g->pool_kb > 0))
		return err_set(err, ERR_USAGE,
		    "--disk and --pool-size need --pool");
	if (text == NULL)
		return 0;
	g->group = arena_strndup(&h->mem, text, strcspn(text, "/"));
	g->pool = slash != NULL ? slash + 1 : NULL;
	if (!server_is_name(g->group, LVM_NAME_MAX) ||
	    (g->pool != NULL && !server_is_name(g->pool, LVM_NAME_MAX)))
		return err_set(err, ERR_USAGE,
		    "--pool: expected GROUP, GROUP/NAME or auto");
	if (g->disk != NULL && strcmp(g->group, "auto") == 0)
		return err_set(err, ERR_USAGE,
		    "--disk: name its new group with --pool");
	return 0;
}

static int
read_goal(struct newhosts *h, const struct verb_call *call, struct err *err)
{
	struct server_goal *g = &h->joining.asked;

	g->bridge = verb_call_option(call, "--bridge");
	g->forwarding = verb_call_flag(call, "--forwarding");
	g->disk = verb_call_option(call, "--disk");
	/* To ifupdown, a name with a dot is a VLAN. */
	if (g->bridge != NULL &&
	    (!server_is_name(g->bridge, PROVISION_NIC_MAX) ||
		strchr(g->bridge, '.') != NULL))
		return err_set(err, ERR_USAGE,
		    "--bridge: expected a name such as xenbr0, or none");
	if (g->disk != NULL &&
	    (strncmp(g->disk, "/dev/", strlen("/dev/")) != 0 ||
		strlen(g->disk) > OBS_NAME_MAX))
		return err_set(err, ERR_USAGE,
		    "--disk: expected a device such as /dev/sdb");
	if (verb_read_size(&g->dom0_kb, "--dom0-memory",
		verb_call_option(call, "--dom0-memory"), true, err) != 0 ||
	    verb_read_size(&g->pool_kb, "--pool-size",
		verb_call_option(call, "--pool-size"), false, err) != 0)
		return -1;
	return read_pool(h, verb_call_option(call, "--pool"), err);
}

static int
read_call(struct newhosts *h, const struct verb_call *call, struct err *err)
{
	if (h->ctx.demo)
		return err_set(err, ERR_USAGE, "it needs real servers");
	if (h->ctx.hosts != NULL || adhoc_is_generated(h->ctx.conf_path))
		return err_set(err, ERR_USAGE,
		    "run it in a shell without -H, and name all hosts");
	for (size_t i = 0; i < call->args.n; i++)
		if (starter_add(&h->named, call->args.v[i], err) != 0)
			return -1;
	return read_goal(h, call, err);
}

/* --- The job --- */

/* The agent goes to the named hosts, and xendeck to those that join HA. */
static int
choose_programs(struct program_options *supply, struct newhosts *h,
    struct newnodes *n, const struct verb_call *call, struct err *err)
{
	const struct joining *j = &h->joining;

	program_options_read(supply, call, &h->conf);
	for (const struct member *x = j->members; x < j->members + j->n; x++)
		programs_want(&supply->programs, &h->conf, x->host,
		    newnodes_install_on(n, x->host),
		    x->named && !verb_call_flag(call, "--no-agent"));
	h->joining.programs = n->ha.programs = &supply->programs;
	return program_options_choose(supply, &h->conf, err);
}

static void
explain(struct verb_result *out, const struct newhosts *h,
    const struct conf *conf)
{
	const struct joining *j = &h->joining;

	if (j->warnings.len > 0)
		verb_warn(out, "%.*s", (int)j->warnings.len - 1, j->warnings.p);
	for (size_t i = 0; i < h->nabsent; i++)
		verb_warn(out,
		    "%s is unreachable. When it is back, run: xendeck host add "
		    "%s",
		    h->absent[i], h->absent[i]);
	if (j->takes_disk)
		snprintf(out->word, sizeof out->word, "%s", j->asked.disk);
	if (conf->clusters[h->cluster].ha == HA_BY_PACEMAKER &&
	    j->draft != NULL)
		verb_warn(out,
		    "Add new hosts to Corosync and Pacemaker yourself.");
	if (h->is_first)
		verb_warn(out, "The new configuration goes into %s.", h->path);
	else if (out->plan.n == 0 && out->warning[0] == '\0')
		verb_warn(out, "Nothing to do.");
	out->incomplete |= j->incomplete;
}

/* On a host, the steps for HA change the file themselves. */
static int
plan_rest(struct verb_result *out, const struct joining *j, struct newnodes *n,
    const struct model *m, struct err *err)
{
	if (j->draft != NULL)
		nicfilter_renew(&out->plan, model_conf(m), m);
	if (n->any) {
		n->ha.stack.conf = model_conf(m);
		buf_init(&n->ha.warnings, sizeof out->warning);
		haplan_join(&out->plan, &n->ha);
		if (n->ha.warnings.len > 0)
			verb_warn(out, "%.*s", (int)n->ha.warnings.len - 1,
			    n->ha.warnings.p);
		buf_free(&n->ha.warnings);
		if (askfences_store(&n->fences, model_conf(m), err) != 0)
			return -1;
		if (conf_self(model_conf(m)) != CONF_NO_HOST)
			return 0;
	}
	if (j->draft == NULL)
		return 0;
	return settings_plan(out, j->draft, j->members->host, m, err);
}

static int
plan(struct order *o, struct newhosts *h, struct newnodes *n,
    const struct program_options *supply, const struct model *m)
{
	struct verb_result *out = &o->built;
	struct joining *j = &h->joining;
	struct err err = { 0 };

	plan_init(&out->plan);
	out->plan.seed = o->call->seed;
	out->plan.title = h->named.n > 1 ?
	    x_asprintf("add %zu hosts", h->named.n) :
	    x_asprintf("add the host %s", h->named.hosts->name);
	buf_init(&j->warnings, sizeof out->warning - 1);
	if (joining_plan(&out->plan, j, m, &err) != 0 ||
	    plan_rest(out, j, n, m, &err) != 0) {
		verb_fail(&err);
		fputs(j->warnings.len > 0 ? j->warnings.p : "", stderr);
	} else {
		explain(out, h, model_conf(m));
		program_options_warn(out, supply);
	}
	buf_free(&j->warnings);
	o->plan = out->plan;
	o->nplanned = o->plan.n;
	plan_init(&out->plan);
	return (int)err.kind;
}

/* A failed login between hosts may need a setting, and so a configuration. */
static int
run_job(struct order *o, const struct newhosts *h, struct session *s)
{
	struct verb_act_end end = { .failed = REQ_NONE };
	struct err err = { 0 };
	int rc = verb_order_apply(o, s, false, &end);
	bool are_hosts = rc == 0 ||
	    (end.failed == REQ_TASK &&
		taskstep_of(&o->plan.steps[end.step].req)->id ==
		    TASKSTEP_HOST_TRUST);

	if (verb_call_flag(o->call, "--dry-run"))
		return rc;
	if (are_hosts && h->is_first &&
	    adhoc_save(h->path, &h->named, &err) != 0)
		return verb_fail(&err);
	if (verb_call_flag(o->call, "--json"))
		return rc;
	fflush(stdout);
	if (rc == 0)
		fputs("Next, run: xendeck doctor\n", stderr);
	else if (rc == ERR_FAILED || rc == ERR_UNKNOWN)
		fputs("xendeck: to continue, run the same command again\n",
		    stderr);
	return rc;
}

static int
apply(struct newhosts *h, const struct verb_call *call)
{
	struct order o = { .call = call };
	struct err err = { 0 };
	struct session s;
	struct newnodes nodes = { .any = false };
	struct program_options supply = { .is_refused = false };
	bool saved;
	int rc;

	if (newnodes_gather(&nodes, h, &err) != 0 ||
	    choose_programs(&supply, h, &nodes, call, &err) != 0 ||
	    newnodes_find_devices(&nodes, h, call->seed, &err) != 0) {
		rc = program_options_fail(&supply, &err);
		askfences_free(&nodes.fences, false);
		program_options_free(&supply);
		return rc;
	}
	verb_open(&h->ctx, &s, &h->conf);
	s.verbose = h->ctx.verbose;
	wiring_stay_local(&s.wiring);
	if (wiring_maintenance(&s.conf, s.model, &err) != 0)
		rc = verb_fail(&err);
	else if ((rc = plan(&o, h, &nodes, &supply, s.model)) == 0)
		rc = run_job(&o, h, &s);
	saved = rc == 0 && h->joining.draft != NULL &&
	    !verb_call_flag(call, "--dry-run");
	if (saved)
		forward_note_settings(&h->ctx);
	askfences_free(&nodes.fences,
	    saved && conf_self(&s.conf) == CONF_NO_HOST);
	if (rc == 0 && o.built.incomplete)
		rc = ERR_FAILED;
	order_free(&o);
	program_options_free(&supply);
	session_close(&s);
	return rc;
}

static int
run(const struct verb_ctx *ctx, const struct verb_call *call)
{
	struct newhosts h = { .ctx = *ctx };
	struct err err = { 0 };
	int rc;

	if (read_call(&h, call, &err) != 0)
		rc = verb_usage(call->verb, "%s", err.msg);
	else if ((rc = newhosts_gather(&h,
		      verb_call_option(call, "--cluster"))) == 0)
		rc = apply(&h, call);
	newhosts_free(&h);
	return rc;
}

const struct verb verb_host_add = {
	.name = "host add",
	.title = "Add a host",
	.operands = { { "SERVER", .type = IS_REPEATED } },
	.options = OPTIONS({ "--pool", "GROUP[/NAME]",
			       .help = "create a thin pool in this volume "
				       "group; auto: the only one" },
	    { "--disk", "DEVICE",
		.help = "create that group on this blank disk, where it is "
			"missing" },
	    { "--pool-size", "SIZE",
		.help = "by default 90 % of the free space" },
	    { "--dom0-memory", "SIZE",
		.help = "by default an eighth of the memory, from 3G to 8G" },
	    { "--bridge", "NAME|none", IS_CHOICE,
		.help = "by default that of the other hosts, or xenbr0" },
	    { "--forwarding",
		.help =
		    "for routed and NAT guests; no bridge without --bridge" },
	    { "--cluster", "NAME", IS_CLUSTER,
		.help =
		    "the cluster that they join, or the name of the first" },
	    OPTION_PACKAGE, OPTION_NO_AGENT, OPTION_YES, OPTION_DRY_RUN,
	    OPTION_JSON),
	.help = "set up Debian servers as Xen hosts, and add them",
	.details =
	    "Each server is [USER@]HOST[:PORT]. It gets what it lacks of "
	    "Xen, a bridge, a thin pool, its peers' SSH keys and a current "
	    "xendeck-agent, and reboots into Xen. The configuration is created "
	    "if there is "
	    "none. With HA on, it asks for the fence device, and joins "
	    "Corosync. After a failure, run the same command again.",
	.search = "install join new node provision",
	.callings = "join, join cluster, join host",
	.examples = "host add root@cs1 cs2 --pool vg0\n"
		    "host add root@cs3 --pool vg0 --disk /dev/sdb --dry-run",
	.run = run,
	.subjects = FOR_CLUSTER | FOR_HOST,
	.rare = true,
	.spawn = SPAWN_TERMINAL,
	.is_local = true,
	.hosts = HOSTS_OPERANDS,
};
