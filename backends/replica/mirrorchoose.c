/* The operator's choice of a side. A forced side gets a new UUID. So if its
 * peer has written alone, DRBD finds a split brain and overwrites nothing. */
#include <stdio.h>
#include <string.h>

#include "backends/pool/diskvols.h"
#include "backends/pool/volume.h"
#include "backends/replica/mirrorside.h"
#include "core/base/str.h"
#include "core/base/utc.h"
#include "core/model/asidename.h"
#include "core/pools/pool.h"

enum { LABELS = 100, UUID_DIGITS = 16 };

/* --- The chosen side --- */

static int
make_current(struct mirrorside *s, struct err *err)
{
	bool is_whole = mirrorside_is(s, "disk:Consistent") ||
	    mirrorside_is(s, "disk:Outdated");

	if (is_whole && mirrorside_run(s, "mirror_force", NULL, err) != 0)
		return -1;
	if (!mirrorside_is(s, "disk:UpToDate"))
		return err_set(err, ERR_FAILED,
		    "DRBD %s has not become UpToDate on %s",
		    str_base_name(s->path), s->host);
	return mirrorside_run(s, "mirror_trust", NULL, err);
}

static int
reconnect(struct mirrorside *s, struct err *err)
{
	return mirrorside_is_standalone(s) ?
	    mirrorside_admin(s, "connect", err) :
	    0;
}

/* A side may be UpToDate only because it has met a Diskless peer. A promotion
 * ends that doubt: see health.sh. */
static int
outrank_peer(struct mirrorside *s, struct err *err)
{
	bool is_needed = mirrorside_is(s, "role:Secondary") &&
	    mirrorside_is(s, "disk:UpToDate") &&
	    (mirrorside_is(s, "peer-disk:Diskless") ||
		mirrorside_is(s, "peer-disk:DUnknown"));

	return is_needed ? mirrorside_run(s, "mirror_force", NULL, err) : 0;
}

int
mirrorchoose_step_force(struct taskrun *t, struct err *err)
{
	for (size_t i = 0; i < t->args.disks.n; i++) {
		struct mirrorside s = { t, t->args.host, t->args.disks.v[i],
			"" };

		if (mirrorside_look(&s, err) != 0 ||
		    outrank_peer(&s, err) != 0 || make_current(&s, err) != 0 ||
		    reconnect(&s, err) != 0)
			return -1;
	}
	printf("the disks on %s are current\n", t->args.host);
	return 0;
}

/* --- The loser's data --- */

/* Returns the LV below the loser's side, or NULL and why. */
static const char *
name_kept(char kept[DISK_PATH_MAX], struct taskrun *t, const char *path,
    const char *label, struct err *err)
{
	const char *lv =
	    hostcall(t, t->args.peer, TOOL_ARGV("drbd_below", path), err);

	if (lv == NULL)
		return NULL;
	if (!str_begins(lv, "/dev/")) {
		err_set(err, ERR_FAILED,
		    "%s did not report the volume below %s", t->args.peer,
		    path);
		return NULL;
	}
	pool_aside_path(kept,
	    taskrun_text(t, "%.*s%s", (int)(str_base_name(lv) - lv), lv,
		str_base_name(path)),
	    "deleted", label);
	return lv;
}

/* How many volumes beside the disks have that label, with any time; or -1. */
static int
count_kept(struct taskrun *t, const char *label, struct err *err)
{
	char kept[DISK_PATH_MAX];
	struct asidename name;
	struct diskvols s;
	int n = 0;

	for (size_t i = 0; i < t->args.disks.n; i++) {
		const char *answer;

		if (name_kept(kept, t, t->args.disks.v[i], label, err) == NULL)
			return -1;
		answer =
		    hostcall(t, t->args.peer, TOOL_ARGV("names", kept), err);
		if (diskvols_parse(&s, t, t->args.peer, kept, answer, err) != 0)
			return -1;
		for (const char *const *w = hostcall_words(t, answer);
		     *w != NULL; w++)
			n += asidename_read(&name, *w) &&
			    asidename_is_called(&name, label);
	}
	return n;
}

/* The ".TIME" that ends the step's label. That of an earlier release has none.
 */
static const char *
time_of(const struct taskrun *t)
{
	const char *dot = strrchr(t->args.move.label, '.');

	return dot != NULL && utc_parse_ms(dot + 1) >= 0 ? dot : "";
}

/* Without the time. The plan may have had no listing to number it by. */
static const char *
free_label(struct taskrun *t, struct err *err)
{
	const char *first = taskrun_text(t, "%.*s",
	    (int)(strlen(t->args.move.label) - strlen(time_of(t))),
	    t->args.move.label);
	const char *label = first;

	for (int i = 2; i < LABELS; i++) {
		int n = count_kept(t, label, err);

		if (n <= 0)
			return n == 0 ? label : NULL;
		label = taskrun_text(t, "%s%d", first, i);
	}
	err_set(err, ERR_FAILED, "%s keeps too many volumes as %s; purge some",
	    t->args.peer, first);
	return NULL;
}

/* The snapshot of a thick LV gets room for all of it. */
static int
keep(struct taskrun *t, const char *path, const char *label, struct err *err)
{
	struct mirrorside s = { t, t->args.peer, path, "" };
	char kept[DISK_PATH_MAX];
	const char *lv = name_kept(kept, t, path, label, err);
	struct look v;

	if (lv == NULL || mirrorside_admin(&s, "secondary", err) != 0 ||
	    volume_change(t, s.host, TOOL_ARGV("snapshot", lv, kept, "100"),
		HOSTCALL_INSIST, err) != 0 ||
	    volume_look(&v, t, s.host, kept, "raw", err) != 0)
		return -1;
	if (!v.present || !v.valid || !mirrorside_is(&s, "role:Secondary"))
		return err_set(err, ERR_FAILED,
		    "cannot keep %s on %s, so nothing was discarded", kept,
		    s.host);
	return 0;
}

/* --- The end of a split brain --- */

/* As "5B1C8E0A3D7F2A64:0000000000000000:...", the current one first; or NULL
 * and why. */
static const char *
uuids_of(const struct mirrorside *s, struct err *err)
{
	const char *answer = hostcall(s->t, s->host,
	    TOOL_ARGV("mirror_admin", s->path, "get-gi"), err);

	if (answer == NULL ||
	    (strspn(answer, "0123456789ABCDEFabcdef") == UUID_DIGITS &&
		answer[UUID_DIGITS] == ':'))
		return answer;
	err_set(err, ERR_FAILED, "%s did not report the UUIDs of DRBD %s",
	    s->host, str_base_name(s->path));
	return NULL;
}

/* DRBD heeds --discard-my-data only in a split brain. If the winner's UUID is
 * among the loser's earlier ones, it would overwrite the winner instead. The
 * last digit of a UUID varies with the role. */
static int
give_up(struct mirrorside *loser, const struct mirrorside *winner,
    struct err *err)
{
	const char *own = uuids_of(loser, err), *other, *earlier;
	bool is_newer;

	if (own == NULL || (other = uuids_of(winner, err)) == NULL)
		return -1;
	if (mirrorside_is(loser, "disk:Inconsistent"))
		return 0;
	earlier = taskrun_text(loser->t, ":%.*s", UUID_DIGITS - 1, other);
	is_newer = strstr(own, earlier) != NULL;
	if (mirrorside_run(loser, "drbd_setup",
		is_newer ? "invalidate" : "outdate", err) != 0)
		return -1;
	if (mirrorside_is(loser,
		is_newer ? "disk:Inconsistent" : "disk:Outdated"))
		return 0;
	return err_set(err, ERR_FAILED, "DRBD %s has not become outdated on %s",
	    str_base_name(loser->path), loser->host);
}

static int
discard(struct taskrun *t, const char *path, struct err *err)
{
	struct mirrorside winner = { t, t->args.host, path, "" };
	struct mirrorside loser = { t, t->args.peer, path, "" };

	if (mirrorside_look(&loser, err) != 0)
		return -1;
	if (mirrorside_is_connected(&loser))
		return 0;
	if ((!mirrorside_is_standalone(&loser) &&
		mirrorside_admin(&loser, "disconnect", err) != 0) ||
	    mirrorside_look(&winner, err) != 0 ||
	    make_current(&winner, err) != 0 ||
	    give_up(&loser, &winner, err) != 0 ||
	    hostcall_with(t, loser.host,
		TOOL_ARGV("mirror_admin", path, "connect", "--discard-my-data"),
		HOSTCALL_INSIST, err) == NULL)
		return -1;
	return reconnect(&winner, err);
}

/* The choice holds without a link too, as the loser is outdated. */
static int
await_resync(struct taskrun *t, struct err *err)
{
	for (size_t i = 0; i < t->args.disks.n; i++) {
		struct mirrorside s = { t, t->args.host, t->args.disks.v[i],
			"" };

		if (mirrorside_await_peer(&s, err) == 0)
			continue;
		if (mirrorside_is_standalone(&s))
			return -1;
		printf("warning: %s\n", err->msg);
		break;
	}
	return 0;
}

int
mirrorchoose_step_discard(struct taskrun *t, struct err *err)
{
	const struct step_texts *disks = &t->args.disks;
	const char *label = free_label(t, err);
	int rc = label != NULL ? 0 : -1;

	for (size_t i = 0; rc == 0 && i < disks->n; i++)
		rc = keep(t, disks->v[i],
		    taskrun_text(t, "%s%s", label, time_of(t)), err);
	for (size_t i = 0; rc == 0 && i < disks->n; i++)
		rc = discard(t, disks->v[i], err);
	if (rc == 0)
		rc = await_resync(t, err);
	if (rc == 0)
		printf("%s keeps its old disks as %s\n", t->args.peer, label);
	return rc;
}
