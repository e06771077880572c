#ifndef BACKENDS_GUESTNET_H
#define BACKENDS_GUESTNET_H

#include "backends/guestedit/guestfs.h"

/* A guest's network settings, in the files of the system that it uses. */

enum guestnet_mode {
	GUESTNET_NEW,    /* a copy: without an address, its NICs use DHCP */
	GUESTNET_IMPORT, /* without an address, each NIC keeps its settings */
};

/* Applies the step's arguments mac, address, gateway and dns: see netspec.h.
 * Prints what it changes. */
int guestnet_apply(struct guestfs *g, enum guestnet_mode mode, struct err *err);
/* For a guest that cloud-init will set up: sets its own settings aside, and
 * lets cloud-init configure the network. */
int guestnet_reset(struct guestfs *g, struct err *err);
/* Whether its own settings give a NIC a fixed address. */
bool guestnet_is_fixed(struct guestfs *g);

#endif
