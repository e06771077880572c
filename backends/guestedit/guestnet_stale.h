#ifndef BACKENDS_GUESTNET_STALE_H
#define BACKENDS_GUESTNET_STALE_H

#include "backends/guestedit/guestnet_files.h"

/* Once a guest's settings are replaced by `net`: switches dhcpcd's old
 * addresses off, and warns of other files that still have one. */
int guestnet_stale(struct guestfs *g, const struct guestnet_old *old,
    const struct netspec *net, struct err *err);
/* Fails the edit of a guest that may keep its old address for that reason,
 * unless the step is `optional`. */
int guestnet_stale_refuse(const struct guestfs *g, const char *why,
    struct err *err);

#endif
