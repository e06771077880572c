/* Entries of vms: what they name is there, and they do not contradict
 * themselves or hide each other. */
#include "core/validate/conf_rules.h"

#include <fnmatch.h>
#include <stdio.h>
#include <string.h>

#include "core/base/mem.h"
#include "core/config/ready.h"
#include "core/base/window.h"

#define SAY(k, v, ...) \
	conf_errors_add((k)->errs, (v)->file, (v)->line, __VA_ARGS__)

/* --- Names that are there ------------------------------------------------------ */

/* Whether every VM there can be is simulated, and so known by name. */
static bool
all_simulated(const struct conf *c, const char *cluster)
{
	for (size_t i = 0; i < c->nhosts; i++)
		if (conf_about(c, cluster, c->hosts[i].cluster) &&
		    c->hosts[i].transport != TRANSPORT_SIM)
			return false;
	return c->sim.nvms > 0;
}

bool
conf_sim_renames_to(const struct conf_sim *sim, const char *name)
{
	for (size_t i = 0; name != NULL && i < sim->nfaults; i++)
		if (sim->faults[i].what == SIM_RENAME &&
		    sim->faults[i].to != NULL &&
		    strcmp(sim->faults[i].to, name) == 0)
			return true;
	return false;
}

void
conf_check_vm_name(const struct conf_rules *k, const char *name,
    const char *cluster, const char *file, int line, const char *who)
{
	/* In the demo, a rule may name a VM that was created there. */
	if (!k->conf->sim.demo && !globs_is_pattern(name) &&
	    !conf_sim_renames_to(&k->conf->sim, name) &&
	    all_simulated(k->conf, cluster))
		conf_names_refer(k->errs, k->sim_vms, name, file, line, who);
}

/* A host that is there, but where no VM of the entry can be. */
static void
check_host_cluster(const struct conf_rules *k, const struct conf_vm *v,
    const char *host, const char *key)
{
	uint32_t h = conf_find_host(k->conf, host);

	if (v->cluster != NULL && h != CONF_NO_HOST &&
	    !conf_about(k->conf, v->cluster, k->conf->hosts[h].cluster))
		SAY(k, v, "%s of \"%s\" names host \"%s\", which is in cluster "
		    "\"%s\" and not in \"%s\"", key, v->match, host,
		    k->conf->clusters[k->conf->hosts[h].cluster].name,
		    v->cluster);
}

static bool
check_host(const struct conf_rules *k, const struct conf_vm *v,
    const char *host, const char *key)
{
	char who[300];

	if (host == NULL)
		return true;
	snprintf(who, sizeof who, "%s of \"%s\"", key, v->match);
	if (!conf_names_refer(k->errs, k->hosts, host, v->file, v->line, who))
		return false;
	check_host_cluster(k, v, host, key);
	return true;
}

static bool
check_list(const struct conf_rules *k, const struct conf_vm *v,
    const char *list, const char *key)
{
	char word[GLOBS_WORD];
	struct globs_scan s;
	bool right = true;

	while (globs_word(&list, word)) {
		if (!globs_is_pattern(word)) {
			right &= check_host(k, v, word, key);
			continue;
		}
		globs_begin(&s, &k->all->names, word);
		if (globs_next(&s) != NULL)
			continue;
		SAY(k, v, "%s of \"%s\" has \"%s\", which matches no host", key,
		    v->match, word);
		right = false;
	}
	return right;
}

/* --- Entries that contradict themselves ------------------------------------------- */

static bool
is_allowed(const struct conf_rules *k, const struct conf_vm *v,
    const char *host)
{
	const uint64_t *allowed = reach_of(k->all, v)->allowed;
	const struct globs_name *x;
	struct globs_scan s;

	globs_begin_name(&s, &k->all->names, host);
	x = globs_next(&s);
	return x == NULL || reach_has(allowed, x->id);
}

static void
check_allowed(const struct conf_rules *k, const struct conf_vm *v)
{
	const uint64_t *allowed = reach_of(k->all, v)->allowed;
	const char *list = v->preferred_hosts;
	char word[GLOBS_WORD];
	size_t i = 0;

	while (i < k->all->n && !(reach_has(allowed, i) && conf_about(k->conf,
	    v->cluster, k->conf->hosts[i].cluster)))
		i++;
	if (i == k->all->n && i > 0) {
		SAY(k, v, "\"%s\" may run nowhere: its allowed_hosts and "
		    "forbidden_hosts exclude every host", v->match);
		return;
	}
	if (v->home != NULL && !is_allowed(k, v, v->home))
		SAY(k, v, "\"%s\" may not run on its home \"%s\", by its "
		    "allowed_hosts or forbidden_hosts", v->match, v->home);
	while (globs_word(&list, word))
		if (!globs_is_pattern(word) && !is_allowed(k, v, word))
			SAY(k, v, "\"%s\" prefers host \"%s\" and may not run "
			    "there, by its allowed_hosts or forbidden_hosts",
			    v->match, word);
}

/* --- Entries that are never used ---------------------------------------------------- */

static bool
covers_cluster(const struct conf_vm *a, const struct conf_vm *b)
{
	return a->cluster == NULL ||
	    (b->cluster != NULL && strcmp(a->cluster, b->cluster) == 0);
}

static bool
covers(const struct conf_vm *a, const struct conf_vm *b)
{
	return covers_cluster(a, b) && globs_covers(a->match, b->match);
}

static void
check_hidden(const struct conf_rules *k, const struct conf_vm *v,
    const struct conf_vm *by)
{
	if (strcmp(v->match, by->match) == 0)
		SAY(k, v, "entry for VM \"%s\" is defined twice, first in "
		    "%s:%d", v->match, by->file, by->line);
	else
		SAY(k, v, "entry for VM \"%s\" is never used: \"%s\" in %s:%d "
		    "comes first and also matches", v->match, by->match,
		    by->file, by->line);
}

/* Plain names are compared with those that are the same, found in a table, and
 * with the patterns before them, which are few. */
static void
check_order(const struct conf_rules *k)
{
	const struct conf *c = k->conf;
	const struct conf_vm **patterns = x_calloc(c->nvms, sizeof(void *));
	struct globs all = { x_calloc(c->nvms, sizeof *all.v), c->nvms };
	size_t n = 0;

	for (uint32_t i = 0; i < c->nvms; i++)
		all.v[i] = (struct globs_name){ c->vms[i].match, i };
	globs_sort(&all);
	for (uint32_t i = 0; i < c->nvms; i++) {
		const struct conf_vm *v = &c->vms[i], *by = NULL;
		const struct globs_name *x;
		struct globs_scan s;

		if (*v->match == '\0')
			continue;
		for (size_t p = 0; p < n && by == NULL; p++)
			by = covers(patterns[p], v) ? patterns[p] : NULL;
		if (globs_is_pattern(v->match))
			patterns[n++] = v;
		else
			globs_begin(&s, &all, v->match);
		while (by == NULL && !globs_is_pattern(v->match) &&
		    (x = globs_next(&s)) != NULL && x->id < i)
			by = covers(&c->vms[x->id], v) ? &c->vms[x->id] : NULL;
		if (by != NULL)
			check_hidden(k, v, by);
	}
	x_free(patterns);
	x_free(all.v);
}

static void
check_ready(const struct conf_rules *k, const struct conf_vm *v)
{
	struct ready r;
	struct err err;

	if (v->ready != NULL && v->ready[0] != '\0' &&
	    ready_parse(&r, v->ready, &err) != 0)
		SAY(k, v, "ready of \"%s\": %s", v->match, err.msg);
}

static void
check_window(const struct conf_rules *k, const struct conf_vm *v)
{
	struct windows w;
	struct err err;

	if (v->move_window == NULL)
		return;
	if (windows_parse(&w, v->move_window, &err) != 0)
		SAY(k, v, "move_window of \"%s\": %s", v->match, err.msg);
	else if (v->move == MOVES_NEVER)
		SAY(k, v, "\"%s\" has a move_window that never opens, since "
		    "its move is \"never\"", v->match);
}

static void
check_vm(const struct conf_rules *k, const struct conf_vm *v)
{
	char who[300];
	bool right;

	snprintf(who, sizeof who, "entry for VM \"%s\"", v->match);
	right = conf_names_refer(k->errs, k->clusters, v->cluster, v->file,
	    v->line, who);
	conf_check_vm_name(k, v->match, v->cluster, v->file, v->line, "vms");
	right &= check_host(k, v, v->home, "home");
	right &= check_list(k, v, v->preferred_hosts, "preferred_hosts");
	right &= check_list(k, v, v->allowed_hosts, "allowed_hosts");
	right &= check_list(k, v, v->forbidden_hosts, "forbidden_hosts");
	if (right)
		check_allowed(k, v);
	check_ready(k, v);
	check_window(k, v);
}

void
conf_check_vms(const struct conf_rules *k)
{
	for (size_t i = 0; i < k->conf->nvms; i++)
		check_vm(k, &k->conf->vms[i]);
	check_order(k);
}
