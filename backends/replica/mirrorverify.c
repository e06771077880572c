/* Compares the sides of a mirror, and sets the Secondary's aside before the
 * Primary's data replaces it. A page that the guest changes while it is being
 * written differs harmlessly, so only a second difference fails the step. */
#include <inttypes.h>
#include <stdio.h>

#include "backends/replica/differed.h"
#include "backends/replica/mirrorside.h"
#include "core/base/str.h"

enum { STALLED_MS = 300000, PAUSE_STEP_MS = 1000, PAUSE_MAX_MS = 30000 };

/* DRBD counts the sectors that it has read in 32 bits. */
#define READ_KB_MASK UINT64_C(0x7fffffff)

static bool
is_at_rest(const struct mirrorside *s)
{
	return mirrorside_is(s, "replication:Established") &&
	    mirrorside_is(s, "disk:UpToDate") &&
	    mirrorside_is(s, "peer-disk:UpToDate");
}

/* Follows a comparison or a resync to its end, and adds up what it reads. That
 * can take days, and the step keeps each answer, so it asks ever less often. */
static int
follow(struct mirrorside *s, int64_t *read_kb, struct err *err)
{
	int64_t moved_ms = tool_now_ms();
	int pause_ms = 0;

	while (tool_now_ms() - moved_ms < STALLED_MS) {
		uint64_t kb = (uint64_t)mirrorside_number(s, "read:");

		if (pause_ms < PAUSE_MAX_MS)
			pause_ms += PAUSE_STEP_MS;
		if (mirrorside_poll(s, pause_ms, err) != 0)
			return -1;
		if (!mirrorside_is_connected(s))
			break;
		kb = ((uint64_t)mirrorside_number(s, "read:") - kb) &
		    READ_KB_MASK;
		*read_kb += (int64_t)kb;
		if (is_at_rest(s))
			return 0;
		if (mirrorside_is(s, "replication:Established"))
			break;
		if (kb > 0)
			moved_ms = tool_now_ms();
	}
	return err_set(err, ERR_FAILED,
	    "the comparison of %s has stalled, or lost a side",
	    str_base_name(s->path));
}

/* DRBD does not report whether a comparison was complete. So it runs from the
 * side that is not in use, which reads nothing else. */
static int
compare(struct mirrorside *s, struct err *err)
{
	int64_t read_kb = 0;

	if (mirrorside_look(s, err) != 0)
		return -1;
	if (!is_at_rest(s))
		return err_set(err, ERR_FAILED,
		    "%s is not in sync, or is being compared already",
		    str_base_name(s->path));
	if (hostcall_with(s->t, s->host,
		TOOL_ARGV("mirror_compare", s->path, "--start=0"),
		HOSTCALL_INSIST, err) == NULL)
		return -1;
	if (follow(s, &read_kb, err) != 0) {
		mirrorside_run(s, "mirror_compare", "--stop=0", NULL);
		return -1;
	}
	if (read_kb < mirrorside_number(s, "size:") ||
	    mirrorside_number(s, "out-of-sync:") < 0)
		return err_set(err, ERR_FAILED,
		    "the comparison of %s ended early", str_base_name(s->path));
	return 0;
}

/* --- A difference --- */

/* What the step has set aside. */
struct kept {
	const char *host; /* NULL: nothing */
	const char *path; /* the last disk that it has reported */
	struct difference d;
};

/* Sets the volume below a side, and the path that its disk would have there. */
static int
find_below(struct asidecopy_disk *out, const struct mirrorside *s,
    const char *path, struct err *err)
{
	const char *lv =
	    hostcall(s->t, s->host, TOOL_ARGV("drbd_below", path), err);

	if (lv == NULL)
		return -1;
	if (!str_begins(lv, "/dev/"))
		return err_set(err, ERR_FAILED,
		    "%s did not report the volume below %s", s->host, path);
	*out = (struct asidecopy_disk){ lv,
		taskrun_text(s->t, "%.*s%s", (int)(str_base_name(lv) - lv), lv,
		    str_base_name(path)) };
	return 0;
}

/* Only the kernel's log has the places, and it may have lost some. */
static void
list_places(struct ranges *out, const struct mirrorside *compared)
{
	enum { SECTOR = 512, PAGE = 4096 };
	const int64_t sectors = mirrorside_number(compared, "size:") * 2;
	struct err ignored;
	const char *at = hostcall(compared->t, compared->host,
	    TOOL_ARGV("mirror_differences", compared->path), &ignored);
	int64_t first, n;

	*out = (struct ranges){ .disk_bytes = sectors * SECTOR };
	while ((at = ranges_number(&n, ranges_number(&first, at, ' '), ';')) !=
		NULL &&
	    first < sectors && n <= sectors) {
		struct range r = { first * SECTOR, n * SECTOR };

		ranges_unite(out, &(struct ranges){ .v = &r, .n = 1 });
	}
	ranges_widen(out, PAGE);
}

/* Reports each disk's first difference, and sets all disks of `other` aside
 * once. */
static int
keep_other(struct kept *k, const struct mirrorside *primary,
    const struct mirrorside *other, const struct mirrorside *compared,
    int64_t kb, struct err *err)
{
	struct taskrun *t = primary->t;
	struct differed x = { t, DIFFERENCE_MIRROR, primary->host, other->host,
		arena_array(&t->mem, t->args.disks.n, sizeof *x.v),
		t->args.disks.n, .kb = kb };
	const bool is_kept = str_same(k->host, other->host);
	struct ranges places;
	int rc = 0;

	if (is_kept && str_same(k->path, compared->path))
		return 0;
	list_places(&places, compared);
	for (size_t i = 0; rc == 0 && i < x.n; i++) {
		const char *path = t->args.disks.v[i];

		if (str_same(path, compared->path))
			x.v[i].ranges = &places;
		if (find_below(&x.v[i].own, primary, path, err) != 0 ||
		    find_below(&x.v[i].other, other, path, err) != 0)
			rc = -1;
	}
	if (rc == 0 && is_kept)
		differed_add(&x, &k->d);
	else if (rc == 0)
		rc = differed_keep(&x, err);
	if (rc == 0) {
		*k = (struct kept){ other->host, compared->path, x.found };
		puts(x.sentence);
	}
	ranges_free(&places);
	return rc;
}

/* The VM may have moved since the comparison began. */
static int
repair(struct mirrorside sides[2], struct kept *k, struct err *err)
{
	const int64_t kb = mirrorside_number(sides, "out-of-sync:");
	int64_t read_kb = 0;

	for (size_t i = 0; i < 2; i++) {
		struct mirrorside *s = &sides[i];

		if (mirrorside_look(s, err) != 0)
			return -1;
		if (!mirrorside_is(s, "role:Primary"))
			continue;
		if (keep_other(k, s, &sides[1 - i], sides, kb, err) != 0 ||
		    mirrorside_run(s, "mirror_resend", NULL, err) != 0 ||
		    mirrorside_await_peer(s, err) != 0)
			return -1;
		return follow(s, &read_kb, err);
	}
	/* DRBD resends the marked blocks at its next connection. */
	if (keep_other(k, &sides[1], sides, sides, kb, err) != 0)
		return -1;
	return err_set(err, ERR_FAILED,
	    "the sides of %s differ, and neither is in use. Start the VM, then "
	    "run: xendeck replicate %s --verify",
	    str_base_name(sides->path), sides->t->args.vm);
}

/* Returns the KiB that differed; or -1. */
static int64_t
equalize(struct taskrun *t, const char *path, struct kept *k, struct err *err)
{
	struct mirrorside sides[2] = { { t, t->args.peer, path, "" },
		{ t, t->args.host, path, "" } };
	int64_t kb;

	if (compare(sides, err) != 0)
		return -1;
	kb = mirrorside_number(sides, "out-of-sync:");
	return kb == 0 || repair(sides, k, err) == 0 ? kb : -1;
}

int
mirrorverify_step(struct taskrun *t, struct err *err)
{
	const char *faulty = NULL;
	int64_t repaired_kb = 0;
	struct kept kept = { .host = NULL };

	for (size_t i = 0; i < t->args.disks.n; i++) {
		const char *path = t->args.disks.v[i];
		int64_t kb = equalize(t, path, &kept, err);

		if (kb > 0) {
			repaired_kb += kb;
			kb = equalize(t, path, &kept, err);
		}
		if (kb < 0)
			return -1;
		if (kb > 0)
			faulty = str_base_name(path);
	}
	if (faulty != NULL)
		return err_set(err, ERR_FAILED,
		    "the sides of %s differed again after a repair. A busy "
		    "guest can cause that, so at a quiet time run: xendeck "
		    "replicate %s --verify. If that fails too, check the disks "
		    "and the memory of %s and %s",
		    faulty, t->args.vm, t->args.host, t->args.peer);
	if (repaired_kb > 0)
		printf("repaired %" PRId64 " KiB; ", repaired_kb);
	printf("both sides are equal%s\n",
	    kept.host != NULL ?
		". The other version is set aside: see xendeck alarms" :
		"");
	return 0;
}
