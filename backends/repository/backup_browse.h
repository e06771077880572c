#ifndef BACKENDS_BACKUP_BROWSE_H
#define BACKENDS_BACKUP_BROWSE_H

#include "backends/repository/repository.h"

struct browsed {
	struct repository_names vms;
	struct repository_names states; /* "VM/index.TRANSACTION" */
	const char *seal;               /* see struct glance */
};

/* What a store shows of one repository without borg. Each text is NULL if it is
 * unknown. */
struct glance {
	const char *state; /* as from backup_browse_state */
	/* It changes with the repository's ID, its key, its locks and its
	 * folders of data. */
	const char *seal;
};

/* Adds the encoded names of the VMs that have a repository in the store, in
 * that encoded cluster. Adds none if the store cannot be browsed. -1: it is
 * unreachable. */
int backup_browse(struct browsed *found, struct taskrun *t, const char *cluster,
    struct err *err);
/* A text that changes with each of borg's transactions; NULL if it is unknown.
 */
const char *backup_browse_state(const struct browsed *found, struct taskrun *t,
    const char *vm);
struct glance backup_browse_glance(const struct repository *r);

/* A remote store's folder for its server's shell, with a slash at the end and
 * no quote in it. NULL: the store is local, or only borg can read its location.
 */
const char *backup_browse_folder(struct taskrun *t);
/* Starts a shell command on that server, with borg's login. A restricted login
 * ignores the command. Call tool_free in any case. */
int backup_browse_log_in(struct tool *ssh, struct taskrun *t,
    const char *command, struct err *err);

#endif
