/* The names of virtual disks: xen-vbd-interface(7). */
#include "core/xen/vdev.h"
#include "tests/lib/unit.h"

static void
test_names_of_one_device(void **state)
{
	static const struct {
		const char *name, *other;
		int disk;
	} cases[] = {
		{ "xvda", "51712", 0 },
		{ "xvda", "0xCA00", 0 },
		{ "xvda", "0145000", 0 },
		{ "xvda", "268435456", 0 },
		{ "xvda", "d0", 0 },
		{ "xvda", "d0p0", 0 },
		{ "xvdb2", "d1p2", 1 },
		{ "xvdb2", "51730", 1 },
		{ "xvdp15", "51967", 15 },
		{ "xvdq", "268439552", 16 },
		{ "xvdq", "d0x10p0", 16 },
		{ "xvdaa", "d26", 26 },
		{ "xvdtq37", "d536p37", 536 },
		{ "hda", "768", 0 },
		{ "hdb63", "895", 1 },
		{ "hdc2", "5634", 2 },
		{ "hdd", "5696", 3 },
		{ "sda", "2048", 0 },
		{ "sdb3", "2067", 1 },
	};

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		assert_int_equal(vdev_disk(cases[i].name), cases[i].disk);
		assert_int_equal(vdev_disk(cases[i].other), cases[i].disk);
		assert_true(vdev_same(cases[i].name, cases[i].other));
	}
}

static void
test_other_devices(void **state)
{
	(void)state;
	assert_false(vdev_same("xvda", "xvda1"));
	assert_false(vdev_same("xvda", "xvdaa"));
	assert_false(vdev_same("xvda", "hda"));
	assert_false(vdev_same("768", "2048"));
	assert_false(vdev_same(NULL, NULL));
}

static void
test_unknown_names(void **state)
{
	static const char *const names[] = { "", "0", "896", "-51712", "51712x",
		"99999999999999999999", "d", "dp1", "d0p", "d-1p0", "xvd",
		"xvd1", "xvdzzzzzzzzzzzzzzzzzz", "xvda1b", "vda" };

	(void)state;
	assert_int_equal(vdev_disk(NULL), -1);
	for (size_t i = 0; i < sizeof names / sizeof *names; i++) {
		assert_int_equal(vdev_disk(names[i]), -1);
		assert_true(vdev_same(names[i], names[i]));
		assert_false(vdev_same(names[i], "xvda"));
	}
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_names_of_one_device),
		cmocka_unit_test(test_other_devices),
		cmocka_unit_test(test_unknown_names),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
