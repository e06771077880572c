#ifndef CORE_FORMAT_H
#define CORE_FORMAT_H

#include <stdarg.h>
#include <stdio.h>

/* In a function whose parameters end with `fmt, ...`: prints them into the
 * array. A longer text is cut. */
#define FORMAT_ARGS(array, fmt)                                                \
	do {                                                                   \
		va_list args_;                                                 \
		va_start(args_, fmt);                                          \
		vsnprintf(array, sizeof(array), fmt, args_);                   \
		va_end(args_);                                                 \
	} while (0)

#endif
