/* A difference in the history shows the values, and no secret. */
#include <string.h>

#include "core/base/mem.h"
#include "core/doctor/redact_change.h"
#include "tests/lib/unit.h"

struct edit {
	const char *before, *after, *shown;
};

static void
check(char *text, const struct edit *e)
{
	if (text == NULL || strstr(text, e->shown) == NULL ||
	    strstr(text, "hunter") != NULL)
		fail_msg("%s gives: %s", e->after, text);
	x_free(text);
}

static void
settings_lose_their_secrets(void **state)
{
	static const struct edit edits[] = {
		{ "keep_daily = 7;\n", "keep_daily = 2;\n",
		    "line 1:\n- keep_daily = 7;\n+ keep_daily = 2;\n" },
		{ "url = \"https://a/hunter1\";",
		    "url = \"https://a/hunter2\";",
		    "- url = \"***\";\n+ url = \"***\";\n" },
		{ "command =\n\"a\"\n\"\\\"hunter1\"; port = 1;",
		    "command =\n\"a\"\n\"\\\"hunter2\"; port = 2;",
		    "+ \"***\"; port = 2;" },
		{ "", "a = 1; # hunter2\n/* hunter2\nhunter2 */ b = 2;",
		    "b = 2;" },
		{ "", "options = \"ip=a password=hunter2\";", "options = " },
		{ "", "location = \"https://me:hunter2@a/b\";", "https://a/" },
		{ "", "password_file = \"/etc/a.password\";",
		    "/etc/a.password" },
	};

	(void)state;
	for (size_t i = 0; i < sizeof edits / sizeof edits[0]; i++) {
		struct confdoc d = { .nfiles = 0 };

		confdoc_add_file(&d, "a.conf", edits[i].after);
		assert_null(redact_change_of_settings(&d));
		x_replace(&d.files->before, edits[i].before);
		check(redact_change_of_settings(&d), &edits[i]);
		confdoc_free(&d);
	}
}

static const struct defs *
read_def(const char *settings)
{
	char *text = x_asprintf("name = 'web'\n%s\n", settings);
	const struct def_file file = { "/web.cfg", text, strlen(text), -1 };
	const struct defs *defs = defs_read(NULL, &file, 1, NULL);

	x_free(text);
	return defs;
}

static void
definitions_lose_their_secrets(void **state)
{
	static const struct edit edits[] = {
		{ "memory = 512", "memory = 1024 # hunter2",
		    "- memory = \"512\"\n+ memory = \"1024\"\n" },
		{ "vncpasswd = 'hunter1'", "vncpasswd = 'hunter2'",
		    "+ vncpasswd = ***" },
		{ "", "vfb = [ 'vnc=1,vncpasswd=hunter2' ]", "+ vfb = " },
		{ "", "disk = [ 'rbd:a/b:key=hunter2,raw,xvda' ]",
		    "+ disk = " },
		{ "", "extra = 'ks=http://a/hunter2'", "ks=http://a/" },
		{ "", "extra = 'luks.passphrase=hunter2'", "+ extra = " },
	};

	(void)state;
	for (size_t i = 0; i < sizeof edits / sizeof edits[0]; i++) {
		const struct defs *was = read_def(edits[i].before);
		const struct defs *is = read_def(edits[i].after);

		check(redact_change_of_def(was->v[0], is->v[0]), &edits[i]);
		defs_unref(was);
		defs_unref(is);
	}
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(settings_lose_their_secrets),
		cmocka_unit_test(definitions_lose_their_secrets),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
