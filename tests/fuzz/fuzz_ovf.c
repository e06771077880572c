/* Any bytes as an OVF descriptor, and as its manifest. */
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include "backends/source/ovf.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t n);

/* Whatever the descriptor says, each fact stays one line. */
static void
check_lines(const struct sourceinfo *info)
{
	size_t lines = 0;
	struct buf out;

	buf_init(&out, SIZE_MAX / 4);
	sourceinfo_put(&out, info);
	for (size_t i = 0; i < out.len; i++)
		lines += out.p[i] == '\n';
	if (lines != 2 + info->nnics + info->nnotes)
		abort();
	buf_free(&out);
}

int
LLVMFuzzerTestOneInput(const uint8_t *data, size_t n)
{
	struct sourceinfo info = { .kind = SOURCE_EXPORT };
	struct arena a = { NULL };
	char *text = memcpy(arena_alloc(&a, n + 1), data, n);
	struct checksum sum;
	struct ovf o;

	if (ovf_read(&o, &info, &a, text, n, NULL) == 0) {
		if (o.ndisks == 0 || info.mem_kb < 0 || info.vcpus < 0)
			abort();
		for (size_t i = 0; i < o.ndisks; i++)
			if (o.disks[i].file == NULL && o.disks[i].bytes <= 0)
				abort();
		check_lines(&info);
	}
	if (ovf_checksum(&sum, text, "a.vmdk", NULL) == 1 &&
	    strlen(sum.hex) < 40)
		abort();
	arena_free(&a);
	return 0;
}
