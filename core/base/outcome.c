/* Compares the outcomes of two attempts. */
#include "core/base/outcome.h"

#include <ctype.h>

static bool
is_in_word(char c)
{
	return isalnum((unsigned char)c) || c == '-' || c == '_';
}

static const char *
skip_figure(const char *s)
{
	while (isalnum((unsigned char)*s) ||
	    (*s == '.' && isdigit((unsigned char)s[1])))
		s++;
	return s;
}

bool
outcome_is_same(const char *a, const char *b)
{
	bool in_word = false;

	for (;; a++, b++) {
		if (!in_word && isdigit((unsigned char)*a) &&
		    isdigit((unsigned char)*b)) {
			a = skip_figure(a);
			b = skip_figure(b);
		}
		if (*a != *b || *a == '\0')
			return *a == *b;
		in_word = is_in_word(*a);
	}
}
