#ifndef BACKENDS_HASYNC_FORWARD_TRANSFER_H
#define BACKENDS_HASYNC_FORWARD_TRANSFER_H

#include <limits.h>

#include "backends/hasync/file_stream.h"
#include "backends/step/hostexec.h"

/* A second connection beside a forwarded command, for its files. They wait in a
 * folder on guard's host, with one directory, a slot, for each name that was
 * typed. Only the caller makes requests. */

struct forward_transfer {
	struct tool tool;
	struct file_stream stream;
	char folder[PATH_MAX]; /* on the host */
	int64_t bytes;         /* about how much the current slot holds */
};

/* argv leads to forward_transfer_serve. ERR_USAGE: that xendeck is too old.
 * Close it in any case. */
int forward_transfer_open(struct forward_transfer *t, struct hostexec to,
    const char *const *argv, struct err *err);
/* waits: for the folder's removal, unless a job still uses it. */
void forward_transfer_close(struct forward_transfer *t, bool waits);

/* 1 if the host's file `there` equals the file at that path; else 0, or -1. */
int forward_transfer_compare(struct forward_transfer *t, const char *path,
    const char *there, struct err *err);

/* Creates a slot, if so many bytes fit. */
int forward_transfer_prepare(struct forward_transfer *t, const char *slot,
    int64_t bytes, struct err *err);
/* Copies the file at that path into the last slot that was prepared. */
int forward_transfer_put(struct forward_transfer *t, const char *name,
    const char *path, struct err *err);
/* Fetches the name from that slot, as file_stream_receive. 1: it is not there.
 */
int forward_transfer_get(struct forward_transfer *t, const char *directory,
    const char *name, bool is_tree, struct err *err);

/* The host's end, on standard input and output. */
int forward_transfer_serve(struct err *err);
/* Keeps the folder until this process ends, and any that takes its jobs over.
 */
int forward_transfer_hold(const char *folder, struct err *err);

#endif
