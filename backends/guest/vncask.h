#ifndef BACKENDS_VNCASK_H
#define BACKENDS_VNCASK_H

#include <stdint.h>

#include "backends/os/transport.h"
#include "core/config/conf.h"
#include "core/base/uuid.h"

/* Asks a host where the VNC server of that domain is, which must be that VM's.
 * What it says on stdout is for core/xen/vncplace.h. */
struct channel *vncask(struct transport *t, const struct conf_host *host,
    uint32_t domid, const struct uuid *uuid, const struct channel_cb *cb,
    void *arg);

/* The name of the script, by which the simulator knows it. */
#define VNCASK_NAME "xendeck-vnc"

#endif
