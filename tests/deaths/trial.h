#ifndef TESTS_DEATHS_TRIAL_H
#define TESTS_DEATHS_TRIAL_H

#include "tests/deaths/kinds.h"

/* The frame of the tests of deaths. Each kind of job is prepared once on each
 * storage. Each trial then has a process of its own, with a copy of the hosts
 * and the journal. The commands are the real ones, on simulated hosts.
 *
 * DEATHS is a pattern for the names of the trials to run. With DEATHS_LOG=1,
 * those that pass show their output too. */

enum { COMMAND_MS = 20 * 60000, TRIAL_NAME = 256 };

/* The folder in which a trial's commands have their state, at first. */
#define TRIAL_STATE "state"
/* Their journal, below such a folder. */
#define TRIAL_JOURNAL "/xendeck/sandbox/journal.db"

/* The exit codes of these tests' processes. */
enum result {
	PASSED,
	FAILED,
	PASSED_ANY_FATE, /* the job had ended before it could meet one */
	TRIAL_FAILED,    /* and its log was shown */
};

/* Calls try_job in a new process for each chosen job. Returns the exit code. */
int trial_main(bool (*try_job)(const char *job, const struct kind *k,
    enum storage s));

/* --- In a job's process --- */

/* Leaves the hosts and the journal as the job is to find them. tick is called
 * whenever time has passed, in the trials too. */
void trial_prepare(const struct kind *k, const struct pair_setup *setup,
    void (*tick)(void));
/* Plays the story, and fetches what it has saved. False: it has failed. */
bool
trial_rehearse(const char *job, void (*story)(void), void *saved, size_t size);
/* Whether to run the job's nth trial. make check runs one in `sample`. */
bool trial_is_chosen(const char *name, unsigned n, unsigned sample);
enum result trial_play(const char *name, void (*story)(void));
void trial_report(const char *job, unsigned moments, unsigned tried,
    unsigned failed);

/* --- In a story --- */

/* Fails the trial unless that holds, and no safety rule was broken. */
void
expect(bool holds, const char *fmt, ...) __attribute__((format(printf, 2, 3)));
/* Fails the trial unless the command succeeds in time. */
void succeed(const struct command_run *run, int64_t limit_ms, const char *what);
/* Sets the trial's result, should it pass. */
void trial_pass_as(enum result result);
void trial_save_rehearsal(const void *data, size_t size);

/* Replaces a folder of state by one with the settings of another, and if asked
 * with its journal as a power cut would leave it. */
void trial_copy_state(const char *to, const char *from, bool with_journal);
/* The next commands have their state in that folder. */
void trial_use_state(const char *folder);

#endif
