/* A real update plans its moves in a process of its own, which cannot reach the
 * simulator. Here each VM goes to the host with most free memory. */
#include "backends/sim/simupdate.h"

#include <stdio.h>
#include <string.h>

#include "backends/sim/simrecord.h"
#include "backends/sim/simstore.h"
#include "backends/sim/simtask.h"
#include "core/pools/marks.h"

static uint32_t
freest_peer(const struct simworld *w, uint32_t host)
{
	uint32_t best = SIM_NONE;

	for (uint32_t i = 0; i < w->nhosts; i++)
		if (i != host &&
		    w->hosts[i].cluster == w->hosts[host].cluster &&
		    w->hosts[i].ndoms > 0 &&
		    (best == SIM_NONE ||
			simworld_free_kb(&w->hosts[i]) >
			    simworld_free_kb(&w->hosts[best])))
			best = i;
	return best;
}

/* --- Local disks --- */

static const struct def *
def_on(const struct simworld *w, uint32_t host, const struct simvm *v)
{
	return defs_find(w->hosts[host].defs, &v->uuid, v->name);
}

/* Whether only the host `from` has that disk, whose path goes into `path`. */
static bool
is_local(char path[DISK_PATH_MAX], struct simworld *w, const struct obs_disk *d,
    uint32_t from, uint32_t to)
{
	return diskspec_path(path, d) &&
	    simstore_volume(w, from, path) != NULL &&
	    simstore_volume(w, to, path) == NULL;
}

/* Adds a disk to the arguments of the step "switch". Its replica on the target
 * changes places with it; without one, it is copied and set aside. */
static void
put_disk(struct buf *args, struct simworld *w, const char *path,
    const struct simvm *v, uint32_t to, bool has_replica)
{
	char copy[DISK_PATH_MAX], aside[DISK_PATH_MAX], label[DISK_PATH_MAX];

	simrecord_replica_path(copy, w, to,
	    &(struct stepargs){
		.about = v->name, .vm = v->name, .copy.uuid = "" },
	    path);
	if (simstore_volume(w, to, copy) == NULL)
		simstore_add_volume(w, to, copy, SIMSTORE_DISK_KB);
	snprintf(label, sizeof label, "%s-moved%zu", v->name, w->nstored);
	if (has_replica)
		marks_replica_path(aside, path, v->name);
	else
		pool_aside_path(aside, path, "deleted", label);
	STEP_PUT(args,
	    .move.disks = ONE_ITEM(moved_disk, .path = path, .scratch = copy,
		.name = path, .aside = aside));
}

static bool
has_replica_on(struct simworld *w, uint32_t host, const struct simvm *v)
{
	return simstore_find(w, STORED_RECORD, host, v->name) != NULL;
}

/* Hands the VM's local disks, its definition and its records over. */
static void
carry_disks(struct simworld *w, const struct simvm *v, uint32_t from,
    uint32_t to)
{
	const struct def *d = def_on(w, from, v);
	const bool has_replica = has_replica_on(w, to, v);
	const char *source = w->hosts[from].conf->name;
	struct buf args = BUF_INIT(TASK_MAX), ignored = BUF_INIT(TASK_MAX);
	char path[DISK_PATH_MAX], aside[DISK_PATH_MAX], uuid[UUID_STR];

	for (size_t i = 0; d != NULL && i < d->ndisks; i++)
		if (is_local(path, w, &d->disks[i], from, to))
			put_disk(&args, w, path, v, to, has_replica);
	if (args.len > 0) {
		snprintf(aside, sizeof aside, "%s.disabled", d->path);
		uuid_format(uuid, &v->uuid);
		STEP_PUT(&args, .token = "update", .host = source,
		    .source = source, .target = w->hosts[to].conf->name,
		    .about = v->name, .vm = v->name, .domid = 1,
		    .copy.uuid = uuid,
		    .replica.host = has_replica ? source : NULL,
		    .move.def_old = d->path, .move.def_old_text = d->text,
		    .move.def_aside = aside, .move.def_path = d->path,
		    .move.def_text = d->text);
		simtask_run(w, from,
		    (char *[]){ (char[]){ "switch" }, args.p, NULL }, false,
		    &ignored);
	}
	buf_free(&args);
	buf_free(&ignored);
}

/* --- Moves --- */

static bool
can_migrate(struct simworld *w, const struct simvm *v, uint32_t from,
    uint32_t to, const struct update_args *args)
{
	const struct def *d = def_on(w, from, v);
	char path[DISK_PATH_MAX];

	if (v->conf->type == VM_TYPE_PV)
		return false;
	if (to == SIM_NONE || args->with_disks || has_replica_on(w, to, v))
		return true;
	for (size_t i = 0; d != NULL && i < d->ndisks; i++)
		if (is_local(path, w, &d->disks[i], from, to))
			return false;
	return true;
}

static int
migrate(struct simworld *w, uint32_t vm, uint32_t from, uint32_t to,
    struct err *err)
{
	if (simworld_migrate(w, from, vm, to, false, err) != 0)
		return -1;
	carry_disks(w, &w->vms[vm], from, to);
	return 0;
}

static int
fail(const struct simvm *v, const char *why, struct buf *out)
{
	buf_printf(out, "%s cannot move (%s)\n", v->name, why);
	return 1;
}

int
simupdate_empty(struct simworld *w, uint32_t host,
    const struct update_args *args, struct buf *out)
{
	bool may_stop = args->cold || strcmp(args->stuck, "block") != 0;
	int status = 0;
	struct err err;

	for (uint32_t i = 0; i < w->nvms; i++)
		if (simworld_where(w, i) == host && !may_stop &&
		    simop_of_vm(w, i) == SIM_NONE &&
		    !can_migrate(w, &w->vms[i], host, freest_peer(w, host),
			args))
			return fail(&w->vms[i],
			    "not live; use --with-disks, --cold or --stuck",
			    out);
	for (uint32_t i = 0; i < w->nvms; i++) {
		struct simvm *v = &w->vms[i];
		uint32_t to = freest_peer(w, host);

		if (simworld_where(w, i) != host)
			continue;
		status = SIMTASK_AGAIN;
		if (simop_of_vm(w, i) != SIM_NONE)
			continue;
		if (to == SIM_NONE)
			return fail(v, "no other host is up", out);
		if (v->evicted ||
		    (can_migrate(w, v, host, to, args) ?
			    migrate(w, i, host, to, &err) :
			    simworld_shutdown(w, host, i, &err)) != 0)
			return fail(v, v->evicted ? "it has stayed" : err.msg,
			    out);
		v->evicted = true;
	}
	return status;
}

int
simupdate_return(struct simworld *w, uint32_t host, struct buf *out)
{
	int status = 0;
	struct err err;

	for (uint32_t i = 0; i < w->nvms; i++) {
		struct simvm *v = &w->vms[i];
		uint32_t at = simworld_where(w, i);
		bool busy = simop_of_vm(w, i) != SIM_NONE;

		v->evicted &= at != host || busy;
		if (!v->evicted ||
		    w->hosts[v->home].cluster != w->hosts[host].cluster)
			continue;
		status = SIMTASK_AGAIN;
		if (!busy &&
		    (at == SIM_NONE ? simworld_start(w, host, i, &err) :
				      migrate(w, i, at, host, &err)) != 0)
			return fail(v, err.msg, out);
	}
	return status;
}
