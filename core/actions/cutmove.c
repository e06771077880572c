/* Recognises a migration that has lost one of its hosts.
 *
 * The names follow xl's protocol (tools/xl/xl_migrate.c). The receiver renames
 * NAME--incoming only when it has all the memory and the sender's permission.
 * The sender renames its domain to NAME--migratedaway before it gives that
 * permission, so the guest may have run elsewhere since. Only a domain with the
 * plain name is therefore ever let run. */
#include "core/actions/cutmove.h"

#include "core/model/crash.h"
#include "core/model/current.h"
#include "core/model/wanted.h"

/* --- Which host is lost --- */

/* The VM's domain on an unreachable host, as last reported; or NULL. */
static const struct vm_copy *
find_lost_domain(const struct model *m, const struct vm *vm)
{
	for (size_t i = 0; i < vm->ncopies; i++)
		if (model_host_silent(m, vm->copies[i].host))
			return &vm->copies[i];
	return NULL;
}

/* An unreachable host whose last moments are unknown; or MODEL_NONE. */
static uint32_t
find_unobserved(const struct model *m, uint32_t cluster)
{
	FOR_EACH_HOST (h, m)
		if (h->cluster == cluster && model_host_silent(m, h->id) &&
		    (!h->seen || h->recalled))
			return h->id;
	return MODEL_NONE;
}

/* The host where the journal last has the VM, if that is unreachable; else
 * MODEL_NONE. */
static uint32_t
find_last_host(const struct model *m, const struct vm *vm)
{
	const struct notice *ran =
	    notice_find(m, NOTICE_RAN, vm->cluster, vm->name);
	uint32_t host = MODEL_NONE;
	struct wanted w;

	if (ran != NULL)
		host = conf_find_host(model_conf(m), ran->text);
	else if (wanted_find(&w, m, vm))
		host = w.host;
	return model_host_silent(m, host) ? host : MODEL_NONE;
}

/* Whether the host on which the VM last ran has rebooted since. */
static bool
has_source_rebooted(const struct model *m, const struct vm *vm)
{
	struct wanted w;

	return wanted_find(&w, m, vm) && w.host != MODEL_NONE &&
	    model_has_fresh_defs(m, w.host) && wanted_host_is_new(&w, m) &&
	    notice_find(m, NOTICE_STOPPED, vm->cluster, vm->name) == NULL;
}

/* --- The domain --- */

/* Sets the domain. False if the live hosts have several. */
static bool
find_domain(struct cutmove *c, const struct model *m)
{
	for (size_t i = 0; i < c->vm->ncopies; i++) {
		const struct vm_copy *d = &c->vm->copies[i];

		if (model_host(m, d->host)->health != HOST_LIVE ||
		    (d->flags & DOM_DYING) != 0)
			continue;
		if (c->domain != NULL)
			return false;
		c->domain = d;
	}
	return true;
}

static bool
is_suspended(const struct vm_copy *d)
{
	return (d->flags & DOM_SHUTDOWN) != 0 && d->reason == REASON_SUSPEND;
}

/* Whether it has been paused since it was made. A guest that was paused on
 * purpose has used a CPU on its host, even if this process has not seen that.
 */
static bool
is_waiting(const struct vm_copy *d)
{
	return (d->flags & (DOM_PAUSED | DOM_SHUTDOWN)) == DOM_PAUSED &&
	    !d->ran && d->cpu_ns <= 0;
}

/* The cure for a domain whose peer is known to be lost. */
static enum cutmove_cure
choose_cure(const struct cutmove *c, const struct model *m)
{
	const struct vm_copy *d = c->domain, *peer = find_lost_domain(m, c->vm);

	if (d == NULL || d->spent)
		return CUTMOVE_KEEP;
	if (d->role != COPY_PLAIN || d->name == NULL)
		return is_waiting(d) || is_suspended(d) ? CUTMOVE_REMOVE :
							  CUTMOVE_KEEP;
	if (current_check_superseded(m, c->vm, d->host, NULL) != 0)
		return CUTMOVE_KEEP;
	if (is_waiting(d))
		return CUTMOVE_UNPAUSE;
	return is_suspended(d) && peer != NULL && peer->role == COPY_INCOMING ?
	    CUTMOVE_RESUME :
	    CUTMOVE_KEEP;
}

/* Whether the domain itself shows that it is one end of a migration. */
static bool
shows_migration(const struct cutmove *c, const struct model *m)
{
	const struct vm_copy *d = c->domain;

	return d != NULL &&
	    (d->role != COPY_PLAIN ||
		(is_waiting(d) && d->cpu_ns == 0 &&
		    crash_arrival_name(m, c->vm) != NULL));
}

/* --- The disks --- */

static void
find_unfinished(struct cutmove *c, const struct model *m)
{
	for (const struct notice *n = NULL;
	     (n = notice_next(m, NOTICE_UNFINISHED, n)) != NULL;) {
		struct unfinished_move move;

		if (!unfinished_find_move(&move, n, m, c->vm))
			continue;
		c->unfinished = n;
		c->move = move;
		c->lost = move.lost;
	}
}

/* Without its source, an open move can be settled only if the guest has
 * arrived, or if the target has a replica. */
static void
find_arrival(struct cutmove *c, const struct model *m)
{
	const struct hostcopy *target = current_arrival(m, c->vm);
	uint32_t source;

	if (target == NULL || target->r.role != COPYRECORD_REPLICA)
		return;
	source = conf_find_host(model_conf(m), target->r.source);
	if (!model_host_silent(m, source)) {
		c->has_arrival = has_source_rebooted(m, c->vm);
		return;
	}
	c->lost = source;
	c->has_arrival = target->r.mark[0] != '\0' ||
	    (c->domain != NULL && c->domain->role == COPY_PLAIN);
}

bool
cutmove_of(struct cutmove *c, const struct model *m, const struct vm *vm)
{
	const struct vm_copy *peer = find_lost_domain(m, vm);

	*c = (struct cutmove){ vm, peer != NULL ? peer->host : MODEL_NONE,
		.cure = CUTMOVE_KEEP };
	if (!find_domain(c, m))
		return false;
	find_arrival(c, m);
	find_unfinished(c, m);
	if (c->lost == MODEL_NONE && c->domain != NULL && is_waiting(c->domain))
		c->lost = find_last_host(m, vm);
	if (c->lost == MODEL_NONE && shows_migration(c, m))
		c->lost = find_unobserved(m, vm->cluster);
	if (c->lost != MODEL_NONE ||
	    (shows_migration(c, m) && has_source_rebooted(m, vm)))
		c->cure = choose_cure(c, m);
	return c->cure != CUTMOVE_KEEP || c->unfinished != NULL ||
	    c->has_arrival;
}

bool
cutmove_has_lost(const struct model *m, const struct host *h)
{
	struct cutmove c;

	if (!model_host_silent(m, h->id))
		return false;
	FOR_EACH_VM (vm, m)
		if (vm->cluster == h->cluster && cutmove_of(&c, m, vm) &&
		    c.lost == h->id)
			return true;
	return false;
}

bool
cutmove_goes_on(const struct cutmove *c)
{
	return c->domain != NULL && c->cure != CUTMOVE_REMOVE &&
	    !c->domain->spent;
}

bool
cutmove_defers_start(const struct cutmove *c)
{
	return !cutmove_goes_on(c) &&
	    ((c->unfinished != NULL && !c->move.to_replica &&
		 !c->move.has_source) ||
		c->lost == MODEL_NONE);
}

bool
cutmove_was_running(const struct cutmove *c, const struct model *m)
{
	if (wanted_is_stopped_as(m, c->vm, NOTICE_INTERRUPTED))
		return true;
	return c->domain != NULL || (c->unfinished != NULL && c->move.is_live);
}

const char *
cutmove_text(const struct cutmove *c)
{
	switch (c->cure) {
	case CUTMOVE_UNPAUSE: return "has arrived whole, and is only unpaused";
	case CUTMOVE_RESUME: return "has never left, and is only resumed";
	case CUTMOVE_REMOVE:
		return c->domain->role == COPY_MIGRATEDAWAY ?
		    "the domain that was sent is removed first" :
		    "its half-received domain is removed first";
	case CUTMOVE_KEEP: break;
	}
	return "its unfinished move is settled first";
}
