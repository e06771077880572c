/* The way back from an empty volume that was created for a definition. A write
 * that is reported as failed may have happened, so the file itself decides. */
#include <stdio.h>
#include <string.h>

#include "backends/pool/volume.h"
#include "backends/step/taskrun.h"
#include "backends/task/volumes.h"

/* A recovery step. It removes the volume that the task renamed from
 * `scratch_path` to `path`, unless the file `definition` on `defined_on` names
 * it. */
int
newdisk_step_discard(struct taskrun *t, struct err *err)
{
	const char *host = t->args.host, *path = t->args.path;
	const char *name = strrchr(path, '/'), *id, *text;

	/* By the time of a repair, any VM may have written to it. */
	if (t->args.recovery.repair) {
		printf("%s stays, if it was created; see xendeck volume list\n",
		    path);
		return 0;
	}
	if (volumes_renamed(t, host, t->args.recovery.scratch_path, &id, err) !=
	    0)
		return -1;
	if (id == NULL)
		return 0;
	text = hostcall(t, t->args.recovery.defined_on,
	    TOOL_ARGV("cat", t->args.recovery.definition), err);
	if (text == NULL)
		return -1;
	/* A DRBD or iSCSI disk is not defined by its whole path. */
	if (strstr(text, name != NULL ? name + 1 : path) != NULL) {
		printf("%s stays, because the definition has it\n", path);
		return 0;
	}
	if (volume_remove(t, host, path, id, err) != 0)
		return -1;
	printf("removed the new volume %s\n", path);
	return 0;
}
