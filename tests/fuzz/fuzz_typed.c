/* A time that is read ends after it begins, and a checksum is a valid one. */
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include "core/base/mem.h"
#include "core/base/sumsfile.h"
#include "tui/term/moment.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t n);

int
LLVMFuzzerTestOneInput(const uint8_t *data, size_t n)
{
	char *text = x_calloc(n + 1, 1);
	struct checksum sum, again;
	struct moment m;

	if (n > 0)
		memcpy(text, data, n);
	if (moment_read_past(&m, text, INT64_C(1774872000000)) &&
	    m.last_ms < m.ms)
		abort();
	if ((sumsfile_find(&sum, text, "a.iso", NULL) == 0 ||
		sumsfile_line(&sum, text)) &&
	    checksum_read(&again, sum.hex, NULL) != 0)
		abort();
	x_free(text);
	return 0;
}
