/* A migration or move that takes local disks along. core/pools/diskmove.c has
 * the storage side. */

#include "core/actions/migrate_priv.h"
#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/model/devreach.h"
#include "core/model/replication.h"
#include "core/pools/bootcopy.h"
#include "core/pools/diskmove.h"
#include "core/pools/precopy.h"
#include "core/pools/snapaway.h"
#include "core/pools/vmdisk.h"
#include "core/protect/fallback.h"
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
	if (a->kind == ACTION_START)
		return migrate_start_moves_disks(a, m, to);
	if (vm->ncopies == 0)
		return a->kind == ACTION_MOVE &&
		    (a->with_disks || fallback_needs_round(m, vm, to));
	if (a->with_disks)
		return devreach_of(m, vm, to, NULL) != DEVREACH_SAME;
	return replication_find(&known, m, vm, to) && known.source == vm->host;
}

/* The host that has its disks before the plan's first step. */
static uint32_t
source_of(const struct passage *p)
{
	return p->copy != NULL ? p->vm->host : p->from->id;
}

bool
passage_moves_disks(const struct passage *p)
{
	if (p->to == NULL || !migrate_may_move_disks(p->a, p->m, p->to->id))
		return false;
	return !is_listed(p->m, p->from) || !is_listed(p->m, p->to) ||
	    diskmove_kb(p->m, p->vm, source_of(p), p->to->id) >= 0;
}

/* Only a running VM's other disks are compared with the target's. */
bool
passage_takes_stopped(const struct passage *p)
{
	const uint32_t from = p->from->id, to = p->to->id;
	const struct def *d = migrate_def_on(p, from);

	for (size_t i = 0; i < d->ndisks; i++)
		if (vmdisk_is_own(&d->disks[i]) &&
		    !diskmove_is_local(p->m, &d->disks[i], from, to))
			return false;
	return true;
}

bool
passage_takes(const struct passage *p, const struct obs_disk *d)
{
	return p->moves_disks &&
	    diskmove_is_local(p->m, d, source_of(p), p->to->id);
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

/* The move could not carry a boot file that the source has lost. */
static int
use_boot_copies(struct buf *text, const struct def *d, const struct passage *g,
    struct err *err)
{
	for (const struct need *n = d->needs; n < d->needs + d->nneeds; n++) {
		const char *copy =
		    fallback_boot_copy(g->m, g->vm, g->to->id, n);

		if (copy != NULL && !str_same(copy, n->path) &&
		    bootcopy_use(text, n, copy, err) != 0)
			return -1;
	}
	return 0;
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
		use_boot_copies(&text, known, g, err) != 0 ||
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
