/* Rules for VMs that there are not: told when all hosts have answered. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "core/base/mem.h"
#include "core/model/stray.h"
#include "tests/lib/world.h"

static void
add_rule(struct world *w, const char *match, const char *cluster)
{
	struct conf *c = &w->conf;

	c->vms = x_reallocarray(c->vms, c->nvms + 1, sizeof *c->vms);
	c->vms[c->nvms] = (struct conf_vm){ .match = x_strdup(match),
		.cluster = x_strdup(cluster), .priority = 5,
		.file = x_strdup("x.conf"), .line = (int)c->nvms + 1 };
	c->nvms++;
}

static void
is_told_when_all_have_answered(void **state)
{
	struct world w;
	char text[400];

	(void)state;
	world_init(&w, 2, 1);
	add_rule(&w, "web1", NULL);
	add_rule(&w, "db*", NULL);
	add_rule(&w, "wbe2", NULL);
	add_rule(&w, "dormant", "c1");
	add_rule(&w, "web1", "c1");
	world_dom(&w, 0, 5, 1, "web1");
	world_dom(&w, 0, 6, 2, "web2");
	world_def(&w, 0, "web1");
	world_def(&w, 1, "dormant");
	world_send(&w, 0);
	world_pass(&w, 100);
	assert_int_equal(stray_rules(text, sizeof text, w.model, 0), 0);
	assert_string_equal(text, "");
	world_send(&w, 1);
	world_pass(&w, 100);
	assert_int_equal(stray_rules(text, sizeof text, w.model, 0), 1);
	assert_string_equal(text, "x.conf:3: no host has the VM \"wbe2\" that this "
	    "rule is for; did you mean \"web2\"?");
	assert_int_equal(stray_rules(text, sizeof text, w.model, 1), 2);
	world_link(&w, 0, LINK_DOWN, "no route");
	assert_int_equal(stray_rules(text, sizeof text, w.model, 0), 0);
	world_free(&w);
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(is_told_when_all_have_answered),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
