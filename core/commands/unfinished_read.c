/* What an unfinished task was about. This part plans nothing, so xendeck-watch
 * can link it. */
#include <string.h>

#include "core/commands/unfinished.h"
#include "core/model/hostoff.h"

const char *
unfinished_lines(const struct notice *n)
{
	return n->text + strcspn(n->text, "\n");
}

bool
unfinished_is_of(const struct notice *n, uint32_t cluster, const char *vm)
{
	char name[TASK_VALUE];

	return n->cluster == cluster &&
	    strcmp(STEP_NAME(name, unfinished_lines(n), vm), vm) == 0;
}

/* The index of that host if it is unreachable; else MODEL_NONE. */
static uint32_t
if_unreachable(const struct model *m, const char *name)
{
	uint32_t host = conf_find_host(model_conf(m), name);

	return host != CONF_NO_HOST &&
		model_host(m, host)->health != HOST_LIVE ?
	    host :
	    MODEL_NONE;
}

/* Without its target, only a move to a replica can be settled, or one whose
 * guest was shut down. */
static bool
read_move(struct unfinished_move *out, const struct stepargs *a,
    const struct model *m)
{
	uint32_t source = if_unreachable(m, a->source);
	uint32_t target = if_unreachable(m, a->target);

	*out = (struct unfinished_move){ .lost = source != MODEL_NONE ? source :
									target,
		.is_live = a->domid != 0,
		.to_replica = a->replica.host[0] != '\0',
		.has_source = source == MODEL_NONE };
	return a->move.label[0] != '\0' && a->mirror.disks.n == 0 &&
	    !a->mirror.ends &&
	    (source == MODEL_NONE) != (target == MODEL_NONE) &&
	    (target == MODEL_NONE || out->to_replica || !out->is_live);
}

/* Whether a repair has failed although the lost host was proven off. Without a
 * replica, only that host's return changes the result. */
static bool
awaits_return(const struct unfinished_move *move, const struct notice *n,
    const struct stepargs *a, const struct model *m)
{
	const struct host *lost = model_host(m, move->lost);

	return !move->to_replica && a->recovery.repair && hostoff_is(m, lost) &&
	    notice_at_ms(n) >= hostoff_proven_ms(m, lost);
}

bool
unfinished_find_move(struct unfinished_move *out, const struct notice *n,
    const struct model *m, const struct vm *vm)
{
	struct arena mem = { NULL };
	struct recovery_args a;
	bool found = false;

	if (!unfinished_is_of(n, vm->cluster, vm->name))
		return false;
	a = stepcodec_read(&mem, unfinished_lines(n)).recovery;
	for (size_t i = 0; !found && i < a.pending.n; i++) {
		const struct stepargs step =
		    stepcodec_read(&mem, a.pending.v[i].body);

		found = strcmp(a.pending.v[i].holds, vm->name) == 0 &&
		    read_move(out, &step, m) &&
		    !awaits_return(out, n, &step, m);
	}
	arena_free(&mem);
	return found;
}
