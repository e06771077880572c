/* Any bytes as a .vmx file. No disk that it names is outside its folder. */
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include "backends/source/vmx.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t n);

int
LLVMFuzzerTestOneInput(const uint8_t *data, size_t n)
{
	struct sourceinfo info = { .kind = SOURCE_EXPORT };
	struct arena a = { NULL };
	struct err err = { 0 };
	struct vmx v;

	if (vmx_read(&v, &info, &a, (const char *)data, n, &err) != 0) {
		if (err.msg[0] == '\0')
			abort();
	} else {
		if (v.ndisks == 0 || info.mem_kb < 0 || info.vcpus < 0)
			abort();
		for (size_t i = 0; i < v.ndisks; i++)
			if (*v.disks[i] == '\0' ||
			    strpbrk(v.disks[i], "/\\") != NULL)
				abort();
	}
	arena_free(&a);
	return 0;
}
