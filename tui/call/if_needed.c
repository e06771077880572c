/* Decides what --if-needed takes as done, and where it cannot be true.
 * tests/cli/check-twice.sh runs each command twice. */
#include "tui/call/if_needed.h"

#include <fnmatch.h>
#include <string.h>
#include <strings.h>

#include "core/base/str.h"
#include "core/model/inventory.h"
#include "core/model/notice.h"
#include "core/model/unread.h"
#include "core/xen/defread.h"
#include "core/xen/diskspec.h"
#include "core/xen/vdev.h"

bool
if_needed_has_vm(const char *name, const struct model *m)
{
	char hint[400];

	return target_count(m, name, hint, sizeof hint) == 1;
}

bool
if_needed_has_volume(const char *name, const struct model *m)
{
	const struct inventory *inv = inventory_of(m);

	for (size_t i = 0; i < inv->nvolumes; i++)
		if (strcmp(inv->volumes[i].name, name) == 0)
			return true;
	return false;
}

static bool
has_operand_like(const struct verb_call *call, const char *pattern)
{
	for (size_t i = 1; i < call->args.n; i++)
		if (fnmatch(pattern, call->args.v[i], 0) == 0)
			return true;
	return false;
}

int
if_needed_check(const struct verb_call *call, struct err *err)
{
	if (!verb_call_flag(call, "--if-needed"))
		return 0;
	for (const struct verb_relative *r = call->verb->relatives;
	     r != NULL && r->pattern != NULL; r++) {
		const char *value;
		bool matches;

		if (r->option == NULL)
			matches = has_operand_like(call, r->pattern);
		else if ((value = verb_call_option(call, r->option)) != NULL)
			matches = fnmatch(r->pattern, value, 0) == 0;
		else
			continue;
		if (matches != r->is_required)
			return err_set(err, ERR_USAGE,
			    "--if-needed cannot tell whether that change was "
			    "made before; %s",
			    r->instead);
	}
	return 0;
}

/* Whether each host of its cluster answers, or is off. */
static bool
is_all_seen(const struct vm *vm, const struct model *m)
{
	FOR_EACH_HOST (h, m)
		if (h->cluster == vm->cluster && h->health != HOST_LIVE &&
		    !notice_host_is_down(m, h))
			return false;
	return true;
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
	const struct verb *v = call->verb;

	if (!verb_call_flag(call, "--if-needed") ||
	    err->reason == BECAUSE_UNNAMED || err->reason != v->done_if ||
	    (err->reason == BECAUSE_ABSENT && !if_needed_is_absent(err, m)))
		return false;
	return v->has_result == NULL ||
	    v->has_result(call->args.v[call->args.n - 1], m);
}

/* A stop may still have to note that the VM is meant to stay off. */
static bool
is_stopped(const struct action *a, const struct vm *vm, const struct model *m)
{
	struct plan p;
	bool has_work;

	if (!is_all_seen(vm, m) || vm->state != VM_DORMANT)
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

static const struct obs_disk *
find_disk(const struct obs_dom *dom, const char *vdev)
{
	for (size_t i = 0; i < dom->ndisks; i++)
		if (vdev_same(dom->disks[i].vdev, vdev))
			return &dom->disks[i];
	return NULL;
}

static bool
has_disk(const struct obs_dom *dom, const char *spec, struct arena *mem)
{
	const struct obs_disk *found;
	struct obs_disk disk;

	diskspec_read(&disk, mem, spec);
	found = find_disk(dom, disk.vdev);
	return found != NULL && disk.target != NULL &&
	    str_same(found->target, disk.target) &&
	    found->readonly == disk.readonly;
}

static bool
has_mac(const struct obs_dom *dom, const char *mac)
{
	for (size_t i = 0; mac != NULL && i < dom->nnics; i++)
		if (dom->nics[i].mac != NULL &&
		    strcasecmp(dom->nics[i].mac, mac) == 0)
			return true;
	return false;
}

static bool
has_nic(const struct obs_dom *dom, const char *spec, struct arena *mem)
{
	struct obs_nic nic = { .mac = NULL };

	def_read_nic(&nic, mem, spec);
	return has_mac(dom, nic.mac);
}

bool
if_needed_has_device(const struct action *a, const char *text,
    const struct model *m)
{
	const struct vm *vm = model_vm(m, a->vm);
	const struct obs_dom *dom = &vm->detail;
	struct arena mem = { NULL };
	bool is_so = false;

	/* A domain is listed before its devices are. */
	if (text == NULL || dom->ndisks == 0 ||
	    !is_in_state(vm, vm->state, a->host, m))
		return false;
	if (a->kind == ACTION_DISK_ATTACH)
		is_so = has_disk(dom, text, &mem);
	else if (a->kind == ACTION_DISK_DETACH)
		is_so = vdev_disk(text) >= 0 && find_disk(dom, text) == NULL;
	else if (a->kind == ACTION_NIC_ATTACH)
		is_so = has_nic(dom, text, &mem);
	else if (a->kind == ACTION_NIC_DETACH)
		is_so = !has_mac(dom, text);
	arena_free(&mem);
	return is_so;
}
