#ifndef CORE_NEEDS_H
#define CORE_NEEDS_H

#include "core/xen/defs.h"
#include "core/xen/diskspec.h"
#include "core/xen/xlcfg.h"

/* The list of what a definition needs from its host, beside memory, the VM's
 * own disks and its PCI devices. core/model/hostneeds.h judges each need. */

enum need_kind {
	NEED_KERNEL,
	NEED_RAMDISK,
	NEED_FIRMWARE,
	NEED_BOOTLOADER,
	NEED_DISK, /* a read-only one */
	NEED_CD,
	NEED_FILE,
	NEED_FOLDER, /* its path ends with a slash */
	NEED_SCRIPT,
	NEED_ADDRESS,
	NEED_CPUPOOL,
	NEED_CPU,     /* the lowest one that a vCPU is pinned to */
	NEED_BACKEND, /* a driver domain */
	NEED_PRIMARY, /* of a DRBD device that no hotplug script promotes */
	/* hostneeds_next adds the rest; xl.conf has a say in those of a NIC. */
	NEED_HVM,
	NEED_BRIDGE,
	NEED_VLAN,
	NEED_FORWARDING,
	NEED_ACCEPTANCE, /* of the file, by xl */
	NEED_KINDS,
};

struct need {
	enum need_kind kind;
	const char *key; /* its setting, or a disk's virtual device */
	/* Or its name on the host. xl searches for a file that is not absolute.
	 */
	const char *path;
};

/* Sets d->needs, in the arena. The boot files come first. */
void needs_read(struct def *d, struct arena *a, const struct xlcfg *c);

/* "kernel", "read-only disk". */
const char *needs_noun(const struct need *n);
/* The name of the probe that asks a host about it; or NULL. */
const char *needs_probe(const struct need *n);
bool needs_is_file(const struct need *n);
bool needs_is_boot_file(const struct need *n);
/* Whether a failover or a restore tries the start although it seems to be
 * missing: a boot file, firmware or a device model. Only xl knows for sure
 * whether it opens such a file, and the guest does not run if it cannot. */
bool needs_is_worth_trying(const struct need *n);
bool needs_is_disk(const struct need *n);
/* Whether it names pygrub in a folder that changes with Xen's version. */
bool needs_is_pygrub_path(const struct need *n);
/* Whether replicas and backups take it along: a boot file that no package has
 * installed. */
bool needs_is_carried(const struct need *n);

/* What observers look for: a file's path, or "!PROBE NAME" for a question of
 * core/commands/needs.sh. False if they do not look for that need. */
enum { NEEDS_LINE = DISK_PATH_MAX + 64 };
bool needs_line(char out[NEEDS_LINE], const struct need *n);
/* Calls put with each such line of a definition, except for its acceptance. */
void needs_each_line(const struct def *d,
    void (*put)(void *arg, const char *line), void *arg);
/* The name of NEED_ACCEPTANCE: the file's CRC, its size and its path. */
void needs_name_acceptance(char out[DISK_PATH_MAX], const struct def *d);

/* The path of a hotplug script, as xl finds it. False for none. */
bool needs_script(char out[DISK_PATH_MAX], const char *script);
/* The image of grub-xen-host that boots a guest of that type; NULL for HVM. */
const char *needs_grub(enum vm_type type);

#endif
