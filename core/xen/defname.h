#ifndef CORE_DEFNAME_H
#define CORE_DEFNAME_H

#include <stdbool.h>

#include "core/xen/defs.h"

/* Whether a file of that name may define a guest: not hidden, not a backup
 * copy, not one of Xen's own files. */
bool defname_is_candidate(const char *path);
bool defname_is_cfg(const char *path);

/* Whether what was read from that file is a guest. Without ".cfg" it needs
 * memory or a disk, as the files of CPU pools have a name too. */
bool defname_is_guest(const char *path, const struct def *d);

/* Orders several files that define one name: the lowest is the VM's own. */
enum defname_rank { RANK_NAME_CFG, RANK_NAME, RANK_OTHER_CFG, RANK_OTHER };
enum defname_rank defname_rank(const struct def *d);

/* Another file of the host that may be meant just as well; or NULL. */
const struct def *defname_rival(const struct defs *all, const struct def *d);

#endif
