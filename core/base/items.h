#ifndef CORE_ITEMS_H
#define CORE_ITEMS_H

/* Lists such as "a,b" or "yes|no". */

#include <stdbool.h>
#include <string.h>
#include <strings.h>

/* Returns the item after this one; after the last, the list's end. */
static inline const char *
items_next(const char *item, const char *separators)
{
	item += strcspn(item, separators);
	return item + (*item != '\0');
}

/* Whether the word's first n bytes are an item of the list, in any case. */
static inline bool
items_has(const char *list, const char *separators, const char *word, size_t n)
{
	for (; *list != '\0'; list = items_next(list, separators))
		if (strcspn(list, separators) == n &&
		    strncasecmp(list, word, n) == 0)
			return true;
	return false;
}

#endif
