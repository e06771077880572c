/* Unfinished tasks: from a job's steps to the journal's text, and back. */
#include "core/commands/unfinished.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/commands/debtsteps.h"
#include "core/model/current.h"
#include "core/model/devreach.h"
#include "core/model/hoststate.h"
#include "core/protect/remedy.h"

void
unfinished_begin(struct buf *out, const struct request *r,
    const struct conf *conf)
{
	struct arena mem = { NULL };
	const struct stepargs a = stepcodec_read(&mem, r->body);

	buf_printf(out, "the job to %.*s is unfinished on %s\n",
	    (int)strcspn(a.title, "\n"), a.title, conf->hosts[r->host].name);
	STEP_PUT(out, .vm = a.about);
	arena_free(&mem);
}

void
unfinished_put(struct buf *out, const struct request *r,
    const struct conf *conf)
{
	STEP_PUT(out,
	    .recovery.pending =
		ONE_ITEM(pending_step, r->arg2, conf->hosts[r->host].name,
		    r->arg, r->name != NULL ? r->name : "", r->body));
}

static bool
calls_host(const struct stepargs *a, const char *host)
{
	const char *const named[] = { a->host, a->peer, a->source, a->target,
		a->replica.host, a->recovery.defined_on };
	bool found = false;

	for (size_t i = 0; i < sizeof named / sizeof *named; i++)
		found |= str_same(named[i], host);
	for (size_t i = 0; i < a->peers.n; i++)
		found |= str_same(a->peers.v[i], host);
	for (size_t i = 0; i < a->recovery.renames.n; i++)
		found |= str_same(a->recovery.renames.v[i].host, host);
	return found;
}

bool
unfinished_needs_host(const struct notice *n, const char *host)
{
	struct arena mem = { NULL };
	const struct recovery_args a =
	    stepcodec_read(&mem, unfinished_lines(n)).recovery;
	bool found = false;

	for (size_t i = 0; !found && i < a.pending.n; i++) {
		const struct stepargs step =
		    stepcodec_read(&mem, a.pending.v[i].body);

		found = str_same(a.pending.v[i].host, host) ||
		    calls_host(&step, host);
	}
	arena_free(&mem);
	return found;
}

static int
refuse(const struct notice *n, struct err *err)
{
	return err_set(err, ERR_REFUSED, "%.*s; run: xendeck volume repair",
	    (int)strcspn(n->text, "\n"), n->text);
}

/* Whether the VM has gone on from a replica, or can only do so, and nothing can
 * start it on that host's disks. */
static bool
has_left_host(const struct model *m, const struct vm *vm, uint32_t host)
{
	const struct hostcopy *top = current_newest(m, vm);

	if (current_holder(m, vm) != host)
		return top != NULL && top->r.role == COPYRECORD_CURRENT &&
		    top->host != host && !top->r.moved &&
		    str_same(top->r.source, model_host(m, host)->name);
	if (model_host(m, host)->health == HOST_LIVE)
		return false;
	FOR_EACH_HOST (h, m)
		if (h->id != host && h->cluster == vm->cluster &&
		    devreach_is_shared(m, vm, host, h->id))
			return false;
	return true;
}

/* Whether the step only takes renames back on a host that the VM has left. */
static bool
is_about_old_disks(const struct model *m, const struct notice *n,
    const struct pending_step *step, struct arena *mem)
{
	const struct stepargs a = stepcodec_read(mem, step->body);
	const struct vm *vm =
	    model_find_vm(m, n->cluster, &(struct uuid){ { 0 } }, step->holds);
	uint32_t host = conf_find_host(model_conf(m), step->host);

	for (size_t i = 0; i < a.recovery.renames.n; i++)
		if (!str_same(a.recovery.renames.v[i].host, step->host))
			return false;
	return a.recovery.renames.n > 0 && vm != NULL && host != CONF_NO_HOST &&
	    has_left_host(m, vm, host);
}

static bool
holds_vm(const struct model *m, const struct notice *n, const char *vm)
{
	struct arena mem = { NULL };
	const struct recovery_args a =
	    stepcodec_read(&mem, unfinished_lines(n)).recovery;
	bool found = false;

	for (size_t i = 0; i < a.pending.n; i++)
		found |= strcmp(a.pending.v[i].holds, vm) == 0 &&
		    !is_about_old_disks(m, n, &a.pending.v[i], &mem);
	arena_free(&mem);
	return found;
}

static int
refuse_debt(const struct hostdebt *x, const struct model *m, struct err *err)
{
	const struct debt *d = &x->d;
	const struct vm *vm = debtindex_vm(m, x);
	char name[OBS_NAME_MAX + 1];
	/* The job may have set its definition aside. */
	const struct vm undefined = {
		.cluster = x->cluster, .name = name, .state = VM_DORMANT
	};
	const struct remedy repair = { REMEDY_REPAIR,
		.vm = vm != NULL ? vm : &undefined };

	snprintf(name, sizeof name, "%s", d->vm);
	if (debtindex_state(m, x) == DEBT_HELD)
		return remedy_refuse(err, repair, m,
		    "the job to %.150s is at work on %.64s, from the machine "
		    "%.64s. If that job has died, wait %d s and",
		    d->title, d->vm, d->machine, DEBT_LEASE_MS / 1000);
	if (debtindex_runs_mixed(m, x))
		return remedy_refuse(err,
		    (struct remedy){ REMEDY_KILL_TO_RESTORE, .vm = vm }, m,
		    "%.64s runs on disks that the job to %.150s has changed "
		    "only in part; first",
		    d->vm, d->title);
	if (d->disks == DEBT_MIXED && d->rest[0] == '\0')
		return err_set(err, ERR_REFUSED,
		    "the job to %.150s has overwritten only a part of the "
		    "disks; "
		    "restore %.64s again. For the command, run: xendeck status",
		    d->title, d->vm);
	return remedy_refuse(err, repair, m,
	    "the job to %.150s has changed only some disks;", d->title);
}

/* A report may be some seconds old, so a VM that runs is held only by mixed
 * disks. A failover of whole disks does not wait until a job is known to be
 * dead. */
static bool
debt_holds_vm(const struct hostdebt *x, bool mends, const struct model *m)
{
	const struct vm *vm = debtindex_vm(m, x);
	const uint32_t host = debtindex_host(m, x, x->d.host);

	if (debtindex_runs_mixed(m, x))
		return !mends;
	if (x->is_ours || x->d.state == DEBT_PAID ||
	    (vm != NULL && vm->ncopies > 0 && !model_vm_stale(m, vm)) ||
	    (vm != NULL && host != MODEL_NONE && has_left_host(m, vm, host)))
		return false;
	return (debtindex_state(m, x) == DEBT_HELD &&
		   (x->d.disks != DEBT_WHOLE ||
		       hoststate_are_all_live(m, x->cluster))) ||
	    x->d.disks == DEBT_UNSETTLED ||
	    (x->d.disks == DEBT_MIXED && !mends);
}

static int
check(const struct model *m, uint32_t cluster, const char *vm, bool mends,
    struct err *err)
{
	const struct hostdebt *x;

	for (const struct notice *n = NULL;
	     (n = notice_next(m, NOTICE_UNFINISHED, n)) != NULL;)
		if (n->cluster == cluster && holds_vm(m, n, vm))
			return refuse(n, err);
	for (size_t at = 0; (x = debtindex_next(m, &at)) != NULL;)
		if (x->cluster == cluster && strcmp(x->d.vm, vm) == 0 &&
		    debt_holds_vm(x, mends, m))
			return refuse_debt(x, m, err);
	return 0;
}

int
unfinished_check_vm(const struct model *m, uint32_t cluster, const char *vm,
    struct err *err)
{
	return check(m, cluster, vm, false, err);
}

static bool
mends_disks(const struct request *r)
{
	return r->op == REQ_TASK &&
	    (STEP_HAS(r->body, rewinds) || STEP_HAS(r->body, deletes) ||
		taskstep_of(r)->id == TASKSTEP_COPY_RETIRE);
}

int
unfinished_check_request(const struct model *m, const struct request *r,
    struct err *err)
{
	return check(m, r->cluster, r->name, mends_disks(r), err);
}

bool
unfinished_is_mended_by(const struct plan *p, const struct request *r)
{
	for (const struct step *s = p->steps; s < p->steps + p->n; s++)
		if (s->req.op == REQ_TASK && str_same(s->req.name, r->name) &&
		    (mends_disks(&s->req) ||
			STEP_HAS(s->req.body, recovery.repair)))
			return true;
	return false;
}

static bool
names_path(const struct notice *n, const char *path)
{
	struct arena mem = { NULL };
	const struct recovery_args a =
	    stepcodec_read(&mem, unfinished_lines(n)).recovery;
	bool found = false;

	for (size_t i = 0; i < a.pending.n; i++) {
		const struct recovery_args step =
		    stepcodec_read(&mem, a.pending.v[i].body).recovery;

		for (size_t k = 0; k < step.renames.n; k++)
			found |= strcmp(step.renames.v[k].to[0] != '\0' ?
					 step.renames.v[k].to :
					 step.renames.v[k].back,
				     path) == 0;
	}
	arena_free(&mem);
	return found;
}

int
unfinished_check_path(const struct model *m, const char *path, struct err *err)
{
	for (const struct notice *n = NULL;
	     (n = notice_next(m, NOTICE_UNFINISHED, n)) != NULL;)
		if (names_path(n, path))
			return refuse(n, err);
	return 0;
}

static void
add_pending(struct plan *p, struct request *r, const struct pending_step *s,
    struct arena *mem)
{
	const struct stepargs a = stepcodec_read(mem, s->body);
	char *why = x_asprintf("%s, left over from: %s", s->text, a.title);
	struct buf body = BUF_INIT(BUF_UNLIMITED);

	buf_puts(&body, s->body);
	if (!a.recovery.repair)
		STEP_PUT(&body, .recovery.repair = true);
	r->name = s->holds[0] != '\0' ? x_strdup(s->holds) : NULL;
	r->arg = x_strdup(s->text);
	r->arg2 = x_strdup(s->name);
	r->body = x_strdup(body.p);
	plan_add(p, r, why);
	buf_free(&body);
	x_free(why);
}

int
unfinished_plan(struct plan *p, const struct notice *n, unsigned flags,
    const struct model *m, struct err *err)
{
	struct arena mem = { NULL };
	const struct recovery_args a =
	    stepcodec_read(&mem, unfinished_lines(n)).recovery;
	size_t first = p->n;

	for (size_t i = 0; i < a.pending.n; i++) {
		struct request r;

		request_init(&r, REQ_TASK);
		r.host = conf_find_host(model_conf(m), a.pending.v[i].host);
		r.cluster = n->cluster;
		r.value = strtoll(n->name, NULL, 16);
		r.flags = REQUEST_RECOVERY | REQUEST_ALWAYS | flags;
		if (r.host != CONF_NO_HOST && a.pending.v[i].body[0] != '\0')
			add_pending(p, &r, &a.pending.v[i], &mem);
	}
	arena_free(&mem);
	if (p->n - first == a.pending.n)
		return 0;
	plan_cut(p, first);
	return err_set(err, ERR_FAILED,
	    "%.*s, which is not in this configuration",
	    (int)strcspn(n->text, "\n"), n->text);
}

int
unfinished_plan_debts(struct plan *p, uint32_t cluster, const char *vm,
    const struct model *m, struct err *err)
{
	struct arena mem = { NULL };
	const struct hostdebt *x;
	struct notice n;
	int rc = 0;

	for (size_t at = 0; rc == 0 && (x = debtindex_next(m, &at)) != NULL;)
		if ((vm == NULL ||
			(x->cluster == cluster && strcmp(x->d.vm, vm) == 0)) &&
		    debtindex_state(m, x) != DEBT_HELD &&
		    x->d.state != DEBT_PAID &&
		    debtsteps_unfinished(&n, &mem, x, m))
			rc = unfinished_plan(p, &n, 0, m, err);
	arena_free(&mem);
	return rc;
}
