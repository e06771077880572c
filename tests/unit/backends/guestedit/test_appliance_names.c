/* A real appliance numbers its disks by chance. In this one, its own disk came
 * first, and our two in reverse order. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>
#include <stdlib.h>
#include <string.h>

#include "backends/guestedit/appliance.h"

static struct appliance_version installed = { .major = 1 };

static char **
list_devices(struct guestfs_h *g)
{
	char **list = (char **)calloc(3, sizeof *list);

	(void)g;
	list[0] = strdup("/dev/sda");
	list[1] = strdup("/dev/sdb");
	return list;
}

static char *
mountable_device(struct guestfs_h *g, const char *mountable)
{
	char *name = strdup(mountable);

	(void)g;
	if (strncmp(name, "/dev/sda", 8) == 0)
		name[7] = 'c';
	return name;
}

static struct appliance_version *
version(struct guestfs_h *g)
{
	(void)g;
	return &installed;
}

static void
free_version(struct appliance_version *v)
{
	(void)v;
}

static void
results_name_the_disks_as_they_were_added(void **state)
{
	static const struct appliance_calls calls = { .list_devices =
							  list_devices,
		.mountable_device = mountable_device,
		.version = version,
		.free_version = free_version };
	static const char *const devices[] = { "/dev/sda", "/dev/sda15",
		"/dev/sdb1", "/dev/sdcard/root" };
	struct appliance a = { .call = &calls };
	struct taskrun t = { 0 };

	(void)state;
	for (size_t i = 0; i < sizeof devices / sizeof devices[0]; i++) {
		assert_string_equal(appliance_device(&a, &t, devices[i]),
		    devices[i]);
		assert_string_equal(appliance_mountable(&a, &t, devices[i]),
		    devices[i]);
	}
	installed.minor = 54;
	assert_string_equal(appliance_mountable(&a, &t, "btrfsvol:/dev/sdc2/@"),
	    "btrfsvol:/dev/sda2/@");
	assert_string_equal(appliance_mountable(&a, &t, "btrfsvol:/dev/sdc/@"),
	    "btrfsvol:/dev/sda/@");
	installed.minor = 58;
	assert_string_equal(appliance_mountable(&a, &t, "btrfsvol:/dev/sdc/@"),
	    "btrfsvol:/dev/sdc/@");
	arena_free(&t.mem);
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(results_name_the_disks_as_they_were_added),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
