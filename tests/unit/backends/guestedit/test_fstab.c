/* The new names of a guest's disks. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "backends/guestedit/fstab.h"

static const struct fstab_disk plain = { "\nUUID=12\nLABEL=here\n", false };
static const struct fstab_disk lvm = { "\nUUID=12\n", true };

static void
any_hardware_name_is_replaced(void **state)
{
	static const char *const cases[][2] = {
		{ "/dev/sda1 / a b", "/dev/xvda1 / a b" },
		{ "\t/dev/vda / a b\n", "\t/dev/xvda / a b\n" },
		{ "/dev/nvme0n1p12 / a b", "/dev/xvda12 / a b" },
		{ "/dev/mmcblk1p2 / a b", "/dev/xvda2 / a b" },
		{ "/dev/cciss/c0d0p1 / a b", "/dev/xvda1 / a b" },
		{ "/dev/disk/by-path/pci-0:1-part3 / a b", "/dev/xvda3 / a b" },
		{ "/dev/disk/by-id/ata-X1-part2 / a b\n"
		  "/dev/disk/by-id/ata-X1-part1 swap a b\n"
		  "/dev/disk/by-id/ata-X12-part1 /x a b 0 2\n",
		    "/dev/xvda2 / a b\n/dev/xvda1 swap a b\n"
		    "/dev/disk/by-id/ata-X12-part1 /x a b,nofail 0 2\n" },
		{ "/dev/sdb2 / a b\n/dev/sda1 /x a b\n/dev/sdc /y a noauto\n",
		    "/dev/xvda2 / a b\n/dev/xvdb1 /x a b,nofail\n"
		    "/dev/xvdc /y a noauto\n" },
		{ "/dev/vg/root / a b\n/dev/nvme1n1p1 /boot/ a b\n",
		    "/dev/vg/root / a b\n/dev/xvda1 /boot/ a b\n" },
		{ "/dev/nvme0n1p1 / a b\n/dev/sda1 /x a nofail\n",
		    "/dev/xvda1 / a b\n/dev/xvdb1 /x a nofail\n" },
		{ "UUID=12 /a a b\nUUID=1 /b a b\nLABEL=x /c a b\n",
		    "UUID=12 /a a b\nUUID=1 /b a b,nofail\nLABEL=x /c a "
		    "b,nofail\n" },
		{ "/dev/disk/by-uuid/12 /a a b\n/dev/disk/by-uuid/1 /b a b\n",
		    "/dev/disk/by-uuid/12 /a a b\n"
		    "/dev/disk/by-uuid/1 /b a b,nofail\n" },
		{ "/dev/disk/by-label/here /a a b\n/dev/disk/by-label/x /b a\n",
		    "/dev/disk/by-label/here /a a b\n"
		    "/dev/disk/by-label/x /b a nofail\n" },
		{ "UUID=\"12\" /a a b\nLABEL='x' /b a b\n",
		    "UUID=\"12\" /a a b\nLABEL='x' /b a b,nofail\n" },
		{ "/dev/mapper/data-lv /a a b\n/dev/data/lv /b a b\n",
		    "/dev/mapper/data-lv /a a b,nofail\n"
		    "/dev/data/lv /b a b,nofail\n" },
	};
	struct arena mem = { NULL };

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
		struct fstab_names n =
		    fstab_names(&mem, cases[i][0], "/dev/xvd");

		assert_string_equal(fstab_adapt(&mem, cases[i][0], &n, &plain),
		    cases[i][1]);
	}
	arena_free(&mem);
}

static void
other_names_stay(void **state)
{
	static const char text[] = "# / was on /dev/sda1\n"
				   "/dev/vdata/root / a b\n"
				   "/dev/sdd-vg/swap none a b\n"
				   "/dev/md0 /a a b\n"
				   "UUID=1 /f a b\n"
				   "/dev/sr0 /b a b\n"
				   "/dev/disk/by-id/dm-name-x /c a b\n"
				   "/dev/disk/by-uuid/1 /d a b\n"
				   "nas:/dev/sda1 /e a b\n";
	struct arena mem = { NULL };
	struct fstab_names n = fstab_names(&mem, text, "/dev/xvd");

	(void)state;
	assert_string_equal(fstab_adapt(&mem, text, &n, &lvm), text);
	assert_string_equal(fstab_rename(&mem,
				"linux x root=/dev/hda2 resume=\"/dev/hda5\"",
				&n),
	    "linux x root=/dev/xvda2 resume=\"/dev/xvda5\"");
	arena_free(&mem);
}

static void
an_entry_on_an_unknown_disk_is_listed(void **state)
{
	static const char text[] = "/dev/mapper/my--vg-root / a b\n"
				   "/dev/mapper/my--vg-home /home a b\n"
				   "/dev/mapper/my--vg--2-x /1 a b\n"
				   "PARTUUID=ab-01 /boot a b\n"
				   "PARTUUID=cd-01 /2 a b\n"
				   "PARTUUID=cd-02 /x a nofail\n"
				   "UUID=12 /y a b\n"
				   "UUID=1 /3 a b\n"
				   "LABEL=a\\040b /4 a b\n"
				   "/dev/shm /z tmpfs b\n"
				   "nas:/a /n nfs b\n";
	static const struct {
		const struct fstab_disk *disk;
		const char *paths;
	} cases[] = { { &lvm, "1234" }, { &plain, "4" } };
	struct arena mem = { NULL };
	struct fstab_names n = fstab_names(&mem, text, "/dev/xvd");

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
		const struct fstab_entry *e =
		    fstab_unchecked(&mem, text, &n, cases[i].disk);

		for (const char *path = cases[i].paths; *path != '\0'; path++) {
			assert_non_null(e->device);
			assert_int_equal(e->path[1], *path);
			e++;
		}
		assert_null(e->device);
	}
	arena_free(&mem);
}

static void
a_bare_root_keeps_the_copied_disks(void **state)
{
	static const char text[] = "UUID=1 / a b\n"
				   "/dev/xvda1 none swap b\n"
				   "/dev/xvdb /b a b\n"
				   "/dev/xvdc1 /c a b 0 2\n"
				   "/dev/sdc2 /d a noauto\n"
				   "LABEL=x /e a b\n"
				   "proc /proc proc b\n";
	static const char alone[] = "# UUID=1 / a b\n"
				    "# /dev/xvda1 none swap b\n"
				    "# /dev/xvdb /b a b\n"
				    "# /dev/xvdc1 /c a b 0 2\n"
				    "# /dev/sdc2 /d a noauto\n"
				    "# LABEL=x /e a b\n"
				    "proc /proc proc b\n";
	struct arena mem = { NULL };

	(void)state;
	assert_string_equal(fstab_for_bare_root(&mem, text, ""), alone);
	assert_string_equal(fstab_for_bare_root(&mem, text, "xvda"), alone);
	assert_string_equal(fstab_for_bare_root(&mem, text, "xvda xvdc"),
	    "# UUID=1 / a b\n"
	    "# /dev/xvda1 none swap b\n"
	    "# /dev/xvdb /b a b\n"
	    "/dev/xvdc1 /c a b,nofail 0 2\n"
	    "/dev/xvdc2 /d a noauto\n"
	    "LABEL=x /e a b,nofail\n"
	    "proc /proc proc b\n");
	arena_free(&mem);
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(any_hardware_name_is_replaced),
		cmocka_unit_test(other_names_stay),
		cmocka_unit_test(an_entry_on_an_unknown_disk_is_listed),
		cmocka_unit_test(a_bare_root_keeps_the_copied_disks),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
