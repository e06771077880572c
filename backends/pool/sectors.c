/* Checks sector sizes before a volume is filled. It asks the hosts, as the
 * inventory does not have them for every pool. */
#include "backends/pool/sectors.h"

#include <stdlib.h>
#include <string.h>

#include "backends/pool/hostcall.h"
#include "core/base/str.h"
#include "core/pools/sectorsize.h"

int
sectors_check(struct taskrun *t, struct sectors_place a, struct sectors_place b,
    struct err *err)
{
	struct hostcall calls[] = {
		{ a.host, TOOL_ARGV("sector_size", a.name),
		    .how = HOSTCALL_INSIST },
		{ b.host, TOOL_ARGV("sector_size", b.name),
		    .how = HOSTCALL_INSIST },
	};

	if (hostcall_all(t, calls, 2, err) != 0)
		return -1;
	return sectorsize_compare(a.host, calls[0].answer, b.host,
	    calls[1].answer, err);
}

int64_t
sectors_of(struct taskrun *t, const struct disk *d, struct err *err)
{
	const char *answer;
	long long bytes;

	if (!str_begins(d->path, "/dev/") || str_begins(d->path, "/dev/zvol/"))
		return SECTORSIZE_USUAL;
	answer = hostcall(t, d->host, TOOL_ARGV("sector_size", d->path), err);
	if (answer == NULL)
		return -1;
	bytes = strtoll(answer, NULL, 10);
	return bytes > 0 ? bytes : 0;
}

/* As sectorsize_needed; -1 and why. It frees the source. */
static int64_t
read_need(struct source *from, int64_t origin, struct err *err)
{
	unsigned char head[SECTORSIZE_HEAD] = { 0 }, piece[SECTORSIZE_HEAD];
	int64_t at = 0;
	ssize_t n = from != NULL ? 1 : -1;

	/* A source may skip a hole. */
	for (; n > 0 && at < SECTORSIZE_HEAD; at += n) {
		n = from->read(from, &at, piece, (size_t)(SECTORSIZE_HEAD - at),
		    err);
		if (n > 0 && at < SECTORSIZE_HEAD)
			memcpy(head + at, piece,
			    (size_t)(n < SECTORSIZE_HEAD - at ?
				    n :
				    SECTORSIZE_HEAD - at));
	}
	mover_free_source(from);
	return n < 0 ? -1 : sectorsize_needed(head, origin);
}

static bool
differ(int64_t a, int64_t b)
{
	return a > 0 && b > 0 && a != b;
}

static int
judge(const char *name, int64_t needed, const struct disk *to, int64_t bytes,
    struct err *err)
{
	if (needed < 0 || bytes < 0)
		return -1;
	return differ(needed, bytes) ?
	    sectorsize_refuse(name, needed, to->host, bytes, err) :
	    0;
}

int
sectors_check_image(struct taskrun *t, struct source *image,
    const struct disk *to, struct err *err)
{
	int64_t needed = read_need(image, SECTORSIZE_USUAL, err);

	return judge("the image", needed, to,
	    needed > 0 ? sectors_of(t, to, err) : 0, err);
}

int
sectors_check_copy(struct taskrun *t, const struct disk *from,
    const struct disk *to, bool in_use, struct err *err)
{
	int64_t needed = sectors_of(t, from, err);
	int64_t bytes = needed > 0 ? sectors_of(t, to, err) : 0;

	if (differ(needed, bytes) && !in_use)
		needed = read_need(disk_source(t, from, err), needed, err);
	return judge(from->path, needed, to, bytes, err);
}

int
sectors_check_backup(struct taskrun *t,
    struct source *(*open)(struct taskrun *t, struct err *err),
    const struct disk *to, struct err *err)
{
	int64_t needed = t->args.backup.sector;
	int64_t bytes = needed > 0 ? sectors_of(t, to, err) : 0;

	if (differ(needed, bytes))
		needed = read_need(open(t, err), needed, err);
	return judge(taskrun_text(t, "%s of the backup", t->args.backup.vdev),
	    needed, to, bytes, err);
}
