#ifndef BACKENDS_FILES_H
#define BACKENDS_FILES_H

#include <stdbool.h>
#include <stdio.h>

#include "core/base/buf.h"
#include "core/base/err.h"

/* Files on the admin machine. Errors name the path and the cause. What these
 * functions create is private, except in a shared directory: see groupdir.h. */

/* "cannot ACTION PATH", with errno's text. Returns -1. */
int files_fail(const char *action, const char *path, struct err *err);
/* Appends the whole file. */
int files_read(struct buf *out, const char *path, struct err *err);
/* Replaces the file atomically and durably. */
int files_write(const char *path, const void *data, size_t n, struct err *err);
/* The same with what `put` writes, which need not fit into memory. */
int files_write_with(const char *path, void (*put)(FILE *out, const void *arg),
    const void *arg, struct err *err);
/* Renames a finished file or tree. Unless it replaces, `to` must be absent. */
int
files_publish(const char *from, const char *to, bool replaces, struct err *err);
int files_sync(const char *path, struct err *err); /* a file or directory */
int files_make_directories(const char *path, struct err *err);
/* Follows no link and stays in one file system. What is absent is fine. */
int files_remove_tree(const char *path, struct err *err);
/* Locks a directory; returns the descriptor to close. -1 with ERR_REFUSED:
 * another process has the lock, and wait is false. */
int files_lock(const char *directory, bool wait, struct err *err);
/* The same without waiting. */
enum files_lock_mode { FILES_EXCLUSIVE, FILES_SHARED };
int files_try_lock(const char *directory, enum files_lock_mode mode,
    struct err *err);

#endif
