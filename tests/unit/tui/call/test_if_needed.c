/* --if-needed takes nothing as absent that a host has failed to list. */
#include <string.h>

#include "core/base/mem.h"
#include "core/model/inventory.h"
#include "core/model/unread.h"
#include "tests/lib/unit.h"
#include "tests/lib/world.h"
#include "tui/call/if_needed.h"

static bool
is_absent(const char *setup, const char *inventory)
{
	const struct err err = { .reason = BECAUSE_ABSENT };
	struct def_file *file;
	struct world w;
	bool is;

	world_init(&w, 1, 1);
	defset_add_text(w.defs, "setup", setup);
	file = &w.defs->v[0];
	x_free((char *)(uintptr_t)file->path);
	file->path = x_strdup(HOSTSETUP_PATH);
	world_link(&w, 0, LINK_LIVE, NULL);
	world_send(&w, 0);
	inventory_read(w.model, inventory, strlen(inventory));
	is = if_needed_is_absent(&err, w.model);
	world_free(&w);
	return is;
}

static void
test_only_whole_listings_prove_an_absence(void **state)
{
	static const char whole[] = "h0\tlisted\n\tlisted\n";

	(void)state;
	assert_true(is_absent("", whole));
	assert_false(is_absent(UNREAD_FACT "\t/etc/xen\tno access\n", whole));
	assert_false(is_absent("", "h0\terror\tlvs failed\n\tlisted\n"));
	assert_false(is_absent("", "\tlisted\n"));
	assert_false(is_absent("",
	    "h0\tunlisted\t/srv/nfs\tit hangs\nh0\tlisted\n\tlisted\n"));
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_only_whole_listings_prove_an_absence),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
