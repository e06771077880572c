#ifndef CORE_MIRROR_H
#define CORE_MIRROR_H

#include "core/base/err.h"
#include "core/model/model.h"
#include "core/xen/diskspec.h"

/* The sides of DRBD resources, and the mirror of a VM, by the hosts' reports.
 * Those are up to 10 s old, so a step that acts asks DRBD again. drbdside.h
 * decides which side may start. */

/* --- One side of a resource --- */

enum mirror_data {
	MIRROR_DATA_UNKNOWN,
	MIRROR_DISKLESS, /* detached, or failed */
	MIRROR_INCONSISTENT,
	MIRROR_OUTDATED,
	MIRROR_CONSISTENT, /* usable, but the peer may be newer */
	MIRROR_UP_TO_DATE,
};

enum mirror_link {
	MIRROR_STANDALONE, /* it does not try to connect */
	MIRROR_CONNECTING,
	MIRROR_CONNECTED,
};

enum mirror_role {
	MIRROR_ROLE_UNKNOWN,
	MIRROR_SECONDARY,
	MIRROR_PRIMARY,
};

/* The texts are the model's. An older agent reports only the members up to
 * `link`. */
struct mirror_side {
	uint32_t host;
	const char *path, *name; /* /dev/drbd/by-res/NAME, or /dev/drbdN */
	bool fresh;              /* else the last report of an absent host */
	bool primary;
	enum mirror_data disk;
	enum mirror_link link;
	enum mirror_data peer_disk;
	bool peer_primary;
	/* When the link broke, unless this side has been Primary since. */
	enum mirror_role peer_was;
	bool ours;   /* xendeck has created it */
	bool fenced; /* protocol C, resource-and-stonith and our handler */
	bool other_handler; /* the same, but with the operator's handler */
	bool frozen;        /* its I/O is suspended */
	bool awaits_fence;  /* for that reason alone */
	bool two_primaries; /* are allowed */
	bool for_migration; /* that, although its file does not allow them */
	bool split;         /* DRBD has found a split brain */
	/* It is UpToDate only by its state before its host's boot. The peer may
	 * have been forced since then, or without fencing have written on. */
	bool in_doubt;
	bool verifying;
	int minor;              /* -1: unknown */
	int resync_percent;     /* -1: no resync */
	int64_t out_of_sync_kb; /* what a verification has found */
	const char *below;      /* the path of its LV; or NULL */
};

/* False if the host does not report that path. */
bool mirror_side(struct mirror_side *s, const struct model *m, uint32_t host,
    const char *path);
/* The side on another host of that host's cluster; a fresh one if possible. */
bool mirror_peer_side(struct mirror_side *s, const struct model *m,
    uint32_t host, const char *path);
/* That side's host, or else the only other one; or MODEL_NONE. */
uint32_t mirror_peer(const struct model *m, uint32_t host, const char *path);
/* Each resource of the host in turn, from a zeroed side. */
bool
mirror_next_side(struct mirror_side *s, const struct model *m, uint32_t host);
/* Whether a resource that the host does not report is known not to be up. */
bool mirror_is_listed(const struct model *m, uint32_t host);
/* Connected, and UpToDate on both ends. */
bool mirror_side_in_sync(const struct mirror_side *s);
/* Whether it has recorded that the peer's data is older. */
bool mirror_side_is_ahead(const struct mirror_side *s);
/* Whether both have been written since they parted. */
bool
mirror_sides_split(const struct mirror_side *a, const struct mirror_side *b);
/* DRBD's word, such as "UpToDate". */
const char *mirror_data_name(enum mirror_data d);

/* --- A VM --- */

/* The path of each DRBD disk in turn, from *at == 0. d may be NULL. */
bool
mirror_next_disk(char path[DISK_PATH_MAX], const struct def *d, size_t *at);
/* The definition on the VM's host, or else any; or NULL. */
const struct def *mirror_def(const struct model *m, const struct vm *vm);
/* Whether it writes to a disk on DRBD. */
bool mirror_has(const struct model *m, const struct vm *vm);
/* The VM of that host's cluster that has the disk; or NULL. */
const struct vm *
mirror_user(const struct model *m, uint32_t host, const char *path);

/* That host's role for the VM's disks when its peer lost it. The hotplug script
 * makes a side Primary while its VM runs there. */
enum mirror_role
mirror_last_role(const struct model *m, const struct vm *vm, uint32_t host);

/* In ascending order of concern. A VM has the worst state of its disks. */
enum mirror_state {
	MIRROR_NONE,     /* not mirror_has */
	MIRROR_LOSSLESS, /* in sync and fenced, by fresh reports of both hosts
			  */
	MIRROR_UNFENCED, /* in sync, but a failover can lose writes */
	MIRROR_PARTIAL,  /* it also writes to a disk that is not on DRBD */
	MIRROR_UNKNOWN,  /* a reachable host has not reported its side */
	MIRROR_RESYNC,
	MIRROR_ALONE, /* disconnected, or a side is not up or unreachable */
	MIRROR_DETACHED,
	MIRROR_FROZEN,
	MIRROR_SPLIT,
};

struct mirror {
	enum mirror_state state;
	uint32_t host;      /* where the VM runs, ran or is defined */
	uint32_t peer;      /* with the other sides; MODEL_NONE: unknown */
	bool ours, fenced;  /* true of every reported side, and there is one */
	bool lacks_fencing; /* a side in sync has none, by whatever handler */
	int resync_percent; /* of the disk that is furthest behind; or -1 */
	char why[300];      /* a clause about the VM; "" if it is lossless */
};

#define MIRROR_LACKS_FENCING                                                   \
	"its DRBD has no working fencing, so a failover can lose all writes "  \
	"since "                                                               \
	"its link broke"

/* Returns out->state. */
enum mirror_state
mirror_of(struct mirror *out, const struct model *m, const struct vm *vm);
/* Whether a side on that host may be in a thin pool that is full. */
bool
mirror_lacks_space(const struct model *m, const struct vm *vm, uint32_t host);

#endif
