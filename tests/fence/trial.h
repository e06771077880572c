#ifndef TESTS_FENCE_TRIAL_H
#define TESTS_FENCE_TRIAL_H

#include "tests/fence/world.h"
#include "tests/lib/unit.h"

/* Runs a scenario once without a fault, and then with each fault at each
 * outside call: share/doc/internals/sweeps.md. */

enum fault {
	FAULT_NONE,
	FAULT_FAIL,   /* the call does nothing, and fails */
	FAULT_BROKEN, /* so does each later one of that name */
	FAULT_HANG,   /* it does nothing until its time is up */
	FAULT_LOST,   /* it has its effect, but its answer never comes */
	FAULT_LIE,    /* it does nothing, and succeeds in silence */
	FAULT_MUTE,   /* so does each later one of that name */
	FAULT_CANCEL, /* the step is cancelled during the call */
	FAULTS,
};

struct scenario {
	const char *name;
	/* The calls that no fault strikes, as only they tell the danger. */
	const char *spared;
	bool can_be_cancelled;
	/* Sets the world up, calls the product between trial_arm() and
	 * trial_disarm(), and checks the result. */
	void (*run)(const void *row);
	const void *row;
};

void trial_sweep(const struct scenario *s);
/* Instead of that, for a test without faults: a new world. */
void trial_start(const char *name);
void trial_arm(void);
void trial_disarm(void);
/* Ends all faults, and a cancel, for the rest of this trial. */
void trial_mend(void);
bool trial_is_faultless(void);
bool trial_is_cancelled(void);
/* Whether this trial's fault has struck a call of one of these names. */
bool trial_has_struck(const char *names);
/* Fails each call of these names from now on. */
void trial_break(const char *names);
/* What the product has printed, once trial_disarm() has returned. */
const char *trial_output(void);

/* For cmocka_run_group_tests. */
int trial_enter(void **state);
int trial_leave(void **state);

/* Fails the test and prints the trial's calls, at the latest in
 * trial_disarm(). */
void trial_fail(const char *fmt, ...) __attribute__((format(printf, 1, 2)));
#define EXPECT(condition, ...) ((condition) ? (void)0 : trial_fail(__VA_ARGS__))
/* For a safety rule. */
#define REQUIRE_SAFE(condition, ...) EXPECT(condition, "UNSAFE: " __VA_ARGS__)

/* --- For calls.c --- */

extern bool trial_is_child;

/* Counts a call, and returns its fault. A file's can only fail. */
enum fault trial_strike(const char *name, bool is_file);
void trial_log(const char *fmt, ...) __attribute__((format(printf, 1, 2)));
void calls_reset(void);

#endif
