/* Any text as an fstab: no line is lost, and adapting it twice changes nothing
 * more. */
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include "backends/guestedit/fstab.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t n);

static size_t
lines(const char *text)
{
	size_t n = 0;

	for (; *text != '\0'; text++)
		n += *text == '\n';
	return n;
}

int
LLVMFuzzerTestOneInput(const uint8_t *data, size_t n)
{
	struct arena mem = { NULL };
	const char *text =
	    arena_strndup(&mem, n > 0 ? (const char *)data : "", n);
	struct fstab_names names = fstab_names(&mem, text, "/dev/xvd");
	const struct fstab_disk disk = { "\nUUID=1\n", n % 2 == 1 };
	const char *once = fstab_adapt(&mem, text, &names, &disk);

	for (const struct fstab_entry *e =
		 fstab_unchecked(&mem, text, &names, &disk);
	     e->device != NULL; e++)
		if (strstr(text, e->device) == NULL)
			abort();
	if (lines(fstab_for_bare_root(&mem, text, "xvda xvdc")) != lines(text))
		abort();
	names = fstab_names(&mem, once, "/dev/xvd");
	if (lines(once) != lines(text) ||
	    strcmp(fstab_rename(&mem, once, &names), once) != 0)
		abort();
	arena_free(&mem);
	return 0;
}
