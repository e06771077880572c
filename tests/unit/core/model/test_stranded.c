/* db is off and should run. h1 is dead, and only its stored report is known. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "core/model/devreach.h"
#include "core/model/wanted.h"
#include "tests/lib/world.h"

static struct world w;
static const char *name = "db";

static const struct vm *
db(void)
{
	return model_find_vm(w.model, 0, &(struct uuid){ { 0 } }, name);
}

static void
note(enum notice_kind kind, const char *text)
{
	notice_apply(w.model,
	    &(struct notice){ kind, 0, name, text,
		model_wall_ms(w.model) - 1000 + NOTICE_LASTING_MS });
}

/* A job's record has the domain 0. */
static void
lose_h1(const char *disk, const char *ran_on, unsigned domid)
{
	static const char setup[] = "copies\tlisted\tyes\n";
	char def[100], record[100];
	struct def_file files[] = {
		{ HOSTSETUP_PATH, setup, strlen(setup), -1 },
		{ "/etc/xen/db.cfg", def, 0, -1 },
	};

	files[1].len = (size_t)snprintf(def, sizeof def,
	    "name='%s'\ndisk=['%s']\n", name, disk);
	snprintf(record, sizeof record,
	    "lost %u 00000000-0000-0000-0000-000000000000 a-boot h1", domid);
	world_init(&w, 1, 2);
	w.hold_defs = true;
	notice_follow(w.model);
	world_send(&w, 0);
	world_report(&w, 0, files, 2);
	note(NOTICE_RAN, ran_on);
	note(NOTICE_WANTED, record);
	world_link(&w, 1, LINK_DOWN, "no route");
	model_recall(w.model, 1,
	    &(struct last_word){ &w.obs[1], files, 2, model_wall_ms(w.model) });
	world_pass(&w, 1);
}

static int
tear_down(void **state)
{
	(void)state;
	world_free(&w);
	return 0;
}

static const char local[] = "/dev/v/a,raw,xvda,w";

static void
disks_stay_on_the_host_where_a_job_stopped_the_vm(void **state)
{
	(void)state;
	lose_h1(local, "h0", 0);
	assert_int_equal(db()->ncopies, 0);
	assert_int_equal(devreach_origin(w.model, db()), 0);
	assert_true(wanted_is_lost(w.model, db()));
}

static void
a_vm_that_a_job_stopped_on_the_dead_host_is_there(void **state)
{
	(void)state;
	lose_h1(local, "h1", 0);
	assert_non_null(vm_copy_on(db(), 1));
}

static void
a_domain_on_the_dead_host_outranks_an_earlier_host(void **state)
{
	(void)state;
	lose_h1(local, "h0", 7);
	assert_non_null(vm_copy_on(db(), 1));
	assert_int_equal(devreach_origin(w.model, db()), 1);
}

static void
a_vm_on_shared_disks_fails_over_with_the_dead_host(void **state)
{
	(void)state;
	lose_h1("vdev=xvda,backendtype=qdisk,target=rbd:pool/db", "h0", 0);
	assert_non_null(vm_copy_on(db(), 1));
}

static struct uuid
identity_of(const char *vm)
{
	name = vm;
	lose_h1(local, "h1", 0);
	return db()->uuid;
}

/* It names the VM in the journal, and its lock on a host. */
static void
a_stand_in_uuid_belongs_to_one_vm_in_every_process(void **state)
{
	struct uuid web, first, again;

	(void)state;
	web = identity_of("web");
	world_free(&w);
	first = identity_of("db");
	world_free(&w);
	again = identity_of("db");
	assert_int_equal(uuid_cmp(&first, &again), 0);
	assert_int_not_equal(uuid_cmp(&first, &web), 0);
}

#define TEST(f) cmocka_unit_test_teardown(f, tear_down)

int
main(void)
{
	const struct CMUnitTest tests[] = {
		TEST(disks_stay_on_the_host_where_a_job_stopped_the_vm),
		TEST(a_vm_that_a_job_stopped_on_the_dead_host_is_there),
		TEST(a_domain_on_the_dead_host_outranks_an_earlier_host),
		TEST(a_vm_on_shared_disks_fails_over_with_the_dead_host),
		TEST(a_stand_in_uuid_belongs_to_one_vm_in_every_process),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
