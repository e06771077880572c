/* Reads the description of a site into lines. */
#include "tests/lib/siteline.h"

#include <stdio.h>

#include "core/base/str.h"
#include "core/base/units.h"
#include "tests/lib/unit.h"

enum { ADDS = -1 };

static const struct kind {
	const char *name;
	bool of_host;
	int key_words; /* by which it replaces another; or ADDS */
} kinds[] = {
	{ "cluster", false, 1 },
	{ "conf", false, ADDS },
	{ "notice", false, 2 },
	{ "saved", false, 2 },
	{ "list", false, ADDS },
	{ "is", true, 0 },
	{ "free", true, 0 },
	{ "reboots", true, 0 },
	{ "conf", true, ADDS },
	{ "pool", true, 2 },
	{ "volume", true, 1 },
	{ "mirror", true, 1 },
	{ "side", true, 1 },
	{ "vm", true, 1 },
	{ "file", true, 1 },
	{ "runs", true, 1 },
	{ "record", true, 1 },
	{ "fact", true, ADDS },
	{ "list", true, ADDS },
};

static const struct kind *
find_kind(const char *name, bool of_host)
{
	for (size_t i = 0; i < sizeof kinds / sizeof *kinds; i++)
		if (kinds[i].of_host == of_host &&
		    str_same(kinds[i].name, name))
			return &kinds[i];
	return NULL;
}

const char *
siteline_unescape(struct arena *a, const char *text)
{
	char *plain = arena_strdup(a, text), *out = plain;

	for (; *text != '\0'; text++, out++) {
		*out = *text;
		if (*text == '|')
			*out = '\t';
		if (*text == '~')
			*out = ' ';
		if (*text == '\\' && text[1] != '\0')
			*out = *++text == 'n' ? '\n' : *text;
	}
	*out = '\0';
	return plain;
}

int64_t
siteline_kb(const char *size)
{
	int64_t kb = 0;

	if (!str_same(size, "0") && units_parse_kb(&kb, size) != 0)
		fail_msg("'%s' is no size", size);
	return kb;
}

void
siteline_split(struct siteline *line, struct arena *a, const char *text)
{
	char *rest = arena_strdup(a, text), *tail = strstr(rest, "; ");

	line->text = arena_strdup(a, text);
	line->tail = tail != NULL ? tail + strlen("; ") : "";
	if (tail != NULL)
		*tail = '\0';
	line->nwords = 0;
	for (size_t i = 0; i < SITELINE_WORDS; i++) {
		line->words[i] = str_cut_word(&rest);
		line->nwords += line->words[i][0] != '\0';
	}
}

const char *
siteline_option(const struct siteline *line, const char *key, const char *usual)
{
	for (size_t i = 0; i < line->nwords; i++)
		if (str_begins(str_after(line->words[i], key), "="))
			return line->words[i] + strlen(key) + 1;
	return usual;
}

const char *
siteline_from(const struct siteline *line, size_t word)
{
	const char *s = line->text;

	for (; word > 0; word--) {
		s += strcspn(s, " ");
		s += *s == ' ';
	}
	return s;
}

const struct siteline *
sitelines_find(const struct sitelines *l, const char *host, const char *kind,
    const char *name)
{
	for (const struct siteline *o = l->v; o < l->v + l->n; o++)
		if (str_same(o->host, host) && str_same(o->kind, kind) &&
		    (name == NULL || str_same(o->words[0], name)))
			return o;
	return NULL;
}

static bool
replaces(const struct siteline *line, const struct siteline *old, int key_words)
{
	bool same = key_words != ADDS && str_same(line->host, old->host) &&
	    str_same(line->kind, old->kind);

	for (int i = 0; i < key_words; i++)
		same &= str_same(line->words[i], old->words[i]);
	return same;
}

static void
add_line(struct sitelines *l, const char *host, const char *name,
    const char *text)
{
	const struct kind *kind = find_kind(name, host[0] != '\0');
	struct siteline line = { .host = host, .kind = name };
	char whole[1024];
	size_t at = 0;

	snprintf(whole, sizeof whole, "%s%s%s %s", host,
	    host[0] != '\0' ? " " : "", name, text);
	if (kind == NULL)
		fail_msg("unknown line: %s", whole);
	line.whole = arena_strdup(&l->mem, whole);
	siteline_split(&line, &l->mem, text);
	while (at < l->n && !replaces(&line, &l->v[at], kind->key_words))
		at++;
	assert_true(at < SITELINES_MAX);
	l->v[at] = line;
	l->n += at == l->n;
}

static void
drop_lines(struct sitelines *l, const char *start)
{
	size_t n = 0;

	for (size_t i = 0; i < l->n; i++)
		if (!str_begins(l->v[i].whole, start))
			l->v[n++] = l->v[i];
	if (n == l->n)
		fail_msg("no line begins with: %s", start);
	l->n = n;
}

static void
take_line(struct sitelines *l, char *rest)
{
	char *first = arena_strdup(&l->mem, str_cut_word(&rest));

	if (str_same(first, "without")) {
		drop_lines(l, rest);
	} else if (find_kind(first, false) != NULL) {
		add_line(l, "", first, rest);
	} else {
		const char *kind = str_cut_word(&rest), *host;

		while ((host = strtok_r(first, ",", &first)) != NULL)
			add_line(l, host, kind, rest);
	}
}

void
sitelines_add(struct sitelines *l, const char *description)
{
	char *rest = arena_strdup(&l->mem, description), *line;

	while ((line = strtok_r(rest, "\n", &rest)) != NULL)
		take_line(l, line + strspn(line, "\t"));
}
