/* A replica becomes a VM's disk, an outdated disk becomes a replica, or a
 * replica is set aside or goes. Each of these steps can be repeated after a
 * failure. */
#include <fnmatch.h>
#include <stdio.h>
#include <string.h>

#include "backends/pool/changes.h"
#include "backends/pool/disk.h"
#include "backends/pool/hostpair.h"
#include "backends/pool/rangecopy.h"
#include "backends/pool/volume.h"
#include "backends/replica/handover.h"
#include "backends/replica/replica.h"
#include "backends/step/taskrun.h"
#include "core/base/str.h"
#include "core/pools/replica_def.h"
#include "core/storage/backup.h"
#include "core/xen/xlpatch.h"

int
replica_with_lock(struct taskrun *t, taskrun_step *step, struct err *err)
{
	int lock = replica_lock(t, err);
	int rc = lock < 0 ? -1 : step(t, err);

	spawn_close_fd(&lock);
	return rc;
}

/* --- Promotion --- */

struct promotion {
	struct taskrun *t;
	const char *host;
	struct record x;
	/* For each of the record's disks. */
	struct diskvols *v;
	const char **equals; /* the mark that its copy equals, or "-" */
};

static const char *
take_line(struct taskrun *t, const char **text)
{
	const char *line = arena_strndup(&t->mem, *text, strcspn(*text, "\n"));

	*text += strlen(line);
	*text += **text == '\n';
	return line;
}

static int
survey(struct promotion *p, struct err *err)
{
	const struct copyrecord_list *disks = &p->x.r.disks;
	const char *const *words =
	    TOOL_ARGV("survey_replica", replica_open_round(&p->x), p->x.r.mark);
	const char *answer;

	for (size_t i = 0; i < disks->n; i++)
		words = hostpair_join(p->t, words,
		    TOOL_ARGV(replica_path(&p->x, disks->v[i]), disks->v[i]));
	if ((answer = hostcall(p->t, p->host, words, err)) == NULL)
		return -1;
	p->v = arena_array(&p->t->mem, disks->n + 1, sizeof *p->v);
	p->equals = arena_array(&p->t->mem, disks->n + 1, sizeof *p->equals);
	for (size_t i = 0; i < disks->n; i++) {
		const char *disk = disks->v[i];
		const char *copy = replica_path(&p->x, disk);
		bool named;

		if (diskvols_parse(&p->v[i], p->t, p->host, disk,
			take_line(p->t, &answer), err) != 0)
			return -1;
		p->equals[i] = take_line(p->t, &answer);
		named = diskvols_find(&p->v[i], disk) != NULL;
		if (named == (diskvols_find(&p->v[i], copy) != NULL))
			return err_set(err, ERR_FAILED,
			    "%s %s on %s; correct that, or start %s on another "
			    "host with a replica",
			    named ? disk : copy,
			    named ? "exists already" : "does not exist",
			    p->host, p->x.r.vm);
	}
	return 0;
}

static bool
has_marks(const struct promotion *p, const char *time)
{
	for (size_t i = 0; i < p->x.r.disks.n; i++)
		if (diskvols_round(&p->v[i], time, NULL) == NULL)
			return false;
	return true;
}

/* For a replica that only the journal knows: the newest time of which all disks
 * have a mark, but none older than the plan has promised. */
static void
choose_time(struct promotion *p)
{
	int64_t promised_ms = p->t->args.replica.ms / 1000 * 1000;
	char time[MARKS_TIME];

	for (size_t i = p->v->n; p->x.r.mark[0] == '\0' && i-- > 0;)
		if (has_marks(p, marks_time(time, p->v->v[i].name)) &&
		    backup_id_ms(time) >= promised_ms) {
			p->x.r.mark = arena_strdup(&p->t->mem, time);
			p->x.r.ms = backup_id_ms(time);
		}
}

static void
take_arguments(struct promotion *p)
{
	struct copyrecord_list disks = { .n = 0 };

	for (size_t i = 0; i < p->t->args.disks.n; i++)
		copyrecord_add(&disks, &p->t->mem, p->t->args.disks.v[i]);
	replica_set_disks(&p->x, &disks);
	p->x.r.source = p->t->args.replica.outdates;
	p->x.r.def_path = p->t->args.move.def_path;
	copyrecord_define(&p->x.r, &p->t->mem, p->t->args.move.def_text);
}

/* With the changes that the host has missed, and without the disks that the VM
 * no longer has. */
static int
complete_definition(struct promotion *p, struct err *err)
{
	struct copyrecord *r = &p->x.r;
	struct copyrecord_list used;
	struct buf patched, fitted;
	int rc = 0;

	buf_init(&patched, DEFS_FILE_MAX);
	buf_init(&fitted, DEFS_FILE_MAX);
	if (r->def_text[0] == '\0' || buf_puts(&patched, r->def_text) != 0)
		rc = err_set(err, ERR_FAILED,
		    "%s has no complete replica of %s", p->host, r->vm);
	if (rc == 0 && p->t->args.replica.patch[0] != '\0')
		rc = xlpatch_apply(&patched, p->t->args.replica.patch, err);
	if (rc == 0)
		rc = replica_def_fit(&fitted, patched.p, r, err);
	if (rc == 0) {
		copyrecord_define(r, &p->t->mem, fitted.p);
		used = replica_def_disks(&p->t->mem, r->def_text, &r->disks);
		replica_set_disks(&p->x, &used);
	}
	buf_free(&patched);
	buf_free(&fitted);
	return rc;
}

static int
find_replica(struct promotion *p, struct err *err)
{
	struct copyrecord *r = &p->x.r;

	if (r->role != COPYRECORD_REPLICA && r->role != COPYRECORD_PROMOTING)
		return err_set(err, ERR_FAILED, "%s has no replica of %s",
		    p->host, r->vm);
	if (r->mark[0] == '\0')
		take_arguments(p);
	if (p->t->args.replica.def_file[0] != '\0')
		r->def_path = p->t->args.replica.def_file;
	if (complete_definition(p, err) != 0 || survey(p, err) != 0)
		return -1;
	choose_time(p);
	if (r->mark[0] != '\0' && has_marks(p, r->mark))
		return 0;
	return err_set(err, ERR_FAILED,
	    "the snapshots of the replica of %s are missing on %s", r->vm,
	    p->host);
}

/* Takes back what a broken round has written. */
static int
rewind_copy(const struct promotion *p, const struct diskvols *s,
    struct err *err)
{
	const struct diskvol *mark = diskvols_round(s, p->x.r.mark, NULL);
	const char *copy = replica_path(&p->x, s->disk);
	struct rangecopy back = { .tool = TOOL_NONE };
	struct ranges strays = { .v = NULL };
	int rc =
	    disk_check_idle(p->t, &(struct disk){ p->host, copy, "raw" }, err);

	if (rc == 0)
		rc = replica_strays(&strays, p->t, p->host, copy, mark, err);
	if (rc == 0 && strays.n > 0) {
		rc = rangecopy_open(&back, p->t, TOOL_ARGV(copy), err);
		rangecopy_begin(&back, ranges_bytes(&strays));
		if (rc == 0)
			rc = rangecopy_send(&back, 0, mark->path, &strays,
			    RANGECOPY_CHANGES, err);
		if (rc == 0)
			rc = rangecopy_sync(&back, err);
	}
	rangecopy_close(&back);
	ranges_free(&strays);
	return rc;
}

/* A disk that has its name is never written to. A record without a writer is
 * no proof of a whole copy: a move or a demotion leaves one too. */
static int
rewind_copies(struct promotion *p, struct err *err)
{
	for (size_t i = 0; i < p->x.r.disks.n; i++) {
		const struct diskvols *s = &p->v[i];
		const char *mark = diskvols_round(s, p->x.r.mark, NULL)->path;

		if (diskvols_find(s, s->disk) != NULL ||
		    strcmp(p->equals[i], mark) == 0)
			continue;
		if (record_write(&p->x, err) != 0 ||
		    rewind_copy(p, s, err) != 0)
			return -1;
	}
	return 0;
}

/* The host refuses if the record has changed since the survey, as any other
 * writer changes that first. */
static int
take_over(struct promotion *p, struct record *current, struct err *err)
{
	struct record claim = p->x;
	const char *const *words;

	if (record_format(&claim, err) != 0 || record_format(current, err) != 0)
		return -1;
	words = TOOL_ARGV("promote", p->x.file, p->x.text, claim.file,
	    claim.text, current->file, current->text, claim.r.def_path,
	    HANDOVER_MODE, claim.r.def_text);
	for (const struct diskvols *s = p->v; s < p->v + p->x.r.disks.n; s++)
		if (diskvols_find(s, s->disk) == NULL)
			words = hostpair_join(p->t, words,
			    TOOL_ARGV(replica_path(&p->x, s->disk), s->disk));
	return record_change(&p->x, words, "written", err);
}

/* It takes no lock, as a round may hang on to that with the dead host. The
 * survey ends such a round here, and the claim keeps it from completing. */
int
replica_step_promote(struct taskrun *t, struct err *err)
{
	struct promotion p = { .t = t, .host = t->args.host };
	struct record current;
	struct err why;

	if (record_read(&p.x, t, p.host, err) != 0)
		return -1;
	if (p.x.r.role == COPYRECORD_CURRENT) {
		printf("%s has the disks of %s already\n", p.host, p.x.r.vm);
		return 0;
	}
	if (find_replica(&p, err) != 0)
		return -1;
	p.x.r.role = COPYRECORD_PROMOTING;
	p.x.r.arrival = p.x.r.recovery = "";
	replica_set_writer(&p.x, "round");
	if (rewind_copies(&p, err) != 0 ||
	    (p.x.r.spares.n > 0 && record_write(&p.x, err) != 0))
		return -1;
	if (replica_keep_spares(&p.x, &why) != 0 ||
	    replica_remove_spares(&p.x, &why) != 0)
		printf("an unused disk of the replica is left: %s\n", why.msg);
	current = p.x;
	record_raise(&current);
	current.r.source = t->args.replica.outdates;
	current.r.promoted = p.x.r.mark;
	copyrecord_set_peer(&current.r, &t->mem, current.r.source,
	    t->args.copy.boot_id);
	if (take_over(&p, &current, err) != 0)
		return -1;
	printf("%s has the disks of its replica of %s\n", current.r.vm,
	    p.x.r.mark);
	return 0;
}

/* --- Demotion --- */

/* Generations only rise, so what the plan knew still holds. A copy without a
 * record is outdated on the plan's word. */
static int
check_outdated(const struct record *x, struct err *err)
{
	struct taskrun *t = x->t;
	struct lineage known;
	struct record other;

	if (!x->found || x->r.role != COPYRECORD_CURRENT)
		return 0;
	if (record_read(&other, t, t->args.target, err) != 0)
		return -1;
	if (lineage_outdates(&other.r.lineage, &x->r.lineage) ||
	    (lineage_parse(&known, t->args.copy.generation) &&
		lineage_outdates(&known, &x->r.lineage)))
		return 0;
	return err_set(err, ERR_FAILED,
	    "the disks of %s on %s are not older than those on %s", x->r.vm,
	    x->host, other.host);
}

/* A disk's snapshots go with the volume that keeps its content. That must exist
 * first: a repetition has another label, and purge finds them only through it.
 */
int
replica_set_snapshots_aside(struct taskrun *t, const char *host,
    const char *kept, struct err *err)
{
	const struct path_pairs s = t->args.replica.snapshots;
	const char *slash = strrchr(kept, '/');
	const char *pattern = taskrun_text(t, "%.*s/snap.*..%s",
	    (int)(slash - kept), kept, slash + 1);

	for (size_t i = 0; i < s.n; i++)
		if (fnmatch(pattern, s.v[i].to, 0) == 0 &&
		    volume_rename(t, host, s.v[i].from, s.v[i].to, NULL, err) !=
			0)
			return -1;
	return 0;
}

static int
demote_disk(const struct record *x, const char *disk, const char *id,
    const char *aside, struct err *err)
{
	struct taskrun *t = x->t;
	const char *host = x->host;
	struct look v;

	if (volume_look(&v, t, host, disk, "raw", err) != 0 ||
	    volume_check_identity(&v, disk, id, err) != 0 ||
	    disk_check_idle(t, &(struct disk){ host, disk, "raw" }, err) != 0 ||
	    changes_mark(t, host, disk, aside, err) != 0 ||
	    volume_look(&v, t, host, aside, "raw", err) != 0)
		return -1;
	if (!v.present)
		return err_set(err, ERR_FAILED, "%s did not create %s", host,
		    aside);
	if (replica_set_snapshots_aside(t, host, aside, err) != 0)
		return -1;
	return volume_rename(t, host, disk, replica_path(x, disk), id, err);
}

/* A promotion that broke off leaves the replica as complete as it was. */
static int
begin_demotion(struct record *x, struct err *err)
{
	if (x->r.role == COPYRECORD_PROMOTING)
		return 0;
	x->r.role = COPYRECORD_OUTDATED;
	x->r.source = x->t->args.target;
	x->r.moved = false;
	if (x->r.label[0] == '\0')
		x->r.label = x->t->args.vm;
	for (size_t i = 0; i < x->t->args.disks.n; i++)
		copyrecord_add(&x->r.disks, &x->t->mem, x->t->args.disks.v[i]);
	return record_write(x, err);
}

/* The definition goes last, as a repetition finds the disks by it. */
static int
demote(struct taskrun *t, struct err *err)
{
	struct record x;

	if (record_read(&x, t, t->args.host, err) != 0)
		return -1;
	if (x.found && x.r.role == COPYRECORD_REPLICA)
		return 0;
	if (check_outdated(&x, err) != 0 || begin_demotion(&x, err) != 0)
		return -1;
	for (size_t i = 0; i < t->args.replica.outdated.n; i++) {
		const struct outdated_disk *d = &t->args.replica.outdated.v[i];

		if (d->aside[0] == '\0')
			return err_set(err, ERR_FAILED,
			    "the step lacks a disk");
		if (demote_disk(&x, d->path, d->id, d->aside, err) != 0)
			return -1;
	}
	x.r.role = COPYRECORD_REPLICA;
	x.r.writer = "";
	if (handover_move_definition(t, err) != 0 || record_write(&x, err) != 0)
		return -1;
	if (t->args.disks.n > 0)
		printf("what %s last wrote on %s is kept until: xendeck purge "
		       "%s\n",
		    t->args.vm, x.host, t->args.move.label);
	return 0;
}

int
replica_step_demote(struct taskrun *t, struct err *err)
{
	return replica_with_lock(t, demote, err);
}

/* --- The replica of a deleted VM --- */

static const char *
kept_path(struct taskrun *t, const char *path)
{
	char aside[DISK_PATH_MAX];

	pool_aside_path(aside, path, "deleted", t->args.move.label);
	return arena_strdup(&t->mem, aside);
}

/* Gives the disks that a broken attempt has set aside their names back. */
static int
take_back(const struct record *x, struct err *err)
{
	struct look kept;

	for (size_t i = 0; i < x->r.disks.n; i++) {
		const char *path = kept_path(x->t, x->r.disks.v[i]);

		if (volume_look(&kept, x->t, x->host, path, "raw", err) != 0 ||
		    (kept.present &&
			volume_rename(x->t, x->host, path,
			    replica_path(x, x->r.disks.v[i]), NULL, err) != 0))
			return -1;
	}
	return 0;
}

/* Renames all of its disks, or none: half a replica is of use to nobody. */
static int
rename_copies(const struct record *x, struct err *err)
{
	struct err ignored;

	for (size_t i = 0; i < x->r.disks.n; i++)
		if (volume_rename(x->t, x->host,
			replica_path(x, x->r.disks.v[i]),
			kept_path(x->t, x->r.disks.v[i]), NULL, err) != 0) {
			take_back(x, &ignored);
			return -1;
		}
	return 0;
}

/* Sets aside the disks and the definition that a promotion would give the VM.
 * The record loses its mark once they are safe. */
static int
keep_complete(struct taskrun *t, struct err *err)
{
	struct promotion p = { .t = t, .host = t->args.replica.host };
	struct diskvols s;

	if (record_read(&p.x, t, p.host, err) != 0)
		return -1;
	if (p.x.r.mark[0] != '\0' || t->args.disks.n > 0) {
		if (take_back(&p.x, err) != 0 || find_replica(&p, err) != 0 ||
		    rewind_copies(&p, err) != 0 ||
		    handover_define(t, p.host,
			taskrun_text(t, "%s.disabled",
			    kept_path(t, p.x.r.def_path)),
			p.x.r.def_text, err) != 0 ||
		    rename_copies(&p.x, err) != 0)
			return -1;
		p.x.r.mark = "";
		if (record_write(&p.x, err) != 0)
			return -1;
	}
	for (size_t i = 0; i < p.x.r.disks.n; i++)
		if (diskvols_read(&s, t, p.host, p.x.r.disks.v[i], err) != 0 ||
		    diskvols_sweep(&s, t, MARKS_ROUND, NULL, NULL, err) != 0)
			return -1;
	return 0;
}

/* A volume that is no part of a complete round keeps the name of a replica, so
 * that nothing takes it for a state of the VM. */
static int
keep_replica(struct taskrun *t, struct err *err)
{
	const struct dropped_volume *v = t->args.replica.dropped.v;
	struct look now;

	if (t->args.replica.ms > 0 && keep_complete(t, err) != 0)
		return -1;
	for (size_t i = 0; i < t->args.replica.dropped.n; i++) {
		if (!marks_is_kind(str_base_name(v[i].path), MARKS_REPLICA))
			continue;
		if (volume_look(&now, t, v[i].host, v[i].path, "raw", err) !=
			0 ||
		    (now.present &&
			volume_rename(t, v[i].host, v[i].path,
			    kept_path(t, v[i].path), NULL, err) != 0))
			return -1;
	}
	return 0;
}

/* --- Removal --- */

static int
drop_listed(struct taskrun *t, struct err *err)
{
	const struct dropped_volume *v = t->args.replica.dropped.v;

	for (size_t i = 0; i < t->args.replica.dropped.n; i++)
		if (volume_remove(t, v[i].host, v[i].path, NULL, err) != 0)
			return -1;
	return 0;
}

/* With `ends`, the plan has set the host's own disks aside. */
static int
begin_drop(struct record *x, struct err *err)
{
	bool is_replica = x->r.role == COPYRECORD_REPLICA ||
	    x->r.role == COPYRECORD_PROMOTING;

	if (!is_replica && !x->t->args.replica.ends)
		return err_set(err, ERR_FAILED,
		    "the copy of %s on %s is no longer a replica", x->r.vm,
		    x->host);
	return x->found ? replica_remove_all(x, err) : 0;
}

static int
forget_peer(struct taskrun *t, const char *peer, struct err *err)
{
	struct record x;

	for (size_t i = 0; i < t->args.replica.peer_of.n; i++) {
		if (record_read(&x, t, t->args.replica.peer_of.v[i], err) != 0)
			return -1;
		copyrecord_set_peer(&x.r, &t->mem, peer, NULL);
		if (x.found && record_write(&x, err) != 0)
			return -1;
	}
	return 0;
}

/* The plan lists nothing on a host that it could not ask. */
static bool
reaches_replica(const struct taskrun *t)
{
	for (size_t i = 0; i < t->args.replica.dropped.n; i++)
		if (strcmp(t->args.replica.dropped.v[i].host,
			t->args.replica.host) == 0)
			return true;
	return !t->args.replica.volumes_only;
}

static int
drop(struct taskrun *t, struct err *err)
{
	const char *host = t->args.replica.host;
	bool recorded = !t->args.replica.volumes_only;
	bool keeps = t->args.move.label[0] != '\0';
	struct record x = { .found = false };

	if (t->args.replica.cause[0] != '\0')
		return drop_listed(t, err) != 0 ?
		    -1 :
		    err_set(err, ERR_FAILED, "%s", t->args.replica.cause);
	if (keeps && keep_replica(t, err) != 0)
		return -1;
	if (recorded &&
	    (record_read(&x, t, host, err) != 0 || begin_drop(&x, err) != 0))
		return -1;
	if (drop_listed(t, err) != 0 ||
	    (recorded &&
		(record_remove(&x, err) != 0 ||
		    forget_peer(t, host, err) != 0)))
		return -1;
	if (!keeps && !reaches_replica(t))
		printf("%s was not asked, and keeps any replica of %s\n", host,
		    t->args.vm);
	else
		printf("the replica of %s on %s is %s\n", t->args.vm, host,
		    keeps ? "set aside" : "deleted");
	return 0;
}

int
replica_step_drop(struct taskrun *t, struct err *err)
{
	return replica_with_lock(t, drop, err);
}
