#ifndef BACKENDS_GUESTSETUP_H
#define BACKENDS_GUESTSETUP_H

#include "backends/step/taskrun.h"

/* Changes inside a root disk, by the step's argument `setup`. With none or
 * windows there are none. */

/* For a new template: makes it boot under Xen, and removes its identity. */
int guestsetup_template(struct taskrun *t, const char *image, struct err *err);

/* For a new VM. If `kind` is image, makes it boot under Xen. With debian,
 * opensuse, clone or import it gets the network and `swap`, and `keys`, which
 * are lines for root's authorized_keys or "". With all but import it gets an
 * identity from `name` and `uuid`. An import gets SSH host keys if it has none.
 * With all but clone, image and root grow to `kb`; so does an image whose
 * cloud-init cannot do that. `vdevs` names all disks that
 * were copied, such as "xvda xvdc". With `optional`, a disk that cannot be
 * opened is only a warning. */
int guestsetup_apply(struct taskrun *t, const char *image, const char *keys,
    struct err *err);

#endif
