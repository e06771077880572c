/* Whom a verb that acts is about. Who names a VM means it, and is told why it
 * cannot be done; a pattern means those to which it can. */
#include <string.h>
#include <strings.h>

#include "core/actions/mass.h"
#include "core/base/globs.h"
#include "core/base/suggest.h"
#include "tui/call/if_needed.h"
#include "tui/call/name_operands.h"
#include "tui/table/rows.h"
#include "tui/call/verb_act_parse.h"

/* Why a VM that a pattern matches is not meant; false: it is. */
static bool
is_left_out(struct buf *why, const struct vm *vm, enum action_kind kind,
    uint32_t to, const struct model *m)
{
	if (!action_fits(kind, vm))
		buf_printf(why, "%s is skipped: it is %s\n", vm->name,
		    vm_state_word(vm->state));
	else if (to != MODEL_NONE && vm_copy_on(vm, to) != NULL)
		buf_printf(why, "%s is skipped: it is already on %s\n",
		    vm->name, model_host(m, to)->name);
	else
		return false;
	return true;
}

static void
narrow(struct targets *t, size_t from, enum action_kind kind, uint32_t to,
    const struct model *m, struct buf *left)
{
	size_t n = from;

	for (size_t i = from; i < t->n; i++)
		if (!is_left_out(left, model_vm(m, t->v[i]), kind, to, m))
			t->v[n++] = t->v[i];
	t->n = n;
}

/* In any case of letters, where nothing else fits; or MODEL_NONE. */
static uint32_t
host_of(const struct model *m, const char *name)
{
	uint32_t host = conf_find_host(model_conf(m), name);

	for (uint32_t i = 0; host == CONF_NO_HOST && i < model_nhosts(m); i++)
		if (strcasecmp(model_host(m, i)->name, name) == 0)
			host = i;
	return host != CONF_NO_HOST ? host : MODEL_NONE;
}

static int
find_host(uint32_t *host, const char *name, const struct model *m,
    struct err *err)
{
	if (name != NULL && (*host = host_of(m, name)) != MODEL_NONE)
		return 0;
	return verb_call_host(host, name, m, err);
}

/* xl migrate takes the host behind the VM. */
static void
take_host(struct verb_act_args *a, const struct model *m, struct buf *notes)
{
	const char *last = a->nnames > 0 ? a->names[a->nnames - 1] : "";
	char hint[400];

	if (action_infos[a->kind].arg != ARG_HOST || a->to != NULL ||
	    host_of(m, last) == MODEL_NONE)
		return;
	if (target_count(m, last, hint, sizeof hint) == 0)
		a->to = a->names[--a->nnames];
	else if (a->nnames > 1)
		buf_printf(notes, "%s is both a VM and a host, and is read as the "
		    "VM; for the host, use --to %s\n", last, last);
}

/* The last of several names may be a mistyped destination. */
static void
suggest_host(const struct verb_act_args *a, const char *last,
    const struct model *m, struct err *err)
{
	struct suggest s;
	char hint[128];

	if (action_infos[a->kind].arg != ARG_HOST || a->to != NULL ||
	    err->kind != ERR_FAILED)
		return;
	suggest_start(&s, last);
	for (uint32_t i = 0; i < model_nhosts(m); i++)
		suggest_offer(&s, model_host(m, i)->name);
	FOR_EACH_VM (vm, m)
		suggest_offer(&s, vm->name);
	err_set(err, ERR_FAILED, "no host or VM is called '%.100s'%s", last,
	    suggest_text(&s, hint, sizeof hint));
}

static int
find_vms(struct targets *t, const struct verb_act_args *a, uint32_t on,
    uint32_t to, const struct model *m, struct buf *left, struct err *err)
{
	struct words names = { 0 };
	int rc = 0;

	for (size_t i = 0; i < a->nnames; i++)
		verb_names_split(&names, a->names[i], m);
	for (size_t i = 0; rc == 0 && i < names.n; i++) {
		size_t n = t->n;
		bool many;

		rc = targets_add_on(t, m, names.v[i], on, &many, err);
		if (many)
			narrow(t, n, a->kind, to, m, left);
		else if (rc != 0 && a->nnames > 1 && i + 1 == names.n)
			suggest_host(a, names.v[i], m, err);
	}
	words_free(&names);
	if (rc == 0)
		mass_sort(t->v, t->n, a->kind, m);
	return rc;
}

/* Nobody swears to several at once, nor by a slip of the finger. */
static int
check_oath(const struct verb_act_args *a, const struct targets *t,
    const struct model *m, struct err *err)
{
	const char *name;

	if (a->sworn == NULL || t->n == 0)
		return 0;
	if (t->n != 1)
		return err_set(err, ERR_USAGE, "--confirm-down applies to one "
		    "VM only");
	name = model_vm(m, t->v[0])->name;
	return strcmp(a->sworn, name) == 0 ? 0 : err_set(err, ERR_USAGE,
	    "--confirm-down needs the VM's name: %s", name);
}

static bool
is_needed(struct action a, uint32_t id, const char *text, const struct model *m,
    struct buf *notes)
{
	const struct vm *vm = model_vm(m, id);

	a.vm = id;
	if (if_needed_has_device(&a, text, m)) {
		buf_printf(notes, "the devices of %s need no change\n", vm->name);
		return false;
	}
	if (!if_needed_is_so(&a, m))
		return true;
	if (vm->ncopies == 0)
		buf_printf(notes, "%s is already stopped\n", vm->name);
	else
		buf_printf(notes, "%s is already %s on %s\n", vm->name,
		    vm_state_word(vm->state), model_host(m, vm->host)->name);
	return false;
}

/* The VM has the new name, and none has the old one. */
static bool
is_renamed(const struct verb_act_args *a, const struct model *m, const struct err *err)
{
	char hint[400];

	return a->if_needed && a->kind == ACTION_RENAME &&
	    if_needed_is_absent(err, m) && !globs_is_pattern(a->text) &&
	    target_count(m, a->text, hint, sizeof hint) == 1;
}

int
verb_act_order(struct order *o, struct verb_act_args *a, const struct model *m,
    struct buf *notes, struct err *err)
{
	struct action *action = &o->action;
	struct targets t = { .v = NULL };
	int rc = -1;

	take_host(a, m, notes);
	action_init(action, a->kind, MODEL_NONE);
	verb_act_options(action, a);
	o->allowed = a->allowed;
	if (find_host(&action->host, a->on, m, err) == 0 &&
	    find_host(&action->to, a->to, m, err) == 0 &&
	    find_vms(&t, a, action->host, action->to, m, notes, err) == 0)
		rc = check_oath(a, &t, m, err);
	else if (is_renamed(a, m, err))
		rc = 0;
	for (size_t i = 0; rc == 0 && i < t.n; i++)
		if (!a->if_needed || is_needed(*action, t.v[i], a->text, m, notes))
			order_add(o, t.v[i], action->host);
	targets_free(&t);
	return rc;
}
