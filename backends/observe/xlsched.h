#ifndef BACKENDS_OBSERVE_XLSCHED_H
#define BACKENDS_OBSERVE_XLSCHED_H

#include <stddef.h>
#include <stdint.h>

#include "core/base/arena.h"

/* The domains' vCPUs, shares and memory, from the shell's `sched`. It is pure,
 * and safe on any bytes. -1 and NULL mean unknown. */

struct xlsched_dom {
	uint32_t domid;
	int32_t cap, weight;
	const char *pins; /* NULL also if it may use all CPUs */
	int64_t avail_kb, total_kb;
	int64_t *vcpu_ns; /* of each vCPU, in xl's order */
	size_t nvcpus;
};

/* Zeroed, it is empty. */
struct xlsched {
	struct arena mem;
	int64_t t_ns;             /* dom0's uptime */
	struct xlsched_dom *doms; /* by domid */
	size_t n;
};

/* Replaces the content of *s. cpus: how many the host has. */
void xlsched_parse(struct xlsched *s, const char *text, size_t n, int32_t cpus);

const struct xlsched_dom *xlsched_find(const struct xlsched *s, uint32_t domid);

/* Per mille of the time between the two, for the domain's busiest vCPU. It is
 * unknown if xl's figures are too coarse for that time. */
int32_t xlsched_busiest_pm(const struct xlsched *now,
    const struct xlsched *before, uint32_t domid);

#endif
