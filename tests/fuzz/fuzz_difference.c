/* The report of a difference. What is read has a sentence, and can be written
 * and read again. */
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include "core/base/buf.h"
#include "core/model/difference.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t n);

int
LLVMFuzzerTestOneInput(const uint8_t *data, size_t n)
{
	char report[DIFFERENCE_REPORT], again[DIFFERENCE_REPORT];
	struct buf text = BUF_INIT(BUF_UNLIMITED);
	char sentence[NOTICE_TEXT];
	struct difference d;

	if (n == 0)
		return 0;
	buf_add(&text, data, n);
	if (difference_parse(&d, text.p) &&
	    (difference_describe(sentence, &d)[0] == '\0' ||
		!difference_parse(&d, difference_format(report, &d)) ||
		strcmp(difference_format(again, &d), report) != 0))
		abort();
	buf_free(&text);
	return 0;
}
