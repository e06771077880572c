#ifndef CORE_SPACEPLAN_H
#define CORE_SPACEPLAN_H

#include "core/config/confstore.h"
#include "core/protect/space.h"

/* The account of space as it will be, once all copies that a command asks for
 * or a rule promises are made. It needs the inventory. */

/* What is yet to come. A thick volume does not show how much data it holds, and
 * backups are compressed, so there are two figures. */
struct spaceplan_amount {
	int64_t kb, least_kb;
};

struct spaceplan_pool {
	struct spaceplan_amount more[SPACE_PARTS];
	bool is_asked; /* the command copies something there */
};

struct spaceplan_store {
	const char *name;
	const struct pool *pool;  /* that holds it, on a host; or NULL */
	int64_t size_kb, used_kb; /* now; a size of 0 is unknown */
	struct spaceplan_amount more;
	int64_t hourly_kb; /* the part of that for hourly points; a guess */
	bool is_asked;
};

struct spaceplan {
	const struct model *m;
	const struct conf *conf;      /* as it will be; borrowed */
	struct spaceplan_pool *pools; /* as in the inventory */
	struct spaceplan_store stores[CONFSTORE_MAX];
	size_t nstores;
	struct nameindex counted;
};

void spaceplan_init(struct spaceplan *p, const struct model *m,
    const struct conf *conf);
void spaceplan_free(struct spaceplan *p);

/* A store that the command creates. Add it before its backups. */
void spaceplan_add_store(struct spaceplan *p, const char *name,
    const struct pool *pool, int64_t kb);
/* These count a copy once, and only if it does not exist yet. `part` is
 * SPACE_REPLICAS, or SPACE_VMS for a mirror or a move. `pool` and `exclude` may
 * be NULL. */
void spaceplan_add_disks(struct spaceplan *p, const struct vm *vm,
    uint32_t host, const char *pool, enum space_part part);
void spaceplan_add_backup(struct spaceplan *p, const struct vm *vm,
    const char *store, const char *exclude);
/* The same with the hourly points of a rule, as it is for that store. */
void spaceplan_add_schedule(struct spaceplan *p, const struct vm *vm,
    const char *store, const struct conf_backup *rule);
/* Adds what the rules promise for all VMs. The command asks for that in one
 * cluster, or in CONF_NO_CLUSTER. Call it last. */
void spaceplan_add_rules(struct spaceplan *p, uint32_t asked_cluster);

enum spaceplan_fit { SPACEPLAN_FITS, SPACEPLAN_TIGHT, SPACEPLAN_TOO_SMALL };

/* *after gets the pool's account, whose use may exceed its size. */
enum spaceplan_fit spaceplan_judge_pool(struct space *after,
    const struct spaceplan *p, const struct pool *pool);
enum spaceplan_fit spaceplan_judge_store(const struct spaceplan_store *s);

/* The data of a cluster's VMs. Their backups take about as much: compression
 * saves roughly what the older ones add. */
int64_t spaceplan_cluster_kb(const struct model *m, uint32_t cluster);

#endif
