/* A generation alone would hide that two hosts have each gone on from the same
 * copy, so each generation also has a random token. */
#include "core/model/lineage.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { TOKEN_DIGITS = 8, GENERATION_DIGITS = 15 };

const char *
lineage_format(char out[LINEAGE_TEXT], const struct lineage *l)
{
	int n = snprintf(out, LINEAGE_TEXT, "%" PRId64, l->generation);

	for (size_t i = 0; i < l->n; i++)
		n += snprintf(out + n, LINEAGE_TEXT - (size_t)n, " %08" PRIx32,
		    l->tokens[i]);
	return out;
}

bool
lineage_parse(struct lineage *l, const char *text)
{
	size_t digits = strspn(text, "0123456789");

	*l = (struct lineage){ .n = 0 };
	if (digits > GENERATION_DIGITS)
		return false;
	l->generation = digits > 0 ? strtoll(text, NULL, 10) : 0;
	for (text += digits; *text == ' ' && l->n < LINEAGE_MAX;
	     text += 1 + TOKEN_DIGITS) {
		if (strspn(text + 1, "0123456789abcdef") != TOKEN_DIGITS)
			return false;
		l->tokens[l->n++] = (uint32_t)strtoul(text + 1, NULL, 16);
	}
	return *text == '\0' && (l->n == 0) == (l->generation == 0);
}

static bool
has_token(const struct lineage *l, uint32_t token)
{
	for (size_t i = 0; i < l->n; i++)
		if (l->tokens[i] == token)
			return true;
	return false;
}

static bool
are_related(const struct lineage *a, const struct lineage *b)
{
	for (size_t i = 0; i < b->n; i++)
		if (has_token(a, b->tokens[i]))
			return true;
	return false;
}

/* A full list has forgotten its oldest tokens, except the very first. Merges
 * fill it too, so half its length in generations is enough to have lost one. */
bool
lineage_follows(const struct lineage *later, const struct lineage *earlier)
{
	if (later->generation < earlier->generation)
		return false;
	return earlier->n == 0 || has_token(later, earlier->tokens[0]) ||
	    (later->n == LINEAGE_MAX && are_related(later, earlier) &&
		later->generation - earlier->generation >= LINEAGE_MAX / 2);
}

bool
lineage_outdates(const struct lineage *later, const struct lineage *earlier)
{
	return later->generation > earlier->generation &&
	    lineage_follows(later, earlier);
}

static void
add_token(struct lineage *l, const struct lineage *from, size_t i)
{
	if (i < from->n && l->n < LINEAGE_MAX && !has_token(l, from->tokens[i]))
		l->tokens[l->n++] = from->tokens[i];
}

/* Only a copy's own token keeps its place. */
static void
put_last(struct lineage *l, uint32_t token)
{
	size_t i = 0;

	while (i < l->n - 1 && l->tokens[i] != token)
		i++;
	if (i == 0)
		return;
	memmove(l->tokens + i, l->tokens + i + 1,
	    (l->n - 1 - i) * sizeof *l->tokens);
	l->tokens[l->n - 1] = token;
}

/* The newest tokens of both come first, as the last ones may be dropped. */
void
lineage_merge(struct lineage *l, const struct lineage *other)
{
	const struct lineage *newer =
	    other->generation > l->generation ? other : l;
	const struct lineage *older = newer == l ? other : l;
	struct lineage both = { .generation = newer->generation };

	for (size_t i = 0; i < LINEAGE_MAX; i++) {
		add_token(&both, newer, i);
		add_token(&both, older, i);
	}
	if (newer->n > 0)
		put_last(&both, newer->tokens[newer->n - 1]);
	*l = both;
}

void
lineage_raise(struct lineage *l, uint32_t token)
{
	if (l->n < LINEAGE_MAX)
		l->n++;
	else /* the first generation's token stays */
		l->tokens[LINEAGE_MAX - 2] = l->tokens[LINEAGE_MAX - 1];
	memmove(l->tokens + 1, l->tokens, (l->n - 1) * sizeof *l->tokens);
	l->tokens[0] = token;
	l->generation++;
}
