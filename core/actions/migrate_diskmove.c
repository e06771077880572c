/* A migration or move that takes local disks along. core/pools/diskmove.c has
 * the storage side. */

#include "core/actions/migrate_priv.h"
#include "core/base/mem.h"
#include "core/model/devreach.h"
#include "core/model/replication.h"
#include "core/pools/diskmove.h"
#include "core/pools/precopy.h"
#include "core/pools/snapaway.h"
#include "core/pools/vmdisk.h"
#include "core/xen/defs.h"

static bool
is_listed(const struct model *m, const struct host *h)
{
	return inventory_of(m)->known &&
	    inventory_of(m)->host_error[h->id] == NULL;
}

bool
migrate_may_move_disks(const struct action *a, const struct model *m,
    uint32_t to)
{
	const struct vm *vm = model_vm(m, a->vm);
	struct replica known;

	if (vm == NULL)
		return false;
	if (vm->ncopies == 0)
		return a->with_disks && a->kind == ACTION_MOVE;
	if (a->with_disks)
		return devreach_of(m, vm, to, NULL) != DEVREACH_SAME;
	return replication_find(&known, m, vm, to) && known.source == vm->host;
}

bool
passage_moves_disks(const struct passage *p)
{
	if (p->to == NULL || !migrate_may_move_disks(p->a, p->m, p->to->id))
		return false;
	return !is_listed(p->m, p->from) || !is_listed(p->m, p->to) ||
	    diskmove_kb(p->m, p->vm, p->vm->host, p->to->id) >= 0;
}

/* Only a running VM's other disks are compared with the target's. */
bool
passage_takes_stopped(const struct passage *p)
{
	uint32_t from, to = p->a->to;
	const struct def *d;
	struct replica known;

	if (to == MODEL_NONE || !migrate_may_move_disks(p->a, p->m, to) ||
	    !is_listed(p->m, model_host(p->m, to)) ||
	    replication_find(&known, p->m, p->vm, to) ||
	    vmdisk_check_stopped(p->vm, p->m, NULL) != 0 ||
	    (d = vmdisk_definition(&from, p->vm, p->m, NULL)) == NULL ||
	    from != p->from->id || d->pinned)
		return false;
	for (size_t i = 0; i < d->ndisks; i++)
		if (vmdisk_is_own(&d->disks[i]) &&
		    !diskmove_is_local(p->m, &d->disks[i], from, to))
			return false;
	return diskmove_kb(p->m, p->vm, from, to) >= 0;
}

bool
passage_takes(const struct passage *p, const struct obs_disk *d)
{
	return p->moves_disks &&
	    diskmove_is_local(p->m, d, p->vm->host, p->to->id);
}

static int
find(struct diskmove *h, char login[PASSAGE_LOGIN], const struct passage *g,
    struct err *err)
{
	const struct def *taken = migrate_def_taken(g);

	*h = (struct diskmove){ .m = g->m,
		.vm = g->vm,
		.from = g->from->id,
		.to = g->to->id,
		.live = g->live,
		.pool = g->a->pool[0] != '\0' ? g->a->pool : NULL,
		.login = g->carried ? NULL : passage_login(login, g),
		.kb_s = g->a->kb_s,
		.pause_ms = g->a->pause_ms };
	if (taken != NULL && migrate_def_on(g, g->to->id) == NULL)
		return err_set(err, ERR_REFUSED, "%s on %s defines another VM",
		    taken->path, g->to->name);
	return diskmove_find(h, err);
}

static void
add_definition_check(struct plan *p, const struct passage *g, const char *text,
    const char *path)
{
	uint32_t step = migrate_step(p, g->m, g->vm, REQ_DEF_CHECK, g->to->id,
	    NULL, path, "before any disk is copied");

	p->steps[step].req.body = x_strdup(text);
}

static int64_t
add_task(struct plan *p, const struct diskmove *h, const struct passage *g,
    struct err *err)
{
	const struct def *known = migrate_def_known(g);
	char *path = known != NULL ? migrate_def_there(g) : NULL;
	uint32_t first = (uint32_t)p->n;
	struct request move;
	int64_t last = -1;
	struct buf text = BUF_INIT(DEFS_FILE_MAX);

	if (known != NULL &&
	    (diskmove_definition(&text, h, known, err) != 0 ||
		snapaway_define(&text, h, err) != 0))
		goto out;
	if (known != NULL)
		add_definition_check(p, g, text.p, path);
	if (g->copy != NULL)
		migrate_request(&move, g);
	else
		request_init(&move, REQ_NONE);
	last = diskmove_plan(p, h, &move, text.p, path, err);
	if (last >= 0 && known != NULL)
		plan_after(p, first + 1, first);
out:
	buf_free(&text);
	x_free(path);
	return last;
}

int64_t
migrate_plan_diskmove(struct plan *p, const struct passage *g, struct err *err)
{
	char login[PASSAGE_LOGIN];
	struct diskmove h;

	return find(&h, login, g, err) != 0 ? -1 : add_task(p, &h, g, err);
}

static bool
judge_listing(struct migrate_target *t, const struct passage *g,
    const struct host *h)
{
	if (!inventory_of(g->m)->known)
		migrate_say(t, MIGRATE_UNASKED, "disk",
		    "%s has not listed its storage.", h->name);
	else if (!is_listed(g->m, h))
		migrate_say(t, MIGRATE_BLOCKS, "copy",
		    "Cannot list the storage of %s: %s.", h->name,
		    inventory_of(g->m)->host_error[h->id]);
	return is_listed(g->m, h);
}

/* The steps are built, because they check the space. */
bool
migrate_judge_diskmove(struct migrate_target *t, const struct passage *g)
{
	char login[PASSAGE_LOGIN], what[PRECOPY_TEXT];
	struct plan trial;
	struct diskmove h;
	struct err err;

	if (!judge_listing(t, g, g->from) || !judge_listing(t, g, g->to))
		return false;
	plan_init(&trial);
	if (find(&h, login, g, &err) != 0 ||
	    add_task(&trial, &h, g, &err) < 0) {
		migrate_say(t, MIGRATE_BLOCKS, "copy",
		    "Cannot copy its disks: %s.", err.msg)
		    ->because = err.reason;
	} else {
		diskmove_text(what, sizeof what, &h);
		migrate_say(t, MIGRATE_MENDED, "copy",
		    "Its local disks are copied: %s.", what);
	}
	plan_free(&trial);
	return true;
}
