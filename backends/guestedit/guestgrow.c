/* Only the last partition can grow, since nothing is moved. This needs
 * libguestfs even for ext: resize2fs cuts an image file to the size of the file
 * system, whatever its offset. */
#include "backends/guestedit/guestgrow.h"

#include <stdio.h>
#include <string.h>
#include <sys/stat.h>

#include "backends/guestedit/appliance.h"
#include "backends/guestedit/guestmount.h"
#include "backends/step/files.h"

#define DISK "/dev/sda"

enum { ALIGN = 2048, GPT_TAIL = 34, MBR_PRIMARIES = 4, NO_OPTIONS = -1 };

static int
keep(const char *why)
{
	printf("warning: the root file system keeps its size: %s\n", why);
	return 0;
}

static const struct guestdisk_part *
last_part(const struct guestdisk *d)
{
	const struct guestdisk_part *last = &d->parts[0];

	for (size_t i = 1; i < d->nparts; i++)
		if (d->parts[i].start > last->start)
			last = &d->parts[i];
	return last;
}

static int
grow_partition(struct guestfs *g, const struct guestdisk_part *p,
    struct err *err)
{
	const struct guestdisk *d = &g->disk;
	struct appliance *a = g->appliance;
	struct stat st;
	int64_t end;

	if (stat(g->image, &st) != 0)
		return files_fail("read", g->image, err);
	end = st.st_size / GUESTDISK_SECTOR - (d->gpt ? GPT_TAIL : 0);
	if (!d->gpt && end > UINT32_MAX)
		end = UINT32_MAX;
	end = end / ALIGN * ALIGN - 1;
	if (end < p->start + p->sectors)
		return 0;
	if (a->call->vg_activate_all(a->g, 0) != 0 ||
	    (d->gpt && a->call->part_expand_gpt(a->g, DISK) != 0))
		return appliance_fail(a, err);
	for (size_t i = 0; p->number > MBR_PRIMARIES && i < d->nparts; i++)
		if (guestdisk_is_extended(&d->parts[i]) &&
		    a->call->part_resize(a->g, DISK, d->parts[i].number, end) !=
			0)
			return appliance_fail(a, err);
	if (a->call->part_resize(a->g, DISK, p->number, end) != 0 ||
	    a->call->vg_activate_all(a->g, 1) != 0)
		return appliance_fail(a, err);
	return 0;
}

/* ext grows while it is not mounted, and the others while they are. */
static int
grow_file_system(struct guestfs *g, const char *device, struct err *err)
{
	struct appliance *a = g->appliance;
	int rc = 0;

	if (guestdisk_is_ext(g->root_type) &&
	    a->call->resize2fs(a->g, device) != 0)
		return appliance_fail(a, err);
	if (guestmount_all(g, err) != 0)
		return -1;
	if (strcmp(g->root_type, "xfs") == 0)
		rc = a->call->xfs_growfs(a->g, "/", NO_OPTIONS);
	else if (strcmp(g->root_type, "btrfs") == 0)
		rc = a->call->btrfs_filesystem_resize(a->g, "/", NO_OPTIONS);
	return rc == 0 ? 0 : appliance_fail(a, err);
}

static int
grow(struct guestfs *g, struct err *err)
{
	const struct guestdisk_part *last = last_part(&g->disk);
	const char *part = g->disk.partitioned ?
	    taskrun_text(g->run, DISK "%d", last->number) :
	    DISK;
	struct appliance *a = g->appliance;
	const char *root = appliance_device(a, g->run, g->device);
	int is_lv = root != NULL ? a->call->is_lv(a->g, root) : -1;
	struct err full = { 0 };

	if (is_lv < 0)
		return appliance_fail(a, err);
	if (is_lv ? strcmp(last->content, "LVM2_member") != 0 :
		    strcmp(root, part) != 0)
		return keep("it is not in the disk's last partition");
	if (strcmp(g->root_type, "f2fs") == 0)
		return keep("xendeck cannot grow F2FS");
	if (a->call->umount_all(a->g) != 0)
		return appliance_fail(a, err);
	if (g->disk.partitioned && grow_partition(g, last, err) != 0)
		return -1;
	if (is_lv && a->call->pvresize(a->g, part) != 0)
		return appliance_fail(a, err);
	/* That fails for a thin volume, or one of another volume group. */
	if (is_lv && a->call->lvresize_free(a->g, root, 100) != 0) {
		appliance_fail(a, &full);
		keep(full.msg);
		return guestmount_all(g, err);
	}
	if (grow_file_system(g, root, err) != 0)
		return -1;
	puts("grew the root file system to the end of its disk");
	return 0;
}

int
guestgrow_root(struct guestfs *g, struct err *err)
{
	struct err missing = { 0 };

	if (appliance_need(&missing) != 0)
		return keep(missing.msg);
	if (guestfs_use_appliance(g, err) != 0 || grow(g, err) != 0)
		return err_prefix(err, "cannot grow the root file system");
	return 0;
}

bool
guestgrow_works_at_boot(struct guestfs *g)
{
	const struct guestdisk_part *last = last_part(&g->disk);

	if (strcmp(last->content, g->root_type) != 0 ||
	    (g->part != NULL && g->part != last))
		return false;
	return !g->disk.partitioned ||
	    guestfs_has(g, "/usr/bin/growpart", NULL) == 1;
}
