/* Names that a configuration defines, sorted, because a simulated world may have
 * 20,000 of them. */
#include "core/validate/conf_names.h"

#include <stdlib.h>
#include <string.h>

#include "core/base/mem.h"
#include "core/base/suggest.h"

static int
by_name(const void *a, const void *b)
{
	const struct conf_name *x = a, *y = b;
	int c = strcmp(x->name, y->name);

	return c != 0 ? c : (x->index > y->index) - (x->index < y->index);
}

static int
by_name_only(const void *a, const void *b)
{
	return strcmp(((const struct conf_name *)a)->name,
	    ((const struct conf_name *)b)->name);
}

void
conf_names_init(struct conf_names *t, const char *what, size_t most)
{
	*t = (struct conf_names){ .what = what,
		.v = x_calloc(most, sizeof *t->v) };
}

void
conf_names_free(struct conf_names *t)
{
	x_free(t->v);
	*t = (struct conf_names){ .v = NULL };
}

void
conf_names_add(struct conf_names *t, const char *name, const char *file,
    int line)
{
	size_t index = t->seen++;

	if (*name != '\0')
		t->v[t->n++] = (struct conf_name){ name, file, line, index };
}

const struct conf_name *
conf_names_find(const struct conf_names *t, const char *name)
{
	struct conf_name key = { .name = name };

	if (t->n == 0)
		return NULL;
	return bsearch(&key, t->v, t->n, sizeof key, by_name_only);
}

static void
suggest(const struct conf_names *t, const char *word, char *text, size_t size)
{
	struct suggest s;

	suggest_start(&s, word);
	for (size_t i = 0; i < t->n; i++)
		suggest_offer(&s, t->v[i].name);
	suggest_text(&s, text, size);
}

void
conf_names_done(struct conf_names *t, struct conf_errors *errs)
{
	if (t->n > 1)
		qsort(t->v, t->n, sizeof *t->v, by_name);
	for (size_t i = 1, first = 0; i < t->n; i++) {
		if (strcmp(t->v[i].name, t->v[first].name) != 0) {
			first = i;
			continue;
		}
		conf_errors_add(errs, t->v[i].file, t->v[i].line,
		    "%s \"%s\" is defined twice, first in %s:%d", t->what,
		    t->v[i].name,
		    t->v[first].file != NULL ? t->v[first].file : "generate",
		    t->v[first].line);
	}
}

bool
conf_names_refer(struct conf_errors *errs, const struct conf_names *t,
    const char *name, const char *file, int line, const char *who)
{
	char hint[128];

	if (name == NULL || *name == '\0' || conf_names_find(t, name) != NULL)
		return true;
	suggest(t, name, hint, sizeof hint);
	conf_errors_add(errs, file, line, "%s names %s \"%s\", which is not "
	    "defined%s", who, t->what, name, hint);
	return false;
}
