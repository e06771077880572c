#ifndef CORE_ISO_H
#define CORE_ISO_H

#include "core/base/err.h"
#include "core/commands/task.h"
#include "core/model/inventory.h"
#include "core/model/model.h"
#include "core/xen/diskspec.h"
#include "core/xen/firmware.h"

/* ISOs are files in one directory, which every host has a copy of. So a VM with
 * a CD can move and fail over. This needs the inventory with WANT_ISOS.
 * UEFI firmware lies there too: see core/xen/firmware.h. */

int iso_check_name(const char *name, struct err *err);

/* Where a host has it. An absolute path stays as it is. Returns out. */
const char *
iso_path(char out[DISK_PATH_MAX], const struct conf *conf, const char *name);

/* That host's copy, or with MODEL_NONE the first; NULL and why. */
const struct iso *iso_find(const struct model *m, uint32_t host,
    const char *name, struct err *err);

/* -1 unless a host has it, and it is no firmware. */
int iso_check_disc(const struct model *m, const char *name, struct err *err);

/* Whether the host should have ISOs. The cluster may be CONF_NO_CLUSTER. */
bool iso_belongs_on(const struct model *m, uint32_t host, uint32_t cluster);

/* Adds a step for each such host that lacks it, which copies it from another
 * host, else from the task's step iso_fetch. Returns a host that is
 * unreachable, or NULL. */
const char *iso_spread(struct task *t, const char *name, uint32_t cluster,
    const struct model *m);
/* What to tell of that host and the ISO. */
#define ISO_SKIPPED                                                            \
	"Warning: %s is unreachable. When it is back, run: xendeck iso copy "  \
	"%s"

/* The same for a firmware. It adds lines for the operator to `told`. */
int
iso_spread_firmware(struct task *t, struct buf *told, const struct firmware *f,
    uint32_t cluster, const struct model *m, struct err *err);

/* A VM that boots with it, or has it in a drive, running or by a definition; or
 * NULL. */
const struct vm *iso_user(const struct model *m, const char *name);

#endif
