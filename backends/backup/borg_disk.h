#ifndef BACKENDS_BORG_DISK_H
#define BACKENDS_BORG_DISK_H

#include "backends/backup/repository.h"

/* Reads the archive of one disk with borg extract. */

struct borg_disk {
	int64_t bytes;
	/* It skips the files of zeros. A lost file looks the same, so only the
	 * disk's checksum proves the result. If borg's log does not name the
	 * files, this is cleared, and the read begins again at 0. */
	bool skips;

	const struct repository *r;
	const char *archive;
	struct tool borg;
	int64_t at, end; /* the rest of the file that borg is writing */
	bool has_segments;
};

/* Set bytes and skips first. If it skips, it begins at the segment that has the
 * offset `from`; a disk that is one file begins at 0. Call tool_free on d->borg
 * in any case. */
int borg_disk_start(struct borg_disk *d, const struct repository *r,
    const char *archive, int64_t from, struct err *err);
/* Reads at most n bytes, and sets *offset to their place. Returns 0 at the end
 * of the disk, or if borg's output ends before that. */
ssize_t borg_disk_read(struct borg_disk *d, int64_t *offset, char *data,
    size_t n, struct err *err);

#endif
