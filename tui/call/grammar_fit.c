/* Puts a line's arguments into a phrase's command line, and judges whether they
 * suit it. Errors in options are left to the command's own parser. */
#include "tui/call/grammar_fit.h"

#include <string.h>

#include "core/base/buf.h"
#include "core/base/globs.h"
#include "core/base/items.h"

enum { SLOTS = 4 };

/* An operand of a phrase. */
struct slot {
	char name[GLOBS_WORD]; /* "MAC|NUMBER" */
	bool is_optional;
	const char *value; /* or NULL */
};

/* A line's arguments, sorted. */
struct arguments {
	struct slot slots[SLOTS];
	size_t nslots;
	struct words operands, options;
	size_t strange;
	const char *strange_with_value; /* the first that seems to have one */
};

/* --- Sorting the arguments --- */

static void
add_slots(struct arguments *a, const struct phrase *p)
{
	char usage[GRAMMAR_TEXT], word[GLOBS_WORD];

	for (const char *rest = grammar_operands(usage, p);
	     a->nslots < SLOTS && globs_word(&rest, word);) {
		struct slot *s = &a->slots[a->nslots++];

		s->is_optional = word[0] == '[';
		word[strcspn(word, "]")] = '\0';
		strncat(s->name, word + s->is_optional, sizeof s->name - 1);
	}
}

/* The operand that an option names, as --size does SIZE; or NULL. */
static struct slot *
slot_of_option(struct arguments *a, const char *option)
{
	size_t n = strcspn(option, "=");

	if (strncmp(option, "--", 2) != 0)
		return NULL;
	for (struct slot *s = a->slots; s < a->slots + a->nslots; s++)
		if (s->value == NULL &&
		    items_has(s->name, "|", option + 2, n - 2))
			return s;
	return NULL;
}

/* Returns whether the option has taken the next word, which may be NULL. */
static bool
sort_option(struct arguments *a, const struct verb *v, const char *word,
    const char *next)
{
	const char *equals = strchr(word, '=');
	const struct verb_option *o = verb_find_option(v, word);
	struct slot *s = slot_of_option(a, word);
	bool is_programs = globs_match(GRAMMAR_PROGRAM_VALUES, word);
	bool has_value = o != NULL ? o->value != NULL : is_programs;

	if (s != NULL && (equals != NULL || next != NULL)) {
		s->value = equals != NULL ? equals + 1 : next;
		return equals == NULL;
	}
	words_append(&a->options, word);
	a->strange += o == NULL && !is_programs;
	if (next == NULL || equals != NULL)
		return false;
	if (has_value)
		words_append(&a->options, next);
	else if (o == NULL && next[0] != '-' && a->strange_with_value == NULL)
		a->strange_with_value = word;
	return has_value;
}

static void
sort_arguments(struct arguments *a, const struct verb *v, char *const *words,
    size_t n)
{
	bool has_options = !v->raw;

	for (size_t i = 0; i < n; i++)
		if (!has_options || words[i][0] != '-' || words[i][1] == '\0')
			words_append(&a->operands, words[i]);
		else if (strcmp(words[i], "--") == 0)
			has_options = false;
		else
			i += sort_option(a, v, words[i],
			    i + 1 < n ? words[i + 1] : NULL);
}

static void
free_arguments(struct arguments *a)
{
	words_free(&a->operands);
	words_free(&a->options);
}

/* --- Filling a phrase --- */

static size_t
count_required(const struct arguments *a)
{
	size_t n = 0;

	for (size_t i = 0; i < a->nslots; i++)
		n += !a->slots[i].is_optional && a->slots[i].value == NULL;
	return n;
}

/* Optional slots get what the others leave over. */
static int
fill_slots(struct arguments *a, struct err *err)
{
	size_t next = 0;

	for (struct slot *s = a->slots; s < a->slots + a->nslots; s++) {
		size_t left = a->operands.n - next;

		if (s->value != NULL ||
		    (s->is_optional && left <= count_required(a)))
			continue;
		if (left == 0)
			return err_set(err, ERR_USAGE, "missing %s", s->name);
		s->value = a->operands.v[next++];
	}
	/* A script's unset variable must not select the command's default. */
	for (const struct slot *s = a->slots; s < a->slots + a->nslots; s++)
		if (s->value != NULL && s->value[0] == '\0')
			return err_set(err, ERR_USAGE, "missing %s", s->name);
	if (next == a->operands.n)
		return 0;
	if (a->strange_with_value != NULL)
		return err_set(err, ERR_USAGE, "unknown option '%.100s'",
		    a->strange_with_value);
	return err_set(err, ERR_USAGE, "unexpected argument '%.100s'",
	    a->operands.v[next]);
}

/* Fills one word of `means`, from that slot on. Returns the next slot. */
static const struct slot *
put_word(struct buf *out, const char *word, const struct slot *s)
{
	bool is_left_out = false;

	while (*word != '\0') {
		size_t n = strspn(word, GRAMMAR_CAPITALS);

		if (*word == '[' || *word == ']')
			is_left_out = *word == '[' && s->value == NULL;
		else if (n > 0 && s->value != NULL)
			buf_puts(out, s->value);
		else if (n == 0 && !is_left_out)
			buf_add(out, word, 1);
		s += n > 0;
		word += n > 0 ? n : 1;
	}
	return s;
}

static void
append_all(struct words *out, const struct words *more)
{
	for (size_t i = 0; i < more->n; i++)
		words_append(out, more->v[i]);
}

/* Operands go behind "--" if one of them looks like an option. */
static void
put_line(struct words *out, const struct arguments *a, const char *means,
    size_t name_words)
{
	const struct slot *s = a->slots;
	struct words operands = { 0 }, options = { 0 };
	char word[GLOBS_WORD];
	bool has_dash = false;

	while (out->n < name_words && globs_word(&means, word))
		words_append(out, word);
	while (globs_word(&means, word)) {
		struct buf text = BUF_INIT(BUF_UNLIMITED);
		bool is_option = word[word[0] == '['] == '-';

		s = put_word(&text, word, s);
		if (text.len > 0)
			words_append(is_option ? &options : &operands, text.p);
		has_dash |= !is_option && text.len > 0 && text.p[0] == '-';
		buf_free(&text);
	}
	append_all(&options, &a->options);
	if (has_dash)
		words_append(&options, "--");
	append_all(out, has_dash ? &options : &operands);
	append_all(out, has_dash ? &operands : &options);
	words_free(&operands);
	words_free(&options);
}

static void
fill_phrase(struct fit *f, const struct fit_context *c, char *const *words,
    size_t n)
{
	const char *name = f->command->name;
	bool has_two = strchr(name, ' ') != NULL && strstr(name, " --") == NULL;
	struct arguments a = { .nslots = 0 };

	add_slots(&a, f->phrase);
	sort_arguments(&a, f->command, words, n);
	f->strange = a.strange;
	if (c->has_row && a.operands.n < count_required(&a) &&
	    strcmp(a.slots[0].name, "VM") == 0 &&
	    strstr(f->phrase->means, " VM") != NULL) /* and not "vm.VM" */
		a.slots[0].is_optional = true;
	f->has_operands = fill_slots(&a, &f->err) == 0;
	if (f->has_operands)
		put_line(&f->line, &a, f->phrase->means, has_two ? 2 : 1);
	free_arguments(&a);
}

/* --- Fits --- */

struct fit
grammar_fit_command(const struct fit_context *c, char *const *words, size_t n)
{
	struct arguments a = { .nslots = 0 };
	struct fit f = { .phrase = NULL };
	struct verb_operands o;
	size_t used;

	if (n == 0)
		return f;
	for (size_t i = 0; i < n; i++)
		words_append(&f.line, words[i]);
	f.command =
	    verb_match_words(c->table, (const char *const *)words, n, &used);
	if (f.command == NULL)
		return f;
	o = verb_operands(f.command);
	sort_arguments(&a, f.command, words + used, n - used);
	f.strange = a.strange;
	f.is_bare = a.operands.n == 0;
	f.has_operands = (a.operands.n >= o.least || c->has_row) &&
	    (a.operands.n <= o.n || o.many || f.command->several);
	free_arguments(&a);
	return f;
}

struct fit
grammar_fit_phrase(const struct fit_context *c, const struct phrase *p,
    char *const *words, size_t n)
{
	struct fit f = { p, .command = grammar_command(c->table, p) };
	struct words line = { 0 };

	if (f.command == NULL)
		return f;
	if (strpbrk(p->means, GRAMMAR_CAPITALS) != NULL) {
		fill_phrase(&f, c, words, n);
		return f;
	}
	grammar_meaning(&line, p);
	for (size_t i = 0; i < n; i++)
		words_append(&line, words[i]);
	f = grammar_fit_command(c, line.v, line.n);
	f.phrase = p;
	words_free(&line);
	return f;
}

bool
grammar_fit_is_better(const struct fit *a, const struct fit *than)
{
	if (a->command == NULL || than->command == NULL)
		return a->command != NULL;
	return a->has_operands &&
	    (!than->has_operands || a->strange < than->strange);
}
