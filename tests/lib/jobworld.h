#ifndef TESTS_LIB_JOBWORLD_H
#define TESTS_LIB_JOBWORLD_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "core/actions/action.h"
#include "core/base/prng.h"
#include "tests/lib/desk.h"

/* Simulated hosts, and consoles (desk.h) that act on them while things go wrong: all by
 * chance, and the same for the same seed. It fails the test, and names the seed, when
 *
 *  - a VM runs twice,
 *  - a job does not end,
 *  - an outcome is not true: done only when it happened, failed only when not. */

enum { JOBWORLD_DESKS = 2 };

struct jobworld {
	/* What is played; zero otherwise. */
	size_t ndesks;     /* 0: one */
	bool calm;         /* no faults */
	bool bare;         /* nobody plans by actions */
	bool restless;     /* guests reboot by themselves */
	bool tidy;         /* hosts are rebooted in order */
	bool odd;          /* others use plain xl, and more: see jobworld_oddity */
	bool dark;         /* hosts lose power, and operators swear to it */
	bool guarded;      /* no operator acts, but guard does */
	bool unfenced;     /* guard's starts do not wait for the fence */
	bool promising;    /* with guarded: its status is put to the test */
	bool wanting;      /* with guarded: no VM has autostart */
	bool verbose;

	/* What came of it. */
	size_t ends[STEP_STATES], actions[ACTION_COUNT];
	size_t mended;     /* rounds of repair at the end */
	size_t fences, twice; /* twice: only counted when unfenced */
	size_t restarted, tied; /* VMs of which the status said so */
	uint32_t victim;      /* the only host that may be fenced, if promising */
	struct jobworld_guard *guard;
	size_t races, oaths, reboots, restored;

	uint64_t seed;
	struct prng rng;
	struct conf conf;
	struct backend *b;
	struct simworld *sim;
	struct mono now;
	struct desk desks[JOBWORLD_DESKS];
	struct desk *d;    /* whose turn it is */
	struct jobworld_saved *saved; /* jobworld_hosts.c */
	size_t nsaved;
	struct jobworld_seen *seen;   /* jobworld_check.c */
	size_t nseen, next_seen;
};

/* One schedule, from its beginning to its end. */
void jobworld_play(struct jobworld *w, uint64_t seed);

/* Else the test fails with this sentence, the seed and the time. */
void jobworld_expect(const struct jobworld *w, bool holds, const char *fmt,
    ...) __attribute__((format(printf, 3, 4)));

/* --- For jobworld's own files ------------------------------------------------- */

#define say(w, ...) desk_say((w)->d, __VA_ARGS__)

static inline uint32_t
below(struct jobworld *w, uint32_t n)
{
	return prng_below(&w->rng, n);
}

/* Time passes for everybody. */
void jobworld_turn(struct jobworld *w, int64_t ms);

/* jobworld_check.c: after each desk's turn, and after all of them. */
void jobworld_check_outcomes(struct jobworld *w);
void jobworld_check_single(struct jobworld *w);

/* jobworld_act.c: each does one thing, or finds nothing to do. */
void jobworld_act(struct jobworld *w);
void jobworld_begin_anew(struct jobworld *w);
void jobworld_pause(struct jobworld *w);
void jobworld_race(struct jobworld *w);
void jobworld_start_missing(struct jobworld *w);
void jobworld_swear(struct jobworld *w);
/* Begins to repair every VM that needs it and may be; false: none. */
bool jobworld_repair(struct jobworld *w);

/* jobworld_plan.c: a plan about that VM which no action makes. */
void jobworld_plan(struct jobworld *w, struct plan *p, const struct vm *vm);
uint32_t jobworld_any_host(struct jobworld *w, uint32_t cluster);

/* jobworld_faults.c */
void jobworld_fault(struct jobworld *w);
void jobworld_oddity(struct jobworld *w);
void jobworld_reboot_guest(struct jobworld *w);
void jobworld_control(struct jobworld *w, uint32_t host,
    enum backend_control what);
void jobworld_heal(struct jobworld *w); /* of all faults, for good */

/* jobworld_guard.c */
void jobworld_guard_configure(struct jobworld *w);
void jobworld_guard_play(struct jobworld *w);
void jobworld_guard_turn(struct jobworld *w, int64_t ms);
/* Guard is killed and started again; the journal keeps its notices. */
void jobworld_guard_restart(struct jobworld *w);

/* jobworld_promise.c */
void jobworld_promise_play(struct jobworld *w);

/* jobworld_wanted.c */
void jobworld_wanted_play(struct jobworld *w);

/* jobworld_hosts.c */
void jobworld_reboot_host(struct jobworld *w);
void jobworld_cut_power(struct jobworld *w);
/* What is due of what a host does after its boot. */
void jobworld_restore(struct jobworld *w);
/* Whether a host that was shut down or lost power had that VM, and will start it. */
bool jobworld_will_start(const struct jobworld *w, uint32_t host, uint32_t vm);

#endif
