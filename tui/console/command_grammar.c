/* NOUN VERB on the console's command line. */
#include "tui/console/command_grammar.h"

#include <stdio.h>
#include <string.h>

#include "tui/call/grammar_read.h"
#include "tui/console/app_cmd.h"
#include "tui/console/command_row.h"
#include "tui/console/command_words.h"

/* Whether the selected row has a VM to supply, and the line names none. */
static bool
takes_row(struct app *a, const struct words *typed)
{
	struct command_row row;

	for (size_t i = 2; i < typed->n; i++)
		if (command_vm_length(a->model, typed->v[i]) > 0)
			return false;
	command_row(a, &row);
	return row.about.vm != NULL || row.marks;
}

static bool
are_same(const struct words *a, const struct words *b)
{
	size_t i = 0;

	while (i < a->n && i < b->n && strcmp(a->v[i], b->v[i]) == 0)
		i++;
	return i == a->n && i == b->n;
}

/* The reverse of command_cut. */
static void
put_words(struct buf *out, const struct words *words, const struct model *m)
{
	for (size_t i = 0; i < words->n; i++) {
		const char *word = words->v[i], *quote = "";

		if (word[0] == '\0' ||
		    (strchr(word, ' ') != NULL &&
			command_vm_length(m, word) != strlen(word)))
			quote = strchr(word, '\'') != NULL ? "\"" : "'";
		buf_printf(out, "%s%s%s%s", i > 0 ? " " : "", quote, word,
		    quote);
	}
}

static bool
replace_line(struct app *a, char line[LINEEDIT_MAX], const struct words *words)
{
	struct buf text = BUF_INIT(BUF_UNLIMITED);
	bool fits;

	put_words(&text, words, a->model);
	fits = text.len < LINEEDIT_MAX;
	if (fits)
		snprintf(line, LINEEDIT_MAX, "%s", text.p);
	else
		app_say(a, STYLE_WARN, "The command is too long.");
	buf_free(&text);
	return fits;
}

static void
say_verbs(struct app *a, const struct noun *n, const struct err *err)
{
	struct buf text = BUF_INIT(BUF_UNLIMITED);
	struct words verbs = { 0 };

	grammar_verbs(&verbs, n);
	for (size_t i = 0; i < verbs.n; i++)
		buf_printf(&text, "%s%s", i > 0 ? ", " : "", verbs.v[i]);
	if (strchr(err->msg, '?') != NULL)
		command_say(a, err);
	else
		app_say(a, STYLE_WARN, "The verbs of %s: %s.", n->name, text.p);
	buf_free(&text);
	words_free(&verbs);
}

/* The line stays open, so that its operands can be mended. */
static void
reopen(struct app *a, const char *line, const struct err *err)
{
	char text[LINEEDIT_MAX + 1];

	snprintf(text, sizeof text, "%s ", line);
	app_command_line(a, text);
	command_say(a, err);
}

bool
command_grammar(struct app *a, char line[LINEEDIT_MAX])
{
	struct words typed = { 0 };
	struct err err = { 0 };
	struct grammar_reading r;
	bool is_valid;

	command_cut(&typed, a->model, line);
	is_valid =
	    grammar_read(&r, a->verbs, &typed, takes_row(a, &typed), &err) == 0;
	if (r.rival.n > 0 && grammar_read_is_name(r.verb, a->model)) {
		grammar_read_yield(&r);
		is_valid = true;
	}
	if (!is_valid && r.phrase == NULL)
		say_verbs(a, r.noun, &err);
	else if (!is_valid)
		reopen(a, line, &err);
	else if (!are_same(&r.line, &typed))
		is_valid = replace_line(a, line, &r.line);
	grammar_read_free(&r);
	words_free(&typed);
	return is_valid;
}
