#ifndef BACKENDS_GUESTNET_STALE_H
#define BACKENDS_GUESTNET_STALE_H

#include "backends/guestedit/guestnet_files.h"

/* Once a guest's settings are replaced by `net`: switches dhcpcd's old
 * addresses off, and warns of other files that still have one. */
int guestnet_stale(struct guestfs *g, const struct guestnet_old *old,
    const struct netspec *net, struct err *err);
/* Whether the guest is a clone, so that its edit fails if it may keep its old
 * address. */
bool guestnet_stale_is_fatal(const struct guestfs *g);

#endif
