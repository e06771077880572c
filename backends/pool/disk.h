#ifndef BACKENDS_DISK_H
#define BACKENDS_DISK_H

#include "backends/pool/mover.h"
#include "backends/step/taskrun.h"
#include "backends/step/tool.h"

/* Disks as sources and sinks of the mover. Each function that returns one
 * returns NULL and why on failure. */

struct disk {
	const char *host, *path;
	const char *format; /* as qemu-img calls it: "raw", "qcow2", "vpc" */
};

/* The size that its guest sees; -1 and why. */
int64_t disk_size(struct taskrun *t, const struct disk *d, struct err *err);
/* -1 unless its host can read the disk's start. A VM may be using it. */
int
disk_check_readable(struct taskrun *t, const struct disk *d, struct err *err);
/* -1 if a VM or anything else on its host has it open. */
int disk_check_idle(struct taskrun *t, const struct disk *d, struct err *err);

struct source *
disk_source(struct taskrun *t, const struct disk *d, struct err *err);
/* The same for an idle disk, a sparse sink and no rate limit: it may skip the
 * empty space of a thin volume. */
struct source *
disk_thin_source(struct taskrun *t, const struct disk *d, struct err *err);
/* For the mover, the volume must be new, and read as zeros. */
struct sink *
disk_sink(struct taskrun *t, const struct disk *d, struct err *err);
/* For the sink of a raw disk: makes that range read as zeros, and frees it
 * where the pool can. It is no part of the sink's checksum. */
int disk_sink_discard(struct sink *s, int64_t offset, int64_t bytes,
    struct err *err);
/* Copies a raw disk to a new volume of its host, without the network. */
int disk_copy_on_host(struct taskrun *t, const struct disk *from,
    const char *to, struct err *err);
/* Finds the checksum among what the operation `read` printed on its standard
 * error. -1 unless the reader succeeded. */
int disk_find_sum(char sum[CKSUM_TEXT], const char *errors, const char *path,
    struct err *err);

/* The place in the packed output of `read`; all zero at its start. */
struct disk_piece {
	char letter;
	uint64_t left; /* bytes */
};

/* Up to n bytes of one piece; 0 at the end, or -1 and why. */
ssize_t disk_unpack(struct disk_piece *p, struct tool *from, char *data,
    size_t n, struct err *err);

/* Raw files on this machine. The sink creates its file, with that size. */
struct source *disk_file_source(const char *path, struct err *err);
struct sink *disk_file_sink(const char *path, int64_t bytes, struct err *err);

/* Copies an idle disk into a new sparse file on this machine. */
int disk_fetch(struct taskrun *t, const struct disk *d, const char *file,
    struct err *err);

#endif
