/* Two lists of changes or of checksums, with a NUL between them:
 * what is accepted is sorted, apart, aligned and within the disk. */
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include "core/base/mem.h"
#include "core/base/ranges.h"
#include "tests/lib/rangetext.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t n);

static void
check(const struct ranges *r)
{
	int64_t end = -1;

	for (size_t i = 0; i < r->n; i++) {
		if (r->v[i].offset <= end || r->v[i].bytes <= 0 ||
		    r->v[i].offset % RANGES_GRAIN != 0)
			abort();
		end = r->v[i].offset + r->v[i].bytes;
	}
	if (end > r->disk_bytes)
		abort();
}

int
LLVMFuzzerTestOneInput(const uint8_t *data, size_t n)
{
	char *text = x_calloc(n + 2, 1);
	struct ranges r, first, second;

	if (n > 0)
		memcpy(text, data, n);
	if (ranges_read(&r, &first, &(struct ranges){ .v = NULL },
		RANGETEXT(text), NULL) == 0)
		check(&r);
	ranges_free(&r);
	if (ranges_read(&r, &second, &first, RANGETEXT(text + strlen(text) + 1),
		NULL) == 0)
		check(&r);
	ranges_free(&r);
	ranges_free(&first);
	ranges_free(&second);
	if (ranges_compare(&r, RANGETEXT(text),
		RANGETEXT(text + strlen(text) + 1), NULL) == 0)
		check(&r);
	ranges_free(&r);
	x_free(text);
	return 0;
}
