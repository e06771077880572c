/* NOUN VERB holds for every noun of the table, and takes no line from a
 * command's own name. */
#include <stdio.h>
#include <string.h>

#include "core/base/globs.h"
#include "tests/lib/unit.h"
#include "tui/call/commas.h"
#include "tui/call/grammar_read.h"
#include "tui/cli/verb.h"

#define FOR_EACH_NOUN(n)                                                       \
	for (const struct noun *n = grammar_nouns; (n)->name != NULL; (n)++)
#define FOR_EACH_PHRASE(p)                                                     \
	for (const struct phrase *p = grammar_phrases; (p)->noun != NULL; (p)++)

enum { LINE = 300 };

struct result {
	int rc;
	const struct verb *command;
	char line[LINE], rival[LINE];
	struct err err;
};

static void
join(char out[LINE], const struct words *w)
{
	out[0] = '\0';
	for (size_t i = 0; i < w->n; i++)
		snprintf(out + strlen(out), LINE - strlen(out), "%s%s",
		    i > 0 ? " " : "", w->v[i]);
}

static struct result
read_line(const char *text)
{
	struct result out = { .rc = 0 };
	struct grammar_reading r;
	struct words typed = { 0 };
	char word[GLOBS_WORD];
	size_t used;

	while (globs_word(&text, word))
		words_append(&typed, word);
	out.rc = grammar_read(&r, verbs, &typed, false, &out.err);
	out.command = grammar_read_command(&r, verbs, &used);
	join(out.line, &r.line);
	join(out.rival, &r.rival);
	grammar_read_free(&r);
	words_free(&typed);
	return out;
}

/* Some words, and as many operands as the command requires. Returns out. */
static const char *
with_operands(char out[LINE], const char *first, const char *second,
    const struct verb *v)
{
	snprintf(out, LINE, "%s%s%s", first, second[0] != '\0' ? " " : "",
	    second);
	for (size_t i = 0; i < verb_operands(v).least; i++)
		snprintf(out + strlen(out), LINE - strlen(out), " x%zu", i);
	return out;
}

static struct result
read_phrase(const char *noun, const char *verb, const struct phrase *p)
{
	struct grammar_entry e;
	char line[LINE];

	return read_line(with_operands(line, noun, verb,
	    grammar_entry(&e, p, grammar_command(verbs, p))));
}

static void
assert_same(const char *noun, const char *verb, const struct phrase *p)
{
	struct result meant = read_phrase(p->noun, p->verb, p);
	struct result got = read_phrase(noun, verb, p);

	if (got.rc != 0 || got.command != meant.command)
		fail_msg("%s %s is not %s %s, but: %s%s", noun, verb, p->noun,
		    p->verb, got.line, got.err.msg);
}

/* Whether it is the row that a word finds first, and ends in no option. */
static bool
is_main_row(const struct phrase *p)
{
	return grammar_phrase(grammar_noun(p->noun), p->verb) == p &&
	    strstr(p->verb, " --") == NULL;
}

static void
every_row_gives_its_command(void **state)
{
	(void)state;
	FOR_EACH_PHRASE(p)
	{
		const struct verb *v = grammar_command(verbs, p);

		if (v == NULL || grammar_noun(p->noun) == NULL)
			fail_msg("%s %s names nothing", p->noun, p->verb);
		else if (is_main_row(p) &&
		    read_phrase(p->noun, p->verb, p).command != v)
			fail_msg("%s %s is not %s", p->noun, p->verb, v->name);
	}
}

static void
every_word_for_a_noun_has_its_verbs(void **state)
{
	(void)state;
	FOR_EACH_PHRASE(p)
	{
		const struct noun *n = grammar_noun(p->noun);
		struct words names = { 0 };
		char plural[GRAMMAR_TEXT];

		words_append(&names, n->name);
		if (n->others != NULL)
			commas_split(&names, n->others);
		for (size_t i = 0; i < names.n && is_main_row(p); i++) {
			snprintf(plural, sizeof plural, "%ss", names.v[i]);
			assert_same(names.v[i], p->verb, p);
			assert_same(plural, p->verb, p);
		}
		words_free(&names);
	}
}

static void
usual_words_work_for_every_noun(void **state)
{
	static const char *const usual[][2] = { { "list", "ls" },
		{ "show", "info inspect get" }, { "create", "add new" },
		{ "add", "create new" }, { "delete", "remove rm" },
		{ "remove", "delete rm" }, { "set", "change modify" },
		{ "reboot", "restart" }, { "stop", "shutdown" } };
	char word[GLOBS_WORD];

	(void)state;
	FOR_EACH_PHRASE(p)
	{
		const struct noun *n = grammar_noun(p->noun);

		for (size_t i = 0; i < sizeof usual / sizeof *usual; i++) {
			const char *rest = usual[i][1];

			while (strcmp(p->verb, usual[i][0]) == 0 &&
			    is_main_row(p) && globs_word(&rest, word))
				if (strcmp(grammar_phrase(n, word)->verb,
					word) != 0)
					assert_same(p->noun, word, p);
		}
	}
}

static void
vm_may_be_left_out(void **state)
{
	(void)state;
	FOR_EACH_PHRASE(p)
	if (strcmp(p->noun, "vm") == 0 && p->title != NULL && is_main_row(p))
		assert_same(p->verb, "", p);
}

static void
a_bare_noun_lists(void **state)
{
	(void)state;
	FOR_EACH_NOUN(n)
	{
		const struct verb *own = verb_match(verbs, n->name, NULL);
		struct result bare = read_line(n->name);
		char list[LINE];

		snprintf(list, sizeof list, "%s list", n->name);
		assert_non_null(bare.command);
		assert_ptr_equal(bare.command,
		    own != NULL ? own : read_line(list).command);
	}
}

/* After the name of a command, such a word is an operand. */
static void
an_unknown_verb_is_an_error(void **state)
{
	char line[LINE];

	(void)state;
	FOR_EACH_NOUN(n)
	{
		snprintf(line, sizeof line, "%s frobnicate", n->name);
		if (verb_match(verbs, n->name, NULL) == NULL && !n->is_verb)
			assert_non_null(strstr(read_line(line).err.msg,
			    "has no verb 'frobnicate'"));
	}
}

static void
assert_unchanged(const char *name, const struct verb *v)
{
	char line[LINE];
	struct result r = read_line(with_operands(line, name, "", v));

	assert_int_equal(r.rc, 0);
	assert_string_equal(r.line, line);
}

static void
every_command_keeps_its_own_names(void **state)
{
	(void)state;
	for (const struct verb *const *v = verbs; *v != NULL; v++) {
		const char *const *alias = (*v)->aliases;

		if (!verb_in_shell(*v) || strstr((*v)->name, " --") != NULL)
			continue;
		assert_unchanged((*v)->name, *v);
		if ((*v)->former != NULL)
			assert_unchanged((*v)->former, *v);
		while (alias != NULL && *alias != NULL)
			assert_unchanged(*alias++, *v);
	}
}

static void
every_action_has_one_spelling(void **state)
{
	char name[GRAMMAR_TEXT], other[GRAMMAR_TEXT];

	(void)state;
	/* `notify --test` is the older spelling of `notify test`. */
	for (const struct verb *const *v = verbs; *v != NULL; v++)
		if (verb_is_public(*v) && *v != &verb_notify &&
		    grammar_phrase_of(*v) == NULL)
			fail_msg("%s has no noun", (*v)->name);
	FOR_EACH_PHRASE(p)
	for (const struct phrase *q = grammar_phrases; q < p; q++)
		if (p->title != NULL && q->title != NULL) {
			assert_string_not_equal(p->title, q->title);
			assert_string_not_equal(grammar_shown(name, p),
			    grammar_shown(other, q));
		}
}

static void
examples_have_the_shown_spelling(void **state)
{
	(void)state;
	FOR_EACH_PHRASE(p)
	{
		struct grammar_entry e;
		const struct verb *v =
		    grammar_entry(&e, p, grammar_command(verbs, p));
		char words[GRAMMAR_TEXT];

		snprintf(words, sizeof words, "%s", v->name);
		if (strstr(words, " --") != NULL)
			*strstr(words, " --") = '\0';
		if (p->title != NULL &&
		    (v->examples == NULL || strstr(v->examples, words) == NULL))
			fail_msg("%s lacks an example", v->name);
	}
}

static void
arguments_find_their_places(void **state)
{
	static const char *const cases[][2] = {
		{ "disk add db1 10G --yes", "set db1 --add-disk=10G --yes" },
		{ "vm disk add --size 10G db1", "set db1 --add-disk=10G" },
		{ "disk resize db1 +1G", "set db1 --grow-disk=+1G" },
		{ "disk grow db1 xvdb 9G", "set db1 --grow-disk=xvdb=9G" },
		{ "disk add -- -db 1G", "set --add-disk=1G -- -db" },
		{ "vm list --host adler", "list vms host:adler" },
		{ "ps -a", "list vms" },
		{ "backup create --all", "backup create *" },
		{ "host update --all", "host update" },
		{ "stop web1 --all", "stop web1 --all" },
		{ "failover --all", "failover --all" },
		{ "protect --all", "protect --all" },
		{ "backup set db1 --every 1h", "protect db1 --backup=1h" },
		{ "replica add db1 falke", "protect db1 --replica=falke" },
		{ "rule create apart a b", "config vm a --apart-from=b" },
		{ "rewind db1 2h", "rewind db1 --to=2h" },
		{ "logs db1", "history db1" },
		{ "status db1", "info db1" },
		{ "backups db1", "backup list db1" },
		{ "replica set db1 --interval 1m", "protect db1 --every=1m" },
		{ "replica set db1 --pool p", "protect db1 --pool p" },
		{ "backup restore db1 --file /f", "backup get db1 /f" },
		{ "backup restore db1 1", "backup restore db1 --backup=1" },
		{ "node restart adler", "update adler --run=true" },
	};

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		struct result r = read_line(cases[i][0]);

		assert_int_equal(r.rc, 0);
		assert_string_equal(r.line, cases[i][1]);
	}
}

/* As from a script's unset variable. It must not select a default. */
static void
an_empty_operand_is_missing(void **state)
{
	static const char *const lines[] = { "backup restore db1 --id=",
		"disk resize db1 9G --disk=", "host reboot --host=" };

	(void)state;
	for (size_t i = 0; i < sizeof lines / sizeof *lines; i++) {
		struct result r = read_line(lines[i]);

		assert_true(r.rc != 0 || strcmp(r.line, lines[i]) == 0);
	}
}

static void
a_released_reading_stays_as_the_rival(void **state)
{
	(void)state;
	assert_string_equal(read_line("snapshot ls x").rival, "snapshot ls x");
	assert_string_equal(read_line("snapshot create x").rival,
	    "snapshot create x");
	assert_string_equal(read_line("vm show db1").rival, "");
	assert_string_equal(read_line("backup ls db1").line, "backup ls db1");
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(every_row_gives_its_command),
		cmocka_unit_test(every_word_for_a_noun_has_its_verbs),
		cmocka_unit_test(usual_words_work_for_every_noun),
		cmocka_unit_test(vm_may_be_left_out),
		cmocka_unit_test(a_bare_noun_lists),
		cmocka_unit_test(an_unknown_verb_is_an_error),
		cmocka_unit_test(every_command_keeps_its_own_names),
		cmocka_unit_test(every_action_has_one_spelling),
		cmocka_unit_test(examples_have_the_shown_spelling),
		cmocka_unit_test(arguments_find_their_places),
		cmocka_unit_test(an_empty_operand_is_missing),
		cmocka_unit_test(a_released_reading_stays_as_the_rival),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
