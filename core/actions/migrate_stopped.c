/* Preflight for a stopped VM that goes to another host, by `move` or by `start
 * --on`. Its plan is that of a cold move, without the shutdown. */
#include "core/actions/action_priv.h"
#include "core/actions/migrate_priv.h"
#include "core/base/mem.h"
#include "core/model/devreach.h"
#include "core/model/room.h"
#include "core/pools/vmdisk.h"
#include "core/protect/fallback.h"
#include "core/protect/verdict.h"
#include "core/safety/safety.h"

#define SAY(weight, code, ...)                                                 \
	migrate_say(t, MIGRATE_##weight, code, __VA_ARGS__)

/* A planner's start takes a round only where the VM would else stay down. */
bool
migrate_start_moves_disks(const struct action *a, const struct model *m,
    uint32_t to)
{
	const struct vm *vm = model_vm(m, a->vm);

	if (a->kind != ACTION_START || a->other_disk || vm == NULL ||
	    to == MODEL_NONE)
		return false;
	if (fallback_needs_round(m, vm, to))
		return a->choosing || fallback_is_needed(m, vm, NULL);
	return a->choosing && a->with_disks &&
	    fallback_own_host(m, vm) != MODEL_NONE &&
	    !devreach_is_shared(m, vm, fallback_own_host(m, vm), to);
}

bool
migrate_starts_stopped(const struct action *a, const struct model *m)
{
	const struct vm *vm = model_vm(m, a->vm);

	if (a->kind == ACTION_START)
		return true;
	return !a->with_disks &&
	    (verdict_should_run(m, vm) ||
		notice_find(m, NOTICE_STOPPED, vm->cluster, vm->name) == NULL);
}

/* The start on the target will need the same proof as one on the source, and
 * the disks must not move for a start that is then refused. */
static int
check_proof(const struct passage *p, struct err *err)
{
	struct request r;
	int rc;

	request_init(&r, REQ_START);
	r.host = p->from->id;
	r.cluster = p->vm->cluster;
	r.uuid = p->vm->uuid;
	r.name = x_strdup(p->vm->name);
	r.flags = action_oath(p->a);
	rc = safety_check(p->m, &r, MONO_ZERO, err);
	request_free(&r);
	return rc;
}

void
migrate_judge_stopped_here(struct migrate_target *t, const struct passage *p)
{
	const char *name = p->vm->name;
	const char *to =
	    p->a->to != MODEL_NONE ? model_host(p->m, p->a->to)->name : "HOST";

	if (p->live)
		SAY(BLOCKS, "not-running",
		    "%s is not running; to start it there, run: xendeck start "
		    "%s --on %s.",
		    name, name, to);
	else if (fallback_own_host(p->m, p->vm) == MODEL_NONE)
		SAY(BLOCKS, "not-running",
		    "%s is not running, and no reachable host has both its "
		    "disks and its definition; see xendeck status.",
		    name);
}

static void
judge_local_disks(struct migrate_target *t, const struct passage *p)
{
	struct err why;
	uint32_t host;

	if (!migrate_judge_diskmove(t, p))
		return;
	if (vmdisk_check_stopped(p->vm, p->m, &why) != 0 ||
	    vmdisk_definition(&host, p->vm, p->m, &why) == NULL)
		SAY(BLOCKS, "copy", "%s.", why.msg);
	else if (migrate_def_on(p, p->from->id)->pinned)
		SAY(BLOCKS, "pinned", "%s has a PCI or USB device of its host.",
		    p->vm->name);
	else if (host != p->from->id || !passage_takes_stopped(p))
		SAY(BLOCKS, "not-running",
		    "%s is not running, and not all its disks are local "
		    "volumes of %s. They move with --pool POOL, as in: xendeck "
		    "move %s --to %s --pool POOL",
		    p->vm->name, p->from->name, p->vm->name, p->to->name);
	else if (p->starts && check_proof(p, &why) != 0)
		SAY(BLOCKS, "proof", "%s.", why.msg);
}

static void
judge_shared_disks(struct migrate_target *t, const struct passage *p)
{
	const char *name = p->vm->name, *to = p->to->name;
	struct err why;

	if (devreach_is_shared(p->m, p->vm, p->from->id, p->to->id)) {
		if (!p->starts)
			SAY(BLOCKS, "not-running",
			    "%s is stopped, and %s has its disks already; to "
			    "run it there: xendeck start %s --on %s.",
			    name, to, name, to);
	} else if (migrate_may_move_disks(p->a, p->m, p->to->id)) {
		SAY(BLOCKS, "not-running",
		    "%s is not running, and has no local volume on %s. Other "
		    "disks move with --pool POOL, as in: xendeck move %s --to "
		    "%s --pool POOL",
		    name, p->from->name, name, to);
	} else if (fallback_check_needs(p->m, p->vm, p->to->id, &why) != 0) {
		SAY(BLOCKS, "disk", "%s. To copy its disks, add --with-disks.",
		    why.msg);
	}
}

static void
judge_start(struct migrate_target *t, const struct passage *p)
{
	const struct plan none = { .n = 0 };
	const int64_t kb = fallback_memory_kb(p->m, p->vm);
	const uint32_t to = p->to->id;
	int64_t left_kb;
	struct err why;

	if ((p->moves_disks && !fallback_needs_round(p->m, p->vm, to) ?
		    fallback_check_arrival(p->m, p->vm, to, &why) :
		    fallback_check_needs(p->m, p->vm, to, &why)) != 0)
		SAY(BLOCKS, "setting", "%s.", why.msg);
	if (!p->a->later &&
	    action_has_room(p->a->before != NULL ? p->a->before : &none, p->vm,
		to, kb, p->m, &why) != 0)
		SAY(BLOCKS, "memory", "%s.", why.msg);
	if (room_left_kb(&left_kb, p->m, p->to))
		t->score += (left_kb - kb) / 1024;
}

void
migrate_judge_stopped_there(struct migrate_target *t, const struct passage *p)
{
	if (p->moves_disks)
		judge_local_disks(t, p);
	else
		judge_shared_disks(t, p);
	if (p->starts && t->can)
		judge_start(t, p);
}
