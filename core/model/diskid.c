/* Identifies disks from what their hosts report: the device-mapper UUID, the
 * WWID or the NFS export. Without those, the canonical path has to do. */
#include "core/model/diskid.h"

#include <stdio.h>
#include <string.h>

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

/* Mount points are sorted, so the innermost one comes last. */
static void
set_nfs_id(struct diskid *out, const struct hostsetup *setup)
{
	const struct setup_fact *f = NULL;
	char id[sizeof out->id];

	while ((f = hostsetup_next(setup, "nfs", NULL, f)) != NULL) {
		const char *rest = out->real;

		if (!skip(&rest, f->key) || *rest != '/')
			continue;
		snprintf(id, sizeof id, "%s%s", f->value, rest);
		diskspec_canonical(out->id, id);
	}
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
	out->id[0] = '\0';
	diskspec_canonical(out->name, target);
	diskspec_canonical(out->real, real != NULL ? real : target);
	if (id != NULL)
		set_device_id(out, id);
	else if (iqn != NULL) /* block-iscsi: the portal does not matter */
		snprintf(out->id, sizeof out->id, "%.*s",
		    (int)strcspn(iqn, ","), iqn);
	else
		set_nfs_id(out, setup);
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

static bool
starts(const char *s, const char *prefix)
{
	return skip(&s, prefix);
}

enum disk_match
diskid_match(const struct conf *conf, const struct diskid *a,
    const struct diskid *b)
{
	bool drbd = starts(a->real, "/dev/drbd");
	/* Kernel names such as /dev/dm-3 mean nothing on another host. */
	bool real_counts =
	    a->host == b->host || drbd || !starts(a->real, "/dev/");

	if (contains(a->id, b->id) || contains(b->id, a->id))
		return DISK_SAME;
	if (!diskid_shares_paths(conf, a->host->cluster, b->host->cluster))
		return DISK_DIFFERENT;
	if (strcmp(a->name, b->name) != 0 &&
	    !(real_counts && strcmp(a->real, b->real) == 0))
		return DISK_DIFFERENT;
	if (a->host == b->host || drbd)
		return DISK_SAME;
	return starts(a->id, "LVM-") && starts(b->id, "LVM-") ? DISK_DIFFERENT :
								DISK_SAME_PATH;
}
