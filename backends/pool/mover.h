#ifndef BACKENDS_MOVER_H
#define BACKENDS_MOVER_H

#include <stdint.h>

#include "backends/step/tool.h"
#include "core/base/cksum.h"

/* The data mover: copies a disk from a source to a sink, in a few MiB of
 * memory. A copy counts only if the reader succeeded, and length and checksum
 * agree at both ends. Checksums are those of cksum(1): "CRC BYTES". */

enum { MOVER_BLOCK = 4 << 20 };

struct source {
	const char *name; /* for messages */
	int64_t bytes;
	/* Reads at most n bytes from *offset on. It may move *offset forward
	 * over a hole. Returns 0 at the end. */
	ssize_t (*read)(struct source *s, int64_t *offset, void *data, size_t n,
	    struct err *err);
	/* After the end: whether the reader succeeded. It leaves the checksum
	 * that was taken at the source in sum, or "" if there is none. */
	int (*finish)(struct source *s, char sum[CKSUM_TEXT], struct err *err);
	void (*free)(struct source *s);
	bool wrong; /* the mover found that its data does not match that sum */
};

struct sink {
	/* It reads as zeros where nothing is written. Otherwise it gets every
	 * byte in order. */
	bool sparse;
	int (*write)(struct sink *s, int64_t offset, const void *data, size_t n,
	    struct err *err);
	/* Makes the data durable. It leaves the checksum of the written ranges,
	 * read back, in sum, or "" if it does not read them back. */
	int (*finish)(struct sink *s, char sum[CKSUM_TEXT], struct err *err);
	void (*free)(struct sink *s);
};

struct mover {
	int64_t kb_s;       /* the rate limit; 0: none */
	int64_t room_bytes; /* it fails before it writes more; 0: no limit */
	/* The results. */
	char sum[CKSUM_TEXT]; /* of the whole disk */
	int64_t data_bytes;   /* in blocks that are not all zeros */
	bool mismatch;        /* it failed because length or checksum differ */
};

/* Prints its progress. `to` may be NULL, to read and check only. It frees
 * neither end. */
int mover_copy(struct mover *m, struct source *from, struct sink *to,
    struct err *err);

/* For a copy that passes no source and sink here: reports `done` of `total`
 * bytes, at most once a second. *last_ms begins as 0. */
void mover_progress(int64_t *last_ms, int64_t done, int64_t total);
/* Waits until `bytes` since began_ms are within the rate limit. */
int
mover_throttle(int64_t began_ms, int64_t bytes, int64_t kb_s, struct err *err);

/* Lets a pipe hold a MiB, so that its two ends need not take turns. */
void mover_widen(int fd);

/* NULL is fine. */
void mover_free_source(struct source *s);
void mover_free_sink(struct sink *s);

#endif
