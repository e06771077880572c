/* Plans `replica choose` for a mirror: one side's data wins. A reachable peer
 * keeps a snapshot and gives way at once. An absent one must be off; what it
 * has written alone makes a split brain when it returns. */
#include "core/mirror/choose_side.h"

#include <stdio.h>

#include "core/base/str.h"
#include "core/model/hostoff.h"
#include "core/model/lost.h"
#include "core/model/mirror.h"
#include "core/pools/asidelabel.h"
#include "core/pools/keep.h"
#include "core/protect/drbdside.h"

struct choice {
	const struct model *m;
	const struct vm *vm;
	const struct host *host;
	const struct host *loser; /* reachable, with other data; or NULL */
	bool outdated;            /* the host's data is known to be older */
	struct task task;
};

bool
mirrorchoice_is_needed(const struct vm *vm, const struct model *m)
{
	struct mirror mirror;

	if (mirror_of(&mirror, m, vm) < MIRROR_ALONE)
		return false;
	if (mirror.state == MIRROR_SPLIT)
		return true;
	FOR_EACH_HOST (h, m)
		if ((h->id == mirror.host || h->id == mirror.peer) &&
		    h->health == HOST_LIVE && drbdside_any(m, h->id) &&
		    drbdside_check(m, h->id, mirror_def(m, vm), NULL, NULL) ==
			0)
			return false;
	return true;
}

static int
check_side(struct mirror_side *s, const struct choice *c, const char *path,
    struct err *err)
{
	if (!mirror_side(s, c->m, c->host->id, path) || !s->fresh)
		return err_set(err, ERR_REFUSED, "DRBD %s is not up on %s",
		    str_base_name(path), c->host->name);
	if (!s->ours)
		return err_set(err, ERR_REFUSED,
		    "xendeck did not create DRBD %s; choose a side with "
		    "drbdadm",
		    s->name);
	if (s->disk < MIRROR_OUTDATED)
		return err_set(err, ERR_REFUSED,
		    "DRBD %s is %s on %s, so that side is unusable. Choose the "
		    "other, or restore a backup",
		    s->name, mirror_data_name(s->disk), c->host->name);
	return 0;
}

static int
add_disks(struct choice *c, struct err *err)
{
	const struct def *d = mirror_def(c->m, c->vm);
	struct mirror_side own, other;
	char path[DISK_PATH_MAX];
	bool parted = false;

	STEP_PUT(&c->task.args, .vm = c->vm->name);
	for (size_t at = 0; mirror_next_disk(path, d, &at);) {
		if (check_side(&own, c, path, err) != 0)
			return -1;
		STEP_PUT(&c->task.args, .disks = ONE_TEXT(path));
		if (own.link == MIRROR_CONNECTED && !own.in_doubt)
			continue;
		parted = true;
		c->outdated |= own.disk == MIRROR_OUTDATED;
		if (mirror_peer_side(&other, c->m, c->host->id, path) &&
		    other.fresh && other.disk >= MIRROR_OUTDATED)
			c->loser = model_host(c->m, other.host);
	}
	if (!parted)
		return err_set(err, ERR_REFUSED,
		    "the mirror of %s is connected, so there is nothing to "
		    "choose",
		    c->vm->name);
	return 0;
}

static void
add_discard(struct choice *c, struct buf *told)
{
	const struct asidelabel kept =
	    asidelabel_of(c->vm, ASIDE_FAILOVER, c->m);
	const char *label = kept.name;

	STEP_PUT(&c->task.args, .peer = c->loser->name,
	    .move.label = kept.timed);
	task_step(&c->task, TASK_FINISH, TASKSTEP_MIRROR_DISCARD,
	    "keep the disks on %s as %s, then discard their changes",
	    c->loser->name, label);
	buf_printf(told,
	    "It loses what was written only on %s. That host keeps its present "
	    "disks as %s, or with a number if that name is taken.",
	    c->loser->name, label);
}

static void
explain_force(const struct choice *c, struct buf *told)
{
	buf_printf(told,
	    "They %s: it loses all that the other host has written since they "
	    "parted.\nIf that host returns with such writes, they stay there "
	    "until you choose again.",
	    c->outdated ? "are outdated" : "may be outdated");
}

/* As for a lost VM, the journal's proof is enough: a start takes a new one. */
static bool
lacks_proof(const struct choice *c)
{
	FOR_EACH_HOST (h, c->m)
		if (h->cluster == c->vm->cluster && h->health != HOST_LIVE &&
		    !hostoff_is(c->m, h))
			return true;
	return false;
}

int
mirrorchoice_plan(struct plan *p, struct buf *told, const struct revive *how,
    const struct vm *vm, uint32_t host, const struct model *m, struct err *err)
{
	struct choice c = { .m = m, .vm = vm, .host = model_host(m, host) };

	task_init(&c.task, p, model_conf(m), host);
	if (add_disks(&c, err) != 0 ||
	    (c.loser == NULL && lacks_proof(&c) &&
		revive_prove(p, how, vm->cluster, m, err) != 0)) {
		task_free(&c.task);
		return -1;
	}
	buf_printf(told, "%s goes on from its disks on %s.\n", vm->name,
	    c.host->name);
	if (c.loser != NULL) {
		add_discard(&c, told);
	} else {
		keep_add_force(&c.task, vm);
		explain_force(&c, told);
	}
	task_add(p, &c.task, "choose the disks of %s on %s", vm->name,
	    c.host->name);
	plan_chain(p, 0);
	return 0;
}
