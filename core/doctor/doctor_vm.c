/* Doctor's checks of one VM. A running VM must be able to restart on every host
 * that its rules allow, and a dormant one on the host that defines it. */
#include <string.h>

#include "core/actions/migrate_audit.h"
#include "core/actions/placement.h"
#include "core/base/mem.h"
#include "core/doctor/doctor.h"
#include "core/model/backupstate.h"
#include "core/model/bootentry.h"
#include "core/model/defdiff.h"
#include "core/model/devreach.h"
#include "core/model/replication.h"

static bool
is_candidate(const struct model *m, const struct vm *vm, const struct host *h)
{
	if (h->cluster != vm->cluster || h->health != HOST_LIVE)
		return false;
	return vm->ncopies > 0 ? !model_vm_stale(m, vm) : h->id == vm->def_host;
}

void
doctor_ask_vm(struct buf *lines, const struct model *m, const struct vm *vm)
{
	for (uint32_t i = 0; i < model_nhosts(m); i++)
		if (is_candidate(m, vm, model_host(m, i)))
			migrate_audit_ask(lines, m, vm, i);
}

static const struct fault no_bridge = {
	TOPIC_BRIDGES, GRADE_PROBLEM,
	"Create the bridge on that host, or correct it with `xendeck edit %s`."
};
static const struct fault no_storage = { TOPIC_STORAGE, GRADE_PROBLEM,
	"Make it available on that host, correct it with `xendeck edit %s`, or "
	"limit the VM's hosts with a rule." };

/* A VM on local disks needs a replica on one host, not on each. */
static void
check_replica(struct doctor *d, const struct vm *vm)
{
	static const struct fault none = { TOPIC_STORAGE, GRADE_PROBLEM,
		"Run `xendeck protect %s --replica auto`, or limit the VM's "
		"hosts with a rule." };
	static const struct fault unusable = { TOPIC_STORAGE, GRADE_PROBLEM,
		"Run `xendeck replicate %s`, which brings its volumes and its "
		"own boot files. Install or copy anything else." };
	struct replica r;
	struct err why;

	if (!replication_newest(&r, d->m, vm))
		findings_check(&d->found, true, &none, vm->name,
		    "%s has local disks and no replica, so it cannot fail "
		    "over.",
		    vm->name);
	else if (devreach_of(d->m, vm, r.host, &why) == DEVREACH_INCOMPLETE)
		findings_check(&d->found, true, &unusable, vm->name,
		    "%s cannot fail over: %s.", vm->name, why.msg);
}

static void
report_device(struct doctor *d, const struct vm *vm, const struct host *h,
    const struct migrate_reason *r)
{
	const struct fault *fault =
	    strcmp(r->code, "bridge") == 0 ? &no_bridge : &no_storage;
	const struct fault unknown = { fault->topic, GRADE_UNKNOWN,
		"Run `xendeck doctor --timeout 5m`." };

	if (strcmp(r->code, "local") == 0) {
		check_replica(d, vm);
		return;
	}
	findings_check(&d->found, r->weight == MIGRATE_BLOCKS, fault, vm->name,
	    "%s", r->text);
	findings_check(&d->found, r->weight == MIGRATE_UNASKED, &unknown,
	    h->name, "Some devices were not checked on %s.", h->name);
}

static void
check_devices(struct doctor *d, const struct vm *vm, const struct host *h)
{
	struct migrate_targets t;
	char why[400];

	findings_pass(&d->found, TOPIC_BRIDGES);
	findings_pass(&d->found, TOPIC_STORAGE);
	migrate_audit(&t, d->m, d->probes, vm, h->id);
	for (size_t i = 0; i < t.here.n; i++) {
		const struct migrate_reason *r = &t.here.v[i];

		if (r->weight != MIGRATE_BLOCKS && r->weight != MIGRATE_UNASKED)
			continue;
		/* A tie is intended, and the host's check covers forwarding. */
		if (strcmp(r->code, "tied") == 0 ||
		    strcmp(r->code, "forwarding") == 0)
			continue;
		/* Sharing and snapshots only matter between two hosts. */
		if (t.here.host == h->id ? strcmp(r->code, "not-shared") != 0 &&
			    r->because != BECAUSE_HAS_SNAPSHOT :
					   !placement_objects(why, sizeof why,
					       d->m, vm, h->id, NULL))
			report_device(d, vm, h, r);
	}
	migrate_targets_free(&t);
}

static void
check_definitions(struct doctor *d, const struct vm *vm)
{
	static const struct fault differs = { TOPIC_DEFINITIONS, GRADE_PROBLEM,
		"Run `xendeck def --diff %s`, then `xendeck def --copy %s "
		"--from HOST --to HOST`." };
	struct def_place *v = x_calloc(model_nhosts(d->m), sizeof *v);
	size_t n = def_spread(v, model_nhosts(d->m), d->m, vm);

	for (size_t i = 0; i < n; i++)
		findings_check(&d->found, v[i].how == DEF_DIFFERS, &differs,
		    vm->name, "The hosts have different definitions of %s.",
		    vm->name);
	x_free(v);
}

static void
check_autostart(struct doctor *d, const struct vm *vm)
{
	static const struct fault twice = { TOPIC_XENDOMAINS, GRADE_PROBLEM,
		"Run `xendeck autostart disable %s`." };
	const struct host *h = bootentry_threat(d->m, vm);

	if (h != NULL)
		findings_check(&d->found, true, &twice, vm->name,
		    "%s would start a second copy of %s at boot.", h->name,
		    vm->name);
}

static void
check_backup(struct doctor *d, const struct vm *vm)
{
	static const struct fault failed = { TOPIC_BACKUPS, GRADE_PROBLEM,
		"Run `xendeck backup create %s`. Schedules need xendeck guard, "
		"or `xendeck backup run` from cron." };
	static const struct fault none = { TOPIC_BACKUPS, GRADE_HINT,
		"`xendeck protection` names them, and `xendeck protect VM "
		"--backup daily` adds one." };
	const struct conf *conf = model_conf(d->m);
	const char *cluster = conf->clusters[vm->cluster].name;
	const char *why = backupstate_trouble(d->m, vm);

	if (why != NULL)
		findings_check(&d->found, true, &failed, vm->name, "%s: %s",
		    vm->name, why);
	findings_check(&d->found,
	    conf_find_backup(conf, vm->cluster, vm->name) == NULL, &none,
	    cluster, "Cluster %s has VMs without a backup rule.", cluster);
}

void
doctor_vm(struct doctor *d, const struct vm *vm)
{
	for (uint32_t i = 0; i < model_nhosts(d->m); i++)
		if (is_candidate(d->m, vm, model_host(d->m, i)))
			check_devices(d, vm, model_host(d->m, i));
	check_definitions(d, vm);
	check_autostart(d, vm);
	check_backup(d, vm);
}
