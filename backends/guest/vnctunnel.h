#ifndef BACKENDS_VNCTUNNEL_H
#define BACKENDS_VNCTUNNEL_H

#include <stddef.h>

#include "core/model/backend.h"
#include "core/config/conf.h"
#include "core/base/err.h"
#include "core/xen/vnc.h"

/* All screens of VMs that are open on this machine, as a backend of no hosts, to
 * be polled after those that have them. */

struct vnctunnels;

/* backends: those with hosts, as vnclines'. They and conf must outlive it. */
struct vnctunnels *vnctunnels_new(const struct conf *conf,
    struct backend *const *backends, size_t n);
struct backend *vnctunnels_backend(struct vnctunnels *all); /* frees it */

/* NULL and why: that port is not to be had. To be closed before the backend. */
struct vnc *vnctunnels_open(struct vnctunnels *all,
    const struct vnc_want *want, struct mono now, struct err *err);

#endif
