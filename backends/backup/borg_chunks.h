#ifndef BACKENDS_BORG_CHUNKS_H
#define BACKENDS_BORG_CHUNKS_H

#include "backends/backup/repository.h"
#include "core/base/cksum.h"

/* The chunks of a repository, and those that make up one archive. */

struct borg_chunk {
	uint64_t key; /* a hash of its ID */
	uint32_t bytes;
	union {
		uint32_t crc; /* in a repository's list */
		bool
		    is_lost; /* in an archive's: a repair has put zeros there */
	};
};

struct borg_chunks {
	struct borg_chunk *v;
	size_t n, cap;
};

/* Reads the output of `borg debug dump-archive`. Zero all but `out`. */
struct borg_chunks_parser {
	struct borg_chunks *out;
	enum { CHUNKS_NONE, CHUNKS_PRESENT, CHUNKS_HEALTHY } list;
	enum { CHUNK_BETWEEN, CHUNK_ID, CHUNK_SIZE, CHUNK_REST } field;
	size_t compared; /* the chunk that the next healthy one stands for */
};

void borg_chunks_parse_line(struct borg_chunks_parser *p, const char *line);

/* These two fill a zeroed list, and set r->fault. Free the list in any case. */

/* Lists an archive's chunks in the order of its data, and reads none. */
int borg_chunks_of_archive(struct borg_chunks *c, struct repository *r,
    const char *archive, struct err *err);
/* Reads and authenticates each chunk of the repository once, for its CRC. */
int borg_chunks_read_all(struct borg_chunks *all, struct repository *r,
    struct err *err);

/* Computes the checksum of an archive's data; false if `all` lacks a chunk. */
bool borg_chunks_sum(struct cksum_state *sum, const struct borg_chunks *archive,
    const struct borg_chunks *all);
int64_t borg_chunks_lost_bytes(const struct borg_chunks *archive);
void borg_chunks_free(struct borg_chunks *c);

#endif
