/* Checks pools, backup schedules and the store. */
#include "core/validate/conf_storage.h"

#include <string.h>

static void
check_cluster(const struct conf *c, const char *name, const char *file,
    int line, struct conf_errors *errs)
{
	if (name != NULL && conf_find_cluster(c, name) == CONF_NO_CLUSTER)
		conf_errors_add(errs, file, line, "no cluster is called \"%s\"",
		    name);
}

static void
check_location(const struct conf_pool *p, struct conf_errors *errs)
{
	static const char *const examples[] = { [POOL_LVM] = "vg0",
		[POOL_THIN] = "vg0/pool",
		[POOL_DIR] = "/srv/xen",
		[POOL_QCOW2] = "/srv/xen",
		[POOL_ZFS] = "tank/vms" };
	const char *s = p->location, *slash = strrchr(s, '/');

	if (*s != '\0' &&
	    ((*s == '/') != (*examples[p->type] == '/') ||
		strpbrk(s, ",\"'\\") != NULL || strncmp(s, "/dev/", 5) == 0 ||
		(slash != NULL ? slash[1] == '\0' || p->type == POOL_LVM :
				 p->type == POOL_THIN)))
		conf_errors_add(errs, p->file, p->line,
		    "this pool's location must look like \"%s\", with no slash "
		    "at the end",
		    examples[p->type]);
}

void
conf_storage_check(const struct conf *c, const char *file,
    struct conf_errors *errs)
{
	const char *store = c->backup_store;

	if (store != NULL && store[0] != '/' &&
	    strncmp(store, "ssh://", 6) != 0)
		conf_errors_add(errs, file, 0,
		    "backup_store must begin with \"/\" or \"ssh://\"");
	for (size_t i = 0; i < c->npools; i++) {
		check_cluster(c, c->pools[i].cluster, c->pools[i].file,
		    c->pools[i].line, errs);
		check_location(&c->pools[i], errs);
	}
	for (size_t i = 0; i < c->nbackups; i++)
		check_cluster(c, c->backups[i].cluster, c->backups[i].file,
		    c->backups[i].line, errs);
}
