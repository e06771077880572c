/* Any bytes as a backup's manifest: each disk it accepts has a name and size.
 * Also as a store's catalog, and as the console of a test. */
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include "backends/repository/catalog.h"
#include "backends/repository/manifest.h"
#include "backends/upkeep/restoretest_boot.h"
#include "core/base/mem.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t n);

static void
try_others(const char *text)
{
	struct taskrun t = { .conf = NULL };
	char tail[RESTORETEST_TAIL];
	struct catalog c;

	catalog_parse(&c, &t, text);
	for (size_t i = 0; i < c.repositories.n; i++)
		if (c.repositories.v[i][0] == '.' ||
		    strpbrk(c.repositories.v[i], "/:{") != NULL)
			abort();
	for (const char *s = restoretest_tail(tail, text); *s != '\0'; s++)
		if (*s < ' ' || *s > '~')
			abort();
	arena_free(&t.mem);
}

int
LLVMFuzzerTestOneInput(const uint8_t *data, size_t n)
{
	char *text = x_strndup(n > 0 ? (const char *)data : "", n);
	struct manifest_disks m;

	if (manifest_parse_all(&m, text, NULL) == 0)
		for (size_t i = 0; i < m.n; i++)
			if (m.v[i].vdev[0] == '\0' || m.v[i].bytes <= 0)
				abort();
	try_others(text);
	x_free(text);
	return 0;
}
