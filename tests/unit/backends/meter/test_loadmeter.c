/* From dom0's files to a load sample, for each kind of storage. Domain 1 has
 * xvda on the device 253:4 or 7:0, and domain 2 on 253:5. */
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "backends/meter/loadmeter.h"
#include "core/base/buf.h"
#include "tests/lib/fixture.h"
#include "tests/lib/unit.h"

#define BLOCK(name, rest)   "sys/block/" name "/" rest "\n"
#define ON(upper, lower)    BLOCK(upper, "slaves/" lower "/dev:0:0")
#define PART(disk, number)  BLOCK(disk, disk number "/partition:" number)
#define DM(dm, name, uuid)  BLOCK(dm, "dm/name:" name) BLOCK(dm, "dm/uuid:" uuid)
#define LV(dm, name, lower) DM(dm, name, "LVM-x") ON(dm, lower)
#define VBD(domid, device)                                                     \
	"sys/bus/xen-backend/devices/vbd-" domid                               \
	"-51712/physical_device:" device "\n"
#define MOUNT(source, point, type)                                             \
	"proc/self/mountstats:device " source " mounted on " point             \
	" with fstype " type "\n"
#define UDEV(device, line) "run/udev/data/b" device ":" line "\n"
#define MEMBER(device, pool)                                                   \
	UDEV(device, "E:ID_FS_TYPE=zfs_member")                                \
	UDEV(device, "E:ID_FS_LABEL=" pool)

#define THIN                                                                   \
	PART("sda", "2")                                                       \
	LV("dm-1", "my--vg-thin_tdata", "sda2")                                \
	LV("dm-2", "my--vg-thin-tpool", "dm-1")                                \
	LV("dm-4", "my--vg-db1--root", "dm-2")

/* In each span, a device reads `reads` times 4 KiB in 2 ms each. */
static const struct device {
	const char *name;
	int major, minor, reads;
} devices[] = {
	{ "sda", 8, 0, 1000 },
	{ "sda1", 8, 1, 0 },
	{ "sda2", 8, 2, 1000 },
	{ "sdb", 8, 16, 200 },
	{ "sdb1", 8, 17, 200 },
	{ "sdc", 8, 32, 100000 },
	{ "md0", 9, 0, 100 },
	{ "dm-1", 253, 1, 900 },
	{ "dm-2", 253, 2, 900 },
	{ "dm-4", 253, 4, 40 },
	{ "dm-5", 253, 5, 50 },
	{ "dm-6", 253, 6, 60 },
	{ "loop0", 7, 0, 70 },
	{ "drbd0", 147, 0, 80 },
	{ "zd0", 230, 0, 90 },
	{ "zd0p1", 230, 1, 0 },
};

static const struct {
	const char *layout, *mounts, *sample;
} rows[] = {
	{ THIN LV("dm-5", "my--vg-web", "dm-2") VBD("1", "fd:4")
		VBD("2", "fd:5") LV("dm-6", "my--vg-root", "sda2"),
	    "",
	    "vm 1 xvda 40 my-vg/thin; vm 2 51712 50 my-vg/thin; "
	    "dom0 -1 root 60 my-vg/thin; pool my-vg/thin sda 1000 -; " },
	{ THIN VBD("1", "fd:4") LV("dm-5", "my--vg-xdbase.01..db1--root",
	      "dm-2") LV("dm-6", "my--vg-replica.web..web--root", "dm-2"),
	    "",
	    "vm 1 xvda 40 my-vg/thin; backup 1 xdbase.01..db1-root 50 "
	    "my-vg/thin; "
	    "round -1 replica.web..web-root 60 my-vg/thin; "
	    "pool my-vg/thin sda 1000 -; " },
	/* A thick volume with a snapshot, on a SAN with two paths. */
	{ DM("dm-1", "mpatha", "mpath-3600") ON("dm-1", "sda") ON("dm-1", "sdb")
		BLOCK("sda", "device/wwid:naa.600") LV("dm-2", "vg-db1-real",
		    "dm-1") LV("dm-4", "vg-db1", "dm-2") VBD("1", "fd:4")
		    LV("dm-5", "vg-xdtmp.01..db1", "dm-2"),
	    "",
	    "vm 1 xvda 40 vg; copy 1 xdtmp.01..db1 50 vg; "
	    "pool vg sda sdb 1200 naa.600; " },
	/* One volume group on disks that have nothing in common. */
	{ LV("dm-4", "vg-db1", "sda") LV("dm-5", "vg-web", "sdb")
		VBD("1", "fd:4") VBD("2", "fd:5"),
	    "",
	    "vm 1 xvda 40 vg; vm 2 51712 50 vg on sdb; pool vg sda 1000 -; "
	    "pool vg on sdb sdb 200 -; " },
	/* DRBD as Primary, and as Secondary. */
	{ THIN ON("drbd0", "dm-4") VBD("1", "93:0"), "",
	    "vm 1 xvda 80 my-vg/thin; pool my-vg/thin sda 1000 -; " },
	{ THIN VBD("1", "fd:4") LV("dm-5", "my--vg-xdrbd.0", "dm-2")
		ON("drbd0", "dm-5"),
	    "",
	    "vm 1 xvda 40 my-vg/thin; round -1 xdrbd.0 50 my-vg/thin; "
	    "pool my-vg/thin sda 1000 -; " },
	/* An iSCSI LUN, and an ID that many emulated disks have. */
	{ VBD("1", "8:10") BLOCK("sdb", "device/wwid:naa.601"), "",
	    "vm 1 xvda 200 sdb; pool sdb sdb 200 naa.601; " },
	{ VBD("1", "8:10") BLOCK("sdb", "device/wwid:t10.ATA QEMU"), "",
	    "vm 1 xvda 200 sdb; pool sdb sdb 200 -; " },
	/* A file. The pool reads more, as a file system does. */
	{ VBD("1", "7:0") BLOCK("loop0", "loop/backing_file:/srv/xen/db1.img")
		LV("dm-6", "vg-srv", "sdb"),
	    MOUNT("/dev/sda2", "/", "ext4") MOUNT("/dev/mapper/vg-srv", "/srv",
		"xfs") MOUNT("/dev/sda1", "/srv/x", "ext4"),
	    "vm 1 xvda 70 /srv/xen; pool /srv/xen sdb 200 -; " },
	{ VBD("1", "7:0") BLOCK("loop0", "loop/backing_file:/nas/db1.img"),
	    MOUNT("/dev/sda2", "/", "ext4") MOUNT("nas:/xen", "/nas", "nfs4"),
	    "vm 1 xvda 70 /nas; pool /nas nas:/xen 100 nas:/xen; " },
	/* The guest has a ZFS pool of the same name. */
	{ VBD("1", "e6:0") UDEV("230:0", "S:zvol/tank/vms/db1") PART("sdb", "1")
		MEMBER("8:17", "tank") BLOCK("zd0", "zd0p1/partition:1")
		    MEMBER("230:1", "tank") MEMBER("8:0", "other"),
	    "", "vm 1 xvda 90 tank/vms; pool tank/vms sdb 200 -; " },
	/* A scrub, and a check of a RAID, read more than the VM can cause. */
	{ VBD("1", "e6:0") UDEV("230:0", "S:zvol/tank/vms/db1")
		MEMBER("8:32", "tank"),
	    "",
	    "vm 1 xvda 90 tank/vms; dom0 -1 tank/vms 97030 tank/vms; "
	    "pool tank/vms sdc 100000 -; " },
	{ ON("md0", "sdc") LV("dm-4", "vg-db1", "md0") VBD("1", "fd:4"), "",
	    "vm 1 xvda 40 vg; dom0 -1 vg 96700 vg; pool vg sdc 100000 -; " },
	/* Without a RAID, a thin pool is copying chunks for its volumes. */
	{ LV("dm-4", "vg-db1", "sdc") VBD("1", "fd:4"), "",
	    "vm 1 xvda 40 vg; pool vg sdc 100000 -; " },
	/* Other VMs have volumes of the same name. */
	{ LV("dm-4", "a-root", "sda") VBD("1", "fd:4")
		LV("dm-5", "b-xdtmp.01..root", "sda")
		    LV("dm-6", "a-replica.web..root", "sda"),
	    "",
	    "vm 1 xvda 40 a; copy -1 xdtmp.01..root 50 a; "
	    "round -1 replica.web..root 60 a; pool a sda 1000 -; " },
	/* A disk that is still being attached, and a domain that has gone. */
	{ VBD("1", "0:0") VBD("3", "fd:4"), "", "" },
};

static struct loadmeter *meter;
static struct obs obs;
static struct obs_dom doms[3];

static int
setup(void **state)
{
	static struct obs_disk disk = { .vdev = "xvda" };

	(void)state;
	meter = loadmeter_new();
	obs_init(&obs);
	for (uint32_t i = 0; i < 3; i++) {
		obs_dom_init(&doms[i]);
		doms[i].domid = i;
	}
	doms[1].disks = &disk;
	doms[1].ndisks = 1;
	obs.doms = doms;
	obs.ndoms = 3;
	return 0;
}

static int
teardown(void **state)
{
	(void)state;
	loadmeter_free(meter);
	obs_free(&obs);
	return 0;
}

/* Ends a span of 5 s. */
static const struct obs_load *
take(const char *counters, const char *layout)
{
	obs.t_ns += OBS_LOAD_MS * INT64_C(1000000);
	assert_true(loadmeter_is_due(meter, obs.t_ns));
	loadmeter_take_counters(meter, &obs, counters, strlen(counters));
	if (loadmeter_wanted_layout(meter) != NULL)
		loadmeter_take_layout(meter, layout, strlen(layout));
	return loadmeter_sample(meter, &obs, &obs.mem);
}

static const struct obs_load *
take_span(int number, const char *mounts, const char *layout)
{
	struct buf b = BUF_INIT(BUF_UNLIMITED);
	const struct obs_load *load;

	for (size_t i = 0; i < sizeof devices / sizeof *devices; i++) {
		const struct device *d = &devices[i];
		int reads = number * d->reads;

		buf_printf(&b,
		    "proc/diskstats: %d %d %s %d 0 %d %d 0 0 0 0 0 0 0\n",
		    d->major, d->minor, d->name, reads, 8 * reads, 2 * reads);
	}
	buf_printf(&b,
	    "%sproc/self/mountstats:\t  GETATTR: %d 0 0 0 0 0 0 0 0\n"
	    "proc/self/mountstats:\t    WRITE: %d 0 0 4096 0 1 2 %d 0\n",
	    mounts, 7 * number, 100 * number, 300 * number);
	load = take(b.p, layout);
	buf_free(&b);
	return load;
}

static void
describe(struct buf *out, const struct obs_load *l)
{
	static const char *const users[] = { "vm", "backup", "round", "copy",
		"dom0" };

	buf_puts(out, "");
	for (const struct obs_load_disk *d = l->disks; d < l->disks + l->ndisks;
	     d++)
		buf_printf(out, "%s %d %s %" PRId64 " %s; ", users[d->user],
		    d->domid, d->name, d->io.reqs, d->pool);
	for (const struct obs_load_pool *p = l->pools; p < l->pools + l->npools;
	     p++)
		buf_printf(out, "pool %s %s %" PRId64 " %s; ", p->name,
		    p->devices, p->io.reqs, p->id != NULL ? p->id : "-");
}

static void
each_kind_of_storage_has_its_users(void **state)
{
	for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
		struct buf text = BUF_INIT(BUF_UNLIMITED);

		teardown(state);
		setup(state);
		assert_null(take_span(1, rows[i].mounts, rows[i].layout));
		describe(&text, take_span(2, rows[i].mounts, rows[i].layout));
		assert_string_equal(text.len > 0 ? text.p : "", rows[i].sample);
		buf_free(&text);
	}
}

/* Ends a span of dm-4, whose counters are these. */
static const struct obs_load_disk *
take_disk(int64_t writes, int64_t ms, int in_flight, int suspended)
{
	const struct obs_load *load;
	char text[256];

	snprintf(text, sizeof text,
	    "proc/diskstats:253 4 dm-4 0 0 0 0 %" PRId64 " 0 %" PRId64
	    " %" PRId64 " %d 0 0\nsys/block/dm-4/dm/suspended:%d\n",
	    writes, 8 * writes, ms, in_flight, suspended);
	load = take(text, DM("dm-4", "vg-db1", "LVM-x") VBD("1", "fd:4"));
	return load != NULL ? load->disks : NULL;
}

static void
a_stall_lasts_until_a_request_ends(void **state)
{
	(void)state;
	take_disk(10, 50, 0, 0);
	assert_int_equal(take_disk(11, 50, 1, 0)->stalled_ms, 0);
	assert_int_equal(take_disk(12, 50, 2, 0)->stalled_ms, 5000);
	assert_int_equal(take_disk(12, 50, 2, 0)->stalled_ms, 10000);
	assert_int_equal(take_disk(13, 9000, 2, 0)->stalled_ms, 0);
	assert_int_equal(take_disk(13, 9000, 0, 0)->stalled_ms, 0);
	/* A suspended device does not count the requests that it holds. */
	assert_string_equal(take_disk(13, 9000, 0, 1)->suspended, "vg-db1");
	assert_int_equal(take_disk(13, 9000, 0, 1)->stalled_ms, 5000);
	assert_null(take_disk(13, 9000, 0, 0)->suspended);
}

static void
counters_wrap_and_begin_again(void **state)
{
	(void)state;
	take_disk(1000, UINT32_MAX - 9, 0, 0);
	assert_int_equal(take_disk(1010, 30, 0, 0)->io.ms, 40);
	assert_int_equal(take_disk(7, 20, 0, 0)->io.reqs, 7);
	/* A reading that has failed is no device that has gone. */
	take("", "");
	assert_null(take_disk(9000, 20, 0, 0));
	obs.t_ns += OBS_LOAD_SPAN_MAX_MS * INT64_C(1000000);
	assert_null(take_disk(9100, 20, 0, 0));
}

static int
count_layouts(int spans, const char *counters)
{
	int count = 0;

	while (spans-- > 0) {
		obs.t_ns += OBS_LOAD_MS * INT64_C(1000000);
		loadmeter_take_counters(meter, &obs, counters,
		    strlen(counters));
		for (; loadmeter_wanted_layout(meter) != NULL; count++)
			loadmeter_take_layout(meter, "", 0);
	}
	return count;
}

static void
the_layout_is_read_seldom(void **state)
{
	(void)state;
	assert_int_equal(count_layouts(12, ""), 1);
	assert_int_equal(count_layouts(12, ""), 1);
	assert_int_equal(count_layouts(5,
			     "proc/diskstats:8 0 sda 0 0 0 0 0 0 0 0 0 0 0\n"),
	    2);
}

static void
cpu_time_comes_from_a_fine_source(void **state)
{
	const int64_t old_ns = INT64_C(40000000) * 1000000000;
	const struct obs_load *l;

	(void)state;
	doms[0].cpu_ns = 1000000;
	doms[0].vcpus = 1;
	doms[1].cpu_ns = doms[2].cpu_ns = old_ns;
	take("proc/stat:cpu  1 2 3 4 5 6 7 100 0 0\n", "");
	doms[0].cpu_ns += 1234000000;
	doms[1].cpu_ns = doms[2].cpu_ns = old_ns + INT64_C(4300000000);
	doms[2].cpu_pm = 600;
	l = take("proc/stat:cpu  1 2 3 4 5 6 7 125 0 0\n", "");
	assert_int_equal(l->steal_ms, 250);
	assert_int_equal(l->doms[0].cpu_ms, 1234);
	assert_int_equal(l->doms[0].busiest_ms, 1234);
	assert_int_equal(l->doms[1].cpu_ms, OBS_UNKNOWN);
	assert_int_equal(l->doms[2].cpu_ms, 3000);
}

#define NIC(name, bytes, packets, drops)                                       \
	"proc/net/dev:" name ": 0 0 0 0 0 0 0 0 " bytes " " packets            \
	" 0 " drops " 0 0 0 0\n"
#define NICS(n)                                                                \
	NIC("  eth0", n "1024", n, "0")                                        \
	NIC("eth1", n n "1024", n, "0")                                        \
	NIC("bond0", n, n, "0")                                                \
	NIC("br0", n, n, "0")                                                  \
	NIC("db1", n "1024", n "0", n)                                         \
	NIC("vif2.0", "0", "0", n "00") NIC("vif2.0-emu", "0", n, "0")
#define PORT(upper, lower) "sys/class/net/" upper "/lower_" lower "/ifindex:1\n"
#define SPEED(nic, mbit)                                                       \
	"sys/class/net/" nic "/device/net/" nic "/speed:" mbit "\n"
#define VIF(domid, nic)                                                        \
	"sys/bus/xen-backend/devices/vif-" domid "-0/net/" nic "/ifindex:1\n"

static void
traffic_goes_to_the_fullest_uplink(void **state)
{
	static const char layout[] = VIF("1", "db1") VIF("2", "vif2.0")
	    PORT("br0", "db1") PORT("br0", "bond0") PORT("bond0", "eth0")
		PORT("bond0", "eth1") SPEED("eth0", "-1") SPEED("eth1", "1000");
	const struct obs_load *l;

	(void)state;
	take(NICS("1"), layout);
	l = take(NICS("3"), layout);
	assert_int_equal(l->nlinks, 2);
	assert_int_equal(l->links[0].speed_mbit, OBS_UNKNOWN);
	assert_int_equal(l->links[1].tx_kb, 220000 / 1024);
	assert_string_equal(l->doms[1].link, "eth1");
	assert_int_equal(l->doms[1].packets, 20);
	assert_int_equal(l->doms[1].drops, 2);
	assert_null(l->doms[2].link);
	assert_int_equal(l->doms[2].packets, 2);
	assert_int_equal(l->doms[2].drops, 0);
}

/* Of Linux 6.1 as a dom0, whose domain 2 has a disk and a vif. */
static void
a_real_host_is_understood(void **state)
{
	struct buf first = fixture_load("load/counters-1.out");
	struct buf second = fixture_load("load/counters-2.out");
	struct buf layout = fixture_load("load/layout.out");
	struct buf text = BUF_INIT(BUF_UNLIMITED);
	const struct obs_load *l;

	(void)state;
	take(first.p, layout.p);
	l = take(second.p, layout.p);
	describe(&text, l);
	assert_string_equal(text.p, "vm 2 51712 0 vgs; pool vgs vdc 0 -; ");
	assert_int_equal(l->steal_ms, 330);
	assert_string_equal(l->doms[2].link, "eth0");
	assert_int_equal(l->links[0].tx_kb, 13);
	buf_free(&text);
	buf_free(&layout);
	buf_free(&second);
	buf_free(&first);
}

#define TEST(f) cmocka_unit_test_setup_teardown(f, setup, teardown)

int
main(void)
{
	const struct CMUnitTest tests[] = {
		TEST(each_kind_of_storage_has_its_users),
		TEST(a_stall_lasts_until_a_request_ends),
		TEST(counters_wrap_and_begin_again),
		TEST(the_layout_is_read_seldom),
		TEST(cpu_time_comes_from_a_fine_source),
		TEST(traffic_goes_to_the_fullest_uplink),
		TEST(a_real_host_is_understood),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
