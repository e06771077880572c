#ifndef TESTS_SWEEP_TRIAL_H
#define TESTS_SWEEP_TRIAL_H

#include "tests/sweep/sweep.h"

/* What sweep.c and the wrappers in calls.c share. */

/* Declares my_NAME, which the linker puts before NAME, and real_NAME. */
#define WRAP(name)                                                             \
	__typeof__(name) real_##name __asm__("__real_" #name);                 \
	__typeof__(name) my_##name __asm__("__wrap_" #name)

enum { TRIAL_SITES = 1024, TRIAL_LOG = 256 << 10, TRIAL_NAME = 64 };

/* A call with the chain of functions that leads to it. */
struct site {
	uint64_t hash;
	unsigned faults; /* a bit for each that can strike it */
	unsigned calls;
	char name[TRIAL_NAME];
};

/* The step's children share it. */
struct trial {
	const struct sweep *scenario;
	bool armed; /* calls count, and the fault may strike */
	struct site sites[TRIAL_SITES];
	size_t nsites;

	enum sweep_fault fault;
	uint64_t site;
	unsigned call; /* of that site, from 1 */
	bool struck, cancelled;
	bool dead; /* the step has been killed, and its calls have no effect */
	char down[TRIAL_NAME]; /* the unreachable host; or "" */
	int64_t ahead_ms;      /* of the clocks */

	char title[256], failure[1024];
	char log[TRIAL_LOG];
	size_t logged;
};

extern struct trial *trial;

void trial_log(const char *fmt, ...) __attribute__((format(printf, 1, 2)));

/* The working directory and sweep_shared, with which each trial begins. */
void trial_save_world(void);
void trial_load_world(void);

/* Between these two, this process runs a step. Ending it ends its children. */
void calls_begin_step(const char *name);
void calls_end_step(void);

#endif
