/* After a failover to a replica, the dead host's autostart entry would start a
 * second copy. Guard knows where a VM runs, so it takes that entry's place. */
#include "core/storage/replica_autostart.h"

#include "core/actions/autostart.h"
#include "core/config/confedit.h"
#include "core/model/pacemaker.h"
#include "core/storage/protect.h"
#include "core/xen/hostsetup.h"

/* changes: NULL if the settings must stay as they are. */
static bool
guard_can_start(const struct buf *changes, const struct model *m,
    const struct vm *vm)
{
	if (!autostart_has_guard(m, vm->cluster) ||
	    pacemaker_is_declared(m, vm->cluster))
		return false;
	return autostart_is_left_to_guard(m, vm->cluster, vm->name) ||
	    (changes != NULL &&
		(vm->conf == NULL || vm->conf->autostart != TRI_NO));
}

bool
replica_autostart_hand_over(struct plan *p, struct buf *changes,
    const struct model *m, const struct vm *vm)
{
	const size_t before = p->n;
	char key[CONFKEY_TEXT];
	const char *host;

	if (vm->host == MODEL_NONE ||
	    hostsetup_get(model_setup(m, vm->host), "boot", vm->name) == NULL)
		return false;
	host = model_host(m, vm->host)->name;
	if (!guard_can_start(changes, m, vm)) {
		risks_add(&p->risks, RISK_TWICE,
		    "after a failover, %s would start a second copy of %s at "
		    "boot. To avoid that, let guard start it: xendeck set %s "
		    "--autostart yes && xendeck autostart disable %s --on %s",
		    host, vm->name, vm->name, vm->name, host);
		return false;
	}
	if (!autostart_is_left_to_guard(m, vm->cluster, vm->name)) {
		protect_key(key, CONF_VM, vm, m);
		confedit_add(changes, key, "autostart", "yes");
	}
	autostart_disable_others(p, m, vm, MODEL_NONE);
	for (uint32_t i = (uint32_t)before; before > 0 && i < p->n; i++)
		plan_behind(p, i, (uint32_t)before - 1);
	return true;
}
