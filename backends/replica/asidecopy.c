/* Sets a copy of a VM's disks aside by snapshots: all of its disks, or none. */
#include "backends/replica/asidecopy.h"

#include <string.h>

#include "backends/pool/diskvols.h"
#include "backends/pool/volume.h"
#include "core/base/utc.h"
#include "core/pools/marks.h"

enum {
	/* The device mapper's limit for GROUP-VOLUME, less LVM's "-real". */
	MAPPED_MAX = 127 - (sizeof "-real" - 1),
	LABEL_MAX = 63, /* of pool_aside_path */
	BESIDE_VM = sizeof "--differed999" - 1 + ASIDENAME_TIME,
};

/* How much of the VM's name fits into the names of the new volumes. */
static size_t
room_for_vm(const struct asidecopy *x)
{
	size_t room = LABEL_MAX - BESIDE_VM;

	for (size_t i = 0; i < x->n; i++) {
		size_t used = asidename_length(x->v[i].disk + strlen("/dev/")) +
		    strlen("deleted...") + BESIDE_VM;

		if (used + room > MAPPED_MAX)
			room = used < MAPPED_MAX ? MAPPED_MAX - used : 0;
	}
	return room;
}

static const char *
kept_path(const struct asidecopy *x, size_t i, const char *label)
{
	char path[DISK_PATH_MAX], when[UTC_STAMP];

	utc_stamp(when, (int64_t)x->at * 1000);
	pool_aside_path(path, x->v[i].disk, "deleted",
	    taskrun_text(x->t, "%s.%s", label, when));
	return arena_strdup(&x->t->mem, path);
}

/* The snapshot of a thick LV gets room for all of it. */
static int
keep_volume(const struct asidecopy *x, const char *volume, const char *kept,
    struct err *err)
{
	struct look v;

	if (volume_look(&v, x->t, x->host, kept, "raw", err) != 0)
		return -1;
	if (!v.present &&
	    (volume_change(x->t, x->host,
		 TOOL_ARGV("snapshot", volume, kept, "100"), HOSTCALL_INSIST,
		 err) != 0 ||
		volume_look(&v, x->t, x->host, kept, "raw", err) != 0))
		return -1;
	return v.present && v.valid ?
	    0 :
	    err_set(err, ERR_FAILED, "%s did not create %s", x->host, kept);
}

/* Half a point is taken back, as its origins still have all of it. */
const char *
asidecopy_keep(const struct asidecopy *x, struct err *err)
{
	char label[ASIDENAME_LABEL];

	asidename_label(label, x->t->args.vm, room_for_vm(x), x->cause,
	    x->number);
	for (size_t i = 0; i < x->n; i++) {
		if (keep_volume(x, x->v[i].volume, kept_path(x, i, label),
			err) == 0)
			continue;
		for (size_t k = 0; k <= i; k++)
			volume_remove(x->t, x->host, kept_path(x, k, label),
			    NULL, NULL);
		return NULL;
	}
	return arena_strdup(&x->t->mem, label);
}
