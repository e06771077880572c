#ifndef CORE_WINDOWS_H
#define CORE_WINDOWS_H

#include "core/xen/defs.h"

/* What Windows guests must be warned of. */

/* QEMU emulates so many IDE devices (libxl_dm.c). */
enum { WINDOWS_DISKS = 4 };

#define WINDOWS_LACKS_DISKS                                                    \
	"Warning: Xen emulates only xvda to xvdd, so Windows sees no further " \
	"disk until it has PV drivers."
/* Takes the VM's name. */
#define WINDOWS_GOES_BACK                                                      \
	"Warning: if %s is one of several domain controllers, older disks "    \
	"can break Active Directory's replication (USN rollback). See the "    \
	"guide vmware.md."

/* Whether an ISO's name or path is like those of Microsoft's downloads. */
bool windows_is_installer(const char *iso);
/* Whether the definition, which may be NULL, has the setting viridian. */
bool windows_is_guest(const char *definition);
bool windows_defines(const struct def *d); /* the same */

#endif
