/* Any bytes as the ova.xml of an XVA. */
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include "backends/source/xva.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t n);

int
LLVMFuzzerTestOneInput(const uint8_t *data, size_t n)
{
	struct sourceinfo info = { .kind = SOURCE_EXPORT };
	struct arena a = { NULL };
	struct xva x;

	if (xva_read(&x, &info, &a, (const char *)data, n, NULL) == 0) {
		for (size_t i = 0; i < x.ndisks; i++)
			if (x.disks[i].bytes <= 0)
				abort();
		for (size_t i = 0; i < info.nnics; i++)
			if (strlen(info.nics[i].mac) % (SOURCE_MAC - 1) != 0)
				abort();
	}
	arena_free(&a);
	return 0;
}
