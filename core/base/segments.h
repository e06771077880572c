#ifndef CORE_SEGMENTS_H
#define CORE_SEGMENTS_H

#include <stdbool.h>

#include "core/base/buf.h"
#include "core/base/cksum.h"
#include "core/base/ranges.h"

/* A disk of a backup as equal pieces, of which the next backup reads only those
 * that have changed: share/doc/internals/backups.md. */

enum { SEGMENTS_NAME = 512, SEGMENTS_MAX = 1 << 24 };

/* In an archive, a segment's file has its number as name. Up to SEGMENTS_RUN
 * segments of zeros are one file, with the first one's number, a dot and
 * SEGMENTS_ZEROS. Segment 0 always has a file of its own. */
enum { SEGMENTS_DIGITS = 8, SEGMENTS_RUN = 64 };
#define SEGMENTS_ZEROS "zeros"

struct segment {
	int64_t read_s; /* by which backup, in seconds since 1970 */
	uint32_t crc;   /* of a cksum_state */
	bool data;      /* it is not all zeros */
};

struct segments {
	int64_t disk_bytes, bytes; /* the last one may be shorter */
	struct segment *v;
	size_t n;
	int64_t whole_s; /* when the disk was last read in full */
	/* The snapshot that equals them, and its identity. */
	char mark[SEGMENTS_NAME], mark_id[SEGMENTS_NAME];
};

/* Call segments_free after either, even after -1. */
int segments_init(struct segments *s, int64_t disk_bytes, struct err *err);
int segments_read(struct segments *s, const char *text, struct err *err);
void segments_free(struct segments *s);
void segments_put(struct buf *out, const struct segments *s);

/* Adds segments of zeros. False if the disk has shrunk, or needs larger ones.
 */
bool segments_grow(struct segments *s, int64_t disk_bytes);

/* The size of a segment of such a disk. Stored backups depend on it. */
int64_t segments_bytes_for(int64_t disk_bytes);
/* The number of the segment with which that file begins; -1 if it has none. */
int64_t segments_of_file(const char *path);
/* Takes the next file of an archive's listing, and returns its path; NULL if it
 * does not fit. `listed` counts the segments up to that file, and begins at 0.
 */
const char *
segments_take_entry(struct segments *s, size_t *listed, const char *entry);
int64_t segments_length(const struct segments *s, size_t index);
/* The latest read_s. */
int64_t segments_newest_s(const struct segments *s);
/* Those that are not all zeros. */
void segments_data(struct ranges *out, const struct segments *s);
/* Those that have a part of `changed`. */
void segments_cover(struct ranges *out, const struct segments *s,
    const struct ranges *changed);
/* Adds the segments of that range, which begins and ends with one. */
void segments_add_sum(struct cksum_state *sum, const struct segments *s,
    struct range r);
/* What cksum(1) prints for the whole disk. */
void segments_sum(char out[CKSUM_TEXT], const struct segments *s);

#endif
