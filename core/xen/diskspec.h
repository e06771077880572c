#ifndef CORE_DISKSPEC_H
#define CORE_DISKSPEC_H

#include <stdbool.h>

#include "core/xen/obs.h"

enum { DISK_PATH_MAX = OBS_TEXT_MAX + 32 };

/* Parses xl-disk-configuration(5) as libxlutil does; the strings go into the
 * arena. False: it names no virtual device. */
bool diskspec_read(struct obs_disk *out, struct arena *a, const char *spec);
bool diskspec_is_cd(struct arena *a, const char *spec);
/* Whether it holds the guest's first-boot settings, as `create` names that. */
bool diskspec_is_seed(const struct obs_disk *d);

/* The disk's path on its host, where a DRBD resource is /dev/drbd/by-res/NAME.
 * False: it has none (an empty drive, or another hotplug script's target). */
bool diskspec_path(char out[DISK_PATH_MAX], const struct obs_disk *d);

/* One spelling for equal targets, found without asking the host: no "//" or
 * ".", and /dev/VG/LV for /dev/mapper/VG-LV. */
void diskspec_canonical(char out[DISK_PATH_MAX], const char *target);

/* Of a path: a DRBD device, or a LUN by open-iscsi's name for it. */
bool diskspec_is_drbd(const char *path);
bool diskspec_is_iscsi(const char *path);

#endif
