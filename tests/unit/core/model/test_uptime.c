/* A guest's uptime across a live migration. */
#include "core/model/uptime.h"
#include "tests/lib/unit.h"
#include "tests/lib/world.h"

enum { DB = 1, DAY_S = 86400, NOW_S = 100 * DAY_S };

static struct world w;

static int
setup(void **state)
{
	(void)state;
	world_init(&w, 1, 2);
	w.wall_ms = NOW_S * INT64_C(1000);
	w.obs[0].host.boot_id = "first";
	w.obs[1].host.boot_id = "second";
	return 0;
}

static int
teardown(void **state)
{
	(void)state;
	world_free(&w);
	return 0;
}

static const struct vm *
db(void)
{
	const struct uuid id = world_uuid(DB);

	return model_find_vm(w.model, 0, &id, "db");
}

static int64_t
uptime_s(void)
{
	return uptime_of_guest_s(w.model, db(), vm_main(db()), w.now);
}

/* The new domain is 5 s old at its end. */
static void
migrate(uint32_t from, uint32_t to, uint32_t domid)
{
	struct obs_dom *d = world_dom(&w, to, domid + 1, DB, "db--incoming");

	world_send(&w, to);
	world_undom(&w, from, domid);
	world_send(&w, from);
	d->name = "db";
	d->start_s = NOW_S - 5;
	world_send(&w, to);
}

static void
start_and_migrate(void)
{
	world_dom(&w, 0, 1, DB, "db")->start_s = NOW_S - DAY_S;
	world_send(&w, 0);
	migrate(0, 1, 1);
}

static void
it_goes_on_until_a_reboot(void **state)
{
	(void)state;
	start_and_migrate();
	assert_int_equal(uptime_s(), DAY_S + 5);
	assert_int_equal(model_uptime_s(w.model, vm_main(db()), w.now), 5);
	migrate(1, 0, 2);
	assert_int_equal(uptime_s(), DAY_S + 10);
	uptime_note(w.model, db(), vm_main(db()),
	    &(struct notice_sink){ world_put_notice, &w });
	world_undom(&w, 0, 3);
	world_dom(&w, 0, 4, DB, "db")->start_s = NOW_S - 2;
	world_send(&w, 0);
	assert_int_equal(uptime_s(), 2);
}

static void
a_later_process_learns_it(void **state)
{
	struct model *later = model_new(&w.conf);

	(void)state;
	start_and_migrate();
	uptime_note(w.model, db(), vm_main(db()),
	    &(struct notice_sink){ world_put_in_model, later });
	model_free(w.model);
	w.model = later;
	world_send(&w, 1);
	assert_int_equal(uptime_s(), DAY_S + 5);
	w.obs[1].host.boot_id = "third"; /* and so its domids begin again */
	world_send(&w, 1);
	assert_int_equal(uptime_s(), 5);
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup_teardown(it_goes_on_until_a_reboot,
		    setup, teardown),
		cmocka_unit_test_setup_teardown(a_later_process_learns_it,
		    setup, teardown),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
