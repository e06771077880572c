/* The configuration as data: making, freeing and looking things up. All its
 * strings are its own. Elements are few and added once, so arrays grow by
 * doubling at powers of two without keeping a capacity. */
#include "core/config/conf.h"

#include <fnmatch.h>
#include <string.h>

#include "core/config/conf_schema.h"
#include "core/base/mem.h"
#include "core/base/suggest.h"

const char *const conf_theme_names[CONF_THEMES + 1] = { "auto", "dark",
	"light", "colour-blind", "mono", NULL };

bool
conf_theme_built_in(const char *theme)
{
	for (size_t i = 0; i < CONF_THEMES; i++)
		if (strcmp(conf_theme_names[i], theme) == 0)
			return true;
	return false;
}

static void *
grow(void *v, size_t n, size_t size)
{
	if ((n & (n - 1)) != 0)
		return v;
	return x_reallocarray(v, n != 0 ? 2 * n : 1, size);
}

/* The sections sim and alarms share their struct with the file's own. */
void
conf_init(struct conf *c)
{
	*c = (struct conf){ 0 };
	conf_section_defaults(CONF_TOP, c);
	conf_section_defaults(CONF_SIM, c);
	conf_section_defaults(CONF_ALARMS, c);
	conf_section_defaults(CONF_STORAGE, c);
}

static void
free_theme(struct conf_theme *t)
{
	conf_section_free(CONF_THEME, t);
	for (size_t i = 0; i < t->nstyles; i++)
		x_free(t->styles[i].file);
	x_free(t->styles);
	x_free(t->file);
}

bool
conf_ssh_options(const char *text)
{
	return text[0] == '-' && text[strspn(text,
	    "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789"
	    " ./_@:=+,%-")] == '\0';
}

void
conf_free(struct conf *c)
{
	conf_section_free(CONF_TOP, c);
	conf_section_free(CONF_STORAGE, c);
	x_free(c->columns_file);
	x_free(c->file);
	for (size_t i = 0; i < c->nclusters; i++) {
		conf_section_free(CONF_CLUSTER, &c->clusters[i]);
		x_free(c->clusters[i].file);
	}
	for (size_t i = 0; i < c->nhosts; i++) {
		for (size_t k = 0; k < c->hosts[i].nfences; k++) {
			conf_section_free(CONF_FENCE, &c->hosts[i].fences[k]);
			x_free(c->hosts[i].fences[k].file);
		}
		x_free(c->hosts[i].fences);
		conf_section_free(CONF_HOST, &c->hosts[i]);
		x_free(c->hosts[i].file);
	}
	for (size_t i = 0; i < c->nvms; i++) {
		conf_section_free(CONF_VM, &c->vms[i]);
		x_free(c->vms[i].file);
	}
	for (size_t i = 0; i < c->ngroups; i++) {
		conf_section_free(CONF_GROUP, &c->groups[i]);
		x_free(c->groups[i].file);
	}
	for (size_t i = 0; i < c->npools; i++) {
		conf_section_free(CONF_POOL, &c->pools[i]);
		x_free(c->pools[i].file);
	}
	for (size_t i = 0; i < c->nstores; i++) {
		conf_section_free(CONF_STORE, &c->stores[i]);
		x_free(c->stores[i].file);
	}
	for (size_t i = 0; i < c->nnetworks; i++) {
		conf_section_free(CONF_NETWORK, &c->networks[i]);
		x_free(c->networks[i].file);
	}
	for (size_t i = 0; i < c->nbackups; i++) {
		conf_section_free(CONF_BACKUP, &c->backups[i]);
		x_free(c->backups[i].file);
	}
	for (size_t i = 0; i < c->nreplicas; i++) {
		conf_section_free(CONF_REPLICA, &c->replicas[i]);
		x_free(c->replicas[i].file);
	}
	for (size_t i = 0; i < c->nchecks; i++) {
		conf_section_free(CONF_CHECK, &c->checks[i]);
		x_free(c->checks[i].file);
	}
	for (size_t i = 0; i < c->nreactions; i++) {
		conf_section_free(CONF_REACTION, &c->reactions[i]);
		x_free(c->reactions[i].file);
	}
	for (size_t i = 0; i < c->nfilters; i++) {
		conf_section_free(CONF_FILTER, &c->filters[i]);
		x_free(c->filters[i].file);
	}
	for (size_t i = 0; i < c->ncommands; i++) {
		conf_section_free(CONF_COMMAND, &c->commands[i]);
		x_free(c->commands[i].file);
	}
	for (size_t i = 0; i < c->nkeys; i++) {
		conf_section_free(CONF_KEYS, &c->keys[i]);
		x_free(c->keys[i].file);
	}
	for (size_t i = 0; i < c->nthemes; i++)
		free_theme(&c->themes[i]);
	for (size_t i = 0; i < c->sim.nhosts; i++) {
		conf_section_free(CONF_SIM_HOST, &c->sim.hosts[i]);
		x_free(c->sim.hosts[i].setup);
		x_free(c->sim.hosts[i].file);
	}
	for (size_t i = 0; i < c->sim.nvms; i++) {
		conf_section_free(CONF_SIM_VM, &c->sim.vms[i]);
		x_free(c->sim.vms[i].file);
	}
	for (size_t i = 0; i < c->sim.nfaults; i++) {
		conf_section_free(CONF_SIM_FAULT, &c->sim.faults[i]);
		x_free(c->sim.faults[i].file);
	}
	x_free(c->clusters);
	x_free(c->hosts);
	x_free(c->vms);
	x_free(c->groups);
	x_free(c->pools);
	x_free(c->backups);
	x_free(c->stores);
	x_free(c->networks);
	x_free(c->replicas);
	x_free(c->checks);
	x_free(c->reactions);
	x_free(c->filters);
	x_free(c->commands);
	x_free(c->keys);
	x_free(c->themes);
	x_free(c->sim.hosts);
	x_free(c->sim.vms);
	x_free(c->sim.faults);
	x_free(c->text);
	conf_init(c);
}

static void
take_observed(struct conf *to, const struct conf *from)
{
	to->clusters = from->clusters;
	to->nclusters = from->nclusters;
	to->hosts = from->hosts;
	to->nhosts = from->nhosts;
	to->vms = from->vms;
	to->nvms = from->nvms;
	to->groups = from->groups;
	to->ngroups = from->ngroups;
	to->sim = from->sim;
	to->refresh_ms = from->refresh_ms;
	to->stale_ms = from->stale_ms;
}

void
conf_swap_console(struct conf *a, struct conf *b)
{
	const struct conf was_a = *a, was_b = *b;

	*a = was_b;
	take_observed(a, &was_a);
	*b = was_a;
	take_observed(b, &was_b);
}

struct conf_cluster *
conf_add_cluster(struct conf *c)
{
	struct conf_cluster *x;

	c->clusters = grow(c->clusters, c->nclusters, sizeof *x);
	x = &c->clusters[c->nclusters++];
	*x = (struct conf_cluster){ 0 };
	conf_section_defaults(CONF_CLUSTER, x);
	return x;
}

struct conf_host *
conf_add_host(struct conf *c)
{
	struct conf_host *x;

	c->hosts = grow(c->hosts, c->nhosts, sizeof *x);
	x = &c->hosts[c->nhosts++];
	*x = (struct conf_host){ 0 };
	conf_section_defaults(CONF_HOST, x);
	if (c->nclusters > 0)
		x->cluster = (uint32_t)c->nclusters - 1;
	return x;
}

struct conf_fence *
conf_add_fence(struct conf *c)
{
	struct conf_host *h = &c->hosts[c->nhosts - 1];
	struct conf_fence *x;

	h->fences = grow(h->fences, h->nfences, sizeof *x);
	x = &h->fences[h->nfences++];
	*x = (struct conf_fence){ 0 };
	conf_section_defaults(CONF_FENCE, x);
	return x;
}

struct conf_vm *
conf_add_vm(struct conf *c)
{
	struct conf_vm *x;

	c->vms = grow(c->vms, c->nvms, sizeof *x);
	x = &c->vms[c->nvms++];
	*x = (struct conf_vm){ 0 };
	conf_section_defaults(CONF_VM, x);
	return x;
}

struct conf_group *
conf_add_group(struct conf *c)
{
	struct conf_group *x;

	c->groups = grow(c->groups, c->ngroups, sizeof *x);
	x = &c->groups[c->ngroups++];
	*x = (struct conf_group){ 0 };
	conf_section_defaults(CONF_GROUP, x);
	return x;
}

struct conf_pool *
conf_add_pool(struct conf *c)
{
	c->pools = grow(c->pools, c->npools, sizeof *c->pools);
	c->pools[c->npools] = (struct conf_pool){ 0 };
	conf_section_defaults(CONF_POOL, &c->pools[c->npools]);
	return &c->pools[c->npools++];
}

struct conf_store *
conf_add_store(struct conf *c)
{
	c->stores = grow(c->stores, c->nstores, sizeof *c->stores);
	c->stores[c->nstores] = (struct conf_store){ 0 };
	conf_section_defaults(CONF_STORE, &c->stores[c->nstores]);
	return &c->stores[c->nstores++];
}

struct conf_network *
conf_add_network(struct conf *c)
{
	c->networks = grow(c->networks, c->nnetworks, sizeof *c->networks);
	c->networks[c->nnetworks] = (struct conf_network){ 0 };
	conf_section_defaults(CONF_NETWORK, &c->networks[c->nnetworks]);
	return &c->networks[c->nnetworks++];
}

struct conf_backup *
conf_add_backup(struct conf *c)
{
	c->backups = grow(c->backups, c->nbackups, sizeof *c->backups);
	c->backups[c->nbackups] = (struct conf_backup){ 0 };
	conf_section_defaults(CONF_BACKUP, &c->backups[c->nbackups]);
	return &c->backups[c->nbackups++];
}

struct conf_replica *
conf_add_replica(struct conf *c)
{
	c->replicas = grow(c->replicas, c->nreplicas, sizeof *c->replicas);
	c->replicas[c->nreplicas] = (struct conf_replica){ 0 };
	conf_section_defaults(CONF_REPLICA, &c->replicas[c->nreplicas]);
	return &c->replicas[c->nreplicas++];
}

struct conf_check *
conf_add_check(struct conf *c)
{
	c->checks = grow(c->checks, c->nchecks, sizeof *c->checks);
	c->checks[c->nchecks] = (struct conf_check){ 0 };
	conf_section_defaults(CONF_CHECK, &c->checks[c->nchecks]);
	return &c->checks[c->nchecks++];
}

struct conf_reaction *
conf_add_reaction(struct conf *c)
{
	c->reactions = grow(c->reactions, c->nreactions, sizeof *c->reactions);
	c->reactions[c->nreactions] = (struct conf_reaction){ 0 };
	conf_section_defaults(CONF_REACTION, &c->reactions[c->nreactions]);
	return &c->reactions[c->nreactions++];
}

struct conf_key *
conf_add_key(struct conf *c)
{
	struct conf_key *x;

	c->keys = grow(c->keys, c->nkeys, sizeof *x);
	x = &c->keys[c->nkeys++];
	*x = (struct conf_key){ 0 };
	conf_section_defaults(CONF_KEYS, x);
	return x;
}

struct conf_theme *
conf_add_theme(struct conf *c)
{
	struct conf_theme *x;

	c->themes = grow(c->themes, c->nthemes, sizeof *x);
	x = &c->themes[c->nthemes++];
	*x = (struct conf_theme){ 0 };
	conf_section_defaults(CONF_THEME, x);
	return x;
}

struct conf_style *
conf_add_style(struct conf *c)
{
	struct conf_theme *t = &c->themes[c->nthemes - 1];
	struct conf_style *x;

	t->styles = grow(t->styles, t->nstyles, sizeof *x);
	x = &t->styles[t->nstyles++];
	*x = (struct conf_style){ 0 };
	conf_section_defaults(CONF_STYLE, x);
	return x;
}

struct conf_filter *
conf_add_filter(struct conf *c)
{
	struct conf_filter *x;

	c->filters = grow(c->filters, c->nfilters, sizeof *x);
	x = &c->filters[c->nfilters++];
	*x = (struct conf_filter){ 0 };
	conf_section_defaults(CONF_FILTER, x);
	return x;
}

struct conf_command *
conf_add_command(struct conf *c)
{
	struct conf_command *x;

	c->commands = grow(c->commands, c->ncommands, sizeof *x);
	x = &c->commands[c->ncommands++];
	*x = (struct conf_command){ 0 };
	conf_section_defaults(CONF_COMMAND, x);
	return x;
}

struct conf_sim_host *
conf_add_sim_host(struct conf *c)
{
	struct conf_sim_host *x;

	c->sim.hosts = grow(c->sim.hosts, c->sim.nhosts, sizeof *x);
	x = &c->sim.hosts[c->sim.nhosts++];
	*x = (struct conf_sim_host){ 0 };
	conf_section_defaults(CONF_SIM_HOST, x);
	return x;
}

struct conf_sim_vm *
conf_add_sim_vm(struct conf *c)
{
	struct conf_sim_vm *x;

	c->sim.vms = grow(c->sim.vms, c->sim.nvms, sizeof *x);
	x = &c->sim.vms[c->sim.nvms++];
	*x = (struct conf_sim_vm){ 0 };
	conf_section_defaults(CONF_SIM_VM, x);
	return x;
}

struct conf_sim_fault *
conf_add_sim_fault(struct conf *c)
{
	struct conf_sim_fault *x;

	c->sim.faults = grow(c->sim.faults, c->sim.nfaults, sizeof *x);
	x = &c->sim.faults[c->sim.nfaults++];
	*x = (struct conf_sim_fault){ 0 };
	conf_section_defaults(CONF_SIM_FAULT, x);
	return x;
}

uint32_t
conf_find_host(const struct conf *c, const char *name)
{
	for (size_t i = 0; i < c->nhosts; i++)
		if (strcmp(c->hosts[i].name, name) == 0)
			return (uint32_t)i;
	return CONF_NO_HOST;
}

uint32_t
conf_find_cluster(const struct conf *c, const char *name)
{
	for (size_t i = 0; i < c->nclusters; i++)
		if (strcmp(c->clusters[i].name, name) == 0)
			return (uint32_t)i;
	return CONF_NO_CLUSTER;
}

const char *
conf_suggest_host(const struct conf *c, const char *name, char *text,
    size_t size)
{
	struct suggest s;

	suggest_start(&s, name);
	for (size_t i = 0; i < c->nhosts; i++)
		suggest_offer(&s, c->hosts[i].name);
	return suggest_text(&s, text, size);
}

bool
conf_wants_sudo(const struct conf_host *h)
{
	if (h->sudo != TRI_AUTO)
		return h->sudo == TRI_YES;
	return h->user != NULL && strcmp(h->user, "root") != 0;
}

const char *
conf_definitions(const struct conf *c, uint32_t host)
{
	const struct conf_host *h = &c->hosts[host];
	const char *dirs = h->definitions;

	if (dirs == NULL && h->cluster < c->nclusters)
		dirs = c->clusters[h->cluster].definitions;
	return dirs != NULL ? dirs : CONF_DEFINITIONS;
}

/* Of the first of them, without what ends it. */
static size_t
directory_length(const char *dirs)
{
	size_t n = strcspn(dirs, " ");

	while (n > 1 && dirs[n - 1] == '/')
		n--;
	return n;
}

bool
conf_has_definition(const struct conf *c, uint32_t host, const char *path)
{
	const char *dirs = conf_definitions(c, host);

	while (*dirs != '\0') {
		size_t len = directory_length(dirs);

		if (len > 0 && strncmp(dirs, path, len) == 0 &&
		    path[len] == '/')
			return true;
		dirs += strcspn(dirs, " ");
		dirs += *dirs == ' ';
	}
	return false;
}

char *
conf_definition_path(const struct conf *c, uint32_t host, const char *path)
{
	const char *dirs = conf_definitions(c, host);
	const char *name = strrchr(path, '/');

	if (name == NULL || conf_has_definition(c, host, path))
		return x_strdup(path);
	return x_asprintf("%.*s%s", (int)directory_length(dirs), dirs, name);
}

bool
conf_about(const struct conf *c, const char *about, uint32_t cluster)
{
	return about == NULL || (cluster < c->nclusters &&
	    strcmp(about, c->clusters[cluster].name) == 0);
}

const struct conf_vm *
conf_find_vm(const struct conf *c, uint32_t cluster, const char *name)
{
	for (size_t i = 0; i < c->nvms; i++)
		if (conf_about(c, c->vms[i].cluster, cluster) &&
		    fnmatch(c->vms[i].match, name, 0) == 0)
			return &c->vms[i];
	return NULL;
}

const struct conf_backup *
conf_find_backup(const struct conf *c, uint32_t cluster, const char *name)
{
	for (size_t i = 0; i < c->nbackups; i++)
		if (conf_about(c, c->backups[i].cluster, cluster) &&
		    fnmatch(c->backups[i].match, name, 0) == 0)
			return &c->backups[i];
	return NULL;
}

const struct conf_replica *
conf_find_replica(const struct conf *c, uint32_t cluster, const char *name)
{
	for (size_t i = 0; i < c->nreplicas; i++)
		if (conf_about(c, c->replicas[i].cluster, cluster) &&
		    fnmatch(c->replicas[i].match, name, 0) == 0)
			return &c->replicas[i];
	return NULL;
}

uint32_t
conf_only_cluster(const struct conf *c)
{
	uint32_t only = CONF_NO_CLUSTER;
	size_t n = 0;

	for (uint32_t i = 0; i < c->nclusters; i++)
		if (c->clusters[i].role == ROLE_XEN && n++ == 0)
			only = i;
	return n == 1 ? only : CONF_NO_CLUSTER;
}

bool
conf_is_at(const struct conf *c, uint32_t host, const char *site)
{
	return host < c->nhosts && c->hosts[host].site != NULL &&
	    strcmp(c->hosts[host].site, site) == 0 && !conf_is_server(c, host);
}

uint32_t
conf_ha_cluster(const struct conf *c)
{
	for (uint32_t i = 0; i < c->nclusters; i++)
		if (c->clusters[i].ha == HA_ON_HOSTS)
			return i;
	return CONF_NO_CLUSTER;
}

uint32_t
conf_self(const struct conf *c)
{
	for (uint32_t i = 0; i < c->nhosts; i++)
		if (c->hosts[i].is_self)
			return i;
	return CONF_NO_HOST;
}

bool
conf_notifies(const struct conf *c)
{
	for (size_t i = 0; i < c->nreactions; i++)
		if (c->reactions[i].type > REACT_BALANCE)
			return true;
	return false;
}
