#ifndef CORE_STR_H
#define CORE_STR_H

#include <stdbool.h>
#include <string.h>
#include <strings.h>

/* NULL is the same only as NULL. */
static inline bool
str_same(const char *a, const char *b)
{
	return a == b || (a != NULL && b != NULL && strcmp(a, b) == 0);
}

/* The rest of the text after its prefix; NULL if it has another. */
static inline const char *
str_after(const char *text, const char *prefix)
{
	size_t n = strlen(prefix);

	return strncmp(text, prefix, n) == 0 ? text + n : NULL;
}

/* False for a text of NULL. */
static inline bool
str_begins(const char *text, const char *prefix)
{
	return text != NULL && str_after(text, prefix) != NULL;
}

/* After the last line, the text's end. */
static inline const char *
str_next_line(const char *line)
{
	line += strcspn(line, "\n");
	return line + (*line == '\n');
}

static inline const char *
str_base_name(const char *path)
{
	const char *slash = strrchr(path, '/');

	return slash != NULL ? slash + 1 : path;
}

/* Cuts the text at its first blank, and moves *rest behind that. */
static inline const char *
str_cut_word(char **rest)
{
	char *word = *rest;

	*rest += strcspn(word, " ");
	if (**rest != '\0')
		*(*rest)++ = '\0';
	return word;
}

/* After the last word, the text's end. */
static inline const char *
str_next_word(const char *word)
{
	word += strcspn(word, " ");
	return word + (*word == ' ');
}

static inline bool
str_begins_in_any_case(const char *text, const char *prefix)
{
	return strncasecmp(text, prefix, strlen(prefix)) == 0;
}

/* Whether the text before `at` ends with that lead, in any case. */
static inline bool
str_follows(const char *text, const char *at, const char *lead)
{
	size_t n = strlen(lead);

	return (size_t)(at - text) >= n && strncasecmp(at - n, lead, n) == 0;
}

/* What follows the key and the mark, as in " key = value"; NULL if the text
 * begins with others. */
static inline const char *
str_value_of(const char *text, const char *key, char mark)
{
	const char *s = str_after(text + strspn(text, " \t"), key);

	if (s == NULL)
		return NULL;
	s += strspn(s, " \t");
	return *s == mark ? s + 1 + strspn(s + 1, " \t") : NULL;
}

/* For qsort, of an array of strings. */
static inline int
str_compare(const void *a, const void *b)
{
	return strcmp(*(const char *const *)a, *(const char *const *)b);
}

#endif
