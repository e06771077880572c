/* Commands that mark VMs. Only what is shown can be marked: nobody should mark
 * what he does not see. */
#include "tui/console/app_cmd.h"

#include "core/base/words.h"

/* The rows that a row stands for: itself, or the VMs shown inside it. */
static size_t
end_of(const struct app *a, size_t at)
{
	const struct row *v = a->rows.v;
	size_t i = at + 1;

	if (!v[at].folds)
		return i;
	while (i < a->rows.n && (v[i].depth > v[at].depth ||
	    (a->ui.flat && v[i].id.kind == ROW_VM)))
		i++;
	return i;
}

static size_t
count_vms(const struct app *a, size_t from, size_t to, size_t *marked)
{
	size_t n = 0;

	*marked = 0;
	for (size_t i = from; i < to; i++) {
		struct row_id id = a->rows.v[i].id;
		const struct vm *vm = id.kind == ROW_VM ?
		    model_vm(a->model, id.id) : NULL;

		n += vm != NULL;
		*marked += vm != NULL && marks_has_on(&a->ui.marks, vm,
		    id.host);
	}
	return n;
}

/* A filter may ask for marks. */
static void
remade(struct app *a)
{
	if (a->ui.filter.n > 0) {
		a->ui.kept = MODEL_NONE;
		app_remake(a);
	}
}

/* Of VMs that run twice. */
static void
say_meant(struct app *a, size_t from, size_t to)
{
	const struct vm *last = NULL;
	const char *host;
	size_t n = 0;

	for (size_t i = from; i < to; i++) {
		struct row_id id = a->rows.v[i].id;
		const struct vm *vm = id.kind == ROW_VM ?
		    model_vm(a->model, id.id) : NULL;

		if (vm != NULL && marks_host(&a->ui.marks, vm) != MODEL_NONE) {
			last = vm;
			n++;
		}
	}
	if (n == 0)
		return;
	host = model_host(a->model, marks_host(&a->ui.marks, last))->name;
	if (n == 1)
		app_say(a, STYLE_WARN, "%.100s has domains on several hosts: "
		    "using the one on %.100s.", last->name, host);
	else
		app_say(a, STYLE_WARN, "%zu of them have domains on several "
		    "hosts: using those on %.100s.", n, host);
}

/* A cluster's row says nothing of where. */
static void
mark_row(struct app *a, struct row_id id, enum row_kind by, bool marked)
{
	if (id.kind != ROW_VM)
		return;
	if (marked)
		marks_set_on(&a->ui.marks, id.id, by == ROW_CLUSTER ?
		    MODEL_NONE : id.host);
	else
		marks_set(&a->ui.marks, id.id, false);
}

void
cmd_mark(struct app *a)
{
	size_t at = a->ui.sel_row, end, n, marked;

	if (at >= a->rows.n)
		return;
	end = end_of(a, at);
	n = count_vms(a, at, end, &marked);
	if (n == 0) {
		app_say(a, STYLE_WARN, a->rows.v[at].folds &&
		    !a->rows.v[at].open ? "It is folded: only VMs that are "
		    "shown are marked; + unfolds." :
		    "There is no VM here to mark.");
		return;
	}
	for (size_t i = at; i < end; i++)
		mark_row(a, a->rows.v[i].id, a->rows.v[at].id.kind,
		    marked < n);
	say_meant(a, at, end);
	if (end < a->rows.n)
		app_select(a, end);
	remade(a);
}

void
cmd_mark_invert(struct app *a)
{
	struct marks seen = { 0 }; /* a VM may have several rows */

	for (size_t i = 0; i < a->rows.n; i++) {
		struct row_id id = a->rows.v[i].id;

		if (id.kind != ROW_VM || marks_has(&seen, id.id))
			continue;
		marks_set(&seen, id.id, true);
		marks_set(&a->ui.marks, id.id,
		    !marks_has(&a->ui.marks, id.id));
	}
	marks_free(&seen);
	remade(a);
}

void
cmd_unmark_all(struct app *a)
{
	size_t n = a->ui.marks.n;

	marks_free(&a->ui.marks);
	if (n == 0)
		app_say(a, STYLE_STATUS, "Nothing is marked.");
	else
		app_say(a, STYLE_STATUS, "%zu mark%s cleared.", n,
		    words_plural(n));
	remade(a);
}

void
app_marks_follow(struct app *a)
{
	size_t gone = marks_prune(&a->ui.marks, a->model);

	if (gone > 0)
		app_say(a, STYLE_WARN, "%zu marked VM%s %s gone; %zu %s still "
		    "marked.", gone, words_plural(gone),
		    gone == 1 ? "is" : "are", a->ui.marks.n,
		    a->ui.marks.n == 1 ? "is" : "are");
}
