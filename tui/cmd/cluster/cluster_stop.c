/* cluster stop. A battery does not wait, so this is a series of short jobs,
 * each with a share of the time that is left, and it goes on whatever fails.
 * Only --deadline lets it kill a VM. */
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "core/base/mem.h"
#include "core/ha/halt.h"
#include "core/model/libvirt.h"
#include "tui/call/form_fields.h"
#include "tui/cli/verb.h"
#include "tui/cli/verb_order.h"
#include "tui/cmd/cluster/cluster_start.h"
#include "tui/cmd/vm/verb_act.h"
#include "tui/session/waiting.h"
#include "tui/session/work.h"
#include "tui/term/service.h"

enum {
	DEFAULT_MS = 5 * 60 * 1000,
	LEAST_MS = 30000,
	MOST_MS = 86400000,
	JOB_MS = 10000,   /* at least, for a job without VMs to wait for */
	ROUND_MS = 10000, /* in less time, no round is begun */
	ASK_AGAIN_MS = 30000,
	LOOK_MS = 500,
	TEXT_BYTES = 4000,
};

struct stopping {
	const struct verb_call *call;
	struct session s;
	uint32_t cluster;
	int64_t deadline_ms;
	struct mono end; /* of the time for VMs and rounds */
	bool follows;    /* another caller came first */
	bool kills;      /* the operator has given the deadline */
};

static volatile sig_atomic_t interrupted;

static void
on_interrupt(int signo)
{
	(void)signo;
	interrupted = 1;
}

static int64_t
job_ms(const struct stopping *x)
{
	return x->deadline_ms / 10 > JOB_MS ? x->deadline_ms / 10 : JOB_MS;
}

static void
start_clock(struct stopping *x)
{
	x->end = mono_add_ms(loop_now(), x->deadline_ms - job_ms(x));
}

static int64_t
left_ms(const struct stopping *x)
{
	return mono_before(loop_now(), x->end) ?
	    mono_diff_ms(x->end, loop_now()) :
	    0;
}

/* Frees the plan. */
static int
apply(struct stopping *x, struct plan *p, const char *title, int64_t limit_ms)
{
	struct verb_act_end end = { .failed = REQ_NONE };
	int rc = ERR_UNREACHABLE;

	x_replace(&p->title, title);
	if (p->n > 0)
		rc = verb_act_carry_out(&x->s, p, true, limit_ms, &end);
	if (end.interrupted)
		interrupted = 1;
	plan_free(p);
	return rc;
}

/* False once `cluster start` has ended the stop. */
static bool
is_in_effect(struct stopping *x)
{
	struct err err;

	wiring_maintenance(&x->s.conf, x->s.model, &err);
	for (uint32_t i = 0; i < x->s.conf.nhosts; i++) {
		const struct host *h = model_host(x->s.model, i);

		if (notice_find(x->s.model, NOTICE_HALT, x->cluster, h->name) !=
		    NULL)
			return true;
	}
	return false;
}

static bool
goes_on(struct stopping *x)
{
	return !interrupted && is_in_effect(x);
}

/* --- The stop --- */

static int
count_stages(const struct stopping *x, int stage)
{
	int n = 1;

	while ((stage = halt_next_stage(x->s.model, x->cluster, stage)) !=
	    HALT_NO_STAGE)
		n++;
	return n;
}

static void
ask_guests(struct stopping *x, int stage)
{
	struct plan p;

	plan_init(&p);
	halt_plan_stage(&p, x->s.model, x->cluster, stage, HALT_ALL_STAGES);
	apply(x, &p, "stop the cluster's VMs", job_ms(x));
	session_set_calm(&x->s, false);
}

/* A slow VM does not hold up the next stage for long, but has until the end.
 * The request is repeated for those that were booting, or have started since.
 */
static void
stop_stage(struct stopping *x, int stage)
{
	struct mono end =
	    mono_add_ms(loop_now(), left_ms(x) / count_stages(x, stage));
	struct mono again = loop_now();

	do {
		if (mono_reached(again, loop_now())) {
			ask_guests(x, stage);
			again = mono_add_ms(loop_now(), ASK_AGAIN_MS);
		}
		session_turn(&x->s, mono_add_ms(loop_now(), LOOK_MS));
	} while (halt_running(NULL, x->s.model, x->cluster, stage) > 0 &&
	    mono_before(loop_now(), end) && goes_on(x));
}

static void
list_storage(struct stopping *x)
{
	struct work *w = work_open(&x->s, false, NULL, NULL);

	if (w == NULL)
		return;
	work_inventory(w, &(struct inventory_want){ .parts = WANT_POOLS });
	while (work_probing(w) > 0 && left_ms(x) > ROUND_MS && !interrupted) {
		struct mono next = mono_add_ms(loop_now(), LOOK_MS);

		work_turn(w, &next);
		session_turn(&x->s, next);
	}
	work_close(w);
}

/* A round that the power cuts short leaves the replica as it was. */
static void
send_last_round(struct stopping *x)
{
	struct buf refused = BUF_INIT(TEXT_BYTES);
	struct plan p;

	if (left_ms(x) > ROUND_MS)
		list_storage(x);
	if (interrupted)
		return;
	if (left_ms(x) <= ROUND_MS) {
		fputs("xendeck: warning: no time for a last round\n", stderr);
		return;
	}
	plan_init(&p);
	p.seed = x->call->seed;
	halt_plan_rounds(&p, &refused, x->s.model, x->cluster);
	verb_order_print_lines("warning: ", refused.p);
	buf_free(&refused);
	apply(x, &p, "send the last round", left_ms(x));
}

static int
power_off(struct stopping *x)
{
	struct buf names = BUF_INIT(TEXT_BYTES);
	struct plan p;
	size_t late;
	int rc;

	late = halt_running(&names, x->s.model, x->cluster, 1);
	if (late > 0 && x->kills)
		fprintf(stderr,
		    "xendeck: killing what did not shut down in time: %s\n",
		    names.p);
	else if (late > 0)
		fprintf(stderr,
		    "xendeck: the hosts stay on, and HA on hold, as these VMs "
		    "still run: %s\n"
		    "xendeck: repeat this command, with --deadline to kill "
		    "them, or undo it with: xendeck cluster start\n",
		    names.p);
	buf_free(&names);
	/* All of them: such a VM may need another host's disks. */
	if (late > 0 && !x->kills)
		return ERR_FAILED;
	plan_init(&p);
	halt_plan_off(&p, x->s.model, x->cluster, true);
	rc = apply(x, &p, "power the hosts off", 2 * job_ms(x));
	return rc == 0 && late > 0 ? ERR_FAILED : rc;
}

static int
cancel(struct stopping *x)
{
	struct buf names = BUF_INIT(TEXT_BYTES);
	struct plan p;
	int rc = 0;

	plan_init(&p);
	if (is_in_effect(x))
		halt_plan_cancel(&p, x->s.model, x->cluster);
	halt_put_stopped(&names, x->s.model, x->cluster);
	if (p.n > 0)
		rc = apply(x, &p, "cancel the stop", 2 * job_ms(x));
	else
		plan_free(&p);
	fputs(rc == 0 ? "xendeck: the stop is cancelled, but a VM that was "
			"asked to shut down still does so\n" :
			"xendeck: the hosts may still power off; run: xendeck "
			"cluster start\n",
	    stderr);
	if (names.len > 0)
		fprintf(stderr, "xendeck: these VMs have stopped: %s\n",
		    names.p);
	if (rc == 0)
		fputs(verb_cluster_has_guard(x->s.model, x->cluster) ?
			"xendeck: guard starts them again\n" :
			"xendeck: to start them, run: xendeck cluster start\n",
		    stderr);
	buf_free(&names);
	return ERR_FAILED;
}

static int
stop(struct stopping *x)
{
	int stage = HALT_ALL_STAGES, rc;
	struct plan p;

	plan_init(&p);
	halt_plan_timers(&p, x->s.model, x->cluster,
	    (left_ms(x) + job_ms(x)) / 1000, x->kills);
	rc = apply(x, &p, "stop the cluster", job_ms(x));
	if (!is_in_effect(x))
		return rc != 0 ? rc : ERR_FAILED;
	while (goes_on(x) &&
	    (stage = halt_next_stage(x->s.model, x->cluster, stage)) !=
		HALT_NO_STAGE)
		stop_stage(x, stage);
	if (goes_on(x) && !x->follows &&
	    halt_has_replicas(x->s.model, x->cluster))
		send_last_round(x);
	if (goes_on(x))
		return power_off(x);
	if (!interrupted)
		fputs("xendeck: cluster start has cancelled the stop\n",
		    stderr);
	return ERR_FAILED;
}

/* Whether the stop that is under way may end too late for this caller. */
static bool
is_more_urgent(struct stopping *x)
{
	struct notice n = { NOTICE_HALT, x->cluster, .name = "" };

	return is_in_effect(x) && notice_step(x->s.model, &n) &&
	    notice_at_ms(&n) > loop_wall_ms() + left_ms(x) + 2 * job_ms(x);
}

/* Each host's UPS daemon may call at once. The others wait for the first, and
 * then repeat it, which finishes what a killed one has left. */
static int
await_turn(struct stopping *x)
{
	char *journal = wiring_journal_path(&x->s.conf, NULL), *path;
	struct err err;
	int fd;

	if (journal == NULL)
		return -1;
	path = x_asprintf("%s-halt-%u", journal, x->cluster);
	if ((fd = service_lock(path, &err)) < 0 && err.kind == ERR_REFUSED) {
		fputs("xendeck: waiting for another cluster stop\n", stderr);
		while ((fd = service_lock(path, &err)) < 0 && left_ms(x) > 0 &&
		    !interrupted && !is_more_urgent(x))
			session_turn(&x->s, mono_add_ms(loop_now(), LOOK_MS));
		x->follows = true;
	}
	if (fd >= 0)
		wiring_share_file(fd, path);
	x_free(path);
	x_free(journal);
	return fd;
}

/* --- The preview --- */

static void
warn_of_vms(struct verb_result *out, const struct model *m, uint32_t cluster)
{
	FOR_EACH_VM (vm, m) {
		if (vm->cluster != cluster || vm->ncopies == 0)
			continue;
		if (libvirt_manages(m, vm))
			verb_warn(out,
			    "%s is stopped too, but only libvirt can start it "
			    "again.",
			    vm->name);
		else if (!vm->defined && model_has_fresh_defs(m, vm->host))
			verb_warn(out,
			    "%s has no definition, so it cannot start again.",
			    vm->name);
	}
}

static void
describe(struct order *o, const struct stopping *x)
{
	const struct model *m = x->s.model;
	const struct notice *hold = notice_find(m, NOTICE_HOLD, x->cluster, "");
	const char *name = x->s.conf.clusters[x->cluster].name;
	int stage = HALT_ALL_STAGES;

	plan_init(&o->plan);
	o->plan.title = x_asprintf("stop the cluster %s", name);
	halt_plan_timers(&o->plan, m, x->cluster, x->deadline_ms / 1000,
	    x->kills);
	while ((stage = halt_next_stage(m, x->cluster, stage)) != HALT_NO_STAGE)
		halt_plan_stage(&o->plan, m, x->cluster, stage, stage);
	halt_plan_off(&o->plan, m, x->cluster, false);
	o->nplanned = o->plan.n;
	o->built.explains = true;
	snprintf(o->built.word, sizeof o->built.word, "%s", name);
	verb_preview(&o->built,
	    "Shuts down all VMs of %s, updates their replicas if there is "
	    "time, and powers the hosts off within %lld s. %s",
	    name, (long long)x->deadline_ms / 1000,
	    x->kills ? "A VM that still runs then is killed." :
		       "If a VM still runs then, they stay on.");
	if (!verb_cluster_has_guard(m, x->cluster))
		verb_warn(&o->built,
		    "No guard runs, so the VMs need xendeck cluster start.");
	else if (hold != NULL && strcmp(hold->text, NOTICE_BY_HALT) != 0)
		verb_warn(&o->built,
		    "HA is on hold, so the VMs need xendeck ha resume.");
	else
		verb_preview(&o->built,
		    "When the hosts are back, guard starts these VMs again.");
	warn_of_vms(&o->built, m, x->cluster);
	for (uint32_t i = 0; i < x->s.conf.nhosts; i++) {
		const struct host *h = model_host(m, i);

		if (h->cluster != x->cluster || h->link == LINK_LIVE ||
		    notice_host_is_down(m, h))
			continue;
		verb_warn(&o->built,
		    "%s is unreachable and is left as it is. Run this command "
		    "there too.",
		    h->name);
		o->built.incomplete = true;
	}
}

static int
confirm_and_stop(struct stopping *x, struct order *o)
{
	int lock, rc;

	if (!verb_call_flag(x->call, "--yes")) {
		if ((rc = verb_order_confirm(o, x->call->verb, &x->s)) != 0)
			return rc;
		start_clock(x);
	}
	/* The caller may be on a host or in a VM that stops first. */
	signal(SIGHUP, SIG_IGN);
	signal(SIGPIPE, SIG_IGN);
	sigaction(SIGINT, &(struct sigaction){ .sa_handler = on_interrupt },
	    NULL);
	lock = await_turn(x);
	rc = interrupted || (x->follows && !is_in_effect(x)) ? ERR_FAILED :
							       stop(x);
	if (interrupted)
		rc = cancel(x);
	if (lock >= 0)
		close(lock);
	return rc == 0 && o->built.incomplete ? ERR_UNREACHABLE : rc;
}

static int
preview_and_stop(struct stopping *x, bool demo)
{
	struct order o = { .call = x->call };
	struct waiting w;
	int rc = 0;

	waiting_begin(&w, &x->s, x->deadline_ms / 4);
	while (waiting_for_hosts(&w, NEED_DEFS, MONO_NEVER))
		continue;
	waiting_end(&w);
	describe(&o, x);
	verb_order_warn(&o, &x->s);
	if (o.plan.n == 0)
		rc = ERR_UNREACHABLE;
	else if (verb_call_flag(x->call, "--dry-run"))
		verb_act_print(&o.plan, &x->s);
	else if (demo)
		rc = verb_usage(x->call->verb, "the demo only has --dry-run");
	else
		rc = confirm_and_stop(x, &o);
	order_free(&o);
	return rc;
}

static int
run(const struct verb_ctx *ctx, const struct verb_call *call)
{
	struct stopping x = { call, .deadline_ms = DEFAULT_MS };
	struct err err = { 0 };
	int rc;

	if (verb_call_time(&x.deadline_ms, call, "--deadline", &err) != 0)
		return verb_usage(call->verb, "%s", err.msg);
	if (x.deadline_ms < LEAST_MS || x.deadline_ms > MOST_MS)
		return verb_usage(call->verb, "--deadline takes 30s to 24h");
	x.kills = verb_call_flag(call, "--deadline");
	start_clock(&x);
	if ((rc = verb_session(ctx, &x.s, true)) != 0)
		return rc;
	if (verb_cluster_choose(&x.cluster, call, x.s.model, &err) != 0)
		rc = verb_fail(&err);
	else
		rc = preview_and_stop(&x, ctx->demo);
	session_close(&x.s);
	return rc;
}

const struct verb verb_cluster_stop = {
	.name = "cluster stop",
	.title = "Power the cluster off",
	.operands = { { "CLUSTER", .type = IS_CLUSTER | IS_OPTIONAL } },
	.options =
	    OPTIONS({ "--deadline", "TIME",
			.help = "kill the VMs that still run after this time" },
		OPTION_YES, OPTION_DRY_RUN),
	.help = "shut all VMs down, and power the hosts off",
	.details = "The VMs stop in reverse start_order. When the hosts are "
		   "back, guard starts them again. A UPS daemon can call this "
		   "on every host at once. Ctrl-C or cluster start cancels it.",
	.search = "ups nut battery poweroff halt",
	.callings = "stop all, bulk stop",
	.examples = "cluster stop berlin --deadline 4m",
	.run = run,
	.works_alone = true,
	.subjects = FOR_CLUSTER,
	.rare = true,
	.spawn = SPAWN_TERMINAL,
};
