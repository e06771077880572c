#ifndef BACKENDS_DISKSERVE_H
#define BACKENDS_DISKSERVE_H

#include <stdint.h>

#include "backends/os/spawn.h"

/* A process that serves a disk of a mounted archive over NBD, read-only. The
 * disk is one file or numbered segments: share/doc/internals/backups.md. */

/* Listens at that path before it returns. End it with spawn_end. */
int diskserve_start(struct spawn *server, const char *socket_path,
    const char *archive, int64_t bytes, struct err *err);
/* -1 once, after the first read that has failed. Never blocks. *segment is then
 * the one that was read, or -1. */
int
diskserve_check(const struct spawn *server, int64_t *segment, struct err *err);

#endif
