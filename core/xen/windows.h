#ifndef CORE_WINDOWS_H
#define CORE_WINDOWS_H

#include "core/xen/defs.h"

/* What Windows guests must be warned of. */

/* QEMU emulates so many IDE devices (libxl_dm.c). */
enum { WINDOWS_DISKS = 4 };

#define WINDOWS_LACKS_DISKS                                                    \
	"Warning: Xen emulates only xvda to xvdd, so Windows sees no further " \
	"disk until it has PV drivers."

/* Whether an ISO's name or path is like those of Microsoft's downloads. */
bool windows_is_installer(const char *iso);
/* Whether its name tells of another system, such as Linux or BSD. */
bool windows_is_other_installer(const char *iso);
/* Whether the definition, which may be NULL, has viridian or ms_vm_genid. */
bool windows_is_guest(const char *definition);

/* A definition has this setting if create could not tell the system. */
#define WINDOWS_UNSURE "xendeck_maybe_windows"

/* As windows_is_guest, or it has that setting. */
bool windows_is_possible(const char *definition);

#endif
