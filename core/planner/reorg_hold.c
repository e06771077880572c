/* A plan that nothing needs leaves those where they are whose move_window is shut. For
 * the planner they may not be moved at all, so that it plans around them. */
#include <string.h>

#include "core/base/mem.h"
#include "core/planner/reorg_priv.h"
#include "core/planner/spread.h"

const struct fleet *
reorg_hold(struct fleet *own, const struct fleet *f,
    const struct reorg_want *want)
{
	size_t i = 0;

	own->vms = NULL;
	while (i < f->nvms && f->vms[i].not_before == NULL)
		i++;
	if (i == f->nvms || reorg_is_need(want->goal))
		return f;
	*own = *f;
	own->vms = x_malloc(f->nvms * sizeof *own->vms);
	memcpy(own->vms, f->vms, f->nvms * sizeof *own->vms);
	for (; i < f->nvms; i++)
		if (own->vms[i].not_before != NULL)
			own->vms[i].live = own->vms[i].cold = false;
	return own;
}

void
reorg_mark_held(struct seats *end, const struct fleet *f)
{
	struct seats free;

	seats_init(&free, f);
	free.gentle = true;
	for (uint32_t i = 0; i < f->nvms; i++)
		seats_put(&free, i, end->at[i]);
	spread(&free);
	for (uint32_t i = 0; i < f->nvms; i++)
		if (f->vms[i].not_before != NULL && free.at[i] != end->at[i])
			seats_set_part(end, i, end->part[i] | SEATS_HELD);
	seats_free(&free);
}
