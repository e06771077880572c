/* A host leaves only when no VM depends on it: nothing looks there afterwards.
 */
#include "core/hosts/leaving.h"

#include "core/base/globs.h"
#include "core/commands/task.h"
#include "core/config/confinherit.h"
#include "core/config/confkey.h"
#include "core/model/bootentry.h"
#include "core/model/current.h"
#include "core/model/defdiff.h"
#include "core/model/devreach.h"
#include "core/model/hostoff.h"
#include "core/model/lost.h"
#include "core/model/mirror.h"
#include "core/model/pacemaker.h"
#include "core/model/unread.h"
#include "core/protect/remedy.h"
#include "core/protect/replicaduty.h"

static bool
is_peer(const struct host *peer, const struct host *h)
{
	return peer != h && peer->cluster == h->cluster;
}

static bool
has_side(const struct host *h, const struct vm *vm, const struct model *m)
{
	char path[DISK_PATH_MAX];
	struct mirror_side s;

	for (size_t at = 0; mirror_next_disk(path, mirror_def(m, vm), &at);)
		if (mirror_side(&s, m, h->id, path) && s.ours)
			return true;
	return false;
}

/* with_dead: the hosts that are down leave too. */
static bool
can_do_without(const struct vm *vm, const struct host *h, bool with_dead,
    const struct model *m)
{
	const struct hostcopy *top = current_newest(m, vm);
	uint32_t origin = devreach_origin(m, vm);

	if (hostoff_is(m, h) &&
	    ((lost_is(m, vm) && lost_has_way_back(m, vm)) ||
		(top != NULL && top->r.role == COPYRECORD_GONE)))
		return true;
	if (vm->ncopies > 0 && vm->host != h->id)
		return true;
	if (current_holder(m, vm) == h->id)
		return false;
	if (def_of_vm(m, vm, h->id) == NULL)
		return true;
	for (uint32_t i = 0; i < model_nhosts(m); i++)
		if (is_peer(model_host(m, i), h) &&
		    (!with_dead || model_host(m, i)->health == HOST_LIVE) &&
		    def_of_vm(m, vm, i) != NULL &&
		    (i == origin || devreach_is_safe(m, vm, i, NULL)))
			return true;
	return false;
}

static int
check_vm(const struct vm *vm, const struct host *h, bool with_dead,
    const struct model *m, struct err *err)
{
	const char *entry = bootentry_find(m, h->id, vm->name);

	if (!hostoff_is(m, h) && has_side(h, vm, m))
		return remedy_refuse(err,
		    (struct remedy){ REMEDY_END_MIRROR, .vm = vm }, m,
		    "%s has a side of the mirror of %s. End the mirror first:",
		    h->name, vm->name);
	if (!can_do_without(vm, h, with_dead, m))
		return err_set(err, ERR_REFUSED,
		    "%s still needs its disks or its definition on %s; move "
		    "that VM away, or delete it",
		    vm->name, h->name);
	if (entry != NULL && !hostoff_is(m, h))
		return err_set(err, ERR_REFUSED,
		    "%s would start a second copy of %s at boot; remove %s "
		    "there",
		    h->name, vm->name, entry);
	if (h->health == HOST_LIVE && replicaduty_time_ms(m, vm, h->id) != 0)
		return err_set(err, ERR_REFUSED,
		    "%s has a replica of %s. First run: xendeck replica delete "
		    "%s --on %s",
		    h->name, vm->name, vm->name, h->name);
	return 0;
}

/* Only a host that is down itself may leave while another is, or two dead hosts
 * would hold each other. See leaving_check_group. */
static int
check_peers(const struct host *h, const struct model *m, struct err *err)
{
	size_t reachable = 0;

	FOR_EACH_HOST (peer, m) {
		if (!is_peer(peer, h) ||
		    (notice_host_is_down(m, peer) && h->health != HOST_LIVE))
			continue;
		if (peer->health != HOST_LIVE)
			return err_set(err, ERR_UNREACHABLE,
			    "%s is unreachable, and would keep the key of %s. "
			    "Bring it back, or remove it first",
			    peer->name, h->name);
		reachable++;
	}
	if (reachable == 0)
		return err_set(err, ERR_REFUSED,
		    "%s is the last host of its cluster", h->name);
	return 0;
}

static int
check_host(const struct host *h, bool with_dead, const struct model *m,
    struct err *err)
{
	if (h->health == HOST_LIVE && model_defs(m, h->id) == NULL &&
	    !conf_is_server(model_conf(m), h->id))
		return err_set(err, ERR_UNREACHABLE,
		    "%s has not sent its guest files yet", h->name);
	if (h->health == HOST_LIVE && unread_check(m, h->id, err) != 0)
		return -1;
	for (size_t i = 0; i < model_nvms(m); i++)
		if (model_vm_at(m, i)->cluster == h->cluster &&
		    check_vm(model_vm_at(m, i), h, with_dead, m, err) != 0)
			return -1;
	return 0;
}

static bool
has_shared_disks(const struct vm *vm, const struct host *h,
    const struct model *m)
{
	FOR_EACH_HOST (peer, m)
		if (is_peer(peer, h) &&
		    devreach_is_shared(m, vm, h->id, peer->id))
			return true;
	return false;
}

/* A plain evacuation leaves the VMs with local disks behind. */
static struct remedy
remedy_for_vms(const struct host *h, const struct model *m)
{
	FOR_EACH_VM (vm, m)
		if (vm_copy_on(vm, h->id) != NULL &&
		    !has_shared_disks(vm, h, m))
			return (struct remedy){ REMEDY_EVACUATE_DISKS,
				.host = h };
	return (struct remedy){ REMEDY_EVACUATE, .host = h };
}

static int
check_idle(const struct host *h, const struct model *m, struct err *err)
{
	if (notice_host_is_down(m, h))
		return 0;
	if (h->health != HOST_LIVE)
		return remedy_refuse(err, remedy_for_unproven(m, h), m,
		    "%s is unreachable, and may run VMs; first", h->name);
	if (h->ncopies > 0)
		return remedy_refuse(err, remedy_for_vms(h, m), m,
		    "%s has VMs; first", h->name);
	return 0;
}

int
leaving_check(const struct host *h, const struct model *m, struct err *err)
{
	return check_idle(h, m, err) == 0 ? check_host(h, false, m, err) : -1;
}

int
leaving_check_rules(const struct host *h, const struct conf *conf,
    struct err *err)
{
	char key[CONFKEY_TEXT];
	struct confkey k;

	for (size_t i = 0; i < conf->nreplicas; i++) {
		if (!globs_match(conf->replicas[i].to, h->name) ||
		    confinherit_takes(CONF_REPLICA, &conf->replicas[i],
			conf_find_setting(CONF_REPLICA, "to")))
			continue;
		confkey_entry_at(&k, conf, confkey_kind(CONF_REPLICA), i);
		return err_set(err, ERR_CONF,
		    "a rule sends replicas to %s. First name other hosts, or "
		    "none: xendeck config set '%s.to' 'HOST...'",
		    h->name, confkey_text(key, &k));
	}
	return 0;
}

static bool
is_under_ha(const struct host *h, const struct model *m)
{
	return h->cluster == conf_ha_cluster(model_conf(m));
}

static int
check_in_cluster(const struct host *h, const struct model *m, struct err *err)
{
	if (check_idle(h, m, err) != 0 || check_peers(h, m, err) != 0 ||
	    check_host(h, !is_under_ha(h, m), m, err) != 0)
		return -1;
	if (pacemaker_is_declared(m, h->cluster))
		return err_set(err, ERR_REFUSED,
		    "Pacemaker could start VMs on %s. Remove that node, then "
		    "run: xendeck config unset host.%s",
		    h->name, h->name);
	return 0;
}

static bool
is_among(const struct host *h, const uint32_t *hosts, size_t n)
{
	for (size_t i = 0; i < n; i++)
		if (hosts[i] == h->id)
			return true;
	return false;
}

static int
refuse_kept_key(const struct host *keeper, const struct host *h,
    const struct model *m, struct err *err)
{
	struct buf dead = BUF_INIT(BUF_UNLIMITED);

	FOR_EACH_HOST (other, m)
		if (other->cluster == h->cluster && other->health != HOST_LIVE)
			buf_printf(&dead, " %s", other->name);
	err_set(err, ERR_UNREACHABLE,
	    "%s is down, and would keep the key of %s. Bring it back. If it is "
	    "gone for good, run: xendeck host remove%s",
	    keeper->name, h->name, dead.p);
	buf_free(&dead);
	return -1;
}

int
leaving_check_group(const uint32_t *hosts, size_t n, const struct model *m,
    struct err *err)
{
	const struct host *first = model_host(m, hosts[0]);

	for (size_t i = 0; n > 1 && i < n; i++) {
		const struct host *h = model_host(m, hosts[i]);

		if (h->health == HOST_LIVE || h->cluster != first->cluster ||
		    is_under_ha(h, m) || is_among(h, hosts, i))
			return err_set(err, ERR_REFUSED,
			    "only different dead hosts of one cluster without "
			    "ha enable can leave together; remove %s by itself",
			    h->name);
	}
	for (size_t i = 0; i < n; i++)
		if (check_in_cluster(model_host(m, hosts[i]), m, err) != 0)
			return -1;
	FOR_EACH_HOST (peer, m)
		if (is_peer(peer, first) && peer->health != HOST_LIVE &&
		    !is_under_ha(first, m) && !is_among(peer, hosts, n))
			return refuse_kept_key(peer, first, m, err);
	return 0;
}

void
leaving_plan(struct plan *p, const struct host *h, const struct model *m)
{
	struct task_step *s;
	struct task t;

	task_init(&t, p, model_conf(m), h->id);
	if (h->health == HOST_LIVE) {
		s = task_step(&t, TASK_PREPARE, TASKSTEP_HA_SETUP,
		    "delete any settings and passwords from ha enable");
		STEP_PUT(&s->args, .part = "erase");
		s = task_step(&t, TASK_PREPARE, TASKSTEP_HOST_REVOKE,
		    "remove the SSH keys of the other hosts");
		for (uint32_t i = 0; i < model_nhosts(m); i++)
			if (is_peer(model_host(m, i), h))
				STEP_PUT(&s->args,
				    .peers = ONE_TEXT(model_host(m, i)->name));
	}
	for (uint32_t i = 0; i < model_nhosts(m); i++) {
		if (!is_peer(model_host(m, i), h) ||
		    model_host(m, i)->health != HOST_LIVE)
			continue;
		s = task_step(&t, TASK_PREPARE, TASKSTEP_HOST_REVOKE,
		    "remove the SSH keys of %s", h->name);
		s->host = i;
		STEP_PUT(&s->args, .peers = ONE_TEXT(h->name));
	}
	task_add(p, &t, "remove the host %s", h->name);
}
