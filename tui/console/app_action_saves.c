/* Offers the files that a VM was saved to, to who restores it. */
#include "tui/console/app_action_saves.h"

#include <stdio.h>
#include <string.h>

#include "tui/console/app_cmd.h"
#include "tui/session/vmsaves.h"

/* Of several VMs each has its own. */
static bool
is_for_one(const struct act *x)
{
	return x->order.action.kind == ACTION_RESTORE && x->order.n == 1;
}

void
app_action_saves_offer(struct app *a, char *out, size_t size)
{
	struct act *x = &a->ui.act;
	struct vmsaves saves;

	if (!is_for_one(x))
		return;
	x->row_host = x->order.v[0].host;
	vmsaves_find(&saves, a->jobs, &a->past, a->model, x->order.v[0].vm);
	if (vmsaves_fresh(&saves) != NULL)
		snprintf(out, size, "%s", vmsaves_fresh(&saves)->path);
}

/* A file is on the host that the VM was on then. */
void
app_action_saves_look_up(struct app *a)
{
	struct act *x = &a->ui.act;
	struct vmsaves saves;

	x->save_hint[0] = '\0';
	if (!is_for_one(x))
		return;
	x->order.v[0].host = x->row_host;
	vmsaves_find(&saves, a->jobs, &a->past, a->model, x->order.v[0].vm);
	for (size_t i = 0; i < saves.n; i++) {
		const struct vmsave *v = &saves.v[i];

		if (strcmp(v->path, a->ui.line.text) != 0)
			continue;
		x->order.v[0].host = v->host;
		snprintf(x->save_hint, sizeof x->save_hint, "Saved on %.60s."
		    "%s%s", model_host(a->model, v->host)->name, v->stale ?
		    " It has run since, or got other disks." :
		    strcmp(v->name, model_vm(a->model, x->order.v[0].vm)->name) != 0 ?
		    " It gets its old name back." :
		    "", saves.n > 1 ? " Up and Down show the others." : "");
		return;
	}
}

/* Around; from a file of somebody else's to the newest one. */
bool
app_action_saves_choose(struct app *a, long by)
{
	struct act *x = &a->ui.act;
	struct vmsaves saves;
	size_t at = 0;

	if (x->stage != ACT_TYPE || !is_for_one(x))
		return false;
	vmsaves_find(&saves, a->jobs, &a->past, a->model, x->order.v[0].vm);
	if (saves.n == 0)
		return false;
	while (at < saves.n && strcmp(saves.v[at].path, a->ui.line.text) != 0)
		at++;
	if (at == saves.n)
		at = 0;
	else
		at = (at + (by < 0 ? 1 : saves.n - 1)) % saves.n;
	lineedit_set(&a->ui.line, saves.v[at].path);
	return true;
}
