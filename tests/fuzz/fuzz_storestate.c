/* Any bytes as a store's location, and as a step's report of it. */
#include <stdlib.h>
#include <string.h>

#include "core/base/mem.h"
#include "core/model/storestate.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t n);

int
LLVMFuzzerTestOneInput(const uint8_t *data, size_t n)
{
	char *s = x_strndup((const char *)data, n), text[STORESTATE_TEXT];
	struct storestate first, again;
	struct confstore_url u;

	if (confstore_read_url(&u, s) &&
	    (u.server[0] == '\0' || strchr(u.server, '/') != NULL))
		abort();
	storestate_parse(&first, s);
	storestate_parse(&again, storestate_format(text, &first));
	if (again.is_short != first.is_short || again.free_kb != first.free_kb)
		abort();
	x_free(s);
	return 0;
}
