/* Guests are edited only on the admin machine. So the disk is fetched, a copy
 * of it is edited, and the blocks in which the two differ go back. */
#include <stdio.h>

#include "backends/guestedit/guestsetup.h"
#include "backends/pool/disk.h"
#include "backends/step/files.h"
#include "backends/step/taskrun.h"
#include "backends/task/image.h"
#include "backends/task/patch.h"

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

/* Makes the clone `path` of a Linux root disk a machine of its own: host name,
 * machine ID, SSH host keys and network. With `optional`, a guest that cannot
 * be edited stays a plain copy, and the step reports that. */
int
identity_step(struct taskrun *t, struct err *err)
{
	const struct disk d = { t->args.host, t->args.path, t->args.format };
	const char *keys = image_public_keys(t, err);
	const char *was =
	    keys != NULL ? taskrun_path(t, "root.was", err) : NULL;
	const char *image = was != NULL ? taskrun_path(t, "root", err) : NULL;
	struct err why;

	if (image == NULL || files_remove_tree(was, err) != 0 ||
	    disk_fetch(t, &d, was, err) != 0 ||
	    tool_run(TOOL_ARGV("cp", "--reflink=auto", "--", was, image), NULL,
		NULL, COPY_STALL_MS, err) != 0)
		return -1;
	if (!t->args.image.optional)
		return guestsetup_apply(t, image, keys, err) == 0 ?
		    write_back(t, &d, was, image, err) :
		    -1;
	if (guestsetup_apply(t, image, keys, &why) == 0)
		return write_back(t, &d, was, image, err);
	if (tool_check_cancel(err) != 0)
		return -1;
	printf("warning: %s keeps the identity and address of its original: "
	       "%s\n",
	    t->args.name, why.msg);
	return 0;
}
