/* Any bytes as a plugin's output, which must pass through a span unchanged. */
#include <stdlib.h>
#include <string.h>

#include "core/monitor/check.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t n);

int
LLVMFuzzerTestOneInput(const uint8_t *data, size_t n)
{
	const char *fields[SPAN_FIELDS];
	struct check_result r;
	struct check_value v;
	struct buf line;

	check_read(&r, (int)(n % 7) - 2, (const char *)data, n);
	for (const char *rest = r.perfdata; check_next_value(&v, &rest);)
		if (strchr(v.label, '\n') != NULL)
			abort();
	buf_init(&line, 1 << 16);
	span_format(&line,
	    &(struct span){ .text = r.output, .data = r.perfdata });
	span_split(fields, line.p);
	if (strcmp(span_of(fields).text, r.output) != 0 ||
	    strcmp(span_of(fields).data, r.perfdata) != 0)
		abort();
	buf_free(&line);
	return 0;
}
