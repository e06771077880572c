/* A label is refused, or names a plain file and reads back as itself. */
#include <stdlib.h>
#include <string.h>

#include "backends/hasync/image_folder.h"
#include "core/base/mem.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t n);

int
LLVMFuzzerTestOneInput(const uint8_t *data, size_t n)
{
	char *text = x_strndup((const char *)data, n),
	     label[IMAGE_FOLDER_LABEL];
	struct image_folder_item x, again;

	if (image_folder_read_label(&x, text) &&
	    (x.name[0] == '.' || strchr(x.name, '/') != NULL ||
		!image_folder_read_label(&again,
		    image_folder_label(label, &x)) ||
		strcmp(x.name, again.name) != 0 || x.id != again.id ||
		x.time_s != again.time_s))
		abort();
	x_free(text);
	return 0;
}
