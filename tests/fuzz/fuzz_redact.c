/* Any bytes as a host's part of a bug report. */
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include "core/doctor/redact.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t n);

int
LLVMFuzzerTestOneInput(const uint8_t *data, size_t n)
{
	char secret[] = "hunter2", *secrets[] = { secret };
	const struct redact r = { secrets, 1, 1 };
	struct buf out = BUF_INIT(BUF_UNLIMITED);

	redact_output(&out, &r, (const char *)data, n);
	if (out.len > 0 &&
	    (strstr(out.p, secret) != NULL || strchr(out.p, '\033') != NULL))
		abort();
	buf_free(&out);
	return 0;
}
