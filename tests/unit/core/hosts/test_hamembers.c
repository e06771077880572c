/* Changes to the nodes of a running Corosync. */
#include <string.h>

#include "core/base/mem.h"
#include "core/hosts/hamembers.h"
#include "tests/lib/unit.h"

#define SERVER(n)                                                              \
	"machine\tboot\t" n                                                    \
	"\nmachine\tsystem\tdebian 12 x86_64\nlink\taddress\t192.0.2." n "\n"
#define LINKED(n) SERVER(n) "network\t10.0.0.0/24\t10.0.0." n "\n"
#define NODE(name, id, n)                                                      \
	"\tnode {\n\t\tname: " name "\n\t\tnodeid: " id                        \
	"\n\t\tring0_addr: 192.0.2." n "\n\t\tring1_addr: 10.0.0." n "\n\t}\n"
#define CONF(two, nodes)                                                       \
	"token: 1234 # tuned\ntwo_node: " two "\nnodelist {\n" nodes "}\n"

#define PAIR CONF("1", NODE("a", "5", "1") NODE("b", "2", "2"))
#define THREE                                                                  \
	CONF("0", NODE("a", "5", "1") NODE("b", "2", "2") NODE("c", "6", "3"))

#define OURS     "stack\towner\tours\nnode\ta\tyes\nnode\tb\tyes\n"
#define IN_PAIR  OURS "surveyed\n" PAIR
#define IN_THREE OURS "node\tc\tyes\nsurveyed\n" THREE

#define SURVEYS(...) ((const char *const[]){ __VA_ARGS__, NULL })

/* The hosts are a, b and so on. file NULL: it is refused. */
static void
expect(int check, const char *file, const char *const *surveys)
{
	struct arena mem = { NULL };
	struct hastack h;
	struct conf conf;
	struct buf out;

	conf_init(&conf);
	conf.file = x_strdup("xendeck.conf");
	conf_add_cluster(&conf);
	for (int i = 0; surveys[i] != NULL; i++)
		conf_add_host(&conf)->name = x_asprintf("%c", 'a' + i);
	assert_int_equal(hastack_init(&h, &conf, NULL), 0);
	for (size_t i = 0; surveys[i] != NULL; i++)
		assert_int_equal(server_read(&h.nodes[i], &mem, surveys[i],
				     NULL),
		    0);
	buf_init(&out, 1 << 16);
	assert_int_equal(hamembers_check(&h, NULL), check);
	assert_int_equal(hamembers_corosync(&out, &h, NULL),
	    file != NULL ? 0 : -1);
	if (file != NULL)
		assert_string_equal(out.p, file);
	buf_free(&out);
	arena_free(&mem);
	conf_free(&conf);
}

static void
test_a_new_node_gets_a_new_id_and_both_links(void **state)
{
	(void)state;
	expect(0, THREE,
	    SURVEYS(LINKED("1") IN_PAIR, LINKED("2") IN_PAIR,
		LINKED("3") "surveyed\n"));
	expect(0, NULL,
	    SURVEYS(LINKED("1") IN_PAIR, LINKED("2") IN_PAIR,
		SERVER("3") "surveyed\n"));
}

static void
test_a_cached_id_is_not_reused(void **state)
{
	(void)state;
	expect(0,
	    CONF("0",
		NODE("a", "5", "1") NODE("b", "2", "2") NODE("c", "7", "3")),
	    SURVEYS(LINKED("1") IN_PAIR,
		LINKED("2") "stack\tlast_id\t6\n" IN_PAIR,
		LINKED("3") "surveyed\n"));
	expect(0, NULL,
	    SURVEYS(LINKED("1") IN_PAIR,
		LINKED("2") "stack\trunning\tyes\n" IN_PAIR,
		LINKED("3") "surveyed\n"));
}

static void
test_only_host_remove_may_drop_a_node(void **state)
{
	(void)state;
	expect(-1, PAIR, SURVEYS(LINKED("1") IN_THREE, LINKED("2") IN_THREE));
}

static void
test_the_node_with_quorum_counts(void **state)
{
	(void)state;
	expect(0, PAIR,
	    SURVEYS(LINKED("1") IN_THREE,
		LINKED("2") "stack\tquorate\tyes\n" IN_PAIR));
}

static void
test_another_key_is_another_cluster(void **state)
{
	(void)state;
	expect(-1, PAIR,
	    SURVEYS(LINKED("1") IN_PAIR,
		LINKED("2") "stack\tkey\tother\n" IN_PAIR));
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_a_new_node_gets_a_new_id_and_both_links),
		cmocka_unit_test(test_a_cached_id_is_not_reused),
		cmocka_unit_test(test_only_host_remove_may_drop_a_node),
		cmocka_unit_test(test_the_node_with_quorum_counts),
		cmocka_unit_test(test_another_key_is_another_cluster),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
