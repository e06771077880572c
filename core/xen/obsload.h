#ifndef CORE_XEN_OBSLOAD_H
#define CORE_XEN_OBSLOAD_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "core/base/arena.h"

/* A load sample: who used a host's CPUs, disks and network during one span, and
 * who waited for them. A source attaches one to an observation about every
 * OBS_LOAD_MS, and the span ends at that observation's t_ns.
 *
 * The figures are amounts within the span, and no counters. So a lost sample
 * harms no other. As in obs.h, -1 and NULL mean unknown. */

enum {
	OBS_LOAD_MS = 5000,
	OBS_LOAD_SPAN_MAX_MS = 120000, /* a longer mean would hide too much */
	OBS_LOAD_ROWS_MAX = 8192,      /* of each array */
};

/* A domain, dom0 included. Times are sums over its vCPUs. */
struct obs_load_dom {
	int32_t domid;
	int64_t cpu_ms;   /* running */
	int64_t ready_ms; /* running or waiting to; only the agent samples it */
	int64_t busiest_ms; /* of the vCPU that ran most */
	int64_t packets;    /* both ways */
	int64_t drops;      /* of packets for the guest */
	int64_t net_kb;     /* both ways */
	int32_t cap;        /* per cent of one CPU; 0: none */
	int32_t weight;
	const char *pins; /* the CPUs that it may use, "0-3,8"; NULL: any */
	const char *link; /* its fullest uplink, one of the sample's links */
	int64_t avail_kb, total_kb; /* of memory, as the guest reports it */
};

/* Reads and writes that a block device or an NFS mount has completed. */
struct obs_io {
	int64_t reqs;
	int64_t ms; /* that they took, summed */
	int64_t kb;
};

enum obs_user {
	OBS_USER_VM,
	OBS_USER_BACKUP, /* xendeck reads a snapshot for a backup */
	OBS_USER_ROUND,  /* it reads a snapshot for a replica, or writes that */
	OBS_USER_COPY,   /* any other job of xendeck */
	OBS_USER_DOM0,   /* any other volume or file system */
};

/* A volume in use. A VM's disk has a row even while it is idle, unless dom0
 * cannot measure it. Any other volume needs one only while it is busy. */
struct obs_load_disk {
	enum obs_user user;
	int32_t domid;    /* of the VM, or of the VM that the job copies */
	const char *name; /* a VM's vdev; else the volume's name */
	const char *pool; /* one of the sample's pools */
	struct obs_io io;
	/* For how long it has had requests, or been suspended, and has
	 * completed none. That may be longer than the span. */
	int64_t stalled_ms;
	const char *suspended; /* its name for dmsetup, while it is suspended */
};

/* Physical devices, with all volumes that compete for them. Two configured
 * pools on the same disks are one here. */
struct obs_load_pool {
	const char *name;    /* its location: "vg0/thin", "tank", "/srv/xen" */
	const char *devices; /* "sda sdb", or "nas:/export" */
	const char *id;      /* equal on hosts that share it; NULL: local */
	struct obs_io io;    /* of those devices */
};

/* A physical network interface. */
struct obs_load_link {
	const char *name;
	int32_t speed_mbit;
	int64_t rx_kb, tx_kb;
};

struct obs_load {
	int32_t span_ms;
	int64_t steal_ms; /* that dom0's vCPUs waited for a CPU, summed */
	struct obs_load_dom *doms;
	size_t ndoms;
	struct obs_load_disk *disks;
	size_t ndisks;
	struct obs_load_pool *pools;
	size_t npools;
	struct obs_load_link *links;
	size_t nlinks;
};

/* Returns a row in which all else is unknown. */
struct obs_load_dom obsload_dom(int32_t domid);

/* Returns a deep copy; NULL for NULL. It omits rows without a name or domid,
 * and makes absurd figures unknown. */
struct obs_load *obsload_dup(struct arena *a, const struct obs_load *from);

#endif
