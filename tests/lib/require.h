#ifndef TESTS_LIB_REQUIRE_H
#define TESTS_LIB_REQUIRE_H

#include <stdbool.h>
#include <stdlib.h>

/* A fuzz target's assertion. NDEBUG does not remove it. */
static inline void
require(bool truth)
{
	if (!truth)
		abort();
}

#endif
