/* See need.h. */
#include "tests/lib/need.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "tests/lib/unit.h"

bool
have(bool met, const char *what)
{
	if (!met) {
		printf("SKIPPED: needs %s\n", what);
		fflush(stdout);
	}
	return met;
}

void
need(bool met, const char *what)
{
	if (!have(met, what))
		skip();
}

bool
exhaustive(void)
{
	const char *tier = getenv("TIER");

	return tier == NULL || strcmp(tier, "all") == 0;
}

unsigned
cases_of(unsigned all)
{
	return exhaustive() ? all : (all + 9) / 10;
}
