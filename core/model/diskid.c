/* Identifies disks from what their hosts report: the device-mapper UUID, the
 * WWID or the NFS export. Without those, the canonical path has to do. */
#include "core/model/diskid.h"

#include <stdio.h>
#include <string.h>

#include "core/base/globs.h"
#include "core/base/str.h"
#include "core/model/hostshare.h"

static bool
skip(const char **s, const char *prefix)
{
	size_t n = strlen(prefix);

	if (strncmp(*s, prefix, n) != 0)
		return false;
	*s += n;
	return true;
}

/* sysfs has "naa.600..." where multipath has "mpath-3600...", and kpartx puts
 * "part1-" in front. */
static void
set_device_id(struct diskid *out, const char *id)
{
	const char *part = id, *type = "";
	int n = 0;

	if (skip(&id, "part")) {
		id += strspn(id, "0123456789");
		n = (int)(id - part);
		skip(&id, "-");
	}
	skip(&id, "mpath-");
	if (skip(&id, "naa."))
		type = "3";
	else if (skip(&id, "eui."))
		type = "2";
	snprintf(out->id, sizeof out->id, "%s%s%s%.*s", type, id,
	    n > 0 ? "-" : "", n, part);
}

/* The file's path, with the value of that fact in place of its mount point. */
static void
replace_mount(char out[DISK_PATH_MAX], const struct diskid *id,
    const struct setup_fact *f, const char *value)
{
	char joined[2 * DISK_PATH_MAX];

	snprintf(joined, sizeof joined, "%s%s", value,
	    id->real + strlen(f->key));
	diskspec_canonical(out, joined);
}

void
diskid_resolve(struct diskid *id, const struct model *m, const char *real)
{
	const struct hostsetup *setup = model_setup(m, id->host->id);

	diskspec_canonical(id->real, real);
	id->nfs = hostshare_find(setup, "nfs", id->real);
	id->cluster_fs = hostshare_find(setup, "clusterfs", id->real);
	id->share_id = hostshare_find(setup, "share-id", id->real);
	id->id[0] = '\0';
	if (id->nfs != NULL)
		replace_mount(id->id, id, id->nfs, id->nfs->value);
}

void
diskid_of(struct diskid *out, const struct model *m, uint32_t host,
    const struct obs_disk *d)
{
	const struct hostsetup *setup = model_setup(m, host);
	char path[DISK_PATH_MAX];
	const char *target = diskspec_path(path, d) ? path : d->target;
	const char *real = hostsetup_get(setup, "real", target);
	const char *id = hostsetup_get(setup, "id", target);
	const char *iqn = target[0] != '/' ? strstr(target, "iqn=") : NULL;

	out->host = model_host(m, host);
	diskspec_canonical(out->name, target);
	diskid_resolve(out, m, real != NULL ? real : target);
	if (id != NULL)
		set_device_id(out, id);
	else if (iqn != NULL) /* block-iscsi: the portal does not matter */
		snprintf(out->id, sizeof out->id, "%.*s",
		    (int)strcspn(iqn, ","), iqn);
}

bool
diskid_shares_paths(const struct conf *conf, uint32_t a, uint32_t b)
{
	const char *x = conf->clusters[a].storage_group;
	const char *y = conf->clusters[b].storage_group;

	return a == b || (x != NULL && y != NULL && strcmp(x, y) == 0);
}

static bool
contains(const char *whole, const char *id)
{
	if (whole[0] == '\0' || !skip(&id, whole))
		return false;
	return *id == '\0' ||
	    (skip(&id, "-part") && id[strspn(id, "0123456789")] == '\0');
}

/* --- Files on two hosts --- */

static bool
has_same_share_id(const struct diskid *a, const struct diskid *b)
{
	char x[DISK_PATH_MAX], y[DISK_PATH_MAX];

	if (a->share_id == NULL || b->share_id == NULL)
		return false;
	replace_mount(x, a, a->share_id, a->share_id->value);
	replace_mount(y, b, b->share_id, b->share_id->value);
	return strcmp(x, y) == 0;
}

/* Whether that NFS source, "SERVER:/PATH", is a folder of the host. */
static bool
is_export_of(const struct conf *conf, const char *source, const struct host *h)
{
	const struct conf_host *c = &conf->hosts[h->id];
	const char *const names[] = { c->name, c->address, c->migration_address,
		h->facts.hostname };

	for (size_t i = 0; i < sizeof names / sizeof *names; i++) {
		const char *rest = source + (source[0] == '[');

		if (names[i] != NULL && skip(&rest, names[i]) &&
		    (str_begins(rest, ":/") || str_begins(rest, "]:/")))
			return true;
	}
	return false;
}

bool
diskid_is_served_by(const struct conf *conf, const struct diskid *client,
    const struct diskid *server)
{
	const char *path = strstr(client->id, ":/");

	if (client->nfs == NULL || server->nfs != NULL || path == NULL ||
	    (strcmp(path + 1, server->real) != 0 &&
		strcmp(path + 1, server->name) != 0))
		return false;
	return is_export_of(conf, client->nfs->value, server->host) ||
	    (client->share_id != NULL &&
		is_export_of(conf, client->share_id->value, server->host));
}

/* An NFS server may have several names, but the kernel reports its address. */
static bool
is_same_export(const struct conf *conf, const struct diskid *a,
    const struct diskid *b)
{
	return (a->nfs != NULL && b->nfs != NULL && has_same_share_id(a, b)) ||
	    diskid_is_served_by(conf, a, b) || diskid_is_served_by(conf, b, a);
}

/* Of one path on two hosts. The device of a cluster file system may have
 * another name on each. */
static bool
is_shared_path(const struct conf *conf, const struct diskid *a,
    const struct diskid *b)
{
	if (strcmp(a->name, b->name) == 0 &&
	    globs_match(conf->clusters[a->host->cluster].shared_paths, a->name))
		return true;
	return a->cluster_fs != NULL && b->cluster_fs != NULL &&
	    strcmp(a->cluster_fs->value, b->cluster_fs->value) == 0 &&
	    (a->share_id == NULL || b->share_id == NULL ||
		has_same_share_id(a, b));
}

enum disk_match
diskid_match(const struct conf *conf, const struct diskid *a,
    const struct diskid *b)
{
	bool drbd = str_begins(a->real, "/dev/drbd");
	/* Kernel names such as /dev/dm-3 mean nothing on another host. */
	bool real_counts =
	    a->host == b->host || drbd || !str_begins(a->real, "/dev/");

	if (contains(a->id, b->id) || contains(b->id, a->id) ||
	    is_same_export(conf, a, b))
		return DISK_SAME;
	if (!diskid_shares_paths(conf, a->host->cluster, b->host->cluster))
		return DISK_DIFFERENT;
	if (strcmp(a->name, b->name) != 0 &&
	    !(real_counts && strcmp(a->real, b->real) == 0))
		return DISK_DIFFERENT;
	if (a->host == b->host || drbd)
		return DISK_SAME;
	if (str_begins(a->id, "LVM-") && str_begins(b->id, "LVM-"))
		return DISK_DIFFERENT;
	return !str_begins(a->real, "/dev/") && is_shared_path(conf, a, b) ?
	    DISK_SAME :
	    DISK_SAME_PATH;
}

static void
add_key(struct diskid_keys *keys, const char *text)
{
	snprintf(keys->v[keys->n++], DISK_PATH_MAX, "%.*s", DISK_PATH_MAX - 1,
	    text);
}

/* Each way in which diskid_match finds a match needs its key here. */
void
diskid_keys(struct diskid_keys *out, const struct diskid *id)
{
	const char *exported = strstr(id->id, ":/");
	char whole[sizeof id->id], *partition;

	out->n = 0;
	add_key(out, id->name);
	add_key(out, id->real);
	snprintf(whole, sizeof whole, "%s", id->id);
	if ((partition = strstr(whole, "-part")) != NULL)
		*partition = '\0';
	if (id->id[0] != '\0')
		add_key(out, whole);
	if (exported != NULL)
		add_key(out, exported + 1);
	if (id->share_id != NULL)
		replace_mount(out->v[out->n++], id, id->share_id,
		    id->share_id->value);
}
