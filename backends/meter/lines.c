/* Lines, paths and words of the meter's input. */
#include "backends/meter/lines.h"

#include <stdlib.h>

#include "backends/os/scan.h"
#include "core/base/str.h"
#include "core/base/utf8.h"
#include "core/xen/obs.h"

char **
lines_split(struct arena *a, const char *text, size_t n, size_t *count)
{
	char **lines = arena_array(a, scan_count_lines(text, n), sizeof *lines);
	char raw[OBS_TEXT_MAX + 1], clean[OBS_TEXT_MAX + 1];
	const char *line;
	size_t len;

	*count = 0;
	while (scan_line(&text, &n, &line, &len)) {
		bool is_plain = true;

		len = len < sizeof raw ? len : sizeof raw - 1;
		for (size_t i = 0; i < len; i++) {
			raw[i] = line[i] == '\t' ? ' ' : line[i];
			is_plain &= raw[i] >= ' ' && raw[i] <= '~';
		}
		if (!is_plain)
			len = utf8_clean(clean, sizeof clean, raw, len);
		lines[(*count)++] =
		    arena_strndup(a, is_plain ? raw : clean, len);
	}
	return lines;
}

bool
lines_match(char *line, const char *pattern, char *parts[LINES_PARTS])
{
	char *ends[LINES_PARTS];
	size_t n = 0;

	for (; *pattern != '\0'; pattern++) {
		if (*pattern == '*') {
			const char stops[] = { '/', pattern[1], '\0' };

			parts[n] = line;
			line += strcspn(line, stops);
			ends[n++] = line;
		} else if (*line++ != *pattern) {
			return false;
		}
	}
	parts[n] = line;
	while (n > 0)
		*ends[--n] = '\0';
	return true;
}

size_t
lines_words(char *text, char **words, size_t max)
{
	size_t n = 0;

	while (n < max && *(text += strspn(text, " ")) != '\0') {
		words[n++] = text;
		str_cut_word(&text);
	}
	return n;
}

bool
lines_number(const char *word, int64_t *out)
{
	return scan_number(word, strlen(word), out);
}

void
lines_sort(void *v, size_t n, size_t size)
{
	if (n > 1)
		qsort(v, n, size, str_compare);
}

void *
lines_find(const char *name, void *v, size_t n, size_t size)
{
	return n > 0 ? bsearch(&name, v, n, size, str_compare) : NULL;
}
