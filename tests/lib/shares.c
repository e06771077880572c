/* See shares.h. */
#include "tests/lib/shares.h"

#include <sys/wait.h>
#include <unistd.h>

#include "core/base/mem.h"

enum { SHARES = 4 };

static int
run_share(const struct shares *s, size_t share)
{
	struct CMUnitTest *tests = x_calloc(s->ntests, sizeof *tests);
	size_t n = 0;
	int failed;

	for (size_t i = share; i < s->ntests; i += SHARES)
		tests[n++] = s->tests[i];
	failed =
	    _cmocka_run_group_tests(s->name, tests, n, s->set_up, s->tear_down);
	x_free(tests);
	return failed != 0;
}

int
shares_run(const struct shares *s)
{
	int status, failed = 0;

	for (size_t share = 0; share < SHARES; share++) {
		pid_t pid = fork();

		if (pid == 0)
			return run_share(s, share);
		failed |= pid < 0;
	}
	while (wait(&status) > 0)
		failed |= status != 0;
	return failed;
}
