/* The verbs that ask how much a cluster can take: fit, how many more VMs; outlook,
 * what becomes of whom when a host dies. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "core/model/hoststate.h"
#include "core/protect/protection.h"
#include "core/planner/fit.h"
#include "core/planner/fleet_model.h"
#include "core/planner/goal.h"
#include "core/base/mem.h"
#include "core/planner/prospect.h"
#include "core/planner/reorg.h"
#include "core/planner/suppose.h"
#include "core/base/units.h"
#include "core/base/words.h"
#include "tui/console/app_forecast.h"
#include "tui/term/jsonout.h"
#include "tui/session/known.h"
#include "tui/session/session.h"
#include "tui/cli/verb.h"

struct args {
	const struct verb_call *call;
	const char *cluster;
	bool json;
	struct listing *rows; /* for --format; else NULL */
	int64_t kb; /* fit: the size of one VM */
	int32_t vcpus;
};

static struct args
args_of(const struct verb_call *call)
{
	return (struct args){ .call = call,
		.cluster = verb_call_option(call, "--cluster"),
		.json = verb_call_flag(call, "--json") };
}

/* The cluster as it is, or would be. */
static int
make_fleet(struct fleet *f, uint32_t *cluster, const struct args *a,
    const struct session *s)
{
	struct goal any = { .kind = REORG_BALANCE };
	const char *what;
	struct err err = { 0 };

	*f = (struct fleet){ .hosts = NULL };
	if (goal_cluster(cluster, &any, a->cluster, s->model, &err) != 0)
		return verb_fail(&err);
	session_complain_of(s, *cluster);
	fleet_for_failover(f, s->model, *cluster);
	for (size_t i = 0; (what = verb_call_value(a->call, "--if", i)) != NULL;
	    i++)
		if (suppose(f, what, &err) != 0)
			return verb_fail(&err);
	return 0;
}

/* Reports on the named cluster, or on each. Returns the highest exit code. */
static int
each_cluster(struct args *a, struct session *s,
    int (*report)(struct fleet *, const struct args *, const struct model *))
{
	bool all = a->cluster == NULL && !verb_call_flag(a->call, "--if") &&
	    conf_only_cluster(&s->conf) == CONF_NO_CLUSTER;
	int worst = 0;

	session_await(s, NEED_DEFS);
	session_report_unread(s);
	known_recall_hosts(s);
	for (size_t i = 0; i < (all ? s->conf.nclusters : 1); i++) {
		struct fleet f;
		uint32_t cluster;
		int rc;

		if (all && s->conf.clusters[i].role != ROLE_XEN)
			continue;
		if (all)
			a->cluster = s->conf.clusters[i].name;
		if (all && !a->json && a->rows == NULL)
			printf("%sCluster %s:\n", i > 0 ? "\n" : "", a->cluster);
		rc = make_fleet(&f, &cluster, a, s);
		if (rc == 0) {
			a->cluster = s->conf.clusters[cluster].name;
			rc = report(&f, a, s->model);
		}
		worst = rc > worst ? rc : worst;
		fleet_free(&f);
	}
	return worst;
}

/* It has not answered since this xendeck began, and the journal has not heard of it:
 * what it runs would need room as well. */
static bool
is_unknown(const struct fleet *f, uint32_t i, const struct model *m)
{
	uint32_t id = f->hosts[i].id;

	return id < model_nhosts(m) && !model_host(m, id)->seen;
}

static int
complain_of_unknown(const struct fleet *f, const struct model *m)
{
	int rc = 0;

	for (uint32_t i = 0; i < f->nhosts; i++) {
		if (!is_unknown(f, i, m))
			continue;
		fprintf(stderr, "xendeck: %s is %s and its VMs are "
		    "unknown: cannot verify that they fit elsewhere\n",
		    f->hosts[i].name,
		    hoststate_absence(m, model_host(m, f->hosts[i].id)));
		rc = ERR_UNREACHABLE;
	}
	return rc;
}

/* --- fit -------------------------------------------------------------------------- */

static const char *const limits[] = {
	[FIT_MEMORY] = "memory", [FIT_VCPUS] = "vcpus", [FIT_HOSTS] = "hosts",
};

static void
tell_fit(const struct fit *f, const char *size, int32_t vcpus,
    const char *cluster, unsigned failures)
{
	static const char *const lacks[] = {
		[FIT_MEMORY] = "memory",
		[FIT_VCPUS] = "vCPUs",
		[FIT_HOSTS] = "no host accepts VMs",
	};

	printf("%u more VM%s of %s and %d vCPU%s fit%s in %s (limit: %s).\n",
	    f->n, words_plural(f->n), size, (int)vcpus,
	    words_plural((size_t)vcpus), f->n == 1 ? "s" : "",
	    cluster, lacks[f->limit]);
	if (failures > 0 && !f->safe_now)
		printf("It is not N+%u even without them.\n", failures);
	else if (failures > 0)
		printf("It stays N+%u with %u of them.\n", failures, f->safe);
}

static int
report_fit(struct fleet *f, const struct args *a, const struct model *m)
{
	struct fit fit;

	fit_count(&fit, f, a->kb, a->vcpus, f->failures);
	if (a->json) {
		printf("{ \"n\": %u, \"safe\": %u", fit.n, fit.safe);
		jsonout_bool("safe_now", fit.safe_now);
		jsonout_number("failures", f->failures);
		jsonout_member("limit", limits[fit.limit]);
		jsonout_member("cluster", a->cluster);
		jsonout_close();
	} else {
		tell_fit(&fit, a->call->args.v[0], a->vcpus, a->cluster, f->failures);
	}
	return complain_of_unknown(f, m);
}

static int
fit_body(struct session *s, const struct verb_call *call)
{
	struct args a = args_of(call);
	long vcpus = 1;
	char *end = NULL;

	if (units_parse_kb(&a.kb, call->args.v[0]) != 0 || a.kb <= 0)
		return verb_usage(call->verb, "expected the memory of one VM, "
		    "such as 4GiB");
	if (call->args.n == 2)
		vcpus = strtol(call->args.v[1], &end, 10);
	if (vcpus < 1 || vcpus > 4096 || (end != NULL && *end != '\0'))
		return verb_usage(call->verb, "'%s' is not a number of vCPUs",
		    call->args.v[1]);
	a.vcpus = (int32_t)vcpus;
	return each_cluster(&a, s, report_fit);
}

const struct verb verb_fit = {
	.name = "fit",
	.title = "Count how many more VMs fit",
	.operands = { { .name = "SIZE" }, { "VCPUS", .type = IS_OPTIONAL } },
	.options = OPTIONS(OPTION_CLUSTER, OPTION_IF, OPTION_JSON),
	.help = "count how many more VMs of a size fit",
	.details = "Covers every cluster, unless you name one.",
	.callings = "capacity, free memory, headroom",
	.examples = "fit 4GiB\n"
	    "fit 8GiB 4 --cluster berlin --if 'down adler'",
	.report = fit_body,
	.subjects = FOR_CLUSTER,
};

/* --- outlook ---------------------------------------------------------------------- */

static void
tell_host(const struct fleet *f, uint32_t i, const struct outlook *o,
    bool unknown, bool is_off)
{
	const char *first = o->first != FLEET_NONE ? f->vms[o->first].name :
	    NULL;
	static const int w[] = { 7, 8, 10, 15 };

	if (survive_is_lost(&f->hosts[i])) {
		printf("%-16s %*s %*s %*s %*s  %s\n", f->hosts[i].name,
		    w[0], "-", w[1], "-", w[2], "-", w[3], "-",
		    is_off ? "it is off" :
		    unknown ? "it is unreachable, and its "
		    "VMs are unknown" : "it is down");
		return;
	}
	printf("%-16s %*u %*u %*u %*u  %s%s\n", f->hosts[i].name,
	    w[0], o->restart, w[1], o->wait, w[2], o->lost,
	    w[3], o->stopped, first != NULL ?
	    first : "-", o->rough && o->lost > 0 ? " (a guess)" : "");
}

static void
tell_verdict(const struct fleet *f, const struct survival *s,
    unsigned failures, bool unknown)
{
	char text[200];

	if (s->verdict == SURVIVE_YES && unknown)
		return;
	if (s->verdict == SURVIVE_YES) {
		survive_text(text, sizeof text, s, failures);
		puts(text);
		return;
	}
	printf("Not all VMs fit elsewhere when ");
	for (unsigned i = 0; i < failures; i++)
		printf("%s%s", words_between(i, failures),
		    f->hosts[s->hosts[i]].name);
	printf(" fail%s%s.\n", failures == 1 ? "s" : "", s->verdict ==
	    SURVIVE_UNKNOWN ? ", as far as could be determined" : "");
}

static void
tell_tied(const struct fleet *f)
{
	for (const struct fleet_vm *vm = f->vms; vm < f->vms + f->nvms; vm++)
		if (vm->claimed != NULL && vm->at != FLEET_NONE)
			printf("%s is tied to %s: %s.\n", vm->name,
			    f->hosts[vm->at].name, vm->claimed);
}

/* Only a plan chooses among several replicas. */
static const char *
would_or_could(const struct fleet *f, const struct fleet_vm *vm)
{
	size_t n = 0;

	for (size_t i = 0; i < f->nhosts; i++)
		n += vm->replicas[i] != NULL;
	return n > 1 ? "could" : "would";
}

static void
tell_replicas(const struct fleet *f, const struct outlook *v)
{
	for (const struct fleet_vm *vm = f->vms; vm < f->vms + f->nvms; vm++)
		for (size_t i = 0; vm->replicas != NULL && i < f->nhosts; i++)
			if (vm->replicas[i] != NULL && (vm->at == FLEET_NONE ||
			    v[vm->at].first != (uint32_t)(vm - f->vms)))
				printf("%s %s start on %s from %s%s.\n", vm->name,
				    would_or_could(f, vm),
				    f->hosts[i].name, vm->replicas[i],
				    vm->at != FLEET_NONE && v[vm->at].lost > 1 ?
				    ", unless it is among the lost" : "");
}

static void
tell_mirrors(const struct fleet *f, const struct model *m)
{
	struct protection p;

	for (const struct fleet_vm *vm = f->vms; vm < f->vms + f->nvms; vm++) {
		if (!vm->lossless)
			continue;
		protection_failover(&p, m, model_vm(m, vm->id));
		if (p.lossless)
			printf("%s is mirrored, and would lose nothing.\n", vm->name);
	}
}

static int
outlook(struct fleet *f, const struct args *a, const struct model *m)
{
	unsigned failures = f->failures;
	struct outlook *v = x_calloc(f->nhosts + 1, sizeof *v);
	struct survival s;
	bool unknown = false;
	uint32_t worst;
	int rc;

	(void)a;
	worst = outlook_each(f, v, false);
	survive_any(&s, f, failures);
	puts("IF IT FAILS      RESTART  DELAYED  STAY DOWN  OTHERS STOPPED  "
	    "FIRST DOWN");
	for (uint32_t i = 0; i < f->nhosts; i++) {
		tell_host(f, i, &v[i], is_unknown(f, i, m),
		    f->hosts[i].id < model_nhosts(m) &&
		    hostoff_is(m, model_host(m, f->hosts[i].id)));
		unknown |= is_unknown(f, i, m);
	}
	if (worst != FLEET_NONE)
		printf("A failure of %s would have the most impact.\n",
		    f->hosts[worst].name);
	tell_tied(f);
	tell_replicas(f, v);
	tell_mirrors(f, m);
	if (failures > 0)
		tell_verdict(f, &s, failures, unknown);
	x_free(v);
	rc = complain_of_unknown(f, m);
	return s.verdict != SURVIVE_YES ? ERR_ALARM : rc;
}

static void
tell_site(const struct fleet *f, const struct reorg *r, const struct args *a)
{
	size_t restart = 0;

	for (size_t i = 0; i < r->n; i++)
		restart += r->v[i].kind == MOVE_START;
	if (a->json) {
		printf("{ \"restart\": %zu", restart);
		jsonout_member("site", a->call->args.v[0]);
		jsonout_member("cluster", a->cluster);
		printf(", \"lost\": [");
	} else {
		printf("If %s fails, VMs that restart: %zu; that stay down: %zu%s",
		    a->call->args.v[0], restart, r->nleft, r->nleft > 0 ? ": " : "");
	}
	for (size_t i = 0; i < r->nleft; i++) {
		fputs(i > 0 ? ", " : "", stdout);
		if (a->json)
			jsonout_string(f->vms[r->left[i].vm].name);
		else
			fputs(f->vms[r->left[i].vm].name, stdout);
	}
	puts(a->json ? "] }" : "");
}

/* Whether the name is that of the host, or of its site. */
static bool
is_part_of(const struct conf *conf, uint32_t host, const char *name)
{
	return conf_is_at(conf, host, name) || conf_find_host(conf, name) == host;
}

/* The plan for all hosts of the site failing at once. */
static int
outlook_site(struct fleet *f, const struct args *a, const struct model *m)
{
	uint32_t *hosts = x_calloc(f->nhosts + 1, sizeof *hosts);
	struct reorg_want want = { .goal = REORG_DOWN, .hosts = hosts };
	int rc = complain_of_unknown(f, m);
	struct reorg r;

	for (uint32_t i = 0; i < f->nhosts; i++)
		if (is_part_of(model_conf(m), f->hosts[i].id, a->call->args.v[0])) {
			f->hosts[i].use = FLEET_DOWN;
			hosts[want.nhosts++] = i;
		}
	reorg_solve(&r, f, &want);
	tell_site(f, &r, a);
	for (size_t i = 0; i < r.nleft; i++)
		rc = f->vms[r.left[i].vm].expendable ? rc : ERR_ALARM;
	reorg_free(&r);
	x_free(hosts);
	return rc;
}

/* Adds the lines of outlook's table to a->rows; the exit code is the same. */
static int
outlook_rows(struct fleet *f, const struct args *a, const struct model *m)
{
	struct outlook *v = x_calloc(f->nhosts + 1, sizeof *v);
	struct survival s;
	int rc = complain_of_unknown(f, m);
	bool unknown = false;

	for (uint32_t i = 0; i < f->nhosts; i++)
		unknown |= is_unknown(f, i, m);
	outlook_each(f, v, false);
	survive_any(&s, f, f->failures);
	for (uint32_t i = 0; i < f->nhosts; i++) {
		const int64_t counts[] = { v[i].restart, v[i].wait, v[i].lost,
			v[i].stopped };
		bool down = survive_is_lost(&f->hosts[i]);

		listing_row(a->rows);
		listing_text(a->rows, f->hosts[i].name);
		listing_text(a->rows, a->cluster);
		for (size_t k = 0; k < sizeof counts / sizeof counts[0]; k++)
			listing_integer(a->rows, down ? -1 : counts[k]);
		listing_text(a->rows, !down && v[i].first != FLEET_NONE ?
		    f->vms[v[i].first].name : "");
		listing_json_bool(a->rows, "down", down);
		listing_json_bool(a->rows, "unknown", is_unknown(f, i, m));
		listing_json_bool(a->rows, "rough", !down && v[i].rough);
		listing_json_number(a->rows, "failures", f->failures);
		if (s.verdict != SURVIVE_YES || !unknown)
			listing_json_bool(a->rows, "survivable",
			    s.verdict == SURVIVE_YES);
	}
	x_free(v);
	return s.verdict != SURVIVE_YES ? ERR_ALARM : rc;
}

static int
outlook_table(struct args *a, struct session *s)
{
	static const char *const columns[] = { "host", "cluster", "restart",
		"wait", "lost", "stopped", "first", NULL };
	struct listing rows = { .columns = columns };
	int rc;

	if (a->call->args.n > 0)
		return verb_usage(a->call->verb, "a site has no table; use --json");
	a->rows = &rows;
	rc = each_cluster(a, s, outlook_rows);
	verb_call_print(a->call, &rows);
	listing_free(&rows);
	a->rows = NULL;
	return rc;
}

static int
outlook_body(struct session *s, const struct verb_call *call)
{
	struct args a = args_of(call);

	if (call->format == FORMAT_CSV || (a.json && call->args.n == 0))
		return outlook_table(&a, s);
	if (call->args.n == 0)
		return each_cluster(&a, s, outlook);
	for (uint32_t i = 0; i < s->conf.nhosts; i++)
		if (is_part_of(&s->conf, i, call->args.v[0]))
			return each_cluster(&a, s, outlook_site);
	return verb_usage(call->verb, "no host has the name or site '%.64s'", call->args.v[0]);
}

const struct verb verb_forecast = {
	.name = "forecast",
	.also = ALSO("ha forecast", "host forecast", "forecast list",
	    "forecast show"),
	.title = "Forecast each host's failure",
	.operands = { { "HOST|SITE", .type = IS_OPTIONAL } },
	.options = OPTIONS(OPTION_CLUSTER, OPTION_IF, OPTION_JSON, OPTION_FORMAT),
	.help = "predict the effect of each host's failure",
	.details = "Covers every cluster, unless you name one. SITE can also "
	    "be a host. Exits with 6 "
	    "if a VM that is not expendable could not restart, and "
	    "with 5 if the VMs of an unreachable host are unknown.",
	.callings = "outlook, what if, what if host fails, simulate failure, "
	    "test failover, n+1, redundancy",
	.examples = "forecast\n"
	    "forecast --cluster berlin --if 'add milan 128GiB 32'",
	.report = outlook_body,
	.subjects = FOR_CLUSTER | FOR_HOST,
	.open = app_forecast,
};
