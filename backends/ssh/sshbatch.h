#ifndef XENDECK_SSHBATCH_H
#define XENDECK_SSHBATCH_H

#include "core/base/err.h"
#include "core/config/conf.h"

/* Each may be NULL. */
struct sshbatch {
	const char *directory; /* runs share a login through a socket there */
	const char *options;   /* they outrank the usual ones: see sshopts.h */
	const char *lead;      /* shell text before the command */
};

/* The ssh command that runs argv on the host and asks nothing; for
 * argvcopy_free. NULL: the command is too long. */
char **sshbatch_argv(const struct conf_host *h, struct sshbatch how,
    const char *const *argv, struct err *err);

/* In place of the directory: a new login, whatever ssh_config says. */
#define SSHBATCH_UNSHARED "none"

/* The environment variable that gives a step that directory. */
#define SSHBATCH_DIRECTORY "XENDECK_SSH_SOCKETS"

/* Ends the shared connections of the directory, and removes it. */
void sshbatch_close(const char *directory);

#endif
