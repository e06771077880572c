/* Any bytes as user data. A refusal names a line. */
#include <stdint.h>
#include <stdlib.h>

#include "backends/guestedit/userdata.h"
#include "core/base/str.h"
#include "core/base/usertext.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t n);

int
LLVMFuzzerTestOneInput(const uint8_t *data, size_t n)
{
	struct arena a = { NULL };
	struct err err;
	const char *text = usertext_decode(&a, data, n, "UTF-8", &err);

	if ((text == NULL || userdata_check(text, &err) != 0) &&
	    !str_begins(err.msg, "line "))
		abort();
	arena_free(&a);
	return 0;
}
