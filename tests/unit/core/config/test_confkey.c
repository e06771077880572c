/* The keys of `config`. */
#include "core/config/confkey.h"
#include "tests/lib/unit.h"

#include <fnmatch.h>
#include <stdio.h>
#include <string.h>

/* If that key is refused, its error must show a key of the owner. */
static void
expect_way_to(const struct confkind *owner, const char *prefix,
    const struct conf_setting *s)
{
	char text[CONFKEY_TEXT], pattern[CONFKEY_TEXT];
	struct confkey k;
	struct err err;

	snprintf(text, sizeof text, "%s%s", prefix, s->name);
	if (confkey_parse(&k, text, &err) == 0 &&
	    confkey_check_setting(&k, &err) == 0)
		return;
	/* "cluster" is a setting of some entries, and a kind too. */
	if (prefix[0] == '\0' && k.kind != confkinds)
		return;
	snprintf(pattern, sizeof pattern, "*did you mean*\"%s%s%s\"*?",
	    owner->word, owner != confkinds ? "*." : "", s->name);
	if (fnmatch(pattern, err.msg, 0) != 0)
		fail_msg("%s: %s", text, err.msg);
}

static void
a_misplaced_setting_names_its_key(void **state)
{
	(void)state;
	for (const struct confkind *k = confkinds; k->word != NULL; k++)
		for (const struct conf_setting *s =
			 conf_sections[k->section].settings;
		     s->name != NULL; s++) {
			expect_way_to(k, "", s);
			expect_way_to(k, "storage.", s);
			expect_way_to(k, "host.adler.", s);
		}
}

static void
a_typo_still_gets_the_nearest_setting(void **state)
{
	struct confkey k;
	struct err err;

	(void)state;
	assert_int_equal(confkey_parse(&k, "refesh", &err), -1);
	assert_non_null(strstr(err.msg, "did you mean \"refresh\"?"));
	assert_int_equal(confkey_parse(&k, "refresh.x", &err), -1);
	assert_non_null(strstr(err.msg, "'refresh.x' is not a setting"));
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_misplaced_setting_names_its_key),
		cmocka_unit_test(a_typo_still_gets_the_nearest_setting),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
