#ifndef CORE_VMDISK_H
#define CORE_VMDISK_H

#include "core/pools/pool.h"

/* Between VMs and their volumes. */

/* The VM of that name, if it is defined or running. */
const struct vm *
vmdisk_existing(const struct model *m, uint32_t cluster, const char *name);
/* Its definition, preferably on the host that has its disks; or NULL and why.
 */
const struct def *vmdisk_definition(uint32_t *host, const struct vm *vm,
    const struct model *m, struct err *err);
/* The same, even if it lacks a change that the journal has. */
const struct def *vmdisk_any_definition(uint32_t *host, const struct vm *vm,
    const struct model *m, struct err *err);
int vmdisk_check_stopped(const struct vm *vm, const struct model *m,
    struct err *err);
/* Before its data is read: -1 for a mirror's side that may be stale. */
int vmdisk_check_side(const struct model *m, const struct volume *v,
    struct err *err);

bool vmdisk_is_seed(const struct obs_disk *d);
/* Whether it belongs to the VM, as a CD image does not. */
bool vmdisk_is_own(const struct obs_disk *d);
/* By its name, as xendeck and xen-tools give it. */
bool vmdisk_is_swap(const struct obs_disk *d);
/* The own disk with the root file system: the one that the kernel's arguments
 * name, else the first by its letter that is no swap or seed disk; or NULL. */
const struct obs_disk *vmdisk_root(const struct def *d);
/* The 'b' of xvdb, hdb and sdb2; 0 if the device has another form. */
char vmdisk_letter(const char *vdev);
/* The canonical path, for comparing; -1 if it has none. */
int
vmdisk_path(char out[DISK_PATH_MAX], const struct obs_disk *d, struct err *err);
/* The path at which that host opens the disk. It is the canonical one, except
 * for a name in /dev/mapper that is no listed LV, such as LUKS or multipath. */
int vmdisk_device(char out[DISK_PATH_MAX], const struct model *m, uint32_t host,
    const struct obs_disk *d, struct err *err);
bool vmdisk_is_file(const char *path);
/* For a file that no definition names. */
const char *vmdisk_format_by_name(const char *path);
/* The format that a definition gives the volume, or else its name. */
const char *vmdisk_format(const struct model *m, const struct volume *v);
/* The format in which a copy reads that path, whose definition says `format`.
 * An image on a block device is copied as it is. */
const char *vmdisk_copy_format(const char *path, const char *format);
/* The start of the specification of a disk on that volume: target and format.
 */
void vmdisk_put_target(struct buf *out, const struct pool *p, const char *path,
    const char *format);
/* The disk's volume, which must be in a pool; or NULL and why. */
const struct volume *vmdisk_volume(const struct model *m, uint32_t host,
    const struct obs_disk *d, struct err *err);

/* For a path in no pool: ". Declare ..." if that would help, else "". Returns
 * out. */
enum { VMDISK_ADVICE = 320 };
const char *vmdisk_pool_advice(char out[VMDISK_ADVICE], const char *path);

/* A VM other than `but` that uses the volume, a running one first; or NULL. */
const struct vm *vmdisk_user(const struct model *m, const struct volume *v,
    const struct vm *but);
/* Always -1, because that other VM has the disk too. It names the way on. */
int
vmdisk_refuse_twin(const struct vm *other, const char *path, struct err *err);
/* Returns -1, as that volume has a name that is needed. It advises to remove
 * only one that no definition names. */
int vmdisk_refuse_taken(const struct model *m, const struct volume *v,
    struct err *err);

#endif
