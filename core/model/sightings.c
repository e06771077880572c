/* Compares the VMs that run with those of the last look. A VM counts as running
 * until a reboot and a migration are ruled out. It is known by its
 * name, since some get a new UUID at each start. When in doubt, nothing is
 * reported. */
#include "core/model/sightings.h"

#include <stdlib.h>
#include <string.h>

#include "core/base/hash.h"
#include "core/base/mem.h"
#include "core/model/hoststate.h"
#include "core/model/wanted.h"

enum {
	BOOT_MS = 600000, /* after a host's boot, xendomains may start VMs */
	SETTLE_MS = 7000, /* for a VM's next domain to show */
};

struct sightings_vm {
	uint32_t cluster;
	char *name;
	uint32_t host, domid;
	uint64_t boot;
	int64_t ran_ms;  /* when its host last showed it at work */
	int64_t gone_ms; /* when it first had no domain; or 0 */
	bool is_moving, has_crashed;
	bool may_have_left; /* its host did not see it shut down */
};

struct sightings_host {
	bool was_live;
	uint64_t boot;   /* 0: it has never answered */
	int64_t boot_ms; /* when that changed; or 0 */
	int64_t seen_ms;
};

void
sightings_free(struct sightings *s)
{
	for (size_t i = 0; i < s->n; i++)
		x_free(s->v[i].name);
	x_free(s->v);
	x_free(s->hosts);
}

static uint64_t
boot_of(const struct host *h)
{
	const char *id = wanted_boot_id(h);

	return hash_more(HASH_START, id, strlen(id));
}

static int
compare(const void *p, const void *q)
{
	const struct sightings_vm *a = p, *b = q;

	if (a->cluster != b->cluster)
		return a->cluster < b->cluster ? -1 : 1;
	return strcmp(a->name, b->name);
}

static const struct sightings_vm *
find(const struct sightings *s, const struct sightings_vm *x)
{
	return s->n > 0 ? bsearch(x, s->v, s->n, sizeof *s->v, compare) : NULL;
}

/* Whether it has the VM under this name, or its domain under another. */
static bool
has(const struct sightings *s, const struct sightings_vm *x)
{
	if (find(s, x) != NULL)
		return true;
	for (const struct sightings_vm *o = s->v; o < s->v + s->n; o++)
		if (o->host == x->host && o->domid == x->domid &&
		    o->boot == x->boot)
			return true;
	return false;
}

/* Whether a VM that has just lost its domain may be rebooting or moving. */
static bool
may_come_back(const struct sightings_vm *x, const struct model *m)
{
	const struct host *last = model_host(m, x->host);

	FOR_EACH_HOST (h, m)
		if (h->cluster == x->cluster && h->health == HOST_LIVE &&
		    h->last_wall_ms < x->gone_ms + SETTLE_MS)
			return true;
	return last->facts.rebooting == NULL || host_makes_again(last, x->name);
}

/* Fills in all but the cluster and the name. False: the VM does not run. */
static bool
describe(struct sightings_vm *x, const struct sightings *last,
    const struct model *m, const struct vm *vm)
{
	const struct sightings_vm *was = find(last, x);
	const struct vm_copy *c = vm->ncopies > 0 ? vm_main(vm) : NULL;
	const struct host *h;

	if (c == NULL) {
		if (vm->state != VM_GONE || was == NULL)
			return false;
		*x = *was;
		x->gone_ms = x->gone_ms != 0 ? x->gone_ms : model_wall_ms(m);
		x->has_crashed |= vm->crashed;
		x->may_have_left = vm->end.left;
		return was->gone_ms == 0 ||
		    (!vm->end.shut_down && may_come_back(x, m));
	}
	h = model_host(m, c->host);
	x->host = c->host;
	x->domid = c->domid;
	x->boot = boot_of(h);
	x->ran_ms = h->last_wall_ms;
	if (was != NULL && (vm->state == VM_SHUTDOWN || vm->state == VM_DYING))
		x->ran_ms = was->ran_ms;
	x->is_moving = vm->state == VM_MIGRATING || c->role != COPY_PLAIN;
	x->has_crashed = vm->state == VM_CRASHED;
	x->may_have_left = true;
	return true;
}

static void
collect(struct sightings *now, const struct sightings *last,
    const struct model *m)
{
	size_t cap = 0;

	FOR_EACH_VM (vm, m) {
		struct sightings_vm x = { vm->cluster, .name = vm->name };

		if (!describe(&x, last, m, vm))
			continue;
		x.name = x_strdup(vm->name);
		*X_APPEND(now->v, now->n, cap) = x;
	}
	if (now->n > 0)
		qsort(now->v, now->n, sizeof *now->v, compare);
}

static bool
is_stop(const struct sightings_vm *x, const struct model *m)
{
	const struct host *h = model_host(m, x->host);

	return h->health == HOST_LIVE && boot_of(h) == x->boot &&
	    !x->is_moving && !x->has_crashed &&
	    (!x->may_have_left || hoststate_are_all_live(m, x->cluster));
}

static bool
is_start(const struct sightings_vm *x, const struct sightings_host *was,
    const struct model *m)
{
	return was->was_live && was->boot == x->boot && !x->is_moving &&
	    (was->boot_ms == 0 || model_wall_ms(m) - was->boot_ms > BOOT_MS);
}

static void
remember_host(struct sightings_host *to, const struct host *h)
{
	to->was_live = h->health == HOST_LIVE;
	if (!to->was_live)
		return;
	if (to->boot != 0 && to->boot != boot_of(h))
		to->boot_ms = h->last_wall_ms;
	to->boot = boot_of(h);
	to->seen_ms = h->last_wall_ms;
}

void
sightings_look(struct sightings *s, const struct model *m,
    void (*found)(void *arg, const struct sighting *x), void *arg)
{
	const int64_t now_ms = model_wall_ms(m);
	struct sightings now = { .hosts = s->hosts };

	if (now.hosts == NULL)
		now.hosts = x_calloc(model_nhosts(m) + 1, sizeof *now.hosts);
	collect(&now, s, m);
	for (const struct sightings_vm *x = s->v; x < s->v + s->n; x++)
		if (!has(&now, x) && is_stop(x, m))
			found(arg,
			    &(struct sighting){ false, x->host, x->domid,
				x->boot, x->name, x->ran_ms,
				x->gone_ms != 0 ? x->gone_ms : now_ms });
	for (const struct sightings_vm *x = now.v; x < now.v + now.n; x++)
		if (is_start(x, &now.hosts[x->host], m) && !has(s, x))
			found(arg,
			    &(struct sighting){ true, x->host, x->domid,
				x->boot, x->name, now.hosts[x->host].seen_ms,
				now_ms });
	FOR_EACH_HOST (h, m)
		remember_host(&now.hosts[h->id], h);
	s->hosts = NULL;
	sightings_free(s);
	*s = now;
}
