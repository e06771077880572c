/* What another host sends names no file outside the settings, and leaves the
 * journal usable. */
#include <stdlib.h>
#include <string.h>

#include "backends/hasync/config_files.h"
#include "backends/journal/journal_copy.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t n);

static void
take_settings(struct bytes_in in)
{
	struct config_files f = { .n = 0 };

	config_files_unpack(&f, &in, NULL);
	for (size_t i = 0; i < f.n; i++)
		if (f.v[i].name[0] == '.' || strchr(f.v[i].name, '/') != NULL)
			abort();
	config_files_free(&f);
}

static void
take_journal(struct bytes_in in)
{
	static struct journal_copy *c;

	if (c == NULL)
		c = journal_copy_open(":memory:", NULL);
	journal_copy_absorb(c, &(struct bytes_in){ in.p, in.n, false }, NULL);
	journal_copy_write(c, &in, NULL);
	if (journal_copy_write(c, &(struct bytes_in){ .n = 0 }, NULL) != 0)
		abort();
}

int
LLVMFuzzerTestOneInput(const uint8_t *data, size_t n)
{
	take_settings((struct bytes_in){ data, n, false });
	take_journal((struct bytes_in){ data, n, false });
	return 0;
}
