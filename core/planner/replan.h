#ifndef CORE_REPLAN_H
#define CORE_REPLAN_H

#include "core/base/buf.h"
#include "core/commands/plan.h"
#include "core/planner/fleet.h"
#include "core/planner/goal.h"
#include "core/planner/refusal.h"
#include "core/planner/reorg.h"
#include "core/planner/suppose.h"

/* A reorganisation as verbs and screens make one: the cluster as it is now,
 * what is wanted of it, what the operator wants otherwise, and the plan. */

/* Of one VM: that it stays as it is, or where it is to go. */
struct replan_edit {
	uint32_t vm;   /* the model's */
	uint32_t host; /* the model's; MODEL_NONE: it is left out */
};

struct replan {
	uint32_t cluster;
	/* What is otherwise than it is. A plan for that is for looking at. */
	struct supposed supposed;
	struct goal goal;
	struct plan_mark
	    mark; /* that it begins with; it is planned as if it were so */
	bool only_away; /* of RETURN: what left the hosts for their maintenance,
			 * not what belongs there and was elsewhere already */
	bool told;      /* of DOWN: what the hosts ran is known from elsewhere,
			 * should      they not have answered here */
	bool
	    failover; /* a VM that cannot start is left, and the rest goes on */
	bool with_disks;  /* it copies local disks, whatever move_disks says */
	bool live_only;   /* it shuts no VM down */
	bool spares_slow; /* as refusals_spare_slow */
	struct replan_edit *edits;
	size_t nedits;
	struct refusals refused; /* what hosts had against plans so far, */
	unsigned heeded;         /* so often */
	struct fleet fleet;
	struct reorg_want want;
	uint32_t *hosts; /* of want */
	struct reorg reorg;
};

/* *r is empty but for what is supposed. Takes the goal over, whatever it
 * returns. cluster: its name, or NULL. -1 and what is wrong. To be freed in any
 * case. There is no plan yet. */
int replan_begin(struct replan *r, struct goal *g, const char *cluster,
    const struct model *m, struct err *err);
void replan_free(struct replan *r);

/* The cluster as it is now, with the edits on top; the plan is forgotten. -1:
 * the goal has no sense any more. */
int replan_look(struct replan *r, const struct model *m, struct err *err);

/* The plan. May take seconds for thousands of VMs. */
void replan_solve(struct replan *r);

/* Once the hosts were asked: what they have against the plan's moves is a fact
 * from now on, as are the sizes of local disks. True: it has to be solved
 * again. Not for ever: a plan that still cannot be carried out then says so
 * itself. */
bool replan_heed(struct replan *r, const struct model *m,
    const struct probes *probes);
/* Appends the steps, taking every unreachable host to be off: the caller must
 * see to the proof. Otherwise as reorg_plan. */
int replan_steps_if_off(struct plan *p, const struct replan *r,
    const struct model *m, const struct probes *probes, uint32_t *stuck,
    struct err *err);
/* They may say something else by now. */
void replan_forget_refusals(struct replan *r);

/* 0: the plan is still one for how things are: VMs are where they were, and
 * there is room. -1 and what has changed. */
int
replan_holds(const struct replan *r, const struct model *m, struct err *err);

/* Whether VMs are shut down for it. */
bool replan_cuts_off(const struct replan *r);

/* The edit about that VM; NULL: none is. */
const struct replan_edit *replan_edit_of(const struct replan *r, uint32_t vm);
/* host MODEL_NONE: leave it out. */
void replan_set_edit(struct replan *r, uint32_t vm, uint32_t host);
void replan_drop_edit(struct replan *r, uint32_t vm);

#endif
