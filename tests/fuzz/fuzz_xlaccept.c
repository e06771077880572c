/* Any bytes as a definition: the strict grammar stays within them, and a fault
 * is one short line. */
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include "core/xen/xlaccept.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t n);

int
LLVMFuzzerTestOneInput(const uint8_t *data, size_t n)
{
	const struct def d = { .text = (const char *)data, .len = n };
	struct arena a = { NULL };
	const char *fault;
	struct xlcfg c;

	xlcfg_read(&c, &a, d.text, d.len);
	fault = xlaccept_fault(&a, &d, &c);
	if (fault != NULL && (fault[0] == '\0' || strchr(fault, '\n') != NULL))
		abort();
	arena_free(&a);
	return 0;
}
