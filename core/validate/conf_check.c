/* The checks over a whole configuration. */
#include "core/validate/conf_check.h"

#include <inttypes.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/base/suggest.h"
#include "core/base/window.h"
#include "core/base/words.h"
#include "core/config/conf_schema.h"
#include "core/query/query.h"
#include "core/validate/conf_fence.h"
#include "core/validate/conf_names.h"
#include "core/validate/conf_networks.h"
#include "core/validate/conf_rules.h"
#include "core/validate/conf_storage.h"

struct check {
	const struct conf *conf;
	struct conf_errors *errs;
	struct conf_names clusters, hosts, groups, filters, themes, commands;
	struct conf_names sim_hosts, sim_vms;
};

#define COLLECT(k, names, what, v, n)                                          \
	do {                                                                   \
		conf_names_init(&(k)->names, what, n);                         \
		for (size_t i = 0; i < (n); i++)                               \
			conf_names_add(&(k)->names, (v)[i].name, (v)[i].file,  \
			    (v)[i].line);                                      \
		conf_names_done(&(k)->names, (k)->errs);                       \
	} while (0)

static void
collect(struct check *k)
{
	const struct conf *c = k->conf;

	COLLECT(k, clusters, "cluster", c->clusters, c->nclusters);
	COLLECT(k, hosts, "host", c->hosts, c->nhosts);
	COLLECT(k, groups, "group", c->groups, c->ngroups);
	COLLECT(k, themes, "theme", c->themes, c->nthemes);
	COLLECT(k, filters, "filter", c->filters, c->nfilters);
	COLLECT(k, commands, "command", c->commands, c->ncommands);
	COLLECT(k, sim_hosts, "simulated host", c->sim.hosts, c->sim.nhosts);
	COLLECT(k, sim_vms, "simulated VM", c->sim.vms, c->sim.nvms);
}

/* Complains when name is given but in no table. */
static void
refer(const struct check *k, const struct conf_names *t, const char *name,
    const char *file, int line, const char *who)
{
	conf_names_refer(k->errs, t, name, file, line, who);
}

static void
check_window(const struct check *k, const struct conf_cluster *c)
{
	struct windows w;
	struct err err;

	if (c->move_window != NULL &&
	    windows_parse(&w, c->move_window, &err) != 0)
		conf_errors_add(k->errs, c->file, c->line, "move_window of "
		    "cluster \"%s\": %s", c->name, err.msg);
}

static void
check_clusters(const struct check *k)
{
	const struct conf *c = k->conf;
	int *hosts = x_calloc(c->nclusters, sizeof *hosts);

	for (size_t i = 0; i < c->nhosts; i++)
		hosts[c->hosts[i].cluster]++;
	for (size_t i = 0; i < c->nclusters; i++) {
		const struct conf_cluster *cl = &c->clusters[i];

		if (hosts[i] == 0)
			conf_errors_add(k->errs, cl->file, cl->line,
			    "cluster \"%s\" has no hosts", cl->name);
		else if (cl->tolerate_failures >= hosts[i])
			conf_errors_add(k->errs, cl->file, cl->line, "cluster "
			    "\"%s\" cannot tolerate %d failure%s: it has %d "
			    "host%s", cl->name, cl->tolerate_failures,
			    words_plural((size_t)cl->tolerate_failures), hosts[i],
			    words_plural((size_t)hosts[i]));
		if (cl->migration_ssh != NULL &&
		    !conf_ssh_options(cl->migration_ssh))
			conf_errors_add(k->errs, cl->file, cl->line,
			    "cluster \"%s\": \"migration_ssh\" must be ssh "
			    "options such as \"-p 2222 -c aes128-ctr\", "
			    "without quotes or shell metacharacters",
			    cl->name);
		check_window(k, cl);
	}
	x_free(hosts);
}

static void
check_host(const struct check *k, const struct conf_host *h)
{
	bool simulated = conf_names_find(&k->sim_hosts, h->name) != NULL;

	conf_fence_check(h, k->errs);
	if (h->transport == TRANSPORT_LOCAL && h->jump != NULL)
		conf_errors_add(k->errs, h->file, h->line, "host \"%s\" has "
		    "both jump and transport = \"local\": a local host needs "
		    "no jump host", h->name);
	if (h->transport == TRANSPORT_SIM && !simulated)
		conf_errors_add(k->errs, h->file, h->line, "host \"%s\" has "
		    "transport = \"sim\", but simulator.hosts has no host of "
		    "that name", h->name);
	if (h->transport != TRANSPORT_SIM && simulated)
		conf_errors_add(k->errs, h->file, h->line, "host \"%s\" is "
		    "simulated, but its transport is not \"sim\"", h->name);
}

static void
check_rules(const struct check *k)
{
	struct reach all;
	struct conf_rules r = { k->conf, k->errs, &k->clusters, &k->hosts,
		&k->sim_vms, &all };

	reach_init(&all, k->conf, CONF_ANY);
	conf_check_vms(&r);
	conf_check_groups(&r);
	reach_free(&all);
}

/* A theme of one's own is based on none of one's own. */
static void
check_theme(const struct check *k, const struct conf_theme *t)
{
	struct suggest s;
	char hint[128];

	if (conf_theme_built_in(t->name))
		conf_errors_add(k->errs, t->file, t->line, "theme \"%s\" is "
		    "built in: choose another name",
		    t->name);
	if (conf_theme_built_in(t->base) && strcmp(t->base, "auto") != 0)
		return;
	suggest_start(&s, t->base);
	for (size_t i = 1; i < CONF_THEMES; i++)
		suggest_offer(&s, conf_theme_names[i]);
	conf_errors_add(k->errs, t->file, t->line, "theme \"%s\" cannot be "
	    "based on \"%s\", only on dark, light, colour-blind or mono%s",
	    t->name, t->base, suggest_text(&s, hint, sizeof hint));
}

static void
check_themes(const struct check *k, const char *file)
{
	const struct conf *c = k->conf;
	struct suggest s;
	char hint[128];

	for (size_t i = 0; i < c->nthemes; i++)
		check_theme(k, &c->themes[i]);
	if (c->theme == NULL || conf_theme_built_in(c->theme) ||
	    conf_names_find(&k->themes, c->theme) != NULL)
		return;
	suggest_start(&s, c->theme);
	for (size_t i = 0; i < CONF_THEMES; i++)
		suggest_offer(&s, conf_theme_names[i]);
	for (size_t i = 0; i < k->themes.n; i++)
		suggest_offer(&s, k->themes.v[i].name);
	conf_errors_add(k->errs, file, 0, "there is no theme \"%s\"%s",
	    c->theme, suggest_text(&s, hint, sizeof hint));
}

/* A filter that is not understood to its end would show something else than
 * its name says. */
static void
check_filters(const struct check *k)
{
	for (size_t i = 0; i < k->conf->nfilters; i++) {
		const struct conf_filter *f = &k->conf->filters[i];
		struct query *q = query_new(f->query, k->conf);
		const char *wrong = query_problem(q);

		if (wrong == NULL)
			wrong = query_unfinished(q);
		if (wrong == NULL && query_empty(q))
			wrong = "it is empty";
		if (wrong != NULL && *f->query != '\0')
			conf_errors_add(k->errs, f->file, f->line,
			    "filter \"%s\": %s", f->name, wrong);
		query_free(q);
	}
}

static void
check_sim(const struct check *k)
{
	const struct conf_sim *sim = &k->conf->sim;
	char who[300];

	for (size_t i = 0; i < sim->nhosts; i++) {
		const struct conf_sim_host *h = &sim->hosts[i];

		refer(k, &k->hosts, h->name, h->file, h->line, "simulator.hosts");
	}
	for (size_t i = 0; i < sim->nvms; i++) {
		const struct conf_sim_vm *v = &sim->vms[i];

		snprintf(who, sizeof who, "VM \"%s\"", v->name);
		refer(k, &k->sim_hosts, v->host, v->file, v->line, who);
	}
}

static void
want(const struct check *k, const struct conf_sim_fault *f, const char *key,
    const char *value, bool wanted, bool allowed)
{
	if (wanted && value == NULL)
		conf_errors_add(k->errs, f->file, f->line,
		    "the fault \"%s\" needs \"%s\"", sim_what_name(f->what),
		    key);
	if (!wanted && !allowed && value != NULL)
		conf_errors_add(k->errs, f->file, f->line,
		    "the fault \"%s\" takes no \"%s\"", sim_what_name(f->what),
		    key);
}

static void
check_faults(const struct check *k)
{
	const struct conf_sim *sim = &k->conf->sim;

	for (size_t i = 0; i < sim->nfaults; i++) {
		const struct conf_sim_fault *f = &sim->faults[i];
		unsigned w = sim_what_wants(f->what);
		bool to = (w & (SIM_WANTS_TO_HOST | SIM_WANTS_TO_NAME)) != 0;

		want(k, f, "host", f->host, (w & SIM_WANTS_HOST) != 0,
		    (w & SIM_MAY_HOST) != 0);
		want(k, f, "vm", f->vm, (w & SIM_WANTS_VM) != 0, false);
		want(k, f, "to", f->to, to, false);
		refer(k, &k->sim_hosts, f->host, f->file, f->line, "a fault");
		if ((w & SIM_WANTS_TO_HOST) != 0)
			refer(k, &k->sim_hosts, f->to, f->file, f->line, "a fault");
		if (!conf_sim_renames_to(sim, f->vm))
			refer(k, &k->sim_vms, f->vm, f->file, f->line, "a fault");
	}
}

static void
check_limit(const struct check *k, const char *file, const char *name,
    int limit, int clear)
{
	if (limit > 0 && clear >= limit)
		conf_errors_add(k->errs, file, 0, "alarms: \"%s_clear\" (%d) "
		    "must be lower than \"%s\" (%d)", name, clear, name,
		    limit);
}

static void
check_alarms(const struct check *k, const char *file)
{
	const struct conf_alarms *a = &k->conf->alarms;

	check_limit(k, file, "host_memory", a->host_memory,
	    a->host_memory_clear);
	check_limit(k, file, "host_cpu", a->host_cpu, a->host_cpu_clear);
	check_limit(k, file, "vm_cpu", a->vm_cpu, a->vm_cpu_clear);
}

static bool
is_pair(const struct conf *c)
{
	return c->nclusters == 1 && c->nhosts == 2 && c->sim.nhosts == 2 &&
	    c->hosts[0].transport == TRANSPORT_SIM &&
	    c->hosts[1].transport == TRANSPORT_SIM;
}

void
conf_check(const struct conf *c, const char *file, struct conf_errors *errs)
{
	struct check k = { .conf = c, .errs = errs };

	collect(&k);
	if (c->nclusters == 0 && errs->n == 0)
		conf_errors_add(errs, file, 0, "no host is defined: \"clusters\" "
		    "needs at least one cluster with one host");
	if (c->sim.sandbox && !is_pair(c))
		conf_errors_add(errs, file, 0, "the sandbox keeps its two simulated "
		    "hosts, in one cluster");
	if (c->stale_ms <= c->refresh_ms)
		conf_errors_add(errs, file, 0, "\"stale\" (%d ms) must be "
		    "longer than \"refresh\" (%d ms)", c->stale_ms,
		    c->refresh_ms);
	check_clusters(&k);
	for (size_t i = 0; i < c->nhosts; i++)
		check_host(&k, &c->hosts[i]);
	check_rules(&k);
	conf_storage_check(c, file, errs);
	conf_networks_check(c, errs);
	check_filters(&k);
	check_alarms(&k, file);
	check_themes(&k, file);
	check_sim(&k);
	check_faults(&k);
	if (errs->check != NULL)
		errs->check(c, errs);
	conf_names_free(&k.clusters);
	conf_names_free(&k.hosts);
	conf_names_free(&k.groups);
	conf_names_free(&k.themes);
	conf_names_free(&k.filters);
	conf_names_free(&k.commands);
	conf_names_free(&k.sim_hosts);
	conf_names_free(&k.sim_vms);
	conf_fence_check_ha(c, errs);
}

static void
gather_sim_hosts(struct conf *c)
{
	struct conf_cluster *cl = conf_add_cluster(c);

	cl->name = x_strdup("simulated");
	cl->file = x_strdup(c->sim.hosts[0].file);
	cl->line = c->sim.hosts[0].line;
	for (size_t i = 0; i < c->sim.nhosts; i++) {
		const struct conf_sim_host *s = &c->sim.hosts[i];
		struct conf_host *h = conf_add_host(c);

		h->name = x_strdup(s->name);
		h->transport = TRANSPORT_SIM;
		h->file = x_strdup(s->file);
		h->line = s->line;
	}
}

void
conf_complete(struct conf *c)
{
	const char **sims = x_calloc(c->sim.nhosts, sizeof *sims);

	if (c->nclusters == 0 && c->sim.nhosts > 0)
		gather_sim_hosts(c);
	for (size_t i = 0; i < c->sim.nhosts; i++)
		sims[i] = c->sim.hosts[i].name;
	if (c->sim.nhosts > 1)
		qsort(sims, c->sim.nhosts, sizeof *sims, str_compare);
	for (size_t i = 0; i < c->nhosts; i++) {
		struct conf_host *h = &c->hosts[i];
		const char *name = h->name;

		if (h->address == NULL)
			h->address = x_strdup(name);
		if (h->transport == TRANSPORT_AUTO && c->sim.nhosts > 0 &&
		    bsearch(&name, sims, c->sim.nhosts, sizeof *sims,
		    str_compare) != NULL)
			h->transport = TRANSPORT_SIM;
	}
	x_free(sims);
}
