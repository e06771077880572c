/* Steps that restore a backup into a device that no pool lists, such as a whole
 * disk or a DRBD resource that was made by hand. */
#include <inttypes.h>
#include <string.h>

#include "backends/pool/disk.h"
#include "backends/pool/hostcall.h"
#include "backends/pool/sectors.h"
#include "backends/restore/backup_read.h"
#include "core/base/mem.h"

/* Writes zeros where the mover writes nothing, as the device has old data. */
struct filler {
	struct sink base;
	struct sink *to;
	int64_t end, bytes;
	struct cksum_state written;
	char *zeros;
};

static int
put(struct filler *f, const void *data, size_t n, struct err *err)
{
	cksum_add(&f->written, data, n);
	f->end += (int64_t)n;
	return f->to->write(f->to, f->end - (int64_t)n, data, n, err);
}

static int
fill_to(struct filler *f, int64_t offset, struct err *err)
{
	while (f->end < offset) {
		int64_t left = offset - f->end;

		if (tool_check_cancel(err) != 0 ||
		    put(f, f->zeros,
			left < MOVER_BLOCK ? (size_t)left : MOVER_BLOCK,
			err) != 0)
			return -1;
	}
	return 0;
}

static int
filler_write(struct sink *s, int64_t offset, const void *data, size_t n,
    struct err *err)
{
	struct filler *f = (struct filler *)(void *)s;

	return fill_to(f, offset, err) != 0 ? -1 : put(f, data, n, err);
}

/* The mover's own checksum lacks the zeros. */
static int
filler_finish(struct sink *s, char sum[CKSUM_TEXT], struct err *err)
{
	struct filler *f = (struct filler *)(void *)s;
	char ours[CKSUM_TEXT], theirs[CKSUM_TEXT] = "";

	sum[0] = '\0';
	if (fill_to(f, f->bytes, err) != 0 ||
	    f->to->finish(f->to, theirs, err) != 0)
		return -1;
	cksum_format(ours, &f->written);
	return strcmp(ours, theirs) == 0 ?
	    0 :
	    err_set(err, ERR_FAILED,
		"the device differs from the backup when it is read back");
}

/* Checks that the backup's disk `vdev` fits the device. Without a `vdev`, the
 * device is the source of a backup, and must be readable in its `format`. */
int
overwrite_step_check(struct taskrun *t, struct err *err)
{
	const struct disk d = { t->args.host, t->args.path,
		t->args.format[0] != '\0' ? t->args.format : "raw" };
	int64_t bytes;

	if (t->args.backup.vdev[0] == '\0')
		return disk_check_readable(t, &d, err);
	bytes = disk_size(t, &d, err);
	if (bytes < 0)
		return -1;
	if (bytes < t->args.backup.bytes)
		return err_set(err, ERR_FAILED,
		    "%s has %" PRId64 " bytes, but the backup needs %" PRId64
		    "; enlarge it, or use --as",
		    d.path, bytes, t->args.backup.bytes);
	return sectors_check_backup(t, backup_read_source, &d, err);
}

int
overwrite_step(struct taskrun *t, struct err *err)
{
	struct filler f = { { .sparse = true,
				.write = filler_write,
				.finish = filler_finish },
		.bytes = t->args.backup.bytes };
	struct mover m = { .kb_s = t->conf->backup_kb_s };
	struct disk d = { t->args.host, NULL, "raw" };
	struct source *from = NULL;
	int rc = -1;

	if (overwrite_step_check(t, err) != 0 ||
	    (d.path = hostcall(t, d.host, TOOL_ARGV("unused", t->args.path),
		 err)) == NULL ||
	    (from = backup_read_source(t, err)) == NULL)
		return err_because(err, BECAUSE_UNTOUCHED);
	f.zeros = x_calloc(1, MOVER_BLOCK);
	if ((f.to = disk_sink(t, &d, err)) != NULL)
		rc = mover_copy(&m, from, &f.base, err);
	mover_free_sink(f.to);
	mover_free_source(from);
	x_free(f.zeros);
	return rc;
}
