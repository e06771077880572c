/* Which backup stores would be lost together with a VM. */
#include <stdio.h>
#include <string.h>

#include "core/base/mem.h"
#include "core/model/storegrowth.h"
#include "core/model/storestate.h"
#include "tests/lib/unit.h"
#include "tests/lib/world.h"

static void
define_db_on_nfs(struct world *w)
{
	static const char setup[] =
	    "nfs\t/vm\tnas:/xen\nnfs\t/far\tattic:/xen\n";
	static const char db[] =
	    "name = 'db'\nmemory = 128\ndisk = [ '/vm/db.img,raw,xvda,rw' ]\n";
	const struct def_file files[] = { { HOSTSETUP_PATH, setup,
					      strlen(setup), -1 },
		{ "/etc/xen/db.cfg", db, strlen(db), -1 } };

	world_report(w, 0, files, 2);
}

static void
a_store_is_traced_to_its_host_or_share(void **state)
{
	char uuid[UUID_STR], in_guest[UUID_STR + 1];
	const struct uuid admin = world_uuid(7);
	const struct {
		const char *location, *report;
		uint32_t host;
		bool is_beside;
	} cases[] = {
		{ NULL, "h0:", 0, false },
		{ "/b", "-", MODEL_NONE, false },
		{ "/b", "h1:/export 95 1", 1, false },
		{ "/b", in_guest, 1, false },
		{ "/b", "nas:/xen/backups", MODEL_NONE, true },
		{ "/b", "nas:/xen2", MODEL_NONE, false },
		{ "ssh://me@h0/b", "-", 0, false },
		{ "ssh://h0:2222/b", "-", MODEL_NONE, false },
		{ "ssh://h0/far/b", "-", MODEL_NONE, false },
		{ "ssh://h0/vm/b", "-", MODEL_NONE, true },
		{ "ssh://nas/xen/b", "-", MODEL_NONE, true },
		{ "ssh://admin/b", "-", 1, false },
	};
	const struct vm *db;
	struct world w;

	(void)state;
	uuid_format(uuid, &admin);
	snprintf(in_guest, sizeof in_guest, "%s:", uuid);
	world_init(&w, 1, 2);
	world_dom(&w, 1, 1, 7, "admin");
	world_send(&w, 0);
	world_send(&w, 1);
	define_db_on_nfs(&w);
	world_pass(&w, 1);
	db = model_find_vm(w.model, 0, &(struct uuid){ { 0 } }, "db");
	assert_non_null(db);
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		x_replace(&w.conf.backup_store, cases[i].location);
		storestate_put(w.model, 0, CONFSTORE_MAIN, cases[i].report,
		    &(struct notice_sink){ world_put_in_model, w.model });
		if (storestate_host(w.model, 0, CONFSTORE_MAIN) !=
			cases[i].host ||
		    storestate_is_beside(w.model, db, 0, CONFSTORE_MAIN) !=
			cases[i].is_beside)
			fail_msg("case %zu", i);
	}
	world_free(&w);
}

static void
report(struct world *w, int hours_later, const char *text)
{
	w->wall_ms += (int64_t)hours_later * 3600000;
	world_pass(w, 1);
	storestate_put(w->model, 0, CONFSTORE_MAIN, text,
	    &(struct notice_sink){ world_put_in_model, w->model });
}

/* -1 if it is unknown. */
static int64_t
growth(const struct world *w)
{
	int64_t kb;

	return storegrowth_of(&kb, w->model, CONFSTORE_MAIN) ? kb : -1;
}

static void
growth_is_the_average_of_a_week(void **state)
{
	struct world w;

	(void)state;
	world_init(&w, 1, 1);
	report(&w, 1, "- 50 9000 ample");
	report(&w, 1, "- 50 1 ample");
	report(&w, 23, "- 50 8900 ample");
	assert_int_equal(growth(&w), -1);
	report(&w, 24, "- 50 8600 ample");
	assert_int_equal(growth(&w), 200);
	for (int day = 0; day < 7; day++)
		report(&w, 24, "- 50 7900 ample");
	assert_int_equal(growth(&w), 100);
	w.wall_ms += (int64_t)9 * 86400000;
	world_pass(&w, 1);
	assert_int_equal(growth(&w), -1);
	report(&w, 1, "- 50 7000 ample");
	assert_true(growth(&w) > 0);
	report(&w, 1, "- 25 21000 ample"); /* it was enlarged */
	assert_int_equal(growth(&w), -1);
	world_free(&w);
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(growth_is_the_average_of_a_week),
		cmocka_unit_test(a_store_is_traced_to_its_host_or_share),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
