/* A host that was booted within the hour is back, or new when nothing is there and
 * nothing belongs there; one whose link alone was broken never stopped. */
#include "core/planner/advice.h"

#include <stdio.h>
#include <string.h>

#include "core/base/words.h"
#include "core/model/current.h"
#include "core/model/move_window.h"
#include "core/model/replication.h"

enum { BACK_S = 3600 };

/* What ran there when it was last heard of, and is nowhere else. */
static uint32_t
count_lost(const struct model *m, const struct host *h)
{
	uint32_t n = 0;

	FOR_EACH_VM (vm, m)
		n += vm->ncopies == 1 && vm->copies[0].host == h->id &&
		    vm->copies[0].role == COPY_PLAIN;
	return n;
}

typedef bool is_meant(const struct vm *vm, const struct host *h);

static bool
is_astray(const struct vm *vm, const struct host *h)
{
	return vm->copies[0].host != h->id && vm->conf != NULL &&
	    vm->conf->home != NULL && strcmp(vm->conf->home, h->name) == 0;
}

static bool
is_elsewhere(const struct vm *vm, const struct host *h)
{
	return vm->copies[0].host != h->id;
}

static bool
is_there(const struct vm *vm, const struct host *h)
{
	return vm->copies[0].host == h->id;
}

struct tally {
	uint32_t now, later; /* that may be moved */
	int64_t first_ms;    /* of those of later */
	struct move_window w;
};

static void
tally_begin(struct tally *t, struct advice *a, const struct model *m)
{
	*t = (struct tally){ .first_ms = INT64_MAX };
	a->later[0] = '\0';
	move_window_init(&t->w, m);
}

static void
count(struct tally *t, struct advice *a, const struct vm *vm)
{
	if (move_window_shut(&t->w, vm) == NULL) {
		t->now++;
		return;
	}
	t->later++;
	if (t->w.open_ms < t->first_ms) {
		t->first_ms = t->w.open_ms;
		memcpy(a->later, t->w.text, sizeof a->later);
	}
}

/* Those that may be moved now; when there are none all, and a->later tells when the
 * first of them may. */
static uint32_t
tally_end(const struct tally *t, struct advice *a)
{
	if (t->now > 0)
		a->later[0] = '\0';
	return t->now > 0 ? t->now : t->later;
}

static void
count_meant(struct tally *t, struct advice *a, const struct model *m,
    const struct host *h, is_meant *meant)
{
	FOR_EACH_VM (vm, m)
		if (vm->ncopies == 1 && vm->cluster == h->cluster &&
		    meant(vm, h))
			count(t, a, vm);
}

static uint32_t
count_movable(struct advice *a, const struct model *m, const struct host *h,
    is_meant *meant)
{
	struct tally t;

	tally_begin(&t, a, m);
	count_meant(&t, a, m, h, meant);
	return tally_end(&t, a);
}

/* Whether the host has only the disks that the VM left in a failover. They are
 * recorded as a replica before the round that makes them one. */
static bool
lacks_replica(const struct model *m, const struct vm *vm, const struct host *h)
{
	const struct hostcopy *c = copyindex_on(m, vm, h->id);

	return (current_successor(m, vm, h->id) != MODEL_NONE ||
	    (c != NULL && c->r.role == COPYRECORD_REPLICA)) &&
	    !replication_find(&(struct replica){ 0 }, m, vm, h->id);
}

/* Those whose home it is, and those that had to leave it; *early gets the number of
 * those that cannot return yet, and do not count. */
static uint32_t
count_astray(struct advice *a, uint32_t *early, const struct model *m,
    const struct host *h)
{
	struct tally t;

	*early = 0;
	tally_begin(&t, a, m);
	for (size_t i = 0; h->nastray > 0 && i < model_nvms(m); i++) {
		const struct vm *vm = model_vm_at(m, i);

		if (vm->ncopies != 1 || vm->cluster != h->cluster ||
		    !is_astray(vm, h))
			continue;
		if (lacks_replica(m, vm, h))
			++*early;
		else
			count(&t, a, vm);
	}
	for (size_t i = 0; i < model_naway(m); i++) {
		const struct away *x = model_away(m, i);
		const struct vm *vm = x->host == h->id &&
		    away_state(x, m) == AWAY_WAITS ? model_vm_alike(m,
		    x->cluster, &x->uuid, x->name) : NULL;

		if (vm == NULL || vm->ncopies != 1 || is_astray(vm, h))
			continue;
		if (lacks_replica(m, vm, h))
			++*early;
		else
			count(&t, a, vm);
	}
	return tally_end(&t, a);
}

bool
advice_awaits_replicas(const struct model *m, uint32_t host)
{
	struct advice a;
	uint32_t early;

	return count_astray(&a, &early, m, model_host(m, host)) == 0 && early > 0;
}

/* Whether another host of its cluster has anything to give. */
static bool
others_run(const struct model *m, const struct host *h)
{
	FOR_EACH_HOST (o, m)
		if (o != h && o->cluster == h->cluster &&
		    o->health == HOST_LIVE && o->ncopies > 1)
			return true;
	return false;
}

static bool
has_neighbour(const struct model *m, const struct host *h)
{
	for (uint32_t i = 0; i < model_nhosts(m); i++)
		if (i != h->id && model_host(m, i)->cluster == h->cluster &&
		    model_host(m, i)->health == HOST_LIVE &&
		    !host_kept_empty(model_host(m, i)))
			return true;
	return false;
}

static bool
advise(struct advice *a, int reaction, enum reorg_goal goal, uint32_t vms,
    const char *why)
{
	a->reaction = reaction;
	a->goal = goal;
	a->vms = vms;
	a->why = why;
	return true;
}

bool
advice_about(struct advice *a, const struct model *m, uint32_t host,
    bool alarmed)
{
	const struct host *h = model_host(m, host);
	const struct conf_cluster *c = &model_conf(m)->clusters[h->cluster];
	uint32_t n;

	a->host = host;
	a->early = 0;
	a->later[0] = '\0';
	if (!has_neighbour(m, h))
		return false;
	if (h->health == HOST_DOWN)
		return alarmed && h->seen && c->on_host_down != ON_NOTHING &&
		    c->ha != HA_BY_PACEMAKER &&
		    (n = count_lost(m, h)) > 0 &&
		    advise(a, c->on_host_down, REORG_DOWN, n, "is down");
	/* Nothing may come to one that is kept empty, nor is it in need of help. */
	if (h->health != HOST_LIVE || host_kept_empty(h))
		return false;
	if (h->facts.uptime_s >= 0 && h->facts.uptime_s < BACK_S) {
		n = count_astray(a, &a->early, m, h);
		if (n == 0 && a->early > 0)
			return false;
		if (n > 0)
			return c->on_host_back != ON_NOTHING &&
			    advise(a, c->on_host_back, REORG_RETURN, n, "is back");
		if (h->ncopies == 0 && c->on_host_joined != ON_NOTHING &&
		    others_run(m, h)) {
			count_movable(a, m, h, is_elsewhere);
			return advise(a, c->on_host_joined, REORG_BALANCE, 0,
			    "is new and empty");
		}
	}
	if (!alarmed || c->on_overload == ON_NOTHING)
		return false;
	count_movable(a, m, h, is_there);
	return advise(a, c->on_overload, REORG_BALANCE, 0, "is overloaded");
}

void
advice_text(char *out, size_t size, const struct advice *a,
    const struct model *m)
{
	const struct host *h = model_host(m, a->host);
	const char *s = words_plural(a->vms);
	bool later = a->later[0] != '\0';

	if (a->goal == REORG_DOWN)
		snprintf(out, size, "%s %s with %u VM%s", h->name, a->why,
		    a->vms, s);
	else if (a->goal == REORG_RETURN)
		snprintf(out, size, "%s %s: %u VM%s can fail back%s%s%s", h->name,
		    a->why, a->vms, s, later ? " from " : "", a->later, later ?
		    " on" : "");
	else
		snprintf(out, size, "%s %s: the hosts of %s can be "
		    "balanced%s%s%s", h->name, a->why,
		    model_conf(m)->clusters[h->cluster].name, later ?
		    " from " : "", a->later, later ? " on" : "");
}
