#ifndef BACKENDS_GUESTIDENTITY_H
#define BACKENDS_GUESTIDENTITY_H

#include "backends/guestedit/guestfs.h"

/* What must differ between two copies of a guest. */

/* Removes it, for a template. */
int guestidentity_clear(struct guestfs *g, struct err *err);
/* Replaces it, from the step's arguments name and uuid. */
int guestidentity_renew(struct guestfs *g, struct err *err);
/* Makes SSH host keys if the guest has none, as a cloud image has not. */
int guestidentity_complete(struct guestfs *g, struct err *err);
/* 1 if it has a name and a machine-id, SSH host keys or a past with cloud-init,
 * as after a boot; else 0. -1 and why. */
int guestidentity_exists(struct guestfs *g, struct err *err);

#endif
