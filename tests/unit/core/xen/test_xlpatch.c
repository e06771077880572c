/* Patches change what they name, and no other byte. */
#include "core/xen/xlpatch.h"

#include <string.h>

#include "tests/lib/unit.h"

static void
expect(const char *was, const char *patch, const char *now)
{
	struct err err = { .msg = "" };
	struct buf text;

	buf_init(&text, 1000);
	buf_puts(&text, was);
	if (xlpatch_apply(&text, patch, &err) != 0)
		fail_msg("%s", err.msg);
	assert_string_equal(text.p, now);
	assert_false(xlpatch_changes(now, patch));
	buf_free(&text);
}

static void
settings(void **state)
{
	(void)state;
	expect("# memory = 1\nmemory  =  '2' # MiB\nb=1", "memory = 3",
	    "# memory = 1\nmemory  =  3 # MiB\nb=1");
	expect("a = '3'\n", "a = 3", "a = '3'\n");
	expect("a=1;a=2;b=3\n", "a = 4", "a=1;a=4;b=3\n");
	expect("a = 'x'\nb = 1\na += 'y'\n", "a = 'z'", "a = 'z'\nb = 1\n");
	expect("extra = 'a = 1' # end", "a = 2",
	    "extra = 'a = 1' # end\na = 2\n");
	expect("a = 1\nb = 2; c = 3\n  b = 4\nb = 5 # why\n", "unset.b = 1",
	    "a = 1\nc = 3\n# why\n");
}

static void
adding(void **state)
{
	static const char put[] = "put.disk = '/b,,xvdb'";

	(void)state;
	expect("a = 1\n", put, "a = 1\ndisk = [ '/b,,xvdb' ]\n");
	expect("disk = []\n", put, "disk = [ '/b,,xvdb' ]\n");
	expect("disk = ['/a,,xvda',]\n", put,
	    "disk = ['/a,,xvda', '/b,,xvdb',]\n");
	expect("disk = [\n\t'/a,,xvda', # root\n]\n", put,
	    "disk = [\n\t'/a,,xvda', # root\n\t'/b,,xvdb',\n]\n");
	expect("disk = [\n  '/a,,xvda' # root ]\n]\n", put,
	    "disk = [\n  '/a,,xvda', # root ]\n  '/b,,xvdb'\n]\n");
	expect("disk = [\n  '/a,,xvda' ]\n", put,
	    "disk = [\n  '/a,,xvda',\n  '/b,,xvdb' ]\n");
	expect("disk = [ 'phy:/old,xvdb,w' ]\n", put,
	    "disk = [ '/b,,xvdb' ]\n");
}

static void
removing(void **state)
{
	static const char drop[] = "drop.disk = 'xvdb'";

	(void)state;
	expect("disk = [ '/a,,xvda', '/b,,xvdb' ]\n", drop,
	    "disk = [ '/a,,xvda' ]\n");
	expect("disk = [ '/b,,xvdb', '/c,,xvdc' ]\n", drop,
	    "disk = [ '/c,,xvdc' ]\n");
	expect("disk = [\n\t'/b,,xvdb',\n\t'/c,,xvdc', # logs\n]\n", drop,
	    "disk = [\n\t'/c,,xvdc', # logs\n]\n");
	expect("disk = [ '/a,,xvda' ]\ndisk += [ '/b,,xvdb' ]\n", drop,
	    "disk = [ '/a,,xvda' ]\ndisk += [ ]\n");
	expect("vif = [ '', 'mac=00:16:3E:00:00:0A' ]\n",
	    "drop.vif = '00:16:3e:00:00:0a'", "vif = [ '' ]\n");
}

static void
expect_carried(const char *was, const char *now, const char *other,
    const char *result)
{
	struct buf patch;

	buf_init(&patch, BUF_UNLIMITED);
	xlpatch_diff(&patch, was, now);
	expect(other, patch.p, result);
	buf_free(&patch);
}

static void
other_hosts_keep_their_own(void **state)
{
	(void)state;
	expect_carried("a=1\nb=1\ndisk=['/a,,xvda']\n",
	    "a=2\ndisk=['/a,,xvda', '/b,,xvdb']\n",
	    "own=1\nb=1\na=1\ndisk=['/own,,xvda']\n",
	    "own=1\na=2\ndisk=['/own,,xvda', \"/b,,xvdb\"]\n");
	/* The first disk is the one that pygrub boots from. */
	expect_carried("disk=['/a,,xvda','/b,,xvdb']",
	    "disk=['/b,,xvdb','/a,,xvda']", "disk=['/a,,xvda','/b,,xvdb']",
	    "disk=['/b,,xvdb','/a,,xvda']");
	expect_carried("vif=['','']", "vif=['']", "vif=['','']", "vif=['']");
}

static void
refusals(void **state)
{
	struct err err;
	struct buf text;

	(void)state;
	buf_init(&text, 20);
	buf_puts(&text, "a = 1\nb = [");
	assert_int_equal(xlpatch_apply(&text, "a = 2", &err), -1);
	assert_non_null(strstr(err.msg, "line 2"));
	buf_clear(&text);
	buf_puts(&text, "a = 1\n");
	assert_int_equal(xlpatch_apply(&text, "a = '12345678901234567'", &err),
	    -1);
	assert_non_null(strstr(err.msg, "too long"));
	/* A text that has lost its end is not made whole by a change. */
	buf_clear(&text);
	buf_puts(&text, "a = 1\n");
	buf_puts(&text, "b = '12345678901234567'\n");
	assert_int_equal(xlpatch_apply(&text, "a = 2", &err), -1);
	buf_free(&text);
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(settings),
		cmocka_unit_test(adding),
		cmocka_unit_test(removing),
		cmocka_unit_test(other_hosts_keep_their_own),
		cmocka_unit_test(refusals),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
