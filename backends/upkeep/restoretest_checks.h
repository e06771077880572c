#ifndef BACKENDS_RESTORETEST_CHECKS_H
#define BACKENDS_RESTORETEST_CHECKS_H

#include "backends/upkeep/restoretest_net.h"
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

struct restoretest_checks {
	struct restoretest_net net;
	struct testcheck *v;
	size_t n;
	const char *missing; /* a check whose program the host lacks; or NULL */
};

void restoretest_checks_init(struct restoretest_checks *c, struct taskrun *t);
/* Runs the open ones, or a ping if none asks the guest. -1 only if the host
 * fails, or after a cancel. */
int restoretest_checks_run(struct restoretest_checks *c, struct err *err);
/* The first in that state; or NULL. */
const struct testcheck *
restoretest_checks_find(const struct restoretest_checks *c,
    enum testcheck_state state);
/* "on port 5432 and a ping", of those in that state. */
const char *restoretest_checks_names(const struct restoretest_checks *c,
    enum testcheck_state state);

#endif
