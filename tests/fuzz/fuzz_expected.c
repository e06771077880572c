/* Any record of expected backups prints as a text that reads back the same. */
#include <stdlib.h>
#include <string.h>

#include "backends/repository/expected.h"
#include "core/base/mem.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t n);

int
LLVMFuzzerTestOneInput(const uint8_t *data, size_t n)
{
	struct buf first = BUF_INIT(BUF_UNLIMITED), second = first;
	char *text = x_strndup((const char *)data, n);
	struct expected e, again;

	expected_parse(&e, text);
	expected_print(&first, &e, SIZE_MAX);
	expected_parse(&again, first.p);
	expected_print(&second, &again, SIZE_MAX);
	if (strcmp(first.p, second.p) != 0)
		abort();
	expected_trim(&again, 1);
	expected_merge(&e, &again);
	expected_free(&e);
	expected_free(&again);
	buf_free(&first);
	buf_free(&second);
	x_free(text);
	return 0;
}
