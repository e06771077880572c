/* update: a rolling update of hosts. */
#include <stdio.h>
#include <string.h>

#include "core/base/mem.h"
#include "core/base/words.h"
#include "core/hosts/update.h"
#include "core/planner/fleet_model.h"
#include "core/pools/privacy.h"
#include "tui/call/form_fields.h"
#include "tui/cmd/host/update_moves.h"

enum { COMMAND_MAX = 900 };

static int
name_hosts(bool *chosen, const struct verb_call *call, const struct model *m,
    struct err *err)
{
	const struct conf *conf = model_conf(m);
	const char *cluster = verb_call_option(call, "--cluster");

	if (cluster != NULL &&
	    conf_find_cluster(conf, cluster) == CONF_NO_CLUSTER)
		return err_set(err, ERR_USAGE, "no cluster is called '%.100s'",
		    cluster);
	if (call->args.n == 0 && cluster == NULL && conf->nclusters > 1)
		return err_set(err, ERR_USAGE,
		    "name the hosts, or choose a cluster with --cluster");
	for (uint32_t i = 0; call->args.n == 0 && i < conf->nhosts; i++)
		chosen[i] = conf_about(conf, cluster, conf->hosts[i].cluster);
	for (size_t i = 0; i < call->args.n; i++) {
		uint32_t host;

		if (verb_call_host(&host, call->args.v[i], m, err) != 0)
			return -1;
		chosen[host] = true;
	}
	return 0;
}

static int
read_options(struct update *u, const struct verb_call *call, struct err *err)
{
	*u = (struct update){ .command = verb_call_option(call, "--run"),
		.if_needed = verb_call_flag(call, "--if-needed"),
		.with_disks = verb_call_flag(call, "--with-disks"),
		.no_encrypt = verb_call_flag(call, "--no-encrypt"),
		.cold = verb_call_flag(call, "--cold") };
	if (verb_call_choice(&u->stuck, call, "--stuck", "block|shutdown|save",
		err) != 0)
		return -1;
	if (u->stuck == NULL)
		u->stuck = "block";
	if (u->command != NULL &&
	    (u->command[0] == '\0' || strlen(u->command) > COMMAND_MAX))
		return err_set(err, ERR_USAGE,
		    "--run: expected a command of 1 to %d bytes", COMMAND_MAX);
	return 0;
}

static void
describe(struct verb_result *out, const struct update *u, const struct model *m)
{
	struct buf text;
	size_t unfinished = 0;

	buf_init(&text, sizeof out->warning - 1);
	buf_puts(&text,
	    out->plan.n == 0 ? "No host needs a reboot." :
			       "Each host is emptied and rebooted in turn. The "
			       "job stops at the first failure.");
	for (uint32_t i = 0; i < model_nhosts(m); i++)
		if (u->chosen[i] &&
		    updatemark_is_unfinished(model_host(m, i), m))
			buf_printf(&text, "%s%s",
			    unfinished++ > 0 ?
				", " :
				"\nAn earlier update is unfinished on ",
			    model_host(m, i)->name);
	if (unfinished > 0)
		buf_puts(&text,
		    u->if_needed ? "." :
				   ". To skip what is done, add --if-needed.");
	snprintf(out->warning, sizeof out->warning, "%s", text.p);
	buf_free(&text);
}

/* As far as is known without asking the hosts. */
static void
warn_of_stuck(struct verb_result *out, const struct update *u, uint32_t cluster,
    const struct model *m)
{
	enum { NAMED = 5 };
	size_t n = 0;
	struct fleet f;

	fleet_of_model(&f, m, cluster);
	for (size_t i = 0; i < f.nvms; i++) {
		const struct fleet_vm *vm = &f.vms[i];

		if (vm->at != FLEET_NONE && u->chosen[f.hosts[vm->at].id] &&
		    !vm->live && !(u->cold && vm->cold) && n++ < NAMED)
			verb_warn(out,
			    "%s cannot migrate live, so the job would stop at "
			    "%s.",
			    vm->name, f.hosts[vm->at].name);
	}
	if (n > 0)
		verb_warn(out, "For %zu such VM%s, use --cold or --stuck.", n,
		    words_plural(n));
	fleet_free(&f);
}

/* Only the job finds out which VMs cannot move. */
static void
declare_saves(struct plan *p, const struct update *u, const struct model *m)
{
	FOR_EACH_VM (vm, m)
		if (vm->ncopies > 0 && u->chosen[vm->host])
			privacy_check_memory(&p->risks, vm, vm->host, NULL, m);
}

static int
plan(struct verb_result *out, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	bool *chosen = x_calloc(model_nhosts(m), sizeof *chosen);
	struct update u;
	int rc = -1;

	if (read_options(&u, call, err) == 0 &&
	    name_hosts(chosen, call, m, err) == 0) {
		u.chosen = chosen;
		rc = update_plan(&out->plan, &u, m, err);
	}
	if (rc == 0)
		describe(out, &u, m);
	if (rc == 0 && out->plan.n > 0 && strcmp(u.stuck, "save") == 0)
		declare_saves(&out->plan, &u, m);
	if (rc == 0 && out->plan.n > 0 && u.command != NULL &&
	    strcmp(u.stuck, "block") != 0)
		verb_warn(out,
		    "The command runs while the VMs that cannot move are off. "
		    "If one is the host's router or resolver, download first.");
	for (uint32_t i = 0;
	     rc == 0 && out->plan.n > 0 && i < model_conf(m)->nclusters; i++)
		if (strcmp(u.stuck, "block") == 0)
			warn_of_stuck(out, &u, i, m);
	x_free(chosen);
	return rc;
}

static const struct verb_field fields[] = {
	{ "Command", .option = "--run", .initial = "apt-get dist-upgrade",
	    .help = "what runs on each host before its reboot" },
	{ "If needed", .option = "--if-needed" },
	{ "Local disks", .option = "--with-disks" },
	{ "Cold moves", .option = "--cold" },
	{ "Stuck VMs", .option = "--stuck", .initial = "block",
	    .words = "block|shutdown|save" },
	{ .label = NULL },
};

const struct verb verb_update = {
	.name = "update",
	.also = ALSO("cluster update"),
	.title = "Update and reboot hosts",
	.operands = { { "HOST", .type = IS_HOST | IS_REPEATED | IS_OPTIONAL } },
	.options = OPTIONS(OPTION_CLUSTER,
	    { "--run", "COMMAND",
		.help =
		    "run this on each host instead of apt-get dist-upgrade" },
	    { "--if-needed",
		.help =
		    "only hosts with an unfinished update or a reboot due" },
	    OPTION_WITH_DISKS,
	    { "--cold",
		.help = "move VMs that cannot migrate live, with a shutdown" },
	    { "--stuck", "block|shutdown|save", IS_CHOICE,
		.help =
		    "what to do about VMs that cannot move; default: block" },
	    OPTION_NO_ENCRYPT),
	.help = "update and reboot hosts, one at a time",
	.details = "It empties a host, runs the command, reboots it, and moves "
		   "its VMs back. Without hosts it takes the whole cluster.",
	.misuse = { "--all -a", "without a HOST, it updates all" },
	.callings = "update, upgrade, patch, apt, reboot host, rolling "
		    "update, rolling reboot, packages",
	.examples = "update --cluster berlin --dry-run\n"
		    "update adler --run 'apt-get -y install xen-system-amd64' "
		    "--dry-run",
	.plan = plan,
	.forecast = update_moves_forecast,
	.wants = WANT_POOLS,
	.subjects = FOR_CLUSTER | FOR_HOST,
	.fields = &(const struct verb_form){ "Update hosts", .fields = fields },
};
