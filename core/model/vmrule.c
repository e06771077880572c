/* Finds the rules that protect a VM, by its name and its definition. */
#include "core/model/vmrule.h"

#include "core/base/str.h"

/* Whether the first rule that matches the VM is for it. */
static bool
applies(const char *match, const struct vm *vm)
{
	return !vm->is_isolated || str_same(match, vm->name);
}

const struct conf_backup *
vmrule_backup(const struct conf *c, const struct vm *vm)
{
	const struct conf_backup *rule =
	    conf_find_backup(c, vm->cluster, vm->name);

	return rule != NULL && applies(rule->match, vm) ? rule : NULL;
}

const struct conf_replica *
vmrule_replica(const struct conf *c, const struct vm *vm)
{
	const struct conf_replica *rule =
	    conf_find_replica(c, vm->cluster, vm->name);

	return rule != NULL && applies(rule->match, vm) ? rule : NULL;
}

bool
vmrule_is_disposable(const struct conf *c, const struct vm *vm)
{
	return vm->is_isolated && vmrule_replica(c, vm) == NULL &&
	    (vm->conf == NULL || !applies(vm->conf->match, vm));
}
