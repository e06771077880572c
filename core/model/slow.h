#ifndef CORE_MODEL_SLOW_H
#define CORE_MODEL_SLOW_H

#include "core/model/load.h"

/* The judge of "why is this VM slow?". The model asks it at each load sample.
 * core/protect/slowtext.h has the words and the remedy for a verdict, and
 * share/doc/internals/slow.md the rules. */

/* The causes are in the order in which they are tried. The comments say what
 * slow.figure is. */
enum slow_kind {
	SLOW_UNKNOWN,   /* slow.unknown says why */
	SLOW_NO_CAUSE,  /* the host sees none */
	SLOW_STALLED,   /* ms for which a disk has not answered */
	SLOW_CAP,       /* its cap, in per cent of one CPU */
	SLOW_DOM0,      /* per mille of dom0's vCPUs, busy or waiting */
	SLOW_DISK,      /* microseconds a request */
	SLOW_CPU,       /* load_vm.wait_pm */
	SLOW_CPUS_FULL, /* without the agent: per mille of its CPUs in use */
	SLOW_VCPU,      /* how many of its vCPUs' worth it uses, at least 1 */
	SLOW_UPLINK,    /* load_link.full_pm */
	SLOW_DROPS,     /* per mille of its packets */
	SLOW_MEMORY,    /* load_vm.avail_pm */
	SLOW_KINDS,
};

enum slow_unknown {
	SLOW_KNOWN,
	SLOW_NOT_RUNNING, /* stopped, paused or crashed */
	SLOW_HOST_SILENT,
	SLOW_MEASURING,  /* a verdict follows within about 10 s */
	SLOW_NO_SAMPLES, /* an older agent or recording sends none */
	SLOW_YOUNG, /* in a migration, or within a minute of one or a start */
	SLOW_UNSEEN_DISK, /* no other cause, but dom0 cannot measure slow.what
			   */
};

enum { SLOW_NAME = 64 };

/* It has no pointers, so a caller may keep it. */
struct slow {
	enum slow_kind kind;
	enum slow_unknown unknown;
	uint32_t vm, host;
	int64_t figure;
	/* Since when it has had some cause without a break. */
	struct mono since;
	int64_t since_wall_ms;
	/* The disk's vdev, the uplink, or the CPUs that it is pinned to. */
	char what[SLOW_NAME];
	/* SLOW_DISK: the pool. SLOW_STALLED: the device, if it is suspended. */
	char where[2 * SLOW_NAME];
	/* The largest user of what it waits for. That can be the VM itself. */
	bool has_culprit;
	struct load_user culprit;
	bool lacks_hosts; /* it has none, for load_pool_lacks_hosts() */
};

/* A lookup, and cheap enough for every row of a table. */
struct slow slow_of(const struct model *m, const struct vm *vm);

/* Whether it names a cause. Only those are shown unasked. */
static inline bool
slow_has_cause(const struct slow *s)
{
	return s->kind > SLOW_NO_CAUSE;
}

/* For JSON, metrics and the history: "unknown", "none", "stalled", "cap",
 * "dom0", "disk", "cpu", "cpus-full", "vcpu", "uplink", "drops", "memory". */
const char *slow_kind_name(enum slow_kind k);

#endif
