/* This machine's idle cores and free memory, from proc(5). The load average
 * would still count the step that has just ended. */
#define _GNU_SOURCE
#include "backends/os/spare.h"

#include <inttypes.h>
#include <poll.h>
#include <sched.h>
#include <stdbool.h>
#include <stdio.h>
#include <unistd.h>

enum { SAMPLES = 4, SAMPLE_MS = 50 };

struct ticks {
	int64_t idle, all;
};

/* The first line has the ticks of all cores: user, nice, system, idle, iowait,
 * irq, softirq and steal.
 *
 *	cpu  4705 356 584 3699176 23060 0 277 0 0 0 */
static bool
read_ticks(struct ticks *t)
{
	enum { IDLE = 3, IOWAIT, COLUMNS = 8 };
	FILE *f = fopen("/proc/stat", "re");
	int64_t n;
	int i = 0;

	*t = (struct ticks){ 0 };
	if (f == NULL)
		return false;
	for (; i < COLUMNS &&
	     fscanf(f, i == 0 ? "cpu %" SCNd64 : "%" SCNd64, &n) == 1;
	     i++) {
		t->all += n;
		t->idle += i == IDLE || i == IOWAIT ? n : 0;
	}
	fclose(f);
	return i == COLUMNS;
}

/* Rounded to the nearest core. */
static int64_t
sample_idle_cores(void)
{
	struct ticks from, to;
	int64_t all;

	if (!read_ticks(&from))
		return 0;
	poll(NULL, 0, SAMPLE_MS);
	if (!read_ticks(&to) || (all = to.all - from.all) <= 0)
		return 0;
	return ((to.idle - from.idle) * sysconf(_SC_NPROCESSORS_ONLN) +
		   all / 2) /
	    all;
}

/* The best sample counts, so that a short burst costs no core for hours. */
size_t
spare_cores(void)
{
	int64_t allowed, best = 0;
	cpu_set_t set;

	if (sched_getaffinity(0, sizeof set, &set) != 0)
		return 0;
	allowed = CPU_COUNT(&set);
	for (int i = 0; i < SAMPLES && best < allowed; i++) {
		int64_t idle = sample_idle_cores();

		best = idle > best ? idle : best;
	}
	return (size_t)(best < allowed ? best : allowed);
}

/*	MemAvailable:    1532776 kB */
int64_t
spare_memory_kb(void)
{
	FILE *f = fopen("/proc/meminfo", "re");
	char line[128];
	int64_t kb = 0;

	if (f == NULL)
		return 0;
	while (fgets(line, sizeof line, f) != NULL &&
	    sscanf(line, "MemAvailable: %" SCNd64, &kb) != 1)
		continue;
	fclose(f);
	return kb;
}
