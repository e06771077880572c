/* A tree of many hosts opens with a line for each. A host unfolds once for each
 * spell of trouble, so the operator can fold it again. */
#include "tui/console/folding.h"

#include "core/base/mem.h"

enum { MANY_HOSTS = 16 };

void
folding_open(struct folding *f, struct app *a)
{
	size_t n = model_nhosts(a->model);

	f->was_troubled = NULL;
	if (n < MANY_HOSTS)
		return;
	f->was_troubled = x_calloc(n, sizeof *f->was_troubled);
	for (size_t i = 0; i < n; i++)
		if (a->ui.host_folded[i])
			return;
	for (size_t i = 0; i < n; i++)
		a->ui.host_folded[i] = true;
	app_remake(a);
}

/* One for each host; to be freed. The VMs are searched only if the counts show
 * that one is in trouble. */
static bool *
find_troubled(const struct app *a)
{
	bool *troubled = x_calloc(model_nhosts(a->model), sizeof *troubled);

	FOR_EACH_HOST (h, a->model)
		troubled[h->id] =
		    host_troubled(h) || a->rows.host[h->id].crashed > 0;
	if (a->doubled)
		FOR_EACH_VM (vm, a->model)
			for (size_t i = 0; i < vm->ncopies; i++)
				troubled[vm->copies[i].host] |= vm_troubled(vm);
	return troubled;
}

void
folding_follow(struct folding *f, struct app *a)
{
	bool *troubled, unfolded = false;

	if (f->was_troubled == NULL || a->ui.time.mode == TIME_PAST)
		return;
	troubled = find_troubled(a);
	for (size_t i = 0; i < model_nhosts(a->model); i++)
		if (troubled[i] && !f->was_troubled[i]) {
			unfolded |= a->ui.host_folded[i];
			a->ui.host_folded[i] = false;
		}
	x_free(f->was_troubled);
	f->was_troubled = troubled;
	if (unfolded)
		app_remake(a);
}

void
folding_close(struct folding *f)
{
	x_free(f->was_troubled);
	f->was_troubled = NULL;
}
