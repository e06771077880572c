/* Ranks the palette's entries for a typed text.
 *
 * Both sides are cut into terms: in lower case, in the singular, and without
 * fillers. A typed term matches itself, a term of the same meaning, its stem,
 * or a term that it begins. An entry is a hit if it matches every typed term,
 * and a better one if they make up one of its names. */
#include "tui/views/palette_search.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "core/base/str.h"
#include "core/base/suggest.h"
#include "tui/views/palette_words.h"

enum { TERM_MAX = 64, TERMS_MAX = 40, TYPED_MAX = 6 };

enum {
	SCORE_SAME = 100,
	SCORE_MEANING = 80,
	SCORE_STEM = 75,
	SCORE_PREFIX = 60,
	BONUS_CALLING = 45,
	BONUS_NAME = 40,
};

static const int standing_bonus[STANDINGS] = {
	[STANDING_EVERYDAY] = 29,
	[STANDING_ROW] = 25,
	[STANDING_ROW_RARE] = 21,
	[STANDING_UNFIT] = 21,
	[STANDING_OTHER] = 18,
	[STANDING_OTHER_RARE] = 15,
	[STANDING_SETTING] = 5,
	[STANDING_SHELL] = 0,
};

struct palette_text {
	struct palette_text *next;
	enum palette_way way;
	uint64_t
	    initials; /* of its terms, which rules most texts out at once */
	size_t n;
	const char *terms[];
};

struct typed_term {
	char text[TERM_MAX];
	struct words same; /* terms of the same meaning */
	uint64_t initials; /* of all these */
};

struct typed {
	struct typed_term v[TYPED_MAX];
	size_t n;
};

/* --- Terms --- */

static bool
is_among(const char *const *list, const char *term)
{
	for (; *list != NULL; list++)
		if ((*list)[0] == term[0] && strcmp(*list, term) == 0)
			return true;
	return false;
}

static uint64_t
initial_of(const char *term)
{
	return UINT64_C(1) << ((unsigned char)term[0] % 64);
}

static bool
is_letter(char c)
{
	return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') ||
	    (c >= '0' && c <= '9') || (unsigned char)c > 0x7f;
}

/* Of a word that ends in s: "disks" and "vcpus", but not "status" or "dns". */
static bool
is_plural(const char *word, size_t n)
{
	return (n > 3 && word[n - 2] != 's' && word[n - 2] != 'u') ||
	    strcmp(word, "vms") == 0 || strcmp(word + n - 3, "pus") == 0;
}

/* Takes the next word before `end` off the text; false if there is none. */
static bool
take_word(char out[TERM_MAX], const char **text, const char *end)
{
	const char *s = *text;
	size_t n = 0;

	while (s < end && !is_letter(*s))
		s++;
	for (; s < end && (is_letter(*s) || *s == '\''); s++)
		if (*s != '\'' && n + 1 < TERM_MAX)
			out[n++] = (char)tolower((unsigned char)*s);
	out[n] = '\0';
	if (n > 2 && out[n - 1] == 's' && is_plural(out, n))
		out[n - 1] = '\0';
	*text = s;
	return n > 0;
}

/* As take_word, but "shut down" is one term. A filler counts only if nothing
 * follows it, since it may be the start of a word. */
static bool
take_term(char out[TERM_MAX], const char **text, const char *end)
{
	char next[TERM_MAX], both[2 * TERM_MAX];

	while (take_word(out, text, end)) {
		const char *after = *text;

		if (!take_word(next, &after, end))
			return true;
		strcpy(stpcpy(both, out), next);
		if (is_among(palette_compounds, both)) {
			strcpy(out, both);
			*text = after;
			return true;
		}
		if (!is_among(palette_fillers, out))
			return true;
	}
	return false;
}

static void
add_text(struct palette *p, struct palette_entry *e, enum palette_way way,
    const char *text, const char *end)
{
	const char *terms[TERMS_MAX];
	struct palette_text *t;
	char term[TERM_MAX];
	size_t n = 0;

	while (n < TERMS_MAX && take_term(term, &text, end))
		terms[n++] = arena_strdup(&p->mem, term);
	t = arena_alloc(&p->mem, sizeof *t + n * sizeof *terms);
	t->next = e->texts;
	t->way = way;
	t->n = n;
	for (size_t i = 0; i < n; i++) {
		t->terms[i] = terms[i];
		t->initials |= initial_of(terms[i]);
	}
	e->texts = t;
}

void
palette_search_by(struct palette *p, struct palette_entry *e,
    enum palette_way way, const char *text)
{
	while (text != NULL && *text != '\0') {
		const char *end =
		    text + strcspn(text, way == FOUND_BY_CALLING ? "," : "");

		add_text(p, e, way, text, end);
		text = end + (*end == ',');
	}
}

/* --- What was typed --- */

static bool
has_term(const char *text, const char *wanted)
{
	const char *end = text + strlen(text);
	char term[TERM_MAX];

	while (take_word(term, &text, end))
		if (strcmp(term, wanted) == 0)
			return true;
	return false;
}

static void
add_terms(struct words *out, const char *text)
{
	const char *end = text + strlen(text);
	char term[TERM_MAX];

	while (take_word(term, &text, end))
		if (!is_among(palette_homonyms, term))
			words_append(out, term);
}

static void
add_groups(struct words *out, const char *const *groups, const char *term)
{
	for (; *groups != NULL; groups++)
		if (term == NULL ||
		    (strstr(*groups, term) != NULL && has_term(*groups, term)))
			add_terms(out, *groups);
}

static void
set_term(const struct palette *p, struct typed_term *t, const char *text)
{
	const struct noun *noun = noun_called(p->nouns, text);

	snprintf(t->text, sizeof t->text, "%s", text);
	words_free(&t->same);
	add_groups(&t->same, noun_same_verbs, text);
	add_groups(&t->same, palette_same_words, text);
	if (noun != NULL)
		words_append(&t->same, noun->name);
	t->initials = initial_of(text);
	for (size_t i = 0; i < t->same.n; i++)
		t->initials |= initial_of(t->same.v[i]);
}

/* Whether it is "migration" for "migrate", or "stopped" for "stop". */
static bool
has_stem(const char *typed, const char *term)
{
	static const char *const endings[] = { "ing", "ed", "d", "ion", "ation",
		"ping", "ped", "ment", "y", NULL };
	size_t n = 0;

	while (typed[n] != '\0' && typed[n] == term[n])
		n++;
	return n >= 4 && (term[n] == '\0' || term[n + 1] == '\0') &&
	    is_among(endings, typed + n);
}

/* --- Scores --- */

static int
score_term(const struct typed_term *t, const char *term)
{
	if (t->text[0] == term[0] && strcmp(t->text, term) == 0)
		return SCORE_SAME;
	for (size_t i = 0; i < t->same.n; i++)
		if (t->same.v[i][0] == term[0] &&
		    strcmp(t->same.v[i], term) == 0)
			return SCORE_MEANING;
	if (t->text[0] != term[0])
		return 0;
	if (has_stem(t->text, term))
		return SCORE_STEM;
	return str_begins(term, t->text) ? SCORE_PREFIX : 0;
}

static int
higher(int a, int b)
{
	return a > b ? a : b;
}

static int
score_text(const struct typed_term *t, const struct palette_text *text)
{
	int best = 0;

	for (size_t i = 0; i < text->n; i++)
		best = higher(best, score_term(t, text->terms[i]));
	return text->way == FOUND_BY_HELP ? best / 2 : best;
}

static int
score_anywhere(const struct typed_term *t, const struct palette_entry *e)
{
	int best = 0;

	for (const struct palette_text *x = e->texts; x != NULL; x = x->next)
		if ((x->initials & t->initials) != 0)
			best = higher(best, score_text(t, x));
	return best;
}

static bool
was_typed(const struct typed *typed, const char *term)
{
	for (size_t i = 0; i < typed->n; i++)
		if (score_term(&typed->v[i], term) > 0)
			return true;
	return false;
}

/* 0 unless the typed terms make up that name. Either may lack "vm", and the row
 * supplies its own noun. */
static int
score_name(const struct typed *typed, const struct palette_text *name,
    const char *noun)
{
	int sum = 0, n = 0;

	for (size_t i = 0; i < name->n; i++)
		if (!was_typed(typed, name->terms[i]) &&
		    strcmp(name->terms[i], "vm") != 0 &&
		    !str_same(name->terms[i], noun))
			return 0;
	for (size_t i = 0; i < typed->n; i++) {
		int score = score_text(&typed->v[i], name);

		if (score == 0 &&
		    score_term(&typed->v[i], "vm") < SCORE_MEANING)
			return 0;
		sum += score;
		n += score > 0;
	}
	if (n == 0)
		return 0;
	return sum / n +
	    (name->way == FOUND_BY_CALLING ? BONUS_CALLING : BONUS_NAME);
}

/* Adds the entry to the hits, if it lacks at most that many of the terms. */
static void
try_entry(struct palette *p, size_t entry, const struct typed *typed,
    size_t may_lack)
{
	const struct palette_entry *e = &p->all[entry];
	struct palette_hit hit = { .entry = entry };
	struct typed found; /* it borrows */

	found.n = 0;
	for (size_t i = 0; i < typed->n; i++) {
		int score = score_anywhere(&typed->v[i], e);

		if (score > 0)
			found.v[found.n++] = typed->v[i];
		else if (i + 1 - found.n > may_lack)
			return;
		hit.score += score;
		hit.is_weak |= score < SCORE_PREFIX;
	}
	if (found.n == 0)
		return;
	hit.score /= (int)found.n;
	for (const struct palette_text *x = e->texts; x != NULL; x = x->next)
		if (x->way <= FOUND_BY_NAME)
			hit.score =
			    higher(hit.score, score_name(&found, x, p->noun));
	hit.score += standing_bonus[e->standing];
	p->hits[p->nhits++] = hit;
}

static int
compare_hits(const void *one, const void *other)
{
	const struct palette_hit *a = one, *b = other;

	if (a->score != b->score)
		return a->score > b->score ? -1 : 1;
	return a->entry < b->entry ? -1 : a->entry > b->entry;
}

/* --- Typos --- */

static bool
is_known(const struct palette *p, const struct typed_term *t)
{
	for (size_t i = 0; i < p->n; i++)
		if (score_anywhere(t, &p->all[i]) > 0)
			return true;
	return false;
}

static void
offer_terms(struct suggest *s, const struct palette_entry *e)
{
	for (const struct palette_text *x = e->texts; x != NULL; x = x->next)
		for (size_t i = 0; x->way != FOUND_BY_HELP && i < x->n; i++)
			suggest_offer(s, x->terms[i]);
}

/* Replaces a term that finds nothing with the nearest one, and returns whether
 * it did. A digit is never a typo: web3 is not web1. */
static bool
correct(const struct palette *p, struct typed_term *t)
{
	struct words others = { 0 };
	struct suggest s;

	if (strlen(t->text) < 4 || strpbrk(t->text, "0123456789") != NULL ||
	    is_known(p, t))
		return false;
	suggest_start(&s, t->text);
	for (size_t i = 0; i < p->n; i++)
		offer_terms(&s, &p->all[i]);
	add_groups(&others, noun_same_verbs, NULL);
	add_groups(&others, palette_same_words, NULL);
	for (size_t i = 0; i < others.n; i++)
		suggest_offer(&s, others.v[i]);
	if (s.best != NULL)
		set_term(p, t, s.best);
	words_free(&others);
	return s.best != NULL;
}

/* --- The search --- */

static void
list_row(struct palette *p)
{
	for (size_t i = 0; i < p->n; i++)
		if (p->all[i].standing <= STANDING_ROW_RARE)
			p->hits[p->nhits++] = (struct palette_hit){ .entry = i,
				.score = standing_bonus[p->all[i].standing] };
}

static void
try_all(struct palette *p, const struct typed *typed, size_t may_lack)
{
	for (size_t i = 0; i < p->n; i++)
		try_entry(p, i, typed, may_lack);
}

/* As typed, else without typos, else with up to half of the terms left out. */
static void
find(struct palette *p, struct typed *typed)
{
	try_all(p, typed, 0);
	for (size_t i = 0; p->nhits == 0 && i < typed->n; i++)
		p->is_corrected |= correct(p, &typed->v[i]);
	if (p->is_corrected)
		try_all(p, typed, 0);
	for (size_t lack = 1; p->nhits == 0 && lack <= typed->n / 2; lack++) {
		try_all(p, typed, lack);
		p->is_partial = true;
	}
}

void
palette_search(struct palette *p, const char *text)
{
	const char *end = text + strlen(text);
	struct typed typed = { .n = 0 };
	char term[TERM_MAX];

	p->nhits = 0;
	p->is_corrected = p->is_partial = false;
	if (text[strspn(text, " ")] == '\0')
		list_row(p);
	if (noun_called(p->nouns, text) != NULL &&
	    end[-1] == 's') /* "snapshots" */
		set_term(p, &typed.v[typed.n++], "list");
	while (typed.n < TYPED_MAX && take_term(term, &text, end))
		set_term(p, &typed.v[typed.n++], term);
	if (!take_word(term, &text, end)) /* else it is too long */
		find(p, &typed);
	if (p->nhits > 0)
		qsort(p->hits, p->nhits, sizeof *p->hits, compare_hits);
	for (size_t i = 0; i < typed.n; i++)
		words_free(&typed.v[i].same);
}
