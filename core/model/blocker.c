/* The codes of NOTICE_BLOCKER. The journal stores them. */
#include "core/model/blocker.h"

#include "core/base/str.h"

static const char *const codes[BLOCKERS] = {
	[BLOCKER_BOOT] = "boot",
	[BLOCKER_PROOF] = "proof",
	[BLOCKER_DEVICE] = "device",
	[BLOCKER_UNVERIFIED] = "unverified",
	[BLOCKER_PING] = "ping",
	[BLOCKER_LIMIT] = "limit",
	[BLOCKER_SYNC] = "sync",
};

const char *
blocker_code(enum blocker b)
{
	return codes[b];
}

enum blocker
blocker_of(const struct model *m, const struct host *h)
{
	const struct notice *n =
	    notice_find(m, NOTICE_BLOCKER, h->cluster, h->name);

	for (enum blocker b = 0; n != NULL && b < BLOCKERS; b++)
		if (str_same(n->text, codes[b]))
			return b;
	return BLOCKER_NONE;
}

bool
blocker_passes(enum blocker b)
{
	return b == BLOCKER_BOOT || b == BLOCKER_PROOF;
}
