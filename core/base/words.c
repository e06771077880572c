/* Puts a list of names into words. */
#include "core/base/words.h"

#include <limits.h>
#include <stdio.h>

#include "core/base/buf.h"

void
words_list_add(struct words_list *list, const char *name)
{
	if (list->n < WORDS_MOST)
		list->first[list->n] = name;
	list->n++;
}

static void
put_cut(struct buf *out, const struct words_list *list, int name_max)
{
	const size_t named = words_named(list->n);

	for (size_t i = 0; i < named; i++)
		buf_printf(out, "%s%.*s", words_between(i, list->n), name_max,
		    list->first[i]);
	if (named < list->n)
		buf_printf(out, " and %zu more", list->n - named);
}

void
words_put(struct buf *out, const struct words_list *list)
{
	put_cut(out, list, INT_MAX);
}

/* Long names are cut, so that the end of the list fits too. */
const char *
words_text(char *out, size_t size, const struct words_list *list)
{
	enum { NAME_SHOWN = 60 };
	struct buf text = BUF_INIT(BUF_UNLIMITED);

	put_cut(&text, list, NAME_SHOWN);
	snprintf(out, size, "%s", text.len > 0 ? text.p : "");
	buf_free(&text);
	return out;
}
