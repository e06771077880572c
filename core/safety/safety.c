/* The rules. They believe what hosts say of themselves and nothing else. A host
 * that does not answer leaves a gap in a proof, which an operator may close by
 * giving his word (REQUEST_SWORN); what a live host shows outranks any word. */
#include "core/safety/safety.h"

#include <string.h>

#include "core/commands/taskstep.h"
#include "core/model/current.h"
#include "core/model/lost.h"
#include "core/protect/drbdside.h"
#include "core/xen/defs.h"
#include "core/model/move_window.h"
#include "core/safety/safety_priv.h"
#include "core/commands/unfinished.h"

/* --- Whether anything may be done at all ---------------------------------- */

int
safety_writable(const struct conf *conf, uint32_t cluster, struct err *err)
{
	if (conf->read_only)
		return err_set(err, ERR_REFUSED, "xendeck is read-only, as set "
		    "by the configuration or --read-only");
	if (cluster >= conf->nclusters)
		return err_set(err, ERR_REFUSED, "there is no such cluster");
	if (conf->clusters[cluster].read_only)
		return err_set(err, ERR_REFUSED, "the cluster %.100s is "
		    "read-only in the configuration",
		    conf->clusters[cluster].name);
	return 0;
}

/* --- A new domain --------------------------------------------------------- */

static int
check_proof(const struct question *q, const struct request *r, struct err *err)
{
	unsigned oath = r->flags & (REQUEST_SWORN | REQUEST_DEAD);

	if (safety_refuse_disks(q, r, err) != 0)
		return -1;
	return oath != 0 ? 0 : safety_refuse_gaps(q, err);
}

/* Whatever the file has become since the plan was made, xl starts that. */
static int
check_definition(const struct model *m, const struct request *r,
    struct err *err)
{
	const struct def *d = r->op != REQ_START || r->arg == NULL ? NULL :
	    defs_at_path(model_defs(m, r->host), r->arg);

	if (d == NULL || safety_same_name(d->name, r->name) ||
	    (!uuid_is_nil(&d->uuid) && uuid_cmp(&d->uuid, &r->uuid) == 0))
		return 0;
	return err_set(err, ERR_REFUSED, "%.200s on %.100s now defines %.100s "
	    "instead of %.100s", d->path, model_host(m, r->host)->name,
	    d->name, r->name);
}

/* Since this was planned, another job may have promoted a copy, or a host may have
 * returned whose records are still on their way. */
static int
check_disks(const struct model *m, const struct request *r, struct err *err)
{
	const struct vm *vm = model_find_vm(m, r->cluster, &r->uuid, r->name);
	uint32_t peer;

	if (vm == NULL || (r->flags & REQUEST_CHOSEN) != 0)
		return 0;
	if ((peer = current_awaited(m, vm)) != MODEL_NONE)
		return err_set(err, ERR_REFUSED, "%.64s has not reported its copies of "
		    "%.64s yet; try again", model_host(m, peer)->name, vm->name);
	/* The proof that follows deals with hosts that are not live. */
	if ((r->flags & REQUEST_SWORN) == 0 &&
	    model_has_fresh_defs(m, current_doubt(m, vm)) &&
	    current_check_doubt(m, vm, err) != 0)
		return -1;
	return current_check_superseded(m, vm, r->host, err);
}

static int
check_new(const struct model *m, const struct request *r, struct mono since,
    struct err *err)
{
	const struct question q = { m, r->cluster, &r->uuid, r->name, since,
		NULL, r->host };
	struct sighting s = safety_find_for(&q, r);

	if (s.copy != NULL)
		return safety_refuse_seen(&q, s, err);
	if (check_definition(m, r, err) != 0 || check_disks(m, r, err) != 0 ||
	    drbdside_check(m, r->host, defs_find(model_defs(m, r->host), &r->uuid,
	    r->name), NULL, err) != 0 ||
	    safety_refuse_return(&q, err) != 0)
		return -1;
	return check_proof(&q, r, err);
}

/* --- A domain that is there ----------------------------------------------- */

static struct sighting
find_domain(const struct model *m, uint32_t host, uint32_t domid)
{
	const struct vm *vm;

	for (size_t at = 0; (vm = mentions_on_host(m, host, &at)) != NULL;)
		for (size_t k = 0; k < vm->ncopies; k++)
			if (vm->copies[k].host == host &&
			    vm->copies[k].domid == domid)
				return (struct sighting){ vm, &vm->copies[k] };
	return (struct sighting){ NULL, NULL };
}

static int
check_guard(const struct model *m, const struct request *r,
    struct sighting *s, struct err *err)
{
	const struct host *h = model_host(m, r->host);

	if (r->boot_id != NULL && h->facts.boot_id != NULL &&
	    strcmp(r->boot_id, h->facts.boot_id) != 0)
		return err_set(err, ERR_REFUSED, "%.100s has rebooted: domain "
		    "%u is now a different domain, or gone", h->name,
		    r->domid);
	*s = find_domain(m, r->host, r->domid);
	if (s->copy == NULL)
		return err_set(err, ERR_REFUSED, "%.100s stopped, restarted or "
		    "left %.100s after the plan was made (domain %u is gone)",
		    r->name, h->name, r->domid);
	if (s->vm->cluster != r->cluster ||
	    uuid_cmp(&s->vm->uuid, &r->uuid) != 0)
		return err_set(err, ERR_REFUSED, "domain %u on %.100s is now "
		    "%.100s instead of %.100s", r->domid, h->name,
		    s->vm->name, r->name);
	return 0;
}

/* What may be done to a VM that runs twice, and to one on its way: nothing that
 * makes either worse. */
static bool
is_first_aid(enum request_op op)
{
	return op == REQ_PAUSE || op == REQ_UNPAUSE || op == REQ_RELEASE ||
	    op == REQ_RESUME || op == REQ_DESTROY;
}

static const char *
host_name(const struct model *m, uint32_t host)
{
	return host == MODEL_NONE ? "another host" : model_host(m, host)->name;
}

/* One of the two can be asked nothing, nor killed: somebody may know that it is no more. */
static int
check_silent_copy(const struct model *m, const struct request *r,
    const struct vm *vm, struct err *err)
{
	if ((r->flags & REQUEST_SWORN) != 0)
		return 0;
	for (size_t i = 0; i < vm->ncopies; i++) {
		const struct host *h = model_host(m, vm->copies[i].host);

		if (h->health != HOST_LIVE)
			return err_set(err, ERR_REFUSED, "%.100s may run on "
			    "%.100s as well, which is unreachable", vm->name,
			    h->name);
	}
	return 0;
}

static int
check_conflict(const struct model *m, const struct request *r,
    const struct vm *vm, struct err *err)
{
	const char *a = host_name(m, vm->host);
	const struct vm *twin;

	switch (vm->conflict) {
	case CONFLICT_NONE:
		return 0;
	case CONFLICT_NAME:
		return r->op != REQ_MIGRATE ? 0 : err_set(err, ERR_REFUSED,
		    "another VM named %.100s runs in its cluster: rename one "
		    "of them first", vm->name);
	case CONFLICT_UUID:
	case CONFLICT_MAYBE:
		break;
	}
	if (is_first_aid(r->op))
		return 0;
	twin = model_twin(m, vm);
	if (vm->conflict == CONFLICT_MAYBE)
		return check_silent_copy(m, r, vm, err) != 0 ? -1 :
		    twin != NULL ? check_silent_copy(m, r, twin, err) : 0;
	/* They may be two VMs after all. */
	if (vm->ncopies == 1 && twin != NULL)
		return r->op == REQ_SHUTDOWN ? 0 : err_set(err, ERR_REFUSED,
		    "%.100s runs on %.100s and %.100s at once: stop one of the "
		    "two; if they are two VMs, write a UUID into the "
		    "definition of each",
		    vm->name, a, host_name(m, twin->host));
	for (size_t i = 0; i < vm->ncopies; i++)
		if (vm->copies[i].host != vm->host)
			return err_set(err, ERR_REFUSED, "%.100s runs on %.100s "
			    "and %.100s at once: kill one of the two first",
			    vm->name, a,
			    host_name(m, vm->copies[i].host));
	return err_set(err, ERR_REFUSED, "%.100s runs twice on %.100s: kill "
	    "one of the two first", vm->name, a);
}

static int
check_moving(const struct model *m, const struct request *r,
    const struct sighting *s, struct err *err)
{
	uint32_t from, to;

	if (s->vm->state != VM_MIGRATING || is_first_aid(r->op) ||
	    (r->op == REQ_RENAME && s->copy->role != COPY_PLAIN))
		return 0;
	vm_route(s->vm, &from, &to);
	return err_set(err, ERR_REFUSED, "%.100s is migrating from %.100s to "
	    "%.100s: wait until it finishes; if it is stuck, repair it",
	    s->vm->name, host_name(m, from), host_name(m, to));
}

/* What a repair destroys is what it was planned for, seen after the step that
 * made sure that xl is not at it any more: else it may be the VM by now, that
 * has arrived. One that waits to run is complete once the source says that it
 * has been sent. */
enum { SURE_MS = 1500 };

static int
check_left(const struct model *m, const struct request *r, struct mono since,
    const struct sighting *s, struct err *err)
{
	const struct vm_copy *c = s->copy;
	const char *host = model_host(m, c->host)->name;
	size_t len;

	if (r->op != REQ_DESTROY || r->arg == NULL)
		return 0;
	if (c->role != copy_role_of(r->arg, &len) ||
	    (c->flags & (DOM_PAUSED | DOM_SHUTDOWN | DOM_DYING)) == 0)
		return err_set(err, ERR_REFUSED, "domain %u of %.100s on "
		    "%.100s is no longer a leftover of a failed migration: "
		    "check where it runs", c->domid, s->vm->name, host);
	for (size_t i = 0; i < s->vm->ncopies; i++) {
		const struct vm_copy *o = &s->vm->copies[i];
		const struct host *h = model_host(m, o->host);

		if (h->health != HOST_LIVE && (r->flags & REQUEST_SWORN) != 0)
			continue;
		if (since.ns != 0 && mono_diff_ms(h->last, since) < SURE_MS)
			return err_set(err, ERR_REFUSED, "%.100s has not "
			    "reported since the check that %.100s is not "
			    "migrating", h->name, s->vm->name);
		if (c->role == COPY_INCOMING && o->role == COPY_MIGRATEDAWAY)
			return err_set(err, ERR_REFUSED, "%.100s has now been "
			    "sent to %.100s completely: run repair again",
			    s->vm->name, host);
	}
	return 0;
}

/* Made paused, and not let run since; what a step before has moved there ran until
 * then. */
static bool
is_first_run(const struct request *r, struct mono since,
    const struct vm_copy *c)
{
	return r->op == REQ_UNPAUSE && c->role == COPY_PLAIN &&
	    since.ns == 0 && !c->ran && c->cpu_ns <= 0;
}

/* Only one copy is ever let run: with another one anywhere, or where a half
 * migration's other end cannot be seen, this is no plain unpausing. */
static int
check_unpause(const struct model *m, const struct request *r,
    struct mono since, const struct sighting *s, struct err *err)
{
	const struct question q = { m, r->cluster, &r->uuid, s->vm->name,
		since, s->copy, r->host };
	struct sighting other = safety_find(&q);

	/* What an operator has paused he may let go on while a host is silent;
	 * not so what a broken migration has left. */
	if (r->op == REQ_UNPAUSE && r->arg == NULL && s->copy->role == COPY_PLAIN &&
	    !is_first_run(r, since, s->copy) && safety_is_alone(&q))
		return 0;
	if (other.copy != NULL && other.vm != s->vm)
		return safety_refuse_seen(&q, other, err);
	if (other.copy != NULL)
		return err_set(err, ERR_REFUSED, "%.100s has another copy, "
		    "domain %u on %.100s%s: at most one may run, repair it",
		    s->vm->name, other.copy->domid,
		    host_name(m, other.copy->host), safety_copy_state(other.copy));
	if (is_first_run(r, since, s->copy))
		return check_disks(m, r, err) != 0 ? -1 : check_proof(&q, r, err);
	return (r->flags & REQUEST_SWORN) != 0 ? 0 : safety_refuse_gaps(&q, err);
}

/* What was just made has never run, and does so only when every other host has
 * been heard since and has none: whoever else starts it looks as well, so that
 * of two the later one sees the earlier one. */
static int
check_release(const struct model *m, const struct request *r,
    struct mono since, const struct sighting *s, struct err *err)
{
	const struct question q = { m, r->cluster, &s->vm->uuid, r->name,
		since, s->copy, r->host };
	struct sighting other = safety_find_for(&q, r);

	if ((r->flags & REQUEST_UNDO) != 0)
		return (s->copy->flags & DOM_PAUSED) != 0 ? 0 : err_set(err,
		    ERR_REFUSED, "%.100s was unpaused there: at most one copy "
		    "may run, check where it runs", r->name);
	if (other.copy != NULL)
		return err_set(err, ERR_REFUSED, "%.100s has %.100s as well, "
		    "domain %u%s", host_name(m, other.copy->host), r->name,
		    other.copy->domid, safety_copy_state(other.copy));
	if (check_disks(m, r, err) != 0 || safety_refuse_return(&q, err) != 0)
		return -1;
	return check_proof(&q, r, err);
}

/* By what the hosts say of themselves: their names here are this
 * configuration's. */
static bool
goes_first(const struct model *m, uint32_t a, uint32_t b)
{
	const char *x = model_host(m, a)->facts.boot_id;
	const char *y = model_host(m, b)->facts.boot_id;

	return x != NULL && y != NULL && strcmp(x, y) < 0;
}

bool
safety_yields(const struct model *m, const struct request *r)
{
	const struct sighting s = find_domain(m, r->host, r->domid);
	const struct question q = { m, r->cluster, &r->uuid, r->name,
		MONO_ZERO, s.copy, r->host };
	const struct sighting other = safety_find_for(&q, r);

	return s.copy != NULL && other.copy != NULL &&
	    (other.copy->role != COPY_PLAIN ||
	    (other.copy->flags & DOM_PAUSED) == 0 ||
	    !goes_first(m, r->host, other.copy->host));
}

/* A name is one VM's in the whole cluster. */
static int
check_rename(const struct model *m, const struct request *r,
    const struct vm *self, struct err *err)
{
	FOR_EACH_VM (vm, m)
		if (vm != self && vm->cluster == r->cluster &&
		    r->arg != NULL && strcmp(vm->name, r->arg) == 0)
			return err_set(err, ERR_REFUSED, "a VM named %.100s "
			    "already exists, %s %.100s", vm->name,
			    vm->ncopies > 0 ? "on" : "defined on",
			    host_name(m, vm->host));
	return 0;
}

static int
check_target(const struct model *m, const struct request *r,
    const struct sighting *s, struct err *err)
{
	const struct host *to;

	if (r->to >= model_nhosts(m))
		return err_set(err, ERR_REFUSED, "missing target host for "
		    "%.100s", s->vm->name);
	to = model_host(m, r->to);
	if (r->to == r->host)
		return err_set(err, ERR_REFUSED, "%.100s is already on %.100s",
		    s->vm->name, to->name);
	if (to->cluster != r->cluster)
		return err_set(err, ERR_REFUSED, "%.100s is not in the same "
		    "cluster as %.100s", to->name, s->vm->name);
	if (to->health != HOST_LIVE)
		return err_set(err, ERR_UNREACHABLE, "%.100s is not reporting "
		    "(%s): it cannot receive VMs", to->name,
		    host_health_name(to->health));
	return 0;
}

static int
check_domain(const struct model *m, const struct request *r,
    struct mono since, struct err *err)
{
	struct sighting s = { NULL, NULL };

	if (r->domid == REQUEST_LATER_DOMID)
		return 0; /* it is asked again when that is known */
	if (check_guard(m, r, &s, err) != 0 ||
	    check_conflict(m, r, s.vm, err) != 0 ||
	    check_moving(m, r, &s, err) != 0)
		return -1;
	if (r->op == REQ_DESTROY)
		return check_left(m, r, since, &s, err);
	if (r->op == REQ_UNPAUSE || r->op == REQ_RESUME)
		return check_unpause(m, r, since, &s, err);
	if (r->op == REQ_RELEASE)
		return check_release(m, r, since, &s, err);
	if (r->op == REQ_DISK_ATTACH)
		return safety_refuse_attach(m, r, err);
	if (r->op == REQ_RENAME)
		return check_rename(m, r, s.vm, err);
	if (r->op == REQ_MIGRATE)
		return check_target(m, r, &s, err);
	return 0;
}

/* --- All of them ---------------------------------------------------------- */

static bool
is_of_vm(enum request_op op)
{
	return op >= REQ_START && op <= REQ_MIGRATE;
}

/* The host may be back by now, or this machine may be the one that is cut off. */
static int
check_fence(const struct model *m, const struct host *h, struct err *err)
{
	if (h->health == HOST_LIVE || h->health == HOST_REFUSED)
		return err_set(err, ERR_FAILED, "%.100s is reachable again",
		    h->name);
	for (uint32_t i = 0; h->health != HOST_WAITING && i < model_nhosts(m); i++)
		if (model_host(m, i)->cluster == h->cluster &&
		    model_host(m, i)->health == HOST_LIVE)
			return 0;
	return err_set(err, ERR_UNREACHABLE, "the state of its cluster is unknown");
}

static int
check(const struct model *m, const struct request *r, struct mono since,
    bool is_mended, struct err *err)
{
	const struct host *h;

	if (r->host >= model_nhosts(m))
		return err_set(err, ERR_REFUSED, "there is no such host");
	h = model_host(m, r->host);
	/* Its host checks for users. A new read_only must not leave a VM frozen. */
	if ((r->flags & REQUEST_RECOVERY) != 0)
		return safety_check_libvirt(m, r, err);
	if (safety_writable(model_conf(m), h->cluster, err) != 0 ||
	    safety_check_libvirt(m, r, err) != 0)
		return -1;
	if ((r->op == REQ_TASK || r->op == REQ_START || r->op == REQ_RESTORE) &&
	    r->name != NULL && !is_mended &&
	    unfinished_check_request(m, r, err) != 0)
		return -1;
	/* A task that names a VM works on its disks, which must be at rest. */
	for (size_t i = 0; r->op == REQ_TASK && r->name != NULL &&
	    i < model_nvms(m); i++) {
		const struct vm *vm = model_vm_at(m, i);

		if (vm->cluster == r->cluster && vm->ncopies > 0 &&
		    strcmp(vm->name, r->name) == 0 &&
		    !(taskstep_of(r)->id == TASKSTEP_COPY_RETIRE && lost_is(m, vm)))
			return err_set(err, ERR_REFUSED, "%.100s is running", r->name);
	}
	if (r->op == REQ_DEF_WRITE && (r->flags & REQUEST_NEW_VM) != 0 &&
	    safety_check_addresses(m, r, err) != 0)
		return -1;
	if (request_is_local(r) && r->op != REQ_MIGRATE)
		return (r->flags & REQUEST_DEAD) != 0 ? check_fence(m, h, err) : 0;
	if (h->health != HOST_LIVE)
		return err_set(err, ERR_UNREACHABLE, "%.100s is not reporting "
		    "(%s): nothing can be done there", h->name,
		    host_health_name(h->health));
	if (!is_of_vm(r->op))
		return 0;
	if (r->name == NULL || r->cluster != h->cluster)
		return err_set(err, ERR_REFUSED, "%.100s is not in the same "
		    "cluster as %.100s", h->name, r->name != NULL ? r->name :
		    "the target");
	if (safety_check_manager(m, r, err) != 0 ||
	    safety_refuse_names(m, h, err) != 0)
		return -1;
	if (r->op == REQ_START || r->op == REQ_RESTORE)
		return check_new(m, r, since, err);
	return move_window_check(m, r, err) != 0 ? -1 :
	    check_domain(m, r, since, err);
}

int
safety_check(const struct model *m, const struct request *r,
    struct mono since, struct err *err)
{
	return check(m, r, since, false, err);
}

int
safety_check_planned(const struct model *m, const struct plan *p,
    const struct request *r, struct err *err)
{
	return check(m, r, MONO_ZERO, r->op == REQ_START &&
	    unfinished_check_request(m, r, NULL) != 0 &&
	    unfinished_is_mended_by(p, r), err);
}
