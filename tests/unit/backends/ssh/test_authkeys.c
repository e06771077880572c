/* Each line of a key file is used, or refused by its number. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "backends/ssh/authkeys.h"
#include "core/base/usertext.h"

#define HALF "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIJ+jv3NYY+JtxV5DjkXq"
#define KEY  HALF "pQuPt9ZVRylN5/YHQGrBxRo6"
#define MARK "\xef\xbb\xbf"

static void
each_line_is_used_or_refused(void **state)
{
	static const struct {
		const char *text, *keys, *error;
	} cases[] = {
		{ MARK KEY " a\r\n\r\n# b\r\n" MARK KEY, KEY " a\n" KEY "\n",
		    NULL },
		{ KEY "\r" KEY "\r", KEY "\n" KEY "\n", NULL },
		{ " \t" KEY "\tJ\xfcrg \n", KEY " J\xef\xbf\xbdrg\n", NULL },
		{ "From=\"a b\",command=\"\\\"\",no-pty " KEY,
		    "From=\"a b\",command=\"\\\"\",no-pty " KEY "\n", NULL },
		{ KEY "\nann: " KEY, NULL, "line 2 has no public" },
		{ "from=a " KEY, NULL, "line 1 has no public" },
		{ HALF "\npQuPt9ZVRylN5/YHQGrBxRo6", NULL, "line 1 has a dam" },
		{ KEY " a" KEY, NULL, "line 1 has two keys" },
		{ "---- BEGIN SSH2 PUBLIC KEY ----\n", NULL, "ssh-keygen -i" },
		{ "# nobody\n", NULL, "holds no public" },
	};
	struct arena a = { NULL };
	struct err err;

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		const char *text = usertext_decode(&a, cases[i].text,
		    strlen(cases[i].text), NULL, &err);
		const char *keys = authkeys_parse(&a, "keys", text, &err);

		assert_true((keys == NULL) == (cases[i].keys == NULL));
		if (keys != NULL)
			assert_string_equal(keys, cases[i].keys);
		else
			assert_non_null(strstr(err.msg, cases[i].error));
	}
	arena_free(&a);
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(each_line_is_used_or_refused),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
