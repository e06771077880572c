/* Recognises the guests that must not go back in time unasked. */
#include "core/model/controller.h"

#include "core/model/defdiff.h"
#include "core/model/hostneeds.h"
#include "core/xen/windows.h"

enum tristate
controller_named(const struct model *m, uint32_t cluster, const char *name,
    const char *definition)
{
	const struct conf_vm *rule = conf_find_vm(model_conf(m), cluster, name);

	if (rule != NULL && rule->domain_controller != TRI_AUTO)
		return rule->domain_controller;
	return windows_is_possible(definition) ? TRI_AUTO : TRI_NO;
}

enum tristate
controller_of(const struct model *m, const struct vm *vm, uint32_t host)
{
	const struct def *d = def_of_vm(m, vm, MODEL_NONE);

	if (host != MODEL_NONE && (d == NULL || !windows_is_possible(d->text)))
		d = hostneeds_def(m, vm, host);
	return controller_named(m, vm->cluster, vm->name,
	    d != NULL ? d->text : NULL);
}
