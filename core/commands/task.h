#ifndef CORE_TASK_H
#define CORE_TASK_H

#include "core/base/buf.h"
#include "core/commands/plan.h"
#include "core/commands/taskstep.h"

/* A task is a run of steps in a plan that succeed or fail together,
 * followed by its recovery steps. Each step is a REQ_TASK: arg2 is its name,
 * the body its KEY=VALUE lines, and the value the task's token.
 * taskstep_table.h lists the steps. */

/* Steps run in this order, and within a phase as they were added. Every old
 * disk is set aside before the first new one gets its name, so that not even
 * plain xl can start a VM on a mix of them. */
enum task_phase {
	TASK_PREPARE, /* changes nothing that a VM has */
	TASK_MOVE, /* from copying a running VM's disks to their last changes */
	TASK_ASIDE,
	TASK_SWITCH,
	TASK_FINISH,
	/* Recovery, with one step each. */
	TASK_THEN_RESUME, /* after a failure */
	TASK_THEN_SETTLE, /* after a failure */
	TASK_THEN_CLEAN,  /* always */
	TASK_PHASES,
};

struct task_step {
	enum task_phase phase;
	enum taskstep_id id;
	uint32_t host;
	char *text;
	struct buf args;
	bool is_expendable;
	struct request joined; /* from task_join; else its op is REQ_NONE */
};

struct task {
	const struct conf *conf;
	const struct plan *plan; /* that it will be added to */
	uint32_t host, cluster;
	const char *vm;  /* of that cluster, which must stay stopped, from a
			  * joined step on if there is one; or NULL */
	uint32_t token;  /* in the names of its scratch volumes */
	struct buf args; /* of every step */
	struct task_step *steps;
	size_t n, cap;
	struct risks risks; /* task_add passes them on to the plan */
};

void task_init(struct task *t, const struct plan *p, const struct conf *conf,
    uint32_t host);
void task_free(struct task *t);
/* Adds one argument to t->args, unless it is there already. */
void task_share(struct task *t, const struct stepargs *one);

/* Adds a step on the task's host. The pointer holds until the next one. */
struct task_step *
task_step(struct task *t, enum task_phase phase, enum taskstep_id id,
    const char *fmt, ...) __attribute__((format(printf, 4, 5)));
/* Says that the step added last does no harm, although its row has one. It
 * destroys nothing here, or only what is kept elsewhere, is past its retention,
 * or is our own bookkeeping. */
void task_mark_expendable(struct task *t);
/* Adds the VM's shutdown or migration to the phase TASK_MOVE, and takes it
 * over. */
void task_join(struct task *t, struct request *r);
/* The arguments of that recovery step, which the first call adds. */
struct buf *task_recovery(struct task *t, enum task_phase phase);

/* Moves the steps to the plan and frees the task. The text says what the whole
 * task does, and becomes the title of a plan without one. Returns the last
 * step: one that comes after it needs the whole task done. */
uint32_t task_add(struct plan *p, struct task *t, const char *fmt, ...)
    __attribute__((format(printf, 3, 4)));

/* Makes the plan part of that VM's history, if it has a task. */
void task_name_subject(struct plan *p, const char *vm);

/* -1 if a step does a harm that the plan neither allows nor declares. */
int task_check_harm(const struct plan *p, struct err *err);

/* Whether two requests are steps of one task. */
bool task_is_same(const struct request *a, const struct request *b);

/* A hash of that argument of a step; never 0. */
uint32_t task_pool_tag(const char *pool);

#endif
