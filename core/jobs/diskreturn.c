/* Plans the way back from the steps of a failed job, since the hosts may not
 * have reported their result. A task that failed has been settled by its own
 * recovery. One that is complete is reversed: a handover by a handover, and
 * renames by renames. The new disks are set aside, and never removed. */
#include "core/jobs/diskreturn.h"

#include <stdio.h>

#include "core/base/globs.h"
#include "core/base/str.h"
#include "core/commands/task.h"
#include "core/jobs/jobs_priv.h"
#include "core/jobs/outage.h"
#include "core/model/hostoff.h"
#include "core/pools/copies.h"
#include "core/pools/diskmove.h"
#include "core/pools/marks.h"

struct way_back {
	const struct job *job;
	const struct model *m;
	const struct request *down;
	size_t shutdown, start;
	char label[DISKMOVE_LABEL]; /* for what is set aside */
	char *definition;
	struct arena mem;
};

static const struct request *
request_at(const struct way_back *w, size_t step)
{
	return &w->job->steps[step].plan.req;
}

static struct stepargs
args_at(struct way_back *w, size_t step)
{
	return stepcodec_read(&w->mem, request_at(w, step)->body);
}

/* Whether the step is about the VM, and has begun. */
static bool
has_touched(const struct way_back *w, size_t step)
{
	const struct request *r = request_at(w, step);
	char vm[TASK_VALUE];

	return w->job->steps[step].state != STEP_SKIPPED &&
	    str_same(r->op == REQ_TASK ? STEP_NAME(vm, r->body, about) :
					 r->name,
		w->down->name);
}

/* Whether it is a rename that still holds. */
static bool
has_renamed(const struct way_back *w, size_t step)
{
	return taskstep_of(request_at(w, step))->id == TASKSTEP_RENAME &&
	    has_touched(w, step) && jobs_task_failure(w->job, step) == SIZE_MAX;
}

static const char *
aside_definition(struct way_back *w, const char *path)
{
	char aside[DISK_PATH_MAX], disabled[DISK_PATH_MAX + sizeof ".disabled"];

	pool_aside_path(aside, path, "deleted", w->label);
	snprintf(disabled, sizeof disabled, "%s.disabled", aside);
	return arena_strdup(&w->mem, disabled);
}

/* --- Whether there is a way back --- */

/* A move to another pool leaves the old disks alone, and writes new files. */
static bool
is_redefined(const struct way_back *w)
{
	for (size_t i = w->shutdown + 1; i < w->start; i++)
		if (request_at(w, i)->op == REQ_DEF_WRITE &&
		    str_same(request_at(w, i)->arg2, "-"))
			return true;
	return false;
}

/* Whether the new volume of that step took the name of an old one. */
static bool
has_predecessor(struct way_back *w, size_t step)
{
	const char *name = args_at(w, step).to;

	for (size_t i = w->shutdown + 1; i < step; i++)
		if (has_renamed(w, i) && str_same(args_at(w, i).path, name))
			return true;
	return false;
}

/* Whether the new host has shown the guest as off ever since that step began.
 * Without that, only a comparison proves the new disks unused. */
static bool
was_watched(const struct way_back *w, size_t step)
{
	return !w->job->adopted &&
	    !mono_before(w->job->steps[step].unbegun,
		w->job->steps[w->start].doubted);
}

static bool
is_for_good(struct way_back *w, size_t step)
{
	const struct request *r = request_at(w, step);
	enum taskstep_id id = taskstep_of(r)->id;
	enum step_state state = w->job->steps[step].state;

	if (state == STEP_UNKNOWN)
		return true;
	if (id == TASKSTEP_SWITCH && r->host < model_nhosts(w->m) &&
	    hostoff_is(w->m, model_host(w->m, r->host)))
		return true;
	if (id == TASKSTEP_SETTLE)
		return state != STEP_DONE;
	if (id == TASKSTEP_ROLLBACK || id == TASKSTEP_OVERWRITE)
		return !step_left_untouched(&w->job->steps[step]);
	if (id == TASKSTEP_REMOVE)
		return !marks_is_kept(str_base_name(args_at(w, step).path));
	if (state != STEP_DONE)
		return false;
	if (has_renamed(w, step) && !was_watched(w, step))
		return true;
	if (r->op == REQ_DEF_WRITE)
		return r->host == w->down->host && !str_same(r->arg2, "-");
	if (has_renamed(w, step) && STEP_HAS(r->body, volume.is_new))
		return !is_redefined(w) && !has_predecessor(w, step);
	return id == TASKSTEP_COPY_VOLUME || id == TASKSTEP_MIRROR_SWITCH ||
	    id == TASKSTEP_MIRROR_END;
}

static bool
is_possible(struct way_back *w)
{
	for (size_t i = w->shutdown + 1; i < w->start; i++)
		if (has_touched(w, i) && is_for_good(w, i))
			return false;
	return true;
}

static void
begin_task(struct task *t, const struct plan *p, const struct way_back *w)
{
	task_init(t, p, model_conf(w->m), w->down->host);
	t->vm = w->down->name;
	task_recovery(t, TASK_THEN_SETTLE);
	task_recovery(t, TASK_THEN_CLEAN);
}

/* --- A handover --- */

static void
put_disks_back(struct buf *args, const struct way_back *w,
    const struct stepargs *was)
{
	char aside[DISK_PATH_MAX];

	for (size_t i = 0; i < was->move.disks.n; i++) {
		const struct moved_disk *d = &was->move.disks.v[i];
		const struct moved_disk back = { .path = d->name,
			.scratch = d->aside,
			.kb = d->kb,
			.name = d->path,
			.aside = aside };

		if (was->replica.host[0] != '\0')
			marks_replica_path(aside, d->name, w->down->name);
		else
			pool_aside_path(aside, d->name, "deleted", w->label);
		STEP_PUT(args, .move.disks = { &back, 1 });
	}
}

static void
put_definition_back(struct buf *args, struct way_back *w,
    const struct move_args *was)
{
	if (was->def_old[0] == '\0' || was->def_path[0] == '\0')
		return;
	STEP_PUT(args, .path = was->def_aside, .move.def_path = was->def_old,
	    .move.def_text = was->def_old_text, .move.def_old = was->def_path,
	    .move.def_old_text = was->def_text,
	    .move.def_aside = aside_definition(w, was->def_path));
	snprintf(w->definition, DISK_PATH_MAX, "%s", was->def_old);
}

/* As diskmove_put_record. */
static void
put_replica_record(struct buf *args, const struct stepargs *was)
{
	struct buf record = BUF_INIT(BUF_UNLIMITED);

	buf_printf(&record, "%s\n", was->source);
	for (size_t i = 0; i < was->move.disks.n; i++)
		STEP_PUT(&record, .disks = ONE_TEXT(was->move.disks.v[i].name));
	diskmove_put_definition(&record, NULL, NULL, was->move.def_text,
	    was->move.def_path);
	STEP_PUT(args, .replica.record = record.p);
	buf_free(&record);
}

/* The recovery of a handover that failed may have completed it. Only the hosts
 * know that, so the journal is told nothing in that case. */
static void
hand_back(struct plan *p, struct way_back *w, size_t step)
{
	const struct stepargs was = args_at(w, step);
	bool has_left = w->job->steps[step].state == STEP_DONE;
	struct vm vm = { .cluster = w->down->cluster, .name = w->down->name };
	struct task t;

	if (uuid_parse(&vm.uuid, was.copy.uuid) != 0)
		vm.uuid = w->down->uuid;
	begin_task(&t, p, w);
	STEP_PUT(&t.args, .source = was.target, .target = was.source,
	    .copy.uuid = was.copy.uuid, .move.label = w->label,
	    .move.compare = !was_watched(w, step));
	if (has_left)
		copies_put_raise(&t.args, w->m, &vm, t.host);
	else
		copies_put_known(&t.args, w->m, &vm, t.host);
	put_disks_back(&t.args, w, &was);
	put_definition_back(&t.args, w, &was.move);
	if (was.replica.host[0] != '\0')
		STEP_PUT(&t.args, .cluster = was.cluster, .vm = was.vm,
		    .replica.host = was.source, .replica.ms = was.replica.ms);
	if (has_left && was.replica.record[0] != '\0')
		put_replica_record(&t.args, &was);
	task_step(&t, TASK_SWITCH, TASKSTEP_SWITCH_BACK,
	    was_watched(w, step) ?
		"give %s its old disks back" :
		"compare the disks of %s, and give it the old ones back",
	    vm.name);
	STEP_PUT(&t.steps[t.n - 1].args, .attended = was_watched(w, step));
	task_add(p, &t, "return %s to %s", vm.name, was.source);
}

/* --- Renames --- */

static void
add_rename(struct task *t, uint32_t host, const char *path, const char *to,
    bool shared)
{
	struct task_step *s = task_step(t, TASK_ASIDE, TASKSTEP_RENAME,
	    "rename %s to %s", path, str_base_name(to));

	s->host = host;
	STEP_PUT(&s->args, .path = path, .to = to, .volume.back = path,
	    .volume.shared = shared);
}

/* Those for the other hosts of a shared pool come after the start. */
static void
set_new_definitions_aside(struct task *t, struct way_back *w)
{
	for (size_t i = w->shutdown + 1; i < w->job->nsteps; i++) {
		const struct request *r = request_at(w, i);

		if (r->op == REQ_DEF_WRITE && has_touched(w, i) &&
		    w->job->steps[i].state == STEP_DONE)
			add_rename(t, r->host, r->arg,
			    aside_definition(w, r->arg), true);
	}
}

static void
reverse_rename(struct task *t, struct way_back *w, size_t step)
{
	const struct stepargs was = args_at(w, step);

	add_rename(t, request_at(w, step)->host, was.to, was.volume.back,
	    was.volume.shared);
	STEP_PUT(&t->steps[t->n - 1].args, .id = was.id);
	for (size_t i = 0; i < was.volume.sharers.n; i++)
		task_share(t,
		    &(struct stepargs){
			.volume.sharers = ONE_TEXT(was.volume.sharers.v[i]) });
	for (size_t i = 0; i < was.volume.layers.n; i++)
		task_share(t,
		    &(struct stepargs){
			.volume.layers = ONE_TEXT(was.volume.layers.v[i]) });
}

static void
rename_back(struct plan *p, struct way_back *w)
{
	bool any = false;
	struct task t;
	size_t first;

	for (size_t i = w->shutdown + 1; i < w->start; i++) {
		if (!has_renamed(w, i))
			continue;
		any = true;
		if (request_at(w, i)->host == w->down->host &&
		    globs_match("*.disabled", args_at(w, i).to))
			snprintf(w->definition, DISK_PATH_MAX, "%s",
			    args_at(w, i).path);
	}
	if (!any)
		return;
	begin_task(&t, p, w);
	first = t.n;
	if (w->definition[0] != '\0')
		set_new_definitions_aside(&t, w);
	for (size_t i = w->start; --i > w->shutdown;)
		if (has_renamed(w, i))
			reverse_rename(&t, w, i);
	STEP_PUT(&t.steps[first].args, .attended = true);
	task_add(p, &t, "give %s its old disks back", w->down->name);
}

bool
diskreturn_plan(struct plan *p, char definition[DISK_PATH_MAX],
    const struct job *job, size_t shutdown, const struct model *m)
{
	struct way_back w = { job, m, &job->steps[shutdown].plan.req, shutdown,
		outage_start(job, shutdown), .definition = definition };
	bool possible = is_possible(&w);

	definition[0] = '\0';
	diskmove_label(w.label, m, w.down->name, "undone");
	for (size_t i = shutdown + 1; possible && i < w.start; i++)
		if (taskstep_of(request_at(&w, i))->id == TASKSTEP_SWITCH &&
		    has_touched(&w, i))
			hand_back(p, &w, i);
	if (possible)
		rename_back(p, &w);
	arena_free(&w.mem);
	return possible;
}
