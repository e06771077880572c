/* See onevm.h. Nobody is disturbed by a console that is looked at, so what one
 * host says of its own VM is enough here; the name must mean one VM all the
 * same, as far as anybody has answered. */
#include "tui/cmd/vm/onevm.h"

#include "core/model/hoststate.h"
#include "tui/term/loop.h"
#include "tui/session/target.h"
#include "tui/session/waiting.h"
#include "tui/cli/verb.h"

enum { GRACE_MS = 1500 };

static bool
runs_here(const struct model *m, const struct vm *vm)
{
	const struct vm_copy *c = vm != NULL ? vm_main(vm) : NULL;

	return c != NULL && vm->state != VM_GONE &&
	    vm->state != VM_DORMANT &&
	    model_host(m, c->host)->health == HOST_LIVE;
}

/* NULL, with *err where it is ambiguous or not there. */
static const struct vm *
meant(const struct session *s, const char *word, struct err *err)
{
	struct targets t = { 0 };
	const struct vm *vm = NULL;
	bool many = false;

	*err = (struct err){ 0 };
	if (targets_add(&t, s->model, word, &many, err) == 0 && t.n == 1)
		vm = model_vm(s->model, t.v[0]);
	else if (err->kind == ERR_NONE)
		err_set(err, ERR_USAGE, "'%.200s' matches %zu VMs: expected "
		    "one", word, t.n);
	targets_free(&t);
	return vm;
}

static const struct vm *
gather(struct session *s, const char *word, int64_t timeout_ms,
    struct err *err)
{
	struct mono end = MONO_NEVER;
	const struct vm *vm = meant(s, word, err);
	struct waiting w;

	waiting_begin(&w, s, timeout_ms);
	while (mono_before(loop_now(), end) && waiting_for_hosts(&w,
	    runs_here(s->model, vm) ? NEED_WORD : NEED_DEFS, end)) {
		vm = meant(s, word, err);
		if (runs_here(s->model, vm))
			mono_lower(&end, mono_add_ms(loop_now(), GRACE_MS));
	}
	waiting_end(&w);
	return meant(s, word, err);
}

/* What is missing matters to who did not find what was wanted, and only then. */
static int
fail(const struct session *s, const struct err *err)
{
	size_t missing = session_complain(s);
	int rc = verb_fail(err);

	return missing > 0 && rc == ERR_FAILED ? ERR_UNREACHABLE : rc;
}

static int
find(struct session *s, const char *word, int64_t timeout_ms, bool any,
    const struct vm **vm)
{
	struct err err = { 0 };
	const struct vm_copy *c;

	*vm = gather(s, word, timeout_ms, &err);
	if (*vm == NULL)
		return fail(s, &err);
	if (runs_here(s->model, *vm))
		return 0;
	if (any && (*vm)->ncopies == 0) {
		if (!s->conf.sim.demo) /* the journal has its former name */
			wiring_maintenance(&s->conf, s->model, &err);
		session_complain(s); /* such a host may have a later log */
		return 0;
	}
	c = vm_main(*vm);
	if (c != NULL && (*vm)->state != VM_GONE && (*vm)->state != VM_DORMANT)
		err_set(&err, ERR_UNREACHABLE, "%.200s was last seen on %s, "
		    "which is %s", (*vm)->name,
		    model_host(s->model, c->host)->name,
		    hoststate_absence(s->model, model_host(s->model, c->host)));
	else
		err_set(&err, ERR_FAILED, "%.200s is not running; for its last "
		    "output, run: xendeck console %.200s --log", (*vm)->name,
		    (*vm)->name);
	return fail(s, &err);
}

int
onevm_find(struct session *s, const char *word, int64_t timeout_ms,
    const struct vm **vm)
{
	return find(s, word, timeout_ms, false, vm);
}

int
onevm_find_any(struct session *s, const char *word, int64_t timeout_ms,
    const struct vm **vm)
{
	return find(s, word, timeout_ms, true, vm);
}
