#ifndef CORE_BLOCKER_H
#define CORE_BLOCKER_H

#include "core/model/notice.h"

/* What keeps guard from failing a host over, where only guard knows that. It is
 * the code beside the sentences of NOTICE_TROUBLE and NOTICE_GUARD. */

enum blocker {
	BLOCKER_NONE,   /* or one that the model shows */
	BLOCKER_BOOT,   /* the host may be booting */
	BLOCKER_PROOF,  /* Pacemaker, a device or a witness has yet to answer */
	BLOCKER_DEVICE, /* its fence device fails, or cannot be trusted */
	BLOCKER_UNVERIFIED, /* its fence device may not cut yet */
	BLOCKER_PING,       /* no other host can ping it */
	BLOCKER_LIMIT,      /* max_fences */
	BLOCKER_SYNC,       /* it lacks guard's state or program */
	BLOCKERS,
};

/* The text of NOTICE_BLOCKER; NULL for BLOCKER_NONE. */
const char *blocker_code(enum blocker b);
enum blocker blocker_of(const struct model *m, const struct host *h);
/* Whether guard will go on by itself. */
bool blocker_passes(enum blocker b);

#endif
