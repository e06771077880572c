#ifndef BACKENDS_HASYNC_STATE_SYNC_H
#define BACKENDS_HASYNC_STATE_SYNC_H

#include "backends/journal/local_state.h"
#include "core/model/backend.h"

/* How guard's state follows guard from host to host. */

/* Before guard starts here: fetches what a running peer has newer, and begins a
 * term. The settings may have changed afterwards. */
int state_sync_take_over(const struct local_state *s, const struct conf *conf,
    struct err *err);

/* A child of guard that keeps one host up to date. historypipe_trouble says why
 * it is not. */
struct backend *state_sync_new(const struct conf *conf, uint32_t host);

#endif
