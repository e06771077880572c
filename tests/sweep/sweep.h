#ifndef TESTS_SWEEP_H
#define TESTS_SWEEP_H

#include <stdbool.h>
#include <stdio.h>

#include "backends/step/taskrun.h"
#include "core/commands/stepcodec.h"
#include "core/commands/task.h"
#include "tests/lib/unit.h"

/* Runs a job's real steps in this process, once without a fault, and then with
 * each fault at each outside call: share/doc/internals/sweeps.md. */

enum sweep_fault {
	SWEEP_NONE,
	SWEEP_FAIL,    /* the call does nothing, and fails */
	SWEEP_LIE,     /* it does nothing, and succeeds in silence */
	SWEEP_GARBAGE, /* the same with nonsense for an answer */
	SWEEP_LOST,    /* it has its effect, but its answer never comes */
	SWEEP_DOWN,    /* its host is unreachable until the job has ended */
	SWEEP_CANCEL,  /* the step is cancelled during the call */
	SWEEP_KILL,    /* the step's process dies before the call */
	SWEEP_MEDDLE,  /* the scenario's `meddle` runs before the call */
	SWEEP_FAULTS,
};

#define SWEEP_BIT(fault) (1U << (fault))

/* An operation of host.sh, or a program. */
struct sweep_call {
	const char *host;         /* NULL: this machine */
	const char *const *words; /* from its name on */
	FILE *in, *out, *err;
	/* For two commands of hostpair_line: the second one's host, and then
	 * its words. Else NULL. */
	const char *const *piped;
};

enum { SWEEP_UNREACHABLE = 255 }; /* as a status: the link broke */

/* What stands in for the call of that name, and returns its exit status. The
 * fake of a program or a stream runs in a child, so its state must be in files
 * or in sweep_shared. A table ends with { NULL }. */
struct sweep_fake {
	const char *name;
	int (*run)(const struct sweep_call *c);
};

/* Only `run` is required. */
struct sweep {
	const char *settings; /* beside the hosts alpha, beta and gamma */
	bool real_hosts;      /* host.sh runs here, in place of fake.h */
	const struct sweep_fake *fakes; /* before those of fake.h */
	/* The calls whose exit status is all that can be known of them, apart
	 * by blanks. They never lie. */
	const char *trusted;
	bool fails; /* even without a fault */
	/* For a variant of another scenario: only these steps are struck, apart
	 * by blanks; and make check uses only the faults with these bits. */
	const char *steps;
	unsigned faults;
	int64_t read_ms; /* that each read from a program takes */

	void (*set_up)(void); /* once; each trial begins with what it leaves */
	bool (*run)(void);    /* the job; whether it says that it is done */
	void (*check)(bool done); /* as soon as it has ended */
	/* Once the hosts are back, and each recovery step that failed has been
	 * repeated. No fault strikes any more. */
	void (*finish)(bool done);

	void (*before_step)(const char *name);
	/* These two see each call to a host, and each start of a program. */
	void (*before_call)(const struct sweep_call *c);
	void (*meddle)(const struct sweep_call *c);
};

/* All trials of a scenario. */
void sweep_run(const struct sweep *s);
/* Instead of that, for a test without faults: an empty world, and `set_up`. */
void sweep_start(const struct sweep *s);
/* For cmocka_run_group_tests. */
int sweep_enter(void **state);
int sweep_leave(void **state);

/* Begins a task on that host, with a new token. */
void sweep_task_init(struct task *t, const char *host);
/* Runs its steps and its recovery as the job engine would, and frees it.
 * Returns whether all have succeeded. */
bool sweep_task(struct task *t);
bool sweep_plan(const struct plan *p);
/* A task of one step, as in SWEEP_STEP(REMOVE, "alpha", .path = path). */
#define SWEEP_STEP(id, host, ...)                                              \
	sweep_step(TASKSTEP_##id, host, &(struct stepargs){ __VA_ARGS__ })
bool
sweep_step(enum taskstep_id id, const char *host, const struct stepargs *args);
/* The same for a function that is only a part of some steps. */
#define SWEEP_FUNCTION(function, ...)                                          \
	sweep_function(function, &(struct stepargs){ __VA_ARGS__ })
bool sweep_function(taskrun_step *function, const struct stepargs *args);
/* One step for a real job engine. Returns its exit status. */
int sweep_run_step(char *name, char *body);
/* Whether a step of the last task has printed that, as its result or error. */
bool sweep_said(const char *text);
const char *sweep_output(void);
int sweep_status(void); /* of its first step that failed; else 0 */

const struct conf *sweep_conf(void);
/* The working directory, which each trial gets back as `set_up` left it. The
 * journal's directory is its folder "state". */
const char *sweep_top(void);
/* Zeroed memory that is treated in the same way, and that children share. It
 * lasts until the next scenario. */
void *sweep_shared(size_t bytes);
/* The fault of this trial, once it has struck. */
enum sweep_fault sweep_struck(void);
void sweep_cancel(void);     /* the step under way */
void sweep_pass(int64_t ms); /* for both clocks */

/* Fails the test, and prints the trial's calls. In a fake or a hook it returns,
 * and the test fails when the step has ended. */
void sweep_fail(const char *fmt, ...) __attribute__((format(printf, 1, 2)));
#define EXPECT(condition, ...) ((condition) ? (void)0 : sweep_fail(__VA_ARGS__))

#endif
