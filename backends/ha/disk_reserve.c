/* Keeps a reserve of space on each disk that a failover writes to. Corosync,
 * LVM and xl write during a failover as well as xendeck, and none of them can
 * ask for space. So a process of its own keeps some free. It needs neither the
 * settings nor the journal. */
#include "backends/ha/disk_reserve.h"

#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <time.h>

#include "backends/ha/readiness.h"
#include "backends/os/reserve.h"
#include "backends/step/files.h"
#include "backends/step/tool.h"

#define REPORT "/run/xendeck-reserve/facts"

enum { TURN_NS = 500000000, COROSYNC_MS = 5000, REPORT_MAX = 4096 };

/* The first folder on a file system stands for it. Those that are in memory, or
 * open to all users, get no reserve. */
static const struct disk {
	const char *folder;
	bool has_reserve;
} disks[] = {
	{ "/", true },
	{ "/var", true },
	{ "/var/lib", true },
	{ "/var/lib/xendeck", true },
	{ "/var/log", true },
	{ "/tmp", false },
	{ "/run", false },
	{ "/dev/shm", false },
};

static const char *const rows[] = {
	[RESERVE_WHOLE] = "ok has space for a failover",
	[RESERVE_PARTIAL] = "warning nearly full, so the reserve for a "
			    "failover is incomplete; free some space",
	[RESERVE_IN_USE] = "critical full, and HA depends on its reserve; "
			   "free some space",
	[RESERVE_SPENT] = "critical full, so a failover to this "
			  "host may fail; free some space",
};

static const char *
path_of(char out[PATH_MAX], const char *name)
{
	const char *root = getenv("UPDATE_ROOT");

	snprintf(out, PATH_MAX, "%s%s", root != NULL ? root : "", name);
	return out;
}

static bool
is_own_disk(const struct disk *d)
{
	struct stat own, other;
	char path[PATH_MAX];

	if (stat(path_of(path, d->folder), &own) != 0)
		return false;
	for (const struct disk *before = disks; before < d; before++)
		if (stat(path_of(path, before->folder), &other) == 0 &&
		    other.st_dev == own.st_dev)
			return false;
	return true;
}

/* A link goes down before the membership changes. That is in time for Corosync,
 * which exits if it cannot store its new ring ID. */
static bool
may_fail_over(void)
{
	struct buf links = BUF_INIT(TOOL_OUTPUT_MAX);
	struct err err;
	bool may;

	may = tool_run(TOOL_ARGV("corosync-cfgtool", "-s"), NULL, &links,
		  COROSYNC_MS, &err) != 0 ||
	    links.len == 0 || strstr(links.p, "disconnected") != NULL;
	buf_free(&links);
	return may;
}

static enum reserve_state
adjust(const struct disk *d)
{
	enum reserve_state state;
	char path[PATH_MAX];

	path_of(path, d->folder);
	if (!d->has_reserve)
		return reserve_is_needed(path) ? RESERVE_SPENT : RESERVE_WHOLE;
	state = reserve_adjust(path, false);
	if (state == RESERVE_SPENT && reserve_is_needed(path) &&
	    may_fail_over())
		reserve_adjust(path, true);
	return state;
}

/* It overwrites the file in place and at one size, as /run may be full. */
static void
publish(const struct buf *facts)
{
	char path[PATH_MAX];
	FILE *out = fopen(path_of(path, REPORT), "r+");

	if (out == NULL && (out = fopen(path, "w")) == NULL)
		return;
	fprintf(out, "%-*s", REPORT_MAX, facts->len > 0 ? facts->p : "");
	fclose(out);
}

/* An older guard knows only the last fact. */
static void
put_read_only(struct buf *facts, const char *folder)
{
	buf_printf(facts,
	    "health\tdisk %s\tcritical read-only, as after a disk error; see "
	    "dmesg. Shut the host's VMs down with xl, and reboot it\n"
	    "read-only\t%s\tyes\ndisk-full\t%s\tyes\n",
	    folder, folder, folder);
}

static void
turn(void)
{
	struct buf facts = BUF_INIT(REPORT_MAX);
	char path[PATH_MAX];

	for (size_t i = 0; i < sizeof disks / sizeof *disks; i++) {
		const struct disk *d = &disks[i];
		enum reserve_state state;

		if (!is_own_disk(d))
			continue;
		state = adjust(d);
		if (state == RESERVE_SPENT &&
		    reserve_is_read_only(path_of(path, d->folder))) {
			put_read_only(&facts, d->folder);
			continue;
		}
		if (d->has_reserve || state != RESERVE_WHOLE)
			buf_printf(&facts, "health\tdisk %s\t%s\n", d->folder,
			    rows[state]);
		if (state == RESERVE_SPENT)
			buf_printf(&facts, "disk-full\t%s\tyes\n", d->folder);
	}
	files_read(&facts, path_of(path, READINESS_REPORT), NULL);
	publish(&facts);
	buf_free(&facts);
}

void
disk_reserve_keep(void)
{
	for (;;) {
		turn();
		nanosleep(&(struct timespec){ .tv_nsec = TURN_NS }, NULL);
	}
}
