/* Names and patterns. Names are sorted, so a pattern only looks at those that
 * begin as it does: rules are matched once for 20,000 VMs, whenever something is
 * planned. */
#include "core/base/globs.h"

#include <fnmatch.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "core/base/bisect.h"

static const char special[] = "*?[\\";

static int
by_name(const void *x, const void *y)
{
	const struct globs_name *a = x, *b = y;
	int c = strcmp(a->name, b->name);

	return c != 0 ? c : (a->id > b->id) - (a->id < b->id);
}

void
globs_sort(struct globs *g)
{
	if (g->n > 1)
		qsort(g->v, g->n, sizeof *g->v, by_name);
}

bool
globs_is_pattern(const char *word)
{
	return word[strcspn(word, special)] != '\0';
}

static void
begin(struct globs_scan *s, const struct globs *g, const char *word,
    const char *wild)
{
	s->in = g;
	snprintf(s->word, sizeof s->word, "%s", word);
	s->prefix = strcspn(s->word, wild);
	s->plain = s->word[s->prefix] == '\0';
	s->any = strcmp(s->word + s->prefix, "*") == 0;
	BISECT(s->at, g->n, strncmp(g->v[s->at].name, s->word, s->prefix) < 0);
}

void
globs_begin(struct globs_scan *s, const struct globs *g, const char *word)
{
	begin(s, g, word, special);
}

void
globs_begin_name(struct globs_scan *s, const struct globs *g,
    const char *name)
{
	begin(s, g, name, "");
}

const struct globs_name *
globs_next(struct globs_scan *s)
{
	while (s->at < s->in->n) {
		const struct globs_name *x = &s->in->v[s->at++];

		/* A plain name is the first of those that begin with it. */
		if (strncmp(x->name, s->word, s->prefix) != 0 ||
		    (s->plain && x->name[s->prefix] != '\0'))
			break;
		if (s->plain || s->any || fnmatch(s->word, x->name, 0) == 0)
			return x;
	}
	s->at = s->in->n;
	return NULL;
}

bool
globs_word(const char **list, char word[GLOBS_WORD])
{
	const char *s = *list != NULL ? *list + strspn(*list, " ") : "";
	size_t n = strcspn(s, " "), kept = n < GLOBS_WORD ? n : GLOBS_WORD - 1;

	memcpy(word, s, kept);
	word[kept] = '\0';
	if (*list != NULL)
		*list = s + n;
	return n > 0;
}

bool
globs_begin_next(struct globs_scan *s, const struct globs *g,
    const char **list)
{
	char word[GLOBS_WORD];

	if (!globs_word(list, word))
		return false;
	globs_begin(s, g, word);
	return true;
}

bool
globs_fits(const char *word, const char *name)
{
	if (!globs_is_pattern(word))
		return strcmp(word, name) == 0;
	return strcmp(word, "*") == 0 || fnmatch(word, name, 0) == 0;
}

bool
globs_match(const char *list, const char *name)
{
	char word[GLOBS_WORD];

	while (globs_word(&list, word))
		if (globs_fits(word, name))
			return true;
	return false;
}

bool
globs_covers(const char *a, const char *b)
{
	if (strcmp(a, b) == 0)
		return true;
	return (strpbrk(a, "?[\\") == NULL || !globs_is_pattern(b)) &&
	    globs_fits(a, b);
}
