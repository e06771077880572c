/* Paths inside a guest, as text and back. */
#include "core/base/guestpath.h"

#include <ctype.h>
#include <stdbool.h>
#include <stdlib.h>
#include <string.h>

#include "core/base/utf8.h"

/* A form would trim a space from the end of a name. */
static bool
is_plain(const char *s, size_t n)
{
	char clean[8];

	if (*s == '\\' || (*s == ' ' && (s[1] == '\0' || s[1] == '/')))
		return false;
	return utf8_clean(clean, sizeof clean, s, n) == n &&
	    memcmp(clean, s, n) == 0;
}

void
guestpath_put(struct buf *out, const char *bytes)
{
	size_t left = strlen(bytes), n;
	uint32_t character;

	for (; (n = utf8_decode(&character, bytes, left)) > 0; left -= n) {
		if (is_plain(bytes, n)) {
			buf_add(out, bytes, n);
		} else {
			n = 1;
			buf_printf(out, "\\x%02x", (unsigned char)*bytes);
		}
		bytes += n;
	}
}

static int
decode(char *out, const char *s, struct err *err)
{
	for (; *s != '\0'; s++, out++) {
		*out = *s;
		if (*s != '\\')
			continue;
		if (s[1] != 'x' || !isxdigit((unsigned char)s[2]) ||
		    !isxdigit((unsigned char)s[3]))
			return err_set(err, ERR_USAGE,
			    "separate directories with /, also for Windows; "
			    "a backslash in a name is \\x5c");
		*out = (char)strtol((char[]){ s[2], s[3], '\0' }, NULL, 16);
		if (*out == '\0')
			return err_set(err, ERR_USAGE, "no name has \\x00");
		s += 3;
	}
	*out = '\0';
	return 0;
}

int
guestpath_read(char out[GUESTPATH_MAX + 2], const char *text, struct err *err)
{
	char bytes[GUESTPATH_MAX + 1], *end = out, *rest;

	if (strlen(text) > GUESTPATH_MAX)
		return err_set(err, ERR_USAGE,
		    "a path has at most %d bytes; get a directory above it",
		    GUESTPATH_MAX);
	if (decode(bytes, text, err) != 0)
		return -1;
	*end = '\0';
	for (const char *part = strtok_r(bytes, "/", &rest); part != NULL;
	     part = strtok_r(NULL, "/", &rest)) {
		if (strcmp(part, "..") == 0) {
			end = end > out ? strrchr(out, '/') : out;
			*end = '\0';
		} else if (strcmp(part, ".") != 0) {
			*end++ = '/';
			end = stpcpy(end, part);
		}
	}
	if (end == out)
		strcpy(out, "/");
	return 0;
}

const char *
guestpath_name(const char *path)
{
	return path[1] != '\0' ? strrchr(path, '/') + 1 : "root";
}
