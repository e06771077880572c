/* A replica lacks what its disk has written since their common mark, and holds
 * what a broken round or its own guest has written since. Sending both makes
 * them equal, whichever host the VM ran on. In any doubt they are compared. */
#include "backends/replica/replica.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "backends/pool/changes.h"
#include "backends/pool/disk.h"
#include "backends/pool/volume.h"
#include "backends/replica/asidecopy.h"
#include "backends/repository/repository.h"
#include "backends/step/files.h"
#include "core/base/utc.h"
#include "core/config/poolkind.h"

enum { RESEND_BYTES = 64 << 20, RESEND_SHARE = 20 };

static const char *
cache_path(struct taskrun *t, const char *name)
{
	return taskrun_text(t, "%s/replica-cache/%s/%s/%s", t->state,
	    repository_encode(t, t->args.cluster),
	    repository_encode(t, t->args.vm), name);
}

/* --- One writer --- */

int
replica_lock(struct taskrun *t, struct err *err)
{
	if (files_make_directories(cache_path(t, "."), err) != 0)
		return -1;
	return files_lock(cache_path(t, "."), true, err);
}

int
replica_check_pair(const struct record *source, const struct record *target,
    struct err *err)
{
	const struct copyrecord *from = &source->r, *to = &target->r;
	const char *vm = source->t->args.about;
	struct lineage known;

	if (source->found && from->role != COPYRECORD_CURRENT &&
	    from->role != COPYRECORD_GONE)
		return err_set(err, ERR_FAILED,
		    "the copy of %s on %s is not the current one, by that "
		    "host's record. If %s does have the newest data, run: "
		    "xendeck replica choose %s --on %s",
		    vm, source->host, source->host, vm, source->host);
	if (!source->found && to->mark[0] != '\0')
		return err_set(err, ERR_FAILED,
		    "%s has lost its record of %s, so its disks may not be "
		    "those "
		    "that were replicated to %s. Choose one copy with: xendeck "
		    "replica choose %s --on HOST",
		    source->host, vm, target->host, vm);
	if (to->role != COPYRECORD_REPLICA && to->role != COPYRECORD_GONE)
		return err_set(err, ERR_FAILED,
		    "%s has disks of its own for %s, and they may be newer",
		    target->host, vm);
	if (to->arrival[0] != '\0')
		return err_set(err, ERR_FAILED,
		    "the move of %s to %s is not finished; run: xendeck repair "
		    "%s",
		    vm, target->host, vm);
	if (source->found && from->role == COPYRECORD_CURRENT)
		known = from->lineage;
	else if (strcmp(to->source, source->host) == 0 ||
	    !lineage_parse(&known, source->t->args.copy.generation))
		known = to->lineage;
	if (to->lineage.generation > known.generation)
		return err_set(err, ERR_FAILED,
		    "the copy of %s on %s is newer than its disks on %s", vm,
		    target->host, source->host);
	return 0;
}

static bool
has_later_writes(const struct record *source, const struct record *target)
{
	return source->r.promoted[0] != '\0' &&
	    strcmp(target->r.mark, source->r.promoted) > 0 &&
	    strcmp(target->r.source, source->host) != 0 &&
	    lineage_outdates(&source->r.lineage, &target->r.lineage);
}

/* The label's number is that of the failover's generation. */
int
replica_keep_newer(const struct record *source, const struct record *target,
    struct err *err)
{
	const struct copyrecord *r = &target->r;
	struct asidecopy x = { target->t, target->host, ASIDE_FAILOVER,
		(unsigned)r->lineage.generation + 1, .n = 0 };
	const char *label;

	if (!has_later_writes(source, target))
		return 0;
	x.at = utc_parse_ms(r->mark) / 1000;
	x.v = arena_array(&x.t->mem, r->disks.n + 1, sizeof *x.v);
	for (size_t i = 0; i < r->disks.n; i++) {
		const struct diskvol *mark;
		struct diskvols s;

		if (diskvols_read(&s, x.t, x.host, r->disks.v[i], err) != 0)
			return -1;
		if ((mark = diskvols_round(&s, r->mark, NULL)) != NULL)
			x.v[x.n++] =
			    (struct asidecopy_disk){ mark->path, s.disk };
	}
	if (x.n == 0)
		return 0;
	if ((label = asidecopy_keep(&x, err)) == NULL)
		return err_prefix(err,
		    "cannot keep the newer replica of %s on %s", r->vm, x.host);
	printf("the replica on %s had later writes than the one that %s failed "
	       "over to; it is kept as %s\n",
	    x.host, r->vm, label);
	return 0;
}

static const char *
claim_of(struct taskrun *t, const char *kind)
{
	return taskrun_text(t, "%s %s", kind, t->args.token);
}

/* A receiver whose link has broken may still get data. A migration's processes
 * are left to its own recovery, as they may belong to the guest. */
const char *
replica_open_round(const struct record *x)
{
	const char *const *was = hostcall_words(x->t, x->r.writer);

	if (was[0] != NULL && was[1] != NULL && strcmp(was[0], "round") == 0 &&
	    strspn(was[1], "0123456789abcdef") == strlen(was[1]))
		return was[1];
	return "";
}

void
replica_set_writer(struct record *x, const char *kind)
{
	if (x->r.role == COPYRECORD_GONE)
		x->r.role = COPYRECORD_REPLICA;
	if (x->r.label[0] == '\0')
		x->r.label = x->t->args.vm;
	if (x->r.mark[0] == '\0')
		x->r.source = x->t->args.source;
	x->r.writer = claim_of(x->t, kind);
}

int
replica_claim(struct record *x, const char *kind, struct err *err)
{
	const char *token = replica_open_round(x);

	if (token[0] != '\0' &&
	    hostcall(x->t, x->host, TOOL_ARGV("end_copy", token), err) == NULL)
		return -1;
	replica_set_writer(x, kind);
	return record_write(x, err);
}

int
replica_check_claim(struct record *x, const char *kind, struct err *err)
{
	if (record_read(x, x->t, x->host, err) != 0)
		return -1;
	if (strcmp(x->r.writer, claim_of(x->t, kind)) == 0)
		return 0;
	return err_set(err, ERR_FAILED,
	    "another job has written to the replica meanwhile; try again");
}

void
replica_take_round(struct record *x, const struct record *source,
    const char *time)
{
	x->r.lineage = source->r.lineage;
	x->r.source = source->host;
	x->r.mark = time;
	x->r.rewinds = source->r.rewinds;
	x->r.rejected = x->r.rejected_for = "";
}

/* --- The volumes --- */

const char *
replica_path(const struct record *x, const char *disk)
{
	char path[DISK_PATH_MAX];

	marks_replica_path(path, disk,
	    x->r.label[0] != '\0' ? x->r.label : x->t->args.vm);
	return arena_strdup(&x->t->mem, path);
}

void
replica_set_disks(struct record *x, const struct copyrecord_list *disks)
{
	const struct copyrecord_list was[] = { x->r.disks, x->r.spares };

	x->r.disks = *disks;
	x->r.spares = (struct copyrecord_list){ .n = 0 };
	for (size_t k = 0; k < sizeof was / sizeof was[0]; k++)
		for (size_t i = 0; i < was[k].n; i++)
			if (!copyrecord_has(disks, was[k].v[i]))
				copyrecord_add(&x->r.spares, &x->t->mem,
				    was[k].v[i]);
}

static int
remove_marks(struct diskvols *s, struct taskrun *t, struct err *err)
{
	if (diskvols_sweep(s, t, MARKS_ROUND, NULL, NULL, err) != 0)
		return -1;
	return diskvols_sweep(s, t, MARKS_BACKUP, NULL, NULL, err);
}

/* Without the replica, the marks of that name may be another volume's. */
static int
remove_copy(const struct record *x, const char *disk, struct err *err)
{
	const char *copy = replica_path(x, disk);
	struct diskvols s;

	if (diskvols_read(&s, x->t, x->host, disk, err) != 0)
		return -1;
	if (diskvols_find(&s, copy) == NULL)
		return 0;
	if (remove_marks(&s, x->t, err) != 0)
		return -1;
	return volume_remove(x->t, x->host, copy, NULL, err);
}

/* The generation keeps the label apart from those of earlier failovers. */
int
replica_keep_spares(const struct record *x, struct err *err)
{
	const char *label = taskrun_text(x->t, "%s-lost%" PRId64, x->r.vm,
	    x->r.lineage.generation);

	for (size_t i = 0; i < x->r.spares.n; i++) {
		const char *disk = x->r.spares.v[i];
		const char *copy = replica_path(x, disk);
		char aside[DISK_PATH_MAX];
		struct diskvols s;

		if (diskvols_read(&s, x->t, x->host, disk, err) != 0)
			return -1;
		if (diskvols_find(&s, copy) == NULL ||
		    diskvols_round(&s, x->r.mark, NULL) == NULL)
			continue;
		pool_aside_path(aside, disk, "deleted", label);
		if (volume_rename(x->t, x->host, copy, aside, NULL, err) != 0 ||
		    remove_marks(&s, x->t, err) != 0)
			return -1;
		printf("the definition no longer has %s, which is kept as %s\n",
		    disk, aside);
	}
	return 0;
}

int
replica_remove_spares(struct record *x, struct err *err)
{
	for (; x->r.spares.n > 0; x->r.spares.n--)
		if (remove_copy(x, x->r.spares.v[x->r.spares.n - 1], err) != 0)
			return -1;
	return 0;
}

/* Half a replica must not be promised. */
int
replica_remove_all(struct record *x, struct err *err)
{
	replica_set_disks(x, &(struct copyrecord_list){ .n = 0 });
	x->r.mark = "";
	if (x->r.spares.n > 0 && record_write(x, err) != 0)
		return -1;
	return replica_remove_spares(x, err);
}

/* Marks have only the disk's name, so two VMs must not share that. */
static int
check_alone(const struct diskvols *s, const char *copy, struct err *err)
{
	for (size_t i = 0; i < s->n; i++)
		if (marks_is_kind(s->v[i].name, MARKS_REPLICA) &&
		    strcmp(s->v[i].path, copy) != 0)
			return err_set(err, ERR_FAILED,
			    "%s on %s has the same disk name; rename one of "
			    "the disks",
			    s->v[i].path, s->host);
	return 0;
}

static void
take_base(struct replica_disk *d, const char *time)
{
	d->base_there = diskvols_round(&d->there, time, d->here.host);
	if (d->base_there != NULL)
		d->base_here = diskvols_round(&d->here, time, d->there.host);
}

/* From both hosts' answers to `names`. The record's marks come first, as later
 * ones are from a round that broke. */
static int
take_names(struct replica_disk *d, const struct record *record,
    const struct replicated_disk *x, struct err *err)
{
	struct taskrun *t = record->t;
	const char *source = t->args.source, *target = record->host;
	char time[MARKS_TIME];

	*d = (struct replica_disk){ .copy = replica_path(record, x->name) };
	if (diskvols_parse(&d->here, t, source, x->path, x->here, err) != 0 ||
	    diskvols_parse(&d->there, t, target, x->name, x->there, err) != 0 ||
	    check_alone(&d->there, d->copy, err) != 0)
		return -1;
	if (diskvols_find(&d->here, x->path) == NULL)
		return err_set(err, ERR_FAILED, "%s does not exist on %s",
		    x->path, source);
	if (diskvols_find(&d->there, x->name) != NULL)
		return err_set(err, ERR_FAILED, "%s exists already on %s",
		    x->name, target);
	take_base(d, record->r.mark);
	for (size_t i = d->here.n; d->base_here == NULL && i-- > 0;)
		take_base(d, marks_time(time, d->here.v[i].name));
	return 0;
}

int
replica_survey(struct replica_disk *d, const struct record *record,
    const char *path, const char *name, struct err *err)
{
	struct hostcall calls[] = {
		{ .host = record->t->args.source,
		    .words = TOOL_ARGV("names", path) },
		{ .host = record->host, .words = TOOL_ARGV("names", name) },
	};

	if (hostcall_all(record->t, calls, 2, err) != 0)
		return -1;
	return take_names(d, record,
	    &(struct replicated_disk){
		path, name, .here = calls[0].answer, .there = calls[1].answer },
	    err);
}

/* Any round or move since the plan has left a writer in the record, or a mark
 * that the plan lacks. */
bool
replica_survey_as_planned(struct replica_disk *d, const struct record *record,
    const struct replicated_disk *planned)
{
	char time[MARKS_TIME];

	return record->r.writer[0] == '\0' &&
	    take_names(d, record, planned, NULL) == 0 && d->base_here != NULL &&
	    strcmp(marks_time(time, d->base_here->name), record->r.mark) == 0 &&
	    diskvols_find(&d->there, d->copy) != NULL;
}

/* Another VM's first round may be doing the same. */
static int
create_copy(struct replica_disk *d, struct taskrun *t, const char *const *words,
    struct hostcall_how how, struct err *err)
{
	const char *host = d->there.host;
	struct diskvols now;

	if (volume_change(t, host, words, how, err) != 0 ||
	    diskvols_read(&now, t, host, d->there.disk, err) != 0)
		return -1;
	if (check_alone(&now, d->copy, err) != 0) {
		volume_remove(t, host, d->copy, NULL, NULL);
		return -1;
	}
	if (diskvols_find(&now, d->copy) == NULL)
		return err_set(err, ERR_FAILED, "%s did not create %s", host,
		    d->copy);
	d->fresh = true;
	return hostcall_with(t, host, TOOL_ARGV("clear", d->copy), how, err) !=
		NULL ?
	    0 :
	    -1;
}

int
replica_prepare(struct replica_disk *d, struct taskrun *t, const char *thin,
    struct err *err)
{
	const struct diskvol *copy = diskvols_find(&d->there, d->copy);
	int64_t bytes = diskvols_find(&d->here, d->here.disk)->bytes;
	const char *kb = taskrun_text(t, "%" PRId64, (bytes + 1023) / 1024);
	const struct hostcall_how how = { .insist = true, .bytes = bytes };
	const struct disk there = { d->there.host, d->copy, "raw" };

	if (copy == NULL && thin == NULL)
		return err_set(err, ERR_FAILED, "%s does not exist on %s",
		    d->copy, there.host);
	if (copy == NULL)
		return create_copy(d, t,
		    TOOL_ARGV("create", d->copy, kb, thin, "raw"), how, err);
	if (disk_check_idle(t, &there, err) != 0)
		return -1;
	if (copy->bytes >= bytes)
		return 0;
	if (volume_change(t, there.host, TOOL_ARGV("grow", d->copy, kb, "raw"),
		how, err) != 0)
		return -1;
	return disk_size(t, &there, NULL) >= bytes ?
	    0 :
	    err_set(err, ERR_FAILED, "%s did not grow %s", there.host, d->copy);
}

/* --- What differs --- */

static bool
needs_data(const struct replica_disk *d)
{
	return pooldriver_of(d->here.disk)->old_holes ||
	    pooldriver_of(d->copy)->old_holes;
}

/* The marks of a round have one content on both hosts, and so one file. */
static const char *
data_path(struct taskrun *t, const char *mark)
{
	const char *name = strrchr(mark, '/') + 1;
	char time[MARKS_TIME];

	return cache_path(t,
	    taskrun_text(t, "data.%s.%s", marks_time(time, name),
		marks_disk_name(name)));
}

static int
list_data(struct ranges *data, struct taskrun *t, const char *host,
    const char *mark, struct err *err)
{
	struct ranges all;
	int rc = changes_since(&all, data, &(struct ranges){ .v = NULL }, t,
	    host, mark, NULL, err);

	ranges_free(&all);
	return rc;
}

static int
recall_data(struct ranges *data, struct taskrun *t, const char *host,
    const char *mark, struct err *err)
{
	if (changes_load(data, data_path(t, mark), NULL) == 0)
		return 0;
	ranges_free(data);
	return list_data(data, t, host, mark, err);
}

void
replica_forget_base(struct taskrun *t, const struct replica_disk *d)
{
	if (d->base_here != NULL)
		unlink(data_path(t, d->base_here->path));
}

void
replica_remember(struct taskrun *t, const struct replica_disk *d,
    const char *mark, const struct ranges *data)
{
	if (needs_data(d))
		changes_save(data, data_path(t, mark), NULL);
	replica_forget_base(t, d);
}

/* Returns how many bytes the copy has written since that mark, within the
 * mark's size; -1 and why. */
static int64_t
add_changes(struct ranges *out, const struct ranges *before, struct taskrun *t,
    const char *host, const char *copy, const struct diskvol *base,
    struct err *err)
{
	struct ranges own;
	int rc =
	    changes_since(&own, NULL, before, t, host, copy, base->path, err);
	int64_t bytes = ranges_bytes(&own);

	ranges_unite(out, &own);
	ranges_keep_from(&own, base->bytes);
	bytes -= ranges_bytes(&own);
	ranges_free(&own);
	return rc == 0 ? bytes : -1;
}

/* A thin volume keeps its data beyond its end when it shrinks, and shows it
 * again when it grows. That is no change to its pool. ZFS frees such data. */
static int
add_uncovered(struct ranges *out, int64_t from, struct taskrun *t,
    const char *host, const char *path, struct err *err)
{
	struct ranges data;
	int rc;

	if (!pooldriver_of(path)->chunks)
		return 0;
	rc = changes_data(&data, t, host, path, err);
	ranges_keep_from(&data, from / RANGES_GRAIN * RANGES_GRAIN);
	ranges_unite(out, &data);
	ranges_free(&data);
	return rc;
}

/* The marks are equal only within the smaller one. A replica never gets
 * smaller, so it may have old data behind that; after a move, so may the disk.
 */
static int
add_growth(struct ranges *out, struct taskrun *t, const struct replica_disk *d,
    const char *mark, struct err *err)
{
	int64_t here = d->base_here->bytes, there = d->base_there->bytes;
	int64_t from = here < there ? here : there;
	struct ranges rest;

	if (out->disk_bytes <= from)
		return 0;
	if (here != there) {
		ranges_whole(&rest, here < there ? there : here);
		ranges_keep_from(&rest, from / RANGES_GRAIN * RANGES_GRAIN);
		ranges_unite(out, &rest);
		ranges_free(&rest);
	}
	if (add_uncovered(out, from, t, d->here.host, mark, err) != 0)
		return -1;
	return add_uncovered(out, from, t, d->there.host, d->copy, err);
}

/* Takes the answer to `unchanged`. */
static bool
is_unchanged(struct hostshell *s, const char *mark)
{
	const char *line = hostshell_line(s);
	bool equal = line != NULL && strcmp(line, mark) == 0;

	return hostshell_finish(s, NULL) == 0 && equal;
}

/* What a broken round has written is sent again. If that is much, comparing is
 * better: a link that often breaks would let no round end. */
static int
list_by_marks(struct ranges *out, struct ranges *data, struct taskrun *t,
    struct replica_disk *d, const char *mark, struct err *err)
{
	struct ranges before = { .v = NULL };
	struct hostshell *target;
	int rc = 0;

	if (d->base_here == NULL)
		return err_set(err, ERR_FAILED, "they have no common snapshot");
	target = hostcall_ask(t, d->there.host,
	    TOOL_ARGV("unchanged", d->copy, d->base_there->path),
	    (struct hostcall_how){ 0 }, err);
	if (target == NULL)
		return -1;
	if (needs_data(d))
		rc = recall_data(&before, t, d->here.host, d->base_here->path,
		    err);
	if (rc == 0)
		rc = changes_since(out, needs_data(d) ? data : NULL, &before, t,
		    d->here.host, mark, d->base_here->path, err);
	if (rc == 0 && out->disk_bytes < d->base_here->bytes)
		rc = err_set(err, ERR_FAILED, "it has become smaller");
	if (!is_unchanged(target, d->base_there->path) && rc == 0)
		d->own_bytes = add_changes(out, &before, t, d->there.host,
		    d->copy, d->base_there, err);
	ranges_free(&before);
	if (rc != 0 || d->own_bytes < 0)
		return -1;
	if (d->own_bytes > RESEND_BYTES &&
	    d->own_bytes > out->disk_bytes / RESEND_SHARE)
		return err_set(err, ERR_FAILED,
		    "the replica has many changes of its own");
	return add_growth(out, t, d, mark, err);
}

/* Whether comparing could do better than the attempt that failed with that. */
static bool
may_compare(const struct err *why, struct err *err)
{
	if (why->kind != ERR_UNREACHABLE && tool_check_cancel(NULL) == 0)
		return true;
	*err = *why;
	return false;
}

int
replica_lacks(struct ranges *out, struct ranges *data, struct taskrun *t,
    struct replica_disk *d, const char *mark, struct err *err)
{
	struct err why;

	*out = *data = (struct ranges){ .v = NULL };
	if (d->fresh)
		return changes_since(out, needs_data(d) ? data : NULL,
		    &(struct ranges){ .v = NULL }, t, d->here.host, mark, NULL,
		    err);
	if (list_by_marks(out, data, t, d, mark, &why) == 0)
		return 0;
	ranges_free(out);
	ranges_free(data);
	d->doubt = arena_strdup(&t->mem, why.msg);
	if (!may_compare(&why, err) ||
	    (needs_data(d) && list_data(data, t, d->here.host, mark, err) != 0))
		return -1;
	return changes_compare(out, t, d->here.host, mark, d->there.host,
	    d->copy, err);
}

/* Only a source that cannot be read is an error, so the second comparison has
 * the other one. */
int
replica_unexplained(struct ranges *out, struct taskrun *t,
    const struct replica_disk *d, const struct ranges *sent, struct err *err)
{
	enum { GRAIN = 64 << 20 }; /* each range takes a round trip */
	const struct diskvol *here = d->base_here, *there = d->base_there;
	struct ranges parts = { .disk_bytes = here->bytes < there->bytes ?
		    here->bytes :
		    there->bytes };
	struct ranges all = { .v = NULL };
	bool agree = true;
	struct err why;
	int rc = 0;

	*out = parts;
	ranges_unite(&parts, sent);
	ranges_widen(&parts, GRAIN);
	for (size_t i = 0; rc == 0 && agree && i < parts.n; i++)
		rc = changes_agree(&agree, t, d->here.host, here->path,
		    d->there.host, there->path, parts.v[i], &why);
	if (rc == 0 && !agree)
		rc = changes_compare(&all, t, d->there.host, there->path,
		    d->here.host, here->path, &why);
	if (rc == 0)
		ranges_unite(out, &all);
	ranges_free(&parts);
	ranges_free(&all);
	return rc == 0 || may_compare(&why, err) ? 0 : -1;
}

int
replica_strays(struct ranges *out, struct taskrun *t, const char *host,
    const char *copy, const struct diskvol *mark, struct err *err)
{
	struct ranges before = { .v = NULL };
	struct err why;
	int rc = pooldriver_of(copy)->old_holes ?
	    recall_data(&before, t, host, mark->path, &why) :
	    0;

	*out = (struct ranges){ .disk_bytes = mark->bytes };
	if (rc == 0 && add_changes(out, &before, t, host, copy, mark, &why) < 0)
		rc = -1;
	ranges_free(&before);
	if (rc == 0)
		return 0;
	ranges_free(out);
	if (!may_compare(&why, err))
		return -1;
	return changes_compare(out, t, host, mark->path, host, copy, err);
}
