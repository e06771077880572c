/* Keeps the mark of a domain controller across a restore. */
#include "core/restore/saved_rule.h"

#include <string.h>

#include "core/config/confrename.h"
#include "core/model/controller.h"
#include "core/pools/vmdisk.h"

static bool
is_answered(const struct model *m, uint32_t cluster, const char *name)
{
	const struct conf_vm *rule = conf_find_vm(model_conf(m), cluster, name);

	return rule != NULL && rule->domain_controller != TRI_AUTO;
}

enum tristate
saved_rule_controller(const struct manifest *x, uint32_t cluster,
    const struct model *m)
{
	const struct vm *vm = vmdisk_existing(m, cluster, x->vm);

	if (!is_answered(m, cluster, x->vm) &&
	    strstr(x->rules, "; domain_controller = \"yes\"") != NULL)
		return TRI_YES;
	/* The saved definition may be from before Windows was declared. */
	if (vm != NULL && controller_of(m, vm, MODEL_NONE) == TRI_AUTO)
		return TRI_AUTO;
	return controller_named(m, cluster, x->vm, x->definition);
}

void
saved_rule_put_controller(struct buf *changes, const struct manifest *x,
    uint32_t cluster, const char *name, const struct model *m)
{
	if (saved_rule_controller(x, cluster, m) == TRI_YES &&
	    !is_answered(m, cluster, name))
		confrename_put_mark(changes, model_conf(m), name, cluster);
}
