#ifndef CORE_VOLPLAN_H
#define CORE_VOLPLAN_H

#include "core/pools/pool.h"

/* The steps for one volume, each with its way back. The caller has asked
 * pool_permit. */

/* Without any of its sources, it is blank. */
struct new_volume {
	const struct pool *pool;
	const char *path, *format; /* as qemu-img calls it */
	int64_t kb;                /* 0: that of the image */
	/* An image to prepare: template, image, seed or swap, and its source.
	 */
	const char *image, *source;
	int disk;            /* of an export or template, from 0 */
	int64_t expected_kb; /* if kb is 0: the image's size, if it is known */
	const struct template *template; /* its root disk, as it is */
	/* Another volume, which is idle. A clone has its pool and format. */
	const struct volume *from;
	const char *from_format;
	bool clone;
	/* The disk whose place it takes, or that `saved` was made of; or NULL.
	 * It gets that disk's encryption and block size. */
	const struct volume *replaces;
	bool warm; /* `from` is in use: see core/pools/precopy.h */
	const struct manifest_disk *saved; /* a disk of a backup */
	/* For that disk, one of the two or neither: core/restore/base.h. */
	const struct volume *base;
	const char *why_whole;
	bool watches_pool; /* the free space in `pool` is only an estimate */
	bool for_test;     /* it is removed when the task ends */
};

/* Fills it under a scratch name, and gives it its own name last. */
int volplan_make(struct task *t, const struct new_volume *v,
    const struct model *m, struct err *err);
/* Only makes and fills it, under the scratch name. */
int volplan_fill(char scratch[DISK_PATH_MAX], struct task *t,
    const struct new_volume *v, const struct model *m, struct err *err);
/* Only builds its image, as the task's file of the scratch volume's name. */
void volplan_prepare(struct task *t, const struct new_volume *v,
    const char *scratch);
/* Only makes it, blank and under the scratch name. */
int volplan_allocate(char scratch[DISK_PATH_MAX], struct task *t,
    const struct new_volume *v, const struct model *m, struct err *err);
/* Its snapshots follow it. `listed`, unless NULL, gets each path. */
int volplan_rename(struct task *t, struct buf *listed, const struct volume *v,
    const char *to, const struct model *m, struct err *err);
/* The two halves of an exchange, each without the volume's snapshots. The
 * second runs after all of the first, and `to` must be free by then. */
int volplan_set_aside(struct task *t, const struct volume *v, const char *to,
    const struct model *m, struct err *err);
int volplan_put_in_place(struct task *t, const struct volume *v, const char *to,
    const struct model *m, struct err *err);
/* A step that changes it in place; the caller adds further arguments. */
struct buf *volplan_change(struct task *t, const struct volume *v,
    enum taskstep_id id, const char *verb);
/* To another size. The caller has checked that a smaller one loses nothing. */
int volplan_resize(struct task *t, const struct volume *v, int64_t kb,
    const struct model *m, struct err *err);
/* Of the size that the task has in snap.percent. */
int volplan_snapshot(struct task *t, const struct volume *v, const char *to,
    const struct model *m, struct err *err);
/* The same as a part of the task's step TASKSTEP_SNAPSHOT_VM. */
int volplan_snapshot_live(struct task *t, const struct volume *v,
    const char *to, const struct model *m, struct err *err);
/* Sets it aside under that label, without its snapshots, and gives its name to
 * a clone of that one. */
int volplan_replace(struct task *t, const struct volume *v,
    const struct volume *snapshot, const char *label, const struct model *m,
    struct err *err);

/* The name that the volume has until the task's phase TASK_SWITCH. */
void volplan_scratch_name(char out[DISK_PATH_MAX], const struct task *t,
    const char *path);
/* The same, for a volume that the caller makes. The task removes it. */
void volplan_scratch(char out[DISK_PATH_MAX], struct task *t, const char *path);

/* Whether the pools have the space for steps that were planned separately. */
int volplan_check_space(const struct plan *p, const struct model *m,
    struct err *err);

#endif
