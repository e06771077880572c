/* A label is refused, or names a plain file and reads back as itself. */
#include <stdlib.h>
#include <string.h>

#include "backends/hasync/image_folder.h"
#include "core/base/mem.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t n);

int
LLVMFuzzerTestOneInput(const uint8_t *data, size_t n)
{
	char *text = x_strndup((const char *)data, n), label[HASHELF_LABEL];
	struct hashelf_item x, again;

	if (hashelf_read_label(&x, text) &&
	    (x.name[0] == '.' || strchr(x.name, '/') != NULL ||
		!hashelf_read_label(&again, hashelf_label(label, &x)) ||
		strcmp(x.name, again.name) != 0 || x.id != again.id ||
		x.time_s != again.time_s))
		abort();
	x_free(text);
	return 0;
}
