#ifndef CORE_REORG_CHECK_PRIV_H
#define CORE_REORG_CHECK_PRIV_H

/* What the checker's own files share; nobody else includes this. */

#include "core/planner/reorg_check.h"

/* A plan gone through move by move. */
struct replay {
	const struct fleet *f;
	const struct reorg_want *want;
	const struct reorg *r;
	struct err *err;
	struct arena mem;
	/* Per host. */
	bool *named;         /* in the goal */
	bool *takes;         /* VMs may come */
	int64_t *free_kb;    /* now; below 0: it has too much */
	int64_t *free_vcpus; /* of replay_vcpus */
	/* Per VM. */
	bool *about;         /* the goal is about it */
	uint32_t *first;     /* where it ran before; FLEET_NONE: it did not */
	uint32_t *at;        /* now */
	uint32_t *last;      /* the move that brought it there, or FLEET_NONE */
	/* Per move: the VM's one before, or FLEET_NONE; and for walks back along
	 * `after`. */
	uint32_t *prev;
	uint32_t *seen, *stack;
	uint32_t walk;
};

/* All that a host may have: more than anybody has where there is no limit. */
static inline int64_t
replay_vcpus(const struct fleet_host *h)
{
	return h->vcpus_max == INT32_MAX ? INT64_MAX / 2 : h->vcpus_max;
}

/* Whether it can go there from that other host while it runs: not between
 * processors of two kinds, nor where the host has refused it. */
static inline bool
replay_live(const struct fleet *f, uint32_t vm, uint32_t from, uint32_t to)
{
	const struct fleet_vm *v = &f->vms[vm];

	for (size_t i = 0; i < v->nrefused; i++)
		if (v->refused[i].host == to)
			return false;
	return v->live && f->hosts[from].kind == f->hosts[to].kind;
}

/* What the VM has after that move of its, or before all: live migration leaves it what
 * it has, and a start gives it all that its definition says. */
static inline int64_t
replay_kb(const struct replay *p, uint32_t vm, uint32_t move)
{
	while (move != FLEET_NONE && p->r->v[move].kind != MOVE_START &&
	    p->r->v[move].kind != MOVE_COLD)
		move = p->prev[move];
	return move == FLEET_NONE ? p->f->vms[vm].mem_kb :
	    p->f->vms[vm].start_kb;
}

/* What it would take there in the end: it is only migrated where it could have gone from
 * where it ran. */
static inline int64_t
replay_needs_kb(const struct replay *p, uint32_t vm, uint32_t host)
{
	const struct fleet_vm *v = &p->f->vms[vm];
	uint32_t ran = p->first[vm];

	return ran != FLEET_NONE && (ran == host ||
	    replay_live(p->f, vm, ran, host)) ?
	    replay_kb(p, vm, p->last[vm]) : v->start_kb;
}

/* "step 3 (web1 to cs2)" */
enum { REPLAY_STEP = 192 };
const char *replay_step(char out[REPLAY_STEP], const struct replay *p,
    size_t move);

/* Finds all that is surely done when that move begins; then asks of one. */
void replay_walk(struct replay *p, uint32_t move);

static inline bool
replay_before(const struct replay *p, uint32_t move)
{
	return p->seen[move] == p->walk;
}

/* 0 or -1, as reorg_check: */
int replay_rooms(struct replay *p);  /* memory and vCPUs at each moment */
int replay_groups(struct replay *p); /* hard groups, at each moment and last */
int replay_times(struct replay *p);
int replay_claims(struct replay *p); /* what is left, what it costs */

#endif
