/* Rounds of copying. Each round marks a disk, and sends from that mark what
 * changed since the one before, so the copy equals the latest mark. The last
 * round reads the disk itself. */
#include "backends/replica/movecopy.h"

#include <inttypes.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "backends/pool/changes.h"
#include "backends/pool/disk.h"
#include "backends/pool/sectors.h"
#include "backends/pool/volume.h"
#include "backends/replica/moveboot.h"
#include "backends/replica/moveround.h"
#include "backends/replica/replica.h"
#include "core/base/headroom.h"
#include "core/base/units.h"
#include "core/base/words.h"
#include "core/config/poolkind.h"

enum {
	SMALL_BYTES = 4 << 20, /* a round cannot usefully be smaller */
	SMALL_MS = 500,
	STAGNANT_ROUNDS = 3,
	ROUNDS_MAX = 30,
	CHECK_MS = 15000, /* between looks at the marks */
	PACE_MS = 30000,  /* of the first round, before its pace is judged */
};

void
movecopy_read(struct movecopy *m, struct taskrun *t)
{
	*m = (struct movecopy){ .t = t,
		.source = t->args.source,
		.target = t->args.target,
		.copy.tool = TOOL_NONE,
		.to_replica = t->args.replica.host[0] != '\0',
		.lock = -1,
		.suspension = -1 };
	m->n = t->args.move.disks.n;
	m->v = arena_array(&t->mem, m->n + 1, sizeof *m->v);
	for (size_t i = 0; i < m->n; i++) {
		const struct moved_disk *d = &t->args.move.disks.v[i];

		m->v[i] = (struct movecopy_disk){ .path = d->path,
			.id = d->id,
			.bytes = d->kb * 1024,
			.scratch = d->scratch,
			.tracked = d->tracked,
			.room = d->room_kb * 1024,
			.attached = d->attached,
			.name = d->name,
			.aside = d->aside };
	}
}

const char *
movecopy_mark_path(const struct movecopy *m, const char *disk, int64_t round)
{
	const char *name = strrchr(disk, '/') + 1;

	return taskrun_text(m->t, "%.*sxdtmp.%s..%s.%d", (int)(name - disk),
	    disk, m->t->args.token, name, (int)(round % 2));
}

static const char *
mark_of(const struct movecopy *m, const struct movecopy_disk *d, int64_t round)
{
	return movecopy_mark_path(m, d->path, round);
}

static const char *
data_file(const struct movecopy *m, size_t index, struct err *err)
{
	return taskrun_path(m->t, taskrun_text(m->t, "data.%zu", index), err);
}

static int
recall_data(struct movecopy *m, size_t index, struct err *err)
{
	const char *path = data_file(m, index, err);

	return path != NULL ? changes_load(&m->v[index].data, path, err) : -1;
}

static int
remember_data(struct movecopy *m, size_t index, struct err *err)
{
	const char *path = data_file(m, index, err);
	struct movecopy_disk *d = &m->v[index];

	ranges_free(&d->data);
	d->data = d->next;
	d->next = (struct ranges){ .v = NULL };
	return path != NULL ? changes_save(&d->data, path, err) : -1;
}

static int
recall(struct movecopy *m, struct err *err)
{
	int64_t *const fields[] = { &m->rounds, &m->bytes_ms, &m->written,
		&m->ended_ms };
	const char *note;

	if (taskrun_recall(m->t, "rounds", &note, err) != 0)
		return -1;
	for (size_t i = 0; note != NULL && i < sizeof fields / sizeof *fields;
	     i++) {
		char *end;

		*fields[i] = strtoll(note, &end, 10);
		note = end;
	}
	for (size_t i = 0; m->rounds > 0 && i < m->n; i++)
		if (recall_data(m, i, err) != 0)
			return -1;
	return 0;
}

static int
remember(struct movecopy *m, struct err *err)
{
	for (size_t i = 0; i < m->n; i++)
		if (remember_data(m, i, err) != 0)
			return -1;
	m->ended_ms = tool_now_ms();
	return taskrun_note(m->t, "rounds",
	    taskrun_text(m->t, "%" PRId64 " %" PRId64 " %" PRId64 " %" PRId64,
		m->rounds, m->bytes_ms, m->written, m->ended_ms),
	    err);
}

static int
check_marks(const struct movecopy *m, int64_t round, struct err *err)
{
	for (const struct movecopy_disk *d = m->v; d < m->v + m->n; d++)
		if (d->tracked &&
		    changes_check(m->t, m->source, mark_of(m, d, round),
			HEADROOM_DISKS, err) != 0)
			return -1;
	return 0;
}

static int
check_copies(const struct movecopy *m, struct err *err)
{
	for (const struct movecopy_disk *d = m->v; d < m->v + m->n; d++)
		if (d->room > 0 &&
		    changes_check(m->t, m->target, d->scratch, HEADROOM_DISKS,
			err) != 0)
			return -1;
	return 0;
}

static int
changed_bytes(int64_t *bytes, const struct movecopy *m, struct err *err)
{
	*bytes = 0;
	for (const struct movecopy_disk *d = m->v; d < m->v + m->n; d++) {
		struct ranges changed = { .v = NULL };
		int rc = !d->tracked ?
		    0 :
		    changes_since(&changed, NULL, &(struct ranges){ .v = NULL },
			m->t, m->source, d->path, mark_of(m, d, 0), err);

		*bytes += ranges_bytes(&changed);
		ranges_free(&changed);
		if (rc != 0)
			return -1;
	}
	return 0;
}

/* A guest that changes more than is copied in some time does so in any shorter
 * time too, so no round could end within the limit. This tells that once, while
 * most of the first round is still ahead. */
static int
check_pace(struct movecopy *m, struct err *err)
{
	int64_t limit_ms = m->t->args.move.max_downtime_ms;
	int64_t ms = tool_now_ms() - m->copy.began_ms, changed;
	char written[UNITS_TEXT], copied[UNITS_TEXT];
	const char *vm = m->t->args.about;

	if (m->pace_judged || m->rounds > 0 || limit_ms == 0 || ms < PACE_MS ||
	    ms < limit_ms || m->copy.done > m->copy.total / 2)
		return 0;
	m->pace_judged = true;
	if (changed_bytes(&changed, m, err) != 0)
		return -1;
	if (changed <= m->copy.done)
		return 0;
	return err_set(err, ERR_FAILED,
	    "%s writes faster than its disks can be copied: it changed %s "
	    "while %s were copied. Try again when it is quieter, or use: "
	    "xendeck move %s --with-disks",
	    vm, units_text_kb(written, changed / 1024),
	    units_text_kb(copied, m->copy.done / 1024), vm);
}

/* A pool that fills up would stall its other guests, on either host. */
static int
watch(void *arg, struct err *err)
{
	struct movecopy *m = arg;

	if (m->suspended_ms == 0 &&
	    poll(&(struct pollfd){ m->suspension, POLLIN, 0 }, 1, 0) > 0) {
		m->suspended_ms = tool_now_ms();
		m->copy.kb_s = 0;
	}
	for (size_t i = 0; m->rounds == 0 && i < m->n; i++)
		if (m->v[i].room > 0 && m->copy.written > m->v[i].room)
			return err_set(err, ERR_FAILED,
			    "the pool on %s is too full: it has room for "
			    "%" PRId64 " MiB of the data",
			    m->target, m->v[i].room >> 20);
	if (tool_now_ms() - m->checked_ms < CHECK_MS)
		return 0;
	m->checked_ms = tool_now_ms();
	if (check_marks(m, m->rounds, err) != 0 || check_copies(m, err) != 0)
		return -1;
	return check_pace(m, err);
}

/* No round of replication may come between the steps. */
static int
claim_replica(struct movecopy *m, struct err *err)
{
	struct record source, target = { .t = m->t, .host = m->target };

	if ((m->lock = replica_lock(m->t, err)) < 0)
		return -1;
	if (m->rounds > 0)
		return replica_check_claim(&target, "move", err);
	if (record_read(&source, m->t, m->source, err) != 0 ||
	    record_read(&target, m->t, m->target, err) != 0 ||
	    replica_check_pair(&source, &target, err) != 0 ||
	    replica_keep_newer(&source, &target, err) != 0)
		return -1;
	return replica_claim(&target, "move", err);
}

int
movecopy_open(struct movecopy *m, struct taskrun *t, struct err *err)
{
	const char **copies;

	movecopy_read(m, t);
	copies = arena_array(&t->mem, m->n + 1, sizeof *copies);
	for (size_t i = 0; i < m->n; i++)
		copies[i] = m->v[i].scratch;
	if (recall(m, err) != 0 ||
	    (m->to_replica && claim_replica(m, err) != 0) ||
	    rangecopy_open(&m->copy, t, copies, err) != 0)
		return -1;
	m->copy.kb_s = t->args.move.kb_s;
	m->copy.watch = watch;
	m->copy.arg = m;
	return 0;
}

void
movecopy_close(struct movecopy *m)
{
	rangecopy_close(&m->copy);
	spawn_close_fd(&m->lock);
	for (size_t i = 0; i < m->n; i++) {
		ranges_free(&m->v[i].data);
		ranges_free(&m->v[i].ranges);
		ranges_free(&m->v[i].next);
	}
}

/* What a round reads. */
static const char *
origin_of(const struct movecopy *m, const struct movecopy_disk *d, bool marked)
{
	return marked && d->tracked ? mark_of(m, d, m->rounds) : d->path;
}

static int
list_for_replica(struct movecopy *m, struct movecopy_disk *d, struct err *err)
{
	struct replica_disk r;
	struct record target;

	if (record_read(&target, m->t, m->target, err) != 0 ||
	    replica_survey(&r, &target, d->path, d->name, err) != 0 ||
	    replica_prepare(&r, m->t, NULL, err) != 0)
		return -1;
	return replica_lacks(&d->ranges, &d->next, m->t, &r,
	    origin_of(m, d, true), err);
}

static int
list_changes(struct movecopy *m, struct movecopy_disk *d, bool marked,
    struct err *err)
{
	ranges_free(&d->ranges);
	ranges_free(&d->next);
	if (m->rounds == 0 && m->to_replica)
		return list_for_replica(m, d, err);
	if (m->rounds > 0 && !d->tracked)
		return changes_compare(&d->ranges, m->t, m->source, d->path,
		    m->target, d->scratch, err);
	if (m->rounds == 0 && !d->tracked)
		return ranges_whole(&d->ranges,
		    disk_size(m->t, &(struct disk){ m->source, d->path, "raw" },
			err));
	return changes_since(&d->ranges,
	    pooldriver_of(d->path)->old_holes ? &d->next : NULL, &d->data, m->t,
	    m->source, origin_of(m, d, marked),
	    m->rounds > 0 ? mark_of(m, d, m->rounds - 1) : NULL, err);
}

static int
send_changes(struct movecopy *m, bool marked, struct err *err)
{
	int64_t began = tool_now_ms(), total = 0, rate;

	for (size_t i = 0; i < m->n; i++) {
		if (list_changes(m, &m->v[i], marked, err) != 0)
			return -1;
		total += ranges_bytes(&m->v[i].ranges);
	}
	m->checked_ms = tool_now_ms();
	rangecopy_begin(&m->copy, total);
	for (size_t i = 0; i < m->n; i++)
		if (rangecopy_send(&m->copy, i, origin_of(m, &m->v[i], marked),
			&m->v[i].ranges,
			m->rounds == 0 && !m->to_replica ? RANGECOPY_FRESH :
							   RANGECOPY_CHANGES,
			err) != 0)
			return -1;
	if (rangecopy_sync(&m->copy, err) != 0)
		return -1;
	rate = m->copy.written / (tool_now_ms() - m->copy.began_ms + 1);
	m->bytes_ms = rate > m->bytes_ms ? rate : m->bytes_ms;
	m->written += m->copy.written;
	m->round_ms = tool_now_ms() - began;
	return 0;
}

static int
run_round(struct movecopy *m, struct err *err)
{
	for (const struct movecopy_disk *d = m->v; d < m->v + m->n; d++)
		if (d->tracked &&
		    changes_mark(m->t, m->source, d->path,
			mark_of(m, d, m->rounds), err) != 0)
			return -1;
	if (send_changes(m, true, err) != 0) {
		/* An overflow shows as a read error. */
		if (err->reason == BECAUSE_SOURCE_UNREADABLE)
			check_marks(m, m->rounds, err);
		return -1;
	}
	for (size_t i = 0; m->rounds > 0 && i < m->n; i++)
		if (m->v[i].tracked &&
		    volume_remove(m->t, m->source,
			mark_of(m, &m->v[i], m->rounds - 1), NULL, err) != 0)
			return -1;
	m->rounds++;
	return remember(m, err);
}

static bool
is_small(const struct movecopy *m, int64_t bytes)
{
	return bytes <= SMALL_BYTES || bytes <= m->bytes_ms * SMALL_MS;
}

static int
too_slow(const struct movecopy *m, int64_t limit_ms, struct err *err)
{
	const struct conf *conf = m->t->conf;
	uint32_t host = conf_find_host(conf, m->source);
	const char *vm = m->t->args.about;
	char size[UNITS_TEXT];

	return err_set(err, ERR_FAILED,
	    "%s %s: the last round took %.1f s for %s, over half of "
	    "max_downtime (%.1f s). Raise that with: xendeck config set "
	    "cluster.%s.max_downtime TIME; or use: xendeck move %s "
	    "--with-disks",
	    vm,
	    m->copy.total > SMALL_BYTES ?
		"writes faster than its disks can be copied" :
		"would be paused for too long",
	    (double)m->round_ms / 1000,
	    units_text_kb(size, m->copy.total / 1024), (double)limit_ms / 1000,
	    host != CONF_NO_HOST ?
		conf->clusters[conf->hosts[host].cluster].name :
		"NAME",
	    vm);
}

static bool
has_marks(const struct movecopy *m)
{
	for (size_t i = 0; i < m->n; i++)
		if (m->v[i].tracked)
			return true;
	return false;
}

/* The first round is no measure of the last. Before a shutdown, another
 * comparison of whole disks would gain little. */
int
movecopy_converge(struct movecopy *m, struct err *err)
{
	int64_t limit_ms = m->t->args.move.max_downtime_ms;
	int64_t least = INT64_MAX;
	int stagnant = 0;

	for (int i = 0; i < ROUNDS_MAX && stagnant < STAGNANT_ROUNDS; i++) {
		if (run_round(m, err) != 0)
			return -1;
		if (limit_ms == 0 && !has_marks(m))
			return 0;
		if (m->rounds == 1)
			continue;
		if (is_small(m, m->copy.total))
			break;
		stagnant += m->copy.total > least / 10 * 9;
		least = m->copy.total < least ? m->copy.total : least;
	}
	return limit_ms > 0 && m->round_ms > limit_ms / 2 ?
	    too_slow(m, limit_ms, err) :
	    0;
}

int
movecopy_follow(struct movecopy *m, struct err *err)
{
	int64_t bytes = 0;

	for (struct movecopy_disk *d = m->v; d < m->v + m->n; d++) {
		if (!d->tracked)
			continue;
		if (list_changes(m, d, false, err) != 0)
			return -1;
		bytes += ranges_bytes(&d->ranges);
	}
	return is_small(m, bytes) ? 0 : run_round(m, err);
}

/* The guest waits, so no limit holds. */
int
movecopy_finish(struct movecopy *m, struct err *err)
{
	if (m->rounds == 0)
		return err_set(err, ERR_FAILED,
		    "the record of the first copy is lost");
	m->copy.kb_s = 0;
	m->copy.watch = NULL;
	return send_changes(m, false, err);
}

static int
check_disk(const struct movecopy *m, const struct movecopy_disk *d,
    struct err *err)
{
	struct look v;

	if (volume_look(&v, m->t, m->source, d->path, "raw", err) != 0)
		return -1;
	if (!v.present)
		return err_set(err, ERR_FAILED, "%s does not exist on %s",
		    d->path, m->source);
	if (volume_check_identity(&v, d->path, d->id[0] != '\0' ? d->id : NULL,
		err) != 0)
		return -1;
	return sectors_check_copy(m->t,
	    &(struct disk){ m->source, d->path, "raw" },
	    &(struct disk){ m->target, d->scratch, "raw" },
	    m->t->args.move.max_downtime_ms > 0, err);
}

int
movecopy_step_precopy(struct taskrun *t, struct err *err)
{
	char size[UNITS_TEXT];
	struct movecopy m;
	int rc = movecopy_open(&m, t, err);

	for (size_t i = 0; rc == 0 && i < m.n; i++)
		rc = check_disk(&m, &m.v[i], err);
	if (rc == 0 && m.to_replica && t->args.move.max_downtime_ms == 0)
		rc = moveround_prepare(&m, err);
	if (rc == 0)
		rc = moveboot_carry(t, err);
	if (rc == 0)
		rc = movecopy_converge(&m, err);
	if (rc == 0)
		printf("copied %s to %s in %" PRId64 " round%s\n",
		    units_text_kb(size, m.written / 1024), m.target, m.rounds,
		    words_plural((size_t)m.rounds));
	movecopy_close(&m);
	return rc;
}

static int
check_idle(const struct movecopy *m, struct err *err)
{
	for (size_t i = 0; i < m->n; i++)
		if (disk_check_idle(m->t,
			&(struct disk){ m->source, m->v[i].path, "raw" },
			err) != 0)
			return -1;
	return 0;
}

int
movecopy_complete(struct movecopy *m, struct err *err)
{
	if (check_idle(m, err) != 0 || movecopy_finish(m, err) != 0)
		return -1;
	return check_idle(m, err);
}

int
movecopy_step_catch_up(struct taskrun *t, struct err *err)
{
	char size[UNITS_TEXT];
	struct movecopy m;
	int rc = movecopy_open(&m, t, err);

	if (rc == 0)
		rc = movecopy_complete(&m, err);
	if (rc == 0)
		printf("copied the last %s to %s\n",
		    units_text_kb(size, m.copy.written / 1024), m.target);
	movecopy_close(&m);
	return rc;
}

int
movecopy_clean(struct taskrun *t, struct err *err)
{
	struct movecopy m;

	movecopy_read(&m, t);
	if (hostcall(t, m.source, TOOL_ARGV("end_copy", t->args.token), err) ==
	    NULL)
		return -1;
	for (const struct movecopy_disk *d = m.v; d < m.v + m.n; d++)
		if (!d->tracked && d->attached[0] != '\0' &&
		    hostcall(t, m.source, TOOL_ARGV("release_loops", d->aside),
			err) == NULL)
			return -1;
	for (const struct movecopy_disk *d = m.v; d < m.v + m.n; d++)
		for (int round = 0; d->tracked && round < 2; round++)
			if (volume_remove(t, m.source, mark_of(&m, d, round),
				NULL, err) != 0)
				return -1;
	return m.to_replica ? moveround_clean(&m, err) : 0;
}
