#ifndef BACKENDS_BORG_DISK_H
#define BACKENDS_BORG_DISK_H

#include "backends/restore/borg_readers.h"

/* Reads the archive of one disk with borg extract. */

struct borg_disk {
	int64_t bytes;
	/* It skips the files of zeros. A lost file looks the same, so only the
	 * disk's checksum proves the result. If borg's log does not name the
	 * files, this is cleared, and the read begins again at 0. */
	bool skips;
	/* Of the borgs that share the segments, if it skips. 0 means one. */
	size_t count;

	const struct repository *r;
	const char *archive;
	int64_t first; /* the segments before it are not wanted */
	struct borg_readers readers;
	int64_t next[BORG_READERS_MAX]; /* the segment that each has named */
	size_t current;                 /* which is being read, or has failed */
	int64_t at, end; /* the rest of the file that this borg is writing */
	bool has_segments;
};

/* Zero it, and set bytes, skips and count first. If it skips, it begins at the
 * segment that has the offset `from`; a disk that is one file begins at 0. It
 * ends the borgs of an earlier start. Call borg_disk_stop in any case. */
int borg_disk_start(struct borg_disk *d, const struct repository *r,
    const char *archive, int64_t from, struct err *err);
/* Reads at most n bytes, and sets *offset to their place. Returns 0 at the end
 * of the disk, or if borg's output ends before that. */
ssize_t borg_disk_read(struct borg_disk *d, int64_t *offset, char *data,
    size_t n, struct err *err);
/* After the last read. Returns 0 if every borg has succeeded, 1 if one has
 * further data, or -1. */
int borg_disk_finish(struct borg_disk *d, struct err *err);
/* After -1: the borg that has failed. */
const struct tool *borg_disk_failed(const struct borg_disk *d);
void borg_disk_stop(struct borg_disk *d);

#endif
