/* What decides a split: quorum, and the head start of one host. */
#include <string.h>

#include "core/base/mem.h"
#include "core/hosts/hacib.h"
#include "tests/lib/unit.h"

static bool
writes(const char *expected, const char *const *names)
{
	struct hastack h;
	struct conf conf;
	struct buf out;
	bool found;

	conf_init(&conf);
	conf_add_cluster(&conf);
	for (; *names != NULL; names++)
		conf_add_host(&conf)->name = x_strdup(*names);
	assert_int_equal(hastack_init(&h, &conf, NULL), 0);
	buf_init(&out, 1 << 16);
	hastack_corosync(&out, &h);
	hacib_write(&out, &h);
	found = strstr(out.p, expected) != NULL;
	buf_free(&out);
	conf_free(&conf);
	return found;
}

#define HOSTS(...) ((const char *const[]){ __VA_ARGS__, NULL })

/* A merge must also overwrite the values of an earlier size or release. */
static void
test_only_the_first_host_is_spared(void **state)
{
	(void)state;
	assert_true(writes("'first' value='xen'", HOSTS("xen", "xen2")));
	assert_true(writes("'first' value='xen2'", HOSTS("xen2", "xen")));
	assert_true(writes("'first' value=''", HOSTS("a", "b", "c")));
	assert_true(writes("'gateway' value=''", HOSTS("a", "b", "c")));
	assert_true(writes("'pcmk_delay_base' value='a:0s'", HOSTS("a", "b")));
	assert_true(writes("'pcmk_delay_base' value='a:0s'",
	    HOSTS("a", "b", "c")));
}

static void
test_every_cluster_waits_for_all(void **state)
{
	(void)state;
	assert_true(writes("two_node: 1\n\twait_for_all: 1", HOSTS("a", "b")));
	assert_true(writes("two_node: 0\n\twait_for_all: 1",
	    HOSTS("a", "b", "c")));
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_only_the_first_host_is_spared),
		cmocka_unit_test(test_every_cluster_waits_for_all),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
