#ifndef BACKENDS_METER_DEVFACTS_H
#define BACKENDS_METER_DEVFACTS_H

#include <stddef.h>

#include "core/base/arena.h"

/* What sysfs and udev say about dom0's block devices and NICs. */

#define DEVFACT_FILES                                                          \
	"sys/block/*/slaves/*/dev sys/block/*/*[0-9]/partition "               \
	"sys/block/dm-*/dm/name sys/block/dm-*/dm/uuid "                       \
	"sys/block/loop*/loop/backing_file sys/block/sd*/device/wwid "         \
	"sys/bus/xen-backend/devices/vbd-*/physical_device "                   \
	"sys/bus/xen-backend/devices/vif-*/net/*/ifindex "                     \
	"sys/class/net/*/lower_*/ifindex sys/class/net/*/device/net/*/speed"
/* Sysfs does not know the names of zvols, or the disks of their pools. */
#define DEVFACT_ZFS_FILES "run/udev/data/b*"

/* The comments give a fact's name and value. */
enum devfact_kind {
	DEVFACT_LOWER,     /* a device; one that it lies on */
	DEVFACT_PARTITION, /* a partition; its disk */
	DEVFACT_DM_NAME,   /* a device; "vg0-db1" */
	DEVFACT_DM_UUID,   /* a device; "LVM-..." */
	DEVFACT_FILE,      /* a loop device; its file */
	DEVFACT_WWID,      /* a disk; "naa.6001405..." */
	DEVFACT_VBD,       /* "DOMID-DEVID"; "MAJOR:MINOR" in hexadecimal */
	DEVFACT_VIF,       /* a NIC; "DOMID-DEVID" */
	DEVFACT_PORT,      /* a bridge, bond or VLAN; a NIC below it */
	DEVFACT_SPEED,     /* a physical NIC; Mbit/s */
	/* These three name a device as "MAJOR:MINOR" in decimal. */
	DEVFACT_ZVOL,       /* "tank/vms/db1" */
	DEVFACT_ZFS_MEMBER, /* "" */
	DEVFACT_LABEL,      /* of its file system, or its ZFS pool */
	DEVFACT_KINDS,
};

struct devfact {
	const char *name, *value;
};

struct devfact_list {
	struct devfact *v; /* by name */
	size_t n;
};

/* Zeroed, it is empty. */
struct devfacts {
	struct arena mem;
	struct devfact_list of[DEVFACT_KINDS];
};

/* Replaces the content of *l. */
void devfacts_parse(struct devfacts *l, const char *text, size_t n);

/* The value of one such fact, or NULL. */
const char *devfacts_value(const struct devfacts *l, enum devfact_kind kind,
    const char *name);

#define FOR_EACH_DEVFACT(f, l, kind)                                           \
	for (const struct devfact *f = (l)->of[kind].v;                        \
	     f != NULL && f < (l)->of[kind].v + (l)->of[kind].n; f++)

#endif
