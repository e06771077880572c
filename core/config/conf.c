/* The configuration as data: making, freeing and looking things up. All its
 * strings are its own. Elements are few and added once, so arrays grow by
 * doubling at powers of two without keeping a capacity. */
#include "core/config/conf.h"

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

/* Returns v, perhaps moved, with the section's defaults as element n. */
static void *
grow(void *v, size_t n, size_t size, enum conf_section_id section)
{
	if ((n & (n - 1)) == 0)
		v = x_reallocarray(v, n != 0 ? 2 * n : 1, size);
	conf_section_defaults(section, memset((char *)v + n * size, 0, size));
	return v;
}

#define ADD(section, v, n)                                                     \
	((v) = grow(v, n, sizeof *(v), section), &(v)[(n)++])

#define FREE_ALL(section, v, n)                                                \
	do {                                                                   \
		for (size_t at = 0; at < (n); at++) {                          \
			conf_section_free(section, &(v)[at]);                  \
			x_free((v)[at].file);                                  \
		}                                                              \
		x_free(v);                                                     \
	} while (0)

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
	x_free(c->sim_journal);
	FREE_ALL(CONF_CLUSTER, c->clusters, c->nclusters);
	for (size_t i = 0; i < c->nhosts; i++)
		FREE_ALL(CONF_FENCE, c->hosts[i].fences, c->hosts[i].nfences);
	FREE_ALL(CONF_HOST, c->hosts, c->nhosts);
	FREE_ALL(CONF_VM, c->vms, c->nvms);
	FREE_ALL(CONF_GROUP, c->groups, c->ngroups);
	FREE_ALL(CONF_POOL, c->pools, c->npools);
	FREE_ALL(CONF_STORE, c->stores, c->nstores);
	FREE_ALL(CONF_NETWORK, c->networks, c->nnetworks);
	FREE_ALL(CONF_BACKUP, c->backups, c->nbackups);
	FREE_ALL(CONF_REPLICA, c->replicas, c->nreplicas);
	FREE_ALL(CONF_CHECK, c->checks, c->nchecks);
	FREE_ALL(CONF_REACTION, c->reactions, c->nreactions);
	FREE_ALL(CONF_FILTER, c->filters, c->nfilters);
	FREE_ALL(CONF_COMMAND, c->commands, c->ncommands);
	FREE_ALL(CONF_KEYS, c->keys, c->nkeys);
	for (size_t i = 0; i < c->nthemes; i++)
		free_theme(&c->themes[i]);
	for (size_t i = 0; i < c->sim.nhosts; i++)
		x_free(c->sim.hosts[i].setup);
	FREE_ALL(CONF_SIM_HOST, c->sim.hosts, c->sim.nhosts);
	FREE_ALL(CONF_SIM_VM, c->sim.vms, c->sim.nvms);
	FREE_ALL(CONF_SIM_FAULT, c->sim.faults, c->sim.nfaults);
	nameindex_free(&c->vms_index.entries);
	nameindex_free(&c->groups_index.entries);
	nameindex_free(&c->backups_index.entries);
	nameindex_free(&c->replicas_index.entries);
	x_free(c->themes);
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
	to->vms_index = from->vms_index;
	to->groups_index = from->groups_index;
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
	return ADD(CONF_CLUSTER, c->clusters, c->nclusters);
}

struct conf_host *
conf_add_host(struct conf *c)
{
	struct conf_host *x = ADD(CONF_HOST, c->hosts, c->nhosts);

	if (c->nclusters > 0)
		x->cluster = (uint32_t)c->nclusters - 1;
	return x;
}

struct conf_fence *
conf_add_fence(struct conf *c)
{
	struct conf_host *h = &c->hosts[c->nhosts - 1];

	return ADD(CONF_FENCE, h->fences, h->nfences);
}

struct conf_vm *
conf_add_vm(struct conf *c)
{
	return ADD(CONF_VM, c->vms, c->nvms);
}

struct conf_group *
conf_add_group(struct conf *c)
{
	return ADD(CONF_GROUP, c->groups, c->ngroups);
}

struct conf_pool *
conf_add_pool(struct conf *c)
{
	return ADD(CONF_POOL, c->pools, c->npools);
}

struct conf_store *
conf_add_store(struct conf *c)
{
	return ADD(CONF_STORE, c->stores, c->nstores);
}

struct conf_network *
conf_add_network(struct conf *c)
{
	return ADD(CONF_NETWORK, c->networks, c->nnetworks);
}

struct conf_backup *
conf_add_backup(struct conf *c)
{
	return ADD(CONF_BACKUP, c->backups, c->nbackups);
}

struct conf_replica *
conf_add_replica(struct conf *c)
{
	return ADD(CONF_REPLICA, c->replicas, c->nreplicas);
}

struct conf_check *
conf_add_check(struct conf *c)
{
	return ADD(CONF_CHECK, c->checks, c->nchecks);
}

struct conf_reaction *
conf_add_reaction(struct conf *c)
{
	return ADD(CONF_REACTION, c->reactions, c->nreactions);
}

struct conf_key *
conf_add_key(struct conf *c)
{
	return ADD(CONF_KEYS, c->keys, c->nkeys);
}

struct conf_theme *
conf_add_theme(struct conf *c)
{
	return ADD(CONF_THEME, c->themes, c->nthemes);
}

struct conf_style *
conf_add_style(struct conf *c)
{
	struct conf_theme *t = &c->themes[c->nthemes - 1];

	return ADD(CONF_STYLE, t->styles, t->nstyles);
}

struct conf_filter *
conf_add_filter(struct conf *c)
{
	return ADD(CONF_FILTER, c->filters, c->nfilters);
}

struct conf_command *
conf_add_command(struct conf *c)
{
	return ADD(CONF_COMMAND, c->commands, c->ncommands);
}

struct conf_sim_host *
conf_add_sim_host(struct conf *c)
{
	return ADD(CONF_SIM_HOST, c->sim.hosts, c->sim.nhosts);
}

struct conf_sim_vm *
conf_add_sim_vm(struct conf *c)
{
	return ADD(CONF_SIM_VM, c->sim.vms, c->sim.nvms);
}

struct conf_sim_fault *
conf_add_sim_fault(struct conf *c)
{
	return ADD(CONF_SIM_FAULT, c->sim.faults, c->sim.nfaults);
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
conf_may_need_sudo(const struct conf_host *h)
{
	return h->sudo != TRI_NO && (h->user == NULL ||
	    strcmp(h->user, "root") != 0 || h->transport == TRANSPORT_LOCAL);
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

static bool
is_in_definitions(const struct conf *c, uint32_t host, const char *path,
    bool or_below)
{
	const char *dirs = conf_definitions(c, host);

	while (*dirs != '\0') {
		size_t len = directory_length(dirs);

		if (len > 0 && strncmp(dirs, path, len) == 0 &&
		    path[len] == '/' &&
		    (or_below || strchr(path + len + 1, '/') == NULL))
			return true;
		dirs += strcspn(dirs, " ");
		dirs += *dirs == ' ';
	}
	return false;
}

bool
conf_has_definition(const struct conf *c, uint32_t host, const char *path)
{
	return is_in_definitions(c, host, path, true);
}

/* No subfolder, which the host is not asked about unless a link leads there. */
char *
conf_definition_path(const struct conf *c, uint32_t host, const char *path)
{
	const char *dirs = conf_definitions(c, host);
	const char *name = strrchr(path, '/');

	if (name == NULL || is_in_definitions(c, host, path, false))
		return x_strdup(path);
	return x_asprintf("%.*s%s", (int)directory_length(dirs), dirs, name);
}

bool
conf_about(const struct conf *c, const char *about, uint32_t cluster)
{
	return about == NULL || (cluster < c->nclusters &&
	    strcmp(about, c->clusters[cluster].name) == 0);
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
		if (c->reactions[i].type > REACT_BALANCE &&
		    c->reactions[i].type != REACT_POPUP)
			return true;
	return false;
}

const char *
conf_iso_directory(const struct conf *c)
{
	return c->isos != NULL ? c->isos : CONF_ISOS;
}

size_t
conf_cluster_size(const struct conf *c, uint32_t cluster)
{
	size_t n = 0;

	for (size_t i = 0; i < c->nhosts; i++)
		n += c->hosts[i].cluster == cluster;
	return n;
}
