/* The lines of borg's log that name a file or a gap. A gap has a length, and
 * taking a line leaves the others. The text is also read as a version. */
#include <stdlib.h>
#include <string.h>

#include "backends/repository/borg.h"
#include "backends/repository/borgversion.h"
#include "core/base/mem.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t n);

int
LLVMFuzzerTestOneInput(const uint8_t *data, size_t n)
{
	char *text = x_strndup((const char *)data, n), *rest;
	struct buf log = BUF_INIT(BUF_UNLIMITED);
	struct borg_gap gap;
	int64_t segment;

	if (borgversion_parse(text) >= BORGVERSION(1000, 0, 0))
		abort();
	if (borg_parse_written(text) < -1)
		abort();
	buf_puts(&log, text);
	while (borg_take_listed(&segment, &log))
		if (segment < -1 || strlen(log.p) != log.len)
			abort();
	for (const char *line = strtok_r(text, "\n", &rest); line != NULL;
	     line = strtok_r(NULL, "\n", &rest))
		if (borg_parse_gap(&gap, line) &&
		    (gap.part.offset < 0 || gap.part.bytes <= 0))
			abort();
	buf_free(&log);
	x_free(text);
	return 0;
}
