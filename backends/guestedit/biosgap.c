/* Checks and reserves the gap that takes a BIOS boot loader. A GPT may declare
 * the gap unusable, so sfdisk writes the whole table again from its own dump.
 */
#include "backends/guestedit/biosgap.h"

#include <fcntl.h>
#include <string.h>
#include <unistd.h>

#include "backends/step/files.h"
#include "backends/step/tool.h"
#include "core/base/str.h"

enum { GAP_END_MAX = 2048, DUMP_MAX = 1 << 20 };

static int
gap_sectors(const struct guestdisk *d)
{
	int64_t end = GAP_END_MAX;

	for (size_t i = 0; i < d->nparts; i++)
		if (d->parts[i].start < end)
			end = d->parts[i].start;
	return (int)end - BIOSGAP_START;
}

static int
check_empty(struct guestfs *g, struct err *err)
{
	size_t n = (size_t)gap_sectors(&g->disk) * GUESTDISK_SECTOR;
	char *gap = arena_alloc(&g->run->mem, n);
	int fd = open(g->image, O_RDONLY | O_CLOEXEC), rc = 0;

	if (fd < 0 ||
	    pread(fd, gap, n, (off_t)BIOSGAP_START * GUESTDISK_SECTOR) !=
		(ssize_t)n)
		rc = files_fail("read", g->image, err);
	spawn_close_fd(&fd);
	for (size_t i = 0; rc == 0 && i < n; i++)
		if (gap[i] != 0)
			rc = err_set(err, ERR_FAILED,
			    "the gap before its first partition is not empty");
	return rc;
}

/* Returns the table as a script for sfdisk; NULL and why. */
static char *
dump(struct guestfs *g, struct err *err)
{
	struct buf out = BUF_INIT(DUMP_MAX);
	char *text = NULL;

	if (tool_need("sfdisk", "fdisk", err) == 0 &&
	    tool_run(TOOL_ARGV("sfdisk", "--dump", "--", g->image), NULL, &out,
		0, err) == 0)
		text = arena_strdup(&g->run->mem, out.len > 0 ? out.p : "");
	buf_free(&out);
	if (text != NULL &&
	    (strstr(text, "label: gpt\n") == NULL ||
		strstr(text, "\ntable-length:") != NULL ||
		g->disk.nparts == GUESTDISK_PARTS)) {
		err_set(err, ERR_FAILED,
		    "xendeck cannot add a partition to its unusual GPT");
		return NULL;
	}
	return text;
}

int
biosgap_check(struct guestfs *g, struct err *err)
{
	if (gap_sectors(&g->disk) < BIOSGAP_SECTORS)
		return err_set(err, ERR_FAILED,
		    "the gap before its first partition is too small");
	if (check_empty(g, err) != 0)
		return -1;
	return !g->disk.gpt || dump(g, err) != NULL ? 0 : -1;
}

/* A partition's line begins with the image's path, which sfdisk could misread,
 * and its number. */
static const char *
with_gap(struct guestfs *g, char *table)
{
	struct taskrun *t = g->run;
	const char *script =
	    taskrun_text(t, "label: gpt\nfirst-lba: %d\n", BIOSGAP_START);
	char *rest;

	for (const char *line = strtok_r(table, "\n", &rest); line != NULL;
	     line = strtok_r(NULL, "\n", &rest)) {
		const char *part = str_after(line, g->image);

		if (part != NULL)
			script = taskrun_text(t, "%sdisk%s\n", script, part);
		else if (str_begins(line, "label-id:"))
			script = taskrun_text(t, "%s%s\n", script, line);
	}
	return taskrun_text(t,
	    "%sstart=%d, size=%d, type=" GUESTDISK_BIOS_BOOT "\n", script,
	    BIOSGAP_START, gap_sectors(&g->disk));
}

static bool
has_part(const struct guestdisk *d, const struct guestdisk_part *p)
{
	for (const struct guestdisk_part *q = d->parts;
	     q < d->parts + d->nparts; q++)
		if (q->number == p->number)
			return q->start == p->start &&
			    q->sectors == p->sectors &&
			    strcmp(q->type, p->type) == 0 &&
			    strcmp(q->tags, p->tags) == 0;
	return false;
}

int
biosgap_reserve(struct guestfs *g, struct err *err)
{
	struct guestdisk before, after;
	size_t kept = 0;
	char *table;

	if (!g->disk.gpt)
		return 0;
	/* A partition may have grown since g->disk was read. */
	if (guestdisk_read(&before, g->run, g->image, err) != 0 ||
	    (table = dump(g, err)) == NULL ||
	    tool_run(TOOL_ARGV("sfdisk", "--quiet", "--no-reread",
			 "--no-tell-kernel", "--wipe=never",
			 "--wipe-partitions=never", "--", g->image),
		with_gap(g, table), NULL, 0, err) != 0 ||
	    guestdisk_read(&after, g->run, g->image, err) != 0)
		return -1;
	for (size_t i = 0; i < before.nparts; i++)
		kept += has_part(&after, &before.parts[i]);
	if (kept != before.nparts || gap_sectors(&after) != 0)
		return err_set(err, ERR_FAILED,
		    "sfdisk did not write the expected partition table");
	return 0;
}
