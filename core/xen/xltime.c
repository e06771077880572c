/* The resolution of the CPU time that xl prints. */
#include "core/xen/xltime.h"

#include <float.h>

enum { TENTH_NS = 100000000 };

int64_t
xltime_step_ns(int64_t cpu_ns)
{
	int64_t step = 1;

	if (cpu_ns % TENTH_NS != 0)
		return 0;
	while (cpu_ns / step >= INT64_C(1) << FLT_MANT_DIG)
		step *= 2;
	return step > TENTH_NS ? step : 0;
}
