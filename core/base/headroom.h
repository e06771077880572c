#ifndef CORE_HEADROOM_H
#define CORE_HEADROOM_H

#include <stdint.h>

/* The reserve that xendeck's own copies leave free: backups, replicas, their
 * snapshots, and restore tests. A full pool stalls its VMs, and a full system
 * disk stops its host. Only a VM's own disks may use a pool's reserve. */

/* How full a pool's data, or its thin metadata, may get, in percent. */
enum {
	HEADROOM_COPIES = 90, /* the reserve begins here */
	HEADROOM_RELIEF = 95, /* during a round that frees more than it takes */
	HEADROOM_DISKS = 98,  /* by a VM's own disks */
};

enum { HEADROOM_SYSTEM_KB = 2 << 20 };

/* The reserve of a pool of that size. */
static inline int64_t
headroom_pool_kb(int64_t size_kb)
{
	return size_kb * (100 - HEADROOM_COPIES) / 100;
}

/* The reserve of a system disk: the same share, but no more than logs and
 * upgrades need. */
static inline int64_t
headroom_system_kb(int64_t size_kb)
{
	int64_t kb = headroom_pool_kb(size_kb);

	return kb < HEADROOM_SYSTEM_KB ? kb : HEADROOM_SYSTEM_KB;
}

#endif
