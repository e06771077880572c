#ifndef CORE_UPDATE_H
#define CORE_UPDATE_H

#include "core/model/updatemark.h"
#include "core/pools/pool.h"

/* A rolling update: one task for each host, one after the other. The steps that
 * move VMs plan those moves when their turn comes, as jobs of their own. */

/* As UPDATE_REASON, for `fence verify`, whose steps have it as their `part`. */
#define UPDATE_VERIFY_REASON "fence verify"

struct update {
	const bool *chosen; /* by host */
	bool if_needed; /* only unfinished hosts, and those with a reboot due */
	const char
	    *command;      /* for sh -c on each host; NULL: Debian's upgrade */
	const char *stuck; /* "block", "shutdown" or "save" */
	bool with_disks;
	bool no_encrypt; /* disks may move into a pool without encryption */
	bool cold; /* VMs that cannot migrate may be moved with a shutdown */
};

enum update_mirrors {
	UPDATE_MIRRORS_OK,
	UPDATE_MIRRORS_BEHIND, /* its own data is not current */
	UPDATE_MIRRORS_RESYNC,
	UPDATE_MIRRORS_NEEDED, /* it may have the only current data */
};

/* The worst state of the host's fenced DRBD sides, which `why` describes. */
enum update_mirrors
update_mirrors_of(const struct host *h, const struct model *m, struct err *why);
/* -1 while the host lacks its side of a VM's mirror. After a boot, it accepts
 * logins before DRBD is up. */
int update_check_sides_up(const struct host *h, const struct model *m,
    struct err *err);

/* It needs the inventory, for the hosts' marks and to know which pools a host
 * must come back with. */
int update_plan(struct plan *p, const struct update *u, const struct model *m,
    struct err *err);
/* Empties and refills the host in the same way, around a test of its fence
 * devices. */
int update_plan_verify(struct plan *p, const struct update *u,
    const struct host *h, const struct model *m, struct err *err);

#endif
