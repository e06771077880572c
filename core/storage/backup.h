#ifndef CORE_BACKUP_H
#define CORE_BACKUP_H

#include "core/model/backupstate.h"
#include "core/pools/pool.h"

/* Plans that make and maintain backups. */

struct backup_how {
	bool stop;   /* shut it down meanwhile, instead of taking snapshots */
	bool full;   /* read unchanged blocks too */
	bool upkeep; /* then verify if that is due, and prune */
	struct confstore_list stores; /* empty: those of its rule */
	const char *exclude;          /* NULL: as its rule says */
	int64_t latest_ms; /* no shutdown after that time; 0: any time */
	struct confstore_list verifying; /* an earlier job has their upkeep */
};

/* A store that fails stops no other. After -1 the plan is as it was. */
int backup_plan(struct plan *p, const struct vm *vm, struct backup_how how,
    const struct model *m, struct err *err);

/* The backups of one VM, which need not exist any more. */
struct backup_set {
	uint32_t cluster;
	const char *vm, *repository, *store;
};

#define BACKUP_SET(b)                                                          \
	((struct backup_set){                                                  \
	    (b)->cluster, (b)->vm, (b)->repository, (b)->store })

struct backup_set
backup_set_of_ruined(const struct ruined_repository *r, const struct model *m);

/* "db1", or "db1 in vault" where there is more than the main store. Returns
 * out. */
enum { BACKUP_LABEL = 400 };
const char *backup_label(char out[BACKUP_LABEL], struct backup_set s,
    const struct conf *conf);
/* Whether the rule's `exclude` names that disk. */
bool backup_excludes(const char *exclude, const struct obs_disk *d);

/* The arguments by which a step finds them. */
void backup_put_set(struct task *t, struct backup_set s);
/* The hosts whose locks in a store a step may remove unasked. */
void backup_put_hosts_off(struct buf *args, const struct model *m);
/* Begins a task on them, which needs no host. */
void backup_task(struct task *t, const struct plan *p, struct backup_set s,
    const struct conf *conf);
uint32_t
backup_verify(struct plan *p, struct backup_set s, const struct model *m);
uint32_t
backup_prune(struct plan *p, struct backup_set s, const struct model *m);

/* For the step "list": in each cluster where that name's repository is another
 * one, the arguments `in` and `repository`. vm may be NULL. */
void backup_put_wanted(struct buf *args, const char *vm, const struct model *m);
/* The repository that those arguments give for a cluster. */
const char *backup_wanted(const struct stepargs *a, const char *cluster);

/* When the backup with an ID such as 20261226T023000Z began, in ms since 1970;
 * -1 for another ID. */
int64_t backup_id_ms(const char *id);
/* Always -1: why the inventory has no such backup. id may be NULL. */
int backup_refuse_unknown(const struct model *m, const char *vm, const char *id,
    struct err *err);

/* Those of its stores in which a backup is due. */
struct confstore_list backup_due(const struct vm *vm, const struct model *m);
/* Guard also waits for a host that is away, and retries when one is back. */
struct confstore_list
backup_due_in_guard(const struct vm *vm, const struct model *m);
/* Until when guard may shut the VM down for those stores; 0: at any time. */
int64_t backup_latest_stop_ms(const struct vm *vm,
    const struct confstore_list *stores, const struct model *m);
bool backup_test_is_due(const struct vm *vm, const struct model *m);
/* As backup_plan, with upkeep, and with `stop` as the VM's rule says. */
int backup_plan_scheduled(struct plan *p, const struct vm *vm,
    struct backup_how how, const struct model *m, struct err *err);

#endif
