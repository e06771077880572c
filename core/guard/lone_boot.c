/* Guard's rules for a host that has booted without its peer. The host that was
 * up last goes on by itself, which is safe only because the other never does.
 * share/doc/internals/replication.md has the argument. */
#include "core/guard/lone_boot.h"

#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/guard/guard_priv.h"
#include "core/model/alone.h"
#include "core/model/current.h"
#include "core/model/hostoff.h"
#include "core/model/lost.h"
#include "core/model/mirror.h"
#include "core/model/replication.h"
#include "core/pools/keep.h"
#include "core/protect/drbdside.h"
#include "core/protect/remedy.h"

enum { AGAIN_MS = 60000 };

/* --- What guard remembers --- */

static void
remember(const struct guard *g, enum notice_kind kind, const struct host *h,
    const char *other, const char *text)
{
	char name[NOTICE_KEY];

	replication_name(name, h->name, other);
	guard_keep(g, kind, name, text);
}

/* Until then, its own journal may still call it a survivor. */
static bool
has_guards_journal(const struct guard *g, const struct host *h)
{
	return model_conf(g->m)->hosts[h->id].is_self ||
	    mono_reached(g->hosts[h->id].news_read, h->last);
}

/* The NOTICE_BOOT of "HOST/PEER" is the host's last boot beside that peer. */
static void
note_meeting(struct guard *g, const struct host *h, const struct host *peer)
{
	const char *met = alone_recall(g->m, NOTICE_BOOT, h, peer->name);

	if (met == NULL || has_guards_journal(g, peer))
		remember(g, NOTICE_BOOT, h, peer->name, h->facts.boot_id);
	else if (!str_same(met, h->facts.boot_id))
		guard_say(g->unarmed, "copying guard's state to %s",
		    peer->name);
}

static bool
has_current_sides(const struct guard *g, const struct vm *vm,
    const struct host *h)
{
	char path[DISK_PATH_MAX];
	struct mirror_side s;

	for (size_t at = 0; mirror_next_disk(path, mirror_def(g->m, vm), &at);)
		if (!mirror_side(&s, g->m, h->id, path) || !s.fresh ||
		    s.in_doubt || s.disk != MIRROR_UP_TO_DATE)
			return false;
	return mirror_has(g->m, vm);
}

/* A mirror has no record with a boot ID, so it gets a notice of its own. */
static void
note_survivor(const struct guard *g, const struct host *h,
    const struct host *off)
{
	char side[NOTICE_KEY];

	remember(g, NOTICE_OUTLIVED, off, h->facts.boot_id, off->name);
	if (!drbdside_any(g->m, h->id))
		return;
	FOR_EACH_VM (vm, g->m) {
		if (vm->cluster != g->cluster || !has_current_sides(g, vm, h))
			continue;
		replication_name(side, h->name, vm->name);
		remember(g, NOTICE_OUTLIVED, off, side, off->name);
	}
}

static void
note_peers(struct guard *g, const struct host *h)
{
	for (uint32_t i = g->first; i < g->end; i++) {
		const struct host *peer = model_host(g->m, i);

		if (peer->health == HOST_LIVE) {
			if (peer != h && g->conf->ha == HA_ON_HOSTS)
				note_meeting(g, h, peer);
		} else if (hostoff_is(g->m, peer) ||
		    (notice_is_down(g->m, peer) && guard_is_off(g, peer))) {
			note_survivor(g, h, peer);
		}
	}
}

/* These notices end with NOTICE_DOWN, but a host in maintenance keeps that. */
static void
forget_outlived(const struct guard *g, const struct host *h)
{
	struct notice n = { NOTICE_OUTLIVED, g->cluster, .name = "" };

	while (notice_step(g->m, &n))
		if (str_same(n.text, h->name))
			guard_keep(g, n.kind, n.name, NULL);
}

void
guard_alone_follow(struct guard *g)
{
	for (uint32_t i = g->first; i < g->end; i++) {
		const struct host *h = model_host(g->m, i);

		if (h->health != HOST_LIVE)
			continue;
		forget_outlived(g, h);
		if (h->facts.boot_id != NULL)
			note_peers(g, h);
	}
}

/* --- The survivor --- */

/* An old confirmation says nothing about the time in which nobody watched. */
static bool
are_absent_hosts_off(const struct guard *g)
{
	bool any = false;

	for (uint32_t i = g->first; i < g->end; i++) {
		const struct host *h = model_host(g->m, i);

		if (h->health == HOST_LIVE)
			continue;
		if (!guard_is_off(g, h))
			return false;
		any = true;
	}
	return any;
}

static bool
find_survivor(struct alone *a, const struct guard *g, const struct vm *vm)
{
	char side[NOTICE_KEY];

	if (vm->cluster != g->cluster || !are_absent_hosts_off(g) ||
	    !alone_find(a, g->m, vm))
		return false;
	replication_name(side, model_host(g->m, a->host)->name, vm->name);
	return !mirror_has(g->m, vm) ||
	    alone_recall(g->m, NOTICE_OUTLIVED, model_host(g->m, a->peer),
		side) != NULL;
}

bool
guard_alone_can_settle(const struct guard *g, const struct vm *vm)
{
	return find_survivor(&(struct alone){ 0 }, g, vm);
}

/* Stopped VMs too, as the doubt also blocks their backups and changes. */
void
guard_alone_settle(struct guard *g, struct plan *p)
{
	FOR_EACH_VM (vm, g->m) {
		struct guard_vm *s;
		struct alone a;

		if (!find_survivor(&a, g, vm) ||
		    !model_has_fresh_defs(g->m, a.host) || guard_has_job(g, vm))
			continue;
		s = guard_vm_of(g, vm->name);
		if (!mono_reached(s->repair_again, g->now))
			continue;
		s->repair_again = mono_add_ms(g->now, AGAIN_MS);
		p->seed = (uint64_t)model_wall_ms(g->m);
		if (keep_plan(p, vm, a.host, g->m, NULL) == 0)
			x_replace(&p->title,
			    "keep the disks of the host that was up last");
	}
}

/* --- Where doubt remains --- */

void
guard_alone_explain(char why[NOTICE_TEXT], const struct guard *g,
    const struct vm *vm)
{
	uint32_t doubt = current_doubt(g->m, vm);
	uint32_t holder = current_holder(g->m, vm);
	char way[REMEDY_TEXT];
	struct alone a;

	if (alone_find(&a, g->m, vm))
		guard_say(why,
		    "%s has rebooted without %s, which may have a newer copy; "
		    "if it has stayed off, %s",
		    model_host(g->m, a.host)->name,
		    model_host(g->m, a.peer)->name,
		    remedy_clause(way,
			&(struct remedy){ REMEDY_FAILOVER_BY_HAND,
			    .host = model_host(g->m, a.peer) },
			g->m));
	else if (doubt == MODEL_NONE)
		return;
	else if (doubt == current_awaited(g->m, vm))
		guard_say(why, "%s has not reported its copies yet",
		    model_host(g->m, doubt)->name);
	else if (holder != MODEL_NONE && alone_may_keep(g->m, vm, holder))
		guard_say(why,
		    "%s %s and may have a newer copy; to go on without it, %s",
		    model_host(g->m, doubt)->name,
		    current_why_absent(g->m, doubt),
		    remedy_clause(way,
			&(struct remedy){ REMEDY_CHOOSE_ALL, .vm = vm,
			    .host = model_host(g->m, holder) },
			g->m));
	else
		guard_say(why,
		    "%s %s and may have a newer copy; to start it anyway, "
		    "make sure that this host is off and run xendeck start %s "
		    "--confirm-down %s",
		    model_host(g->m, doubt)->name,
		    current_why_absent(g->m, doubt), vm->name, vm->name);
}
