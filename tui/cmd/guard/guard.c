/* guard: starts the daemon of tui/guard. */
#include "core/safety/safety.h"
#include "tui/cli/verb.h"
#include "tui/guard/daemon.h"

extern const struct verb verb_guard;

static int
read_conf(const struct daemon_options *o, struct conf *conf)
{
	const char *only = o->only;
	struct err err = { 0 };
	int rc = verb_conf(o->arg, conf);

	if (rc == 0 && only != NULL &&
	    conf_find_cluster(conf, only) == CONF_NO_CLUSTER)
		rc = verb_usage(&verb_guard, "no cluster is called '%s'", only);
	if (rc == 0 && conf->read_only && !o->monitor_only && !o->reloaded &&
	    safety_writable(conf, 0, &err) != 0)
		rc = verb_fail(&err);
	if (rc != 0)
		conf_free(conf);
	return rc;
}

static int
run(const struct verb_ctx *ctx, struct daemon_options o)
{
	o.demo = !verb_keeps(ctx);
	o.read_conf = read_conf;
	o.fail = verb_fail;
	o.dryrun = verb_dryrun;
	o.arg = ctx;
	return daemon_run(o);
}

int
verb_guard_run(const struct verb_ctx *ctx, enum guard_role role)
{
	return run(ctx,
	    (struct daemon_options){ .monitor_only = role == GUARD_STAND_IN,
		.reloaded = true,
		.role = role });
}

static int
run_guard(const struct verb_ctx *ctx, const struct verb_call *call)
{
	return run(ctx,
	    (struct daemon_options){
		.only = verb_call_option(call, "--cluster"),
		.monitor_only = verb_call_flag(call, "--monitor-only") });
}

const struct verb verb_guard = {
	.name = "guard",
	.verb = "run",
	.title = "Run the daemon",
	.options = OPTIONS(OPTION_CLUSTER,
	    { "--monitor-only",
		.help = "run checks and alarms, but act on no VM" }),
	.help = "run the daemon for failover, checks, alarms and backups",
	.examples = "guard\n"
		    "guard --monitor-only",
	.run = run_guard,
	.is_local = true,
	.hosts = HOSTS_CONFIGURED,
};
