#ifndef CORE_SEATS_H
#define CORE_SEATS_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "core/planner/fleet.h"
#include "core/planner/reorg.h"

/* Who is where: one assignment of a fleet's VMs to its hosts, what is free then
 * and what it costs to get there. Any number of changes can be taken back, which
 * is what makes trying cheap: a thousand hosts can die one after the other on
 * one struct. */

enum seats_part { /* of a VM in the goal, bits */
	SEATS_CARED = 1, /* it is missed when it does not run */
	SEATS_HOMING = 2, /* it is astray when it is not on its home */
	SEATS_NAMED = 4, /* the goal is about it */
	SEATS_HELD = 8,  /* the goal would move it if it were later */
	SEATS_ANEW = 16, /* it is started on its way, wherever that leads; only
	                  * set while it is nowhere */
};

struct seats_change {
	uint32_t vm, was;
};

struct seats {
	const struct fleet *f;
	uint32_t *from;        /* per VM: where it ran at first; FLEET_NONE */
	uint32_t *at;          /* per VM: its host now, or FLEET_NONE */
	uint8_t *part;         /* per VM: enum seats_part */
	int64_t *free_kb;      /* per host; below 0: it has too much already */
	int32_t *free_vcpus;
	bool *open;            /* per host: takes VMs */
	bool *drained;         /* per host: what stays there is missed */
	bool gentle;           /* only named VMs may be interrupted */
	bool still;            /* only they may be touched */
	/* VMs of a host, in no order: first[host], then next[vm]. */
	uint32_t *first, *next, *prev;
	uint32_t *members;     /* [group * nhosts + host] */
	struct reorg_cost cost;
	struct seats_change *log;
	size_t nlog, log_cap;
};

/* As the fleet is now: what is on dead hosts is nowhere, and all that runs is
 * cared for. */
void seats_init(struct seats *s, const struct fleet *f);
void seats_free(struct seats *s);

/* The VM is on that host from now on, or on none; whatever the rules say. */
void seats_put(struct seats *s, uint32_t vm, uint32_t host);

/* What the goal makes of a VM, or of a host: its power is gone, with all that ran
 * there; it is to be empty. What ran is added to. Not taken back by undo, but
 * each can be given back by its opposite. */
void seats_set_part(struct seats *s, uint32_t vm, unsigned part);
void seats_kill(struct seats *s, uint32_t host);
void seats_revive(struct seats *s, uint32_t host); /* as the fleet has it */
void seats_drain(struct seats *s, uint32_t host);

/* A mark to which everything can be taken back. */
static inline size_t
seats_mark(const struct seats *s)
{
	return s->nlog;
}

void seats_undo(struct seats *s, size_t mark);

/* Whether it can go from one host to the other while it runs. */
static inline bool
seats_live(const struct fleet *f, uint32_t vm, uint32_t from, uint32_t to)
{
	return f->vms[vm].live && f->hosts[from].kind == f->hosts[to].kind &&
	    (from == to || fleet_refusal(&f->vms[vm], to) == NULL);
}

/* What it takes there: all that its definition says when it is started for that. */
static inline int64_t
seats_kb(const struct seats *s, uint32_t vm, uint32_t host)
{
	const struct fleet_vm *v = &s->f->vms[vm];
	uint32_t from = s->from[vm];

	return v->start_kb == v->mem_kb || (from != FLEET_NONE &&
	    (from == host || seats_live(s->f, vm, from, host)) &&
	    (s->part[vm] & SEATS_ANEW) == 0) ? v->mem_kb : v->start_kb;
}

/* Whether it may be shut down for a while on its way there: not when it would come
 * back with more memory than is counted for it. */
static inline bool
seats_may_pause(const struct seats *s, uint32_t vm, uint32_t host)
{
	return host == FLEET_NONE ||
	    seats_kb(s, vm, host) == s->f->vms[vm].start_kb;
}

/* Whether it can be shut down and started elsewhere, or later. */
bool seats_cold(const struct seats *s, uint32_t vm);
/* And for the sake of a more important one. */
bool seats_yields(const struct seats *s, uint32_t vm);
/* Whether it may be nowhere in the end. One that runs and that the goal is about may
 * be so where a rule wants it to be with others that leave. */
bool seats_may_be_left(const struct seats *s, uint32_t vm);

/* Why a VM may not come to a host, by the hard rules and what is free there; the
 * first that applies. Where it is it may stay, but for the goal's sake. */
enum seat_no { SEAT_OK, SEAT_CLOSED, SEAT_FORBIDDEN, SEAT_STAYS, SEAT_MEMORY,
	SEAT_VCPUS, SEAT_GROUP };

enum seat_no seats_judge(const struct seats *s, uint32_t vm, uint32_t host);

/* Where it ran it may stay, whatever is wrong there, unless somebody new has come
 * meanwhile and there is no room for both, or a rule against it. */
bool seats_may_stay(const struct seats *s, uint32_t vm);

/* What hard group has against it: of `apart` one that is there, of `together` one
 * that is elsewhere; FLEET_NONE: none has. */
uint32_t seats_group_no(const struct seats *s, uint32_t vm, uint32_t host,
    bool together);

/* The most important VM that has come to where this one ran: who got its room; or
 * FLEET_NONE. */
uint32_t seats_successor(const struct seats *s, uint32_t vm);

/* Where it has to be since those that it belongs with came there for a more important
 * one; or FLEET_NONE. */
uint32_t seats_drawn_to(const struct seats *s, uint32_t vm);

/* Whether it may be stopped to get where it is now, or to nowhere: always, or for a
 * more important one. Who comes back to where it was may have been in such a one's
 * way. */
bool seats_may_stop(const struct seats *s, uint32_t vm);

/* Whether it may have been brought to where it is now, or have been stopped: only
 * for a more important one when it allows nothing else. */
bool seats_is_lawful(const struct seats *s, uint32_t vm);

/* Whether it is where it is for the sake of somebody more important than that:
 * itself, or one for whom it had to go from where it ran. */
bool seats_serves(const struct seats *s, uint32_t vm, unsigned priority);

/* Whether a hard rule is against where it runs, which happens when it was started
 * by hand or the rule is new. */
bool seats_is_wrong(const struct seats *s, uint32_t vm);

/* Whether no hard group `together` is torn by a change. Those that were not
 * together before may stay as they are. */
bool seats_is_together(const struct seats *s, const struct fleet_group *g);

/* How many soft rules more are broken with it there: struct reorg_cost.soft. */
uint32_t seats_soft(const struct seats *s, uint32_t vm, uint32_t host);

/* What uneven grows by when it comes there. */
int64_t seats_uneven(const struct seats *s, uint32_t vm, uint32_t host);

#endif
