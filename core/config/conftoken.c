/* Finds where libconfig's tokens end. It takes any bytes. */
#include "core/config/conftoken.h"

#include <string.h>

#define BLANKS      " \t\r\n\f"
#define PUNCTUATION "{}()[],;=:"

static bool
is_among(char c, const char *set)
{
	return c != '\0' && strchr(set, c) != NULL;
}

static bool
begins(const char *s, size_t n, const char *start)
{
	return n >= strlen(start) && memcmp(s, start, strlen(start)) == 0;
}

/* Returns the first place from `at` on that has one of those characters, or n.
 */
static size_t
find(const char *s, size_t n, size_t at, const char *set)
{
	while (at < n && !is_among(s[at], set))
		at++;
	return at;
}

static struct conftoken
long_comment(const char *s, size_t n)
{
	for (size_t at = 2; at < n; at++)
		if (begins(s + at, n - at, "*/"))
			return (struct conftoken){ CONFTOKEN_COMMENT, at + 2,
				false };
	return (struct conftoken){ CONFTOKEN_COMMENT, n, true };
}

/* It must end on its line. */
static struct conftoken
string(const char *s, size_t n)
{
	size_t at = 1;

	while (at < n && s[at] != '"' && s[at] != '\n')
		at += s[at] == '\\' && at + 1 < n && s[at + 1] != '\n' ? 2 : 1;
	if (!begins(s + at, n - at, "\""))
		return (struct conftoken){ CONFTOKEN_STRING, at, true };
	return (struct conftoken){ CONFTOKEN_STRING, at + 1, false };
}

/* The file's name has no escapes. */
static struct conftoken
include(const char *s, size_t n)
{
	const struct conftoken broken = { CONFTOKEN_INCLUDE, 1, true };
	size_t at = strlen("@include");

	if (!begins(s, n, "@include"))
		return broken;
	while (at < n && is_among(s[at], " \t"))
		at++;
	if (!begins(s + at, n - at, "\""))
		return broken;
	for (at++; at < n && (unsigned char)s[at] >= ' '; at++)
		if (s[at] == '"')
			return (struct conftoken){ CONFTOKEN_INCLUDE, at + 1,
				false };
	return broken;
}

struct conftoken
conftoken_first(const char *s, size_t n)
{
	if (is_among(*s, BLANKS))
		return (struct conftoken){ CONFTOKEN_BLANK, 1, false };
	if (is_among(*s, PUNCTUATION))
		return (struct conftoken){ CONFTOKEN_PUNCTUATION, 1, false };
	if (*s == '#' || begins(s, n, "//"))
		return (struct conftoken){ CONFTOKEN_COMMENT,
			find(s, n, 1, "\n"), false };
	if (begins(s, n, "/*"))
		return long_comment(s, n);
	if (*s == '"')
		return string(s, n);
	if (*s == '@')
		return include(s, n);
	return (struct conftoken){ CONFTOKEN_WORD,
		find(s, n, 1, PUNCTUATION BLANKS "\"#/@"), false };
}

size_t
conftoken_mark(const char *s, size_t n)
{
	return begins(s, n, "\xef\xbb\xbf") ? 3 : 0;
}
