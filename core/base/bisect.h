#ifndef CORE_BISECT_H
#define CORE_BISECT_H

#include <stddef.h>

/* Binary search. Sets `at` to the first of n indexes for which is_before, an
 * expression in `at`, is false; to n if there is none. */
#define BISECT(at, n, is_before)                                               \
	do {                                                                   \
		size_t low_ = 0, high_ = (n);                                  \
		while (((at) = low_ + (high_ - low_) / 2) < high_)             \
			if (is_before)                                         \
				low_ = (at) + 1;                               \
			else                                                   \
				high_ = (at);                                  \
	} while (0)

#endif
