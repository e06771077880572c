/* The Makefile defines BUILT_FOR_CHECKS for the builds of the checks. */
#include "backends/os/testenv.h"

#include <stdlib.h>

#ifndef BUILT_FOR_CHECKS
#define BUILT_FOR_CHECKS 0
#endif

const char *
testenv_get(const char *name)
{
	return BUILT_FOR_CHECKS ? getenv(name) : NULL;
}
