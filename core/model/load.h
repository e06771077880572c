#ifndef CORE_MODEL_LOAD_H
#define CORE_MODEL_LOAD_H

#include "core/model/model.h"
#include "core/xen/obsload.h"

/* The load of hosts, pools and VMs: means over the last 30 s of load samples.
 * They change about every 5 s, and are there from a host's first sample on.
 * slow.h has the verdict on them.
 *
 * -1 and NULL mean unknown. Pointers hold until the model's next event. */

enum {
	LOAD_WINDOW_MS = 30000,
	LOAD_FIRST_MS = 9000, /* two samples: the least that gives a verdict */
};

struct load_io {
	int64_t iops, bytes_s;
	int64_t latency_us; /* of a request; -1 if there was none */
	int64_t queue_pm;   /* requests in flight, times 1000 */
};

enum load_measure { LOAD_REQUESTS, LOAD_BYTES, LOAD_CPU, LOAD_TRAFFIC };

/* One user of a pool, of a host's CPUs or of an uplink. slowtext_user() names
 * it. All disks of a VM in one pool are one user. */
struct load_user {
	enum obs_user kind;
	uint32_t host;
	uint32_t vm; /* the VM, or the one that the job copies; or MODEL_NONE */
	/* Its share. In a pool, that is of all users' requests or of their
	 * bytes, whichever is larger. For CPUs, it is of the host's capacity.
	 * For an uplink, it is of its traffic. */
	enum load_measure measure;
	int32_t share_pm;
	struct load_io io; /* in a pool only */
};

/* See struct obs_load_pool. */
struct load_pool {
	uint32_t host;
	const char *name; /* as configured, else its location */
	const char *location, *devices;
	const char *id;    /* equal on hosts that share it; NULL: local */
	struct load_io io; /* of its devices, from this host */
	const struct load_user *users; /* see load_pool_users() */
	size_t nusers;
};

struct load_link {
	const char *name;
	int32_t speed_mbit;
	int64_t rx_bytes_s, tx_bytes_s;
	int32_t full_pm; /* of the fuller direction */
};

struct load_disk {
	const char *vdev;
	const struct load_pool *pool;
	struct load_io io;
	/* The share of the window in which it had a queue of 0.5 or more. */
	int32_t queued_pm;
	int64_t stalled_ms; /* these two as in struct obs_load_disk */
	const char *suspended;
};

struct load_vm {
	uint32_t vm, domid;
	int32_t span_ms;    /* for how much of the window it was there */
	int32_t cpu_pm;     /* per mille of one pCPU */
	int32_t busiest_pm; /* the same of its busiest vCPU */
	/* The share of the time that it waits for a CPU; of its busy vCPUs'
	 * time, if it keeps several busy. -1 without the agent. */
	int32_t wait_pm;
	int32_t cap, weight; /* these three as in struct obs_load_dom */
	const char *pins;
	int64_t packets_s, drops_s, net_bytes_s;
	const struct load_link *link;
	int32_t avail_pm;  /* of its memory, as the guest reports it */
	struct load_io io; /* of all of `disks`; -1 if there is none */
	const struct load_disk *disks; /* those that dom0 can measure */
	size_t ndisks;
};

struct load_host {
	uint32_t host;
	int32_t span_ms;
	int32_t cpu_pm;      /* of all its pCPUs, dom0 included */
	int32_t dom0_cpu_pm; /* per mille of one pCPU */
	/* Per mille of dom0's vCPUs: running, and waiting for a CPU. */
	int32_t dom0_busy_pm, dom0_steal_pm;
	const struct load_vm *vms; /* by domid */
	size_t nvms;
	bool has_slow_vm; /* false: slow_of() names no cause for any */
	const struct load_pool *pools; /* by location */
	size_t npools;
	const struct load_link *links; /* by name */
	size_t nlinks;
};

/* NULL if the host is not live, or has sent no sample lately. */
const struct load_host *load_of_host(const struct model *m, uint32_t host);
/* Of its main copy. NULL likewise, or if the newest sample lacks it. */
const struct load_vm *load_of_vm(const struct model *m, const struct vm *vm);

/* Each writes at most `max` users, the largest first, and returns how many.
 * Idle ones are left out. A shared pool has the users of all its hosts. */
size_t load_pool_users(struct load_user *out, size_t max, const struct model *m,
    const struct load_pool *p);
size_t load_cpu_users(struct load_user *out, size_t max, const struct model *m,
    const struct load_host *h);
size_t load_link_users(struct load_user *out, size_t max,
    const struct load_host *h, const struct load_link *l);

/* Whether a host that sends no samples may use the pool too. Then the shares of
 * its known users say nothing. */
bool load_pool_lacks_hosts(const struct model *m, const struct load_pool *p);

#endif
