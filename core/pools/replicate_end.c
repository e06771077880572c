/* The two ends of a replica: its promotion in a failover, and its deletion.
 * That of a deleted VM is only set aside. */
#include "core/pools/replicate.h"

#include <stdio.h>
#include <string.h>

#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/commands/taskstep.h"
#include "core/model/defdiff.h"
#include "core/model/defpending.h"
#include "core/model/devreach.h"
#include "core/model/hostneeds.h"
#include "core/pools/asidelabel.h"
#include "core/pools/copies.h"
#include "core/pools/marks.h"

static void
put_pending(struct buf *args, const struct model *m, const struct vm *vm,
    uint32_t host, const char *more)
{
	struct buf patch = BUF_INIT(BUF_UNLIMITED);

	defpending_patch(&patch, m, vm, host);
	hostneeds_eject(&patch, m, vm, host);
	if (more != NULL)
		buf_puts(&patch, more);
	STEP_PUT(args, .replica.patch = patch.len > 0 ? patch.p : NULL);
	buf_free(&patch);
}

/* It claims no VM: the model shows it on its dead host until it has started. */
void
replicate_plan_promotion(struct plan *p, char path[TASK_VALUE],
    const struct replica *r, const char *patch, const struct vm *vm,
    const struct model *m)
{
	const char *host = model_host(m, r->host)->name;
	const char *source = r->source != MODEL_NONE ?
	    model_host(m, r->source)->name :
	    r->record->r.source;
	const struct rejection lacked = replication_rejection(m, vm, r);
	char which[REPLICATION_TEXT], *file;
	struct task t;

	task_init(&t, p, model_conf(m), r->host);
	replicate_put_subject(&t.args, m, r->host, vm);
	copies_put_raise(&t.args, m, vm, r->host);
	put_pending(&t.args, m, vm, r->host, patch);
	STEP_PUT(&t.args, .replica.outdates = source,
	    .copy.overrules = ONE_TEXT(source), .source = host, .target = host,
	    .replica.ms = r->ms);
	if (lacked.cause != NULL)
		STEP_PUT(&t.args, .replica.undoes = lacked.cause,
		    .rewinds_to =
			lacked.point[0] != '\0' ? lacked.point : NULL);
	buf_puts(&t.args, r->lines);
	if (r->record != NULL)
		snprintf(path, TASK_VALUE, "%s", r->record->r.def_path);
	else
		STEP_NAME(path, r->lines, move.def_path);
	file = copies_definition_path(m, vm, r->host, path);
	snprintf(path, TASK_VALUE, "%s", file);
	STEP_PUT(&t.args, .replica.def_file = file);
	x_free(file);
	replication_put_time(which, m, r);
	task_step(&t, TASK_SWITCH, TASKSTEP_PROMOTE,
	    "give %s the disks of %s; its later writes are lost", vm->name,
	    which);
	task_add(p, &t, "promote the replica of %s on %s", vm->name, host);
}

static void
drop(struct task *t, struct buf *listed, const struct volume *v)
{
	const bool is_set_aside = STEP_HAS(t->args.p, move.label);
	const bool is_mark = marks_is_kept(v->name);

	STEP_PUT(&t->args,
	    .replica.dropped = ONE_ITEM(dropped_volume,
		t->conf->hosts[v->host].name, v->path));
	/* Of a replica that is set aside, the marks are not worth a line. */
	if (is_set_aside && is_mark)
		return;
	buf_printf(listed, "\n  %s on %s", v->path,
	    t->conf->hosts[v->host].name);
	/* Another tool may have taken some. */
	if (!is_set_aside && !is_mark && str_begins(v->path, "/dev/zvol/"))
		buf_puts(listed, ", with all its ZFS snapshots");
}

/* Those beside the replica, and their counterparts on other hosts. */
static void
drop_marks(struct task *t, struct buf *listed, const char *disk,
    const struct model *m)
{
	const struct inventory *inv = inventory_of(m);
	const char *name = strrchr(disk, '/') + 1;
	char time[MARKS_TIME], twin[DISK_PATH_MAX];

	FOR_EACH_KIN (v, inv, MODEL_NONE, name) {
		if (!marks_is_kept(v->name) ||
		    strcmp(marks_disk_name(v->name), name) != 0 ||
		    model_host(m, v->host)->cluster != t->cluster)
			continue;
		marks_round_path(twin, disk, marks_time(time, v->name),
		    model_host(m, t->host)->name);
		if (v->host == t->host ?
			v->name - v->path == name - disk &&
			    strncmp(v->path, disk, (size_t)(name - disk)) == 0 :
			strcmp(v->name, strrchr(twin, '/') + 1) == 0)
			drop(t, listed, v);
	}
}

/* Whether the record of another VM on that host has this replica. */
static bool
is_anothers(const struct model *m, const struct hostcopy *own, uint32_t host,
    const char *label, const char *disk)
{
	const struct hostcopy *c;

	for (size_t at = 0; (c = copyindex_next(m, NULL, &at)) != NULL;)
		if (c != own && c->host == host &&
		    strcmp(c->r.label, label) == 0 &&
		    (copyrecord_has(&c->r.disks, disk) ||
			copyrecord_has(&c->r.spares, disk)))
			return true;
	return false;
}

/* A replica beside the VM's own disk has no marks: those are the disk's. */
static bool
drop_listed(struct task *t, struct buf *listed, const struct vm *vm,
    const struct model *m)
{
	const struct inventory *inv = inventory_of(m);
	const char *label = replicate_label(m, vm, t->host);
	bool any = false;

	for (const struct volume *v = inv->volumes;
	     v < inv->volumes + inv->nvolumes; v++) {
		char disk[DISK_PATH_MAX], path[DISK_PATH_MAX];

		if (v->host != t->host || !marks_disk_path(disk, v))
			continue;
		marks_replica_path(path, disk, label);
		if (strcmp(path, v->path) != 0 ||
		    is_anothers(m, copyindex_on(m, vm, t->host), t->host, label,
			disk))
			continue;
		if (pool_volume(m, t->host, disk) == NULL)
			drop_marks(t, listed, disk, m);
		drop(t, listed, v);
		any = true;
	}
	return any;
}

/* The counterparts of the marks of an unreachable host's replica. */
static void
drop_counterparts(struct task *t, struct buf *listed, const struct vm *vm,
    const struct model *m)
{
	const struct notice *noted =
	    replication_notice(m, NOTICE_REPLICA, vm, t->host);
	const struct hostcopy *top = current_newest(m, vm);
	struct arena mem = { NULL };
	const struct stepargs a = stepcodec_read(&mem,
	    top == NULL && noted != NULL ? noted->text : NULL);

	for (size_t i = 0; top != NULL && i < top->r.disks.n; i++)
		drop_marks(t, listed, top->r.disks.v[i], m);
	for (size_t i = 0; i < a.disks.n; i++)
		drop_marks(t, listed, a.disks.v[i], m);
	arena_free(&mem);
}

/* Returns whether a record names the host as its peer. */
static bool
put_namers(struct task *t, const struct vm *vm, const struct model *m)
{
	const char *name = model_host(m, t->host)->name;
	const struct hostcopy *c;
	bool any = false;

	for (size_t at = 0; (c = copyindex_next(m, vm, &at)) != NULL;)
		if (copyindex_is_known(m, c->host) &&
		    copyrecord_peer(&c->r, name) != NULL) {
			STEP_PUT(&t->args,
			    .replica.peer_of =
				ONE_TEXT(model_host(m, c->host)->name));
			any = true;
		}
	return any;
}

/* Whether the host has all that a promotion of the replica would need. */
static bool
is_complete(const struct replica *r, const struct model *m)
{
	const struct copyrecord *own = r->record != NULL ? &r->record->r : NULL;
	char time[MARKS_TIME], copy[DISK_PATH_MAX];

	for (size_t i = 0; own != NULL && i < own->disks.n; i++) {
		const char *disk = own->disks.v[i];
		bool has_mark = false;

		FOR_EACH_KIN (v, inventory_of(m), r->host, disk)
			has_mark |=
			    strcmp(marks_time(time, v->name), own->mark) == 0;
		marks_replica_path(copy, disk, own->label);
		if (!has_mark || pool_volume(m, r->host, copy) == NULL ||
		    pool_volume(m, r->host, disk) != NULL)
			return false;
	}
	return own == NULL || own->role == COPYRECORD_REPLICA;
}

/* The arguments that set the replica aside. One that lacks a rewind has the
 * state that the operator went back from, and is named so. */
static void
put_keeping(struct task *t, const struct vm *vm, const struct model *m)
{
	const char *host = model_host(m, t->host)->name;
	struct replica r;
	const bool is_state =
	    replication_find(&r, m, vm, t->host) && is_complete(&r, m);
	const bool is_rejected =
	    is_state && replication_rejection(m, vm, &r).cause != NULL;
	const struct asidelabel label = asidelabel_of_replica(vm, t->host,
	    is_rejected ? ASIDE_REWIND : ASIDE_REPLICA,
	    is_state ? r.ms : model_wall_ms(m), m);

	STEP_PUT(&t->args, .move.label = label.timed);
	if (!is_state)
		return;
	STEP_PUT(&t->args, .replica.ms = r.ms, .source = host, .target = host);
	buf_puts(&t->args, r.lines);
}

static bool
plan_end(struct plan *p, struct buf *listed, const struct vm *vm, uint32_t host,
    bool ends, bool keeps, const struct model *m)
{
	const struct hostcopy *c = copyindex_on(m, vm, host);
	bool demotes = replicate_must_demote(m, vm, host);
	bool has_own =
	    demotes || (c != NULL && c->r.role != COPYRECORD_REPLICA);
	bool is_away = inventory_of(m)->host_error[host] != NULL;
	const char *verb = keeps ? "set aside" : is_away ? "give up" : "delete";
	bool known;
	struct task t;

	task_init(&t, p, model_conf(m), host);
	replicate_put_subject(&t.args, m, host, vm);
	STEP_PUT(&t.args, .replica.ends = ends,
	    .replica.volumes_only = is_away || (has_own && !ends));
	if (keeps)
		put_keeping(&t, vm, m);
	known = put_namers(&t, vm, m) || c != NULL ||
	    replication_notice(m, NOTICE_REPLICA_TRIED, vm, host) != NULL;
	known &= ends || (!has_own && host != devreach_origin(m, vm));
	if (!drop_listed(&t, listed, vm, m)) {
		if (!known && !(ends && demotes)) {
			task_free(&t);
			return false;
		}
		if (!has_own)
			drop_counterparts(&t, listed, vm, m);
	}
	task_step(&t, TASK_FINISH, TASKSTEP_REPLICA_DROP,
	    "%s the replica of %s, and %sits snapshots on the source", verb,
	    vm->name, keeps || is_away ? "delete " : "");
	if (keeps)
		task_mark_expendable(&t);
	task_add(p, &t, "%s the replica of %s on %s", verb, vm->name,
	    model_host(m, host)->name);
	return true;
}

bool
replicate_plan_deletion(struct plan *p, struct buf *listed, const struct vm *vm,
    uint32_t host, bool ends, const struct model *m)
{
	return plan_end(p, listed, vm, host, ends, false, m);
}

void
replicate_plan_keeping(struct plan *p, struct buf *listed, const struct vm *vm,
    uint32_t host, const struct model *m)
{
	plan_end(p, listed, vm, host, true, true, m);
}
