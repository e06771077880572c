/* NOUN VERB holds for every noun of the tables, and each documented line of the
 * last release keeps its meaning. */
#include <stdio.h>
#include <string.h>

#include "backends/step/files.h"
#include "core/base/globs.h"
#include "core/base/str.h"
#include "tests/lib/unit.h"
#include "tui/call/commas.h"
#include "tui/call/parse.h"
#include "tui/call/remedycall.h"
#include "tui/cli/forward_released.h"
#include "tui/cli/nouns.h"

enum { LINE = 600 };

static struct words
cut(const char *text)
{
	struct words words = { 0 };
	char word[GLOBS_WORD];

	while (globs_word(&text, word))
		words_append(&words, word);
	return words;
}

static struct parse_head
find(const char *first, const char *second)
{
	struct parse_head head;
	struct words words;
	char line[LINE];

	snprintf(line, sizeof line, "%s %s", first, second);
	words = cut(line);
	head = parse_find(nouns, words.v, words.n);
	words_free(&words);
	return head;
}

static void
assert_finds(const char *first, const char *second, const struct verb *v)
{
	const struct verb *got = find(first, second).verb;

	if (got != v)
		fail_msg("%s %s is %s, not %s", first, second,
		    got != NULL ? got->name : "nothing", v->name);
}

/* "set: <web1> --add-disk=1G", or the error. */
static void
assert_means(const char *line, const char *meaning)
{
	struct buf got = BUF_INIT(BUF_UNLIMITED);
	struct verb_call call;
	struct err err;

	if (remedycall_read(&call, nouns, line, &err) != 0) {
		buf_puts(&got, err.msg);
	} else {
		buf_printf(&got, "%s:", call.verb->name);
		for (size_t i = 0; i < call.args.n; i++)
			buf_printf(&got, " <%s>", call.args.v[i]);
		for (size_t i = 0; i < call.options.n; i += 2)
			buf_printf(&got, " %s%s%s", call.options.v[i],
			    call.options.v[i + 1][0] != '\0' ? "=" : "",
			    call.options.v[i + 1]);
	}
	if (strcmp(got.p, meaning) != 0)
		fail_msg("%s means \"%s\", not \"%s\"", line, got.p, meaning);
	verb_call_free(&call);
	buf_free(&got);
}

/* The fixture has the lines of the README, the guides, the manual and the help
 * of 0.5.0, and after a tab what each means. */
static void
documented_lines_keep_their_meaning(void **state)
{
	struct buf all = BUF_INIT(BUF_UNLIMITED);
	char *rest, *line;
	size_t n = 0;

	(void)state;
	assert_int_equal(files_read(&all, "tests/fixtures/documented-lines.txt",
			     NULL),
	    0);
	for (rest = all.p; (line = strtok_r(rest, "\t", &rest)) != NULL; n++)
		assert_means(line, strtok_r(rest, "\n", &rest));
	assert_in_range(n, 500, SIZE_MAX);
	buf_free(&all);
}

/* No name is another command's too, or out of the reader's reach. */
static void
every_name_finds_its_command(void **state)
{
	(void)state;
	FOR_EACH_VERB (v, nouns) {
		if (!verb_in_shell(v))
			continue;
		assert_finds(v->name, "", v);
		for (size_t i = 0; v->also != NULL && v->also[i] != NULL; i++)
			assert_finds(v->also[i], "", v);
	}
}

static void
every_word_for_a_noun_has_its_verbs(void **state)
{
	char plural[NOUN_TEXT];

	(void)state;
	FOR_EACH_NOUN (n, nouns) {
		struct words names = { 0 };

		if (n->name == NULL)
			continue;
		words_append(&names, n->name);
		if (n->others != NULL)
			commas_split(&names, n->others);
		FOR_EACH_VERB_OF (v, n)
			for (size_t i = 0; i < names.n; i++) {
				snprintf(plural, sizeof plural, "%ss",
				    names.v[i]);
				assert_finds(names.v[i], noun_verb_word(n, v),
				    v);
				assert_finds(plural, noun_verb_word(n, v), v);
			}
		words_free(&names);
	}
}

static void
usual_words_work_for_every_noun(void **state)
{
	static const char *const usual[][2] = { { "show", "info inspect" },
		{ "create", "add new" }, { "add", "create new" },
		{ "delete", "remove rm" }, { "remove", "delete rm" },
		{ "set", "change modify" }, { "reboot", "restart" },
		{ "stop", "shutdown" } };
	char word[GLOBS_WORD];

	(void)state;
	FOR_EACH_VERB (v, nouns)
		for (size_t i = 0; i < sizeof usual / sizeof *usual; i++) {
			const char *rest = usual[i][1];

			while (verb_is_public(v) &&
			    strcmp(noun_verb_word(v_noun, v), usual[i][0]) ==
				0 &&
			    globs_word(&rest, word))
				assert_finds(v_noun->name, word, v);
		}
}

static void
a_bare_noun_lists(void **state)
{
	(void)state;
	FOR_EACH_NOUN (n, nouns)
		if (n->name != NULL && noun_command(nouns, n->name) == NULL) {
			assert_non_null(find(n->name, "list").verb);
			assert_finds(n->name, "", find(n->name, "list").verb);
		}
}

/* After the name of a command, such a word is an operand. */
static void
an_unknown_verb_is_an_error(void **state)
{
	(void)state;
	FOR_EACH_NOUN (n, nouns)
		if (n->name != NULL)
			assert_ptr_equal(find(n->name, "frobnicate").verb,
			    noun_command(nouns, n->name));
}

static void
every_shown_command_has_its_texts(void **state)
{
	(void)state;
	FOR_EACH_VERB (v, nouns) {
		char words[NOUN_TEXT];

		if (!verb_is_public(v))
			continue;
		snprintf(words, sizeof words, "%s", v->name);
		if (strstr(words, " --") != NULL)
			*strstr(words, " --") = '\0';
		if (v->help == NULL || v->examples == NULL ||
		    strstr(v->examples, words) == NULL)
			fail_msg("%s lacks its help or an example", v->name);
		FOR_EACH_VERB (other, nouns)
			if (other != v && str_same(other->title, v->title))
				fail_msg("%s has the title of %s", v->name,
				    other->name);
	}
}

static void
arguments_find_their_places(void **state)
{
	static const char *const cases[][2] = {
		{ "disk add db1 10G --yes", "set: <db1> --yes --add-disk=10G" },
		{ "vm disk add --size 10G db1", "set: <db1> --add-disk=10G" },
		{ "disk resize db1 +1G", "set: <db1> --grow-disk=+1G" },
		{ "disk grow db1 xvdb 9G", "set: <db1> --grow-disk=xvdb=9G" },
		{ "disk add -- -db 1G", "set: <-db> --add-disk=1G" },
		{ "disk add db1 1G vgs x", "unexpected argument 'x'" },
		{ "disk move db1 --pool p", "move --pool: <db1> --pool=p" },
		{ "migrate db1 --pool p --cold",
		    "move --pool: <db1> --pool=p --cold" },
		{ "snapshot create a b --name s",
		    "snapshot create: <a> <b> <s>" },
		{ "snapshot db1 s", "snapshot create: <db1> <s>" },
		{ "snapshot show web", "snapshot list: <web>" },
		{ "fence status h1", "fence: <h1> <status>" },
		{ "ps -a", "vm list:" },
		{ "backup create --all", "backup create: <*>" },
		{ "host update --all", "update:" },
		{ "stop web1 --all", "unknown option '--all'" },
		{ "delete --all", "unknown option '--all'" },
		{ "failover --all", "unknown option '--all'" },
		{ "protect --all", "protect --all: --all" },
		{ "backup set db1 --every 1h", "protect: <db1> --backup=1h" },
		{ "replica add db1 falke", "protect: <db1> --replica=falke" },
		{ "replica add db1", "protect: <db1> --replica=auto" },
		{ "rewind db1 2h", "rewind --to: <db1> --to=2h" },
		{ "logs db1", "history: <db1>" },
		{ "status db1", "show: <db1>" },
		{ "backups db1", "backup list: <db1>" },
		{ "replica set db1 --interval 1m",
		    "protect: <db1> --every=1m" },
		{ "replica set db1 --pool p", "protect: <db1> --pool=p" },
		{ "backup restore db1 1", "backup restore: <db1> --backup=1" },
		{ "node restart adler", "update: <adler> --run=true" },
		{ "list --json", "list: --json" },
		{ "list --format json", "list: --format=json --json" },
		{ "create a --vcpus 1 --vcpus 2",
		    "--vcpus is given twice; it takes one N" },
		{ "create a --dns b --dns c", "create: <a> --dns=b,c" },
		/* As from a script's unset variable: it selects no default. */
		{ "backup restore db1 --id=", "missing ID" },
		{ "backup restore db1 ''", "missing ID" },
		{ "disk resize db1 9G --disk=", "missing DISK" },
	};

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++)
		assert_means(cases[i][0], cases[i][1]);
}

/* An empty host must not become all hosts. */
static void
a_missing_host_is_refused(void **state)
{
	static const char *const lines[] = { "host reboot", "host reboot ''",
		"host start", "fence off" };
	struct verb_call call;

	(void)state;
	for (size_t i = 0; i < sizeof lines / sizeof *lines; i++) {
		if (remedycall_read(&call, nouns, lines[i], NULL) == 0 &&
		    verb_call_operands(&call, NULL) == 0)
			fail_msg("%s is taken", lines[i]);
		verb_call_free(&call);
	}
}

static void
what_the_last_release_forwards_is_understood(void **state)
{
	static const char *const cases[][3] = {
		{ "config store vault --at 03:00", "store set", "vault" },
		{ "settings --only=kind=stor* --json", "store list", "--json" },
		{ "volume list --named=pool=vgs", "pool show", "vgs" },
		{ "relocate db1 --pool p", "move --pool", "db1" },
		{ "disk-attach db1 x", "disk attach", "db1" },
		{ "info db1", "show", "db1" },
		{ "outlook a", "forecast", "a" },
		{ "alarms history a", "alarm history", "a" },
		{ "checks add db1", "check add", "db1" },
		{ "config storehouse", NULL, "storehouse" },
	};

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		struct words words = cut(cases[i][0]);
		struct parse_head head;

		forward_released_rename(&words);
		head = parse_find(nouns, words.v, words.n);
		assert_true(str_same(head.verb != NULL ? head.verb->name : NULL,
		    cases[i][1]));
		assert_string_equal(words.v[head.used], cases[i][2]);
		words_free(&words);
	}
	/* Its guard runs the new program so, before it changes to it. */
	assert_means("check-config", "config check:");
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(documented_lines_keep_their_meaning),
		cmocka_unit_test(every_name_finds_its_command),
		cmocka_unit_test(every_word_for_a_noun_has_its_verbs),
		cmocka_unit_test(usual_words_work_for_every_noun),
		cmocka_unit_test(a_bare_noun_lists),
		cmocka_unit_test(an_unknown_verb_is_an_error),
		cmocka_unit_test(every_shown_command_has_its_texts),
		cmocka_unit_test(arguments_find_their_places),
		cmocka_unit_test(a_missing_host_is_refused),
		cmocka_unit_test(what_the_last_release_forwards_is_understood),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
