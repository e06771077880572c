/* The reader of the text files that users type. It does not guess an encoding:
 * only a byte order mark or a declaration makes it convert. */
#include "core/base/usertext.h"

#include <iconv.h>
#include <stdint.h>
#include <string.h>

#include "core/base/str.h"

#define UTF8_MARK "\xef\xbb\xbf"

enum { UTF8_MAX = 4 }; /* bytes of a character */

size_t
usertext_line_at(const char *text, size_t offset)
{
	size_t line = 1;

	for (size_t i = 0; i < offset; i++)
		line += text[i] == '\n';
	return line;
}

/* Returns the text in UTF-8, and sets *n to its length. */
static char *
convert(struct arena *a, char *in, size_t *n, const char *encoding,
    struct err *err)
{
	size_t space = *n * UTF8_MAX, done;
	char *text = arena_alloc(a, space + 1), *end = text;
	iconv_t converter = iconv_open("UTF-8", encoding);

	if ((intptr_t)converter == -1) {
		err_set(err, ERR_USAGE,
		    "its encoding \"%.40s\" is unknown; save it as UTF-8",
		    encoding);
		return NULL;
	}
	done = iconv(converter, &in, n, &end, &space);
	iconv_close(converter);
	*n = (size_t)(end - text);
	if (done != (size_t)-1)
		return text;
	err_set(err, ERR_USAGE, "line %zu is not valid %.40s; save it as UTF-8",
	    usertext_line_at(text, *n), encoding);
	return NULL;
}

/* A lone CR ends a line only in a file without any LF. */
static void
unify_line_ends(char *text)
{
	const bool has_lf = strchr(text, '\n') != NULL;
	char *end = text;

	for (; *text != '\0'; text++) {
		if (*text == '\r' && !has_lf)
			*end++ = '\n';
		else if (*text != '\r' || (text[1] != '\n' && text[1] != '\0'))
			*end++ = *text;
	}
	*end = '\0';
}

char *
usertext_decode(struct arena *a, const void *data, size_t n,
    const char *encoding, struct err *err)
{
	char *text = memcpy(arena_alloc(a, n + 1), n > 0 ? data : "", n);

	if (str_begins(text, "\xff\xfe") || str_begins(text, "\xfe\xff"))
		encoding = "UTF-16";
	else if (str_begins(text, UTF8_MARK) && encoding != NULL)
		encoding = "UTF-8";
	if (encoding != NULL &&
	    (text = convert(a, text, &n, encoding, err)) == NULL)
		return NULL;
	if (strlen(text) != n) {
		err_set(err, ERR_USAGE,
		    "line %zu has a NUL byte; save it as plain text in UTF-8",
		    usertext_line_at(text, strlen(text)));
		return NULL;
	}
	while (str_begins(text, UTF8_MARK))
		text += strlen(UTF8_MARK);
	unify_line_ends(text);
	return text;
}

/* Files that were joined with cat have a byte order mark in later lines. */
char *
usertext_next_line(char **rest)
{
	char *line = *rest, *end = line + strcspn(line, "\n");

	if (*line == '\0')
		return NULL;
	*rest = end + (*end == '\n');
	while (end > line && (end[-1] == ' ' || end[-1] == '\t'))
		end--;
	*end = '\0';
	line += str_begins(line, UTF8_MARK) ? strlen(UTF8_MARK) : 0;
	return line + strspn(line, " \t");
}
