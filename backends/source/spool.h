#ifndef BACKENDS_SPOOL_H
#define BACKENDS_SPOOL_H

#include <stddef.h>
#include <stdint.h>

#include "backends/step/taskrun.h"
#include "backends/step/tool.h"

/* Sparse files that a source is unpacked into. They share a file system with
 * the journal, so writing stops before that is full. */

/* The limits that share/doc/internals/sources.md states. */
#define SPOOL_BYTES_MAX (INT64_C(8) << 40)
enum { SPOOL_RESERVE_MB = 128 };

struct spool {
	const char *path; /* borrowed */
	int fd;
	int64_t unchecked; /* bytes written since the free space was checked */
};

/* -1 if that is more than SPOOL_BYTES_MAX. */
int spool_check_size(int64_t bytes, struct err *err);
/* -1 if the file system of that path has less than the reserve. */
int spool_check_space(const char *path, struct err *err);
/* The same for a result's directory, if that shares the journal's disk on a
 * host. */
int
spool_check_result(const struct taskrun *t, const char *path, struct err *err);

/* Creates the file. Call spool_close in any case. */
int spool_open(struct spool *s, const char *path, struct err *err);
/* Zeros become holes, so write each range once. */
int spool_write(struct spool *s, int64_t offset, const void *data, size_t n,
    struct err *err);
int spool_set_size(struct spool *s, int64_t bytes, struct err *err);
void spool_close(struct spool *s);

/* As tool_finish and tool_run, for a program that writes into the file system
 * of that path. They fail at the reserve, and never because it is silent. */
int spool_finish(struct tool *tool, const char *path, struct err *err);
int spool_run(const char *const *argv, const char *path, struct err *err);

#endif
