/* The records of backups, a line each. What is read can be judged, and written
 * and read again. */
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include "core/base/str.h"
#include "core/model/surge.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t n);

enum { POINTS = 16 };

static void
check(const struct surge_record *r)
{
	struct buf text = BUF_INIT(BUF_UNLIMITED),
		   again = BUF_INIT(BUF_UNLIMITED);
	struct surge_record read;

	surge_put(&text, r);
	surge_read(&read, text.p);
	surge_put(&again, &read);
	if (strcmp(text.p, again.p) != 0)
		abort();
	buf_free(&text);
	buf_free(&again);
}

int
LLVMFuzzerTestOneInput(const uint8_t *data, size_t n)
{
	struct buf text = BUF_INIT(BUF_UNLIMITED);
	struct surge_point v[POINTS] = { { .at_s = 0 } };
	size_t count = 0;

	if (n == 0)
		return 0;
	buf_add(&text, data, n);
	for (const char *s = text.p; *s != '\0' && count < POINTS;
	     s = str_next_line(s)) {
		v[count].at_s = 3600 * (int64_t)(count + 1);
		surge_read(&v[count].r, s);
		check(&v[count++].r);
		surge_judge(v, count, (struct surge_news){ 0 });
	}
	buf_free(&text);
	return 0;
}
