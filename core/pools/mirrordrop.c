/* A side's snapshots are plain LVs beside it, under the resource's name. */
#include "core/pools/mirrordrop.h"

#include <stdio.h>
#include <string.h>

#include "core/base/str.h"
#include "core/model/defdiff.h"
#include "core/model/mirror.h"
#include "core/pools/diskmove.h"
#include "core/pools/marks.h"
#include "core/pools/replicate.h"

static void
put_snapshots(struct buf *args, uint32_t host, const char *plain,
    const char *aside, const struct model *m)
{
	const struct inventory *inv = inventory_of(m);
	char label[DISK_PATH_MAX], from[DISK_PATH_MAX], to[DISK_PATH_MAX];

	for (const struct volume *v = inv->volumes;
	     v < inv->volumes + inv->nvolumes; v++) {
		if (v->host != host || !marks_is_kind(v->name, "snap"))
			continue;
		snprintf(label, sizeof label, "%s",
		    str_after(v->name, "snap."));
		*strstr(label, "..") = '\0';
		pool_aside_path(from, plain, "snap", label);
		pool_aside_path(to, aside, "snap", label);
		if (strcmp(from, v->path) == 0)
			STEP_PUT(args,
			    .replica.snapshots = ONE_ITEM(path_pair, from, to));
	}
}

const char *
mirrordrop_plain_path(char out[DISK_PATH_MAX], const struct volume *side)
{
	snprintf(out, DISK_PATH_MAX, "%.*s%s",
	    (int)(str_base_name(side->backing) - side->backing), side->backing,
	    side->name);
	return out;
}

void
mirrordrop_put(struct buf *args, const struct vm *vm, const struct def *d,
    uint32_t host, const struct model *m)
{
	char path[DISK_PATH_MAX], plain[DISK_PATH_MAX], aside[DISK_PATH_MAX];
	char label[DISKMOVE_LABEL];

	diskmove_label(label, m, vm->name, "mirror");
	STEP_PUT(args, .target = model_host(m, host)->name,
	    .move.label = label);
	diskmove_put_definition(args, def_of_vm(m, vm, host), label, NULL,
	    NULL);
	for (size_t at = 0; mirror_next_disk(path, d, &at);) {
		const struct volume *v = pool_volume(m, host, path);

		if (v == NULL || v->backing == NULL)
			continue;
		pool_aside_path(aside, mirrordrop_plain_path(plain, v),
		    "deleted", label);
		STEP_PUT(args,
		    .replica.outdated =
			ONE_ITEM(outdated_disk, path, "", aside));
		put_snapshots(args, host, plain, aside, m);
	}
}

static bool
defines_mirror(const struct vm *vm, uint32_t host, const struct model *m)
{
	char path[DISK_PATH_MAX];

	return mirror_next_disk(path, def_of_vm(m, vm, host), &(size_t){ 0 });
}

bool
mirrordrop_is_due(const struct vm *vm, uint32_t host, const struct model *m)
{
	uint32_t keeper = current_successor(m, vm, host);

	return keeper != MODEL_NONE &&
	    inventory_of(m)->host_error[host] == NULL &&
	    defines_mirror(vm, host, m) && !defines_mirror(vm, keeper, m) &&
	    current_arrival(m, vm) == NULL;
}

bool
mirrordrop_plan(struct plan *p, const struct vm *vm, uint32_t host,
    const struct model *m)
{
	uint32_t keeper = current_successor(m, vm, host);
	struct task t;

	if (!mirrordrop_is_due(vm, host, m))
		return false;
	task_init(&t, p, model_conf(m), host);
	replicate_put_subject(&t.args, m, host, vm);
	STEP_PUT(&t.args, .source = model_host(m, keeper)->name);
	mirrordrop_put(&t.args, vm, def_of_vm(m, vm, host), host, m);
	task_step(&t, TASK_FINISH, TASKSTEP_MIRROR_DROP,
	    "set aside the old side of the mirror of %s", vm->name);
	task_add(p, &t, "%s", t.steps[0].text);
	return true;
}
