/* Doctor's checks of one VM. A running VM must be able to restart on every host
 * that its rules allow, and a dormant one on the host that defines it. */
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "core/actions/comeback.h"
#include "core/actions/migrate_audit.h"
#include "core/actions/placement.h"
#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/doctor/doctor.h"
#include "core/doctor/doctor_fix.h"
#include "core/doctor/doctor_mirror.h"
#include "core/doctor/doctor_sample.h"
#include "core/model/bootentry.h"
#include "core/model/defdiff.h"
#include "core/model/defpending.h"
#include "core/model/devreach.h"
#include "core/model/hoststate.h"
#include "core/model/replication.h"
#include "core/network/vlan.h"
#include "core/pools/diskmove.h"
#include "core/pools/marks.h"
#include "core/pools/vmdisk.h"
#include "core/protect/verdict.h"
#include "core/storage/protect.h"
#include "core/xen/vifspec.h"
#include "core/xen/xlcfg.h"

static const struct fault no_bridge = {
	TOPIC_BRIDGES, GRADE_PROBLEM,
	"Create the bridge on that host, or correct it with `xendeck edit %s`."
};
static const struct fault no_vlan = { TOPIC_BRIDGES, GRADE_PROBLEM,
	"Correct that on the host, or change the NIC with `xendeck edit %s`." };
static const struct fault no_storage = { TOPIC_STORAGE, GRADE_PROBLEM,
	"Make it available on that host, correct it with `xendeck edit %s`, or "
	"limit the VM's hosts with a rule." };
static const struct fault unstartable = { TOPIC_DEFINITIONS, GRADE_PROBLEM,
	"Run `xendeck edit %s`." };
static const struct fault unsynced = { TOPIC_STORAGE, GRADE_PROBLEM,
	"Wait for its resync, or see `xendeck alarms`." };

static bool
suits_replica(const struct model *m, const struct vm *vm)
{
	struct diskmove h = {
		.m = m, .vm = vm, .from = vm->host, .to = MODEL_NONE
	};

	diskmove_list(&h);
	for (size_t i = 0; i < h.n; i++)
		if (!marks_suit(m, h.v[i].from))
			return false;
	return true;
}

/* One finding for the host, which leads from an old server to a new one. */
static void
report_thick(struct doctor *d, const struct host *h)
{
	static const struct fault create = { TOPIC_STORAGE, GRADE_PROBLEM,
		"Create a thin pool with `xendeck host add %s --pool auto`, or "
		"limit the VMs' hosts with a rule." };
	static const struct fault leave = { TOPIC_STORAGE, GRADE_PROBLEM,
		"Move them to another host's thin pool with `xendeck evacuate "
		"%s --with-disks --cold`, then run `xendeck protect --all`." };
	static const struct fault convert = { TOPIC_STORAGE, GRADE_PROBLEM,
		"Move each into the thin pool of %s with `xendeck protect VM "
		"--replica auto --move`." };
	const struct fault *fault = &create;

	FOR_EACH_HOST (other, d->m)
		if (other->cluster == h->cluster && fault != &convert &&
		    protect_pool_for_copies(other->id, d->m) != NULL)
			fault = other == h ? &convert : &leave;
	findings_check(&d->found, true, fault, h->name,
	    "%s has VMs on local thick LVM or files, which can have no replica "
	    "and cannot fail over.",
	    h->name);
}

/* A VM on local disks needs a replica on one host, not on each. */
static void
check_replica(struct doctor *d, const struct vm *vm)
{
	struct replica r;
	struct err why;

	if (!suits_replica(d->m, vm))
		report_thick(d, model_host(d->m, vm->host));
	else if (!replication_newest(&r, d->m, vm))
		doctor_fix_add(d, TOPIC_STORAGE, GRADE_PROBLEM,
		    (struct remedy){ REMEDY_ADD_REPLICA, .vm = vm }, vm->name,
		    "%s has local disks and no replica, so it cannot fail "
		    "over. If that is intended, limit its hosts with a rule.",
		    vm->name);
	else if (devreach_of(d->m, vm, r.host, &why) == DEVREACH_INCOMPLETE)
		doctor_fix_add(d, TOPIC_STORAGE, GRADE_PROBLEM,
		    (struct remedy){ REMEDY_COMPLETE_REPLICA, .vm = vm },
		    vm->name, "%s cannot fail over: %s.", vm->name, why.msg);
}

static const struct fault *
fault_of(const struct migrate_reason *r)
{
	if (strcmp(r->code, "bridge") == 0)
		return &no_bridge;
	if (strcmp(r->code, "definition") == 0 ||
	    strcmp(r->code, "setting") == 0)
		return &unstartable;
	return strcmp(r->code, "vlan") == 0 ? &no_vlan : &no_storage;
}

static void
report_device(struct doctor *d, const struct vm *vm, const struct host *h,
    const struct migrate_reason *r)
{
	const struct fault *fault = fault_of(r);
	const struct fault unknown = { fault->topic, GRADE_UNKNOWN,
		"Run `xendeck doctor --timeout 5m`." };

	if (strcmp(r->code, "local") == 0) {
		check_replica(d, vm);
		return;
	}
	if (r->because == BECAUSE_DRBD_UNSYNCED) {
		findings_check(&d->found, true, &unsynced, vm->name,
		    "The mirror of %s is not in sync, so it can neither "
		    "migrate nor fail over.",
		    vm->name);
		return;
	}
	findings_check(&d->found, r->weight == MIGRATE_BLOCKS, fault, vm->name,
	    "%s", r->text);
	findings_check(&d->found, r->weight == MIGRATE_UNASKED, &unknown,
	    h->name, "Some devices were not checked on %s.", h->name);
}

/* Returns whether it has judged the replica of local disks. */
static bool
check_devices(struct doctor *d, const struct vm *vm, const struct host *h)
{
	struct migrate_targets t;
	bool is_local = false;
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
					       d->m, vm, h->id, NULL)) {
			report_device(d, vm, h, r);
			is_local |= strcmp(r->code, "local") == 0;
		}
	}
	migrate_targets_free(&t);
	return is_local;
}

static void
check_definitions(struct doctor *d, const struct vm *vm)
{
	static const struct fault differs = { TOPIC_DEFINITIONS, GRADE_PROBLEM,
		"Run `xendeck def --diff %s`, then `xendeck def copy %s "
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
check_attached(struct doctor *d, const struct vm *vm)
{
	const struct def *def = def_of_vm(d->m, vm, vm->host);
	struct err why;

	if (def != NULL && def->fault == NULL && !model_vm_stale(d->m, vm) &&
	    !defpending_is(d->m, vm, vm->host) &&
	    comeback_check_devices(d->m, vm, def, &why) != 0)
		findings_check(&d->found, true, &unstartable, vm->name, "%s.",
		    why.msg);
}

/* ZFS pools are not discovered. One finding for each. */
static void
check_pools(struct doctor *d, const struct vm *vm)
{
	static const struct fault undeclared = { TOPIC_STORAGE, GRADE_HINT,
		"Declare it in xendeck.conf: pools = ( { type = \"zfs\"; "
		"location = \"%s\"; } );" };
	const struct def *def = def_of_vm(d->m, vm, vm->host);
	char path[DISK_PATH_MAX];

	if (def == NULL || inventory_of(d->m) == NULL ||
	    inventory_of(d->m)->host_error[vm->host] != NULL)
		return;
	for (size_t i = 0; i < def->ndisks; i++) {
		const char *dataset = path + strlen("/dev/zvol/");

		if (vmdisk_path(path, &def->disks[i], NULL) != 0 ||
		    !str_begins(path, "/dev/zvol/") ||
		    strchr(dataset, '/') == NULL ||
		    pool_of(d->m, vm->host, path) != NULL)
			continue;
		*strrchr(path, '/') = '\0';
		findings_check(&d->found, true, &undeclared, dataset,
		    "The ZFS pool %s is not declared, so its VMs can have no "
		    "snapshots or replicas.",
		    dataset);
	}
}

static void
report_ignored_tag(struct doctor *d, const struct vm *vm, const char *vif)
{
	static const struct fault untagged = { TOPIC_BRIDGES, GRADE_PROBLEM,
		"Correct the vif with `xendeck edit %s`, run `xendeck host add "
		"HOST` for each host, then stop and start the VM." };
	struct buf right = BUF_INIT(BUF_UNLIMITED);
	struct err why;
	bool possible;

	buf_puts(&right, vif);
	possible = vlan_rewrite(&right, d->m, vm->def_host, &why) == 0;
	findings_check(&d->found, true, &untagged, vm->name,
	    "%s is not in its VLAN, as Xen ignores vlan=; %s%s", vm->name,
	    possible ? "the vif must be " : "", possible ? right.p : why.msg);
	buf_free(&right);
}

/* Without a MAC address, only its position identifies a NIC. */
static bool
runs_untagged(const struct vm *vm, const struct obs_nic *defined)
{
	for (size_t i = 0; vm->ncopies > 0 && i < vm->detail.nnics; i++) {
		const struct obs_nic *nic = &vm->detail.nics[i];

		if (defined->mac != NULL && nic->mac != NULL ?
			strcasecmp(defined->mac, nic->mac) == 0 :
			defined->devid == nic->devid)
			return !str_same(defined->bridge, nic->bridge);
	}
	return false;
}

static void
check_tags(struct doctor *d, const struct vm *vm)
{
	const struct def *def =
	    vm->defined ? def_of_vm(d->m, vm, vm->def_host) : NULL;
	const struct xlcfg_setting *vifs;
	struct arena a = { NULL };
	struct xlcfg cfg;

	if (def == NULL)
		return;
	xlcfg_read(&cfg, &a, def->text, def->len);
	vifs = xlcfg_find(&cfg, "vif");
	for (size_t i = 0; vifs != NULL && i < vifs->n; i++)
		if (vlan_is_ignored(vifs->v[i], d->m, vm->def_host))
			report_ignored_tag(d, vm, vifs->v[i]);
	for (size_t i = 0; i < def->nnics; i++)
		if (vifspec_is_tagged(&def->nics[i]) &&
		    runs_untagged(vm, &def->nics[i]))
			doctor_fix_add(d, TOPIC_BRIDGES, GRADE_PROBLEM,
			    (struct remedy){ REMEDY_STOP_AND_START, .vm = vm },
			    vm->name, "%s still runs outside the VLAN %s.",
			    vm->name, def->nics[i].bridge);
	arena_free(&a);
}

static void
check_autostart(struct doctor *d, const struct vm *vm)
{
	const struct host *h = bootentry_threat(d->m, vm);

	if (h != NULL)
		doctor_fix_add(d, TOPIC_XENDOMAINS, GRADE_PROBLEM,
		    (struct remedy){ REMEDY_DISABLE_AUTOSTART, .vm = vm },
		    vm->name, "%s would start a second copy of %s at boot.",
		    h->name, vm->name);
}

static bool
can_be_followed(const struct remedy *r, const struct model *m)
{
	char obstacle[REMEDY_TEXT];

	return (r->host == NULL || r->host->health == HOST_LIVE) &&
	    remedy_obstacle(obstacle, r, m)[0] == '\0';
}

static void
check_backup(struct doctor *d, const struct vm *vm)
{
	static const struct fault none = { TOPIC_BACKUPS, GRADE_HINT,
		"`xendeck protection` names them, and `xendeck protect VM "
		"--backup daily` adds one." };
	static const struct fault near = { TOPIC_BACKUPS, GRADE_HINT,
		"`xendeck protection` names them. Add a store on another "
		"machine with `xendeck store add`." };
	const struct conf *conf = model_conf(d->m);
	const char *cluster = conf->clusters[vm->cluster].name;
	char why[NOTICE_TEXT], text[2 * NOTICE_TEXT];
	struct gap g;

	if (verdict_alarm(&g, GAP_ALARM_BACKUP, d->m, vm)) {
		bool has_guard =
		    notice_find(d->m, NOTICE_GUARD, vm->cluster, "") != NULL;

		snprintf(text, sizeof text, "%s: %s%s", vm->name,
		    gap_text(why, &g, d->m),
		    has_guard || !hoststate_are_all_live(d->m, vm->cluster) ||
			    !can_be_followed(&g.remedy, d->m) ?
			"" :
			". Schedules need guard, or `xendeck backup "
			"run` from cron.");
		doctor_fix_add(d, TOPIC_BACKUPS, GRADE_PROBLEM, g.remedy,
		    vm->name, "%s", text);
	}
	findings_check(&d->found,
	    !vm->is_isolated &&
		conf_find_backup(conf, vm->cluster, vm->name) == NULL,
	    &none, cluster, "Cluster %s has VMs without a backup rule.",
	    cluster);
	verdict_backup(&g, d->m, vm);
	findings_check(&d->found,
	    g.kind == GAP_STORE_AT_HOME || g.kind == GAP_STORE_BESIDE, &near,
	    cluster,
	    "Cluster %s has VMs whose only backups are on their own host or "
	    "share.",
	    cluster);
}

void
doctor_vm(struct doctor *d, const struct vm *vm)
{
	const struct doctor_needs needs = doctor_needs_of(d, vm);
	bool awaits_replica = needs.is_local;

	FOR_EACH_HOST (h, d->m)
		if (doctor_is_candidate(d->m, vm, h) &&
		    (awaits_replica || !doctor_needs_are_met(&needs, h)))
			awaits_replica &= !check_devices(d, vm, h);
	x_free(needs.key);
	check_definitions(d, vm);
	check_attached(d, vm);
	check_pools(d, vm);
	doctor_mirror(d, vm);
	check_tags(d, vm);
	check_autostart(d, vm);
	check_backup(d, vm);
}
