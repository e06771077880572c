#ifndef TESTS_DEATHS_LOCKSTEP_H
#define TESTS_DEATHS_LOCKSTEP_H

#include <stdbool.h>
#include <stdint.h>

/* Commands of xendeck that run side by side in this process, on a virtual
 * clock. Each is a thread, and only one runs at a time: until its next poll.
 * Time passes only while all of them wait, and their child processes too. */

struct command_run {
	bool over;
	int status;
};

/* Call it again after a fork, while no command runs. tick is called whenever
 * time has passed. */
void lockstep_begin(void (*tick)(void));

/* Starts `xendeck --demo=sandbox WORDS`. */
const struct command_run *
lockstep_command(const char *fmt, ...) __attribute__((format(printf, 1, 2)));
/* Lets the commands run until *flag is set, for at most so long. Returns it. */
bool lockstep_await(const bool *flag, int64_t ms);
/* The command that has the turn; or NULL. */
const struct command_run *lockstep_current(void);
/* The machine of all running commands loses power. They are over, with the
 * status -1, and get no further turn. Their child processes are killed. */
void lockstep_cut_power(void);
/* While no command runs: lets that time pass at once, and frees their results.
 */
void lockstep_skip(int64_t ms);
/* Between these two, the running command keeps its turn, as it does work of
 * another process. Its polls are real, and a sleep takes no time. */
void lockstep_hold(void);
void lockstep_release(void);
/* Prints a line with the time. */
void lockstep_say(const char *fmt, ...) __attribute__((format(printf, 1, 2)));

#endif
