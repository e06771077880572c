#ifndef TESTS_SHARES_H
#define TESTS_SHARES_H

#include "tests/lib/unit.h"

/* Tests that take long, and can run side by side. */
struct shares {
	const char *name;
	const struct CMUnitTest *tests;
	size_t ntests;
	CMFixtureFunction set_up, tear_down; /* in each process; or NULL */
};

/* Deals them out to four processes. Returns the exit code for main, also in
 * those, so that each is searched for leaks. */
int shares_run(const struct shares *s);

#endif
