#ifndef CORE_FAILOVER_H
#define CORE_FAILOVER_H

#include "core/commands/probe.h"
#include "core/jobs/jobs.h"
#include "core/planner/replan.h"

/* How a plan proves that an unreachable host runs no VM. Every such host of the
 * cluster needs a proof, as any of them might have any VM. */
enum proof {
	PROOF_MISSING,
	PROOF_NEEDLESS,  /* it answers, or is empty for maintenance */
	PROOF_CONFIRMED, /* the operator has typed that it is off */
	PROOF_VERIFY,    /* its fence device must report it off */
	PROOF_FENCE,     /* it is powered off first */
};

/* What the configuration offers. Only a host that the goal names is fenced; the
 * goal may be NULL. */
enum proof failover_proof(const struct host *h, const struct goal *goal,
    const struct model *m);
/* That of every host, by its id; to be freed. */
enum proof *failover_proofs(uint32_t cluster, const struct goal *goal,
    const struct model *m);
const char *failover_proof_text(enum proof proof);

/* Whether it is unreachable, and had VMs when it last answered or was one end
 * of a migration. */
bool failover_is_due(const struct host *h, const struct model *m);
/* The goal that names all such hosts of the cluster. False: there is none. Free
 * the goal in any case. */
bool failover_goal(struct goal *g, uint32_t cluster, const struct model *m);

/* Adds one REQ_FENCE step. */
void failover_add_fence(struct plan *p, const struct host *h,
    const char *action, unsigned flags, const char *why, const struct model *m);
/* Adds the steps of all proofs; -1 if one is missing. */
int failover_add_proofs(struct plan *p, const enum proof *proofs,
    const struct model *m, struct err *err);
/* Whether a solved failover does more than repeat the proofs. */
bool failover_has_steps(const struct replan *r, const struct model *m);
/* Whether it leaves a VM to the next failover: see heldvm.h. */
bool failover_leaves_work(const struct replan *r);
/* Fills an empty plan: the proofs, and pings that may refute a device's "off".
 * Then the steps that settle the lost hosts' migrations, and the moves, which
 * depend on both. */
int
failover_plan(struct plan *p, const struct replan *r, const enum proof *proofs,
    const struct model *m, const struct probes *probes, struct err *err);
/* The same for guard, whose own pings got no reply. Its fences spare a host
 * that Corosync reaches. */
int failover_plan_pinged(struct plan *p, const struct replan *r,
    const enum proof *proofs, const struct model *m,
    const struct probes *probes, struct err *err);

/* The failed start that keeps the VM off this host for now, or NULL. That lasts
 * seconds at first, and longer with each failure. */
const struct job_step *failover_backoff(const struct jobs *jobs,
    const struct vm *vm, uint32_t host, const struct model *m);
/* Fills an empty plan that tries a finished job's failed starts on other hosts.
 * False: there is nothing to try. */
bool failover_retry(struct plan *p, const struct job *job,
    const struct jobs *jobs, const struct model *m);

void failover_risk_unverified(struct plan *p, const char *host);
/* Declares the risk, if a boot of that absent host would start a second copy.
 * moving: as for bootentry_warning. */
void failover_risk_boot(struct plan *p, const struct host *h, bool moving,
    const struct model *m);

#endif
