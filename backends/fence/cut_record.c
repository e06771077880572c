/* The record of a power cut that is under way: one line with the boot ID, a
 * hash of the devices, the time and the cut's ID. Between cuts the line is
 * blank. It is overwritten in place, which also works on a full disk. */
#include "backends/fence/cut_record.h"

#include <fcntl.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "backends/fence/peer_files.h"
#include "backends/fence/peer_routes.h"
#include "backends/os/clock.h"
#include "backends/step/files.h"
#include "backends/step/tool.h"
#include "core/ha/deviceowner.h"

enum { WORD = 40, LINE = 4 * WORD };
enum { LONGEST_CUT_S = 900, SKEW_S = 30 };

struct cut {
	char boot[WORD], devices[WORD], began_s[WORD], id[WORD];
};

/* A cut that would begin now. Tests set UPDATE_ROOT. */
static struct cut
describe(const struct conf_host *h)
{
	const char *root = getenv("UPDATE_ROOT");
	struct buf text = BUF_INIT(LINE);
	struct cut c = { .boot = "unknown" };
	char path[PATH_MAX];

	snprintf(path, sizeof path, "%s/proc/sys/kernel/random/boot_id",
	    root != NULL ? root : "");
	if (files_read(&text, path, NULL) == 0 && text.len > 0)
		sscanf(text.p, "%39s", c.boot);
	buf_free(&text);
	snprintf(c.devices, sizeof c.devices, "%" PRIx64, deviceowner_hash(h));
	snprintf(c.began_s, sizeof c.began_s, "%lld",
	    (long long)clock_wall_s());
	return c;
}

/* Returns 1 if there is a record, 0 if not, or -1. */
static int
read_record(struct cut *c, const struct conf_host *h, struct err *err)
{
	struct buf text = BUF_INIT((size_t)2 * LINE);
	int rc = peer_files_read(&text, PEER_CUTTING, h, err);

	if (rc == 0 && text.len > 0)
		rc = sscanf(text.p, "%39s %39s %39s %39s", c->boot, c->devices,
			 c->began_s, c->id) == 4;
	buf_free(&text);
	return rc;
}

static bool
is_fatal(const struct cut *was, const struct conf_host *h)
{
	const struct cut now = describe(h);

	return strcmp(was->boot, now.boot) != 0 &&
	    strcmp(was->devices, now.devices) == 0;
}

static int
write_record(const struct conf_host *h, const char *text, struct err *err)
{
	char path[PATH_MAX], line[LINE + 1];
	bool is_written = false;
	int fd;

	snprintf(line, sizeof line, "%-*.*s\n", LINE - 1, LINE - 1, text);
	if (peer_files_path(path, PEER_CUTTING, h, err) != 0)
		return -1;
	if ((fd = open(path, O_WRONLY | O_NOFOLLOW | O_CLOEXEC)) >= 0) {
		is_written =
		    write(fd, line, LINE) == LINE && fdatasync(fd) == 0;
		close(fd);
	}
	return is_written ? 0 : files_write(path, line, LINE, err);
}

void
cut_record_reserve(const struct conf_host *h)
{
	char path[PATH_MAX];

	if (peer_files_path(path, PEER_CUTTING, h, NULL) == 0 &&
	    access(path, F_OK) != 0)
		write_record(h, "", NULL);
}

bool
cut_record_is_fatal(const struct conf_host *h)
{
	struct cut was;

	/* An unreadable record accuses no device, but no cut can begin. */
	return read_record(&was, h, NULL) > 0 && is_fatal(&was, h);
}

int
cut_record_begin(const struct conf_host *h, const char *id, struct err *err)
{
	const struct cut c = describe(h);
	char line[LINE + 1];
	struct err why;
	struct cut was;
	int found = read_record(&was, h, &why);

	if (found > 0 && is_fatal(&was, h))
		return 0;
	snprintf(line, sizeof line, "%s %s %s %.39s", c.boot, c.devices,
	    c.began_s, id);
	if (found >= 0 && write_record(h, line, &why) == 0)
		return 0;
	cut_record_end(h, id); /* which may be there, but not synced */
	return err_set(err, ERR_REFUSED,
	    "nothing was cut: a cut with an unverified device must be recorded "
	    "(%.200s). Make sure that %s is off, and use --confirm-down",
	    why.msg, h->name);
}

void
cut_record_end(const struct conf_host *h, const char *id)
{
	char path[PATH_MAX];
	struct cut c;
	int found = read_record(&c, h, NULL);

	if (found == 0 ||
	    (id != NULL &&
		(found < 0 || strcmp(c.id, id) != 0 || is_fatal(&c, h))))
		return;
	if (peer_files_path(path, PEER_CUTTING, h, NULL) == 0 &&
	    write_record(h, "", NULL) != 0)
		unlink(path);
}

/* Whether the peer has won that fight. With swapped devices, it would not have
 * survived its own cut. */
static bool
was_fenced_by(const struct conf *conf, uint32_t host, int64_t age_s)
{
	struct buf answer = BUF_INIT(WORD);
	struct peer_routes routes;
	int64_t theirs_s = -1;

	peer_routes_find(&routes, conf, host);
	if (peer_routes_run(&routes,
		TOOL_ARGV("xendeck", "ha-node", "cut-age",
		    conf->hosts[conf_self(conf)].name),
		&answer, &(struct err){ 0 }) == 0 &&
	    answer.len > 0)
		theirs_s = strtoll(answer.p, NULL, 10);
	buf_free(&answer);
	return theirs_s > 0 && theirs_s <= age_s + SKEW_S &&
	    theirs_s >= age_s - LONGEST_CUT_S;
}

void
cut_record_review(const struct conf *conf, uint32_t host)
{
	const struct conf_host *h = &conf->hosts[host];
	struct cut c;
	int64_t age_s;

	if (read_record(&c, h, NULL) <= 0)
		return;
	age_s =
	    clock_wall_s() - (int64_t)(uint32_t)strtoul(c.began_s, NULL, 10);
	if (is_fatal(&c, h) ? was_fenced_by(conf, host, age_s) :
			      age_s > LONGEST_CUT_S)
		cut_record_end(h, NULL);
}
