#ifndef CORE_BACKUPNAME_H
#define CORE_BACKUPNAME_H

#include "core/base/arena.h"
#include "core/model/inventory.h"
#include "core/model/notice.h"

/* Which repository of the backup store belongs to which VM. */

enum { BACKUPNAME_SIZE = OBS_NAME_MAX + 16 };

/* Any name as one harmless part of a path. */
const char *backupname_encode(struct arena *mem, const char *name);
/* The VM's repository. Returns out. */
const char *backupname_of(char out[BACKUPNAME_SIZE], const struct model *m,
    const struct vm *vm);
/* The VM that has that repository; NULL if it is deleted or lost. */
const struct vm *
backupname_owner(const struct model *m, uint32_t cluster, const char *name);

/* Sets `vm` of the listed backups and of the manifest to the name that commands
 * know them by. Before, it is the name under which each was made. */
void backupname_label(struct inventory *inv, const struct model *m);
/* Whether the store has backups under that name, and shows no rename to or from
 * it. */
bool backupname_is_plain(const struct model *m, const char *vm);
/* Whether a command that names this VM means the manifest. */
bool backupname_is_chosen(const struct model *m, const char *vm);

/* The repository that a renamed VM's definition names; or NULL. */
const char *backupname_setting(const struct model *m, const struct vm *vm);

/* A deleted VM has a NOTICE_DELETED under its name. The text is its repository;
 * "" if that is unknown, and "-" if it has none.
 *
 * Each of its stores has one under the repository's name with this suffix,
 * until the next backup there. The text is the VM's UUID, or
 * BACKUPNAME_UNDELETED. */
#define BACKUPNAME_REPOSITORY "..0"
#define BACKUPNAME_UNDELETED  "undeleted"
/* The name of that second kind. Returns out. */
const char *backupname_deletion(char out[NOTICE_KEY], const char *store,
    const char *repository);

#endif
