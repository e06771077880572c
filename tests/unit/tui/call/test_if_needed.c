/* --if-needed takes nothing as absent that a host has failed to list, and is
 * tried on every command. */
#include <stdio.h>
#include <string.h>

#include "backends/step/files.h"
#include "core/base/mem.h"
#include "core/model/inventory.h"
#include "core/model/unread.h"
#include "tests/lib/unit.h"
#include "tests/lib/world.h"
#include "tui/call/if_needed.h"
#include "tui/cli/nouns.h"
#include "tui/cli/verb.h"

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

/* They need real hosts, a real backup, or files that the sandbox lacks. */
static const char not_in_sandbox[] =
    ", apply, autostart enable, backup extract, backup get, backup key, "
    "backup settings, cluster stop, def copy, repair, fence verify, ha "
    "disable, ha enable, ha sync, host add, "
    "host remove, pacemaker apply, pacemaker cleanup, pacemaker clear, "
    "pacemaker manage, pacemaker move, pacemaker unmanage, pci release, "
    "replica choose, trust,";

static bool
has_line(const char *script, const char *command)
{
	static const char *const kinds[] = { "same", "again", "refused",
		"once 1", "once 4" };
	const char *option = strstr(command, " --");
	int n = (int)(option != NULL ? (size_t)(option - command) :
				       strlen(command));
	char line[100];

	for (size_t i = 0; i < sizeof kinds / sizeof *kinds; i++) {
		const char *at;

		snprintf(line, sizeof line, "\n%s %.*s", kinds[i], n, command);
		for (at = script; (at = strstr(at, line)) != NULL; at++)
			if (strchr(" \n", at[strlen(line)]) != NULL)
				return true;
	}
	return false;
}

static void
test_every_command_runs_twice(void **state)
{
	struct buf script = BUF_INIT(BUF_UNLIMITED);
	char listed[100];

	(void)state;
	assert_int_equal(files_read(&script, "tests/cli/check-twice.sh", NULL),
	    0);
	FOR_EACH_VERB (v, nouns) {
		if (!verb_is_public(v) || v->use_of != NULL ||
		    !verb_has_option(v, "--if-needed"))
			continue;
		snprintf(listed, sizeof listed, ", %s,", v->name);
		if (!has_line(script.p, v->name) &&
		    strstr(not_in_sandbox, listed) == NULL)
			fail_msg("check-twice.sh lacks %s", v->name);
	}
	buf_free(&script);
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_only_whole_listings_prove_an_absence),
		cmocka_unit_test(test_every_command_runs_twice),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
