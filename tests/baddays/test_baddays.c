/* Plays the bad days with the default settings, and checks three rules:
 *
 *  1. A command that succeeds returns the point's exact bytes.
 *  2. The newest state that was good can be had for as long as was promised.
 *  3. Following the advice never destroys it.
 *
 * share/doc/internals/baddays.md describes it. BADDAYS_SEED is the first seed,
 * and BADDAYS their number. BADDAYS_LOG=1 prints all that each has done. */
#define _GNU_SOURCE /* sched_setaffinity */
#include <err.h>
#include <fcntl.h>
#include <sched.h>
#include <stdint.h>
#include <stdlib.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#include "tests/baddays/days.h"
#include "tests/baddays/site.h"
#include "tests/baddays/tally.h"
#include "tests/lib/need.h"

enum { SAMPLE = 5, LONG_SAMPLE = 20, SEED_CPU_S = 60, CRASH_BYTES = 4000 };

/* The exit codes of this test's processes. Any other is a crash. */
enum { PASSED, FAILED = 2 };

static int report; /* the test's own output */

static unsigned
setting(const char *name, unsigned otherwise)
{
	const char *text = getenv(name);

	return text != NULL ? (unsigned)strtoul(text, NULL, 10) : otherwise;
}

static bool
has_passed(pid_t pid)
{
	int status = 0;

	if (waitpid(pid, &status, 0) != pid)
		err(1, "waitpid");
	if (getenv("BADDAYS_LOG") != NULL)
		site_show_log(report, SIZE_MAX);
	else if (!WIFEXITED(status) || WEXITSTATUS(status) == 1)
		site_show_log(report, CRASH_BYTES);
	return status == PASSED;
}

static bool
play(unsigned seed)
{
	const pid_t pid = fork();

	if (pid == 0) {
		setrlimit(RLIMIT_CPU,
		    &(struct rlimit){ SEED_CPU_S, SEED_CPU_S });
		site_resume();
		days_play(seed);
		fflush(stdout);
		_exit(tally_has_failed() ? FAILED : PASSED);
	}
	if (has_passed(pid))
		return true;
	dprintf(report, "--- BADDAYS_SEED=%u BADDAYS=1 FAILS\n", seed);
	return false;
}

static bool
play_all(void)
{
	const unsigned first = setting("BADDAYS_SEED", 1);
	const unsigned n =
	    setting("BADDAYS", exhaustive() ? LONG_SAMPLE : SAMPLE);
	unsigned failed = 0;
	bool is_whole;

	site_begin();
	days_prelude();
	site_save();
	tally_clear();
	for (unsigned seed = first; seed < first + n; seed++)
		failed += !play(seed);
	is_whole = tally_report(first == 1 ? n : 0);
	dprintf(report, "%u seeds, %u failed\n", n, failed);
	site_end();
	return is_whole && failed == 0 && !tally_has_failed();
}

/* Only one thread or process runs at a time, and waking one on another core
 * costs more than its work. */
static void
keep_to_one_core(void)
{
	cpu_set_t cores;

	CPU_ZERO(&cores);
	CPU_SET((size_t)sched_getcpu(), &cores);
	sched_setaffinity(0, sizeof cores, &cores);
}

/* The prelude has a process too, so that its log is shown after a crash. */
int
main(void)
{
	pid_t pid;

	report = fcntl(STDOUT_FILENO, F_DUPFD_CLOEXEC, 0);
	keep_to_one_core();
	tally_begin(report);
	site_open_log();
	if ((pid = fork()) == 0)
		_exit(play_all() ? PASSED : FAILED);
	if (setting("BADDAYS", SAMPLE) > 0) /* else the prelude's is wanted */
		unsetenv("BADDAYS_LOG");
	return !has_passed(pid);
}
