/* Brings ISOs to the hosts. A copy gets its name only when it has been read
 * back. */
#include <fcntl.h>
#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "backends/pool/disk.h"
#include "backends/pool/hostcall.h"
#include "backends/source/ovmf.h"
#include "backends/source/sources.h"
#include "backends/step/files.h"
#include "backends/step/taskrun.h"
#include "core/base/str.h"

/* ECMA-119, 8.4. A pure UDF disc begins with BEA01 (ECMA-167). */
enum { SECTOR = 2048, DESCRIPTOR_AT = 16 * SECTOR, SECTORS_AT = 80 };

/* A checksum proves the file whole, whatever size its header claims. */
static int
check_image(const char *file, bool has_checksum, struct err *err)
{
	int fd = open(file, O_RDONLY | O_CLOEXEC | O_NONBLOCK);
	unsigned char head[SECTOR] = { 0 };
	int64_t bytes, sectors = 0;
	bool whole;

	if (fd < 0)
		return files_fail("read", file, err);
	bytes = lseek(fd, 0, SEEK_END);
	whole = pread(fd, head, sizeof head, DESCRIPTOR_AT) == SECTOR;
	close(fd);
	if (!whole ||
	    (memcmp(head + 1, "CD001", 5) != 0 &&
		memcmp(head + 1, "BEA01", 5) != 0))
		return err_set(err, ERR_FAILED,
		    "it is not an ISO image; unpack it if it is compressed");
	for (int i = 3; head[0] == 1 && i >= 0; i--)
		sectors = sectors << 8 | head[SECTORS_AT + i];
	if (bytes < sectors * SECTOR && !has_checksum)
		return err_set(err, ERR_FAILED,
		    "it is incomplete, with %" PRId64 " of %" PRId64
		    " bytes; download it again, or give its publisher's "
		    "--checksum",
		    bytes, sectors * SECTOR);
	return 0;
}

/* Downloads `source` if it is a URL, and checks it. */
int
isos_step_fetch(struct taskrun *t, struct err *err)
{
	const char *source = t->args.source, *file;
	const char *directory = taskrun_path(t, ".", err);
	const bool has_checksum = t->args.image.checksum[0] != '\0';

	if (directory == NULL)
		return -1;
	file = sources_obtain(t, source, directory, err);
	if (file == NULL || check_image(file, has_checksum, err) != 0)
		return err_prefix(err, "%.150s", source);
	return taskrun_note(t, "iso", file, err);
}

/* The plan has named the copy after the file's content. */
static struct source *
open_firmware(struct taskrun *t, struct err *err)
{
	char name[FIRMWARE_NAME];

	if (ovmf_identify_file(name, t->args.source, err) != 0)
		return NULL;
	if (strcmp(name, str_base_name(t->args.path)) == 0)
		return disk_file_source(t->args.source, err);
	err_set(err, ERR_FAILED, "%s has changed meanwhile; repeat the command",
	    t->args.source);
	return NULL;
}

static struct source *
open_source(struct taskrun *t, struct err *err)
{
	const struct disk other = { t->args.image.iso_host, t->args.path,
		"raw" };
	const char *file;

	if (other.host[0] != '\0')
		return disk_source(t, &other, err);
	if (firmware_is_name(str_base_name(other.path)))
		return open_firmware(t, err);
	if (taskrun_recall(t, "iso", &file, err) != 0)
		return NULL;
	return disk_file_source(file != NULL ? file : t->args.source, err);
}

static int
send_image(struct taskrun *t, struct source *from, const struct disk *part,
    struct err *err)
{
	struct sink *to = disk_sink(t, part, err);
	struct mover m = { 0 };
	int rc = to != NULL ? mover_copy(&m, from, to, err) : -1;

	mover_free_sink(to);
	return rc;
}

/* In a directory that the hosts share, an earlier step has stored it. */
static int
store(struct taskrun *t, struct source *from, const struct disk *part,
    struct err *err)
{
	const char *path = t->args.path;
	const char *bytes = taskrun_text(t, "%" PRId64, from->bytes);
	const char *found = hostcall(t, part->host,
	    TOOL_ARGV("iso_begin", path, part->path, bytes), err);

	if (found != NULL && found[0] == '\0') {
		if (send_image(t, from, part, err) != 0)
			return -1;
		found = hostcall(t, part->host,
		    TOOL_ARGV("iso_publish", path, part->path), err);
	}
	if (found == NULL)
		return -1;
	if (strcmp(found, bytes) != 0)
		return err_set(err, ERR_FAILED, "another file is called %s",
		    path);
	printf("%s has %s\n", part->host, path);
	return 0;
}

/* Gives `host` the file `path`: that of `iso_host`, else the fetched one. */
int
isos_step_copy(struct taskrun *t, struct err *err)
{
	const struct disk part = { t->args.host,
		taskrun_text(t, "%s.%s.xdpart", t->args.path, t->args.token),
		"raw" };
	struct source *from = open_source(t, err);
	struct err ignored;
	int rc;

	if (from == NULL)
		return -1;
	rc = store(t, from, &part, err);
	mover_free_source(from);
	if (rc != 0 && err->kind != ERR_UNREACHABLE)
		hostcall_with(t, part.host, TOOL_ARGV("iso_remove", part.path),
		    HOSTCALL_INSIST, &ignored);
	return rc;
}

int
isos_step_delete(struct taskrun *t, struct err *err)
{
	const char *host = t->args.host, *path = t->args.path;
	const char *how =
	    conf_self(t->conf) != CONF_NO_HOST ? "everywhere" : "here";

	if (hostcall(t, host, TOOL_ARGV("iso_remove", path, how), err) == NULL)
		return -1;
	printf("removed %s from %s\n", path, host);
	return 0;
}
