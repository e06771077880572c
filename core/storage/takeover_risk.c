/* Declares the risks of starting a VM in place of a dead host. */
#include "core/storage/takeover_risk.h"

#include "core/base/str.h"
#include "core/base/units.h"
#include "core/commands/stepcodec.h"
#include "core/commands/taskstep.h"
#include "core/model/bootentry.h"
#include "core/model/lost.h"
#include "core/storage/protect.h"
#include "core/xen/hostsetup.h"

/* --- Replicas --- */

static int64_t
accepted_loss_ms(const struct vm *vm, const struct conf *conf)
{
	const struct conf_replica *rule =
	    conf_find_replica(conf, vm->cluster, vm->name);

	if (rule != NULL && rule->max_loss_ms > 0)
		return rule->max_loss_ms;
	return protect_default_loss_ms(rule != NULL ? rule->every_ms : 0,
	    &conf->clusters[vm->cluster]);
}

/* The replica's age alone says nothing, as it goes on ageing after its source
 * has died. A live source sends a last round first. */
static void
judge_replica(struct risks *out, const struct vm *vm, uint32_t host,
    const struct model *m)
{
	const int64_t backup_ms = lost_backup_ms(m, vm);
	char lead[UNITS_TEXT];
	struct replica r;
	int64_t lead_ms;

	if (backup_ms == INT64_MAX || !replication_find(&r, m, vm, host) ||
	    model_host_live(m, r.source))
		return;
	lead_ms = model_wall_ms(m) - backup_ms - r.ms;
	if (lead_ms > accepted_loss_ms(vm, model_conf(m)))
		risks_add(out, RISK_STALE,
		    "the backup of %.64s is %s newer than its replica on "
		    "%.64s. To use that backup, fail over with --without "
		    "%.64s, and then follow xendeck status",
		    vm->name, units_text_age(lead, lead_ms),
		    model_host(m, host)->name, vm->name);
}

void
takeover_risk_of_replicas(struct plan *p, const struct model *m)
{
	char name[TASK_VALUE];

	for (size_t i = 0; i < p->n; i++) {
		const struct request *r = &p->steps[i].req;
		const struct vm *vm;

		if (taskstep_of(r)->id != TASKSTEP_PROMOTE)
			continue;
		vm = model_find_vm(m, model_host(m, r->host)->cluster, &r->uuid,
		    STEP_NAME(name, r->body, vm));
		if (vm != NULL)
			judge_replica(&p->risks, vm, r->host, m);
	}
}

/* --- Boots --- */

static bool
may_have_saved(const struct host *h, const struct vm *vm, const struct model *m)
{
	const char *restores =
	    hostsetup_get(model_setup(m, h->id), "xendomains", "restores");

	return restores != NULL && !str_same(restores, "no") && vm != NULL &&
	    vm_copy_on(vm, h->id) != NULL;
}

static void
judge_boots(struct risks *out, const struct request *r, const struct model *m)
{
	const struct vm *vm = model_find_vm(m, r->cluster, &r->uuid, r->name);

	/* A restart adds no danger. */
	if (vm != NULL && vm->ncopies > 0 && !model_vm_stale(m, vm))
		return;
	FOR_EACH_HOST (h, m) {
		if (h->cluster != r->cluster || h->health == HOST_LIVE)
			continue;
		if (bootentry_find(m, h->id, r->name) != NULL)
			risks_add(out, RISK_TWICE,
			    "when %.64s boots, xendomains starts a second copy "
			    "of %.64s. Boot it without Xen first and remove "
			    "that autostart entry",
			    h->name, r->name);
		else if (may_have_saved(h, vm, m))
			risks_add(out, RISK_TWICE,
			    "if %.64s was shut down in order, xendomains "
			    "restores a second copy of %.64s at boot. Boot it "
			    "without Xen first and empty its XENDOMAINS_SAVE "
			    "folder",
			    h->name, r->name);
	}
}

void
takeover_risk_of_boots(struct plan *p, const struct model *m)
{
	for (size_t i = 0; i < p->n; i++) {
		const struct request *r = &p->steps[i].req;

		if (r->op == REQ_START || r->op == REQ_RESTORE)
			judge_boots(&p->risks, r, m);
	}
}
