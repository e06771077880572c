/* The status of rules that do less than they seem to. One without `inherit`
 * hides the later ones, so its VMs lose whatever protection it does not repeat.
 * And a store gets no backups until a rule names it. */
#include "core/base/globs.h"
#include "core/base/str.h"
#include "core/config/confinherit.h"
#include "core/config/confkey.h"
#include "core/doctor/status_priv.h"
#include "core/model/vmrule.h"
#include "core/protect/store_use.h"

static bool
lacks(const struct conf_backup *rule, const char *setting)
{
	return confinherit_lacks(CONF_BACKUP, rule,
	    conf_find_setting(CONF_BACKUP, setting));
}

/* What the VMs of `own` lose, as a clause; or NULL. */
static const char *
backup_loss(const struct conf_backup *own, const struct conf_backup *hidden)
{
	if (own->every_ms == 0)
		return lacks(own, "every") && hidden->every_ms > 0 ?
		    "has no scheduled backups" :
		    NULL;
	if (lacks(own, "stores") && hidden->stores != NULL &&
	    !confstore_is_main(hidden->stores))
		return "is backed up only to main";
	if (lacks(own, "freeze") && lacks(own, "thaw") &&
	    (hidden->freeze != NULL || hidden->thaw != NULL))
		return "is backed up without freeze and thaw";
	if (lacks(own, "stop") && hidden->stop)
		return "is backed up without a shutdown";
	return NULL;
}

static bool
report(struct status *s, const struct vm *vm, enum conf_section_id section,
    const char *loss, const char *hidden)
{
	char key[CONFKEY_TEXT];
	struct confkey own;

	if (loss == NULL ||
	    confkey_rule(&own, model_conf(s->m), section, vm->cluster,
		vm->name) == NULL)
		return false;
	confkey_text(key, &own);
	status_add(s, GRADE_PROBLEM, "hidden-rule", "",
	    (struct remedy){ REMEDY_INHERIT_RULE, .item = key },
	    "%s %s, since the rule %s ignores the rule for %s", vm->name, loss,
	    key, hidden)
	    ->count = 0;
	return true;
}

static bool
judge_backup_rule(struct status *s, const struct vm *vm)
{
	const struct conf *conf = model_conf(s->m);
	const struct conf_backup *own = vmrule_backup(conf, vm);

	if (own == NULL || confinherit_is_heir(CONF_BACKUP, own))
		return false;
	for (const struct conf_backup *b = own + 1;
	     b < conf->backups + conf->nbackups; b++)
		if (conf_about(conf, b->cluster, vm->cluster) &&
		    globs_covers(b->match, own->match))
			return report(s, vm, CONF_BACKUP, backup_loss(own, b),
			    b->match);
	return false;
}

static bool
judge_vm_rule(struct status *s, const struct vm *vm)
{
	const struct conf *conf = model_conf(s->m);
	const struct conf_vm *own = vm->conf;

	if (own == NULL || confinherit_is_heir(CONF_VM, own) ||
	    !confinherit_lacks(CONF_VM, own,
		conf_find_setting(CONF_VM, "domain_controller")))
		return false;
	for (const struct conf_vm *v = own + 1; v < conf->vms + conf->nvms; v++)
		if (conf_about(conf, v->cluster, vm->cluster) &&
		    globs_covers(v->match, own->match))
			return v->domain_controller == TRI_YES &&
			    report(s, vm, CONF_VM,
				"is not marked as a domain controller",
				v->match);
	return false;
}

/* One line is enough, as its remedy brings the next one up. */
void
status_judge_hidden_rules(struct status *s)
{
	FOR_EACH_VM (vm, s->m)
		if (judge_backup_rule(s, vm) || judge_vm_rule(s, vm))
			return;
}

static void
report_unused(struct status *s, const struct host *h, const char *store)
{
	struct buf names = BUF_INIT(BUF_UNLIMITED);

	store_use_put_list(&names, model_conf(s->m), store);
	status_add(s, GRADE_PROBLEM, "unused-store", "",
	    (struct remedy){ REMEDY_USE_STORE, .host = h, .item = names.p },
	    STORE_USE_IDLE, store)
	    ->count = 0;
	buf_free(&names);
}

void
status_judge_unused_stores(struct status *s)
{
	const struct conf *conf = model_conf(s->m);
	const struct host *h = store_use_host(s->m);

	for (size_t i = 0; s->has_journal && h != NULL && i < conf->nstores;
	     i++)
		if (store_use_is_idle(s->m, conf->stores[i].name))
			report_unused(s, h, conf->stores[i].name);
}
