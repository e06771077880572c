#ifndef BACKENDS_HATRANSFER_H
#define BACKENDS_HATRANSFER_H

#include <limits.h>

#include "backends/hasync/file_stream.h"
#include "backends/step/hostexec.h"

/* A second connection beside a forwarded command, for its files. They wait in a
 * folder on guard's host, with one directory, a slot, for each name that was
 * typed. Only the caller makes requests. */

struct hatransfer {
	struct tool tool;
	struct hastream stream;
	char folder[PATH_MAX]; /* on the host */
	int64_t bytes;         /* about how much the current slot holds */
};

/* argv leads to hatransfer_serve. ERR_USAGE: that xendeck is too old. Close it
 * in any case. */
int hatransfer_open(struct hatransfer *t, struct hostexec to,
    const char *const *argv, struct err *err);
/* waits: for the folder's removal, unless a job still uses it. */
void hatransfer_close(struct hatransfer *t, bool waits);

/* 1 if the host's file `there` equals the file at that path; else 0, or -1. */
int hatransfer_compare(struct hatransfer *t, const char *path,
    const char *there, struct err *err);

/* Creates a slot, if so many bytes fit. */
int hatransfer_prepare(struct hatransfer *t, const char *slot, int64_t bytes,
    struct err *err);
/* Copies the file at that path into the last slot that was prepared. */
int hatransfer_put(struct hatransfer *t, const char *name, const char *path,
    struct err *err);
/* Fetches the name from that slot, as hastream_receive. 1: it is not there. */
int hatransfer_get(struct hatransfer *t, const char *directory,
    const char *name, bool is_tree, struct err *err);

/* The host's end, on standard input and output. */
int hatransfer_serve(struct err *err);
/* Keeps the folder until this process ends, and any that takes its jobs over.
 */
int hatransfer_hold(const char *folder, struct err *err);

#endif
