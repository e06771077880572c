/* What cloud-init would discard is refused with its line. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "backends/guestedit/userdata.h"

#define HEAD "#cloud-config\n"

static void
only_what_cloud_init_uses_is_accepted(void **state)
{
	static const char *const cases[][2] = {
		{ HEAD, NULL },
		{ "\n \n#Cloud-Config\n---\na: [b, 'c?']\n...\n", NULL },
		{ HEAD "a: |\n  \tb\tc\nd: \"e\tf\" # g\th\n", NULL },
		{ HEAD "a: &x {b: !!binary AA==}\nc: {<<: *x}\n", NULL },
		{ HEAD "users: [{ssh_authorized_keys: a}]\n", NULL },
		{ "#cloud-config-archive\n- content: a\n", NULL },
		{ "## template: jinja\n" HEAD "a: {{ b }}\n", NULL },
		{ "From nobody\nMIME-Version: 1.0\n\n", NULL },
		{ "\n# cloud-config\n", "line 2: expected" },
		{ HEAD "a:\n\t- b\n",
		    "line 3 is not valid for cloud-init: it has a tab" },
		{ HEAD "a: b\n\nc: d\t\n", "line 4" },
		{ HEAD "a:\n\xc2\xa0 b: c\n", "no-break" },
		{ HEAD "a: b\nc: 'd\ne: f\n", "line 3" },
		{ HEAD "a:\n- b:\xc2\xa0x\n  d: e\n", "line 3" },
		{ HEAD "a: b: c\n", "line 2" },
		{ HEAD "a: b\n---\nc: d\n", "second document" },
		{ HEAD "- a\n", "expected KEY" },
		{ HEAD "a: {{ b }}\n", "jinja" },
		{ HEAD "a: *b\n", "no anchor" },
		{ HEAD "a: &b c\nd: &b e\n", "earlier anchor" },
		{ HEAD "a: !Ref b\n", "tag" },
		{ HEAD "a: [test, b, =, c]\n", "lone =" },
		{ HEAD "a: [http://b?c]\n", "with ?" },
		{ HEAD "a: 2027-02-29\n", "date" },
		{ HEAD "a: b\nc: \033\n", "line 3" },
		{ HEAD "ssh_authorized_keys:\n", "list of keys" },
	};
	struct err err;

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		const int rc = userdata_check(cases[i][0], &err);

		if (cases[i][1] == NULL ?
			rc != 0 :
			rc == 0 || strstr(err.msg, cases[i][1]) == NULL)
			fail_msg("%s: %s", cases[i][0], rc == 0 ? "" : err.msg);
	}
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(only_what_cloud_init_uses_is_accepted),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
