/* A merge below DRBD would change one side alone. So a mirror returns to a
 * snapshot by writing the ranges that differ through its device. Meanwhile it
 * is a mix of two instants; after a failure, `settle` takes all disks of the
 * task back the same way, and the VM cannot start before that. */
#include "backends/pool/drbd_rollback.h"

#include <stdio.h>

#include "backends/pool/changes.h"
#include "backends/pool/drbd.h"
#include "backends/pool/hostcall.h"
#include "backends/pool/rangecopy.h"
#include "core/base/units.h"

struct rollback {
	struct taskrun *t;
	const char *host, *path, *snapshot;
	struct ranges differ;
};

static const char *
note_key(struct taskrun *t, const char *path)
{
	return taskrun_text(t, "rolls back %s", path);
}

static const char *
ask(const struct rollback *r, const char *op, struct err *err)
{
	return hostcall_with(r->t, r->host, TOOL_ARGV(op, r->path, r->snapshot),
	    HOSTCALL_INSIST, err);
}

/* The LV is larger than the device if the peer has smaller extents. */
static int
list_ranges(struct rollback *r, struct err *err)
{
	const char *lv = ask(r, "drbd_below", err);
	int64_t bytes;

	if (lv == NULL ||
	    (bytes = drbd_ask_size(r->t, r->host, r->path, err)) < 0 ||
	    ask(r, "drbd_fit_snapshot", err) == NULL ||
	    changes_since(&r->differ, NULL, &(struct ranges){ .v = NULL }, r->t,
		r->host, lv, r->snapshot, err) != 0)
		return -1;
	r->differ.disk_bytes = bytes;
	return 0;
}

static int
check_room(const struct rollback *r, struct err *err)
{
	int64_t kb = ranges_bytes(&r->differ) / 1024;
	char needed[UNITS_TEXT];

	if (kb <= r->t->args.volume.room_kb.value)
		return 0;
	return err_set(err, ERR_FAILED,
	    "the rollback of %s needs %s in the thin pool of each host; free "
	    "some space",
	    r->path, units_text_kb(needed, kb));
}

static int
write_ranges(struct rollback *r, const char *device, struct err *err)
{
	struct rangecopy c;
	int rc;

	r->t->args.source = r->t->args.target = r->host;
	r->t->args.replica.zeroed = true; /* the ranges are whole chunks */
	rc = rangecopy_open(&c, r->t, TOOL_ARGV(device), err);
	rangecopy_begin(&c, ranges_bytes(&r->differ));
	if (rc == 0)
		rc = rangecopy_send(&c, 0, r->snapshot, &r->differ,
		    RANGECOPY_VERBATIM, err);
	if (rc == 0)
		rc = rangecopy_sync(&c, err);
	rangecopy_close(&c);
	return rc;
}

static int
end_writes(struct rollback *r, int rc, struct err *err)
{
	ranges_free(&r->differ);
	return ask(r, "drbd_close", rc == 0 ? err : NULL) == NULL ? -1 : rc;
}

int
drbd_rollback(struct taskrun *t, struct err *err)
{
	struct rollback r = { t, t->args.host, t->args.path,
		.snapshot = t->args.volume.snapshot };
	const char *device = ask(&r, "drbd_open", err);
	int rc = -1;

	if (device == NULL)
		return -1;
	if (list_ranges(&r, err) == 0 && check_room(&r, err) == 0 &&
	    taskrun_note(t, note_key(t, r.path), t->args.volume.back, err) == 0)
		rc = write_ranges(&r, device, err);
	if (end_writes(&r, rc, err) != 0)
		return -1;
	printf("rolled %s back\n", r.path);
	return 0;
}

/* It overwrites only what the rollback wrote, and so needs no more space. */
int
drbd_rollback_undo(struct taskrun *t, const char *host, const char *path,
    struct err *err)
{
	struct rollback r = { t, host, .path = path };
	const char *device;
	int rc;

	if (taskrun_recall(t, note_key(t, path), &r.snapshot, err) != 0)
		return -1;
	if (r.snapshot == NULL)
		return 0;
	if (hostcall(t, host, TOOL_ARGV("end_copy", t->args.token), err) ==
		NULL ||
	    (device = ask(&r, "drbd_open", err)) == NULL)
		return -1;
	rc = list_ranges(&r, err) == 0 ? write_ranges(&r, device, err) : -1;
	if (end_writes(&r, rc, err) != 0)
		return -1;
	taskrun_forget(t, note_key(t, path));
	return 0;
}
