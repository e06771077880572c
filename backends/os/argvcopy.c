/* See argvcopy.h. */
#include "backends/os/argvcopy.h"

#include <stddef.h>

#include "core/base/mem.h"

size_t
argvcopy_count(const char *const argv[])
{
	size_t n = 0;

	while (argv[n] != NULL)
		n++;
	return n;
}

char **
argvcopy_new(const char *const argv[])
{
	size_t n = argvcopy_count(argv);
	char **copy = x_calloc(n + 1, sizeof *copy);

	for (size_t i = 0; i < n; i++)
		copy[i] = x_strdup(argv[i]);
	return copy;
}

char **
argvcopy_add(char **argv, const char *word)
{
	size_t n = argvcopy_count((const char *const *)argv);

	argv = x_reallocarray(argv, n + 2, sizeof *argv);
	argv[n] = x_strdup(word);
	argv[n + 1] = NULL;
	return argv;
}

void
argvcopy_free(char **argv)
{
	for (size_t i = 0; argv != NULL && argv[i] != NULL; i++)
		x_free(argv[i]);
	x_free(argv);
}
