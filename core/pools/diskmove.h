#ifndef CORE_DISKMOVE_H
#define CORE_DISKMOVE_H

#include "core/pools/pool.h"

/* The local disks that go along when a VM moves to another host, and
 * the steps that copy them: share/doc/internals/local-disks.md. */

struct diskmove_disk {
	const struct volume *volume;
	const struct pool *from, *to;
	const struct volume *replica; /* on the target; or NULL */
	const char *attached; /* as the running guest spells it; or NULL */
	const char *format;
	char path[DISK_PATH_MAX]; /* on the target */
};

struct diskmove {
	const struct model *m;
	const struct vm *vm;
	uint32_t from, to;
	bool live;         /* else the guest is shut down for the last copy */
	const char *pool;  /* on the target; NULL: it is chosen */
	const char *login; /* the source's ssh options and address for the
			    * target; NULL: through the admin machine */
	int64_t kb_s, pause_ms; /* 0: the cluster's settings */
	/* From diskmove_find. */
	struct diskmove_disk v[OBS_DEVICES_MAX];
	size_t n;
	int64_t replica_ms; /* if the disks go into their replica; else 0 */
	bool needs_round;   /* that lacks a disk so far */
};

enum { DISKMOVE_LABEL = OBS_NAME_MAX + 24 };
enum { DISKMOVE_PAUSE_MAX_S = 120 }; /* of max_downtime */

/* Whether the inventory shows that the disk is one of the VM's own, in a pool
 * that `to` lacks. For MODEL_NONE, one that no other host has. */
bool diskmove_is_local(const struct model *m, const struct obs_disk *d,
    uint32_t from, uint32_t to);
/* The data on such disks; -1 if the VM has none. */
int64_t diskmove_kb(const struct model *m, const struct vm *vm, uint32_t from,
    uint32_t to);

/* Fills in the disks only. */
void diskmove_list(struct diskmove *h);
/* The disk's replica on the target; or NULL. */
const struct volume *
diskmove_replica(const struct diskmove *h, const struct diskmove_disk *d);
/* The pool of the first disk that has one; or NULL. */
const struct pool *diskmove_replica_pool(const struct diskmove *h);
/* Fills in the disks and their places; -1 if one cannot go. */
int diskmove_find(struct diskmove *h, struct err *err);
/* "8G to pool vg0 on beta, about 2 min". */
void diskmove_text(char *out, size_t size, const struct diskmove *h);

/* The definition that the VM gets on the target, into an empty buffer. */
int diskmove_definition(struct buf *out, const struct diskmove *h,
    const struct def *d, struct err *err);

/* "VM-WORD", with a number if something was set aside under that. */
void diskmove_label(char out[DISKMOVE_LABEL], const struct model *m,
    const char *vm, const char *word);
/* The arguments that set one definition aside and write another. Each of the
 * two may be NULL. */
void diskmove_put_definition(struct buf *args, const struct def *old,
    const char *label, const char *text, const char *path);
/* The argument that becomes a NOTICE_REPLICA, for a replica of the disks on
 * `source` on the move's other host. */
void diskmove_put_record(struct buf *args, const struct diskmove *h,
    uint32_t source, const char *def_text, const char *def_path);

/* Adds the task. `move` is the migration or the shutdown, which the task takes
 * over in any case; REQ_NONE for a stopped VM. `text` and `path` are the new
 * definition; both may be NULL. Returns the step after which the disks are on
 * the target, or -1. */
int64_t diskmove_plan(struct plan *p, const struct diskmove *h,
    struct request *move, const char *text, const char *path, struct err *err);

#endif
