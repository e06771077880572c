#ifndef BACKENDS_STORESSH_H
#define BACKENDS_STORESSH_H

#include "backends/step/tool.h"

/* Every ssh to a backup store. A location begins with ssh://, and may be that
 * of a store, a repository or an archive. */

/* Returns the value of BORG_RSH for it. The caller frees that. */
char *storessh_for_borg(const char *location);
/* Opens the shared login, unless it is open or cannot be shared. Returns -1
 * with ssh's reason if the server is unreachable or refuses it. */
int storessh_connect(const char *location, struct err *err);
/* Starts a shell command on the server. A restricted login ignores the command.
 * Call tool_free in any case. */
int storessh_start(struct tool *ssh, const char *location, const char *command,
    struct err *err);

#endif
