/* One round: marks all disks, makes their replicas equal to the marks, and
 * marks those. The older marks go last, so a complete set is there at every
 * moment.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "backends/pool/changes.h"
#include "backends/pool/disk.h"
#include "backends/pool/guests.h"
#include "backends/pool/rangecopy.h"
#include "backends/pool/sectors.h"
#include "backends/pool/snapshots.h"
#include "backends/pool/volume.h"
#include "backends/replica/differed.h"
#include "backends/replica/replica.h"
#include "backends/replica/replica_boot.h"
#include "backends/replica/roundtime.h"
#include "backends/step/taskrun.h"
#include "core/base/headroom.h"
#include "core/base/units.h"
#include "core/config/poolkind.h"
#include "core/storage/backup.h"
#include "core/xen/progress.h"

enum { CHECK_MS = 15000 };

struct round_disk {
	struct replica_disk r;
	const char *thin;
	const char *volume; /* for the record: its path and identity; or "" */
	int64_t room;       /* bytes that its pool on the target may take */
	const char *mark, *twin; /* the new marks: here and there */
	struct ranges ranges, data;
	enum rangecopy_mode mode;  /* for those ranges */
	bool differs;              /* there, by the comparison */
	struct ranges unexplained; /* between its base marks */
};

struct round {
	struct taskrun *t;
	const char *source, *target;
	struct record here, there;
	const char *def_text; /* the replica's, when the round began */
	int64_t before_ms;    /* of the last round, by the clock */
	int64_t ahead_ms;     /* the target's clock, of this machine's */
	struct round_disk *v;
	size_t n;
	struct roundtime time;
	struct rangecopy copy;
	int64_t checked_ms, paused_ms;
	int64_t sent;          /* bytes */
	struct err difference; /* the result, if the comparison has found one */
};

static int
survey(struct round *r, struct err *err)
{
	struct taskrun *t = r->t;
	size_t n = t->args.replica.disks.n;

	if (record_read_both(&r->here, &r->there, t, r->source, r->target,
		err) != 0 ||
	    replica_check_pair(&r->here, &r->there, err) != 0 ||
	    replica_keep_newer(&r->here, &r->there, err) != 0)
		return -1;
	r->v = arena_array(&t->mem, n + 1, sizeof *r->v);
	while (r->n < n) {
		const struct replicated_disk *given =
		    &t->args.replica.disks.v[r->n];
		struct round_disk *d = &r->v[r->n++];

		d->thin = given->thin;
		d->volume = given->volume;
		d->room = given->room_kb * 1024;
		if (!replica_survey_as_planned(&d->r, &r->there, given) &&
		    replica_survey(&d->r, &r->there, given->path, given->name,
			err) != 0)
			return -1;
	}
	return 0;
}

/* Finds out what the plan could not know, as its earlier steps have given the
 * VM other volumes, and may have started it. */
static int
look_again(struct round *r, struct err *err)
{
	struct taskrun *t = r->t;
	struct guest g;
	struct look v;

	for (struct round_disk *d = r->v; d < r->v + r->n; d++) {
		const char *path = d->r.here.disk;

		if (volume_look(&v, t, r->source, path, "raw", err) != 0)
			return -1;
		d->volume =
		    v.present ? taskrun_text(t, "%s\t%s", path, v.id) : "";
	}
	if (guests_look(&g, t, r->source, t->args.vm, err) != 0)
		return -1;
	t->args.domid = g.present ? strtoll(g.domid, NULL, 10) : 0;
	t->args.snap.pause = g.present && r->n > 1;
	return 0;
}

/* A peer that the configuration no longer has was renamed or removed. */
static void
forget_old_peers(struct record *x)
{
	const struct copyrecord_list was = x->r.peers;
	char name[COPYRECORD_HOST];

	for (size_t i = 0; i < was.n; i++)
		if (conf_find_host(x->t->conf,
			copyrecord_peer_name(name, was.v[i])) == CONF_NO_HOST)
			copyrecord_set_peer(&x->r, &x->t->mem, name, NULL);
}

/* Each host has recorded what it will get before it gets it. */
static int
announce(struct round *r, struct err *err)
{
	struct copyrecord *here = &r->here.r, *there = &r->there.r;
	struct arena *mem = &r->t->mem;

	copyrecord_heed_rewinds(there, here);
	if (here->role != COPYRECORD_CURRENT) {
		lineage_merge(&here->lineage, &there->lineage);
		record_raise(&r->here);
	}
	record_identify(&r->here);
	forget_old_peers(&r->here);
	copyrecord_set_peer(here, mem, r->target, r->t->args.copy.boot_id);
	copyrecord_drop(&here->overruled, mem, r->target);
	here->disks.n = here->volumes.n = 0;
	for (size_t i = 0; i < r->n; i++)
		if (r->v[i].volume[0] != '\0')
			copyrecord_add(&here->volumes, mem, r->v[i].volume);
	for (const struct round_disk *d = r->v; d < r->v + r->n; d++) {
		copyrecord_add(&here->disks, mem, d->r.here.disk);
		if (!copyrecord_has(&there->disks, d->r.there.disk))
			copyrecord_add(&there->spares, mem, d->r.there.disk);
	}
	r->def_text = there->def_text;
	if (record_write(&r->here, err) != 0)
		return -1;
	return replica_claim(&r->there, "round", err);
}

static void
choose_time(struct round *r)
{
	r->before_ms = r->there.r.ms;
	roundtime_begin(&r->time, r->t);
	for (const struct round_disk *d = r->v; d < r->v + r->n; d++)
		roundtime_pass(&r->time, &d->r);
}

/* Only a disk's first round asks: a replica that exists is kept current. */
static int
check_sectors(const struct round *r, const struct replica_disk *d,
    struct err *err)
{
	if (d->base_here != NULL ||
	    copyrecord_has(&r->there.r.disks, d->there.disk))
		return 0;
	return sectors_check(r->t,
	    (struct sectors_place){ r->source, d->here.disk },
	    (struct sectors_place){ r->target, d->copy }, err);
}

static int
prepare(struct round *r, struct err *err)
{
	char path[DISK_PATH_MAX];

	for (struct round_disk *d = r->v; d < r->v + r->n; d++) {
		if (diskvols_sweep(&d->r.here, r->t, MARKS_ROUND, r->target,
			d->r.base_here, err) != 0 ||
		    replica_prepare(&d->r, r->t, d->thin, err) != 0 ||
		    check_sectors(r, &d->r, err) != 0)
			return -1;
		marks_round_path(path, d->r.here.disk, r->time.mark, r->target);
		d->mark = arena_strdup(&r->t->mem, path);
		marks_round_path(path, d->r.there.disk, r->time.mark,
		    r->source);
		d->twin = arena_strdup(&r->t->mem, path);
	}
	return 0;
}

/* The disks of a VM that has started since the plan were not paused. */
static int
mark_disks(struct round *r, struct err *err)
{
	const char **pairs =
	    arena_array(&r->t->mem, 2 * r->n + 1, sizeof *pairs);

	for (size_t i = 0; i < r->n; i++) {
		pairs[2 * i] = r->v[i].r.here.disk;
		pairs[2 * i + 1] = r->v[i].mark;
	}
	if (snapshots_take(&r->paused_ms, r->t, pairs, err) != 0)
		return -1;
	if (r->n == 1 || r->t->args.domid != 0)
		return 0;
	return disk_check_idle(r->t,
	    &(struct disk){ r->source, r->v->r.here.disk, "raw" }, err);
}

/* Whether the replica's pool is in its reserve, and this round is to free
 * space. */
static bool
is_relief(const struct round *r)
{
	return r->t->args.volume.fill_percent > HEADROOM_COPIES;
}

/* Fails if the round may not write that much to the replica. */
static int
check_room(const struct round *r, int64_t bytes, struct err *err)
{
	int64_t rewritten = 0;

	for (const struct round_disk *d = r->v; d < r->v + r->n; d++)
		rewritten += d->r.own_bytes > 0 ? d->r.own_bytes : 0;
	for (const struct round_disk *d = r->v; d < r->v + r->n; d++)
		if (bytes - rewritten > d->room)
			return err_set(err, ERR_FAILED,
			    "the replica's pool on %s is 90 %% full; extend "
			    "it, or see what could be freed: xendeck status",
			    r->target);
	return 0;
}

/* A round frees space only at its end, when the old mark goes. One that stopped
 * half way would leave a full pool fuller, so it must not begin. */
static int
check_relief(const struct round *r, struct err *err)
{
	int64_t bytes = 0;

	for (const struct round_disk *d = r->v; d < r->v + r->n; d++) {
		struct ranges data, written, freed;
		struct err unknown; /* then only `watch` can tell */

		if (changes_data(&data, r->t, r->source, d->mark, &unknown) ==
		    0) {
			ranges_split(&written, &freed, &d->ranges, &data);
			bytes += ranges_bytes(&written);
			ranges_free(&written);
			ranges_free(&freed);
		}
		ranges_free(&data);
	}
	return check_room(r, bytes, err);
}

/* A pool that fills up would stall its guests, on either host. */
static int
watch(void *arg, struct err *err)
{
	struct round *r = arg;
	int64_t limit = is_relief(r) ? HEADROOM_RELIEF : HEADROOM_COPIES;

	if (check_room(r, r->sent + r->copy.written, err) != 0)
		return -1;
	if (tool_now_ms() - r->checked_ms < CHECK_MS)
		return 0;
	for (const struct round_disk *d = r->v; d < r->v + r->n; d++)
		if (changes_check(r->t, r->source, d->mark, HEADROOM_COPIES,
			err) != 0 ||
		    (r->copy.written > 0 &&
			changes_check(r->t, r->target, d->r.copy, limit, err) !=
			    0))
			return -1;
	r->checked_ms = tool_now_ms();
	return 0;
}

static int
send_ranges(struct round *r, struct err *err)
{
	const char **copies = arena_array(&r->t->mem, r->n + 1, sizeof *copies);
	int64_t total = 0;
	int rc;

	for (size_t i = 0; i < r->n; i++) {
		copies[i] = r->v[i].r.copy;
		total += ranges_bytes(&r->v[i].ranges);
	}
	if (total == 0)
		return 0;
	rc = rangecopy_open(&r->copy, r->t, copies, err);
	r->copy.kb_s = r->t->args.move.kb_s;
	r->copy.watch = watch;
	r->copy.arg = r;
	r->checked_ms = tool_now_ms();
	rangecopy_begin(&r->copy, total);
	for (size_t i = 0; rc == 0 && i < r->n; i++)
		if (r->v[i].ranges.n > 0)
			rc = rangecopy_send(&r->copy, i, r->v[i].mark,
			    &r->v[i].ranges, r->v[i].mode, err);
	if (rc == 0)
		rc = rangecopy_sync(&r->copy, err);
	r->sent += r->copy.written;
	rangecopy_close(&r->copy);
	return rc;
}

/* A hand goes round the disk once in verify_ms. This is the block that it
 * points at, counted on through all its turns. */
static int64_t
hand_at(int64_t ms, int64_t blocks, int64_t verify_ms)
{
	return (int64_t)((long double)ms / (long double)verify_ms *
	    (long double)blocks);
}

/* Whether listing the data of both sides costs less than reading that part. ZFS
 * reads all data to list it. */
static bool
is_worth_listing(const struct round_disk *d, struct range part)
{
	enum { LEAST_BYTES = 256 << 20, LEAST_SHARE = 64 };

	return pooldriver_of(d->mark)->chunks &&
	    pooldriver_of(d->r.copy)->chunks && part.bytes >= LEAST_BYTES &&
	    part.bytes >= d->ranges.disk_bytes / LEAST_SHARE;
}

/* Lists where in that part either side may have data; in doubt, everywhere. */
static void
list_either(struct ranges *out, struct round *r, const struct round_disk *d,
    struct range part)
{
	enum { GRAIN = 16 << 20 }; /* each range takes a round trip */
	const struct ranges all = { d->ranges.disk_bytes, &part, 1, 1 };
	struct ranges here = { .v = NULL }, there = here, rest = here;
	struct err ignored;

	*out = (struct ranges){ .disk_bytes = all.disk_bytes };
	if (is_worth_listing(d, part) &&
	    changes_data(&here, r->t, r->source, d->mark, &ignored) == 0 &&
	    changes_data(&there, r->t, r->target, d->r.copy, &ignored) == 0) {
		ranges_unite(&here, &there);
		ranges_widen(&here, GRAIN);
		ranges_split(out, &rest, &all, &here);
	} else {
		ranges_unite(out, &all);
	}
	ranges_free(&here);
	ranges_free(&there);
	ranges_free(&rest);
}

/* Compares that part, and adds what it has read to `compared`. */
static int
compare_data(bool *agree, struct ranges *compared, struct round *r,
    const struct round_disk *d, struct range part, struct err *err)
{
	struct ranges data;
	int rc = 0;

	list_either(&data, r, d, part);
	for (size_t i = 0; rc == 0 && *agree && i < data.n; i++)
		rc = changes_agree(agree, r->t, r->source, d->mark, r->target,
		    d->r.copy, data.v[i], err);
	ranges_unite(compared, &data);
	ranges_free(&data);
	return rc;
}

/* Compares the blocks that the hand has passed since the last round, and adds
 * them to `compared`. *is_whole: it has gone round the disk. So it does for a
 * relief, which frees the replica's data wherever the disk has zeros. */
static int
check_part(bool *agree, bool *is_whole, struct ranges *compared,
    struct round *r, const struct round_disk *d, struct err *err)
{
	int64_t verify_ms = r->t->args.replica.verify_ms;
	int64_t bytes = compared->disk_bytes, at = 0;
	int64_t blocks = (bytes + RANGES_SUM_BYTES - 1) / RANGES_SUM_BYTES;
	int64_t left = blocks, before_ms = r->before_ms;
	char time[MARKS_TIME];

	*agree = true;
	*is_whole = false;
	if (verify_ms == 0 || blocks == 0 || d->r.base_here == NULL)
		return 0;
	if (before_ms == 0) /* the replica has had no record */
		before_ms =
		    backup_id_ms(marks_time(time, d->r.base_here->name));
	if (!is_relief(r) && llabs(r->time.ms - before_ms) < verify_ms) {
		at = hand_at(before_ms, blocks, verify_ms);
		left = hand_at(r->time.ms, blocks, verify_ms) - at;
		at %= blocks;
	}
	*is_whole = left >= blocks;
	for (; *agree && left > 0; at = 0) {
		int64_t n = left < blocks - at ? left : blocks - at;
		int64_t end =
		    at + n < blocks ? (at + n) * RANGES_SUM_BYTES : bytes;
		struct range part = { at * RANGES_SUM_BYTES,
			end - at * RANGES_SUM_BYTES };

		if (compare_data(agree, compared, r, d, part, err) != 0)
			return -1;
		left -= n;
	}
	return 0;
}

/* Sets the disk's ranges to what is left to do. After one difference, the whole
 * disk is compared for its repair. Otherwise the zeros of the compared part are
 * freed, if the replica is swollen or that part is the whole disk. */
static int
verify_disk(struct round *r, struct round_disk *d, struct err *err)
{
	int64_t bytes = d->ranges.disk_bytes;
	bool agree, is_whole;

	d->ranges.n = 0;
	if (check_part(&agree, &is_whole, &d->ranges, r, d, err) != 0)
		return -1;
	d->mode = agree ? RANGECOPY_TRIM : RANGECOPY_CHANGES;
	if (!agree) {
		ranges_free(&d->ranges);
		if (changes_compare(&d->ranges, r->t, r->source, d->mark,
			r->target, d->r.copy, err) != 0)
			return -1;
		d->differs = d->ranges.n > 0;
	} else if (is_relief(r)) {
		ranges_free(&d->ranges);
		ranges_whole(&d->ranges, bytes);
	} else if (!r->t->args.replica.swollen && !is_whole) {
		d->ranges.n = 0;
	}
	return 0;
}

static struct differed_disk
as_compared(const struct round_disk *d)
{
	return (struct differed_disk){ { d->mark, d->r.here.disk },
		{ d->r.copy, d->r.there.disk },
		d->differs ? &d->ranges : NULL };
}

static struct differed_disk
as_of_last_round(const struct round_disk *d)
{
	struct differed_disk x = as_compared(d);

	if (d->r.base_here != NULL) {
		x.own.volume = d->r.base_here->path;
		x.other.volume = d->r.base_there->path;
	}
	x.ranges = d->unexplained.n > 0 ? &d->unexplained : NULL;
	return x;
}

/* Sets that state of the replica aside, and the round's result either way. */
static int
keep_replica(struct round *r,
    struct differed_disk (*state)(const struct round_disk *))
{
	struct differed x = { r->t, DIFFERENCE_REPLICA, r->source, r->target,
		arena_array(&r->t->mem, r->n, sizeof *x.v), .n = r->n };

	for (size_t i = 0; i < r->n; i++)
		x.v[i] = state(&r->v[i]);
	if (differed_keep(&x, &r->difference) != 0) {
		r->difference.kind = ERR_FAILED;
		return -1;
	}
	err_set(&r->difference, ERR_FAILED,
	    "%s, and the replica now equals the disk", x.sentence);
	return 0;
}

/* Without a list of changes, a round sends whatever differs, written or not. It
 * cannot send only the writes, so it fails if it cannot keep the rest. */
static int
check_doubts(struct round *r, struct err *err)
{
	bool differs = false;

	for (struct round_disk *d = r->v; d < r->v + r->n; d++) {
		if (d->r.doubt != NULL && d->r.base_here != NULL &&
		    replica_unexplained(&d->unexplained, r->t, &d->r,
			&d->ranges, err) != 0)
			return -1;
		differs |= d->unexplained.n > 0;
	}
	if (!differs || keep_replica(r, as_of_last_round) == 0)
		return 0;
	*err = r->difference;
	return -1;
}

/* If the replica cannot be set aside, the round goes on without the repair, so
 * that the replica stays current, and keeps its version. */
static int
verify(struct round *r, struct err *err)
{
	bool differs = false;

	for (struct round_disk *d = r->v; d < r->v + r->n; d++) {
		if (verify_disk(r, d, err) != 0)
			return -1;
		differs |= d->differs;
	}
	if (differs && keep_replica(r, as_compared) != 0)
		return 0;
	return send_ranges(r, err);
}

/* Sets the disk's ranges. It may have grown between its listing and its mark.
 */
static int
list_ranges(struct round *r, struct round_disk *d, struct err *err)
{
	const char *path = d->r.here.disk;
	bool fresh = d->r.fresh;

	d->mode = fresh ? RANGECOPY_FRESH : RANGECOPY_CHANGES;
	if (replica_lacks(&d->ranges, &d->data, r->t, &d->r, d->mark, err) != 0)
		return -1;
	if (d->ranges.disk_bytes <= diskvols_find(&d->r.here, path)->bytes)
		return 0;
	ranges_free(&d->ranges);
	ranges_free(&d->data);
	if (replica_survey(&d->r, &r->there, path, d->r.there.disk, err) != 0 ||
	    replica_prepare(&d->r, r->t, NULL, err) != 0)
		return -1;
	d->r.fresh = fresh;
	return replica_lacks(&d->ranges, &d->data, r->t, &d->r, d->mark, err);
}

static int
copy_changes(struct round *r, struct err *err)
{
	if (mark_disks(r, err) != 0)
		return -1;
	for (struct round_disk *d = r->v; d < r->v + r->n; d++)
		if (list_ranges(r, d, err) != 0)
			return -1;
	if ((is_relief(r) && check_relief(r, err) != 0) ||
	    check_doubts(r, err) != 0)
		return -1;
	return send_ranges(r, err) != 0 ? -1 : verify(r, err);
}

static int
seal(struct round *r, struct err *err)
{
	for (const struct round_disk *d = r->v; d < r->v + r->n; d++)
		if (changes_mark(r->t, r->target, d->r.copy, d->twin, err) != 0)
			return -1;
	return 0;
}

/* From here on the new marks are the replica. A change that `set` has made to
 * its definition meanwhile is newer than this plan. */
static int
commit(struct round *r, struct err *err)
{
	struct copyrecord *there = &r->there.r;
	struct copyrecord_list disks = { .n = 0 };
	const struct move_args def =
	    stepcodec_read(&r->t->mem, r->t->args.replica.record).move;
	const char *text;

	if (def.def_text[0] == '\0' || def.def_path[0] == '\0')
		return err_set(err, ERR_FAILED, "the step lacks a definition");
	text = replica_boot_carry(&r->there, r->source, def.def_text);
	if (replica_check_claim(&r->there, "round", err) != 0)
		return -1;
	for (const struct round_disk *d = r->v; d < r->v + r->n; d++)
		copyrecord_add(&disks, &r->t->mem, d->r.there.disk);
	text = replica_boot_last_good(&r->there, text, &disks, err);
	if (text == NULL)
		return -1;
	replica_set_disks(&r->there, &disks);
	if (strcmp(there->def_text, r->def_text) == 0) {
		record_identify(&r->there);
		copyrecord_define(there, &r->t->mem, text);
	}
	there->def_path = def.def_path;
	replica_take_round(&r->there, &r->here, r->time.mark);
	record_date(&r->there, r->time.ms, r->ahead_ms);
	there->running = r->t->args.domid != 0;
	there->writer = "";
	there->peers.n = 0;
	record_take_peers(&r->there, &r->here.r, "");
	return record_write(&r->there, err);
}

/* Both hosts work at once. volume_remove explains a mark that stays. */
static int
remove_bases(struct round *r, struct err *err)
{
	const char **there = arena_array(&r->t->mem, r->n + 2, sizeof *there);
	const char **here = arena_array(&r->t->mem, r->n + 2, sizeof *here);
	struct hostcall calls[] = {
		{ .host = r->target, .words = there, .how = HOSTCALL_INSIST },
		{ .host = r->source, .words = here, .how = HOSTCALL_INSIST },
	};
	size_t n = 1;

	there[0] = here[0] = "remove_marks";
	for (const struct round_disk *d = r->v; d < r->v + r->n; d++)
		if (d->r.base_here != NULL) {
			there[n] = d->r.base_there->path;
			here[n++] = d->r.base_here->path;
		}
	if (n == 1)
		return 0;
	if (hostcall_all(r->t, calls, 2, err) != 0)
		return -1;
	for (const struct hostcall *c = calls; c < calls + 2; c++)
		for (size_t i = 1; i < n && strcmp(c->answer, "absent") != 0;
		     i++)
			if (volume_remove(r->t, c->host, c->words[i], NULL,
				err) != 0)
				return -1;
	return 0;
}

/* The volumes were listed before this round, so its own marks stay. */
static int
sweep(struct round *r, struct err *err)
{
	for (const struct round_disk *d = r->v; d < r->v + r->n; d++) {
		const struct diskvol *base =
		    d->r.base_here != NULL ? d->r.base_there : NULL;

		replica_remember(r->t, &d->r, d->mark, &d->data);
		if (diskvols_sweep(&d->r.there, r->t, MARKS_ROUND, NULL, base,
			err) != 0 ||
		    diskvols_sweep(&d->r.there, r->t, MARKS_BACKUP, NULL, NULL,
			err) != 0)
			return -1;
	}
	if (remove_bases(r, err) != 0 ||
	    replica_remove_spares(&r->there, err) != 0)
		return -1;
	return record_write(&r->there, err);
}

/* The next round would remove them too, but they take space until then. */
static void
drop_marks(struct round *r, const struct err *why)
{
	for (size_t i = 0; why->kind != ERR_UNREACHABLE && i < r->n; i++)
		volume_remove(r->t, r->source, r->v[i].mark, NULL, NULL);
}

static void
report(const struct round *r)
{
	char size[UNITS_TEXT];

	for (const struct round_disk *d = r->v; d < r->v + r->n; d++)
		if (d->r.doubt != NULL)
			puts(PROGRESS_VERDICT " compared");
	if (r->paused_ms > 0)
		printf("paused the VM for %.2f s, and ",
		    (double)r->paused_ms / 1000);
	printf("sent %s to the replica of %s on %s",
	    units_text_kb(size, r->sent / 1024), r->t->args.vm, r->target);
	for (const struct round_disk *d = r->v; d < r->v + r->n; d++)
		if (d->r.doubt != NULL)
			printf("; compared all of %s: %s", d->r.here.disk,
			    d->r.doubt);
	putchar('\n');
}

static int
run_round(struct round *r, struct err *err)
{
	if (survey(r, err) != 0 ||
	    (r->t->args.replica.follows && look_again(r, err) != 0) ||
	    record_read_clock(&r->ahead_ms, &r->there, err) != 0 ||
	    announce(r, err) != 0)
		return -1;
	choose_time(r);
	if (prepare(r, err) != 0)
		return -1;
	if (copy_changes(r, err) != 0) {
		drop_marks(r, err);
		return -1;
	}
	if (seal(r, err) != 0 || commit(r, err) != 0 || sweep(r, err) != 0)
		return -1;
	if (r->difference.kind != ERR_NONE) {
		*err = r->difference;
		return -1;
	}
	report(r);
	return 0;
}

int
replica_step_round(struct taskrun *t, struct err *err)
{
	struct round r = {
		.t = t, .source = t->args.source, .target = t->args.target
	};
	int lock = replica_lock(t, err);
	int rc = lock < 0 ? -1 : run_round(&r, err);

	for (size_t i = 0; i < r.n; i++) {
		ranges_free(&r.v[i].ranges);
		ranges_free(&r.v[i].data);
		ranges_free(&r.v[i].unexplained);
	}
	spawn_close_fd(&lock);
	return rc;
}
