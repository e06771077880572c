/* Any bytes as the end of a firmware file. */
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include "backends/source/ovmf.h"
#include "core/base/mem.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t n);

int
LLVMFuzzerTestOneInput(const uint8_t *data, size_t n)
{
	enum { MIB = 1 << 20 };
	size_t bytes = (n / MIB + 1) * MIB;
	char name[FIRMWARE_NAME], *image = x_calloc(bytes, 1);
	struct err err;

	if (n > 0)
		memcpy(image + bytes - n, data, n);
	if (ovmf_identify(name, image, bytes, &err) == 0 &&
	    !firmware_is_name(name))
		abort();
	x_free(image);
	return 0;
}
