/* Splits a comma-separated list that a user has typed. */
#include "tui/call/commas.h"

#include <string.h>

#include "core/base/mem.h"

static size_t
item_length(const char *s)
{
	bool in_set = false;
	size_t n = 0;

	for (; s[n] != '\0' && (s[n] != ',' || in_set); n++)
		in_set = s[n] == '[' || (in_set && s[n] != ']');
	return n;
}

void
commas_split(struct words *out, const char *list)
{
	while (*(list += strspn(list, ", ")) != '\0') {
		size_t n = item_length(list);
		char *item;

		while (list[n - 1] == ' ')
			n--;
		item = x_strndup(list, n);
		words_append(out, item);
		x_free(item);
		list += n;
	}
}

bool
commas_has_names(const char *word)
{
	return word[item_length(word)] == ',' &&
	    strpbrk(word, ":=<>") == NULL && word[strspn(word, ", ")] != '\0';
}
