#ifndef BACKENDS_FENCE_DRBD_HANDLER_H
#define BACKENDS_FENCE_DRBD_HANDLER_H

#include "core/config/conf.h"
#include "core/ha/fencepeer.h"

/* DRBD's fence-peer handler for that resource. It switches no power, needs no
 * guard, and logs to syslog. For a frozen Primary it waits without a limit.
 * FENCEPEER_WAIT: it could not begin, so try again. */
enum fencepeer_verdict drbd_handler_run(const struct conf *conf,
    const char *journal, const char *resource);

#endif
