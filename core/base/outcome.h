#ifndef CORE_OUTCOME_H
#define CORE_OUTCOME_H

#include <stdbool.h>

/* Whether two messages differ at most in words that begin with a digit, such as
 * sizes and times. */
bool outcome_is_same(const char *a, const char *b);

#endif
