/* ha enable and ha disable. Their session has the settings that the job saves
 * at its end, so the console starts them as processes of their own. */
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "core/base/mem.h"
#include "core/commands/task.h"
#include "core/config/confedit.h"
#include "core/hosts/haplan.h"
#include "core/planner/prospect.h"
#include "core/safety/safety.h"
#include "tui/call/form_fields.h"
#include "tui/cli/forward.h"
#include "tui/cli/verb_order.h"
#include "tui/cmd/ha/enable_fence_prompt.h"
#include "tui/cmd/ha/enable_verify_prompt.h"
#include "tui/cmd/host/program_options.h"
#include "tui/session/hahosts.h"
#include "tui/session/hanode.h"
#include "tui/session/settings.h"

struct switching {
	const struct verb_call *call;
	bool on, adopts;
	struct haplan ha;
	struct conf theirs; /* the hosts' settings */
	bool saves;         /* the draft, on this machine */
	bool unsaved;       /* the user must paste the settings */
	bool restricts;     /* it sets fence_verified_only */
	struct askfences fences;
	struct verify_guests guests;
	struct program_options supply;
	struct buf changes;
	struct arena mem;
	struct err err;
};

void
verb_ha_switch(struct buf *changes, const struct conf_cluster *c, bool on)
{
	char *entry = x_asprintf("cluster.%s", c->name);

	confedit_add(changes, entry, "ha", on ? "hosts" : NULL);
	if (on || c->on_host_down == ON_AUTO)
		confedit_add(changes, entry, "on_host_down",
		    on ? "auto" : NULL);
	x_free(entry);
}

/* --- Before the session --- */

static int
survey(struct switching *w)
{
	const char *down = verb_call_option(w->call, "--confirm-down");
	struct hastack *stack = &w->ha.stack;

	for (size_t i = 0; i < stack->n; i++) {
		const char *name = hastack_host(stack, i)->name;

		if (hanode_survey(stack, i, &w->mem, &w->err) == 0) {
			if (w->on && hastack_check(stack, i, &w->err) != 0)
				return -1;
		} else if (w->on || w->err.kind != ERR_UNREACHABLE) {
			return -1;
		} else if (down == NULL || strcmp(down, name) != 0) {
			return err_set(&w->err, ERR_UNREACHABLE,
			    "%s is unreachable. Make sure that it is off, then "
			    "add "
			    "--confirm-down %s",
			    name, name);
		}
	}
	return 0;
}

static int
choose_programs(struct switching *w)
{
	const struct hastack *stack = &w->ha.stack;

	program_options_read(&w->supply, w->call, stack->conf);
	for (uint32_t i = 0; i < stack->n; i++)
		programs_want(&w->supply.programs, stack->conf,
		    stack->first + i, true,
		    !verb_call_flag(w->call, "--no-agent"));
	w->ha.programs = &w->supply.programs;
	return program_options_choose(&w->supply, stack->conf, &w->err);
}

static int
align(struct switching *w, struct conf *conf)
{
	int rc = hahosts_align(conf, &w->theirs, &w->changes, NULL, &w->err);

	w->ha.theirs = &w->theirs;
	for (size_t i = 0; rc == 0 && w->changes.len > 0 && i < conf->nhosts;
	     i++)
		verb_trust_offer(&conf->hosts[i]);
	return rc;
}

/* Whether the hosts are to get settings that may not lack fence_verified_only.
 * Those of a cluster that an earlier release has set up stay without it, so
 * that an upgrade disarms nothing. */
static bool
needs_restriction(const struct switching *w)
{
	const uint32_t theirs = conf_ha_cluster(&w->theirs);

	if (!w->on || w->adopts)
		return false;
	if (!w->ha.was_enabled ||
	    (w->ha.replace && theirs != CONF_NO_CLUSTER &&
		w->theirs.clusters[theirs].fence_verified_only))
		return true;
	for (size_t i = 0; i < w->ha.stack.n; i++)
		if (server_has(&w->ha.stack.nodes[i], "stack", "versions"))
			return false;
	return true;
}

static int
draft(struct switching *w, struct conf *conf)
{
	struct hastack *stack = &w->ha.stack;
	const struct conf_cluster *c;

	if (conf->fixed != NULL)
		return err_set(&w->err, ERR_REFUSED, "%s", conf->fixed);
	if (align(w, conf) != 0 || hastack_init(stack, conf, &w->err) != 0 ||
	    safety_writable(conf, stack->cluster, &w->err) != 0)
		return -1;
	c = &conf->clusters[stack->cluster];
	if (c->ha == HA_BY_PACEMAKER)
		return err_set(&w->err, ERR_REFUSED,
		    "Pacemaker manages the VMs of %s itself", c->name);
	if (survey(w) != 0) {
		if (w->changes.len > 0 && w->err.kind == ERR_UNREACHABLE)
			fputs("xendeck: the cluster has other hosts now. If "
			      "this machine cannot log in to all, run this on "
			      "a host\n",
			    stderr);
		return -1;
	}
	if (w->on && choose_programs(w) != 0)
		return -1;
	w->ha.was_enabled = c->ha == HA_ON_HOSTS;
	w->adopts = haplan_adopts(&w->ha);
	if (w->on && w->adopts && hahosts_fetch(&w->theirs, conf, &w->err) != 0)
		return -1;
	if (w->on && (!w->ha.was_enabled || w->ha.replace) && !w->ha.manual &&
	    !w->adopts && isatty(STDIN_FILENO) &&
	    askfences_ask(&w->fences, &w->changes, stack, w->call->seed,
		&w->err) != 0)
		return -1;
	w->ha.manual |= w->fences.has_none;
	if (w->on != w->ha.was_enabled ||
	    (w->on && !w->adopts && c->on_host_down != ON_AUTO))
		verb_ha_switch(&w->changes, c, w->on);
	w->restricts = needs_restriction(w) &&
	    hahosts_restrict_fencing(&w->changes, c, conf);
	w->saves = w->changes.len > 0;
	if (w->on && !w->ha.replace)
		hahosts_keep_fence_delay(&w->changes, c, &w->theirs);
	if (w->changes.len == 0)
		return 0;
	w->ha.draft = w->changes.p;
	return settings_draft(conf, conf, w->ha.draft, &w->err);
}

/* --- The job --- */

static int
add_steps(struct verb_result *out, struct switching *w, struct session *s)
{
	if (wiring_maintenance(&s->conf, s->model, &w->err) != 0)
		return -1;
	if (!w->on) {
		wiring_stay_local(&s->wiring);
		return haplan_disable(&out->plan, &w->ha, &w->err);
	}
	s->brief = s->calm = true;
	session_await(s, NEED_DEFS);
	prospects_note_now(s->model);
	wiring_stay_local(&s->wiring);
	return haplan_enable(&out->plan, &w->ha, s->model, &w->err);
}

/* On a host, the steps themselves change the file. */
static int
plan(struct order *o, struct switching *w, struct session *s)
{
	struct verb_result *out = &o->built;
	int rc;

	plan_init(&out->plan);
	out->plan.seed = w->call->seed;
	rc = add_steps(out, w, s);
	if (rc == 0 && w->saves && conf_self(&s->conf) == CONF_NO_HOST)
		rc = settings_plan(out, w->ha.draft, w->ha.stack.first,
		    s->model, &w->err);
	if (rc == 0) {
		verb_warn(out, "%.*s", (int)w->ha.warnings.len - 1,
		    w->ha.warnings.p);
		program_options_warn(out, &w->supply);
	}
	o->plan = out->plan;
	o->nplanned = o->plan.n;
	plan_init(&out->plan);
	return rc;
}

static int
apply(struct switching *w, const struct verb_ctx *ctx, struct conf *conf)
{
	struct order o = { .call = w->call };
	struct session s;
	int rc;

	verb_open(ctx, &s, conf);
	conf_init(conf);
	s.verbose = ctx->verbose;
	w->ha.stack.conf = &s.conf;
	if (plan(&o, w, &s) != 0 ||
	    askfences_store(&w->fences, &s.conf, &w->err) != 0)
		rc = verb_fail(&w->err);
	else if ((rc = verb_order_apply(&o, &s, false, NULL)) == ERR_FAILED ||
	    rc == ERR_UNKNOWN)
		fputs("xendeck: to continue, run the same command again\n",
		    stderr);
	else if (rc == 0 && o.built.incomplete)
		rc = ERR_FAILED;
	w->unsaved = o.built.incomplete;
	if (rc == 0 && w->on)
		enable_verify_find_guests(&w->guests, s.model);
	order_free(&o);
	session_close(&s);
	return rc;
}

static bool
can_ask(const struct verb_call *call)
{
	return isatty(STDIN_FILENO) && !verb_call_flag(call, "--yes") &&
	    !verb_call_flag(call, "--json");
}

static int
run(const struct verb_ctx *ctx, const struct verb_call *call, bool on)
{
	struct switching w = { call, on,
		.ha.manual = verb_call_flag(call, "--manual"),
		.ha.replace = verb_call_flag(call, "--replace-settings") };
	struct conf conf;
	bool done, on_host;
	int rc;

	if (ctx->demo)
		return verb_usage(call->verb, "it needs real hosts");
	conf_init(&conf);
	conf_init(&w.theirs);
	buf_init(&w.changes, BUF_UNLIMITED);
	buf_init(&w.ha.warnings, BUF_UNLIMITED);
	rc = verb_conf(ctx, &conf);
	on_host = conf_self(&conf) != CONF_NO_HOST;
	if (rc == 0)
		rc = draft(&w, &conf) == 0 ?
		    apply(&w, ctx, &conf) :
		    program_options_fail(&w.supply, &w.err);
	done = rc == 0 && !verb_call_flag(call, "--dry-run");
	if (done && (w.ha.replace || w.saves))
		forward_note_settings(ctx);
	askfences_free(&w.fences, done || w.unsaved || (on_host && rc != 0));
	if (done && w.on && can_ask(call))
		rc = enable_verify_prompt(ctx, &w.guests);
	else if (done && w.restricts)
		enable_verify_remind(ctx);
	words_free(&w.guests.names);
	program_options_free(&w.supply);
	buf_free(&w.ha.warnings);
	buf_free(&w.changes);
	arena_free(&w.mem);
	conf_free(&w.theirs);
	conf_free(&conf);
	return rc;
}

static int
run_enable(const struct verb_ctx *ctx, const struct verb_call *call)
{
	return run(ctx, call, true);
}

static int
run_disable(const struct verb_ctx *ctx, const struct verb_call *call)
{
	return run(ctx, call, false);
}

static int
plan_sync(struct verb_result *out, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	uint32_t host;
	struct task t;

	if (verb_call_host(&host, call->args.v[0], m, err) != 0)
		return -1;
	if (model_host(m, host)->cluster != conf_ha_cluster(model_conf(m)))
		return err_set(err, ERR_REFUSED,
		    "%s has no settings of its own; see xendeck ha enable",
		    call->args.v[0]);
	task_init(&t, &out->plan, model_conf(m), host);
	STEP_PUT(&task_step(&t, TASK_PREPARE, TASKSTEP_HA_SETUP,
		     "copy its " CONF_HA_FOLDER " to all hosts")
		      ->args,
	    .part = "choose");
	task_add(&out->plan, &t, "copy the settings of %s", call->args.v[0]);
	verb_warn(out,
	    "The other hosts keep each file that differs as NAME.old.");
	return 0;
}

const struct verb verb_ha_enable = {
	.name = "ha enable",
	.title = "Enable automatic failover",
	.options = OPTIONS({ "--manual",
			       .help = "accept hosts without a fence device" },
	    { "--replace-settings",
		.help = "overwrite the hosts' settings with this machine's" },
	    OPTION_PACKAGE, OPTION_NO_AGENT, OPTION_YES, OPTION_DRY_RUN,
	    OPTION_JSON),
	.help = "let the hosts fail over without another machine",
	.details =
	    "Sets up Corosync and Pacemaker, which fence a lost host and run "
	    "guard on a surviving one. It asks for missing fence devices. HA "
	    "is armed once each device is verified; at a terminal, it leads "
	    "through that test. A host without a device needs --manual, and "
	    "fails over only when you confirm that it is off. Run ha enable "
	    "again after a failure, for a reinstalled host, or to install a "
	    "new xendeck and agent. Where this machine's programs do not run, "
	    "a host builds them.",
	.search = "high availability corosync cluster",
	.callings = "enable high availability, setup ha, add ha",
	.examples = "ha enable\nha enable --manual",
	.run = run_enable,
	.subjects = FOR_CLUSTER,
	.rare = true,
	.spawn = SPAWN_TERMINAL,
	.is_local = true,
};

const struct verb verb_ha_disable = {
	.name = "ha disable",
	.title = "Disable automatic failover",
	.options = OPTIONS({ "--confirm-down", "HOST", IS_HOST | IS_REPEATED,
			       .help =
				   "skip this unreachable host, which is off" },
	    { "--replace-settings",
		.help =
		    "go on with this machine's rules instead of the hosts'" },
	    OPTION_YES, OPTION_DRY_RUN, OPTION_JSON),
	.help = "undo ha enable, and leave the VMs running",
	.examples = "ha disable",
	.run = run_disable,
	.subjects = FOR_CLUSTER,
	.rare = true,
	.spawn = SPAWN_TERMINAL,
	.is_local = true,
};

const struct verb verb_ha_sync = {
	.name = "ha sync",
	.title = "Give all hosts the same settings",
	.operands = { OPERAND_HOST },
	.help = "give all hosts the settings of this one",
	.details = "Guard copies changes by itself. This is for settings that "
		   "were changed on two hosts.",
	.examples = "ha sync adler",
	.plan = plan_sync,
	.subjects = FOR_HOST,
	.rare = true,
};
