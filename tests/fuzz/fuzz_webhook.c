/* Any bytes as a webhook's URL and as its message. */
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/monitor/notify_text.h"
#include "core/monitor/webhook.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t n);

int
LLVMFuzzerTestOneInput(const uint8_t *data, size_t n)
{
	char *s = x_strndup((const char *)data, n);
	const struct notification note = { "alarm", "alarm", "service", "c", s,
		"", "", "", s, .next = s };
	const struct notify_style style = { 2000, ~0U, true };
	struct buf request = BUF_INIT(BUF_UNLIMITED);
	struct arena mem = { NULL };

	x_free(weburl_mask(s));
	if (strlen(notify_text_message(&mem, &note, style)) > style.max)
		abort();
	/* No text becomes an option of curl. */
	webhook_put_post(&request, s, &note);
	for (const char *line = str_next_line(request.p); *line != '\0';
	     line = str_next_line(line))
		if (!str_begins(line, "header = \"") &&
		    !str_begins(line, "data-raw = \""))
			abort();
	buf_free(&request);
	arena_free(&mem);
	x_free(s);
	return 0;
}
