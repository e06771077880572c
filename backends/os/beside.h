#ifndef BACKENDS_BESIDE_H
#define BACKENDS_BESIDE_H

#include <stdbool.h>
#include <stddef.h>

#include "core/model/backend.h"
#include "core/base/err.h"

/* Something that takes long, worked out beside the loop: in a forked child, which
 * sees all memory as it was at that moment and can change none of it. It is a
 * backend of no hosts, to be polled with the others. */

enum { BESIDE_MAX = 256 * 1024 * 1024 }; /* bytes of an answer */

struct beside;

/* Is given what the child wrote, from postpoll: borrowed bytes; ok false: it ended
 * badly, or wrote too much. */
typedef void beside_done(void *arg, const void *data, size_t n, bool ok);

struct beside *beside_new(void);
struct backend *beside_backend(struct beside *b); /* its ops' free frees it */

/* fn writes its answer to fd and returns; it must touch nothing else outside. One at
 * a time: what still runs is given up. -1: no process is to be had. */
int beside_start(struct beside *b, void (*fn)(void *arg, int fd), void *fn_arg,
    beside_done *done, void *done_arg, struct err *err);

/* Nobody waits for the answer any longer. */
void beside_stop(struct beside *b);

#endif
