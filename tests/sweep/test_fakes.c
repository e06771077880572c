/* The fake hosts give the answers of tests/sweep/contract, as the real scripts
 * do in check-fakes.sh. */
#include <fnmatch.h>
#include <stdlib.h>
#include <string.h>

#include "core/base/mem.h"
#include "core/base/str.h"
#include "tests/lib/file.h"
#include "tests/sweep/fake.h"

enum { WORDS = 16 };

static char *contract;

static void
replace_all(char *text, char old, char new)
{
	while ((text = strchr(text, old)) != NULL)
		*text = new;
}

static int
operate(const struct sweep_call *c)
{
	struct fake_file *f = fake_find(c->host, c->words[1]);

	if (str_same(c->words[0], "scribble"))
		fake_scribble(f, (int)strtol(c->words[2], NULL, 10), 1);
	else if (str_same(c->words[0], "open"))
		f->open = true;
	else
		return fake_run(c);
	return 0;
}

static void
follow_line(const char *line)
{
	const char *words[WORDS] = { NULL }, *arrow = strstr(line, " =>");
	const char *pattern = arrow + strlen(" =>");
	char *request = x_asprintf("%.*s", (int)(arrow - line), line);
	char *rest = request, answer[1024] = "";
	FILE *out = fmemopen(answer, sizeof answer, "w");
	int status;

	replace_all(request, '~', '\n');
	for (size_t i = 0; (words[i] = strtok_r(rest, " ", &rest)) != NULL;)
		i++;
	status = operate(&(struct sweep_call){
	    "alpha", words, .out = out, .err = out });
	fclose(out);
	x_free(request);
	replace_all(answer, '\t', ' ');
	replace_all(answer, '\n', ';');
	if (fnmatch(pattern + (*pattern == ' '), status == 0 ? answer : "fails",
		0) != 0)
		fail_msg("%s\nthe answer is: %s", line, answer);
}

static void
test_contract(void **state)
{
	static const struct sweep empty;
	char *rest = contract, *line;

	(void)state;
	sweep_start(&empty);
	fake_boot("alpha", "db", 1, "");
	assert_non_null(strstr(contract, " =>"));
	while ((line = strtok_r(rest, "\n", &rest)) != NULL)
		if (line[0] != '#')
			follow_line(line);
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_contract),
	};
	int rc;

	contract = file_text("tests/sweep/contract");
	rc = cmocka_run_group_tests(tests, sweep_enter, sweep_leave);
	x_free(contract);
	return rc;
}
