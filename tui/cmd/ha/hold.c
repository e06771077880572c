/* ha hold and ha resume. */
#include "core/base/mem.h"
#include "core/base/units.h"
#include "core/commands/task.h"
#include "core/model/mirror.h"
#include "core/model/notice.h"
#include "core/model/wanted.h"
#include "tui/call/form_fields.h"
#include "tui/session/hanode.h"

/* A hold in another journal than guard's would stop nothing. */
static int
check_guards(const struct plan *p, const struct model *m, struct err *err)
{
	const struct conf_cluster *missing = NULL;
	bool any = false;

	for (size_t i = 0; i < p->n; i++) {
		uint32_t cluster = p->steps[i].req.cluster;
		const struct conf_cluster *c =
		    &model_conf(m)->clusters[cluster];

		if (notice_find(m, NOTICE_GUARD, cluster, "") != NULL ||
		    c->ha == HA_ON_HOSTS)
			any = true;
		else if (missing == NULL || c->on_host_down == ON_AUTO)
			missing = c;
	}
	if (missing == NULL || (any && missing->on_host_down != ON_AUTO))
		return 0;
	return err_set(err, ERR_FAILED,
	    "no guard of cluster %s uses this journal, so a hold would not "
	    "reach it. Join the group xendeck, or use guard's \"journal\". If "
	    "guard is stopped, add --force",
	    missing->name);
}

static bool
has_fenced_mirror(const struct model *m, const char *cluster)
{
	FOR_EACH_HOST (h, m) {
		struct mirror_side side = { 0 };

		while (conf_about(model_conf(m), cluster, h->cluster) &&
		    mirror_next_side(&side, m, h->id))
			if (side.fenced)
				return true;
	}
	return false;
}

static void
await_copy(struct verb_result *out, const struct host *h, bool hold,
    const struct model *m)
{
	struct task t;

	if (h->health != HOST_LIVE && !(hold && h->health == HOST_STALE)) {
		if (hold && !notice_is_down(m, h))
			verb_warn(out,
			    "%s is unreachable, and may not learn of the hold",
			    h->name);
		return;
	}
	if (!hanode_runs_guard()) {
		verb_warn(out,
		    "No guard runs, so %s acts as before until one starts",
		    h->name);
		return;
	}
	task_init(&t, &out->plan, model_conf(m), h->id);
	task_step(&t, TASK_FINISH, TASKSTEP_AWAIT_COPY, "confirm %s",
	    hold ? "the hold" : "the end of the hold");
	task_add(&out->plan, &t, "%s", out->plan.title);
}

/* Each host's fence agent reads the hold in its own copy of the journal, and
 * the operator's next command may take the network down. */
static void
await_copies(struct verb_result *out, const char *name, bool hold,
    const struct model *m)
{
	const struct conf *conf = model_conf(m);
	const uint32_t self = conf_self(conf), cluster = conf_ha_cluster(conf);
	const size_t decisions = out->plan.n;

	if (self == CONF_NO_HOST || cluster == CONF_NO_CLUSTER ||
	    !conf_about(conf, name, cluster) || decisions == 0)
		return;
	FOR_EACH_HOST (h, m)
		if (h->cluster == cluster && h->id != self &&
		    !conf_is_server(conf, h->id))
			await_copy(out, h, hold, m);
	plan_require(&out->plan, decisions);
}

static int
plan_switch(struct verb_result *out, bool hold, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	const struct conf *conf = model_conf(m);
	const char *name = call->args.n > 0 ? call->args.v[0] : NULL;
	const char *duration = verb_call_option(call, "--for");
	int64_t ms = 0;

	if (duration != NULL &&
	    (units_parse_ms(&ms, duration) != 0 || ms < 1000 ||
		ms > NOTICE_LASTING_MS))
		return err_set(err, ERR_USAGE, "--for needs a time such as 2h");
	if (name != NULL && conf_find_cluster(conf, name) == CONF_NO_CLUSTER)
		return err_set(err, ERR_USAGE,
		    "expected the name of one cluster, or none for all");
	out->harmless = true;
	out->plan.title = x_strdup(hold ? "put HA on hold" : "resume HA");
	for (uint32_t i = 0; i < conf->nhosts; i++) {
		struct request r;

		if (!hold && conf_about(conf, name, conf->hosts[i].cluster) &&
		    wanted_is_halting(m, model_host(m, i)))
			return err_set(err, ERR_REFUSED,
			    "%s is about to power off; to cancel that, run "
			    "xendeck cluster start",
			    conf->hosts[i].name);
		request_init(&r, hold ? REQ_HOLD : REQ_UNHOLD);
		r.host = i;
		if (ms > 0)
			r.value = ms / 1000;
		r.cluster = conf->hosts[i].cluster;
		if ((i == 0 || conf->hosts[i - 1].cluster != r.cluster) &&
		    conf_about(conf, name, r.cluster) &&
		    (name != NULL || !conf->clusters[r.cluster].read_only))
			plan_add(&out->plan, &r, out->plan.title);
	}
	if (hold && has_fenced_mirror(m, name))
		verb_warn(out,
		    "If a host hangs or is cut off during the hold, mirrored "
		    "VMs on its peer stall until you run: xendeck failover "
		    "HOST");
	if (hold && verb_call_option(call, "--force") == NULL &&
	    check_guards(&out->plan, m, err) != 0)
		return -1;
	await_copies(out, name, hold, m);
	return 0;
}

static int
plan_hold(struct verb_result *out, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	return plan_switch(out, true, call, m, err);
}

static int
plan_resume(struct verb_result *out, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	return plan_switch(out, false, call, m, err);
}

static const struct verb_option hold_options[] = {
	{ "--for", "TIME", .help = "resume automatically after this time" },
	{ "--force", .help = "hold even if no guard is running" },
	{ .name = NULL },
};

const struct verb verb_ha_hold = {
	.name = "ha hold",
	.also = ALSO("ha pause"),
	.title = "Suspend automatic failover",
	.operands = { { "CLUSTER", .type = IS_CLUSTER | IS_OPTIONAL } },
	.options = hold_options,
	.help = "suspend automatic failover",
	.details = "Fails if no guard uses this journal.",
	.callings = "pause ha",
	.examples = "ha hold berlin --for 2h",
	.plan = plan_hold,
	.subjects = FOR_CLUSTER,
};

const struct verb verb_ha_resume = {
	.name = "ha resume",
	.title = "Resume automatic failover",
	.operands = { { "CLUSTER", .type = IS_CLUSTER | IS_OPTIONAL } },
	.help = "resume automatic failover",
	.examples = "ha resume berlin",
	.plan = plan_resume,
	.subjects = FOR_CLUSTER,
};
