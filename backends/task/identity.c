/* Guests are edited only on the admin machine. So the disk is fetched, a copy
 * of it is edited, and the blocks in which the two differ go back. */
#include <stdio.h>

#include "backends/guestedit/appliance.h"
#include "backends/guestedit/guestfs.h"
#include "backends/guestedit/guestlook.h"
#include "backends/guestedit/guestsetup.h"
#include "backends/pool/disk.h"
#include "backends/step/files.h"
#include "backends/step/taskrun.h"
#include "backends/task/image.h"
#include "backends/task/patch.h"
#include "backends/task/peek.h"
#include "core/base/str.h"

enum { COPY_STALL_MS = 6 * 60 * 60 * 1000 }; /* cp reports no progress */

static int
write_back(struct taskrun *t, const struct disk *d, const char *was,
    const char *image, struct err *err)
{
	struct sink *to = disk_sink(t, d, err);
	int rc = to != NULL ? patch_write(to, was, image, err) : -1;

	mover_free_sink(to);
	return rc;
}

/* Whether a few blocks of the disk prove that cloud-init is enabled. Behind a
 * link, a file that disables it could seem absent, but then so does cloud.cfg.
 * *is_closed: not even the whole disk could be opened on this machine. */
static bool
proves_cloud_init(bool *is_closed, struct taskrun *t, const struct disk *d)
{
	static const char *const reads[] = { "/", "/etc", "/etc/fstab",
		"/etc/cloud", "/usr", "/usr/bin", NULL };
	static const char *const looks[] = { "/etc/os-release",
		"/etc/cloud/cloud.cfg", "/etc/cloud/cloud-init.disabled",
		"/usr/bin/cloud-init", NULL };
	struct guestfs g = { .run = t };
	struct peek p;
	bool is_enabled = peek_open(&p, t, d, reads, looks, NULL) == 0 &&
	    guestfs_open(&g, t, p.image, GUESTFS_READ_ONLY | GUESTFS_QUICK,
		NULL) == 0 &&
	    guestfs_has(&g, "/etc/cloud/cloud.cfg", NULL) == 1 &&
	    guestlook_cloud_init(&g, NULL) == 1;

	*is_closed = g.foreign && *guestdisk_other_storage(&g.disk) != '\0' &&
	    appliance_need(NULL) != 0;
	guestfs_free(&g);
	peek_close(&p);
	return is_enabled;
}

/* 1 or 0; -1 and why. */
static int
has_cloud_init(struct taskrun *t, const char *image, struct err *err)
{
	struct guestfs g;
	int rc = guestfs_open(&g, t, image, GUESTFS_READ_ONLY, err);

	if (rc == 0)
		rc = guestlook_cloud_init(&g, err);
	guestfs_free(&g);
	return rc;
}

/* The clone's definition has no mark that would make its start a risk. */
static int
refuse_twin(struct taskrun *t, enum err_kind kind, const char *why,
    struct err *err)
{
	if (tool_check_cancel(err) != 0)
		return -1;
	return err_set(err, kind,
	    "%s could keep the identity of its original: %.340s; to clone it "
	    "anyway, add --keep-identity",
	    t->args.name, why);
}

static int
edit(struct taskrun *t, const struct disk *d, const char *was, struct err *err)
{
	const char *keys = image_public_keys(t, err);
	const char *image = keys != NULL ? taskrun_path(t, "root", err) : NULL;
	struct err why;

	if (image == NULL ||
	    tool_run(TOOL_ARGV("cp", "--reflink=auto", "--", was, image), NULL,
		NULL, COPY_STALL_MS, err) != 0)
		return -1;
	if (guestsetup_apply(t, image, keys, &why) == 0)
		return write_back(t, d, was, image, err);
	return refuse_twin(t, why.kind, why.msg, err);
}

/* The path of the disk's copy on this machine; NULL and why. */
static const char *
fetch(struct taskrun *t, const struct disk *d, struct err *err)
{
	const char *was = taskrun_path(t, "root.was", err);

	if (was == NULL || files_remove_tree(was, err) != 0 ||
	    disk_fetch(t, d, was, err) != 0)
		return NULL;
	return was;
}

/* A seed disk sets the guest up only if cloud-init is enabled in it. */
static int
edit_unless_seeded(struct taskrun *t, const struct disk *d, struct err *err)
{
	const char *was;
	struct err why;
	bool is_closed;
	int enabled;

	if (proves_cloud_init(&is_closed, t, d))
		return 0;
	if (is_closed)
		return refuse_twin(t, ERR_FAILED,
		    "only libguestfs can open its disk, and is not installed",
		    err);
	if (str_same(t->args.image.kind, "encrypted"))
		return refuse_twin(t, ERR_FAILED,
		    "cannot verify cloud-init on its encrypted disk", err);
	if ((was = fetch(t, d, err)) == NULL)
		return -1;
	if ((enabled = has_cloud_init(t, was, &why)) != 0)
		return enabled > 0 ? 0 :
				     refuse_twin(t, ERR_FAILED, why.msg, err);
	if (t->args.image.user_data[0] != '\0')
		return err_set(err, ERR_FAILED,
		    "--user-data: cloud-init is not enabled in the original");
	printf("cloud-init is not enabled in %s, so its disk is edited\n",
	    t->args.name);
	t->args.image.setup = "clone";
	t->args.image.swap = ""; /* its fstab has that already */
	return edit(t, d, was, err);
}

/* Makes the clone `path` of a Linux root disk a machine of its own: host name,
 * machine ID, SSH host keys and network. It fails if the guest may keep its old
 * ones. With the `setup` cloud-init, the clone has a new seed disk. A disk of
 * the `kind` encrypted is then never written to a file on this machine. */
int
identity_step(struct taskrun *t, struct err *err)
{
	const struct disk d = { t->args.host, t->args.path, t->args.format };
	const char *was;

	if (str_same(t->args.image.setup, "cloud-init"))
		return edit_unless_seeded(t, &d, err);
	return (was = fetch(t, &d, err)) != NULL ? edit(t, &d, was, err) : -1;
}
