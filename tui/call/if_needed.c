/* Decides what --if-needed takes as done. Other commands need no row here, as
 * they succeed when repeated, or do new work each time. */
#include "tui/call/if_needed.h"

#include <fnmatch.h>

#include "core/model/inventory.h"
#include "core/model/notice.h"
#include "core/model/unread.h"

static const struct {
	const char *commands; /* a pattern */
	enum err_reason done;
} excuses[] = {
	{ "create", BECAUSE_MADE_BEFORE },
	{ "clone", BECAUSE_MADE_BEFORE },
	{ "import", BECAUSE_MADE_BEFORE },
	{ "backup restore", BECAUSE_MADE_BEFORE },
	{ "*snapshot", BECAUSE_MADE_BEFORE },
	{ "* add", BECAUSE_MADE_BEFORE },
	{ "volume create", BECAUSE_EXISTS },
	{ "volume clone", BECAUSE_EXISTS },
	{ "delete", BECAUSE_ABSENT },
	{ "* delete", BECAUSE_ABSENT },
	{ "purge", BECAUSE_ABSENT },
	{ "config unset", BECAUSE_ABSENT },
};

static bool
is_accounted_for(const struct model *m, const struct host *h)
{
	return h->health == HOST_LIVE || notice_host_is_down(m, h);
}

/* Even a host that is off may have the thing on its disks. */
bool
if_needed_is_absent(const struct err *err, const struct model *m)
{
	const struct inventory *inv = inventory_of(m);

	if (err->reason != BECAUSE_ABSENT)
		return false;
	FOR_EACH_HOST (h, m)
		if (h->health != HOST_LIVE || model_defs(m, h->id) == NULL ||
		    model_defs(m, h->id)->note != NULL ||
		    unread_check(m, h->id, NULL) != 0)
			return false;
	return !inv->known ||
	    (inv->error == NULL && inventory_check_whole(m, NULL) == 0);
}

bool
if_needed_excuses(const struct verb_call *call, const struct err *err,
    const struct model *m)
{
	if (!verb_call_flag(call, "--if-needed") ||
	    (err->reason == BECAUSE_ABSENT && !if_needed_is_absent(err, m)))
		return false;
	for (size_t i = 0; i < sizeof excuses / sizeof *excuses; i++)
		if (excuses[i].done == err->reason &&
		    fnmatch(excuses[i].commands, call->verb->name, 0) == 0)
			return true;
	return false;
}

/* A stop may still have to note that the VM is meant to stay off. */
static bool
is_stopped(const struct action *a, const struct vm *vm, const struct model *m)
{
	struct plan p;
	bool has_work;

	FOR_EACH_HOST (h, m)
		if (h->cluster == vm->cluster && !is_accounted_for(m, h))
			return false;
	if (vm->state != VM_DORMANT)
		return false;
	plan_init(&p);
	has_work = action_plan(&p, a, m, NULL) == 0;
	plan_free(&p);
	return !has_work;
}

static bool
is_in_state(const struct vm *vm, enum vm_state state, uint32_t host,
    const struct model *m)
{
	return vm->state == state && vm->ncopies == 1 &&
	    vm->conflict == CONFLICT_NONE && !model_vm_stale(m, vm) &&
	    (host == MODEL_NONE || host == vm->host);
}

bool
if_needed_is_so(const struct action *a, const struct model *m)
{
	const struct vm *vm = model_vm(m, a->vm);
	enum action_kind kind = a->kind;

	if (kind == ACTION_SHUTDOWN || kind == ACTION_KILL)
		return is_stopped(a, vm, m);
	if (kind == ACTION_PAUSE || (kind == ACTION_START && a->paused))
		return is_in_state(vm, VM_PAUSED, a->host, m);
	if (kind == ACTION_MIGRATE || kind == ACTION_MOVE)
		return a->to != MODEL_NONE && a->pool[0] == '\0' &&
		    is_in_state(vm, VM_RUNNING, a->to, m);
	return (kind == ACTION_START || kind == ACTION_UNPAUSE ||
		   kind == ACTION_RESTORE) &&
	    is_in_state(vm, VM_RUNNING, a->host, m);
}
