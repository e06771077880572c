/* What each host is asked for the inventory: its declared pools, and every
 * directory that holds a disk of a VM. */
#include <stdio.h>
#include <string.h>

#include "core/pools/vmdisk.h"
#include "core/storage/backup.h"
#include "core/storage/iso.h"

/* One line, unless it is there already. The lines begin with a newline. */
static void
put_place(struct buf *places, const char *type, const char *location, size_t n)
{
	char line[2 * DISK_PATH_MAX];

	snprintf(line, sizeof line, "\n%s:%.*s\n", type, (int)n, location);
	if (memchr(location, '\n', n) == NULL &&
	    strstr(places->p, line) == NULL)
		buf_puts(places, line + 1);
}

static bool
is_declared(const struct conf *conf, uint32_t host, const char *path, size_t n)
{
	for (size_t i = 0; i < conf->npools; i++)
		if (inventory_lists(conf, &conf->pools[i], host) &&
		    strlen(conf->pools[i].location) == n &&
		    strncmp(conf->pools[i].location, path, n) == 0)
			return true;
	return false;
}

static void
put_files(struct buf *images, struct buf *places, const struct conf *conf,
    uint32_t host, const struct obs_disk *v, size_t n)
{
	for (const struct obs_disk *d = v; d < v + n; d++) {
		char path[DISK_PATH_MAX], type[32];
		size_t directory;

		if (!vmdisk_is_own(d) || vmdisk_path(path, d, NULL) != 0 ||
		    !vmdisk_is_file(path))
			continue;
		directory = (size_t)(strrchr(path, '/') - path);
		if (directory > 0 && !is_declared(conf, host, path, directory))
			put_place(places, "dir", path, directory);
		if (d->format == NULL ||
		    strcmp(d->format, vmdisk_format_by_name(path)) == 0)
			continue;
		snprintf(type, sizeof type, "image:%s", d->format);
		put_place(images, type, path, strlen(path));
	}
}

static void
put_host(struct task *t, const struct model *m, const struct host *h,
    unsigned parts)
{
	const struct conf *conf = model_conf(m);
	const struct defs *defs = model_defs(m, h->id);
	struct buf images, places;

	buf_init(&images, BUF_UNLIMITED);
	buf_init(&places, BUF_UNLIMITED);
	buf_puts(&images, "\n");
	buf_puts(&places, "\n");
	for (size_t i = 0; i < conf->npools; i++)
		if (inventory_lists(conf, &conf->pools[i], h->id))
			put_place(&places,
			    poolkind_word(poolkind_of(&conf->pools[i])),
			    conf->pools[i].location,
			    strlen(conf->pools[i].location));
	for (const char *s = conf_definitions(conf, h->id); *s != '\0';
	     s += strspn(s, " ")) {
		put_place(&places, "definitions", s, strcspn(s, " "));
		s += strcspn(s, " ");
	}
	for (const struct setup_fact *f = NULL;
	     (f = hostsetup_next(model_setup(m, h->id), "boot-link", NULL,
		  f)) != NULL;)
		if (f->value[0] == '/')
			put_place(&places, "definitions", f->value,
			    (size_t)(strrchr(f->value, '/') - f->value));
	for (size_t i = 0; defs != NULL && i < defs->n; i++)
		put_files(&images, &places, conf, h->id, defs->v[i]->disks,
		    defs->v[i]->ndisks);
	FOR_EACH_VM (vm, m)
		if (vm->ncopies > 0 && vm->host == h->id)
			put_files(&images, &places, conf, h->id,
			    vm->detail.disks, vm->detail.ndisks);
	if ((parts & WANT_ISOS) != 0 && !conf_is_server(conf, h->id))
		buf_printf(&places, "isos:%s\n", conf_iso_directory(conf));
	if ((parts & WANT_SOURCE) != 0 && !conf_is_server(conf, h->id))
		buf_puts(&places, "resolvers:\n");
	if ((parts & WANT_PCI) != 0 && !conf_is_server(conf, h->id))
		buf_puts(&places, "pci:\n");
	buf_puts(&images, places.p + 1);
	STEP_PUT(&t->args,
	    .list.hosts = ONE_ITEM(listed_host, h->name, images.p + 1));
	buf_free(&images);
	buf_free(&places);
}

static const char *
backups_wanted(const struct inventory_want *want)
{
	if ((want->parts & WANT_ALL) != 0)
		return "all";
	if ((want->parts & WANT_FILES) != 0)
		return "files";
	if ((want->parts & WANT_MANIFEST) != 0)
		return (want->parts & WANT_BACKUPS) != 0 ? "copies" :
							   "manifest";
	if ((want->parts & WANT_BACKUPS) != 0)
		return "index";
	return (want->parts & WANT_STORE_CHECK) != 0 ? "stores" : NULL;
}

void
pool_plan_listing(struct plan *p, const struct inventory_want *want,
    const struct model *m)
{
	const struct conf *conf = model_conf(m);
	struct buf clusters = BUF_INIT(BUF_UNLIMITED);
	struct task t;

	task_init(&t, p, conf, 0);
	for (uint32_t i = 0;
	     (want->parts & WANT_POOLS) != 0 && i < conf->nhosts; i++)
		if (model_host(m, i)->link == LINK_LIVE)
			put_host(&t, m, model_host(m, i), want->parts);
	for (uint32_t i = 0; i < conf->nclusters; i++)
		if (conf_about(conf, want->cluster, i))
			buf_printf(&clusters, "%s%s",
			    clusters.len > 0 ? "\n" : "",
			    conf->clusters[i].name);
	if (backups_wanted(want) != NULL && clusters.len > 0) {
		STEP_PUT(&t.args, .list.backups = backups_wanted(want),
		    .path = want->path, .list.only_store = want->store,
		    .list.clusters = clusters.p, .vm = want->vm);
		backup_put_wanted(&t.args, want->vm, m);
		backup_put_hosts_off(&t.args, m);
		STEP_PUT(&t.args, .backup.id = want->backup);
	}
	buf_free(&clusters);
	STEP_PUT(&t.args, .source = want->source,
	    .list.store_sizes = (want->parts & WANT_STORES) != 0,
	    .list.store_content = (want->parts & WANT_STORE_CONTENT) != 0);
	task_step(&t, TASK_PREPARE, TASKSTEP_LIST, "list the storage");
	task_add(p, &t, "list the storage");
}
