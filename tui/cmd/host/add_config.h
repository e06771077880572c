#ifndef TUI_CMD_HOST_ADD_CONFIG_H
#define TUI_CMD_HOST_ADD_CONFIG_H

#include "core/config/starter.h"
#include "core/hosts/joining.h"
#include "tui/cli/verb.h"

/* The configuration as it will be after `host add`. The file changes last,
 * because a listed host that does not answer blocks every start. */

struct newhosts {
	struct verb_ctx ctx;
	struct starter named; /* the caller fills it */
	char *path;
	bool is_first;        /* there is no such file yet */
	struct conf saved;    /* what it says, with the hosts that HA has */
	struct conf theirs;   /* as in tui/session/hahosts.h */
	struct buf alignment; /* likewise */
	uint32_t cluster;
	struct buf changes; /* to it: core/config/confedit.h */
	struct conf conf;   /* with them */
	struct joining joining;
	const char *
	    *addresses;      /* each member's new migration_address, or NULL */
	const char **absent; /* the unreachable hosts, which are no members */
	size_t nabsent;
	struct arena mem;
};

/* Reads the configuration, and surveys the cluster's hosts, old and new.
 * cluster may be NULL. Returns 0, or the exit code after printing the reason.
 */
int newhosts_gather(struct newhosts *h, const char *cluster);
/* For one that began zeroed. */
void newhosts_free(struct newhosts *h);

#endif
