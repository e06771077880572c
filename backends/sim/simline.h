#ifndef BACKENDS_SIMLINE_H
#define BACKENDS_SIMLINE_H

#include <stdbool.h>
#include <stdint.h>

#include "backends/os/transport.h"
#include "core/model/backend.h"

/* One more connection to a simulated host, as remote_line's to a real one. It
 * knows one command, vncask's, and the VNC servers of the VMs there. NULL when b
 * is no simulator, or has no link to that host now. Its turns are its owner's to
 * give. */
struct transport *simline_open(struct backend *b, uint32_t host,
    const struct transport_cb *cb, void *arg);
bool simline_is(const struct transport *t);

#endif
