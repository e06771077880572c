#ifndef TESTS_LIB_STORAGERIG_H
#define TESTS_LIB_STORAGERIG_H

#include <stdbool.h>

#include "core/jobs/jobs.h"
#include "core/pools/pool.h"
#include "tests/lib/world.h"
#include "tui/call/entry.h"

/* The real planners, job engine and storage steps, on one host that is a
 * directory. The rig is the journal and the runner, and answers the steps that
 * are no tasks. tests/fixtures/storage/tool stands in for ssh and Xen.
 *
 * Between storagerig_enter and storagerig_leave the host is the working
 * directory: pools a and b, definitions in etc, and state, templates and store
 * for the admin machine. The files running, paused, frozen and booted are the
 * state of its guests, and while there is a file down, ssh fails.
 *
 * A second host, h1, has its definitions in etc1 and its guest in running1. */

enum fault_kind {
	FAULT_NONE,
	FAULT_REHEARSAL, /* none either; saves the host before each step */
	FAULT_FAIL,
	FAULT_LIE, /* ssh exits with 0 and has run nothing */
	FAULT_CANCEL,
	FAULT_KILL,
	FAULT_CUT_BEFORE, /* the host is lost, and the call has not run */
	FAULT_CUT_AFTER,  /* the call has run, and its answer is lost */
	FAULT_CRASH,      /* of the console: a new engine adopts the job */
	FAULT_KINDS,
};

/* The steps before it do not run again: the host gets the state that they left
 * in the rehearsal. With two hosts they do, and there is no rehearsal. */
struct fault {
	enum fault_kind kind;
	size_t step;
	unsigned call; /* of ssh or borg, from 1; 0 if the step makes none */
};

enum { STORAGERIG_STEPS = 64 };

struct storagerig {
	char *top, *host;
	int home; /* the working directory before */
	uint32_t nhosts;
	struct world w;
	struct jobs *jobs;
	struct buf log; /* the outcomes since storagerig_reset */
	unsigned runs;
	/* For each step of the last job: its calls, or -1 if no task ran. */
	int calls[STORAGERIG_STEPS];
};

void storagerig_enter(struct storagerig *g, uint32_t nhosts);
void storagerig_leave(struct storagerig *g);

/* A new model of the host as its files are now, without notices. */
void storagerig_reset(struct storagerig *g);
/* The inventory, which is also left in the file output. */
void storagerig_list(struct buf *out, struct storagerig *g,
    const struct inventory_want *want);
/* Plans a command. An empty *listing gets the inventory, any other is used as
 * that. Free the plan. */
void storagerig_plan(struct plan *p, struct storagerig *g, const struct verb *v,
    const char *words, struct buf *listing);
/* Returns how the job ended, or the state that it is stuck in. Every process
 * that it started has ended by then. */
enum job_state
storagerig_run(struct storagerig *g, const struct plan *p, struct fault fault);

const char *storagerig_fault_name(enum fault_kind kind);
/* Runs a shell command, which must succeed. */
void storagerig_sh(const char *command);

#endif
