/* image_step_prepare with the real tools, in a temporary directory. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "backends/source/rootfs.h"
#include "backends/step/files.h"
#include "backends/step/tool.h"
#include "backends/task/image.h"

#define IMAGE    "task-00000001/disk"
#define TARBALL  "kind=image\nsource=root.tar\n"
#define TEMPLATE "kind=template\nsource=base\n"
#define NETWORK                                                                \
	"address=192.0.2.7/24\ngateway=192.0.2.1\ndns=192.0.2.2,192.0.2.3\n"

static char directory[] = "/tmp/xendeck-image-XXXXXX";
static const struct conf conf;
static struct taskrun run = { .conf = &conf, .state = directory };
static struct err err;

static const char *
shell(const char *command)
{
	const char *text;
	struct buf out;

	buf_init(&out, TOOL_OUTPUT_MAX);
	if (tool_run(TOOL_ARGV("sh", "-ec", command), NULL, &out, 0, &err) != 0)
		fail_msg("%s: %s", command, err.msg);
	text = arena_strdup(&run.mem, out.len > 0 ? out.p : "");
	buf_free(&out);
	return text;
}

static int
try_prepare(const char *args)
{
	run.args = stepcodec_read(&run.mem,
	    taskrun_text(&run,
		"token=1\nfile=disk\nname=one\nuuid=ab-cd\nmac=00:16:3e:00:00:"
		"01\n%"
		"s",
		args));
	return image_step_prepare(&run, &err);
}

static void
prepare(const char *args)
{
	if (try_prepare(args) != 0)
		fail_msg("%s", err.msg);
}

static void
contains(const char *text, const char *part)
{
	if (strstr(text, part) == NULL)
		fail_msg("expected \"%s\" in \"%s\"", part, text);
}

static void
refused(const char *args, const char *why)
{
	assert_int_equal(try_prepare(args), -1);
	contains(err.msg, why);
}

static const char *
guest(const char *path)
{
	return shell(taskrun_text(&run, "debugfs -R 'cat %s' " IMAGE, path));
}

static const char *
seed(const char *name)
{
	return shell(taskrun_text(&run, "isoinfo -R -x /%s -i " IMAGE, name));
}

static int
set_up(void **state)
{
	(void)state;
	if (mkdtemp(directory) == NULL || chdir(directory) != 0)
		return -1;
	umask(077);
	tool_catch_signals();
	setenv("PATH",
	    taskrun_text(&run, "%s/bin:%s:/usr/sbin:/sbin", directory,
		getenv("PATH")),
	    1);
	shell("mkdir -p bin templates/base tree/boot tree/etc/ssh "
	      "tree/etc/network\n"
	      "echo safe >outside; ln -s $PWD/outside tree/etc/hostname\n"
	      "printf '# old\\nssh-ed25519 AAAA it'\\''s\\r\\n' >key.pub\n"
	      "cd tree; touch boot/vmlinuz-6.9 boot/vmlinuz-6.10\n"
	      "cd etc; touch ssh/sshd_config\n"
	      "printf '/dev/sda1 / ext4 defaults 0 1' >fstab\n"
	      "printf '127.0.1.1 old\\n::1 six\\n' >real; ln -s real hosts\n"
	      "echo 'auto eno1 enp0s3 xeno1' >network/interfaces\n"
	      "cd ../..; tar -C tree -cf root.tar .\n"
	      "mke2fs -q -t ext4 -d tree templates/base/disk.raw 8M");
	return 0;
}

static int
tear_down(void **state)
{
	(void)state;
	arena_free(&run.mem);
	return files_remove_tree(directory, NULL);
}

static void
debian_gets_an_identity(void **state)
{
	(void)state;
	prepare(TEMPLATE NETWORK
	    "setup=debian\nkb=16384\nswap=1\nkey=key.pub\n");
	assert_string_equal(guest("/etc/hostname"), "one\n");
	assert_string_equal(shell("cat outside"), "safe\n");
	assert_string_equal(guest("/etc/hosts"), "::1 six\n127.0.1.1 one\n");
	assert_string_equal(guest("/etc/machine-id"), "abcd\n");
	assert_string_equal(guest("/root/.ssh/authorized_keys"),
	    "ssh-ed25519 AAAA it's\n");
	contains(guest("/etc/fstab"), "0 1\n/dev/xvdb none swap");
	contains(guest("/etc/resolv.conf"), "2\nnameserver 192.0.2.3\n");
	contains(guest("/etc/network/interfaces"), "\taddress 192.0.2.7/24\n");
	contains(guest("/etc/ssh/ssh_host_ed25519_key.pub"), " one\n");
	contains(shell("e2fsck -fn " IMAGE), "/16384 blocks");
}

static void
opensuse_gets_its_network(void **state)
{
	(void)state;
	prepare(TEMPLATE NETWORK "setup=opensuse\n");
	contains(guest("/etc/sysconfig/network/ifcfg-eth0"), "=static\n");
	assert_string_equal(guest("/etc/sysconfig/network/routes"),
	    "default 192.0.2.1 - eth0\n");
}

static void
a_tarball_is_imported(void **state)
{
	(void)state;
	prepare(TARBALL "setup=import\n");
	contains(guest("/etc/fstab"),
	    "/dev/xvda / ext4 defaults 0 1\n# /dev/sda1");
	contains(guest("/boot/grub/grub.cfg"), "set k=/boot/vmlinuz-6.10\n");
	assert_string_equal(guest("/etc/network/interfaces"),
	    "auto eth0 eth1 xeno1\n");
}

static void
a_partitioned_image_is_imported(void **state)
{
	(void)state;
	/* One MBR entry: type 0x83, from sector 2048, 16384 sectors. */
	shell("truncate -s 450 mbr\n"
	      "printf '\\203\\0\\0\\0\\0\\10\\0\\0\\0\\100' >>mbr\n"
	      "truncate -s 510 mbr; printf '\\125\\252' >>mbr\n"
	      "truncate -s 1M mbr; cat templates/base/disk.raw >>mbr\n"
	      "qemu-img convert -f raw -O qcow2 mbr old.qcow2");
	prepare("kind=image\nsource=old.qcow2\nsetup=import\nkb=16384\n");
	contains(shell("debugfs -R 'cat /etc/fstab' '" IMAGE
		       "?offset=1048576'"),
	    "/dev/xvda1 / ");
}

static void
old_guests_can_read_a_new_file_system(void **state)
{
	const char *features;

	(void)state;
	shell("printf '[fs_types]\\next4 = {\\nfeatures = has_journal,extent,"
	      "metadata_csum,metadata_csum_seed,orphan_file\\n}\\n' "
	      ">mke2fs.conf\n"
	      "printf '#!/bin/sh\\nMKE2FS_CONFIG=mke2fs.conf exec %s \"$@\"' "
	      "$(command -v mke2fs) >new; chmod +x new; mv new bin/mke2fs");
	prepare(TARBALL);
	features =
	    shell("rm bin/mke2fs; dumpe2fs -h " IMAGE " | grep features");
	contains(features, "has_journal");
	assert_null(strstr(features, "orphan_file"));
	assert_null(strstr(features, "metadata_csum_seed"));
}

static void
seeds_and_swap(void **state)
{
	(void)state;
	prepare("kind=seed\nkey=key.pub\n" NETWORK);
	contains(seed("user-data"), "keys:\n  - 'ssh-ed25519 AAAA it''s'\n");
	contains(seed("network-config"), "[ \"192.0.2.2\", \"192.0.2.3\" ]");
	prepare("kind=seed\nsetup=windows\n" NETWORK);
	contains(seed("unattend.xml"), ">00-16-3e-00-00-01<");
	assert_string_equal(seed("user-data"), "");
	prepare("kind=swap\nkb=1024\n");
	contains(shell("blkid -p " IMAGE), "TYPE=\"swap\"");
}

/* The remote script runs here, with tools of the test's own. Its find looks at
 * the folder "machine". */
static void
a_machine_is_copied(void **state)
{
	const char *args = "kind=image\nsource=ssh://old\n";
	struct sourceinfo info = { .nnotes = 0 };

	(void)state;
	shell("mkdir -p remote 'machine/a b' machine/var/lib/chrony\n"
	      "echo old >machine/idle; cd remote\n"
	      "echo \"cd '$PWD/../machine'; exec $(command -v find)\" "
	      "'\"$@\"' >find\n"
	      "echo 'echo off' >zfs\n"
	      "echo 'printf \"ext4 /\\nproc /proc\\nzfs /a b\\nnfs4 /n\\n\"' "
	      ">findmnt\n"
	      "echo 'printf \"sdb1 /dev/sdb1 xfs \\nsda1 /dev/sda1 ext4 "
	      "/\\n\"' >lsblk\n"
	      "echo 'cat >trees; cat root.tar; . ./end' >tar; : >../end\n"
	      "echo 'printf Welcome; shift $(($# - 1))' >../bin/ssh\n"
	      "echo 'PATH=$PWD/remote:$PATH exec sh -c \"$1\"' >>../bin/ssh\n"
	      "sed -i '1i#!/bin/sh' * ../bin/ssh; chmod +x * ../bin/ssh");
	assert_int_equal(rootfs_look_at_machine(&info, &run, "ssh://old", &err),
	    0);
	assert_string_equal(info.notes[0],
	    "These file systems are not copied: /n (nfs4), /dev/sdb1 (xfs, not "
	    "mounted).");
	assert_int_equal(info.nnotes, 1);
	shell("echo '[ $1 != -srno ] || echo crypt' >>remote/lsblk\n"
	      "echo 'echo aes-256-gcm' >>remote/zfs\n"
	      "cp remote/findmnt bin; ln -s /bin/false bin/lsblk");
	assert_int_equal(rootfs_look_at_machine(&info, &run, "ssh://old", &err),
	    0);
	contains(info.notes[2], "encrypted at the source: /, /a b.");
	assert_int_equal(info.nnotes, 4);
	contains(info.notes[3], "The scratch copy is not encrypted");
	shell("rm bin/lsblk; cp remote/lsblk bin");
	info.nnotes = 0;
	assert_int_equal(rootfs_look_at_machine(&info, &run, "ssh://old", &err),
	    0);
	assert_int_equal(info.nnotes, 2);
	shell("rm bin/findmnt bin/lsblk");
	run.args = stepcodec_read(&run.mem, "token=1\nsource=ssh://old\n");
	assert_int_equal(templates_step_build(&run, &err), -1);
	contains(err.msg, "would lose its encryption");
	assert_int_equal(access("trees", F_OK), -1);
	prepare(args);
	contains(guest("/etc/fstab"), "/dev/sda1");
	assert_string_equal(shell("cat trees"), "./\n./a b\n");
	shell("echo 'printf \"tar: .%s: file changed as we read it\\n\" /etc "
	      "/var/log/syslog $db >&2; exit 1' >end");
	prepare(args);
	shell("sed -i 's,$db,/var/lib/db/data,' end");
	refused(args, "changed during it: /var/lib/db/data. Stop");
	shell("echo 'sleep 0.05; : >machine/stamp; "
	      "echo 1 >machine/var/lib/chrony/drift' >end");
	prepare(args);
	shell("echo 'echo 1 >\"machine/a b/table\"; echo tar: ./wal: File "
	      "removed before we read it >&2; exit 1' >>end");
	refused(args, " /a b/table /wal. Stop");
	shell("echo 'printf \"tar: x: Cannot open\\ntar: Exiting with failure "
	      "status\\n\" >&2; exit 2' >end");
	refused(args, "x: Cannot open");
}

/* The sender fails while a slow fakeroot starts. Root needs no fakeroot. */
static void
fakeroot_gets_no_signal_while_it_starts(void **state)
{
	(void)state;
	shell("cd bin\n"
	      "echo 'env --default-signal sleep 0.5 && touch undisturbed\n"
	      "PATH=${PATH#*:} exec fakeroot \"$@\"' >fakeroot\n"
	      "echo 'sleep 0.1; echo No route >&2; exit 255' >ssh\n"
	      "sed -i '1i#!/bin/sh' fakeroot ssh; chmod +x fakeroot ssh");
	refused("kind=image\nsource=ssh://old\n", "No route");
	shell("rm bin/fakeroot");
	assert_int_equal(access("undisturbed", F_OK) == 0, geteuid() != 0);
}

static void
bad_sources_are_refused(void **state)
{
	(void)state;
	shell("qemu-img create -qf qcow2 -F raw -b $PWD/outside backed 1M\n"
	      "tar -C tree -Pcf up.tar ../outside; truncate -s 1M zeros");
	refused("kind=image\nsource=backed\n", "backing file");
	refused("kind=image\nsource=up.tar\n", "leaves its root");
	refused("kind=image\nsource=tree\n", "cannot read tree");
	refused("kind=image\nsource=zeros\nsetup=debian\n", "no Linux root");
	refused("kind=swap\nkb=1024\nkey=outside\n", "no public SSH key");
	refused(TEMPLATE "kb=1024\n", "at least 9M");
}

static void
an_unreadable_file_is_not_replaced(void **state)
{
	(void)state;
	shell("cp -a tree big; yes | head -c 5000000 >big/etc/fstab\n"
	      "tar -C big -cf big.tar .");
	refused("kind=image\nsource=big.tar\nsetup=import\n",
	    "cannot read /etc/fstab in the guest");
	assert_int_equal(strlen(guest("/etc/fstab")), 5000000);
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(debian_gets_an_identity),
		cmocka_unit_test(opensuse_gets_its_network),
		cmocka_unit_test(a_tarball_is_imported),
		cmocka_unit_test(a_partitioned_image_is_imported),
		cmocka_unit_test(old_guests_can_read_a_new_file_system),
		cmocka_unit_test(seeds_and_swap),
		cmocka_unit_test(a_machine_is_copied),
		cmocka_unit_test(fakeroot_gets_no_signal_while_it_starts),
		cmocka_unit_test(bad_sources_are_refused),
		cmocka_unit_test(an_unreadable_file_is_not_replaced),
	};

	return cmocka_run_group_tests(tests, set_up, tear_down);
}
