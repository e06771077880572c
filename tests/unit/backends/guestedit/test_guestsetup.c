/* The look at a disk and the changes inside it, for guests that debugfs can
 * open. tests/guests has those that need libguestfs. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "backends/guestedit/guestfs.h"
#include "backends/guestedit/guestlook.h"
#include "backends/guestedit/guestsetup.h"
#include "backends/step/files.h"
#include "backends/step/tool.h"

/* Shell commands that fill the directory tree, and make the file disk of it. */
#define FUNCTIONS                                                              \
	"put() { mkdir -p tree/$(dirname $1); f=$1; shift; "                   \
	"printf '%s\\n' \"$@\" >tree/$f; }\n"                                  \
	"kernel() { v=$1; shift; put boot/vmlinuz-$v; "                        \
	"put boot/config-$v CONFIG_X86_64=y \"$@\"; }\n"                       \
	"bare() { mke2fs -qF -t ext4 -d tree disk 4M; }\n"                     \
	"parted() { truncate -s 8M disk; "                                     \
	"printf \"label: $1\\n2048,2048,$2\\n4096,8192,L\\n\" | "              \
	"sfdisk -q --no-tell-kernel --no-reread disk; "                        \
	"mke2fs -qF -t ext4 -d tree -E offset=2097152 disk 4M; }\n"            \
	"bios() { parted dos S; printf GRUB | dd of=disk conv=notrunc; }\n"    \
	"uefi() { parted gpt U; }\n"                                           \
	"rm -rf tree disk; mkdir -p tree/etc\n"
#define BLKFRONT " CONFIG_XEN_BLKDEV_FRONTEND=y"
#define DEBIAN   "kernel 6.1 CONFIG_XEN_PV=y CONFIG_XEN_PVH=y" BLKFRONT "\n"
#define RHEL     "kernel 5.14 CONFIG_XEN=y" BLKFRONT "\n"
#define MENU     "put boot/grub/grub.cfg 'linux /vmlinuz root=/dev/sda2'\n"
#define MENU2    "put boot/grub2/grub.cfg 'linux /vmlinuz root=/dev/sda2'\n"
#define BLS      "put boot/grub2/grub.cfg 'insmod blscfg' blscfg\n"
/* An uncompressed archive, and then a compressed one with that file. */
#define INITRD(file)                                                           \
	"kernel 6.1 CONFIG_XEN_PVH=y CONFIG_XEN_BLKDEV_FRONTEND=m\n"           \
	"name() { printf '070701%048d%08x%032d%08x%08d%s' 0 0 0 18 0 $1; "     \
	"head -c $((18 - ${#1})) /dev/zero; }\n"                               \
	"end() { printf '070701%088d%08x%08dTRAILER!!!' 0 11 0; "              \
	"head -c 300 /dev/zero; }\n"                                           \
	"{ name kernel/x86/ucode1; end; { name " file "; end; } | gzip; } "    \
	">tree/boot/initrd.img-6.1\n"

static char directory[] = "/tmp/xendeck-guest-XXXXXX";
static const struct conf conf;
static struct taskrun run = { .conf = &conf, .state = directory };
static struct guestfs guest;
static struct err err;

static void
make(const char *commands)
{
	const char *script = taskrun_text(&run, "%s%s", FUNCTIONS, commands);

	run.args = stepcodec_read(&run.mem, "\ntoken=1\n");
	if (tool_run(TOOL_ARGV("sh", "-ec", script), NULL, NULL, 0, &err) != 0)
		fail_msg("%s: %s", commands, err.msg);
}

static struct guestlook
look(const char *commands)
{
	struct guestlook out;

	make(commands);
	if (guestlook_disk(&out, &run, "disk", &err) != 0)
		fail_msg("%s", err.msg);
	return out;
}

static int
try_apply(const char *args)
{
	run.args = stepcodec_read(&run.mem,
	    taskrun_text(&run,
		"\ntoken=1\nname=new\nuuid=ab-cd\nmac=00:16:3e:00:00:01\n%s",
		args));
	return guestsetup_apply(&run, "disk", "", &err);
}

static void
open_guest(void)
{
	guestfs_free(&guest);
	if (guestfs_open(&guest, &run, "disk", 0, &err) != 0)
		fail_msg("%s", err.msg);
}

static void
apply(const char *args)
{
	if (try_apply(args) != 0)
		fail_msg("%s", err.msg);
	open_guest();
}

static const char *
text_of(const char *path)
{
	const char *text = guestfs_read(&guest, path, &err);

	assert_non_null(text);
	return text;
}

static void
contains(const char *text, const char *part)
{
	if (strstr(text, part) == NULL)
		fail_msg("expected \"%s\" in \"%s\"", part, text);
}

static int
set_up(void **state)
{
	(void)state;
	if (mkdtemp(directory) == NULL || chdir(directory) != 0)
		return -1;
	tool_catch_signals();
	return setenv("PATH",
	    taskrun_text(&run, "%s:/usr/sbin:/sbin", getenv("PATH")), 1);
}

static int
tear_down(void **state)
{
	(void)state;
	guestfs_free(&guest);
	arena_free(&run.mem);
	return files_remove_tree(directory, NULL);
}

static void
the_type_follows_from_the_content(void **state)
{
	static const struct {
		const char *commands, *type, *types, *unbootable;
	} cases[] = {
		{ DEBIAN "bare", "pvh", "pv|pvh", "" },
		{ "kernel 3.10" BLKFRONT "; bare", "pv", "pv", "" },
		{ RHEL "bare", "hvm", "pv|pvh|hvm", "no boot sector" },
		{ DEBIAN MENU "bios", "pvh", "pv|pvh|hvm", "" },
		{ DEBIAN MENU2 "bios", "hvm", "pv|pvh|hvm", "" },
		{ RHEL BLS "bios", "hvm", "hvm", "" },
		{ DEBIAN MENU "uefi", "pvh", "pv|pvh", "" },
		{ DEBIAN MENU2 "uefi", "pvh", "pv|pvh", "" },
		{ RHEL BLS "uefi", "hvm", "pv|pvh|hvm", "only by UEFI" },
		{ INITRD("x/xen-blkfront.ko") "bare", "pvh", "pvh", "" },
		{ INITRD("xxx/virtio_blk.ko") "bare", "pvh", "pvh", "lacks" },
	};

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
		struct guestlook l = look(cases[i].commands);

		assert_string_equal(l.system, "linux");
		assert_string_equal(l.type, cases[i].type);
		assert_string_equal(l.types, cases[i].types);
		assert_int_equal(*l.unbootable == 0, *cases[i].unbootable == 0);
		contains(l.unbootable, cases[i].unbootable);
		assert_int_equal(l.only_uefi,
		    strcmp(cases[i].unbootable, "only by UEFI") == 0);
		assert_int_equal(l.lacks_driver,
		    strcmp(cases[i].unbootable, "lacks") == 0);
	}
}

static void
a_foreign_disk_stays_as_it_is(void **state)
{
	struct guestlook l = look("rmdir tree/etc; bios");

	(void)state;
	assert_string_equal(l.type, "hvm");
	contains(l.uneditable, "no Linux root");
	assert_int_equal(try_apply("setup=import\noptional=yes\n"), -1);
	assert_int_equal(try_apply("setup=cloud-init\nkind=image\n"), 0);
	assert_int_equal(try_apply("setup=clone\n"), -1);
}

static void
an_import_is_adapted(void **state)
{
	(void)state;
	make(RHEL BLS
	    "put etc/fstab '/dev/nvme0n1p2 / ext4 defaults'\n"
	    "put etc/selinux/config SELINUX=enforcing\n"
	    "put etc/machine-id old; put etc/lvm/devices/system.devices x\n"
	    "put boot/loader/entries/a.conf 'linux /k' "
	    "'options root=/dev/nvme0n1p2'\n"
	    "put boot/grub2/grubenv '# GRUB' 'kernelopts=ro'\n"
	    "printf '####' >>tree/boot/grub2/grubenv; bios");
	apply("setup=import\nkind=image\n");
	assert_string_equal(text_of("/etc/fstab"),
	    "/dev/xvda2 / ext4 defaults\n");
	assert_string_equal(text_of("/boot/loader/entries/a.conf"),
	    "linux /k\noptions root=/dev/xvda2 console=tty0 console=hvc0 "
	    "net.ifnames=0\n");
	contains(text_of("/boot/grub2/grubenv"), "net.ifnames=0\n###");
	assert_int_equal(strlen(text_of("/boot/grub2/grubenv")), 1024);
	assert_string_equal(text_of("/etc/lvm/devices/system.devices"), "");
	assert_string_equal(text_of("/etc/machine-id"), "old\n");
	assert_int_equal(guestfs_has(&guest, "/.autorelabel", &err), 1);

	make(DEBIAN MENU2
	    "chmod 600 tree/boot/grub2/grub.cfg\n"
	    "put etc/fstab 'LABEL=here /a a b' 'LABEL=gone /b a b'; uefi\n"
	    "tune2fs -L here disk?offset=2097152");
	apply("setup=import\nkind=image\n");
	contains(text_of("/boot/grub/grub.cfg"), "root=/dev/xvda2");
	assert_int_equal(guestfs_mode(&guest, "/boot/grub2/grub.cfg", &err),
	    0600);
	assert_string_equal(text_of("/etc/fstab"),
	    "LABEL=here /a a b\nLABEL=gone /b a b,nofail\n");

	make(DEBIAN MENU2 "put etc/fstab '/dev/sda2 / a b'\n"
			  "ln -s grub2 tree/boot/grub; bios");
	apply("setup=import\nkind=image\n");
	contains(text_of("/boot/grub/grub.cfg"), "root=/dev/xvda2");

	make("kernel 6.1; " MENU "put etc/fstab '/dev/vda2 / a b'; bios");
	apply("setup=import\nkind=image\n");
	assert_string_equal(text_of("/etc/fstab"), "/dev/sda2 / a b\n");
}

static void
an_import_does_not_resume(void **state)
{
	(void)state;
	make(DEBIAN "r=resume=/dev/disk/by-id/ata-X-part1\n"
		    "put boot/grub/grub.cfg \"linux /a $r\" 'linux /b ro'\n"
		    "put etc/default/grub \"GRUB_CMDLINE_LINUX_DEFAULT='$r'\"\n"
		    "put etc/kernel/cmdline $r; bios");
	apply("setup=import\nkind=image\n");
	contains(text_of("/boot/grub/grub.cfg"),
	    " noresume\nlinux /b ro console=tty0 console=hvc0 net.ifnames=0\n");
	contains(text_of("/etc/default/grub"), "='noresume resume=");
	contains(text_of("/etc/kernel/cmdline"), " noresume\n");
}

/* Returns the last console that grub-mkconfig would give the next kernel. */
static const char *
next_console(void)
{
	struct buf out = BUF_INIT(4096);
	const char *last;

	assert_int_equal(tool_run(TOOL_ARGV("sh", "-e"),
			     taskrun_text(&run,
				 "%s%s"
				 "printf '%%s\\n' $GRUB_CMDLINE_LINUX "
				 "$GRUB_CMDLINE_LINUX_DEFAULT | "
				 "grep console= | tail -n 1\n",
				 text_of("/etc/default/grub"),
				 text_of("/etc/default/grub.d/a.cfg")),
			     &out, 0, &err),
	    0);
	last = arena_strdup(&run.mem, out.len > 0 ? out.p : "");
	buf_free(&out);
	return last;
}

static void
the_console_outlasts_a_kernel_update(void **state)
{
	static const char *const defaults[] = {
		"put $f $v'=\"\"' $d'=\"quiet\"'",
		"put $f $v'=\"console=tty0 console=ttyS0,115200 a=\\\"b\\\"\"'",
		"put $f $v'=\"a \\' 'b\"'",
		"put $f $v\"=''\" $d\"='console=tty1' # why\"",
		"put $f $v'=\"\"'; put $f.d/a.cfg $d'=\"console=ttyS0\"'",
	};

	(void)state;
	for (size_t i = 0; i < sizeof defaults / sizeof *defaults; i++) {
		make(taskrun_text(&run,
		    "f=etc/default/grub v=GRUB_CMDLINE_LINUX; "
		    "d=${v}_DEFAULT\n%s\nbios",
		    defaults[i]));
		apply("setup=import\nkind=image\ntype=pvh\n");
		assert_string_equal(next_console(), "console=hvc0\n");
	}
	apply("setup=import\nkind=image\ntype=hvm\n");
	assert_string_equal(next_console(), "console=ttyS0,115200\n");
}

static void
an_hvm_guest_has_a_serial_console(void **state)
{
	(void)state;
	make(RHEL
	    "put etc/kernel/cmdline 'ro console=ttyS1'\n"
	    "put etc/inittab '1:23:respawn:/sbin/getty 38400 tty1'; bios");
	apply("setup=import\nkind=image\ntype=hvm\n");
	assert_string_equal(text_of("/etc/kernel/cmdline"),
	    "ro console=ttyS0 console=tty0 console=hvc0 console=ttyS0,115200 "
	    "net.ifnames=0\n");
	contains(text_of("/etc/inittab"), "38400 ttyS0\n");

	make(DEBIAN MENU "bios");
	run.args =
	    stepcodec_read(&run.mem, "\ntoken=1\nsetup=debian\ntype=pvh\n");
	assert_int_equal(guestsetup_template(&run, "disk", &err), 0);
	open_guest();
	contains(text_of("/boot/grub/grub.cfg"), "ttyS0,115200 console=hvc0");
}

static void
an_import_has_host_keys(void **state)
{
	(void)state;
	make("put etc/ssh/sshd_config; bare");
	apply("setup=import\n");
	contains(text_of("/etc/ssh/ssh_host_ed25519_key"), "PRIVATE KEY");

	make("put etc/ssh/ssh_host_rsa_key old; bare");
	apply("setup=import\n");
	assert_string_equal(text_of("/etc/ssh/ssh_host_rsa_key"), "old\n");
	assert_string_equal(text_of("/etc/ssh/ssh_host_ed25519_key"), "");
}

static void
a_bare_root_keeps_its_other_disks(void **state)
{
	(void)state;
	make("put etc/fstab 'UUID=1 / a b' 'UUID=2 /srv a b'; bare");
	apply("setup=import\nkind=image\nvdevs=xvda xvdb\n");
	assert_string_equal(text_of("/etc/fstab"),
	    "/dev/xvda / ext4 defaults 0 1\n# UUID=1 / a b\n"
	    "UUID=2 /srv a b,nofail\n");
}

static void
usr_local_is_not_the_root(void **state)
{
	(void)state;
	make("put etc/os-release root; bios; rm tree/etc/os-release\n"
	     "mke2fs -qF -t ext2 -d tree -E offset=1048576 disk 1M");
	open_guest();
	assert_string_equal(text_of("/etc/os-release"), "root\n");
}

static void
a_copy_is_a_new_machine(void **state)
{
	(void)state;
	make("put etc/machine-id old; put var/lib/dbus/machine-id old\n"
	     "put etc/ssh/ssh_host_dsa_key old; put etc/ssh/moduli\n"
	     "put sbin/ifup; put etc/network/interfaces\n"
	     "put var/lib/dhcp/dhclient.eth0.leases old; bare");
	apply("setup=clone\n");
	assert_string_equal(text_of("/var/lib/dbus/machine-id"), "abcd\n");
	assert_string_equal(text_of("/etc/hostname"), "new\n");
	assert_string_equal(text_of("/etc/ssh/ssh_host_dsa_key"), "");
	assert_string_equal(text_of("/etc/ssh/moduli"), "\n");
	assert_null(guestfs_names(&guest, "/var/lib/dhcp", &err)[0]);
	run.args = stepcodec_read(&run.mem, "\ntoken=1\nsetup=cloud-init\n");
	assert_int_equal(guestsetup_template(&run, "disk", &err), 0);
	assert_string_equal(text_of("/etc/machine-id"), "");
	assert_int_equal(guestfs_has(&guest, "/etc/machine-id", &err), 1);
}

#define FIXED                                                                  \
	"put etc/network/interfaces 'iface eth0 inet static' "                 \
	"' address 192.0.2.5/24'\n"
#define RC_LOCAL                                                               \
	FIXED "put sbin/ifup; put usr/bin/cloud-init\n"                        \
	      "put etc/rc.local 'ip address add 192.0.2.5/24 dev eth0'\n"

static void
an_old_address_stays_only_on_request(void **state)
{
	static const struct {
		const char *tree, *args, *why;
	} cases[] = {
		{ RC_LOCAL, "setup=import\nkind=image", "rc.local still has" },
		{ RC_LOCAL, "setup=debian\nkind=template", "rc.local still" },
		{ RC_LOCAL, "setup=cloud-init\nkind=image", "rc.local still" },
		{ "", "setup=import\nkind=image", "no known network system" },
		{ FIXED "put sbin/ifup\n", "setup=cloud-init\nkind=image",
		    "no cloud-init" },
	};

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		const char *tree = taskrun_text(&run, "%sbare", cases[i].tree);
		const char *args = taskrun_text(&run,
		    "%s\naddress=192.0.2.6/24\n", cases[i].args);

		make(tree);
		assert_int_equal(try_apply(args), -1);
		contains(err.msg, cases[i].why);
		contains(err.msg, "--keep-identity");
		make(tree);
		apply(taskrun_text(&run, "%soptional=yes\n", args));
	}
	make(FIXED "put sbin/ifup; bare");
	run.args = stepcodec_read(&run.mem, "\ntoken=1\nsetup=cloud-init\n");
	assert_int_equal(guestsetup_template(&run, "disk", &err), -1);
	contains(err.msg, "--setup none");
}

static void
names_are_only_text(void **state)
{
	static const char path[] = "/link/new dir/a \"b\" -c";
	const char *const *names;

	(void)state;
	make("mkdir tree/real; ln -s /real tree/link; bare");
	open_guest();
	assert_int_equal(guestfs_write(&guest, path, "x", 0600, &err), 0);
	assert_int_equal(guestfs_link(&guest, "/link/<2>", path, &err), 0);
	assert_string_equal(text_of("/real/<2>"), "x");
	names = guestfs_names(&guest, "/link", &err);
	assert_string_equal(names[0], "<2>");
	assert_string_equal(names[1], "new dir");
	assert_null(names[2]);
	assert_int_equal(guestfs_remove(&guest, "/link/<2>", &err), 0);
	assert_int_equal(guestfs_has(&guest, "/real/<2>", &err), 0);
	assert_int_equal(guestfs_remove(&guest, "/a\nb", &err), -1);
	assert_int_equal(tool_run(TOOL_ARGV("e2fsck", "-fn", "disk"), NULL,
			     NULL, 0, &err),
	    0);
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_type_follows_from_the_content),
		cmocka_unit_test(a_foreign_disk_stays_as_it_is),
		cmocka_unit_test(an_import_is_adapted),
		cmocka_unit_test(an_import_does_not_resume),
		cmocka_unit_test(the_console_outlasts_a_kernel_update),
		cmocka_unit_test(an_hvm_guest_has_a_serial_console),
		cmocka_unit_test(an_import_has_host_keys),
		cmocka_unit_test(a_bare_root_keeps_its_other_disks),
		cmocka_unit_test(usr_local_is_not_the_root),
		cmocka_unit_test(a_copy_is_a_new_machine),
		cmocka_unit_test(an_old_address_stays_only_on_request),
		cmocka_unit_test(names_are_only_text),
	};

	return cmocka_run_group_tests(tests, set_up, tear_down);
}
