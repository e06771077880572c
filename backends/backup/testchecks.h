#ifndef BACKENDS_TESTCHECKS_H
#define BACKENDS_TESTCHECKS_H

#include "backends/backup/testnet.h"
#include "core/monitor/check.h"

/* The checks of the step's `vm`, run against its copy. */

enum testcheck_state {
	TESTCHECK_OPEN,
	TESTCHECK_ANSWERED,
	TESTCHECK_UNUSABLE, /* it cannot reach the copy, or its program is
			       missing */
};

struct testcheck {
	const struct conf_check *conf;
	const char *address; /* in numbers */
	const char *login;   /* the name under which ssh knows the guest */
	enum testcheck_state state;
	struct check_result last;
};

struct testchecks {
	struct testnet net;
	struct testcheck *v;
	size_t n;
	const char *missing; /* a check whose program the host lacks; or NULL */
};

void testchecks_init(struct testchecks *c, struct taskrun *t);
/* Runs the open ones, or a ping if none asks the guest. -1 only if the host
 * fails, or after a cancel. */
int testchecks_run(struct testchecks *c, struct err *err);
/* The first in that state; or NULL. */
const struct testcheck *
testchecks_find(const struct testchecks *c, enum testcheck_state state);
/* "on port 5432 and a ping", of those in that state. */
const char *
testchecks_names(const struct testchecks *c, enum testcheck_state state);

#endif
