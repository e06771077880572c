/* Spans as lines, for the pipes to the database processes. */
#include "core/base/span.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "core/base/utf8.h"

int
span_format(struct buf *out, const struct span *s)
{
	const char *const texts[SPAN_TEXTS] = { s->kind, s->cluster, s->subject,
		s->name, s->state, s->text, s->data };
	char line[SPAN_TEXTS * SPAN_TEXT_MAX];
	size_t n = 0;

	for (size_t i = 0; i < SPAN_TEXTS; i++) {
		if (texts[i] != NULL)
			n += utf8_clean(line + n, SPAN_TEXT_MAX, texts[i],
			    strlen(texts[i]));
		line[n++] = '\t';
	}
	line[n - 1] = '\0';
	return buf_printf(out, "%s\t%" PRId64 "\t%" PRId64 "\n", line,
	    s->since_ms, s->seen_ms);
}

void
span_collect(void *out, const struct span *s)
{
	span_format(out, s);
}

void
span_split(const char *fields[SPAN_FIELDS], char *line)
{
	for (size_t i = 0; i < SPAN_FIELDS; i++) {
		fields[i] = line;
		line += strcspn(line, "\t");
		if (*line != '\0')
			*line++ = '\0';
	}
}

int64_t
span_number(const char *text)
{
	long long n = strtoll(text, NULL, 10);

	return n > 0 && n < INT64_C(1) << 47 ? n : 0;
}

struct span
span_of(const char *const fields[SPAN_FIELDS])
{
	return (struct span){ fields[0], fields[1], fields[2], fields[3],
		fields[4], fields[5], fields[6], span_number(fields[7]),
		span_number(fields[8]) };
}

bool
span_is(const struct span *s, const char *kind)
{
	return strcmp(s->kind, kind) == 0;
}
