/* Doctor names each missing tool with its package, as the Debian package does.
 */
#include <stdio.h>
#include <string.h>

#include "backends/step/tool.h"
#include "core/base/mem.h"
#include "core/doctor/doctor.h"
#include "tests/lib/file.h"
#include "tests/lib/unit.h"
#include "tests/lib/world.h"

static struct world world;
static struct doctor doctor;

static bool
everything(const char *name)
{
	(void)name;
	return true;
}

static bool
nothing(const char *name)
{
	(void)name;
	return false;
}

/* Debian's borg and libguestfs, without their optional parts. */
static bool
bare_libraries(const char *name)
{
	const char *last = strrchr(name, '/');

	return last != NULL &&
	    (strcmp(last, "/borg") == 0 || strcmp(last, "/packages") == 0);
}

static const struct finding *
find(const char *package)
{
	for (size_t i = 0; i < doctor.found.n; i++)
		if (strcmp(doctor.found.v[i].subject, package) == 0)
			return &doctor.found.v[i];
	return NULL;
}

static int
set_up(void **state)
{
	(void)state;
	world_init(&world, 1, 1);
	doctor = (struct doctor){ .m = world.model };
	return 0;
}

static int
tear_down(void **state)
{
	(void)state;
	findings_free(&doctor.found);
	world_free(&world);
	return 0;
}

static void
test_complete_machine(void **state)
{
	(void)state;
	doctor_tools(&doctor, everything);
	assert_int_equal(doctor.found.worst[TOPIC_TOOLS], GRADE_OK);
}

static void
test_an_unfit_borg_is_named(void **state)
{
	(void)state;
	conf_add_backup(&world.conf);
	doctor_borg(&doctor, NULL);
	assert_int_equal(doctor.found.worst[TOPIC_TOOLS], GRADE_OK);
	doctor_borg(&doctor, "borg has version 2.0.0");
	assert_int_equal(find("borgbackup")->grade, GRADE_PROBLEM);
}

static void
test_unused_tools_are_hints(void **state)
{
	(void)state;
	doctor_tools(&doctor, nothing);
	assert_int_equal(doctor.found.worst[TOPIC_TOOLS], GRADE_HINT);
	assert_string_equal(find("borgbackup")->fix,
	    "On this machine, run `apt install borgbackup`.");
	assert_null(find("default-mta"));
	assert_null(find("python3-pyfuse3"));
}

static void
test_configured_tools_are_problems(void **state)
{
	(void)state;
	conf_add_backup(&world.conf);
	conf_add_reaction(&world.conf)->type = REACT_MAIL;
	doctor_tools(&doctor, nothing);
	assert_int_equal(find("borgbackup")->grade, GRADE_PROBLEM);
	assert_int_equal(find("default-mta")->grade, GRADE_PROBLEM);
	assert_int_equal(find("curl")->grade, GRADE_HINT);
}

static void
test_package_recommends_the_same(void **state)
{
	char *control = file_text("share/debian/control"), *rest;
	char *list = strstr(control, "\nRecommends:") + strlen("\nRecommends:");

	(void)state;
	doctor_tools(&doctor, bare_libraries);
	for (size_t i = 0; i < doctor.found.n; i++)
		if (strstr(control, doctor.found.v[i].subject) == NULL)
			fail_msg("%s is missing", doctor.found.v[i].subject);
	*strstr(list, "\nSuggests:") = '\0';
	for (char *item = strtok_r(list, ",", &rest); item != NULL;
	     item = strtok_r(NULL, ",", &rest)) {
		const char *package = strrchr(item, ' ') + 1;

		/* libguestfs0 has a check of its own. */
		if (find(package) == NULL &&
		    strcmp(package, "libguestfs0") != 0)
			fail_msg("doctor does not name %s", package);
	}
	x_free(control);
}

static void
test_search(void **state)
{
	(void)state;
	assert_true(tool_exists("sh"));
	assert_true(tool_exists("/b?n/sh"));
	assert_false(tool_exists("no-such-program"));
	assert_false(tool_exists("/b?n/no-such-program"));
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

int
main(void)
{
	const struct CMUnitTest tests[] = {
		TEST(test_complete_machine),
		TEST(test_an_unfit_borg_is_named),
		TEST(test_unused_tools_are_hints),
		TEST(test_configured_tools_are_problems),
		TEST(test_package_recommends_the_same),
		cmocka_unit_test(test_search),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
