#ifndef TESTS_NEED_H
#define TESTS_NEED_H

#include <stdbool.h>

/* As tests/lib/need.sh, for cmocka programs. */

enum { EXIT_SKIPPED = 77 };

/* Reports a skip to tests/run unless the need is met, and returns `met`. */
bool have(bool met, const char *what);
/* Also ends the current test. */
void need(bool met, const char *what);

/* False in make check, which leaves the long cases to make check-all. */
bool exhaustive(void);
/* The number of random cases: `all`, or a tenth of it in make check. */
unsigned cases_of(unsigned all);

#endif
