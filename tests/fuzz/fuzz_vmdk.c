/* Any bytes as the start of a file, and as a VMDK descriptor. */
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include "backends/source/sniff.h"
#include "backends/source/vmdk.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t n);

/* What qemu-img gets is the same disk, and names only our own files. */
static void
check_rewritten(const struct vmdk *v, struct arena *a)
{
	struct vmdk again;
	struct buf out;

	buf_init(&out, VMDK_TEXT_MAX);
	vmdk_put(&out, v, "own-", v->is_snapshot ? "below" : NULL);
	if (vmdk_read(&again, a, out.p, NULL) != 0 || again.n != v->n ||
	    strcmp(again.parent, v->is_snapshot ? "below" : "") != 0)
		abort();
	for (size_t i = 0; i < v->n; i++)
		if (strncmp(again.extents[i].file, "own-", 4) != 0 ||
		    again.extents[i].sectors != v->extents[i].sectors)
			abort();
	buf_free(&out);
}

int
LLVMFuzzerTestOneInput(const uint8_t *data, size_t n)
{
	struct sniff s = sniff_bytes(data, n);
	struct arena a = { NULL };
	struct vmdk v;

	if ((s.driver != NULL) != (s.kind <= SNIFF_IMAGE))
		abort();
	if (vmdk_read(&v, &a, memcpy(arena_alloc(&a, n + 1), data, n), NULL) ==
	    0)
		check_rewritten(&v, &a);
	arena_free(&a);
	return 0;
}
