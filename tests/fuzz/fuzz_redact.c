/* Any bytes as a host's part of a bug report, and as edited settings. */
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include "core/base/mem.h"
#include "core/doctor/redact.h"
#include "core/doctor/redact_change.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t n);

static void
fuzz_settings(const char *p, size_t n)
{
	char path[] = "a.conf";
	struct confdoc_file f = { path, x_strndup(p, n / 2), x_strndup(p, n) };
	char *text = redact_change_of_settings(&(struct confdoc){
	    .files = &f, .nfiles = 1 });

	if (text != NULL && strchr(text, '\033') != NULL)
		abort();
	x_free(text);
	x_free(f.before);
	x_free(f.text);
}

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
	if (n > 0)
		fuzz_settings((const char *)data, n);
	return 0;
}
