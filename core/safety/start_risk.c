/* Declares the risks of starting a VM that was saved, or that is a plain copy
 * of another. The journal knows only xendeck's own starts. xl's logs show those
 * of xendomains and of plain xl. */
#include "core/safety/start_risk.h"

#include <string.h>
#include <strings.h>

#include "core/base/str.h"
#include "core/model/crash.h"
#include "core/model/defdiff.h"
#include "core/model/notice.h"
#include "core/model/wanted.h"
#include "core/xen/defread.h"
#include "core/xen/xlcfg.h"

/* xl logs the end of a saved domain at about the time that the save ends. */
enum { SLACK_MS = 5000 };

/* --- Saved memory --- */

static const struct notice *
last_save(const struct model *m, const struct vm *vm)
{
	return notice_find(m, NOTICE_SAVED, vm->cluster, vm->name);
}

bool
start_risk_ran_since_save(const struct model *m, const struct vm *vm)
{
	const struct notice *save = last_save(m, vm);
	int64_t ran_ms = crash_last_logged_ms(m, vm), seen_ms;

	if (vm->end.host != MODEL_NONE) {
		seen_ms =
		    model_wall_ms(m) - mono_diff_ms(model_now(m), vm->end.seen);
		ran_ms = seen_ms > ran_ms ? seen_ms : ran_ms;
	}
	return save != NULL && ran_ms > notice_at_ms(save) + SLACK_MS;
}

/* Whether a run of the VM would show in the logs. Only xendeck starts a
 * simulated VM. */
static bool
has_logs(const struct model *m, const struct vm *vm)
{
	FOR_EACH_HOST (h, m)
		if (h->cluster == vm->cluster && h->health != HOST_LIVE)
			return false;
	return model_conf(m)->simulated || crash_last_logged_ms(m, vm) > 0;
}

/* Why its disks may be newer than that file; or NULL. */
static const char *
why_stale(const struct model *m, const struct vm *vm, const char *path)
{
	const struct notice *save = last_save(m, vm);

	if (save == NULL || !str_same(save->text, path))
		return "that is not its last known state";
	if (start_risk_ran_since_save(m, vm))
		return "it has run since";
	return has_logs(m, vm) ? NULL :
				 "xl's logs are not readable on every host";
}

static void
judge_restore(struct risks *out, const struct request *r, const struct vm *vm,
    const struct model *m)
{
	const char *why = why_stale(m, vm, r->arg);

	if (why != NULL)
		risks_add(out, RISK_STALE,
		    "the disks of %.64s may be newer than %.150s, since %s. "
		    "Old memory would corrupt them",
		    vm->name, r->arg, why);
}

/* A file on a dead host cannot be resumed anyway. */
static void
judge_saved(struct risks *out, const struct request *r, const struct vm *vm,
    const struct model *m)
{
	const struct notice *save = last_save(m, vm);
	uint32_t host;

	if (save == NULL || start_risk_ran_since_save(m, vm))
		return;
	host = crash_last_run(m, vm).host;
	if ((r->flags & REQUEST_SWORN) == 0 ||
	    (host != MODEL_NONE && model_host_live(m, host)))
		risks_add(out, RISK_UNWRITTEN,
		    "%.64s was saved to %.150s, and a start loses that memory. "
		    "To resume it, run: xendeck restore %.64s",
		    vm->name, save->text, vm->name);
}

/* --- Copies --- */

/* A VM that a plan starts. */
struct starter {
	const struct vm *vm; /* NULL: the plan makes it */
	const char *name;
	uint32_t cluster;
	const char *original; /* the name in its mark; or NULL */
};

/* The name in its mark; or NULL. Without a NIC, a copy disturbs no other VM. */
static const char *
mark_of(struct arena *a, const struct def *d)
{
	struct xlcfg cfg;

	if (d == NULL || d->nnics == 0 ||
	    strstr(d->text, START_RISK_TWIN_OF) == NULL)
		return NULL;
	xlcfg_read(&cfg, a, d->text, d->len);
	return xlcfg_string(&cfg, START_RISK_TWIN_OF);
}

static const char *
original_of(struct arena *a, const struct model *m, const struct vm *vm)
{
	return mark_of(a, def_of_vm(m, vm, MODEL_NONE));
}

/* The same for the definition that the plan writes for that start. */
static const char *
planned_original(struct arena *a, const struct plan *p,
    const struct request *start)
{
	for (size_t i = 0; i < p->n; i++) {
		const struct request *r = &p->steps[i].req;
		struct def d;

		if (r->op != REQ_DEF_WRITE || r->host != start->host ||
		    !str_same(r->arg, start->arg))
			continue;
		def_read(&d, a, r->body, strlen(r->body));
		return mark_of(a, &d);
	}
	return NULL;
}

/* Also after a rename. */
static bool
is_original(const struct model *m, uint32_t cluster, const char *name,
    const char *original)
{
	const struct notice *renamed =
	    notice_find(m, NOTICE_RENAMED, cluster, name);

	return str_same(name, original) ||
	    (renamed != NULL && str_same(renamed->text, original));
}

/* Whether it is that original, or another copy of it. */
static bool
has_identity(struct arena *a, const struct model *m, const struct vm *vm,
    const char *original)
{
	return is_original(m, vm->cluster, vm->name, original) ||
	    str_same(original_of(a, m, vm), original);
}

static bool
is_started(const struct plan *p, const struct vm *vm)
{
	for (size_t i = 0; i < p->n; i++) {
		const struct request *r = &p->steps[i].req;

		if (r->op == REQ_START && r->cluster == vm->cluster &&
		    str_same(r->name, vm->name))
			return true;
	}
	return false;
}

static bool
runs(const struct model *m, const struct vm *vm)
{
	return vm->ncopies > 0 && !model_vm_stale(m, vm);
}

static void
declare_twins(struct plan *p, const char *name, const char *other,
    const char *copy)
{
	risks_add(&p->risks, RISK_TWIN,
	    "%.64s would run beside %.64s, with the same host name and address "
	    "inside. If the copy has its own by now, remove " START_RISK_TWIN_OF
	    " with: xendeck edit %.64s",
	    name, other, copy);
}

static void
judge_copy(struct plan *p, struct arena *a, const struct starter *s,
    const struct model *m)
{
	FOR_EACH_VM (other, m)
		if (other != s->vm && has_identity(a, m, other, s->original) &&
		    (runs(m, other) || is_started(p, other)))
			declare_twins(p, s->name, other->name, s->name);
}

/* If the plan starts a copy too, judge_copy() declares that. */
static void
judge_original(struct plan *p, struct arena *a, const struct starter *s,
    const struct model *m)
{
	FOR_EACH_VM (other, m) {
		const char *original =
		    runs(m, other) ? original_of(a, m, other) : NULL;

		if (original != NULL &&
		    is_original(m, s->cluster, s->name, original))
			declare_twins(p, s->name, other->name, other->name);
	}
}

/* Nothing shows whether a source still runs, so the first start asks. */
static void
judge_twin(struct plan *p, const struct request *r, const struct vm *vm,
    const struct model *m)
{
	struct arena a = { NULL };
	const struct starter s = {
		vm, vm != NULL ? vm->name : r->name, r->cluster,
		vm != NULL ? original_of(&a, m, vm) : planned_original(&a, p, r)
	};

	if (s.original != NULL && !str_same(s.original, START_RISK_SOURCE))
		judge_copy(p, &a, &s, m);
	else if (s.original != NULL &&
	    notice_find(m, NOTICE_STARTED, s.cluster, s.name) == NULL)
		risks_add(&p->risks, RISK_TWIN,
		    "%.64s would start with the addresses of the machine that "
		    "it is a copy of, which may still run",
		    s.name);
	judge_original(p, &a, &s, m);
	arena_free(&a);
}

/* The length of the first address in its ip=; 0 for none, or a word such as
 * "dhcp". A further address may be one that VMs hand over to each other. */
static size_t
own_address(const struct obs_nic *nic)
{
	size_t n = nic->ip != NULL ? strcspn(nic->ip, " /") : 0;

	return n > 0 && strcspn(nic->ip, ".:") < n ? n : 0;
}

static bool
has_address_of(const struct def *d, const struct obs_nic *nic)
{
	size_t n = own_address(nic);

	for (size_t i = 0; d != NULL && i < d->nnics; i++) {
		const struct obs_nic *other = &d->nics[i];

		if (own_address(other) == n &&
		    strncasecmp(other->ip, nic->ip, n) == 0 &&
		    str_same(other->bridge, nic->bridge))
			return true;
	}
	return false;
}

/* A new VM may have got the address while this one was deleted. */
static void
judge_address(struct plan *p, const struct vm *vm, const struct obs_nic *nic,
    const struct model *m)
{
	FOR_EACH_VM (other, m)
		if (other != vm && other->cluster == vm->cluster &&
		    has_address_of(def_of_vm(m, other, MODEL_NONE), nic) &&
		    (runs(m, other) || is_started(p, other)))
			risks_add(&p->risks, RISK_TWIN,
			    "%.64s would run beside %.64s, which has the "
			    "address %.*s too. Change it inside one of them, "
			    "and its ip= with xendeck edit",
			    vm->name, other->name, (int)own_address(nic),
			    nic->ip);
}

static void
judge_addresses(struct plan *p, const struct vm *vm, const struct model *m)
{
	const struct def *d = vm != NULL ? def_of_vm(m, vm, MODEL_NONE) : NULL;

	for (size_t i = 0; d != NULL && i < d->nnics; i++)
		if (own_address(&d->nics[i]) > 0)
			judge_address(p, vm, &d->nics[i], m);
}

/* One that runs, or should, was accepted at its last start. */
static bool
was_accepted(const struct model *m, const struct vm *vm)
{
	return vm != NULL &&
	    (vm->ncopies > 0 || vm->crashed || wanted_is_missing(m, vm));
}

static bool
starts(const struct request *r)
{
	return r->op == REQ_START || r->op == REQ_RESTORE;
}

void
start_risk_of_twins(struct plan *p, const struct model *m)
{
	for (size_t i = 0; i < p->n; i++) {
		const struct request *r = &p->steps[i].req;
		const struct vm *vm;

		if (!starts(r))
			continue;
		vm = model_find_vm(m, r->cluster, &r->uuid, r->name);
		if (was_accepted(m, vm))
			continue;
		judge_twin(p, r, vm, m);
		judge_addresses(p, vm, m);
	}
}

void
start_risk_of_steps(struct plan *p, const struct model *m)
{
	for (size_t i = 0; i < p->n; i++) {
		const struct request *r = &p->steps[i].req;
		const struct vm *vm = starts(r) ?
		    model_find_vm(m, r->cluster, &r->uuid, r->name) :
		    NULL;

		if (vm == NULL)
			continue;
		if (r->op == REQ_RESTORE)
			judge_restore(&p->risks, r, vm, m);
		else if (vm->ncopies == 0)
			judge_saved(&p->risks, r, vm, m);
	}
	start_risk_of_twins(p, m);
}
