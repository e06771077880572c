/* Every setting has a title and a value that people can read. */
#include "core/config/conf_shown.h"
#include "tests/lib/unit.h"

#include <ctype.h>
#include <string.h>

#include "core/base/mem.h"

enum { TITLE_MOST = 28 };

static void
check_title(const struct conf_setting *first, const struct conf_setting *s)
{
	if (s->title == NULL || !isupper((unsigned char)s->title[0]) ||
	    strpbrk(s->title, "_.") != NULL || strlen(s->title) > TITLE_MOST)
		fail_msg("%s needs a .title in plain words, of at most %d "
			 "characters",
		    s->name, TITLE_MOST);
	for (; first < s; first++)
		assert_string_not_equal(first->title, s->title);
}

static void
check_unit(const struct conf_setting *s)
{
	bool is_quantity = s->type == CONF_MS || s->type == CONF_KB;

	if (s->zero == NULL &&
	    ((is_quantity && s->min == 0) || strstr(s->doc, " 0: ") != NULL))
		fail_msg("%s needs a .zero that says what 0 means", s->name);
	if (s->type == CONF_INT && strstr(s->doc, "er cent") != NULL)
		assert_true(s->percent);
}

static void
test_every_setting_has_a_title_and_a_unit(void **state)
{
	(void)state;
	for (int i = 0; i < CONF_NSECTIONS; i++)
		for (const struct conf_setting *s = conf_sections[i].settings;
		     s->name != NULL; s++) {
			check_title(conf_sections[i].settings, s);
			check_unit(s);
		}
}

static void
test_values(void **state)
{
	static const struct {
		enum conf_section_id section;
		const char *name;
		int64_t value;
		const char *shown;
	} cases[] = {
		{ CONF_BACKUP, "test_every", 0, "never" },
		{ CONF_BACKUP, "every", 86400000, "daily" },
		{ CONF_BACKUP, "every", 172800000, "2 days" },
		{ CONF_BACKUP, "test_wait", 300000, "5 min" },
		{ CONF_BACKUP, "stop", 1, "yes" },
		{ CONF_BACKUP, "keep_daily", 0, "0" },
		{ CONF_BACKUP, "keep_hourly", -1, "default" },
		{ CONF_REPLICA, "bandwidth", 0, "no limit" },
		{ CONF_REPLICA, "bandwidth", 51200, "50M/s" },
		{ CONF_HOST, "reserve", 2097152, "2.0G" },
		{ CONF_HOST, "reserve", 16896000, "16500M" },
		{ CONF_HOST, "cpu_alarm", 80, "80%" },
		{ CONF_HOST, "sudo", TRI_AUTO, "auto" },
	};
	struct conf *entry = x_calloc(1, sizeof *entry); /* the largest */
	char out[CONF_PRINT_VALUE];

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
		const struct conf_setting *s =
		    conf_find_setting(cases[i].section, cases[i].name);

		conf_set(s, entry, cases[i].value);
		assert_string_equal(conf_shown(out, s, entry), cases[i].shown);
	}
	x_free(entry);
}

static void
test_secret_is_hidden(void **state)
{
	char url[] = "https://example.org/token", out[CONF_PRINT_VALUE];
	const struct conf_reaction hook = { .url = url };

	(void)state;
	assert_string_equal(conf_shown(out,
				conf_find_setting(CONF_REACTION, "url"), &hook),
	    "(hidden)");
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_every_setting_has_a_title_and_a_unit),
		cmocka_unit_test(test_values),
		cmocka_unit_test(test_secret_is_hidden),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
