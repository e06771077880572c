/* Any lock.roster gives a sorted list of owners, each once. */
#include <stdlib.h>
#include <string.h>

#include "backends/repository/borglock.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t n);

int
LLVMFuzzerTestOneInput(const uint8_t *data, size_t n)
{
	struct repository_names owners = { 0 };
	struct taskrun t = { .conf = NULL };

	borglock_parse_roster(&owners, &t,
	    arena_strndup(&t.mem, (const char *)data, n));
	for (size_t i = 1; i < owners.n; i++)
		if (strcmp(owners.v[i - 1], owners.v[i]) >= 0)
			abort();
	arena_free(&t.mem);
	return 0;
}
