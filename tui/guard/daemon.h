#ifndef TUI_GUARD_DAEMON_H
#define TUI_GUARD_DAEMON_H

#include <stdbool.h>
#include <stdint.h>

#include "core/base/err.h"
#include "core/config/conf.h"
#include "core/model/dryrun.h"

enum guard_role {
	GUARD_PLAIN,
	GUARD_RESOURCE, /* of Pacemaker: it copies its state to the other hosts
			 */
	GUARD_STAND_IN, /* it only raises alarms, until that one runs again */
};

struct daemon_options {
	const char *only; /* this cluster; or NULL */
	bool demo;
	bool monitor_only;
	bool reloaded; /* read_only is then no error: it only monitors */
	enum guard_role role;

	/* Both print their errors, and return the exit code. read_conf leaves
	 * conf empty unless it returns 0. */
	int (*read_conf)(const struct daemon_options *o, struct conf *conf);
	int (*fail)(const struct err *err);
	const void *arg; /* for read_conf */
	dryrun_fn *dryrun;

	/* daemon_run sets these. */
	int64_t rank; /* for GUARD_STAND_IN: of this host, when it began */
	struct upgrade *upgrade;
};

/* Runs guard until a signal ends it. Returns the exit code. */
int daemon_run(struct daemon_options o);

#endif
