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

/* Starts `xendeck --demo=sandbox WORDS`. The result is never freed. */
const struct command_run *
lockstep_command(const char *fmt, ...) __attribute__((format(printf, 1, 2)));
/* Lets the commands run until *flag is set, for at most so long. Returns it. */
bool lockstep_await(const bool *flag, int64_t ms);
/* Prints a line with the time. */
void lockstep_say(const char *fmt, ...) __attribute__((format(printf, 1, 2)));

#endif
