/* A shutdown before a storage task, and the start after it. */
#include "core/actions/downtime.h"

#include <stdio.h>

#include "core/actions/connect.h"
#include "core/actions/nicfilter.h"
#include "core/base/mem.h"
#include "core/model/defdiff.h"
#include "core/model/mirror.h"
#include "core/safety/safety.h"

/* A running VM can read through DRBD's peer, but none is started that way. */
static int
check_sides(const struct vm *vm, const struct model *m, struct err *err)
{
	char path[DISK_PATH_MAX];
	struct mirror_side s;

	for (size_t at = 0; mirror_next_disk(path, mirror_def(m, vm), &at);)
		if (vm->ncopies > 0 && mirror_side(&s, m, vm->host, path) &&
		    s.disk != MIRROR_UP_TO_DATE)
			return err_set(err, ERR_REFUSED,
			    "%s would stay off, as DRBD %s is %s on %s; see "
			    "xendeck alarms",
			    vm->name, s.name, mirror_data_name(s.disk),
			    model_host(m, vm->host)->name);
	return 0;
}

static int
add_shutdown(struct downtime *d, struct plan *p, const struct model *m,
    struct err *err)
{
	const struct def *def = def_of_vm(m, d->vm, d->vm->host);
	struct action a;

	if (def != NULL)
		nicfilter_prepare_start(p, def->nics, def->nnics, m,
		    d->vm->host);
	action_init(&a, ACTION_SHUTDOWN, d->vm->id);
	if (check_sides(d->vm, m, err) != 0 || action_plan(p, &a, m, err) != 0)
		return -1;
	d->shutdown = (uint32_t)p->n - 1;
	return 0;
}

int
downtime_begin(struct downtime *d, struct plan *p, const struct vm *vm,
    const struct model *m, struct err *err)
{
	*d = (struct downtime){ .vm = vm, .first = (uint32_t)p->n };
	if (safety_could_restart(m, vm, vm->host, MODEL_NONE, err) != 0)
		return -1;
	return add_shutdown(d, p, m, err);
}

/* Without its peer, a DRBD side is promoted again only if it is known to be
 * current. Preparing it while it is still Primary records that. */
static void
prepare_disks(struct plan *p, const struct vm *vm, const struct model *m)
{
	struct request start;

	request_init(&start, REQ_START);
	start.host = vm->host;
	start.cluster = vm->cluster;
	start.uuid = vm->uuid;
	start.name = x_strdup(vm->name);
	start.flags = REQUEST_SWORN;
	connect_for_start(p, &start, def_of_vm(m, vm, vm->host), m);
	request_free(&start);
}

/* The proofs come before the shutdown too, or the VM might stay off. */
int
downtime_begin_proven(struct downtime *d, struct plan *p, const struct vm *vm,
    downtime_prove *prove, const struct model *m, struct err *err)
{
	*d = (struct downtime){ vm, (uint32_t)p->n, .is_proven = true,
		.prove = prove };
	if (prove != NULL)
		prove(p, m, vm->cluster);
	prepare_disks(p, vm, m);
	return add_shutdown(d, p, m, err);
}

int
downtime_end(const struct downtime *d, struct plan *p, bool always,
    const struct model *m, struct err *err)
{
	uint32_t last = (uint32_t)p->n - 1, proven;
	struct action a;

	plan_chain(p, d->first);
	if (d->first > 0) /* it is not to wait for its turn while it is down */
		plan_behind(p, d->first, d->first - 1);
	if (d->prove != NULL)
		d->prove(p, m, d->vm->cluster);
	proven = (uint32_t)p->n - 1;
	plan_chain(p, last + 1);
	action_init(&a, ACTION_START, d->vm->id);
	a.sworn = a.dead = d->is_proven;
	a.host = d->vm->host;
	a.later = true;
	if (action_plan(p, &a, m, err) != 0)
		return -1;
	for (uint32_t i = last + 1; i < p->n; i++) {
		if (i > proven && proven > last)
			plan_after(p, i, proven);
		if (!always) {
			plan_after(p, i, last);
		} else if (p->steps[i].req.op == REQ_START || i <= proven) {
			plan_after(p, i, d->shutdown);
			plan_behind(p, i, last);
		} else if (p->steps[i].req.op == REQ_CONNECT) {
			plan_behind(p, i, last);
		}
	}
	return 0;
}

/* The start is not tried, since its definition may be about to change. */
const char *
downtime_advise_reboot(char out[DOWNTIME_ADVICE], const struct vm *vm,
    const struct model *m)
{
	struct downtime d;
	struct plan trial;
	struct err why;

	plan_init(&trial);
	if (downtime_begin(&d, &trial, vm, m, &why) == 0)
		snprintf(out, DOWNTIME_ADVICE,
		    "run: xendeck reboot %.64s --cold", vm->name);
	else
		snprintf(out, DOWNTIME_ADVICE,
		    "correct this first: %s. Then run: xendeck reboot %.64s "
		    "--cold",
		    why.msg, vm->name);
	plan_free(&trial);
	return out;
}
