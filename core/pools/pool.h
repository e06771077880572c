#ifndef CORE_POOL_H
#define CORE_POOL_H

#include "core/base/err.h"
#include "core/commands/task.h"
#include "core/model/inventory.h"
#include "core/xen/diskspec.h"

/* Questions about the inventory, and the rules for changing a pool. */

enum inventory_part {
	WANT_TEMPLATES = 1 << 0,
	WANT_POOLS = 1 << 1,
	WANT_BACKUPS = 1 << 2,
	WANT_MANIFEST = 1 << 3,
	WANT_SOURCE = 1 << 4, /* of --image, or of the operand SOURCE */
	WANT_FILES = 1 << 5,  /* of a backup */
	WANT_ALL = 1 << 6,    /* the manifest of each VM */
	/* These need WANT_POOLS too. */
	WANT_ISOS = 1 << 7,
	WANT_PCI = 1 << 8,
	WANT_STORES = 1 << 9,         /* their sizes */
	WANT_STORE_CHECK = 1 << 10,   /* only whether each store answers */
	WANT_STORE_CONTENT = 1 << 11, /* with WANT_STORES: what each holds */
};

struct inventory_want {
	unsigned parts;
	const char *cluster, *vm, *backup; /* whose backups; each may be NULL */
	const char *source;                /* to examine; or NULL */
	const char *path;                  /* in that backup; NULL: its root */
	const char *store;                 /* a name or location; NULL: all */
};

/* It may take minutes or hours, and so it can be cancelled. */
static inline bool
inventory_want_is_slow(const struct inventory_want *want)
{
	return want->source != NULL ||
	    (want->parts & (WANT_FILES | WANT_ALL)) != 0;
}

/* A plan of the one task that prints the inventory. */
void pool_plan_listing(struct plan *p, const struct inventory_want *want,
    const struct model *m);

/* Each returns NULL if there is none. */
const struct volume *
pool_volume(const struct model *m, uint32_t host, const char *path);
const struct pool *
pool_of(const struct model *m, uint32_t host, const char *path);
const struct pool *
pool_of_volume(const struct model *m, const struct volume *v);
/* Whether some pool of the host has the directory of that path. */
bool pool_has_directory(const struct model *m, uint32_t host, const char *path);
/* The same storage as another host sees it. */
const struct pool *
pool_on(const struct model *m, const struct pool *p, uint32_t host);
/* The one of that name. For NULL: a declared one, else the volume group or
 * thin pool with most space. */
const struct pool *
pool_choose(const struct model *m, uint32_t host, const char *name);
const struct template *pool_template(const struct model *m, const char *name);
/* These say why there is none, and suggest a near name. For MODEL_NONE, the
 * pool is that of the cluster's first host that has one. */
const struct pool *pool_find(const struct model *m, uint32_t cluster,
    uint32_t host, const char *name, struct err *err);
const struct template *
pool_find_template(const struct model *m, const char *name, struct err *err);
/* How many hosts see it. */
size_t pool_count_hosts(const struct model *m, const struct pool *p);
/* Whether no other host has the pool, not even one that is away. */
bool pool_is_local(const struct pool *p, const struct model *m);

/* Whether it is the pool of DRBD resources on thin volumes. It may be NULL. */
bool pool_is_mirror(const struct pool *p);
/* For a volume of that pool, the thin pool of its host and the volume as the
 * peer lists it; else NULL. */
const struct pool *pool_below(const struct model *m, const struct volume *v);
const struct volume *
pool_other_side(const struct model *m, const struct volume *v);
/* Where the snapshots, marks and clones of a volume are: in that pool, and
 * beside that path. Both are its own, except for a mirror's side. Returns out.
 */
const struct pool *
pool_of_snapshots(const struct model *m, const struct volume *v);
const char *pool_snapshot_base(char out[DISK_PATH_MAX], const struct volume *v);
/* The reverse: the volume at that path, or else such a side; or NULL. */
const struct volume *
pool_disk_at(const struct model *m, uint32_t host, const char *base);

/* Of a shared pool's entries, whether this is the first. */
bool pool_is_first(const struct model *m, const struct pool *p);
/* The field `thin` of a step that creates a volume there: the thin pool, the
 * block size of the volume that it copies, or "-". Both may be NULL. */
const char *pool_layout(const struct pool *p, const struct volume *from);
/* What a copy of that volume lacks there, to end a sentence with; or "". */
const char *pool_losses(const struct pool *p, const struct volume *from);

/* Whether it can name a VM, volume or template in every driver. */
int pool_check_name(const char *name, struct err *err);
bool pool_has_files(const struct pool *p);
enum pool_access pool_access(const struct pool *p);
/* A snapshot takes a fixed share of the volume group, and ties its volume to
 * one host. */
bool pool_has_fixed_snapshots(const struct pool *p);
/* Whether a new volume takes only the space of its data. */
bool pool_is_sparse(const struct pool *p);
const char *pool_format(const struct pool *p); /* of its new volumes */
/* Whether a thin pool has used 90 % of its metadata. */
bool pool_lacks_metadata(const struct pool *p);
enum { POOL_CURE = 256 };
/* What helps a pool that is too full, as the end of a sentence. Returns out. */
const char *pool_cure(char out[POOL_CURE], const struct pool *p);
int64_t pool_room_kb(const struct pool *p);
/* The same for a restore test, which leaves more to the VMs and their marks. */
int64_t pool_test_room_kb(const struct pool *p);
/* What a snapshot of the volume takes at once. */
int64_t pool_snapshot_kb(const struct model *m, const struct pool *p,
    const struct volume *v);
int pool_check_space(const struct pool *p, int64_t kb, struct err *err);
/* The path for a new volume; -1 if it is taken. */
int pool_new_path(char out[DISK_PATH_MAX], const struct model *m,
    const struct pool *p, const char *name, const char *format,
    struct err *err);
/* Beside that path: "DIRECTORY/KIND.LABEL..NAME". */
void pool_aside_path(char out[DISK_PATH_MAX], const char *path,
    const char *kind, const char *label);
/* The LABEL of a volume with such a name, else "". Returns out. */
const char *pool_aside_label(char out[DISK_PATH_MAX], const struct volume *v);

/* Tells the task where that path's data is, if a storage server has it. */
void pool_route(struct task *t, const struct model *m, uint32_t host,
    const char *path);

enum pool_change { POOL_ADDS, POOL_ALTERS };
/* Whether the pool may be changed now. Names the other hosts that the task must
 * keep in step. */
int pool_permit(struct task *t, const struct model *m, const struct pool *p,
    enum pool_change change, struct err *err);
/* -1 unless every host of the cluster answers or is known to be down. */
int pool_check_hosts(const struct model *m, uint32_t cluster, struct err *err);
/* The same for the hosts that could reach this pool. */
int
pool_check_users(const struct model *m, const struct pool *p, struct err *err);

#endif
