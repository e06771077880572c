/* The target's record has all that the recovery of the move needs, so that
 * works without the journal too. */
#include "backends/replica/arrival.h"

#include <stdio.h>
#include <string.h>

#include "backends/replica/moveboot.h"
#include "backends/replica/record.h"
#include "backends/replica/replica.h"

/* What the landing needs of the source's record, as that host may be down then.
 * These lines come first, so they count. */
static const char *
describe(const struct movecopy *m, const struct record *source,
    const char *definition)
{
	struct taskrun *t = m->t;
	char name[COPYRECORD_HOST], text[LINEAGE_TEXT];
	struct lineage known;
	const char *all;
	struct buf args = BUF_INIT(COPYRECORD_MAX);

	STEP_PUT(&args, .host = m->target,
	    .move.def_text = strcmp(definition, t->args.move.def_text) != 0 ?
		definition :
		NULL,
	    .copy.source_generation = lineage_format(text, &source->r.lineage));
	if (!lineage_parse(&known, t->args.copy.generation))
		known = source->r.lineage;
	lineage_merge(&known, &source->r.lineage);
	STEP_PUT(&args, .copy.generation = lineage_format(text, &known));
	for (size_t i = 0; i < source->r.peers.n; i++)
		STEP_PUT(&args,
		    .peers = ONE_TEXT(copyrecord_peer_name(name,
			source->r.peers.v[i])));
	for (size_t i = 0; !m->to_replica && i < m->n; i++)
		STEP_PUT(&args, .recovery.scratch = ONE_TEXT(m->v[i].scratch));
	all = taskrun_text(t, "%s%s", args.p, t->args.lines);
	buf_free(&args);
	return all;
}

int
arrival_open(const struct movecopy *m, struct err *err)
{
	const char *token = m->t->args.token;
	const char *definition = moveboot_definition(m->t, err);
	struct record source, target;

	if (definition == NULL ||
	    record_read(&source, m->t, m->source, err) != 0 ||
	    record_read(&target, m->t, m->target, err) != 0 ||
	    replica_check_pair(&source, &target, err) != 0)
		return -1;
	if (target.r.mark[0] == '\0')
		target.r.source = m->source;
	target.r.role = COPYRECORD_REPLICA;
	target.r.arrival = token;
	target.r.recovery = describe(m, &source, definition);
	return record_write(&target, err);
}

static bool
is_ours(const struct record *target)
{
	return strcmp(target->r.arrival, target->t->args.token) == 0;
}

int
arrival_is_open(bool *is_open, const struct movecopy *m, struct err *err)
{
	struct record target;

	if (record_read(&target, m->t, m->target, err) != 0)
		return -1;
	*is_open = is_ours(&target);
	return 0;
}

/* Without both clocks, the replica has only the time of the round's machine. */
static void
copy_date(struct record *to, const struct record *from)
{
	int64_t to_ahead_ms, from_ahead_ms;
	struct err ignored = { 0 };

	to->r.ms = from->r.ms;
	to->r.clock = from->r.clock;
	if (from->r.host_ms != 0 &&
	    record_read_clock(&to_ahead_ms, to, &ignored) == 0 &&
	    record_read_clock(&from_ahead_ms, from, &ignored) == 0)
		to->r.host_ms = from->r.host_ms - from_ahead_ms + to_ahead_ms;
}

/* The source's disks have the content of the replica's last round as marks,
 * unless a full pool or a rollback has cost them those. */
static int
turn_round(struct record *source, const struct movecopy *m,
    const struct record *target, struct err *err)
{
	const struct copyrecord *replica = &target->r;
	struct taskrun *t = m->t;
	struct copyrecord *r = &source->r;
	bool marked = replica->mark[0] != '\0';
	struct copyrecord judged = *replica;

	copyrecord_heed_rewinds(&judged, r);
	copyrecord_init(r, r->vm, &r->uuid);
	record_identify(source);
	r->source = m->target;
	r->label = t->args.about;
	for (const struct movecopy_disk *d = m->v; d < m->v + m->n; d++) {
		struct diskvols s;

		if (diskvols_read(&s, t, m->source, d->path, err) != 0)
			return -1;
		marked &= diskvols_round(&s, replica->mark, m->target) != NULL;
		copyrecord_add(&r->spares, &t->mem, d->path);
	}
	if (marked && t->args.move.def_old_text[0] != '\0') {
		r->disks = r->spares;
		r->spares.n = 0;
		r->lineage = replica->lineage;
		r->mark = replica->mark;
		r->rewinds = replica->rewinds;
		r->rejected = judged.rejected;
		r->rejected_for = judged.rejected_for;
		copy_date(source, target);
		r->running = replica->running;
		r->def_path = t->args.move.def_old;
		copyrecord_define(r, &t->mem, t->args.move.def_old_text);
		record_take_peers(source, replica, "");
	}
	return record_write(source, err);
}

static int
leave_source(const struct movecopy *m, const struct record *target,
    struct err *err)
{
	struct record source;

	if (record_read(&source, m->t, m->source, err) != 0)
		return -1;
	if (!m->to_replica)
		return record_remove(&source, err);
	if (source.found && source.r.role == COPYRECORD_REPLICA)
		return 0;
	return turn_round(&source, m, target, err);
}

/* Those that the move has not used. */
static int
remove_old_copies(struct record *target, const struct movecopy *m,
    struct err *err)
{
	struct copyrecord_list used = { .n = 0 };

	for (size_t i = 0; m->to_replica && i < m->n; i++)
		copyrecord_add(&used, &m->t->mem, m->v[i].name);
	replica_set_disks(target, &used);
	return replica_remove_spares(target, err);
}

/* A source that is down keeps its record, and is outdated when it returns. */
int
arrival_land(const struct movecopy *m, struct err *err)
{
	const struct stepargs args = m->t->args;
	struct record target;
	struct err why;
	bool left;

	if (record_read(&target, m->t, m->target, err) != 0)
		return -1;
	if (!is_ours(&target))
		return 0;
	left = leave_source(m, &target, &why) == 0;
	if (!left)
		printf("the old record is still on %s\n", why.msg);
	if (remove_old_copies(&target, m, err) != 0)
		return -1;
	m->t->args = stepcodec_read(&m->t->mem, target.r.recovery);
	record_raise(&target);
	m->t->args = args;
	target.r.source = m->source;
	target.r.moved = left;
	if (!left)
		copyrecord_add(&target.r.overruled, &m->t->mem, m->source);
	target.r.disks.n = 0;
	for (size_t i = 0; i < m->n; i++)
		copyrecord_add(&target.r.disks, &m->t->mem, m->v[i].name);
	copyrecord_set_peer(&target.r, &m->t->mem, m->source,
	    m->to_replica || !left ? m->t->args.copy.boot_id : NULL);
	return record_write(&target, err);
}

int
arrival_cancel(const struct movecopy *m, struct err *err)
{
	struct record target;

	if (record_read(&target, m->t, m->target, err) != 0)
		return -1;
	if (!is_ours(&target))
		return 0;
	if (target.r.disks.n + target.r.spares.n + target.r.peers.n == 0)
		return record_remove(&target, err);
	target.r.arrival = target.r.recovery = target.r.writer = "";
	return record_write(&target, err);
}

int
arrival_resume(bool *open, bool *same, struct taskrun *t, struct err *err)
{
	const struct step_texts off = t->args.recovery.off;
	char text[LINEAGE_TEXT];
	struct record x;

	if (record_read(&x, t, t->args.host, err) != 0)
		return -1;
	*open = x.r.arrival[0] != '\0';
	*same = true;
	if (!*open)
		return 0;
	t->args = stepcodec_read(&t->mem, x.r.recovery);
	t->args.recovery.off = off;
	if (record_read(&x, t, t->args.source, NULL) == 0)
		*same = strcmp(lineage_format(text, &x.r.lineage),
			    t->args.copy.source_generation) == 0;
	return 0;
}
