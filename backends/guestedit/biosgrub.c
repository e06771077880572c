/* Builds a GRUB that needs no file of its own on the disk, and writes it into
 * an image. grub-bios-setup would need root and a device. The offsets are from
 * GRUB's include/grub/i386/pc/boot.h. */
#include "backends/guestedit/biosgrub.h"

#include <fcntl.h>
#include <string.h>
#include <unistd.h>

#include "backends/guestedit/biosgap.h"
#include "backends/os/library.h"
#include "backends/step/files.h"
#include "backends/step/tool.h"

#define GRUB "/usr/lib/grub/i386-pc"

enum {
	BOOT_CODE = 440,          /* the partition table follows */
	BOOT_CORE_SECTOR = 0x5c,  /* where boot.img finds the core */
	CORE_REST_SECTOR = 0x1f4, /* where its first sector finds the others */
};

int
biosgrub_need(struct err *err)
{
	if (access(GRUB "/boot.img", R_OK) == 0 && spawn_which("grub-mkimage"))
		return 0;
	return err_set(err, ERR_FAILED,
	    "GRUB is missing on %s; install the package grub-pc-bin",
	    library_install_place());
}

/* The modules from relocator on are those that linux.mod needs. */
static int
build_core(struct buf *core, struct taskrun *t, const char *script,
    struct err *err)
{
	const char *folder = taskrun_path(t, "grub", err), *memdisk, *file;
	int rc = -1;

	if (folder == NULL || files_make_directories(folder, err) != 0)
		return -1;
	memdisk = taskrun_text(t, "%s/memdisk", folder);
	file = taskrun_text(t, "%s/core", folder);
	if (files_write(taskrun_text(t, "%s/grub.cfg", folder), script,
		strlen(script), err) == 0 &&
	    tool_run(TOOL_ARGV("tar", "--format=ustar", "--owner=0",
			 "--group=0", "-cf", memdisk, "-C", folder, "grub.cfg",
			 "-C", GRUB, "linux.mod"),
		NULL, NULL, 0, err) == 0 &&
	    tool_run(TOOL_ARGV("grub-mkimage", "-o", file, "-O", "i386-pc",
			 "-d", GRUB, "-m", memdisk, "-p", "(memdisk)",
			 "biosdisk", "memdisk", "tar", "part_gpt", "part_msdos",
			 "xfs", "ext2", "fat", "normal", "configfile", "search",
			 "regexp", "test", "true", "eval", "loadenv", "serial",
			 "echo", "ls", "cat", "gzio", "password_pbkdf2",
			 "all_video", "relocator", "mmap", "vbe", "video",
			 "boot"),
		NULL, NULL, 0, err) == 0)
		rc = files_read(core, file, err);
	files_remove_tree(folder, NULL);
	return rc;
}

static int
write_code(const char *image, struct buf *boot, struct buf *core,
    struct err *err)
{
	int fd, rc = 0;

	if (boot->len != GUESTDISK_SECTOR || boot->p[BOOT_CORE_SECTOR] != 1 ||
	    core->len <= GUESTDISK_SECTOR || core->p[CORE_REST_SECTOR] != 2)
		return err_set(err, ERR_FAILED,
		    "GRUB's images have an unknown format");
	boot->p[BOOT_CORE_SECTOR] = BIOSGAP_START;
	core->p[CORE_REST_SECTOR] = BIOSGAP_START + 1;
	fd = open(image, O_WRONLY | O_CLOEXEC);
	if (fd < 0 ||
	    pwrite(fd, core->p, core->len,
		(off_t)BIOSGAP_START * GUESTDISK_SECTOR) !=
		(ssize_t)core->len ||
	    pwrite(fd, boot->p, BOOT_CODE, 0) != BOOT_CODE)
		rc = files_fail("write", image, err);
	if (fd >= 0 && close(fd) != 0 && rc == 0)
		rc = files_fail("write", image, err);
	return rc;
}

int
biosgrub_write(struct taskrun *t, const char *image, const char *script,
    struct err *err)
{
	const size_t room = (size_t)BIOSGAP_SECTORS * GUESTDISK_SECTOR;
	struct buf boot = BUF_INIT(room), core = BUF_INIT(room);
	int rc = -1;

	if (files_read(&boot, GRUB "/boot.img", err) == 0 &&
	    build_core(&core, t, script, err) == 0)
		rc = write_code(image, &boot, &core, err);
	buf_free(&boot);
	buf_free(&core);
	return rc;
}
