#ifndef BACKENDS_HOSTEXEC_H
#define BACKENDS_HOSTEXEC_H

#include "backends/step/tool.h"
#include "core/config/conf.h"

/* The one way for code that may block to run a command as root on a host. */

struct hostexec {
	const struct conf *conf;
	const char *host;
	const char *sockets; /* the directory of sshbatch.h; or NULL */
};

/* From a step's struct taskrun. */
#define HOSTEXEC_OF(t, name) ((struct hostexec){ (t)->conf, name, (t)->ssh })
/* From anywhere else, by the host's index. */
#define HOSTEXEC_AT(c, i) ((struct hostexec){ c, (c)->hosts[i].name, NULL })

/* The command on this machine, for argvcopy_free; or NULL and why. If it is
 * ssh, it prints the login's text and TOOL_MARK first. */
char **
hostexec_argv(struct hostexec to, const char *const *words, struct err *err);

/* Neither waits for the login. Call tool_free in any case. */
int hostexec_start(struct tool *tool, struct hostexec to,
    const char *const *words, enum spawn_mode mode, struct err *err);
/* The same with those options of ssh. */
int
hostexec_start_with(struct tool *tool, struct hostexec to, const char *options,
    const char *const *words, enum spawn_mode mode, struct err *err);
/* The words are the arguments of the shell script that the parts make up. */
int
hostexec_script(struct tool *tool, struct hostexec to, const char *const *parts,
    const char *const *words, enum spawn_mode mode, struct err *err);

/* Runs it on this process's streams, with those options of ssh. Returns its
 * status as a shell reports it, or -1 and why. */
int hostexec_attached(struct hostexec to, const char *options,
    const char *const *words, struct err *err);

#endif
