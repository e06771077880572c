#ifndef CORE_REORG_H
#define CORE_REORG_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "core/base/buf.h"
#include "core/base/err.h"
#include "core/planner/fleet.h"

/* Reorganisation: what has to move, start and stop so that a cluster gets where
 * it is wanted, in an order in which every step is possible. Pure, in integers,
 * and the same for the same fleet.
 *
 * Of all that could be done, that is chosen which is best by the first of these
 * in which two plans differ (struct reorg_cost):
 *   1. VMs that do not run where they may, the most important counted first
 *   2. VMs that are not back where the goal wants them, in that order too
 *   3. VMs that are interrupted: stopped, or moved cold
 *   4. moves of VMs that run
 *   5. soft rules broken: preferred hosts, soft groups
 *   6. evenness: memory, processors
 * and at last by names. The goal `balance` turns this round: it moves where
 * that makes hosts more even by enough.
 *
 * What may be done at one moment: a VM that does not run is started; one that
 * runs is migrated live (it needs its memory on both hosts meanwhile) or moved
 * cold, as it allows; one that may be moved cold is shut down now and started
 * later, where its place is not free yet (unless it could have gone there live, with
 * less memory than it starts with); one that is expendable is stopped for a more
 * important one, and started again if there is room in the end. Nobody is interrupted
 * so that others feel at home or hosts are more even: then all but those that go home
 * themselves move live, or stay; and who may only be moved later stays in any case, and
 * is left. */

enum reorg_goal {
	REORG_DOWN,     /* these hosts are dead: what ran there starts elsewhere */
	REORG_EVACUATE, /* they are to be empty, and take nothing */
	REORG_RETURN,   /* what has its home there goes back; what left it for
	                 * its maintenance, or made room, and does not run starts
	                 * again */
	REORG_BALANCE,
	REORG_START,    /* all that is wanted and does not run */
	REORG_PLACE,    /* one VM is started, whether it is wanted or not */
	REORG_GOALS,
};

/* Whether something is wrong until it is reached. Else VMs are left alone that may only
 * be moved later (not_before). */
static inline bool
reorg_is_need(enum reorg_goal goal)
{
	return goal != REORG_RETURN && goal != REORG_BALANCE;
}

struct reorg_want {
	enum reorg_goal goal;
	const uint32_t *hosts; /* of DOWN, EVACUATE, RETURN */
	size_t nhosts;
	uint32_t vm;           /* of PLACE */
	bool still;            /* nothing that runs elsewhere is moved or
	                        * stopped to make room */
};

/* Whether that is one of the goal's hosts. */
bool reorg_names_host(const struct reorg_want *want, uint32_t host);

enum move_kind {
	MOVE_START,
	MOVE_STOP,
	MOVE_LIVE,
	MOVE_COLD, /* shut down, started there */
};

enum move_why {
	WHY_DEAD,     /* its host is down */
	WHY_LEAVE,    /* its host is to be empty */
	WHY_HOME,     /* it belongs there */
	WHY_WANTED,   /* it is to run and does not */
	WHY_ROOM,     /* makes room for `whom` */
	WHY_ASIDE,    /* two change places: it waits elsewhere meanwhile */
	WHY_EVEN,     /* evens hosts out */
	WHY_RULE,     /* a hard rule is against where it runs */
	WHY_AGAIN,    /* was stopped for a moment to make room */
};

struct move {
	enum move_kind kind;
	enum move_why why;
	uint32_t vm;
	uint32_t from, to;  /* hosts; FLEET_NONE: it does not run then */
	int64_t from_kb, to_kb; /* that it takes there */
	uint32_t whom;      /* VM for which room is made, or FLEET_NONE */
	int64_t room_kb;    /* free on `to` when it has come */
	uint32_t *after;    /* indexes of earlier moves that must be done */
	size_t nafter;
	int64_t begin_ms, end_ms; /* from the plan's beginning: an estimate */
	/* Of a START that a later tier waits for: until the VM is ready, as its
	 * rule says, and from when on it is. */
	bool gate;
	int64_t ready_ms;   /* else end_ms */
};

/* Why a VM is not where the goal wants it. */
enum left_why {
	LEFT_MEMORY,  /* no host has room: number is what the roomiest has, KiB */
	LEFT_VCPUS,   /* number: vCPUs that one may have still */
	LEFT_HOSTS,   /* none that it may run on takes VMs (home: nor that) */
	LEFT_GROUP,   /* a hard rule: group */
	LEFT_NEVER,   /* it may not be moved */
	LEFT_KIND,    /* it may only go live, and host has other processors */
	LEFT_REFUSED, /* host said that it cannot take it */
	LEFT_SACRIFICED, /* stopped for `whom` */
	LEFT_ORDER,   /* there is a place, but no way there */
	LEFT_LATER,   /* it may only be moved later, since nothing needs it */
	LEFT_OMITTED, /* there is a place, but whoever wrote the plan has no step for it */
};

struct left {
	uint32_t vm;
	enum left_why why;
	uint32_t host;      /* the one that comes nearest, or FLEET_NONE */
	bool home;          /* that is its home, and no other counts */
	uint32_t whom;      /* VM, or FLEET_NONE */
	uint32_t group;     /* or FLEET_NONE */
	int64_t number;
	int64_t need_kb;    /* of MEMORY: what it would take there */
};

struct reorg_cost {
	uint32_t missing[10];  /* [p]: wanted VMs of priority p that do not run
	                        * on a host where they are wanted; [0]: 0 */
	uint32_t astray[10];   /* [p], of RETURN: VMs of priority p that run,
	                        * whose home is one of the hosts, and that are
	                        * elsewhere */
	uint32_t interrupted;  /* VMs that ran and do not for a while, or any
	                        * more; each once, not those of dead hosts */
	uint32_t moves;        /* times that one that ran comes to another host,
	                        * live or cold */
	uint32_t soft;         /* sum of fleet_rank of all that run, and of each
	                        * soft group's pairs that are together or apart
	                        * against it */
	int64_t uneven;        /* sum over all hosts that take VMs of U * U / M + 256 * V * V /
	                        * P: U MiB used of M for VMs, V vCPUs on P CPUs,
	                        * each division rounded down */
};

struct reorg {
	enum reorg_goal goal;
	struct move *v;
	size_t n;
	struct left *left;     /* by priority, then name */
	size_t nleft, left_cap;
	struct reorg_cost cost;
	int64_t ms;            /* how long it takes, an estimate */
};

/* Fills *r, which is to be freed. */
void reorg_solve(struct reorg *r, const struct fleet *f,
    const struct reorg_want *want);
void reorg_free(struct reorg *r);

/* The plan that makes these legs in this order, whoever thought of them: what waits
 * for what, times, reasons and costs are worked out anew. Whether it can be carried
 * out is core/planner/reorg_check.h's to say. */
struct route;
void reorg_of_route(struct reorg *r, const struct fleet *f,
    const struct reorg_want *want, struct route *legs);

/* One of its moves, *move, comes earlier or later, as near to where it is as
 * that makes a difference; *move is its new place. -1: ERR_REFUSED and why that
 * cannot be, and nothing has changed. */
int reorg_shift(struct reorg *r, const struct fleet *f,
    const struct reorg_want *want, size_t *move, bool later, struct err *err);

/* -1: a is the better one, 1: b. */
int reorg_cost_cmp(const struct reorg_cost *a, const struct reorg_cost *b);
/* What is better than this runs more VMs, or has more at home: fewer moves or more
 * evenness are not enough. */
struct reorg_cost reorg_cost_worth(const struct reorg_cost *c);
/* Somebody does not run who should, or is not at home. */
bool reorg_cost_misses(const struct reorg_cost *c);

/* As people read it: a line per move, what is left and why. */
int reorg_text(struct buf *out, const struct reorg *r, const struct fleet *f);
/* "3 VMs migrate, 1 is shut down and started elsewhere, 2 start; about 4 min." */
void reorg_summary(char *out, size_t size, const struct reorg *r);
/* "13 s", "4 min", "3 h" */
enum { REORG_TIME = 24 };
const char *reorg_time_text(char out[REORG_TIME], int64_t ms);
/* For which steps it waits: "after 1, 2, 3 and 5 more"; "": for none. */
enum { REORG_AFTER = 64 };
const char *reorg_after_text(char out[REORG_AFTER], const struct move *m);
/* The same in few words: "4 steps, 1 interrupted, 4 min". */
void reorg_brief(char *out, size_t size, const struct reorg *r);
/* Who is not where the goal wants it when all is done: "web1 and db1 stay on cs1",
 * "mail does not run"; false, and "": nobody. */
bool reorg_rest(char *out, size_t size, const struct reorg *r,
    const struct fleet *f, const struct reorg_want *want);
/* What it makes of each host's memory: VMs' KiB, per host; to be freed. */
struct reorg_level {
	int64_t before_kb, after_kb;
	uint32_t vms; /* that it has in the end */
};
struct reorg_level *reorg_levels(const struct reorg *r, const struct fleet *f);
/* Of a host that is to be empty and is not: "maintenance, not empty: 2 VMs stay
 * there". */
enum { REORG_STAY = 64 };
void reorg_stay_text(char out[REORG_STAY], const struct reorg_level *l);
/* The same, a line each. */
int reorg_hosts_text(struct buf *out, const struct reorg *r,
    const struct fleet *f);
/* What is waited for behind a start: "tcp:5432 within 2 min"; "": nothing. */
void reorg_gate_text(char *out, size_t size, const struct move *v,
    const struct fleet *f);
/* Of one that is moved cold: why it does not go live, "alpha has other
 * processors"; "": nobody has said. */
void reorg_cold_why(char *out, size_t size, const struct move *v,
    const struct fleet *f);
/* One move's, or one left VM's, reason with its numbers, one sentence. */
void reorg_move_why(char *out, size_t size, const struct move *v,
    const struct fleet *f);
void reorg_left_why(char *out, size_t size, const struct left *l,
    const struct fleet *f);

#endif
