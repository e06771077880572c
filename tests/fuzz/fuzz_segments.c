/* The record of a backup's segments. Its checksum is added, so that the fuzzer
 * gets past it. What is accepted can be written and read again. The same text
 * is also taken as an archive's listing, with a file on each line. */
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include "core/base/segments.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t n);

static void
check(const struct segments *s)
{
	char before[CKSUM_TEXT], after[CKSUM_TEXT];
	struct segments again;
	struct buf text;

	buf_init(&text, SIZE_MAX / 4);
	segments_put(&text, s);
	if (segments_read(&again, text.p, NULL) != 0)
		abort();
	segments_sum(before, s);
	segments_sum(after, &again);
	if (strcmp(before, after) != 0 || strcmp(s->mark, again.mark) != 0)
		abort();
	segments_free(&again);
	buf_free(&text);
}

static void
list(char *text)
{
	struct segments s;
	size_t listed = 0, before = 0;

	if (segments_init(&s, 2500000, NULL) != 0)
		abort();
	for (const char *line = strtok(text, "\n");
	     line != NULL && segments_take_entry(&s, &listed, line) != NULL;
	     line = strtok(NULL, "\n")) {
		if (listed <= before || listed > s.n + 1 ||
		    (listed <= s.n && !s.v[listed - 1].data))
			abort();
		before = listed;
	}
	segments_free(&s);
}

int
LLVMFuzzerTestOneInput(const uint8_t *data, size_t n)
{
	char sum[CKSUM_TEXT];
	struct segments s;
	struct buf text;

	buf_init(&text, SIZE_MAX / 4);
	if (n > 0)
		buf_add(&text, data, n);
	cksum_text(sum, data, n);
	buf_puts(&text, sum);
	if (segments_read(&s, text.p, NULL) == 0)
		check(&s);
	segments_free(&s);
	list(text.p);
	buf_free(&text);
	return 0;
}
