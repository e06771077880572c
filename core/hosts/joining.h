#ifndef CORE_JOINING_H
#define CORE_JOINING_H

#include "core/commands/plan.h"
#include "core/hosts/programs.h"
#include "core/hosts/server.h"
#include "core/model/model.h"

/* The steps of `host add`. The model's configuration has the new hosts already.
 */

enum peer_login { PEER_LOGIN_WORKS, PEER_LOGIN_FAILS, PEER_LOGIN_NO_ADDRESS };

/* A host of the cluster. */
struct member {
	uint32_t host;
	bool named;  /* by the command */
	bool is_new; /* to the saved configuration */
	bool is_this_machine;
	struct server server;
	enum peer_login *logins; /* to each member */
};

struct joining {
	struct member *members;
	size_t n;
	/* From the options. The bridge may be "none", and the group "auto". */
	struct server_goal asked;
	/* The changes of confedit.h by which a step finds new hosts; or NULL.
	 */
	const char *draft;
	const struct programs *programs; /* with their ways chosen; or NULL */

	/* --- Results --- */
	struct buf
	    warnings; /* lines, or advice after -1; the caller initialises it */
	bool takes_disk;
	bool incomplete; /* something that was asked for is left out */
};

int joining_plan(struct plan *p, struct joining *j, const struct model *m,
    struct err *err);

#endif
