#ifndef CORE_MIGRATE_PRIV_H
#define CORE_MIGRATE_PRIV_H

/* What migrate's own files share; nobody else includes this. */

#include "core/actions/migrate.h"
#include "core/xen/diskspec.h"
#include "core/xen/cpupolicy.h"

/* One VM on its way from here to there. */
struct passage {
	const struct action *a;
	const struct model *m;
	const struct vm *vm;
	const struct vm_copy *copy; /* NULL: it does not run */
	const struct host *from, *to; /* to: NULL in what is about here */
	bool live;
	bool starts;        /* it is started there, from its definition */
	bool moves_disks;   /* it takes local disks along, or may */
	bool carried; /* through the console */
	bool audit; /* no move is meant: see migrate_audit.h */
};

/* NULL copy when it runs nowhere; vm NULL: there is no such VM. */
struct passage passage_of(const struct action *a, const struct model *m,
    uint32_t to);
const char *passage_address(const struct passage *p); /* of to */
/* What PROBE_SSH wants to know of it. */
enum { PASSAGE_LOGIN = 520 };
const char *passage_login(char out[PASSAGE_LOGIN], const struct passage *p);
/* The VM's devices, or NULL while those of that domain are not known. */
const struct obs_dom *passage_devices(const struct passage *p);
/* Its definition on that host, or NULL; and anywhere in the cluster. */
const struct def *migrate_def_on(const struct passage *p, uint32_t host);
const struct def *migrate_def_known(const struct passage *p);
/* Where p->to has none of it: where it would get one, and whose is there
 * already, or NULL. */
char *migrate_def_path(const struct passage *p);
const struct def *migrate_def_taken(const struct passage *p);
/* The path of the file that it has on p->to, or will get; to be freed. */
char *migrate_def_there(const struct passage *p);
/* "VG/LV" of a path like /dev/VG/LV; false: it is no such path. */
bool migrate_volume(char *out, size_t size, const char *path);

/* Adds a step on that host, about that domain of the VM or, copy NULL, about
 * none; returns its index. */
uint32_t migrate_step(struct plan *p, const struct model *m,
    const struct vm *vm, enum request_op op, uint32_t host,
    const struct vm_copy *copy, const char *arg, const char *why);

/* The request that takes the VM off its host: the migration, or the shutdown. */
void migrate_request(struct request *r, const struct passage *g);

void migrate_judge_here(struct migrate_target *t, const struct passage *p);
void migrate_judge_there(struct migrate_target *t, const struct passage *p);
void migrate_judge_memory(struct migrate_target *t, const struct passage *p);
struct migrate_reason *
migrate_say(struct migrate_target *t, enum migrate_weight weight,
    const char *code, const char *fmt, ...)
    __attribute__((format(printf, 4, 5)));

/* The reason for a question that the host has not answered; fmt continues "HOST has
 * not reported". */
void migrate_say_unasked(struct migrate_target *t, const struct passage *p,
    const struct host *h, const char *code, const char *fmt, ...)
    __attribute__((format(printf, 5, 6)));

/* The argument of PROBE_POLICY for the source, or (there) for the target. */
enum { PASSAGE_POLICY = 12 };
const char *passage_policy(char out[PASSAGE_POLICY], const struct passage *p,
    bool there);
/* Whether the target has all CPU features of the domain itself. */
enum cpupolicy_fit passage_policy_fit(const struct passage *p);

/* --- Devices (migrate_devices.c) --- */

/* The questions for the source, or (there) for the target. */
int migrate_ask_devices(struct buf *out, const struct passage *p, bool there,
    struct err *err);
/* The DRBD resources on which the migration must allow two Primaries, with spaces;
 * or NULL. The caller frees it. */
char *migrate_switched_resources(const struct passage *p);
void migrate_judge_devices(struct migrate_target *t, const struct passage *p);

/* --- Its other needs (migrate_needs.c) --- */

void migrate_ask_needs(struct buf *out, const struct passage *p);
/* What the job verifies on the target before the VM leaves. */
void migrate_want_needs(struct buf *out, const struct passage *p);
void migrate_judge_file(struct migrate_target *t, const struct passage *p,
    const char *path, bool needed_now);
void migrate_judge_needs(struct migrate_target *t, const struct passage *p);

/* --- A stopped VM (migrate_stopped.c) --- */

void migrate_judge_stopped_here(struct migrate_target *t, const struct passage *p);
void migrate_judge_stopped_there(struct migrate_target *t, const struct passage *p);

/* --- Local disks (migrate_diskmove.c) --- */

bool passage_moves_disks(const struct passage *p);
/* Whether a stopped VM can go to p->to with all its disks. */
bool passage_takes_stopped(const struct passage *p);
bool passage_takes(const struct passage *p, const struct obs_disk *d);
/* False: it is unknown which disks go along. */
bool migrate_judge_diskmove(struct migrate_target *t, const struct passage *g);
/* Returns the step after which the disks are on the target, or -1. Only the first
 * step that it adds waits for no other. */
int64_t migrate_plan_diskmove(struct plan *p, const struct passage *g, struct err *err);

#endif
