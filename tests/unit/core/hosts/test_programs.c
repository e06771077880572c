/* Which way each program takes to a host. */
#include <string.h>

#include "core/base/mem.h"
#include "core/hosts/programs.h"
#include "tests/lib/unit.h"

#define DEBIAN(n) "machine\tboot\t1\nmachine\tsystem\tdebian " n " x86_64\n"
#define XEN(v)    "xen\trelease\t" v "\n"
#define CAN_BUILD "build\tsources\tlist\nbuild\tfree\t9000000\n"
#define LACKS(l)  "lacks\t" l "\tyes\n"
#define FOR_XEN(v)                                                             \
	"offer\txen\t" v "\n" LACKS("libxenlight.so." v)                       \
	    LACKS("libxenstore.so.4")
#define PACKAGE(version, revision)                                             \
	"package\txendeck\tyes\npackaged xendeck\tversion\t" version           \
	"\npackaged xendeck\trevision\t" revision "\n"
#define FROM(id) "packaged xendeck\tsource\t" id "\n"
#define OLD_AGENT                                                              \
	"package\txendeck-agent\tyes\npackaged "                               \
	"xendeck-agent\tversion\t0.1.9\n"                                      \
	"packaged xendeck-agent\txen\t4.20\npackaged xendeck-agent\tsum\t3 "   \
	"3\n"
#define OWN_AGENT(version)                                                     \
	"copy xendeck-agent\tversion\t" version                                \
	"\ncopy xendeck-agent\txen\t4.20\n"

enum { REFUSED = -1 };

/* Returns the way, or REFUSED. */
static int
way_of(enum program program, const char *survey, const char *trial)
{
	struct programs_host host;
	struct programs g = { .own = { { "/x", "1 1" }, { "/a", "2 2" } },
		.source = { "/s", "7 7" },
		.source_id = "7",
		.hosts = &host };
	struct buf notes = BUF_INIT(4096);
	struct arena mem = { NULL };
	struct conf conf;
	int way = REFUSED;

	conf_init(&conf);
	conf_add_cluster(&conf);
	conf_add_host(&conf)->name = x_strdup("a");
	x_replace(&conf.hosts->agent, "xendeck-agent");
	programs_want(&g, &conf, 0, program == PROGRAM_XENDECK,
	    program == PROGRAM_AGENT);
	hostsetup_read(&host.server.facts, &mem, survey, strlen(survey));
	hostsetup_read(&host.supply[program].trial, &mem, trial, strlen(trial));
	if (programs_choose(&g, &conf, &notes, NULL) == 0)
		way = (int)host.supply[program].way;
	else
		assert_non_null(strstr(notes.p, "make deb"));
	buf_free(&notes);
	arena_free(&mem);
	conf_free(&conf);
	return way;
}

static void
test_xendeck_may_lack_only_libraries_of_the_release(void **state)
{
	static const char from_12[] =
	    LACKS("libconfig.so.9") LACKS("libvterm.so.0");

	(void)state;
	assert_int_equal(way_of(PROGRAM_XENDECK, DEBIAN("12"), from_12),
	    PROGRAM_COPY);
	assert_int_equal(way_of(PROGRAM_XENDECK, DEBIAN("13"), from_12),
	    REFUSED);
	assert_int_equal(way_of(PROGRAM_XENDECK, DEBIAN("13") CAN_BUILD,
			     from_12),
	    PROGRAM_BUILT);
	assert_int_equal(way_of(PROGRAM_XENDECK, DEBIAN("12"),
			     "offer\tfault\tGLIBC_2.38 not found\n"),
	    REFUSED);
}

static void
test_the_agent_must_match_the_xen_that_runs_or_comes(void **state)
{
	(void)state;
	assert_int_equal(way_of(PROGRAM_AGENT, DEBIAN("12"), FOR_XEN("4.17")),
	    PROGRAM_COPY);
	assert_int_equal(way_of(PROGRAM_AGENT, DEBIAN("13") CAN_BUILD,
			     FOR_XEN("4.17")),
	    PROGRAM_BUILT);
	/* Nothing would install the libraries for a copy. */
	assert_int_equal(way_of(PROGRAM_AGENT,
			     DEBIAN("12") XEN("4.17") CAN_BUILD,
			     FOR_XEN("4.17")),
	    PROGRAM_BUILT);
	assert_int_equal(way_of(PROGRAM_AGENT,
			     DEBIAN("12") XEN("4.19") CAN_BUILD,
			     FOR_XEN("4.17")),
	    PROGRAM_LEAVE);
}

static void
test_a_package_is_renewed_but_never_downgraded(void **state)
{
	static const struct {
		const char *survey;
		int way;
	} cases[] = {
		{ DEBIAN("13") CAN_BUILD PACKAGE(XENDECK_VERSION, "99"),
		    PROGRAM_PACKAGED },
		{ DEBIAN("13") CAN_BUILD PACKAGE(XENDECK_VERSION, "99")
			FROM("7"),
		    PROGRAM_PACKAGED },
		{ DEBIAN("13") CAN_BUILD PACKAGE(XENDECK_VERSION, "99")
			FROM("8"),
		    PROGRAM_BUILT },
		{ DEBIAN("13") CAN_BUILD PACKAGE("0.100.0", "99") FROM("8"),
		    PROGRAM_PACKAGED },
		{ DEBIAN("13") CAN_BUILD PACKAGE("0.1.9", "99"),
		    PROGRAM_BUILT },
		{ DEBIAN("13") CAN_BUILD PACKAGE(XENDECK_VERSION, "1"),
		    PROGRAM_BUILT },
		{ DEBIAN("13") PACKAGE("0.1.9", "99"), PROGRAM_PACKAGED },
		{ DEBIAN("13") PACKAGE("0.1.9", "1"), REFUSED },
	};

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++)
		assert_int_equal(way_of(PROGRAM_XENDECK, cases[i].survey, ""),
		    cases[i].way);
}

/* A sudo rule or an SSH key that names the package's agent would go on running
 * the old one, and would not admit a copy. */
static void
test_no_copy_hides_an_older_package_of_the_agent(void **state)
{
	static const char runs[] =
	    "offer\txen\t4.20\noffer\tversion\t" XENDECK_VERSION "\n";

	(void)state;
	assert_int_equal(way_of(PROGRAM_AGENT, DEBIAN("13") CAN_BUILD, runs),
	    PROGRAM_COPY);
	assert_int_equal(way_of(PROGRAM_AGENT, DEBIAN("13") CAN_BUILD OLD_AGENT,
			     runs),
	    PROGRAM_BUILT);
	assert_int_equal(way_of(PROGRAM_AGENT, DEBIAN("13") OLD_AGENT, runs),
	    PROGRAM_LEAVE);
}

static void
test_the_hosts_own_copy_does_not_save_an_older_package(void **state)
{
	static const struct {
		const char *survey;
		int way;
	} cases[] = {
		{ DEBIAN("13") CAN_BUILD OWN_AGENT(XENDECK_VERSION),
		    PROGRAM_LEAVE },
		{ DEBIAN("13") CAN_BUILD OWN_AGENT(XENDECK_VERSION) OLD_AGENT,
		    PROGRAM_BUILT },
		{ DEBIAN("13") CAN_BUILD OWN_AGENT("99.0.0") OLD_AGENT,
		    PROGRAM_BUILT },
	};

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++)
		assert_int_equal(way_of(PROGRAM_AGENT, cases[i].survey, ""),
		    cases[i].way);
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(
		    test_xendeck_may_lack_only_libraries_of_the_release),
		cmocka_unit_test(
		    test_the_agent_must_match_the_xen_that_runs_or_comes),
		cmocka_unit_test(
		    test_a_package_is_renewed_but_never_downgraded),
		cmocka_unit_test(
		    test_no_copy_hides_an_older_package_of_the_agent),
		cmocka_unit_test(
		    test_the_hosts_own_copy_does_not_save_an_older_package),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
