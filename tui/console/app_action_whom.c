/* Which VMs an action is done to. On the home screen marks are meant wherever they
 * are, and what the cursor is on only where there are none. Who has forgotten his
 * marks, or does not see them, would take the cursor's VM for what is meant: so that is
 * said. Marks that a filter hides are refused. */
#include "tui/console/app_action_whom.h"

#include <stdio.h>

#include "core/actions/mass.h"
#include "core/base/mem.h"
#include "tui/console/app_cmd.h"
#include "tui/console/command_row.h"

/* A row says where the VM is. Where it starts is another matter when that host does not
 * answer, or the VM has a home. */
static void
add_row(struct app *a, struct act *x, uint32_t vm, uint32_t host)
{
	bool gone = x->order.action.kind == ACTION_START &&
	    host < model_nhosts(a->model) &&
	    model_host(a->model, host)->health != HOST_LIVE;
	bool has_home = x->order.action.kind == ACTION_START &&
	    model_vm(a->model, vm) != NULL &&
	    model_vm(a->model, vm)->home != MODEL_NONE;

	order_add(&x->order, vm, gone || has_home ? MODEL_NONE : host);
}

/* --- The cursor ------------------------------------------------------------------- */

static void
add_selected(struct app *a, struct act *x)
{
	struct row_id id = command_row_id(a);

	if (id.kind == ROW_VM)
		add_row(a, x, id.id, id.host);
}

/* --- Marks ------------------------------------------------------------------------ */

/* Of VMs that run twice, those in whose rows the marks were set. */
static void
add_marked(struct app *a, struct act *x)
{
	uint32_t *vms = x_calloc(a->ui.marks.n, sizeof *vms);
	size_t n = 0;

	FOR_EACH_VM (vm, a->model)
		if (marks_has(&a->ui.marks, vm->id))
			vms[n++] = vm->id;
	mass_sort(vms, n, x->order.action.kind, a->model);
	for (size_t i = 0; i < n; i++)
		order_add(&x->order, vms[i], marks_host(&a->ui.marks,
		    model_vm(a->model, vms[i])));
	x_free(vms);
}

/* under: what the cursor is on, if it is another VM; else NULL. */
static void
tell_one_apart(struct act *x, const char *name, const struct vm *under,
    bool hidden)
{
	if (under != NULL)
		snprintf(x->apart, sizeof x->apart, "Applies to the marked VM "
		    "%.100s, not %.100s under the cursor.", name, under->name);
	else if (hidden)
		snprintf(x->apart, sizeof x->apart, "Applies to the marked VM "
		    "%.100s, which is not shown now.", name);
}

static void
tell_many_apart(struct act *x, const struct vm *under, size_t hidden)
{
	size_t n = 0;

	if (under != NULL)
		n = (size_t)snprintf(x->apart, sizeof x->apart, "Applies to "
		    "the %zu marked VMs, not %.100s under the cursor. ",
		    x->order.n, under->name);
	if (hidden > 0)
		snprintf(x->apart + n, sizeof x->apart - n, "%zu of the %zu "
		    "marked VMs %s not shown now.", hidden, x->order.n,
		    hidden == 1 ? "is" : "are");
}

static void
tell_apart(struct app *a, struct act *x)
{
	struct row_id id = command_row_id(a);
	size_t shown = rows_marked(&a->rows, &a->ui.marks);
	size_t hidden = x->order.n > shown ? x->order.n - shown : 0;
	const struct vm *under = id.kind == ROW_VM &&
	    !marks_has(&a->ui.marks, id.id) ? model_vm(a->model, id.id) : NULL;

	if (x->order.n == 1)
		tell_one_apart(x, model_vm(a->model, x->order.v[0].vm)->name, under,
		    hidden > 0);
	else
		tell_many_apart(x, under, hidden);
}

/* --- Either ----------------------------------------------------------------------- */

bool
app_action_whom_any(struct app *a)
{
	return command_row_has_marks(a) || command_row_id(a).kind == ROW_VM;
}

bool
app_action_whom(struct app *a)
{
	struct act *x = &a->ui.act;

	if (command_row_refuses_marks(a))
		return false;
	if (command_row_has_marks(a))
		add_marked(a, x);
	else
		add_selected(a, x);
	if (x->order.n == 0)
		app_say(a, STYLE_WARN, "Select a VM, or mark several with "
		    "Space.");
	else if (command_row_has_marks(a))
		tell_apart(a, x);
	return x->order.n > 0;
}
